//! The API server's checks that the simulation does not depend on. They mark no field as read.
//!
//! See Kubernetes' `pkg/apis/apps/validation/validation.go` and `pkg/apis/core/validation/validation.go`.

use super::field::Field;
use super::{Note, ports};

pub(super) const PROBES: [&str; 3] = ["startupProbe", "livenessProbe", "readinessProbe"];
pub(super) const PROBE_HANDLERS: [&str; 4] = ["httpGet", "tcpSocket", "grpc", "exec"];
const MAX_LABEL_CHARS: usize = 63;
const MAX_PORT_NAME_CHARS: usize = 15;
/// The fields of a spec that must not be quoted.
const NUMBERS: [&str; 7] = [
    "replicas",
    "minReadySeconds",
    "progressDeadlineSeconds",
    "revisionHistoryLimit",
    "minReplicas",
    "maxReplicas",
    "template.spec.terminationGracePeriodSeconds",
];

/// Checks an object of a simulated kind. Returns warnings about what the API server accepts, but is hardly intended.
pub(super) fn check(kind: &str, object: &Field<'_>) -> Vec<Note> {
    let versions: &[&str] = match kind {
        "Service" | "Pod" | "ReplicationController" => &["v1"],
        "HorizontalPodAutoscaler" => &["autoscaling/v2", "autoscaling/v1"],
        "PodDisruptionBudget" => &["policy/v1"],
        _ => &["apps/v1"],
    };
    if let Some(version) = object.peek("apiVersion").filter(|version| !versions.contains(&version.value())) {
        version.record_invalid(
            "manifest-api-version",
            &[("kind", kind.to_owned()), ("version", versions[0].to_owned())],
        );
    }
    check_metadata(object);
    let Some(spec) = object.peek("spec") else { return Vec::new() };
    NUMBERS.iter().filter_map(|path| spec.peek(path)).for_each(|field| check_number(&field));
    match kind {
        "Service" => check_service(object, &spec),
        "HorizontalPodAutoscaler" | "PodDisruptionBudget" => {}
        _ => return check_workload(kind, &spec),
    }
    Vec::new()
}

fn check_number(field: &Field<'_>) {
    if field.is_quoted() {
        field.record_invalid("manifest-quoted-number", &[]);
    }
}

fn check_string(field: &Field<'_>) {
    if field.is_number_or_boolean() {
        field.record_invalid("manifest-unquoted", &[]);
    }
}

fn check_labels(labels: Vec<Field<'_>>) {
    for label in labels {
        check_string(&label);
        let value = label.value();
        if value.len() > MAX_LABEL_CHARS
            || !value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
            || value.trim_matches(['-', '_', '.']) != value
        {
            label.record_invalid("manifest-expected-label", &[]);
        }
    }
}

fn check_metadata(object: &Field<'_>) {
    check_labels(object.peek_list("metadata.labels"));
    object.peek_list("metadata.annotations").iter().for_each(check_string);
}

/// Checks a name that must be a DNS label.
fn check_name(field: &Field<'_>, max_chars: usize) {
    let name = field.value();
    if !(1..=max_chars).contains(&name.len())
        || !name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
        || name.trim_matches('-') != name
    {
        field.record_invalid("manifest-expected-short-name", &[("max", max_chars.to_string())]);
    }
}

/// Checks the `name` of each item. Items that have one must differ in it.
fn check_names(items: &[Field<'_>], is_required: bool, max_chars: usize) {
    let mut names = std::collections::BTreeSet::new();
    for item in items {
        match item.peek("name").filter(|name| !name.value().is_empty()) {
            Some(name) if !names.insert(name.value()) => {
                name.record_invalid("manifest-duplicate", &[("name", name.value().to_owned())]);
            }
            Some(name) => check_name(&name, max_chars),
            None if is_required => item.record(item.missing("name")),
            None => {}
        }
    }
}

fn check_port(parent: &Field<'_>, key: &str) {
    let Some(port) = parent.peek(key) else { return parent.record(parent.missing(key)) };
    port.ok_or_record(port.parse_integer(1, u16::MAX.into()));
}

fn check_service(object: &Field<'_>, spec: &Field<'_>) {
    if let Some(name) = object.peek("metadata.name") {
        check_name(&name, MAX_LABEL_CHARS);
    }
    check_labels(spec.peek_list("selector"));
    if let Some(kind) = spec.peek("type").filter(|kind| !kind.value().is_empty()) {
        kind.ok_or_record(kind.one_of(&["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"]));
    }
    let ports = spec.peek_list("ports");
    if ports.is_empty() && spec.peek_text("clusterIP") != "None" && spec.peek_text("type") != "ExternalName" {
        spec.record(spec.missing("ports"));
    }
    check_names(&ports, ports.len() > 1, MAX_LABEL_CHARS);
    for port in &ports {
        if let Some(number) = port.peek("port") {
            check_number(&number);
        }
        check_port(port, "port");
        let node_port = port.peek("nodePort").filter(|node_port| node_port.number() != Some(0.0));
        if let (Some(node_port), "" | "ClusterIP") = (node_port, spec.peek_text("type")) {
            node_port.record_invalid("manifest-forbidden", &[("type", "ClusterIP".to_owned())]);
        }
    }
}

fn check_workload(kind: &str, spec: &Field<'_>) -> Vec<Note> {
    // A DaemonSet may keep its `rollingUpdate` settings under `OnDelete`.
    if let Some(strategy) = spec.peek(if kind == "StatefulSet" { "updateStrategy" } else { "strategy" }) {
        let kind = strategy.peek_text("type");
        if let (Some(settings), "Recreate" | "OnDelete") = (strategy.peek("rollingUpdate"), kind) {
            settings.record_invalid("manifest-forbidden", &[("type", kind.to_owned())]);
        }
    }
    let seconds = |path| spec.peek(path)?.parse_integer(0, u32::MAX).ok();
    if let Some(deadline) = spec.peek("progressDeadlineSeconds")
        && seconds("progressDeadlineSeconds")
            .is_some_and(|time| time <= seconds("minReadySeconds").unwrap_or(0))
    {
        deadline.record_invalid("manifest-deadline", &[]);
    }
    if let Some(template) = spec.peek("template") {
        check_metadata(&template);
    }
    let pod = if kind == "Pod" { Some(spec.clone()) } else { spec.peek("template.spec") };
    let Some(pod) = pod else { return Vec::new() };
    if let Some(policy) =
        pod.peek("restartPolicy").filter(|policy| kind != "Pod" && !policy.value().is_empty())
    {
        policy.ok_or_record(policy.one_of(&["Always"]));
    }
    let containers = [pod.peek_list("containers"), pod.peek_list("initContainers")].concat();
    containers.iter().for_each(check_container_types);
    let (volumes, claims) = (pod.peek_list("volumes"), spec.peek_list("volumeClaimTemplates"));
    let names = volumes.iter().map(|volume| volume.peek_text("name"));
    let names: Vec<&str> = names.chain(claims.iter().map(|claim| claim.peek_text("metadata.name"))).collect();
    let check_containers = || {
        check_names(&containers, true, MAX_LABEL_CHARS);
        containers.iter().for_each(|container| check_container(container, &names));
    };
    let quantities = containers.iter().flat_map(|container| {
        [container.peek_list("resources.requests"), container.peek_list("resources.limits")]
    });
    let mistakes = quantities
        .flatten()
        .filter(Field::lacks_digits)
        .map(|zero| zero.error("manifest-zero-quantity", &[]))
        .chain(ports::probe_warnings(&pod));
    if kind != "StatefulSet" {
        check_containers();
        return mistakes.collect();
    }
    // `ValidatePodTemplateSpecForStatefulSet` skips the pod's spec, so these errors only appear when a pod is created.
    let warning = |error: Note| Note::new(error.line, "manifest-pods-rejected", &[("reason", error.text)]);
    mistakes.chain(pod.errors_of(check_containers).into_iter().map(warning)).collect()
}

/// Checks the types of values, which the API server does while it decodes an object.
fn check_container_types(container: &Field<'_>) {
    let ports = container.peek_list("ports");
    ports.iter().filter_map(|port| port.peek("containerPort")).for_each(|port| check_number(&port));
    let values = container.peek_list("env").into_iter().filter_map(|variable| variable.peek("value"));
    values
        .chain(container.peek_list("command"))
        .chain(container.peek_list("args"))
        .for_each(|text| check_string(&text));
}

fn check_container(container: &Field<'_>, volumes: &[&str]) {
    let ports = container.peek_list("ports");
    check_names(&ports, false, MAX_PORT_NAME_CHARS);
    ports.iter().for_each(|port| check_port(port, "containerPort"));
    for name in container.peek_list("volumeMounts").iter().filter_map(|mount| mount.peek("name")) {
        if !volumes.contains(&name.value()) {
            name.record_invalid("manifest-no-volume", &[]);
        }
    }
    for request in container.peek_list("resources.requests") {
        let limits = container.peek_list("resources.limits");
        let limit = limits.iter().find(|limit| limit.node.key == request.node.key);
        let amount = |field: &Field<'_>| field.ok_or_record(field.parse_quantity());
        // The API rounds up to thousandths. The margin covers equal quantities that are written differently.
        if let (Some(wanted), Some(allowed)) = (amount(&request), limit.and_then(amount))
            && wanted > (allowed * 1e3 * (1.0 - 1e-12)).ceil() / 1e3 * (1.0 + 1e-11)
        {
            let limit = limit.filter(|limit| !limit.lacks_digits()).map_or("0", Field::value);
            request.record_invalid("manifest-above-limit", &[("limit", limit.to_owned())]);
        }
    }
    for probe in PROBES.iter().filter_map(|path| container.peek(path)) {
        if PROBE_HANDLERS.iter().filter(|handler| probe.peek(handler).is_some()).count() != 1 {
            probe.record_invalid("manifest-probe-handler", &[]);
        }
        for handler in ["httpGet", "tcpSocket", "grpc"].iter().filter_map(|handler| probe.peek(handler)) {
            if handler.peek("port").is_none() {
                handler.record(handler.missing("port"));
            }
        }
        if let Some(threshold) = probe.peek("successThreshold")
            && probe.node.key != "readinessProbe"
            && threshold.parse_integer(0, 1).is_err()
        {
            threshold.record_invalid("manifest-success-threshold", &[]);
        }
    }
}
