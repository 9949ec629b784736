//! The edits that the user can make to a design, with defaults that give a working system.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::design::{Category, Design, Part, Step, StepKind};
use netsplit_lab::scenario::{Scenario, Target, limits};
use serde_json::Value;

use super::deploy::{deploy, entry_point, is_cluster, undeploy};
use super::kinds::{self, Offer};
use super::placement;

/// The step parameter that restricts a step to some requests.
pub const WHEN: &str = "when";

/// A change to a design. Parts are identified by name, and steps by index.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Adds a part, and connects `caller` to it. A service is deployed on a new cluster instead of calling it.
    Add {
        offer: &'static Offer,
        caller: Option<String>,
    },
    Remove(String),
    Connect {
        from: String,
        to: String,
    },
    /// Sets a dotted parameter or field, such as `checkout.2.retries`. `null` restores its default.
    Set {
        key: String,
        value: Value,
    },
    /// Moves a process into a zone, or out of all zones if `zone` is empty.
    Place {
        node: String,
        zone: String,
    },
    AddStep {
        part: String,
        to: String,
    },
    RemoveStep {
        part: String,
        index: usize,
    },
    /// Exchanges a step with the next one.
    SwapSteps {
        part: String,
        index: usize,
    },
}

impl Edit {
    /// Applies the edit to a scenario's design.
    ///
    /// # Errors
    /// Returns a sentence that says why the edit makes no sense. Opening the scenario checks the rest.
    pub fn apply(&self, scenario: &mut Scenario) -> Result<(), String> {
        let mut design = scenario.design().unwrap_or_default();
        match self {
            Self::Add { offer, caller } => {
                let name = add(&mut design, offer)?;
                if let Some(caller) = caller.as_ref().and_then(|caller| design.part(caller)).cloned() {
                    match (offer.category, kinds::category_of(&caller)) {
                        (Category::Cluster, Category::Service) => deploy(&mut design, &name, &caller.name)?,
                        _ => connect(&mut design, &caller.name, &name)?,
                    }
                }
            }
            Self::Remove(name) => {
                undeploy(&mut design, name);
                remove(&mut design, name);
                forget(scenario, &|node| node.split('.').next() == Some(name));
            }
            Self::Connect { from, to } => connect(&mut design, from, to)?,
            Self::Set { key, value } => {
                let cluster = key.strip_suffix(".calls").filter(|part| is_cluster(&design, part));
                match (cluster, value.as_str().filter(|service| !service.is_empty())) {
                    (Some(cluster), Some(service)) => deploy(&mut design, cluster, service)?,
                    (Some(cluster), None) => drop(undeploy(&mut design, cluster)),
                    (None, _) => drop(design.set(key, value)),
                }
                match_outbox_queues(&mut design);
            }
            Self::Place { node, zone } => placement::place(scenario, &design, node, zone),
            Self::AddStep { part, to } => {
                let to = entry_point(&design, to);
                design.connect(designs(), part, &to).map_err(|reason| problem_sentence(&reason))?;
            }
            Self::RemoveStep { part, index } => {
                if let Some(part) = design.part_mut(part).filter(|part| *index < part.steps.len()) {
                    part.steps.remove(*index);
                    release_misses(&mut part.steps);
                }
            }
            Self::SwapSteps { part, index } => {
                if let Some(part) = design.part_mut(part).filter(|part| index + 1 < part.steps.len()) {
                    part.steps.swap(*index, index + 1);
                }
            }
        }
        forget_replaced_nodes(scenario, &design);
        placement::tidy_zones(scenario, &design);
        if !matches!(self, Self::Set { .. } | Self::Place { .. }) {
            // A comparison refers to parts by name and to steps by number.
            scenario.compare.take_if(|compare| !compare.params.is_empty());
            scenario.view.compare &= scenario.compare.is_some();
        }
        scenario.set_design(&design);
        Ok(())
    }
}

/// Appends an unconnected part with an unused name and title, and returns the name.
fn add(design: &mut Design, offer: &Offer) -> Result<String, String> {
    if design.parts.len() >= limits::PARTS {
        return Err(translate("build-full", &[("count", limits::PARTS.to_string())]));
    }
    let numbered = |number: usize| {
        let (name, title) = (kinds::kind(offer.category).name, offer.label());
        let (name, title) = match number {
            1 => (name.to_owned(), title),
            _ => (format!("{name}{number}"), format!("{title} {number}")),
        };
        let mut part = Part::new(name, offer.system);
        part.title = title;
        // These products need a tool such as Patroni or Orchestrator to fail over, and most deployments have one.
        if matches!(offer.system, "postgresql" | "mysql") {
            part.params.insert("failover".to_owned(), "timeout".into());
        }
        // Flink takes no checkpoints by default, and without them a job does not survive a failure.
        if offer.category == Category::Processor {
            part.params.insert("checkpoint_interval".to_owned(), "5s".into());
            // One result for each record lets the user trace a request all the way.
            part.params.insert("aggregation".to_owned(), "running".into());
        }
        part
    };
    let unused = (1..).map(numbered).find(|part| design.part(&part.name).is_none());
    design.parts.extend(unused);
    Ok(design.parts.last().map(|part| part.name.clone()).unwrap_or_default())
}

/// Connects two parts. A service's first connection to a cache or a store serves both reads and writes.
pub fn connect(design: &mut Design, from: &str, to: &str) -> Result<(), String> {
    if is_cluster(design, from) {
        return deploy(design, from, to);
    }
    let to = &*entry_point(design, to);
    let before = design.part(from).map(|part| part.steps.clone()).unwrap_or_default();
    design.connect(designs(), from, to).map_err(|reason| problem_sentence(&reason))?;
    let Some(target) = design.part(to).map(kinds::category_of) else { return Ok(()) };
    let Some(service) = design.part_mut(from).filter(|part| part.steps.len() > before.len()) else {
        return Ok(());
    };
    // A consumer handles only the messages that writes have published.
    if service.consume_step().is_some() || before.iter().any(|step| step.to == to) {
        return Ok(());
    }
    let mut steps = before;
    let step = |kind: StepKind, to: &str, when: &str| {
        let mut step = Step::new(kind, to);
        step.params.insert(WHEN.to_owned(), when.into());
        step
    };
    let find = |steps: &[Step], kind: StepKind| steps.iter().position(|step| step.kind == kind);
    match target {
        Category::Cache => {
            let first_read = find(&steps, StepKind::Read);
            if let Some(index) = first_read {
                steps[index].params.insert(WHEN.to_owned(), "miss".into());
            }
            steps.insert(first_read.unwrap_or(steps.len()), step(StepKind::LookAside, to, "read"));
            if let Some(write) = steps.iter().rposition(|step| step.kind == StepKind::Write) {
                steps.insert(write + 1, step(StepKind::Invalidate, to, "write"));
            }
        }
        Category::Store => {
            let cache = find(&steps, StepKind::LookAside).map(|index| steps[index].to.clone());
            steps.push(step(StepKind::Read, to, if cache.is_some() { "miss" } else { "read" }));
            steps.push(step(StepKind::Write, to, "write"));
            if let Some(cache) = cache.filter(|_| find(&steps, StepKind::Invalidate).is_none()) {
                steps.push(step(StepKind::Invalidate, &cache, "write"));
            }
        }
        Category::Queue => steps.push(step(StepKind::Publish, to, "write")),
        Category::Api => steps.push(step(StepKind::Call, to, "write")),
        _ => return Ok(()),
    }
    if steps.len() <= limits::SERVICE_STEPS {
        service.steps = steps;
    }
    Ok(())
}

/// Gives each outbox step a queue, and takes it from the steps that are no longer one.
fn match_outbox_queues(design: &mut Design) {
    let first_queue = design.parts.iter().find(|part| kinds::category_of(part) == Category::Queue);
    let first_queue = first_queue.map(|part| part.name.clone());
    for step in design.parts.iter_mut().flat_map(|part| &mut part.steps) {
        step.queue = step.queue.take().or(first_queue.clone()).filter(|_| step.kind == StepKind::Outbox);
    }
}

/// Removes a part and every connection to it.
fn remove(design: &mut Design, name: &str) {
    design.parts.retain(|part| part.name != name);
    for part in &mut design.parts {
        for field in [&mut part.calls, &mut part.reads_from, &mut part.writes_to] {
            field.take_if(|other| other == name);
        }
        part.steps.retain(|step| step.to != name);
        for step in &mut part.steps {
            step.fallback.take_if(|fallback| fallback == name);
            if step.queue.take_if(|queue| queue == name).is_some() {
                step.kind = StepKind::Write;
            }
        }
        release_misses(&mut part.steps);
    }
}

/// Makes the steps that ran on a cache miss run for every read, if no lookup precedes them anymore.
fn release_misses(steps: &mut [Step]) {
    for step in steps.iter_mut().take_while(|step| step.kind != StepKind::LookAside) {
        if let Some(when) = step.params.get_mut(WHEN).filter(|when| **when == "miss") {
            *when = "read".into();
        }
    }
}

/// Removes what refers to the instances and load balancers that a cluster has replaced in `new`.
fn forget_replaced_nodes(scenario: &mut Scenario, new: &Design) {
    let old = scenario.design().unwrap_or_default();
    if old.parts.iter().any(|part| entry_point(&old, &part.name) != entry_point(new, &part.name)) {
        let (old, new) = (old.nodes(designs()), new.nodes(designs()));
        forget(scenario, &|name| !old.expand(name).is_empty() && new.expand(name).is_empty());
    }
}

/// Removes what refers to names that are gone. The story and the branches were about the old design.
fn forget(scenario: &mut Scenario, is_gone: &dyn Fn(&String) -> bool) {
    scenario.faults.retain(|fault| match &fault.target {
        Target::Node(node) => !is_gone(node),
        Target::Nodes(nodes) => !nodes.iter().any(is_gone),
        Target::Groups(groups) => !groups.iter().flatten().any(is_gone),
        Target::Link(link) => !is_gone(&link.from) && !is_gone(&link.to),
        Target::Message(_) => false,
        _ => true,
    });
    scenario.actions.retain(|action| !action.node.as_ref().is_some_and(is_gone));
    scenario.expect.retain(|guarantee| !is_gone(guarantee));
    scenario.moments.clear();
    scenario.branches.clear();
    (scenario.view.branch, scenario.compare) = (None, None);
}
