//! Estimates the traffic at which the busiest part would saturate.
//!
//! By the utilization law, a resource's load is proportional to its throughput. The estimate is left out where the
//! throughput or the capacity would not follow the traffic.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::design::{PartStats, Resource, Run};
use netsplit_lab::scenario::Params;
use netsplit_lab::scenario::design::{Category, Part};

use super::edit::WHEN;
use super::graph::reachable;
use super::kinds::category_of;
use super::status::Status;
use crate::util::format;

/// The time (ns) over which measurements fade. A single second is too noisy.
const MEMORY: f64 = 10e9;
/// The number of measured calls that an estimate needs.
const MIN_CALLS: f64 = 50.0;
/// The settings that cap the calls to a part and to those behind it, or that add capacity as the load grows.
const LIMITS: [&str; 2] = ["rate_limit", "maxconn"];
const AUTOSCALERS: [&str; 2] = ["max_instances", "autoscaler"];

/// Weighted sums over the recent seconds in which nothing was wrong.
#[derive(Default)]
pub struct Forecast {
    sampled_at: u64,
    requests: f64,
    loads: Vec<LoadSum>,
}

/// The sums for one resource of one node.
struct LoadSum {
    part: usize,
    /// The resource, its node, and the database of a pool.
    key: (Resource, u32, Option<usize>),
    load: f64,
    /// The calls to the whole part.
    calls: f64,
}

/// Updates the sentence below the headline.
pub(super) fn refresh(status: &mut Status, run: &Run<'_>) {
    let mut forecast = std::mem::take(&mut status.forecast);
    let has_errors = status.parts.iter().any(|stats| stats.errors.is_some_and(|share| share > 0.05));
    status.subheading = status.busiest.filter(|_| !has_errors).and_then(|part| {
        forecast.sample(status, run);
        status.forecast = forecast;
        status.forecast.sentence(status, part)
    });
}

impl Forecast {
    fn sample(&mut self, status: &Status, run: &Run<'_>) {
        if run.now() < self.sampled_at {
            *self = Self::default();
        }
        let elapsed = run.now() - self.sampled_at;
        if elapsed < PartStats::WINDOW {
            return;
        }
        let weight = (1.0 - elapsed as f64 / MEMORY).max(0.0);
        let earlier = std::mem::take(&mut self.loads);
        (self.sampled_at, self.requests) = (run.now(), self.requests * weight);
        for (part, stats) in status.parts.iter().enumerate() {
            if category_of(&status.design.parts[part]) == Category::Users {
                self.requests += stats.rate;
            }
            for usage in run.resource_loads(part) {
                let key = (usage.resource, usage.node, usage.store);
                let (load, calls) =
                    earlier.iter().find(|it| it.key == key).map_or((0.0, 0.0), |it| (it.load, it.calls));
                self.loads.push(LoadSum {
                    part,
                    key,
                    load: load * weight + usage.load,
                    calls: calls * weight + stats.rate,
                });
            }
        }
    }

    fn sentence(&self, status: &Status, part: usize) -> Option<String> {
        let Status { design, edges, .. } = status;
        let sum = self.loads.iter().filter(|it| it.part == part).max_by(|a, b| a.load.total_cmp(&b.load))?;
        let upstream = reachable(part, edges, |edge| (edge.to, edge.from));
        let own = &design.parts[part];
        let is_limited = upstream.iter().any(|index| turns_on(&design.parts[*index], &LIMITS));
        let mut hosts =
            design.parts.iter().filter(|it| it.name == own.name || it.calls.as_ref() == Some(&own.name));
        // A busy disk syncs more writes at a time.
        let can_grow = sum.key.0 == Resource::Disk || hosts.any(|it| turns_on(it, &AUTOSCALERS));
        if is_limited || can_grow || sum.calls < MIN_CALLS || sum.load * self.requests <= 0.0 {
            return None;
        }
        let depends_on_hits =
            edges.iter().filter(|edge| edge.from == part || upstream.contains(&edge.to)).any(|edge| {
                let caller = &design.parts[edge.from];
                let mut steps = edge.steps.iter().flat_map(|(_, path)| caller.step_and_groups(path));
                category_of(caller) == Category::Cdn
                    || steps.any(|step| step.params.get(WHEN).is_some_and(|when| when == "miss"))
            });
        let rate = format::count(format::two_digits((self.requests / sum.load).round() as u64));
        Some(translate(
            if depends_on_hits { "build-saturates-cached" } else { "build-saturates" },
            &[("rate", rate)],
        ))
    }
}

/// Returns whether a part or one of its endpoints uses any of these settings.
fn turns_on(part: &Part, ids: &[&str]) -> bool {
    let is_on = |params: &Params| {
        ids.iter().filter_map(|id| params.get(*id)).any(|value| value == true || value.as_f64() > Some(0.0))
    };
    is_on(&part.params) || part.endpoints.iter().any(|endpoint| is_on(&endpoint.params))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::build::tests::{open, run_for};

    /// Plays a design in which half of the requests hold one of 2 × 4 workers for 50 ms, so that 320 a second fill them.
    fn play(rate: f64, rate_limit: u32, max_instances: u32) -> Status {
        let document = json!({"network": {"latency": "500us"}, "systems": [
            {"name": "users", "system": "users", "params": {"rate": rate}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 500, "rate_limit": rate_limit},
             "steps": [{"do": "call", "to": "search", "probability": 0.5}]},
            {"name": "search", "system": "service", "params": {"workers": 4, "work": "50ms", "max_instances": max_instances}}]});
        let (mut experiment, mut status) = (run_for(&open(&document.to_string()), 0), Status::default());
        for second in 1..=6 {
            experiment.advance(second * PartStats::WINDOW, u64::MAX);
            status.refresh(&experiment, 0.0);
            refresh(&mut status, &experiment.design().expect("a design"));
        }
        status
    }

    #[test]
    fn the_busiest_part_saturates_near_the_estimate() {
        let sentence = play(120.0, 0, 0).subheading.expect("an estimate");
        let rate: f64 = sentence.split(' ').find_map(|word| word.parse().ok()).expect("a number");
        assert!((290.0..=350.0).contains(&rate), "{sentence}");
        let overloaded = play(rate * 1.2, 0, 0);
        assert_eq!((overloaded.bottleneck, overloaded.subheading), (Some(2), None));
    }

    #[test]
    fn a_rate_limit_or_an_autoscaler_rules_out_an_estimate() {
        for status in [play(60.0, 100, 0), play(60.0, 0, 5)] {
            assert_eq!((status.busiest, status.subheading), (Some(2), None));
        }
    }
}
