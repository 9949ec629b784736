//! A replay of the user's work with other settings, which is not saved until the user keeps it.

use std::rc::Rc;

use netsplit_lab::scenario::{Scenario, View};
use netsplit_lab::teach::explanation::WhatIf;

use super::model::Run;

/// Both scenarios are steps of the undo history, so undo leaves a trial and redo returns to it.
#[derive(Clone)]
pub(crate) struct Trial {
    /// The work as it is saved.
    pub original: Rc<Scenario>,
    /// The replay, with the faults that the user has tried on it.
    pub replay: Rc<Scenario>,
    pub changes: Vec<WhatIf>,
}

impl Run {
    /// Returns the trial, if its replay is the open run.
    pub(crate) fn open_trial(&self) -> Option<&Trial> {
        let current = self.history.current()?;
        self.trials.iter().find(|trial| Rc::ptr_eq(&trial.replay, current))
    }

    /// Returns whether an edit stays within the trial, and so must not be saved. Faults and comparisons only test the
    /// replay. Any other edit builds on it, which ends the trial and keeps its settings.
    pub(crate) fn continue_trial(&mut self, previous: &Scenario, document: &Rc<Scenario>) -> bool {
        if self.open_trial().is_some() {
            return true;
        }
        let Some(trial) = self.trials.iter_mut().find(|it| std::ptr::eq(previous, &*it.replay)) else {
            return false;
        };
        if without_tests(previous) == without_tests(document) {
            trial.replay = document.clone();
        } else if *document != trial.original {
            self.trials.clear();
        }
        !self.trials.is_empty()
    }
}

fn without_tests(scenario: &Scenario) -> Scenario {
    Scenario {
        faults: Vec::new(),
        branches: Vec::new(),
        compare: None,
        view: View::default(),
        ..scenario.clone()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Compare, Duration, Fault};

    use super::*;
    use crate::session::run::undo::HistoryStep;

    fn current(run: &Run) -> Rc<Scenario> {
        run.history.current().expect("a run is open").clone()
    }

    /// Each of these returns whether the result is saved, and whether the trial is open.
    fn edit(run: &mut Run, change: impl Fn(&mut Scenario)) -> (bool, bool) {
        let previous = current(run);
        let mut next = Scenario::clone(&previous);
        change(&mut next);
        run.history.record(next, 0);
        (!run.continue_trial(&previous, &current(run)), run.open_trial().is_some())
    }

    fn step(run: &mut Run, step: HistoryStep) -> (bool, bool) {
        let previous = current(run);
        run.history.step(step, 0).expect("there is a step");
        (!run.continue_trial(&previous, &current(run)), run.open_trial().is_some())
    }

    fn in_trial() -> Run {
        let mut run = Run::default();
        run.history.record(Scenario::new("leader_election", "raft"), 0);
        let original = current(&run);
        edit(&mut run, |it| it.system.nodes = Some(7));
        run.trials.push(Trial { original, replay: current(&run), changes: Vec::new() });
        run
    }

    #[test]
    fn faults_comparisons_undo_and_redo_save_nothing() {
        let run = &mut in_trial();
        assert_eq!(edit(run, |it| it.faults.push(Fault::new(Duration(1), "crash"))), (false, true));
        assert_eq!(edit(run, |it| it.compare = Some(Compare::default())), (false, true));
        assert_eq!(
            [(); 3].map(|()| step(run, HistoryStep::Undo)),
            [(false, true), (false, true), (false, false)]
        );
        assert_eq!([(); 3].map(|()| step(run, HistoryStep::Redo)), [(false, true); 3]);
    }

    #[test]
    fn undoing_a_second_replay_returns_to_the_first() {
        let run = &mut in_trial();
        run.history.record(Scenario::new("leader_election", "bully"), 0);
        let second = Trial { replay: current(run), ..run.trials[0].clone() };
        run.trials.push(second);
        assert_eq!(step(run, HistoryStep::Undo), (false, true));
    }

    #[test]
    fn another_edit_ends_the_trial() {
        let run = &mut in_trial();
        assert_eq!(edit(run, |it| it.title = "Mine".to_owned()), (true, false));
        assert_eq!(step(run, HistoryStep::Undo), (true, false));
    }

    #[test]
    fn making_the_same_change_by_hand_is_an_ordinary_edit() {
        let run = &mut in_trial();
        step(run, HistoryStep::Undo);
        assert_eq!(edit(run, |it| it.system.nodes = Some(7)), (true, false));
    }
}
