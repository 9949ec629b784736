//! How a member is displayed, and the replica set's metrics and data.

use netsplit_sim::history::Function;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, PeerState, StoredData, TableRow,
    localized,
};

use super::message::State;
use super::operator;
use super::oplog::{Entry, Noop, Op};
use super::server::Server;
use super::sharded::routing_table::FIRST_METADATA_KEY;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The number of oplog entries that are displayed.
const MAX_CELLS: u64 = 8;

measures! {
    /// The replica set's metrics.
    pub(crate) struct Measured {
        /// Members that believe they are the primary.
        primaries: gauge(),
        /// The highest term.
        term: gauge(),
        /// Replication lag: the difference between the longest and the shortest oplog of the running members.
        behind: gauge(),
        /// Entries on the primary that are not majority-committed.
        uncommitted: gauge(),
        /// Entries rolled back.
        rolled_back: total(),
        /// Acknowledged writes rolled back.
        lost_writes: total(),
    }
}

fn describe_entry(entry: &Entry) -> String {
    match entry.op {
        Op::Noop(Noop::Initiated) => localized("phrase-initiating-set", &[]),
        Op::Noop(Noop::NewPrimary) => localized("phrase-new-primary", &[]),
        Op::Noop(Noop::Read) => localized("phrase-linearizable-read", &[]),
        Op::Noop(Noop::Periodic) => "periodic noop".to_owned(),
        Op::Write(_, operation) if operation.key >= FIRST_METADATA_KEY => {
            localized("phrase-about-the-cluster", &[])
        }
        Op::Write(_, operation) if operation.function == Function::Delete => {
            localized("phrase-key-deleted", &[("key", &names::format_key(operation.key))])
        }
        Op::Write(_, operation) if operation.function == Function::Cas => {
            format!(
                "{} = {} (compared)",
                names::format_key(operation.key),
                names::format_value(operation.value)
            )
        }
        Op::Write(_, operation) => {
            format!("{} = {}", names::format_key(operation.key), names::format_value(operation.value))
        }
    }
}

fn role(server: &Server) -> (&'static str, Mark) {
    match server.state {
        State::Primary if server.writable => ("role-primary", Mark::Leader),
        State::Primary => ("role-primary-elect", Mark::LeaderInDoubt),
        State::Secondary if server.candidacy.is_some() => ("role-candidate", Mark::Candidate),
        State::Secondary => ("role-secondary", Mark::None),
        State::Startup2 => ("role-initial-sync", Mark::Joining(0)),
        State::Recovering => ("role-recovering", Mark::None),
        State::Rollback => ("role-rollback", Mark::Joining(0)),
        State::Arbiter | State::Unknown => ("role-arbiter", Mark::None),
    }
}

pub(super) fn member(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let (role, mark) = role(server);
    let mut view = NodeView::new(Body::Ring, role);
    (view.mark, view.hue) = (mark, server.term as u32);
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-term", &[("term", &server.term)]);
    if status.up
        && server.state == State::Secondary
        && let Some(due) = server.election_timeout.due()
    {
        view.items.push(Item::Timer {
            label: "election",
            remaining: due.saturating_sub(status.elapsed),
            total: server.config.election,
        });
    }
    if server.arbiter() {
        return view;
    }
    let last = server.oplog.last().at;
    let committed = if server.committed >= server.oplog.last() { last } else { server.committed.at };
    let recent_entries = || server.oplog.iter().filter(move |(at, _)| *at + MAX_CELLS > last);
    let cells = recent_entries().map(|(at, entry)| Cell {
        label: entry.term.to_string(),
        hue: entry.term as u32,
        solid: at <= committed,
    });
    view.items.push(Item::Cells { label: "mongodb-oplog", cells: cells.collect() });
    // The commit point is not persisted, so a member that is down has none.
    if status.up {
        view.items.push(Item::fact(
            "mongodb-committed",
            localized("phrase-part-of-total", &[("part", &committed), ("total", &last)]),
        ));
        view.items.push(Item::fact(
            "mongodb-durable",
            localized("phrase-part-of-total", &[("part", &server.durable.at), ("total", &last)]),
        ));
    } else {
        view.items.push(Item::fact("mongodb-durable", last.to_string()));
    }
    if detail == Detail::Full {
        add_details(server, status, &mut view);
        let rows = recent_entries().map(|(at, entry)| TableRow {
            name: at.to_string(),
            value: describe_entry(entry),
            hue: entry.term as u32,
        });
        view.items.push(Item::Table { label: "mongodb-oplog", rows: rows.collect() });
    }
    view
}

fn add_details(server: &Server, status: &NodeStatus, view: &mut NodeView) {
    if status.up {
        let source =
            server.fetcher.source.map_or_else(|| localized("phrase-nobody", &[]), super::member_name);
        view.items.push(Item::fact("mongodb-source", source));
        view.items.push(Item::fact("mongodb-waiting", server.waiters.len().to_string()));
        view.items.push(Item::fact("mongodb-lost", server.lost_writes.to_string()));
        let rows = server.peers.iter().map(|peer| {
            let description = match peer.state {
                _ if !peer.up => localized("phrase-not-reachable", &[]),
                State::Arbiter => "arbiter".to_owned(),
                _ => localized(
                    "phrase-oplog-progress",
                    &[("applied", &peer.applied.at), ("durable", &peer.durable.at)],
                ),
            };
            PeerState { node: peer.node.0, state: description, hue: 0 }
        });
        view.items.push(Item::Matrix { label: "mongodb-members", peers: rows.collect() });
    }
    view.items.push(Item::fact("mongodb-rollbacks", server.rollback_id.to_string()));
    let documents = || server.newest.iter().take_while(|(key, _)| *key < FIRST_METADATA_KEY);
    let rows = documents().map(|(key, value)| TableRow {
        name: names::format_key(key),
        value: names::format_value(value),
        hue: 0,
    });
    view.items.push(Item::Table { label: "values", rows: rows.collect() });
    let uncommitted = documents().filter(|(key, value)| status.up && server.stable.get(*key) != Some(*value));
    let committed_value =
        |key| server.stable.get(key).map_or_else(|| localized("phrase-nothing", &[]), names::format_value);
    let rows: Vec<_> = uncommitted
        .map(|(key, _)| TableRow { name: names::format_key(key), value: committed_value(key), hue: 0 })
        .collect();
    if !rows.is_empty() {
        view.items.push(Item::Table { label: "mongodb-majority", rows });
    }
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let mut measured = Measured::default();
    let (mut shortest, mut longest) = (u64::MAX, 0);
    for (index, server) in servers {
        measured.rolled_back += server.rolled_back as f64;
        measured.lost_writes += server.lost_writes as f64;
        if !up[*index] {
            continue;
        }
        measured.term = measured.term.max(server.term as f64);
        if server.state == State::Primary {
            let label = localized(
                "phrase-node-term",
                &[("node", &format_args!("n{}", index + 1)), ("term", &server.term)],
            );
            view.bands.push(LaneBand { lane: "primaries", label, hue: server.term as u32 });
            measured.uncommitted = (server.oplog.last().at - server.stable_at) as f64;
        }
        if !server.arbiter() {
            (shortest, longest) = (shortest.min(server.oplog.last().at), longest.max(server.oplog.last().at));
        }
    }
    measured.primaries = view.bands.len() as f64;
    measured.behind = longest.saturating_sub(shortest.min(longest)) as f64;
    let members: Vec<&Server> = servers.iter().map(|(_, server)| *server).collect();
    view.remedy = operator::remedy(&members, up);
    view.values = measured.values();
    view
}

/// The most advanced member of any majority has all committed entries, so its oplog defines the order of
/// writes. The order is unknown if that oplog has been truncated, or if there is no primary and a member is down, because
/// that member may return with newer writes and win the election.
pub(super) fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let data_members = || servers.iter().map(|(_, server)| *server).filter(|server| !server.arbiter());
    let live = || servers.iter().filter(|(at, _)| up[*at]).map(|(_, server)| *server);
    let Some(set) = servers.first().map(|(_, server)| &server.set) else { return StoredData::default() };
    let votes = live().filter(|server| server.member_config().votes).count();
    let best = live().filter(|server| !server.arbiter()).max_by_key(|server| server.oplog.last());
    let is_settled = live().any(|server| server.writable) || live().count() == servers.len();
    let authoritative =
        best.filter(|server| is_settled && votes >= set.majority() && server.oplog.base().at == 0);
    let writes = |server: &Server| {
        let writes = server.oplog.iter().filter_map(|(_, entry)| match entry.op {
            Op::Write(_, operation) => Some((operation.key, operation.value)),
            Op::Noop(_) => None,
        });
        StoredData::from_writes(writes.collect()).versions
    };
    StoredData {
        versions: authoritative.and_then(writes),
        // Members that are down count too, because they may return with their data.
        replicas: data_members().map(|server| server.newest.iter().collect()).collect(),
    }
}
