//! The page's address, and what is kept with each entry of the browser's history.

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use super::crash::CRASH_CONTEXT;
use super::window;

/// `#…` of the address.
pub fn url_fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// `?…` of the address.
pub fn url_query() -> String {
    window().location().search().unwrap_or_default()
}

/// What the address asks for: `?…`, then `#…`.
pub fn url_suffix() -> String {
    url_query() + &url_fragment()
}

/// Makes the page anew.
pub fn reload() {
    let _ = window().location().reload();
}

/// The address without `?…` and `#…`.
pub fn base_url() -> String {
    let location = window().location();
    let href = location.href().unwrap_or_default();
    href.split(['#', '?']).next().unwrap_or_default().to_owned()
}

thread_local! {
    /// What of the address leads to the run in hand.
    static RUN_URL: RefCell<String> = const { RefCell::new(String::new()) };
}

/// What of the address leads to the run in hand, from its `?` or `#` on, also while a page lies over it.
pub fn run_url_suffix() -> String {
    RUN_URL.with_borrow(String::clone)
}

/// Says what leads to the run in hand.
pub fn set_run_url_suffix(address: &str) {
    RUN_URL.with_borrow_mut(|run| address.clone_into(run));
}

/// Puts an address, from its `?` or `#` on, in the place of this one, without a new entry in the history.
pub fn replace_url_suffix(address: &str) {
    if let Ok(history) = window().history() {
        let kept = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&kept, "", Some(&(base_url() + address)));
    }
}

thread_local! {
    /// The entry with which the run in hand is kept; empty where it is not.
    static ENTRY: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Where the moment is kept at which a run was left: what a page says of its history while it goes is not heard.
fn cursor_storage(entry: &str) -> Option<(web_sys::Storage, String)> {
    Some((window().session_storage().ok()??, format!("netsplit-left-{entry}")))
}

/// A run that is kept with an entry of the browser's history.
pub struct SavedRun {
    /// Tells it from other entries' runs.
    pub history_id: String,
    /// The end of its link.
    pub link: String,
    /// The moment at which it was left (ns), if that is known.
    pub cursor: Option<u64>,
}

/// A name for an entry of the history.
pub fn new_history_id() -> String {
    format!("{:.0}", js_sys::Date::now())
}

/// Keeps a run, as the end of its link, with this entry of the history.
pub fn save_run(entry: &str, run: &str) {
    ENTRY.with_borrow_mut(|known| entry.clone_into(known));
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&format!("{entry}{run}").into(), "");
    }
}

/// Who comes by an address wants what it asks for: a run is kept for who reloads the page or comes back to it.
pub fn discard_saved_run_on_navigation() {
    let comes = window().performance().map(|performance| performance.navigation().type_());
    if comes == Some(web_sys::PerformanceNavigation::TYPE_NAVIGATE)
        && let Ok(history) = window().history()
        && history.state().is_ok_and(|kept| !kept.is_null())
    {
        let _ = history.replace_state(&JsValue::NULL, "");
    }
}

/// The run that is kept with this entry.
pub fn saved_run() -> Option<SavedRun> {
    let kept = window().history().ok()?.state().ok()?.as_string()?;
    let (entry, _) = kept.split_once('#')?;
    let at = cursor_storage(entry).and_then(|(storage, name)| storage.get_item(&name).ok()?);
    let left = at.and_then(|at| at.parse().ok());
    Some(SavedRun { history_id: entry.to_owned(), link: kept[entry.len()..].to_owned(), cursor: left })
}

/// The run in hand is about to be left: the moment at which it stands is kept.
pub fn save_cursor() {
    let entry = ENTRY.with_borrow(String::clone);
    if let Some((storage, name)) = cursor_storage(&entry).filter(|_| !entry.is_empty()) {
        let now = CRASH_CONTEXT.with(|known| known.try_borrow().map_or(0, |known| known.1));
        let _ = storage.set_item(&name, &now.to_string());
    }
}

/// What is to be opened: the run that is kept here, else what the address asks for.
pub fn requested_run() -> String {
    saved_run().map_or_else(url_suffix, |kept| kept.link)
}

/// Puts the run's fragment (or query) into the address without a new entry in the history.
pub fn replace_run_url(hash: &str) {
    set_run_url_suffix(hash);
    replace_url_suffix(hash);
}

/// Another fragment for the page that lies over the run, without a new entry in the history.
pub fn replace_fragment(hash: &str) {
    replace_url_suffix(&(url_query() + hash));
}

/// Follows a link to a fragment.
pub fn navigate_to_fragment(hash: &str) {
    let _ = window().location().set_hash(hash);
}

/// The run's own address again, as a new entry in the history.
pub fn push_run_url() {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&(base_url() + &run_url_suffix())));
    }
}

/// Puts a scenario of the gallery into the address, or none, without a new entry in the history.
pub fn set_scenario_url(id: &str) {
    replace_run_url(&if id.is_empty() { String::new() } else { format!("?scenario={id}") });
}
