//! Access to `localStorage`.

use super::window;

/// A choice that applies only to this browser. Work is stored through `session::work`, so that backups include it.
pub enum Preference {
    Theme,
    Language,
}

impl Preference {
    pub fn key(self) -> &'static str {
        match self {
            Self::Theme => "netsplit-theme",
            Self::Language => "netsplit-language",
        }
    }
}

/// Stores a preference for later visits. Does nothing if storage is unavailable, as in a sandboxed iframe.
pub fn save_preference(preference: Preference, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(preference.key(), value);
    }
}

pub fn storage_get(key: &str) -> Option<String> {
    window().local_storage().ok().flatten()?.get_item(key).ok().flatten()
}
