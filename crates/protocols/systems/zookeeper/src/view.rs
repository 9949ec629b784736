//! Node views, metrics and stored data of a ZooKeeper ensemble.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::small;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, PeerState, StoredData, TableRow,
    TreeRow, localized,
};

use super::Member;
use super::contender::{Contender, LOCK, Step};
use super::leader::Phase;
use super::message::{Role, counter, epoch};
use super::server::Server;
use super::tree::{ANY_VERSION, Change, NO_VERSION, Tree};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// The number of established leaders.
        leaders: gauge(),
        /// The highest current epoch of any running server.
        epoch: gauge(),
        /// The number of transactions committed in the latest epoch.
        committed: gauge(),
        /// The number of open sessions on the most up-to-date server.
        sessions: gauge().in_chart("zk-sessions"),
        /// The number of expired sessions on that server.
        expired: gauge().in_chart("zk-sessions"),
        /// The number of clients that believe they hold the lock.
        holders: gauge(),
        /// The number of watch events delivered.
        watch_events: total(),
    }
}

/// How many recent log entries a node shows.
const MAX_CELLS: usize = 8;

pub(super) fn format_zxid(zxid: u64) -> String {
    format!("{}.{}", epoch(zxid), counter(zxid))
}

fn server_name(node: netsplit_sim::NodeId) -> String {
    format!("n{}", node.0 + 1)
}

/// Adds a fact to a view. Not inlined, to keep the code small.
#[inline(never)]
fn add_fact(view: &mut NodeView, label: &'static str, value: String) {
    view.items.push(Item::fact(label, value));
}

pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match server.role {
        Role::Looking => "role-looking",
        Role::Following => "role-follower",
        Role::Leading => "role-leader",
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = match server.role {
        Role::Looking if !status.up => Mark::None,
        Role::Looking => Mark::Candidate,
        Role::Leading if !server.serving => Mark::Joining(500),
        Role::Leading if server.leading.in_doubt => Mark::LeaderInDoubt,
        Role::Leading => Mark::Leader,
        Role::Following if !server.serving => Mark::Joining(500),
        Role::Following => Mark::None,
    };
    view.hue = server.current_epoch as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &server.current_epoch)]);
    let first = server.log.len().saturating_sub(MAX_CELLS);
    let recent = server.log.slice(first, server.log.len());
    let cells = recent.iter().map(|txn| Cell {
        label: format_zxid(txn.zxid),
        hue: epoch(txn.zxid) as u32,
        solid: txn.zxid <= server.tree.zxid,
    });
    view.items.push(Item::Cells { label: "log", cells: cells.collect() });
    if status.up {
        add_fact(&mut view, "zk-committed", format_zxid(server.tree.zxid));
    } else {
        // The commit point is not persisted, so show the last logged zxid.
        add_fact(&mut view, "zk-last", format_zxid(server.last_zxid()));
    }
    if detail < Detail::Full {
        return view;
    }
    if status.up {
        add_volatile_state(server, &mut view);
    } else {
        add_fact(&mut view, "zk-accepted", server.accepted_epoch.to_string());
    }
    let rows = recent.iter().map(|txn| TableRow {
        name: format_zxid(txn.zxid),
        value: format_change(&txn.change),
        hue: epoch(txn.zxid) as u32,
    });
    view.items.push(Item::Table { label: "log", rows: rows.collect() });
    view
}

fn format_change(change: &Change) -> String {
    match *change {
        Change::Noop | Change::SetDataIfVersion(_, _, NO_VERSION) => "-".to_owned(),
        Change::SetData(key, value) | Change::SetDataIfVersion(key, value, ANY_VERSION) => {
            format!("{} = {}", names::format_key(key), names::format_value(value))
        }
        Change::SetDataIfVersion(key, value, version) => {
            format!("{} = {} if version {version}", names::format_key(key), names::format_value(value))
        }
        Change::Create(..) => "create".to_owned(),
        Change::Delete((_, child)) => format!("delete {child}"),
        Change::CreateSession => "createSession".to_owned(),
        Change::CloseSession(session, _) => format!("closeSession {}", format_zxid(session)),
    }
}

/// Adds a running server's volatile state to its view.
fn add_volatile_state(server: &Server, view: &mut NodeView) {
    let leader = server.leader().map_or_else(|| "-".to_owned(), server_name);
    add_fact(view, "zk-leader", leader);
    let vote = server_name(server.vote.leader);
    add_fact(view, "zk-vote", format!("{vote} ({}, {})", server.vote.epoch, format_zxid(server.vote.zxid)));
    let (sessions, watches) = server.clients.counts();
    let numbers = [
        ("zk-accepted", server.accepted_epoch),
        ("zk-round", server.round),
        ("zk-truncated", server.truncated),
        ("zk-sessions-here", sessions as u64),
        ("zk-watches", watches as u64),
    ];
    for (label, number) in numbers {
        add_fact(view, label, number.to_string());
    }
    if server.role == Role::Leading {
        let stage = match server.leading.phase {
            Phase::Discovery => "zk-discovery",
            Phase::Synchronization => "zk-synchronisation",
            Phase::Broadcast => "zk-broadcast",
        };
        view.items.push(Item::Line(netsplit_sim::view::Text::new(stage)));
        let rows = server.leading.learners.iter().map(|(peer, learner)| {
            let state = if learner.synced { format_zxid(learner.acked_zxid) } else { "-".to_owned() };
            PeerState { node: *peer, state, hue: epoch(learner.acked_zxid) as u32 }
        });
        view.items.push(Item::Matrix { label: "zk-followers", peers: rows.collect() });
    }
    let root = TreeRow { depth: 0, label: "/".to_owned(), value: String::new(), hue: 0 };
    let mut rows = vec![root];
    // A key may have children without data of its own.
    let mut parents: Vec<u64> = server.tree.znodes.keys().copied().collect();
    parents.extend(server.tree.children.keys().map(|(key, _)| *key));
    small::sort(&mut parents);
    parents.dedup();
    for key in &parents {
        let znode = server.tree.znodes.get(key);
        rows.push(TreeRow {
            depth: 1,
            label: names::format_key(*key),
            value: znode.map_or_else(String::new, |znode| names::format_value(znode.value)),
            hue: znode.map_or(0, |znode| epoch(znode.changed) as u32),
        });
        let first = (*key, 0);
        let children = server.tree.children.range_from(&first).take_while(|((parent, _), _)| parent == key);
        rows.extend(children.map(|((_, child), znode)| TreeRow {
            depth: 2,
            label: child.to_string(),
            value: format_zxid(znode.owner),
            hue: epoch(znode.changed) as u32,
        }));
    }
    view.items.push(Item::Tree { label: "zk-znodes", rows });
}

pub(super) fn contender(client: &Contender, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match client.step {
        _ if client.holds => "role-lock-holder",
        Step::Disconnected => "role-away",
        _ => "role-waiting",
    };
    let mut view = NodeView::new(Body::Client, role);
    view.mark = match (client.holds, client.connected()) {
        (true, true) => Mark::Leader,
        // A disconnected client cannot know whether its session has expired.
        (true, false) => Mark::LeaderInDoubt,
        _ => Mark::None,
    };
    if detail == Detail::Dot {
        return view;
    }
    view.caption =
        client.child.map_or_else(String::new, |child| format!("{}/{child}", names::format_key(LOCK)));
    if !client.connected() {
        let silent = status.elapsed.saturating_sub(client.last_heard());
        let timeout = client.config.timeout;
        view.items.push(Item::Timer {
            label: "zk-session-left",
            remaining: timeout.saturating_sub(silent),
            total: timeout,
        });
    }
    add_fact(&mut view, "zk-events", client.events.to_string());
    add_fact(&mut view, "zk-held", client.acquisitions.to_string());
    if detail == Detail::Full {
        let session = if client.session > 0 { format_zxid(client.session) } else { "-".to_owned() };
        add_fact(&mut view, "zk-session", session);
        add_fact(&mut view, "zk-server", server_name(client.server()));
        add_fact(&mut view, "zk-seen", format_zxid(client.zxid));
        let watched = client.watches.map_or_else(|| "-".to_owned(), |((_, child), _)| child.to_string());
        add_fact(&mut view, "zk-watched", watched);
        add_fact(&mut view, "zk-expired-here", client.expired.to_string());
    }
    view
}

pub(super) fn cluster(members: &[(usize, &Member)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let (mut events, mut expired, mut committed, mut highest_epoch) = (0, 0, 0, 0);
    let (mut leaders, mut holders, mut sessions) = (0, 0, 0);
    let server_count = members.iter().filter(|(_, member)| member.server().is_some()).count();
    for (at, member) in members.iter().filter(|(at, _)| up[*at]) {
        match member {
            Member::Server(server) => {
                highest_epoch = highest_epoch.max(server.current_epoch);
                if server.tree.zxid >= committed {
                    committed = server.tree.zxid;
                    expired = server.tree.expired;
                    sessions = server.tree.sessions.len();
                }
                if server.established() {
                    leaders += 1;
                    let epoch = server.epoch();
                    view.bands.push(LaneBand {
                        lane: "leaders",
                        label: localized(
                            "phrase-node-epoch",
                            &[("node", &format_args!("n{}", at + 1)), ("epoch", &epoch)],
                        ),
                        hue: epoch as u32,
                    });
                }
            }
            Member::Contender(client) => {
                events += client.events;
                if client.holds {
                    holders += 1;
                    let child = client.child.unwrap_or(0);
                    view.bands.push(LaneBand {
                        lane: "holders",
                        label: format!("p{}", at + 1 - server_count),
                        hue: child,
                    });
                }
            }
        }
    }
    let measured = Measured {
        leaders: f64::from(leaders),
        epoch: highest_epoch as f64,
        committed: counter(committed.max(commit_before_crashes(members))) as f64,
        sessions: sessions as f64,
        expired: expired as f64,
        holders: f64::from(holders),
        watch_events: events as f64,
    };
    view.values = measured.values();
    view
}

/// Returns the highest zxid that a server had committed when it crashed, unless every log has lost it.
fn commit_before_crashes(members: &[(usize, &Member)]) -> u64 {
    let servers = || members.iter().filter_map(|(_, member)| member.server());
    let last_logged = servers().map(Server::last_zxid).max().unwrap_or(0);
    let commits = servers().map(|server| server.recent.commit_before_crash);
    commits.filter(|zxid| *zxid <= last_logged).max().unwrap_or(0)
}

/// Reconstructs the order of all writes from the most up-to-date log in a running majority, which contains
/// every committed transaction. The result is empty if there is no majority or if that log has been
/// compacted.
pub(super) fn data(members: &[(usize, &Member)], up: &[bool]) -> StoredData {
    let servers = || members.iter().filter_map(|(at, member)| Some((*at, member.server()?)));
    let live: Vec<&Server> = servers().filter(|(at, _)| up[*at]).map(|(_, server)| server).collect();
    let newest = live.iter().max_by_key(|server| (server.current_epoch, server.last_zxid()));
    let is_complete = |server: &&&Server| live.len() * 2 > servers().count() && server.snapshot.zxid == 0;
    let Some(server) = newest.filter(is_complete) else { return StoredData::default() };
    let mut tree = Tree::default();
    let mut writes = Vec::new();
    for txn in server.log.iter() {
        let (answer, _) = tree.apply(txn);
        match txn.change {
            Change::SetData(key, value) => writes.push((key, value)),
            Change::SetDataIfVersion(key, value, _) if answer == 1 => writes.push((key, value)),
            _ => {}
        }
    }
    StoredData::from_writes(writes)
}
