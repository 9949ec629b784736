//! A part's load, which is that of its busiest resource on its busiest running node.

use netsplit_sim::NodeId;
use netsplit_sim::composite::Member;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::Nanos;

use super::Run;
use crate::ledger::Gauged;
use crate::node::Role;
use crate::spec::Category;

/// The resource that a part's load refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// The workers of a service, a cache, a CDN or an API.
    Workers,
    /// The cores of a service, a database server or a broker.
    Cpu,
    /// The disk of a database server or a broker.
    Disk,
    /// A service's pool of connections to a database.
    Connections,
}

impl Resource {
    /// Returns the resource's name in reports.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Workers => "workers",
            Self::Cpu => "cpu",
            Self::Disk => "disk",
            Self::Connections => "connections",
        }
    }
}

/// The fraction of the last second for which one resource of one node was busy.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Usage {
    pub resource: Resource,
    /// The node, as the front numbers it.
    pub node: u32,
    pub load: f64,
    /// The calls that are waiting for the resource.
    pub queued: u32,
    /// The database that a pool connects to.
    pub store: Option<usize>,
}

/// The times for which writes wait at a server's disk.
pub(super) struct DiskTimes {
    /// The mean duration of a sync.
    pub sync: Nanos,
    /// The time that its queued syncs need, or 0 if it keeps up. With group commit, a disk can be busy all the time
    /// and still keep up, because at most one sync waits behind the running one.
    pub backlog: Nanos,
}

/// The current values of an existing system's own metrics.
#[derive(Clone, Debug, Default)]
pub(super) struct Metrics(Vec<(&'static str, f64)>);

impl Metrics {
    /// Returns a count, or `None` if the system has no such metric.
    pub(super) fn get(&self, id: &str) -> Option<u64> {
        self.0.iter().find(|(other, _)| *other == id).map(|(_, value)| *value as u64)
    }

    pub(super) fn count(&self, id: &str) -> u64 {
        self.get(id).unwrap_or(0)
    }
}

/// Returns the member's own number for the server that the front's `node` stands for.
pub(super) fn server_of(member: &Member, node: u32) -> Option<NodeId> {
    (0..).zip(&member.wiring().hosts).find(|(_, host)| host.0 == node).map(|(server, _)| NodeId(server))
}

/// The load from which a resource counts as saturated.
pub(super) const SATURATED: f64 = 0.9;

/// Returns the usage with the highest load. Workers do not count while they wait for another saturated resource.
pub(super) fn busiest(usages: &[Usage]) -> Option<Usage> {
    let blocks_workers =
        |it: &Usage| it.resource != Resource::Workers && it.load >= SATURATED && it.queued > 0;
    let are_blocked = usages.iter().any(blocks_workers);
    usages
        .iter()
        .copied()
        .filter(|usage| !(are_blocked && usage.resource == Resource::Workers))
        .reduce(|most, usage| if usage.load > most.load { usage } else { most })
}

/// Returns the mean load of one resource over all nodes that have it.
pub(super) fn mean_load(usages: &[Usage], of: &Usage) -> f64 {
    let same = usages.iter().filter(|usage| (usage.resource, usage.store) == (of.resource, of.store));
    same.clone().map(|usage| usage.load).sum::<f64>() / same.count() as f64
}

/// Returns the 99.99th percentile of a distribution.
pub(super) fn rare_sample(time: &Distribution) -> Nanos {
    /// This draw and its complement give the 0.01st and 99.99th percentiles, in either order.
    const RARE_DRAW: u64 = u64::MAX / 10_000;
    time.sample(RARE_DRAW).max(time.sample(!RARE_DRAW))
}

impl Run<'_> {
    /// Returns the times of a server's disk. A stalled disk has none, because that is an outage.
    pub(super) fn disk_times(&self, part: usize, node: u32) -> Option<DiskTimes> {
        let member = self.member(part)?;
        let (core, server) = (member.simulation().core(), server_of(member, node)?);
        let (sync, queued) = (&core.meta[server.index()].sync_time, core.disk_backlog(server));
        let backlog = if queued / 2 > rare_sample(sync) { queued } else { 0 };
        (!core.nodes[server.index()].is_disk_stalled)
            .then(|| DiskTimes { sync: sync.mean() as Nanos, backlog })
    }

    /// Returns the usage of each limited resource on a part's running nodes.
    pub(crate) fn usages(&self, part: usize) -> Vec<Usage> {
        let running = self.running_nodes(part);
        let Some(member) = self.member(part) else {
            return running.flat_map(|node| self.process_usages(node)).collect();
        };
        // Load balancers take no time, and requests do not pass through the control plane of a cluster or a job.
        if !self.stores_data(part) {
            return Vec::new();
        }
        let (core, utilization) = (member.simulation().core(), member.utilization());
        let mut usages = Vec::new();
        for node in running {
            let Some(server) = server_of(member, node).map(NodeId::index) else { continue };
            if core.meta[server].workers > 0 {
                let load = utilization.busy_workers(server) / f64::from(core.meta[server].workers);
                let queued = core.nodes[server].queued;
                usages.push(Usage { resource: Resource::Cpu, node, load, queued, store: None });
            }
            let load = utilization.disk_load(server);
            usages.push(Usage { resource: Resource::Disk, node, load, queued: 0, store: None });
        }
        usages
    }

    /// Returns the usage of the workers, the cores and the connection pools of a node of the front.
    fn process_usages(&self, node: u32) -> Vec<Usage> {
        let role = self.role(node);
        let is_limited = !matches!(role, Role::GlobalBalancer(_));
        let Some(pool) = role.pool().filter(|pool| pool.workers() > 0 && is_limited) else {
            return Vec::new();
        };
        let usage = |resource, store, busy: f64, total: u32, queued| Usage {
            resource,
            node,
            load: (busy / f64::from(total)).min(1.0),
            queued,
            store,
        };
        let busy_workers = self.composite.utilization().busy_workers(node as usize);
        let mut usages = vec![usage(Resource::Workers, None, busy_workers, pool.workers(), pool.queued())];
        for (gauged, busy) in self.ledger().gauges[node as usize].averages(self.now()) {
            let (resource, store, slots) = match gauged {
                Gauged::Cores => (Resource::Cpu, None, pool.cores()),
                Gauged::Connections(store) => {
                    (Resource::Connections, Some(store), role.connection_pools(store).into_iter().sum())
                }
            };
            usages.push(usage(resource, store, busy, slots.total, slots.waiting));
        }
        usages
    }

    pub(super) fn metrics(&self, part: usize) -> Metrics {
        Metrics(self.member(part).map(|member| member.simulation().overview().values).unwrap_or_default())
    }

    /// Returns true if a part is a load balancer in which calls can wait for a free connection.
    pub(super) fn has_connection_limit(&self, part: usize) -> bool {
        let spec = &self.design().parts[part];
        spec.category == Category::Balancer && spec.settings.int("maxconn") > 0
    }

    /// Returns the number of calls that wait for a part's workers, or in a load balancer for a free connection.
    pub(super) fn waiting_calls(&self, part: usize, usages: &[Usage]) -> u32 {
        if self.has_connection_limit(part) {
            self.metrics(part).count("waiting") as u32
        } else {
            usages.iter().map(|usage| usage.queued).sum()
        }
    }

    /// Returns the number of messages that wait in a queue for the service or the stream processor that is furthest
    /// behind. For a stream processor, it returns its own unread records.
    pub(super) fn backlog(&self, part: usize) -> u32 {
        let job = self.design().job_reading(part).unwrap_or(part);
        self.ledger().backlogs.waiting(part).max(self.ledger().streams.jobs[job].unread.len() as u32)
    }
}
