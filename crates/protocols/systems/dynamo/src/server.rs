//! A Dynamo node, which stores objects and hinted replicas, and coordinates requests.
//!
//! The client library is the same type without a store: it knows the ring, and marks silent nodes as failed.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus, Storage as _};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::cart::CartOperation;
use super::coordinate::PendingRequest;
use super::members::Transfers;
use super::message::Dynamo;
use super::params::{Config, Storage};
use super::repair::AntiEntropy;
use super::ring::{Plan, Ring, ring_position};
use super::scene::{Recent, RepairKind};
use super::store::{Store, StoreWrite};
use super::version::{Version, Versions, merged};
use super::view;
use super::watch::Watch;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::durable::Durable;
use netsplit_parts::followed_key::RequestLog;
use netsplit_parts::host::Envelope;

/// The delivery timeout for background messages.
const BACKGROUND_TIMEOUT: Nanos = 5 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next deadline of a coordinated or forwarded request.
    Deadline,
    /// The timeout of a client library's request, by operation and step.
    CartTimeout(u64, u32),
    /// Probes the nodes that are marked as failed.
    ProbeSuspects,
    Gossip,
    /// The next scan for hinted replicas and partitions to hand off.
    Scan,
    AntiEntropy,
    Flush,
}

/// An action that waits for pending writes.
#[derive(Clone, Debug)]
pub(crate) enum AfterSync {
    Send(NodeId, Dynamo),
    /// Count this node's own response to a get that it coordinates.
    CountOwnResponse(u64, Versions),
    /// Send a put to the other replicas.
    Replicate(u64),
    Nothing,
}

/// A put that reached W nodes.
#[derive(Clone, Debug)]
pub(crate) struct AckedPut {
    pub key: u64,
    pub version: Version,
    /// Whether the quorum had only home replicas.
    pub is_strict: bool,
}

/// A get that R nodes responded to.
#[derive(Clone, Debug)]
pub(crate) struct AnsweredGet {
    pub id: u64,
    pub key: u64,
    pub versions: Versions,
    /// Whether the quorum had only home replicas.
    pub is_strict: bool,
}

/// A hinted replica that was deleted after its handoff.
#[derive(Clone, Debug)]
pub(crate) struct DeletedHint {
    pub recipient: u32,
    pub key: u64,
    pub versions: Versions,
}

/// The effects of the latest event, for the invariant checker.
#[derive(Clone, Debug, Default)]
pub(crate) struct Effects {
    /// The keys whose versions changed, with their previous versions.
    pub changed: Vec<(u64, Versions)>,
    /// The key and version that it created as a coordinator.
    pub created_version: Option<(u64, Version)>,
    pub acked_put: Option<AckedPut>,
    /// The id and key of a get that it began.
    pub started_get: Option<(u64, u64)>,
    pub answered_get: Option<AnsweredGet>,
    pub deleted_hints: Vec<DeletedHint>,
    /// The key and item of a client's request to remove an item.
    pub removed_item: Option<(u64, u64)>,
    /// Whether the node has just started.
    pub started: bool,
}

/// A storage node or a client library.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    pub(crate) me: NodeId,
    /// The client's index, if this is a client library.
    pub(crate) client_index: Option<u32>,
    /// The in-memory state, including writes that have not reached the disk.
    pub store: Store,
    pub(super) disk: Durable<AfterSync, StoreWrite>,
    /// Writes that are only in the memory of the process so far (section 6.1).
    buffer: Vec<StoreWrite>,
    /// The ring according to its membership history.
    pub(crate) ring: Arc<Ring>,
    /// The nodes that it has marked as failed.
    pub(crate) suspects: Set<u32>,
    /// The requests that it coordinates or has forwarded.
    pub(crate) in_flight: Map<u64, PendingRequest>,
    pub(super) last_operation_number: u64,
    pub(super) deadlines: Deadlines,
    /// The client library's cart operations in progress.
    pub(crate) cart_operations: Map<u64, CartOperation>,
    pub(super) transfers: Transfers,
    pub(super) anti_entropy: AntiEntropy,
    pub(super) gossip_rounds: u64,
    pub(super) gets_with_siblings: u64,
    pub(super) read_repairs: u64,
    pub(super) anti_entropy_repairs: u64,
    /// The number of requests coordinated since the last start.
    pub(super) coordinated_requests: u64,
    pub(super) effects: Effects,
    pub(super) recent: DisplayOnly<Recent>,
    pub(super) requests: DisplayOnly<RequestLog>,
}

impl Server {
    /// Creates a node with an empty store, or a client library if `client_index` is set.
    pub(crate) fn new(
        plan: Arc<Plan>,
        config: Arc<Config>,
        ring: Arc<Ring>,
        me: NodeId,
        client_index: Option<u32>,
    ) -> Self {
        Self {
            plan,
            config,
            me,
            client_index,
            store: Store::default(),
            disk: Durable::default(),
            buffer: Vec::new(),
            ring,
            suspects: Set::new(),
            in_flight: Map::new(),
            last_operation_number: 0,
            deadlines: Deadlines::default(),
            cart_operations: Map::new(),
            transfers: Transfers::default(),
            anti_entropy: AntiEntropy::default(),
            gossip_rounds: 0,
            gets_with_siblings: 0,
            read_repairs: 0,
            anti_entropy_repairs: 0,
            coordinated_requests: 0,
            effects: Effects::default(),
            recent: DisplayOnly::default(),
            requests: DisplayOnly::default(),
        }
    }

    /// Whether this is a client library rather than a storage node.
    pub(crate) fn is_client(&self) -> bool {
        self.client_index.is_some()
    }

    /// Returns an operation id that is unique on this node, even across restarts.
    pub(super) fn next_operation_id(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.last_operation_number += 1;
        u64::from(ctx.incarnation()) << 32 | self.last_operation_number
    }

    /// All local versions of an object, including hinted replicas.
    pub(crate) fn local_versions(&self, key: u64) -> Versions {
        let hints = self.store.hints.iter().filter(|((_, hinted), _)| *hinted == key);
        let versioning = self.plan.config.versioning;
        hints.fold(self.store.versions(key), |all, (_, versions)| merged(&all, versions, versioning))
    }

    pub(super) fn partition(&self, key: u64) -> u32 {
        self.ring.partition(ring_position(key))
    }

    /// Applies a change in memory, and writes it to the disk or to the buffer.
    pub(super) fn write(&mut self, change: StoreWrite, ctx: &mut Ctx<'_, Self>) {
        self.store.apply(change.clone());
        match self.config.storage {
            _ if self.is_client() => {}
            Storage::Durable => self.disk.write(change, ctx),
            Storage::Buffered | Storage::OneDurable => self.buffer.push(change),
        }
    }

    /// Merges versions into the store, or into a hinted replica. Returns whether anything changed.
    pub(super) fn store_versions(
        &mut self,
        hint: Option<u32>,
        key: u64,
        versions: &Versions,
        ctx: &mut Ctx<'_, Self>,
    ) -> bool {
        let versioning = self.plan.config.versioning;
        let Some(home) = hint.filter(|home| *home != self.me.0) else {
            let old = self.store.versions(key);
            let new = merged(&old, versions, versioning);
            self.recent.record_merge(key, [&old, versions], &new);
            if new == old {
                return false;
            }
            self.effects.changed.push((key, old));
            self.write(StoreWrite::Object(key, new), ctx);
            return true;
        };
        let old = self.store.hints.get(&(home, key)).cloned().unwrap_or_default();
        let new = merged(&old, versions, versioning);
        let changed = new != old;
        if changed {
            self.write(StoreWrite::HintedReplica(home, key, new), ctx);
        }
        changed
    }

    /// Runs `action` once earlier writes are durable, or immediately with buffered storage. A version must stay
    /// hidden until then, because a crash could undo it and its (node, counter) pair would be reused.
    pub(super) fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        if self.config.storage == Storage::Durable || self.disk.refused_writes() > 0 {
            self.after_flush(action, ctx);
        } else {
            self.run_after_sync(action, ctx);
        }
    }

    /// Flushes the write buffer and runs `action` once everything is durable, even with buffered storage.
    pub(super) fn after_flush(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        for change in std::mem::take(&mut self.buffer) {
            self.disk.write(change, ctx);
        }
        if let Some(action) = self.disk.when_durable(action, ctx) {
            self.run_after_sync(action, ctx);
        }
    }

    fn run_after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        match action {
            AfterSync::Send(to, message) => self.send(to, message, ctx),
            AfterSync::CountOwnResponse(id, versions) => {
                self.handle_read_response(self.me, id, versions, ctx)
            }
            AfterSync::Replicate(id) => self.replicate(id, ctx),
            AfterSync::Nothing => {}
        }
    }

    /// Sends a message that is dropped if it times out in transit. A message to this node is handled
    /// directly.
    pub(super) fn send(&mut self, to: NodeId, message: Dynamo, ctx: &mut Ctx<'_, Self>) {
        if to == self.me {
            return self.handle(to, message, ctx);
        }
        let request_timeout = self.config.patience;
        let timeout = match message {
            Dynamo::ReadReplica(..)
            | Dynamo::ReadReplicaResponse(..)
            | Dynamo::WriteReplica { .. }
            | Dynamo::WriteReplicaAck(_) => request_timeout,
            Dynamo::Retry | Dynamo::Alive => request_timeout,
            Dynamo::Get(..) | Dynamo::GetResponse(..) | Dynamo::Put(..) | Dynamo::PutResponse(..) => {
                request_timeout.saturating_mul(3)
            }
            _ => BACKGROUND_TIMEOUT.max(request_timeout),
        };
        ctx.send_within(to, Envelope::Server(message), timeout);
    }

    pub(crate) fn is_healthy(&self, node: u32) -> bool {
        !self.suspects.contains(&node)
    }

    /// Marks a node as failed.
    pub(super) fn suspect(&mut self, node: NodeId, ctx: &mut Ctx<'_, Self>) {
        if node == self.me || !self.is_healthy(node.0) {
            return;
        }
        self.suspects.add(node.0);
        if !self.is_client() {
            ctx.notable(|| Text::new("dynamo-suspects").with("node", node));
        } else {
            // The client's membership list may be stale.
            self.gossip(ctx);
        }
        if self.suspects.len() == 1 {
            ctx.set_timer(SECOND, Timer::ProbeSuspects);
        }
    }

    /// Marks a node as healthy because a message from it has arrived.
    fn mark_healthy(&mut self, node: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.suspects.remove(&node.0).is_some() && !self.is_client() {
            ctx.notable(|| Text::new("dynamo-back").with("node", node));
        }
    }

    fn handle(&mut self, from: NodeId, message: Dynamo, ctx: &mut Ctx<'_, Self>) {
        match message {
            Dynamo::Connected(request) => self.start_cart_operation(request, Some(from), ctx),
            Dynamo::Get(tag, key, is_forwarded) => {
                self.coordinate((from, tag), key, super::message::ObjectRequest::Get, is_forwarded, ctx);
            }
            Dynamo::Put(tag, key, put, is_forwarded) => {
                self.coordinate((from, tag), key, put, is_forwarded, ctx)
            }
            Dynamo::GetResponse(tag, result) => self.handle_get_response(tag, result, ctx),
            Dynamo::PutResponse(tag, outcome) => self.handle_put_response(tag, outcome, ctx),
            Dynamo::ReadReplica(id, key) => {
                let versions = self.local_versions(key);
                self.after_sync(AfterSync::Send(from, Dynamo::ReadReplicaResponse(id, versions)), ctx);
            }
            Dynamo::ReadReplicaResponse(id, versions) => self.handle_read_response(from, id, versions, ctx),
            Dynamo::WriteReplica { id, key, versions, hint, durable } => {
                self.store_versions(hint, key, &versions, ctx);
                if let Some(home) = hint {
                    ctx.note(|| view::cart_text("dynamo-stands-in", key).with("node", NodeId(home)));
                }
                let ack = AfterSync::Send(from, Dynamo::WriteReplicaAck(id));
                if durable { self.after_flush(ack, ctx) } else { self.after_sync(ack, ctx) }
            }
            Dynamo::WriteReplicaAck(id) => self.handle_write_ack(from, id, ctx),
            Dynamo::ReadRepair(key, versions) => {
                self.store_repair((from, RepairKind::ReadRepair), key, &versions, ctx);
                self.after_sync(AfterSync::Nothing, ctx);
            }
            Dynamo::Retry => self.send(from, Dynamo::Alive, ctx),
            Dynamo::Alive => self.send_hints(from.0, ctx),
            Dynamo::Handoff(key, versions) => {
                let digest = super::version::digest_of(&versions);
                self.store_repair((from, RepairKind::Handoff), key, &versions, ctx);
                self.after_flush(AfterSync::Send(from, Dynamo::HandoffAck(key, digest)), ctx);
            }
            Dynamo::HandoffAck(key, digest) => self.handle_handoff_ack(from, key, digest, ctx),
            Dynamo::Gossip(digest) => self.compare_history(from, digest, ctx),
            Dynamo::MembershipHistory(history, wants_reply) => {
                self.merge_history(from, &history, wants_reply, ctx)
            }
            Dynamo::MerkleTree(level, nodes) => self.compare_tree_level(from, level, &nodes, ctx),
            Dynamo::MerkleLeaves(leaves, keys) => self.compare_leaves(from, &leaves, &keys, ctx),
            Dynamo::Sync(objects, wanted) => self.synchronize(from, &objects, &wanted, ctx),
            Dynamo::OfferPartition(partition, keys) => self.handle_offer(from, partition, &keys, ctx),
            Dynamo::ConfirmTransfer(partition, offer_digest, keys) => {
                self.handle_transfer_request(from, partition, offer_digest, &keys, ctx)
            }
            Dynamo::Transfer(partition, offer_digest, objects) => {
                self.handle_transfer(from, partition, offer_digest, &objects, ctx);
            }
            Dynamo::TransferAck(partition, offer_digest) => {
                self.transfers.record_confirmed(partition, from.0, offer_digest)
            }
        }
    }

    fn begin_event(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.effects = Effects::default();
        self.disk.retry(ctx);
    }
}

impl Node for Server {
    type Message = Envelope<Dynamo>;
    type Timer = Timer;
    type Disk = Store;
    type Watch = Watch;

    fn start(&mut self, disk: &Store, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.effects.started = true;
        if self.is_client() {
            self.me = ctx.me();
            self.client_index = Some(self.me.0 - self.plan.zones.len() as u32);
        }
        self.start_background_tasks(ctx);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        *self.requests = crashed.requests.into_inner().after_crash();
    }

    fn recall(&mut self, disk: &Store) -> bool {
        self.store = disk.clone();
        if !self.store.history.is_empty() {
            self.ring = Arc::new(Ring::of(&self.plan, &self.store.history));
        }
        !self.is_client()
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        if from != self.me {
            self.mark_healthy(from, ctx);
        }
        match message {
            Envelope::Client(ClientMessage::Request(request)) if self.is_client() => {
                self.start_cart_operation(request, None, ctx);
            }
            // A scripted request addressed to this node. The cart logic is in the client library, so pass it
            // back.
            Envelope::Client(ClientMessage::Request(request)) => {
                self.send(request.client, Dynamo::Connected(request), ctx);
            }
            Envelope::Client(_) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        match timer {
            Timer::Deadline => self.handle_deadlines(ctx),
            Timer::CartTimeout(id, step) => self.on_cart_timeout(id, step, ctx),
            Timer::ProbeSuspects => {
                let suspects: Vec<u32> = self.suspects.keys().copied().collect();
                for node in &suspects {
                    self.send(NodeId(*node), Dynamo::Retry, ctx);
                }
                if !suspects.is_empty() {
                    ctx.set_timer(SECOND, Timer::ProbeSuspects);
                }
            }
            Timer::Gossip => {
                self.gossip(ctx);
                ctx.set_timer(self.gossip_interval(), Timer::Gossip);
            }
            Timer::Scan => {
                self.scan(ctx);
                ctx.set_timer(SECOND, Timer::Scan);
            }
            Timer::AntiEntropy => {
                self.start_anti_entropy(ctx);
                ctx.set_timer(self.config.interval, Timer::AntiEntropy);
            }
            Timer::Flush => {
                self.after_flush(AfterSync::Nothing, ctx);
                ctx.set_timer(SECOND, Timer::Flush);
            }
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        for action in self.disk.synced(ticket) {
            self.run_after_sync(action, ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.begin_event(ctx);
        self.on_connection_lost(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.begin_event(ctx);
        match action.id.as_str() {
            _ if action.node != Some(self.me) || self.is_client() => false,
            "decommission" => self.issue_membership_change(false, ctx),
            "join" => self.issue_membership_change(true, ctx),
            _ => false,
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        if self.is_client() { 0 } else { self.config.service }
    }

    fn digest(&self) -> u64 {
        let open = self.in_flight.keys().chain(self.cart_operations.keys()).copied();
        let suspects = self.suspects.keys().map(|node| u64::from(*node));
        let counts = [
            self.last_operation_number,
            self.gossip_rounds,
            self.gets_with_siblings,
            self.read_repairs,
            self.anti_entropy_repairs,
        ];
        let digest = Digest::new().add(self.store.digest()).all(open).all(suspects).all(counts);
        digest.add(digest::of(&[self.coordinated_requests, self.transfers.digest()])).end()
    }

    fn buffered_writes(&self) -> u64 {
        self.buffer.len() as u64
    }

    fn heap_bytes(&self) -> usize {
        let open = self.in_flight.len() * (size_of::<(u64, PendingRequest)>() + 128);
        let buffer = self.buffer.len() * size_of::<StoreWrite>();
        self.store.heap_bytes()
            + buffer
            + open
            + self.cart_operations.len() * size_of::<(u64, CartOperation)>()
            + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node_view(self, status, detail)
    }
}
