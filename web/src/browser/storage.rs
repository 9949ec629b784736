//! Access to `localStorage`.

use super::window;

/// Keeps something for the next visit. A sandboxed frame has no storage; then it lasts as long as the page.
pub fn storage_set(name: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(name, value);
    }
}

/// What an earlier visit kept.
pub fn storage_get(name: &str) -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(name).ok().flatten()
}
