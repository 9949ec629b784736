//! The undo history, which stores a snapshot of the scenario for each edit.
//!
//! A scenario's `view` holds display state, such as the playback speed. Changing it is not an edit.

use std::rc::Rc;

use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::document::View;

/// The maximum number of undo steps.
const MAX_STEPS: usize = 64;

/// A direction in the undo history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryStep {
    Undo,
    Redo,
}

/// A scenario, and the cursor's time (ns) when it stopped being the current one.
#[derive(Clone, Debug)]
struct Entry {
    document: Rc<Scenario>,
    cursor: u64,
}

impl Entry {
    /// Returns whether this entry equals `document`, whose view must already be cleared.
    fn matches(&self, document: &Scenario) -> bool {
        let mut stored = Scenario::clone(&self.document);
        stored.view = stored.view.cleared();
        stored == *document
    }
}

/// The current scenario, with the undo and redo stacks around it.
#[derive(Clone, Debug, Default)]
pub struct UndoHistory {
    past: Vec<Entry>,
    current: Option<Entry>,
    future: Vec<Entry>,
}

impl UndoHistory {
    /// Records `document` as the current scenario, and saves `cursor` with the previous one. Returns whether
    /// this added an undo step, which a change to the view alone does not.
    pub fn record(&mut self, mut document: Scenario, cursor: u64) -> bool {
        // Compare without the view. Keep only the parts of it that undo restores.
        let cleared = document.view.cleared();
        let View { branch, compare, story, .. } = std::mem::replace(&mut document.view, cleared);
        let restored_view = View { branch, compare, story, ..document.view.clone() };
        // These version numbers are added when a run is saved, so they must not count as an edit either.
        document.semantics = None;
        if let Some(current) = self.current.as_mut().filter(|current| current.matches(&document)) {
            if current.document.view != restored_view {
                document.view = restored_view;
                current.document = Rc::new(document);
            }
            return false;
        }
        document.view = restored_view;
        if let Some(mut current) = self.current.take() {
            current.cursor = cursor;
            self.past.push(current);
            if self.past.len() > MAX_STEPS {
                self.past.remove(0);
            }
        }
        self.current = Some(Entry { document: Rc::new(document), cursor: 0 });
        self.future.clear();
        true
    }

    /// Undoes or redoes one step, saving `cursor` with the current scenario. Returns the scenario to open and
    /// its saved cursor.
    pub fn step(&mut self, step: HistoryStep, cursor: u64) -> Option<(Rc<Scenario>, u64)> {
        let (from, to) = if step == HistoryStep::Undo {
            (&mut self.past, &mut self.future)
        } else {
            (&mut self.future, &mut self.past)
        };
        let next = from.pop()?;
        if let Some(mut current) = self.current.take() {
            current.cursor = cursor;
            to.push(current);
        }
        self.current = Some(next.clone());
        Some((next.document, next.cursor))
    }

    /// Returns the current scenario. It is the same allocation until the next edit or step.
    pub(crate) fn current(&self) -> Option<&Rc<Scenario>> {
        Some(&self.current.as_ref()?.document)
    }

    /// Returns whether there is a step to undo or redo.
    pub fn can_step(&self, step: HistoryStep) -> bool {
        self.next(step).is_some()
    }

    /// Returns the current scenario and the one that `step` would restore.
    pub fn peek(&self, step: HistoryStep) -> Option<(&Scenario, &Scenario)> {
        Some((&self.current.as_ref()?.document, &self.next(step)?.document))
    }

    fn next(&self, step: HistoryStep) -> Option<&Entry> {
        if step == HistoryStep::Undo { &self.past } else { &self.future }.last()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::Seed;

    use super::*;

    fn run(seed: u64) -> Scenario {
        let mut scenario = Scenario::new("leader_election", "raft");
        scenario.seed = Seed::Number(seed);
        scenario
    }

    fn seed(step: Option<(Rc<Scenario>, u64)>) -> Option<(String, u64)> {
        step.map(|(document, cursor)| (document.seed.to_string(), cursor))
    }

    #[test]
    fn a_new_edit_clears_the_redo_stack() {
        let mut history = UndoHistory::default();
        assert!(history.step(HistoryStep::Undo, 0).is_none());
        (1..=3).for_each(|index| assert!(history.record(run(index), index * 10)));
        let mut same_run = run(3);
        same_run.view.speed = Some(2.0);
        assert!(!history.record(same_run, 99));
        assert_eq!(seed(history.step(HistoryStep::Undo, 35)), Some(("2".to_owned(), 30)));
        assert_eq!(seed(history.step(HistoryStep::Undo, 30)), Some(("1".to_owned(), 20)));
        assert!(!history.can_step(HistoryStep::Undo) && history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Redo, 5)), Some(("2".to_owned(), 30)));
        history.record(run(4), 31);
        assert!(history.can_step(HistoryStep::Undo) && !history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Undo, 0)), Some(("2".to_owned(), 31)));
    }

    #[test]
    fn history_is_limited_to_max_steps() {
        let mut history = UndoHistory::default();
        (0..200).for_each(|index| assert!(history.record(run(index), 0)));
        let undo_count = std::iter::from_fn(|| history.step(HistoryStep::Undo, 0)).count();
        assert_eq!(undo_count, MAX_STEPS);
    }
}
