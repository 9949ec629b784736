//! The panel that shows one counter's watermarks and windows.

use netsplit_sim::scene::{
    Bar, BarSegment, BoardKind, Chip, EventTime, Fill, Header, Note, Panel, SceneContext, TimeWindow, Tone,
    count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{RECORD_HUE, title};
use crate::operators::{Counter, CounterState, Summary};
use crate::params::Config;
use crate::process::Job;
use crate::topology::{OperatorKind, TaskId};

const MIN_WINDOWS: u64 = 4;
const MAX_WINDOWS: u64 = 6;
/// The number of windows that stay visible before the one with the watermark.
const PAST_WINDOWS: u64 = 2;

pub(super) fn legend() -> Vec<Chip> {
    vec![Chip::new(text!("scene-flink-open-window")).hue(RECORD_HUE).fill(Fill::Tinted)]
}

/// Shows the first counter in the spotlight, or one whose channel is.
pub(super) fn panel(job: Job<'_>, context: &SceneContext<'_>) -> Panel {
    let config = &job.manager.config;
    let counter_in = |subject: &String| {
        config
            .tasks_of(OperatorKind::Counter)
            .find(|task| subject.contains(context.name(config.node_of(*task).0)))
    };
    let first = TaskId { operator: OperatorKind::Counter, index: 0 };
    let id = context.subjects.iter().find_map(counter_in).unwrap_or(first);
    let counter = job.task(id).and_then(|task| task.operator.as_counter());
    let row = |source: TaskId| {
        let node = config.node_of(source).0;
        let header = Header::node(node).id(format!("watermark-{}", context.name(node))).label(title(source));
        watermark(header, counter, source.index as usize)
    };
    let rows = config.tasks_of(OperatorKind::Source).map(row);
    let heading = text!("scene-flink-event-time", number = id.index + 1);
    let panel = Panel::new("event-time", BoardKind::Clocks, heading, rows.collect());
    if let Some(counter) = counter {
        let rule =
            if config.sources > 1 { "scene-flink-window-rule" } else { "scene-flink-window-rule-single" };
        let panel = panel.subtitle(text!(rule));
        return panel.event_time(Some(windows(config, &counter.state, counter.valve.watermark)));
    }
    let (subtitle, windows) = match job.saved_counter(id) {
        Some((checkpoint, state)) => {
            (text!("scene-flink-saved-state", number = checkpoint), windows(config, state, 0))
        }
        None => (text!("scene-flink-state-gone"), windows(config, &CounterState::default(), 0)),
    };
    panel.subtitle(subtitle).event_time(Some(windows))
}

fn watermark(header: Header, counter: Option<&Counter>, index: usize) -> Bar {
    let Some(valve) = counter.map(|counter| &counter.valve) else { return Bar::new(header, Vec::new()) };
    let input = valve.inputs[index];
    let time = duration(input.watermark);
    let is_alone_behind = valve.inputs.iter().any(|other| other.watermark > input.watermark + SECOND / 2);
    let (fill, text) = match input.watermark {
        _ if input.is_idle => (Fill::Pending, text!("scene-flink-ignored")),
        0 => (Fill::Solid, text!("scene-flink-no-watermark")),
        at if at == valve.watermark && is_alone_behind => {
            (Fill::Solid, text!("scene-flink-lowest", time = time))
        }
        at => (
            if at == valve.watermark { Fill::Solid } else { Fill::Faded },
            text!("scene-flink-watermark-at", time = time),
        ),
    };
    Bar::new(header, vec![BarSegment { length: input.watermark, chip: Chip::default().fill(fill) }])
        .note(text)
}

fn windows(config: &Config, state: &CounterState, watermark: Nanos) -> EventTime {
    let size = config.window;
    // After a restart, the restored windows are far ahead of the watermark.
    let oldest = state.windows.keys().next().copied().filter(|_| watermark == 0);
    let first = (oldest.unwrap_or(watermark) / size).saturating_sub(PAST_WINDOWS);
    let newest = state.windows.keys().next_back().map_or(0, |start| start / size);
    let last = newest.clamp(first + MIN_WINDOWS - 1, first + MAX_WINDOWS - 1);
    let mut time = EventTime::default();
    (time.label, time.watermark, time.from, time.size) =
        (text!("scene-flink-windows"), watermark, first * size, size);
    for start in (first..=last).map(|index| index * size) {
        let kept = state.windows.get(&start).map(|window| &*window.summary);
        let summary = kept.or(state.discarded.get(&start));
        let (label, fill) = match kept {
            Some(_) if start + size > watermark => ("scene-flink-open", Fill::Tinted),
            Some(_) => ("scene-flink-fired", Fill::Tinted),
            None if summary.is_some() || start + size <= watermark => ("scene-flink-closed", Fill::Faded),
            None => ("", Fill::Missing),
        };
        let chip = Chip::new(if label.is_empty() { String::new() } else { text!(label) });
        let chip = chip.id(window_id(start)).fill(fill).hue(if kept.is_some() { RECORD_HUE } else { 0 });
        time.windows
            .push(summary.map_or(TimeWindow::new(chip.clone()), |summary| with_contents(chip, summary)));
    }
    time
}

/// Names a window after its start in seconds.
fn window_id(start: Nanos) -> String {
    format!("window-{}", start / SECOND)
}

fn with_contents(chip: Chip, summary: &Summary) -> TimeWindow {
    let note = match (summary.dropped, summary.late) {
        (0, 0) => Note::default(),
        (0, late) => {
            let (before, after) = (count(summary.clicks - late), count(summary.clicks));
            let text =
                text!("scene-flink-late-counted", records = count(late), before = before, after = after);
            Note::new(text, Tone::Good)
        }
        (dropped, _) => Note::new(
            text!("scene-flink-window-dropped", count = count(dropped), time = duration(summary.dropped_at)),
            Tone::Bad,
        ),
    };
    let mut window =
        TimeWindow::new(chip.detail(text!("scene-flink-clicks", count = count(summary.clicks)))).note(note);
    window.events.extend(summary.samples.iter().map(|time| (*time, Tone::Normal)));
    window.events.extend(summary.dropped_samples.iter().map(|time| (*time, Tone::Bad)));
    window
}
