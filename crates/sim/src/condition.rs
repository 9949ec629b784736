//! The assumptions behind a system's promises, and the faults that invalidate each assumption.
//!
//! Each entry of the table below is `Variant(id, ids of the faults that can invalidate it)`. The variants
//! keep their released names for compatibility. `QuickBesideX` means that message delays are small compared
//! with X.
//!
//! A fault invalidates an assumption only if it also touches a node that the assumption is about. Each system
//! declares those nodes in its `netsplit_parts::fault_model::FaultModel`.

/// Lists the faults that make a node unresponsive or slow, followed by any extra ids.
macro_rules! node_faults {
    ($($extra:literal),* $(,)?) => {
        &["crash", "restart", "pause", "slow", "disk_lost", "disk_stalled", "disk_full", "unsynced_lost", $($extra),*]
    };
}

/// Lists the node faults and the faults that drop or delay messages, followed by any extra ids.
macro_rules! node_and_link_faults {
    ($($extra:literal),* $(,)?) => {
        node_faults!(
            "partition", "one_way", "cut", "flap", "loss", "latency", "bandwidth", "reorder", "drop_message",
            "delay_message", $($extra),*
        )
    };
}

macro_rules! conditions {
    ($($(#[$doc:meta])* $name:ident($id:literal, $kinds:expr),)*) => {
        /// An assumption under which a [`Promise`](crate::declare::Promise) holds.
        ///
        /// [`Condition::broken_by`] lists the faults that can invalidate it. Its description in the locale
        /// files has the id `condition-`, followed by [`Condition::id`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Condition {
            $($(#[$doc])* $name,)*
        }

        impl Condition {
            /// Every condition.
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// Returns the id that the locale files use.
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)* }
            }

            /// Returns the ids of the [faults](crate::fault::FAULTS) that can invalidate this condition. The
            /// list is empty if only the workload, a setting or an operator can do so.
            pub const fn broken_by(self) -> &'static [&'static str] {
                match self { $(Self::$name => $kinds,)* }
            }
        }
    };
}

conditions! {
    /// No disk is lost. A crash may still lose unsynced writes.
    NoDiskLost("no-disk-lost", &["disk_lost"]),
    /// Fewer disks are lost than an acknowledged write has copies.
    FewDisksLost("few-disks-lost", &["disk_lost"]),
    /// No node crashes or loses its disk between a write and the next sync.
    SyncedInTime("synced-in-time", &["crash", "unsynced_lost", "disk_lost"]),
    /// No machine loses power or its disk, so the page cache survives. Killing a process does not break this.
    NoPowerLoss("no-power-loss", &["crash", "unsynced_lost", "disk_lost"]),
    /// No server restarts after going down.
    NoRestart("no-restart", &["crash", "restart", "unsynced_lost", "disk_lost", "disk_full"]),
    /// No operator promotes a server by hand.
    NoForcedPromotion("no-forced-promotion", &[]),
    /// Every backup stores every acknowledged write.
    BackupsAcknowledge("backups-acknowledge", &["disk_lost"]),
    /// No node crashes or reboots while keys move, or afterward, when its replica may not know of the move yet.
    ///
    /// `unsynced_lost` and `disk_lost` count as crashes, because both reboot the node.
    NoCrashInMove("no-crash-in-move", &["crash", "unsynced_lost", "disk_lost"]),
    /// Delays are bounded, including the time that a message waits in a busy node's queue.
    ///
    /// This is the synchronous system model (Stoller, "Leader Election in Distributed Systems with Crash
    /// Failures", abstract). Partitions, slow links, slow or paused nodes and traffic spikes all break it,
    /// because a reply can miss its timeout even though the sender is up.
    DelaysBounded(
        "delays-bounded",
        &[
            "partition", "cut", "one_way", "flap", "latency", "bandwidth", "reorder", "delay_message", "pause", "slow",
            "traffic_spike",
        ]
    ),
    /// No message is lost, whether to a partition or to packet loss.
    NoMessageLost("no-message-lost", &["partition", "cut", "one_way", "flap", "loss", "drop_message"]),
    /// Nodes fail only by crashing (Stoller, as for `DelaysBounded`).
    ///
    /// A node that is paused, has a lost, stalled or full disk, or has a drifting or jumping clock is faulty
    /// but may keep running. The crash failure model does not cover that.
    OnlyCrashes("only-crashes", &["pause", "disk_lost", "disk_stalled", "disk_full", "clock_drift", "clock_jump"]),
    /// All clocks run at the same rate.
    SameRate("same-rate", &["clock_drift", "clock_jump"]),
    /// No clock drifts by more than the configured bound.
    DriftBounded("drift-bounded", &["clock_drift"]),
    /// No clock jumps while two machines are comparing their clocks.
    NoJump("no-jump", &["clock_offset", "clock_jump"]),
    /// No clock is set to a different time.
    ClocksLeftAlone("clocks-left-alone", &["clock_offset", "clock_jump"]),
    /// Every clock's error is within the uncertainty that it reports.
    ClocksHonest("clocks-honest", &["clock_offset", "clock_jump", "clock_drift"]),
    /// No process is paused.
    NobodyPauses("nobody-pauses", &["pause"]),
    /// A majority of the servers is up and connected. Any node fault, or any fault that drops or delays
    /// messages, can break this.
    MajorityConnected("majority-connected", node_and_link_faults!()),
    /// A majority of the lock servers, and the store that they protect, are up and connected.
    LocksConnected("locks-connected", node_and_link_faults!()),
    /// Message delays are far below the election timeout.
    QuickBesideElection("quick-beside-election", node_and_link_faults!("traffic_spike", "hot_key")),
    /// Message delays are far below the timeout for detecting a failed leader.
    QuickBesideTimeout("quick-beside-timeout", node_and_link_faults!("traffic_spike", "hot_key")),
    /// Message delays are far below one tick, the unit in which the system measures its timeouts.
    QuickBesideTick("quick-beside-tick", node_and_link_faults!("traffic_spike", "hot_key")),
    /// Message delays are far below the session timeout. Recovery from a fault may have to wait for that
    /// timeout.
    QuickBesideSession("quick-beside-session", node_and_link_faults!()),
    /// The primary is up, or its failover timeout has passed. Extra traffic can break this, as can node and
    /// link faults.
    PrimaryUp("primary-up", node_and_link_faults!("traffic_spike", "hot_key")),
    /// No other node takes over from the leader.
    LeaderStays("leader-stays", node_and_link_faults!("traffic_spike", "hot_key")),
    /// The coordinator and at least one server of a replication chain are up, and all running nodes are
    /// connected.
    ChainConnected("chain-connected", node_and_link_faults!("traffic_spike", "hot_key")),
    /// The load is below the servers' capacity.
    ///
    /// A failed server's load moves to the others and can overload them (Google, "Site Reliability
    /// Engineering", chapter 22, "Server Overload"). `unsynced_lost` and `disk_lost` reboot a server, so they
    /// remove capacity as a crash does.
    LoadCarried("load-carried", &["traffic_spike", "hot_key", "slow", "crash", "unsynced_lost", "disk_lost", "pause"]),
    /// All backends are up and run at normal speed.
    BackendsWork("backends-work", node_and_link_faults!()),
    /// At least one load balancer accepts requests.
    BalancerUp("balancer-up", node_and_link_faults!()),
    /// The remaining backends can carry the whole load. The same faults break this as `LoadCarried`.
    OthersCarry("others-carry", &["traffic_spike", "hot_key", "slow", "crash", "unsynced_lost", "disk_lost", "pause"]),
    /// Failures are visible to the health checks.
    ChecksSee("checks-see", node_and_link_faults!()),
    /// Another backend can answer the request.
    AnotherAnswers("another-answers", node_and_link_faults!()),
    /// The request is idempotent, so it is safe to repeat.
    Repeatable("repeatable", &[]),
    /// The client has retries left.
    RetryLeft("retry-left", node_and_link_faults!("traffic_spike")),
    /// Any two nodes can reach each other, directly or through other nodes. The same faults break this as
    /// `MajorityConnected`.
    AllReachable("all-reachable", node_and_link_faults!()),
    /// The metadata server is not in the read-only mode that follows a restart or a full disk.
    OutOfSafeMode("out-of-safe-mode", &["crash", "restart", "unsynced_lost", "disk_lost", "disk_full"]),
    /// Clients eventually stop writing.
    WritesStop("writes-stop", &["traffic_spike"]),
    /// Enough nodes to form a quorum are up and connected. The same faults break this as `MajorityConnected`.
    EnoughReachable("enough-reachable", node_and_link_faults!()),
    /// The client can reach at least one running node.
    OneReachable("one-reachable", node_and_link_faults!()),
    /// The key's owner is up and reachable.
    OwnerReachable("owner-reachable", node_and_link_faults!()),
}

impl Condition {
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
    use super::Condition;
    use crate::fault::FAULTS;

    /// `unsynced_lost` and `disk_lost` reboot the node, and `reorder` and `delay_message` delay messages.
    #[test]
    fn a_fault_that_includes_another_breaks_the_same_conditions() {
        let inclusions = [
            ("unsynced_lost", "crash"),
            ("disk_lost", "unsynced_lost"),
            ("reorder", "latency"),
            ("delay_message", "latency"),
            ("drop_message", "loss"),
            ("flap", "cut"),
            ("partition", "cut"),
            ("cut", "one_way"),
        ];
        for condition in Condition::ALL {
            let breaks = |kind| condition.broken_by().contains(&kind);
            for (fault, included) in inclusions {
                assert!(breaks(fault) || !breaks(included), "{condition:?} ignores {fault}");
            }
        }
    }

    #[test]
    fn conditions_name_only_declared_faults() {
        for condition in Condition::ALL {
            for kind in condition.broken_by() {
                assert!(FAULTS.iter().any(|fault| fault.id == *kind), "{condition:?}: {kind}");
            }
        }
    }
}
