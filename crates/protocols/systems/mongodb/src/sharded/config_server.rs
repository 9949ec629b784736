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
use super::member::{with_member, write_documents};
use super::message::{Command, Response, Sharded};
use super::routing_table::{Chunk, FIRST_METADATA_KEY, KEY_SPACE_END, Move, RoutingTable, Version};
use super::{Member, Plan, PlantedBug, ShardKey, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// The delay until the next balancer round after a migration (`balancerMigrationsThrottlingMs`).
const MIGRATION_THROTTLE: Nanos = SECOND;

/// The document that holds the id of the latest move. Shards tell moves apart by id, so a new primary must not reuse one.
const LAST_MOVE_KEY: u64 = FIRST_METADATA_KEY | 1 << 50;

/// A response that waits until `optime` is majority-committed.
#[derive(Clone, Debug)]
struct PendingResponse {
    optime: OpTime,
    to: NodeId,
    call_number: u64,
    response: Response,
}

/// A migration that the balancer has ordered.
#[derive(Clone, Copy, Debug)]
struct RunningMove {
    id: u8,
    donor: u8,
    recipient: u8,
}

/// A `moveRange` command that is sent once a majority has the move's id, which was written at `optime`.
#[derive(Clone, Debug)]
struct PendingMove {
    optime: OpTime,
    donor: u8,
    command: Command,
}

/// A member of the config servers' replica set.
#[derive(Clone, Debug)]
pub struct ConfigServer {
    pub(super) plan: Arc<Plan>,
    /// The member of the replica set.
    pub(crate) server: Server,
    calls: Calls,
    pending_responses: Vec<PendingResponse>,
    was_writable: bool,
    /// The number of documents that each shard has reported in this round.
    shard_sizes: Vec<Option<u64>>,
    running_moves: Vec<RunningMove>,
    pending_moves: Vec<PendingMove>,
    /// The number of migrations that this member has committed.
    pub(crate) moved: u64,
}

impl ConfigServer {
    pub(super) fn new(plan: Arc<Plan>, server: Server) -> Self {
        let (calls, shard_sizes) = (Calls::new(&plan), vec![None; plan.shards()]);
        let (pending_responses, running_moves) = (Vec::new(), Vec::new());
        Self {
            plan,
            server,
            calls,
            pending_responses,
            was_writable: false,
            shard_sizes,
            running_moves,
            pending_moves: Vec::new(),
            moved: 0,
        }
    }

    pub fn routing_table(&self) -> RoutingTable {
        RoutingTable::read(&self.server.newest)
    }

    fn write(&mut self, chunks: &[Chunk], ctx: &mut Ctx<'_, Member>) {
        let documents: Vec<(u64, Option<u64>)> =
            chunks.iter().map(Chunk::document).map(|(key, value)| (key, Some(value))).collect();
        write_documents(&mut self.server, &documents, ctx);
    }

    /// Responds with the routing table once it is majority-committed.
    fn respond_with_table(&mut self, to: NodeId, number: u64) {
        let response = Response::RoutingTable(Arc::new(self.routing_table()));
        self.pending_responses.push(PendingResponse {
            optime: self.server.oplog.last(),
            to,
            call_number: number,
            response,
        });
    }

    /// Creates the initial ranges: one on the first shard, or one per shard with a hashed shard key.
    fn create_initial_ranges(&mut self, ctx: &mut Ctx<'_, Member>) {
        let parts =
            if self.plan.config.shard_key == ShardKey::Hashed { self.plan.shards() as u32 } else { 1 };
        let version = |minor| Version { major: 1, minor };
        let chunk = |index: u32| Chunk {
            from: KEY_SPACE_END / parts * index,
            shard: index as u8,
            version: version(index),
            jumbo: false,
        };
        let chunks: Vec<Chunk> = (0..parts).map(chunk).collect();
        self.write(&chunks, ctx);
    }

    /// `_configsvrCommitChunkMigration`: moves the range if its version is still the one that the donor saw.
    /// The remainder is split off, and one of the donor's ranges gets a new version so that stale routers are
    /// detected.
    fn commit_migration(&mut self, migration: &Move, version: Version, ctx: &mut Ctx<'_, Member>) {
        let table = self.routing_table();
        let Some((chunk, end)) = table.chunk_at(migration.from) else { return };
        let skips_version_check = self.plan.config.broken == PlantedBug::ConcurrentMigrations;
        let is_unchanged =
            chunk.from == migration.from && chunk.shard == migration.donor && chunk.version == version;
        if chunk.shard == migration.recipient || !is_unchanged && !skips_version_check {
            return;
        }
        let major = table.version().major + 1;
        let mut chunks = Vec::new();
        let remainder_start = if self.plan.config.broken == PlantedBug::SplitOffByOne {
            migration.to + 1
        } else {
            migration.to
        };
        let donor_version = Version { major, minor: 1 };
        if migration.to < end {
            chunks.push(Chunk { from: remainder_start, version: donor_version, ..*chunk });
        } else if let Some(other) =
            table.0.iter().find(|other| other.shard == migration.donor && other.from != migration.from)
        {
            chunks.push(Chunk { version: donor_version, ..*other });
        }
        let version = Version { major, minor: 0 };
        chunks.push(Chunk { from: migration.from, shard: migration.recipient, version, jumbo: false });
        self.write(&chunks, ctx);
        self.moved += 1;
    }

    /// Bumps the version of a range that has not moved, so that any commit still in flight is rejected.
    fn ensure_newer_version(&mut self, migration: &Move, ctx: &mut Ctx<'_, Member>) {
        let table = self.routing_table();
        if let Some((chunk, _)) =
            table.chunk_at(migration.from).filter(|(chunk, _)| chunk.shard == migration.donor)
        {
            let version = Version { major: table.version().major + 1, minor: 0 };
            self.write(&[Chunk { version, ..*chunk }], ctx);
        }
    }

    fn handle_command(&mut self, from: NodeId, number: u64, command: &Command, ctx: &mut Ctx<'_, Member>) {
        if !self.server.writable {
            let response = Response::NotPrimary(self.server.primary.filter(|primary| *primary != ctx.me()));
            return ctx.send(from, Envelope::Server(Sharded::Response(number, response)));
        }
        match command {
            Command::CommitChunkMigration(migration, version) => {
                self.commit_migration(migration, *version, ctx)
            }
            Command::EnsureChunkVersionIsGreaterThan(migration) => self.ensure_newer_version(migration, ctx),
            _ => {}
        }
        self.respond_with_table(from, number);
    }

    /// Starts a balancer round by asking every shard for its data size.
    fn start_balancer_round(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.was_writable || !self.plan.config.balancer {
            return;
        }
        self.calls.retain(|command| !matches!(command, Command::GetStatsForBalancing(_)));
        for shard in 0..self.plan.shards() as u8 {
            self.shard_sizes[usize::from(shard)] = None;
            self.calls.call(shard, Command::GetStatsForBalancing(shard), ctx);
        }
    }

    /// Moves ranges from the fullest shards to the emptiest, if they differ by at least three times the range
    /// size.
    fn balance(&mut self, ctx: &mut Ctx<'_, Member>) {
        let table = self.routing_table();
        let mut idle_shards: Vec<(u64, u8)> = Vec::new();
        for (shard, size) in (0u8..).zip(&self.shard_sizes) {
            let Some(size) = size else { return };
            if !self.running_moves.iter().any(|running| running.donor == shard || running.recipient == shard)
            {
                idle_shards.push((*size, shard));
            }
        }
        netsplit_sim::small::sort(&mut idle_shards);
        while let [(smallest, recipient), .., (largest, donor)] = idle_shards[..] {
            if largest - smallest < 3 * self.plan.documents_per_range() {
                return;
            }
            let mut recipients: Vec<u8> = vec![recipient];
            if self.plan.config.broken == PlantedBug::ConcurrentMigrations {
                recipients.extend(idle_shards[1..idle_shards.len() - 1].first().map(|(_, other)| *other));
            }
            if let Some(chunk) = table.0.iter().find(|chunk| chunk.shard == donor && !chunk.jumbo) {
                for recipient in recipients {
                    self.order_move(chunk.from, donor, recipient, ctx);
                }
            }
            idle_shards.pop();
            idle_shards.remove(0);
        }
    }

    /// Records a new migration's id, and queues the `moveRange` command until a majority has that id.
    fn order_move(&mut self, position: u32, donor: u8, recipient: u8, ctx: &mut Ctx<'_, Member>) {
        // Ids cycle from 1 to 250.
        let id = self.server.newest.get(LAST_MOVE_KEY).unwrap_or(0) as u8 % 250 + 1;
        let optime = write_documents(&mut self.server, &[(LAST_MOVE_KEY, Some(u64::from(id)))], ctx);
        self.running_moves.push(RunningMove { id, donor, recipient });
        ctx.note(|| {
            Text::new("sharded-balances")
                .with("from", u64::from(donor) + 1)
                .with("to", u64::from(recipient) + 1)
        });
        let command = Command::MoveRange(id, position, recipient);
        self.pending_moves.push(PendingMove { optime, donor, command });
    }

    fn handle_response(&mut self, command: &Command, response: &Response, ctx: &mut Ctx<'_, Member>) {
        match (command, response) {
            (Command::GetStatsForBalancing(shard), Response::DataSize(size)) => {
                self.shard_sizes[usize::from(*shard)] = Some(*size);
                self.balance(ctx);
            }
            (Command::MoveRange(id, position, _), response) => {
                self.running_moves.retain(|running| running.id != *id);
                let table = self.routing_table();
                if let (Response::ChunkTooBig, Some((chunk, _))) = (response, table.chunk_at(*position)) {
                    ctx.notable(|| Text::new("sharded-jumbo").with("from", u64::from(*position)));
                    self.write(&[Chunk { jumbo: true, ..*chunk }], ctx);
                }
                if *response == Response::Done {
                    ctx.set_timer(MIGRATION_THROTTLE.min(self.plan.config.round), Timer::ExtraBalancerRound);
                }
            }
            _ => {}
        }
    }

    fn finish_event(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.server.writable != self.was_writable {
            self.was_writable = self.server.writable;
            self.pending_responses.clear();
            self.running_moves.clear();
            self.pending_moves.clear();
            self.calls.retain(|_| false);
            if self.was_writable {
                let hello = Sharded::Hello(self.plan.config_set(), self.server.term);
                ctx.send_all(self.plan.nodes_outside(self.plan.config_set()), &Envelope::Server(hello));
                if self.routing_table().0.is_empty() {
                    self.create_initial_ranges(ctx);
                }
            }
        }
        let committed = self.server.committed;
        while let Some(index) = self.pending_moves.iter().position(|pending| committed >= pending.optime) {
            let PendingMove { donor, command, .. } = self.pending_moves.remove(index);
            self.calls.call(donor, command, ctx);
        }
        while let Some(index) = self.pending_responses.iter().position(|pending| committed >= pending.optime)
        {
            let PendingResponse { to, call_number: number, response, .. } =
                self.pending_responses.remove(index);
            ctx.send(to, Envelope::Server(Sharded::Response(number, response)));
        }
    }
}

impl Role<Member> for ConfigServer {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        with_member(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::start(server, disk, ctx));
        ctx.set_timer(self.plan.config.round, Timer::BalancerRound);
        self.finish_event(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        netsplit_sim::Node::recall(&mut self.server, disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        match message {
            Envelope::Client(message) => {
                let message = Envelope::Client(message);
                with_member(&mut self.server, ctx, |server, ctx| {
                    netsplit_sim::Node::receive(server, from, message, ctx)
                });
            }
            Envelope::Server(Sharded::Member(message)) => {
                let message = Envelope::Server(message);
                with_member(&mut self.server, ctx, |server, ctx| {
                    netsplit_sim::Node::receive(server, from, message, ctx)
                });
            }
            Envelope::Server(Sharded::Hello(set, term)) => self.calls.handle_hello(from, set, term, ctx),
            Envelope::Server(Sharded::Command(number, command)) => {
                self.handle_command(from, number, &command, ctx)
            }
            Envelope::Server(Sharded::Response(number, response)) => {
                if let Some(command) = self.calls.handle_response(from, number, &response, &self.plan, ctx) {
                    self.handle_response(&command, &response, ctx);
                }
            }
            Envelope::Server(Sharded::RoutedRequest(..) | Sharded::StaleConfig(_)) => {}
        }
        self.finish_event(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Member(timer) => with_member(&mut self.server, ctx, |server, ctx| {
                netsplit_sim::Node::timer(server, timer, ctx)
            }),
            Timer::RetryCall(number) => self.calls.retry(number, &self.plan, ctx),
            Timer::BalancerRound => {
                self.start_balancer_round(ctx);
                ctx.set_timer(self.plan.config.round, Timer::BalancerRound);
            }
            Timer::ExtraBalancerRound => self.start_balancer_round(ctx),
            _ => {}
        }
        self.finish_event(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        with_member(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::synced(server, ticket, ctx));
        self.finish_event(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        with_member(&mut self.server, ctx, |server, ctx| {
            netsplit_sim::Node::connection_lost(server, peer, ctx)
        });
        self.calls.handle_disconnect(peer, &self.plan, ctx);
        self.finish_event(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let was_handled =
            with_member(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::act(server, action, ctx));
        self.finish_event(ctx);
        was_handled
    }

    fn demand(&self, _: NodeId, _: &Envelope<Sharded>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let moving = self.running_moves.iter().map(|running| u64::from(running.id));
        let inner = netsplit_sim::Node::digest(&self.server);
        Digest::new()
            .add(inner)
            .add(self.calls.digest())
            .all(moving)
            .add(self.pending_responses.len() as u64)
            .add(self.moved)
            .end()
    }

    fn heap_bytes(&self) -> usize {
        netsplit_sim::Node::heap_bytes(&self.server) + 64 * self.pending_responses.len() + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::config_server(self, status, detail)
    }
}
