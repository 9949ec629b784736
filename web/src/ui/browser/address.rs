//! The page's URL, and the run that is saved with each browser history entry.
//!
//! A *suffix* is the part of a URL from its `?` or `#` on. An entry's state is the string
//! `{history_id}{link}`, where the link starts with `#`. The cursor is saved separately, in `sessionStorage`.

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use super::crash::CRASH_CONTEXT;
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

thread_local! {
    /// The id under which the open run was saved, or empty if it was not saved.
    static SAVED_HISTORY_ID: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Returns the storage and the key for an entry's cursor. The history state cannot hold the cursor, because
/// browsers ignore history updates while a page unloads.
fn cursor_storage(history_id: &str) -> Option<(web_sys::Storage, String)> {
    Some((window().session_storage().ok()??, format!("netsplit-left-{history_id}")))
}

pub struct SavedRun {
    /// Distinguishes this run from those of other entries.
    pub history_id: String,
    /// The fragment of the run's link.
    pub link: String,
    /// The cursor's time (ns) when the user left the run, if it was saved.
    pub cursor: Option<u64>,
}

/// Returns a new history id, based on the current time.
pub fn new_history_id() -> String {
    format!("{:.0}", js_sys::Date::now())
}

/// Saves a run's link fragment with the current history entry.
pub fn save_run(history_id: &str, link: &str) {
    SAVED_HISTORY_ID.with_borrow_mut(|saved_id| history_id.clone_into(saved_id));
    set_history_state(history_id, link);
}

/// Like [`save_run`], but for a run that is not open yet.
pub(crate) fn set_history_state(history_id: &str, link: &str) {
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&format!("{history_id}{link}").into(), "");
    }
}

/// Discards the saved run if the user navigated to this URL. A saved run takes precedence over the URL only
/// after a reload, Back or Forward.
pub fn discard_saved_run_on_navigation() {
    let navigation_type = window().performance().map(|performance| performance.navigation().type_());
    if navigation_type == Some(web_sys::PerformanceNavigation::TYPE_NAVIGATE)
        && let Ok(history) = window().history()
        && history.state().is_ok_and(|state| !state.is_null())
    {
        let _ = history.replace_state(&JsValue::NULL, "");
    }
}

/// Returns the run saved with the current history entry.
pub fn saved_run() -> Option<SavedRun> {
    let state = window().history().ok()?.state().ok()?.as_string()?;
    let (history_id, _) = state.split_once('#')?;
    let stored = cursor_storage(history_id).and_then(|(storage, key)| storage.get_item(&key).ok()?);
    let cursor = stored.and_then(|stored| stored.parse().ok());
    Some(SavedRun { history_id: history_id.to_owned(), link: state[history_id.len()..].to_owned(), cursor })
}

/// Saves the cursor's time. Call this before leaving the open run.
pub fn save_cursor() {
    let history_id = SAVED_HISTORY_ID.with_borrow(String::clone);
    if let Some((storage, key)) = cursor_storage(&history_id)
        && !history_id.is_empty()
    {
        // The render loop records the cursor there on every frame, so this needs no access to the app.
        let now = CRASH_CONTEXT.with(|context| context.try_borrow().map_or(0, |context| context.cursor));
        let _ = storage.set_item(&key, &now.to_string());
    }
}

/// Returns the link of the saved run if there is one, or else the URL's suffix.
pub fn requested_run() -> String {
    saved_run().map_or_else(url_suffix, |saved| saved.link)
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
