//! Handles sweep messages and keeps the sweep in step with the open scenario.

use netsplit_lab::sweep::with_seed;
use netsplit_lab::text::say;

use super::model::{SweepMsg, SweepSheet};
use crate::app::App;
use crate::browser;
use crate::navigation::request;
use crate::sheets::model::Sheet;
use crate::shell::model::Toast;

/// How many seeds are asked for at first.
const COUNT: u64 = 200;

impl App {
    pub fn update_sweep(&mut self, msg: SweepMsg) {
        if let SweepMsg::SweepGalleryScenario(id) = msg {
            self.open_request(request::from_gallery(&id));
            if self.ui.dialog.is_none() {
                browser::set_scenario_url(&id);
                self.ui.toast = None;
                self.open_sheet(Some(Sheet::Sweep));
                self.refresh_sweep();
                self.update_sweep(SweepMsg::Start);
            }
            return;
        }
        let Some(sweep_sheet) = self.sweep.as_mut() else { return };
        sweep_sheet.update(msg.clone());
        match msg {
            SweepMsg::Start => {
                self.workers.start(&sweep_sheet.sweep);
                self.focus.pending_selector = Some(".sweepgo");
            }
            SweepMsg::Cancel => {
                self.workers.stop();
                self.focus.pending_selector = Some(".sweepgo");
            }
            SweepMsg::OpenSeed(seed) => {
                let mut scenario = sweep_sheet.with_sweep(|sweep| with_seed(&sweep.scenario, seed));
                let playback = self.run.session.as_ref().map(|session| &session.playback);
                scenario.view.speed =
                    playback.filter(|playback| !playback.auto_speed).map(|playback| playback.speed);
                if self.open_paused(scenario) {
                    self.clear_run_url();
                    let words = say("anew-of-many", &[("seed", seed.to_string())]);
                    self.show_toast(Toast::undoable(words, 6000.0));
                    self.focus.pending_selector = Some(".play");
                }
            }
            _ => {}
        }
    }

    /// The sheet shows the open scenario's sweep.
    pub fn refresh_sweep(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let document = session.current_branch_document();
        let known = |sweep_sheet: &SweepSheet| sweep_sheet.with_sweep(|sweep| sweep.matches(&document));
        if !self.sweep.as_ref().is_some_and(known) {
            let count = self.sweep.as_ref().map_or(COUNT, |old| old.seed_count);
            self.workers.stop();
            self.sweep = Some(SweepSheet::new(&document, count));
        }
    }

    /// Goes on with the sweep while its sheet is open. True where there is something new to show.
    pub fn poll_sweep(&mut self, budget: f64) -> bool {
        let shown = self.ui.sheet == Some(Sheet::Sweep);
        let Some(sweep_sheet) = self.sweep.as_mut().filter(|_| shown) else { return false };
        self.workers.poll(sweep_sheet, budget)
    }
}
