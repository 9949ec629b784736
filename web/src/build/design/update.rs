//! Handles the Build page's messages, and keeps the editor up to date with the run.

use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::run::design::member_names;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::StepPath;
use netsplit_on_demand::{on_demand, part};

use super::edit::Edit;
use super::map::board::parts_to_show;
use super::map::interior::Interior;
use super::map::spotlight::{CALLOUT_ID, part_to_open};
use super::mechanism::Mechanism;
use super::model::{BuildMsg, Editor, can_edit};
use super::service_edit::ServiceEdit;
use super::trace::update::TraceMsg;
use super::verdict::grade_part;
use super::{forecast, side_effects, trace};
use crate::session::context::{Command, Context};
use crate::session::intent::overlay::{DRAWER_BESIDE_MAP_QUERY, Drawer, Tab, Toast};
use crate::session::intent::selection::{Hit, Selection};
use crate::session::loading::design::member_systems;
use crate::session::loading::parts::if_loaded;
use crate::session::navigation::design::BUILD_FRAGMENT;
use crate::session::navigation::open::install_session;
use crate::session::simulation::Session;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;
use crate::workbench::screen::Stages;
use crate::workbench::stage::menu::open_at_point;
use crate::workbench::stage::model::StageMsg;

/// The size of map from which a story opens the card that it is about.
const ROOM_TO_OPEN: (f64, f64) = (900.0, 480.0);
/// A selector for the first of the steps that the inspector offers to add.
const FIRST_CHOICE: &str = ".flow-choices button";
const NOTICE_MS: f64 = 8000.0;
/// The wall-clock time between two gradings of a part during playback. Grading reads its whole history.
const GRADING_INTERVAL_MS: f64 = 2000.0;
const GRADING_STEPS: u64 = 20_000;

pub(super) fn update(editor: &mut Editor, stages: &Stages<'_>, cx: &mut Context, msg: BuildMsg) {
    let is_editable = can_edit(&cx.ui);
    match msg {
        BuildMsg::Edit(ref edit) if is_editable => {
            if !cx.defer_until_loaded(&[part::DESIGN_EDITOR], &msg.clone().into()) {
                on_demand!(part::DESIGN_EDITOR, apply_edit(editor, cx, edit, &msg));
            }
        }
        BuildMsg::RemoveSelected if is_editable => {
            if let Some(name) = editor.selected.clone() {
                update(editor, stages, cx, BuildMsg::Edit(Edit::Remove(name)));
            }
        }
        BuildMsg::Clear if is_editable => {
            cx.ui.drawer = Drawer::Closed;
            browser::navigate_to_fragment(BUILD_FRAGMENT);
        }
        BuildMsg::Edit(_) | BuildMsg::RemoveSelected | BuildMsg::Clear => {}
        BuildMsg::ClickPart(to) => match editor.wire_start.take() {
            Some(from) if from == to => {}
            Some(from) => update(editor, stages, cx, BuildMsg::Edit(Edit::Connect { from, to })),
            None => {
                // A run that cannot be changed has no menus, so the click opens the inspector.
                let follows = cx.ui.shows_tab(Tab::Inspector) || !cx.ui.options.editable;
                if follows && stages.stage.partition.is_none() {
                    select(editor, cx, to.clone());
                }
                cx.route(StageMsg::Click(Hit::Node(to)).into());
            }
        },
        BuildMsg::ClickWire(link, (x, y)) => open_at_point(cx, link, x.into(), y.into()),
        BuildMsg::Inspect(name) => {
            select(editor, cx, name);
            cx.ui.open_tab(Tab::Inspector);
            (cx.focus.opener, cx.focus.pending_selector) = (None, Some("#panel"));
        }
        BuildMsg::SelectEndpoint(name, endpoint) => {
            select(editor, cx, name.clone());
            editor.open_endpoint = endpoint.map(|index| (name, index));
            (editor.open_step, editor.adding_to) = (None, None);
        }
        BuildMsg::ToggleWire(name) => {
            toggle(&mut editor.wire_start, name);
            cx.request(Command::CancelPartition);
            if browser::is_phone() {
                cx.ui.drawer = Drawer::Closed;
            }
        }
        BuildMsg::ToggleCard(name) => {
            let was_open = editor.interior.take().is_some_and(|interior| interior.part == name);
            editor.interior = (!was_open).then(|| Interior::new(name));
            cx.focus.scroll_to_id = Some("build-open");
        }
        BuildMsg::ToggleStep(path) => {
            toggle(&mut editor.open_step, path);
            editor.adding_to = None;
        }
        BuildMsg::ToggleStepChoices(list) => {
            toggle(&mut editor.adding_to, list);
            (editor.open_step, cx.focus.pending_selector) = (None, Some(FIRST_CHOICE));
        }
        BuildMsg::ToggleCategory(category) => toggle(&mut editor.open_category, category),
        BuildMsg::Trace(subject) => {
            update(editor, stages, cx, BuildMsg::Tracing(TraceMsg::Find { run: 0, subject }));
        }
        BuildMsg::Tracing(ref action) => {
            if !cx.defer_until_loaded(&[part::DESIGN_EDITOR], &msg.clone().into()) {
                on_demand!(part::DESIGN_EDITOR, trace::update::update(editor, cx, action));
            }
        }
        BuildMsg::Cancel if editor.wire_start.is_some() => editor.wire_start = None,
        BuildMsg::Cancel if editor.trace.is_some() => editor.trace = None,
        BuildMsg::Cancel => editor.selected = None,
    }
}

fn toggle<T: PartialEq>(slot: &mut Option<T>, value: T) {
    *slot = (slot.as_ref() != Some(&value)).then_some(value);
}

fn select(editor: &mut Editor, cx: &mut Context, name: String) {
    let has_endpoints = editor.design().part(&name).is_some_and(|part| !part.endpoints.is_empty());
    if has_endpoints && editor.open_endpoint.as_ref().is_none_or(|(part, _)| *part != name) {
        editor.open_endpoint = Some((name.clone(), 0));
    }
    if editor.selected.as_ref() != Some(&name) {
        (editor.selected, editor.open_step, editor.adding_to) = (Some(name), None, None);
        cx.focus.scroll_to_all = Some(".build-inspector .build-title");
    }
    (cx.ui.selection, cx.ui.tab) = (Selection::None, Tab::Inspector);
}

/// Reopens the run with `edit` applied, or says why that is not possible. `msg` is the message that asks for it.
fn apply_edit(editor: &mut Editor, cx: &mut Context, edit: &Edit, msg: &BuildMsg) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let before = session.document_without_cursor();
    let mut edited = before.clone();
    let endpoint = editor.open_endpoint.as_ref();
    let new_path = match edit.apply_at(&mut edited, endpoint) {
        Ok(path) => path,
        Err(reason) => return cx.show_toast(refusal(&reason)),
    };
    if cx.defer_until_loaded(&member_systems(&edited), &msg.clone().into()) {
        return;
    }
    let Some(session) = cx.run.session.as_ref() else { return };
    // An objective does not change the run, so the playhead stays.
    let kept_time = matches!(edit, Edit::Objective(..))
        .then(|| session.seek_target.unwrap_or(session.experiment().now()));
    let was_playing = session.playback.playing || (session.finished() && kept_time.is_none());
    let reopened = session.reopen_with(&mut |scenario: &mut Scenario| {
        drop(edit.apply_at(scenario, endpoint));
        editor.saved_mixes.carry_over(&editor.runs[0].design, scenario);
    });
    let next = match reopened {
        Ok(next) => next,
        Err(problems) => {
            let reason = problems.list.first().map(|problem| problem_sentence(&problem.message));
            return cx.show_toast(refusal(&reason.unwrap_or_default()));
        }
    };
    // An earlier refusal no longer applies.
    cx.ui.toast = None;
    let is_wiring = matches!(edit, Edit::Add { .. } | Edit::Connect { .. });
    let mut notices = side_effects::describe(edit, &before, &edited);
    install_session(cx, next, PlayState::playing_if(was_playing || is_wiring));
    if let Some((session, time)) = cx.run.session.as_mut().zip(kept_time) {
        session.seek(time);
    }
    match edit {
        Edit::Add { .. } => {
            if let Some(part) = edited.design().and_then(|mut design| design.parts.pop()) {
                browser::announce(&translate("build-added", &[("part", part.label().to_owned())]));
                select(editor, cx, part.name);
            }
            let has_room = browser::media_matches(DRAWER_BESIDE_MAP_QUERY);
            cx.ui.drawer = if has_room { Drawer::Details } else { Drawer::Closed };
            // The first part replaces the empty canvas, and with it the button that may have had the focus.
            if browser::element_exists(".build-start :focus") {
                cx.focus.pending_selector = Some(".build-guide button");
            }
        }
        Edit::Connect { from, .. } => {
            browser::announce(&translate("build-connected", &[]));
            select(editor, cx, from.clone());
            (editor.open_step, editor.adding_to) = (None, None);
        }
        Edit::Remove(name) => {
            let design = before.design().unwrap_or_default();
            let title = design.part(name).map_or(name.as_str(), |part| part.label());
            notices.insert(0, translate("build-removed", &[("part", title.to_owned())]));
        }
        Edit::Service { part, path, edit } => {
            if *edit == ServiceEdit::RemoveEndpoint {
                notices.insert(0, translate("build-endpoint-removed", &[]));
            }
            cx.focus.pending_selector = follow_edit(editor, part, edit, new_path.unwrap_or(*path.clone()));
        }
        Edit::Set { .. }
        | Edit::Place { .. }
        | Edit::PlaceRegion { .. }
        | Edit::RenameZone { .. }
        | Edit::ZoneLatency(_)
        | Edit::Objective(..) => {}
    }
    if !notices.is_empty() {
        cx.show_toast(Toast::undoable(notices.join(" "), NOTICE_MS * notices.len().min(2) as f64));
    }
}

fn refusal(reason: &str) -> Toast {
    let reason = reason.trim_end_matches('.').to_owned();
    Toast::notice(translate("build-refused", &[("why", reason)]), NOTICE_MS)
}

/// Opens what the user needs after an edit whose result is at `path`. Returns a selector for the element to focus.
fn follow_edit(
    editor: &mut Editor,
    service: &str,
    edit: &ServiceEdit,
    path: StepPath,
) -> Option<&'static str> {
    editor.open_endpoint = path.endpoint.map(|index| (service.to_owned(), index));
    let focus;
    (editor.open_step, editor.adding_to, focus) = match edit {
        ServiceEdit::RenameEndpoint(_) => return None,
        ServiceEdit::AddEndpoint => (Some(path), None, ".flow input"),
        ServiceEdit::RemoveEndpoint => (None, None, ".flow-columns button"),
        ServiceEdit::AddGroup(_) => (None, Some(path), FIRST_CHOICE),
        ServiceEdit::MoveStep(_) => (Some(path), None, ".flow-row[aria-expanded=true]"),
        // A group needs several steps, so its choices stay open.
        ServiceEdit::AddStep(..) | ServiceEdit::CallNew(_) if !path.indices.is_empty() => return None,
        ServiceEdit::AddStep(..)
        | ServiceEdit::CallNew(_)
        | ServiceEdit::RemoveStep
        | ServiceEdit::MoveToEndpoint(_) => (None, None, ".flow-foot button"),
    };
    Some(focus)
}

pub(super) fn refresh(editor: &mut Editor, stages: &Stages<'_>, cx: &mut Context) {
    let Some(session) = cx.run.session.as_ref() else { return };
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
    if cx.ui.sheet.is_some() || cx.ui.shows_diagram() {
        editor.trace = None;
    }
    let step = cx.ui.lesson.as_ref().map(|lesson| lesson.step_index);
    if editor.revealed_step != step && stages.surfaces.map_size.0 > 0.0 {
        editor.revealed_step = step;
        // In a low window, scrolling to a card would move the lesson's text or the caption out of view.
        cx.focus.scroll_to_all = (!browser::is_low_window()).then_some(".build-card.subject");
    }
    follow_callout(editor, stages, cx);
    let Some(session) = cx.run.session.as_ref() else { return };
    if let Some(interior) = editor.interior.as_mut() {
        interior.refresh(session.experiment(), stages.stage);
    }
    let subjects = match &cx.ui.lesson {
        // An open card shows its own board.
        _ if session.second_run().is_some() || editor.interior.is_some() => None,
        _ if cx.ui.drawer == Drawer::Why => Some(cx.ui.explained_nodes.clone()),
        Some(lesson) => Some(lesson.step().look_at.clone()),
        None => cx.ui.narrates(&cx.run).then(|| session.spotlight().unwrap_or_default().subjects),
    };
    let (status, run) = (&mut editor.runs[0], session.experiment().design());
    if let Some(run) = &run {
        if_loaded!(part::DESIGN_EDITOR, forecast::refresh(status, run));
    }
    let parts = subjects.map(|subjects| parts_to_show(status, &subjects)).unwrap_or_default();
    status.mechanisms =
        parts.into_iter().filter_map(|part| Some(Mechanism::measure(&run?, status, part))).collect();
    grade_parts(editor, session, wall_ms);
    trace::update::refresh(editor, session, wall_ms);
}

/// When a story's callout changes, scrolls to it and opens the card that it is about.
fn follow_callout(editor: &mut Editor, stages: &Stages<'_>, cx: &mut Context) {
    let design = &editor.runs[0].design;
    let spotlight = &stages.stage.overlay.framing.spotlight;
    if editor.callout != spotlight.callout {
        editor.callout.clone_from(&spotlight.callout);
        // On a phone, the card that a story points at may be out of view.
        if !browser::is_low_window() {
            cx.focus.scroll_to_id = Some(CALLOUT_ID);
        }
        let (width, height) = stages.surfaces.map_size;
        if cx.ui.narrates(&cx.run) && width >= ROOM_TO_OPEN.0 && height >= ROOM_TO_OPEN.1 {
            let part = part_to_open(&spotlight.subjects, design);
            if part != editor.interior.as_ref().map(|interior| interior.part.as_str()) {
                editor.interior = part.map(|part| Interior::new(part.to_owned()));
            }
        }
    }
}

/// Computes the verdicts of the open and the selected part, if they are missing or have become too old.
fn grade_parts(editor: &mut Editor, session: &Session, wall_ms: f64) {
    let experiment = session.experiment();
    let open = editor.interior.as_ref().map(|interior| interior.part.as_str());
    let is_wanted = |name: &&str| Some(*name) == open || Some(*name) == editor.selected.as_deref();
    let wanted: Vec<&str> = member_names(experiment).filter(is_wanted).collect();
    let is_moving = session.playback.playing || session.seek_target.is_some();
    let is_current = editor.parts_graded_events == Some(experiment.events())
        || (is_moving && wall_ms - editor.parts_graded_ms < GRADING_INTERVAL_MS);
    if is_current && editor.part_verdicts.iter().map(|(name, _)| name.as_str()).eq(wanted.iter().copied()) {
        return;
    }
    let has_caught_up = wanted.iter().all(|name| experiment.advance_part(name, GRADING_STEPS));
    let grade = |name: &str| Some((name.to_owned(), grade_part(experiment, name, GRADING_STEPS)?));
    editor.part_verdicts = wanted.into_iter().filter_map(grade).collect();
    editor.parts_graded_ms = wall_ms;
    editor.parts_graded_events = has_caught_up.then(|| experiment.events());
}
