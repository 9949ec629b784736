//! How servers and clients are displayed.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, Cell, Detail, IntervalStyle, Item, Mark, NodeView, Text, TimelineInterval, localized,
};

use super::library::{Library, Stage};
use super::locks::Lock;
use super::message::group_name;
use super::replica::Replica;
use super::server::Server;
use super::store::about;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::names;

/// The number of log entries displayed.
const CELLS: usize = 8;
/// The number of list elements displayed.
const ELEMENTS: usize = 4;

/// Formats a time or a duration in seconds, with four decimals and without the unit.
fn seconds(time: u64) -> String {
    format!("{}.{:04}", time / 1_000_000_000, time % 1_000_000_000 / 100_000)
}

fn names<'a>(replicas: impl Iterator<Item = &'a Replica>) -> String {
    replicas.map(|replica| group_name(replica.group)).collect::<Vec<_>>().join(", ")
}

/// A server's view: the groups that it leads, its clock uncertainty and its waiting transactions.
pub(super) fn server(server: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    let led = || server.replicas.iter().filter(|replica| look.up && replica.reign.is_some());
    let first = led().next();
    let mut view = NodeView::new(Body::Ring, if first.is_some() { "role-leader" } else { "role-replica" });
    if let Some(first) = first {
        (view.mark, view.hue) = (Mark::Leader, first.group + 1);
    }
    if detail == Detail::Dot {
        return view;
    }
    if first.is_some() {
        view.caption = localized("phrase-leads", &[("partitions", &names(led()))]);
    }
    if look.up {
        now(server, look, &mut view);
    } else {
        let records = server.replicas.iter().map(|replica| replica.core.decided()).sum::<u64>();
        view.caption = localized("phrase-records", &[("number", &records)]);
    }
    if let Some(shown) = first.or(server.replicas.first()) {
        let log = &shown.core.chosen;
        let cells = log.slice(log.len().saturating_sub(CELLS), log.len());
        let label = |value| about(value).map_or("×", |(deed, ..)| deed.letter()).to_owned();
        let cell = |value| Cell { label: label(value), hue: shown.group + 1, solid: true };
        view.items.push(Item::Cells("spanner-log", cells.iter().map(cell).collect()));
    }
    if detail == Detail::Full {
        full(server, look, &mut view);
    }
    view
}

/// Adds the TrueTime interval, the leases and the commit waits.
fn now(server: &Server, look: &NodeStatus, view: &mut NodeView) {
    let (says, clock) = server.says;
    let since = look.clock.saturating_sub(clock);
    let (earliest, latest) = (says.earliest + since, says.latest + since);
    let leads = || server.replicas.iter().filter(|replica| replica.reign.is_some());
    for replica in leads().take(1) {
        let left = replica.lease.end(replica.nodes).saturating_sub(latest);
        view.items.push(Item::Timer("spanner-lease-left", left, server.config.lease));
    }
    let waits = server.replicas.iter().filter_map(|replica| Some((replica, replica.commit_wait()?)));
    for (_, record) in waits {
        let left = record.at.saturating_sub(earliest);
        view.items.push(Item::Timer("spanner-commit-wait", left, latest - earliest));
        view.items.push(Item::Fact(
            "spanner-commit-wait",
            localized(
                "phrase-commit-wait-left",
                &[("transaction", &record.txn.name()), ("seconds", &seconds(left))],
            ),
        ));
    }
    view.items.push(Item::Clock("spanner-now", earliest, latest));
    leads().for_each(|replica| lasting(replica, view));
}

/// Adds a leader's timeline intervals: its lease, row locks and commit waits.
fn lasting(replica: &Replica, view: &mut NodeView) {
    let Some(reign) = &replica.reign else { return };
    let hue = replica.group + 1;
    let mut push =
        |form, text, until| view.items.push(Item::Lasting(TimelineInterval { form, text, hue, until }));
    let leads = Text::new("spanner-leads-group").with("group", group_name(replica.group));
    push(IntervalStyle::Lease, leads, Some(replica.lease.end(replica.nodes)));
    for lock in reign.locks.0.iter().filter(|lock| lock.held) {
        // A transaction that reads and then writes a row has two locks on it. Show only the write lock.
        let stronger = |other: &Lock| {
            (other.txn, other.key, other.held, other.exclusive) == (lock.txn, lock.key, true, true)
        };
        if lock.exclusive || !reign.locks.0.iter().any(stronger) {
            let id = if lock.exclusive { "spanner-locked" } else { "spanner-read-locked" };
            let text = Text::new(id).with("key", names::format_key(lock.key)).with("txn", lock.txn.name());
            push(IntervalStyle::Lock, text, None);
        }
    }
    for at in reign.dated.values() {
        push(IntervalStyle::Wait, Text::new("spanner-commit-wait"), Some(*at));
    }
}

fn full(server: &Server, look: &NodeStatus, view: &mut NodeView) {
    if look.up {
        for replica in server.replicas.iter().filter(|replica| replica.reign.is_some()) {
            if let Some(start) = replica.lease.start {
                let end = replica.lease.end(replica.nodes);
                view.items.push(Item::Interval("spanner-lease", start, end));
            }
        }
        let safe = |replica: &Replica| {
            let id = if replica.reign.is_some() { "phrase-leader-safe-time" } else { "phrase-safe-time" };
            let safe = localized(id, &[("seconds", &seconds(replica.store.safe()))]);
            (group_name(replica.group), safe, replica.group + 1)
        };
        view.items.push(Item::Table("spanner-groups", server.replicas.iter().map(safe).collect()));
        let locks = server.replicas.iter().filter_map(|replica| Some((replica, replica.reign.as_ref()?)));
        let rows = locks.flat_map(|(replica, reign)| {
            reign.locks.0.iter().map(|lock| {
                let does = match (lock.held, lock.exclusive) {
                    (true, true) => "phrase-transaction-writes",
                    (true, false) => "phrase-transaction-reads",
                    (false, _) => "phrase-transaction-waits",
                };
                (
                    names::format_key(lock.key),
                    localized(does, &[("transaction", &lock.txn.name())]),
                    replica.group + 1,
                )
            })
        });
        view.items.push(Item::Table("spanner-locks", rows.collect()));
        let lists = server.replicas.iter().flat_map(|replica| {
            replica
                .store
                .lists
                .iter()
                .map(|(key, list)| (names::format_key(*key), last(list), replica.group + 1))
        });
        view.items.push(Item::Table("values", lists.collect()));
    } else {
        let slots = |replica: &Replica| {
            let slots = localized("phrase-records", &[("number", &replica.core.decided())]);
            (group_name(replica.group), slots, replica.group + 1)
        };
        view.items.push(Item::Table("spanner-log", server.replicas.iter().map(slots).collect()));
    }
}

/// The last elements of a list.
fn last(list: &Chunked<(u64, u64)>) -> String {
    let from = list.len().saturating_sub(ELEMENTS);
    let shown = list.slice(from, list.len());
    let shown: Vec<String> = shown.iter().map(|(_, element)| names::format_value(*element)).collect();
    let before = if from > 0 { "… " } else { "" };
    format!("{before}{}", shown.join(" "))
}

/// A client's view: what its transactions are waiting for.
pub(super) fn library(library: &Library, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Client, "role-client");
    let works = library.works.values().map(|work| {
        let does = match work.stage {
            Stage::Snapshot(Some(at)) => localized("phrase-snapshot-read", &[("seconds", &seconds(at))]),
            Stage::Snapshot(None) | Stage::Reading => localized("phrase-reads", &[]),
            Stage::Committing => localized("phrase-commits", &[]),
            Stage::Asking => localized("phrase-asks-for-outcome", &[]),
        };
        (work.txn.name(), does, 0)
    });
    if detail == Detail::Full {
        view.items.push(Item::Table("spanner-transactions", works.collect()));
    }
    view
}
