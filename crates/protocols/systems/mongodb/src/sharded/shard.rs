//! A shard member. It serves the ranges that it owns, and only for routers that send the current shard
//! version.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Function;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::super::disk::Disk;
use super::super::oplog::{Op, OpTime};
use super::super::server::Server;
use super::calls::Calls;
use super::donor::Donation;
use super::member::with_member;
use super::message::{Command, Response, Sharded};
use super::recipient::IncomingMigration;
use super::routing_table::{FIRST_METADATA_KEY, KeyPosition, Move, RoutingTable, Version};
use super::{Member, Plan, PlantedBug, Timer, view};
use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An action that waits until a write is majority-committed.
#[derive(Clone, Debug)]
pub(super) enum AfterCommit {
    /// The donor has recorded the migration, so cloning can start.
    StartCloning(u8),
    /// The donor has recorded the outcome, so the recipient can be told.
    ReleaseRecipient(u8),
    /// The recipient has stored its recovery documents, or all copied data.
    ContinueIncoming,
    Respond(NodeId, u64, Response),
}

/// A request that is waiting for a migration or a routing table refresh.
#[derive(Clone, Copy, Debug)]
struct BlockedRequest {
    from: NodeId,
    request: Request,
    version: Version,
}

/// A member of a shard.
#[derive(Clone, Debug)]
pub struct Shard {
    pub(super) plan: Arc<Plan>,
    pub(crate) set: u8,
    /// The member of the replica set.
    pub(crate) server: Server,
    pub(super) calls: Calls,
    /// The primary's cached routing table, or `None` before its first refresh.
    pub(crate) cached_table: Option<Arc<RoutingTable>>,
    pub(super) is_refreshing: bool,
    /// The lowest major version that a refresh may return.
    pub(super) min_major_version: u32,
    blocked_requests: Vec<BlockedRequest>,
    pub(super) after_commit: Vec<(OpTime, AfterCommit)>,
    /// Outgoing migrations.
    pub(crate) donations: Vec<Donation>,
    pub(crate) incoming: Option<IncomingMigration>,
    /// Pending range deletions: the migration's id and the due time.
    pub(super) range_deletions: Vec<(u8, Nanos)>,
    /// The last oplog position that was checked for changes to migrating ranges.
    last_observed_position: u64,
    was_writable: bool,
    /// The number of routed requests that this member has served.
    pub(crate) answered: u64,
    /// The number of requests rejected with `StaleConfig`.
    pub(crate) stale: u64,
    /// Increases whenever the set of keys that this member serves may have changed.
    pub(super) ownership_changes: u64,
    /// The range whose orphans the latest event deleted.
    pub(super) deleted_range: Option<(KeyPosition, KeyPosition)>,
    /// The node that began the last incoming migration.
    pub(super) last_donor: DisplayOnly<Option<NodeId>>,
    /// The last incoming migration that was aborted, and when (elapsed ns).
    pub(super) last_abort: DisplayOnly<Option<(Move, Nanos)>>,
}

impl Shard {
    pub(super) fn new(plan: Arc<Plan>, set: u8, server: Server) -> Self {
        let calls = Calls::new(&plan);
        Self {
            plan,
            set,
            server,
            calls,
            cached_table: None,
            is_refreshing: false,
            min_major_version: 0,
            blocked_requests: Vec::new(),
            after_commit: Vec::new(),
            donations: Vec::new(),
            incoming: None,
            range_deletions: Vec::new(),
            last_observed_position: 0,
            was_writable: false,
            answered: 0,
            stale: 0,
            ownership_changes: 0,
            deleted_range: None,
            last_donor: DisplayOnly::new(None),
            last_abort: DisplayOnly::new(None),
        }
    }

    fn blocks(&self, position: KeyPosition, is_write: bool) -> bool {
        let blocks_incoming =
            self.incoming.as_ref().is_some_and(|receipt| receipt.blocks(position, is_write));
        blocks_incoming || self.donations.iter().any(|donation| donation.blocks(is_write))
    }

    /// Whether this member would serve a read of `position`. That is true whenever it would accept a write.
    pub(crate) fn serves(&self, position: KeyPosition) -> bool {
        let is_owner =
            self.cached_table.as_ref().is_some_and(|table| table.owner(position) == Some(self.set));
        self.server.writable && is_owner && !self.blocks(position, false)
    }

    pub(super) fn refresh(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.is_refreshing {
            self.is_refreshing = true;
            self.calls.call(self.plan.config_set(), Command::FindChunks, ctx);
        }
    }

    fn handle_routed_request(
        &mut self,
        from: NodeId,
        request: Request,
        version: Version,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (key, is_write) = (request.operation.key, request.operation.function.may_write());
        let cached_major = self.cached_table.as_ref().map(|table| table.shard_version(self.set).major);
        if self.server.writable {
            let needs_refresh = cached_major.is_none_or(|cached_major| cached_major < version.major);
            if needs_refresh || self.blocks(self.plan.position_of(key), is_write) {
                self.blocked_requests.push(BlockedRequest { from, request, version });
                if needs_refresh {
                    self.refresh(ctx);
                }
                return;
            }
            if cached_major != Some(version.major)
                && self.plan.config.broken != PlantedBug::NoShardVersionCheck
            {
                self.stale += 1;
                return ctx.send(from, Envelope::Server(Sharded::StaleConfig(request.operation.number)));
            }
            self.answered += 1;
        }
        // A member that is not the primary redirects the router.
        with_member(&mut self.server, ctx, |server, ctx| server.handle_request(request, ctx));
    }

    pub(super) fn retry_blocked_requests(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.ownership_changes += 1;
        for blocked in std::mem::take(&mut self.blocked_requests) {
            self.handle_routed_request(blocked.from, blocked.request, blocked.version, ctx);
        }
    }

    fn handle_refreshed_table(&mut self, table: Arc<RoutingTable>, ctx: &mut Ctx<'_, Member>) {
        self.is_refreshing = false;
        if table.version().major < self.min_major_version {
            return self.refresh(ctx);
        }
        self.cached_table = Some(table);
        self.finish_donations(ctx);
        self.finish_incoming(ctx);
        self.retry_blocked_requests(ctx);
    }

    pub(super) fn respond(to: NodeId, number: u64, response: Response, ctx: &mut Ctx<'_, Member>) {
        ctx.send(to, Envelope::Server(Sharded::Response(number, response)));
    }

    /// Sends a response once `optime` is majority-committed.
    pub(super) fn respond_after_commit(
        &mut self,
        optime: OpTime,
        to: NodeId,
        number: u64,
        response: Response,
    ) {
        self.after_commit.push((optime, AfterCommit::Respond(to, number, response)));
    }

    fn handle_command(&mut self, from: NodeId, number: u64, command: Command, ctx: &mut Ctx<'_, Member>) {
        if !self.server.writable {
            let primary = self.server.primary.filter(|primary| *primary != ctx.me());
            return Self::respond(from, number, Response::NotPrimary(primary), ctx);
        }
        match command {
            Command::GetStatsForBalancing(_) => {
                let is_owned = |position| {
                    self.cached_table.as_ref().is_some_and(|table| table.owner(position) == Some(self.set))
                };
                let documents = self.documents(0, super::routing_table::KEY_SPACE_END);
                let size = documents.iter().filter(|(position, ..)| is_owned(*position)).count() as u64;
                if self.cached_table.is_none() {
                    self.refresh(ctx);
                }
                Self::respond(from, number, Response::DataSize(size), ctx);
            }
            Command::MoveRange(id, position, to) => {
                self.handle_move_range(from, number, id, position, to, ctx)
            }
            Command::MigrateClone(id, key) => self.handle_migrate_clone(from, number, id, key, ctx),
            Command::TransferMods(id, after, _) => self.handle_transfer_mods(from, number, id, after, ctx),
            Command::RecvChunkStart(migration) => self.handle_recv_chunk_start(from, number, migration, ctx),
            Command::RecvChunkStatus(id) => self.handle_recv_chunk_status(from, number, id, ctx),
            Command::RecvChunkCommit(id) => self.handle_recv_chunk_commit(from, number, id, ctx),
            Command::RecvChunkReleaseCritSec(id, moved, major) => {
                self.handle_release(from, number, id, moved, major, ctx)
            }
            Command::FindChunks
            | Command::CommitChunkMigration(..)
            | Command::EnsureChunkVersionIsGreaterThan(_) => {}
        }
    }

    fn handle_response(&mut self, command: Command, response: Response, ctx: &mut Ctx<'_, Member>) {
        match (command, response) {
            (Command::FindChunks, Response::RoutingTable(table)) => self.handle_refreshed_table(table, ctx),

            (
                command @ (Command::MigrateClone(..) | Command::TransferMods(..)),
                Response::Batch(documents, next),
            ) => self.handle_donor_batch(&command, &documents, next, ctx),
            (Command::MigrateClone(..) | Command::TransferMods(..), _) => self.abandon_incoming(),
            (command, response) => self.handle_donor_response(command, response, ctx),
        }
    }

    /// The documents in `from..to` in shard key order, as position and key.
    pub(super) fn documents(&self, from: KeyPosition, to: KeyPosition) -> Vec<(KeyPosition, u64)> {
        let documents = self.server.newest.iter().take_while(|(key, _)| *key < FIRST_METADATA_KEY);
        let documents = documents.map(|(key, _)| (self.plan.position_of(key), key));
        let mut found: Vec<_> = documents.filter(|(position, ..)| (from..to).contains(position)).collect();
        netsplit_sim::small::sort_by_key(&mut found, |(position, ..)| u64::from(*position));
        found
    }

    /// Runs the follow-up work that is due after every event.
    fn finish_event(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.server.writable != self.was_writable {
            self.was_writable = self.server.writable;
            self.ownership_changes += 1;
            (self.cached_table, self.is_refreshing, self.min_major_version, self.incoming) =
                (None, false, 0, None);
            self.after_commit.clear();
            self.donations.clear();
            self.range_deletions.clear();
            self.calls.retain(|_| false);
            if self.was_writable {
                let hello = Sharded::Hello(self.set, self.server.term);
                ctx.send_all(self.plan.nodes_outside(self.set), &Envelope::Server(hello));
                self.recover(ctx);
            }
            self.retry_blocked_requests(ctx);
        }
        self.observe_writes();
        while self.was_writable
            && let Some(at) =
                self.after_commit.iter().position(|(optime, _)| self.server.committed >= *optime)
        {
            match self.after_commit.remove(at).1 {
                AfterCommit::StartCloning(id) => self.start_recipient(id, ctx),
                AfterCommit::ReleaseRecipient(id) => self.release_recipient(id, ctx),
                AfterCommit::ContinueIncoming => self.handle_data_committed(ctx),
                AfterCommit::Respond(to, number, response) => Self::respond(to, number, response, ctx),
            }
        }
    }

    /// Records the writes to ranges that are being donated (`OpObserver`).
    fn observe_writes(&mut self) {
        let last = self.server.oplog.last().at;
        let sends_deletes = self.plan.config.broken != PlantedBug::DeletesNotTransferred;
        if self.donations.is_empty() {
            self.last_observed_position = last;
            return;
        }
        for at in self.last_observed_position + 1..=last {
            let Some(Op::Write(_, operation)) = self.server.oplog.get(at).map(|entry| entry.op) else {
                continue;
            };
            let position = self.plan.position_of(operation.key);
            if operation.key < FIRST_METADATA_KEY && (sends_deletes || operation.function != Function::Delete)
            {
                let donations =
                    self.donations.iter_mut().filter(|donation| donation.migration.contains(position));
                donations.for_each(|donation| donation.changes.push(operation.key));
            }
        }
        self.last_observed_position = last;
    }

    /// Recovers the migrations and range deletions that an earlier primary began.
    fn recover(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.recover_donations(ctx);
        self.incoming = IncomingMigration::recovered(&self.server.newest);
        self.schedule_range_deletions(ctx);
    }
}

impl Role<Member> for Shard {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        with_member(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::start(server, disk, ctx));
        self.finish_event(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        netsplit_sim::Node::recall(&mut self.server, disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        self.deleted_range = None;
        let member_message = match message {
            // A client that connects directly to a member sees all of its documents, including orphans.
            Envelope::Client(ClientMessage::Request(request)) => {
                Some(Envelope::Client(ClientMessage::Request(request)))
            }
            Envelope::Client(_) => None,
            Envelope::Server(Sharded::Member(message)) => Some(Envelope::Server(message)),
            Envelope::Server(Sharded::RoutedRequest(request, version)) => {
                self.handle_routed_request(from, request, version, ctx);
                None
            }
            Envelope::Server(Sharded::Hello(set, term)) => {
                self.calls.handle_hello(from, set, term, ctx);
                None
            }
            Envelope::Server(Sharded::Command(number, command)) => {
                self.handle_command(from, number, command, ctx);
                None
            }
            Envelope::Server(Sharded::Response(number, response)) => {
                if let Some(command) = self.calls.handle_response(from, number, &response, &self.plan, ctx) {
                    self.handle_response(command, response, ctx);
                }
                None
            }
            Envelope::Server(Sharded::StaleConfig(_)) => None,
        };
        if let Some(message) = member_message {
            with_member(&mut self.server, ctx, |server, ctx| {
                netsplit_sim::Node::receive(server, from, message, ctx)
            });
        } else {
            with_member(&mut self.server, ctx, Server::finish_event);
        }
        self.finish_event(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.deleted_range = None;
        match timer {
            Timer::Member(timer) => with_member(&mut self.server, ctx, |server, ctx| {
                netsplit_sim::Node::timer(server, timer, ctx)
            }),
            Timer::RetryCall(number) => self.calls.retry(number, &self.plan, ctx),
            Timer::Poll(id) => self.poll_recipient(id, ctx),
            Timer::TransferMods => self.fetch_from_donor(ctx),
            Timer::RangeDeletion => self.delete_due_ranges(ctx),
            Timer::BalancerRound | Timer::ExtraBalancerRound | Timer::Resend(_) => {}
        }
        self.finish_event(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.deleted_range = None;
        with_member(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::synced(server, ticket, ctx));
        self.finish_event(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.deleted_range = None;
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

    fn query_time(&self, message: &Envelope<Sharded>) -> Option<Nanos> {
        let request = match message {
            Envelope::Server(Sharded::RoutedRequest(request, _)) => request,
            _ => message.request()?,
        };
        self.server.executes(request).then_some(request.work_draw)
    }

    fn digest(&self) -> u64 {
        let donations =
            self.donations.iter().map(|donation| donation.migration.value() ^ donation.changes.len() as u64);
        let counts = [
            self.answered,
            self.stale,
            self.ownership_changes,
            self.blocked_requests.len() as u64,
            self.after_commit.len() as u64,
        ];
        let inner = netsplit_sim::Node::digest(&self.server);
        Digest::new().add(inner).add(self.calls.digest()).all(donations).all(counts).end()
    }

    fn heap_bytes(&self) -> usize {
        let changes_size: usize = self.donations.iter().map(|donation| 8 * donation.changes.len()).sum();
        netsplit_sim::Node::heap_bytes(&self.server)
            + changes_size
            + 128 * (self.blocked_requests.len() + self.after_commit.len())
            + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::shard(self, status, detail)
    }
}

/// Adds a range's inclusive bounds to a message.
pub(super) fn with_range(text: Text, from: KeyPosition, to: KeyPosition) -> Text {
    text.with("from", u64::from(from)).with("to", u64::from(to - 1))
}
