//! Detects pods without a CPU limit that do more work than their Kubernetes node could.
//!
//! A pod may use more than its `cpu_request`, but the pods on a node cannot use more than its `node_cpu` together. The
//! simulation does not enforce that. Their use is measured, because caches, retries and failures all change it.

use netsplit_sim::composite::Composite;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, Simulation};

use super::Run;
use crate::build::Layout;
use crate::node::Process;
use crate::node::pool::Pool;
use crate::params::ServiceConfig;

/// The time over which CPU use is averaged.
const PERIOD: Nanos = 3 * SECOND;
/// The excess that random arrivals can explain.
const TOLERANCE_PERCENT: u64 = 25;
const MILLICORES_PER_CORE: f64 = 1000.0;

/// The CPU use of the pods of one service.
#[derive(Clone, Debug)]
pub(crate) struct NodeCpu {
    service: usize,
    /// The millicores of each node.
    capacity: u64,
    measured_at: Nanos,
    /// Each node's total work at that time.
    work: Vec<Nanos>,
    /// The highest use so far, as `(millicores, node)`.
    peak: (u64, u32),
}

impl NodeCpu {
    /// Returns `None` unless the part is a service on Kubernetes without a CPU limit.
    pub(crate) fn of(layout: &Layout, service: usize) -> Option<Self> {
        let parts = &layout.design.parts;
        let capacity = parts[layout.design.cluster_of(service)?].settings.int("node_cpu") as u64;
        let work = vec![0; layout.nodes[service].len()];
        let is_unlimited = ServiceConfig::of(&parts[service].settings).cpu <= 0.0;
        is_unlimited.then_some(Self { service, capacity, measured_at: 0, work, peak: (0, 0) })
    }

    pub(crate) fn measure_all(composite: &mut Composite<Process>) {
        if composite.journal().node_cpu.first().is_some_and(|it| composite.now() >= it.measured_at + PERIOD) {
            let mut all = std::mem::take(&mut composite.journal_mut().node_cpu);
            all.iter_mut().for_each(|it| it.measure(Run::new(composite)));
            composite.journal_mut().node_cpu = all;
        }
    }

    fn measure(&mut self, run: Run<'_>) {
        let period = run.now() - std::mem::replace(&mut self.measured_at, run.now());
        for (node, before) in run.nodes(self.service).zip(&mut self.work) {
            let total = run.role(node).pool().map_or(0, Pool::total_work);
            // A crash resets the total.
            let work = total.saturating_sub(std::mem::replace(before, total));
            // A long task counts in full when it starts, but a worker cannot use more than one core.
            let cores =
                (work as f64 / period as f64).min(run.composite.utilization().busy_workers(node as usize));
            self.peak = self.peak.max(((cores * MILLICORES_PER_CORE) as u64, node));
        }
    }
}

impl Run<'_> {
    /// Returns a warning for each service without a CPU limit whose pods have used clearly more CPU than their node has.
    pub fn cpu_warnings(&self) -> Vec<Text> {
        let warning = |&NodeCpu { service, capacity, peak: (used, node), .. }: &NodeCpu| {
            (100 * used > (100 + TOLERANCE_PERCENT) * capacity).then(|| {
                let text =
                    Text::new("design-cpu-exceeded").with("part", self.design().parts[service].title.clone());
                text.with("node", NodeId(node)).with("used", used).with("capacity", capacity)
            })
        };
        self.ledger().node_cpu.iter().filter_map(warning).collect()
    }
}
