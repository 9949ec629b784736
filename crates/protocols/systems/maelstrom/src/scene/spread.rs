//! Infers which servers have which values of a set.
//!
//! A program's memory is hidden, so a server counts as having a value once it has received a message that contains
//! the value. Each read corrects that guess in both directions.

use std::sync::Arc;

use netsplit_sim::core::Core;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::{Nanos, SECOND};
use serde_json::Value;

use crate::workload::{Exchange, Reply, Request};

/// The fields in which a lone number is taken for a value. Any other may be a sequence number or a count.
const VALUE_FIELDS: [&str; 6] = ["message", "element", "value", "msg", "val", "item"];
/// The picture moves on to a new value no more often than this.
const SAMPLE_INTERVAL: Nanos = SECOND;
/// A value that has not reached every server after this long is overdue.
pub(super) const OVERDUE_AFTER: Nanos = 3 * SECOND;
/// Snapshots share the journeys in chunks of this length.
const CHUNK_LEN: usize = 32;

/// A set of small numbers.
#[derive(Clone, Default)]
struct Bits(Vec<u64>);

impl Bits {
    fn word(&self, index: usize) -> u64 {
        self.0.get(index).copied().unwrap_or(0)
    }

    fn contains(&self, number: u32) -> bool {
        self.word(number as usize / 64) >> (number % 64) & 1 == 1
    }

    fn insert(&mut self, number: u32) {
        let index = number as usize / 64;
        self.0.resize(self.0.len().max(index + 1), 0);
        self.0[index] |= 1 << (number % 64);
    }

    fn iter(&self) -> impl Iterator<Item = u32> {
        let words = (0..).step_by(64).zip(&self.0).filter(|(_, word)| **word != 0);
        words.flat_map(|(start, _)| start..start + 64).filter(|number| self.contains(*number))
    }
}

/// A fault that can keep a value from spreading.
#[derive(Clone, Copy)]
pub(super) enum Obstacle {
    Partition,
    Loss,
    Crash(u32),
}

/// The path of one value through the cluster.
#[derive(Clone)]
pub(super) struct Journey {
    pub value: u32,
    pub client: u32,
    pub started_at: Nanos,
    /// The first message with the value that each server received, as `(sender, server)`.
    pub hops: Vec<(u32, u32)>,
    /// A fault that was active during one of the hops.
    obstacle: Option<Obstacle>,
    last_hop_at: Nanos,
}

impl Journey {
    /// Returns a fault that was active during a hop, or that began while the next hop may have been in flight.
    pub(crate) fn obstacle(&self, core: &Core) -> Option<Obstacle> {
        let travel_time = self.last_hop_at - self.started_at;
        let next_hop = self.last_hop_at..=core.now.min(self.last_hop_at + travel_time);
        let began_in_flight =
            |entry: &&Entry| matches!(entry, Entry::Fault(fault) if next_hop.contains(&fault.at));
        self.obstacle.or_else(|| core.entries.iter().filter(began_in_flight).find_map(link_obstacle))
    }
}

/// The observed state of one incarnation of a server.
#[derive(Clone, Default)]
struct Replica {
    incarnation: u32,
    values: Bits,
    /// The values that arrived after the latest read began, which its reply need not contain.
    values_since_read: Bits,
    last_read_at: Option<Nanos>,
    /// When the server was first seen running again, if it has restarted.
    restarted_by: Option<Nanos>,
}

#[derive(Clone, Default)]
pub(super) struct Spread {
    replicas: Vec<Option<Replica>>,
    /// Indexed by value. The clients number their values from 0.
    journeys: Vec<Arc<[Option<Journey>; CHUNK_LEN]>>,
    acknowledged: Bits,
    /// The values that the picture may follow: one per [`SAMPLE_INTERVAL`].
    samples: Bits,
    latest_sample: Option<u32>,
    /// The number of messages that brought the latest sample to a server that already had it.
    redundant_deliveries: u32,
}

/// Collects the numbers in a message that may be values of the set.
fn find_values(json: &Value, may_be_value: bool, found: &mut Vec<u32>) {
    match json {
        Value::Array(items) => items.iter().for_each(|item| find_values(item, true, found)),
        Value::Object(fields) => {
            for (name, field) in fields {
                find_values(field, VALUE_FIELDS.contains(&name.as_str()), found);
            }
        }
        _ if may_be_value => found.extend(json.as_u64().and_then(|number| u32::try_from(number).ok())),
        _ => {}
    }
}

fn link_obstacle(entry: &Entry) -> Option<Obstacle> {
    match entry {
        Entry::Fault(fault) => match fault.kind {
            FaultKind::Cut | FaultKind::OneWay | FaultKind::Flap(_) => Some(Obstacle::Partition),
            FaultKind::Loss(_) => Some(Obstacle::Loss),
            _ => None,
        },
        Entry::Action(..) => None,
    }
}

fn active_obstacle(server_count: usize, core: &Core) -> Option<Obstacle> {
    let link_fault = core.active.iter().find_map(|index| link_obstacle(&core.entries[*index as usize]));
    link_fault.or_else(|| {
        (0..server_count as u32).find(|server| !core.nodes[*server as usize].up).map(Obstacle::Crash)
    })
}

impl Spread {
    pub(crate) fn new(server_count: u32) -> Self {
        Self { replicas: vec![None; server_count as usize], ..Self::default() }
    }

    pub(crate) fn record_message(
        &mut self,
        from: u32,
        server: u32,
        body: &Value,
        is_request: bool,
        core: &Core,
    ) {
        let mut values = Vec::new();
        find_values(body, false, &mut values);
        match values.first() {
            Some(value) if is_request => self.start_journey(*value, from, core.now),
            None if is_request => self.replica_mut(server, core).values_since_read.0.clear(),
            _ => {}
        }
        if self.latest_sample.is_some_and(|sample| self.has(server, sample, core) && values.contains(&sample))
        {
            self.redundant_deliveries += 1;
        }
        values.retain(|value| self.journey(*value).is_some() && !self.has(server, *value, core));
        for value in values {
            let replica = self.replica_mut(server, core);
            replica.values.insert(value);
            replica.values_since_read.insert(value);
            let obstacle = active_obstacle(self.replicas.len(), core);
            if let Some(journey) = self.journey_mut(value) {
                journey.hops.retain(|(_, receiver)| *receiver != server);
                journey.hops.push((from, server));
                journey.obstacle = journey.obstacle.or(obstacle);
                journey.last_hop_at = core.now;
            }
        }
    }

    pub(crate) fn record_exchange(&mut self, server: u32, exchange: &Exchange, core: &Core) {
        match (&exchange.request, exchange.reply()) {
            (Request::AddValue(value), Some(_)) => self.acknowledged.insert(*value),
            (_, Some(Reply::Set { values, .. })) => {
                let limit = (self.journeys.len() * CHUNK_LEN) as u32;
                let replica = self.replica_mut(server, core);
                replica.values.clone_from(&replica.values_since_read);
                for value in values.iter().flat_map(|run| run.start..run.end.min(limit)) {
                    replica.values.insert(value);
                }
                replica.last_read_at = Some(core.now);
            }
            _ => {}
        }
    }

    fn start_journey(&mut self, value: u32, client: u32, now: Nanos) {
        let sample = self.latest_sample.and_then(|sample| self.journey(sample));
        if sample.is_none_or(|sample| now >= sample.started_at + SAMPLE_INTERVAL) {
            self.samples.insert(value);
            self.latest_sample = Some(value);
            self.redundant_deliveries = 0;
        }
        self.journeys.resize_with(self.journeys.len().max(value as usize / CHUNK_LEN + 1), Arc::default);
        *self.journey_mut(value) = Some(Journey {
            value,
            client,
            started_at: now,
            hops: Vec::new(),
            obstacle: None,
            last_hop_at: now,
        });
    }

    fn journey(&self, value: u32) -> Option<&Journey> {
        self.journeys.get(value as usize / CHUNK_LEN)?[value as usize % CHUNK_LEN].as_ref()
    }

    fn journey_mut(&mut self, value: u32) -> &mut Option<Journey> {
        &mut Arc::make_mut(&mut self.journeys[value as usize / CHUNK_LEN])[value as usize % CHUNK_LEN]
    }

    fn replica(&self, server: u32, core: &Core) -> Option<&Replica> {
        let node = &core.nodes[server as usize];
        self.replicas[server as usize]
            .as_ref()
            .filter(|replica| node.up && replica.incarnation == node.incarnation)
    }

    fn replica_mut(&mut self, server: u32, core: &Core) -> &mut Replica {
        let (slot, incarnation) =
            (&mut self.replicas[server as usize], core.nodes[server as usize].incarnation);
        if slot.as_ref().is_some_and(|replica| replica.incarnation != incarnation) {
            *slot = Some(Replica { incarnation, restarted_by: Some(core.now), ..Replica::default() });
        }
        slot.get_or_insert_with(|| Replica { incarnation, ..Replica::default() })
    }

    pub(crate) fn has(&self, server: u32, value: u32, core: &Core) -> bool {
        self.replica(server, core).is_some_and(|replica| replica.values.contains(value))
    }

    pub(crate) fn last_read_at(&self, server: u32, core: &Core) -> Option<Nanos> {
        self.replica(server, core)?.last_read_at
    }

    pub(crate) fn has_restarted_since(&self, server: u32, time: Nanos, core: &Core) -> bool {
        self.replica(server, core).is_some_and(|replica| replica.restarted_by > Some(time))
    }

    /// Returns how often a value reached a server that already had it. This is known only for the latest sample.
    pub(crate) fn redundant_deliveries(&self, value: u32) -> Option<u32> {
        (self.latest_sample == Some(value)).then_some(self.redundant_deliveries)
    }

    pub(crate) fn is_acknowledged(&self, value: u32) -> bool {
        self.acknowledged.contains(value)
    }

    /// Returns the acknowledged values that some running server lacks. A restarted server may have loaded
    /// values from its disk, so it counts only after its first read.
    fn incomplete(&self, core: &Core) -> Bits {
        let mut missing = vec![0; self.acknowledged.0.len()];
        let empty = Bits::default();
        for (server, slot) in self.replicas.iter().enumerate() {
            let values = match self.replica(server as u32, core) {
                Some(replica) if replica.restarted_by.is_none() || replica.last_read_at.is_some() => {
                    &replica.values
                }
                None if slot.is_none() && core.nodes[server].up => &empty,
                _ => continue,
            };
            for (index, word) in missing.iter_mut().enumerate() {
                *word |= self.acknowledged.word(index) & !values.word(index);
            }
        }
        Bits(missing)
    }

    /// Returns how many acknowledged values every running server has, and how many there are.
    pub(crate) fn progress(&self, core: &Core) -> (u64, u64) {
        let count = |bits: &Bits| bits.0.iter().map(|word| u64::from(word.count_ones())).sum::<u64>();
        let total = count(&self.acknowledged);
        let has_running_server = core.nodes[..self.replicas.len()].iter().any(|node| node.up);
        (if has_running_server { total - count(&self.incomplete(core)) } else { 0 }, total)
    }

    /// Chooses the value to show: the oldest sample that is still spreading, or else the latest one. A value that
    /// has fallen far behind that sample takes its place. Always choosing the oldest would change it every frame.
    /// From the final reads on, it is the lowest missing value, which is the one that the checker reports.
    pub(crate) fn followed(&self, final_reads_at: Nanos, core: &Core) -> Option<&Journey> {
        let incomplete = self.incomplete(core);
        let spreading = self.samples.iter().find(|value| incomplete.contains(*value));
        let sample = self.journey(spreading.or(self.latest_sample)?)?;
        let front = if spreading.is_some() { sample.started_at } else { core.now };
        let oldest = incomplete.iter().find_map(|value| self.journey(value));
        let is_final = core.now >= final_reads_at;
        oldest.filter(|oldest| is_final || oldest.started_at + OVERDUE_AFTER <= front).or(Some(sample))
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let per_server = size_of::<Replica>() + 2 * size_of_val(&self.acknowledged.0[..]);
        let open_chunk = CHUNK_LEN * (size_of::<Journey>() + self.replicas.len() * size_of::<(u32, u32)>());
        self.replicas.len() * per_server + size_of_val(&self.journeys[..]) + open_chunk
    }
}
