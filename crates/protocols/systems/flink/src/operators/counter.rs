//! The keyed operator: counts clicks per page, either in tumbling windows of event time or as a running count.
//!
//! A window fires when the watermark reaches its end. Until the allowed lateness has passed too, each further click
//! produces an updated result. After that, the window is discarded and its clicks are dropped.

use std::sync::Arc;

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::valve::Valve;
use super::windows::{Pane, Summary, Window};
use crate::params::{Config, PlantedBug};
use crate::process::Context;
use crate::record::{Element, Record};
use crate::task::Outputs;

const MAX_DISCARDED_WINDOWS: usize = 6;

/// The keyed state. Snapshots share the windows that have not changed.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CounterState {
    /// The number of results for each key. Without windows, that is also its running count.
    pub results: Map<u64, u64>,
    /// The windows by their start.
    pub windows: Map<Nanos, Arc<Window>>,
    pub dropped: u64,
    /// The latest windows that were discarded.
    pub discarded: DisplayOnly<Map<Nanos, Summary>>,
}

impl CounterState {
    pub(super) fn heap_bytes(&self) -> usize {
        // Only the latest windows change.
        let copied: usize = self.windows.values().rev().take(2).map(|window| window.heap_bytes()).sum();
        copied + (self.results.len() + self.windows.len()) * size_of::<(u64, u64)>()
    }

    fn discarded_window(&mut self, start: Nanos) -> &mut Summary {
        let discarded = &mut *self.discarded;
        if discarded.len() >= MAX_DISCARDED_WINDOWS && !discarded.contains_key(&start) {
            discarded.pop_first();
        }
        discarded.get_or_insert_with(start, Summary::default)
    }
}

fn next_number(results: &mut Map<u64, u64>, key: u64) -> u64 {
    let number = results.get_or_insert_with(key, || 0);
    *number += 1;
    *number
}

#[derive(Clone, Debug)]
pub(crate) struct Counter {
    config: Arc<Config>,
    pub state: CounterState,
    /// Has one input for each source.
    pub valve: Valve,
}

impl Counter {
    pub(super) fn new(config: &Arc<Config>, state: CounterState) -> Self {
        Self { config: Arc::clone(config), state, valve: Valve::new(config.sources as usize) }
    }

    pub(crate) fn count(&mut self, clicks: &[Record], outputs: &mut Outputs, ctx: &mut Context<'_>) {
        let dropped_before = self.state.dropped;
        for click in clicks {
            if self.config.has_windows() {
                self.add_to_window(click, outputs, ctx);
            } else {
                let number = next_number(&mut self.state.results, click.key);
                outputs.emit(Record { time: 0, number, count: number, ..*click });
            }
        }
        if self.state.dropped > dropped_before {
            let (count, watermark) = (self.state.dropped - dropped_before, Arg::Time(self.valve.watermark));
            let text = || Text::new("flink-drops").with("count", count).with("watermark", watermark);
            if dropped_before == 0 { ctx.notable(text) } else { ctx.note(text) }
        }
    }

    fn add_to_window(&mut self, click: &Record, outputs: &mut Outputs, ctx: &Context<'_>) {
        let (state, watermark) = (&mut self.state, self.valve.watermark);
        let start = click.time - click.time % self.config.window;
        let end = start + self.config.window;
        if end + self.config.allowed_lateness <= watermark {
            state.dropped += 1;
            return state.discarded_window(start).add_dropped(click.time, ctx.clock());
        }
        let has_fired = end <= watermark;
        let Pane { count, token, .. } =
            Arc::make_mut(state.windows.get_or_insert_with(start, Arc::default)).add(click, has_fired);
        if has_fired {
            let number = next_number(&mut state.results, click.key);
            outputs.emit(Record { time: start, number, count, token, ..*click });
        }
    }

    /// Handles an input's watermark or idle marker.
    pub(crate) fn advance(
        &mut self,
        input: usize,
        element: &Element,
        outputs: &mut Outputs,
        ctx: &mut Context<'_>,
    ) {
        match *element {
            Element::Watermark(watermark) => self.valve.set_watermark(input, watermark),
            Element::Idle(is_idle) => self.valve.set_idle(input, is_idle),
            Element::Records(_) | Element::Barrier(_) => return,
        }
        let combine = if self.config.broken == PlantedBug::MaxWatermark { Ord::max } else { Ord::min };
        let Some(watermark) = self.valve.advance(combine) else { return };
        let (state, size) = (&mut self.state, self.config.window);
        for (&start, window) in state.windows.iter_mut().take_while(|(start, _)| **start + size <= watermark)
        {
            if window.is_due {
                ctx.note(|| {
                    Text::new("flink-fires")
                        .with("from", Arg::Time(start))
                        .with("to", Arg::Time(start + size))
                });
                for (key, Pane { count, token, .. }) in Arc::make_mut(window).fire() {
                    let number = next_number(&mut state.results, key);
                    outputs.emit(Record { key, time: start, number, count, token });
                }
            }
        }
        let first_kept = (watermark + 1).saturating_sub(size + self.config.allowed_lateness);
        let kept = state.windows.split_off(&first_kept);
        for (start, window) in std::mem::replace(&mut state.windows, kept) {
            state.discarded_window(start).clone_from(&*window.summary);
        }
    }
}
