//! The replica, its stored data and its messages.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Detail, NodeView, Text};

use super::scene::{Repair, Trail};
use super::{Config, PlantedBug, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;
use netsplit_parts::names;
use netsplit_parts::overwrites::{Loss, LostWrites, WriteOrigin};

const PARTNER: Purpose = Purpose::named("anti_entropy.partner");

/// The version of a write. The higher version wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The timestamp from the accepting node's wall clock.
    pub(crate) time: Nanos,
    /// The accepting node, which breaks ties.
    pub(crate) node: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct VersionedValue {
    pub(crate) version: Version,
    pub(crate) value: u64,
    origin: DisplayOnly<WriteOrigin>,
}

messages! {
    pub(crate) enum Gossip {
        /// The versions of all the sender's keys.
        Digest(Arc<[(u64, Version)]>): Gossip Hexagon,
        /// Items that are newer than the receiver's, and keys for which the sender requests the receiver's
        /// newer items.
        Repair(Arc<[(u64, VersionedValue)]>, Arc<[u64]>): Data Pill,
    } by hand
}

impl Message for Gossip {
    fn kind(&self) -> u8 {
        self.place()
    }
    /// Written by hand to keep the trace hashes from before digests were derived.
    fn digest(&self) -> u64 {
        match self {
            Self::Digest(keys) => Digest::new()
                .all(keys.iter().flat_map(|(key, version)| [*key, version.time, u64::from(version.node)]))
                .end(),
            Self::Repair(items, requested_keys) => Digest::new()
                .all(items.iter().flat_map(|(key, item)| {
                    [*key, item.version.time, u64::from(item.version.node), item.value]
                }))
                .all(requested_keys.iter().copied())
                .end(),
        }
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Digest(keys) => 32 + 20 * keys.len() as u32,
            Self::Repair(items, requested_keys) => {
                32 + 64 * items.len() as u32 + 8 * requested_keys.len() as u32
            }
        }
    }
}

/// The items on a replica's disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk(Map<u64, VersionedValue>);

impl Storage for Disk {
    type Write = (u64, VersionedValue);
    fn apply(&mut self, (key, item): (u64, VersionedValue)) {
        self.0.insert(key, item);
    }
}

/// The timer for the next anti-entropy round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reconcile;

#[derive(Clone, Debug)]
pub(crate) struct Replica {
    config: Arc<Config>,
    peers: Arc<[NodeId]>,
    pub(super) items: Map<u64, VersionedValue>,
    pub(super) rounds: u64,
    /// The number of the latest disk sync.
    ticket: u64,
    /// The writes that are not acknowledged yet, by the ticket of their sync.
    awaiting_sync: Map<u64, Request>,
    pub(super) lost_writes: DisplayOnly<LostWrites>,
    /// The keys that the latest message overwrote, with their previous versions.
    pub(super) replaced: Vec<(u64, Version)>,
    pub(super) trail: DisplayOnly<Trail>,
}

impl Replica {
    pub(super) fn new(config: Config, peers: Arc<[NodeId]>) -> Self {
        Self {
            config: Arc::new(config),
            peers,
            items: Map::new(),
            rounds: 0,
            ticket: 0,
            awaiting_sync: Map::new(),
            lost_writes: DisplayOnly::default(),
            replaced: Vec::new(),
            trail: DisplayOnly::default(),
        }
    }

    /// Stores an item if its version is higher and the disk has room, and returns whether it did.
    fn merge(&mut self, key: u64, item: VersionedValue, ctx: &mut Ctx<'_, Self>) -> bool {
        let stored = self.items.get(&key).map(|stored| stored.version);
        if stored
            .is_some_and(|stored| stored == item.version || self.stored_version_wins(stored, item.version))
        {
            return false;
        }
        // A later round offers the item again if the disk is full now.
        if ctx.write((key, item)).is_err() {
            return false;
        }
        if let Some(replaced) = self.items.get(&key).copied() {
            self.replaced.push((key, replaced.version));
            self.report_overwrite(key, replaced, item, ctx);
        }
        self.items.insert(key, item);
        true
    }

    fn report_overwrite(
        &mut self,
        key: u64,
        replaced: VersionedValue,
        winner: VersionedValue,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let loss = self.lost_writes.overwrite(key, *replaced.origin, *winner.origin, ctx);
        if loss == Some(Loss::ToEarlierWrite) {
            ctx.notable(|| {
                Text::new("lww-overwritten")
                    .with("key", names::format_key(key))
                    .with("peer", NodeId(winner.version.node))
                    .with("clock", Arg::Time(replaced.version.time))
                    .with("kept", Arg::Time(winner.version.time))
            });
        }
    }

    /// Whether the stored version wins against an incoming one.
    fn stored_version_wins(&self, stored: Version, other: Version) -> bool {
        stored > other && self.config.broken != PlantedBug::LastArrival
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        match op.function {
            Function::Read | Function::Call => {
                let value = self.items.get(&op.key).map(|item| item.value);
                request.reply(Answer::Ok(value), ctx);
            }
            Function::Write if ctx.disk_is_full() => request.reply(Answer::Refused(Cause::Error), ctx),
            Function::Write => {
                let version = Version { time: ctx.clock(), node: ctx.me().0 };
                let origin = WriteOrigin::new(self.items.get(&op.key).map(|stored| *stored.origin), ctx);
                let item = VersionedValue { version, value: op.value, origin };
                let previous = self.items.get(&op.key).map(|stored| stored.version);
                self.trail.writes.insert(op.key, (item, previous));
                self.trail.written_at.insert(op.key, ctx.elapsed());
                let is_stored = self.merge(op.key, item, ctx);
                if !is_stored {
                    let stored = self.items.get(&op.key).map_or(0, |stored| stored.version.time);
                    ctx.notable(|| {
                        Text::new("lww-discards")
                            .with("client", request.client)
                            .with("key", op.key)
                            .with("clock", Arg::Time(version.time))
                            .with("kept", Arg::Time(stored))
                    });
                }
                self.ticket += 1;
                self.awaiting_sync.insert(self.ticket, request);
                self.lost_writes.accept(op.key, *origin, is_stored, self.ticket);
                ctx.sync(self.ticket);
            }
            _ => request.reply(Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    fn handle_gossip(&mut self, from: NodeId, message: &Gossip, ctx: &mut Ctx<'_, Self>) {
        match message {
            Gossip::Digest(peer_versions) => {
                // A digest is sorted by key.
                let peer_version = |key: &u64| {
                    peer_versions
                        .binary_search_by_key(key, |(key, _)| *key)
                        .map(|index| peer_versions[index].1)
                };
                let peer_lacks =
                    |key, item: &VersionedValue| !peer_version(key).is_ok_and(|it| it >= item.version);
                let newer = self.items.iter().filter(|(key, item)| peer_lacks(*key, item));
                let newer: Vec<(u64, VersionedValue)> = newer.map(|(key, item)| (*key, *item)).collect();
                let requested_keys = peer_versions
                    .iter()
                    .filter(|(key, version)| self.items.get(key).is_none_or(|item| item.version < *version));
                let requested_keys: Vec<u64> = requested_keys.map(|(key, _)| *key).collect();
                if !newer.is_empty() || !requested_keys.is_empty() {
                    ctx.send(from, Envelope::Server(Gossip::Repair(newer.into(), requested_keys.into())));
                }
            }
            Gossip::Repair(items, requested_keys) => {
                self.trail.forget_old_repairs(ctx.elapsed());
                let mut repaired = 0_u64;
                for (key, item) in items.iter() {
                    let previous = self.items.get(key).map(|stored| stored.value);
                    if self.merge(*key, *item, ctx) {
                        repaired += 1;
                        self.trail.repairs.push(Repair {
                            key: *key,
                            previous,
                            peer: from.0,
                            at: ctx.elapsed(),
                        });
                    }
                }
                if repaired > 0 {
                    self.ticket += 1;
                    ctx.sync(self.ticket);
                    ctx.note(|| {
                        Text::new("anti-entropy-repaired").with("count", repaired).with("peer", from)
                    });
                }
                let wanted: Vec<(u64, VersionedValue)> = requested_keys
                    .iter()
                    .filter_map(|key| self.items.get(key).map(|item| (*key, *item)))
                    .collect();
                if !wanted.is_empty() {
                    ctx.send(from, Envelope::Server(Gossip::Repair(wanted.into(), Arc::new([]))));
                }
            }
        }
    }
}

impl Node for Replica {
    type Message = Envelope<Gossip>;
    type Timer = Reconcile;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        // Start at a random phase, so that replicas do not reconcile in lockstep.
        let first = ctx.draw(PARTNER, u64::MAX) % self.config.interval.max(1);
        ctx.set_timer(first, Reconcile);
    }

    fn keep_display_state(&mut self, crashed: Self) {
        // The rest of the trail has times on a clock that restarts.
        self.trail.writes = crashed.trail.into_inner().writes;
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.items = disk.0.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Gossip>, ctx: &mut Ctx<'_, Self>) {
        self.replaced.clear();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle_gossip(from, &message, ctx),
        }
    }

    fn timer(&mut self, _: Reconcile, ctx: &mut Ctx<'_, Self>) {
        self.rounds += 1;
        if !self.peers.is_empty() {
            let index = draw::below(ctx.draw(PARTNER, self.rounds), self.peers.len() as u32);
            let versions: Vec<(u64, Version)> =
                self.items.iter().map(|(key, item)| (*key, item.version)).collect();
            ctx.send(self.peers[index as usize], Envelope::Server(Gossip::Digest(versions.into())));
        }
        ctx.set_timer(self.config.interval, Reconcile);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.lost_writes.acknowledge(ticket, ctx);
        let later = self.awaiting_sync.split_off(&(ticket + 1));
        for (_, request) in std::mem::replace(&mut self.awaiting_sync, later) {
            request.reply(Answer::Ok(None), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Gossip>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let words = self.items.iter().flat_map(|(key, item)| [*key, item.version.time, item.value]);
        digest::of(&[Digest::new().all(words).end(), self.rounds, self.awaiting_sync.len() as u64])
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::replica(self, status, detail)
    }
}
