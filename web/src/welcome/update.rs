//! First screens, and the page as a part of another one.

use netsplit_lab::first::First;
use web_sys::Element;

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
    /// Takes the entry page's own first picture away. Where `first.js` has it shown, it lies over the page until the
    /// stage is drawn.
    pub fn remove_placeholder(&mut self) {
        if let Some(still) = self.surfaces.placeholder.take() {
            still.remove();
        }
    }

    /// What a first screen has itself leaves it as it is: time, its one button, other patterns. Whatever else a person does
    /// opens the workbench around the same run.
    pub fn leave_welcome_if_needed(&mut self, msg: &Msg) {
        let stays = match msg {
            Msg::Browser(_) | Msg::Playback(_) | Msg::Setup(SetupMsg::ChooseAlgorithm { .. }) => true,
            Msg::Stage(StageMsg::Zoom(_)) => true,
            // A click beside everything is none.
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
        if !stays && self.ui.mode == Mode::Welcome {
            self.leave_welcome();
            // Somebody who has found the workbench comes back to it.
            browser::storage_set("netsplit-known", "1");
        }
    }

    /// The workbench opens, where it is not open yet. Somebody who works in it stays there whatever pattern comes next: what
    /// was set, opened and arranged is at hand, and a screen that takes it away would be in the way.
    pub fn leave_welcome(&mut self) {
        if self.ui.mode == Mode::Welcome {
            // The button goes away with the first screen: the focus leaves it before the page is made anew.
            if browser::focused_element().is_some_and(|has| browser::is_inside(&has, ".todo,.time")) {
                browser::focus(".play");
            }
            self.ui.mode = Mode::Workbench;
            self.save_as_new_history_entry();
        }
    }

    /// Back to the first screen of all.
    pub fn return_to_welcome(&mut self) {
        browser::save_cursor();
        self.history_id = browser::new_history_id();
        self.ui.mode = Mode::Welcome;
        self.open_welcome_scenario(scenarios::first_visit().0);
    }

    /// The first screen of another pattern.
    pub fn open_welcome_scenario(&mut self, pattern: &str) {
        match request::from_gallery(scenarios::for_pattern(pattern)) {
            OpenRequest::Scenario(scenario) => {
                let scenario = self.enter_lesson(*scenario);
                self.open_playing(scenario);
                self.clear_run_url();
            }
            other => self.open_request(other),
        }
    }

    /// Does what a first screen offers to do, and lets time go on.
    pub fn run_welcome_action(&mut self) {
        let Some(first) = First::of(&self.run.scenario) else { return };
        self.update_run(RunMsg::InjectFault(first.fault), None);
        if let Some(session) = self.run.session.as_mut() {
            // What follows is worth watching: the run slows down where something is decided.
            session.playback.auto_speed = true;
            session.playback.set_playing(true);
        }
    }

    /// The button of a first screen is tied to the node that it acts on.
    pub fn position_welcome_pointer(&self) {
        // On the page's root the two properties would have every element's style computed anew.
        let root = self.refs.root.cast::<Element>().filter(|_| self.ui.mode == Mode::Welcome);
        let Some(todo) = root.and_then(|root| root.query_selector(".todo").ok().flatten()) else { return };
        let first = First::of(&self.run.scenario);
        let node = first.as_ref().and_then(First::node).and_then(|name| self.run.node_id(name));
        let place = node.and_then(|node| self.stage.renderer.layout.position_of(node));
        let css = |value: Option<f64>| value.map_or_else(String::new, |value| format!("{value:.1}px"));
        browser::set_style(&todo, "--tie-x", &css(place.map(|place| place.x + place.radius)));
        browser::set_style(&todo, "--tie-y", &css(place.map(|place| place.y)));
    }
}
