//! A server, which serves its keys, forwards other requests, and drives handovers.

use std::sync::Arc;

use netsplit_parts::rate::Rate;
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::chart::{Chart, Rings, STOCK, Title};
use super::message::{Disk, Move, Write};
use super::{Config, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;

/// The phase of a new owner's transfer from one old owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Copying(u64),
    Asking,
}

/// The timer that repeats transfer requests and ownership broadcasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tick;

/// An action that waits for a disk sync.
#[derive(Clone, Debug)]
pub(super) enum Then {
    Reply(Request, Answer),
    Hand(NodeId),
    Own(u32, Vec<Title>),
    Leave,
}

/// A server on the ring.
#[derive(Clone, Debug)]
pub struct Shard {
    pub(super) config: Arc<Config>,
    pub(super) chart: Chart,
    pub(super) items: Map<u64, u64>,
    /// The number of keys that it still stores but no longer owns.
    pub(super) gone: usize,
    /// The keys that a new owner may have copied before their last write, or not at all.
    pub(super) dirty: Set<u64>,
    pub(super) copying: bool,
    /// The phase of each incoming transfer, by old owner.
    pub(super) phases: Map<u32, Phase>,
    /// Whether the `Tick` timer is running.
    pub(super) ticks: bool,
    pub(super) held: Vec<Request>,
    pub(super) ticket: u64,
    pub(super) waiting: Vec<(u64, Then)>,
    pub(super) requests: u64,
    /// The number of client requests that it forwarded.
    pub(super) forwarded: u64,
    pub(super) received: u64,
    /// The rate of requests for its own keys.
    pub(super) request_rate: DisplayOnly<Rate>,
}

impl Shard {
    /// Creates an initial member or the joiner.
    pub(super) fn new(rings: Arc<Rings>, me: u32, config: Config) -> Self {
        Self {
            config: Arc::new(config),
            chart: Chart::new(rings, me),
            items: Map::new(),
            gone: 0,
            dirty: Set::new(),
            copying: false,
            phases: Map::new(),
            ticks: false,
            held: Vec::new(),
            ticket: 0,
            waiting: Vec::new(),
            requests: 0,
            forwarded: 0,
            received: 0,
            request_rate: DisplayOnly::default(),
        }
    }

    /// Whether this server may serve the key.
    pub(super) fn authority(&self, key: u64) -> bool {
        self.chart.owns(self.chart.rings.arc(key))
    }

    /// Whether it has finished leaving, and owns no arcs.
    pub(super) fn left(&self) -> bool {
        self.chart.leaves() && !self.chart.arcs().any(|arc| self.chart.owns(arc))
    }

    pub(super) fn then(&mut self, then: Then, ctx: &mut Ctx<'_, Self>) {
        self.ticket += 1;
        self.waiting.push((self.ticket, then));
        ctx.sync(self.ticket);
    }

    /// The position in `waiting` of the latest write to a key.
    fn unsynced_write(&self, key: u64) -> Option<usize> {
        self.waiting.iter().rposition(|(_, then)| {
            matches!(then, Then::Reply(Request { operation, .. }, _)
                if operation.key == key && operation.function == Function::Write)
        })
    }

    pub(super) fn request(&mut self, request: Request, hops: u8, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let arc = self.chart.rings.arc(op.key);
        if !self.chart.owns(arc) {
            let (me, owner) = (self.chart.me, self.chart.owner(arc));
            let mine_soon = self.phases.contains_key(&owner) && self.chart.heir(arc) == Some(me);
            if mine_soon && hops > 0 {
                // The old owner has stopped and its last writes are in flight, so hold the request.
                self.held.push(request);
            } else if owner == me || hops > 4 {
                reply(&request, Answer::Refused(Cause::Unavailable), ctx);
            } else if hops == 0 && self.left() {
                // A server that has left redirects clients to the owner.
                reply(&request, Answer::Redirect(Some(NodeId(owner))), ctx);
            } else {
                self.forwarded += u64::from(hops == 0);
                ctx.send(NodeId(owner), Envelope::Server(Move::Forward(request, hops + 1)));
            }
            return;
        }
        self.requests += 1;
        self.request_rate.0.record(ctx.elapsed());
        match op.function {
            Function::Read | Function::Call => {
                let answer = Answer::Ok(self.items.get(&op.key).copied());
                // A power failure could still undo an unsynced write, so a read of it waits for the same sync.
                match self.unsynced_write(op.key) {
                    Some(at) => {
                        self.waiting.insert(at + 1, (self.waiting[at].0, Then::Reply(request, answer)))
                    }
                    None => reply(&request, answer, ctx),
                }
            }
            Function::Write => {
                if ctx.write(Write::Items([(op.key, op.value)].into())).is_err() {
                    return reply(&request, Answer::Refused(Cause::Error), ctx);
                }
                self.items.insert(op.key, op.value);
                if self.copying {
                    self.dirty.add(op.key);
                }
                self.then(Then::Reply(request, Answer::Ok(None)), ctx);
            }
            _ => reply(&request, Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    fn handle(&mut self, from: NodeId, message: Move, ctx: &mut Ctx<'_, Self>) {
        match message {
            Move::Forward(request, hops) => self.request(request, hops, ctx),
            Move::Pull(after) => {
                let batch = self.config.batch as usize;
                self.copying = true;
                self.chart.joined |= from.0 == self.chart.joiner();
                let mut items: Vec<(u64, u64)> = Vec::new();
                for (key, value) in self.items.range_from(&after) {
                    if self.chart.due(self.chart.rings.arc(*key), from.0) {
                        items.push((*key, *value));
                        if items.len() > batch {
                            break;
                        }
                    }
                }
                let last = items.len() <= batch;
                items.truncate(batch);
                ctx.send(from, Envelope::Server(Move::Copy(after, items.into(), last)));
            }
            Move::Copy(after, items, last) => self.copied(from, after, &items, last, ctx),
            Move::HandOver => self.hand_over(from, ctx),
            Move::Handed(items, titles) => {
                if self.phases.get(&from.0) == Some(&Phase::Asking) {
                    self.handed(from, &items, &titles, ctx);
                }
            }
            Move::Map(owners) => {
                self.chart.joined = true;
                self.chart.moved.extend(owners.iter().map(|owner| (*owner, ())));
            }
            Move::News(out, titles) => self.hear(from, &out, &titles, ctx),
        }
    }

    /// The share of old owners that have handed over, in thousandths.
    pub(super) fn progress(&self) -> u16 {
        let total = u64::from(self.chart.joiner()).max(1);
        (self.chart.moved.len() as u64 * 1000 / total) as u16
    }
}

fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Shard>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Node for Shard {
    type Message = Envelope<Move>;
    type Timer = Tick;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        let joiner = self.chart.joiner();
        if self.chart.me == joiner && !self.chart.leaves() {
            let owners = (0..joiner).filter(|owner| !self.chart.moved.contains(owner));
            self.phases = owners.map(|owner| (owner, Phase::Copying(0))).collect();
            ctx.notable(|| Text::new("ring-joins"));
            self.ticks = true;
            self.timer(Tick, ctx);
        } else if self.chart.leaves() {
            self.doubt();
            self.tick(ctx);
        } else if disk.seen {
            // The dirty set was lost in the restart, so any key may have changed since it was copied.
            self.copying = true;
            self.dirty.extend(disk.items.keys().map(|key| (*key, ())));
            if !self.chart.titles.is_empty() {
                self.tick(ctx);
            }
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        let chart = &mut self.chart;
        chart.moved = disk.taken.clone();
        chart.titles = disk.titles.clone();
        chart.joined |= disk.given;
        if disk.leaves {
            chart.out.add(chart.me);
        }
        let first = |key: &u64| chart.rings.first(chart.rings.arc(*key)) == chart.me;
        let own = (STOCK..STOCK + self.config.stock).filter(|key| chart.me != chart.joiner() && first(key));
        self.items = own.map(|key| (key, 0)).collect();
        self.items.extend(disk.items.iter().map(|(k, v)| (*k, *v)));
        if disk.given {
            self.give();
        }
        if disk.given || !disk.titles.is_empty() {
            self.count_orphans();
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Move>, ctx: &mut Ctx<'_, Self>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, 0, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, _: Tick, ctx: &mut Ctx<'_, Self>) {
        for (owner, phase) in self.phases.clone() {
            let message = match phase {
                Phase::Copying(after) => Move::Pull(after),
                Phase::Asking => Move::HandOver,
            };
            ctx.send(NodeId(owner), Envelope::Server(message));
        }
        let (me, joiner) = (self.chart.me, self.chart.joiner());
        if me == joiner && !self.chart.moved.is_empty() {
            let map: Arc<[u32]> = self.chart.moved.keys().copied().collect();
            let peers = (0..joiner).map(NodeId);
            ctx.send_all(peers, &Envelope::Server(Move::Map(map)));
        }
        let busy = !self.phases.is_empty() || self.chart.leaves() && !self.left();
        if !self.chart.out.is_empty() || !self.chart.titles.is_empty() {
            let out = self.chart.out.keys().copied().collect();
            let titles = self.chart.titles.values().copied().collect();
            let peers = (0..joiner + u32::from(self.chart.joined)).filter(|peer| *peer != me).map(NodeId);
            ctx.send_all(peers, &Envelope::Server(Move::News(out, titles)));
        }
        // Keep broadcasting slowly after the move, for nodes that were unreachable.
        let pause = if busy { self.config.pace } else { self.config.pace.saturating_mul(20) };
        ctx.set_timer(pause, Tick);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        let at = self.waiting.partition_point(|(number, _)| *number <= ticket);
        let done: Vec<Then> = self.waiting.drain(..at).map(|(_, then)| then).collect();
        for then in done {
            match then {
                Then::Reply(request, answer) => reply(&request, answer, ctx),
                // A later handover's titles are not on disk yet, so stay silent. The new owner will ask
                // again.
                Then::Hand(_) if !self.chart.titles.is_empty() && self.hands_over() => {}
                Then::Hand(to) => {
                    let titles = self.chart.titles.values().copied().collect();
                    let message = Move::Handed(self.unsent(to.0).into(), titles);
                    ctx.send(to, Envelope::Server(message));
                }
                Then::Own(owner, titles) => self.take(owner, &titles, ctx),
                Then::Leave => self.tick(ctx),
            }
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        action.id == "decommission" && action.node == Some(ctx.me()) && self.leave(ctx)
    }

    fn demand(&self, _: NodeId, _: &Envelope<Move>) -> Nanos {
        self.config.service
    }

    fn keeps(&self, key: u64) -> bool {
        self.authority(key)
    }

    fn digest(&self) -> u64 {
        let digest = Digest::new()
            .add(self.items.len() as u64)
            .add(self.requests)
            .add(self.received)
            .add(u64::from(self.chart.given))
            .all(self.chart.moved.keys().map(|n| u64::from(*n)))
            .all(self.items.iter().take_while(|(key, _)| **key < STOCK).flat_map(|(k, v)| [*k, *v]));
        let out = self.chart.out.keys().map(|node| u64::from(*node));
        out.chain(self.chart.titles.values().flat_map(Title::words)).fold(digest, Digest::add).end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::shard(self, look, detail)
    }
}
