//! Keeps the address bar in step with the open run, and opens saved work from its address, `#work=KEY`.
//!
//! To open an item, its run is put into the history entry, from where the page opens it as it does after Back.

use netsplit_lab::catalog::redaction::redact;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::{encode_json, extract_json};
use netsplit_lab::scenario::url_params::parameter;
use serde_json::Value;

use super::autosave::{REFUSED_SUFFIX, has_draft, item_id, new_history_id, open_item, saved_key};
use super::code::is_open_at_exercise_url;
use super::history::share_link;
use super::request::OpenRequest;
use crate::session::context::Context;
use crate::session::intent::files::BadLink;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::route::Route;
use crate::session::run::rename::Rename;
use crate::session::run::trial::Trial;
use crate::session::run::undo::UndoHistory;
use crate::session::simulation::document::LinkTarget;
use crate::session::work::item::{Item, Kind};
use crate::session::work::{storage, store};
use crate::ui::browser::{self, SavedRun};

/// The URL fragment of the page that lists the user's work.
pub(crate) const WORK_FRAGMENT: &str = "#work";
/// The URL fragment that opens the last design, or else an empty canvas. `web/manual.html` has it too.
pub(crate) const LAST_DESIGN_FRAGMENT: &str = "#build&last=1";
/// The URL parameters that say which run to open and how, as opposed to options such as the theme.
const RUN_PARAMETERS: [&str; 11] =
    ["s", "explain", "work", "last", "result", "scenario", "src", "exercise", "workload", "story", "predict"];

/// Returns the key in an item's address.
pub(crate) fn requested_key(url: &str) -> Option<String> {
    parameter(&url[url.find("#work=")?..], "work").filter(|key| !key.is_empty())
}

/// Updates the address after a change to the open run, which the history entry knew as `previous_link`.
///
/// Saved work has its item's address. Any other run keeps the address that opened it until it is edited or shared,
/// and from then on has the link that Share would give. A run that is watched in place of another has that link at once.
pub(super) fn follow(cx: &Context, previous_link: &str) {
    if cx.ui.dialog == Some(Dialog::Share) {
        return;
    }
    if let Some(item) = open_item(cx) {
        return show(&item.address());
    }
    // The address of a lesson or an exercise opens the user's latest progress. No link contains a recording's file.
    let keeps_address =
        cx.ui.lesson.is_some() || is_open_at_exercise_url(cx) || cx.run.is_recording() || has_draft(&cx.ui);
    // Only the views are compared, because the address lacks the run's secrets.
    let view_in = |link: &str| document_in(link).map(|mut document| document["view"].take());
    let showed_moment =
        || view_in(&browser::url_fragment()).is_some_and(|it| Some(it) == view_in(previous_link));
    // A link that netsplit has not redacted, such as an old one, may contain secrets.
    let shows_secrets = cx.run.scenario.has_manifest()
        && document_in(&browser::url_fragment()).is_some_and(|it| redact(it.clone()) != it);
    let is_as_opened = cx.run.history.is_empty() && cx.run.suspended.is_empty();
    if !(keeps_address || is_as_opened) || showed_moment() || shows_secrets {
        show(&share_link(cx, LinkTarget::Cursor));
    }
}

/// Puts the fragment that opens the run into the address bar, unless a page covers the run. Options stay.
pub(crate) fn show(fragment: &str) {
    let current = browser::url_fragment();
    if current != fragment && Route::parse(&current).is_none() {
        let is_option =
            |name: &str| name.bytes().all(|it| it.is_ascii_lowercase()) && !RUN_PARAMETERS.contains(&name);
        let suffix = browser::url_suffix();
        let pairs = suffix.trim_start_matches('?').split(['&', '#']);
        let options: Vec<_> =
            pairs.filter(|pair| pair.split_once('=').is_some_and(|(name, _)| is_option(name))).collect();
        browser::replace_run_url(
            &[if options.is_empty() { "" } else { "?" }, &options.join("&"), fragment].concat(),
        );
    }
}

/// Brings the current history entry up to date with its item, if it has one. `open_history_id` is the open run's.
pub(crate) fn resolve(open_history_id: &str) {
    let entry = browser::saved_run();
    let Some(item) = requested_item(entry.as_ref(), open_history_id) else { return };
    let entry = entry.filter(|entry| item_id(&entry.history_id) == item.id);
    let seen = store::seen(&item.key());
    // A story's unfinished texts are only in its item.
    let is_newer = |entry: &SavedRun| entry.history_id.ends_with(REFUSED_SUFFIX) && item.kind != Kind::Story;
    if seen.is_none() && entry.as_ref().is_some_and(is_newer) {
        return;
    }
    let Some(document) = titled_document(&item) else { return };
    let is_open = item_id(open_history_id) == item.id && item.kind != Kind::Story;
    // The page reopens a run only if its history id differs from the open one.
    let history_id = match &entry {
        _ if seen.is_some_and(|seen| seen != item) => new_history_id(&item.id),
        Some(entry) => entry.history_id.clone(),
        None if is_open => open_history_id.to_owned(),
        None => new_history_id(&item.id),
    };
    // Earlier versions kept the changes to a draft's run only in the entry.
    let is_old_draft = item.kind == Kind::Story && item.changed().is_none();
    let cursor = entry.as_ref().filter(|entry| entry.history_id == history_id).and_then(|entry| entry.cursor);
    // The entry's run also has the selection and the speed. Its undo steps do not lead back from any other version.
    let item_link = format!("#s={}&story=0", encode_json(&json::compact(&document)));
    let is_same_version = |entry: &SavedRun| {
        let trial = Trial::open_in(&entry.steps);
        has_same_run(trial.as_ref().map_or(&entry.link, |trial| &trial.original), &item_link)
    };
    // A link to the open item leads to a new entry, which continues the open run.
    let entry = entry.or_else(|| is_open.then(|| browser::stored_run(open_history_id.to_owned(), "")));
    let entry = entry.map(|entry| titled_run(entry, &item));
    let (link, steps) = match entry.filter(|entry| is_old_draft || is_same_version(entry)) {
        Some(entry) => (entry.link, entry.steps),
        None => (item_link, String::new()),
    };
    store::open(&item);
    browser::set_history_state(&history_id, &link);
    SavedRun { history_id, link, cursor, steps }.store();
    show(&item.address());
}

fn requested_item(entry: Option<&SavedRun>, open_history_id: &str) -> Option<Item> {
    let fragment = browser::url_fragment();
    let item = if fragment == LAST_DESIGN_FRAGMENT && entry.is_none() {
        let open = Item::load(&Kind::Design.key(item_id(open_history_id)));
        open.or_else(|| store::list(Kind::Design).into_iter().next())
    } else {
        Item::load(&requested_key(&fragment).or_else(|| saved_key(&entry?.history_id))?)
    };
    // The code screen and the scorecard page open their own items.
    item.filter(|item| ![Kind::Code, Kind::Scorecard].contains(&item.kind))
}

fn document_in(link: &str) -> Option<Value> {
    json::parse(&extract_json(link).ok()??).ok().filter(Value::is_object)
}

/// Returns the item's scenario with the item's title, which the user may have changed in the list.
fn titled_document(item: &Item) -> Option<Value> {
    let mut document = document_in(item.text("link"))?;
    if let Some(rename) = rename_of(&document.clone(), item) {
        rename.apply_to_document(&mut document);
    }
    Some(document)
}

/// Likewise gives the item's title to its run in this tab, so that renaming does not cost the undo steps.
fn titled_run(run: SavedRun, item: &Item) -> SavedRun {
    let document = document_in(&run.link).unwrap_or_default();
    let Some(rename) = rename_of(&document, item) else { return run };
    let steps = UndoHistory::rename_in_text(&run.steps, &item.id, &rename);
    SavedRun { link: rename.apply_to_link(&run.link), steps, ..run }
}

/// Returns the change that gives a scenario its item's title, if it has another. A story's title is only in its item.
fn rename_of<'a>(document: &'a Value, item: &'a Item) -> Option<Rename<'a>> {
    let (from, to) = (document["title"].as_str().unwrap_or_default(), item.text("title"));
    (item.kind != Kind::Story && from != to).then_some(Rename { from, to })
}

pub(super) fn has_same_run(link: &str, other_link: &str) -> bool {
    let without_view = |mut document: Value| {
        document["view"] = Value::Null;
        document
    };
    document_in(link).map(without_view) == document_in(other_link).map(without_view)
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
