//! Node views, metrics and stored data of an etcd cluster.

use netsplit_sim::history::Function;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, ClusterView, Detail, Item, LaneBand, Mark, NodeView, StoredData, TableRow};

use super::Member;
use super::session::{Session, Step};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::etcd::{Kind, LOCK, Server, is_lock_key};
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::raft::{Entry, Payload, Replica, views};

/// How many recent revisions the history table shows.
const HISTORY_ROWS: u64 = 8;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// The number of members that believe they are the leader.
        leaders: gauge(),
        /// The highest term.
        term: gauge(),
        /// The number of entries that at least one member knows to be committed.
        committed: gauge(),
        snapshots: gauge(),
        /// The revision of the member that has applied the most entries.
        revision: gauge(),
        /// The number of leases on that member.
        leases: gauge(),
        /// The number of clients that believe they hold the lock.
        holders: gauge(),
        /// The number of events delivered to watches.
        watch_events: total(),
        /// The number of watches canceled by compaction.
        watch_gone: gauge(),
    }
}

/// Adds a fact to a view. Not inlined, to keep the code small.
#[inline(never)]
fn add_fact(view: &mut NodeView, label: &'static str, value: String) {
    view.items.push(Item::fact(label, value));
}

fn key_name(key: u64) -> String {
    if is_lock_key(key) { format!("lock/{:x}", key ^ LOCK) } else { names::format_key(key) }
}

fn format_pair(key: u64, value: u64) -> String {
    format!("{} = {}", key_name(key), names::format_value(value))
}

fn describe_entry(entry: &Entry) -> String {
    let command = match entry.payload {
        Payload::Noop => return "no-op".to_owned(),
        Payload::Members(members) => return views::format_members(&members),
        Payload::Command(command) => command,
    };
    let op = command.operation;
    match Kind::of(&command) {
        Kind::Client if op.function == Function::Cas => {
            format!("if {}: {}", names::format_value(op.expected), format_pair(op.key, op.value))
        }
        Kind::Client => format_pair(op.key, op.value),
        Kind::Acquire => format!("if absent: {}", key_name(op.key)),
        Kind::Release => format!("delete {}", key_name(op.key)),
        Kind::Grant => "LeaseGrant".to_owned(),
        Kind::Revoke | Kind::Expire => format!("LeaseRevoke {}", op.key),
        Kind::Compact => format!("compact {}", op.key),
    }
}

fn milliseconds(span: Nanos) -> String {
    format!("{} ms", span / 1_000_000)
}

pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = views::node_view(&server.replica, status, detail);
    if detail == Detail::Dot {
        return view;
    }
    if !status.up {
        if detail == Detail::Full {
            add_log_table(server, &mut view);
        }
        return view;
    }
    let (store, expiry) = (&server.store, &server.lessor.expiry);
    let time_left = |until: &Nanos| until.saturating_sub(status.elapsed);
    add_fact(&mut view, "etcd-revision", store.revision.to_string());
    if let Some((lease, until)) = expiry.iter().min_by_key(|(_, until)| **until) {
        let ttl = store.leases.get(lease).copied().unwrap_or(0);
        view.items.push(Item::Timer { label: "etcd-lease-left", remaining: time_left(until), total: ttl });
    }
    if detail < Detail::Full {
        return view;
    }
    let numbers = [
        ("etcd-compacted-to", store.compacted),
        ("etcd-applied", server.applied),
        ("etcd-watchers", server.watch_count() as u64),
        ("etcd-reads-waiting", server.pending_reads() as u64),
    ];
    for (label, number) in numbers {
        add_fact(&mut view, label, number.to_string());
    }
    views::add_follower_table(&server.replica, &mut view);
    let rows = store.leases.iter().map(|(lease, ttl)| {
        let time = expiry.get(lease).map_or_else(|| "-".to_owned(), |until| milliseconds(time_left(until)));
        TableRow { name: lease.to_string(), value: format!("{time} / {}", milliseconds(*ttl)), hue: 0 }
    });
    view.items.push(Item::Table { label: "etcd-leases", rows: rows.collect() });
    let rows = store.keys.iter().map(|(key, entry)| {
        let revisions = format!("{}, {}, {}", entry.create_revision, entry.mod_revision, entry.version);
        TableRow {
            name: key_name(*key),
            value: format!("{} ({revisions})", names::format_value(entry.value)),
            hue: 0,
        }
    });
    view.items.push(Item::Table { label: "etcd-keys", rows: rows.collect() });
    let rows = store.since(store.revision.saturating_sub(HISTORY_ROWS)).map(|event| {
        let change = if event.put {
            format_pair(event.key, event.value)
        } else {
            format!("delete {}", key_name(event.key))
        };
        TableRow { name: event.revision.to_string(), value: change, hue: 0 }
    });
    view.items.push(Item::Table { label: "etcd-history", rows: rows.collect() });
    add_log_table(server, &mut view);
    view
}

fn add_log_table(server: &Server, view: &mut NodeView) {
    let rows = views::visible_entries(&server.replica);
    let rows = rows.map(|(index, entry)| TableRow {
        name: index.to_string(),
        value: describe_entry(entry),
        hue: entry.term as u32,
    });
    view.items.push(Item::Table { label: "log", rows: rows.collect() });
}

pub(super) fn session(session: &Session, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match session.step {
        Step::Watching => "role-watcher",
        _ if session.holds => "role-lock-holder",
        Step::Pausing | Step::Releasing => "role-resting",
        _ => "role-waiting",
    };
    let mut view = NodeView::new(Body::Client, role);
    if session.holds {
        view.mark = Mark::Leader;
    }
    if detail == Detail::Dot {
        return view;
    }
    if session.lease > 0 {
        let left = session.deadline.saturating_sub(status.elapsed);
        view.items.push(Item::Timer { label: "etcd-lease-left", remaining: left, total: session.ttl });
    }
    if let (Step::Waiting, Some(key)) = (session.step, session.key) {
        add_fact(&mut view, "etcd-waits-for", key_name(key));
    }
    add_fact(&mut view, "etcd-seen", session.revision.to_string());
    add_fact(&mut view, "etcd-events", session.events.to_string());
    if detail == Detail::Full {
        add_fact(&mut view, "etcd-member", views::node_name(session.server()));
        let numbers = [
            ("etcd-gone", session.compacted),
            ("etcd-lease", session.lease),
            ("etcd-held", session.held),
            ("etcd-lost", session.lost),
        ];
        for (label, number) in numbers {
            add_fact(&mut view, label, number.to_string());
        }
    }
    view
}

pub(super) fn cluster(members: &[(usize, &Member)], up: &[bool]) -> ClusterView {
    let servers: Vec<(usize, &Server)> =
        members.iter().filter_map(|(at, member)| Some((*at, member.server()?))).collect();
    let replicas: Vec<(usize, &Replica)> =
        servers.iter().map(|(at, server)| (*at, &server.replica)).collect();
    let (mut view, log) = views::cluster_view(&replicas, up);
    let (mut events, mut holders, mut compacted_watches) = (0, 0, 0);
    let sessions = members.iter().filter_map(|(at, member)| Some((*at, member.session()?)));
    let first_contender = sessions.clone().find(|(_, session)| session.key.is_some()).map_or(0, |(at, _)| at);
    for (at, session) in sessions.filter(|(at, _)| up[*at]) {
        events += session.events;
        compacted_watches += session.compacted;
        if session.holds {
            holders += 1;
            view.bands.push(LaneBand {
                lane: "holders",
                label: format!("p{}", at + 1 - first_contender),
                hue: session.held as u32,
            });
        }
    }
    let latest = servers.iter().filter(|(at, _)| up[*at]).max_by_key(|(_, server)| server.applied);
    let measured = Measured {
        leaders: log.leaders,
        term: log.term,
        committed: log.committed,
        snapshots: log.snapshots,
        revision: Server::displayed_revision(servers.iter().map(|(_, server)| *server)) as f64,
        leases: latest.map_or(0, |(_, server)| server.store.leases.len()) as f64,
        holders: f64::from(holders),
        watch_events: events as f64,
        watch_gone: compacted_watches as f64,
    };
    view.values = measured.values();
    view
}

/// Reconstructs the order of all writes by applying the most up-to-date log in a running majority, which
/// contains every committed command. The result is empty if there is no majority or if the history has been
/// compacted.
pub(super) fn data(members: &[(usize, &Member)], up: &[bool]) -> StoredData {
    let servers = || members.iter().filter_map(|(at, member)| Some((*at, member.server()?)));
    let live: Vec<&Server> = servers().filter(|(at, _)| up[*at]).map(|(_, server)| server).collect();
    let last_entry = |server: &&&Server| (server.replica.log.last_term(), server.replica.log.last_index());
    let Some(server) = live.iter().max_by_key(last_entry) else { return StoredData::default() };
    if live.len() * 2 <= servers().count() || server.store.compacted > 0 {
        return StoredData::default();
    }
    let mut store = server.store.clone();
    for (index, entry) in server.replica.log.iter().filter(|(index, _)| *index > server.applied) {
        if let Payload::Command(command) = entry.payload {
            store.apply(index, &command, false);
        }
    }
    // A server that has just restarted has not applied the compactions in its log yet.
    if store.compacted > 0 {
        return StoredData::default();
    }
    StoredData::from_writes(
        store.since(0).filter(|event| event.put).map(|event| (event.key, event.value)).collect(),
    )
}
