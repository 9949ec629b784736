//! What hands did to a run, and whether that counts. It is read from two documents: the run as the step found it, and as it is.

use netsplit_scenario::lesson::Goal;
use netsplit_scenario::{Fault, Scenario};

use crate::catalog::declarations::catalog;
use crate::i18n::text::translate;

/// What hands did since a step began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LearnerEdits {
    /// Kinds of fault and action that they made.
    pub made: Vec<String>,
    /// Something that was broken was ended.
    pub healed: bool,
    /// Something that was there was taken out or changed.
    pub removed: bool,
    /// The system is set up otherwise.
    pub system: bool,
    /// Something else of the scenario is: the load, the network, the seed.
    pub scenery: bool,
}

/// A repair is no fault, whatever it is made with.
const REPAIRS: [&str; 1] = ["restart"];

/// What hands did between two documents.
#[must_use]
pub fn learner_edits(begun: &Scenario, now: &Scenario) -> LearnerEdits {
    let mut deeds = LearnerEdits::default();
    let mut left: Vec<&Fault> = now.faults.iter().collect();
    for fault in &begun.faults {
        // One that was ended is the same, and shorter.
        let same = |other: &&Fault| Fault { lasts: fault.lasts, ..Fault::clone(other) } == *fault;
        match left.iter().position(same) {
            Some(at) => deeds.healed |= left.remove(at).lasts != fault.lasts,
            None => deeds.removed = true,
        }
    }
    deeds.made.extend(left.into_iter().map(|fault| fault.kind.clone()));
    let mut left: Vec<_> = now.actions.iter().collect();
    for action in &begun.actions {
        match left.iter().position(|other| *other == action) {
            Some(at) => drop(left.remove(at)),
            None => deeds.removed = true,
        }
    }
    deeds.made.extend(left.into_iter().map(|action| action.kind.clone()));
    deeds.system = begun.system != now.system;
    deeds.scenery = begun.workload != now.workload
        || begun.network != now.network
        || begun.topology != now.topology
        || begun.seed != now.seed
        || begun.duration != now.duration;
    deeds
}

impl LearnerEdits {
    /// How many faults hands made.
    #[must_use]
    pub fn fault_count(&self) -> usize {
        let known = &catalog().faults;
        let fault = |kind: &&String| {
            !REPAIRS.contains(&kind.as_str()) && known.iter().any(|fault| fault.kind == **kind)
        };
        self.made.iter().filter(fault).count()
    }

    /// Why what was done does not count, with these tools and for this goal; nothing where it does.
    #[must_use]
    pub fn rule_violation(&self, tools: &[&str], goal: &Goal) -> Option<String> {
        let may = |tool: &str| tools.contains(&tool);
        if self.removed {
            return Some(translate("lesson-removed", &[]));
        }
        if self.scenery || self.system && !may("settings") {
            return Some(translate(if self.scenery { "lesson-scenery" } else { "lesson-system" }, &[]));
        }
        if self.healed && !may("heal") {
            return Some(translate("lesson-healed", &[]));
        }
        if let Some(kind) = self.made.iter().find(|kind| !may(kind)) {
            let fault = catalog().fault(kind).map(|fault| fault.label.clone());
            let name = fault.unwrap_or_else(|| kind.replace('_', " "));
            return Some(translate("lesson-tool", &[("tool", name)]));
        }
        let (made, most) = (self.fault_count(), goal.faults? as usize);
        let args = [("count", made.to_string()), ("most", most.to_string())];
        (made > most).then(|| translate("lesson-too-many", &args))
    }
}
