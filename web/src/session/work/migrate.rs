//! Adopts the work that was stored before there were items.
//!
//! Story drafts and code keep their keys, and gain fields when they are read. Progress keeps its keys and its format.

use std::cell::RefCell;

use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::{encode_json, extract_json};
use serde_json::json;

use super::bookmark::{self, Bookmark, LAST_EDIT};
use super::item::{Item, Kind};
use super::{device, storage};
use crate::ui::browser;

/// The text by which each kind of work can be recognized in a link's JSON, without loading its system.
const SIGNATURES: [(&str, Kind); 3] = [
    (r#""systems":[{"#, Kind::Design),
    (r#""manifest":"#, Kind::Manifest),
    (r#""statement":"#, Kind::Script),
];

thread_local! {
    /// The key of the item that was made from the last run, or an empty string. `None` before the first look.
    static ADOPTED_RUN: RefCell<Option<String>> = const { RefCell::new(None) };
}

pub(super) fn add_missing_fields(Item { kind, id, fields }: &mut Item) {
    if *kind == Kind::Story && fields["link"].is_null() {
        fields["title"] = fields["draft"]["title"].clone();
        fields["link"] = format!("#s={}", encode_json(&json::compact(&fields["run"]))).into();
    }
    if *kind == Kind::Code && fields["task"].is_null() {
        fields["task"] = id.as_str().into();
        fields["default_title"] = fields["code"]["main"].clone();
    }
}

/// Makes items of the work that had no key of its own. Returns whether the last run's bookmark may be replaced.
pub(super) fn adopt_loose_work() -> bool {
    if ADOPTED_RUN.with_borrow(Option::is_none) && !device::is_embedded() {
        adopt_code_in_tab();
        let item = last_run();
        ADOPTED_RUN.set(Some(item.as_ref().map(Item::key).unwrap_or_default()));
        if let Some(item) = item {
            item.write();
            bookmark::set_last_edit(&item);
        }
    }
    !ADOPTED_RUN.with_borrow(|key| key.as_deref().is_some_and(storage::is_refused))
}

/// A design, a script or a manifest was kept only as the home page's last run.
fn last_run() -> Option<Item> {
    let Bookmark { link, title, .. } = Bookmark::load(LAST_EDIT)?;
    let document = extract_json(&link).ok()??;
    let (_, kind) = SIGNATURES.into_iter().find(|(signature, _)| document.contains(signature))?;
    let fields =
        json!({ "link": link, "title": json::parse(&document).ok()?["title"], "default_title": title });
    let mut item = Item { kind, id: String::new(), fields };
    item.assign_new_id();
    Some(item)
}

/// Code that conflicted with the saved code was kept only in its tab, under the same key.
fn adopt_code_in_tab() {
    for key in storage::keys() {
        if let Some(mut item) = storage::get_in_tab(&key).and_then(|text| Item::parse(&key, &text)) {
            item.fields["history_id"] = browser::saved_run().map(|run| run.history_id).into();
            item.assign_new_id();
            item.write();
            if !storage::is_refused(&item.key()) {
                storage::set_in_tab(&key, "");
            }
        }
    }
}
