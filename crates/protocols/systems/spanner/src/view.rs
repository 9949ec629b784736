//! How servers and clients are displayed.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, Cell, Detail, IntervalStyle, Item, Mark, NodeView, TableRow, Text, TimelineInterval, localized,
};

use super::library::{Library, Stage};
use super::locks::Lock;
use super::message::group_name;
use super::replica::Replica;
use super::server::Server;
use super::store::header;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::names;

const VISIBLE_ENTRIES: usize = 8;
const VISIBLE_ELEMENTS: usize = 4;

/// Formats a time or a duration in seconds, with four decimals and without the unit.
fn seconds(time: u64) -> String {
    format!("{}.{:04}", time / 1_000_000_000, time % 1_000_000_000 / 100_000)
}

fn group_names<'a>(replicas: impl Iterator<Item = &'a Replica>) -> String {
    replicas.map(|replica| group_name(replica.group)).collect::<Vec<_>>().join(", ")
}

/// A server's view: the groups that it leads, its clock uncertainty and its waiting transactions.
pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let led_replicas =
        || server.replicas.iter().filter(|replica| status.up && replica.leader_state.is_some());
    let first = led_replicas().next();
    let mut view = NodeView::new(Body::Ring, if first.is_some() { "role-leader" } else { "role-replica" });
    if let Some(first) = first {
        (view.mark, view.hue) = (Mark::Leader, first.group + 1);
    }
    if detail == Detail::Dot {
        return view;
    }
    if first.is_some() {
        view.caption = localized("phrase-leads", &[("partitions", &group_names(led_replicas()))]);
    }
    if status.up {
        add_clock_items(server, status, &mut view);
    } else {
        let records = server.replicas.iter().map(|replica| replica.core.decided()).sum::<u64>();
        view.caption = localized("phrase-records", &[("number", &records)]);
    }
    if let Some(visible_replica) = first.or(server.replicas.first()) {
        let log = &visible_replica.core.chosen;
        let cells = log.slice(log.len().saturating_sub(VISIBLE_ENTRIES), log.len());
        let label = |value| header(value).map_or("×", |header| header.kind.letter()).to_owned();
        let cell = |value| Cell { label: label(value), hue: visible_replica.group + 1, solid: true };
        view.items.push(Item::Cells { label: "spanner-log", cells: cells.iter().map(cell).collect() });
    }
    if detail == Detail::Full {
        add_details(server, status, &mut view);
    }
    view
}

/// Adds the TrueTime interval, the leases and the commit waits.
fn add_clock_items(server: &Server, status: &NodeStatus, view: &mut NodeView) {
    let (interval, clock) = server.last_reading;
    let clock_advance = status.clock.saturating_sub(clock);
    let (earliest, latest) = (interval.earliest + clock_advance, interval.latest + clock_advance);
    let leaders = || server.replicas.iter().filter(|replica| replica.leader_state.is_some());
    if let Some(replica) = leaders().next() {
        let remaining = replica.lease.end(replica.nodes).saturating_sub(latest);
        view.items.push(Item::Timer { label: "spanner-lease-left", remaining, total: server.config.lease });
    }
    let commit_waits = server.replicas.iter().filter_map(|replica| Some((replica, replica.commit_wait()?)));
    for (_, record) in commit_waits {
        let remaining = record.at.saturating_sub(earliest);
        view.items.push(Item::Timer { label: "spanner-commit-wait", remaining, total: latest - earliest });
        view.items.push(Item::fact(
            "spanner-commit-wait",
            localized(
                "phrase-commit-wait-left",
                &[("transaction", &record.txn.name()), ("seconds", &seconds(remaining))],
            ),
        ));
    }
    view.items.push(Item::Clock { label: "spanner-now", earliest, latest });
    leaders().for_each(|replica| add_timeline_intervals(replica, view));
}

/// Adds a leader's timeline intervals: its lease, row locks and commit waits.
fn add_timeline_intervals(replica: &Replica, view: &mut NodeView) {
    let Some(leader_state) = &replica.leader_state else { return };
    let hue = replica.group + 1;
    let mut push = |style, text, until| {
        view.items.push(Item::TimelineInterval(TimelineInterval { style, text, hue, until }))
    };
    let label = Text::new("spanner-leads-group").with("group", group_name(replica.group));
    push(IntervalStyle::Lease, label, Some(replica.lease.end(replica.nodes)));
    for lock in leader_state.locks.all.iter().filter(|lock| lock.held) {
        // A transaction that reads and then writes a row has two locks on it. Show only the write lock.
        let stronger = |other: &Lock| {
            (other.txn, other.key, other.held, other.exclusive) == (lock.txn, lock.key, true, true)
        };
        if lock.exclusive || !leader_state.locks.all.iter().any(stronger) {
            let id = if lock.exclusive { "spanner-locked" } else { "spanner-read-locked" };
            let text = Text::new(id).with("key", names::format_key(lock.key)).with("txn", lock.txn.name());
            push(IntervalStyle::Lock, text, None);
        }
    }
    for timestamp in leader_state.commit_timestamps.values() {
        push(IntervalStyle::Wait, Text::new("spanner-commit-wait"), Some(*timestamp));
    }
}

fn add_details(server: &Server, status: &NodeStatus, view: &mut NodeView) {
    if status.up {
        for replica in server.replicas.iter().filter(|replica| replica.leader_state.is_some()) {
            if let Some(start) = replica.lease.start {
                let end = replica.lease.end(replica.nodes);
                view.items.push(Item::Interval { label: "spanner-lease", start, end });
            }
        }
        let safe = |replica: &Replica| {
            let id =
                if replica.leader_state.is_some() { "phrase-leader-safe-time" } else { "phrase-safe-time" };
            let safe = localized(id, &[("seconds", &seconds(replica.store.safe_time()))]);
            TableRow { name: group_name(replica.group), value: safe, hue: replica.group + 1 }
        };
        view.items
            .push(Item::Table { label: "spanner-groups", rows: server.replicas.iter().map(safe).collect() });
        let locks =
            server.replicas.iter().filter_map(|replica| Some((replica, replica.leader_state.as_ref()?)));
        let rows = locks.flat_map(|(replica, leader_state)| {
            leader_state.locks.all.iter().map(|lock| {
                let activity = match (lock.held, lock.exclusive) {
                    (true, true) => "phrase-transaction-writes",
                    (true, false) => "phrase-transaction-reads",
                    (false, _) => "phrase-transaction-waits",
                };
                TableRow {
                    name: names::format_key(lock.key),
                    value: localized(activity, &[("transaction", &lock.txn.name())]),
                    hue: replica.group + 1,
                }
            })
        });
        view.items.push(Item::Table { label: "spanner-locks", rows: rows.collect() });
        let lists = server.replicas.iter().flat_map(|replica| {
            replica.store.lists.iter().map(|(key, list)| TableRow {
                name: names::format_key(*key),
                value: format_tail(list),
                hue: replica.group + 1,
            })
        });
        view.items.push(Item::Table { label: "values", rows: lists.collect() });
    } else {
        let slots = |replica: &Replica| {
            let slots = localized("phrase-records", &[("number", &replica.core.decided())]);
            TableRow { name: group_name(replica.group), value: slots, hue: replica.group + 1 }
        };
        view.items
            .push(Item::Table { label: "spanner-log", rows: server.replicas.iter().map(slots).collect() });
    }
}

/// The last elements of a list.
fn format_tail(list: &Chunked<(u64, u64)>) -> String {
    let from = list.len().saturating_sub(VISIBLE_ELEMENTS);
    let tail = list.slice(from, list.len());
    let tail: Vec<String> = tail.iter().map(|(_, element)| names::format_value(*element)).collect();
    let ellipsis = if from > 0 { "… " } else { "" };
    format!("{ellipsis}{}", tail.join(" "))
}

/// A client's view: what its transactions are waiting for.
pub(super) fn library(library: &Library, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Client, "role-client");
    let rows = library.pending.values().map(|pending| {
        let activity = match pending.stage {
            Stage::Snapshot(Some(timestamp)) => {
                localized("phrase-snapshot-read", &[("seconds", &seconds(timestamp))])
            }
            Stage::Snapshot(None) | Stage::Reading => localized("phrase-reads", &[]),
            Stage::Committing => localized("phrase-commits", &[]),
            Stage::QueryingOutcome => localized("phrase-asks-for-outcome", &[]),
        };
        TableRow { name: pending.txn.name(), value: activity, hue: 0 }
    });
    if detail == Detail::Full {
        view.items.push(Item::Table { label: "spanner-transactions", rows: rows.collect() });
    }
    view
}
