//! Says what the cluster decides, and how it can lose writes. The waits are in [`failover`] and [`shards`].

mod failover;
mod shards;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::Server;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("refused"), Cost::Peak("lag")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "redis-suspects" => decision(Decision::Detect).setting("timeout"),
        "redis-fails" => decision(Decision::Detect),
        "redis-down-slots" => decision(Decision::Refuse).adjustable("full_coverage"),
        "redis-too-stale" => decision(Decision::Refuse).setting("validity"),
        "redis-down-minority" | "redis-aof-error" | "redis-resync-failed" => decision(Decision::Refuse),
        "redis-takes-over" => decision(Decision::Elect),
        "redis-steps-down" => decision(Decision::Reroute),
        "redis-discards" | "redis-exits" | "redis-cli-stops" => decision(Decision::Discard),
        "redis-no-replicas" => decision(Decision::Refuse).setting("min_replicas"),
        "redis-enough-replicas" => decision(Decision::Recover).setting("min_replicas"),
        "redis-up" => decision(Decision::Recover),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = Vec::from_iter(context.servers::<Server>().into_iter().map(|(_, server)| server));
    match Survey::new(context, &servers) {
        Some(survey) => {
            reasons.extend(survey.disk_waits());
            reasons.extend(survey.failover_waits());
            reasons.extend(survey.shard_waits());
        }
        None => reasons.push(Reason::blocking(Text::new("why-redis-cluster-all-down"))),
    }
    reasons.push(Reason::standing_rule(Text::new("why-redis-cluster-rule")).adjustable("timeout"));
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        reasons.extend(restart_risk(context, &servers, aspect));
        let risk = Reason::risk(aspect, Text::new("why-redis-cluster-async")).adjustable("wait");
        reasons.push(risk.vary_together(["min_replicas", "max_lag"]));
    }
}

/// Reports an original master that has restarted and kept its slots.
fn restart_risk(context: &NarrationContext<'_>, servers: &[&Server], aspect: Aspect) -> Option<Reason> {
    let master = servers.iter().find(|server| {
        let is_original =
            server.id < server.plan.masters && server.myself.config_epoch == u64::from(server.id) + 1;
        let has_restarted =
            context.is_up(server.id) && context.core.nodes[server.id as usize].incarnation > 0;
        is_original && has_restarted && server.leads() && server.is_cluster_ok
    })?;

    let risk = Reason::risk(aspect, Text::new("why-redis-cluster-restarted-empty")).by([master.id]);
    Some(risk.adjustable("appendonly"))
}

/// Returns whether a server handles messages. One that waits for a stalled disk does not.
fn is_responsive(context: &NarrationContext<'_>, server: &Server) -> bool {
    context.is_running(server.id)
        && !(server.disk.blocked && context.core.nodes[server.id as usize].is_disk_stalled)
}

/// Returns the masters with slots, as far as this server knows.
fn masters_known_to(server: &Server) -> impl Iterator<Item = u32> {
    (0..server.plan.servers).filter(|node| server.is_master(*node) && server.slots.count(*node) > 0)
}

/// The cluster as seen from the server that is connected to the most masters.
struct Survey<'a> {
    context: &'a NarrationContext<'a>,
    servers: &'a [&'a Server],
    center: &'a Server,
    /// The masters with slots.
    masters: Vec<u32>,
    /// The masters that the center can reach, which are the ones that can vote.
    voters: Vec<&'a Server>,
}

impl<'a> Survey<'a> {
    /// Returns `None` if no member of the cluster is responsive.
    fn new(context: &'a NarrationContext<'a>, servers: &'a [&'a Server]) -> Option<Self> {
        let responsive =
            || servers.iter().copied().filter(|it| is_responsive(context, it) && !it.slots.is_empty());
        let reachable_from =
            |center: &'a Server| responsive().filter(move |it| context.are_connected(center.id, it.id));
        let newest_epoch =
            |server: &Server| masters_known_to(server).map(|node| server.config_epoch(node)).max();
        let masters = Vec::from_iter(masters_known_to(responsive().max_by_key(|it| newest_epoch(it))?));
        let voters_of = |center| reachable_from(center).filter(|it| masters.contains(&it.id));
        let center = responsive().max_by_key(|it| (voters_of(it).count(), masters.contains(&it.id)))?;
        let voters = voters_of(center).collect();
        Some(Self { context, servers, center, masters, voters })
    }

    fn quorum(&self) -> usize {
        self.masters.len() / 2 + 1
    }

    fn is_voter(&self, node: u32) -> bool {
        self.voters.iter().any(|voter| voter.id == node)
    }

    /// Returns the responsive replicas of a master that are connected to the node `to`.
    fn replicas(&self, master: u32, to: u32) -> impl Iterator<Item = &'a Server> {
        self.servers.iter().copied().filter(move |it| {
            it.myself.master == Some(master)
                && is_responsive(self.context, it)
                && self.context.are_connected(it.id, to)
        })
    }
}
