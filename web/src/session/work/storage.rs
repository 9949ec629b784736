//! Texts in `localStorage`, by key. A text that the browser refuses stays in memory, from where it can be downloaded.
//!
//! An embed writes under a prefix of its own, so it never changes the reader's work. An empty text counts as missing.

use std::cell::RefCell;
use std::collections::BTreeMap;

use web_sys::Storage;

use crate::session::intent::mode::UrlOptions;
use crate::ui::browser::{self, iframe};

const PREFIX: &str = "netsplit-";
const EMBED_PREFIX: &str = "netsplit-embedded-";

/// A text that the browser has refused to store.
struct Refused {
    text: String,
    /// The stored text that it should have replaced.
    replaces: Option<String>,
}

thread_local! {
    static REFUSED: RefCell<BTreeMap<String, Refused>> = const { RefCell::new(BTreeMap::new()) };
    static IS_EMBEDDED: bool = iframe::is_framed() || UrlOptions::parse(&browser::url_suffix(), false).embed;
}

pub(super) fn is_embedded() -> bool {
    IS_EMBEDDED.with(bool::clone)
}

fn local_storage() -> Option<Storage> {
    browser::window().local_storage().ok()?
}

fn stored(key: &str) -> Option<String> {
    let read = |prefix: &str| browser::storage_get(&[prefix, key].concat());
    is_embedded().then(|| read(EMBED_PREFIX)).flatten().or_else(|| read(PREFIX))
}

pub(crate) fn get(key: &str) -> Option<String> {
    let refused = REFUSED.with_borrow(|refused| Some(refused.get(key)?.text.clone()));
    refused.or_else(|| stored(key)).filter(|text| !text.is_empty())
}

/// Stores a text, or removes the key if the text is empty.
pub(crate) fn set(key: &str, text: &str) {
    let write = |storage: Storage| {
        if is_embedded() {
            // An embed stores even an empty text, which hides the reader's own text under that key.
            storage.set_item(&[EMBED_PREFIX, key].concat(), text)
        } else if text.is_empty() {
            storage.remove_item(&[PREFIX, key].concat())
        } else {
            storage.set_item(&[PREFIX, key].concat(), text)
        }
    };
    let is_stored = local_storage().is_some_and(|storage| write(storage).is_ok());
    if is_stored || text.is_empty() {
        forget_refused(key);
    } else {
        let entry = Refused { text: text.to_owned(), replaces: stored(key) };
        REFUSED.with_borrow_mut(|refused| refused.insert(key.to_owned(), entry));
    }
}

/// Returns the key that the browser stores under this name.
pub(super) fn key_of(name: &str) -> Option<&str> {
    name.strip_prefix(EMBED_PREFIX).filter(|_| is_embedded()).or(name.strip_prefix(PREFIX))
}

pub(crate) fn keys() -> Vec<String> {
    let mut keys = refused_keys();
    let Some(storage) = local_storage() else { return keys };
    for name in (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?) {
        keys.extend(key_of(&name).map(str::to_owned).filter(|key| !keys.contains(key)));
    }
    keys
}

pub(super) fn refused_keys() -> Vec<String> {
    REFUSED.with_borrow(|refused| refused.keys().cloned().collect())
}

pub(crate) fn is_refused(key: &str) -> bool {
    REFUSED.with_borrow(|refused| refused.contains_key(key))
}

/// Returns whether another tab has written to a key since this tab's text was refused.
pub(super) fn is_overtaken(key: &str) -> bool {
    REFUSED.with_borrow(|refused| refused.get(key).is_some_and(|it| it.replaces != stored(key)))
}

/// Drops a refused text that is no longer needed.
pub(super) fn forget_refused(key: &str) {
    REFUSED.with_borrow_mut(|refused| refused.remove(key));
}

/// Stores the refused texts for which there is room now.
pub(crate) fn retry() {
    for key in refused_keys().iter().filter(|key| !is_overtaken(key)) {
        set(key, &get(key).unwrap_or_default());
    }
}

/// Returns a text that lasts only until the tab closes.
pub(crate) fn get_in_tab(key: &str) -> Option<String> {
    let storage = browser::window().session_storage().ok()??;
    storage.get_item(&tab_key(key)).ok()?.filter(|text| !text.is_empty())
}

pub(crate) fn set_in_tab(key: &str, text: &str) {
    if let Ok(Some(storage)) = browser::window().session_storage() {
        let _ = storage.set_item(&tab_key(key), text);
    }
}

fn tab_key(key: &str) -> String {
    [if is_embedded() { EMBED_PREFIX } else { PREFIX }, key].concat()
}
