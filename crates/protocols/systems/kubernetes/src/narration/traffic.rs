//! The waits on the path of users' requests: the entry point, the endpoints, and the probes that decide them.

use netsplit_parts::narration::Reason;
use netsplit_sim::NodeId;
use netsplit_sim::view::{Arg, Text};

use super::Cluster;
use crate::member::Member;
use crate::objects::Endpoint;
use crate::params::Entry;
use crate::service::{HEALTH_CHECK_INTERVAL, UNHEALTHY_THRESHOLD};

impl Cluster<'_> {
    pub(super) fn traffic_waits(&self) -> Vec<Reason> {
        let entry = self.components.topology.service;
        let mut users = self.context.clients::<Member>();
        users.retain(|(user, _)| self.context.is_running(*user));
        let is_cut_off =
            !users.is_empty() && !users.iter().any(|(user, _)| self.are_connected(NodeId(*user), entry));
        if !self.context.is_running(entry.0) || is_cut_off {
            return vec![Reason::blocking(Text::new("why-kubernetes-no-entry")).by([entry.0])];
        }
        let endpoints = self.endpoints();
        let mut waits = Vec::from_iter(self.database(endpoints.is_empty()));
        if endpoints.is_empty() {
            let listed = self.components.api.cache.entry_service().is_some_and(|it| !it.endpoints.is_empty());
            let is_behind =
                listed && self.components.api.is_ready || !self.components.service.client.is_synced;
            let wait = |id| Reason::blocking(Text::new(id)).by([entry.0]);
            waits.push(if is_behind {
                wait("why-kubernetes-empty-proxy")
            } else {
                wait("why-kubernetes-no-ready-pods").vary("replicas").vary("max_unavailable")
            });
        }
        waits.extend(self.unchecked_worker());
        waits.extend(self.dead_endpoints(endpoints));
        if self.context.is_slow(entry.0) {
            waits.push(Reason::degrading(Text::new("why-kubernetes-slow-entry")).by([entry.0]));
        }
        waits.extend(self.strained_pod(endpoints));
        waits
    }

    /// Returns the endpoints that requests are routed to. With NodePort, one kube-proxy stands for all.
    fn endpoints(&self) -> &[Endpoint] {
        let topology = self.components.topology;
        let mut workers = topology.workers().zip(&self.components.workers);
        let is_used =
            |node| self.config.entry == Entry::NodePort && self.are_connected(topology.service, node);
        match workers.find(|(node, worker)| is_used(*node) && worker.client.is_synced) {
            Some((_, worker)) => &worker.proxy.endpoints,
            None => &self.components.service.proxy.endpoints,
        }
    }

    /// Explains why requests still go to pods that cannot answer.
    fn dead_endpoints(&self, endpoints: &[Endpoint]) -> Option<Reason> {
        let topology = self.components.topology;
        let dead = Vec::from_iter(
            endpoints.iter().filter(|it| !self.components.can_serve(self.context, it.node, it.uid)),
        );
        let worker = dead.first()?.node;
        let kind = if dead.len() == endpoints.len() { Reason::blocking } else { Reason::degrading };
        let text = |id| Text::new(id).with("dead", dead.len() as u64).with("total", endpoints.len() as u64);
        let wait = |id| kind(text(id)).by([topology.service.0]).awaiting([worker.0]);
        let is_unwatched = !self.are_connected(topology.service, topology.api);
        let obstacle = self.obstacle().or_else(|| is_unwatched.then(|| ("proxy", vec![topology.api.0])));
        let wait = if let Some((obstacle, nodes)) = obstacle {
            wait("why-kubernetes-frozen")
                .with("obstacle", obstacle)
                .with_nodes("worker", [worker.0])
                .awaiting(nodes)
        } else if let Some(wait) = self.grace_period(worker, kind, text("why-kubernetes-dead-node")) {
            wait
        } else if self.are_connected(worker, topology.api) && !self.are_connected(worker, topology.service) {
            wait("why-kubernetes-unseen-cut")
        } else {
            let container = self.components.workers.get(worker.index())?.containers.get(&dead[0].uid);
            if container.is_some_and(|it| it.status.is_ready && !it.is_listening) {
                wait("why-kubernetes-ready-too-soon").vary("readiness_probe").among(["process"])
            } else {
                wait("why-kubernetes-stale-endpoints").setting("proxy_delay").vary("pre_stop")
            }
        };
        Some(wait)
    }

    /// Describes a silent worker that the load balancer in front of the NodePorts still uses.
    fn unchecked_worker(&self) -> Option<Reason> {
        let topology = self.components.topology;
        let is_used = |node: &NodeId| self.components.service.is_in_rotation(*node);
        let worker =
            topology.workers().filter(is_used).find(|it| !self.are_connected(topology.service, *it))?;
        let text = Text::new("why-kubernetes-node-port").with("checks", UNHEALTHY_THRESHOLD);
        let wait = Reason::degrading(text.with("interval", Arg::Time(HEALTH_CHECK_INTERVAL)));
        Some(wait.by([topology.service.0]).awaiting([worker.0]))
    }

    /// Describes a pod that has more requests than it can answer in time, or else one on a slow worker.
    fn strained_pod(&self, endpoints: &[Endpoint]) -> Option<Reason> {
        let is_overloaded = |it: &&Endpoint| {
            let container = self.components.container(it.node, it.uid);
            container.is_some_and(|container| container.backlog() >= self.components.topology.request_timeout)
        };
        if let Some(endpoint) = endpoints.iter().find(is_overloaded) {
            let wait =
                Reason::degrading(Text::new("why-kubernetes-overloaded").with("name", &*endpoint.name));
            return Some(wait.by([endpoint.node.0]).vary(if self.config.autoscaler {
                "min_replicas"
            } else {
                "replicas"
            }));
        }
        let has_endpoint = |node: &NodeId| endpoints.iter().any(|it| it.node == *node);
        let slow =
            self.components.topology.workers().filter(|it| self.context.is_slow(it.0)).find(has_endpoint)?;
        Some(Reason::degrading(Text::new("why-kubernetes-slow-worker")).by([slow.0]).setting("probe_timeout"))
    }

    /// Describes a database that is slow or does not answer.
    fn database(&self, is_service_down: bool) -> Option<Reason> {
        let topology = self.components.topology;
        let is_reachable = topology.workers().any(|it| self.are_connected(it, topology.database));
        let is_any_running = topology.workers().any(|it| self.context.is_running(it.0));
        if !topology.has_database
            || !is_any_running
            || is_reachable && !self.context.is_slow(topology.database.0)
        {
            return None;
        }
        let templates = topology.initial.workloads.values().map(|workload| &workload.template);
        let mut probes = templates.flat_map(|it| [it.liveness_probe, it.readiness_probe]).flatten();
        if !probes.any(|probe| probe.checks_database) {
            return Some(
                Reason::tolerated(Text::new("why-kubernetes-unprobed-database")).by([topology.database.0]),
            );
        }
        let kind = if is_service_down { Reason::blocking } else { Reason::tolerated };
        let id = if is_reachable { "why-kubernetes-slow-database" } else { "why-kubernetes-no-database" };
        let wait = kind(Text::new(id)).by([topology.database.0]).setting("failure_threshold");
        Some(wait.vary_together(["liveness_probe", "readiness_probe"]).among(["process"]))
    }
}
