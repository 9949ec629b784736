//! Checks the logs of the `kafka` workload.
//!
//! The anomalies are those in Maelstrom's `doc/workloads.md`. Offsets may be sparse and a poll may be stale, so
//! a gap in a poll is an error only if a record turns out to be in it. Nothing depends on the size of an offset.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::systems::maelstrom::workload::{Reply, Request};

use super::Operation;
use super::violation::{Kind, Violation};

/// The facts that clients have seen about one key. Each `usize` is the operation that showed the fact.
#[derive(Clone, Default)]
struct Log {
    /// The send of each message.
    sends: BTreeMap<i64, usize>,
    /// The message at each offset.
    records: BTreeMap<i64, (i64, usize)>,
    /// The offset of each message.
    offsets: BTreeMap<i64, (i64, usize)>,
    /// The ranges of offsets that polls have jumped over, by `(end, start)`.
    gaps: BTreeMap<(i64, i64), usize>,
    /// The offset of each client's latest send.
    latest_sends: BTreeMap<u32, (i64, usize)>,
    /// The highest offset that a client has tried to commit.
    highest_commit: Option<i64>,
    /// The offsets that final polls returned.
    final_offsets: BTreeSet<i64>,
    /// The furthest offset from which a final poll returned nothing.
    final_end: Option<(i64, usize)>,
}

fn about_record(kind: Kind, culprit: usize, others: &[usize], offset: i64, msg: i64) -> Violation {
    Violation::new(kind, culprit, others).with("offset", offset).with("msg", msg)
}

impl Log {
    /// Notes that the operation at `index` placed `msg` at `offset`.
    fn add_record(
        &mut self,
        offset: i64,
        msg: i64,
        index: usize,
        operations: &[Operation],
    ) -> Option<Violation> {
        let (other_msg, source) = *self.records.entry(offset).or_insert((msg, index));
        if other_msg != msg {
            let are_sends = operations[index].request.may_write() && operations[source].request.may_write();
            let kind = if are_sends { Kind::DuplicateOffset } else { Kind::InconsistentOffset };
            return Some(about_record(kind, index, &[source], offset, msg).with("earlier", other_msg));
        }
        let (other_offset, source) = *self.offsets.entry(msg).or_insert((offset, index));
        if other_offset != offset {
            let violation = about_record(Kind::InconsistentOffset, index, &[source], offset, msg);
            return Some(violation.case("twice").with("earlier", other_offset));
        }
        // A record that was already known has been compared with the gaps before.
        if source != index {
            return None;
        }
        // A new record must not lie in a gap that an earlier poll jumped over.
        let (_, poll) = self.gaps.range((offset, i64::MAX)..).find(|((_, start), _)| *start <= offset)?;
        Some(about_record(Kind::SkippedRecord, *poll, &[index], offset, msg))
    }

    fn send_ended(&mut self, msg: i64, index: usize, operations: &[Operation]) -> Option<Violation> {
        let send = &operations[index];
        let Some(&Reply::Number(offset)) = send.reply() else {
            // Without a reply, the send is wrong only if it definitely failed although a poll has returned its message.
            if !send.has_failed() {
                return None;
            }
            let (offset, poll) = *self.offsets.get(&msg)?;
            return Some(about_record(Kind::UnexpectedRecord, poll, &[index], offset, msg).case("failed"));
        };
        let previous = self.latest_sends.insert(send.client, (offset, index));
        self.add_record(offset, msg, index, operations).or_else(|| {
            let (earlier, source) = previous.filter(|(earlier, _)| *earlier >= offset)?;
            let violation = about_record(Kind::OffsetOrder, index, &[source], offset, msg);
            Some(violation.case("send").with("earlier", earlier))
        })
    }

    /// Checks one record of a poll. `next` is the lowest offset that it may have.
    fn check_polled_record(
        &mut self,
        next: i64,
        record: (i64, i64),
        poll: usize,
        operations: &[Operation],
    ) -> Option<Violation> {
        let (offset, msg) = record;
        let violation = |kind, others: &[usize]| about_record(kind, poll, others, offset, msg);
        if operations[poll].is_final {
            self.final_offsets.insert(offset);
        }
        let Some(&send) = self.sends.get(&msg) else { return Some(violation(Kind::UnexpectedRecord, &[])) };
        if operations[send].has_failed() {
            return Some(violation(Kind::UnexpectedRecord, &[send]).case("failed"));
        }
        if offset < next {
            return Some(violation(Kind::OffsetOrder, &[]).with("next", next));
        }
        if next < offset {
            self.gaps.entry((offset, next)).or_insert(poll);
        }
        self.add_record(offset, msg, poll, operations).or_else(|| {
            let (skipped, (msg, source)) = self.records.range(next..offset).next()?;
            Some(about_record(Kind::SkippedRecord, poll, &[*source], *skipped, *msg))
        })
    }

    /// Checks that a consumer which starts at the `listed` offset misses no uncommitted record.
    fn check_listed(&self, listed: i64, index: usize) -> Option<Violation> {
        let (offset, (msg, source)) = self.records.range(..listed).next_back()?;
        (self.highest_commit < Some(*offset)).then(|| {
            about_record(Kind::CommittedOffset, index, &[*source], *offset, *msg).with("listed", listed)
        })
    }

    fn lost_records(&self) -> impl Iterator<Item = Violation> {
        self.final_end.into_iter().flat_map(move |(end, poll)| {
            let lost = self.records.range(end..).filter(|(offset, _)| !self.final_offsets.contains(offset));
            lost.map(move |(offset, (msg, source))| {
                about_record(Kind::LostRecord, poll, &[*source], *offset, *msg)
            })
        })
    }
}

/// The logs of all keys.
#[derive(Clone, Default)]
pub(super) struct Logs(BTreeMap<u64, Log>);

impl Logs {
    fn log(&mut self, key: u64) -> &mut Log {
        self.0.entry(key).or_default()
    }

    pub(super) fn start(&mut self, index: usize, request: &Request) {
        if let Request::Send { key, msg } = request {
            self.log(*key).sends.insert(*msg, index);
        } else if let Request::CommitOffsets(offsets) = request {
            for (key, offset) in offsets {
                let log = self.log(*key);
                log.highest_commit = log.highest_commit.max(Some(*offset));
            }
        }
    }

    /// Checks the operation at `index`, which has just ended.
    pub(super) fn end(&mut self, index: usize, operations: &[Operation]) -> Option<Violation> {
        match (&operations[index].request, operations[index].reply()) {
            (Request::Send { key, msg }, _) => {
                Some(self.log(*key).send_ended(*msg, index, operations)?.with("key", key))
            }
            (Request::Poll(positions), Some(Reply::Records(logs))) => {
                self.poll_ended(positions, logs, index, operations)
            }
            (_, Some(Reply::Offsets(offsets))) => offsets.iter().find_map(|(key, listed)| {
                Some(self.0.get(key)?.check_listed(*listed, index)?.with("key", key))
            }),
            _ => None,
        }
    }

    fn poll_ended(
        &mut self,
        positions: &[(u64, i64)],
        logs: &[(u64, Vec<(i64, i64)>)],
        poll: usize,
        operations: &[Operation],
    ) -> Option<Violation> {
        let is_empty = logs.iter().all(|(_, records)| records.is_empty());
        let mut first = None;
        for &(key, position) in positions {
            let log = self.log(key);
            if is_empty && operations[poll].is_final {
                log.final_end = log.final_end.max(Some((position, poll)));
            }
            let mut next = position;
            for record in logs.iter().filter(|(other, _)| *other == key).flat_map(|(_, records)| records) {
                let violation = log.check_polled_record(next, *record, poll, operations);
                first = first.or_else(|| Some(violation?.with("key", key)));
                next = next.max(record.0.saturating_add(1));
            }
        }
        first
    }

    /// Finds the records that no node returned when its logs were read to their ends.
    pub(super) fn find_lost_record(&self) -> Option<Violation> {
        let mut lost = self.0.iter().flat_map(|(key, log)| log.lost_records().map(move |lost| (key, lost)));
        let (key, first) = lost.next()?;
        Some(Violation { count: 1 + lost.count() as u64, ..first.with("key", key) })
    }
}
