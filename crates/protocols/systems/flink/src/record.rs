//! Records, and the buffers in which they travel between tasks.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::time::Nanos;

/// A click, or a result that counts clicks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    /// The page.
    pub key: u64,
    /// A click's event time, or the start of a result's window. A running count has 0.
    pub time: Nanos,
    /// A click's offset, or a result's position among the results for its key, from 1.
    pub number: u64,
    /// The number of clicks that it stands for.
    pub count: u64,
    /// In a design, stands for the contents of a click, or of a result's first click.
    pub token: u64,
}

/// A batch that snapshots and messages share.
pub(crate) type Records = Arc<Vec<Record>>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Element {
    Records(Records),
    /// No record with an earlier event time is expected.
    Watermark(Nanos),
    /// Whether the sender is idle, so that its watermark should be ignored.
    Idle(bool),
    /// The barrier of an aligned checkpoint.
    Barrier(u64),
}

/// A network buffer. Sending one takes one credit, however full it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Buffer {
    pub elements: VecDeque<Element>,
    /// The number of records that have been put into it.
    pub size: u32,
}

impl Buffer {
    /// Packs records into buffers of this capacity.
    pub(crate) fn pack(records: &[Record], capacity: u32) -> VecDeque<Self> {
        let buffer = |chunk: &[Record]| Self {
            elements: [Element::Records(Arc::new(chunk.to_vec()))].into(),
            size: chunk.len() as u32,
        };
        records.chunks(capacity as usize).map(buffer).collect()
    }

    pub(crate) fn push_record(&mut self, record: Record) {
        self.size += 1;
        match self.elements.back_mut() {
            Some(Element::Records(records)) => Arc::make_mut(records).push(record),
            _ => self.elements.push_back(Element::Records(Arc::new(vec![record]))),
        }
    }

    pub(crate) fn records(&self) -> impl Iterator<Item = &Record> {
        self.elements.iter().flat_map(|element| match element {
            Element::Records(records) => records.as_slice(),
            _ => &[],
        })
    }

    /// Estimates the bytes that a snapshot of the simulation keeps alive.
    pub(crate) fn heap_bytes(&self) -> usize {
        self.elements.len() * size_of::<Element>() + self.size as usize * size_of::<Record>()
    }
}
