//! Estimates how many calls one request leads to. Repeated steps multiply along a chain of services.

use crate::design::{Design, Part, Step, StepKind};
use serde_json::Value;

pub(super) struct FanOut<'a> {
    design: &'a Design,
    known: Vec<Estimate<'a>>,
}

/// The number of calls that one request to an endpoint leads to.
struct Estimate<'a> {
    target: &'a str,
    endpoint: Option<&'a str>,
    calls: f64,
}

impl<'a> FanOut<'a> {
    /// The design must have no cycles.
    pub(super) fn new(design: &'a Design) -> Self {
        Self { design, known: Vec::new() }
    }

    /// Returns the mean number of calls for a request of these users, as if every `when` were true.
    pub(super) fn of_users(&mut self, users: &'a Part) -> f64 {
        let target = users.calls.as_deref().unwrap_or_default();
        let (mut calls, mut weights) = (0.0, 0.0);
        for endpoint in self.design.endpoints_behind(target) {
            let weight = users.weight_of(endpoint);
            calls += weight * self.behind(target, Some(endpoint));
            weights += weight;
        }
        if weights > 0.0 { calls / weights } else { self.behind(target, None) }
    }

    /// Returns the calls that one request or message to `target` leads to: those of the server that makes the most,
    /// plus those of every consumer if `target` is a queue.
    fn behind(&mut self, target: &'a str, endpoint: Option<&'a str>) -> f64 {
        if let Some(known) = self.known.iter().find(|it| it.target == target && it.endpoint == endpoint) {
            return known.calls;
        }
        let (design, mut calls) = (self.design, 0.0_f64);
        for server in design.servers_behind(target) {
            let named = server.endpoints.iter().find(|other| Some(other.name.as_str()) == endpoint);
            let steps = named.or(server.endpoints.first()).map_or(&server.steps, |endpoint| &endpoint.steps);
            calls = calls.max(self.of_steps(steps));
        }
        for consumer in design.parts.iter().filter(|part| part.input().is_some_and(|queue| queue == target)) {
            calls += self.behind(consumer.writes_to.as_ref().unwrap_or(&consumer.name), None);
        }
        self.known.push(Estimate { target, endpoint, calls });
        calls
    }

    fn of_steps(&mut self, steps: &'a [Step]) -> f64 {
        let mut calls = 0.0;
        for step in steps.iter().filter(|step| step.kind != StepKind::Consume) {
            let each = if step.kind.is_group() {
                self.of_steps(&step.steps)
            } else {
                1.0 + self.behind(step.queue.as_ref().unwrap_or(&step.to), step.endpoint.as_deref())
            };
            let factor = |id: &str| step.params.get(id).and_then(Value::as_f64).unwrap_or(1.0);
            let (fewest, most) = step.repeats();
            calls += each * factor("probability") / factor("shards") * (fewest + most) as f64 / 2.0;
        }
        calls
    }
}
