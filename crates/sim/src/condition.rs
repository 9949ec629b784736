//! The assumptions behind a system's promises, and the faults that invalidate each assumption.
//!
//! Each entry of the table below is `Variant(id, the faults that can invalidate it)`.
//!
//! A fault invalidates an assumption only if it also touches a node that the assumption is about. Each system
//! declares those nodes in its `netsplit_parts::fault_model::FaultModel`.

use crate::fault::FaultType::{self, *};

/// The types of fault that can invalidate a condition.
enum Threats {
    /// Exactly these.
    Only(&'static [FaultType]),
    /// Those that [delay replies](delays_replies), and also these.
    DelaysAnd(&'static [FaultType]),
    /// No type by itself. The system's watch decides from the state of the nodes.
    Watched,
}

use Threats::{DelaysAnd, Only, Watched};

/// Returns whether a fault makes a node unresponsive or slow, or drops or delays messages.
///
/// A new type of fault may also belong in some of the lists in the table below.
const fn delays_replies(fault: FaultType) -> bool {
    match fault {
        Crash | Restart | Pause | Slow | DiskLost | DiskStalled | DiskFull | UnsyncedLost => true,
        Partition | OneWay | Cut | Flap | Loss | DropMessage => true,
        Latency | Bandwidth | Reorder | DelayMessage => true,
        ClockOffset | ClockDrift | ClockJump | Duplicate | DuplicateMessage | TrafficSpike | HotKey => false,
        // A system's fault model says how many Byzantine servers all of its promises tolerate.
        Byzantine => false,
    }
}

macro_rules! conditions {
    ($($(#[$doc:meta])* $name:ident($id:literal, $threats:expr),)*) => {
        /// An assumption under which a [`Promise`](crate::declare::Promise) holds.
        ///
        /// [`Condition::is_broken_by`] says which faults can invalidate it. Its description in the locale
        /// files has the id `condition-`, followed by [`Condition::id`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Condition {
            $($(#[$doc])* $name,)*
        }

        impl Condition {
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// Returns the id that the locale files use.
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)* }
            }

            const fn threats(self) -> Threats {
                match self { $(Self::$name => $threats,)* }
            }
        }
    };
}

conditions! {
    /// No disk is lost. A crash may still lose unsynced writes.
    NoDiskLost("no-disk-lost", Only(&[DiskLost])),
    /// Fewer disks are lost than an acknowledged write has copies.
    FewDisksLost("few-disks-lost", Only(&[DiskLost])),
    /// No node crashes or loses its disk between a write and the next sync.
    SyncedInTime("synced-in-time", Only(&[Crash, UnsyncedLost, DiskLost])),
    /// No machine loses power or its disk, so the page cache survives. Killing a process does not break this.
    NoPowerLoss("no-power-loss", Only(&[Crash, UnsyncedLost, DiskLost])),
    /// No server restarts after going down.
    NoRestart("no-restart", Only(&[Crash, Restart, UnsyncedLost, DiskLost, DiskFull])),
    /// No operator promotes a server by hand.
    NoForcedPromotion("no-forced-promotion", Only(&[])),
    /// Every backup stores every acknowledged write.
    BackupsAcknowledge("backups-acknowledge", Only(&[DiskLost])),
    /// No node crashes or reboots while keys move, or afterward, when its replica may not know of the move yet.
    ///
    /// `unsynced_lost` and `disk_lost` count as crashes, because both reboot the node.
    NoCrashInMove("no-crash-in-move", Only(&[Crash, UnsyncedLost, DiskLost])),
    /// Delays are bounded, including the time that a message waits in a busy node's queue.
    ///
    /// This is the synchronous system model (Stoller, "Leader Election in Distributed Systems with Crash
    /// Failures", abstract). Partitions, slow links, slow or paused nodes and traffic spikes all break it,
    /// because a reply can miss its timeout even though the sender is up.
    DelaysBounded(
        "delays-bounded",
        Only(&[Partition, Cut, OneWay, Flap, Latency, Bandwidth, Reorder, DelayMessage, Pause, Slow, TrafficSpike])
    ),
    /// No message is lost, whether to a partition or to packet loss.
    NoMessageLost("no-message-lost", Only(&[Partition, Cut, OneWay, Flap, Loss, DropMessage])),
    /// Nodes fail only by crashing (Stoller, as for `DelaysBounded`).
    ///
    /// A node that is paused, has a lost, stalled or full disk, or has a drifting or jumping clock is faulty
    /// but may keep running. The crash failure model does not cover that.
    OnlyCrashes("only-crashes", Only(&[Pause, DiskLost, DiskStalled, DiskFull, ClockDrift, ClockJump])),
    /// All clocks run at the same rate.
    SameRate("same-rate", Only(&[ClockDrift, ClockJump])),
    /// No clock drifts by more than the configured bound.
    DriftBounded("drift-bounded", Only(&[ClockDrift])),
    /// No clock jumps while two machines are comparing their clocks.
    NoJump("no-jump", Only(&[ClockOffset, ClockJump])),
    /// No clock is set to a different time.
    ClocksNotSet("clocks-left-alone", Only(&[ClockOffset, ClockJump])),
    /// Every clock's error is within the uncertainty that it reports.
    ClocksWithinUncertainty("clocks-honest", Only(&[ClockOffset, ClockJump, ClockDrift])),
    /// No process is paused.
    NoPauses("nobody-pauses", Only(&[Pause])),
    /// A majority of the servers is up and connected. Any node fault, or any fault that drops or delays
    /// messages, can break this.
    MajorityConnected("majority-connected", DelaysAnd(&[])),
    /// A majority of the lock servers, and the store that they protect, are up and connected.
    LocksConnected("locks-connected", DelaysAnd(&[])),
    /// Message delays are far below the election timeout.
    DelaysBelowElectionTimeout("quick-beside-election", DelaysAnd(&[TrafficSpike, HotKey])),
    /// Message delays are far below the timeout for detecting a failed leader.
    DelaysBelowFailureTimeout("quick-beside-timeout", DelaysAnd(&[TrafficSpike, HotKey])),
    /// Message delays are far below one tick, the unit in which the system measures its timeouts.
    DelaysBelowTick("quick-beside-tick", DelaysAnd(&[TrafficSpike, HotKey])),
    /// Message delays are far below the session timeout. Recovery from a fault may have to wait for that
    /// timeout.
    DelaysBelowSessionTimeout("quick-beside-session", DelaysAnd(&[])),
    /// The primary is up, or its failover timeout has passed. Extra traffic can break this, as can node and
    /// link faults.
    PrimaryUp("primary-up", DelaysAnd(&[TrafficSpike, HotKey])),
    /// No other node takes over from the leader.
    LeaderStays("leader-stays", DelaysAnd(&[TrafficSpike, HotKey])),
    /// The coordinator and at least one server of a replication chain are up, and all running nodes are
    /// connected.
    ChainConnected("chain-connected", DelaysAnd(&[TrafficSpike, HotKey])),
    /// The load is below the servers' capacity.
    ///
    /// A failed server's load moves to the others and can overload them (Google, "Site Reliability
    /// Engineering", chapter 22, "Server Overload"). `unsynced_lost` and `disk_lost` reboot a server, so they
    /// remove capacity as a crash does.
    LoadWithinCapacity("load-carried", Only(&[TrafficSpike, HotKey, Slow, Crash, UnsyncedLost, DiskLost, Pause])),
    /// All backends are up and run at normal speed.
    BackendsWork("backends-work", DelaysAnd(&[])),
    /// At least one load balancer accepts requests.
    BalancerUp("balancer-up", DelaysAnd(&[])),
    /// The remaining backends can carry the whole load. The same faults break this as `LoadWithinCapacity`.
    OthersHaveCapacity("others-carry", Only(&[TrafficSpike, HotKey, Slow, Crash, UnsyncedLost, DiskLost, Pause])),
    /// Failures are visible to the health checks.
    HealthChecksDetect("checks-see", DelaysAnd(&[])),
    /// Another backend can answer the request.
    AnotherBackendAnswers("another-answers", DelaysAnd(&[])),
    /// The request is idempotent, so it is safe to repeat.
    Repeatable("repeatable", Only(&[])),
    /// The client has retries left.
    RetryLeft("retry-left", DelaysAnd(&[TrafficSpike])),
    /// Any two nodes can reach each other, directly or through other nodes. The same faults break this as
    /// `MajorityConnected`.
    AllReachable("all-reachable", DelaysAnd(&[])),
    /// The metadata server is not in the read-only mode that follows a restart or a full disk.
    OutOfSafeMode("out-of-safe-mode", Only(&[Crash, Restart, UnsyncedLost, DiskLost, DiskFull])),
    /// Clients eventually stop writing.
    WritesStop("writes-stop", Only(&[TrafficSpike])),
    /// Enough nodes to form a quorum are up and connected. The same faults break this as `MajorityConnected`.
    EnoughReachable("enough-reachable", DelaysAnd(&[])),
    /// The client can reach at least one running node.
    OneReachable("one-reachable", DelaysAnd(&[])),
    /// The coordinator can reach a replica in its own datacenter.
    LocalReplicaReachable("local-replica-reachable", DelaysAnd(&[])),
    /// In every datacenter, a majority of the replicas is up and connected.
    MajorityInEachDatacenter("majority-in-each-datacenter", DelaysAnd(&[])),
    /// The key's owner is connected to as many replicas as it needs to accept writes.
    EnoughReplicas("enough-replicas", DelaysAnd(&[])),
    /// The key's owner is up and reachable.
    OwnerReachable("owner-reachable", DelaysAnd(&[])),
    /// Crashes leave each node of a ring a live successor, and enough nodes are skipped by no successor list.
    EnoughSuccessors("enough-successors", Watched),
    /// No transaction chooses a weaker isolation level than the database's.
    NoWeakerIsolation("no-weaker-isolation", Watched),
}

impl Condition {
    /// Returns whether a fault of this type can invalidate the condition. None can if only the workload, a setting or an
    /// operator does so.
    pub fn is_broken_by(self, fault: FaultType) -> bool {
        match self.threats() {
            Only(faults) => faults.contains(&fault),
            DelaysAnd(faults) => delays_replies(fault) || faults.contains(&fault),
            Watched => false,
        }
    }

    /// Returns whether the condition depends on the state of the nodes. It is invalid from the first violation that the
    /// system's watch [excuses](crate::watch::Violation::is_excused).
    pub const fn is_watched(self) -> bool {
        matches!(self.threats(), Watched)
    }

    /// Returns the ids of the operator actions that invalidate this condition.
    pub const fn broken_by_actions(self) -> &'static [&'static str] {
        match self {
            Self::NoForcedPromotion => &["promote"],
            Self::LeaderStays => &["promote", "demote"],
            _ => &[],
        }
    }

    /// Returns true if a `crash` fault invalidates this condition only when it cuts the power (`host`).
    pub const fn survives_process_kill(self) -> bool {
        matches!(self, Self::NoPowerLoss)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `unsynced_lost` and `disk_lost` reboot the node, and `reorder` and `delay_message` delay messages.
    #[test]
    fn a_fault_that_includes_another_breaks_the_same_conditions() {
        let inclusions = [
            (UnsyncedLost, Crash),
            (DiskLost, UnsyncedLost),
            (Reorder, Latency),
            (DelayMessage, Latency),
            (DropMessage, Loss),
            (Flap, Cut),
            (Partition, Cut),
            (Cut, OneWay),
        ];
        for condition in Condition::ALL {
            let breaks = |kind| condition.is_broken_by(kind);
            for (fault, included) in inclusions {
                assert!(breaks(fault) || !breaks(included), "{condition:?} ignores {fault:?}");
            }
        }
    }
}
