//! Reads a pod template. The first container is simulated, and the others only add their requests.

use netsplit_protocols::systems::kubernetes::spec::{PodTemplate, Probe};
use netsplit_scenario::Duration;
use netsplit_sim::time::Nanos;

use super::Note;
use super::field::{Field, MEBIBYTE};
use crate::catalog::action_params::MAX_IMAGE_CHARS;

const UNREACHABLE_TAINT: &str = "node.kubernetes.io/unreachable";

pub(super) fn template(field: &Field<'_>) -> Result<PodTemplate, Note> {
    let spec = field.require("spec")?;
    let containers = spec.list("containers")?;
    let container = containers.first().ok_or_else(|| spec.missing("containers"))?;
    container.read("name", Field::text)?;
    let image = container.require("image")?;
    if !(1..=MAX_IMAGE_CHARS as usize).contains(&image.text()?.len()) {
        return Err(image.error("manifest-expected-image", &[]));
    }
    let defaults = PodTemplate::new(field.require("metadata.labels")?.labels()?, image.text()?);
    Ok(PodTemplate {
        cpu_request: (total_request(&containers, "cpu")? * 1000.0).round() as u32,
        memory_request: (total_request(&containers, "memory")? / MEBIBYTE).ceil() as u32,
        startup_probe: container.read("startupProbe", probe)?,
        liveness_probe: container.read("livenessProbe", probe)?,
        readiness_probe: container.read("readinessProbe", probe)?,
        pre_stop: container.read("lifecycle.preStop", pre_stop)?.unwrap_or(defaults.pre_stop),
        grace_period: spec
            .read("terminationGracePeriodSeconds", Field::seconds)?
            .unwrap_or(defaults.grace_period),
        toleration: toleration(&spec, defaults.toleration)?,
        ..defaults
    })
}

/// Adds up the containers' requests. As in Kubernetes, a limit without a request also sets the request.
fn total_request(containers: &[Field<'_>], resource: &str) -> Result<f64, Note> {
    let mut total = 0.0;
    for container in containers {
        if let Some(request) = container.get(&format!("resources.requests.{resource}"))? {
            total += request.quantity()?;
        } else if let Some(limit) = container.get(&format!("resources.limits.{resource}"))? {
            total += limit.quantity()?;
            // The limit itself is not enforced.
            limit.ignore();
        }
    }
    Ok(total)
}

/// Reads a probe's timing. As in Kubernetes, 0 selects the default.
fn probe(field: &Field<'_>) -> Result<Probe, Note> {
    let defaults = Probe::default();
    let seconds = |path, default| {
        field.read(path, Field::seconds).map(|time| time.filter(|time| *time > 0).unwrap_or(default))
    };
    let count = |path, default| {
        field.read(path, Field::count).map(|count| count.filter(|count| *count > 0).unwrap_or(default))
    };
    Ok(Probe {
        initial_delay: seconds("initialDelaySeconds", defaults.initial_delay)?,
        period: seconds("periodSeconds", defaults.period)?,
        timeout: seconds("timeoutSeconds", defaults.timeout)?,
        failure_threshold: count("failureThreshold", defaults.failure_threshold)?,
        success_threshold: count("successThreshold", defaults.success_threshold)?,
        ..defaults
    })
}

/// Reads a `sleep` hook, or an `exec` hook that only runs `sleep`.
fn pre_stop(hook: &Field<'_>) -> Result<Nanos, Note> {
    if let Some(time) = hook.read("sleep.seconds", Field::seconds)? {
        return Ok(time);
    }
    let mut words = Vec::new();
    for argument in hook.list("exec.command")? {
        // `/bin/sleep` is the same as `sleep`.
        words.extend(argument.text()?.split_whitespace().filter_map(|word| word.rsplit('/').next()));
    }
    if let ["sleep", time] | [_, "-c", "sleep", time] = words[..]
        && let unit = if time.ends_with(['s', 'm', 'h']) { "" } else { "s" }
        && let Ok(time) = format!("{time}{unit}").parse::<Duration>()
    {
        return Ok(time.min(netsplit_scenario::limits::DURATION).0);
    }
    hook.ignore();
    Ok(0)
}

/// Returns how long the pod tolerates an unreachable node. The first matching toleration decides.
fn toleration(spec: &Field<'_>, default: Option<Nanos>) -> Result<Option<Nanos>, Note> {
    for toleration in spec.list("tolerations")? {
        let matches_any_key = toleration.read("operator", Field::text)? == Some("Exists");
        let key = toleration.read("key", Field::text)?.unwrap_or_default();
        if (key == UNREACHABLE_TAINT || key.is_empty() && matches_any_key)
            && matches!(toleration.read("effect", Field::text)?, None | Some("" | "NoExecute"))
        {
            return toleration.read("tolerationSeconds", Field::seconds);
        }
        toleration.ignore();
    }
    Ok(default)
}
