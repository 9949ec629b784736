//! A partition's state machine: the items that result from applying its log.

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use netsplit_parts::chunked::Chunked;
use netsplit_parts::paxos::{Command, Value};

/// A version's timestamp: the leader's clock (ns) times 4, plus the region. The higher one wins.
pub(crate) type Stamp = u64;

/// Combines a time and a region into a stamp.
fn stamp(time: Nanos, region: u32) -> Stamp {
    time << 2 | u64::from(region & 3)
}

/// A stamp's time.
pub(crate) fn time(stamp: Stamp) -> Nanos {
    stamp >> 2
}

pub(crate) fn region(stamp: Stamp) -> u32 {
    (stamp & 3) as u32
}

/// A new version of an item, as it appears in the change stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The item.
    pub(crate) key: u64,
    /// The value, or `None` for a deletion.
    pub(crate) value: Option<u64>,
    /// When and where it was written.
    pub(crate) stamp: Stamp,
    /// The version that it replaced in its own region, or 0 for none.
    pub(crate) before: Stamp,
}

/// A flag in a command's client field, which marks a change replicated from another partition. The next 7 bits
/// hold the source partition, and the low 24 bits the position in its stream.
const COPIED: u32 = 1 << 31;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Record {
    /// A client's operation; its number is the stamp.
    Local(Operation),
    /// A change replicated from this position in the source partition's stream.
    Copied { source: u32, position: u64, change: Change },
}

impl Record {
    /// Encodes the record as a Paxos command.
    pub(crate) fn command(self) -> Command {
        match self {
            Self::Local(operation) => Command::Client(NodeId(0), operation),
            Self::Copied { source, position, change: Change { key, value, stamp, before } } => {
                let function = if value.is_some() { Function::Write } else { Function::Delete };
                let value = value.unwrap_or(0);
                let from = COPIED | (source & 0x7f) << 24 | (position as u32 & 0xff_ffff);
                Command::Client(
                    NodeId(from),
                    Operation { number: stamp, function, key, value, expected: before },
                )
            }
        }
    }

    /// Decodes a Paxos value. Returns `None` if it carries no data.
    pub(crate) fn decode(value: &Value) -> Option<Self> {
        let Command::Client(from, operation) = value.command else { return None };
        if from.0 & COPIED == 0 {
            return Some(Self::Local(operation));
        }
        let Operation { number, function, key, value, expected } = operation;
        let value = (function == Function::Write).then_some(value);
        let change = Change { key, value, stamp: number, before: expected };
        Some(Self::Copied { source: from.0 >> 24 & 0x7f, position: u64::from(from.0 & 0xff_ffff), change })
    }
}

/// A version of an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    /// The value, or `None` for a tombstone.
    pub(crate) value: Option<u64>,
    /// When and where it was written.
    pub(crate) stamp: Stamp,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Applied {
    /// The reply for the client.
    pub answer: Option<u64>,
    /// The version that it created.
    pub change: Option<Change>,
    /// An acknowledged version from this region that it overwrote without having seen it.
    pub dropped: Option<Item>,
}

/// The items.
#[derive(Clone, Debug, Default)]
pub struct Table {
    region: u32,
    /// All items, including tombstones.
    pub items: Map<u64, Item>,
    /// The change stream: every version that took effect, in order.
    pub(crate) stream: Chunked<Change>,
    /// The position reached in each source partition's stream.
    pub(crate) stream_positions: Map<u32, u64>,
    /// The latest stamp.
    pub(crate) last: Stamp,
    /// The number of acknowledged writes from this region that were lost to concurrent writes.
    pub(crate) dropped: u64,
}

impl Table {
    pub(crate) fn new(region: u32) -> Self {
        Self { region, ..Self::default() }
    }

    pub(crate) fn read(&self, key: u64) -> Option<u64> {
        self.items.get(&key)?.value
    }

    /// The stamp for a write at `now`. It is higher than `before` and than every stamp in the table.
    pub(crate) fn next(&self, now: Nanos, before: Stamp) -> Stamp {
        let last = self.last.max(before);
        stamp(if last == 0 { now } else { now.max(time(last) + 1) }, self.region)
    }

    pub(crate) fn apply(&mut self, record: Record) -> Applied {
        match record {
            Record::Local(Operation { number, function, key, value, expected }) => {
                let old = self.items.get(&key).copied();
                let matches_expected = old.and_then(|old| old.value).unwrap_or(0) == expected;
                let value = match function {
                    Function::Write => Some(value),
                    Function::Cas if !matches_expected => {
                        return Applied { answer: Some(0), ..Applied::default() };
                    }
                    Function::Cas => Some(value),
                    _ => None,
                };
                let before = old.map_or(0, |old| old.stamp);
                let change = Change { key, value, stamp: number, before };
                self.put(change);
                let answer = (function == Function::Cas).then_some(1);
                Applied { answer, change: Some(change), dropped: None }
            }
            Record::Copied { source, position, change } => {
                let applied_position = self.stream_positions.get_or_insert_with(source, || 0);
                *applied_position = (*applied_position).max(position);
                let old = self.items.get(&change.key).copied();
                if old.is_some_and(|old| old.stamp >= change.stamp) {
                    return Applied::default();
                }
                self.put(change);
                let is_local_version =
                    |old: &Item| region(old.stamp) == self.region && region(change.stamp) != self.region;
                let dropped = old.filter(|old| is_local_version(old) && old.stamp > change.before);
                if dropped.is_some() {
                    self.dropped += 1;
                }
                Applied { answer: None, change: Some(change), dropped }
            }
        }
    }

    fn put(&mut self, change: Change) {
        self.items.insert(change.key, Item { value: change.value, stamp: change.stamp });
        self.last = self.last.max(change.stamp);
        self.stream.push(change);
    }

    /// The approximate size of a clone, in bytes.
    pub(crate) fn heap_bytes(&self) -> usize {
        32 * self.items.len() + self.stream.heap_bytes()
    }

    pub(crate) fn digest(&self) -> u64 {
        let items = self.items.iter().flat_map(|(key, item)| [*key, item.value.unwrap_or(0), item.stamp]);
        Digest::new().all(items).add(self.stream.len() as u64).add(self.dropped).end()
    }
}
