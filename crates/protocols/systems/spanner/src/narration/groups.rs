//! Finds a group's leader, or explains why it has none.

use netsplit_parts::narration::Reason;
use netsplit_parts::paxos::Role;
use netsplit_parts::paxos::narration::Quorum;
use netsplit_sim::view::Text;

use super::{Cluster, Leader};
use crate::Replica;

/// Returns a group's running replicas, with their node numbers.
fn replicas<'a>(cluster: &Cluster<'a>, group: u32) -> impl Iterator<Item = (u32, &'a Replica)> {
    let running = cluster.servers.iter().filter(|(node, _)| cluster.context.is_running(*node));
    running.filter_map(move |(node, server)| Some((*node, server.replicas.get(group as usize)?)))
}

/// Returns the group's leader, if it has one that can commit.
pub(super) fn leader<'a>(cluster: &Cluster<'a>, group: u32) -> Option<Leader<'a>> {
    let serving = replicas(cluster, group).filter(|(_, replica)| replica.leader_state.is_some());
    let with_quorum = |(node, replica)| Leader {
        node,
        replica,
        quorum: Quorum::around(cluster.context, &cluster.voters, node),
    };
    serving.map(with_quorum).find(|leader| leader.quorum.can_commit())
}

/// Explains why the working majority in `quorum` has no leader for the group.
pub(super) fn vacancy(cluster: &Cluster<'_>, group: u32, quorum: &Quorum) -> Reason {
    let context = cluster.context;
    let can_win = |node: u32| Quorum::around(context, &cluster.voters, node).can_commit();
    let contenders = || replicas(cluster, group).filter(|(node, _)| can_win(*node));
    if let Some((node, holder)) = contenders().find(|(_, replica)| replica.lease.start.is_some()) {
        let is_stuck = holder.core.role != Role::Leading && !context.can_sync(node);
        let id = if is_stuck { "why-spanner-holder-without-disk" } else { "why-spanner-taking-over" };
        return Reason::blocking(Text::new(id)).by([node]);
    }
    if let Some(wait) = lease_wait(cluster, group, quorum) {
        return wait;
    }
    match contenders().find(|(_, replica)| replica.lease.is_candidate()) {
        Some((node, _)) => {
            Reason::blocking(Text::new("why-spanner-votes")).by([node]).with("need", quorum.majority() as u64)
        }
        None => Reason::blocking(Text::new("why-spanner-no-candidate")).setting("patience"),
    }
}

/// Describes the unexpired lease votes for a replica that cannot lead, if no majority can vote without them.
fn lease_wait(cluster: &Cluster<'_>, group: u32, quorum: &Quorum) -> Option<Reason> {
    let context = cluster.context;
    let mut wait = Reason::blocking(Text::new("why-spanner-lease"));
    for (node, server) in cluster.servers.iter().filter(|(node, _)| quorum.working.contains(node)) {
        let Some(vote) = server.replicas.get(group as usize).and_then(|it| it.lease.vote) else { continue };
        let left = vote.end.saturating_sub(server.interval_at(context.status(*node).clock).earliest);
        if left > 0 && !Quorum::around(context, &cluster.voters, vote.to.0).can_commit() {
            // A vote lasts from the latest possible time, so it can exceed the lease by the clock's uncertainty.
            let limit = server.config.lease.max(left);
            wait = wait.timer(*node, limit - left, limit);
            wait.awaited = vec![vote.to.0];
        }
    }

    (quorum.working.len() - wait.nodes.len() < quorum.majority()).then(|| wait.adjustable("lease"))
}
