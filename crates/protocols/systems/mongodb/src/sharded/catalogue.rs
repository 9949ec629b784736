//! A config server. Its replica set stores the routing table (`config.chunks`) and commits migrations, and
//! its primary runs the balancer.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::super::disk::Disk;
use super::super::oplog::OpTime;
use super::super::server::Server;
use super::calls::Calls;
use super::chart::{Chart, Chunk, END, Move, OWN, Place, Version};
use super::member::{put, serve};
use super::message::{Ask, Sharded, Told};
use super::{Member, Mistake, Plan, ShardKey, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The delay until the next balancer round after a migration (`balancerMigrationsThrottlingMs`).
const SOON: Nanos = SECOND;

/// The document that holds the id of the latest move. Shards tell moves apart by id, so a new primary must not reuse one.
const LAST_MOVE: u64 = OWN | 1 << 50;

/// A member of the config servers' replica set.
#[derive(Clone, Debug)]
pub struct Catalogue {
    pub(super) plan: Arc<Plan>,
    /// The member of the replica set.
    pub server: Server,
    calls: Calls,
    /// Responses that wait until their optime is majority-committed.
    waiting: Vec<(OpTime, NodeId, u64, Told)>,
    leads: bool,
    /// The number of documents that each shard has reported in this round.
    sizes: Vec<Option<u64>>,
    /// Running migrations: the id, the donor, the recipient and the range's lower bound.
    moving: Vec<(u8, u8, u8, Place)>,
    /// Moves that start once a majority has their id: the donor, and the command.
    starting: Vec<(OpTime, u8, Ask)>,
    /// The number of migrations that this member has committed.
    pub moved: u64,
}

impl Catalogue {
    pub(super) fn new(plan: Arc<Plan>, server: Server) -> Self {
        let (calls, sizes) = (Calls::new(&plan), vec![None; plan.shards()]);
        let (waiting, moving) = (Vec::new(), Vec::new());
        Self { plan, server, calls, waiting, leads: false, sizes, moving, starting: Vec::new(), moved: 0 }
    }

    /// This member's copy of the routing table.
    #[must_use]
    pub fn chart(&self) -> Chart {
        Chart::read(&self.server.newest)
    }

    fn write(&mut self, chunks: &[Chunk], ctx: &mut Ctx<'_, Member>) {
        let documents: Vec<(u64, Option<u64>)> =
            chunks.iter().map(Chunk::document).map(|(key, value)| (key, Some(value))).collect();
        put(&mut self.server, &documents, ctx);
    }

    /// Responds with the routing table once it is majority-committed.
    fn tell(&mut self, to: NodeId, number: u64) {
        let told = Told::Chart(Arc::new(self.chart()));
        self.waiting.push((self.server.oplog.last(), to, number, told));
    }

    /// Creates the initial ranges: one on the first shard, or one per shard with a hashed shard key.
    fn begin(&mut self, ctx: &mut Ctx<'_, Member>) {
        let parts =
            if self.plan.config.shard_key == ShardKey::Hashed { self.plan.shards() as u32 } else { 1 };
        let version = |minor| Version { major: 1, minor };
        let chunk =
            |at: u32| Chunk { from: END / parts * at, shard: at as u8, version: version(at), jumbo: false };
        let chunks: Vec<Chunk> = (0..parts).map(chunk).collect();
        self.write(&chunks, ctx);
    }

    /// `_configsvrCommitChunkMigration`: moves the range if its version is still the one that the donor saw.
    /// The remainder is split off, and one of the donor's ranges gets a new version so that stale routers are
    /// detected.
    fn commit(&mut self, it: &Move, version: Version, ctx: &mut Ctx<'_, Member>) {
        let chart = self.chart();
        let Some((chunk, end)) = chart.at(it.from) else { return };
        let blind = self.plan.config.broken == Mistake::TwoMoves;
        let same = chunk.from == it.from && chunk.shard == it.donor && chunk.version == version;
        if chunk.shard == it.recipient || !same && !blind {
            return;
        }
        let major = chart.version().major + 1;
        let mut chunks = Vec::new();
        let rest = if self.plan.config.broken == Mistake::Boundary { it.to + 1 } else { it.to };
        let kept = Version { major, minor: 1 };
        if it.to < end {
            chunks.push(Chunk { from: rest, version: kept, ..*chunk });
        } else if let Some(other) =
            chart.0.iter().find(|other| other.shard == it.donor && other.from != it.from)
        {
            chunks.push(Chunk { version: kept, ..*other });
        }
        let version = Version { major, minor: 0 };
        chunks.push(Chunk { from: it.from, shard: it.recipient, version, jumbo: false });
        self.write(&chunks, ctx);
        self.moved += 1;
    }

    /// Bumps the version of a range that has not moved, so that any commit still in flight is rejected.
    fn ensure(&mut self, it: &Move, ctx: &mut Ctx<'_, Member>) {
        let chart = self.chart();
        if let Some((chunk, _)) = chart.at(it.from).filter(|(chunk, _)| chunk.shard == it.donor) {
            let version = Version { major: chart.version().major + 1, minor: 0 };
            self.write(&[Chunk { version, ..*chunk }], ctx);
        }
    }

    fn asked(&mut self, from: NodeId, number: u64, ask: &Ask, ctx: &mut Ctx<'_, Member>) {
        if !self.server.writable {
            let told = Told::NotPrimary(self.server.primary.filter(|primary| *primary != ctx.me()));
            return ctx.send(from, Envelope::Server(Sharded::Told(number, told)));
        }
        match ask {
            Ask::Commit(it, version) => self.commit(it, *version, ctx),
            Ask::Ensure(it) => self.ensure(it, ctx),
            _ => {}
        }
        self.tell(from, number);
    }

    /// Starts a balancer round by asking every shard for its data size.
    fn round(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.leads || !self.plan.config.balancer {
            return;
        }
        self.calls.keep(|ask| !matches!(ask, Ask::Sizes(_)));
        for shard in 0..self.plan.shards() as u8 {
            self.sizes[usize::from(shard)] = None;
            self.calls.ask(shard, Ask::Sizes(shard), ctx);
        }
    }

    /// Moves ranges from the fullest shards to the emptiest, if they differ by at least three times the range
    /// size.
    fn balance(&mut self, ctx: &mut Ctx<'_, Member>) {
        let chart = self.chart();
        let mut free: Vec<(u64, u8)> = Vec::new();
        for (shard, size) in (0u8..).zip(&self.sizes) {
            let Some(size) = size else { return };
            if !self.moving.iter().any(|(_, from, to, _)| *from == shard || *to == shard) {
                free.push((*size, shard));
            }
        }
        netsplit_sim::small::sort(&mut free);
        while let [(least, to), .., (most, from)] = free[..] {
            if most - least < 3 * self.plan.documents() {
                return;
            }
            let mut others: Vec<u8> = vec![to];
            if self.plan.config.broken == Mistake::TwoMoves {
                others.extend(free[1..free.len() - 1].first().map(|(_, other)| *other));
            }
            let chunk = chart.0.iter().find(|chunk| chunk.shard == from && !chunk.jumbo);
            for to in chunk.map_or_else(Vec::new, |_| others) {
                let place = chunk.map_or(0, |chunk| chunk.from);
                let id = self.server.newest.get(LAST_MOVE).unwrap_or(0) as u8 % 250 + 1;
                let time = put(&mut self.server, &[(LAST_MOVE, Some(u64::from(id)))], ctx);
                self.moving.push((id, from, to, place));
                ctx.note(|| {
                    Text::new("sharded-balances")
                        .with("from", u64::from(from) + 1)
                        .with("to", u64::from(to) + 1)
                });
                self.starting.push((time, from, Ask::MoveRange(id, place, to)));
            }
            free.pop();
            free.remove(0);
        }
    }

    fn told(&mut self, ask: &Ask, told: &Told, ctx: &mut Ctx<'_, Member>) {
        match (ask, told) {
            (Ask::Sizes(shard), Told::Size(size)) => {
                self.sizes[usize::from(*shard)] = Some(*size);
                self.balance(ctx);
            }
            (Ask::MoveRange(id, place, _), told) => {
                self.moving.retain(|(known, ..)| known != id);
                let chart = self.chart();
                if let (Told::TooBig, Some((chunk, _))) = (told, chart.at(*place)) {
                    ctx.notable(|| Text::new("sharded-jumbo").with("from", u64::from(*place)));
                    self.write(&[Chunk { jumbo: true, ..*chunk }], ctx);
                }
                if *told == Told::Done {
                    ctx.set_timer(SOON.min(self.plan.config.round), Timer::Soon);
                }
            }
            _ => {}
        }
    }

    fn settle(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.server.writable != self.leads {
            self.leads = self.server.writable;
            self.waiting.clear();
            self.moving.clear();
            self.starting.clear();
            self.calls.keep(|_| false);
            if self.leads {
                let hello = Sharded::Hello(self.plan.configs(), self.server.term);
                ctx.send_all(self.plan.others(self.plan.configs()), &Envelope::Server(hello));
                if self.chart().0.is_empty() {
                    self.begin(ctx);
                }
            }
        }
        let committed = self.server.committed;
        while let Some(at) = self.starting.iter().position(|(time, ..)| committed >= *time) {
            let (_, donor, ask) = self.starting.remove(at);
            self.calls.ask(donor, ask, ctx);
        }
        while let Some(at) = self.waiting.iter().position(|(time, ..)| committed >= *time) {
            let (_, to, number, told) = self.waiting.remove(at);
            ctx.send(to, Envelope::Server(Sharded::Told(number, told)));
        }
    }
}

impl Role<Member> for Catalogue {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::start(server, disk, ctx));
        ctx.set_timer(self.plan.config.round, Timer::Round);
        self.settle(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        netsplit_sim::Node::recall(&mut self.server, disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(message) => {
                let message = Envelope::Client(message);
                serve(&mut self.server, ctx, |server, ctx| {
                    netsplit_sim::Node::receive(server, from, message, ctx)
                });
            }
            Envelope::Server(Sharded::Member(message)) => {
                let message = Envelope::Server(message);
                serve(&mut self.server, ctx, |server, ctx| {
                    netsplit_sim::Node::receive(server, from, message, ctx)
                });
            }
            Envelope::Server(Sharded::Hello(set, term)) => self.calls.hello(from, set, term, ctx),
            Envelope::Server(Sharded::Ask(number, ask)) => self.asked(from, number, &ask, ctx),
            Envelope::Server(Sharded::Told(number, told)) => {
                if let Some(ask) = self.calls.told(from, number, &told, &self.plan, ctx) {
                    self.told(&ask, &told, ctx);
                }
            }
            Envelope::Server(Sharded::Routed(..) | Sharded::Stale(_)) => {}
        }
        self.settle(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Member(timer) => {
                serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::timer(server, timer, ctx))
            }
            Timer::Again(number) => self.calls.again(number, &self.plan, ctx),
            Timer::Round => {
                self.round(ctx);
                ctx.set_timer(self.plan.config.round, Timer::Round);
            }
            Timer::Soon => self.round(ctx),
            _ => {}
        }
        self.settle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::synced(server, ticket, ctx));
        self.settle(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::connection_lost(server, peer, ctx));
        self.calls.lost(peer, &self.plan, ctx);
        self.settle(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let done = serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::act(server, action, ctx));
        self.settle(ctx);
        done
    }

    fn demand(&self, _: NodeId, _: &Envelope<Sharded>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let moving = self.moving.iter().map(|(id, ..)| u64::from(*id));
        let inner = netsplit_sim::Node::digest(&self.server);
        Digest::new()
            .add(inner)
            .add(self.calls.digest())
            .all(moving)
            .add(self.waiting.len() as u64)
            .add(self.moved)
            .end()
    }

    fn heap(&self) -> usize {
        netsplit_sim::Node::heap(&self.server) + 64 * self.waiting.len() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::catalogue(self, look, detail)
    }
}
