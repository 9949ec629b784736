//! Reads a Pod, a ReplicaSet, a ReplicationController or a DaemonSet as the Deployment that behaves most like it.
//!
//! The model has no controller for these kinds, so a warning says where the stand-in differs.

use netsplit_protocols::systems::kubernetes::details::{Details, PlacementRule};
use netsplit_protocols::systems::kubernetes::spec::{Amount, Deployment, Object, Strategy};

use super::field::Field;
use super::{Note, objects, pod};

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
    pub fn include(self, kind: &str, document: &Field<'_>) -> bool {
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
pub(super) fn read(
    kind: &str,
    name: &str,
    document: &Field<'_>,
    details: &mut Details,
) -> Result<Object, Note> {
    let spec = document.require("spec")?;
    let mut template;
    match kind {
        "Pod" => (template, details.pod) = pod::template(document)?,
        // Its selector is optional, and is a plain map of labels.
        "ReplicationController" => {
            spec.mark_read("selector");
            (template, details.pod) = pod::template(&spec.require("template")?)?;
        }
        _ => template = objects::template(&spec, details, Field::count)?,
    }
    if template.labels.is_empty() {
        template.labels.push((POD_LABEL.to_owned(), name.to_owned()));
    }
    let mut deployment = Deployment::new(name, template);
    deployment.min_ready = spec.read("minReadySeconds", Field::seconds)?.unwrap_or(0);
    if kind == DAEMON_SET {
        // Anti-affinity keeps one pod on each worker, and the pods stay on a node that is unreachable.
        let mut one_per_node = PlacementRule::default();
        one_per_node.selector = details.selector.clone();
        details.pod.placement.push(one_per_node);
        deployment.template.toleration = None;
        if spec.peek_text("updateStrategy.type") == "RollingUpdate" {
            spec.mark_read("updateStrategy.type");
        }
        let bound = spec.read("updateStrategy.rollingUpdate.maxUnavailable", Field::share)?;
        let max_unavailable = bound.filter(|bound| bound.round_up(1) > 0).unwrap_or(Amount::Pods(1));
        deployment.strategy = Strategy::RollingUpdate { max_surge: Amount::Pods(0), max_unavailable };
    } else {
        deployment.replicas = objects::replicas(&spec)?;
    }
    Ok(Object::Deployment(deployment))
}
