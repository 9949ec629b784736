//! The invariants. After an event, only what that node can have changed is checked.

mod rollouts;

use netsplit_parts::host::AsServer;
use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch::{Violation, Watch};

use crate::api::ApiServer;
use crate::controllers::ControllerManager;
use crate::database::Database;
use crate::member::Member;
use crate::message::Write;
use crate::objects::{Key, Objects, Workload};
use crate::worker::Worker;

#[derive(Clone, Default)]
pub(crate) struct Invariants {
    rollouts: rollouts::Rollouts,
    /// The UIDs of the pods that an operator removed without waiting for their kubelets.
    forced: Set<u64>,
    /// The node of each StatefulSet pod that has run and may still be running, by identity and UID.
    started: Map<(Key, u64), NodeId>,
    /// The highest fencing token among the accepted writes of each database record.
    accepted_tokens: Map<Key, u64>,
    converged_revision: Option<u64>,
    /// The invariants that have been violated. Each is reported once.
    reported: Set<&'static str>,
    unreported: Vec<Violation>,
}

/// Whether a workload has the pods that it should have, as far as its controller can ensure that.
fn has_converged(workload: &Workload, objects: &Objects) -> bool {
    let pods = objects.pods_of(workload.meta.key);
    let active = pods.clone().filter(|pod| pod.is_active());
    let count = active.clone().count() as u32;
    let is_updated = active.clone().all(|pod| !workload.is_outdated(pod));
    if is_updated && count == workload.replicas {
        return true;
    }
    match workload.bounds() {
        // A rolling update may be waiting for pods to become available.
        Some(_) => !is_updated && count >= workload.replicas && workload.status.available < count,
        None => workload.status.available < count || pods.clone().any(|pod| !pod.is_healthy()),
    }
}

impl Invariants {
    fn report(&mut self, invariant: &'static str, nodes: &[NodeId], text: Text) {
        if self.reported.add(invariant) {
            self.unreported.push(Violation::on_nodes(invariant, nodes.to_vec(), text));
        }
    }

    fn check_api_server(&mut self, api: &ApiServer) {
        for write in api.pending_writes() {
            if let Write::Remove { uid, is_forced: true, .. } = write {
                self.forced.add(*uid);
            }
        }
        for (invariant, text) in self.rollouts.follow(api) {
            self.report(invariant, &[api.topology.controller], text);
        }
    }

    fn check_convergence(&mut self, node: NodeId, controller: &ControllerManager) {
        let cache = &controller.client.cache;
        if !controller.is_idle() || self.converged_revision == Some(controller.changed_at) {
            return;
        }
        self.converged_revision = Some(controller.changed_at);
        if let Some(workload) = cache.workloads.values().find(|workload| !has_converged(workload, cache)) {
            let text = workload.meta.text("kubernetes-violation-converge").with("desired", workload.replicas);
            self.report("replicas_converge", &[node], text);
        }
    }

    fn check_worker(&mut self, node: NodeId, worker: &Worker, is_running: &dyn Fn(NodeId, u64) -> bool) {
        for container in worker.containers.values().filter(|container| container.is_running()) {
            let (pod, meta) = (&container.pod, &container.pod.meta);
            if container.status.is_ready
                && pod.template.readiness_probe.is_some()
                && !container.readiness.has_passed
            {
                self.report("ready_after_probe", &[node], meta.text("kubernetes-violation-ready"));
            }
            if !pod.is_stateful() || self.started.insert((meta.key, meta.uid), node).is_some() {
                continue;
            }
            self.started.retain(|(key, uid), other| *key != meta.key || is_running(*other, *uid));
            let twins = self.started.iter().filter(|((key, uid), _)| *key == meta.key && *uid != meta.uid);
            for (older, other) in
                twins.map(|((_, uid), other)| (meta.uid.min(*uid), *other)).collect::<Vec<_>>()
            {
                let invariant = if self.forced.contains(&older) { "forced_identity" } else { "pod_identity" };
                let text =
                    meta.text("kubernetes-violation-identity").with("first", other).with("second", node);
                self.report(invariant, &[other, node], text);
            }
        }
    }

    fn check_database(&mut self, node: NodeId, database: &Database) {
        let Some(write) = database.recent.back().filter(|write| write.is_accepted) else { return };
        let highest = self.accepted_tokens.get_or_insert_with(write.record, || write.token);
        *highest = write.token.max(*highest);
        if write.token < *highest {
            self.report(
                "single_writer",
                &[write.node, node],
                Text::new("kubernetes-violation-writer").with("name", &*write.pod),
            );
        }
    }
}

impl<N: AsServer<Member>> Watch<N> for Invariants {
    fn after(&mut self, nodes: &[N], node: NodeId, _: &[bool]) -> Option<Violation> {
        // A worker that is down has no containers.
        let is_running = |node: NodeId, uid| {
            let worker = nodes[node.index()].server().and_then(Member::worker);
            worker
                .and_then(|worker| worker.containers.get(&uid))
                .is_some_and(|container| container.is_running())
        };
        match nodes[node.index()].server()? {
            Member::Api(api) => self.check_api_server(api),
            Member::Controller(controller) => self.check_convergence(node, controller),
            Member::Worker(worker) => self.check_worker(node, worker, &is_running),
            Member::Database(database) => self.check_database(node, database),
            _ => {}
        }
        self.unreported.pop()
    }

    fn heap_bytes(&self) -> usize {
        self.started.len() * size_of::<(Key, u64, NodeId)>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::Object;
    use crate::spec::{self, PodTemplate};

    #[test]
    fn a_workload_without_its_pods_has_not_converged() {
        let manifest = spec::Workload::deployment("web", PodTemplate::new(Vec::new(), "web")).into();
        let objects = Objects::default();
        let Object::Workload(deployment) = objects.merged(&manifest) else { unreachable!() };
        assert_eq!(deployment.replicas, 1);
        assert!(!has_converged(&deployment, &objects));
    }
}
