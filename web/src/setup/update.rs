//! Restarts the run with a changed setup.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::workbench_scenario;

use super::model::SetupMsg;
use super::params;
use crate::app::App;
use crate::browser;
use crate::navigation::history::SEEK_BUDGET_MS;
use crate::playback::model::PlayState;
use crate::run::model::error_toast;
use crate::run::session::Session;
use crate::shell::mode::Mode;
use crate::shell::model::Toast;

impl App {
    /// Handles a setup message.
    pub fn update_setup(&mut self, msg: SetupMsg) {
        match msg {
            SetupMsg::ChooseAlgorithm { pattern, .. } if self.ui.mode == Mode::Welcome => {
                self.open_welcome_scenario(&pattern)
            }
            SetupMsg::ChooseAlgorithm { pattern, algorithm } if self.ui.lesson.is_none() => {
                self.switch_algorithm(&pattern, &algorithm);
            }
            SetupMsg::RandomizeSeed => {
                let two_to_the_32 = 4_294_967_296.0;
                let bits = (js_sys::Math::random() * two_to_the_32) as u32;
                self.apply_setup_change(&SetupMsg::from_random_bits(bits));
            }
            SetupMsg::DoubleDuration => self.extend_run(),
            // This includes `ChooseAlgorithm` during a lesson, which swaps the algorithm in place.
            _ => self.apply_setup_change(&msg),
        }
    }

    /// Reopens the run with twice the duration and seeks back to the cursor. The events so far stay the same.
    fn extend_run(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        match session.reopen_with(&mut |scenario| SetupMsg::DoubleDuration.apply(&self.run.catalog, scenario))
        {
            Ok(next) => {
                self.install_session(next, PlayState::Playing);
                if let Some(session) = self.run.session.as_mut() {
                    session.seek_eagerly(now, SEEK_BUDGET_MS, browser::now_ms);
                }
            }
            Err(problems) => self.show_toast(error_toast(&problems)),
        }
    }

    /// Applies a change and restarts the run from the beginning.
    fn apply_setup_change(&mut self, msg: &SetupMsg) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        // A run that has reached its end counts as playing, so that its replacement starts right away.
        let was_playing = session.playback.playing || session.finished();
        let old_seed = self.run.scenario.seed.clone();
        match session.reopen_with(&mut |scenario| msg.apply(&self.run.catalog, scenario)) {
            Ok(next) => {
                self.install_session(next, PlayState::playing_if(was_playing));
                if now > 0 {
                    let text_id =
                        if old_seed == self.run.scenario.seed { "anew-same-seed" } else { "anew-other-seed" };
                    self.show_toast(Toast::undoable(translate(text_id, &[]), 8000.0));
                }
            }
            Err(problems) => {
                // A new allocation makes the setup panel render again, which restores the valid values.
                self.run.scenario = Scenario::clone(&self.run.scenario).into();
                self.show_toast(error_toast(&problems));
            }
        }
    }

    /// Opens a run with another algorithm. If the settings carried over are invalid for it, keeps only the
    /// seed.
    fn switch_algorithm(&mut self, pattern: &str, algorithm: &str) {
        let defaults = workbench_scenario(pattern, algorithm);
        let current = self
            .run
            .session
            .as_ref()
            .map_or_else(|| Scenario::clone(&self.run.scenario), Session::current_branch_document);
        let mut next = params::switch_algorithm(&current, pattern, algorithm, defaults.clone());
        // Keep a comparison of algorithms as long as they stay comparable.
        let comparison = current.compare.clone().filter(|compare| {
            compare.algorithm.is_some() && params::is_comparable(&current, pattern, algorithm)
        });
        next.view.compare = current.view.compare && comparison.is_some();
        next.compare = comparison;
        // An empty pattern never matches the current one, so only the seed is carried over.
        let seed_only = params::switch_algorithm(&current, "", "", defaults);
        let had_faults = self.run.session.is_some() && !current.faults.is_empty();
        if self.open_playing(next) || self.open_playing(seed_only) {
            self.clear_run_url();
            if had_faults {
                self.show_toast(Toast::undoable(translate("anew-algorithm", &[]), 8000.0));
            }
        } else {
            self.show_open_error();
        }
    }
}
