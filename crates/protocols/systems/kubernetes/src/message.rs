//! The messages between the cluster's components.

use std::sync::Arc;

use netsplit_parts::client::{Answer, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;
use netsplit_sim::NodeId;
use netsplit_sim::history::Operation;

use crate::etcd::EtcdMessage;
use crate::member::Context;
use crate::objects::{Change, DeletionCause, Key, Kind, Meta, Object, Scope};
use crate::worker::ProbeId;

/// A request to change an object.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Write {
    Create(Object),
    /// Replaces an object if its `resourceVersion` is current. Version 0 skips that check.
    Update(Object),
    /// Marks a pod for deletion. The pod remains until its kubelet has stopped it. With
    /// [`DeletionCause::Drain`] this is the eviction API, which respects disruption budgets.
    Terminate {
        key: Key,
        uid: u64,
        cause: DeletionCause,
    },
    /// Removes an object immediately. `is_forced` means that an operator chose not to wait for the kubelet.
    Remove {
        key: Key,
        uid: u64,
        is_forced: bool,
    },
    RenewLease,
}

impl Write {
    pub(crate) fn key(&self, sender: NodeId) -> Key {
        match self {
            Self::Create(object) | Self::Update(object) => object.meta().key,
            Self::Terminate { key, .. } | Self::Remove { key, .. } => *key,
            Self::RenewLease => Key::of_node(Kind::Lease, sender),
        }
    }

    pub(crate) fn terminate(pod: &Meta, cause: DeletionCause) -> Self {
        Self::Terminate { key: pod.key, uid: pod.uid, cause }
    }

    pub(crate) fn remove(meta: &Meta) -> Self {
        Self::Remove { key: meta.key, uid: meta.uid, is_forced: false }
    }

    pub(crate) fn force_remove(meta: &Meta) -> Self {
        Self::Remove { key: meta.key, uid: meta.uid, is_forced: true }
    }
}

/// The outcome of a [`Write`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Status {
    Ok,
    /// The object already exists, or has changed since the writer read it (HTTP 409).
    Conflict,
    NotFound,
    /// The eviction would violate a disruption budget (HTTP 429).
    BudgetExhausted,
}

/// One message of a watch. The first lists all objects. A later one without changes is a bookmark.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Update {
    pub watch: u64,
    pub sequence: u64,
    pub revision: u64,
    pub changes: Arc<[Change]>,
}

/// A user's request on its way to a pod.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct Call {
    pub id: u64,
    pub operation: Operation,
}

messages! {
    /// Every message other than the users' requests and replies.
    #[derive(Hash)]
    pub(crate) enum Message {
        /// A request for the pod with this UID. Without one, the worker's kube-proxy picks a pod.
        PodRequest { call: Call, pod: Option<u64> }: Client Circle "Pod request",
        PodResponse { call: u64, answer: Answer }: Client HollowCircle "Pod response",
        Request { request: u64, write: Write }: Data Square "API request",
        Heartbeat { request: u64 }: Append HollowSquare "Node heartbeat" (heartbeat),
        Response { request: u64, status: Status, revision: u64 }: Data TickSquare "API response",
        Watch { watch: u64, scope: Scope }: Gossip Diamond "List and watch",
        WatchEvents(Update): Gossip Pill "Object changes",
        /// The load balancer's check of a worker, and the worker's reply.
        HealthCheck: Gossip HollowSquare "Node health check",
        MetricsRequest: Gossip HollowCircle "CPU metrics request",
        /// Each running pod's UID and its CPU usage in millicores.
        Metrics(Vec<(u64, u32)>): Gossip Hexagon "CPU metrics",
        Query(ProbeId): VoteRequest Diamond "Probe query",
        QueryResult(ProbeId): Vote Triangle "Probe result",
        JobWrite { record: Key, pod: Arc<str>, token: u64 }: Data Circle "Database write",
        Txn(Request): Data Square "TxnRequest",
        /// etcd's reply. The API server learns the outcome from its watch instead.
        TxnResponse: Data TickSquare,
        Etcd(EtcdMessage): [EtcdMessage],
    } by hand
}

impl Message {
    pub(crate) fn request(request: u64, write: Write) -> Self {
        match write {
            Write::RenewLease => Self::Heartbeat { request },
            write => Self::Request { request, write },
        }
    }
}

impl netsplit_sim::node::Message for Message {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        netsplit_sim::digest::hashed(self)
    }
}

pub(crate) fn send(to: NodeId, message: Message, ctx: &mut Context<'_>) {
    ctx.send(to, Envelope::Server(message));
}
