//! Memory and disk alarms. While any broker has an alarm, all brokers block their publishing connections
//! (`rabbit_alarm`, `vm_memory_monitor`, `rabbit_disk_monitor`).

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{BrokerMessage, Rabbit};
use super::params::Config;
use super::{Broker, MAIN, Member, QUEUES, envelope};

/// The longest interval between disk checks, which also applies during a disk alarm (ns;
/// `DEFAULT_MAX_DISK_CHECK_INTERVAL`).
pub(crate) const MAX_DISK_CHECK_INTERVAL: Nanos = 10 * SECOND;
/// The delay before the next disk check, per free byte above the limit. It is twice the time that
/// filling the space takes at 250 MB/s (`FAST_RATE`).
const CHECK_DELAY_PER_BYTE: Nanos = 8;

const KB: u64 = 1_000;
const MB: u64 = 1_000 * KB;

/// A broker's resource alarms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Alarms {
    pub(crate) memory: bool,
    pub(crate) disk: bool,
}

/// A broker's memory and disk capacity.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Capacity {
    /// The number of messages that raises the memory alarm, or 0 for no limit.
    max_messages: u32,
    /// The disk size (bytes), or 0 for no limit.
    disk_size: u64,
    /// The free space below which the disk alarm is raised (bytes).
    disk_free_limit: u64,
    /// The disk space per message (bytes).
    message_size: u64,
    /// When the next disk check is due (ns of elapsed time).
    pub(crate) next_disk_check: Nanos,
}

impl Capacity {
    /// The capacity of a broker with these settings.
    pub(crate) fn new(config: &Config) -> Self {
        Self {
            max_messages: config.memory,
            disk_size: u64::from(config.disk) * MB,
            disk_free_limit: u64::from(config.disk_free_limit) * MB,
            message_size: u64::from(config.message_size) * KB,
            next_disk_check: 0,
        }
    }
}

impl Broker {
    /// The free disk space (MB), or `None` if the disk is unlimited.
    pub(crate) fn free_disk_mb(&self) -> Option<u64> {
        (self.capacity.disk_size > 0).then(|| self.free_disk_bytes() / MB)
    }

    fn free_disk_bytes(&self) -> u64 {
        if self.capacity.disk_size == 0 {
            return u64::MAX;
        }
        let local_queues = (0..QUEUES).filter(|queue| self.plan.has_replica(self.me, *queue));
        let stored: usize = local_queues.map(|queue| self.queues[queue as usize].fifo.stored_count()).sum();
        self.capacity.disk_size.saturating_sub(stored as u64 * self.capacity.message_size)
    }

    fn memory_is_full(&self) -> bool {
        let fifo = &self.queues[MAIN as usize].fifo;
        self.capacity.max_messages > 0
            && fifo.waiting() + fifo.unacknowledged() >= self.capacity.max_messages as usize
    }

    /// Whether this broker has raised an alarm and still holds too many messages for it to clear.
    pub(super) fn is_over_capacity(&self) -> bool {
        self.gate.alarms.contains_key(&self.me)
            && (self.memory_is_full() || self.free_disk_bytes() < self.capacity.disk_free_limit)
    }

    /// Doubles the memory or the disk that is full until the messages fit. False if neither is full.
    pub(super) fn add_capacity(&mut self, ctx: &mut Ctx<'_, Member>) -> bool {
        if !self.is_over_capacity() {
            return false;
        }
        while self.memory_is_full() {
            self.capacity.max_messages *= 2;
        }
        while self.free_disk_bytes() < self.capacity.disk_free_limit {
            self.capacity.disk_size *= 2;
        }
        self.capacity.next_disk_check = 0;
        self.check_alarms(ctx);
        true
    }

    /// Records that a broker has raised or cleared its alarms.
    pub(super) fn set_alarms(&mut self, broker: u32, alarms: Alarms) {
        if alarms != Alarms::default() {
            self.gate.alarms.insert(broker, alarms);
        } else if self.gate.alarms.remove(&broker).is_some() && self.gate.alarms.is_empty() {
            self.gate.reset_publishers();
        }
    }

    fn disk_is_full(&mut self, was_full: bool, ctx: &Ctx<'_, Member>) -> bool {
        if ctx.elapsed() < self.capacity.next_disk_check {
            return was_full;
        }
        let free = if ctx.disk_is_full() { 0 } else { self.free_disk_bytes() };
        let headroom = free.checked_sub(self.capacity.disk_free_limit);
        let delay = headroom.map_or(MAX_DISK_CHECK_INTERVAL, |headroom| {
            MAX_DISK_CHECK_INTERVAL.min(headroom.saturating_mul(CHECK_DELAY_PER_BYTE))
        });
        self.capacity.next_disk_check = ctx.elapsed() + delay;
        headroom.is_none()
    }

    /// Checks memory and disk usage, and notifies the other brokers if an alarm has changed.
    pub(super) fn check_alarms(&mut self, ctx: &mut Ctx<'_, Member>) {
        let before = self.gate.alarms.get(&self.me).copied().unwrap_or_default();
        let alarms = Alarms { memory: self.memory_is_full(), disk: self.disk_is_full(before.disk, ctx) };
        if alarms == before {
            return;
        }
        self.set_alarms(self.me, alarms);
        for peer in (0..self.plan.brokers).filter(|peer| *peer != self.me) {
            ctx.send(NodeId(peer), envelope(Rabbit::Broker(BrokerMessage::ResourceAlarm(alarms))));
        }
        if alarms.memory != before.memory {
            ctx.notable(|| Text::new(if alarms.memory { "rabbitmq-full" } else { "rabbitmq-room" }));
        }
        if alarms.disk != before.disk {
            ctx.notable(|| Text::new(if alarms.disk { "rabbitmq-disk-full" } else { "rabbitmq-disk-room" }));
        }
    }
}
