//! Starts an explanation, and moves the run to its steps.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::{Scenario, View};
use netsplit_lab::teach::explanation::Explanation;

use super::entry::Why;
use super::job::ExplainJob;
use super::model::{Inquiry, WhyMsg};
use crate::context::{Command, Context};
use crate::loading::systems;
use crate::playback::model::PlaybackMsg;
use crate::search::entry::SEARCH_PART;
use crate::settings::params::Section;
use crate::setup::model::SetupMsg;
use crate::shell::model::{Drawer, Selection, Tab};
use crate::workers::job::{EXPLAIN_RUNNER, runner_setup};

/// A replay starts this long before the explanation's first step (ns).
const LEAD_IN: u64 = 200_000_000;

pub fn update(why: &mut Why, cx: &mut Context, msg: WhyMsg) {
    let explanation =
        why.open.as_ref().and_then(|(_, job)| job.borrow().result.clone().ok()).unwrap_or_default();
    match msg {
        WhyMsg::Ask(inquiry) => ask(why, cx, *inquiry),
        WhyMsg::GoToStep(index) => {
            let Some(step) = explanation.steps.into_iter().nth(index) else { return };
            cx.run.pause_at(step.at_ns);
            (why.step, cx.ui.explained_nodes) = (Some(index), step.subjects);
            cx.request(Command::BringMapToFront);
        }
        WhyMsg::ReplayWithFix => replay_with_fix(cx, explanation),
    }
}

fn ask(why: &mut Why, cx: &mut Context, inquiry: Inquiry) {
    let Some(session) = cx.run.session.as_mut() else { return };
    session.playback.set_playing(false);
    let scenario = match session.second_run().filter(|_| inquiry.run_index > 0) {
        Some(second) => second.experiment().document().clone(),
        None => session.current_branch_document(),
    };
    let scenario = Scenario { branches: Vec::new(), compare: None, view: View::default(), ..scenario };
    let mut parts = systems::for_worker(&scenario);
    parts.push(SEARCH_PART);
    let until = session.seek_target.unwrap_or(session.now());
    let job = Rc::new(RefCell::new(ExplainJob::new(&(scenario, inquiry.question.clone(), until))));
    why.workers.start(job.clone(), runner_setup(EXPLAIN_RUNNER, &parts, ""), 1);
    (why.open, why.step) = (Some((inquiry, job)), None);

    let ui = &mut cx.ui;
    if ui.shows_diagram() {
        ui.tab = Tab::Events;
    }
    (ui.drawer, ui.selection, ui.sheet, ui.menu, ui.toast) = (Drawer::Why, Selection::None, None, None, None);
    ui.explained_nodes.clear();
    cx.focus.pending_selector = Some(".explanation");
}

/// Changes the settings as the user would, so that Undo and Compare work afterward.
fn replay_with_fix(cx: &mut Context, explanation: Explanation) {
    let start = explanation.steps.first().map_or(0, |step| step.at_ns.saturating_sub(LEAD_IN));
    cx.run.pause_at(start);
    for (id, value) in explanation.fix.into_iter().flatten() {
        cx.request(Command::Route(SetupMsg::SetParam { section: Section::System, id, value }.into()));
    }
    cx.request(Command::Route(PlaybackMsg::PauseAt(start).into()));
    cx.request(Command::Route(PlaybackMsg::TogglePlay.into()));
    cx.focus.pending_selector = Some(".play");
}
