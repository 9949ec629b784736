//! The past events that nodes and client libraries remember for the scene.

use std::sync::Arc;

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::coordinate::RequestState;
use crate::server::Server;
use crate::version::{Version, Versions, digest_of};
use netsplit_parts::client::{Answer, is_manual};
use netsplit_parts::followed_key::{RequestId, RequestKind, RequestLog, RequestStatus};
use netsplit_parts::names::is_name;

const MAX_EDITS: usize = 32;
/// The id of a request that is rejected before it gets one.
const REJECTED_ID: u64 = 0;

/// The latest events that concern carts with a name, which are the ones that stories and users work on.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recent {
    /// The last version that a node dropped although its successors lack one of its items, with its key.
    pub dropped: Option<(u64, Version)>,
    /// The last repair that changed a node's store.
    pub repair: Option<Repair>,
    /// A client's scripted additions and removals, oldest first.
    pub edits: Vec<Edit>,
    /// The clock's reading when a client's last read was answered.
    pub read_at: Nanos,
    /// The last cart that a client read and wrote back.
    pub rewrite: Option<Arc<Rewrite>>,
}

/// A client's get, and the put that followed it.
#[derive(Debug)]
pub(crate) struct Rewrite {
    pub operation: Operation,
    pub read: Versions,
    pub written: Vec<u64>,
}

/// The mechanism that brought a replica up to date.
#[derive(Clone, Copy, Debug)]
pub(crate) enum RepairKind {
    Handoff,
    ReadRepair,
    AntiEntropy,
}

impl RepairKind {
    pub(crate) fn name(self) -> String {
        match self {
            Self::Handoff => text!("scene-dynamo-handoff"),
            Self::ReadRepair => text!("scene-dynamo-read-repair"),
            Self::AntiEntropy => text!("scene-dynamo-anti-entropy"),
        }
    }
}

/// An update of a stale replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Repair {
    pub key: u64,
    pub kind: RepairKind,
    pub source: u32,
    /// The digest of the resulting versions.
    pub digest: u64,
    /// The time since the node started.
    pub elapsed: Nanos,
}

/// An acknowledged addition, or a removal that may have taken effect.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Edit {
    pub key: u64,
    pub item: u64,
    pub is_removal: bool,
    pub is_acknowledged: bool,
    /// The client's clock when it got the answer.
    pub time: Nanos,
}

impl Recent {
    /// Records a version that a merge of `inputs` into `kept` has dropped together with an item.
    pub(crate) fn record_merge(&mut self, key: u64, inputs: [&Versions; 2], kept: &Versions) {
        if !is_name(key) {
            return;
        }
        let is_kept = |item: &u64| kept.iter().any(|version| version.items.contains(item));
        let mut versions = inputs.into_iter().flat_map(|versions| versions.iter());
        if let Some(version) = versions.find(|version| !version.items.iter().all(is_kept)) {
            self.dropped = Some((key, version.clone()));
        }
    }

    /// Records that a client has read these versions and is about to write this cart.
    pub(crate) fn record_rewrite(&mut self, operation: Operation, read: &Versions, written: &[u64]) {
        if is_name(operation.key) {
            let (read, written) = (Arc::clone(read), written.to_vec());
            self.rewrite = Some(Arc::new(Rewrite { operation, read, written }));
        }
    }

    pub(crate) fn record_answer(&mut self, operation: Operation, answer: Answer, time: Nanos) {
        if !is_manual(operation.number) {
            return;
        }
        let is_acknowledged = matches!(answer, Answer::Ok(_));
        let is_removal = match operation.function {
            Function::Add if is_acknowledged => false,
            Function::Remove if !matches!(answer, Answer::Refused(_)) => true,
            Function::Poll => {
                self.read_at = time;
                return;
            }
            _ => return,
        };
        if self.edits.len() == MAX_EDITS {
            self.edits.remove(0);
        }
        self.edits.push(Edit {
            key: operation.key,
            item: operation.value,
            is_removal,
            is_acknowledged,
            time,
        });
    }
}

impl Server {
    /// Remembers the start of a request, if the scene may follow its cart.
    pub(crate) fn track_request(
        &mut self,
        request: RequestId,
        sender: NodeId,
        state: &RequestState,
        ctx: &Ctx<'_, Self>,
    ) {
        if !RequestLog::covers(request.key) {
            return;
        }
        let (kind, contacted) = match state {
            RequestState::Get { waiting, quorum, .. } => (RequestKind::Read(*quorum), waiting.clone()),
            RequestState::Put { waiting, quorum, .. } => {
                (RequestKind::Write(*quorum), waiting.iter().map(|holder| holder.node).collect())
            }
            RequestState::Forwarded { to, .. } => (RequestKind::Other, vec![*to]),
        };
        self.requests.begin(request, sender, self.me, kind, ctx.time_for_scene());
        contacted.into_iter().for_each(|node| self.requests.contact(request, node));
    }

    /// Remembers a request that is rejected because too few nodes are healthy.
    pub(crate) fn track_rejection(
        &mut self,
        key: u64,
        sender: NodeId,
        kind: RequestKind,
        ctx: &Ctx<'_, Self>,
    ) {
        if RequestLog::covers(key) {
            self.requests.begin(
                RequestId { key, id: REJECTED_ID },
                sender,
                self.me,
                kind,
                ctx.time_for_scene(),
            );
            self.requests.finish(RequestId { key, id: REJECTED_ID }, RequestStatus::Rejected);
        }
    }

    /// Merges versions from a repair into the store, like [`Server::store_versions`], and remembers their source.
    pub(crate) fn store_repair(
        &mut self,
        (source, kind): (NodeId, RepairKind),
        key: u64,
        versions: &Versions,
        ctx: &mut Ctx<'_, Self>,
    ) -> bool {
        let has_changed = self.store_versions(None, key, versions, ctx);
        if has_changed && is_name(key) {
            let digest = digest_of(&self.store.versions(key));
            self.recent.repair = Some(Repair { key, kind, source: source.0, digest, elapsed: ctx.elapsed() });
        }
        has_changed
    }
}
