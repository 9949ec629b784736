//! Texts in `localStorage`, by key. A text that the browser refuses stays in memory, from where it can be downloaded.
//!
//! An embed writes under a prefix of its own, so it never changes the reader's work. If it is isolated from its host
//! page, `web/progress` lets it read and write only the progress under that prefix. An empty text counts as missing.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::device::{self, is_embedded};
use super::kinds::WorkKind;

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
}

fn stored(key: &str) -> Option<String> {
    let read = |prefix: &str| device::read(&[prefix, key].concat());
    is_embedded().then(|| read(EMBED_PREFIX)).flatten().or_else(|| read(PREFIX))
}

pub(crate) fn get(key: &str) -> Option<String> {
    let refused = REFUSED.with_borrow(|refused| Some(refused.get(key)?.text.clone()));
    refused.or_else(|| stored(key)).filter(|text| !text.is_empty())
}

/// Stores a text, or removes the key if the text is empty.
pub(crate) fn set(kind: WorkKind, id: &str, text: &str) {
    write(&kind.key(id), text);
    if kind.section().is_some() && !text.is_empty() && !is_embedded() {
        device::ask_to_persist();
    }
}

/// Merges a text into the stored one, and returns whether that has added anything.
pub(crate) fn merge(kind: WorkKind, id: &str, text: &str) -> bool {
    let key = kind.key(id);
    let combine = |first: &str, second: &str| kind.merge(first, second).unwrap_or_else(|| first.to_owned());
    // The two differ after a refusal. If they do not, this only normalizes the text.
    let known = get(&key).map(|own| combine(&own, stored(&key).as_ref().unwrap_or(&own)));
    let merged = combine(known.as_deref().unwrap_or(text), text);
    let has_news = known.as_ref() != Some(&merged);
    if has_news || is_refused(&key) {
        set(kind, id, &merged);
    }
    has_news
}

fn write(key: &str, text: &str) {
    // An embed stores even an empty text, which hides the reader's own text under that key.
    let value = Some(text).filter(|text| !text.is_empty() || is_embedded());
    if device::write(&own_name(key), value).is_some() || text.is_empty() {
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
    for name in device::names() {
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

/// Returns whether some of the answers in a lesson, a story or a set of problems are not stored.
pub(crate) fn has_refused_answers() -> bool {
    let has_answers =
        |key: &String| matches!(WorkKind::split(key), Some((WorkKind::Attempt | WorkKind::Set, _)));
    refused_keys().iter().any(has_answers) || device::has_late_refusal()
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
        write(key, &get(key).unwrap_or_default());
    }
}

/// Returns a text that lasts only until the tab closes.
pub(crate) fn get_in_tab(key: &str) -> Option<String> {
    device::read_in_tab(&own_name(key)).filter(|text| !text.is_empty())
}

pub(crate) fn set_in_tab(key: &str, text: &str) {
    device::write_in_tab(&own_name(key), text);
}

/// Returns the name under which this page writes a key.
fn own_name(key: &str) -> String {
    [if is_embedded() { EMBED_PREFIX } else { PREFIX }, key].concat()
}
