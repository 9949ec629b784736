//! The parts of a design, and the steps of a service.

use super::StepKind;
use crate::Duration;
use crate::document::Params;
use crate::record::{Field, FieldVisitor, ReadError, Record};
use serde_json::Value;

/// One system in a design.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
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
    /// The time that a process needs to start after a crash.
    pub restart_time: Duration,
    /// The name prefix of the part's machines: with `web`, its nodes run on `web1`, `web2`, and so on. Parts
    /// with the same prefix share machines.
    pub machines: Option<String>,
    /// The part to which users, a CDN or a load balancer send their requests.
    pub calls: Option<String>,
    /// A service's steps for each request, in order.
    pub steps: Vec<Step>,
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
        visitor.optional("steps", &mut self.steps);
        visitor.optional("reads_from", &mut self.reads_from);
        visitor.optional("writes_to", &mut self.writes_to);
    }
}

/// One thing that a service does for a request.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Step {
    /// The step's operation; `do` in JSON.
    pub kind: StepKind,
    /// The name of the part that the step uses.
    pub to: String,
    /// A part of the same category as `to`, to which retries go.
    pub fallback: Option<String>,
    /// The queue to which an [outbox](StepKind::Outbox) step's messages are relayed.
    pub queue: Option<String>,
    /// The step's parameters, such as `timeout`. In JSON they are fields of the step itself.
    pub params: Params,
}

impl Step {
    /// Creates a step with default settings.
    pub fn new(kind: StepKind, to: impl Into<String>) -> Self {
        Self { kind, to: to.into(), ..Self::default() }
    }
}

impl Record for Step {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("do", &mut self.kind);
        visitor.required("to", &mut self.to);
        visitor.optional("fallback", &mut self.fallback);
        visitor.optional("queue", &mut self.queue);
        visitor.flatten(&mut self.params);
    }
}

impl Field for StepKind {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = value.as_str().and_then(Self::from_id).ok_or(ReadError::TYPE)?;
        Ok(())
    }
    fn write(&mut self) -> Value {
        self.id().into()
    }
}
