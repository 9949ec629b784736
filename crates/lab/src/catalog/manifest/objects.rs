//! Reads the five kinds of object that are simulated.

use netsplit_protocols::systems::kubernetes::spec::{
    Autoscaler, BudgetLimit, Deployment, DisruptionBudget, Labels, MAX_REPLICAS, Object, PodTemplate,
    Service, StatefulSet, Strategy, selects,
};

use super::field::{Field, resembles};
use super::{Note, pod};

/// Reads an object from its name and its `spec`. Returns `None` for a variant that is not simulated.
type Reader = fn(String, &Field<'_>) -> Result<Option<Object>, Note>;

const READERS: [(&str, Reader); 5] = [
    ("Deployment", deployment),
    ("StatefulSet", stateful_set),
    ("Service", service),
    ("HorizontalPodAutoscaler", autoscaler),
    ("PodDisruptionBudget", disruption_budget),
];

/// Returns `None` if the object is not simulated.
pub(super) fn read(kind: &str, document: &Field<'_>) -> Result<Option<Object>, Note> {
    // A misspelled kind is an error, which is more helpful than listing the object as not simulated.
    let Some((name, reader)) = READERS.iter().find(|(name, _)| resembles(kind, name)) else {
        return Ok(None);
    };
    // Custom resources may reuse a kind, as Knative's Service does. Their API groups are domain names.
    if document.require("apiVersion")?.text()?.contains('.') {
        return Ok(None);
    }
    document.require("kind")?.one_of(&[name])?;
    reader(document.require("metadata.name")?.name()?, &document.require("spec")?)
}

fn replicas(spec: &Field<'_>) -> Result<Option<u32>, Note> {
    spec.read("replicas", |field| field.integer(0, MAX_REPLICAS))
}

/// Reads a workload's template, and checks that its selector matches.
fn template(spec: &Field<'_>) -> Result<PodTemplate, Note> {
    let template = pod::template(&spec.require("template")?)?;
    let field = spec.require("selector")?;
    match selector(&field)? {
        Some(labels) if labels.is_empty() => return Err(field.missing("matchLabels")),
        Some(labels) if !selects(&labels, &template.labels) => {
            return Err(field.error("manifest-selector", &[]));
        }
        Some(_) => {}
        None => field.ignore(),
    }
    Ok(template)
}

/// Returns `None` if an expression is more than a test for one label's value.
fn selector(field: &Field<'_>) -> Result<Option<Labels>, Note> {
    let mut labels = field.read("matchLabels", Field::labels)?.unwrap_or_default();
    for expression in field.list("matchExpressions")? {
        let values = expression.list("values")?;
        let ("In", [value]) = (expression.require("operator")?.text()?, &values[..]) else { return Ok(None) };
        labels.push((expression.require("key")?.text()?.to_owned(), value.text()?.to_owned()));
    }
    Ok(Some(labels))
}

fn deployment(name: String, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let defaults = Deployment::new(&name, template(spec)?);
    Ok(Some(Object::Deployment(Deployment {
        replicas: replicas(spec)?,
        strategy: spec.read("strategy", strategy)?.unwrap_or_default(),
        min_ready: spec.read("minReadySeconds", Field::seconds)?.unwrap_or(defaults.min_ready),
        progress_deadline: spec
            .read("progressDeadlineSeconds", Field::seconds)?
            .unwrap_or(defaults.progress_deadline),
        ..defaults
    })))
}

fn strategy(field: &Field<'_>) -> Result<Strategy, Note> {
    if field.read("type", |kind| kind.one_of(&["RollingUpdate", "Recreate"]))? == Some("Recreate") {
        return Ok(Strategy::Recreate);
    }
    let bound = |path| field.read(path, Field::amount).map(|bound| bound.unwrap_or(Strategy::DEFAULT_BOUND));
    let (max_surge, max_unavailable) =
        (bound("rollingUpdate.maxSurge")?, bound("rollingUpdate.maxUnavailable")?);
    if max_surge.round_up(1) == 0 && max_unavailable.round_up(1) == 0 {
        return Err(field.require("rollingUpdate")?.error("manifest-both-zero", &[]));
    }
    Ok(Strategy::RollingUpdate { max_surge, max_unavailable })
}

fn stateful_set(name: String, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    if let Some(kind) = spec.get("updateStrategy.type")?
        && kind.one_of(&["RollingUpdate", "OnDelete"])? == "OnDelete"
    {
        kind.ignore();
    }
    let policy = spec.read("podManagementPolicy", |policy| policy.one_of(&["OrderedReady", "Parallel"]))?;
    let is_parallel = policy == Some("Parallel");
    Ok(Some(Object::StatefulSet(StatefulSet {
        name,
        replicas: replicas(spec)?,
        template: template(spec)?,
        is_parallel,
    })))
}

fn service(name: String, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let selector = spec.read("selector", Field::labels)?.filter(|labels| !labels.is_empty());
    Ok(selector.map(|selector| Object::Service(Service { name, selector })))
}

/// Reads `autoscaling/v1` or `v2`. An autoscaler that does not use CPU utilization is not simulated.
fn autoscaler(name: String, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    if !matches!(spec.require("scaleTargetRef.kind")?.text()?, "Deployment" | "StatefulSet") {
        return Ok(None);
    }
    spec.read("scaleTargetRef.apiVersion", Field::text)?;
    let workload = spec.require("scaleTargetRef.name")?.name()?;
    let defaults = Autoscaler::new(&workload, spec.require("maxReplicas")?.integer(1, MAX_REPLICAS)?);

    let mut target = spec.get("targetCPUUtilizationPercentage")?;
    let metrics = spec.list("metrics")?;
    for metric in &metrics {
        let is_cpu_utilization = metric.read("type", Field::text)? == Some("Resource")
            && metric.read("resource.name", Field::text)? == Some("cpu")
            && metric.read("resource.target.type", Field::text)? == Some("Utilization");
        if is_cpu_utilization && target.is_none() {
            target = Some(metric.require("resource.target.averageUtilization")?);
        } else {
            metric.ignore();
        }
    }
    let target_utilization = match target {
        Some(target) => target.integer(1, 10_000)?,
        None if metrics.is_empty() => defaults.target_utilization,
        None => return Ok(None),
    };
    let min_replicas =
        spec.get("minReplicas")?.map(|min| min.integer(1, defaults.max_replicas)).transpose()?;
    let window = spec.read("behavior.scaleDown.stabilizationWindowSeconds", Field::seconds)?;
    Ok(Some(Object::Autoscaler(Autoscaler {
        name,
        min_replicas: min_replicas.unwrap_or(defaults.min_replicas),
        target_utilization,
        scale_down_window: window.unwrap_or(defaults.scale_down_window),
        ..defaults
    })))
}

fn disruption_budget(name: String, spec: &Field<'_>) -> Result<Option<Object>, Note> {
    let limit = match (spec.read("minAvailable", Field::amount)?, spec.read("maxUnavailable", Field::amount)?)
    {
        (Some(amount), None) => BudgetLimit::MinAvailable(amount),
        (None, Some(amount)) => BudgetLimit::MaxUnavailable(amount),
        _ => return Err(spec.error("manifest-budget", &[])),
    };
    let selector = selector(&spec.require("selector")?)?;
    Ok(selector.map(|selector| Object::DisruptionBudget(DisruptionBudget { name, selector, limit })))
}
