//! The lines on the map: requests, heartbeats and database traffic.

use netsplit_sim::scene::{Flow, FlowKind, Tone};
use netsplit_sim::{NodeId, text};

use super::{Cluster, Routes};
use crate::worker::{Container, Worker};

/// In a larger cluster, only the workers where requests fail get a line.
const MAX_WORKERS_WITH_LINES: usize = 8;
const HEARTBEATS: &str = "heartbeats";

impl Cluster<'_> {
    pub(super) fn flows(&self, clients: &[u32], routes: &Routes) -> Vec<Flow> {
        let topology = self.components.topology;
        let mut flows: Vec<Flow> =
            clients.iter().map(|client| Flow::new(*client, topology.service.0)).collect();
        let is_small = self.components.workers.len() <= MAX_WORKERS_WITH_LINES;
        let has_errors = |node: NodeId| routes.dead[node.0 as usize] > 0;
        let workers = self.workers().filter(|(node, _)| is_small || has_errors(*node));
        for (node, worker) in workers.take(MAX_WORKERS_WITH_LINES) {
            if let count @ 1.. = routes.all[node.0 as usize] {
                let share = text!("scene-kubernetes-percent", percent = routes.percent(count));
                let tone = if routes.dead[node.0 as usize] == count { Tone::Bad } else { Tone::Normal };
                flows.push(Flow::new(topology.service.0, node.0).label(share).tone(tone));
            }
            if self.context.is_subject(HEARTBEATS) {
                flows.push(Flow::new(node.0, topology.api.0).id(HEARTBEATS).kind(FlowKind::Heartbeat));
            }
            flows.extend(self.database_flow(node, worker));
        }
        flows
    }

    fn database_flow(&self, node: NodeId, worker: &Worker) -> Option<Flow> {
        if !self.components.topology.has_database || !worker.containers.values().any(Container::is_running) {
            return None;
        }
        let flow = Flow::new(node.0, self.components.topology.database.0);
        if !self.has_writers() {
            return Some(flow.label(text!("scene-kubernetes-probes")));
        }
        let writes = self.recent_writes().filter(|write| write.node == node);
        Some(match writes.max_by_key(|write| write.is_stale)? {
            write if !write.is_accepted => flow.kind(FlowKind::Stopped).tone(Tone::Bad),
            write if write.is_stale => flow.label(text!("scene-kubernetes-writes")).tone(Tone::Bad),
            _ => flow.label(text!("scene-kubernetes-writes")),
        })
    }
}
