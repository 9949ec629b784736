//! Says what the cluster is waiting for and what its components decide.
//!
//! Users' requests need only the proxies and the pods, so only a wait of those can block them.

mod control_plane;
mod nodes;
mod traffic;

use netsplit_parts::etcd::narration as etcd;
use netsplit_parts::host::Hosted;
use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::raft::narration::RaftSettings;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::api::ETCD_TIMEOUT;
use crate::member::{Components, Member};
use crate::params::Config;

/// No parameter of this system configures etcd's Raft.
const RAFT_SETTINGS: RaftSettings = RaftSettings::new(&[]);

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Lowest("ready_pods"),
    Cost::Peak("dead_endpoints"),
    Cost::Increase("container_restarts"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "kubernetes-node-unknown" => decision(Decision::Detect).adjustable("node_monitor_grace_period"),
        "kubernetes-readiness-failed" => {
            decision(Decision::Detect).adjustable("failure_threshold").vary("probe_timeout")
        }
        "kubernetes-rollout-stalled" => decision(Decision::Detect).setting("progress_deadline"),
        "kubernetes-etcd-failover" => decision(Decision::Reroute).with("timeout", Arg::Time(ETCD_TIMEOUT)),
        "kubernetes-routes" => decision(Decision::Reroute).setting("proxy_delay"),
        "kubernetes-evictions-stopped" | "kubernetes-write-fenced" => decision(Decision::Refuse),
        "kubernetes-eviction-refused" => decision(Decision::Refuse).setting("min_available"),
        "kubernetes-evicts" => decision(Decision::Discard).adjustable("toleration"),
        "kubernetes-collects-pod" => decision(Decision::Discard),
        "kubernetes-liveness-failed" => decision(Decision::Repair)
            .adjustable("failure_threshold")
            .vary("liveness_probe")
            .vary("startup_probe"),
        "kubernetes-binds" | "kubernetes-startup-failed" => decision(Decision::Repair),
        "kubernetes-autoscales" => decision(Decision::Repair).adjustable("target_utilization"),
        "kubernetes-node-ready" | "kubernetes-pod-ready" => decision(Decision::Recover),
        _ => return etcd::decide(note, &RAFT_SETTINGS),
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    // The database is absent unless the pods use it, so `servers` would leave it out.
    let nodes = context.nodes::<Hosted<Member>>().iter().enumerate();
    let members = Vec::from_iter(nodes.filter_map(|(node, hosted)| Some((node, hosted.server()?))));
    if members.is_empty() {
        return;
    }
    let components = Components::of(&members);
    let etcd_members = Vec::from_iter(components.etcd.iter().map(|member| &member.server));
    let etcd_waits = etcd::waits(&etcd_members, context, &RAFT_SETTINGS);
    let config = &components.topology.config;
    let cluster = Cluster { context, config, components: &components, etcd_waits };
    reasons.extend(cluster.traffic_waits());
    reasons.extend(cluster.node_waits());
    reasons.extend(cluster.control_plane_waits());

    let rule = Reason::standing_rule(Text::new("why-kubernetes-rule")).setting("node_monitor_grace_period");
    reasons.push(rule.vary("retry_after"));
    let risk = Reason::risk(Aspect::Consistency, Text::new("why-kubernetes-two-copies"));
    reasons
        .push(risk.explains(&["single_writer", "forced_identity"]).vary("database_writes").among(["fenced"]));
}

/// The state that the waits are derived from.
struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    config: &'a Config,
    components: &'a Components<'a>,
    /// The waits of etcd, as its own clients would experience them.
    etcd_waits: Vec<Reason>,
}

impl Cluster<'_> {
    fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.context.are_connected(one.0, other.0)
    }
}
