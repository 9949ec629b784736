//! Completes a model with answers and guesses, and writes it as a scenario.

mod document;
mod keys;
mod measured;
mod objectives;
mod question;
mod resources;

pub use measured::MeasuredEndpoint;
pub(crate) use measured::MeasuredPart;
pub use question::{Answers, Question, Setting, Source};

use crate::infer::{PartModel, rounded, unique_name};
use crate::{Caveat, Error, Model};
use netsplit_scenario::design::{Mark, Part};
use netsplit_scenario::{Distribution, Duration, Scenario};
use question::Form;

/// The requests per second if the traces are too few to show a rate.
const DEFAULT_RATE: f64 = 10.0;
/// The requests that a run should have for a steady p99.
const RUN_REQUESTS: f64 = 10_000.0;
/// The most calls in a run, which is within a design's limits on both requests and calls.
const MAX_RUN_CALLS: f64 = 500_000.0;
/// The first fifth of a run is its warm-up.
const WARM_UP_DIVISOR: u64 = 5;

/// A design that was inferred from traces.
#[derive(Clone, Debug, PartialEq)]
pub struct Import {
    /// The design, without a title. Validate it, because answers can add up to more nodes than a design allows.
    pub scenario: Scenario,
    /// The traced parts, in the order of the design.
    pub parts: Vec<MeasuredPart>,
    /// The endpoints of each service, with the busiest first.
    pub endpoints: Vec<MeasuredEndpoint>,
    /// The values to check. Their ids do not depend on the answers.
    pub questions: Vec<Question>,
}

impl Model {
    /// Builds the design, with a guess for each question that has no answer.
    ///
    /// # Errors
    /// Fails if an answer is invalid or belongs to no question.
    pub fn import(&self, answers: &Answers) -> Result<Import, Error> {
        let mut form = Form { answers, questions: Vec::new() };
        let mut taken = self.parts.iter().map(|model| model.part.name.clone()).collect();
        let requests = self.parts.iter().map(PartModel::user_requests).sum::<usize>() as f64;
        let sampling = form.ask(Question::new(None, Setting::Sampling), 1.0)?;
        let traced_scale = sampling / self.period.unwrap_or(requests / DEFAULT_RATE);
        let traced_rate = |model: &PartModel| rounded(model.user_requests() as f64 * traced_scale);

        let (mut parts, mut user_names, mut rate) = (Vec::new(), Vec::new(), 0.0);
        for model in self.parts.iter().filter(|model| model.user_requests() > 0) {
            let (name, _) = unique_name("users", &mut taken);
            let question = |setting| Question::new(Some(&name), setting);
            rate +=
                form.ask(question(Setting::Rate).observed_if(self.period.is_some()), traced_rate(model))?;
            form.ask(question(Setting::Timeout), resources::timeout(&model.usage.handled).max(5.0))?;
            form.ask(question(Setting::Retries), 0.0)?;
            parts.push(users_of(model, &name));
            user_names.push(name);
        }
        // Skipped traces count toward the rate, but their calls were not counted.
        let used_requests = self.user_latency.count as f64;
        let (scale, mut measured_parts) = (rate / used_requests, Vec::new());
        for model in &self.parts {
            let (part, instances) = resources::ask(&mut form, self, model, scale)?;
            if instances > 1.0
                && let Some(users) = parts.iter_mut().find(|users| users.calls.as_ref() == Some(&part.name))
            {
                let mut balancer = Part::new(unique_name("lb", &mut taken).0, "haproxy");
                balancer.calls = users.calls.replace(balancer.name.clone());
                balancer.marks.set("system", Some(Mark::Guessed));
                parts.push(balancer);
            }
            parts.push(part);
            let mut measured = model.measured(scale);
            if model.usage.instances > resources::instance_limit(self)
                || !Setting::Rate.range().contains(&traced_rate(model))
            {
                measured.caveats.insert(Caveat::Capped);
            }
            measured_parts.push(measured);
        }
        let warm_up = run_seconds(requests * traced_scale) / WARM_UP_DIVISOR as f64;
        keys::ask(&mut form, self, &user_names, traced_scale * (requests / used_requests), warm_up)?;

        let questions = form.questions;
        if let Some(id) = answers.keys().find(|id| questions.iter().all(|question| question.id != **id)) {
            return Err(Error::UnknownQuestion(id.clone()));
        }
        let mut scenario = document::scenario(parts, &questions, self);
        let call_rate: f64 = measured_parts.iter().map(|part| part.rate).sum();
        let seconds = run_seconds(rate).min(rounded(MAX_RUN_CALLS / call_rate.max(rate)));
        scenario.duration = Duration::from_millis((seconds * 1000.0).ceil() as u64);
        scenario.workload.warm_up = Duration(scenario.duration.nanos() / WARM_UP_DIVISOR);
        scenario.network.latency = Distribution::Constant(self.network_latency);
        scenario.set_objectives(&objectives::starting(self));
        let endpoints = self.parts.iter().flat_map(PartModel::measured_endpoints).collect();
        Ok(Import { scenario, parts: measured_parts, endpoints, questions })
    }
}

fn run_seconds(rate: f64) -> f64 {
    (RUN_REQUESTS / rate).clamp(30.0, 300.0).round()
}

fn users_of(model: &PartModel, name: &str) -> Part {
    let mut users = Part::new(name, "users");
    users.calls = Some(model.part.name.clone());
    let requested = model.endpoints.iter().filter(|endpoint| endpoint.user_requests > 0);
    users.mix = requested
        .filter_map(|endpoint| Some((endpoint.name.clone()?, endpoint.user_requests.into())))
        .collect();
    users
}
