//! The panel that shows what each sink has written to the store, and what has become of it.

use netsplit_sim::scene::{Bar, BarSegment, BoardKind, Chip, Fill, Header, Panel, Tone, count};
use netsplit_sim::text;

use super::{RECORD_HUE, title};
use crate::params::Config;
use crate::process::Job;
use crate::store::{Fate, Ledger, Phase, SinkLedger};
use crate::topology::{OperatorKind, TaskId, slot_of};

fn settled(fate: Fate) -> Chip {
    match fate {
        Fate::Visible => Chip::new(text!("scene-flink-visible")).id("visible").hue(RECORD_HUE),
        Fate::Duplicate => Chip::new(text!("scene-flink-duplicates")).id("duplicates").tone(Tone::Warning),
        Fate::Aborted => Chip::new(text!("scene-flink-aborted")).id("aborted").fill(Fill::Faded),
        Fate::Lost => Chip::new(text!("scene-flink-lost")).id("lost").fill(Fill::Lost).tone(Tone::Bad),
    }
}

fn uncommitted(phase: Phase) -> Chip {
    let pending = |text, id| Chip::new(text).id(id).hue(RECORD_HUE).fill(Fill::Pending);
    match phase {
        Phase::Open => pending(text!("scene-flink-pending"), "pending"),
        Phase::PreCommitted => pending(text!("scene-flink-pre-committed"), "pre-committed"),
        Phase::TimedOut => pending(text!("scene-flink-timed-out"), "timed-out").tone(Tone::Bad),
    }
}

pub(super) fn legend(config: &Config) -> Vec<Chip> {
    if config.is_transactional() {
        let explained = |fate, id: &'static str| {
            let mut chip = settled(fate);
            chip.label = text!(id);
            chip
        };
        vec![
            uncommitted(Phase::Open),
            explained(Fate::Aborted, "scene-flink-aborted-legend"),
            explained(Fate::Lost, "scene-flink-lost-legend"),
        ]
    } else {
        vec![settled(Fate::Duplicate)]
    }
}

pub(super) fn panel(job: Job<'_>, ledger: &Ledger) -> Panel {
    let config = &job.manager.config;
    let row = |task: TaskId| {
        let segments =
            ledger.sinks.get(task.index as usize).map(|sink| segments(job, task, sink)).unwrap_or_default();
        let header = Header::node(config.node_of(task).0)
            .id(format!("output-sink{}", task.index + 1))
            .label(title(task));
        let note = if segments.is_empty() { text!("scene-flink-no-results") } else { String::new() };
        Bar::new(
            header,
            segments
                .into_iter()
                .map(|(size, chip)| BarSegment { length: size, chip: chip.detail(count(size)) })
                .collect(),
        )
        .note(note)
    };
    let subtitle =
        if config.is_transactional() { "scene-flink-commit-rule" } else { "scene-flink-plain-rule" };
    let rows = config.tasks_of(OperatorKind::Sink).map(row).collect();
    Panel::new("output", BoardKind::Logs, text!("scene-flink-output"), rows).subtitle(text!(subtitle))
}

fn segments(job: Job<'_>, task: TaskId, sink: &SinkLedger) -> Vec<(u64, Chip)> {
    let config = &job.manager.config;
    // The visible results that no checkpoint covers, and that a restart would therefore repeat.
    let checkpoint = job.manager.checkpoints.last_completed.as_ref().filter(|_| !config.is_transactional());
    let snapshot = checkpoint.and_then(|checkpoint| checkpoint.snapshot(slot_of(config.node_of(task))));
    let covered =
        snapshot.map_or(u64::MAX, |snapshot| snapshot.inputs.iter().map(|input| input.position).sum());
    // Once a restart has repeated them, the duplicates tell that story.
    let has_duplicates = sink.total(Fate::Duplicate) > 0;
    let mut uncovered = if has_duplicates { 0 } else { sink.total(Fate::Visible).saturating_sub(covered) };
    let since = text!("scene-flink-since", number = checkpoint.map_or(0, |checkpoint| checkpoint.id));
    let since = Chip::new(since).id("since-checkpoint").hue(RECORD_HUE).fill(Fill::Tinted);

    let mut newest_first = Vec::new();
    for &(_, fate, size) in sink.history.iter().rev() {
        let recent = if fate == Fate::Visible { size.min(uncovered) } else { 0 };
        uncovered -= recent;
        newest_first.extend([(recent, since.clone()), (size - recent, settled(fate))]);
    }
    let open = sink.uncommitted().map(|(phase, size)| (size, uncommitted(phase)));
    let all = newest_first.into_iter().rev().chain(open);
    let mut merged: Vec<(u64, Chip)> = Vec::new();
    for (size, chip) in all.filter(|(size, _)| *size > 0) {
        match merged.last_mut() {
            Some(last) if last.1 == chip => last.0 += size,
            _ => merged.push((size, chip)),
        }
    }
    merged
}
