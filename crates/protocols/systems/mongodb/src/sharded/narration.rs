//! Says how the waits of the shards, the config servers and the routers affect a sharded cluster.

use netsplit_parts::narration::{NarrationContext, Reason, ReasonKind};
use netsplit_sim::view::{Arg, Text};

use super::{Member, Phase, Plan, RoutingTable, Shard};
use crate::narration::{Purpose, SetSnapshot, concern_risks};

/// All nodes at one instant.
struct Snapshot<'a, 'b> {
    context: &'a NarrationContext<'b>,
    plan: &'a Plan,
    nodes: Vec<(u32, &'a Member)>,
}

pub(crate) fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let nodes = context.servers::<Member>();
    let Some(plan) = nodes.iter().find_map(|(_, node)| Some(&*node.router()?.plan)) else { return };
    let cluster = Snapshot { context, plan, nodes };
    let set_waits: Vec<Vec<Reason>> = (0..=plan.config_set()).map(|set| cluster.set_waits(set)).collect();
    let is_stuck = |set: u8| set_waits.get(usize::from(set)).is_some_and(|waits| waits.iter().any(blocks));
    reasons.extend(cluster.routers());
    reasons.extend(cluster.stuck_migration(is_stuck));
    let config_wait = is_stuck(plan.config_set()).then(|| cluster.without_config_servers());
    let needs_config_servers = config_wait.as_ref().is_some_and(|wait| wait.kind != ReasonKind::Tolerated);
    reasons.extend(config_wait);
    let table = cluster.routing_table();
    for (set, waits) in (0..).zip(set_waits) {
        let ranges = table.0.iter().filter(|chunk| chunk.shard == set).count();
        let is_config = set == plan.config_set();
        let is_unused = if is_config { !needs_config_servers } else { ranges == 0 && !table.0.is_empty() };
        if is_unused && !is_config && waits.iter().any(blocks) {
            reasons.push(
                Reason::tolerated(Text::new("why-mongodb-empty-shard")).with("shard", u32::from(set) + 1),
            );
        }
        reasons.extend(waits.into_iter().map(|mut wait| {
            if is_unused {
                wait.kind = ReasonKind::Tolerated;
            }
            if ranges < table.0.len() { wait.at_most_degrading() } else { wait }
        }));
    }
    let rule = Reason::standing_rule(Text::new("why-mongodb-sharded-rule")).adjustable("shard_key");
    reasons.push(rule.with("timeout", Arg::Time(plan.config.election)));
    let has_lost_write =
        cluster.nodes.iter().filter_map(|(_, node)| node.shard()).any(|it| it.server.lost_writes > 0);
    reasons.extend(concern_risks(plan.config.write_concern, plan.config.read_concern, has_lost_write));
}

fn blocks(wait: &Reason) -> bool {
    wait.kind == ReasonKind::Blocking
}

impl<'a> Snapshot<'a, '_> {
    fn set_waits(&self, set: u8) -> Vec<Reason> {
        let members = self.nodes.iter().filter_map(|(_, node)| match node {
            Member::Shard(shard) => (shard.set == set).then_some(&shard.server),
            Member::ConfigServer(config) => (set == self.plan.config_set()).then_some(&config.server),
            Member::Router(_) => None,
        });
        let purpose = if set == self.plan.config_set() { Purpose::ConfigServers } else { Purpose::Shard };
        let routers: Vec<u32> = self.plan.routers.iter().map(|router| router.0).collect();
        SetSnapshot::new(self.context, members.collect(), purpose)
            .map_or_else(Vec::new, |it| it.waits(&routers))
    }

    /// Returns the newest routing table that a config server has.
    fn routing_table(&self) -> RoutingTable {
        let config_servers = self.nodes.iter().filter_map(|(_, node)| node.config_server());
        config_servers
            .max_by_key(|it| it.server.oplog.last())
            .map(|it| it.routing_table())
            .unwrap_or_default()
    }

    fn shard_primaries(&self) -> impl Iterator<Item = (u32, &'a Shard)> {
        let running = self.nodes.iter().filter(|(node, _)| self.context.is_running(*node));
        running.filter_map(|(id, node)| Some((*id, node.shard().filter(|shard| shard.server.writable)?)))
    }

    /// Describes the routers that are stopped, cut off from every shard, or slow.
    fn routers(&self) -> Option<Reason> {
        let routers = || self.plan.routers.iter().map(|router| router.0);
        let others =
            || self.nodes.iter().filter(|(id, node)| node.router().is_none() && self.context.is_running(*id));
        let is_lost = |router: &u32| {
            let is_isolated = others().next().is_some()
                && !others().any(|(id, _)| self.context.are_connected(*router, *id));
            !self.context.is_running(*router) || is_isolated
        };
        let lost: Vec<u32> = routers().filter(is_lost).collect();
        let slow: Vec<u32> = routers().filter(|router| self.context.is_slow(*router)).collect();
        Some(match lost.len() {
            0 if slow.is_empty() => return None,
            0 => Reason::degrading(Text::new("why-mongodb-slow-router")).by(slow),
            count if count == self.plan.routers.len() => {
                Reason::blocking(Text::new("why-mongodb-no-router")).by(lost).adjustable("routers")
            }
            _ => Reason::tolerated(Text::new("why-mongodb-other-router")).by(lost),
        })
    }

    /// Describes a donor that cannot leave its critical section, because the set that it waits for is stuck.
    fn stuck_migration(&self, is_stuck: impl Fn(u8) -> bool) -> Option<Reason> {
        self.shard_primaries().find_map(|(node, shard)| {
            let donation = shard.donations.iter().find(|donation| donation.blocks(true))?;
            let (set, step) = match donation.phase {
                Phase::Committing => (self.plan.config_set(), "config"),
                _ => (donation.migration.recipient, "recipient"),
            };
            let wait =
                Reason::degrading(Text::new("why-mongodb-critical-section")).by([node]).with("step", step);
            is_stuck(set).then(|| wait.with("shard", u32::from(donation.migration.recipient) + 1))
        })
    }

    /// Says who needs the routing table while the config servers cannot provide it.
    fn without_config_servers(&self) -> Reason {
        let running = self.nodes.iter().filter(|(id, _)| self.context.is_running(*id));
        let is_refreshing = |node: &Member| match node {
            Member::Shard(shard) => shard.is_refreshing,
            Member::Router(router) => router.is_refreshing,
            Member::ConfigServer(_) => false,
        };
        let waiting: Vec<u32> = running.filter(|(_, node)| is_refreshing(node)).map(|(id, _)| *id).collect();
        if waiting.is_empty() {
            Reason::tolerated(Text::new("why-mongodb-cached-table"))
        } else {
            Reason::degrading(Text::new("why-mongodb-no-table")).by(waiting)
        }
    }
}
