//! Memory and disk alarms. While any broker has an alarm, all brokers block their publishing connections
//! (`rabbit_alarm`, `vm_memory_monitor`, `rabbit_disk_monitor`).

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Rabbit, Talk};
use super::params::Config;
use super::{Broker, MAIN, Member, QUEUES, say};

/// The longest interval between disk checks, which also applies during a disk alarm (ns;
/// `DEFAULT_MAX_DISK_CHECK_INTERVAL`).
const SELDOM: Nanos = 10 * SECOND;
/// The delay before the next disk check, per free byte above the limit (ns). It is twice the time that
/// filling the space takes at 250 MB/s (`FAST_RATE`).
const FILLS: Nanos = 8;

const KB: u64 = 1_000;
const MB: u64 = 1_000 * KB;

/// A broker's resource alarms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Full {
    /// Whether the memory alarm is raised.
    pub memory: bool,
    /// Whether the disk alarm is raised.
    pub disk: bool,
}

/// A broker's memory and disk capacity.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// The number of messages that raises the memory alarm, or 0 for no limit.
    memory: u32,
    /// The disk size (bytes), or 0 for no limit.
    disk: u64,
    /// The free space below which the disk alarm is raised (bytes).
    limit: u64,
    /// The disk space per message (bytes).
    message: u64,
    /// When the next disk check is due (ns of elapsed time).
    next: Nanos,
}

impl Room {
    /// The capacity of a broker with these settings.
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
    /// The free disk space (MB), or `None` if the disk is unlimited.
    #[must_use]
    pub fn free(&self) -> Option<u64> {
        (self.room.disk > 0).then(|| self.left() / MB)
    }

    /// The free disk space in bytes.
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

    /// Records that a broker has raised or cleared its alarms.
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

    /// Checks memory and disk usage, and notifies the other brokers if an alarm has changed.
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
