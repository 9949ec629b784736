//! Says what blocks placement groups (PGs), and what the monitors and the OSDs decide.

mod detection;
mod groups;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::{Member, Monitor, Osd, OsdMap, Plan};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("inactive"), Cost::Peak("degraded")]);

/// The cluster at one instant.
struct Snapshot<'a, 'b> {
    context: &'a NarrationContext<'b>,
    plan: &'a Plan,
    monitor: &'a Monitor,
    /// All OSDs, by id.
    osds: Vec<&'a Osd>,
    /// The newest map that any daemon has.
    map: &'a OsdMap,
    acting_sets: Vec<Vec<u32>>,
}

impl<'a, 'b> Snapshot<'a, 'b> {
    fn new(context: &'a NarrationContext<'b>) -> Option<Self> {
        let nodes = context.servers::<Member>();
        let monitor = nodes.iter().find_map(|(_, node)| node.monitor())?;
        let osds: Vec<&Osd> = nodes.iter().filter_map(|(_, node)| node.osd()).collect();
        let map =
            osds.iter().map(|osd| &osd.maps).chain([&monitor.maps]).max_by_key(|maps| maps.epoch())?.last();
        let acting_sets = (0..monitor.plan.config.pgs).map(|pg| map.acting(pg)).collect();
        Some(Self { context, plan: &monitor.plan, monitor, osds, map, acting_sets })
    }

    /// Returns the OSDs that the map lists as up and that `is_included` accepts.
    fn up_osds(&self, is_included: impl Fn(u32) -> bool) -> Vec<u32> {
        (0..self.plan.osds).filter(|osd| self.map.is_up(*osd) && is_included(*osd)).collect()
    }

    /// Counts the PGs that have one of these OSDs in their acting set.
    fn groups_on(&self, osds: &[u32]) -> usize {
        self.acting_sets.iter().filter(|acting| acting.iter().any(|osd| osds.contains(osd))).count()
    }

    /// Starts a wait that holds up `count` PGs, as `$count` of `$total`.
    fn holding_up(&self, id: &'static str, count: usize) -> Reason {
        let kind = match count {
            0 => Reason::tolerated,
            _ if count == self.acting_sets.len() => Reason::blocking,
            _ => Reason::degrading,
        };
        kind(Text::new(id)).with("count", count as u64).with("total", self.plan.config.pgs)
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(cluster) = Snapshot::new(context) else { return };
    let config = &cluster.plan.config;
    if cluster.map.full {
        reasons.push(Reason::blocking(Text::new("why-ceph-full-pool")));
    }
    reasons.extend(cluster.unreported_faults());
    reasons.extend(cluster.group_waits());
    let rule = Reason::standing_rule(Text::new("why-ceph-rule")).with("size", config.size).setting("size");
    reasons
        .push(rule.with("grace", Arg::Time(config.heartbeat_grace())).with("min", config.required_copies()));
    for risk in context.lost_disk_risks("why-ceph-risk-disks") {
        let risk = risk.with("min", config.required_copies()).adjustable("min_size");
        reasons.push(risk.vary("size").vary("apart").among(["host", "rack"]));
    }
    reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-ceph-risk-lease")));
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "ceph-down-silent" | "ceph-down-no-beacon" => vary_timeouts(Reason::decision(Decision::Detect)),
        "ceph-down-refuses" | "ceph-wrongly-down" | "ceph-store-lost" => Reason::decision(Decision::Detect),
        "ceph-active" => Reason::decision(Decision::Reroute),
        "ceph-peered" => Reason::decision(Decision::Refuse).setting("min_size"),
        "ceph-pool-full" | "ceph-too-full" => Reason::decision(Decision::Refuse),
        "ceph-out" => Reason::decision(Decision::Repair).setting("marks_out"),
        "ceph-backfills" => Reason::decision(Decision::Repair),
        "ceph-boots" | "ceph-pool-room" | "ceph-store-rebuilt" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn vary_timeouts(reason: Reason) -> Reason {
    reason.vary("grace").vary("scale")
}
