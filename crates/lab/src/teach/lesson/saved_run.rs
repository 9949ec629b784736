//! Saves a learner's run compactly, as its differences from the run that the lesson opened.

use netsplit_scenario::lesson::{Goal, RUN_FIELDS, Solution, step_document};
use netsplit_scenario::record::{FieldVisitor, Record};
use netsplit_scenario::{Cursor, Fault, Params, Scenario, to_value, validate};
use netsplit_sim::time::Nanos;
use serde_json::Value;

use crate::catalog::declarations::catalog;
use crate::teach::lesson::run_as_json;

/// A learner's run at one point in time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SavedRun {
    /// The [`RUN_FIELDS`] that differ from the lesson's run.
    changes: Params,
    cursor: Cursor,
}

impl Record for SavedRun {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("changes", &mut self.changes);
        visitor.required("cursor", &mut self.cursor);
    }
}

impl SavedRun {
    /// Saves `run` and its cursor. `opening` is the lesson's unmodified run.
    pub fn new(opening: &Scenario, run: &Scenario) -> Self {
        let before = run_as_json(opening);
        let after = run_as_json(run);
        let mut changes = Params::new();
        for &name in RUN_FIELDS {
            if let Some(value) = after.get(name).filter(|value| before.get(name) != Some(value)) {
                changes.insert(name.to_owned(), value.clone());
            }
        }
        Self { changes, cursor: run.view.cursor.unwrap_or_default() }
    }

    /// Rebuilds the run from the lesson's unmodified one. Returns `None` if the result is not a valid scenario.
    pub fn restore(&self, opening: &Scenario) -> Option<Scenario> {
        let Value::Object(fields) = to_value(opening) else { return None };
        let changes = RUN_FIELDS.iter().copied().filter_map(|name| self.changes.get_key_value(name));
        let overrides = changes
            .chain(fields.get_key_value("board"))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect();
        let mut run = validate(Value::Object(step_document(&fields, &overrides)), catalog()).ok()?;
        run.view.cursor = Some(Cursor { time: self.cursor.time.min(run.duration), ..self.cursor });
        run.view.readable_names = opening.view.readable_names;
        Some(run)
    }
}

/// The simulated time from which `goal` counts, given the run at the `start` of the step and the
/// `current` one.
///
/// That is the start of the step, or the learner's earliest edit if they rewound further. Otherwise, rewinding
/// alone would reach a goal such as "there is a leader". A change of settings affects the whole run, and a
/// goal that is reached by watching counts at any time.
pub fn earliest_goal_time(start: &Scenario, current: &Scenario, goal: &Goal) -> Nanos {
    if !start.has_same_system(current) || goal.solution == Solution::default() {
        return 0;
    }
    let edit_time = |fault: &Fault| {
        let is_healed = start.faults.iter().any(|old| old.at == fault.at && old.kind == fault.kind);
        // Healing an existing fault is an edit at the fault's end. Adding a fault is one at its start.
        if is_healed { fault.at.0.saturating_add(fault.lasts.unwrap_or_default().0) } else { fault.at.0 }
    };
    let faults = current.faults.iter().filter(|fault| !start.faults.contains(fault)).map(edit_time);
    let actions = current.actions.iter().filter(|action| !start.actions.contains(action));
    let start_time = start.view.cursor.map_or(0, |cursor| cursor.time.0);
    faults.chain(actions.map(|action| action.at.0)).fold(start_time, u64::min)
}
