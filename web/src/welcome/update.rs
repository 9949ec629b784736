//! Enters and leaves the welcome screen, and runs its suggested action.
//!
//! The *workbench* is the full interface with all panels. A *pattern* is a family of systems, such as leader
//! election. In selectors, `.todo` is the box with the suggested action, `.time` the playback bar and `.play`
//! the play button.

use netsplit_lab::scenario::document::{Cursor, View};
use netsplit_lab::scenario::{Duration, Scenario};
use netsplit_lab::teach::first_screen::{FirstScreen, Outcome};
use web_sys::Element;

use super::action::first_edit_time;
use super::scenarios;
use crate::app::App;
use crate::app::msg::Msg;
use crate::browser;
use crate::navigation::request::{self, OpenRequest};
use crate::run::actions::RunMsg;
use crate::setup::model::SetupMsg;
use crate::shell::mode::Mode;
use crate::shell::model::{Selection, ShellMsg};
use crate::stage::model::StageMsg;

impl App {
    /// Removes the prerendered welcome screen. If `first.js` made it visible, it has covered the app until the
    /// stage was first drawn.
    pub fn remove_placeholder(&mut self) {
        if let Some(placeholder) = self.surfaces.placeholder.take() {
            placeholder.remove();
        }
    }

    /// Opens the workbench around the current run, unless `msg` comes from one of the welcome screen's own
    /// controls, such as playback, the suggested action or the pattern tabs.
    pub fn leave_welcome_if_needed(&mut self, msg: &Msg) {
        let stays_on_welcome = match msg {
            Msg::Browser(_) | Msg::Playback(_) | Msg::Setup(SetupMsg::ChooseAlgorithm { .. }) => true,
            Msg::Stage(StageMsg::Zoom(_)) => true,
            // A click that selects nothing does not count.
            Msg::Stage(StageMsg::Pointer(_)) => self.ui.selection == Selection::None,
            Msg::Shell(msg) => !matches!(
                msg,
                ShellMsg::OpenWorkbench
                    | ShellMsg::SetPresenting(true)
                    | ShellMsg::Select(_)
                    | ShellMsg::SelectTab(_)
                    | ShellMsg::ToggleDrawer(_)
            ),
            _ => false,
        };
        if !stays_on_welcome && self.ui.mode == Mode::Welcome {
            self.leave_welcome();
            // From now on, this visitor starts in the workbench.
            browser::storage_set("netsplit-known", "1");
        }
    }

    /// Switches from the welcome screen to the workbench. Choosing another pattern later does not switch back,
    /// because that would hide the panels that the user has arranged.
    pub fn leave_welcome(&mut self) {
        if self.ui.mode == Mode::Welcome {
            // The focused button is about to be removed, so move the focus first.
            if browser::focused_element().is_some_and(|element| browser::is_inside(&element, ".todo,.time")) {
                browser::focus(".play");
            }
            self.ui.mode = Mode::Workbench;
            self.save_as_new_history_entry();
        }
    }

    /// Returns to the welcome screen that a first visit shows.
    pub fn return_to_welcome(&mut self) {
        browser::save_cursor();
        self.history_id = browser::new_history_id();
        self.ui.mode = Mode::Welcome;
        let (pattern, _) = scenarios::first_visit();
        self.open_welcome_scenario(pattern);
    }

    /// Opens and plays the welcome scenario of a pattern.
    pub fn open_welcome_scenario(&mut self, pattern: &str) {
        match request::from_gallery(scenarios::for_pattern(pattern)) {
            OpenRequest::Scenario(scenario) => {
                let scenario = self.enter_lesson(*scenario);
                self.open_playing(scenario);
                self.clear_run_url();
            }
            other => self.open_request(other, ""),
        }
    }

    /// Injects the fault that the welcome screen suggests and resumes playback.
    pub fn run_welcome_action(&mut self) {
        let Some(screen) = FirstScreen::from_scenario(&self.run.scenario) else { return };
        self.update_run(RunMsg::InjectFault(screen.fault), None);
        if let Some(session) = self.run.session.as_mut() {
            // Slow down automatically for the interesting events that follow.
            session.playback.auto_speed = true;
            session.playback.set_playing(true);
        }
    }

    /// Replays the run with the fixed system, and continues from the same time, or from when the fix has
    /// taken effect if that is later.
    pub fn apply_welcome_fix(&mut self) {
        let fix = Outcome::from_scenario(&self.run.scenario).and_then(|outcome| outcome.fix);
        let Some((fix, session)) = fix.zip(self.run.session.as_ref()) else { return };
        let mut scenario =
            Scenario { system: fix.system, notes: fix.notes, ..session.experiment().scenario() };
        let visible_from = first_edit_time(&self.run).unwrap_or(0) + fix.delay.0;
        let time = Duration(session.now().max(visible_from).min(session.duration()));
        let cursor = Some(Cursor { time, events: 0 });
        scenario.view = View { cursor, speed: self.run.scenario.view.speed, ..View::default() };
        self.open_playing(scenario);
    }

    /// Points the line from the suggested action's button at the node that it affects.
    pub fn position_welcome_pointer(&self) {
        // Set the CSS variables on `.todo`. On the root, they would make the browser restyle every element.
        let root = self.refs.root.cast::<Element>().filter(|_| self.ui.mode == Mode::Welcome);
        let Some(action_box) = root.and_then(|root| root.query_selector(".todo").ok().flatten()) else {
            return;
        };
        let screen = FirstScreen::from_scenario(&self.run.scenario);
        let node = screen.as_ref().and_then(FirstScreen::node).and_then(|name| self.run.node_id(name));
        let position = node.and_then(|node| self.stage.renderer.layout.position_of(node));
        let to_px = |value: Option<f64>| value.map_or_else(String::new, |value| format!("{value:.1}px"));
        browser::set_style(
            &action_box,
            "--tie-x",
            &to_px(position.map(|position| position.x + position.radius)),
        );
        browser::set_style(&action_box, "--tie-y", &to_px(position.map(|position| position.y)));
    }
}
