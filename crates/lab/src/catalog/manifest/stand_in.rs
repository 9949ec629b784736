//! Reads a Pod, a ReplicaSet, a ReplicationController or a DaemonSet as the Deployment that behaves most like it.
//!
//! The model has no controller for these kinds, so a warning says where the stand-in differs.

use netsplit_protocols::systems::kubernetes::spec::{Amount, PlacementRule, Policy, Strategy, Workload};

use super::field::Field;
use super::objects::{self, Metadata};
use super::{Note, pod};

pub(super) const DAEMON_SET: &str = "DaemonSet";
/// Each kind, with the message that describes its stand-in.
const KINDS: [(&str, &str); 4] = [
    ("Pod", "manifest-stand-in-pod"),
    ("ReplicaSet", "manifest-stand-in-replicas"),
    ("ReplicationController", "manifest-stand-in-replicas"),
    (DAEMON_SET, "manifest-stand-in-daemon"),
];
/// The label that lets a Service select a Pod that has none.
const POD_LABEL: &str = "netsplit/pod";

/// The objects that get a stand-in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StandIns {
    None,
    /// The output of `kubectl get all` lists a ReplicaSet's pods as well, and they must not run twice.
    Unowned,
    All,
}

impl StandIns {
    pub(crate) fn include(self, kind: &str, document: &Field<'_>) -> bool {
        let is_owned = document.peek("metadata.ownerReferences").is_some();
        KINDS.iter().any(|(name, _)| *name == kind)
            && (self == Self::All || self == Self::Unowned && !is_owned)
    }
}

/// Returns whether a cluster can start from an object of this kind.
pub(crate) fn serves_requests(kind: &str) -> bool {
    matches!(kind, "Deployment" | "StatefulSet") || KINDS.iter().any(|(name, _)| *name == kind)
}

/// Returns the warning about an object of this kind, if it is simulated by a stand-in.
pub(super) fn warning(kind: &str, name: &str, line: usize) -> Option<Note> {
    let (_, message_id) = KINDS.iter().find(|(other, _)| *other == kind)?;
    Some(Note::new(line, message_id, &[("name", format!("{kind} {name}"))]))
}

/// Reads an object. A DaemonSet's replicas are set later, when the number of workers is known.
pub(super) fn read(kind: &str, metadata: Metadata, document: &Field<'_>) -> Result<Workload, Note> {
    let spec = document.require("spec")?;
    let mut workload = match kind {
        "Pod" => metadata.into_deployment(pod::template(document)?),
        // Its selector is optional, and is a plain map of labels.
        "ReplicationController" => {
            spec.mark_read("selector");
            metadata.into_deployment(pod::template(&spec.require("template")?)?)
        }
        _ => objects::workload(metadata, &spec, Field::count)?,
    };
    let template = &mut workload.template;
    if template.labels.is_empty() {
        template.labels.push((POD_LABEL.to_owned(), workload.name.clone()));
    }
    let min_ready = spec.read("minReadySeconds", Field::seconds)?.unwrap_or(0);
    let strategy = if kind == DAEMON_SET {
        // Anti-affinity keeps one pod on each worker, and the pods stay on a node that is unreachable.
        template
            .placement
            .push(PlacementRule { selector: workload.selector.clone(), ..PlacementRule::default() });
        template.toleration = None;
        if spec.peek_text("updateStrategy.type") == "RollingUpdate" {
            spec.mark_read("updateStrategy.type");
        }
        let bound = spec.read("updateStrategy.rollingUpdate.maxUnavailable", Field::share)?;
        let max_unavailable = bound.filter(|bound| bound.round_up(1) > 0).unwrap_or(Amount::Pods(1));
        Strategy::RollingUpdate { max_surge: Amount::Pods(0), max_unavailable }
    } else {
        workload.replicas = objects::replicas(&spec)?;
        Strategy::default()
    };
    workload.policy =
        Policy::Deployment { strategy, min_ready, progress_deadline: Policy::DEFAULT_PROGRESS_DEADLINE };
    Ok(workload)
}
