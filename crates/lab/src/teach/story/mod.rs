//! Plans the playback of a story by simulating a hidden copy of the run ahead of the visible one.
//!
//! The copy advances in slices and never affects the visible run. From it, `moments` finds when the document's moments happen,
//! `goal` when a lesson's goal is met, and `highlights` where something important happens. `planner` then plays highlights
//! slowly, repeats faster, and the rest as fast as needed to keep the story short. [`PlaybackPlan`] joins these speeds smoothly.
//!
//! A test plays every story in the gallery: the first moment must come within 5 s, and the last within 90 s.

mod goal;
mod highlights;
mod moments;
mod planner;
mod playback;

use netsplit_scenario::{BreakpointSpec, Problems, Scenario};
use netsplit_sim::small;

use crate::check::client_impact::{self, ClientImpact, client_impact, is_answered_at};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::experiment::bookmark::default_opening_time;
use goal::GoalWatch;
use highlights::{Highlight, HighlightCollector};
use moments::MomentSearch;
use planner::{PlanInput, opening_time};

pub use moments::MomentTime;
pub use playback::{PlaybackPlan, Segment};

/// The least time that a message is taken to be under way (ns).
const LEAST_HOP: u64 = 10_000;
/// So many servers are asked how long a message takes between them.
const ASKED: usize = 8;

/// A run that goes ahead of the one that is watched.
pub struct Lookahead {
    /// Gone once all is known.
    run: Option<Experiment>,
    search: MomentSearch,
    awaited: Option<GoalWatch>,
    spots: HighlightCollector,
    plan: PlaybackPlan,
    ending: Option<ClientImpact>,
}

impl Lookahead {
    /// For a scenario, from its start.
    ///
    /// # Errors
    /// Every problem of the scenario, each with its path.
    pub fn new(scenario: &Scenario) -> Result<Self, Problems> {
        let mut x = Experiment::open(scenario)?;
        x.disable_snapshots();
        x.record_calls();
        let search = MomentSearch::new(&x);
        let (spots, plan) = (HighlightCollector::default(), PlaybackPlan::default());
        Ok(Self { run: Some(x), search, awaited: None, spots, plan, ending: None })
    }

    /// Somebody waits for all of this from an instant on (ns), and has nothing else to see: the way there is short, and where it
    /// does not come, so is the rest of the run. It is to be said before anything is known.
    #[must_use]
    pub fn with_goal(mut self, from: u64, all: &[BreakpointSpec]) -> Self {
        self.awaited = (!all.is_empty()).then(|| GoalWatch::new(from, all));
        self
    }

    /// Goes on, by about so many events; true once everything is known.
    pub fn advance(&mut self, events: u64) -> bool {
        let Some(x) = &mut self.run else { return true };
        let found = self.search.advance(x, events);
        if found && !x.finished() {
            let until = self.awaited.as_mut().map_or(x.duration(), |awaited| awaited.advance_limit(x));
            x.advance(until, events);
        }
        self.spots.collect(x);
        if !x.run_checker(events.saturating_mul(4)) || !found || !x.finished() {
            return false;
        }
        self.plan = plan(x, &self.search.times, self.awaited.as_ref(), &self.spots, true);
        let from = self.search.first_time().map_or_else(|| default_opening_time(x.document()), opening_time);
        self.ending = Some(client_impact(x, from.max(x.document().workload.warm_up.0)));
        self.run = None;
        true
    }

    /// Goes no further, and keeps what it knows: the run's memory is free again.
    pub fn stop(&mut self) {
        self.plan = self.plan();
        self.run = None;
    }

    /// How far it has come: instant (ns) and events; nothing once everything is known.
    #[must_use]
    pub fn reached(&self) -> Option<(u64, u64)> {
        self.run.as_ref().map(|x| (x.now(), x.events()))
    }

    /// When each moment of the document falls, as far as that is known.
    #[must_use]
    pub fn moments(&self) -> &[MomentTime] {
        &self.search.times
    }

    /// Where a story opens (ns): shortly before its first moment, once that is found.
    #[must_use]
    pub fn opening_time(&self) -> Option<u64> {
        self.search.first_time().map(opening_time)
    }

    /// How the run is played, by what is known so far.
    #[must_use]
    pub fn plan(&self) -> PlaybackPlan {
        self.run.as_ref().map_or_else(
            || self.plan.clone(),
            |x| plan(x, &self.search.times, self.awaited.as_ref(), &self.spots, false),
        )
    }

    /// What clients lived through from where the run opens to its end, once that is known.
    #[must_use]
    pub fn client_impact(&self) -> Option<&ClientImpact> {
        self.ending.as_ref()
    }
}

/// How long a message between servers takes (ns): the median of what is usual on their links.
fn hop(x: &Experiment) -> u64 {
    const MIDDLE: u64 = 1 << 63;
    let core = x.simulation.core();
    let servers = (0..core.nodes.len()).filter(|at| core.meta[*at].role == 0).take(ASKED);
    let servers: Vec<usize> = servers.collect();
    let link = |a: usize, b: usize| {
        let profile = core.network.profile(a as u32, b as u32, core.meta[a].zone, core.meta[b].zone);
        profile.latency.sample(MIDDLE)
    };
    let pairs = servers.iter().flat_map(|a| servers.iter().map(move |b| (*a, *b)));
    let mut delays: Vec<u64> = pairs.filter(|(a, b)| a != b).map(|(a, b)| link(a, b)).collect();
    if delays.is_empty() {
        delays.push(link(0, core.nodes.len() - 1));
    }
    small::sort(&mut delays);
    delays[delays.len() / 2].max(LEAST_HOP)
}

/// How a run is played, by what is known of it.
fn plan(
    x: &Experiment,
    falls: &[MomentTime],
    awaited: Option<&GoalWatch>,
    spots: &HighlightCollector,
    whole: bool,
) -> PlaybackPlan {
    let document = x.document();
    let mut all = spots.highlights.clone();
    let mut add =
        |at: u64, id: &str| all.push(Highlight { at, reason: translate(id, &[]), is_scripted: false });
    x.checks().violations().into_iter().for_each(|(_, time)| add(time, "pace-violation"));
    let outages = client_impact::outages(x, default_opening_time(document));
    let recoveries = outages.iter().filter(|(_, end)| is_answered_at(x, *end));
    recoveries.for_each(|(_, end)| add(*end, "pace-served"));
    let waits = awaited.map(|awaited| (awaited.from, awaited.met_at(x)));
    waits.and_then(|(_, came)| came).into_iter().for_each(|came| add(came, "pace-awaited"));
    let moments = document.moments.iter().zip(falls);
    let records = x.instance().history().records();
    let silent = |from: u64, to: u64| {
        let next = records.partition_point(|record| record.time < from);
        records.get(next).is_none_or(|record| record.time >= to)
    };
    planner::plan(&PlanInput {
        highlights: all,
        moments: moments.filter_map(|(moment, falls)| Some((falls.at()?, moment.label.as_str()))).collect(),
        moment_count: document.moments.len(),
        goal: waits,
        is_complete: whole,
        end: x.duration(),
        message_delay: hop(x),
        is_silent: &silent,
        outages,
    })
}
