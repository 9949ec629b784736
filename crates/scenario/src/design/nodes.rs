//! The names of a design's processes and machines.

use super::{Category, Design, DesignCatalog, Part};
use crate::{LEADER, limits};

/// The prefix of a cluster's worker nodes.
const WORKER_PREFIX: &str = "worker";

/// The processes of one part. A cluster's worker nodes, such as `k8s.worker1`, belong to the service that it runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartNodes {
    /// The part's name.
    pub part: String,
    /// The full names of its processes, such as `db.n1`, in the order of their roles.
    pub nodes: Vec<String>,
    /// The machine of each process, such as `web1`. Empty if the part does not name its machines.
    pub machines: Vec<String>,
    has_leader: bool,
}

/// The names by which faults, zones and actions refer to the processes of a design.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignNodes(Vec<PartNodes>);

impl Design {
    /// Returns the Kubernetes cluster on which a service is deployed.
    pub fn cluster_of(&self, catalog: &DesignCatalog, service: &str) -> Option<&Part> {
        let mut callers = self.parts.iter().filter(|part| part.calls.as_deref() == Some(service));
        callers.find(|part| catalog.category(part) == Some(Category::Cluster))
    }

    /// Returns the most instances that a part can have, if it is a service that autoscales.
    pub fn max_instances(&self, catalog: &DesignCatalog, part: &Part) -> Option<u32> {
        let max = part.params.get("max_instances")?.as_f64()? as u32;
        let initial = part.nodes.unwrap_or(catalog.find(&part.system)?.algorithm.nodes.default);
        let has_lag_threshold = part.params.get("lag_threshold").is_some_and(|it| it.as_f64() > Some(0.0));
        let has_metric = part.consume_step().is_none() || has_lag_threshold;
        (max > initial && has_metric && self.cluster_of(catalog, &part.name).is_none()).then_some(max)
    }

    /// Returns the names of the design's processes and machines, including those that an autoscaler may add.
    #[inline(never)]
    pub fn nodes(&self, catalog: &DesignCatalog) -> DesignNodes {
        let mut all = Vec::new();
        for part in &self.parts {
            let cluster = self.cluster_of(catalog, &part.name);
            let owner = cluster.unwrap_or(part);
            let Some(decl) = catalog.find(&owner.system) else { continue };
            let runs_service = decl.category == Category::Cluster && owner.calls.is_some();
            let mut nodes = Vec::new();
            let count = self.max_instances(catalog, part).or(owner.nodes);
            for (prefix, count) in decl.algorithm.node_ranges(count, &decl.effective_params(owner)) {
                // The workers are listed under the deployed service, and the other roles under the cluster itself.
                let is_role_of_part = (prefix == WORKER_PREFIX) == cluster.is_some();
                if runs_service && !is_role_of_part {
                    continue;
                }
                let indices = 1..=count.min(limits::NODES);
                nodes.extend(indices.map(|index| format!("{}.{prefix}{index}", owner.name)));
            }
            let machines = match &part.machines {
                Some(prefix) => (1..=nodes.len()).map(|index| format!("{prefix}{index}")).collect(),
                None => Vec::new(),
            };
            let has_leader = decl.is_any(&[Category::Store, Category::Queue]);
            all.push(PartNodes { part: part.name.clone(), nodes, machines, has_leader });
        }
        DesignNodes(all)
    }
}

impl DesignNodes {
    /// Returns the processes of each part, in the order of the design.
    pub fn parts(&self) -> &[PartNodes] {
        &self.0
    }

    /// Returns the processes that a name stands for: one for `db.n1`, all of the part's for `db`, and all on
    /// the machine for `web1`. The list is empty for any other name, including [`db.leader`](Self::leader_of),
    /// which only a run can resolve.
    pub fn expand(&self, name: &str) -> Vec<String> {
        let mut found = Vec::new();
        for part in &self.0 {
            for (index, node) in part.nodes.iter().enumerate() {
                let is_on_machine = part.machines.get(index).is_some_and(|machine| machine == name);
                if node == name || part.part == name || is_on_machine {
                    found.push(node.clone());
                }
            }
        }
        found
    }

    /// Returns `db` for `db.leader`, if `db` is a store or a queue.
    pub fn leader_of<'n>(&self, name: &'n str) -> Option<&'n str> {
        let (name, node) = name.split_once('.')?;
        (node == LEADER && self.0.iter().any(|part| part.part == name && part.has_leader)).then_some(name)
    }

    /// Returns the machine that a process runs on, if its part names its machines.
    pub fn machine_of(&self, node: &str) -> Option<&str> {
        let mut placements = self.0.iter().flat_map(|part| part.nodes.iter().zip(&part.machines));
        placements.find(|(other, _)| *other == node).map(|(_, machine)| machine.as_str())
    }
}
