//! Plans the playback of a story by simulating a hidden copy of the run ahead of the visible one.
//!
//! A *story* is a scenario with *moments*: captions that appear at a given time, or when a condition first
//! holds. [`Lookahead`] advances the copy incrementally and never affects the visible run. From the copy,
//! `moments` finds the time of each moment, `goal` finds when a lesson's goal is met, and `highlights` finds
//! the important events. `planner` then plays highlights slowly, repeated ones faster, and everything else as
//! fast as needed to keep the story short. [`PlaybackPlan`] joins these speeds smoothly.
//!
//! A test plays every story in the gallery: the first moment must come within 5 s, and the last within 90 s.

mod goal;
mod highlights;
mod moments;
mod planner;
mod playback;
mod stills;
mod thumbnail;

use netsplit_scenario::{BreakpointSpec, Problems, Scenario};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, small};

use crate::catalog::declarations::capabilities_of;
use crate::catalog::defaults::step_interval;
use crate::check::client_impact::{ClientImpact, client_impact, is_answered_at, outages};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::experiment::bookmark::default_opening_time;
use crate::run::marks::EventMark;
use goal::GoalWatch;
use highlights::{Highlight, HighlightCollector};
use moments::MomentSearch;
use planner::{FoundMoment, PlanInput};

pub use moments::MomentTime;
pub use planner::opening_time;
pub use playback::{PlaybackPlan, Segment};
pub use stills::{STAGE_SIZES, StageSize, Still, representative_still, stills};
pub use thumbnail::{thumbnail_still, thumbnail_symbol};

/// The lower limit on [`typical_message_delay`]. Playback speeds are proportional to that delay.
const MIN_MESSAGE_DELAY: Nanos = 10_000;
/// The number of servers whose links are sampled for [`typical_message_delay`].
const MAX_SAMPLED_SERVERS: usize = 8;
/// The delay by which a run is paced if its map shows rates instead of single messages.
const RATE_MAP_DELAY: Nanos = 100_000_000;

/// Returns the time that it takes to read a caption (s). The caption stays on screen afterward.
pub fn reading_seconds(caption: &str) -> f64 {
    const SECONDS_PER_CHAR: f64 = 0.04;
    (caption.chars().count() as f64 * SECONDS_PER_CHAR).clamp(2.0, 6.0)
}

/// A hidden run that goes ahead of the visible one to plan its playback.
///
/// Call [`Self::advance`] until it returns `true`. [`Self::plan`] gives a provisional plan before then.
pub struct Lookahead {
    /// `None` once the lookahead has finished or was stopped.
    experiment: Option<Experiment>,
    moment_search: MomentSearch,
    goal: Option<GoalWatch>,
    collector: HighlightCollector,
    /// Set when `experiment` is dropped.
    final_plan: PlaybackPlan,
    client_impact: Option<ClientImpact>,
    violation_times: Vec<u64>,
}

impl Lookahead {
    /// Starts a lookahead at the beginning of the scenario.
    ///
    /// # Errors
    /// Returns all validation problems if the scenario is invalid.
    pub fn new(scenario: &Scenario) -> Result<Self, Problems> {
        let mut experiment = Experiment::open(scenario)?;
        // The hidden run never rewinds. It records every request, because outages are found in the history.
        experiment.disable_snapshots();
        experiment.record_calls();
        Ok(Self {
            moment_search: MomentSearch::new(&experiment),
            experiment: Some(experiment),
            goal: None,
            collector: HighlightCollector::default(),
            final_plan: PlaybackPlan::default(),
            client_impact: None,
            violation_times: Vec::new(),
        })
    }

    /// Plans for a viewer who, from time `from`, waits for all of `conditions` to hold. Playback then
    /// reaches the goal quickly, or reaches the end of the run quickly if the goal is never met.
    ///
    /// Call this before the first [`Self::advance`].
    #[must_use]
    pub fn with_goal(mut self, from: Nanos, conditions: &[BreakpointSpec]) -> Self {
        self.goal = (!conditions.is_empty()).then(|| GoalWatch::new(from, conditions));
        self
    }

    /// Simulates about `event_budget` more events. Returns `true` once the plan is final.
    pub fn advance(&mut self, event_budget: u64) -> bool {
        let Some(experiment) = &mut self.experiment else { return true };
        let moments_resolved = self.moment_search.advance(experiment, event_budget);
        if moments_resolved && !experiment.finished() {
            let until =
                self.goal.as_mut().map_or(experiment.duration(), |goal| goal.arm_when_due(experiment));
            experiment.advance(until, event_budget);
        }
        self.collector.collect(experiment);
        let checker_caught_up = experiment.run_checker(event_budget.saturating_mul(4));
        let is_complete = checker_caught_up && moments_resolved && experiment.finished();
        if is_complete && let Some(experiment) = self.experiment.take() {
            self.final_plan = self.build_plan(&experiment, is_complete);
            let document = experiment.document();
            let checks = experiment.checks();
            let violations = checks.violations().into_iter().chain(checks.invariant_violation_marks());
            self.violation_times = violations.map(|EventMark { time, .. }| time).collect();
            let opening = self.opening_time().unwrap_or_else(|| default_opening_time(document));
            self.client_impact = Some(client_impact(&experiment, opening.max(document.workload.warm_up.0)));
        }
        is_complete
    }

    /// Stops early and frees the hidden run's memory. The provisional plan becomes final.
    pub fn stop(&mut self) {
        self.final_plan = self.plan();
        self.experiment = None;
    }

    /// How far the hidden run has got. Returns `None` once the plan is final.
    pub fn reached(&self) -> Option<Reached> {
        self.experiment
            .as_ref()
            .map(|experiment| Reached { time: experiment.now(), events: experiment.events() })
    }

    /// The time of each of the scenario's moments, as far as it is known.
    pub fn moments(&self) -> &[MomentTime] {
        &self.moment_search.times
    }

    /// The time at which playback should start, shortly before the first moment. Returns `None` until
    /// that moment is found.
    pub fn opening_time(&self) -> Option<Nanos> {
        self.moment_search.first_time().map(opening_time)
    }

    /// The playback plan, based on what has been simulated so far.
    pub fn plan(&self) -> PlaybackPlan {
        match &self.experiment {
            Some(experiment) => {
                let is_complete = false;
                self.build_plan(experiment, is_complete)
            }
            None => self.final_plan.clone(),
        }
    }

    /// The time that best shows the effect of a fault at `since`: the first violation, or else the last new kind of
    /// highlight before the next fault begins or ends.
    pub(super) fn telling_time(&self, since: Nanos) -> Option<u64> {
        let following = self.collector.highlights.iter().filter(|highlight| highlight.time >= since);
        let mut reasons: Vec<&str> = Vec::new();
        let mut latest = None;
        for highlight in following.take_while(|it| !it.is_scripted || it.time <= since + 1) {
            if !reasons.contains(&&*highlight.reason) {
                reasons.push(&highlight.reason);
                latest = Some(highlight.time);
            }
        }
        self.violation_times.iter().copied().filter(|time| *time >= since).min().or(latest)
    }

    /// The clients' experience from the opening time to the end of the run, once the lookahead has reached
    /// it.
    pub fn client_impact(&self) -> Option<&ClientImpact> {
        self.client_impact.as_ref()
    }

    fn build_plan(&self, experiment: &Experiment, is_complete: bool) -> PlaybackPlan {
        let document = experiment.document();
        let outages = outages(experiment, default_opening_time(document));
        let goal = self.goal.as_ref().map(|goal| goal.timing(experiment));

        let mut highlights = self.collector.highlights.clone();
        let mut add_highlight = |time: u64, reason_id: &str| {
            highlights.push(Highlight { time, reason: translate(reason_id, &[]), is_scripted: false });
        };
        for EventMark { time, .. } in experiment.checks().violations() {
            add_highlight(time, "pace-violation");
        }
        for outage in outages.iter().filter(|outage| is_answered_at(experiment, outage.to)) {
            add_highlight(outage.to, "pace-served");
        }
        if let Some(time) = goal.and_then(|goal| goal.met_at) {
            add_highlight(time, "pace-awaited");
        }

        let moments = document.moments.iter().zip(self.moments());
        let records = experiment.instance().history().records();
        let has_clients = experiment.instance().has_clients();
        let are_clients_idle = |from: u64, to: u64| {
            let next = records.partition_point(|record| record.time < from);
            has_clients && records.get(next).is_none_or(|record| record.time >= to)
        };
        planner::plan(&PlanInput {
            highlights,
            moments: moments
                .filter_map(|(moment, time)| Some(FoundMoment { time: time.at()?, label: &moment.label }))
                .collect(),
            moment_count: document.moments.len(),
            goal,
            is_complete,
            end: experiment.duration(),
            message_delay: typical_message_delay(experiment),
            step_interval: step_interval(document),
            are_clients_idle: &are_clients_idle,
            outages,
        })
    }
}

/// How far a run has been simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reached {
    pub time: Nanos,
    pub events: u64,
}

/// The median one-way latency between servers, or a fixed delay if the map shows no single messages.
pub(super) fn typical_message_delay(experiment: &Experiment) -> Nanos {
    if capabilities_of(experiment.document()).shows_rates {
        return RATE_MAP_DELAY;
    }
    let core = experiment.simulation.core();
    // Servers have the system's first role.
    let servers =
        || (0..core.nodes.len()).filter(|node| core.meta[*node].role == 0).take(MAX_SAMPLED_SERVERS);
    let latency = |from: usize, to: usize| core.median_latency(NodeId(from as u32), NodeId(to as u32));
    let mut delays: Vec<u64> = Vec::new();
    for from in servers() {
        delays.extend(servers().filter(|to| *to != from).map(|to| latency(from, to)));
    }
    if delays.is_empty() {
        // With a single server, use its link to the last node.
        delays.push(latency(0, core.nodes.len() - 1));
    }
    small::sort(&mut delays);
    delays[delays.len() / 2].max(MIN_MESSAGE_DELAY)
}
