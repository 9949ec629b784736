//! Exports the session as a scenario or a link, and reopens it with another setup.

use netsplit_lab::run::breakpoints;
use netsplit_lab::scenario::monitoring::Panel;
use netsplit_lab::scenario::{Duration, Problems, Scenario, limits};
use netsplit_on_demand::{on_demand, part};

use super::Session;
use crate::session::settings::difference;

/// The point in the run at which a link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    Cursor,
    Start,
}

impl Session {
    /// Opens a new session at time zero, with the setup changed by `change`. Injected faults are kept, but a
    /// story loses its ending.
    ///
    /// # Errors
    /// Returns the validation problems of the changed scenario.
    pub fn reopen_with(&self, change: &mut dyn FnMut(&mut Scenario)) -> Result<Self, Problems> {
        let mut scenario = self.document();
        scenario.view.clear_cursor();
        // The version numbers that the old run was recorded with do not apply to the new one.
        scenario.semantics = None;
        let before = scenario.clone();
        change(&mut scenario);
        let has_changed = scenario != before;
        if has_changed {
            scenario.ending = None;
        }
        difference::carry_over_setup(&before, &mut scenario);
        let mut next = Self::open(scenario)?;
        next.narration.opened_changed = has_changed || self.differs_from_story();
        next.playback = self.playback.clone();
        next.replay_title.clone_from(&self.replay_title);
        next.chosen_difference.clone_from(&self.chosen_difference);
        Ok(next)
    }

    /// Returns the scenario with the user's edits, all branches, the cursor and the trace hash.
    pub fn document(&self) -> Scenario {
        self.prepare_for_export(self.branches.scenario())
    }

    /// Like [`Self::document`], but without the cursor, which would take a partial replay to compute.
    pub fn document_without_cursor(&self) -> Scenario {
        self.prepare_for_export(self.branches.document())
    }

    /// Returns the current branch as a standalone scenario.
    pub fn current_branch_document(&self) -> Scenario {
        let mut scenario = self.branches.current().scenario();
        scenario.compare = self.branches.compare().cloned();
        self.prepare_for_export(scenario)
    }

    /// Records the comparison and the panel, and removes a story's ending if the user's edits have made it false.
    fn prepare_for_export(&self, mut scenario: Scenario) -> Scenario {
        scenario.view.compare = self.comparing;
        if self.narration.is_edited {
            scenario.view.clear_cursor();
        }
        if let Some(panel) = &self.edited_panel {
            on_demand!(part::DASHBOARD, store_panel(&mut scenario, panel));
        }
        if !self.has_original_timeline(&scenario) {
            scenario.ending = None;
        }
        scenario
    }

    /// Returns whether `run` has the faults, actions and operations with which this session was opened.
    pub(super) fn has_original_timeline(&self, run: &Scenario) -> bool {
        let original = &self.scenario;
        run.faults == original.faults
            && run.actions == original.actions
            && run.operations == original.operations
    }

    /// Returns the document for a link that reopens this run, with the named selection and the charts' time window.
    pub fn link_document(
        &self,
        target: LinkTarget,
        selection: Option<String>,
        chart_window_secs: u64,
    ) -> Scenario {
        let mut scenario = self.document();
        if self.narration.is_edited {
            return scenario;
        }
        if target == LinkTarget::Start {
            (scenario.view.cursor, scenario.view.trace_hash) = (None, None);
        }
        scenario.view.selection = selection;
        scenario.view.window = Some(Duration::from_secs(chart_window_secs));
        scenario.view.speed = (!self.playback.auto_speed).then_some(self.playback.speed);
        let specs = self
            .breakpoints
            .iter()
            .filter_map(|breakpoint| breakpoints::to_spec(self.branches.current(), breakpoint));
        scenario.view.breakpoints = specs.take(limits::BREAKPOINTS).collect();
        scenario
    }
}

/// Replaces the panel of a monitored scenario.
pub fn store_panel(scenario: &mut Scenario, panel: &Panel) {
    if scenario.has_monitoring() {
        let mut config = scenario.monitoring_settings().into_owned();
        config.panel = panel.clone();
        scenario.monitoring = Some(config.into());
    }
}
