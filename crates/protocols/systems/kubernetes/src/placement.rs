//! The choice of a node for a pod.
//!
//! A node is feasible if it is ready, is not cordoned, has room for the pod's requests and satisfies its placement
//! rules. Actual usage plays no part. Among those nodes, the scheduler spreads the pods of one owner, and then
//! prefers the least allocated.
//!
//! See `filtering.go` in Kubernetes' `pkg/scheduler/framework/plugins/interpodaffinity` and `podtopologyspread` for
//! the rules.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;

use crate::objects::{Key, Kind, Node, Objects, Pod};
use crate::spec::{PlacementKind, PlacementRule, shares_namespace};

/// The default of a kubelet's `maxPods`.
const MAX_PODS: u32 = 110;

/// The reason why a pod stays Pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    NoRoom,
    /// A placement rule or a host port excludes every node that has room.
    Rules,
}

#[derive(Clone, Copy, Default)]
struct Load {
    pods: u32,
    cpu: u64,
    memory: u64,
}

/// The placed pods of one owner and revision.
struct Group {
    example: Arc<Pod>,
    /// The number of active pods on each node that has any pod, even a terminating one.
    active_pods: Map<NodeId, u32>,
}

/// The pod counts and requested resources on each node.
#[derive(Default)]
pub(crate) struct Allocation {
    loads: Map<NodeId, Load>,
    groups: Map<(Key, u32), Group>,
}

/// Returns the node or zone that a rule counts a node's pods toward. Zonal rules ignore nodes without a zone.
fn domain(rule: &PlacementRule, node: &Node) -> Option<u32> {
    if rule.is_zonal { (node.zone > 0).then_some(node.zone.into()) } else { Some(node.id.0) }
}

/// Returns whether a rule of the pod `owner` counts the pod `other`.
fn counts(rule: &PlacementRule, owner: &Pod, other: &Pod) -> bool {
    shares_namespace(&owner.meta.namespace, &other.meta.namespace)
        && rule.selector.matches(&other.template.labels)
        && (!rule.is_per_revision || owner.template == other.template)
}

impl Allocation {
    pub(crate) fn add(&mut self, pod: &Arc<Pod>, node: NodeId) {
        let load = self.loads.get_or_insert_with(node, Load::default);
        load.pods += 1;
        load.cpu += u64::from(pod.template.cpu_request);
        load.memory += u64::from(pod.template.memory_request);
        let new_group = || Group { example: Arc::clone(pod), active_pods: Map::new() };
        let group = self.groups.get_or_insert_with((pod.owner, pod.revision), new_group);
        *group.active_pods.get_or_insert_with(node, || 0) += u32::from(pod.is_active());
    }

    pub(crate) fn choose(&self, pod: &Pod, objects: &Objects) -> Result<NodeId, Obstacle> {
        let load = |node: &Node| self.loads.get(&node.id).copied().unwrap_or_default();
        let has_room = |node: &&Node| {
            let load = load(node);
            node.is_schedulable()
                && load.pods < MAX_PODS
                && load.cpu + u64::from(pod.template.cpu_request) <= u64::from(node.cpu)
                && load.memory + u64::from(pod.template.memory_request) <= u64::from(node.memory)
        };
        let mut nodes: Vec<&Node> = objects.nodes.values().map(|node| &**node).filter(has_room).collect();
        if nodes.is_empty() {
            return Err(Obstacle::NoRoom);
        }
        for rule in &pod.template.placement {
            self.enforce(rule, pod, objects, &mut nodes);
        }
        for group in self.groups.values() {
            group.repel(pod, objects, &mut nodes);
        }
        let first_revision = (pod.owner, 0);
        let siblings = |node: &Node| -> u32 {
            let groups = self.groups.range_from(&first_revision).take_while(|(key, _)| key.0 == pod.owner);
            groups.filter_map(|(_, group)| group.active_pods.get(&node.id)).sum()
        };
        let best = nodes.iter().map(|node| (siblings(node), load(node).cpu, node.id)).min();
        best.map(|(.., node)| node).ok_or(Obstacle::Rules)
    }

    /// Removes the nodes that one of the pod's own rules excludes.
    fn enforce(&self, rule: &PlacementRule, pod: &Pod, objects: &Objects, nodes: &mut Vec<&Node>) {
        // Spreading ignores terminating pods, whereas affinity counts them until they are gone.
        let mut active_pods: Map<u32, u32> = Map::new();
        for group in self.groups.values().filter(|group| counts(rule, pod, &group.example)) {
            for (domain, count) in group.domains(rule, objects) {
                *active_pods.get_or_insert_with(domain, || 0) += count;
            }
        }
        let count = |domain| active_pods.get(&domain).copied().unwrap_or(0);
        let fewest =
            objects.nodes.values().filter_map(|node| domain(rule, node)).map(count).min().unwrap_or(0);
        let counts_itself = counts(rule, pod, pod);
        nodes.retain(|node| {
            domain(rule, node).is_none_or(|domain| match rule.kind {
                PlacementKind::AntiAffinity => !active_pods.contains_key(&domain),
                // The first of several pods that attract each other may go anywhere.
                PlacementKind::Affinity => {
                    active_pods.contains_key(&domain) || active_pods.is_empty() && counts_itself
                }
                PlacementKind::Spread(max_skew) => {
                    count(domain) + u32::from(counts_itself) - fewest <= max_skew
                }
            })
        });
    }
}

impl Group {
    /// Returns the domain of each of the group's nodes, with the number of its active pods on that node.
    fn domains(&self, rule: &PlacementRule, objects: &Objects) -> impl Iterator<Item = (u32, u32)> {
        self.active_pods.iter().filter_map(move |(node, count)| {
            Some((domain(rule, objects.nodes.get(&Key::of_node(Kind::Node, *node))?)?, *count))
        })
    }

    /// Removes the nodes from which this group's anti-affinity or host ports keep `pod`.
    fn repel(&self, pod: &Pod, objects: &Objects, nodes: &mut Vec<&Node>) {
        let template = &self.example.template;
        if template.host_ports.iter().any(|port| pod.template.host_ports.contains(port)) {
            nodes.retain(|node| !self.active_pods.contains_key(&node.id));
        }
        for rule in &template.placement {
            if rule.kind == PlacementKind::AntiAffinity && counts(rule, &self.example, pod) {
                for (taken, _) in self.domains(rule, objects) {
                    nodes.retain(|node| domain(rule, node) != Some(taken));
                }
            }
        }
    }
}
