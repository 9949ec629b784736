//! Opens saved work from its address, `#work=KEY`, or from a history entry that belongs to it.
//!
//! The item's run is put into the history entry, from where the page opens it as it does after Back.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::{encode_json, extract_json};
use netsplit_lab::scenario::url_params::{UrlTarget, parameter, target};
use serde_json::Value;

use super::autosave::{REFUSED_SUFFIX, item_id, new_history_id, saved_key};
use super::request::OpenRequest;
use crate::session::intent::files::BadLink;
use crate::session::intent::route::Route;
use crate::session::work::item::{Item, Kind};
use crate::session::work::{storage, store};
use crate::ui::browser;

/// The URL fragment of the page that lists the user's work.
pub(crate) const WORK_FRAGMENT: &str = "#work";
/// The URL fragment that opens the last design, or else an empty canvas. `web/manual.html` has it too.
pub(crate) const LAST_DESIGN_FRAGMENT: &str = "#build&last=1";

/// Returns the key in an item's address.
pub(crate) fn requested_key(url: &str) -> Option<String> {
    parameter(&url[url.find("#work=")?..], "work").filter(|key| !key.is_empty())
}

/// Puts an item's address into the address bar.
pub(super) fn show(item: &Item) {
    let (query, fragment) = (browser::url_query(), browser::url_fragment());
    if fragment != item.address() && Route::parse(&fragment).is_none() {
        let options = if target(&query) == UrlTarget::Nothing { query } else { String::new() };
        browser::replace_run_url(&(options + &item.address()));
    }
}

/// Brings the current history entry up to date with its item, if it has one. `open_history_id` is the open run's.
pub(crate) fn resolve(open_history_id: &str) {
    let entry = browser::saved_run();
    let Some(item) = requested_item(entry.as_ref(), open_history_id) else { return };
    let entry = entry.filter(|entry| item_id(&entry.history_id) == item.id);
    let seen = store::seen(&item.key());
    // A story's unfinished texts are only in its item.
    let is_newer =
        |entry: &browser::SavedRun| entry.history_id.ends_with(REFUSED_SUFFIX) && item.kind != Kind::Story;
    if seen.is_none() && entry.as_ref().is_some_and(is_newer) {
        return;
    }
    let Some(document) = titled_document(&item) else { return };
    // The page reopens a run only if its history id differs from the open one.
    let history_id = match &entry {
        _ if seen.is_some_and(|seen| seen != item) => new_history_id(&item.id),
        Some(entry) => entry.history_id.clone(),
        None if item_id(open_history_id) == item.id && item.kind != Kind::Story => open_history_id.to_owned(),
        None => new_history_id(&item.id),
    };
    // Earlier versions kept the changes to a draft's run only in the entry.
    let is_old_draft = item.kind == Kind::Story && item.changed().is_none();
    // The entry's own link also has the selection and the speed.
    let link = entry.map(|entry| entry.link).filter(|link| is_old_draft || has_same_run(link, &document));
    let link = link.unwrap_or_else(|| format!("#s={}&story=0", encode_json(&json::compact(&document))));
    store::open(&item);
    browser::set_history_state(&history_id, &link);
    show(&item);
}

fn requested_item(entry: Option<&browser::SavedRun>, open_history_id: &str) -> Option<Item> {
    let fragment = browser::url_fragment();
    let item = if fragment == LAST_DESIGN_FRAGMENT && entry.is_none() {
        let open = Item::load(&Kind::Design.key(item_id(open_history_id)));
        open.or_else(|| store::list(Kind::Design).into_iter().next())
    } else {
        Item::load(&requested_key(&fragment).or_else(|| saved_key(&entry?.history_id))?)
    };
    // The code screen opens its own items.
    item.filter(|item| item.kind != Kind::Code)
}

fn document_in(link: &str) -> Option<Value> {
    json::parse(&extract_json(link).ok()??).ok().filter(Value::is_object)
}

/// Returns the item's scenario with the item's title, which the user may have changed in the list.
fn titled_document(item: &Item) -> Option<Value> {
    let mut document = document_in(item.text("link"))?;
    if item.kind != Kind::Story && document["title"].as_str().unwrap_or_default() != item.text("title") {
        document["title"] = item.text("title").into();
        // A gallery id would bring the gallery's title back.
        if let Some(Value::Object(view)) = document.get_mut("view") {
            view.remove("story");
        }
    }
    Some(document)
}

fn has_same_run(link: &str, document: &Value) -> bool {
    let without_view = |mut document: Value| {
        document["view"] = Value::Null;
        document
    };
    document_in(link).map(without_view) == Some(without_view(document.clone()))
}

/// Explains why an item cannot be opened.
pub(crate) fn unavailable(key: &str) -> OpenRequest {
    OpenRequest::Invalid(BadLink {
        title: translate("work-unavailable", &[]),
        reason: translate(if storage::get(key).is_some() { "work-damaged" } else { "work-missing" }, &[]),
        problems: Vec::new(),
        requested_by_name: true,
    })
}
