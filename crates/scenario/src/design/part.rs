//! The parts of a design.

use super::{Endpoint, Marks, Step, StepKind};
use crate::Duration;
use crate::document::Params;
use crate::record::{FieldVisitor, Record};
use serde_json::Value;

/// One system in a design.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Part {
    /// The unique name: a lowercase letter, followed by lowercase letters, digits, underscores and hyphens.
    pub name: String,
    /// The display name. If it is empty, the part is shown by its name.
    pub title: String,
    /// The kind of part, algorithm or product, as the author wrote it: `service`, `kafka` or `postgresql`.
    pub system: String,
    /// A preset to use instead of the one that a product's name implies.
    pub preset: Option<String>,
    /// The number of nodes, or `None` for the system's default.
    pub nodes: Option<u32>,
    /// The parameters that differ from the preset or the system's defaults.
    pub params: Params,
    /// The settings that were guessed or measured.
    pub marks: Marks,
    /// The time that a process needs to start after a crash.
    pub restart_time: Duration,
    /// The name prefix of the part's machines: with `web`, its nodes run on `web1`, `web2`, and so on. Parts
    /// with the same prefix share machines.
    pub machines: Option<String>,
    /// The part to which users, a CDN or a load balancer send their requests.
    pub calls: Option<String>,
    /// The weight of each endpoint that users ask for. If it is empty, all endpoints are equally likely.
    pub mix: Params,
    /// The entry point of each region behind a global balancer, in order of preference.
    pub regions: Vec<String>,
    /// A service's steps for each request, in order. This is the short form for a single endpoint.
    pub steps: Vec<Step>,
    /// A service's endpoints, if it has no `steps`.
    pub endpoints: Vec<Endpoint>,
    /// The Kafka part that a stream processor reads.
    pub reads_from: Option<String>,
    /// The Kafka part to which a stream processor writes its results.
    pub writes_to: Option<String>,
}

impl Part {
    /// Creates an unconnected part with default settings.
    pub fn new(name: impl Into<String>, system: impl Into<String>) -> Self {
        Self { name: name.into(), system: system.into(), ..Self::default() }
    }

    /// Returns the title, or the name if there is none.
    pub fn label(&self) -> &str {
        if self.title.is_empty() { &self.name } else { &self.title }
    }

    /// Iterates over the parts that this one sends or passes on requests to, other than through steps.
    pub fn callees(&self) -> impl Iterator<Item = &String> {
        self.calls.iter().chain(&self.regions)
    }

    /// Returns the weight with which users ask for an endpoint.
    pub fn weight_of(&self, endpoint: &str) -> f64 {
        if self.mix.is_empty() { 1.0 } else { self.mix.get(endpoint).and_then(Value::as_f64).unwrap_or(0.0) }
    }

    /// Returns the step with which a service consumes from a queue, if it has one.
    pub fn consume_step(&self) -> Option<&Step> {
        self.steps.iter().find(|step| step.kind == StepKind::Consume)
    }

    /// Returns the name of the queue from which a service or a stream processor takes its work.
    pub fn input(&self) -> Option<&String> {
        self.consume_step().map(|step| &step.to).or(self.reads_from.as_ref())
    }
}

impl Record for Part {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("name", &mut self.name);
        visitor.optional("title", &mut self.title);
        visitor.required("system", &mut self.system);
        visitor.optional("preset", &mut self.preset);
        visitor.optional("nodes", &mut self.nodes);
        visitor.optional("params", &mut self.params);
        visitor.with_default("restart_time", &mut self.restart_time, &mut { Duration::ZERO });
        visitor.optional("machines", &mut self.machines);
        visitor.optional("calls", &mut self.calls);
        visitor.optional("mix", &mut self.mix);
        visitor.optional("regions", &mut self.regions);
        self.marks.visit(visitor);
        visitor.optional("steps", &mut self.steps);
        visitor.optional("endpoints", &mut self.endpoints);
        visitor.optional("reads_from", &mut self.reads_from);
        visitor.optional("writes_to", &mut self.writes_to);
    }
}
