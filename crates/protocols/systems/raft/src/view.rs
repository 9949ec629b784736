//! Node views, metrics and stored data of a Raft cluster.

use netsplit_sim::history::Function;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::{ClusterView, Detail, Item, NodeView, StoredData, TableRow, localized};

use super::server::Server;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::raft::{Entry, Members, Payload, Replica, views};

measures! {
    pub(crate) struct Measured {
        /// The number of servers that believe they are the leader.
        leaders: gauge(),
        /// The highest term.
        term: gauge(),
        /// The number of entries that at least one server knows to be committed.
        committed: gauge(),
        /// The number of snapshots installed.
        snapshots: gauge(),
        /// How long the cluster had no leader before the current one (ms).
        without_leader: gauge(),
        /// The number of terms without a winner before the current leader's term.
        split_terms: gauge(),
    }
}

fn content(entry: &Entry) -> String {
    match entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Members(members) => views::members_label(&members),
        Payload::Command(command) => {
            let op = command.operation;
            match op.function {
                Function::Read => localized("phrase-read-key", &[("key", &names::format_key(op.key))]),
                _ => format!("{} = {}", names::format_key(op.key), names::format_value(op.value)),
            }
        }
    }
}

pub(super) fn node(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let replica = &server.replica;
    let mut view = views::node_view(replica, status, detail);
    if detail == Detail::Full {
        if status.up {
            view.items.push(Item::fact("sessions", server.store.session_count().to_string()));
            views::add_follower_table(replica, &mut view);
            let rows = server.store.iter().map(|(key, value)| TableRow {
                name: names::format_key(key),
                value: names::format_value(value),
                hue: 0,
            });
            view.items.push(Item::Table { label: "values", rows: rows.collect() });
        }
        let rows = views::visible_entries(replica);
        let rows = rows.map(|(index, entry)| TableRow {
            name: index.to_string(),
            value: content(entry),
            hue: entry.term as u32,
        });
        view.items.push(Item::Table { label: "log", rows: rows.collect() });
    }
    view
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let replicas: Vec<(usize, &Replica)> =
        servers.iter().map(|(index, server)| (*index, &server.replica)).collect();
    let (mut view, log) = views::cluster_view(&replicas, up);
    // The election metrics come from the running server that was elected last, which collected them from its
    // voters.
    let running = replicas.iter().filter(|(index, _)| up[*index]).map(|(_, replica)| *replica);
    let last_elected = running.max_by_key(|replica| replica.elected_term);
    let metric = |value: fn(&Replica) -> u64| last_elected.map_or(0, value) as f64;
    let measured = Measured {
        leaders: log.leaders,
        term: log.term,
        committed: log.committed,
        snapshots: log.snapshots,
        without_leader: metric(|replica| replica.leaderless_time) / 1e6,
        split_terms: metric(|replica| replica.split_terms),
    };
    view.values = measured.values();
    view
}

/// Reconstructs the order of all writes from the most up-to-date log in a running majority, which contains
/// every committed entry. A duplicated command counts once. The result is empty if there is no majority. If that
/// log has been compacted, the order is unknown, and the result has only the latest value of each key.
pub(super) fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let live = || servers.iter().filter(|(index, _)| up[*index]).map(|(_, server)| *server);
    // Spare and removed servers do not count toward a majority.
    let most_committed = live().max_by_key(|server| server.replica.commit);
    let members = most_committed.map_or_else(Members::default, |server| server.replica.committed_members());
    let voters = || live().filter(|server| members.contains(server.replica.me()));
    let has_quorum = members.is_quorum(Members::of(voters().map(|server| server.replica.me())).new);
    let log_position = |server: &&Server| (server.replica.log.last_term(), server.replica.log.last_index());
    if !has_quorum {
        return StoredData::default();
    }
    let Some(server) = voters().max_by_key(log_position) else { return StoredData::default() };
    if server.replica.log.base_index() > 0 {
        return StoredData { versions: None, replicas: vec![latest_values(server)] };
    }
    let mut commands: Set<(u32, u64)> = Set::new();
    let mut versions: Map<u64, Vec<u64>> = Map::new();
    for (_, entry) in server.replica.log.iter() {
        let Payload::Command(command) = entry.payload else { continue };
        let op = command.operation;
        let values = versions.get_or_insert_with(op.key, Vec::new);
        let takes_effect = op.function == Function::Write
            || op.function == Function::Cas && values.last().copied().unwrap_or(0) == op.expected;
        if takes_effect && commands.add((command.client.0, op.number)) {
            values.push(op.value);
        }
    }
    StoredData { versions: Some(versions.into_iter().collect()), replicas: Vec::new() }
}

/// The `(key, value)` pairs that a server will have once it has applied its whole log.
fn latest_values(server: &Server) -> Vec<(u64, u64)> {
    let mut store = server.store.clone();
    for (_, entry) in server.replica.log.iter().filter(|(index, _)| *index > server.applied) {
        if let Payload::Command(command) = entry.payload {
            store.apply(command.client.0, &command.operation);
        }
    }
    store.iter().collect()
}
