//! The client library hashes keys to cache servers, falls back to the database on a miss, and invalidates
//! keys after a write.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use super::database::Disk;
use super::message::{Cached, Row};
use super::moved_keys::MovedKeys;
use super::{Member, SharedConfig, Timer};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::placement::Placement;

const COPY: Purpose = Purpose::named("cache.copy");
/// The number of keys sampled to estimate how many a membership change moves.
const SAMPLED_KEYS: u64 = 2_000;

/// The response that an operation is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The key's current cache server.
    Cache,
    /// The key's cache server from before the list changed.
    PreviousCache,
    Database,
    /// The cache servers that must invalidate the key.
    Deletes,
}

/// An operation in progress.
#[derive(Clone, Debug)]
struct PendingOperation {
    request: Request,
    deadline: Nanos,
    stage: Stage,
    /// A step counter that identifies stale timers.
    step: u64,
    /// The cache servers that have yet to respond.
    awaited: Vec<u32>,
    /// The server to fill with the value, and the lease that it granted.
    lease: Option<(u32, u64)>,
}

#[derive(Clone, Debug)]
pub struct Library {
    shared: Arc<SharedConfig>,
    /// This client's view of the server list.
    pub(super) servers: Set<u32>,
    /// The servers that this client has ejected.
    pub(super) ejected: Set<u32>,
    /// The time of each server's latest ejection.
    pub(super) ejected_at: DisplayOnly<Map<u32, Nanos>>,
    pub(super) placement: Arc<Placement>,
    /// The placement before the last change of the list.
    previous_placement: Arc<Placement>,
    failures: Map<u32, u32>,
    pub(super) moved: MovedKeys,
    pending: Map<u64, PendingOperation>,
    last_id: u64,
}

impl Library {
    pub(super) fn new(shared: Arc<SharedConfig>) -> Self {
        Self {
            servers: shared.initial_caches().map(|server| (server, ())).collect(),
            ejected: Set::new(),
            ejected_at: DisplayOnly::new(Map::new()),
            placement: Arc::clone(&shared.placement),
            previous_placement: Arc::clone(&shared.placement),
            failures: Map::new(),
            moved: MovedKeys::default(),
            pending: Map::new(),
            last_id: 0,
            shared,
        }
    }

    /// Recomputes the placement if the active servers differ from the `old` ones.
    fn rehash(&mut self, old: Vec<u32>, ctx: &mut Ctx<'_, Member>) {
        let new = self.active_servers();
        if old == new {
            return;
        }
        let placement = Arc::new(self.shared.placement(&new));
        if !old.is_empty() && !new.is_empty() {
            let hashes = Vec::from_iter(
                (0..self.shared.keys.min(SAMPLED_KEYS)).map(|sample| self.sampled_position(sample)),
            );
            self.moved.record(&hashes, &old, &new, [&self.placement, &placement]);
            let share = self.placement.moved_fraction(&placement, hashes.into_iter());
            let percent = (share * 100.0).round() as u64;
            ctx.note(|| Text::new("cache-places").with("servers", new.len() as u64).with("share", percent));
        }
        self.previous_placement = std::mem::replace(&mut self.placement, placement);
    }

    /// The position of one of the sampled keys. The lowest keys would all be in the first range.
    fn sampled_position(&self, sample: u64) -> u64 {
        let is_ordered = self.placement.keeps_order();
        let keys = self.shared.keys;
        self.placement.position(if is_ordered { sample * keys / keys.min(SAMPLED_KEYS) } else { sample })
    }

    /// The servers to which this client hashes keys.
    pub(super) fn active_servers(&self) -> Vec<u32> {
        self.servers.keys().filter(|server| !self.ejected.contains(server)).copied().collect()
    }

    /// The number of replicas of each key.
    pub(super) fn replica_count(&self) -> usize {
        self.shared.config.copies as usize
    }

    /// Whether this client is still working on a write to the key.
    pub(super) fn is_writing(&self, key: u64) -> bool {
        let mut operations = self.pending.values().map(|op| op.request.operation);
        operations.any(|operation| operation.key == key && operation.function != Function::Read)
    }

    pub(super) fn copies(&self, key: u64) -> Vec<u32> {
        self.placement.servers_of_key(key, self.replica_count())
    }

    fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.pending.retain(|_, op| op.deadline > now);
        let deadline = if request.timeout == 0 { Nanos::MAX } else { now.saturating_add(request.timeout) };
        self.last_id += 1;
        let id = self.last_id;
        let op = PendingOperation {
            request,
            deadline,
            stage: Stage::Database,
            step: 0,
            awaited: Vec::new(),
            lease: None,
        };
        self.pending.insert(id, op);
        let operation = request.operation;
        if operation.function != Function::Read {
            let database = self.shared.database;
            return ctx.send(database, Envelope::Server(Cached::Update(id, operation.key, operation.value)));
        }
        let copies = self.copies(operation.key);
        let random = ctx.draw(COPY, operation.number << 8 | u64::from(request.attempt & 0xff));
        match copies.get(draw::below(random, copies.len().max(1) as u32) as usize) {
            Some(server) => self.get(id, *server, Stage::Cache, ctx),
            None => self.query(id, ctx),
        }
    }

    fn get(&mut self, id: u64, server: u32, stage: Stage, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get(&id) else { return };
        ctx.send(NodeId(server), Envelope::Server(Cached::Get(id, op.request.operation.key)));
        self.wait(id, stage, vec![server], ctx);
    }

    /// Waits for these servers, with a timeout.
    fn wait(&mut self, id: u64, stage: Stage, awaited: Vec<u32>, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = stage;
        op.awaited = awaited;
        op.step += 1;
        ctx.set_timer(self.shared.config.silence, Timer::CacheTimeout(id, op.step));
    }

    fn query(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.stage = Stage::Database;
        op.step += 1;
        op.awaited.clear();
        let key = op.request.operation.key;
        ctx.send(self.shared.database, Envelope::Server(Cached::Query(id, key)));
    }

    fn finish(&mut self, id: u64, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.remove(&id) else { return };
        op.request.reply(answer, ctx);
    }

    /// Returns a value to the client, and fills the cache server that missed.
    fn handle_value(&mut self, id: u64, row: Row, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get(&id) else { return };
        if let Some((server, lease)) = op.lease {
            let set = Cached::Set(op.request.operation.key, row, lease);
            ctx.send(NodeId(server), Envelope::Server(set));
        }
        self.finish(id, Answer::Ok(row.0), ctx);
    }

    fn handle_miss(&mut self, id: u64, from: u32, lease: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(op) = self.pending.get_mut(&id).filter(|op| op.awaited.contains(&from)) else { return };
        let key = op.request.operation.key;
        let is_first_miss = op.stage == Stage::Cache;
        if is_first_miss {
            op.lease = Some((from, lease));
        }
        let previous_server = self.previous_placement.servers_of_key(key, 1).first().copied();
        match previous_server {
            Some(server) if self.shared.config.warm_up && is_first_miss && server != from => {
                self.get(id, server, Stage::PreviousCache, ctx)
            }
            _ => self.query(id, ctx),
        }
    }

    /// Invalidates every cached copy after the database has committed a write.
    fn invalidate(&mut self, id: u64, write: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(key) = self.pending.get(&id).map(|op| op.request.operation.key) else { return };
        let mut copies = self.copies(key);
        if self.shared.config.warm_up {
            let mut previous_copies = self.previous_placement.servers_of_key(key, self.replica_count());
            previous_copies.retain(|server| !copies.contains(server));
            copies.extend(previous_copies);
        }
        if copies.is_empty() {
            return self.finish(id, Answer::Ok(None), ctx);
        }
        let delete = Envelope::Server(Cached::Delete(id, key, write));
        ctx.send_all(copies.iter().copied().map(NodeId), &delete);
        self.wait(id, Stage::Deletes, copies, ctx);
    }

    /// Continues an operation without servers that timed out or whose connection was reset.
    fn skip_servers(&mut self, id: u64, silent: &[u32], ctx: &mut Ctx<'_, Member>) {
        for server in silent {
            self.record_failure(*server, ctx);
        }
        let Some(op) = self.pending.get_mut(&id) else { return };
        op.awaited.retain(|server| !silent.contains(server));
        match op.stage {
            Stage::Cache | Stage::PreviousCache => self.query(id, ctx),
            Stage::Deletes if op.awaited.is_empty() => self.finish(id, Answer::Ok(None), ctx),
            Stage::Deletes | Stage::Database => {}
        }
    }

    fn record_failure(&mut self, server: u32, ctx: &mut Ctx<'_, Member>) {
        let failures = self.failures.get_or_insert_with(server, || 0);
        *failures += 1;
        if self.shared.config.eject && *failures == self.shared.config.failure_limit {
            let failures = *failures;
            ctx.notable(|| {
                Text::new("cache-ejects").with("server", NodeId(server)).with("failures", failures)
            });
            ctx.set_timer(self.shared.config.retry_timeout, Timer::EjectionExpired(server));
            self.ejected_at.insert(server, ctx.elapsed());
            let old = self.active_servers();
            self.ejected.add(server);
            self.rehash(old, ctx);
        }
    }
}

impl Role<Member> for Library {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        // A late reply to the previous process must not match an operation of this one.
        self.last_id = u64::from(ctx.incarnation()) << 32;
        if ctx.incarnation() > 0 {
            // It starts with the original list, so that a server that is down now stays in it, and asks what has changed.
            ctx.send_all(self.shared.caches.iter().copied(), &Envelope::Server(Cached::Hello));
        }
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Cached>, ctx: &mut Ctx<'_, Member>) {
        let message = match message {
            Envelope::Client(ClientMessage::Request(request)) => return self.begin(request, ctx),
            Envelope::Client(_) => return,
            Envelope::Server(message) => message,
        };
        if from != self.shared.database {
            self.failures.remove(&from.0);
        }
        match message {
            Cached::Hit(id, row) | Cached::Answer(id, row) => self.handle_value(id, row, ctx),
            Cached::Miss(id, lease) => self.handle_miss(id, from.0, lease, ctx),
            Cached::Updated(id, write) => self.invalidate(id, write, ctx),
            Cached::Refused(id) => self.finish(id, Answer::Refused(Cause::Error), ctx),
            Cached::Deleted(id) => {
                let Some(op) = self.pending.get_mut(&id) else { return };
                op.awaited.retain(|server| *server != from.0);
                if op.awaited.is_empty() {
                    self.finish(id, Answer::Ok(None), ctx);
                }
            }
            Cached::ServerListUpdate(is_listed) => {
                let old = self.active_servers();
                if is_listed {
                    self.servers.add(from.0);
                } else {
                    self.servers.remove(&from.0);
                }
                self.rehash(old, ctx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::CacheTimeout(id, step) => {
                let Some(op) = self.pending.get(&id).filter(|op| op.step == step) else { return };
                let silent = op.awaited.clone();
                self.skip_servers(id, &silent, ctx);
            }
            Timer::EjectionExpired(server) => {
                self.failures.remove(&server);
                let old = self.active_servers();
                self.ejected.remove(&server);
                self.rehash(old, ctx);
            }
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        let is_database = peer == self.shared.database;
        let is_waiting = |op: &PendingOperation| match is_database {
            true => op.stage == Stage::Database,
            false => op.awaited.contains(&peer.0),
        };
        let lost: Vec<u64> =
            self.pending.iter().filter(|(_, op)| is_waiting(op)).map(|(id, _)| *id).collect();
        for id in lost {
            if is_database {
                self.finish(id, Answer::Unknown(Cause::Refused), ctx);
            } else {
                self.skip_servers(id, &[peer.0], ctx);
            }
        }
    }

    fn digest(&self) -> u64 {
        let open = self.pending.iter().flat_map(|(id, op)| [*id, op.step, op.awaited.len() as u64]);
        let servers = self.servers.keys().chain(self.ejected.keys()).map(|server| u64::from(*server));
        Digest::new().all(open).all(servers).add(self.last_id).end()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail == Detail::Full {
            let names: Vec<String> =
                self.active_servers().iter().map(|server| format!("n{server}")).collect();
            view.items.push(Item::fact("cache-list", names.join(" ")));
        }
        view
    }
}
