//! The changed rules. A search that finds nothing proves nothing, so each safe change has a proof in its messages.

use serde_json::{Value, json};

use super::run::FaultKind::{self, Down, Isolated, RepliesLost};

/// The ranks of the servers, from the shortest election timeout to the longest. The first one leads at the start.
pub(super) const FIRST: usize = 0;
pub(super) const SECOND: usize = 1;
pub(super) const THIRD: usize = 2;

/// A change to one of Raft's rules.
pub(super) struct Change {
    /// The part of its messages' ids that follows the kind's prefix.
    pub id: &'static str,
    /// Returns the settings that make the real servers follow the changed rule.
    pub params: fn() -> Value,
    /// Whether the change harms liveness, which a student may take for a violation of safety.
    pub can_stall: bool,
}

/// A fault's kind, its server's rank, and its start and end, counted from the second in which the second write is sent.
pub(super) type RelativeFault = (FaultKind, usize, usize, usize);

/// An unsafe change, with faults that expose it.
pub(super) struct Attack {
    pub change: Change,
    pub faults: &'static [RelativeFault],
    /// Faults that prevent the violation if they are added. One of them is offered too.
    pub spoilers: &'static [RelativeFault],
    /// The server that the second write is sent to.
    pub write_to: usize,
}

/// The unsafe changes. The rules are from figure 2 and sections 5.4.1 and 8 of the paper.
pub(super) static ATTACKS: [Attack; 5] = [
    Attack {
        change: Change { id: "no-log-check", params: || json!({"broken": "no_log_check"}), can_stall: false },
        faults: &[(Down, SECOND, 0, 1), (Down, FIRST, 1, 2)],
        spoilers: &[(Down, THIRD, 0, 1), (Down, THIRD, 1, 2), (Down, SECOND, 1, 2)],
        write_to: FIRST,
    },
    Attack {
        change: Change {
            id: "volatile-vote",
            params: || json!({"broken": "vote_not_persisted"}),
            can_stall: false,
        },
        faults: &[(Down, SECOND, 0, 1), (Down, THIRD, 0, 1), (Isolated, FIRST, 1, 2)],
        spoilers: &[(Down, SECOND, 1, 2), (Down, THIRD, 1, 2)],
        write_to: FIRST,
    },
    Attack {
        change: Change {
            id: "volatile-log",
            params: || json!({"broken": "log_not_persisted"}),
            can_stall: false,
        },
        faults: &[(Down, SECOND, 0, 1), (Down, THIRD, 0, 1), (Isolated, FIRST, 1, 2)],
        spoilers: &[(Down, SECOND, 1, 2), (Down, THIRD, 1, 2)],
        write_to: FIRST,
    },
    Attack {
        change: Change { id: "local-reads", params: || json!({"reads": "leader_local"}), can_stall: false },
        faults: &[(Isolated, FIRST, 0, 2)],
        spoilers: &[(Down, THIRD, 0, 1), (Down, SECOND, 0, 1), (Down, FIRST, 1, 2)],
        write_to: SECOND,
    },
    Attack {
        change: Change { id: "no-sessions", params: || json!({"broken": "no_sessions"}), can_stall: false },
        faults: &[(RepliesLost, FIRST, 0, 1)],
        spoilers: &[(Down, FIRST, 0, 1), (Isolated, FIRST, 0, 1)],
        write_to: FIRST,
    },
];

/// The safe changes. Unless noted, the sections are those of Ongaro's dissertation, "Consensus: Bridging Theory and Practice".
pub(super) static SAFE_CHANGES: [Change; 7] = [
    // Section 5.6 of the paper: safety must not depend on timing.
    Change { id: "slow-heartbeat", params: || json!({"heartbeat": "400ms"}), can_stall: true },
    // Section 4.2.3.
    Change { id: "sticky-leader", params: || json!({"refuse_votes": true}), can_stall: true },
    // Section 6.2.
    Change { id: "check-quorum", params: || json!({"check_quorum": true}), can_stall: true },
    // Section 6.4.
    Change { id: "read-index", params: || json!({"reads": "read_index"}), can_stall: false },
    // Section 9.6.
    Change { id: "pre-vote", params: || json!({"pre_vote": true}), can_stall: false },
    // Section 10.2.2 describes batching and pipelining.
    Change { id: "batching", params: || json!({"batch": "100ms"}), can_stall: true },
    Change { id: "one-entry", params: || json!({"max_entries": 1, "inflight": 1}), can_stall: true },
];
