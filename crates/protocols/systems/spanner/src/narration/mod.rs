//! Says what the groups and the clients are waiting for, and what the leaders decide.

mod clocks;
mod groups;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::paxos::narration::{Quorum, lost_disk_risks, without_repeats};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::leader::Stage;
use crate::library::Library;
use crate::message::group_name;
use crate::{Config, Member, Replica, Server};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Lowest("leaders"),
    Cost::Peak("waiting"),
    Cost::Peak("unsafe_for"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "spanner-leads" => Reason::decision(Decision::Elect),
        "spanner-falls" => Reason::decision(Decision::Detect).setting("lease"),
        "spanner-stands" => Reason::decision(Decision::Detect).setting("lease"),
        "spanner-forgotten" => Reason::decision(Decision::Discard),
        "spanner-starts-empty" => Reason::decision(Decision::Repair),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let cluster = Cluster::new(context);
    let best = Quorum::best(context, &cluster.voters);
    // Every server has a replica of each group, so all groups lose their majority together.
    match best.shortfall("why-spanner-no-majority", "why-spanner-no-disks") {
        Some(wait) => reasons.push(wait),
        None => reasons.extend(without_repeats(cluster.waits(&best))),
    }
    reasons.push(Reason::standing_rule(Text::new("why-spanner-rule")).setting("lease"));
    if cluster.config.staleness > 0 {
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-spanner-stale-reads"));
        reasons.push(
            risk.adjustable("staleness").explains(&["strict_serializable", "strong_snapshot_isolation"]),
        );
    }
    reasons.extend(lost_disk_risks(context));
    reasons.extend(clocks::risk(&cluster));
}

/// The servers and the clients' libraries.
struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    config: Config,
    servers: Vec<(u32, &'a Server)>,
    voters: Vec<u32>,
    /// The libraries of the clients that can reach some server.
    libraries: Vec<(u32, &'a Library)>,
}

/// A group's leader, which can commit.
struct Leader<'a> {
    node: u32,
    replica: &'a Replica,
    quorum: Quorum,
}

impl<'a> Cluster<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Self {
        let members = context.servers::<Member>();
        let servers: Vec<_> =
            members.iter().filter_map(|(node, it)| Some((*node, it.spanserver()?))).collect();
        let voters: Vec<u32> = servers.iter().map(|(node, _)| *node).collect();
        let libraries = members.iter().filter_map(|(node, it)| Some((*node, it.library()?)));
        let is_connected = |client: u32| voters.iter().any(|server| context.are_connected(client, *server));
        let libraries = libraries.filter(|(client, _)| is_connected(*client)).collect();
        Self { context, config: Config::of(context.settings()), servers, voters, libraries }
    }

    /// Returns the waits of a cluster in which the servers of `best` are a working majority.
    fn waits(&self, best: &Quorum) -> Vec<Reason> {
        let (mut leaders, mut waits) = (Vec::new(), Vec::new());
        for group in 0..self.config.groups {
            match groups::leader(self, group) {
                Some(leader) => leaders.push(leader),
                None => waits.push(groups::vacancy(self, group, best).with("group", group_name(group))),
            }
        }
        let has_all_leaders = waits.is_empty();
        waits.extend(leaders.iter().filter_map(|leader| in_doubt(leader, &leaders)));
        waits.extend(self.separated_leaders(&leaders));
        waits.extend(leaders.iter().filter_map(|leader| self.unreachable_leader(leader)));
        waits.extend(leaders.iter().filter_map(|leader| self.abandoned_locks(leader)));
        waits.extend(clocks::waits(self));
        if has_all_leaders {
            waits.extend(self.unusable_local_replica(&leaders));
        }
        waits.extend(leaders.iter().filter_map(|it| it.quorum.missing_voters(it.node)));
        waits.extend(leaders.iter().filter_map(|it| it.quorum.slow_voters(self.context, it.node)));
        waits
    }

    /// Names two leaders that cannot run two-phase commit with each other.
    fn separated_leaders(&self, leaders: &[Leader<'_>]) -> Option<Reason> {
        let mut pairs = leaders.iter().flat_map(|one| leaders.iter().map(move |other| (one, other)));
        let (one, other) = pairs.find(|(one, other)| !self.context.can_reach(one.node, other.node))?;
        let text = Text::new("why-spanner-separated-leaders").with("group", group_name(one.replica.group));
        let wait = Reason::degrading(text.with("other", group_name(other.replica.group)));
        Some(wait.by([one.node]).awaiting([other.node]))
    }

    fn unreachable_leader(&self, leader: &Leader<'_>) -> Option<Reason> {
        let clients = self.libraries.iter().map(|(client, _)| *client);
        let wait = Reason::degrading(Text::new("why-spanner-unreachable-leader"))
            .by(clients.filter(|client| !self.context.are_connected(*client, leader.node)));
        (!wait.nodes.is_empty())
            .then(|| wait.awaiting([leader.node]).with("group", group_name(leader.replica.group)))
    }

    /// Describes the read locks of a transaction whose client has gone silent.
    fn abandoned_locks(&self, leader: &Leader<'_>) -> Option<Reason> {
        let (client, active) =
            leader.replica.leader_state.as_ref()?.active.iter().find_map(|(txn, active)| {
                let client = txn.node(leader.replica.nodes).0;
                let has_read_locks = active.stage == Stage::Reading && active.ticket != 0;
                (has_read_locks && !self.context.can_reach(client, leader.node)).then_some((client, active))
            })?;
        let idle = self.context.since(leader.node, active.last_active);
        let wait = Reason::degrading(Text::new("why-spanner-abandoned-locks")).awaiting([client]);

        Some(wait.timer(leader.node, idle, self.config.timeout).adjustable("timeout"))
    }

    /// Describes a client whose snapshot reads first go to a replica that cannot answer them.
    fn unusable_local_replica(&self, leaders: &[Leader<'_>]) -> Option<Reason> {
        let reads_latest = self.config.staleness == 0;
        // The leader itself serves a strong read within one group.
        if reads_latest && self.config.groups == 1 {
            return None;
        }
        let is_behind =
            |replica| reads_latest && leaders.iter().any(|it| !self.context.can_reach(it.node, replica));
        let mut homes =
            self.libraries.iter().map(|(client, it)| (*client, it.local_replica(NodeId(*client)).0));
        let (client, replica) = homes.find(|(client, replica)| {
            !self.context.are_connected(*client, *replica) || is_behind(*replica)
        })?;
        let wait = Reason::degrading(Text::new("why-spanner-local-replica")).by([client]).awaiting([replica]);
        Some(wait.setting("patience"))
    }
}

/// Describes a prepared transaction whose coordinator group has none of the `leaders`.
fn in_doubt(participant: &Leader<'_>, leaders: &[Leader<'_>]) -> Option<Reason> {
    let (txn, coordinator) =
        participant.replica.leader_state.as_ref()?.active.iter().find_map(|(txn, active)| {
            let coordinator = active.coordinator().filter(|_| active.stage == Stage::Prepared)?;
            leaders.iter().all(|leader| leader.replica.group != coordinator).then_some((txn, coordinator))
        })?;
    let text =
        Text::new("why-spanner-in-doubt").with("txn", txn.name()).with("group", group_name(coordinator));
    Some(Reason::degrading(text).by([participant.node]))
}
