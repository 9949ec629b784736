//! The members of etcd, and the way in which objects are stored in them.
//!
//! etcd's values are 64-bit numbers, so a key holds the digest of an object, and [`Contents`] maps it back. The digest
//! also covers the previous value. No value ever repeats, which makes comparing values equivalent to comparing
//! modification revisions.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare::Role;
pub(crate) use netsplit_parts::etcd::{Config, Etcd, Server, SessionMessage, Store, Timer as EtcdTimer};
use netsplit_parts::host::Envelope;
use netsplit_parts::raft::{self, Command, Disk, Members, Payload};
use netsplit_sim::declare::{MessageKind, Settings};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::{Message as _, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, Item, NodeView, TableRow};
use netsplit_sim::{NodeId, digest};

use crate::member::{Context, Member, Timer};
use crate::message::Message;
use crate::objects::{Change, Key, Object, Objects};
use crate::topology::Topology;

/// The object behind each digest. An entry never changes, so snapshots of a run can share the table.
///
/// It is divided into buckets, because inserting into a [`Map`] moves the entries that follow.
#[derive(Debug)]
pub(crate) struct Contents(Vec<Mutex<Map<u64, Object>>>);

impl Default for Contents {
    fn default() -> Self {
        Self((0..=u8::MAX).map(|_| Mutex::new(Map::new())).collect())
    }
}

impl Contents {
    fn bucket(&self, value: u64) -> MutexGuard<'_, Map<u64, Object>> {
        self.0[usize::from(value as u8)].lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the value that replaces `previous` with an object or, for `None`, with a tombstone.
    pub(crate) fn encode(&self, previous: u64, object: Option<&Object>) -> u64 {
        let value = digest::hashed(&(previous, object));
        if let Some(object) = object {
            self.bucket(value).get_or_insert_with(value, || object.clone());
        }
        value
    }

    pub(crate) fn decode(&self, key: u64, value: u64, revision: u64) -> Change {
        let object = self.bucket(value).get(&value).cloned();
        Change { key: Key(key), object: object.map(|object| object.stored_at(revision)) }
    }

    /// Writes an object directly into a store, before the run begins.
    pub(crate) fn seed(&self, store: &mut Store, object: &Object) -> Change {
        let key = object.meta().key.0;
        let value = self.encode(store.get(key).unwrap_or(0), Some(object));
        let operation = Operation { number: 0, function: Function::Write, key, value, expected: 0 };
        store.apply(0, &Command { client: NodeId(0), operation, tag: 0 }, false);
        self.decode(key, value, store.revision)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct EtcdMessage(pub Etcd);

impl EtcdMessage {
    pub(crate) const KINDS: &[MessageKind] = Etcd::KINDS;

    pub(crate) fn place(&self) -> u8 {
        self.0.place()
    }
}

impl Hash for EtcdMessage {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.0.digest());
    }
}

#[derive(Clone, Debug)]
pub(crate) struct EtcdMember {
    topology: Arc<Topology>,
    pub server: Server,
}

type EtcdContext<'a> = netsplit_sim::Context<'a, Envelope<Etcd>, EtcdTimer, raft::Write>;

fn in_etcd_context(ctx: &mut Context<'_>, run: impl FnOnce(&mut EtcdContext<'_>)) {
    let wrap = |message| {
        Envelope::Server(match message {
            Envelope::Client(_) => Message::TxnResponse,
            Envelope::Server(message) => Message::Etcd(EtcdMessage(message)),
        })
    };
    ctx.scoped(0, &wrap, &Timer::Etcd, &|write| write, run);
}

impl EtcdMember {
    pub(crate) fn new(id: NodeId, topology: &Arc<Topology>) -> Self {
        let config = Arc::new(Config::of(&Settings::default()));
        let mut server = Server::new(id, config, Members::of(topology.etcd.iter().copied()));
        server.store = topology.initial_store.clone();
        Self { topology: Arc::clone(topology), server }
    }

    /// Returns the objects in this member's snapshot and log, for display while the API server is down.
    pub(crate) fn objects(&self) -> Objects {
        let replica = &self.server.replica;
        let snapshot = replica
            .snapshot
            .as_ref()
            .and_then(|snapshot| Some((snapshot.index, snapshot.state.downcast_ref()?)));
        let (applied, store): (u64, &Store) = snapshot.unwrap_or((0, &self.topology.initial_store));
        let mut store = store.clone();
        for (index, entry) in replica.log.iter().filter(|(index, _)| *index > applied) {
            if let Payload::Command(command) = &entry.payload {
                store.apply(index, command, false);
            }
        }
        let mut objects = Objects { revision: store.revision, ..Objects::default() };
        for (key, stored) in store.keys.iter() {
            objects.apply(&self.topology.contents.decode(*key, stored.value, stored.mod_revision));
        }
        objects
    }
}

impl Role<Member> for EtcdMember {
    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        in_etcd_context(ctx, |ctx| self.server.start(disk, ctx));
        // The cluster is already running when the run begins, so it should not wait for its first election.
        if ctx.incarnation() == 0 && ctx.me() == self.topology.etcd[0] {
            let wrap = |message| Envelope::Server(Message::Etcd(EtcdMessage(Etcd::Raft(message))));
            ctx.scoped(0, &wrap, &|timer| Timer::Etcd(EtcdTimer::Raft(timer)), &|write| write, |ctx| {
                self.server.replica.advance_election(Nanos::MAX, ctx);
            });
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.server.recall(disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Message>, ctx: &mut Context<'_>) {
        let message = match message {
            Envelope::Server(Message::Txn(request)) => ClientMessage::Request(request).into(),
            Envelope::Server(Message::Etcd(EtcdMessage(message))) => Envelope::Server(message),
            _ => return,
        };
        in_etcd_context(ctx, |ctx| self.server.receive(from, message, ctx));
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        if let Timer::Etcd(timer) = timer {
            in_etcd_context(ctx, |ctx| self.server.timer(timer, ctx));
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        in_etcd_context(ctx, |ctx| self.server.synced(ticket, ctx));
    }

    fn demand(&self, _: NodeId, _: &Envelope<Message>) -> Nanos {
        self.server.demand()
    }

    fn digest(&self) -> u64 {
        self.server.digest()
    }

    fn heap_bytes(&self) -> usize {
        self.server.heap_bytes()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        // Raft's full view assumes that the members are named n1, n2 and so on.
        let mut view = raft::views::node_view(&self.server.replica, status, detail.min(Detail::Card));
        if detail == Detail::Full {
            let row = |object: &Object| TableRow {
                name: format!("{} {}", object.kind_name(), object.meta().name),
                value: object.meta().version.to_string(),
                hue: 0,
            };
            view.items.push(Item::Table {
                label: "kubernetes-stored-objects",
                rows: self.objects().all().iter().map(row).collect(),
            });
        }
        view
    }
}
