//! The network's properties: defaults for all links, latencies between zones, and overrides for single links.

use crate::record::{FieldVisitor, Record, impl_enum_field, impl_serde};
use crate::{Distribution, Scenario};
use std::collections::BTreeMap;

/// Latency overrides for particular kinds of message, keyed by the system's name for the kind.
pub type MessageLatencies = BTreeMap<String, Distribution>;

/// Zones and per-link settings, which override the defaults in [`Network`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Topology {
    /// The racks or regions.
    pub zones: Vec<Zone>,
    /// Latencies between zones, and within one (`from` equal to `to`).
    pub zone_latency: Vec<ZoneLatency>,
    /// Overrides for single links. They take precedence over zone latencies.
    pub links: Vec<LinkSpec>,
}

impl Record for Topology {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("zones", &mut self.zones);
        visitor.optional("zone_latency", &mut self.zone_latency);
        visitor.optional("links", &mut self.links);
    }
}

/// A group of nodes in the same rack or region.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Zone {
    /// The zone's unique name.
    pub name: String,
    /// The member nodes. A node belongs to at most one zone.
    pub nodes: Vec<String>,
}

impl Record for Zone {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("name", &mut self.name);
        visitor.always("nodes", &mut self.nodes);
    }
}

/// The latency between two zones.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ZoneLatency {
    pub from: String,
    /// The destination zone, which may equal the source.
    pub to: String,
    /// The one-way message delay.
    pub latency: Distribution,
    /// Whether this applies only from `from` to `to`, instead of in both directions.
    pub one_way: bool,
}

impl Record for ZoneLatency {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("from", &mut self.from);
        visitor.required("to", &mut self.to);
        visitor.required("latency", &mut self.latency);
        visitor.optional("one_way", &mut self.one_way);
    }
}

/// Overrides for one link. Omitted properties come from the zone latencies and from [`Network`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinkSpec {
    pub from: String,
    pub to: String,
    /// The one-way message delay.
    pub latency: Option<Distribution>,
    /// The probability that a message is lost.
    pub loss: Option<f64>,
    /// Bytes per second; 0 is unlimited.
    pub bandwidth: Option<u64>,
    /// The delivery semantics.
    pub transport: Option<Transport>,
    /// Latency overrides for particular kinds of message on this link.
    pub messages: MessageLatencies,
    /// Whether this applies only from `from` to `to`, instead of in both directions.
    pub one_way: bool,
}

impl Record for LinkSpec {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("from", &mut self.from);
        visitor.required("to", &mut self.to);
        visitor.optional("latency", &mut self.latency);
        visitor.optional("loss", &mut self.loss);
        visitor.optional("bandwidth", &mut self.bandwidth);
        visitor.optional("transport", &mut self.transport);
        visitor.optional("messages", &mut self.messages);
        visitor.optional("one_way", &mut self.one_way);
    }
}

/// The delivery semantics of a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Transport {
    /// The algorithm's default, [`crate::AlgorithmDecl::transport`].
    #[default]
    Auto,
    /// Like UDP: each message is delayed independently, so messages can be reordered.
    Datagram,
    /// Like TCP: messages arrive in order and without duplicates.
    Stream,
}

impl_enum_field!(Transport { Auto: "auto", Datagram: "datagram", Stream: "stream" });

/// The default properties of all links.
#[derive(Clone, Debug, PartialEq)]
pub struct Network {
    /// The one-way message delay.
    pub latency: Distribution,
    /// The probability that a message is lost.
    pub loss: f64,
    /// The probability that a message arrives twice.
    pub duplicate: f64,
    /// The probability that a message is held back behind later ones.
    pub reorder: f64,
    /// Bytes per second; 0 is unlimited.
    pub bandwidth: u64,
    /// The delivery semantics.
    pub transport: Transport,
    /// Overrides of `latency` for particular kinds of message.
    pub messages: MessageLatencies,
}

impl Record for Network {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let mut default = Self::default();
        visitor.with_default("latency", &mut self.latency, &mut default.latency);
        visitor.with_default("loss", &mut self.loss, &mut default.loss);
        visitor.with_default("duplicate", &mut self.duplicate, &mut default.duplicate);
        visitor.with_default("reorder", &mut self.reorder, &mut default.reorder);
        visitor.with_default("bandwidth", &mut self.bandwidth, &mut default.bandwidth);
        visitor.with_default("transport", &mut self.transport, &mut default.transport);
        visitor.optional("messages", &mut self.messages);
    }
}

impl Scenario {
    /// Removes the latency overrides of all message kinds except `kinds`. Call this after switching to a
    /// different system, which has different messages.
    pub fn retain_message_latencies(&mut self, kinds: &[&str]) {
        let links = self.topology.links.iter_mut().map(|link| &mut link.messages);
        for latencies in links.chain([&mut self.network.messages]) {
            // Rebuilding the map, instead of calling `retain`, keeps `BTreeMap`'s removal code out of the
            // page's download.
            for (kind, latency) in std::mem::take(latencies) {
                if kinds.contains(&kind.as_str()) {
                    latencies.insert(kind, latency);
                }
            }
        }
    }
}

impl_serde!(Topology, Zone, ZoneLatency, LinkSpec, Transport, Network);
