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

use super::cart::Errand;
use super::coordinate::Open;
use super::members::Moves;
use super::message::Dynamo;
use super::params::{Config, Storage};
use super::repair::Trees;
use super::ring::{Plan, Ring, place};
use super::scene::{Recent, RepairKind};
use super::store::{Change, Store};
use super::version::{Version, Versions, merged};
use super::view;
use super::watch::Watch;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// The delivery timeout for background messages (ns).
const BACKGROUND: Nanos = 5 * SECOND;

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next deadline of a coordinated or forwarded request.
    Late,
    /// The timeout of a client library's request, by operation and step.
    Silent(u64, u32),
    /// Probes the nodes that are marked as failed.
    Retry,
    /// The next membership gossip.
    Gossip,
    /// The next scan for hinted replicas and partitions to hand off.
    Scan,
    /// The next anti-entropy round.
    Tree,
    /// Flushes the write buffer.
    Flush,
}

/// An action that waits for pending writes.
#[derive(Clone, Debug)]
pub enum Then {
    /// Send a message.
    Say(NodeId, Dynamo),
    /// Count this node's own response to a get that it coordinates.
    Heard(u64, Versions),
    /// Send a put to the other replicas.
    Spread(u64),
    /// Do nothing.
    Rest,
}

/// The effects of the latest event, for the invariant checker.
#[derive(Clone, Debug, Default)]
pub struct Done {
    /// The keys whose versions changed, with their previous versions.
    pub changed: Vec<(u64, Versions)>,
    /// The key and version that it created as a coordinator.
    pub made: Option<(u64, Version)>,
    /// A version that reached W nodes, and whether the quorum was strict (home replicas only).
    pub stored: Option<(u64, Version, bool)>,
    /// The id and key of a get that it began.
    pub begun: Option<(u64, u64)>,
    /// A get that it answered: id, key, versions, and whether the quorum was strict.
    pub got: Option<(u64, u64, Versions, bool)>,
    /// The hinted replicas that it deleted: recipient, key and versions.
    pub handed: Vec<(u32, u64, Versions)>,
    /// The key and item of a client's request to remove an item.
    pub removes: Option<(u64, u64)>,
    /// Whether the node has just started.
    pub started: bool,
}

/// A storage node or a client library.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    /// This node's id.
    pub me: NodeId,
    /// The client's index, if this is a client library.
    pub guest: Option<u32>,
    /// The in-memory state, including writes that have not reached the disk.
    pub store: Store,
    pub(super) disk: Durable<Then, Change>,
    /// Writes that are only in the memory of the process so far (section 6.1).
    buffer: Vec<Change>,
    /// The ring according to its membership history.
    pub ring: Arc<Ring>,
    /// The nodes that it has marked as failed.
    pub suspects: Set<u32>,
    /// The requests that it coordinates or has forwarded.
    pub open: Map<u64, Open>,
    pub(super) steps: u64,
    pub(super) late: Deadlines,
    /// The client library's cart operations in progress.
    pub errands: Map<u64, Errand>,
    /// The state of partition transfers.
    pub(super) moves: Moves,
    pub(super) trees: Trees,
    /// The number of gossip rounds so far.
    pub(super) rounds: u64,
    /// The number of gets that found siblings. `repaired` counts read repairs, and `synced` anti-entropy
    /// repairs.
    pub(super) diverged: u64,
    pub(super) repaired: u64,
    pub(super) synced: u64,
    /// The number of requests coordinated since the last start.
    pub(super) served: u64,
    pub(super) done: Done,
    pub(super) recent: DisplayOnly<Recent>,
}

impl Server {
    /// Creates a node with an empty store, or a client library if `guest` is set.
    #[must_use]
    pub fn new(
        plan: Arc<Plan>,
        config: Arc<Config>,
        ring: Arc<Ring>,
        me: NodeId,
        guest: Option<u32>,
    ) -> Self {
        Self {
            plan,
            config,
            me,
            guest,
            store: Store::default(),
            disk: Durable::default(),
            buffer: Vec::new(),
            ring,
            suspects: Set::new(),
            open: Map::new(),
            steps: 0,
            late: Deadlines::default(),
            errands: Map::new(),
            moves: Moves::default(),
            trees: Trees::default(),
            rounds: 0,
            diverged: 0,
            repaired: 0,
            synced: 0,
            served: 0,
            done: Done::default(),
            recent: DisplayOnly::default(),
        }
    }

    /// Returns an operation id that is unique on this node, even across restarts.
    pub(super) fn number(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.steps += 1;
        u64::from(ctx.incarnation()) << 32 | self.steps
    }

    /// All local versions of an object, including hinted replicas.
    #[must_use]
    pub fn known(&self, key: u64) -> Versions {
        let hints = self.store.hints.iter().filter(|((_, hinted), _)| *hinted == key);
        let how = self.plan.config.versioning;
        hints.fold(self.store.versions(key), |all, (_, versions)| merged(&all, versions, how))
    }

    /// The partition of an object.
    pub(super) fn partition(&self, key: u64) -> u32 {
        self.ring.partition(place(key))
    }

    /// Applies a change in memory, and writes it to the disk or to the buffer.
    pub(super) fn change(&mut self, change: Change, ctx: &mut Ctx<'_, Self>) {
        self.store.apply(change.clone());
        match self.config.storage {
            _ if self.guest.is_some() => {}
            Storage::Durable => self.disk.write(change, ctx),
            Storage::Buffered | Storage::OneDurable => self.buffer.push(change),
        }
    }

    /// Merges versions into the store, or into a hinted replica. Returns whether anything changed.
    pub(super) fn keep(
        &mut self,
        hint: Option<u32>,
        key: u64,
        versions: &Versions,
        ctx: &mut Ctx<'_, Self>,
    ) -> bool {
        let how = self.plan.config.versioning;
        let Some(home) = hint.filter(|home| *home != self.me.0) else {
            let old = self.store.versions(key);
            let new = merged(&old, versions, how);
            self.recent.0.record_merge(key, [&old, versions], &new);
            if new == old {
                return false;
            }
            self.done.changed.push((key, old));
            self.change(Change::Object(key, new), ctx);
            return true;
        };
        let old = self.store.hints.get(&(home, key)).cloned().unwrap_or_default();
        let new = merged(&old, versions, how);
        let changed = new != old;
        if changed {
            self.change(Change::Hinted(home, key, new), ctx);
        }
        changed
    }

    /// Runs `then` once earlier writes are durable, or immediately with buffered storage. A version must stay
    /// hidden until then, because a crash could undo it and its pair would be reused.
    pub(super) fn confirm(&mut self, then: Then, durable: bool, ctx: &mut Ctx<'_, Self>) {
        let waits = durable || self.config.storage == Storage::Durable || self.disk.refused_writes() > 0;
        if waits {
            for change in std::mem::take(&mut self.buffer) {
                self.disk.write(change, ctx);
            }
        }
        let then = if waits { self.disk.when_durable(then, ctx) } else { Some(then) };
        if let Some(then) = then {
            self.go_on(then, ctx);
        }
    }

    fn go_on(&mut self, then: Then, ctx: &mut Ctx<'_, Self>) {
        match then {
            Then::Say(to, message) => self.say(to, message, ctx),
            Then::Heard(id, versions) => self.heard(self.me, id, versions, ctx),
            Then::Spread(id) => self.spread(id, ctx),
            Then::Rest => {}
        }
    }

    /// Sends a message that is dropped if it times out in transit. A message to this node is handled
    /// directly.
    pub(super) fn say(&mut self, to: NodeId, message: Dynamo, ctx: &mut Ctx<'_, Self>) {
        if to == self.me {
            return self.handle(to, message, ctx);
        }
        let patience = self.config.patience;
        let span = match message {
            Dynamo::Read(..) | Dynamo::Versions(..) | Dynamo::Write { .. } | Dynamo::Written(_) => patience,
            Dynamo::Retry | Dynamo::Alive => patience,
            Dynamo::Get(..) | Dynamo::Got(..) | Dynamo::Put(..) | Dynamo::Stored(..) => {
                patience.saturating_mul(3)
            }
            _ => BACKGROUND.max(patience),
        };
        ctx.send_within(to, Envelope::Server(message), span);
    }

    /// Whether a node is considered healthy.
    #[must_use]
    pub fn is_well(&self, node: u32) -> bool {
        !self.suspects.contains(&node)
    }

    /// Marks a node as failed.
    pub(super) fn suspect(&mut self, node: NodeId, ctx: &mut Ctx<'_, Self>) {
        if node == self.me || !self.suspects.add(node.0) {
            return;
        }
        if self.guest.is_none() {
            ctx.notable(|| Text::new("dynamo-suspects").with("node", node));
        } else {
            // The client's membership list may be stale.
            self.gossips(ctx);
        }
        if self.suspects.len() == 1 {
            ctx.set_timer(SECOND, Timer::Retry);
        }
    }

    /// Marks a node as healthy because a message from it has arrived.
    fn hears(&mut self, node: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.suspects.remove(&node.0).is_some() && self.guest.is_none() {
            ctx.notable(|| Text::new("dynamo-back").with("node", node));
        }
    }

    fn handle(&mut self, from: NodeId, message: Dynamo, ctx: &mut Ctx<'_, Self>) {
        match message {
            Dynamo::Connected(request) => self.errand(request, Some(from), ctx),
            Dynamo::Get(tag, key, sent_on) => {
                self.ask((from, tag), key, super::message::Ask::Get, sent_on, ctx);
            }
            Dynamo::Put(tag, key, put, sent_on) => self.ask((from, tag), key, put, sent_on, ctx),
            Dynamo::Got(tag, found) => self.got(tag, found, ctx),
            Dynamo::Stored(tag, fate) => self.stored(tag, fate, ctx),
            Dynamo::Read(id, key) => {
                let versions = self.known(key);
                self.confirm(Then::Say(from, Dynamo::Versions(id, versions)), false, ctx);
            }
            Dynamo::Versions(id, versions) => self.heard(from, id, versions, ctx),
            Dynamo::Write { id, key, versions, hint, durable } => {
                self.keep(hint, key, &versions, ctx);
                if let Some(home) = hint {
                    ctx.note(|| view::about("dynamo-stands-in", key).with("node", NodeId(home)));
                }
                self.confirm(Then::Say(from, Dynamo::Written(id)), durable, ctx);
            }
            Dynamo::Written(id) => self.written(from, id, ctx),
            Dynamo::Repair(key, versions) => {
                self.keep_repair((from, RepairKind::ReadRepair), key, &versions, ctx);
                self.confirm(Then::Rest, false, ctx);
            }
            Dynamo::Retry => self.say(from, Dynamo::Alive, ctx),
            Dynamo::Alive => self.hand_over(from.0, ctx),
            Dynamo::Handoff(key, versions) => {
                let digest = super::version::digest_of(&versions);
                self.keep_repair((from, RepairKind::Handoff), key, &versions, ctx);
                self.confirm(Then::Say(from, Dynamo::Taken(key, digest)), true, ctx);
            }
            Dynamo::Taken(key, digest) => self.taken(from, key, digest, ctx),
            Dynamo::Gossip(digest) => self.compare_history(from, digest, ctx),
            Dynamo::History(history, wants) => self.learn(from, &history, wants, ctx),
            Dynamo::Tree(level, nodes) => self.descend(from, level, &nodes, ctx),
            Dynamo::Leaves(parts, keys) => self.leaves(from, &parts, &keys, ctx),
            Dynamo::Sync(objects, wanted) => self.synchronize(from, &objects, &wanted, ctx),
            Dynamo::Offer(partition, keys) => self.offered(from, partition, &keys, ctx),
            Dynamo::Confirm(partition, of, keys) => self.confirmed(from, partition, of, &keys, ctx),
            Dynamo::Transfer(partition, of, objects) => {
                self.transferred(from, partition, of, &objects, ctx);
            }
            Dynamo::Received(partition, of) => self.moves.has(partition, from.0, of),
        }
    }

    fn wake(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.done = Done::default();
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
        self.done.started = true;
        if self.guest.is_some() {
            self.me = ctx.me();
            self.guest = Some(self.me.0 - self.plan.zones.len() as u32);
        }
        self.enter(ctx);
    }

    fn recall(&mut self, disk: &Store) -> bool {
        self.store = disk.clone();
        if !self.store.history.is_empty() {
            self.ring = Arc::new(Ring::of(&self.plan, &self.store.history));
        }
        self.guest.is_none()
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        if from != self.me {
            self.hears(from, ctx);
        }
        match message {
            Envelope::Client(ClientMessage::Request(request)) if self.guest.is_some() => {
                self.errand(request, None, ctx);
            }
            // A scripted request addressed to this node. The cart logic is in the client library, so pass it
            // back.
            Envelope::Client(ClientMessage::Request(request)) => {
                self.say(request.client, Dynamo::Connected(request), ctx);
            }
            Envelope::Client(_) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        match timer {
            Timer::Late => self.overdue(ctx),
            Timer::Silent(id, step) => self.unanswered(id, step, ctx),
            Timer::Retry => {
                let suspects: Vec<u32> = self.suspects.keys().copied().collect();
                for node in &suspects {
                    self.say(NodeId(*node), Dynamo::Retry, ctx);
                }
                if !suspects.is_empty() {
                    ctx.set_timer(SECOND, Timer::Retry);
                }
            }
            Timer::Gossip => {
                self.gossips(ctx);
                ctx.set_timer(self.gossip_interval(), Timer::Gossip);
            }
            Timer::Scan => {
                self.scan(ctx);
                ctx.set_timer(SECOND, Timer::Scan);
            }
            Timer::Tree => {
                self.compare(ctx);
                ctx.set_timer(self.config.interval, Timer::Tree);
            }
            Timer::Flush => {
                self.confirm(Then::Rest, true, ctx);
                ctx.set_timer(SECOND, Timer::Flush);
            }
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        for then in self.disk.synced(ticket) {
            self.go_on(then, ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.wake(ctx);
        self.lost(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.wake(ctx);
        match action.id.as_str() {
            _ if action.node != Some(self.me) || self.guest.is_some() => false,
            "decommission" => self.issue(false, ctx),
            "join" => self.issue(true, ctx),
            _ => false,
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        if self.guest.is_some() { 0 } else { self.config.service }
    }

    fn digest(&self) -> u64 {
        let open = self.open.keys().chain(self.errands.keys()).copied();
        let suspects = self.suspects.keys().map(|node| u64::from(*node));
        let counts = [self.steps, self.rounds, self.diverged, self.repaired, self.synced];
        let digest = Digest::new().add(self.store.digest()).all(open).all(suspects).all(counts);
        digest.add(digest::of(&[self.served, self.moves.digest()])).end()
    }

    fn buffered_writes(&self) -> u64 {
        self.buffer.len() as u64
    }

    fn heap(&self) -> usize {
        let open = self.open.len() * (size_of::<(u64, Open)>() + 128);
        let buffer = self.buffer.len() * size_of::<Change>();
        self.store.heap() + buffer + open + self.errands.len() * size_of::<(u64, Errand)>() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, look, detail)
    }
}
