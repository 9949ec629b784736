//! The source: reads its partitions from their offsets, and derives a watermark from each one's event times.
//! A *split* is Flink's term for a partition that is assigned to a source.

use std::sync::Arc;

use netsplit_parts::connector::Response;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::kafka::{Input, KafkaReader};
use super::reader::{Fetched, Reader};
use super::valve::Valve;
use crate::message::{Attempt, Message};
use crate::params::Config;
use crate::process::{Context, set_task_timer};
use crate::record::{Element, Record, Records};
use crate::task::{Outputs, TaskTimer};

/// A source's position in one partition.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct SplitState {
    pub partition: u32,
    /// The offset of the next record to emit.
    pub offset: u64,
    /// The number of records before that offset.
    pub records: u64,
}

impl SplitState {
    pub(super) fn new(partition: u32) -> Self {
        Self { partition, offset: 0, records: 0 }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Split {
    pub state: SplitState,
    /// The latest fetch's records, how many of them are emitted, and the offset after them.
    fetched: Records,
    emitted: usize,
    next_fetch: u64,
    /// The highest event time since the task started.
    newest: Nanos,
    /// The time since the last record, not counting backpressure.
    pub silence: Nanos,
}

impl Split {
    pub(crate) fn unread(&self) -> usize {
        self.fetched.len() - self.emitted
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.fetched.len() * size_of::<Record>()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Source {
    config: Arc<Config>,
    reader: Input,
    pub splits: Vec<Split>,
    /// Has one input for each split.
    pub valve: Valve,
    pub is_idle: bool,
    /// When it started, on the monotonic clock.
    opened_at: Nanos,
    /// How long it has run, as of its latest periodic retry.
    pub age: Nanos,
}

impl Source {
    pub(super) fn open(
        config: &Arc<Config>,
        attempt: Attempt,
        states: Vec<SplitState>,
        reads_kafka: bool,
        ctx: &mut Context<'_>,
    ) -> Self {
        let split = |state: SplitState| Split {
            state,
            fetched: Records::default(),
            emitted: 0,
            next_fetch: state.offset,
            newest: 0,
            silence: 0,
        };
        let mut source = Self {
            config: Arc::clone(config),
            reader: if reads_kafka {
                Input::Kafka(KafkaReader::new(attempt))
            } else {
                Input::Log(Reader::new(config.log(), attempt))
            },
            valve: Valve::new(states.len()),
            splits: states.into_iter().map(split).collect(),
            is_idle: false,
            opened_at: ctx.elapsed(),
            age: 0,
        };
        for index in 0..source.splits.len() {
            let SplitState { partition, offset, .. } = source.splits[index].state;
            ctx.note(|| Text::new("flink-reads").with("partition", partition + 1).with("offset", offset));
            source.fetch_if_empty(index, ctx);
        }
        if config.has_windows() && config.watermark_interval > 0 {
            set_task_timer(attempt, config.watermark_interval, TaskTimer::Watermark, ctx);
        }
        source
    }

    /// Returns the split that has gone longest without a record, among those that are not idle.
    pub(crate) fn quietest_split(&self) -> Option<&Split> {
        let active = self.splits.iter().zip(&self.valve.inputs).filter(|(_, input)| !input.is_idle);
        active.map(|(split, _)| split).max_by_key(|split| split.silence)
    }

    pub(super) fn retry(&mut self, ctx: &mut Context<'_>) {
        self.age = ctx.elapsed() - self.opened_at;
        self.reader.retry(ctx);
    }

    fn fetch_if_empty(&mut self, index: usize, ctx: &mut Context<'_>) {
        let split = &mut self.splits[index];
        if split.unread() == 0 {
            split.state.offset = split.next_fetch;
            self.reader.fetch(split.state.partition, split.next_fetch, ctx);
        }
    }

    pub(super) fn receive(&mut self, message: Message, ctx: &mut Context<'_>) {
        if let Input::Log(reader) = &mut self.reader
            && let Some(fetched) = reader.receive(message)
        {
            self.add_fetched(fetched, ctx);
        }
    }

    pub(super) fn receive_from_kafka(&mut self, response: Response, ctx: &mut Context<'_>) {
        if let Input::Kafka(reader) = &mut self.reader
            && let Some(fetched) = reader.receive_from_kafka(response)
        {
            self.add_fetched(fetched, ctx);
        }
    }

    fn add_fetched(&mut self, Fetched { partition, records, next }: Fetched, ctx: &mut Context<'_>) {
        let Some(index) = self.splits.iter().position(|split| split.state.partition == partition) else {
            return;
        };
        let split = &mut self.splits[index];
        (split.fetched, split.emitted, split.next_fetch) = (records, 0, next);
        self.fetch_if_empty(index, ctx);
    }

    /// Emits the next `count` records of a split.
    pub(crate) fn emit(&mut self, index: usize, count: usize, outputs: &mut Outputs, ctx: &mut Context<'_>) {
        self.valve.set_idle(index, false);
        if self.is_idle {
            self.is_idle = false;
            outputs.broadcast(&Element::Idle(false));
        }
        let split = &mut self.splits[index];
        for record in &split.fetched[split.emitted..split.emitted + count] {
            split.newest = split.newest.max(record.time);
            split.state.offset = record.number + 1;
            outputs.emit(*record);
        }
        split.emitted += count;
        split.state.records += count as u64;
        split.silence = 0;
        self.fetch_if_empty(index, ctx);
    }

    /// Emits the lowest watermark of the active splits if it has advanced, and detects idle splits.
    pub(crate) fn emit_watermark(&mut self, outputs: &mut Outputs, ctx: &mut Context<'_>) {
        let Config { out_of_orderness, idle_timeout, watermark_interval, .. } = *self.config;
        for (index, split) in self.splits.iter_mut().enumerate() {
            self.valve.set_watermark(index, split.newest.saturating_sub(out_of_orderness));
            if idle_timeout > 0 && split.silence >= idle_timeout && !self.valve.inputs[index].is_idle {
                self.valve.set_idle(index, true);
                let (partition, timeout) = (split.state.partition + 1, Arg::Time(idle_timeout));
                ctx.notable(|| {
                    Text::new("flink-marks-idle").with("partition", partition).with("timeout", timeout)
                });
            }
            if split.unread() == 0 && outputs.room() > 0 {
                split.silence += watermark_interval;
            }
        }
        if let Some(watermark) = self.valve.advance(Ord::min) {
            outputs.broadcast(&Element::Watermark(watermark));
        }
        if idle_timeout > 0 && self.valve.is_idle() && !self.is_idle {
            self.is_idle = true;
            outputs.broadcast(&Element::Idle(true));
        }
    }
}
