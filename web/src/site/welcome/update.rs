//! Handles the home page's messages, such as the live cluster's suggested action.

use netsplit_lab::scenario::document::{Cursor, View};
use netsplit_lab::scenario::{Action, Duration, Fault, Scenario, Target};
use netsplit_lab::teach::first_screen::{FirstScreen, Outcome};
use web_sys::Element;

use super::WelcomeMsg;
use super::action::first_edit_time;
use super::tabs::SELECTED_TAB_ID;
use crate::session::context::Context;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::mode::Mode;
use crate::session::navigation::edit::edit_run;
use crate::session::navigation::open::{open_playing, open_welcome_scenario};
use crate::session::work::bookmark;
use crate::ui::browser;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Surfaces;

pub(crate) fn update_welcome(cx: &mut Context, msg: WelcomeMsg) {
    match msg {
        WelcomeMsg::RunAction => run_welcome_action(cx),
        WelcomeMsg::ApplyFix => apply_welcome_fix(cx),
        WelcomeMsg::OpenPattern(pattern) => open_welcome_pattern(cx, &pattern),
        WelcomeMsg::DismissBookmarks => {
            [bookmark::LESSON, bookmark::LAST_EDIT].into_iter().for_each(bookmark::clear);
            cx.ui.bookmarks.clear();
            cx.focus.pending_selector = Some(".pitch h1");
        }
    }
}

/// Plays a pattern's scenario from the start.
fn open_welcome_pattern(cx: &mut Context, pattern: &str) {
    if pattern != cx.run.scenario.system.pattern {
        // A tab that did not fit was hidden until now, so it could not take the focus.
        cx.focus.pending_selector = Some(".live [aria-selected=true]");
        cx.focus.scroll_to_id = Some(SELECTED_TAB_ID);
    }
    open_welcome_scenario(cx, pattern);
}

/// Returns whether the user has scrolled past the live cluster.
pub fn is_live_cluster_offscreen() -> bool {
    let card = browser::document().query_selector("#app .live").ok().flatten();
    card.is_some_and(|card| card.get_bounding_client_rect().bottom() < 0.0)
}

/// Injects the fault or performs the action that the home page suggests, and resumes playback.
fn run_welcome_action(cx: &mut Context) {
    let Some(screen) = FirstScreen::from_scenario(&cx.run.scenario) else { return };
    let edit = match screen.fault {
        Fault { kind, target, .. } if cx.run.find_action(&kind).is_some() => {
            let node = if let Target::Node(node) = target { Some(node) } else { None };
            RunMsg::PerformAction(Action { kind, node, ..Action::default() })
        }
        fault => RunMsg::InjectFault(fault),
    };
    edit_run(cx, edit);
    if let Some(session) = cx.run.session.as_mut() {
        // Slow down automatically for the interesting events that follow.
        session.playback.auto_speed = true;
        session.playback.set_playing(true);
    }
}

/// Replays the run with the fixed system, and continues from the same time, or from when the fix has
/// taken effect if that is later.
fn apply_welcome_fix(cx: &mut Context) {
    let fix = Outcome::from_scenario(&cx.run.scenario).and_then(|outcome| outcome.fix);
    let Some((fix, session)) = fix.zip(cx.run.session.as_ref()) else { return };
    let mut scenario = Scenario { system: fix.system, notes: fix.notes, ..session.experiment().scenario() };
    let visible_from = first_edit_time(&cx.run).unwrap_or(0) + fix.delay.0;
    let time = Duration(session.now().max(visible_from).min(session.duration()));
    let cursor = Some(Cursor { time, events: 0 });
    scenario.view = View { cursor, speed: cx.run.scenario.view.speed, ..scenario.view.cleared() };
    open_playing(cx, scenario);
}

/// Points the line from the suggested action's button at the node that it affects.
pub fn position_welcome_pointer(stage: &StageState, surfaces: &Surfaces, cx: &Context) {
    // Set the CSS variables on the action's box. On the root, they would make the browser restyle every element.
    let root = surfaces.refs.root.cast::<Element>().filter(|_| cx.ui.mode == Mode::Welcome);
    let Some(action_box) = root.and_then(|root| root.query_selector(".live-action").ok().flatten()) else {
        return;
    };
    let screen = FirstScreen::from_scenario(&cx.run.scenario);
    let node = screen.as_ref().and_then(FirstScreen::node).and_then(|name| cx.run.node_id(name));
    let position = node.and_then(|node| stage.renderer.layout.position_of(node));
    let to_px = |value: Option<f64>| value.map_or_else(String::new, |value| format!("{value:.1}px"));
    browser::set_style(&action_box, "--tie-x", &to_px(position.map(|position| position.x + position.radius)));
    browser::set_style(&action_box, "--tie-y", &to_px(position.map(|position| position.y)));
}
