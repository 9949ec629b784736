//! Guesses instances, workers and timeouts that are ample for the load.

use super::question::{Form, Question, Setting};
use crate::infer::{Latency, PartModel};
use crate::span::Role;
use crate::{Error, Model};
use netsplit_scenario::design::{Mark, Part, StepKind, ranges};
use netsplit_scenario::limits;
use std::ops::RangeInclusive;

/// The most nodes that a database or a queue has by default, including controllers and routers.
const CLUSTER_NODES: usize = 6;
/// Traces are no evidence of a CPU bottleneck, so the guess is a large server, with room for more workers.
const MIN_CORES: f64 = 64.0;
const CORES_PER_WORKER: f64 = 4.0;

/// Asks about one part, and returns it with its number of instances. `scale` converts traced calls to a rate.
pub(super) fn ask(
    form: &mut Form<'_>,
    model: &Model,
    part_model: &PartModel,
    scale: f64,
) -> Result<(Part, f64), Error> {
    let PartModel { part, role, usage, .. } = part_model;
    let question = |setting| Question::new(Some(&part.name), setting);
    let mut instances = 1.0;
    if *role != Role::Api {
        let question = Question { range: node_range(&part.system), ..question(Setting::Instances) };
        let guess = if *role == Role::Queue { 3 } else { usage.instances.min(instance_limit(model)) };
        instances = form.ask(question.observed_if(usage.instances > 0), guess as f64)?;
    }
    let busy = |model: &PartModel| model.usage.handled.total_seconds * scale;
    let mut part = part.clone();
    match role {
        Role::Service => {
            let workers =
                form.ask(question(Setting::Workers), slots(busy(part_model) / instances, usage.peak))?;
            form.ask(question(Setting::Cpu), (CORES_PER_WORKER * workers).max(MIN_CORES))?;
            if part.consume_step().is_none() {
                form.ask(question(Setting::QueueLimit), workers.max(100.0))?;
            }
            let stores = model
                .parts
                .iter()
                .filter(|store| store.role == Role::Store && !steps_to(&part, &store.part).is_empty());
            if let Some(size) =
                stores.map(|store| slots(busy(store) / instances, store.usage.peak)).reduce(f64::max)
            {
                form.ask(question(Setting::PoolSize), size)?;
            }
        }
        Role::Api => {
            form.ask(question(Setting::Workers), slots(busy(part_model), usage.peak).max(100.0))?;
            part.params.insert("effect".to_owned(), "none".into());
            part.marks.set("effect", Some(Mark::Guessed));
        }
        Role::Store => {
            form.ask(question(Setting::Cores), slots(busy(part_model), usage.peak))?;
            // The measured query times already include the disk.
            part.params.insert("sync".to_owned(), "0s".into());
        }
        // Most of a lookup's measured time is spent in the client, so it must not limit the server.
        Role::Cache => {
            part.params.insert("workers".to_owned(), 1000.into());
            part.marks.set("workers", Some(Mark::Guessed));
        }
        Role::Queue if part.system == "kafka" => {
            // The caller's work already includes any wait for a batch.
            part.params.insert("linger".to_owned(), "0s".into());
            let consumers = model.parts.iter().filter(|other| other.part.input() == Some(&part.name));
            let needed =
                consumers.map(|consumer| (2.0 * busy(consumer)).max(consumer.usage.instances as f64));
            form.ask(question(Setting::Partitions), needed.fold(3.0, f64::max))?;
        }
        Role::Queue => {}
    }
    let steps: Vec<String> = model.parts.iter().flat_map(|caller| steps_to(&caller.part, &part)).collect();
    if !steps.is_empty() {
        let shortest = if *role == Role::Cache { 0.1 } else { 1.0 };
        form.ask(question(Setting::Timeout).applied_to(&steps), timeout(&usage.incoming).max(shortest))?;
        let retries = question(Setting::Retries).applied_to(&steps).observed_if(usage.retries > 0);
        form.ask(retries, usage.retries.into())?;
    }
    Ok((part, instances))
}

/// Returns the dotted names of the steps that call `callee`.
fn steps_to(caller: &Part, callee: &Part) -> Vec<String> {
    let steps = caller
        .step_tree()
        .into_iter()
        .filter(|(_, step)| step.to == callee.name && step.kind != StepKind::Consume);
    steps.map(|(path, _)| caller.dotted_name(&path)).collect()
}

/// Returns enough slots for a mean of `busy` requests at a time, for its random peaks, and for the traced peak.
fn slots(busy: f64, peak: usize) -> f64 {
    let needed = (2.0 * busy).max(busy + 4.0 * busy.sqrt()).max(peak.max(1) as f64);
    (needed / 4.0).ceil() * 4.0
}

/// Returns a round number of seconds that no successful call exceeded, and that is at least twice the p99.
pub(super) fn timeout(latency: &Latency) -> f64 {
    let needed = (2.0 * latency.p99.as_secs_f64()).max(latency.max.as_secs_f64());
    [0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 30.0, 60.0, 300.0]
        .into_iter()
        .find(|round| *round >= needed)
        .unwrap_or(*Setting::Timeout.range().end())
}

fn node_range(system: &str) -> RangeInclusive<f64> {
    let ranges::ServerCount { min, max, .. } = match system {
        "postgresql" | "mysql" => ranges::SINGLE_LEADER_NODES,
        "mongodb" => ranges::MONGODB_NODES,
        "etcd" => ranges::ETCD_NODES,
        "rabbitmq" => ranges::RABBITMQ_NODES,
        "kafka" => ranges::KAFKA_NODES,
        "dynamodb" => ranges::DYNAMODB_NODES,
        "cassandra" => ranges::CASSANDRA_NODES,
        _ => return Setting::Instances.range(),
    };
    min.into()..=max.into()
}

/// Returns the most instances per service with which the design stays within its limit on nodes.
pub(super) fn instance_limit(model: &Model) -> usize {
    let nodes = |part: &PartModel, limit: usize| match part.role {
        Role::Store | Role::Queue => CLUSTER_NODES,
        _ => part.usage.instances.clamp(1, limit) + 2 * usize::from(part.user_requests() > 0),
    };
    let fits = |limit: &usize| {
        model.parts.iter().map(|part| nodes(part, *limit)).sum::<usize>() <= limits::DESIGN_NODES
    };
    (1..=ranges::MAX_INSTANCES as usize).rfind(fits).unwrap_or(1)
}
