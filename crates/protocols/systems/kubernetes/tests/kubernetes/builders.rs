//! Writes small manifests, and starts clusters from them.

use netsplit_lab::present::kubernetes::{self, Response};
use serde_json::{Value, json};

use super::support::{Run, cluster};

/// Returns a workload with the label `app: name` and a readiness probe. `patch` is merged into its `spec`, where
/// `pod` stands for the pod's spec and `container` for its first container.
pub fn workload(kind: &str, name: &str, mut patch: Value) -> Value {
    let probe = json!({"httpGet": {"port": 9000}, "periodSeconds": 2});
    let mut container = json!({"name": name, "image": format!("{name}:v1"), "readinessProbe": probe});
    let mut take = |key| patch.as_object_mut().unwrap().remove(key).unwrap_or(json!({}));
    merge(&mut container, take("container"));
    let mut containers = vec![container];
    containers.extend(Some(take("sidecar")).filter(|sidecar| *sidecar != json!({})));
    let mut pod = json!({"containers": containers});
    merge(&mut pod, take("pod"));
    let labels = json!({"app": name});
    let mut spec = json!({
        "replicas": 3, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod},
    });
    merge(&mut spec, patch);
    object("apps/v1", kind, name, spec)
}

pub fn deployment(patch: Value) -> Value {
    workload("Deployment", "shop", patch)
}

pub fn object(version: &str, kind: &str, name: &str, spec: Value) -> Value {
    json!({"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec})
}

pub fn service(name: &str, kind: &str) -> Value {
    object("v1", "Service", name, json!({"type": kind, "selector": {"app": name}, "ports": [{"port": 9000}]}))
}

fn merge(target: &mut Value, patch: Value) {
    match patch {
        Value::Object(fields) if target.is_object() => {
            fields.into_iter().for_each(|(key, value)| merge(&mut target[key], value));
        }
        value => *target = value,
    }
}

pub fn manifest(objects: &[Value]) -> String {
    objects.iter().map(|object| format!("---\n{object}\n")).collect()
}

pub fn document(objects: &[Value], params: &Value) -> Value {
    let mut document = cluster(3, params);
    document["system"]["manifest"] = manifest(objects).into();
    document
}

pub fn start(objects: &[Value], actions: Value) -> Run {
    Run::new(document(objects, &json!({})), json!([]), actions)
}

impl Run {
    /// Runs a console command, and returns its output or its error with single spaces between the words.
    pub fn kubectl(&mut self, line: &str) -> String {
        let text = match kubernetes::kubectl(&self.0, "").unwrap().interpret(line) {
            Ok(Response::Output(text) | Response::Watch(text)) | Err(text) => text,
            Ok(Response::Actions(actions)) => {
                for action in actions {
                    self.0.edit().inject_action(action).unwrap();
                }
                String::new()
            }
            Ok(Response::NeedsManifest) => panic!("{line} needs a manifest"),
        };
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    pub fn assert_prints(&mut self, second: u64, line: &str, expected: &str) {
        self.at(second);
        let text = self.kubectl(line);
        assert!(text.contains(expected), "{line}: {text}");
    }
}
