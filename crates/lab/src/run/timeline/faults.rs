//! The scenario's faults as labeled time intervals, including those that chaos entries generate.

use netsplit_scenario::{Fault, Scenario, Target};
use serde::{Deserialize, Serialize};

use crate::catalog::ids::FaultType;
use crate::catalog::ids::StringId;
use crate::catalog::no_op_faults::no_op_reason;
use crate::i18n::{labels, text};
use crate::run::experiment::Experiment;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::resolve::expand_chaos;

/// A fault as an object on the time line.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FaultBlock {
    /// Index in the scenario's list.
    pub index: usize,
    /// Kind id.
    pub kind: String,
    /// "crash n5", "partition n1 n2 | n3 n4 n5".
    pub label: String,
    /// From (ns).
    pub from: u64,
    /// Until (ns); the run's end where it is not healed.
    pub to: u64,
    /// Found no target.
    pub no_effect: bool,
}

impl FaultBlock {
    /// The `kind` field as an enum. Returns `None` for a chaos entry, which only generates other faults.
    #[must_use]
    pub fn fault_type(&self) -> Option<FaultType> {
        FaultType::from_id(&self.kind)
    }
}

pub(crate) fn fault_blocks(x: &Experiment) -> Vec<FaultBlock> {
    let duration = x.duration();
    let made = x.chaos_faults();
    let said = x.scenario.faults.iter().chain(&made).enumerate();
    let unfelt = |index: usize| {
        let own = |entry: &u32| match x.timeline.origin(*entry) {
            Some(Origin::Fault(at)) => at == index,
            Some(Origin::Chaos(at)) => at + x.scenario.faults.len() == index,
            _ => false,
        };
        x.recorder.no_op_entries.iter().any(|(_, entry)| own(entry))
    };
    said.map(|(index, fault)| {
        let from = fault.at.0.min(duration);
        let declared = netsplit_sim::fault::FAULTS.iter().find(|declared| declared.id == fault.kind);
        let instant = declared.is_some_and(|declared| !declared.lasts);
        let to = match fault.lasts {
            _ if instant => from,
            Some(lasts) => from.saturating_add(lasts.0).min(duration),
            None => duration,
        };
        let origin = index.checked_sub(x.scenario.faults.len()).map_or(Origin::Fault(index), Origin::Chaos);
        let label = fault_label(&x.with_leader_resolved(fault, origin));
        let no_effect = unfelt(index) || no_op_reason(&x.scenario, &fault.kind).is_some();
        FaultBlock { index, kind: fault.kind.clone(), label, from, to, no_effect }
    })
    .collect()
}

impl Experiment {
    /// The faults of the scenario (with their index in its list), then those that chaos made.
    #[must_use]
    pub fn faults(&self) -> Vec<FaultBlock> {
        fault_blocks(self)
    }

    /// The scenario with every chaos entry made into ordinary faults.
    #[must_use]
    pub fn expanded_scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.faults.retain(|fault| fault.chaos().is_none());
        scenario.faults.extend(self.chaos_faults());
        scenario
    }

    /// The faults that the scenario's chaos entries stand for.
    pub(crate) fn chaos_faults(&self) -> Vec<Fault> {
        expand_chaos(&self.scenario, self.instance().algorithm(), &self.timeline.servers)
    }
}

/// Whether a fault is a crash of the whole machine.
pub(crate) fn cuts_power(fault: &Fault) -> bool {
    fault.kind == "crash" && fault.params.get("host").is_some_and(|host| *host == true)
}

/// A fault in few words: "crash n5", "partition n1 n2 | n3 n4 n5".
pub(crate) fn fault_label(fault: &Fault) -> String {
    let target = match &fault.target {
        Target::None => String::new(),
        Target::Node(node) => node.clone(),
        Target::Nodes(nodes) => nodes.join(" "),
        Target::Link(link) => link.to_string(),
        Target::Message(name) => name.to_string(),
        Target::Groups(groups) => groups.iter().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | "),
        Target::Zone(name) | Target::Role(name) => name.clone(),
        Target::All => "all".to_owned(),
    };
    let name =
        if cuts_power(fault) { text::translate("fault-crash-host", &[]) } else { labels::fault(&fault.kind) };
    if target.is_empty() { name } else { format!("{name} {target}") }
}
