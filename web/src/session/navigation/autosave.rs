//! Saves the open run after each edit, if it is a design, a script, a manifest or the run of a story draft.
//!
//! The item's id is the run's history id, up to the first hyphen. Whatever the user opens gets a new history id, so
//! it cannot replace saved work, and its first edit creates an item.

use std::mem::{replace, take};
use std::rc::Rc;

use netsplit_lab::capabilities_of;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::part;
use serde_json::{Value, json};

use super::design::part_labels;
use super::history::{save_position, save_run_to_history, saved_link};
use super::{address, manifest};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::course::settings;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Toast;
use crate::session::loading::parts::if_loaded;
use crate::session::loading::systems::needs_screen;
use crate::session::run::title::run_title;
use crate::session::run::trial::Trial;
use crate::session::run::undo::Owner;
use crate::session::work::item::{Item, Kind};
use crate::session::work::{storage, store};
use crate::ui::browser;

/// Ends the id of a history entry whose run is newer than its item, because the browser refused to store it.
pub(super) const REFUSED_SUFFIX: &str = "-refused";
const MAX_SUMMARY_CHARS: usize = 120;
/// An edit that removes less text than this is a correction.
const MIN_OVERWRITTEN_BYTES: usize = 20;

pub(crate) fn item_id(history_id: &str) -> &str {
    history_id.split('-').next().unwrap_or_default()
}

/// Returns another history id for the same item.
pub(crate) fn new_history_id(history_id: &str) -> String {
    format!("{}-{}", item_id(history_id), browser::new_history_id())
}

/// Returns the key of the saved item that a history entry belongs to.
pub(crate) fn saved_key(history_id: &str) -> Option<String> {
    Kind::ALL.into_iter().map(|kind| kind.key(item_id(history_id))).find(|key| storage::get(key).is_some())
}

/// Returns the open run's item, as this tab last opened or saved it.
pub(crate) fn open_item(cx: &Context) -> Option<Item> {
    Kind::ALL.into_iter().find_map(|kind| store::seen(&kind.key(item_id(&cx.ui.history_id))))
}

/// Returns the kind of item that the open run is saved as, if it is work.
pub(crate) fn run_kind(cx: &Context) -> Option<Kind> {
    let of_run = || work_in(cx.run.history.current()?);
    if has_draft(&cx.ui) { Some(Kind::Story) } else { open_item(cx).map(|item| item.kind).or_else(of_run) }
}

/// Returns whether the user has changed a run that is not saved as an item, for example by injecting a fault.
pub(crate) fn is_edited_experiment(cx: &Context) -> bool {
    let state = &cx.run.autosave;
    let is_current =
        state.document.as_ref().zip(cx.run.history.current()).is_some_and(|(a, b)| Rc::ptr_eq(a, b));
    state.is_edited && is_current && run_kind(cx).is_none()
}

/// Saves the run if it has been edited since the last call. Call this before and after anything that can change it.
pub(crate) fn follow_run(cx: &mut Context) {
    let Some(document) = cx.run.history.current().cloned() else { return };
    let previous_id = replace(&mut cx.run.autosave.history_id, cx.ui.history_id.clone());
    let last_seen = cx.run.autosave.document.replace(document.clone());
    let previous_trial = replace(&mut cx.run.autosave.trial, cx.run.history.trial().cloned());
    // This is `None` if the document has not changed.
    let previous = last_seen.filter(|it| !Rc::ptr_eq(it, &document));
    if previous_id != cx.ui.history_id {
        // A new id with the same document keeps its edits.
        cx.run.autosave.is_edited &= previous.is_none();
        on_run_opened(cx);
    } else if let Some(previous) = &previous {
        on_edit(cx, previous, &document, previous_trial.as_deref());
    }
    // If typing has left an item behind, undo still returns to it after the next edit.
    let has_left_item = cx.run.autosave.typed_history_id == cx.ui.history_id
        && cx
            .run
            .history
            .owner()
            .is_some_and(|it| it.changed.is_some() && it.item_id != item_id(&cx.ui.history_id));
    if !has_left_item {
        let changed = open_item(cx).and_then(|item| item.changed());
        cx.run.history.set_owner(Owner { item_id: item_id(&cx.ui.history_id).to_owned(), changed });
    }
}

/// Continues with the item of the step that undo or redo is about to open. If that item has been changed or deleted
/// since, the step continues as a run of its own.
pub(super) fn return_to_owner(cx: &mut Context) {
    let owner = cx.run.history.owner().filter(|owner| owner.item_id != item_id(&cx.ui.history_id));
    let Some(owner) = owner.filter(|_| can_save(cx) && !has_draft(&cx.ui)).cloned() else { return };
    let item = saved_key(&owner.item_id).and_then(|key| Item::load(&key));
    if let Some(item) = item.filter(|item| item.changed() == owner.changed) {
        store::open(&item);
        let suffix = if storage::is_refused(&item.key()) { REFUSED_SUFFIX } else { "" };
        cx.ui.history_id = new_history_id(&item.id) + suffix;
    } else {
        cx.ui.history_id = browser::new_history_id();
        cx.run.history.replace_owner(&owner.item_id, &cx.ui.history_id);
    }
    browser::replace_run_url("");
}

fn on_edit(cx: &mut Context, previous: &Scenario, document: &Scenario, previous_trial: Option<&Trial>) {
    cx.run.autosave.typed_history_id.clear();
    if let Some(active) = &mut cx.ui.lesson {
        settings::save(active, document);
    }
    // The story editor saves its own changes.
    if cx.run.session.as_ref().is_some_and(|session| session.narration.is_edited) {
        return;
    }
    let is_discarded = |trial: &Trial| address::has_same_run(&trial.original, &saved_link(cx));
    if cx.run.history.trial().is_some() || previous_trial.is_some_and(is_discarded) {
        return;
    }
    save_edit(cx, previous, document);
    // An edit that builds on a trial has saved its settings too.
    if previous_trial.is_some() && cx.run.autosave.is_edited {
        cx.run.history.end_trials();
        save_position(cx);
    }
}

/// Saves the open run, which an edit has changed from `previous` to `document`.
pub(crate) fn save_edit(cx: &mut Context, previous: &Scenario, document: &Scenario) {
    // Switching the system or resetting it leaves the work behind. A story can move to a similar system.
    let is_replaced = if has_draft(&cx.ui) {
        previous.system.pattern != document.system.pattern
    } else {
        previous.system.algorithm != document.system.algorithm
            || (work_in(previous).is_some() && work_in(document).is_none())
    };
    let is_preview = has_draft(&cx.ui) && !cx.run.suspended.is_empty();
    cx.run.autosave.is_edited = !is_replaced;
    if is_replaced || is_preview {
        detach(cx);
    }
    if !is_replaced && let Some(kind) = run_kind(cx) {
        save_run(cx, kind, json!({}));
    }
}

/// Leaves the open run's item as it is. The next edit creates another one.
pub(crate) fn detach(cx: &mut Context) {
    if open_item(cx).is_some() || has_draft(&cx.ui) {
        cx.ui.history_id = browser::new_history_id();
        browser::replace_run_url("");
        save_run_to_history(cx);
    }
}

/// Returns whether the open run is saved work. An item that holds only text typed into an unedited run does not count.
pub(crate) fn is_saved_work(cx: &Context) -> bool {
    open_item(cx).is_some() && cx.run.autosave.typed_history_id != cx.ui.history_id
}

/// Makes the edit that follows at once create another item. Undo returns to the open one.
pub(crate) fn start_new_item(cx: &mut Context) {
    follow_run(cx);
    save_position(cx);
    detach(cx);
    cx.run.autosave.history_id.clone_from(&cx.ui.history_id);
}

/// Starts another item if one edit, such as a paste, replaces much of the `saved` text. Save the `new` text next.
pub(crate) fn keep_overwritten_text(cx: &mut Context, saved: &str, new: &str) {
    let prefix = saved.bytes().zip(new.bytes()).take_while(|(a, b)| a == b).count();
    let suffix = saved.bytes().rev().zip(new.bytes().rev()).take_while(|(a, b)| a == b).count();
    let removed = saved.len() - (prefix + suffix).min(saved.len()).min(new.len());
    if removed >= MIN_OVERWRITTEN_BYTES.max(saved.len() / 4) && open_item(cx).is_some() && !has_draft(&cx.ui)
    {
        start_new_item(cx);
        cx.show_toast(Toast::notice(translate("work-text-kept", &[]), 6000.0));
    }
}

fn on_run_opened(cx: &mut Context) {
    if let Some(item) = open_item(cx) {
        return address::show(&item.address());
    }
    let was_requested = take(&mut cx.run.autosave.saves_next_run);
    let is_only_in_history = cx.ui.history_id.ends_with(REFUSED_SUFFIX) && cx.run.history.trial().is_none();
    if (was_requested || is_only_in_history)
        && let Some(kind) = run_kind(cx).filter(|kind| *kind != Kind::Story)
    {
        set_history_id(cx, browser::new_history_id());
        save_run(cx, kind, json!({}));
    }
}

/// Saves the run with some other `fields`.
fn save_run(cx: &mut Context, kind: Kind, mut fields: Value) {
    let Some(document) = cx.run.history.current().filter(|_| can_save(cx)) else { return };
    fields["link"] = saved_link(cx).into();
    if kind != Kind::Story {
        fields["title"] = document.title.as_str().into();
        fields["default_title"] = run_title(&cx.run).title.into();
    }
    if kind == Kind::Design {
        let summary = part_labels(document);
        if summary.is_empty() && document.title.is_empty() && open_item(cx).is_none() {
            return;
        }
        fields["summary"] = summary.into();
    } else if kind == Kind::Manifest {
        if_loaded!(part::MANIFEST, manifest::describe(&cx.run, &mut fields));
    }
    save(cx, kind, &fields);
}

/// Returns whether the run can be the user's own work. An embed's run belongs to its host.
pub(crate) fn can_save(cx: &Context) -> bool {
    matches!(cx.ui.mode, Mode::Workbench | Mode::Story) && cx.ui.lesson.is_none()
}

/// Saves text that the user has typed but not applied to the run. A run that is not work yet becomes a `kind`, and an
/// item of that kind gets the `summary`.
pub(crate) fn save_input(cx: &mut Context, kind: Kind, mut fields: Value, summary: &str) {
    let actual_kind = run_kind(cx).unwrap_or(kind);
    if actual_kind == kind {
        fields["summary"] = summary.chars().take(MAX_SUMMARY_CHARS).collect::<String>().into();
    }
    if open_item(cx).is_some() && can_save(cx) {
        save(cx, actual_kind, &fields);
    } else {
        save_run(cx, actual_kind, fields);
        cx.run.autosave.typed_history_id.clone_from(&cx.ui.history_id);
    }
}

/// Sets fields of the open run's item. This can change the run's history id.
pub(crate) fn save(cx: &mut Context, kind: Kind, fields: &Value) {
    let item = store::save(kind, item_id(&cx.ui.history_id), fields);
    let is_copy = item.id != item_id(&cx.ui.history_id);
    let is_refused = storage::is_refused(&item.key());
    if is_copy || is_refused != cx.ui.history_id.ends_with(REFUSED_SUFFIX) {
        set_history_id(cx, [item.id.as_str(), if is_refused { REFUSED_SUFFIX } else { "" }].concat());
    }
    if is_copy && !is_refused {
        cx.show_toast(Toast::notice(translate("work-both-kept", &[]), 12_000.0));
    }
    address::show(&item.address());
}

fn set_history_id(cx: &mut Context, history_id: String) {
    cx.run.history.replace_owner(item_id(&cx.ui.history_id), item_id(&history_id));
    cx.run.autosave.history_id.clone_from(&history_id);
    cx.ui.history_id = history_id;
    save_run_to_history(cx);
}

/// Returns the kind of work that a scenario contains, if it is saved with the whole run.
fn work_in(scenario: &Scenario) -> Option<Kind> {
    if needs_screen(scenario, part::BUILD) {
        Some(Kind::Design)
    } else if scenario.has_manifest() {
        Some(Kind::Manifest)
    } else {
        let has_script = capabilities_of(scenario).script.is_some() && !scenario.actions.is_empty();
        has_script.then_some(Kind::Script)
    }
}

/// The history id of a draft starts with this.
pub(crate) const DRAFT_ID_PREFIX: &str = "story";

/// Returns whether the open run belongs to a draft.
pub fn has_draft(ui: &Ui) -> bool {
    ui.history_id.starts_with(DRAFT_ID_PREFIX)
}
