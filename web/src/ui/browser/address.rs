//! The page's URL. A *suffix* is the part of a URL from its `?` or `#` on.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsValue;

use super::window;

/// Returns the URL's fragment including the `#`, or an empty string.
pub fn url_fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// Returns the URL's query including the `?`, or an empty string.
pub fn url_query() -> String {
    window().location().search().unwrap_or_default()
}

/// Returns the query followed by the fragment.
pub fn url_suffix() -> String {
    url_query() + &url_fragment()
}

pub fn reload() {
    let _ = window().location().reload();
}

/// Returns the URL without its query and fragment.
pub fn base_url() -> String {
    let location = window().location();
    let href = location.href().unwrap_or_default();
    href.split(['#', '?']).next().unwrap_or_default().to_owned()
}

thread_local! {
    /// The URL suffix of the open run.
    static RUN_URL: RefCell<String> = const { RefCell::new(String::new()) };
    static IS_NAVIGATION_PENDING: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether the browser has moved to another history entry, and the app has not followed it yet.
pub fn is_navigation_pending() -> bool {
    IS_NAVIGATION_PENDING.get()
}

pub fn set_navigation_pending(is_pending: bool) {
    IS_NAVIGATION_PENDING.set(is_pending);
}

/// Returns the URL suffix of the open run, even while a page such as the gallery covers it.
pub fn run_url_suffix() -> String {
    RUN_URL.with_borrow(String::clone)
}

/// Records the URL suffix of the open run, without changing the URL.
pub fn set_run_url_suffix(suffix: &str) {
    RUN_URL.with_borrow_mut(|run| suffix.clone_into(run));
}

/// Replaces the URL's suffix without adding a history entry.
pub fn replace_url_suffix(suffix: &str) {
    if let Ok(history) = window().history() {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(&(base_url() + suffix)));
    }
}

/// Sets the open run's URL suffix and shows it, without adding a history entry.
pub fn replace_run_url(suffix: &str) {
    set_run_url_suffix(suffix);
    replace_url_suffix(suffix);
}

/// Replaces the URL's fragment without adding a history entry.
pub fn replace_fragment(fragment: &str) {
    replace_url_suffix(&(url_query() + fragment));
}

/// Leaves the app for another page.
pub fn navigate(url: &str) {
    let _ = window().location().set_href(url);
}

/// Navigates to a fragment, as if the user had clicked a link.
pub fn navigate_to_fragment(fragment: &str) {
    let _ = window().location().set_hash(fragment);
}

/// Adds a history entry with the open run's URL.
pub fn push_run_url() {
    push_url_suffix(&run_url_suffix());
}

/// Adds a history entry whose URL has this query and fragment. The browser sends no event for it.
pub fn push_url_suffix(suffix: &str) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&(base_url() + suffix)));
    }
}

/// Points the URL at a gallery scenario, or clears it if `id` is empty. Adds no history entry.
pub fn set_scenario_url(id: &str) {
    replace_run_url(&if id.is_empty() { String::new() } else { format!("?scenario={id}") });
}
