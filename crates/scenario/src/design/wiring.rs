//! The rules for connecting parts, which validation and the editor share.

use super::step_options::{MISS, WHEN, check_options, check_position};
use super::{Category, Design, DesignCatalog, Part, PartDecl, SYSTEMS, Step, StepKind, StepPath};
use crate::limits;
use crate::validate::{Problem, ProblemMessage, field_path, unknown_name};

impl Design {
    /// Connects two parts in the usual way, in the direction in which requests or messages flow.
    ///
    /// - Users, a CDN or a load balancer start to call `to`, instead of any part that they called before.
    /// - A global balancer gets `to` as its last region.
    /// - A service gets the first [`StepKind`] that fits `to`, in its first endpoint. A cache lookup goes before the service's first
    ///   read, which then runs only on a miss. A second connection to a store writes, and a second one to a
    ///   cache invalidates.
    /// - A connection from a queue makes the service `to` consume from it.
    /// - A stream processor reads from the queue that is connected to it, and writes to the one that it is connected to.
    ///
    /// To ask whether a connection is possible, call this on a clone.
    ///
    /// # Errors
    /// Returns why the connection makes no sense, and leaves the design unchanged.
    pub fn connect(&mut self, catalog: &DesignCatalog, from: &str, to: &str) -> Result<(), ProblemMessage> {
        let endpoint = self.part(from).is_some_and(|part| !part.endpoints.is_empty()).then_some(0);
        self.connect_at(catalog, from, &StepPath::root(endpoint), to)
    }

    /// Like [`Self::connect`], but a service gets its new step in the endpoint or the group at `list`.
    ///
    /// # Errors
    /// Returns why the connection makes no sense, and leaves the design unchanged.
    #[inline(never)]
    pub fn connect_at(
        &mut self,
        catalog: &DesignCatalog,
        from: &str,
        list: &StepPath,
        to: &str,
    ) -> Result<(), ProblemMessage> {
        let wiring = Wiring { design: self, catalog };
        let (source, source_decl) = wiring.find("", from).map_err(|problem| problem.message)?;
        let (target, target_decl) = wiring.find("", to).map_err(|problem| problem.message)?;
        let names = [("from", source.label()), ("to", target.label())];
        let mut changed = source.clone();
        match source_decl.category {
            Category::Service | Category::Processor if target_decl.category == Category::Processor => {
                return Err(ProblemMessage::new("problem-wire-job", &names));
            }
            Category::Service => {
                let missing = || ProblemMessage::new("problem-design-no-step", &[("name", from)]);
                let steps = changed.steps_in_mut(list).ok_or_else(missing)?;
                let step = Step::new(usual_step_kind(steps, to, target_decl), to);
                let is_parallel = source.step(list).is_some_and(|group| group.kind == StepKind::Parallel);
                if is_parallel { steps.push(step) } else { add_step(steps, step) }
            }
            Category::GlobalBalancer => changed.regions.push(to.to_owned()),
            Category::Queue if !target.endpoints.is_empty() => {
                return Err(ProblemMessage::new(
                    "problem-wire-consumer-endpoints",
                    &[("from", target.label())],
                ));
            }
            Category::Queue if target_decl.category == Category::Service => {
                changed = target.clone();
                changed.steps.insert(0, Step::new(StepKind::Consume, from));
            }
            Category::Queue if target_decl.category == Category::Processor => {
                changed = Part { reads_from: Some(from.to_owned()), ..target.clone() };
            }
            Category::Processor => changed.writes_to = Some(to.to_owned()),
            Category::Queue => return Err(ProblemMessage::new("problem-wire-consumer", &names)),
            category if category.callees().is_empty() => {
                return Err(ProblemMessage::new("problem-wire-passive", &names));
            }
            _ => changed.calls = Some(to.to_owned()),
        }
        if changed.step_tree().len() > limits::SERVICE_STEPS {
            return Err(too_many_steps(changed.label()));
        }
        let mut design = self.clone();
        if let Some(part) = design.part_mut(&changed.name) {
            *part = changed;
        }
        design.forget_missing_endpoints();
        // Only a problem that this connection causes is a reason to refuse it.
        let old_problems = self.wiring_problems(catalog);
        let is_new = |problem: &Problem| old_problems.iter().all(|other| other.message != problem.message);
        match design.wiring_problems(catalog).into_iter().find(is_new) {
            Some(problem) => Err(problem.message),
            None => {
                *self = design;
                Ok(())
            }
        }
    }

    /// Returns everything that is wrong with the connections between the parts.
    pub(crate) fn wiring_problems(&self, catalog: &DesignCatalog) -> Vec<Problem> {
        let wiring = Wiring { design: self, catalog };
        let mut problems = Vec::new();
        for (index, part) in self.parts.iter().enumerate() {
            let Some(decl) = catalog.find(&part.system) else { continue };
            let path = format!("{SYSTEMS}[{index}]");
            if let Some(callee) = &part.calls {
                problems.extend(wiring.check_calls(&format!("{path}.calls"), part, decl, callee).err());
                for endpoint in part.mix.keys().take(limits::ENDPOINTS * limits::PARTS) {
                    let path = field_path(&format!("{path}.mix"), endpoint);
                    problems.extend(self.check_endpoint(&path, callee, endpoint).err());
                }
            }
            for index in 0..part.regions.len() {
                problems.extend(wiring.check_region(&format!("{path}.regions[{index}]"), part, index).err());
            }
            if let Some(name) = &part.reads_from {
                let path = format!("{path}.reads_from");
                let topic = wiring.check_topic(&path, part, name);
                problems.extend(topic.and_then(|topic| wiring.check_other_readers(&path, part, topic)).err());
            }
            if let Some(name) = &part.writes_to {
                problems.extend(wiring.check_topic(&format!("{path}.writes_to"), part, name).err());
            }
            if let Some(cluster) = self.cluster_of(catalog, &part.name)
                && decl.category == Category::Service
                && part.nodes.is_some()
            {
                let names = [("name", part.label()), ("cluster", cluster.label())];
                problems.push(conflict(
                    &format!("{path}.nodes"),
                    "problem-design-replicas",
                    &names,
                    "no \"nodes\" field",
                ));
            }
            for (position, step) in part.step_tree() {
                let path = position.in_document(&path);
                let result = if step.kind.is_group() {
                    Ok(())
                } else {
                    wiring.check_step(&path, part, &position, step)
                };
                problems.extend(result.and_then(|()| check_position(&path, part, &position, step)).err());
            }
        }
        problems.extend(super::cycles::cycle_problem(self));
        problems
    }
}

/// The message for a service with more than [`limits::SERVICE_STEPS`] steps.
pub(crate) fn too_many_steps(name: &str) -> ProblemMessage {
    ProblemMessage::new(
        "problem-design-steps",
        &[("name", name), ("max", &limits::SERVICE_STEPS.to_string())],
    )
}

/// Chooses the kind of a new step that uses the part `to`: the first that fits it and that `steps` does not use on it yet.
/// Kinds with a special purpose are passed over. If none is left, the first that fits is used again.
fn usual_step_kind(steps: &[Step], to: &str, target_decl: &PartDecl) -> StepKind {
    let mut fitting = StepKind::ALL.iter().copied().filter(|kind| target_decl.is_any(kind.targets()));
    let is_special =
        |kind| matches!(kind, StepKind::Consume | StepKind::Outbox | StepKind::Mark | StepKind::CheckMarker);
    let is_used = |kind| steps.iter().any(|step| step.kind == kind && step.to == to);
    let unused = fitting.clone().find(|&kind| !is_special(kind) && !is_used(kind));
    unused.or_else(|| fitting.next()).unwrap_or(StepKind::Call)
}

/// Adds a step where it usually belongs, and for the requests that it usually applies to.
fn add_step(steps: &mut Vec<Step>, mut step: Step) {
    let has_cache = steps.iter().any(|step| step.kind == StepKind::LookAside);
    let first_read = steps.iter().position(|step| step.kind == StepKind::Read);
    match (step.kind, first_read) {
        (StepKind::LookAside, Some(index)) => {
            steps[index].params.entry(WHEN.to_owned()).or_insert(MISS.into());
            steps.insert(index, step);
        }
        (StepKind::Read, None) if has_cache => {
            step.params.insert(WHEN.to_owned(), MISS.into());
            steps.push(step);
        }
        _ => steps.push(step),
    }
}

struct Wiring<'a> {
    design: &'a Design,
    catalog: &'a DesignCatalog,
}

impl<'a> Wiring<'a> {
    fn find(&self, path: &str, name: &str) -> Result<(&'a Part, &'a PartDecl), Problem> {
        let found = self.design.part(name).and_then(|part| Some((part, self.catalog.find(&part.system)?)));
        found.ok_or_else(|| {
            let known: Vec<&str> = self.design.parts.iter().map(|part| part.name.as_str()).collect();
            unknown_name("unknown_name", path, "problem-a-part", name, &known)
        })
    }

    /// Checks that `name` is a part in one of the `categories`. If it is not, the message is `message_id`.
    fn check_target(
        &self,
        path: &str,
        from: &Part,
        name: &str,
        categories: &[Category],
        message_id: &'static str,
    ) -> Result<(&'a Part, &'a PartDecl), Problem> {
        let (target, decl) = self.find(path, name)?;
        let names = [("from", from.label()), ("to", target.label())];
        if !decl.is_any(categories) {
            let ids: Vec<&str> = categories.iter().map(|category| category.id()).collect();
            let accepted = format!("the name of a part: {}", ids.join(", "));
            return Err(conflict(path, message_id, &names, &accepted));
        }
        if target.consume_step().is_some() {
            return Err(conflict(
                path,
                "problem-wire-calls-consumer",
                &names,
                "a part that does not consume",
            ));
        }
        if let Some(cluster) = self.design.cluster_of(self.catalog, name)
            && decl.category == Category::Service
            && cluster.name != from.name
        {
            let names = [names[0], names[1], ("cluster", cluster.label())];
            return Err(conflict(
                path,
                "problem-wire-deployed",
                &names,
                "a part that is not deployed on a cluster",
            ));
        }
        Ok((target, decl))
    }

    fn check_calls(&self, path: &str, part: &Part, decl: &PartDecl, callee: &str) -> Result<(), Problem> {
        let message_id = match decl.category {
            Category::Balancer => "problem-wire-backends",
            Category::Cluster => "problem-wire-pods",
            _ => "problem-wire-call",
        };
        self.check_target(path, part, callee, decl.category.callees(), message_id).map(drop)
    }

    fn check_region(&self, path: &str, balancer: &Part, index: usize) -> Result<(), Problem> {
        let (name, entry_points) =
            (&balancer.regions[index], [Category::Service, Category::Balancer, Category::Cluster]);
        let (region, _) = self.check_target(path, balancer, name, &entry_points, "problem-wire-region")?;
        if balancer.regions[..index].contains(name) {
            let names = [("from", balancer.label()), ("to", region.label())];
            return Err(conflict(path, "problem-wire-region-twice", &names, "a different part"));
        }
        Ok(())
    }

    /// Checks that a stream processor can use the part `name`.
    fn check_topic(&self, path: &str, job: &Part, name: &str) -> Result<&'a Part, Problem> {
        let (topic, decl) = self.find(path, name)?;
        let names = [("from", job.label()), ("to", topic.label())];
        if decl.is_topic() {
            Ok(topic)
        } else {
            Err(conflict(path, "problem-wire-topic", &names, "the name of a Kafka part"))
        }
    }

    fn check_step(&self, path: &str, part: &Part, position: &StepPath, step: &Step) -> Result<(), Problem> {
        let field = |name: &str| format!("{path}.{name}");
        let categories = step.kind.targets();
        let message_id = match categories {
            [Category::Store] => "problem-wire-store",
            [Category::Cache] => "problem-wire-cache",
            [Category::Queue] => "problem-wire-queue",
            _ => "problem-wire-call",
        };
        let (target, decl) = self.check_target(&field("to"), part, &step.to, categories, message_id)?;
        let names = [("from", part.label()), ("to", target.label())];
        if step.kind == StepKind::Consume {
            self.check_consume(path, part, position, target)?;
        }
        if let Some(endpoint) = &step.endpoint {
            self.design.check_endpoint(&field("endpoint"), &step.to, endpoint)?;
        }
        if let Some(name) = &step.fallback {
            let path = field("fallback");
            if step.kind == StepKind::Consume {
                return Err(conflict(
                    &path,
                    "problem-alone",
                    &[("name", "consume")],
                    "no \"fallback\" field",
                ));
            }
            if *name == step.to {
                return Err(conflict(&path, "problem-wire-same-fallback", &names, "a different part"));
            }
            let same_category = match decl.category {
                _ if categories.len() == 1 => categories,
                Category::Service | Category::Cluster => &[Category::Service, Category::Cluster],
                _ => &[decl.category],
            };
            self.check_target(&path, part, name, same_category, "problem-wire-fallback")?;
        }
        match (&step.queue, step.kind) {
            (Some(name), StepKind::Outbox) => {
                self.check_target(&field("queue"), part, name, &[Category::Queue], "problem-wire-queue")?;
            }
            (Some(name), StepKind::Consume) => self.check_dead_letter_queue(path, part, step, name)?,
            (None, StepKind::Outbox) => {
                let message = ProblemMessage::new("problem-needs", &[("name", step.kind.id())]);
                return Err(Problem::new("missing", field("queue"), message, "the name of a queue"));
            }
            (Some(_), kind) => {
                let name = [("name", kind.id())];
                return Err(conflict(&field("queue"), "problem-alone", &name, "no \"queue\" field"));
            }
            (None, _) => {}
        }
        check_options(path, step, target, decl)
    }

    fn check_consume(
        &self,
        path: &str,
        part: &Part,
        position: &StepPath,
        queue: &Part,
    ) -> Result<(), Problem> {
        if *position != StepPath::root(None).child(0) {
            let id = if position.endpoint.is_some() {
                "problem-wire-consumer-endpoints"
            } else {
                "problem-wire-consume-first"
            };
            let names = [("from", part.label())];
            return Err(conflict(&format!("{path}.do"), id, &names, ""));
        }
        let path = format!("{path}.to");
        self.check_other_readers(&path, part, queue)?;
        self.check_scaling(&path, part, queue)
    }

    /// Checks that a queue can share its messages among a changing number of instances, if its consumer autoscales.
    fn check_scaling(&self, path: &str, part: &Part, queue: &Part) -> Result<(), Problem> {
        if self.design.max_instances(self.catalog, part).is_none() {
            return Ok(());
        }
        let (decl, names) =
            (self.find(path, &queue.name)?.1, [("from", part.label()), ("to", queue.label())]);
        if !decl.has_consumer_groups {
            return Err(conflict(path, "problem-wire-lag-topic", &names, "the name of a Kafka part"));
        }
        if decl.effective_params(queue).get("sharing").is_none_or(|sharing| sharing == "assigned") {
            return Err(conflict(path, "problem-wire-lag-group", &names, ""));
        }
        Ok(())
    }

    fn check_dead_letter_queue(
        &self,
        path: &str,
        part: &Part,
        step: &Step,
        name: &str,
    ) -> Result<(), Problem> {
        let field = format!("{path}.queue");
        let (queue, _) = self.check_target(&field, part, name, &[Category::Queue], "problem-wire-queue")?;
        let names = [("from", part.label()), ("to", queue.label())];
        if name == step.to {
            return Err(conflict(&field, "problem-wire-same-dead-letters", &names, "another queue"));
        }
        if step.params.get("max_attempts").is_none_or(|count| count.as_f64() == Some(0.0)) {
            let field = format!("{path}.max_attempts");
            return Err(conflict(
                &field,
                "problem-wire-dead-letter-attempts",
                &names,
                "a whole number above 0",
            ));
        }
        Ok(())
    }

    /// Checks that `part` can read a queue beside its other readers. A topic takes any number of services, and one job.
    fn check_other_readers(&self, path: &str, part: &Part, queue: &Part) -> Result<(), Problem> {
        let has_groups = self.find(path, &queue.name)?.1.has_consumer_groups;
        let is_rival = |other: &&Part| {
            other.input() == Some(&queue.name)
                && (!has_groups || (part.reads_from.is_some() && other.reads_from.is_some()))
        };
        match self.design.parts.iter().find(is_rival) {
            Some(first) if first.name != part.name => {
                let names = [("from", part.label()), ("to", queue.label()), ("first", first.label())];
                let id = if has_groups { "problem-wire-two-jobs" } else { "problem-wire-two-consumers" };
                Err(conflict(path, id, &names, "another queue"))
            }
            _ => Ok(()),
        }
    }
}

pub(super) fn conflict(
    path: &str,
    id: &'static str,
    args: &[(&'static str, &str)],
    accepted: &str,
) -> Problem {
    Problem::new("conflict", path, ProblemMessage::new(id, args), accepted)
}
