//! The input: a partitioned log of clicks that sources can read from any offset.
//!
//! A click is a function of the seed and its position, so the log stores nothing, and faults never change its
//! contents. The log's wall clock decides how many clicks have arrived.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, digest};

use crate::message::{Attempt, Message};
use crate::params::Config;
use crate::process::{Context, Timer, Write, persist};
use crate::record::Record;

const TICK: Nanos = 100 * MILLISECOND;
const MAX_FETCH: u64 = 5000;
const CLICKS: Purpose = Purpose::named("flink.clicks");

/// The position of the source that reads a partition.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Cursor {
    attempt: Attempt,
    /// The offset of the latest fetch. A source fetches only when it has processed everything before that.
    offset: u64,
    /// The source, if its fetch is waiting for records.
    waiting: Option<NodeId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Log {
    config: Arc<Config>,
    draw_key: u64,
    /// The time up to which clicks have been appended.
    time: Nanos,
    cursors: Vec<Cursor>,
    /// The number of records that sources have gone back by, and therefore read again.
    pub replayed: u64,
}

impl Log {
    pub(crate) fn new(config: &Arc<Config>, seed: u64) -> Self {
        Self {
            config: Arc::clone(config),
            draw_key: draw::join(seed, CLICKS.0),
            time: 0,
            cursors: vec![Cursor::default(); config.partitions as usize],
            replayed: 0,
        }
    }

    /// Returns the end offset of a partition at some time. Clicks are dealt to the partitions in turn.
    fn end_at(&self, partition: u32, time: Nanos) -> u64 {
        let Config { partitions, silent_partitions, silent_from, rate, .. } = *self.config;
        let is_silent = partition + silent_partitions >= partitions;
        let time = if is_silent { time.min(silent_from) } else { time };
        let clicks = time / SECOND * rate + time % SECOND * rate / SECOND;
        (clicks + u64::from(partitions - 1 - partition)) / u64::from(partitions)
    }

    fn click(&self, partition: u32, offset: u64) -> Record {
        let Config { partitions, pages, rate, disorder, straggler_every, straggler_delay, .. } = *self.config;
        let position = offset * u64::from(partitions) + u64::from(partition) + 1;
        let arrival = position / rate * SECOND + position % rate * SECOND / rate;
        let bits = draw::keyed(self.draw_key, position);
        let is_straggler = straggler_every > 0 && offset.is_multiple_of(straggler_every);
        let delay = if is_straggler { straggler_delay } else { draw::mix(bits) % (disorder + 1) };
        Record {
            key: u64::from(draw::below(bits, pages)),
            time: arrival.saturating_sub(delay),
            number: offset,
            count: 1,
            token: 0,
        }
    }

    /// Returns `(offset of the reader, end offset)` for each partition.
    pub(crate) fn offsets(&self) -> impl Iterator<Item = (u64, u64)> {
        (0..).zip(&self.cursors).map(|(partition, cursor)| (cursor.offset, self.end_at(partition, self.time)))
    }

    /// Returns the number of records that the sources have yet to read.
    pub(crate) fn lag(&self) -> u64 {
        self.offsets().map(|(offset, end)| end.saturating_sub(offset)).sum()
    }

    /// Appends the clicks that have arrived, and answers the fetches that wait for them.
    pub(crate) fn tick(&mut self, ctx: &mut Context<'_>) {
        let clock = ctx.clock();
        self.time = self.time.max(clock - clock % TICK);
        (0..self.config.partitions).for_each(|partition| self.answer(partition, ctx));
        ctx.set_timer(TICK - clock % TICK, Timer::Tick);
    }

    pub(crate) fn fetch(
        &mut self,
        from: NodeId,
        attempt: Attempt,
        partition: u32,
        offset: u64,
        ctx: &mut Context<'_>,
    ) {
        let cursor = &mut self.cursors[partition as usize];
        if (attempt, offset) < (cursor.attempt, cursor.offset) {
            return;
        }
        if offset < cursor.offset {
            self.replayed += cursor.offset - offset;
            persist(Write::Replayed(self.replayed), 0, ctx);
        }
        *cursor = Cursor { attempt, offset, waiting: Some(from) };
        self.answer(partition, ctx);
    }

    fn answer(&mut self, partition: u32, ctx: &mut Context<'_>) {
        let Cursor { attempt, offset, .. } = self.cursors[partition as usize];
        let end = self.end_at(partition, self.time).min(offset + MAX_FETCH);
        if let Some(source) = self.cursors[partition as usize].waiting.take_if(|_| offset < end) {
            let records = Arc::new((offset..end).map(|offset| self.click(partition, offset)).collect());
            ctx.send(source, Message::FetchResponse { attempt, partition, offset, records });
        }
    }

    pub(crate) fn digest(&self) -> u64 {
        digest::hashed(&(self.time, &self.cursors, self.replayed))
    }
}
