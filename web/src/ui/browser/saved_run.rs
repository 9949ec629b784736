//! Stores what reload, Back and Forward restore.
//!
//! A history entry names its run, in the state `{history_id}{link}`. The run itself is in `sessionStorage` as
//! `{cursor}{link}\n{steps}`, because several entries can share a run, and an entry cannot be changed once the user
//! has left it. The entry's own link stands in if the storage is blocked or has dropped the run.

use netsplit_lab::{Nanos, small};
use wasm_bindgen::JsValue;
use web_sys::Storage;

use super::{url_suffix, window};

const KEY_PREFIX: &str = "netsplit-left-";
/// The room for the runs that are not open, in bytes. A tab has about 5 MB, and also keeps unsaved input there.
const MAX_CLOSED_BYTES: usize = 1_000_000;

pub struct SavedRun {
    /// Distinguishes this run from the tab's other runs.
    pub history_id: String,
    /// The run's link, from its `#` on.
    pub link: String,
    /// The cursor's time.
    pub cursor: Option<Nanos>,
    /// The undo and redo steps, or an empty string.
    pub steps: String,
}

fn tab_storage() -> Option<Storage> {
    window().session_storage().ok()?
}

impl SavedRun {
    /// Replaces the stored version of the run.
    pub fn store(&self) {
        let Some(storage) = tab_storage() else { return };
        let key = [KEY_PREFIX, &self.history_id].concat();
        let cursor = self.cursor.map(|time| time.to_string()).unwrap_or_default();
        if storage.set_item(&key, &[&cursor, &self.link, "\n", &self.steps].concat()).is_err() {
            // The version that is left would hide the entry's newer link.
            let _ = storage.remove_item(&key);
        }
    }
}

/// Returns a new history id, based on the current time.
pub fn new_history_id() -> String {
    format!("{:.0}", js_sys::Date::now())
}

/// Returns the history id and the link in the current history entry.
pub fn history_state() -> Option<(String, String)> {
    let mut history_id = window().history().ok()?.state().ok()?.as_string()?;
    let link = history_id.split_off(history_id.find('#')?);
    Some((history_id, link))
}

/// Makes the current history entry belong to a run.
pub fn set_history_state(history_id: &str, link: &str) {
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&[history_id, link].concat().into(), "");
    }
}

/// Returns the latest version of the current history entry's run.
pub fn saved_run() -> Option<SavedRun> {
    let (history_id, entry_link) = history_state()?;
    Some(stored_run(history_id, &entry_link))
}

/// Returns what is stored under a history id. `entry_link` stands in for a missing link.
pub fn stored_run(history_id: String, entry_link: &str) -> SavedRun {
    let stored =
        tab_storage().and_then(|storage| storage.get_item(&[KEY_PREFIX, &history_id].concat()).ok()?);
    let stored = stored.unwrap_or_default();
    let (position, steps) = stored.split_once('\n').unwrap_or((&stored, ""));
    let (cursor, link) = position.find('#').map_or((position, entry_link), |at| position.split_at(at));
    SavedRun { history_id, link: link.to_owned(), cursor: cursor.parse().ok(), steps: steps.to_owned() }
}

/// Returns the link of the saved run if there is one, or else the URL's suffix.
pub fn requested_run() -> String {
    saved_run().map_or_else(url_suffix, |saved| saved.link)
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

/// Drops the oldest runs that do not fit into [`MAX_CLOSED_BYTES`], except for the open one.
pub fn drop_old_runs(open_history_id: &str) {
    let Some(storage) = tab_storage() else { return };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
    let is_closed = |key: &String| key.strip_prefix(KEY_PREFIX).is_some_and(|id| id != open_history_id);
    let mut keys: Vec<String> = keys.filter(is_closed).collect();
    // The last number in a history id is the time at which its run was opened.
    small::sort_by_key(&mut keys, |key| {
        key.rsplit(|c: char| !c.is_ascii_digit()).find_map(|number| number.parse::<u64>().ok()).unwrap_or(0)
    });
    let mut bytes = 0;
    for key in keys.iter().rev() {
        bytes += storage.get_item(key).ok().flatten().map_or(0, |text| text.len());
        if bytes > MAX_CLOSED_BYTES {
            let _ = storage.remove_item(key);
        }
    }
}
