//! Questions about a part's place in its design: what sends work to it, and what is behind it.

use netsplit_scenario::Duration;
use netsplit_scenario::design::{Category, Design, Part, Step, StepKind, is_write_endpoint};
use serde_json::Value;

use crate::catalog::design::designs;

/// A part within its design.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    pub design: &'a Design,
    pub part: &'a Part,
    /// The length of the run.
    pub duration: Duration,
}

/// Iterates over the names of the parts that a step sends calls to.
fn targets(step: &Step) -> impl Iterator<Item = &String> {
    let to = (step.kind != StepKind::Consume).then_some(&step.to);
    to.into_iter().chain(&step.fallback).chain(&step.queue)
}

impl<'a> Place<'a> {
    pub(super) fn at(self, part: &'a Part) -> Self {
        Self { part, ..self }
    }

    pub(super) fn all(self) -> impl Iterator<Item = Self> {
        self.design.parts.iter().map(move |part| self.at(part))
    }

    pub(super) fn category(self) -> Option<Category> {
        designs().category(self.part)
    }

    /// Returns the value of one of the part's parameters, or null if it has no such parameter. It ignores presets.
    pub(super) fn value(self, id: &str) -> &'a Value {
        let default = || {
            let params = &designs().find(&self.part.system)?.algorithm.params;
            params.iter().find(|param| param.id == id).map(|param| &param.default)
        };
        self.part.params.get(id).or_else(default).unwrap_or(&Value::Null)
    }

    pub(super) fn number(self, id: &str) -> f64 {
        self.value(id).as_f64().unwrap_or(0.0)
    }

    pub(super) fn nodes(self) -> u32 {
        let default = || designs().find(&self.part.system).map(|decl| decl.algorithm.nodes.default);
        self.part.nodes.or_else(default).unwrap_or(0)
    }

    /// Returns the most instances that can be behind a load balancer.
    pub(super) fn backends(self) -> u32 {
        self.receivers().first().map_or(0, |service| {
            self.design.max_instances(designs(), service.part).unwrap_or(service.nodes())
        })
    }

    fn sends_to(self, other: &Part) -> bool {
        self.receivers().iter().any(|receiver| receiver.part.name == other.name)
    }

    /// Returns the parts that get requests or messages directly from this one.
    pub(super) fn receivers(self) -> Vec<Self> {
        let by_steps = self.part.leaf_steps().into_iter().flat_map(targets);
        let names: Vec<&String> = self.part.callees().chain(&self.part.writes_to).chain(by_steps).collect();
        self.all()
            .filter(|other| names.contains(&&other.part.name) || other.part.input() == Some(&self.part.name))
            .collect()
    }

    pub(super) fn has_senders(self) -> bool {
        self.all().any(|other| other.sends_to(self.part))
    }

    /// Returns this part and every part that its requests or messages can reach.
    pub(super) fn downstream(self) -> Vec<Self> {
        let mut found = vec![self];
        let mut next = 0;
        while let Some(&sender) = found.get(next) {
            for receiver in sender.receivers() {
                if found.iter().all(|known| known.part.name != receiver.part.name) {
                    found.push(receiver);
                }
            }
            next += 1;
        }
        found
    }

    /// Returns every part that a step's calls can reach.
    pub(super) fn behind(self, step: &Step) -> Vec<Self> {
        targets(step)
            .filter_map(|name| self.design.part(name))
            .flat_map(|part| self.at(part).downstream())
            .collect()
    }

    pub(super) fn reaches(self, part: &Part) -> bool {
        self.downstream().iter().any(|other| other.part.name == part.name)
    }

    /// Returns whether work starts here: the part is users, or a queue that starts with messages.
    pub(super) fn is_source(self) -> bool {
        self.category() == Some(Category::Users) || self.number("waiting") > 0.0
    }

    /// Iterates over the sources whose work can reach the part, and returns the share of writes of each. The messages
    /// that a queue starts with count as writes. An endpoint on the way counts as a source if its name has a method.
    fn write_shares(self) -> impl Iterator<Item = f64> {
        let sources = self.all().filter(move |other| other.is_source() && other.reaches(self.part));
        let services =
            self.all().filter(move |other| !other.part.endpoints.is_empty() && other.reaches(self.part));
        let methods = services
            .flat_map(|it| &it.part.endpoints)
            .filter_map(|endpoint| is_write_endpoint(&endpoint.name));
        let share_of = |source: Self| match source.category() {
            Some(Category::Users) => source.number("write_share"),
            _ => 1.0,
        };
        sources.map(share_of).chain(methods.map(f64::from))
    }

    /// Returns whether every request that reaches the part is a read.
    pub(super) fn gets_only_reads(self) -> bool {
        self.write_shares().all(|share| share <= 0.0)
    }

    /// Returns whether every request that reaches the part is a write.
    pub(super) fn gets_only_writes(self) -> bool {
        self.write_shares().all(|share| share >= 1.0)
    }

    /// Returns whether any work can reach the part.
    pub(super) fn is_active(self) -> bool {
        self.all().any(|other| other.is_source() && other.reaches(self.part))
    }

    /// Returns false if one of the part's steps is only for a kind of request that never reaches it.
    fn can_run(self, step: &Step) -> bool {
        match step.params.get("when").and_then(Value::as_str) {
            Some("write") => !self.gets_only_reads(),
            Some("read") => !self.gets_only_writes(),
            _ => true,
        }
    }

    /// Returns whether a step of one of these kinds uses the part. A step that never runs does not count.
    pub(super) fn is_used_by(self, kinds: &[StepKind]) -> bool {
        let mut steps = self
            .all()
            .flat_map(|place| place.part.leaf_steps().into_iter().filter(move |step| place.can_run(step)));
        steps.any(|step| {
            if step.kind == StepKind::Consume && step.queue.as_ref() == Some(&self.part.name) {
                // The part is the step's dead-letter queue.
                return kinds.contains(&StepKind::Publish);
            }
            kinds.contains(&step.kind) && targets(step).chain([&step.to]).any(|to| *to == self.part.name)
        })
    }
}
