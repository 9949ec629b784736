//! How a member is displayed, and the replica set's metrics and data.

use netsplit_sim::history::Function;
use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::view::{Body, Cell, ClusterView, Detail, Item, Mark, NodeView, StoredData, localized};

use super::message::State;
use super::operator;
use super::oplog::{Entry, Noop, Op};
use super::server::Server;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The number of oplog entries that are displayed.
const CELLS: u64 = 8;
/// Keys from this value up hold a sharded cluster's metadata.
const CLUSTER: u64 = 1 << 60;

measures! {
    /// The replica set's metrics.
    pub struct Measured {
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

fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

fn content(entry: &Entry) -> String {
    match entry.op {
        Op::Noop(Noop::Initiated) => localized("phrase-initiating-set", &[]),
        Op::Noop(Noop::NewPrimary) => localized("phrase-new-primary", &[]),
        Op::Noop(Noop::Read) => localized("phrase-linearizable-read", &[]),
        Op::Noop(Noop::Periodic) => "periodic noop".to_owned(),
        Op::Write(_, operation) if operation.key >= CLUSTER => localized("phrase-about-the-cluster", &[]),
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

/// Builds a member's view.
pub(super) fn member(me: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    let (role, mark) = role(me);
    let mut view = NodeView::new(Body::Ring, role);
    (view.mark, view.hue) = (mark, me.term as u32);
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-term", &[("term", &me.term)]);
    if let (true, Some(due)) = (look.up && me.state == State::Secondary, me.election.due()) {
        view.items.push(Item::Timer("election", due.saturating_sub(look.elapsed), me.config.election));
    }
    if me.arbiter() {
        return view;
    }
    let last = me.oplog.last().at;
    let committed = if me.committed >= me.oplog.last() { last } else { me.committed.at };
    let shown = || me.oplog.iter().filter(move |(at, _)| *at + CELLS > last);
    let cells = shown().map(|(at, entry)| Cell {
        label: entry.term.to_string(),
        hue: entry.term as u32,
        solid: at <= committed,
    });
    view.items.push(Item::Cells("mongodb-oplog", cells.collect()));
    // The commit point is not persisted, so a member that is down has none.
    if look.up {
        view.items.push(Item::Fact(
            "mongodb-committed",
            localized("phrase-part-of-total", &[("part", &committed), ("total", &last)]),
        ));
        view.items.push(Item::Fact(
            "mongodb-durable",
            localized("phrase-part-of-total", &[("part", &me.durable.at), ("total", &last)]),
        ));
    } else {
        view.items.push(Item::Fact("mongodb-durable", last.to_string()));
    }
    if detail == Detail::Full {
        full(me, look, &mut view);
        let rows = shown().map(|(at, entry)| (at.to_string(), content(entry), entry.term as u32));
        view.items.push(Item::Table("mongodb-oplog", rows.collect()));
    }
    view
}

fn full(me: &Server, look: &NodeStatus, view: &mut NodeView) {
    if look.up {
        let source = me.fetcher.source.map_or_else(|| localized("phrase-nobody", &[]), name);
        view.items.push(Item::Fact("mongodb-source", source));
        view.items.push(Item::Fact("mongodb-waiting", me.waiting.len().to_string()));
        view.items.push(Item::Fact("mongodb-lost", me.lost.to_string()));
        let rows = me.peers.iter().map(|peer| {
            let said = match peer.state {
                _ if !peer.up => localized("phrase-not-reachable", &[]),
                State::Arbiter => "arbiter".to_owned(),
                _ => localized(
                    "phrase-oplog-progress",
                    &[("applied", &peer.applied.at), ("durable", &peer.durable.at)],
                ),
            };
            (peer.node.0, said, 0)
        });
        view.items.push(Item::Matrix("mongodb-members", rows.collect()));
    }
    view.items.push(Item::Fact("mongodb-rollbacks", me.rollbacks.to_string()));
    let all = || me.newest.iter().take_while(|(key, _)| *key < CLUSTER);
    let rows = all().map(|(key, value)| (names::format_key(key), names::format_value(value), 0));
    view.items.push(Item::Table("values", rows.collect()));
    let differ = all().filter(|(key, value)| look.up && me.stable.get(*key) != Some(*value));
    let old = |key| me.stable.get(key).map_or_else(|| localized("phrase-nothing", &[]), names::format_value);
    let rows: Vec<_> = differ.map(|(key, _)| (names::format_key(key), old(key), 0)).collect();
    if !rows.is_empty() {
        view.items.push(Item::Table("mongodb-majority", rows));
    }
}

pub(super) fn cluster(servers: &[(usize, &Server)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let mut measured = Measured::default();
    let (mut least, mut most) = (u64::MAX, 0);
    for (at, server) in servers {
        measured.rolled_back += server.rolled_back as f64;
        measured.lost_writes += server.lost as f64;
        if !up[*at] {
            continue;
        }
        measured.term = measured.term.max(server.term as f64);
        if server.state == State::Primary {
            let label = localized(
                "phrase-node-term",
                &[("node", &format_args!("n{}", at + 1)), ("term", &server.term)],
            );
            view.bands.push(("primaries", label, server.term as u32));
            measured.uncommitted = (server.oplog.last().at - server.stable_at) as f64;
        }
        if !server.arbiter() {
            (least, most) = (least.min(server.oplog.last().at), most.max(server.oplog.last().at));
        }
    }
    measured.primaries = view.bands.len() as f64;
    measured.behind = most.saturating_sub(least.min(most)) as f64;
    let members: Vec<&Server> = servers.iter().map(|(_, server)| *server).collect();
    view.remedy = operator::remedy(&members, up);
    view.values = measured.values();
    view
}

/// The most advanced member of any majority has all committed entries, so its oplog defines the order of
/// writes. The order is unknown if that oplog has been truncated, or if there is no primary and a member is down, because
/// that member may return with newer writes and win the election.
pub(super) fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let held = || servers.iter().map(|(_, server)| *server).filter(|server| !server.arbiter());
    let live = || servers.iter().filter(|(at, _)| up[*at]).map(|(_, server)| *server);
    let Some(set) = servers.first().map(|(_, server)| &server.set) else { return StoredData::default() };
    let votes = live().filter(|server| server.seat().votes).count();
    let best = live().filter(|server| !server.arbiter()).max_by_key(|server| server.oplog.last());
    let is_settled = live().any(|server| server.writable) || live().count() == servers.len();
    let whole = best.filter(|server| is_settled && votes >= set.majority() && server.oplog.base().at == 0);
    let writes = |server: &Server| {
        let writes = server.oplog.iter().filter_map(|(_, entry)| match entry.op {
            Op::Write(_, operation) => Some((operation.key, operation.value)),
            Op::Noop(_) => None,
        });
        StoredData::from_writes(writes.collect()).versions
    };
    StoredData {
        versions: whole.and_then(writes),
        // Members that are down count too, because they may return with their data.
        replicas: held().map(|server| server.newest.iter().collect()).collect(),
    }
}
