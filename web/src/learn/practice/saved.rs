//! Keeps a series until its tab closes. The answers to a set are also stored as work, which all tabs share.

use netsplit_lab::scenario::json;
use netsplit_practice::Attempt;
use serde_json::Value;

use super::model::{Origin, Series};
use super::progress::REVIEW_KEY;
use crate::session::work::kinds::WorkKind;
use crate::session::work::storage;

fn key(origin: &Origin) -> String {
    match origin {
        Origin::Set(code) => WorkKind::Set.key(code),
        Origin::Review => REVIEW_KEY.to_owned(),
        _ => "practice-problem".to_owned(),
    }
}

pub(super) fn in_tab(origin: &Origin) -> Value {
    parse(storage::get_in_tab(&key(origin)))
}

fn parse(text: Option<String>) -> Value {
    json::parse(&text.unwrap_or_default()).unwrap_or_default()
}

/// Continues where this tab, or else the browser, left the series.
pub(super) fn restore(series: &mut Series) {
    let key = key(&series.origin);
    series.restore(&parse(storage::get_in_tab(&key).or_else(|| storage::get(&key))));
}

/// Saves the series. A set also gets the answers from other tabs, but stays at its problem.
pub(super) fn save(series: &mut Series) {
    let (key, index, text) = (key(&series.origin), series.index, json::compact(&series.to_json()));
    storage::set_in_tab(&key, &text);
    let Origin::Set(code) = &series.origin else { return };
    if has_answers(series) {
        storage::merge(WorkKind::Set, code, &text);
    }
    series.restore(&parse(storage::get(&key)));
    series.index = index;
}

/// Returns whether the series is a set in which the student has answered something.
pub(super) fn has_answers(series: &Series) -> bool {
    matches!(series.origin, Origin::Set(_))
        && series.attempts.iter().any(|attempt| *attempt != Attempt::default())
}

/// Deletes the answers to a set.
pub(super) fn forget(series: &Series) {
    if let Origin::Set(code) = &series.origin {
        storage::set_in_tab(&key(&series.origin), "");
        storage::set(WorkKind::Set, code, "");
    }
}
