//! Builds the frame of a single node.
//!
//! A system describes a node as a *view*: a list of items such as timers, log entries and tables. This module
//! translates the view and adds what the engine knows, such as crashes and active faults.

use netsplit_protocols::parts::names;
use netsplit_sim::NodeId;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::small::Map;
use netsplit_sim::view::{ClusterView, Detail, Item, Mark, NodeBadge, RingArc, UnsafeWrites, WorkQueue};

use crate::catalog::ids::StringId;
use crate::i18n::labels;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::{self, render_localized};
use crate::present::frame::build::active_faults;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{
    BadgeFrame, CellFrame, FactFrame, Incarnation, LostWriteFrame, NodeFrame, QueueFrame, RangeFrame,
    StripFrame, TableFrame, TableRowFrame, TimerFrame, TreeFrame, TreeRowFrame, UnsafeWritesFrame,
    WritesFrame,
};
use crate::run::experiment::Experiment;
use crate::run::numbering::{core_of, whole_core};

/// Up to this many unreplicated writes are normal while replication is under way, and are not reported.
const NORMAL_REPLICATION_LAG: u64 = 3;

/// Returns a node's state at the cursor in full detail, or a default frame if there is no such node.
pub fn inspect_node(experiment: &Experiment, id: u32) -> NodeFrame {
    let _names = experiment.use_names();
    let core = core_of(experiment, id);
    if id as usize >= core.nodes.len() {
        return NodeFrame::default();
    }
    let mut badges = fault_badges(experiment);
    add_peer_badges(&mut badges, &experiment.simulation.overview());
    let mut frame = node_frame(experiment, id, Detail::Full, badges.remove(&id).unwrap_or_default());
    let node = NodeId(id);
    let internals = frame.internals.get_or_insert_default();
    let writes = core.write_counts(node);
    internals.writes = WritesFrame { total: writes.total, unsynced: writes.at_risk };
    internals.next_sync = core.next_sync(node);
    internals.clock = core.clock(node);
    internals.incarnations = incarnations(experiment, id);
    frame
}

/// Returns a node's incarnations up to the cursor.
fn incarnations(experiment: &Experiment, id: u32) -> Vec<Incarnation> {
    let mut incarnations: Vec<Incarnation> = Vec::new();
    let changes = experiment
        .recorder
        .lifecycle
        .iter()
        .filter(|change| change.node == id && change.event <= experiment.events());
    for change in changes {
        // `crash_lost_writes` is `None` for a start and `Some` for a crash.
        match (change.crash_lost_writes, incarnations.last_mut()) {
            (None, _) => incarnations.push(Incarnation { from: change.time, to: None, lost: 0 }),
            (Some(lost), Some(incarnation)) => (incarnation.to, incarnation.lost) = (Some(change.time), lost),
            (Some(_), None) => {}
        }
    }
    incarnations
}

/// Returns the badges for active faults, as `(kind, amount)` per node.
pub(super) fn fault_badges(experiment: &Experiment) -> Map<u32, Vec<BadgeFrame>> {
    let core = whole_core(experiment);
    let mut badges: Map<u32, Vec<BadgeFrame>> = Map::new();
    for (_, fault) in active_faults(core) {
        let kind = fault.kind.fault_type().id();
        let amount = match &fault.kind {
            FaultKind::Crash { .. } => String::new(),
            FaultKind::Pause => String::new(),
            FaultKind::Slow(factor) => format!("×{factor}"),
            FaultKind::StallDisk => String::new(),
            FaultKind::FillDisk => String::new(),
            FaultKind::ClockOffset(offset) => format_offset(*offset),
            FaultKind::ClockDrift(ppm) => format!("{ppm:+} ppm"),
            FaultKind::HotKey { key, fraction: share } => {
                // A hot key affects the workload, so its badge goes on the node that owns the key.
                if let Some(node) = experiment.simulation.key_owner(*key) {
                    let amount = format!("{} {} %", names::format_key(*key), (share * 100.0) as u32);
                    badges
                        .get_or_insert_with(node, Vec::new)
                        .push(BadgeFrame { kind: kind.to_owned(), amount });
                }
                continue;
            }
            _ => continue,
        };
        // A restart ends the effect of a crash or a pause, although the fault stays active.
        let is_affected = |node: &NodeId| match &fault.kind {
            FaultKind::Crash { .. } => !core.nodes[node.index()].up,
            FaultKind::Pause => core.nodes[node.index()].paused(),
            _ => true,
        };
        for node in core.selected(&fault.from).into_iter().filter(is_affected) {
            badges
                .get_or_insert_with(node.0, Vec::new)
                .push(BadgeFrame { kind: kind.to_owned(), amount: amount.clone() });
        }
    }
    badges
}

/// Adds the badges that show how other nodes regard a node, such as a backend that a balancer has excluded.
pub(super) fn add_peer_badges(badges: &mut Map<u32, Vec<BadgeFrame>>, overview: &ClusterView) {
    for NodeBadge { node, id: badge } in &overview.badges {
        badges
            .get_or_insert_with(*node, Vec::new)
            .push(BadgeFrame { kind: (*badge).to_owned(), amount: String::new() });
    }
}

fn format_offset(offset: i64) -> String {
    let sign = if offset < 0 { "−" } else { "+" };
    format!("{sign}{}", format_duration(offset.unsigned_abs()))
}

/// Builds the frame of node `id` from its view at the given level of detail.
pub(super) fn node_frame(
    experiment: &Experiment,
    id: u32,
    detail: Detail,
    badges: Vec<BadgeFrame>,
) -> NodeFrame {
    let core = core_of(experiment, id);
    let (meta, state) = (&core.meta[id as usize], &core.nodes[id as usize]);
    let role = experiment.instance().algorithm().roles.get(usize::from(meta.role));
    let view = experiment.simulation.observe(NodeId(id), detail);
    // If events are slow, starting all nodes can take several frames. A node that is waiting for its turn has not crashed.
    let awaits_start = core.now == 0
        && state.incarnation == 0
        && badges.is_empty()
        && experiment.capabilities.has_slow_events;
    let status = match (state.absent, state.up || awaits_start, state.paused()) {
        (true, ..) => NodeStatus::Absent,
        (_, false, _) => NodeStatus::Crashed,
        (_, _, true) => NodeStatus::Paused,
        _ => NodeStatus::Up,
    };
    let progress = match view.mark {
        Mark::None | Mark::Candidate => 0.0,
        Mark::Leader | Mark::LeaderInDoubt => 1.0,
        Mark::Joining(permille) => f32::from(permille) / 1000.0,
    };
    let mut frame = NodeFrame {
        id,
        name: meta.name.clone(),
        role: role.map_or("", |role| role.id).to_owned(),
        tier: role.map_or(0, |role| role.tier),
        client: role.is_some_and(|role| role.client),
        body: view.body.id().to_owned(),
        state: text::translate(view.role, &[]),
        mark: view.mark.id().to_owned(),
        progress,
        hue: view.hue,
        dot: view.dot.id().to_owned(),
        caption: render_localized(view.caption),
        status: status.id().to_owned(),
        badges,
        ..NodeFrame::default()
    };
    if meta.workers > 0 {
        frame.queue =
            Some(QueueFrame { in_service: state.busy, waiting: state.queued, limit: meta.queue_limit });
    }
    for item in view.items {
        add_item(experiment, &mut frame, item, detail);
    }
    frame.name_in_words = accessible_name(&frame);
    frame
}

/// Translates one item of a node's view and adds it to the node's frame.
fn add_item(experiment: &Experiment, frame: &mut NodeFrame, item: Item, detail: Detail) {
    match item {
        Item::Fact { label, value } => frame
            .facts
            .push(FactFrame { label: text::translate_label(label), value: render_localized(value) }),
        Item::Timer { label, remaining, total } => {
            frame.gauge = Some(remaining as f32 / total.max(1) as f32);
            if detail == Detail::Full {
                let timers = &mut frame.internals.get_or_insert_default().timers;
                timers.push(TimerFrame { label: text::translate_label(label), remaining, total });
            }
        }
        Item::Queue(WorkQueue { in_service, waiting, limit }) => {
            let limit = limit.map_or(QueueFrame::UNBOUNDED, u32::from);
            frame.queue = Some(QueueFrame { in_service, waiting, limit });
        }
        // Only the space-time diagram shows these intervals.
        Item::TimelineInterval(_) => {}
        Item::Interval { label, start: from, end: to }
        | Item::Clock { label, earliest: from, latest: to } => {
            let span = format!("{} – {}", format_time(from), format_time(to));
            frame.facts.push(FactFrame { label: text::translate_label(label), value: span });
        }
        Item::Cells { label: title, cells } => {
            // Cells are assumed to be a log, so only other kinds of cells need a title.
            if detail == Detail::Full && !title.ends_with("log") {
                frame.cells_title = text::translate_label(title);
            }
            frame.cells = cells
                .into_iter()
                .map(|cell| CellFrame { label: cell.label, hue: cell.hue, is_committed: cell.solid })
                .collect();
        }
        Item::UnsafeWrites(UnsafeWrites { unreplicated, later_entries, lost, recently_lost }) => {
            // `alone` counts the writes that only this node has, and `gone` lists recently lost ones.
            let unreplicated = if unreplicated > NORMAL_REPLICATION_LAG { unreplicated } else { 0 };
            let recently_lost: Vec<_> = recently_lost
                .into_iter()
                .map(|cell| LostWriteFrame { label: cell.label, hue: cell.hue })
                .collect();
            let is_noteworthy = unreplicated > 0 || !recently_lost.is_empty();
            frame.unsafe_writes = is_noteworthy
                .then(|| Box::new(UnsafeWritesFrame { unreplicated, later_entries, lost, recently_lost }));
        }
        Item::Strip { label: title, ranges } => {
            let ranges = ranges.into_iter().map(|range| RangeFrame {
                label: render_localized(range.label),
                width: range.width,
                hue: range.hue,
                is_stable: range.solid,
            });
            frame.strips.push(StripFrame { title: text::translate_label(title), ranges: ranges.collect() });
        }
        Item::Tree { label: title, rows } => {
            let rows = rows.into_iter().map(|row| TreeRowFrame {
                depth: row.depth,
                label: render_localized(row.label),
                value: render_localized(row.value),
                hue: row.hue,
            });
            frame.trees.push(TreeFrame { title: text::translate_label(title), rows: rows.collect() });
        }
        Item::Ring(arcs) => {
            // The ring appears twice: unrolled into a strip, which shows each owner's share, and as a table.
            let segment = |arc: &RingArc| {
                let width = arc.to.wrapping_sub(arc.from);
                // Hue 0 is neutral, so the owners' hues start at 1.
                let hue = arc.owner + 1;
                let is_stable = arc.moving_from.is_none();
                RangeFrame { label: experiment.node_name(arc.owner), width, hue, is_stable }
            };
            frame.strips.push(StripFrame {
                title: text::translate("ring-title", &[]),
                ranges: arcs.iter().map(segment).collect(),
            });
            let rows = arcs.iter().map(|arc| {
                let range = format!("{:08x}–{:08x}", arc.from, arc.to);
                TableRowFrame { label: range, value: experiment.node_name(arc.owner), hue: arc.owner }
            });
            frame.tables.push(TableFrame { title: text::translate("ring-title", &[]), rows: rows.collect() });
        }
        Item::Table { label: title, rows } => {
            let rows = rows.into_iter().map(|row| TableRowFrame {
                label: row.name,
                value: render_localized(row.value),
                hue: row.hue,
            });
            frame.tables.push(TableFrame { title: text::translate_label(title), rows: rows.collect() });
        }
        Item::Matrix { label: title, peers: rows } => {
            let rows = rows.into_iter().map(|peer| TableRowFrame {
                label: experiment.node_name(peer.node),
                value: render_localized(peer.state),
                hue: peer.hue,
            });
            frame.tables.push(TableFrame { title: text::translate_label(title), rows: rows.collect() });
        }
        Item::Line(line) => {
            frame.facts.push(FactFrame {
                label: String::new(),
                value: text::render_text(&line, |node| experiment.node_name(node)),
            });
        }
    }
}

/// Describes a node for screen readers, such as "n1, Leader, term 3, slow ×8".
fn accessible_name(frame: &NodeFrame) -> String {
    // Fast path for large clusters, where most nodes have only a name and a state.
    if frame.status() == NodeStatus::Up
        && frame.caption.is_empty()
        && frame.badges.is_empty()
        && !frame.state.is_empty()
    {
        return [&*frame.name, &*frame.state].join(", ");
    }
    let mut parts = vec![frame.name.clone()];
    if frame.status() == NodeStatus::Up {
        parts.push(frame.state.clone());
        parts.push(frame.caption.clone());
    } else {
        parts.push(text::translate(&format!("status-{}", frame.status), &[]));
        if frame.status() == NodeStatus::Crashed && !frame.caption.is_empty() {
            // A crashed node's caption describes what is on its disk.
            parts.push(text::translate("status-kept", &[("what", frame.caption.clone())]));
        }
    }
    // Skip the badges that would repeat the status.
    let badges =
        frame.badges.iter().filter(|BadgeFrame { kind, .. }| *kind != frame.status && kind != "crash");
    for BadgeFrame { kind, amount } in badges {
        parts.push(format!("{} {amount}", labels::fault(kind)).trim_end().to_owned());
    }
    if let Some(unsafe_writes) = &frame.unsafe_writes {
        let (unreplicated, lost) = (unsafe_writes.unreplicated, unsafe_writes.lost);
        let (id, count) = if unreplicated > 0 { ("told-alone", unreplicated) } else { ("told-lost", lost) };
        parts.push(text::translate_count(id, count));
    }
    parts.retain(|part| !part.is_empty());
    parts.join(", ")
}
