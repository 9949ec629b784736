//! Access to `localStorage`.

use super::window;

/// Stores a value for later visits. Does nothing if storage is unavailable, as in a sandboxed iframe.
pub fn storage_set(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

pub fn storage_get(key: &str) -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(key).ok().flatten()
}
