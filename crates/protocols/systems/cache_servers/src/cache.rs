//! A cache server stores values in memory, and hands out a lease on each miss.

use std::sync::Arc;

use netsplit_parts::rate::Rate;
use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::database::Disk;
use super::message::{Cached, Row};
use super::{Member, SharedConfig, Timer, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

#[derive(Clone, Debug)]
pub struct Cache {
    shared: Arc<SharedConfig>,
    pub(super) me: NodeId,
    /// The cached value of each key, with the number of the write that produced it.
    pub(super) items: Map<u64, Row>,
    /// The outstanding lease of each key that a client is fetching.
    leases: Map<u64, u64>,
    last_lease: u64,
    /// The number of the latest write that invalidated each key.
    pub(super) deleted: Map<u64, u64>,
    /// The key that the latest event stored, for the invariant check.
    pub(super) just_stored: Option<u64>,
    pub(super) hits: u64,
    pub(super) misses: u64,
    /// Whether the server has been removed from the server list.
    pub(super) is_removed: bool,
    pub(super) read_rate: DisplayOnly<Rate>,
    pub(super) hit_rate: DisplayOnly<Rate>,
}

impl Cache {
    pub(super) fn new(shared: Arc<SharedConfig>, me: NodeId) -> Self {
        Self {
            shared,
            me,
            items: Map::new(),
            leases: Map::new(),
            last_lease: 0,
            deleted: Map::new(),
            just_stored: None,
            hits: 0,
            misses: 0,
            is_removed: false,
            read_rate: DisplayOnly::default(),
            hit_rate: DisplayOnly::default(),
        }
    }

    fn announce_membership(&self, ctx: &mut Ctx<'_, Member>) {
        let clients = self.shared.clients.iter().copied();
        ctx.send_all(clients, &Envelope::Server(Cached::ServerListUpdate(!self.is_removed)));
    }

    fn get(&mut self, operation: u64, key: u64, now: Nanos) -> Cached {
        self.read_rate.record(now);
        if let Some(row) = self.items.get(&key) {
            self.hit_rate.record(now);
            self.hits += 1;
            return Cached::Hit(operation, *row);
        }
        self.misses += 1;
        let last_lease = &mut self.last_lease;
        let lease = *self.leases.get_or_insert_with(key, || {
            *last_lease += 1;
            *last_lease
        });
        Cached::Miss(operation, lease)
    }

    fn fill(&mut self, key: u64, row: Row, lease: u64, ctx: &mut Ctx<'_, Member>) {
        if self.shared.config.leases && self.leases.get(&key) != Some(&lease) {
            // Another client with the same lease may have filled the key first, so log only a set that is
            // stale.
            let (_, row_write) = row;
            if self.deleted.get(&key).is_some_and(|write| *write > row_write) {
                ctx.note(|| Text::new("cache-refuses").with("key", netsplit_parts::names::format_key(key)));
            }
            return;
        }
        self.leases.remove(&key);
        self.items.insert(key, row);
        self.just_stored = Some(key);
    }
}

impl Role<Member> for Cache {
    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        // Leases from before a restart must not match new ones.
        self.last_lease = u64::from(ctx.incarnation()) << 32;
        if self.shared.initial_caches().all(|cache| cache != self.me.0) {
            ctx.notable(|| Text::new("cache-joins"));
            self.announce_membership(ctx);
        } else if ctx.incarnation() == 0 {
            let copies = self.shared.config.copies as usize;
            let is_local =
                |key: &u64| self.shared.placement.servers_of_key(*key, copies).contains(&self.me.0);
            self.items = (0..self.shared.keys).filter(is_local).map(|key| (key, (None, 0))).collect();
        } else {
            ctx.note(|| Text::new("cache-restarts-empty"));
        }
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Cached>, ctx: &mut Ctx<'_, Member>) {
        self.just_stored = None;
        let Envelope::Server(message) = message else { return };
        let answer = match message {
            Cached::Get(operation, key) => self.get(operation, key, ctx.elapsed()),
            Cached::Set(key, row, lease) => return self.fill(key, row, lease, ctx),
            Cached::Delete(operation, key, write) => {
                self.items.remove(&key);
                self.leases.remove(&key);
                let latest = self.deleted.get_or_insert_with(key, || write);
                *latest = write.max(*latest);
                Cached::Deleted(operation)
            }
            Cached::Hello => Cached::ServerListUpdate(!self.is_removed),
            _ => return,
        };
        ctx.send(from, Envelope::Server(answer));
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        if action.id != "decommission" || action.node != Some(self.me) || self.is_removed {
            return false;
        }
        self.is_removed = true;
        ctx.notable(|| Text::new("cache-leaves"));
        self.announce_membership(ctx);
        true
    }

    fn demand(&self, _: NodeId, _: &Envelope<Cached>) -> Nanos {
        self.shared.config.service
    }

    fn digest(&self) -> u64 {
        let counts =
            [self.items.len() as u64, self.hits, self.misses, self.last_lease, u64::from(self.is_removed)];
        Digest::new().all(counts).end()
    }

    fn heap_bytes(&self) -> usize {
        1_024 + 32 * self.items.len() + 16 * (self.deleted.len() + self.leases.len())
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::cache(self, status, detail)
    }
}
