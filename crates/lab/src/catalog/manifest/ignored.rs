//! Sorts what is not simulated by whether it could change the outcome of a run.

use super::Note;
use super::yaml::{Node, Shape};
use crate::i18n::text::translate;

/// The kinds of object that create pods, limit or scale them, or change how requests reach them.
const CONSEQUENTIAL_KINDS: &str = "\
    CronJob DaemonSet Deployment DeploymentConfig DestinationRule HorizontalPodAutoscaler Job LimitRange \
    NetworkPolicy Pod PodDisruptionBudget PriorityClass ReplicaSet ReplicationController ResourceQuota \
    Rollout ScaledObject StatefulSet VerticalPodAutoscaler VirtualService";
/// The fields that affect where a pod runs, when it is ready, how it stops or scales, or which requests it gets.
const CONSEQUENTIAL_FIELDS: &str = "\
    affinity behavior externalTrafficPolicy hostNetwork initContainers internalTrafficPolicy lifecycle \
    limits livenessProbe metrics nodeName nodeSelector ordinals paused persistentVolumeClaim \
    priorityClassName publishNotReadyAddresses readinessGates readinessProbe schedulerName \
    schedulingGates sessionAffinity startupProbe topologySpreadConstraints trafficDistribution \
    updateStrategy volumeClaimTemplates";
/// The fields of an init container that are no more relevant than in any other container.
const ROUTINE_FIELDS: &str = "env envFrom imagePullPolicy ports securityContext volumeMounts";
/// The values that the API server fills in for absent fields.
const DEFAULTS: [(&str, &str); 19] = [
    ("defaultMode", "420"),
    ("dnsPolicy", "ClusterFirst"),
    ("externalTrafficPolicy", "Cluster"),
    ("failureThreshold", "3"),
    ("hostNetwork", "false"),
    ("initialDelaySeconds", "0"),
    ("internalTrafficPolicy", "Cluster"),
    ("paused", "false"),
    ("periodSeconds", "10"),
    ("protocol", "TCP"),
    ("publishNotReadyAddresses", "false"),
    ("restartPolicy", "Always"),
    ("schedulerName", "default-scheduler"),
    ("scheme", "HTTP"),
    ("sessionAffinity", "None"),
    ("successThreshold", "1"),
    ("terminationGracePeriodSeconds", "30"),
    ("terminationMessagePath", "/dev/termination-log"),
    ("timeoutSeconds", "1"),
];

pub(super) fn lists(names: &str, name: &str) -> bool {
    names.split(' ').any(|listed| listed == name)
}

/// Returns whether a field means the same as if it were absent.
pub(super) fn is_default(node: &Node) -> bool {
    match node.shape {
        Shape::Null => true,
        Shape::Scalar => node.text.is_empty() || DEFAULTS.contains(&(&node.key, &node.text)),
        Shape::List | Shape::Map => node.children.iter().all(is_default),
    }
}

pub(super) fn is_consequential_kind(kind: &str) -> bool {
    lists(CONSEQUENTIAL_KINDS, kind)
}

/// Returns whether a field's own key shows that it can change the outcome.
pub(super) fn has_consequential_key(node: &Node) -> bool {
    lists(CONSEQUENTIAL_FIELDS, &node.key) && is_consequential_field(&node.key, node)
}

pub(super) fn is_consequential_field(path: &str, node: &Node) -> bool {
    let has_claim = |volume: &Node| volume.children.iter().any(|field| field.key == "persistentVolumeClaim");
    if node.key == "nodeSelector" && node.children.iter().all(|label| label.text == "linux") {
        return false;
    }
    !lists(ROUTINE_FIELDS, &node.key) && path.split(['.', '[']).any(|key| lists(CONSEQUENTIAL_FIELDS, key))
        || node.key == "volumes" && node.children.iter().any(has_claim)
}

/// Keeps the first note about each field or kind, and adds how many more there are.
pub(super) fn summarize(notes: &[Note]) -> Vec<Note> {
    let mut groups: Vec<(&Note, usize)> = Vec::new();
    let mut positions = std::collections::BTreeMap::new();
    for note in notes {
        let subject =
            note.text.split(' ').next().unwrap_or_default().replace(|c: char| c.is_ascii_digit(), "");
        let position = *positions.entry(subject).or_insert(groups.len());
        match groups.get_mut(position) {
            Some((_, more)) => *more += 1,
            None => groups.push((note, 0)),
        }
    }
    let summary = |(note, more): (&Note, usize)| match more {
        0 => note.clone(),
        _ => {
            let args = [("name", note.text.clone()), ("count", more.to_string())];
            Note { line: note.line, text: translate("manifest-and-more", &args) }
        }
    };
    groups.into_iter().map(summary).collect()
}
