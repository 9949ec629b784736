//! Shows what an event changed in a node, by replaying the run and comparing the node's state before and
//! after.

use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::i18n::text::translate;
use crate::present::event_log::SentenceParts;
use crate::present::frame::{
    CellFrame, NodeFrame, QueueFrame, TableFrame, TableRowFrame, TreeFrame, TreeRowFrame, WritesFrame,
    inspect_node,
};
use crate::present::trace_window::TraceWindow;
use crate::run::experiment::Experiment;
use crate::run::time_travel::replay::Replay;

/// The changes that one event made to a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct NodeDiff {
    /// The event number.
    pub event: u64,
    /// The time of the event.
    pub time: Nanos,
    /// A description of the event, with the node as its implied subject.
    pub sentence: String,
    /// The fields that changed, in the inspector's order.
    pub fields: Vec<FieldChange>,
}

impl NodeDiff {
    /// Returns the sentence with `node_name`, the name of the changed node, as its subject.
    pub fn sentence_parts(&self, node_name: &str) -> SentenceParts {
        SentenceParts::new(node_name, &self.sentence)
    }
}

/// A field of a node's state before and after an event.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct FieldChange {
    /// The field's label in the inspector.
    pub label: String,
    /// The old value, or `None` if the event added the field.
    pub before: Option<String>,
    /// The new value, or `None` if the event removed the field.
    pub after: Option<String>,
}

/// The number of snapshots to search backward for a node's last event.
const MAX_LOOKBACK_SNAPSHOTS: usize = 8;
/// The interpreter's work that this search, or a replay of the event, may take (µs).
const MAX_LOOKBACK_WORK: u64 = 300_000;

/// Returns the changes made by the last event at `node` up to the cursor, or `None` if the node has no recent
/// event or if user-written code makes it too slow to replay.
pub fn last_node_diff(experiment: &mut Experiment, node: u32) -> Option<NodeDiff> {
    let _names = experiment.use_names();
    let NodeDiff { event, time, sentence, .. } = last_event(experiment, node)?;
    if experiment.time_travel.work_to_replay(event) > MAX_LOOKBACK_WORK {
        return None;
    }
    // A fault on several nodes produces several events in one simulation step, and a replay cannot stop inside
    // a step. So approach the event one step at a time to find where its step starts.
    let mut step_start = event.saturating_sub(1);
    let end = experiment.frontier();
    let mut replay = Replay::before_event(experiment, event);
    replay.run_to_event(experiment, event.saturating_sub(experiment.max_events_per_step()), end);
    while replay.simulation.events() < event {
        step_start = replay.simulation.events();
        replay.run_to_event(experiment, step_start + 1, end);
        // Give up if the replay makes no progress.
        if replay.simulation.events() == step_start {
            return None;
        }
    }
    let after = replay.simulation;
    let mut replay = Replay::before_event(experiment, event);
    replay.run_to_event(experiment, step_start, end);
    let before = replay.simulation;
    // `inspect` reads the experiment's own simulation, so swap the replayed one in temporarily.
    let mut inspect = |mut simulation| {
        std::mem::swap(&mut experiment.simulation, &mut simulation);
        let frame = inspect_node(experiment, node);
        std::mem::swap(&mut experiment.simulation, &mut simulation);
        frame
    };
    let (before, after) = (inspect(before), inspect(after));
    Some(NodeDiff { event, time, sentence, fields: changed_fields(&before, &after) })
}

/// Finds the last event at `node` up to the cursor. The result's `fields` are left empty.
fn last_event(experiment: &Experiment, node: u32) -> Option<NodeDiff> {
    let mut to = experiment.events();
    let mut work = 0;
    for _ in 0..MAX_LOOKBACK_SNAPSHOTS {
        work += TraceWindow::work(experiment, to);
        if to == 0 || work > MAX_LOOKBACK_WORK {
            return None;
        }
        let window = TraceWindow::replay(experiment, to, to);
        let found = window.records.iter().rev().find(|record| {
            record.node == node
                && record.kind != netsplit_sim::trace::Kind::Lost
                && record.event <= experiment.events()
        });
        if let Some(record) = found {
            let sentence = window.sentence(experiment, record);
            return Some(NodeDiff { event: record.event, time: record.time, sentence, fields: Vec::new() });
        }
        // Continue with the events before this window.
        to = window.first_event().min(to) - 1;
    }
    None
}

/// Flattens a node's state into `(label, value)` pairs in the inspector's order, omitting empty values.
fn labeled_values(frame: &NodeFrame) -> Vec<(String, String)> {
    // A node that has never started is reported as crashed, which would be misleading here.
    let incarnations = frame.internals.as_ref().map(|internals| &internals.incarnations);
    let has_started = incarnations.is_none_or(|incarnations| !incarnations.is_empty());
    let state = match frame.status.as_str() {
        "up" => frame.state.clone(),
        "crashed" if !has_started => String::new(),
        other => other.to_owned(),
    };
    let mut values = vec![(translate("field-state", &[]), state), (String::new(), frame.caption.clone())];
    values.extend(frame.facts.iter().map(|fact| (fact.label.clone(), fact.value.clone())));
    if !frame.cells.is_empty() {
        let cells = frame.cells.iter().map(
            |CellFrame { label, is_committed: committed, .. }| {
                if *committed { label.clone() } else { format!("({label})") }
            },
        );
        let cells_title = &frame.cells_title;
        let cells_label =
            if cells_title.is_empty() { translate("field-log", &[]) } else { cells_title.clone() };
        values.push((cells_label, cells.collect::<Vec<_>>().join(" ")));
    }
    if let Some(QueueFrame { in_service: busy, waiting, .. }) = frame.queue {
        values.push((translate("field-queue", &[]), format!("{busy} + {waiting}")));
    }
    for TableFrame { title, rows } in &frame.tables {
        values.extend(
            rows.iter()
                .map(|TableRowFrame { label, value, .. }| (format!("{title}: {label}"), value.clone())),
        );
    }
    for TreeFrame { title, rows } in &frame.trees {
        let mut path: Vec<&str> = Vec::new();
        for TreeRowFrame { depth, label, value, .. } in rows {
            path.truncate(usize::from(*depth));
            path.push(label.trim_matches('/'));
            values.push((format!("{title}: {}", path.join("/")), value.clone()));
        }
    }
    if let Some(internals) = &frame.internals {
        let WritesFrame { total: written, unsynced } = internals.writes;
        values.push((translate("field-writes", &[]), written.to_string()));
        values.push((translate("field-unsynced", &[]), unsynced.to_string()));
    }
    values.retain(|(_, value)| !value.is_empty());
    values
}

fn changed_fields(before: &NodeFrame, after: &NodeFrame) -> Vec<FieldChange> {
    let (old, new) = (labeled_values(before), labeled_values(after));
    let value = |list: &[(String, String)], label: &str| {
        list.iter().find(|(other, _)| other == label).map(|(_, value)| value.clone())
    };
    let removed = old.iter().filter(|(label, _)| value(&new, label).is_none());
    let mut changes: Vec<FieldChange> = Vec::new();
    for (label, _) in new.iter().chain(removed) {
        let (before, after) = (value(&old, label), value(&new, label));
        if before != after && !changes.iter().any(|change| change.label == *label) {
            changes.push(FieldChange { label: label.clone(), before, after });
        }
    }
    changes
}
