//! A node: it has objects, stands in for others, and coordinates what clients ask. A client's own part is the same without a
//! store: it knows the ring, and takes nodes for failed that do not answer.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus, Storage as _};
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
use super::store::{Change, Store};
use super::version::{Version, Versions, merged};
use super::view;
use super::watch::Watch;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::deadlines::Deadlines;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// Connections for work in the background are closed after so long (ns).
const BACKGROUND: Nanos = 5 * SECOND;

/// What a node waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Somebody may have been silent for too long.
    Late,
    /// The node that this errand's step went to may have been.
    Silent(u64, u32),
    /// Nodes that were taken for failed are asked again.
    Retry,
    /// The next exchange of news about members.
    Gossip,
    /// A look for hinted replicas and partitions that others are to have.
    Scan,
    /// The next comparison of trees.
    Tree,
    /// The buffer goes to the disk.
    Flush,
}

/// What follows once something is written.
#[derive(Clone, Debug)]
pub enum Then {
    /// This is said.
    Say(NodeId, Dynamo),
    /// This node's own answer to a get that it coordinates counts.
    Heard(u64, Versions),
    /// A put goes to the other nodes.
    Spread(u64),
    /// Nothing.
    Rest,
}

/// What the latest event did, for observers.
#[derive(Clone, Debug, Default)]
pub struct Done {
    /// Objects of which this node's versions changed, with what it had before.
    pub changed: Vec<(u64, Versions)>,
    /// A version that it made as a coordinator.
    pub made: Option<(u64, Version)>,
    /// One that W nodes have; true if these are the first N of the list.
    pub stored: Option<(u64, Version, bool)>,
    /// A get that it began: its number and key.
    pub begun: Option<(u64, u64)>,
    /// One that it answered: its number, key and versions; true if the first N of the list answered it.
    pub got: Option<(u64, u64, Versions, bool)>,
    /// Hinted replicas that it deleted: who is to have them, and what.
    pub handed: Vec<(u32, u64, Versions)>,
    /// Somebody wants an item removed.
    pub removes: Option<(u64, u64)>,
    /// A life began.
    pub started: bool,
}

/// A node, or a client's part.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) plan: Arc<Plan>,
    pub(super) config: Arc<Config>,
    /// This node.
    pub me: NodeId,
    /// It is a client's part: which client's.
    pub guest: Option<u32>,
    /// What is on its disk, and will be.
    pub store: Store,
    pub(super) disk: Durable<Then, Change>,
    /// Writes that are only in the memory of the process so far (section 6.1).
    buffer: Vec<Change>,
    /// The ring, as far as it knows who joined and left.
    pub ring: Arc<Ring>,
    /// Those that did not answer.
    pub suspects: Set<u32>,
    /// What it coordinates, or has sent on.
    pub open: Map<u64, Open>,
    pub(super) steps: u64,
    pub(super) late: Deadlines,
    /// What a client's part does for its client.
    pub errands: Map<u64, Errand>,
    /// Partitions that move, and trees that were compared.
    pub(super) moves: Moves,
    pub(super) trees: Trees,
    /// Rounds of work in the background.
    pub(super) rounds: u64,
    /// Gets that found several versions, replicas that gets repaired, objects that trees did.
    pub(super) diverged: u64,
    pub(super) repaired: u64,
    pub(super) synced: u64,
    /// Requests that it coordinated in this life.
    pub(super) served: u64,
    pub(super) done: Done,
}

impl Server {
    /// As it is set up.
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
        }
    }

    /// A number for an operation, which no other of this node has.
    pub(super) fn number(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.steps += 1;
        u64::from(ctx.incarnation()) << 32 | self.steps
    }

    /// All that this node has of an object, for itself and for others.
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

    /// Takes versions of an object in, for itself or with a hint; whether there was something new.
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

    /// Goes on once all that was written counts: with a buffer at once. Nobody gets to see a version before that: a crash could take
    /// it back, and its pair would be given again.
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

    /// Sends a message, which is worth nothing once its receiver is given up. What goes to this node itself needs no network.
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

    /// Whether a node is not taken for failed.
    #[must_use]
    pub fn is_well(&self, node: u32) -> bool {
        !self.suspects.contains(&node)
    }

    /// A node did not answer.
    pub(super) fn suspect(&mut self, node: NodeId, ctx: &mut Ctx<'_, Self>) {
        if node == self.me || !self.suspects.add(node.0) {
            return;
        }
        if self.guest.is_none() {
            ctx.notable(|| Text::new("dynamo-suspects").with("node", node));
        } else {
            // Its list of members may be stale.
            self.gossips(ctx);
        }
        if self.suspects.len() == 1 {
            ctx.set_timer(SECOND, Timer::Retry);
        }
    }

    /// It has said something.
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
                self.keep(None, key, &versions, ctx);
                self.confirm(Then::Rest, false, ctx);
            }
            Dynamo::Retry => self.say(from, Dynamo::Alive, ctx),
            Dynamo::Alive => self.hand_over(from.0, ctx),
            Dynamo::Handoff(key, versions) => {
                let digest = super::version::digest_of(&versions);
                self.keep(None, key, &versions, ctx);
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
            // Somebody asks this node by hand. What is to be done with the object is for the client's own part to know.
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

    fn heap(&self) -> usize {
        let open = self.open.len() * (size_of::<(u64, Open)>() + 128);
        let buffer = self.buffer.len() * size_of::<Change>();
        self.store.heap() + buffer + open + self.errands.len() * size_of::<(u64, Errand)>() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, look, detail)
    }
}
