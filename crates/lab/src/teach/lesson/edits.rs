//! Works out what the learner did during a step, and whether the step's rules allow it.
//!
//! Everything that the learner does is recorded in the scenario, so comparing the current scenario with the
//! one from the start of the step is enough.
//!
//! A step unlocks *tools*: the kinds of faults and actions that the learner may use, plus "heal" and
//! "settings".
//!
//! A design's settings include its traffic and the speed of its dependencies, so changing any of them at will
//! would make most goals trivial. The learner may change only those that the goal's solution names.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::lesson::Goal;
use netsplit_scenario::{Action, Fault, Scenario};

use crate::catalog::declarations::{capabilities_of, catalog};
use crate::catalog::ids::FaultType;
use crate::i18n::text::translate;
use crate::teach::lesson::design;

/// The learner's changes since the start of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LearnerEdits {
    /// The kind of each fault and action that the learner added, and the dotted name of each setting of a
    /// design that the learner changed.
    pub added: Vec<String>,
    /// Whether the learner changed the duration of an existing fault, as healing it does.
    pub(crate) healed: bool,
    /// Whether the learner removed or otherwise changed an existing fault or action.
    pub removed: bool,
    /// Whether the learner changed the system or its settings.
    pub system: bool,
    /// Whether the learner changed the workload, network, topology, seed or duration.
    pub changes_environment: bool,
}

/// Compares the scenario at the start of a step with the current one.
pub fn learner_edits(initial: &Scenario, current: &Scenario) -> LearnerEdits {
    let mut edits = LearnerEdits::default();

    // Cross off each initial fault. The learner added the ones that remain.
    let mut added_faults: Vec<&Fault> = current.faults.iter().collect();
    for fault in &initial.faults {
        let equal_except_duration =
            |other: &&Fault| Fault { lasts: fault.lasts, ..Fault::clone(other) } == *fault;
        match added_faults.iter().position(equal_except_duration) {
            Some(index) => {
                let current_fault = added_faults.remove(index);
                edits.healed |= current_fault.lasts != fault.lasts;
            }
            None => edits.removed = true,
        }
    }
    edits.added.extend(added_faults.into_iter().map(|fault| fault.kind.clone()));

    let mut added_actions: Vec<&Action> = current.actions.iter().collect();
    for action in &initial.actions {
        match added_actions.iter().position(|other| *other == action) {
            Some(index) => _ = added_actions.remove(index),
            None => edits.removed = true,
        }
    }
    edits.added.extend(added_actions.into_iter().map(|action| action.kind.clone()));

    edits.system = !initial.has_same_system(current);
    if edits.system && initial.is_design() {
        edits.added.extend(on_demand!(part::DESIGN, design::changed_settings(initial, current)));
    }
    edits.changes_environment = initial.workload != current.workload
        || initial.network != current.network
        || initial.topology != current.topology
        || initial.seed != current.seed
        // A script's run ends after its last statement.
        || (initial.duration != current.duration && capabilities_of(current).script.is_none());
    edits
}

impl LearnerEdits {
    /// The number of faults that the learner injected, not counting restarts.
    pub fn fault_count(&self) -> usize {
        let is_fault = |kind: &&String| FaultType::from_id(kind).is_some_and(|it| it != FaultType::Restart);
        self.added.iter().filter(is_fault).count()
    }

    /// Explains to the learner why these edits break the rules, given the unlocked `tools` and the goal's
    /// limit on faults. Returns `None` if the edits are allowed.
    pub fn rule_violation(&self, tools: &[&str], goal: &Goal) -> Option<String> {
        let is_unlocked = |tool: &str| tools.contains(&tool);
        if self.removed {
            return Some(translate("lesson-removed", &[]));
        }
        if self.changes_environment {
            return Some(translate("lesson-scenery", &[]));
        }
        if self.system && !is_unlocked("settings") {
            return Some(translate("lesson-system", &[]));
        }
        if self.healed && !is_unlocked("heal") {
            return Some(translate("lesson-healed", &[]));
        }
        if let Some(name) = self.added.iter().find(|name| is_setting(name) && !offers_setting(goal, name)) {
            return Some(translate("lesson-setting", &[("setting", name.clone())]));
        }
        if let Some(kind) = self.added.iter().find(|kind| !is_setting(kind) && !is_unlocked(kind)) {
            let name =
                catalog().fault(kind).map_or_else(|| kind.replace('_', " "), |fault| fault.label.clone());
            return Some(translate("lesson-tool", &[("tool", name)]));
        }
        let max_faults = goal.faults? as usize;
        let fault_count = self.fault_count();
        let args = [("count", fault_count.to_string()), ("most", max_faults.to_string())];
        (fault_count > max_faults).then(|| translate("lesson-too-many", &args))
    }
}

/// Whether `name` is the dotted name of a design's setting.
fn is_setting(name: &str) -> bool {
    name.contains('.')
}

/// Whether the goal's solution names this setting of a design, or names none and therefore allows all.
fn offers_setting(goal: &Goal, setting: &str) -> bool {
    let params = goal.solution.system.iter().flat_map(|system| system.params.keys());
    let mut offered = params.filter(|name| is_setting(name)).peekable();
    // `shop.steps` covers `shop.2.timeout`.
    let is_step_of = |part: &str| {
        setting.strip_prefix(part).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let covers = |name: &String| name == setting || name.strip_suffix("steps").is_some_and(is_step_of);
    offered.peek().is_none() || offered.any(covers)
}
