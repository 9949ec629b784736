//! The edits that the user can make to a design, with defaults that give a working system.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::design::{
    Category, Design, Objective, Part, Step, StepKind, StepPath, is_write_endpoint,
};
use netsplit_lab::scenario::{Scenario, Target, ZoneLatency, limits};
use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

use super::deploy::{deploy, entry_point, is_cluster, undeploy};
use super::kinds::{self, Offer};
use super::service_edit::ServiceEdit;
use super::{objectives, placement};

/// The step parameter that restricts a step to some requests.
pub const WHEN: &str = "when";
/// The cores of a new service's instances or pods, and of a new database's servers: a small and a medium virtual machine.
pub(super) const SERVICE_CPU: u32 = 2;
const STORE_CORES: u32 = 4;
/// The SQL databases, each with its default `max_connections`.
const MAX_CONNECTIONS: [(&str, u32); 2] = [("postgresql", 100), ("mysql", 151)];

/// A change to a design. Parts are identified by name.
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
    /// Moves a process or a whole part into a zone, or out of all zones if `zone` is empty.
    Place {
        node: String,
        zone: String,
    },
    /// Puts the parts that only the region with this entry point uses into a zone.
    PlaceRegion {
        entry: String,
        zone: String,
    },
    RenameZone {
        old: String,
        new: String,
    },
    /// Replaces the latency between two zones.
    ZoneLatency(Box<ZoneLatency>),
    /// Replaces or removes the objective with this index, or appends one.
    Objective(usize, Option<Box<Objective>>),
    /// Changes the endpoint or the step at `path`.
    Service {
        part: String,
        path: Box<StepPath>,
        edit: ServiceEdit,
    },
}

impl Edit {
    /// Applies the edit to a scenario's design.
    ///
    /// # Errors
    /// Returns a sentence that says why the edit makes no sense. Opening the scenario checks the rest.
    pub fn apply(&self, scenario: &mut Scenario) -> Result<(), String> {
        self.apply_at(scenario, None).map(drop)
    }

    /// Like [`Self::apply`], but a connection from the `selected` service goes into the endpoint with that index. Returns
    /// the result of a [`ServiceEdit`].
    pub(super) fn apply_at(
        &self,
        scenario: &mut Scenario,
        selected: Option<&(String, usize)>,
    ) -> Result<Option<StepPath>, String> {
        let mut design = scenario.design().unwrap_or_default();
        let endpoint_of =
            |from: &String| selected.filter(|(part, _)| part == from).map_or(0, |(_, index)| *index);
        let mut new_path = None;
        match self {
            Self::Add { offer, caller } => {
                let name = add(&mut design, offer)?;
                if let Some(caller) = caller.as_ref().and_then(|caller| design.part(caller)).cloned() {
                    match (offer.category, kinds::category_of(&caller)) {
                        (Category::Cluster, Category::Service) => deploy(&mut design, &name, &caller.name)?,
                        _ => connect_endpoint(&mut design, &caller.name, endpoint_of(&caller.name), &name)?,
                    }
                }
            }
            Self::Remove(name) => {
                undeploy(&mut design, name);
                remove(&mut design, name);
                forget(scenario, &|node| node.split('.').next() == Some(name));
            }
            Self::Connect { from, to } => connect_endpoint(&mut design, from, endpoint_of(from), to)?,
            Self::Set { key, value } => {
                let cluster = key.strip_suffix(".calls").filter(|part| is_cluster(&design, part));
                match (cluster, value.as_str().filter(|service| !service.is_empty())) {
                    (Some(cluster), Some(service)) => deploy(&mut design, cluster, service)?,
                    (Some(cluster), None) => drop(undeploy(&mut design, cluster)),
                    (None, _) => drop(design.set(key, value)),
                }
                if let Some(consumer) = key.strip_suffix(".lag_threshold")
                    && value.as_f64() > Some(0.0)
                {
                    use_consumer_group(&mut design, consumer);
                }
            }
            Self::Objective(index, new) => {
                return on_demand!(part::DESIGN_EDITOR, objectives::set(scenario, *index, new.as_deref()))
                    .map(|()| None);
            }
            Self::Place { node, zone } => {
                on_demand!(part::DESIGN_EDITOR, placement::place(scenario, &design, node, zone))
            }
            Self::PlaceRegion { entry, zone } => {
                on_demand!(part::DESIGN_EDITOR, placement::place_region(scenario, &design, entry, zone))
            }
            Self::RenameZone { old, new } => {
                on_demand!(part::DESIGN_EDITOR, placement::rename_zone(scenario, old, new))
            }
            Self::ZoneLatency(new) => on_demand!(part::DESIGN_EDITOR, placement::set_latency(scenario, new)),
            Self::Service { part, path, edit } => {
                new_path = on_demand!(part::DESIGN_EDITOR, edit.apply(&mut design, part, path))?;
            }
        }
        tidy_steps(&mut design);
        design.forget_missing_endpoints();
        let new_name = match self {
            Self::Service { edit: ServiceEdit::RenameEndpoint(name), .. } => Some(name),
            _ => None,
        };
        objectives::follow_endpoints(scenario, &design, new_name);
        forget_replaced_nodes(scenario, &design);
        placement::tidy_zones(scenario, &design);
        if matches!(self, Self::Add { .. } | Self::Remove(_) | Self::Connect { .. } | Self::Service { .. }) {
            // A comparison refers to parts by name and to steps by number.
            scenario.compare.take_if(|compare| !compare.params.is_empty());
            scenario.view.compare &= scenario.compare.is_some();
        }
        scenario.set_design(&design);
        Ok(new_path)
    }
}

/// Lets a consumer's queue reassign its partitions, which scaling needs, unless the user has chosen an assignment.
fn use_consumer_group(design: &mut Design, consumer: &str) {
    let name = design.part(consumer).and_then(Part::input).cloned();
    let queue = design.parts.iter_mut().find(|part| Some(&part.name) == name.as_ref());
    if let Some(queue) =
        queue.filter(|it| designs().find(&it.system).is_some_and(|it| it.has_consumer_groups))
    {
        queue.params.entry("sharing".to_owned()).or_insert("eager".into());
    }
}

/// Appends an unconnected part with an unused name and title, and returns the name.
pub(super) fn add(design: &mut Design, offer: &Offer) -> Result<String, String> {
    if design.parts.len() >= limits::PARTS {
        return Err(translate("build-full", &[("count", limits::PARTS.to_string())]));
    }
    let unused = (1..).map(|number| new_part(offer, number)).find(|part| design.part(&part.name).is_none());
    design.parts.extend(unused);
    Ok(design.parts.last().map(|part| part.name.clone()).unwrap_or_default())
}

/// Creates the part with this number (from 1) among those of its kind, with realistic settings.
fn new_part(offer: &Offer, number: usize) -> Part {
    let (name, title) = (kinds::kind(offer.category).name, offer.label());
    let (name, title) = match number {
        1 => (name.to_owned(), title),
        _ => (format!("{name}{number}"), format!("{title} {number}")),
    };
    let mut part = Part::new(name, offer.system);
    part.title = title;
    match offer.category {
        Category::Service => drop(part.params.insert("cpu".to_owned(), SERVICE_CPU.into())),
        Category::Store if designs().params(&part).iter().any(|decl| decl.id == "cores") => {
            part.params.insert("cores".to_owned(), STORE_CORES.into());
        }
        _ => {}
    }
    // These products need a tool such as Patroni or Orchestrator to fail over, and most deployments have one.
    // The tool also fences the old primary.
    if let Some((_, limit)) = MAX_CONNECTIONS.iter().find(|(product, _)| *product == offer.system) {
        part.params.insert("failover".to_owned(), "timeout".into());
        part.params.insert("fencing".to_owned(), "followers".into());
        part.params.insert("max_connections".to_owned(), (*limit).into());
    }
    // Flink takes no checkpoints by default, and without them a job does not survive a failure.
    if offer.category == Category::Processor {
        part.params.insert("checkpoint_interval".to_owned(), "5s".into());
        // One result for each record lets the user trace a request all the way.
        part.params.insert("aggregation".to_owned(), "running".into());
    }
    part
}

/// Connects two parts. A service gets the steps in its first endpoint.
pub fn connect(design: &mut Design, from: &str, to: &str) -> Result<(), String> {
    connect_endpoint(design, from, 0, to)
}

/// Connects two parts. An endpoint's first connection to a cache or a store serves both reads and writes, unless its
/// HTTP method rules one of them out.
fn connect_endpoint(design: &mut Design, from: &str, endpoint: usize, to: &str) -> Result<(), String> {
    if is_cluster(design, from) {
        return deploy(design, from, to);
    }
    let to = &*entry_point(design, to);
    let source = design.part(from).cloned().unwrap_or_default();
    let target = design.part(to).map(kinds::category_of);
    if let Some(region) = &source.calls
        && target == Some(Category::GlobalBalancer)
        && design.part(to).is_some_and(|balancer| balancer.regions.is_empty())
    {
        // The requests keep flowing, if the part that had them can be a region.
        drop(design.connect(designs(), to, region));
    }
    let list = StepPath::root(source.endpoints.len().checked_sub(1).map(|last| endpoint.min(last)));
    design.connect_at(designs(), from, &list, to).map_err(|reason| problem_sentence(&reason))?;
    let mut steps = source.steps_in(&list).cloned().unwrap_or_default();
    // A consumer handles only the messages that writes have published.
    if kinds::category_of(&source) != Category::Service
        || source.consume_step().is_some()
        || steps.iter().any(|step| step.to == to)
    {
        return Ok(());
    }
    // The limit applies to all of the service's steps together.
    let max_list_len = limits::SERVICE_STEPS + steps.len() - source.step_tree().len();
    match (method_writes(&source, &list), target) {
        (None, Some(target)) => add_for_reads_and_writes(&mut steps, target, to),
        (Some(true), Some(Category::Store)) => steps.push(Step::new(StepKind::Write, to)),
        (Some(true), Some(Category::Cache)) => steps.push(Step::new(StepKind::Invalidate, to)),
        _ => return Ok(()),
    }
    if steps.len() <= max_list_len
        && let Some(list) = design.part_mut(from).and_then(|part| part.steps_in_mut(&list))
    {
        *list = steps;
    }
    Ok(())
}

/// Returns whether the endpoint at `path` writes, or `None` if it has no HTTP method.
pub(super) fn method_writes(service: &Part, path: &StepPath) -> Option<bool> {
    is_write_endpoint(&service.endpoints.get(path.endpoint?)?.name)
}

fn add_for_reads_and_writes(steps: &mut Vec<Step>, target: Category, to: &str) {
    let step = |kind: StepKind, to: &str, when: &str| {
        let mut step = Step::new(kind, to);
        step.params.insert(WHEN.to_owned(), when.into());
        step
    };
    let find = |steps: &[Step], kind: StepKind| steps.iter().position(|step| step.kind == kind);
    match target {
        Category::Cache => {
            let first_read = find(steps, StepKind::Read);
            if let Some(index) = first_read {
                steps[index].params.insert(WHEN.to_owned(), "miss".into());
            }
            steps.insert(first_read.unwrap_or(steps.len()), step(StepKind::LookAside, to, "read"));
            if let Some(write) = steps.iter().rposition(|step| step.kind == StepKind::Write) {
                steps.insert(write + 1, step(StepKind::Invalidate, to, "write"));
            }
        }
        Category::Store => {
            let cache = find(steps, StepKind::LookAside).map(|index| steps[index].to.clone());
            steps.push(step(StepKind::Read, to, if cache.is_some() { "miss" } else { "read" }));
            steps.push(step(StepKind::Write, to, "write"));
            if let Some(cache) = cache
                && find(steps, StepKind::Invalidate).is_none()
            {
                steps.push(step(StepKind::Invalidate, &cache, "write"));
            }
        }
        Category::Queue => steps.push(step(StepKind::Publish, to, "write")),
        Category::Api => steps.push(step(StepKind::Call, to, "write")),
        _ => steps.push(Step::new(StepKind::Call, to)),
    }
}

/// The attempts before a message is dead-lettered, as in Spring Kafka's `DefaultErrorHandler`.
const DEFAULT_MAX_ATTEMPTS: u64 = 10;

/// Gives each outbox step a queue and each consumer with a dead-letter queue a limit on its attempts. Removes the
/// settings that no longer fit a step's kind or target.
fn tidy_steps(design: &mut Design) {
    let first_queue = design.parts.iter().find(|part| kinds::category_of(part) == Category::Queue);
    let first_queue = first_queue.map(|part| part.name.clone());
    for part in &mut design.parts {
        part.edit_step_lists(&mut |steps| {
            for step in steps {
                step.queue = match step.kind {
                    StepKind::Outbox => step.queue.take().or(first_queue.clone()),
                    StepKind::Consume => step.queue.take().filter(|queue| *queue != step.to),
                    _ => None,
                };
                if step.kind == StepKind::Consume && step.queue.is_some() {
                    step.params.entry("max_attempts".to_owned()).or_insert(DEFAULT_MAX_ATTEMPTS.into());
                }
                step.fallback.take_if(|fallback| *fallback == step.to);
                step.params.retain(|id, _| step.kind.has_param(id));
                step.marks.retain(&|id| step.kind.has_param(id));
            }
        });
    }
}

/// Removes a part and every connection to it.
fn remove(design: &mut Design, name: &str) {
    design.parts.retain(|part| part.name != name);
    for part in &mut design.parts {
        for field in [&mut part.calls, &mut part.reads_from, &mut part.writes_to] {
            field.take_if(|other| other == name);
        }
        part.regions.retain(|region| region != name);
        part.edit_step_lists(&mut |steps| {
            steps.retain(|step| step.to != name);
            for step in steps {
                step.fallback.take_if(|fallback| fallback == name);
                let lost_queue = step.queue.take_if(|queue| queue == name).is_some();
                if lost_queue && step.kind == StepKind::Outbox {
                    step.kind = StepKind::Write;
                }
            }
        });
        release_conditions(part);
    }
}

/// Makes the steps that depended on a cache lookup run for every read, if that lookup is gone. In an endpoint with an
/// HTTP method, they run for every request.
pub(super) fn release_conditions(service: &mut Part) {
    let before = service.clone();
    let tree = before.step_tree();
    for (path, step) in &tree {
        let lookup = match step.params.get(WHEN).and_then(Value::as_str) {
            Some("miss") => StepKind::LookAside,
            Some("marked") => StepKind::CheckMarker,
            _ => continue,
        };
        if !tree.iter().any(|(at, other)| other.kind == lookup && before.is_result_visible(at, path))
            && let Some((list, index)) = path.parent()
            && let Some(steps) = service.steps_in_mut(&list)
        {
            match method_writes(&before, path) {
                Some(_) => steps[index].params.remove(WHEN),
                None => steps[index].params.insert(WHEN.to_owned(), "read".into()),
            };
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
    scenario.topology.links.retain(|link| !is_gone(&link.from) && !is_gone(&link.to));
    scenario.expect.retain(|guarantee| !is_gone(guarantee));
    scenario.moments.clear();
    scenario.branches.clear();
    (scenario.view.branch, scenario.compare) = (None, None);
}
