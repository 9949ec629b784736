//! Handles the trace's messages, and keeps the trace and the samples of requests up to date with the run.
//!
//! The *fork* is the second run of a comparison, which has the changed settings.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::causality::event_at;
use netsplit_lab::run::design::member_names;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Nanos};
use netsplit_on_demand::{on_demand, part};

use super::{Subject, TraceSheet};
use crate::build::design::edit::Edit;
use crate::build::design::model::{BuildMsg, Editor, can_edit};
use crate::inspect::spacetime::model::{DiagramMsg, TimeWindow};
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::overlay::{Drawer, Tab, Toast};
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::history::SEEK_BUDGET_MS;
use crate::session::navigation::open::install_session;
use crate::session::run::model::error_toast;
use crate::session::simulation::Session;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;

const NOTICE_MS: f64 = 8000.0;
/// The wall-clock time between two searches for end-to-end problems while the cursor moves.
const FINDINGS_INTERVAL_MS: f64 = 1000.0;
/// The number of events by which a part of the second run catches up in one frame.
const PART_EVENTS_PER_FRAME: u64 = 4000;
/// The limits of the time that the space-time diagram shows before and after a followed call.
const MIN_FOLLOW_MARGIN: Nanos = 10_000_000;
const MAX_FOLLOW_MARGIN: u64 = 200_000_000;

/// A user action on a trace. `run` is 0 for the open run, and 1 for the second run of a comparison.
#[derive(Clone, Debug)]
pub enum TraceMsg {
    /// Traces a request, after moving the cursor forward to `until` if it is earlier than that.
    Show { run: usize, request: u32, until: u64 },
    /// Traces the most relevant request with this property.
    Find { run: usize, subject: Subject },
    /// Shows the event that a node has at this time in the space-time diagram, or its first effect in the part that it calls.
    Follow {
        part: usize,
        node: u32,
        time: u64,
        /// How long the call took.
        duration: u64,
    },
    /// Opens the explanation of the traced request's problem, which has the settings to try.
    Explain,
    /// Applies the second run's settings to the design, and ends the comparison.
    KeepFork,
}

impl From<TraceMsg> for Intent {
    fn from(msg: TraceMsg) -> Self {
        BuildMsg::Tracing(msg).into()
    }
}

/// How current the end-to-end problems in the editor's request logs are.
#[derive(Default)]
pub struct Progress {
    /// The wall-clock time at which they were collected.
    read_ms: f64,
    /// Whether the second run, or one of its parts, has yet to reach the cursor.
    pub is_fork_behind: bool,
}

pub(super) fn experiment_of(session: &Session, run: usize) -> Option<&Experiment> {
    if run == 0 { Some(session.experiment()) } else { Some(session.second_run()?.experiment()) }
}

pub fn update(editor: &mut Editor, cx: &mut Context, msg: &TraceMsg) {
    let Some(session) = cx.run.session.as_mut() else { return };
    match *msg {
        TraceMsg::Show { run, request, until } => {
            if session.now() < until {
                session.seek(until);
            }
            show(editor, cx, run, Some(request), None);
        }
        TraceMsg::Find { run, subject } => {
            let request = experiment_of(session, run).and_then(|run| subject.requests(run).pop());
            show(editor, cx, run, request, Some(subject));
        }
        TraceMsg::Follow { part, node, time, duration } => {
            let Some(event) = event_at(session.experiment(), node, time) else { return };
            editor.trace = None;
            let margin = (2 * duration).clamp(MIN_FOLLOW_MARGIN, MAX_FOLLOW_MARGIN);
            let window = TimeWindow { start: time.saturating_sub(margin), length: 2 * margin };
            let name = editor.runs[0].design.parts[part].name.clone();
            for msg in [
                DiagramMsg::ShowWindow(window),
                DiagramMsg::SelectEvent(event),
                DiagramMsg::SelectEffectIn(name),
            ] {
                cx.route(msg.into());
            }
            cx.route(UiMsg::SelectTab(Tab::SpaceTime).into());
            cx.focus.pending_selector = Some(".because [aria-current=true]");
        }
        TraceMsg::Explain => explain(editor, cx),
        TraceMsg::KeepFork if can_edit(&cx.ui) => keep_fork(cx),
        TraceMsg::KeepFork => {}
    }
}

fn show(editor: &mut Editor, cx: &mut Context, run: usize, request: Option<u32>, subject: Option<Subject>) {
    let Some(session) = cx.run.session.as_mut() else { return };
    let sheet = request.zip(experiment_of(session, run)).and_then(|(request, experiment)| {
        let subject = subject.or(editor.trace.as_ref().map(|sheet| sheet.subject));
        editor.requests[run].read_findings(experiment);
        TraceSheet::new((run, request), subject, experiment, &editor.runs[run].design, &editor.requests[run])
    });
    let Some(sheet) = sheet else {
        return cx.show_toast(Toast::notice(translate("build-trace-none", &[]), NOTICE_MS));
    };
    session.playback.set_playing(false);
    if editor.trace.is_none() {
        cx.focus.pending_selector = Some(".build-trace h2");
    }
    editor.trace = Some(sheet);
    (cx.ui.drawer, cx.ui.sheet) = (Drawer::Closed, None);
    if cx.ui.shows_diagram() {
        cx.ui.tab = Tab::Metrics;
    }
    cx.ui.needs_redraw = true;
}

fn explain(editor: &mut Editor, cx: &mut Context) {
    let inquiry = editor.trace.as_ref().and_then(|sheet| {
        let question = sheet.question(experiment_of(cx.run.session.as_ref()?, sheet.run)?)?;
        let back =
            TraceMsg::Show { run: sheet.run, request: sheet.trace.request, until: sheet.trace.root().end };
        Some(Inquiry { question, run_index: sheet.run, evidence: Some((back.into(), "explain-trace")) })
    });
    let Some(inquiry) = inquiry else {
        return cx.show_toast(Toast::notice(translate("build-trace-none", &[]), NOTICE_MS));
    };
    // The trace's side panel would cover the explanation.
    editor.trace = None;
    cx.route(inquiry.into());
}

fn keep_fork(cx: &mut Context) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let reopened = session.reopen_with(&mut |scenario: &mut Scenario| {
        scenario.view.compare = false;
        for (key, value) in &scenario.compare.take().unwrap_or_default().params {
            drop(Edit::Set { key: key.clone(), value: value.clone() }.apply(scenario));
        }
    });
    let now = session.now();
    match reopened {
        Ok(next) => install_session(cx, next, PlayState::Paused),
        Err(problems) => return cx.show_toast(error_toast(&problems)),
    }
    if let Some(session) = cx.run.session.as_mut() {
        session.seek_eagerly(now, SEEK_BUDGET_MS, browser::now_ms);
    }
    cx.show_toast(Toast::undoable(translate("build-fork-kept", &[]), NOTICE_MS));
}

/// Brings the samples of requests and the open trace up to the cursor.
pub fn refresh(editor: &mut Editor, session: &Session, wall_ms: f64) {
    let is_moving = session.playback.playing || session.seek_target.is_some() || session.is_catching_up();
    let are_findings_due = !is_moving || wall_ms - editor.progress.read_ms > FINDINGS_INTERVAL_MS;
    if are_findings_due {
        editor.progress.read_ms = wall_ms;
    }
    editor.progress.is_fork_behind = !advance_fork(session, 0);
    for (run, log) in editor.requests.iter_mut().enumerate() {
        let Some(experiment) = experiment_of(session, run) else { continue };
        log.read_spans(experiment);
        if are_findings_due {
            log.read_findings(experiment);
        }
    }
    editor.trace = editor.trace.take().and_then(|old| {
        let (run, experiment) = (old.run, experiment_of(session, old.run)?);
        let (design, log) = (&editor.runs[run].design, &editor.requests[run]);
        // The trace stays as it is if the cursor moves to before the request's start.
        let (request, subject) = ((run, old.trace.request), Some(old.subject));
        let new = on_demand!(part::DESIGN_EDITOR, TraceSheet::new(request, subject, experiment, design, log));
        Some(new.unwrap_or(old))
    });
}

/// Lets the second run's parts catch up, because a write counts as lost only once its part has seen the loss.
/// Returns whether the page needs to render.
pub fn poll_fork(editor: &mut Editor, session: &Session, wall_ms: f64) -> bool {
    let has_arrived = editor.progress.is_fork_behind && advance_fork(session, PART_EVENTS_PER_FRAME);
    if has_arrived {
        refresh(editor, session, wall_ms);
    }
    has_arrived
}

/// Runs up to `budget` events of each of the second run's parts. Returns whether all are at the cursor.
fn advance_fork(session: &Session, budget: u64) -> bool {
    experiment_of(session, 1).is_none_or(|fork| {
        !session.is_catching_up() && member_names(fork).all(|name| fork.advance_part(name, budget))
    })
}
