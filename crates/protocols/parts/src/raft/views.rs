//! Views of a replica and of a cluster, which a host extends with its own state.
//!
//! The *host* is the node that embeds the replica. Strings such as `"role-leader"` are Fluent ids. A *hue* is
//! an index into the color palette, so each term gets its own color.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, IntervalStyle, Item, LaneBand, Mark, NodeView, PeerState, Text,
    TimelineInterval, localized,
};

use super::message::Entry;
use super::{Members, Replica, Role};

/// The number of log entries that a view shows.
const VISIBLE_ENTRIES: u64 = 8;

/// Returns a server's name, such as "n1" for node 0.
pub fn node_name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

fn format_nodes(nodes: impl Iterator<Item = NodeId>) -> String {
    nodes.map(node_name).collect::<Vec<_>>().join(" ")
}

fn format_node_set(set: u128) -> String {
    format_nodes((0..128).filter(|node| set >> node & 1 == 1).map(NodeId))
}

/// Lists a configuration's voters. A joint configuration appears as "OLD and NEW".
pub fn format_members(members: &Members) -> String {
    let new = format_node_set(members.new);
    if members.is_joint() { format!("{} and {new}", format_node_set(members.old)) } else { new }
}

/// Like [`format_members`], but localized, for use in a view.
pub fn members_label(members: &Members) -> String {
    let new = format_node_set(members.new);
    if members.is_joint() {
        localized("phrase-joint-configuration", &[("old", &format_node_set(members.old)), ("new", &new)])
    } else {
        new
    }
}

/// Returns the last few entries, which the view's log strip displays, with their indices.
pub fn visible_entries(replica: &Replica) -> impl Iterator<Item = (u64, &Entry)> {
    let last_hidden = replica.log.last_index().saturating_sub(VISIBLE_ENTRIES).max(replica.log.base_index());
    replica.log.iter().filter(move |(index, _)| *index > last_hidden)
}

/// Describes a replica's role, timers and log. For a node that is down, it shows the state on disk.
pub fn node_view(replica: &Replica, status: &NodeStatus, detail: Detail) -> NodeView {
    let is_member = replica.members.contains(replica.me());
    let (role, mark) = match replica.role {
        Role::Follower if !is_member => ("role-observer", Mark::None),
        Role::Follower => ("role-follower", Mark::None),
        Role::PreCandidate => ("role-pre-candidate", Mark::Candidate),
        Role::Candidate => ("role-candidate", Mark::Candidate),
        Role::Leader if replica.in_doubt => ("role-leader", Mark::LeaderInDoubt),
        Role::Leader => ("role-leader", Mark::Leader),
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = mark;
    view.hue = replica.term as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-term", &[("term", &replica.term)]);
    let election_timeout = replica.election_timeout;
    if status.up && replica.role != Role::Leader && election_timeout > 0 && is_member {
        let waited = status.elapsed.saturating_sub(replica.election_started);
        let remaining = election_timeout.saturating_sub(waited);
        view.items.push(Item::Timer { label: "election", remaining, total: election_timeout });
    }
    if replica.lease_until > status.elapsed && replica.lease() > 0 {
        let remaining = replica.lease_until - status.elapsed;
        view.items.push(Item::Timer { label: "lease", remaining, total: replica.lease() });
        let text = Text::new("lease");
        let until = Some(status.clock + remaining);
        // The space-time diagram draws the lease along the node's line.
        view.items.push(Item::TimelineInterval(TimelineInterval {
            style: IntervalStyle::Lease,
            text,
            hue: view.hue,
            until,
        }));
    }
    let cells = visible_entries(replica).map(|(index, entry)| Cell {
        label: entry.term.to_string(),
        hue: entry.term as u32,
        solid: index <= replica.commit,
    });
    view.items.push(Item::Cells { label: "log", cells: cells.collect() });
    // The commit index is volatile, so a replica that is down does not have one.
    if status.up {
        view.items.push(Item::fact(
            "committed",
            localized(
                "phrase-part-of-total",
                &[("part", &replica.commit), ("total", &replica.log.last_index())],
            ),
        ));
    } else {
        view.items.push(Item::fact("entries", replica.log.last_index().to_string()));
    }
    if detail == Detail::Full {
        let name_or = |node: Option<NodeId>, none_id| node.map_or_else(|| localized(none_id, &[]), node_name);
        view.items.push(Item::fact("voted-for", name_or(replica.vote, "phrase-nobody")));
        if status.up {
            view.items.push(Item::fact("leader", name_or(replica.leader, "phrase-unknown")));
        }
        view.items.push(Item::fact("configuration", members_label(&replica.members)));
        if matches!(replica.role, Role::Candidate | Role::PreCandidate) {
            view.items.push(Item::fact("votes", format_nodes(replica.votes_received())));
        }
        let snapshot = replica.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        view.items.push(Item::fact("snapshot-up-to", snapshot.to_string()));
        if status.up {
            view.items.push(Item::fact("on-disk-up-to", replica.durable_index.to_string()));
            view.items.push(Item::fact("entries-given-up", replica.truncated.to_string()));
        }
    }
    view
}

/// Adds each follower's match index to a leader's view.
pub fn add_follower_table(replica: &Replica, view: &mut NodeView) {
    if replica.role == Role::Leader {
        // Each row is `(node, state, hue)`, and hue 0 is neutral.
        let rows = replica.progress.iter().map(|(peer, progress)| PeerState {
            node: *peer,
            state: localized("phrase-stored", &[("number", &progress.matched)]),
            hue: 0,
        });
        view.items.push(Item::Matrix { label: "followers", peers: rows.collect() });
    }
}

/// The metrics that all Raft-based systems chart.
#[derive(Clone, Copy, Debug)]
pub struct ClusterMetrics {
    /// The number of running replicas that consider themselves leader.
    pub leaders: f64,
    /// The highest term of any replica.
    pub term: f64,
    /// The highest commit index of any replica.
    pub committed: f64,
    /// The total number of snapshots installed from leaders.
    pub snapshots: f64,
}

/// Returns a view with one timeline band per running leader, and the cluster's metrics. `replicas` pairs each
/// replica with its node index.
pub fn cluster_view(replicas: &[(usize, &Replica)], up: &[bool]) -> (ClusterView, ClusterMetrics) {
    let mut view = ClusterView::default();
    for (index, replica) in
        replicas.iter().filter(|(index, replica)| up[*index] && replica.role == Role::Leader)
    {
        let term = replica.term;
        let me = replica.me.index();
        let twin_mark = if *index == me { "" } else { "'" };
        view.bands.push(LaneBand {
            lane: "leaders",
            label: localized(
                "phrase-node-term",
                &[("node", &format_args!("n{}{twin_mark}", me + 1)), ("term", &term)],
            ),
            hue: term as u32,
        });
    }
    let group: Vec<&Replica> = replicas.iter().map(|(_, replica)| *replica).collect();
    let max_of = |value: &dyn Fn(&Replica) -> u64| group.iter().copied().map(value).max().unwrap_or(0) as f64;
    let metrics = ClusterMetrics {
        leaders: view.bands.len() as f64,
        term: max_of(&|replica| replica.term),
        committed: max_of(&|replica| replica.displayed_commit(&group)),
        snapshots: replicas.iter().map(|(_, replica)| replica.snapshots_installed).sum::<u64>() as f64,
    };
    (view, metrics)
}
