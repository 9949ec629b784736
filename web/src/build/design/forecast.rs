//! Estimates the traffic at which the busiest part would saturate.
//!
//! By the utilization law, a resource's load is proportional to its throughput. The estimate is left out where the
//! throughput or the capacity would not follow the traffic, and during the warm-up, when caches have not yet settled.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::design::{PartStats, Resource, Run};
use netsplit_lab::scenario::Params;
use netsplit_lab::scenario::design::{Category, Part};

use super::edit::WHEN;
use super::graph::reachable;
use super::kinds::category_of;
use super::status::Status;
use crate::ui::util::format;

/// The time (ns) over which measurements fade. A single second is too noisy.
const FADE_TIME: f64 = 10e9;
/// There is no estimate while a larger share of any part's calls fails.
const MAX_ERROR_SHARE: f64 = 0.05;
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
    resource: Resource,
    node: u32,
    /// The database of a pool.
    store: Option<usize>,
    load: f64,
    /// The calls to the whole part.
    calls: f64,
}

/// Updates the sentence below the headline.
pub(super) fn refresh(status: &mut Status, run: &Run<'_>) {
    // An early return drops the sums, so that they start over after a problem or the warm-up.
    let mut forecast = std::mem::take(&mut status.forecast);
    status.subheading = None;
    let has_errors = status.parts.iter().any(|stats| stats.errors > Some(MAX_ERROR_SHARE));
    let Some(part) = status.busiest.filter(|_| !has_errors) else { return };
    let warm_up = run.design().warm_up;
    if run.now() < warm_up {
        status.subheading = Some(translate("build-saturates-later", &[("time", format::duration(warm_up))]));
        return;
    }
    forecast.sample(status, run, warm_up);
    status.subheading = forecast.sentence(status, part);
    status.forecast = forecast;
}

impl Forecast {
    fn sample(&mut self, status: &Status, run: &Run<'_>, warm_up: u64) {
        if run.now() < self.sampled_at {
            *self = Self::default();
        }
        let elapsed = run.now() - self.sampled_at.max(warm_up);
        if elapsed < PartStats::WINDOW {
            return;
        }
        let weight = (1.0 - elapsed as f64 / FADE_TIME).max(0.0);
        let earlier = std::mem::take(&mut self.loads);
        (self.sampled_at, self.requests) = (run.now(), self.requests * weight);
        for (part, stats) in status.parts.iter().enumerate() {
            if category_of(&status.design.parts[part]) == Category::Users {
                self.requests += stats.rate;
            }
            for usage in run.resource_loads(part) {
                let (resource, node, store) = (usage.resource, usage.node, usage.store);
                let (load, calls) = earlier
                    .iter()
                    .find(|it| (it.resource, it.node, it.store) == (resource, node, store))
                    .map_or((0.0, 0.0), |it| (it.load, it.calls));
                self.loads.push(LoadSum {
                    part,
                    resource,
                    node,
                    store,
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
        let busiest = &design.parts[part];
        let is_limited = upstream.iter().any(|index| uses_any_setting(&design.parts[*index], &LIMITS));
        let mut hosts = design
            .parts
            .iter()
            .filter(|it| it.name == busiest.name || it.calls.as_ref() == Some(&busiest.name));
        // A busy disk syncs more writes at a time.
        let can_grow = sum.resource == Resource::Disk || hosts.any(|it| uses_any_setting(it, &AUTOSCALERS));
        if is_limited || can_grow || sum.calls < MIN_CALLS || sum.load * self.requests <= 0.0 {
            return None;
        }
        // Misses further down count too, because the part's workers wait for them.
        let downstream = reachable(part, edges, |edge| (edge.from, edge.to));
        let depends_on_hits = edges
            .iter()
            .filter(|edge| downstream.contains(&edge.from) || upstream.contains(&edge.to))
            .any(|edge| {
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
fn uses_any_setting(part: &Part, ids: &[&str]) -> bool {
    let is_on = |params: &Params| {
        ids.iter().filter_map(|id| params.get(*id)).any(|value| value == true || value.as_f64() > Some(0.0))
    };
    is_on(&part.params) || part.endpoints.iter().any(|endpoint| is_on(&endpoint.params))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::build::design::tests::{open, run_for};
    use crate::build::design::verdict::{end_to_end_guarantees, status_without_findings};

    /// Plays a design in which half of the requests hold one of 2 × 4 workers for 50 ms, so that 320 a second fill them.
    fn play(rate: f64, rate_limit: u32, max_instances: u32) -> Status {
        let document = json!({"network": {"latency": "500us"}, "systems": [
            {"name": "users", "system": "users", "params": {"rate": rate}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 500, "rate_limit": rate_limit},
             "steps": [{"do": "call", "to": "search", "probability": 0.5}]},
            {"name": "search", "system": "service", "params": {"workers": 4, "work": "50ms", "max_instances": max_instances}}]});
        play_for(&document, 6)
    }

    fn play_for(document: &Value, seconds: u64) -> Status {
        let (mut experiment, mut status) = (run_for(&open(&document.to_string()), 0), Status::default());
        for second in 1..=seconds {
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
    fn estimates_and_objectives_wait_for_the_warm_up() {
        let document = json!({"workload": {"warm_up": "3s"}, "objectives": ["errors < 1%"], "network": {"latency": "500us"}, "systems": [
            {"name": "users", "system": "users", "params": {"rate": 60}, "calls": "shop"},
            {"name": "shop", "system": "service", "params": {"workers": 4, "work": "30ms"}, "steps": [{"do": "call", "to": "stock"}]},
            {"name": "stock", "system": "service", "params": {"workers": 500},
             "steps": [{"do": "look_aside", "to": "cache"}, {"do": "read", "to": "db", "when": "miss"}]},
            {"name": "cache", "system": "cache"},
            {"name": "db", "system": "postgresql", "nodes": 1}]});
        let sentence = |seconds| play_for(&document, seconds).subheading.unwrap_or_default();
        assert!(sentence(2).contains("warming up until 3"), "{}", sentence(2));
        assert_eq!(sentence(3), "");
        assert!(sentence(5).starts_with("With the same cache hit rate"), "{}", sentence(5));

        let mut experiment = run_for(&open(&document.to_string()), 0);
        for (second, status, finding) in
            [(2, "Warming up until 3", "warming up until 3"), (4, "more requests", "Too few")]
        {
            experiment.advance(second * PartStats::WINDOW, u64::MAX);
            assert!(status_without_findings(&experiment).text.contains(status));
            assert!(end_to_end_guarantees(&experiment)[0].finding.contains(finding));
        }
    }

    #[test]
    fn a_rate_limit_or_an_autoscaler_rules_out_an_estimate() {
        for status in [play(60.0, 100, 0), play(60.0, 0, 5)] {
            assert_eq!((status.busiest, status.subheading), (Some(2), None));
        }
    }
}
