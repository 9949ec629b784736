//! The in-memory state of a placement group's primary.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;

use super::message::Op;
use super::pg::{Entry, Info, PgCopy, Version};

/// The primary's peering state, named after Ceph's states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PeeringState {
    /// GetInfo: querying every OSD that may have accepted writes since the PG was last clean.
    GetInfo,
    /// Down: no OSD is up from some past interval that may have accepted writes.
    Down,
    /// WaitActingChange: waiting for the monitors to change the acting set.
    WaitActingChange,
    /// Incomplete: no OSD has a complete, authoritative copy.
    Incomplete,
    /// GetLog: fetching the authoritative log.
    GetLog,
    /// GetMissing: finding out which objects the replicas are missing.
    GetMissing,
    /// WaitUpThru: waiting for the monitors to record that this primary is alive in this interval.
    WaitUpThru,
    /// Activating: waiting for all replicas to persist the authoritative log.
    Activating,
    /// Peered: peering is complete, but there are fewer than `min_size` replicas.
    Peered,
    /// Active: serving clients.
    Active,
}

/// A write that is not yet on every replica's disk.
#[derive(Clone, Debug)]
pub(crate) struct PendingWrite {
    pub entry: Entry,
    /// The OSDs that have not yet confirmed it.
    pub awaited: Set<u32>,
    pub client: NodeId,
    pub op: Op,
}

/// A recovery or backfill in progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct Repair {
    /// Whether this is a backfill rather than a log-based recovery.
    pub is_backfill: bool,
    /// The OSDs that have yet to grant a reservation, asked from last to first.
    pub ungranted: Vec<u32>,
    /// Whether the primary has its own local reservation.
    pub has_local_slot: bool,
    /// Whether all reservations are granted and copying has begun.
    pub is_running: bool,
}

/// The primary's state for one interval.
#[derive(Clone, Debug)]
pub(crate) struct PrimaryState {
    pub step: PeeringState,
    /// The other OSDs' summaries of their copies.
    pub infos: Map<u32, Info>,
    /// The OSDs that have yet to reply in the current step.
    pub awaited: Set<u32>,
    /// The acting OSDs that it asked the monitors for.
    pub requested_temp: Option<Vec<u32>>,
    /// The other OSDs that receive each write.
    pub replicas: Vec<u32>,
    /// The backfill targets among them.
    pub backfill_targets: Vec<u32>,
    /// Each replica's missing objects, with the versions that it needs.
    pub peer_missing: Map<u32, Map<u64, Version>>,
    /// The object versions that each backfill target has.
    pub backfilled: Map<u32, Map<u64, Version>>,
    /// The backfill position. Objects with lower keys are copied or in flight.
    pub cursor: u64,
    /// The objects in flight, each with the OSDs that have yet to confirm it.
    pub in_flight: Map<u64, Set<u32>>,
    /// The recovery or backfill in progress.
    pub repair: Option<Repair>,
    pub writes: Vec<PendingWrite>,
    /// Blocked client requests, in arrival order.
    pub waiting_ops: Vec<(NodeId, Op)>,
    /// The local time at which the read lease expires (`readable_until`).
    pub lease: Nanos,
    /// The lease expiry that the primary last requested.
    pub requested_lease: Nanos,
    /// The lease expiry that each replica has acknowledged.
    pub acked_leases: Map<u32, Nanos>,
    /// The time until which a previous primary's lease may be valid.
    pub prior_lease_end: Nanos,
    /// Whether an OSD from a past interval is down but not known to be dead, so that it may still serve
    /// reads.
    pub has_unconfirmed_down: bool,
}

impl PrimaryState {
    /// Creates the state for the start of an interval.
    pub(crate) fn new(prior_lease_end: Nanos) -> Self {
        Self {
            step: PeeringState::GetInfo,
            infos: Map::new(),
            awaited: Set::new(),
            requested_temp: None,
            replicas: Vec::new(),
            backfill_targets: Vec::new(),
            peer_missing: Map::new(),
            backfilled: Map::new(),
            cursor: 0,
            in_flight: Map::new(),
            repair: None,
            writes: Vec::new(),
            waiting_ops: Vec::new(),
            lease: 0,
            requested_lease: 0,
            acked_leases: Map::new(),
            prior_lease_end,
            has_unconfirmed_down: false,
        }
    }

    /// Creates the state of an active, healthy PG that holds a lease.
    pub(crate) fn created(copy: &PgCopy, others: &[u32], log: u32, lease: Nanos) -> Self {
        let infos = others.iter().map(|osd| (*osd, copy.info(log, 0))).collect();
        Self {
            step: PeeringState::Active,
            infos,
            replicas: others.to_vec(),
            lease,
            requested_lease: lease,
            ..Self::new(0)
        }
    }

    /// Returns the unanswered requests in order, so that the next interval can retry them.
    pub(crate) fn unanswered(self) -> Vec<(NodeId, Op)> {
        let in_flight =
            self.writes.into_iter().map(|write| (write.client, Op { is_retry: true, ..write.op }));
        in_flight.chain(self.waiting_ops).collect()
    }

    /// Whether clients are served.
    pub(crate) fn is_active(&self) -> bool {
        self.step == PeeringState::Active
    }

    pub(crate) fn has_peered(&self) -> bool {
        matches!(self.step, PeeringState::Active | PeeringState::Peered)
    }

    /// Whether this object is missing on a replica or is being copied.
    pub(crate) fn is_degraded(&self, key: u64) -> bool {
        self.in_flight.contains_key(&key)
            || self.peer_missing.values().any(|missing| missing.contains_key(&key))
    }
}
