//! kube-apiserver, the only component that talks to etcd.
//!
//! It mirrors etcd in a watch cache, from which it serves lists and watches. A write is checked against that cache
//! and becomes a compare-and-swap in etcd. The next change to the key decides the outcome: either it is this write,
//! or the write is checked again.

mod watchers;
mod writes;

use std::sync::Arc;

use netsplit_parts::client::{Request, next_number};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

use crate::client::Transition;
use crate::etcd::{Etcd, EtcdMessage, SessionMessage};
use crate::member::{Component, Context, Timer};
use crate::message::{Message, Status, Write, send};
use crate::objects::{Endpoint, Key, Object, Objects};
use crate::topology::Topology;

const TICK: Nanos = SECOND;
/// How long a transaction may take before the API server tries the next etcd member.
pub(crate) const ETCD_TIMEOUT: Nanos = 3 * SECOND;

/// A client and the number of its request.
type RequestId = (NodeId, u64);

#[derive(Clone, Copy, Debug, Default)]
struct Stored {
    value: u64,
    revision: u64,
}

#[derive(Clone, Copy, Debug)]
struct Transaction {
    key: Key,
    value: u64,
    sent_at: Nanos,
}

#[derive(Clone, Debug)]
struct PendingWrite {
    write: Write,
    /// The wall clock on arrival, which keeps every attempt to create an object identical.
    received_at: Nanos,
    transaction: Option<Transaction>,
}

#[derive(Clone, Debug)]
pub(crate) struct ApiServer {
    pub topology: Arc<Topology>,
    pub cache: Objects,
    /// False after a restart, until the cache has caught up with etcd.
    pub is_ready: bool,
    /// The number of writes rejected for a stale `resourceVersion`.
    pub conflicts: u64,
    /// The latest batch of changes from etcd, which ends at the cache's revision.
    pub latest_changes: Vec<Transition>,
    /// When each earlier list of a Service's endpoints was replaced, by the list's digest.
    endpoints_replaced_at: DisplayOnly<Map<u64, Nanos>>,
    stored: Map<Key, Stored>,
    pending: Map<RequestId, PendingWrite>,
    watchers: Map<NodeId, watchers::Watcher>,
    /// The number of times that it has switched to another etcd member.
    failovers: u32,
    is_disconnected: bool,
}

fn endpoints_digest(endpoints: &[Endpoint]) -> u64 {
    digest::of(&endpoints.iter().map(|endpoint| endpoint.uid).collect::<Vec<_>>())
}

impl ApiServer {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        let keys = topology.initial_store.keys.iter();
        Self {
            topology: Arc::clone(topology),
            cache: topology.initial.clone(),
            is_ready: false,
            conflicts: 0,
            latest_changes: Vec::new(),
            endpoints_replaced_at: DisplayOnly::default(),
            stored: keys
                .map(|(key, held)| (Key(*key), Stored { value: held.value, revision: held.mod_revision }))
                .collect(),
            pending: Map::new(),
            watchers: Map::new(),
            failovers: 0,
            is_disconnected: false,
        }
    }

    pub(crate) fn pending_writes(&self) -> impl ExactSizeIterator<Item = &Write> {
        self.pending.values().map(|pending| &pending.write)
    }

    /// Returns when a list of endpoints was last correct, unless that was before the API server restarted.
    pub(crate) fn replaced_at(&self, endpoints: &[Endpoint]) -> Option<Nanos> {
        self.endpoints_replaced_at.get(&endpoints_digest(endpoints)).copied()
    }

    /// Returns the member of etcd that it currently uses.
    pub(crate) fn etcd_member(&self) -> NodeId {
        self.topology.etcd[self.failovers as usize % self.topology.etcd.len()]
    }

    fn watch_etcd(&self, ctx: &mut Context<'_>) {
        let watch = SessionMessage::Watch {
            watch: self.failovers,
            key: None,
            start_revision: self.cache.revision + 1,
        };
        send(self.etcd_member(), Message::Etcd(EtcdMessage(Etcd::Session(watch))), ctx);
    }

    fn accept(&mut self, id: RequestId, write: Write, ctx: &mut Context<'_>) {
        if !self.pending.contains_key(&id) && !self.is_from_dead_process(id) {
            self.pending.insert(id, PendingWrite { write, received_at: ctx.clock(), transaction: None });
            self.attempt(id, ctx);
        }
    }

    /// Checks a write against the cache, and either answers it or sends a transaction to etcd.
    fn attempt(&mut self, id: RequestId, ctx: &mut Context<'_>) {
        // Until the cache has caught up, only the API server's own lease renewal goes through.
        if !self.is_ready && id.0 != ctx.me() {
            return;
        }
        let Some(pending) = self.pending.get(&id) else { return };
        let change = match self.plan(id, pending) {
            Ok(change) => change,
            Err(status) => return self.respond(id, status, ctx),
        };
        let key = change.key;
        let expected = self.stored.get(&key).map_or(0, |stored| stored.value);
        let value = self.topology.contents.encode(expected, change.object.as_ref());
        let operation = Operation { number: id.1, function: Function::Cas, key: key.0, value, expected };
        let request =
            Request { client: ctx.me(), operation, attempt: 0, work_draw: 0, session: 0, timeout: 0 };
        send(self.etcd_member(), Message::Txn(request), ctx);
        if let Some(pending) = self.pending.get_mut(&id) {
            pending.transaction = Some(Transaction { key, value, sent_at: ctx.elapsed() });
        }
    }

    fn attempt_where(&mut self, ctx: &mut Context<'_>, is_due: fn(&PendingWrite) -> bool) {
        let due: Vec<RequestId> =
            self.pending.iter().filter(|(_, pending)| is_due(pending)).map(|(id, _)| *id).collect();
        for id in due {
            self.attempt(id, ctx);
        }
    }

    fn respond(&mut self, id: RequestId, status: Status, ctx: &mut Context<'_>) {
        let (client, request) = id;
        let Some(PendingWrite { write, .. }) = self.pending.remove(&id) else { return };
        if client == ctx.me() {
            self.is_ready = true;
            return;
        }
        let revision = self.stored.get(&write.key(client)).map_or(0, |stored| stored.revision);
        if let (Write::Update(object), Status::Conflict) = (&write, status) {
            self.conflicts += 1;
            let meta = object.meta();
            ctx.note(|| {
                meta.text("kubernetes-conflict")
                    .with("client", client)
                    .with("stale", meta.version)
                    .with("current", revision)
            });
        }
        send(client, Message::Response { request, status, revision }, ctx);
    }

    fn apply_events(&mut self, talk: SessionMessage, ctx: &mut Context<'_>) {
        let SessionMessage::WatchEvents { after, through: until, events, .. } = talk else { return };
        let known = self.cache.revision;
        if after > known || until <= known {
            return;
        }
        self.latest_changes.clear();
        let mut completed = Vec::new();
        for event in events.iter().filter(|event| event.revision > known) {
            let change = self.topology.contents.decode(event.key, event.value, event.revision);
            self.stored.insert(change.key, Stored { value: event.value, revision: event.revision });
            for (id, pending) in self.pending.iter_mut() {
                let decided = pending.transaction.take_if(|transaction| transaction.key == change.key);
                if decided.is_some_and(|transaction| transaction.value == event.value)
                    && pending.write.key(id.0) == change.key
                {
                    completed.push(*id);
                }
            }
            let old = self.cache.apply(&change);
            if self.is_ready
                && let Some(Object::Service(old)) = &old
            {
                self.endpoints_replaced_at.insert(endpoints_digest(&old.endpoints), ctx.elapsed());
            }
            self.latest_changes.push(Transition { old, new: change.object });
        }
        self.cache.revision = until;
        for id in completed {
            self.respond(id, Status::Ok, ctx);
        }
        self.broadcast_changes(ctx);
        self.attempt_where(ctx, |pending| pending.transaction.is_none());
        self.send_lists(ctx);
    }
}

impl Component for ApiServer {
    fn start(&mut self, ctx: &mut Context<'_>) {
        self.watch_etcd(ctx);
        self.is_ready = ctx.incarnation() == 0;
        if !self.is_ready {
            // Once the cache shows this write, it also has everything that was committed before the restart.
            self.accept((ctx.me(), next_number(0, ctx.incarnation())), Write::RenewLease, ctx);
        }
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Request { request, write } => self.accept((from, request), write, ctx),
            Message::Heartbeat { request } => self.accept((from, request), Write::RenewLease, ctx),
            Message::Watch { watch, scope } => self.open_watch(from, watch, scope, ctx),
            Message::Etcd(EtcdMessage(Etcd::Session(talk))) => self.apply_events(talk, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, _: Timer, ctx: &mut Context<'_>) {
        let oldest = self.pending.values().filter_map(|pending| Some(pending.transaction?.sent_at)).min();
        let has_timed_out = oldest.is_some_and(|sent_at| ctx.elapsed() >= sent_at + ETCD_TIMEOUT);
        if self.is_disconnected || has_timed_out {
            self.is_disconnected = false;
            ctx.note(|| Text::new("kubernetes-etcd-failover").with("node", self.etcd_member()));
            self.failovers += 1;
            self.watch_etcd(ctx);
            self.attempt_where(ctx, |_| true);
        }
        self.send_bookmarks(ctx);
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn connection_lost(&mut self, peer: NodeId, _: &mut Context<'_>) {
        self.is_disconnected |= peer == self.etcd_member();
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.cache.revision, self.conflicts, self.pending.len() as u64, self.failovers.into()])
    }

    fn heap_bytes(&self) -> usize {
        self.cache.heap_bytes()
            + self.stored.len() * size_of::<(Key, Stored)>()
            + self.endpoints_replaced_at.len() * size_of::<(u64, Nanos)>()
            + self.pending.len() * size_of::<(RequestId, PendingWrite)>()
            + self.watchers.len() * size_of::<(NodeId, watchers::Watcher)>()
    }
}
