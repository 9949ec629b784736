//! What was done to the run, to undo and to do again.

use std::rc::Rc;

use netsplit_scenario::Scenario;
use netsplit_scenario::document::View;

/// Steps that are kept.
const MOST: usize = 64;

/// A direction in the undo history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryStep {
    Undo,
    Redo,
}

/// A document, and where its cursor stood when something else took its place (ns).
#[derive(Clone, Debug)]
struct Entry {
    document: Rc<Scenario>,
    cursor: u64,
}

impl Entry {
    /// Whether it is this document, whichever of its courses of events is shown.
    fn is(&self, document: &Scenario) -> bool {
        let mut own = Scenario::clone(&self.document);
        own.view = View::default();
        own == *document
    }
}

/// The course of documents.
#[derive(Clone, Debug, Default)]
pub struct UndoHistory {
    past: Vec<Entry>,
    now: Option<Entry>,
    future: Vec<Entry>,
}

impl UndoHistory {
    /// The run has this document now; its cursor stood at `left` before. The same one again, at whatever moment of it,
    /// is no step. True where it is one.
    pub fn record(&mut self, mut document: Scenario, left: u64) -> bool {
        // Where one stands in a run, and how one looks at it, is no change of it; which course of events is shown is
        // known again when one comes back.
        let View { branch, compare, story, .. } = std::mem::take(&mut document.view);
        let shown = View { branch, compare, story, ..View::default() };
        document.semantics = None;
        if let Some(now) = self.now.as_mut().filter(|now| now.is(&document)) {
            if now.document.view != shown {
                document.view = shown;
                now.document = Rc::new(document);
            }
            return false;
        }
        document.view = shown;
        if let Some(mut now) = self.now.take() {
            now.cursor = left;
            self.past.push(now);
            if self.past.len() > MOST {
                self.past.remove(0);
            }
        }
        self.now = Some(Entry { document: Rc::new(document), cursor: 0 });
        self.future.clear();
        true
    }

    /// One step back, or forward again: the document, and where to go in it at least. `left` is where the cursor stands.
    pub fn step(&mut self, step: HistoryStep, left: u64) -> Option<(Rc<Scenario>, u64)> {
        let (from, to) = if step == HistoryStep::Undo {
            (&mut self.past, &mut self.future)
        } else {
            (&mut self.future, &mut self.past)
        };
        let next = from.pop()?;
        if let Some(mut now) = self.now.take() {
            now.cursor = left;
            to.push(now);
        }
        self.now = Some(next.clone());
        Some((next.document, next.cursor))
    }

    /// Whether there is something to undo, or to do again.
    pub fn can_step(&self, step: HistoryStep) -> bool {
        self.next(step).is_some()
    }

    /// The document that is there now, and the one that a step leads to.
    pub fn peek(&self, step: HistoryStep) -> Option<(&Scenario, &Scenario)> {
        Some((&self.now.as_ref()?.document, &self.next(step)?.document))
    }

    fn next(&self, step: HistoryStep) -> Option<&Entry> {
        if step == HistoryStep::Undo { &self.past } else { &self.future }.last()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Seed;

    use super::*;

    fn run(seed: u64) -> Scenario {
        let mut scenario = Scenario::new("leader_election", "raft");
        scenario.seed = Seed::Number(seed);
        scenario
    }

    fn seed(step: Option<(Rc<Scenario>, u64)>) -> Option<(String, u64)> {
        step.map(|(document, left)| (document.seed.to_string(), left))
    }

    #[test]
    fn steps_go_back_and_forth_until_something_new_is_done() {
        let mut history = UndoHistory::default();
        assert!(history.step(HistoryStep::Undo, 0).is_none());
        (1..=3).for_each(|at| assert!(history.record(run(at), at * 10)));
        let mut again = run(3);
        again.view.speed = Some(2.0);
        assert!(!history.record(again, 99));
        assert_eq!(seed(history.step(HistoryStep::Undo, 35)), Some(("2".to_owned(), 30)));
        assert_eq!(seed(history.step(HistoryStep::Undo, 30)), Some(("1".to_owned(), 20)));
        assert!(!history.can_step(HistoryStep::Undo) && history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Redo, 5)), Some(("2".to_owned(), 30)));
        history.record(run(4), 31);
        assert!(history.can_step(HistoryStep::Undo) && !history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Undo, 0)), Some(("2".to_owned(), 31)));
    }

    #[test]
    fn only_so_many_steps_are_kept() {
        let mut history = UndoHistory::default();
        (0..200).for_each(|at| assert!(history.record(run(at), 0)));
        let back = std::iter::from_fn(|| history.step(HistoryStep::Undo, 0)).count();
        assert_eq!(back, MOST);
    }
}
