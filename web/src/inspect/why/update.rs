//! Starts an explanation, and moves the run to its steps.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::check::failures;
use netsplit_lab::present::causality::event_at;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::explanation::Question;
use netsplit_lab::{Nanos, capabilities_of};

use super::entry::{EXPLAIN_RUNNER, Why};
use super::job::ExplainJob;
use super::model::WhyMsg;
use super::replay;
use crate::session::context::{Command, Context};
use crate::session::intent::inquiry::Inquiry;
use crate::session::intent::overlay::{Drawer, Tab};
use crate::session::intent::selection::Selection;
use crate::session::loading::systems;
use crate::session::workers::job::RunnerSetup;

pub fn update(why: &mut Why, cx: &mut Context, msg: WhyMsg) {
    let explanation =
        why.open.as_ref().and_then(|(_, job)| job.borrow().result.clone().ok()).unwrap_or_default();
    match msg {
        WhyMsg::Ask(inquiry) => ask(why, cx, *inquiry, None),
        WhyMsg::ChooseFault(number) => {
            let inquiry = Inquiry { question: Question::Fault(number), run_index: 0, evidence: None };
            ask(why, cx, inquiry, cx.ui.explained_until);
        }
        WhyMsg::Reopen => open_drawer(cx),
        WhyMsg::GoToStep(index) => {
            let Some(step) = explanation.steps.into_iter().nth(index) else { return };
            cx.run.pause_at(step.at_ns);
            let is_open_run = why.open.as_ref().is_some_and(|(inquiry, _)| inquiry.run_index == 0);
            let node = step.subjects.first().filter(|_| is_open_run);
            cx.run.selected_event = node.and_then(|node| find_event(cx, node, Some(step.at_ns)));
            (why.step, cx.ui.explained_nodes) = (Some(index), step.subjects);
            cx.request(Command::BringMapToFront);
        }
        WhyMsg::Replay(index) => replay::start(cx, &explanation, index),
        WhyMsg::KeepTrial => replay::keep(cx),
        WhyMsg::DiscardTrial => replay::discard(cx),
    }
}

/// Finds the event on which the diagram and the event log open: a node's event at `time`, or else its last failure.
fn find_event(cx: &Context, node: &str, time: Option<u64>) -> Option<u64> {
    // Finding it in slow code would block the page.
    let session = cx.run.session.as_ref().filter(|it| !capabilities_of(&it.scenario).has_slow_events)?;
    let (experiment, node) = (session.experiment(), cx.run.node_id(node)?);
    event_at(experiment, node, time.or_else(|| failures::last_failure_of(experiment, node))?)
}

/// Explains the run up to the playhead, or up to `min_until` if that is later.
fn ask(why: &mut Why, cx: &mut Context, inquiry: Inquiry, min_until: Option<Nanos>) {
    if let Question::LastFailure(Some(client)) = &inquiry.question {
        cx.run.selected_event = find_event(cx, client, None);
    }
    let Some(session) = cx.run.session.as_mut() else { return };
    session.playback.set_playing(false);
    let scenario = match session.second_run().filter(|_| inquiry.run_index > 0) {
        Some(second) => second.experiment().document().clone(),
        None => session.current_branch_document(),
    };
    let scenario =
        Scenario { branches: Vec::new(), compare: None, view: scenario.view.cleared(), ..scenario };
    let parts = systems::for_explaining_worker(&scenario);
    // Only this thread has loaded a recording, which takes no replays to explain.
    let workers = if scenario.system.recording.is_some() { 0 } else { 1 };
    let until = session.seek_target.unwrap_or(session.now()).max(min_until.unwrap_or(0));
    let job = Rc::new(RefCell::new(ExplainJob::new(&(scenario, inquiry.question.clone(), until))));
    why.workers.start(job.clone(), RunnerSetup { kind: EXPLAIN_RUNNER, parts, data: String::new() }, workers);
    (why.open, why.step) = (Some((inquiry, job)), None);
    (cx.ui.explained_until, cx.ui.explained_nodes) = (Some(until), Vec::new());
    open_drawer(cx);
}

fn open_drawer(cx: &mut Context) {
    let ui = &mut cx.ui;
    if ui.shows_diagram() {
        ui.tab = Tab::Events;
    }
    (ui.drawer, ui.selection, ui.sheet, ui.menu, ui.toast) = (Drawer::Why, Selection::None, None, None, None);
    cx.focus.pending_selector = Some(".explanation");
}
