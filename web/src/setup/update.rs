//! Restarts the run with a changed setup.

use netsplit_lab::default_scenario;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;

use super::model::SetupMsg;
use super::params;
use crate::app::App;
use crate::browser;
use crate::navigation::history::SEEK_BUDGET_MS;
use crate::run::model::error_toast;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::Toast;

impl App {
    /// Another set-up.
    pub fn update_setup(&mut self, msg: SetupMsg) {
        match msg {
            SetupMsg::ChooseAlgorithm { pattern, .. } if self.ui.mode == Mode::Welcome => {
                self.open_welcome_scenario(&pattern)
            }
            SetupMsg::ChooseAlgorithm { pattern, algorithm } if self.ui.lesson.is_none() => {
                self.switch_algorithm(&pattern, &algorithm);
            }
            SetupMsg::RandomizeSeed => self.apply_setup_change(&SetupMsg::from_random_bits(
                (js_sys::Math::random() * 4_294_967_296.0) as u32,
            )),
            SetupMsg::DoubleDuration => self.extend_run(),
            _ => self.apply_setup_change(&msg),
        }
    }

    /// A run that is over goes on from its end: it is made again with more time, which changes nothing of what was.
    fn extend_run(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        let longer = |scenario: &mut Scenario| SetupMsg::DoubleDuration.apply(&self.run.catalog, scenario);
        match session.reopen_with(&mut { longer }) {
            Ok(next) => {
                self.install_session(next, true);
                if let Some(session) = self.run.session.as_mut() {
                    session.seek_eagerly(now, SEEK_BUDGET_MS, browser::now_ms);
                }
            }
            Err(problems) => self.show_toast(error_toast(&problems)),
        }
    }

    /// The same run with another set-up, from its start.
    fn apply_setup_change(&mut self, msg: &SetupMsg) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        let was_playing = session.playback.playing || session.finished();
        let was = self.run.scenario.seed.clone();
        match session.reopen_with(&mut |scenario| msg.apply(&self.run.catalog, scenario)) {
            Ok(next) => {
                self.install_session(next, was_playing);
                if now > 0 {
                    let id = if was == self.run.scenario.seed { "anew-same-seed" } else { "anew-other-seed" };
                    self.show_toast(Toast::undoable(say(id, &[]), 8000.0));
                }
            }
            Err(problems) => {
                // Another one, so that the rail shows again what holds.
                self.run.scenario = Scenario::clone(&self.run.scenario).into();
                self.show_toast(error_toast(&problems));
            }
        }
    }

    /// Another algorithm; what was kept of the run before is left out where it does not fit.
    fn switch_algorithm(&mut self, pattern: &str, algorithm: &str) {
        let fresh = default_scenario(pattern, algorithm);
        let now = self
            .run
            .session
            .as_ref()
            .map_or_else(|| Scenario::clone(&self.run.scenario), Session::current_branch_document);
        let mut next = params::switch_algorithm(&now, pattern, algorithm, fresh.clone());
        // The second run stays, where it is another algorithm.
        let kept = now.compare.clone().filter(|c| c.algorithm.is_some() && now.system.pattern == pattern);
        next.view.compare = now.view.compare && kept.is_some();
        next.compare = kept;
        let bare = params::switch_algorithm(&now, "", "", fresh);
        let faults = self.run.session.is_some() && !now.faults.is_empty();
        if self.open_playing(next) || self.open_playing(bare) {
            self.clear_run_url();
            if faults {
                self.show_toast(Toast::undoable(say("anew-algorithm", &[]), 8000.0));
            }
        } else {
            self.show_open_error();
        }
    }
}
