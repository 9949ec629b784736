//! Exports the session as a scenario or a link, and reopens it with another setup.

use netsplit_lab::breakpoints;
use netsplit_lab::scenario::{Duration, Problems, Scenario, limits};

use super::Session;
use crate::compare::difference;

/// The point in the run at which a link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    Cursor,
    Start,
}

impl Session {
    /// The same run from its start with another set-up: what was injected by hand stays.
    ///
    /// # Errors
    /// Every problem of the changed scenario.
    pub fn reopen_with(&self, change: &mut dyn FnMut(&mut Scenario)) -> Result<Self, Problems> {
        let mut scenario = self.document();
        scenario.view.leave_moment();
        scenario.semantics = None;
        let before = scenario.clone();
        change(&mut scenario);
        difference::carry_over_setup(&before, &mut scenario);
        let mut next = Self::open(scenario)?;
        next.playback = self.playback.clone();
        next.chosen_difference.clone_from(&self.chosen_difference);
        Ok(next)
    }

    /// The scenario with everything done by hand, all branches, the cursor and the hash.
    pub fn document(&self) -> Scenario {
        let mut scenario = self.branches.scenario();
        scenario.view.compare = self.comparing;
        scenario
    }

    /// The same without the cursor. To find the cursor, a part of the run would be made again.
    pub fn document_without_cursor(&self) -> Scenario {
        let mut scenario = self.branches.timeless();
        scenario.view.compare = self.comparing;
        scenario
    }

    /// The course of events that is shown, as a document of its own.
    pub fn current_branch_document(&self) -> Scenario {
        let mut scenario = self.branches.current().scenario();
        scenario.compare = self.branches.compare().cloned();
        scenario.view.compare = self.comparing;
        scenario
    }

    /// The link's fragment, `#s=…`, to this moment or to the start of the run, with what is selected, by its name, and the
    /// time that charts show (s).
    pub fn link(&self, target: LinkTarget, selected: Option<String>, window: u64) -> String {
        let mut scenario = self.document();
        if target == LinkTarget::Start {
            (scenario.view.cursor, scenario.view.trace_hash) = (None, None);
        }
        (scenario.view.selection, scenario.view.window) = (selected, Some(Duration::from_secs(window)));
        scenario.view.speed = Some(self.playback.speed).filter(|_| !self.playback.auto_speed);
        let said =
            self.breakpoints.iter().filter_map(|point| breakpoints::spec(self.branches.current(), point));
        scenario.view.breakpoints = said.take(limits::BREAKPOINTS).collect();
        netsplit_lab::link(scenario)
    }
}
