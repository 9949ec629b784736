//! The kind and the state of each node.

use netsplit_sim::scene::{NodeLabel, Note, Tone};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Mark;
use netsplit_sim::{NodeId, text};

use super::Cluster;
use crate::admin::Outcome;
use crate::command::Command;
use crate::objects::{Key, Kind, Rollout};
use crate::worker::Worker;

/// A heartbeat may be this late before its node is shown as silent.
const HEARTBEAT_SLACK: Nanos = 2 * SECOND;

impl Cluster<'_> {
    pub(super) fn labels(&self, clients: &[u32]) -> Vec<NodeLabel> {
        let topology = self.components.topology;
        let label = |node: NodeId, kind: String| NodeLabel::new(node.0, kind).hue(0);
        let (controller_state, countdown) = self.controller_state();
        let mut labels = vec![
            label(topology.api, text!("scene-kubernetes-api-server")),
            label(topology.scheduler, text!("scene-kubernetes-scheduler")).state(self.scheduler_state()),
            label(topology.controller, text!("scene-kubernetes-controllers"))
                .state(controller_state)
                .countdown(countdown),
            label(topology.service, self.service_label()).state(self.service_state()),
            label(topology.admin, "kubectl".to_owned()).state(self.admin_state()),
            label(topology.database, text!("scene-kubernetes-database")).state(self.database_state()),
        ];
        // A single member has nobody to lead.
        let mark = (topology.etcd.len() == 1).then_some(Mark::None);
        labels.extend(topology.etcd.iter().map(|node| label(*node, "etcd".to_owned()).mark(mark)));
        for (node, worker) in self.workers() {
            labels.push(label(node, text!("scene-kind-node")).state(self.worker_state(node, worker)));
        }
        labels.extend(clients.iter().map(|client| label(NodeId(*client), text!("scene-kind-users"))));
        labels
    }

    /// Returns how long the node controller has been without a node's heartbeat, if the next one is not coming.
    fn silence(&self, node: NodeId) -> Option<Nanos> {
        let topology = self.components.topology;
        let health = self.components.controller.monitor.health.get(&node)?;
        let silence = self.controller_time().saturating_sub(health.heartbeat_at);
        let is_silent =
            silence > self.config.lease_interval + HEARTBEAT_SLACK || !self.are_connected(node, topology.api);
        (is_silent && self.are_connected(topology.controller, topology.api)).then_some(silence)
    }

    fn controller_time(&self) -> Nanos {
        self.context.status(self.components.topology.controller.0).elapsed
    }

    fn worker_state(&self, node: NodeId, worker: &Worker) -> Note {
        let Some(object) = self.objects.nodes.get(&Key::of_node(Kind::Node, node)) else {
            return Note::new(text!("scene-kubernetes-node-deleted"), Tone::Warning);
        };
        let (text, tone) = match self.silence(node).map(|silence| silence / SECOND) {
            // The stage already says that the node has crashed or is paused.
            _ if object.is_ready && !self.context.is_running(node.0) => return Note::default(),
            _ if object.is_out_of_service => (text!("scene-kubernetes-out-of-service"), Tone::Bad),
            Some(seconds) if object.is_ready => {
                (text!("scene-kubernetes-silent", seconds = seconds), Tone::Bad)
            }
            Some(seconds) => (text!("scene-kubernetes-node-not-ready", seconds = seconds), Tone::Bad),
            None if !object.is_ready => ("NotReady".to_owned(), Tone::Bad),
            None if object.is_cordoned => (text!("scene-kubernetes-cordoned"), Tone::Warning),
            None if !self.are_connected(node, self.components.topology.api) => {
                (text!("scene-kubernetes-no-api-server"), Tone::Waiting)
            }
            None => {
                let age = self.context.status(node.0).elapsed.saturating_sub(worker.lease_renewed_at);
                (text!("scene-kubernetes-heartbeat-age", seconds = age / SECOND), Tone::Normal)
            }
        };
        Note::new(text, tone)
    }

    /// Returns what the controllers are waiting for, and the percentage of its timeout that has elapsed.
    fn controller_state(&self) -> (Note, u8) {
        if let Some(countdown) = self.node_countdown() {
            return countdown;
        }
        let has_rollout =
            |rollout| self.objects.workloads.values().any(|workload| workload.status.rollout == rollout);
        let state = if self.components.controller.monitor.health.values().any(|health| health.is_spared) {
            Note::new(text!("scene-kubernetes-evictions-paused"), Tone::Warning)
        } else if has_rollout(Rollout::DeadlineExceeded) {
            Note::new(text!("scene-kubernetes-stalled"), Tone::Bad)
        } else if has_rollout(Rollout::Progressing) {
            text!("scene-kubernetes-rolling-out").into()
        } else {
            Note::default()
        };
        (state, 0)
    }

    /// Returns the countdown for the first silent node: to `NotReady`, and from there to eviction.
    fn node_countdown(&self) -> Option<(Note, u8)> {
        self.objects.nodes.values().find_map(|node| {
            let silence = self.silence(node.id)?;
            let (id, elapsed, limit) = if node.is_ready {
                ("scene-kubernetes-grace-period", silence, self.config.node_monitor_grace_period)
            } else {
                let since = self.components.controller.monitor.health.get(&node.id)?.tainted_at?;
                let pods =
                    self.objects.pods.values().filter(|pod| pod.node == Some(node.id) && pod.is_active());
                let toleration = pods.filter_map(|pod| pod.template.toleration).min()?;
                ("scene-kubernetes-toleration", self.controller_time().saturating_sub(since), toleration)
            };
            let elapsed = elapsed.min(limit);
            let text = text!(id, seconds = (limit - elapsed).div_ceil(SECOND));
            Some((Note::new(text, Tone::Waiting), (elapsed * 100 / limit.max(1)).max(1) as u8))
        })
    }

    fn scheduler_state(&self) -> Note {
        match self.components.scheduler.unschedulable.len() {
            0 => Note::default(),
            count => Note::new(text!("scene-kubernetes-unschedulable", count = count), Tone::Warning),
        }
    }

    fn service_state(&self) -> Note {
        let count = self.components.service.proxy.endpoints.len();
        Note::new(
            text!("scene-kubernetes-endpoint-count", count = count),
            if count == 0 { Tone::Bad } else { Tone::Normal },
        )
    }

    fn database_state(&self) -> Note {
        match self.recent_writes().rfind(|write| write.is_stale) {
            Some(write) if write.is_accepted => Note::new(text!("scene-kubernetes-two-writers"), Tone::Bad),
            Some(_) => Note::new(text!("scene-kubernetes-fencing"), Tone::Good),
            None => Note::default(),
        }
    }

    fn admin_state(&self) -> Note {
        let Some((command, outcome)) = &self.components.admin.last else { return Note::default() };
        let command = summarize(command);
        match outcome {
            Outcome::Done => command.into(),
            Outcome::Running => Note::new(command, Tone::Waiting),
            Outcome::Blocked => Note::new(text!("scene-kubernetes-blocked", command = command), Tone::Bad),
            Outcome::Failed => Note::new(text!("scene-kubernetes-failed", command = command), Tone::Bad),
        }
    }
}

/// Returns a command's verb, followed by its main argument as a clause that the stage may drop.
fn summarize(command: &Command) -> String {
    let (verb, argument) = match command {
        Command::Scale { replicas, .. } => ("scale", &replicas.to_string()),
        Command::SetImage { image, .. } => ("set image", image),
        Command::RolloutRestart { workload } => ("rollout restart", workload),
        Command::RolloutUndo { workload, .. } => ("rollout undo", workload),
        Command::DeletePod { pod, force } => (if *force { "delete --force" } else { "delete pod" }, pod),
        Command::Apply(_) => ("apply", &String::new()),
        Command::Drain(node) => ("drain", node),
        Command::Cordon(node) => ("cordon", node),
        Command::Uncordon(node) => ("uncordon", node),
        Command::DeleteNode(node) => ("delete node", node),
        Command::OutOfService { node, .. } => ("taint", node),
    };
    if argument.is_empty() { verb.to_owned() } else { format!("{verb} ({argument})") }
}
