//! Node views, metrics and stored data.

use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_sim::history::Function;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::text;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, StoredData, TableRow,
};

use crate::member::Member;
use crate::message::{Command, NewView};
use crate::replica::Replica;
use crate::replica_name;

/// The number of log entries that the inspector shows.
const VISIBLE_ENTRIES: usize = 8;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Metrics {
        /// The highest view that has started.
        view: gauge(),
        /// The highest sequence number that has been executed.
        executed: gauge(),
        /// The sequence number of the latest stable checkpoint.
        stable_checkpoint: gauge(),
        /// The number of state transfers to the running replicas since they started.
        state_transfers: gauge(),
    }
}

pub(crate) fn view_hue(view: u64) -> u32 {
    view as u32 + 1
}

/// Names a request in a few characters that need no translation: "x" if it writes the named value x, and otherwise like
/// "put(k3)".
pub(crate) fn request_name(command: Option<Command>) -> String {
    let Some(Command { operation, .. }) = command else { return "no-op".to_owned() };
    let function = match operation.function {
        Function::Write if is_name(operation.value) => return format_value(operation.value),
        Function::Read => "get",
        Function::Cas => "cas",
        Function::Delete => "del",
        _ => "put",
    };
    format!("{function}({})", format_key(operation.key))
}

pub(crate) fn node(replica: &Replica, status: &NodeStatus, detail: Detail) -> NodeView {
    let log = &replica.log;
    let (role, mark) = match (log.is_changing_view, replica.is_primary()) {
        (true, _) => ("role-pbft-changing", Mark::Candidate),
        (_, true) => ("role-primary", if status.up { Mark::Leader } else { Mark::None }),
        _ => ("role-backup", Mark::None),
    };
    let mut view = NodeView { mark, hue: view_hue(log.view), ..NodeView::new(Body::Ring, role) };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = text!("phrase-pbft-view", view = log.view);
    if let Some(timer) = replica.view_timer {
        view.items.push(Item::Timer {
            label: "pbft-timer",
            remaining: timer.deadline.saturating_sub(status.elapsed),
            total: timer.timeout,
        });
    }
    let slots = log.slots.values().skip(log.slots.len().saturating_sub(VISIBLE_ENTRIES));
    let entries = slots.filter_map(|slot| slot.committed.or(slot.accepted));
    let cells = entries.clone().map(|entry| Cell {
        label: entry.sequence.to_string(),
        hue: view_hue(entry.view),
        solid: entry.sequence <= replica.executed,
    });
    view.items.push(Item::Cells { label: "log", cells: cells.collect() });
    view.items.push(Item::fact("pbft-executed", replica.executed.to_string()));
    view.items.push(Item::fact("pbft-stable", log.stable.sequence.to_string()));
    if detail == Detail::Full {
        view.items.push(Item::fact("pbft-high-watermark", replica.high_watermark().to_string()));
        view.items.push(Item::fact("pbft-view", log.view.to_string()));
        if status.up {
            view.items.push(Item::fact("pbft-waiting", replica.waiting.len().to_string()));
        }
        let values = replica.store.iter().map(|(key, value)| TableRow {
            name: format_key(key),
            value: format_value(value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: values.collect() });
        let rows = entries.map(|it| TableRow {
            name: it.sequence.to_string(),
            value: request_name(it.command),
            hue: view_hue(it.view),
        });
        view.items.push(Item::Table { label: "log", rows: rows.collect() });
    }
    view
}

pub(crate) fn cluster(nodes: &[Member], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let running = nodes.iter().zip(up).filter(|(_, up)| **up).filter_map(|(node, _)| node.replica());
    for primary in running.filter(|replica| replica.is_primary()) {
        let label = text!("phrase-pbft-primary", node = replica_name(primary.me), view = primary.log.view);
        let band = LaneBand { lane: "leaders", label, hue: view_hue(primary.log.view) };
        // Twins share a band.
        if !view.bands.contains(&band) {
            view.bands.push(band);
        }
    }
    let replicas = || nodes.iter().filter_map(Member::replica);
    let highest = |value: fn(&Replica) -> u64| replicas().map(value).max().unwrap_or(0) as f64;
    let metrics = Metrics {
        view: highest(|replica| replica.log.entered_view()),
        executed: highest(|replica| replica.executed),
        stable_checkpoint: highest(|replica| replica.log.stable.sequence),
        state_transfers: replicas().map(|replica| replica.state_transfers).sum::<u64>() as f64,
    };
    ClusterView { values: metrics.values(), ..view }
}

/// Returns the values that a view change among all replicas would arrive at. A power failure can erase the record that a
/// request has committed, but not that it was prepared.
pub(crate) fn data(nodes: &[Member]) -> StoredData {
    let replicas = || nodes.iter().filter_map(Member::replica);
    let Some(furthest) = replicas().max_by_key(|replica| replica.executed) else {
        return StoredData::default();
    };
    let new_view = NewView { view: 0, view_changes: replicas().map(|it| it.log.view_change()).collect() };
    let mut store = furthest.store.clone();
    let unexecuted = new_view.proposals().into_iter().filter(|it| it.sequence > furthest.executed);
    for command in unexecuted.filter_map(|proposal| proposal.command) {
        store.apply_in_any_order(command.client.0, &command.operation);
    }
    StoredData { versions: None, replicas: vec![store.iter().collect()] }
}
