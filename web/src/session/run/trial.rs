//! A replay of the user's work with other settings, which is not saved until the user keeps it.

use netsplit_lab::scenario::{Scenario, View, json};
use serde_json::{Value, json};

use super::rename::Rename;

/// Marks the undo steps that belong to a trial, so undo leaves a trial and redo returns to it.
#[derive(Debug, PartialEq)]
pub(crate) struct Trial {
    /// The link of the work as it is saved.
    pub original: String,
    /// The new settings, in words.
    pub label: String,
    /// The "What if" cards that were replayed. They are JSON, because only the part that replays them can read them.
    pub changes: Value,
}

impl Trial {
    pub(super) fn to_json(&self) -> Value {
        json!({ "original": self.original, "label": self.label, "changes": self.changes })
    }

    pub(super) fn from_json(fields: &Value) -> Option<Self> {
        let text = |name: &str| fields[name].as_str().map(str::to_owned);
        Some(Self { original: text("original")?, label: text("label")?, changes: fields["changes"].clone() })
    }

    /// Renames the work in the JSON of a trial. Any other JSON stays as it is.
    pub(super) fn rename_in_json(fields: &mut Value, rename: &Rename<'_>) {
        if let Some(Value::String(original)) = fields.get_mut("original") {
            *original = rename.apply_to_link(original);
        }
    }

    /// Returns the trial that was open when the undo history was saved as `steps`, whose first line it then is.
    pub(crate) fn open_in(steps: &str) -> Option<Self> {
        Self::from_json(&json::parse(steps.lines().next()?).ok()?)
    }
}

/// Returns whether an edit stays within a trial. Faults and comparisons only test the replay. Any other edit builds on it.
pub(super) fn only_tests(before: &Scenario, after: &Scenario) -> bool {
    let without_tests = |scenario: &Scenario| Scenario {
        faults: Vec::new(),
        branches: Vec::new(),
        compare: None,
        view: View::default(),
        ..scenario.clone()
    };
    without_tests(before) == without_tests(after)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::{Compare, Duration, Fault};

    use super::*;
    use crate::session::run::undo::{HistoryStep, UndoHistory};

    fn current(history: &UndoHistory) -> Scenario {
        Scenario::clone(history.current().expect("a run is open"))
    }

    /// Each of these returns whether a trial is open afterward.
    fn edit(history: &mut UndoHistory, change: impl Fn(&mut Scenario)) -> bool {
        let mut next = current(history);
        change(&mut next);
        history.record(next, 0);
        history.trial().is_some()
    }

    fn step(history: &mut UndoHistory, step: HistoryStep) -> bool {
        history.step(step, 0).expect("there is a step");
        history.trial().is_some()
    }

    fn in_trial() -> UndoHistory {
        let mut history = UndoHistory::default();
        history.record(Scenario::new("leader_election", "raft"), 0);
        edit(&mut history, |it| it.system.nodes = Some(7));
        history.set_trial(Trial { original: "#s=1".into(), label: "7 nodes".into(), changes: json!([]) });
        history
    }

    #[test]
    fn faults_and_comparisons_stay_in_the_trial_even_after_a_reload() {
        let history = &mut in_trial();
        assert!(edit(history, |it| it.faults.push(Fault::new(Duration(1), "crash"))));
        assert!(edit(history, |it| it.compare = Some(Compare::default())));
        let restored = &mut UndoHistory::from_text(&history.to_text(), &current(history));
        restored.record(current(history), 0);
        assert_eq!(restored.trial(), history.trial());
        assert_eq!([(); 3].map(|()| step(restored, HistoryStep::Undo)), [true, true, false]);
        assert_eq!([(); 3].map(|()| step(restored, HistoryStep::Redo)), [true; 3]);
    }

    #[test]
    fn another_edit_leaves_the_trial() {
        let history = &mut in_trial();
        assert!(!edit(history, |it| it.title = "Mine".to_owned()));
        history.end_trials();
        assert!(!step(history, HistoryStep::Undo));
    }

    #[test]
    fn making_the_same_change_by_hand_is_an_ordinary_edit() {
        let history = &mut in_trial();
        step(history, HistoryStep::Undo);
        assert!(!edit(history, |it| it.system.nodes = Some(7)));
    }
}
