//! Declares the nodes that a system's promises depend on, and its recovery time.
//!
//! A promise's [`Condition`]s say which kinds of fault can excuse a violation. The [`FaultModel`] says which nodes
//! such a fault has to touch, and for how long it excuses unanswered requests after it has ended. Each system
//! declares one as `FAULT_MODEL`, which covers all of its algorithms.
//!
//! ```
//! use netsplit_parts::fault_model::{Dependency, FaultModel, minority};
//!
//! // Only the servers store data, and requests are answered while a majority of them is up.
//! static FAULT_MODEL: FaultModel = FaultModel {
//!     dependencies: &[Dependency::disks(&["server"]), Dependency::liveness(&["server"]).tolerating(minority)],
//!     failure_timeout: &["election"],
//!     ..FaultModel::DEFAULT
//! };
//! ```

use netsplit_sim::declare::{Condition, Promise, Settings};
use netsplit_sim::time::Nanos;

/// The dependencies and the timers of one system. Start from [`Self::DEFAULT`].
#[derive(Clone, Copy, Debug)]
pub struct FaultModel {
    /// The nodes that its conditions are about. A condition that no entry covers is about all nodes except clients.
    pub dependencies: &'static [Dependency],
    /// The ids of the parameters that may hold its failure detection timeout. The first one that an algorithm has
    /// counts. Liveness assumes that a one-way delay, including a disk sync, is less than a tenth of it.
    pub failure_timeout: &'static [&'static str],
    /// The ids of the other durations that recovery may have to wait for. The system gets three times the longest of
    /// these and of the failure detection timeout to recover, and at least 10 s.
    pub timers: &'static [&'static str],
    /// The id of the parameter that holds the time between heartbeats. Only the rest of the failure detection timeout is left
    /// for delays.
    pub heartbeat: Option<&'static str>,
    /// The id of the parameter that holds how long a node waits for a reply. [`Condition::DelaysBounded`] assumes that a round
    /// trip takes less.
    pub reply_timeout: Option<&'static str>,
    /// The id of the parameter that holds the time from which a backend returns errors, or 0 for never. That breaks
    /// [`Condition::BackendsWork`] and [`Condition::OthersHaveCapacity`].
    pub errors_from: Option<&'static str>,
    /// The id of the parameter that holds the difference between clock rates (ppm) that [`Condition::DriftBounded`] allows.
    pub drift_bound: Option<&'static str>,
    /// The operator actions that do the same harm as a fault.
    pub actions: &'static [HarmfulAction],
    /// The difference between clock rates (ppm) that it is built to withstand, if it has no [`Self::drift_bound`].
    pub drift_margin: u32,
    /// Given the settings and the number of servers, returns how many may be Byzantine. Any more excuse every violation.
    /// A Byzantine server also counts as crashed for liveness, and as a lost disk under [`Condition::FewDisksLost`].
    pub tolerated_byzantine: fn(&Settings, u32) -> u32,
    /// Given the settings and the number of servers, returns the size of a quorum. Set it if all servers form one group,
    /// whose quorum is not always a majority.
    pub quorum: Option<fn(&Settings, u32) -> u32>,
    /// Given the settings and the initial number of servers, withdraws the promises that need a larger cluster.
    pub size_limits: fn(&Settings, u32, &mut [Promise]),
}

impl FaultModel {
    /// Every promise depends on every server, and recovery takes at most 10 s.
    pub const DEFAULT: Self = Self {
        dependencies: &[],
        failure_timeout: &[],
        timers: &[],
        heartbeat: None,
        reply_timeout: None,
        errors_from: None,
        drift_bound: None,
        actions: &[],
        drift_margin: 0,
        tolerated_byzantine: |_, _| 0,
        quorum: None,
        size_limits: |_, _, _| {},
    };
}

/// A group of nodes that some conditions are about.
#[derive(Clone, Copy, Debug)]
pub struct Dependency {
    /// The conditions. If empty, these are the conditions of the liveness promises that no other entry names.
    pub conditions: &'static [Condition],
    /// The ids of the nodes' roles.
    pub roles: &'static [&'static str],
    /// Given the settings and the number of these nodes, returns how many of them the system can do without. This
    /// applies to crashes under a liveness promise, and to lost disks under [`Condition::FewDisksLost`].
    pub tolerated: fn(&Settings, u32) -> u32,
    /// Returns how much longer than usual the system takes to recover from a fault on these nodes.
    pub extra_recovery: fn(&Settings) -> Nanos,
}

impl Dependency {
    /// Declares that `conditions` are about the nodes with these roles.
    pub const fn of(conditions: &'static [Condition], roles: &'static [&'static str]) -> Self {
        Self { conditions, roles, tolerated: |_, _| 0, extra_recovery: |_| 0 }
    }

    /// Declares the roles that store what the promises need. It covers every condition about lost disks or lost
    /// writes.
    pub const fn disks(roles: &'static [&'static str]) -> Self {
        use Condition::{BackupsAcknowledge, FewDisksLost, NoDiskLost, NoPowerLoss, SyncedInTime};
        Self::of(&[NoDiskLost, FewDisksLost, NoPowerLoss, SyncedInTime, BackupsAcknowledge], roles)
    }

    /// Declares roles that take part in answering requests. Clients need no entry: a fault that pauses, slows or
    /// disconnects one always counts.
    pub const fn liveness(roles: &'static [&'static str]) -> Self {
        Self::of(&[], roles)
    }

    /// Sets [`Self::tolerated`].
    #[must_use]
    pub const fn tolerating(self, tolerated: fn(&Settings, u32) -> u32) -> Self {
        Self { tolerated, ..self }
    }

    #[must_use]
    pub const fn with_extra_recovery(self, extra_recovery: fn(&Settings) -> Nanos) -> Self {
        Self { extra_recovery, ..self }
    }
}

/// The most nodes that can fail and leave a majority. For [`Dependency::tolerating`].
pub fn minority(_: &Settings, nodes: u32) -> u32 {
    nodes.saturating_sub(1) / 2
}

/// An operator action that does the same harm as a fault.
#[derive(Clone, Copy, Debug)]
pub struct HarmfulAction {
    pub id: &'static str,
    /// Its effect on the node that it names.
    pub harm: Harm,
    /// Returns whether it does so with these settings.
    pub applies: fn(&Settings) -> bool,
}

impl HarmfulAction {
    /// Declares that the action `id` always does this harm.
    pub const fn new(id: &'static str, harm: Harm) -> Self {
        Self { id, harm, applies: |_| true }
    }

    /// Sets [`Self::applies`].
    #[must_use]
    pub const fn only_if(self, applies: fn(&Settings) -> bool) -> Self {
        Self { applies, ..self }
    }
}

/// The effect of a [`HarmfulAction`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    /// The node's data is erased, which counts as a lost disk.
    Wipes,
    /// The node takes the place of a failed one without that node's data, which counts as a lost disk.
    Replaces,
    /// The node hands over its data and leaves, which counts as a permanent crash for liveness only.
    Removes,
}
