//! How much room a broker has for messages, in memory and on disk. While one of them lacks it, no broker reads from connections that
//! publish (`rabbit_alarm`, `vm_memory_monitor`, `rabbit_disk_monitor`).

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Rabbit, Talk};
use super::params::Config;
use super::{Broker, MAIN, Member, QUEUES, say};

/// A disk is looked at again after so long at the latest, and where it was full not before (ns; `DEFAULT_MAX_DISK_CHECK_INTERVAL`).
const SELDOM: Nanos = 10 * SECOND;
/// It is looked at again after so long for each byte that is left above the limit (ns): twice the time in which 250 MB a second fill it
/// (`FAST_RATE`).
const FILLS: Nanos = 8;

const KB: u64 = 1_000;
const MB: u64 = 1_000 * KB;

/// Where a broker has too little room.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Full {
    /// In its memory.
    pub memory: bool,
    /// On its disk.
    pub disk: bool,
}

/// The room that a broker has.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// So many messages fill its memory; 0: none do.
    memory: u32,
    /// The size of its disk (bytes); 0: no messages fill it.
    disk: u64,
    /// So much of that has to be free (bytes).
    limit: u64,
    /// What a message takes of it (bytes).
    message: u64,
    /// When it looks at its disk again (ns of elapsed time).
    next: Nanos,
}

impl Room {
    /// The room of a broker with these settings.
    #[must_use]
    pub fn new(own: &Config) -> Self {
        Self {
            memory: own.memory,
            disk: u64::from(own.disk) * MB,
            limit: u64::from(own.disk_free_limit) * MB,
            message: u64::from(own.message_size) * KB,
            next: 0,
        }
    }
}

impl Broker {
    /// What its messages leave free on its disk (MB); nothing where they do not fill it.
    #[must_use]
    pub fn free(&self) -> Option<u64> {
        (self.room.disk > 0).then(|| self.left() / MB)
    }

    /// The same in bytes.
    fn left(&self) -> u64 {
        if self.room.disk == 0 {
            return u64::MAX;
        }
        let own = (0..QUEUES).filter(|queue| self.plan.has(self.me, *queue));
        let kept: usize = own.map(|queue| self.queues[queue as usize].fifo.kept()).sum();
        self.room.disk.saturating_sub(kept as u64 * self.room.message)
    }

    fn memory_is_full(&self) -> bool {
        let fifo = &self.queues[MAIN as usize].fifo;
        self.room.memory > 0 && fifo.waiting() + fifo.unacknowledged() >= self.room.memory as usize
    }

    /// Whether this broker has raised an alarm and still holds too many messages for it to clear.
    pub(super) fn is_over_capacity(&self) -> bool {
        self.gate.full.contains_key(&self.me) && (self.memory_is_full() || self.left() < self.room.limit)
    }

    /// Doubles the memory or the disk that is full until the messages fit. False if neither is full.
    pub(super) fn add_capacity(&mut self, ctx: &mut Ctx<'_, Member>) -> bool {
        if !self.is_over_capacity() {
            return false;
        }
        while self.memory_is_full() {
            self.room.memory *= 2;
        }
        while self.left() < self.room.limit {
            self.room.disk *= 2;
        }
        self.room.next = 0;
        self.look_at_room(ctx);
        true
    }

    /// A broker has too little room, or enough again.
    pub(super) fn alarm(&mut self, broker: u32, full: Full) {
        if full != Full::default() {
            self.gate.full.insert(broker, full);
        } else if self.gate.full.remove(&broker).is_some() && self.gate.full.is_empty() {
            self.gate.reopen();
        }
    }

    fn disk_is_full(&mut self, before: bool, ctx: &Ctx<'_, Member>) -> bool {
        if ctx.elapsed() < self.room.next {
            return before;
        }
        let left = if ctx.disk_is_full() { 0 } else { self.left() };
        let above = left.checked_sub(self.room.limit);
        let wait = above.map_or(SELDOM, |above| SELDOM.min(above.saturating_mul(FILLS)));
        self.room.next = ctx.elapsed() + wait;
        above.is_none()
    }

    /// Looks whether it has room, and tells the others where that has changed.
    pub(super) fn look_at_room(&mut self, ctx: &mut Ctx<'_, Member>) {
        let before = self.gate.full.get(&self.me).copied().unwrap_or_default();
        let full = Full { memory: self.memory_is_full(), disk: self.disk_is_full(before.disk, ctx) };
        if full == before {
            return;
        }
        self.alarm(self.me, full);
        for peer in (0..self.plan.brokers).filter(|peer| *peer != self.me) {
            ctx.send(NodeId(peer), say(Rabbit::Talk(Talk::Alarm(full))));
        }
        if full.memory != before.memory {
            ctx.notable(|| Text::new(if full.memory { "rabbitmq-full" } else { "rabbitmq-room" }));
        }
        if full.disk != before.disk {
            ctx.notable(|| Text::new(if full.disk { "rabbitmq-disk-full" } else { "rabbitmq-disk-room" }));
        }
    }
}
