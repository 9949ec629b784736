//! The engine's data about each node.
//!
//! [`NodeMeta`] is the configuration. The runtime state is split three ways for cache efficiency:
//! [`NodeState`] has what every event needs, `Endpoint` has what a sender needs to know about a receiver, and
//! `Machine` has the rest.
//!
//! A *draw* is a pseudorandom `u64`, computed by hashing a *key*. An *incarnation* is one lifetime of a node's
//! process.

use super::clock::Clock;
use super::disk::Disk;
use super::work::SharedCores;
use super::{LinkEffect, NONE, SlowedWork};
use crate::distribution::Distribution;
use crate::draw;
use crate::time::{MILLISECOND, Nanos};

/// The configuration of a node: its name, location and simulated hardware.
#[derive(Clone, Debug)]
pub struct NodeMeta {
    /// The node's name. Its draws are derived from this name.
    pub name: String,
    /// The node's index in the system's table of [roles](crate::declare::NodeRole).
    pub role: u8,
    /// The index of the node's network zone.
    pub zone: u16,
    /// The number of workers that process messages with a [`demand`](crate::Node::demand), or 0 for
    /// unlimited.
    pub workers: u32,
    /// The maximum number of messages that can wait for a worker, or 0 for unlimited.
    pub queue_limit: u32,
    /// The number of cores that jobs from [`Context::start_work`](crate::Context::start_work) share, or 0 to
    /// give each job a dedicated core. This is independent of `workers`.
    pub cores: u32,
    /// Whether the node stays out of the run until an `add_node` action starts it.
    pub absent: bool,
    /// The time that one disk write takes.
    pub write_time: Distribution,
    /// The time that one disk sync takes.
    pub sync_time: Distribution,
    /// The times after which the node closes silent connections.
    ///
    /// If both ends have a timeout, the shorter one applies. Leave this empty for a system without
    /// keepalives, so that only the [network's timeouts](crate::network) apply.
    pub keepalive_timeouts: Vec<KeepaliveTimeout>,
}

impl NodeMeta {
    /// Creates a node in zone 0 with unlimited processing capacity, instant writes and 1 ms syncs.
    pub fn new(name: String, role: u8) -> Self {
        Self {
            name,
            role,
            zone: 0,
            workers: 0,
            queue_limit: 0,
            cores: 0,
            absent: false,
            write_time: Distribution::Constant(0),
            sync_time: Distribution::Constant(MILLISECOND),
            keepalive_timeouts: Vec::new(),
        }
    }

    /// Returns this node's keepalive timeout for connections to peers with the given role.
    pub(crate) fn keepalive_timeout(&self, peer_role: u8) -> Option<Nanos> {
        self.keepalive_timeouts
            .iter()
            .find(|timeout| timeout.peer_role == peer_role)
            .map(|timeout| timeout.timeout)
    }
}

/// How long a node's connections to the nodes of one role may be silent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeepaliveTimeout {
    pub peer_role: u8,
    pub timeout: Nanos,
}

/// The frequently accessed runtime state of a node. It fills exactly one cache line.
#[derive(Clone, Debug)]
#[repr(align(64))]
pub struct NodeState {
    /// Whether the process is running. A paused process counts as running.
    pub up: bool,
    /// Whether the node has yet to join.
    pub absent: bool,
    /// Whether the machine is off, so that it ignores connections instead of refusing them.
    pub is_powered_off: bool,
    /// Whether the disk is stalled, so that syncs do not complete.
    pub is_disk_stalled: bool,
    /// Whether the disk is full, so that writes fail.
    pub is_disk_full: bool,
    /// Whether the clock shows true time and work runs at normal speed, so that [`Machine`] need not be read.
    pub(crate) nominal: bool,
    /// Whether the process is running and not paused.
    pub(crate) runnable: bool,
    /// Whether the node is runnable and no link fault is active anywhere, so that datagrams need no checks.
    pub(crate) unobstructed: bool,
    /// The incarnation number: how many times the process has ended.
    pub incarnation: u32,
    /// The number of active pause faults.
    pub(crate) pauses: u16,
    /// The number of active crash faults.
    pub(crate) crashes: u16,
    /// The number of jobs in service. See [`Context::load`](crate::Context::load).
    pub busy: u32,
    /// The number of jobs waiting.
    pub queued: u32,
    /// A copy of [`NodeMeta::workers`].
    pub(crate) workers: u32,
    /// A copy of [`Endpoint::node_key`].
    pub(crate) node_key: u64,
    /// The key for the draws of the current incarnation.
    pub(crate) incarnation_key: u64,
    /// The reading of the node's clock when the current incarnation started.
    pub(crate) started_at: Nanos,
    /// When the node last sent a message, or `u64::MAX` if it never has. This field and `sole_receiver` serve
    /// to number the messages that are sent to one receiver at the same time.
    pub(crate) last_send_time: Nanos,
    /// The receiver of the only message sent at `last_send_time`, or `NONE` if [`Machine::receivers`] lists
    /// several.
    pub(crate) sole_receiver: u32,
}

const _: () = assert!(size_of::<NodeState>() == 64);

impl NodeState {
    pub(super) fn new(meta: &NodeMeta, node_key: u64) -> Self {
        Self {
            up: false,
            absent: meta.absent,
            is_powered_off: true,
            is_disk_stalled: false,
            is_disk_full: false,
            nominal: true,
            runnable: false,
            unobstructed: false,
            incarnation: 0,
            pauses: 0,
            crashes: 0,
            busy: 0,
            queued: 0,
            workers: meta.workers,
            node_key,
            incarnation_key: draw::join(node_key, 1),
            started_at: 0,
            last_send_time: u64::MAX,
            sole_receiver: NONE,
        }
    }

    /// Returns true if a pause fault is active on the node.
    pub fn paused(&self) -> bool {
        self.pauses > 0
    }

    /// Recomputes `runnable` and `unobstructed`. Call it whenever an incarnation or a fault starts or ends.
    pub(crate) fn refresh_flags(&mut self, link_effects: &[LinkEffect]) {
        self.runnable = self.up && !self.paused();
        self.unobstructed = self.runnable && link_effects.is_empty();
    }
}

/// The data about a receiver that sending a message needs. It is small, so that thousands of these fit in the
/// cache.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Endpoint {
    /// A hash of the seed and the node's name. The draws for a link combine the keys of both ends.
    pub node_key: u64,
    /// When this node was last added to any sender's [`Machine::receivers`]. It lets most sends skip
    /// searching there.
    pub last_listed_at: Nanos,
}

/// The less frequently accessed runtime state of a node: its clock, disk and processor.
#[derive(Clone, Debug)]
pub(crate) struct Machine {
    pub clock: Clock,
    pub disk: Disk,
    /// The factor by which faults multiply the duration of work.
    pub slowdown: f64,
    pub slowed_work: SlowedWork,
    /// A copy of [`NodeMeta::queue_limit`].
    pub queue_limit: u32,
    /// The first slot in the linked list of messages that are waiting for a worker.
    pub queue_head: u32,
    pub queue_tail: u32,
    /// Allocated when the node first starts a job on shared cores.
    pub shared_cores: Option<Box<SharedCores>>,
    /// The slots of the events that came due while the node was paused.
    pub parked: Vec<u32>,
    /// The receivers of all messages sent at [`NodeState::last_send_time`], if there were several.
    pub receivers: Vec<u32>,
    /// How long the process takes to restart.
    pub restart_time: Nanos,
    /// When the restart in progress completes.
    pub starts_at: Option<Nanos>,
    /// The longest restart delay that the process has requested when exiting.
    pub max_supervisor_delay: Nanos,
    /// Whether the process is down because it called [`Context::halt`](crate::Context::halt).
    pub has_halted: bool,
    /// Whether the machine has been without power since its process last ran.
    pub was_off: bool,
}

impl Machine {
    pub(super) fn new(meta: &NodeMeta) -> Self {
        Self {
            clock: Clock::default(),
            disk: Disk::default(),
            slowdown: 1.0,
            slowed_work: SlowedWork::default(),
            queue_limit: meta.queue_limit,
            queue_head: NONE,
            queue_tail: NONE,
            shared_cores: None,
            parked: Vec::new(),
            receivers: Vec::new(),
            restart_time: 0,
            starts_at: None,
            max_supervisor_delay: 0,
            has_halted: false,
            was_off: false,
        }
    }

    #[expect(clippy::float_cmp, reason = "the factor is exactly 1.0 if no fault applies")]
    pub(super) fn is_slowed(&self) -> bool {
        self.slowdown != 1.0
    }
}
