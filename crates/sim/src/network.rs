//! Network configuration: a link profile for each pair of zones, with overrides for individual links.
//!
//! # Stream timeouts
//!
//! Streams time out as they do in Linux (Documentation/networking/ip-sysctl.rst): after 131 s if the
//! connection was never established (`tcp_syn_retries` = 6), and after 924.6 s if data is not acknowledged
//! (`tcp_retries2` = 15). Real systems apply shorter timeouts of their own:
//!
//! - A system with keepalives sets [`NodeMeta::keepalive_timeouts`](crate::core::NodeMeta::keepalive_timeouts).
//! - A system that opens a connection per request uses [`Context::send_within`](crate::Context::send_within),
//!   and can model the handshake with [`Context::send_syn`](crate::Context::send_syn).
//!
//! # Simplification
//!
//! Linux doubles the retransmission timeout from 200 ms up to 120 s, so after a partition heals, a connection
//! can stay silent for as long as the partition lasted. Here the backoff stops at 1.6 s, as if the system had
//! opened a new connection in the meantime.

use crate::distribution::Distribution;
use crate::draw;
use crate::small::Map;
use crate::time::{MILLISECOND, Nanos, SECOND};

/// Derives the draw for the link's own latency from a message's draw. `core::send` uses other numbers.
const LINK_LATENCY_DRAW: u64 = 5;

/// The delivery guarantees of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transport {
    /// Like UDP: each message has an independent delay, and can be lost, duplicated or reordered.
    Datagram,
    /// Like TCP: messages arrive in order and without duplicates, and packet loss only delays them. The
    /// connection breaks if a node crashes or nothing gets through for too long.
    Stream,
}

/// A separate latency for one kind of message.
#[derive(Clone, Debug, PartialEq)]
pub struct LatencyOverride {
    /// The [`kind`](crate::node::Message::kind) of message that it applies to.
    pub kind: u8,
    /// The latency of those messages.
    pub latency: Distribution,
    /// Whether `latency` is added to the link's latency instead of replacing it.
    pub is_added: bool,
}

/// The behavior of a link when no fault is active.
#[derive(Clone, Debug, PartialEq)]
pub struct Profile {
    /// The one-way latency.
    pub latency: Distribution,
    /// Latency overrides for particular kinds of message.
    pub latency_overrides: Vec<LatencyOverride>,
    /// The probability that a transmission is lost.
    pub loss: f64,
    /// The probability that a datagram arrives twice.
    pub duplicate: f64,
    /// The probability that a datagram is delayed by `reorder_by`.
    pub reorder: f64,
    /// The extra latency of a reordered datagram.
    pub reorder_by: Nanos,
    /// The capacity in bytes per second, or 0 for unlimited. Messages queue for a busy link.
    pub bandwidth: u64,
    /// The delivery guarantees.
    pub transport: Transport,
}

impl Profile {
    /// Creates a lossless link with unlimited bandwidth.
    pub fn new(latency: Distribution, transport: Transport) -> Self {
        Self {
            latency,
            latency_overrides: Vec::new(),
            loss: 0.0,
            duplicate: 0.0,
            reorder: 0.0,
            reorder_by: 50 * MILLISECOND,
            bandwidth: 0,
            transport,
        }
    }

    /// Converts a draw to the latency of a message of this kind.
    #[inline]
    pub(crate) fn sample_latency(&self, kind: u8, bits: u64) -> Nanos {
        match self.latency_overrides.iter().find(|entry| entry.kind == kind) {
            None => self.latency.sample(bits),
            Some(entry) if entry.is_added => {
                // A second draw keeps the two latencies independent.
                let link_bits = draw::keyed(bits, LINK_LATENCY_DRAW);
                entry.latency.sample(bits).saturating_add(self.latency.sample(link_bits))
            }
            Some(entry) => entry.latency.sample(bits),
        }
    }
}

/// The links between all nodes.
#[derive(Clone, Debug)]
pub struct Network {
    /// The link profiles. The first one is the default.
    pub profiles: Vec<Profile>,
    /// The number of zones, at least 1.
    pub zones: u16,
    /// The profile index for each pair of zones, stored at `from * zones + to`. If empty, the default
    /// applies.
    pub by_zone: Vec<u16>,
    /// The profile index for individual links. It takes precedence over `by_zone`.
    pub by_link: Map<DirectedLink, u16>,
    /// The initial retransmission timeout of a stream. It doubles up to three times.
    pub retransmit_timeout: Nanos,
    /// The timeout for establishing a connection, capped by the stall timeout. Both ends are notified when it
    /// expires.
    pub(crate) connect_timeout: Nanos,
    /// The timeout for a stream that makes no progress. Both ends are notified when it expires.
    pub stall_timeout: Nanos,
}

impl Network {
    /// Creates a network with one zone, in which every link has the same profile.
    pub fn uniform(profile: Profile) -> Self {
        Self {
            profiles: vec![profile],
            zones: 1,
            by_zone: Vec::new(),
            by_link: Map::new(),
            retransmit_timeout: 200 * MILLISECOND,
            connect_timeout: 131 * SECOND,
            stall_timeout: 924_600 * MILLISECOND,
        }
    }

    /// Returns true if links do nothing but delay each message independently, whatever its kind.
    pub(crate) fn is_delay_only(&self) -> bool {
        self.profiles.iter().all(|link| {
            link.transport == Transport::Datagram
                && link.latency_overrides.is_empty()
                && link.loss == 0.0
                && link.duplicate == 0.0
                && link.reorder == 0.0
                && link.bandwidth == 0
        })
    }

    /// Returns the latency if it is the same constant on all links.
    pub(crate) fn constant_latency(&self) -> Option<Nanos> {
        match self.profiles.first()?.latency {
            Distribution::Constant(latency) if self.by_zone.is_empty() && self.by_link.is_empty() => {
                Some(latency)
            }
            _ => None,
        }
    }

    /// Returns the profile of the link from node `from` to node `to`, given their zones.
    #[inline]
    pub fn profile(&self, from: u32, to: u32, from_zone: u16, to_zone: u16) -> &Profile {
        let mut index = 0;
        if !self.by_zone.is_empty() {
            index = self.by_zone[usize::from(from_zone) * usize::from(self.zones) + usize::from(to_zone)];
        }
        if !self.by_link.is_empty() {
            index = self.by_link.get(&DirectedLink { from, to }).copied().unwrap_or(index);
        }
        &self.profiles[usize::from(index)]
    }
}

/// The link from one node to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DirectedLink {
    pub from: u32,
    pub to: u32,
}

impl DirectedLink {
    pub const fn new(from: u32, to: u32) -> Self {
        Self { from, to }
    }

    /// Whether it connects these nodes, in either direction.
    pub fn joins(self, a: u32, b: u32) -> bool {
        self == Self::new(a, b) || self == Self::new(b, a)
    }
}
