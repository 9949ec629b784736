//! Reads the five kinds of object that are simulated.

use netsplit_protocols::systems::kubernetes::rules::MAX_POLICY_PERIOD;
use netsplit_protocols::systems::kubernetes::spec::{
    Amount, Autoscaler, BudgetLimit, CpuBasis, DisruptionBudget, MAX_REPLICAS, Object, PodTemplate, Policy,
    ScalingBehavior, Service, StatefulUpdate, Strategy, Workload,
};
use netsplit_sim::time::SECOND;

use super::field::{Field, resembles};
use super::ports::TargetPort;
use super::stand_in::{self, StandIns};
use super::yaml::Shape;
use super::{Note, entry, placement, pod, validation};

/// Reads an object from its `spec`. Returns `None` for a variant that is not simulated.
type Reader = fn(Metadata, &Field<'_>) -> Result<Option<Object>, Note>;

/// The simulated fields of an object's `metadata`.
pub(super) struct Metadata {
    name: String,
    namespace: String,
    change_cause: String,
}

impl Metadata {
    /// Returns a Deployment with this metadata and the API's defaults.
    pub(crate) fn into_deployment(self, template: PodTemplate) -> Workload {
        let Self { name, namespace, change_cause } = self;
        Workload { namespace, change_cause, ..Workload::deployment(&name, template) }
    }
}

pub(super) const CHANGE_CAUSE: &str = "kubernetes.io/change-cause";
pub(super) const DISRUPTION_BUDGET: &str = "PodDisruptionBudget";
const READERS: [(&str, Reader); 5] = [
    ("Deployment", deployment),
    ("StatefulSet", stateful_set),
    ("Service", service),
    ("HorizontalPodAutoscaler", autoscaler),
    (DISRUPTION_BUDGET, disruption_budget),
];

/// Returns whether objects of this kind are simulated, either as they are or by a stand-in.
pub(super) fn can_simulate(kind: &str) -> bool {
    READERS.iter().any(|(name, _)| *name == kind) || stand_in::serves_requests(kind)
}

/// Returns `None` if the object is not simulated.
pub(super) fn read(
    kind: &str,
    version: &str,
    document: &Field<'_>,
    stand_ins: StandIns,
    warnings: &mut Vec<Note>,
) -> Result<Option<Object>, Note> {
    // A misspelled kind is an error, which is more helpful than listing the object as not simulated.
    let reader = READERS.iter().find(|(name, _)| resembles(kind, name));
    if reader.is_none() && !stand_ins.include(kind, document) {
        return Ok(None);
    }
    // Custom resources may reuse a kind, as Knative's Service does. Their API groups are domain names.
    if version.contains('.') {
        return Ok(None);
    } else if version.is_empty() {
        return Err(document.missing("apiVersion"));
    } else if let Some((name, _)) = reader.filter(|(name, _)| kind != *name) {
        document.require("kind")?.one_of(&[name])?;
    }
    warnings.extend(validation::check(kind, document));
    let namespace = document.ok_or_record(document.read("metadata.namespace", Field::text));
    let namespace = namespace.flatten().unwrap_or_default().to_owned();
    let annotations = document.peek_list("metadata.annotations");
    let cause = annotations.iter().find(|annotation| annotation.node.key == CHANGE_CAUSE);
    let change_cause = cause.map_or("", Field::value).to_owned();
    let name = name(kind, document)?;
    for field in ["spec.replicas", "spec.minReplicas"].iter().filter_map(|path| document.peek(path)) {
        let exceeds_cap = field.parse_integer(MAX_REPLICAS + 1, i32::MAX as u32).is_ok();
        if exceeds_cap {
            warnings.push(field.error("manifest-replicas-capped", &[("max", MAX_REPLICAS.to_string())]));
        }
    }
    warnings.extend(stand_in::warning(kind, &name, document.line()));
    let metadata = Metadata { name, namespace, change_cause };
    let object = match reader {
        Some(_) if kind == DISRUPTION_BUDGET && document.peek("spec").is_none() => None,
        Some((_, reader)) => reader(metadata, &document.require("spec")?)?,
        None => Some(stand_in::read(kind, metadata, document)?.into()),
    };
    if object.is_none() {
        // A misspelled field, such as a Service's `selector`, may be the reason why the object is not simulated.
        document.collect_unread(&mut Vec::new(), warnings);
    }
    Ok(object)
}

/// Reads an object's name. If the API server is to generate it, the prefix serves as the name.
fn name(kind: &str, document: &Field<'_>) -> Result<String, Note> {
    let name = document.read("metadata.name", Field::text)?.filter(|name| !name.is_empty());
    match (name, document.peek("metadata.generateName")) {
        (None, Some(prefix)) => prefix.parse_name(prefix.text()?.trim_end_matches('-')),
        (Some(_), _) if kind == DISRUPTION_BUDGET => document.require("metadata.name")?.path_segment(),
        _ => document.require("metadata.name")?.name(),
    }
}

/// Reads a field that a simulation can do without, so that an error in it is only [recorded](Field::record).
fn optional<'a, T>(spec: &Field<'a>, path: &str, convert: fn(&Field<'a>) -> Result<T, Note>) -> Option<T> {
    spec.ok_or_record(spec.read(path, convert)).flatten()
}

/// Reads one of `options`. An absent or empty field gives an empty result.
fn choice<'a>(parent: &Field<'a>, path: &str, options: &[&str]) -> Result<&'a str, Note> {
    match parent.get(path)? {
        Some(field) if !field.text()?.is_empty() => field.one_of(options),
        _ => Ok(""),
    }
}

pub(super) fn replicas(spec: &Field<'_>) -> Result<Option<u32>, Note> {
    spec.read("replicas", |field| Ok(field.count()?.min(MAX_REPLICAS)))
}

/// Reads the fields that all workloads have, apart from `replicas`, and checks that the selector matches the template.
pub(super) fn workload<'a>(
    metadata: Metadata,
    spec: &Field<'a>,
    history_limit: fn(&Field<'a>) -> Result<u32, Note>,
) -> Result<Workload, Note> {
    let mut workload = metadata.into_deployment(pod::template(&spec.require("template")?)?);
    if let Some(limit) = optional(spec, "revisionHistoryLimit", history_limit) {
        workload.history_limit = limit;
    }
    let selector = spec.require("selector").and_then(|field| Ok((placement::selector(&field)?.0, field)));
    match spec.ok_or_record(selector) {
        Some((selector, field)) if selector == Default::default() => {
            field.record(field.missing("matchLabels"))
        }
        Some((selector, field)) if !selector.matches(&workload.template.labels) => {
            field.record_invalid("manifest-selector", &[])
        }
        Some((selector, _)) => workload.selector = selector,
        None => {}
    }
    Ok(workload)
}

fn deployment(metadata: Metadata, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let workload = workload(metadata, spec, Field::count)?;
    let replicas = replicas(spec)?;
    let policy = Policy::Deployment {
        strategy: spec.read("strategy", strategy)?.unwrap_or_default(),
        min_ready: spec.read("minReadySeconds", Field::seconds)?.unwrap_or(0),
        progress_deadline: spec
            .read("progressDeadlineSeconds", Field::seconds)?
            .unwrap_or(Policy::DEFAULT_PROGRESS_DEADLINE),
    };
    Ok(Some(Workload { replicas, policy, ..workload }.into()))
}

fn strategy(field: &Field<'_>) -> Result<Strategy, Note> {
    if choice(field, "type", &["RollingUpdate", "Recreate"])? == "Recreate" {
        return Ok(Strategy::Recreate);
    }
    let max_surge = field.read("rollingUpdate.maxSurge", Field::amount)?.unwrap_or(Strategy::DEFAULT_BOUND);
    let max_unavailable =
        field.read("rollingUpdate.maxUnavailable", Field::share)?.unwrap_or(Strategy::DEFAULT_BOUND);
    if max_surge.round_up(1) == 0 && max_unavailable.round_up(1) == 0 {
        return Err(field.require("rollingUpdate")?.error("manifest-both-zero", &[]));
    }
    Ok(Strategy::RollingUpdate { max_surge, max_unavailable })
}

fn stateful_set(metadata: Metadata, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let update = match choice(spec, "updateStrategy.type", &["RollingUpdate", "OnDelete"])? {
        "OnDelete" => StatefulUpdate::OnDelete,
        "RollingUpdate" if spec.peek("updateStrategy.rollingUpdate").is_none() => {
            StatefulUpdate::Unpartitioned
        }
        _ => StatefulUpdate::Partition(
            optional(spec, "updateStrategy.rollingUpdate.partition", Field::count).unwrap_or(0),
        ),
    };
    let min_ready = optional(spec, "minReadySeconds", Field::seconds).unwrap_or(0);
    let is_parallel = choice(spec, "podManagementPolicy", &["OrderedReady", "Parallel"])? == "Parallel";
    // Only a StatefulSet may have a negative limit, which keeps every revision.
    let history_limit =
        |limit: &Field<'_>| if limit.is_negative() { Ok(i32::MAX as u32) } else { limit.count() };
    let policy = Policy::StatefulSet { is_parallel, update, min_ready };
    Ok(Some(
        Workload { replicas: replicas(spec)?, policy, ..workload(metadata, spec, history_limit)? }.into(),
    ))
}

fn service(metadata: Metadata, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let target_port = entry::called_port(spec).and_then(|port| TargetPort::of(&port)?.into_name());
    // These fields decide which Service users call.
    ["type", "clusterIP", "ports"].iter().for_each(|path| spec.mark_read(path));
    if let Some(nested) = spec.peek("selector.matchLabels").filter(|it| it.node.shape == Shape::Map) {
        return Err(nested.error("manifest-service-match-labels", &[]));
    }
    let selector = spec.read("selector", Field::labels)?.filter(|labels| !labels.is_empty());
    let Metadata { name, namespace, .. } = metadata;
    Ok(selector
        .map(|selector| Object::Service(Service { name, namespace, selector, target_port, is_entry: false })))
}

/// Reads `autoscaling/v1` or `v2`. If no metric is about CPU, only the autoscaler's limits are simulated.
fn autoscaler(metadata: Metadata, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let kind = spec.require("scaleTargetRef.kind")?.text()?;
    if !matches!(kind, "Deployment" | "StatefulSet") {
        return Ok(None);
    }
    spec.read("scaleTargetRef.apiVersion", Field::text)?;
    let workload = spec.require("scaleTargetRef.name")?.path_segment()?;
    let max_replicas = spec.require("maxReplicas")?.integer(1, i32::MAX as u32)?;
    let defaults = Autoscaler::new(&workload, max_replicas.min(MAX_REPLICAS));

    let mut target = spec.read("targetCPUUtilizationPercentage", percentage)?;
    let mut cpu_basis = CpuBasis::Pod;
    let metrics = spec.list("metrics")?;
    for metric in &metrics {
        // Only the first CPU target is simulated.
        match metric.ok_or_record(cpu_target(metric)).flatten() {
            Some((percent, basis)) if target.is_none() => (target, cpu_basis) = (Some(percent), basis),
            _ => metric.mark_not_simulated(),
        }
    }
    let min_replicas = spec.get("minReplicas")?.map(|min| min.integer(1, max_replicas)).transpose();
    let behavior = optional(spec, "behavior", behavior);
    let window = optional(spec, "behavior.scaleDown.stabilizationWindowSeconds", Field::seconds);
    Ok(Some(Object::Autoscaler(Autoscaler {
        name: metadata.name,
        namespace: metadata.namespace,
        target_kind: kind.to_owned(),
        cpu_basis,
        behavior,
        min_replicas: spec
            .ok_or_record(min_replicas)
            .flatten()
            .unwrap_or(defaults.min_replicas)
            .min(MAX_REPLICAS),
        target_utilization: target.unwrap_or(if metrics.is_empty() {
            defaults.target_utilization
        } else {
            0
        }),
        scale_down_window: window.unwrap_or(defaults.scale_down_window),
        ..defaults
    })))
}

fn behavior(field: &Field<'_>) -> Result<ScalingBehavior, Note> {
    let scale_up_window = field.read("scaleUp.stabilizationWindowSeconds", Field::seconds)?.unwrap_or(0);
    let mut behavior = ScalingBehavior { scale_up_window, ..ScalingBehavior::default() };
    for (direction, policies) in [("scaleUp", &mut behavior.up), ("scaleDown", &mut behavior.down)] {
        let Some(rules) = field.get(direction)? else { continue };
        let mut limits = Vec::new();
        for policy in rules.list("policies")? {
            let value = policy.require("value")?.integer(1, i32::MAX as u32)?;
            let is_relative = policy.require("type")?.one_of(&["Pods", "Percent"])? == "Percent";
            let seconds = policy.require("periodSeconds")?.integer(1, (MAX_POLICY_PERIOD / SECOND) as u32)?;
            limits.push((
                if is_relative { Amount::Percent(value) } else { Amount::Pods(value) },
                u64::from(seconds) * SECOND,
            ));
        }
        let selection = choice(&rules, "selectPolicy", &["Max", "Min", "Disabled"])?;
        policies.selects_smallest = selection == "Min";
        if selection == "Disabled" {
            policies.limits.clear();
        } else if !limits.is_empty() {
            policies.limits = limits;
        }
    }
    Ok(behavior)
}

fn percentage(field: &Field<'_>) -> Result<u32, Note> {
    field.integer(1, i32::MAX as u32)
}

/// Returns a metric's target in percent, and the amount that it is a percentage of, if the metric is CPU usage.
fn cpu_target(metric: &Field<'_>) -> Result<Option<(u32, CpuBasis)>, Note> {
    let (source, basis) = match metric.read("type", Field::text)? {
        Some("Resource") => (metric.require("resource")?, CpuBasis::Pod),
        Some("ContainerResource") => {
            let source = metric.require("containerResource")?;
            let container = source.require("container")?.text()?.to_owned();
            (source, CpuBasis::Container(container))
        }
        _ => return Ok(None),
    };
    if source.require("name")?.text()? != "cpu" {
        return Ok(None);
    }
    source.require("target.type")?.one_of(&["Utilization", "AverageValue", "Value"])?;
    // The type need not agree with the field that is set.
    let utilization = source.read("target.averageUtilization", percentage)?;
    // A target must be positive.
    let value = source.read("target.averageValue", |value| {
        if value.lacks_digits() {
            Err(value.error("manifest-expected-quantity", &[]))
        } else {
            value.quantity()
        }
    })?;
    Ok(Some(match (utilization, value) {
        (Some(percent), None) => (percent, basis),
        (Some(percent), _) if source.peek_text("target.type") == "Utilization" => (percent, basis),
        (_, Some(cores)) => (100, CpuBasis::Millicores(pod::millicores(cores).max(1))),
        (None, None) => return Err(source.missing("target.averageUtilization")),
    }))
}

/// A budget without a limit or without a selector is valid, but is not simulated.
fn disruption_budget(metadata: Metadata, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let limit = match (spec.read("minAvailable", Field::share)?, spec.read("maxUnavailable", Field::share)?) {
        (Some(amount), None) => BudgetLimit::MinAvailable(amount),
        (None, Some(amount)) => BudgetLimit::MaxUnavailable(amount),
        (None, None) => return Ok(None),
        _ => return Err(spec.error("manifest-budget", &[])),
    };
    let policy = optional(spec, "unhealthyPodEvictionPolicy", |field| {
        field.one_of(&["IfHealthyBudget", "AlwaysAllow"])
    });
    let Some((selector, labels)) = optional(spec, "selector", placement::selector) else {
        return Ok(None);
    };
    Ok(Some(Object::DisruptionBudget(DisruptionBudget {
        name: metadata.name,
        namespace: metadata.namespace,
        labels,
        limit,
        selector,
        always_evicts_unhealthy: policy == Some("AlwaysAllow"),
    })))
}
