//! How Raft wants to be seen.

use netsplit_sim::history::Function;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::{ClusterView, Detail, Item, NodeView, StoredData, localized};

use super::server::Server;
use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::raft::{Entry, Members, Payload, Replica, views};

measures! {
    /// What is measured of all servers.
    pub struct Measured {
        /// Servers that lead.
        leaders: gauge(),
        /// The highest term.
        term: gauge(),
        /// Entries that somebody knows to be committed.
        committed: gauge(),
        /// Snapshots that were installed.
        snapshots: gauge(),
        /// How long there was no leader before the present one (ms).
        without_leader: gauge(),
        /// Terms before its own in which nobody was elected.
        split_terms: gauge(),
    }
}

fn content(entry: &Entry) -> String {
    match entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Members(of) => views::members_label(&of),
        Payload::Command(command) => {
            let op = command.operation;
            match op.function {
                Function::Read => localized("phrase-read-key", &[("key", &names::format_key(op.key))]),
                _ => format!("{} = {}", names::format_key(op.key), names::format_value(op.value)),
            }
        }
    }
}

pub(super) fn node(server: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    let replica = &server.replica;
    let mut view = views::node_view(replica, look, detail);
    if detail == Detail::Full {
        if look.up {
            view.items.push(Item::Fact("sessions", server.store.session_count().to_string()));
            views::add_follower_table(replica, &mut view);
            let rows = server
                .store
                .iter()
                .map(|(key, value)| (names::format_key(key), names::format_value(value), 0));
            view.items.push(Item::Table("values", rows.collect()));
        }
        let rows = views::visible_entries(replica);
        let rows = rows.map(|(index, entry)| (index.to_string(), content(entry), entry.term as u32));
        view.items.push(Item::Table("log", rows.collect()));
    }
    view
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let replicas: Vec<(usize, &Replica)> = servers.iter().map(|(at, s)| (*at, &s.replica)).collect();
    let (mut view, log) = views::cluster_view(&replicas, up);
    // What the last one that was elected, of those that run, has from its voters.
    let running = replicas.iter().filter(|(at, _)| up[*at]).map(|(_, replica)| *replica);
    let last = running.max_by_key(|replica| replica.elected);
    let of = |value: fn(&Replica) -> u64| last.map_or(0, value) as f64;
    let measured = Measured {
        leaders: log.leaders,
        term: log.term,
        committed: log.committed,
        snapshots: log.snapshots,
        without_leader: of(|replica| replica.without_leader) / 1e6,
        split_terms: of(|replica| replica.split_terms),
    };
    view.values = measured.values();
    view
}

/// The log is the order of all writes: of any majority, the one that would be elected has every committed entry. A
/// command that is there twice counts once. Nothing can be said where a part of the log is only in snapshots.
pub(super) fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let live = || servers.iter().filter(|(at, _)| up[*at]).map(|(_, server)| *server);
    // Spare servers, and those that were removed, are no part of any majority.
    let knows = live().max_by_key(|server| server.replica.commit);
    let members = knows.map_or_else(Members::default, |server| server.replica.committed_members());
    let voters = || live().filter(|server| members.contains(server.replica.me()));
    let quorum = members.is_quorum(Members::of(voters().map(|server| server.replica.me())).new);
    let last = |server: &&Server| (server.replica.log.last_term(), server.replica.log.last_index());
    let most = voters().max_by_key(last).filter(|_| quorum);
    let Some(server) = most.filter(|server| server.replica.log.base_index() == 0) else {
        return StoredData::default();
    };
    let mut commands: Set<(u32, u64)> = Set::new();
    let mut versions: Map<u64, Vec<u64>> = Map::new();
    for (_, entry) in server.replica.log.iter() {
        let Payload::Command(command) = entry.payload else { continue };
        let op = command.operation;
        let values = versions.get_or_insert_with(op.key, Vec::new);
        let holds = op.function == Function::Write
            || op.function == Function::Cas && values.last().copied().unwrap_or(0) == op.expected;
        if holds && commands.add((command.client.0, op.number)) {
            values.push(op.value);
        }
    }
    StoredData { versions: Some(versions.into_iter().collect()), replicas: Vec::new() }
}
