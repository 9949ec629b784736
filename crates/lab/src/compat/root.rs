//! Former names of the items that the crate root re-exports.

#[deprecated = "use `WitnessContext`"]
#[doc(hidden)]
pub type Around = crate::check::explain::WitnessContext;

#[deprecated = "use `OperationBar`"]
#[doc(hidden)]
pub type Bar = crate::check::explain::OperationBar;

#[deprecated = "use `CapAnalysis`"]
#[doc(hidden)]
pub type Cap = crate::batch::cap::CapAnalysis;

#[deprecated = "use `PartitionCost`"]
#[doc(hidden)]
pub type Cut = crate::batch::cap::PartitionCost;

#[deprecated = "use `Measurement`"]
#[doc(hidden)]
pub type Measured = crate::batch::cap::Measurement;

#[deprecated = "use `owned_catalog`"]
#[doc(hidden)]
pub fn catalogue() -> netsplit_scenario::catalogue::Catalogue {
    crate::catalog::declarations::owned_catalog()
}

#[deprecated = "use `AmountLane`"]
#[doc(hidden)]
pub type Amounts = crate::present::charts::AmountLane;

#[deprecated = "use `NodeInternals`"]
#[doc(hidden)]
pub type Inside = crate::present::frame::NodeInternals;

#[deprecated = "use `LegendEntry`"]
#[doc(hidden)]
pub type Legend = crate::present::frame::LegendEntry;

#[deprecated = "use `Incarnation`"]
#[doc(hidden)]
pub type Life = crate::present::frame::Incarnation;

#[deprecated = "use `ShardingFrame`"]
#[doc(hidden)]
pub type SplitFrame = crate::present::frame::ShardingFrame;

#[deprecated = "use `UnsafeWritesFrame`"]
#[doc(hidden)]
pub type ToldFrame = crate::present::frame::UnsafeWritesFrame;

#[deprecated = "use `no_op_reason`"]
#[doc(hidden)]
pub fn idle(scenario: &netsplit_scenario::Scenario, kind: &str) -> Option<String> {
    crate::catalog::no_op_faults::no_op_reason(scenario, kind)
}

#[deprecated = "use `check_membership_changes`"]
#[doc(hidden)]
pub fn membership(algorithm: &netsplit_scenario::catalogue::AlgorithmDecl) -> Result<(), String> {
    crate::catalog::no_op_faults::check_membership_changes(algorithm)
}

#[deprecated = "use `InvariantViolation`"]
#[doc(hidden)]
pub type Breach = crate::check::invariants::InvariantViolation;

#[deprecated = "use `CheckResult`"]
#[doc(hidden)]
pub type Row = crate::check::promises::CheckResult;

#[deprecated = "use `ACKED_WRITES_SURVIVE`"]
#[doc(hidden)]
pub const LASTS: &str = crate::run::monitors::ACKED_WRITES_SURVIVE;

#[deprecated = "use `Dependency`"]
#[doc(hidden)]
pub type Link = crate::run::checker::Dependency;

#[deprecated = "use `WitnessOperation`"]
#[doc(hidden)]
pub type Shown = crate::run::checker::WitnessOperation;

#[deprecated = "use `placement`"]
#[doc(hidden)]
pub mod placing {
    #[allow(deprecated)]
    pub use netsplit_protocols::parts::placing::*;
}
