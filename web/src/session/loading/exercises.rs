//! Fetches the file with the programming exercises.

use std::sync::OnceLock;

use netsplit_on_demand::part;

use crate::ui::browser;

static TEXT: OnceLock<String> = OnceLock::new();

/// Returns the file's text, once it has loaded.
pub fn text() -> Option<&'static str> {
    TEXT.get().map(String::as_str)
}

/// Fetches the file, and calls `done` with whether that succeeded.
pub fn load(done: Box<dyn FnOnce(bool)>) {
    browser::fetch_asset(part::EXERCISES, "exercises.json", |content| {
        if !content.is_empty() {
            let _ = TEXT.set(content);
        }
        done(text().is_some());
    });
}
