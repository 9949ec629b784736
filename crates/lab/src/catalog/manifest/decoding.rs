//! Rewrites a manifest as the API server's JSON decoder sees it.
//!
//! The decoder reads a null string as an empty one, whereas `kubectl apply` first removes null entries from maps
//! (Kubernetes pull request 125646). The decoder also drops a field that the kind does not have, whatever its value.

use super::Note;
use super::yaml::{Node, Shape};

/// The fields of a spec that only some kinds have, each with those kinds, or with their API version and its betas.
const OWNERS: [(&str, &str); 11] = [
    ("replicas", "Deployment StatefulSet ReplicaSet ReplicationController"),
    ("template", "Deployment StatefulSet ReplicaSet ReplicationController DaemonSet"),
    ("minReadySeconds", "Deployment StatefulSet ReplicaSet ReplicationController DaemonSet"),
    ("revisionHistoryLimit", "Deployment StatefulSet DaemonSet"),
    ("progressDeadlineSeconds", "Deployment"),
    ("strategy", "Deployment"),
    ("minReplicas", "HorizontalPodAutoscaler"),
    ("maxReplicas", "HorizontalPodAutoscaler"),
    ("metrics", "autoscaling/v2"),
    ("behavior", "autoscaling/v2"),
    ("targetCPUUtilizationPercentage", "autoscaling/v1"),
];

/// The `kind` and `apiVersion` of an object. The items of a list inherit those that they lack.
#[derive(Clone, Copy, Default)]
struct ObjectType<'a> {
    kind: &'a str,
    version: &'a str,
}

/// Changes an object of this kind and API version, and adds warnings. Returns whether anything changed.
type Step = fn(&mut Node, ObjectType<'_>, &mut Vec<Note>) -> bool;

/// Removes the fields that belong to other kinds, and returns a warning for each.
pub(super) fn remove_unknown_fields(documents: &mut [Node]) -> Vec<Note> {
    let mut warnings = Vec::new();
    apply(drop_unknown_fields, documents, ObjectType::default(), &mut warnings);
    warnings
}

/// Returns the documents with empty strings for their null labels, if they have any, and adds warnings.
pub(super) fn with_empty_labels(documents: &[Node], warnings: &mut Vec<Note>) -> Option<Vec<Node>> {
    let mut documents = documents.to_vec();
    apply(fill_null_labels, &mut documents, ObjectType::default(), warnings).then_some(documents)
}

/// Applies a step to the objects of the kinds that can be simulated, including those in lists.
fn apply(step: Step, objects: &mut [Node], inherited: ObjectType<'_>, warnings: &mut Vec<Note>) -> bool {
    let mut has_changed = false;
    for object in objects {
        let mut text = |key: &str, default: &str| {
            child(object, key).map_or(default, |field| field.text.trim()).to_owned()
        };
        let (kind, version) = (text("kind", inherited.kind), text("apiVersion", inherited.version));
        if let (Some(kind), Some(items)) = (kind.strip_suffix("List"), child(object, "items")) {
            has_changed |= apply(step, &mut items.children, ObjectType { kind, version: &version }, warnings);
        } else if super::objects::can_simulate(&kind) && !version.contains('.') {
            has_changed |= step(object, ObjectType { kind: &kind, version: &version }, warnings);
        }
    }
    has_changed
}

fn child<'a>(node: &'a mut Node, key: &str) -> Option<&'a mut Node> {
    node.children.iter_mut().find(|child| child.key == key)
}

fn drop_unknown_fields(
    object: &mut Node,
    ObjectType { kind, version }: ObjectType<'_>,
    warnings: &mut Vec<Note>,
) -> bool {
    let Some(spec) = child(object, "spec") else { return false };
    let is_unknown = |field: &mut Node| {
        let owners = OWNERS.iter().find(|(key, _)| *key == field.key && field.shape != Shape::Null);
        owners.is_some_and(|(_, owners)| {
            owners.split(' ').all(|owner| owner != kind && !version.starts_with(owner))
        })
    };
    let earlier = warnings.len();
    warnings.extend(spec.children.extract_if(.., is_unknown).map(|field| {
        let args =
            [("field", format!("spec.{}", field.key)), ("kind", kind.into()), ("version", version.into())];
        Note::new(field.line, "manifest-unknown-field", &args)
    }));
    warnings.len() > earlier
}

fn fill_null_labels(node: &mut Node, object_type: ObjectType<'_>, warnings: &mut Vec<Note>) -> bool {
    let has_strings = match &*node.key {
        "labels" | "matchLabels" | "values" => true,
        "selector" => matches!(object_type.kind, "Service" | "ReplicationController"),
        _ => false,
    };
    let mut has_changed = false;
    for child in &mut node.children {
        if has_strings && child.shape == Shape::Null {
            child.shape = Shape::Scalar;
            child.text.clear();
            has_changed = true;
            if node.shape == Shape::Map {
                warnings.push(Note::new(child.line, "manifest-null-label", &[("name", child.key.clone())]));
            }
        }
        has_changed |= fill_null_labels(child, object_type, warnings);
    }
    has_changed
}
