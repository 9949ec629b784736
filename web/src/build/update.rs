//! Handles the Build page's messages, and keeps the editor up to date with the run.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::Design;

use super::edit::Edit;
use super::entry::{EMPTY_DESIGN, member_systems};
use super::map::interior::Interior;
use super::map::spotlight::{CALLOUT_ID, part_to_open};
use super::model::{BuildMsg, Editor, can_edit};
use super::trace;
use super::trace::update::TraceMsg;
use super::verdict::grade_part;
use crate::app::App;
use crate::browser;
use crate::faults::tool::Hit;
use crate::navigation::request::{self, OpenRequest};
use crate::playback::model::PlayState;
use crate::run::session::Session;
use crate::shell::model::{Drawer, Selection, Tab, Toast};

/// The size of map from which a story opens the card that it is about.
const ROOM_TO_OPEN: (f64, f64) = (900.0, 480.0);
const NOTICE_MS: f64 = 8000.0;
/// The wall-clock time between two gradings of a part during playback. Grading reads its whole history.
const GRADING_INTERVAL_MS: f64 = 2000.0;
const GRADING_STEPS: u64 = 20_000;

pub(super) fn update(app: &mut App, msg: BuildMsg) {
    let is_editable = can_edit(&app.ui);
    let Some(editor) = app.build.as_deref_mut() else { return };
    match msg {
        BuildMsg::Edit(ref edit) if is_editable => apply_edit(app, edit, &msg),
        BuildMsg::RemoveSelected if is_editable => {
            if let Some(name) = editor.selected.clone() {
                update(app, BuildMsg::Edit(Edit::Remove(name)));
            }
        }
        BuildMsg::Clear if is_editable => {
            if let OpenRequest::Scenario(empty) = request::from_json(EMPTY_DESIGN, "") {
                app.open_playing(*empty);
                app.show_toast(Toast::undoable(translate("build-cleared", &[]), NOTICE_MS));
            }
        }
        BuildMsg::Edit(_) | BuildMsg::RemoveSelected | BuildMsg::Clear => {}
        BuildMsg::ClickPart(to) => match editor.wire_start.take() {
            Some(from) if from == to => {}
            Some(from) => update(app, BuildMsg::Edit(Edit::Connect { from, to })),
            None if app.stage.tool.is_some() => app.click_target(Some(Hit::Node(to))),
            None => {
                select(app, to);
                if is_editable && (app.run.is_comparing() || !has_side_panel()) {
                    app.ui.drawer = Drawer::Analysis;
                }
            }
        },
        BuildMsg::ToggleWire(name) => {
            toggle(&mut editor.wire_start, name);
            app.stage.tool = None;
            if app.ui.compact {
                app.ui.drawer = Drawer::Closed;
            }
        }
        BuildMsg::ToggleCard(name) => {
            let was_open = editor.interior.take().is_some_and(|interior| interior.part == name);
            editor.interior = (!was_open).then(|| Interior::new(name));
            app.focus.scroll_to_id = Some("build-open");
        }
        BuildMsg::ToggleStep(index) => toggle(&mut editor.open_step, index),
        BuildMsg::ToggleCategory(category) => toggle(&mut editor.open_category, category),
        BuildMsg::SelectTab(tab) => {
            editor.tab = tab;
            app.stage.tool = None;
        }
        BuildMsg::Trace(subject) => trace::update::update(app, &TraceMsg::Find { run: 0, subject }),
        BuildMsg::Tracing(msg) => trace::update::update(app, &msg),
        BuildMsg::Cancel => {
            if editor.wire_start.take().is_none() && editor.trace.take().is_none() {
                editor.selected = None;
                app.ui.drawer = Drawer::Closed;
            }
        }
    }
}

fn toggle<T: PartialEq>(slot: &mut Option<T>, value: T) {
    *slot = (slot.as_ref() != Some(&value)).then_some(value);
}

/// Returns whether the side panel is always visible, instead of being a drawer.
fn has_side_panel() -> bool {
    browser::media_matches("(min-width:1180px)")
}

fn select(app: &mut App, name: String) {
    let Some(editor) = app.build.as_deref_mut() else { return };
    if editor.selected.as_ref() != Some(&name) {
        (editor.selected, editor.open_step) = (Some(name), None);
    }
    (app.ui.selection, app.ui.tab) = (Selection::None, Tab::Inspector);
}

/// Reopens the run with `edit` applied, or says why that is not possible. `msg` is the message that asks for it.
fn apply_edit(app: &mut App, edit: &Edit, msg: &BuildMsg) {
    let Some(session) = app.run.session.as_ref() else { return };
    let mut edited = session.document_without_cursor();
    if let Err(reason) = edit.apply(&mut edited) {
        return app.show_toast(refusal(&reason));
    }
    if app.defer_until_systems_loaded(&member_systems(&edited), &msg.clone().into()) {
        return;
    }
    let Some(session) = app.run.session.as_ref() else { return };
    let was_playing = session.playback.playing || session.finished();
    let reopened = session.reopen_with(&mut |scenario: &mut Scenario| drop(edit.apply(scenario)));
    let next = match reopened {
        Ok(next) => next,
        Err(problems) => {
            let reason = problems.list.first().map(|problem| problem_sentence(&problem.message));
            return app.show_toast(refusal(&reason.unwrap_or_default()));
        }
    };
    // An earlier refusal no longer applies.
    app.ui.toast = None;
    let is_wiring = matches!(edit, Edit::Add { .. } | Edit::Connect { .. });
    let selection =
        app.build.as_ref().and_then(|editor| editor.selected_part()).map(|(_, part)| part.label());
    let removed = translate("build-removed", &[("part", selection.unwrap_or_default().to_owned())]);
    let deployed = app.build.as_ref().and_then(|editor| deployment_notice(editor.design(), &edited));
    app.install_session(next, PlayState::playing_if(was_playing || is_wiring));
    match edit {
        Edit::Add { .. } => {
            if let Some(part) = edited.design().and_then(|mut design| design.parts.pop()) {
                browser::announce(&translate("build-added", &[("part", part.label().to_owned())]));
                select(app, part.name);
            }
            app.ui.drawer = Drawer::Closed;
            // The first part replaces the empty canvas, and with it the button that may have had the focus.
            if browser::element_exists(".build-start :focus") {
                app.focus.pending_selector = Some(".build-guide button");
            }
        }
        Edit::Connect { from, .. } => {
            browser::announce(&translate("build-connected", &[]));
            select(app, from.clone());
        }
        Edit::Remove(_) => app.show_toast(Toast::undoable(removed, NOTICE_MS)),
        Edit::RemoveStep { .. } | Edit::SwapSteps { .. } | Edit::AddStep { .. } => {
            if let Some(editor) = app.build.as_deref_mut() {
                editor.open_step = step_after(edit, editor.open_step);
            }
        }
        Edit::Set { .. } | Edit::Place { .. } => {}
    }
    if let Some(notice) = deployed {
        app.show_toast(Toast::undoable(notice, NOTICE_MS));
    }
}

/// Announces the service that an edit has deployed on Kubernetes, if any.
fn deployment_notice(old: &Design, edited: &Scenario) -> Option<String> {
    let new = edited.design()?;
    let is_deployed = |design: &Design, name: &str| design.cluster_of(designs(), name).is_some();
    let service =
        new.parts.iter().find(|part| is_deployed(&new, &part.name) && !is_deployed(old, &part.name))?;
    Some(translate("build-deployed", &[("part", service.label().to_owned())]))
}

fn refusal(reason: &str) -> Toast {
    let reason = reason.trim_end_matches('.').to_owned();
    Toast::notice(translate("build-refused", &[("why", reason)]), NOTICE_MS)
}

/// Returns the index that the open step has after `edit`.
fn step_after(edit: &Edit, open_step: Option<usize>) -> Option<usize> {
    let Edit::SwapSteps { index, .. } = edit else { return None };
    open_step.map(|step| if step == *index { step + 1 } else { *index })
}

pub(super) fn refresh(app: &mut App) {
    let Some(session) = app.run.session.as_ref() else { return };
    let editor = app.build.get_or_insert_default();
    let wall_ms = browser::now_ms();
    let has_changed = editor.runs[0].refresh(session.experiment(), wall_ms);
    if let Some(second_run) = session.second_run() {
        editor.runs[1].refresh(second_run.experiment(), wall_ms);
    }
    let design = &editor.runs[0].design;
    if has_changed {
        editor.selected.take_if(|name| design.part(name).is_none());
        let open = editor.interior.take().map(|interior| interior.part);

        editor.interior = open.filter(|name| design.part(name).is_some()).map(Interior::new);
        (editor.wire_start, editor.trace) = (None, None);
        editor.part_verdicts.clear();
    }
    // A sheet or the space-time diagram takes the place of the trace.
    if app.ui.sheet.is_some() || app.ui.shows_diagram() {
        editor.trace = None;
    }
    let spotlight = &app.stage.overlay.framing.spotlight;
    if editor.callout != spotlight.callout {
        editor.callout.clone_from(&spotlight.callout);
        // On a phone, the card that a story points at may be out of view.
        app.focus.scroll_to_id = Some(CALLOUT_ID);
        let (width, height) = app.surfaces.map_size;
        if app.ui.narrates(&app.run) && width >= ROOM_TO_OPEN.0 && height >= ROOM_TO_OPEN.1 {
            let part = part_to_open(&spotlight.subjects, design);
            if part != editor.interior.as_ref().map(|interior| interior.part.as_str()) {
                editor.interior = part.map(|part| Interior::new(part.to_owned()));
            }
        }
    }
    if let Some(interior) = editor.interior.as_mut() {
        interior.refresh(session.experiment(), &app.stage);
    }
    grade_parts(editor, session, wall_ms);
    trace::update::refresh(editor, session, wall_ms);
}

/// Computes the verdicts of the open and the selected part, if they are missing or have become too old.
fn grade_parts(editor: &mut Editor, session: &Session, wall_ms: f64) {
    let experiment = session.experiment();
    let open = editor.interior.as_ref().map(|interior| interior.part.as_str());
    let is_wanted = |name: &&str| Some(*name) == open || Some(*name) == editor.selected.as_deref();
    let wanted: Vec<&str> = experiment.member_names().filter(is_wanted).collect();
    let (graded_ms, graded_events) = editor.parts_graded_at;
    let is_moving = session.playback.playing || session.seek_target.is_some();
    let is_current =
        graded_events == experiment.events() || (is_moving && wall_ms - graded_ms < GRADING_INTERVAL_MS);
    if is_current && editor.part_verdicts.iter().map(|(name, _)| name.as_str()).eq(wanted.iter().copied()) {
        return;
    }
    let has_caught_up = wanted.iter().all(|name| experiment.advance_part(name, GRADING_STEPS));
    let grade = |name: &str| Some((name.to_owned(), grade_part(&*experiment.part(name)?, GRADING_STEPS)));
    editor.part_verdicts = wanted.into_iter().filter_map(grade).collect();
    editor.parts_graded_at = (wall_ms, if has_caught_up { experiment.events() } else { u64::MAX });
}

pub(super) fn draw(app: &mut App, wall_ms: f64) -> bool {
    trace::update::poll_fork(app, wall_ms) | draw_interior(app, wall_ms)
}

fn draw_interior(app: &mut App, wall_ms: f64) -> bool {
    let interior = app.build.as_mut().and_then(|editor| editor.interior.as_mut());
    let pixel_ratio = app.surfaces.pixel_ratio;
    interior
        .zip(app.run.session.as_ref())
        .is_some_and(|(interior, session)| interior.draw(session, wall_ms, pixel_ratio))
}
