//! The past events that a node remembers for the scene.

use netsplit_parts::client::{Request, is_manual};
use netsplit_parts::followed_key::{RequestId, RequestKind, RequestLog, RequestStatus};
use netsplit_sim::history::Function;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::cells::Cell;
use crate::ring::ring_position;
use crate::server::{RequestState, Server};

/// The id of a request that is rejected before it gets one.
const REJECTED_ID: u64 = 0;

/// A client's operation that had to wait for a silent replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HeldUp {
    pub client: NodeId,
    pub number: u64,
    pub replica: NodeId,
}

/// A write that lost to a stored cell with a higher timestamp.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShadowedWrite {
    pub key: u64,
    pub discarded: Cell,
    pub kept: Cell,
}

/// The latest event of each kind.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recent {
    pub discarded: Option<ShadowedWrite>,
    /// The tombstones that compaction purged, by key.
    pub purged: Map<u64, Cell>,
    /// The true time at which a transaction came close to failing because of a higher ballot, and its key.
    pub contended: Option<(Nanos, u64)>,
    /// The key of a request that was refused for lack of replicas, and the clock's reading at the time.
    pub refused: Option<(u64, Nanos)>,
    pub held_up: Option<HeldUp>,
}

impl Server {
    /// Remembers the start of a request, if the scene may follow its row.
    pub(crate) fn track_request(
        &mut self,
        id: u64,
        request: &Request,
        state: &RequestState,
        ctx: &Ctx<'_, Self>,
    ) {
        let kind = match state {
            RequestState::Write(write) => RequestKind::Write(write.required),
            RequestState::Read(read) => RequestKind::Read(read.required),
            RequestState::Paxos => RequestKind::Other,
        };
        if !self.begin_tracking(id, request, kind, ctx) {
            return;
        }
        let key = request.operation.key;
        let contacted: Vec<NodeId> = match state {
            RequestState::Write(write) => write.silent.clone(),
            RequestState::Read(read) => read.candidates[..read.required].to_vec(),
            RequestState::Paxos => {
                self.ring.current.replicas(ring_position(key)).filter(|node| self.is_up(*node)).collect()
            }
        };
        contacted.into_iter().for_each(|node| self.requests.contact(RequestId { key, id }, node));
    }

    /// Remembers a request that is rejected because fewer than `needed` replicas are up.
    pub(crate) fn track_rejection(&mut self, request: &Request, needed: usize, ctx: &Ctx<'_, Self>) {
        let (key, is_read) = (request.operation.key, request.operation.function == Function::Read);
        self.recent.refused = Some((key, ctx.clock()));
        let kind = if is_read { RequestKind::Read(needed) } else { RequestKind::Write(needed) };
        self.begin_tracking(REJECTED_ID, request, kind, ctx);
        self.requests.finish(RequestId { key, id: REJECTED_ID }, RequestStatus::Rejected);
    }

    fn begin_tracking(&mut self, id: u64, request: &Request, kind: RequestKind, ctx: &Ctx<'_, Self>) -> bool {
        let operation = request.operation;
        let is_tracked = RequestLog::covers(operation.key) || is_manual(operation.number);
        if is_tracked {
            self.requests.begin(
                RequestId { key: operation.key, id },
                request.client,
                self.me,
                kind,
                ctx.time_for_scene(),
            );
        }
        is_tracked
    }
}
