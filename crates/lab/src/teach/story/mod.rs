//! What somebody who watches a run has to know before it happens. It comes from a copy of the run that goes ahead in slices and
//! is never shown, so the run that is shown stays the same, bit for bit.
//!
//! - [`moments`]: when the moments of the document fall;
//! - [`awaited`]: when something comes true that somebody waits for;
//! - [`spots`]: where something is decided;
//! - [`choose`]: the speed that each part of the run deserves;
//! - [`pace`]: the plan that the playback follows;
//! - [`served`]: what clients lived through.
//!
//! `choose` plays slowly where something is decided, faster where the same thing happens again, and as fast as necessary
//! in between, so that a story fits into the time that a person watches. `pace::Plan` joins these speeds without jumps.
//! `crates/lab/tests/all/pace.rs` plays every story of the gallery: the first moment comes within 5 s, the last within 90 s.

mod awaited;
mod choose;
mod moments;
mod pace;
mod served;
mod spots;

use netsplit_scenario::{BreakpointSpec, Problems, Scenario};
use netsplit_sim::small;

use crate::experiment::{Experiment, warm};
use crate::text::say;
use awaited::Awaited;
use choose::Known;
pub use moments::Falls;
use moments::Search;
pub use pace::{Plan, Stretch};
pub(crate) use served::ending;
pub use served::{Ending, Wait, span};
use spots::{Spot, Spots};

/// The least time that a message is taken to be under way (ns).
const LEAST_HOP: u64 = 10_000;
/// So many servers are asked how long a message takes between them.
const ASKED: usize = 8;

/// A run that goes ahead of the one that is watched.
pub struct Ahead {
    /// Gone once all is known.
    run: Option<Experiment>,
    search: Search,
    awaited: Option<Awaited>,
    spots: Spots,
    plan: Plan,
    ending: Option<Ending>,
}

impl Ahead {
    /// For a scenario, from its start.
    ///
    /// # Errors
    /// Every problem of the scenario, each with its path.
    pub fn new(scenario: &Scenario) -> Result<Self, Problems> {
        let mut x = Experiment::open(scenario)?;
        x.keep_no_copies();
        x.keep_calls();
        let search = Search::new(&x);
        let (spots, plan) = (Spots::default(), Plan::default());
        Ok(Self { run: Some(x), search, awaited: None, spots, plan, ending: None })
    }

    /// Somebody waits for all of this from an instant on (ns), and has nothing else to see: the way there is short, and where it
    /// does not come, so is the rest of the run. It is to be said before anything is known.
    #[must_use]
    pub fn waiting_for(mut self, from: u64, all: &[BreakpointSpec]) -> Self {
        self.awaited = (!all.is_empty()).then(|| Awaited::new(from, all));
        self
    }

    /// Goes on, by about so many events; true once everything is known.
    pub fn work(&mut self, events: u64) -> bool {
        let Some(x) = &mut self.run else { return true };
        let found = self.search.work(x, events);
        if found && !x.finished() {
            let until = self.awaited.as_mut().map_or(x.duration(), |awaited| awaited.until(x));
            x.advance(until, events);
        }
        self.spots.take(x);
        if !x.judge(events.saturating_mul(4)) || !found || !x.finished() {
            return false;
        }
        self.plan = plan(x, &self.search.falls, self.awaited.as_ref(), &self.spots, true);
        let from = self.search.first().map_or_else(|| warm(x.document()), choose::begins);
        self.ending = Some(served::ending(x, from.max(x.document().workload.warm_up.0)));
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
    pub fn moments(&self) -> &[Falls] {
        &self.search.falls
    }

    /// Where a story opens (ns): shortly before its first moment, once that is found.
    #[must_use]
    pub fn begins(&self) -> Option<u64> {
        self.search.first().map(choose::begins)
    }

    /// How the run is played, by what is known so far.
    #[must_use]
    pub fn plan(&self) -> Plan {
        self.run.as_ref().map_or_else(
            || self.plan.clone(),
            |x| plan(x, &self.search.falls, self.awaited.as_ref(), &self.spots, false),
        )
    }

    /// What clients lived through from where the run opens to its end, once that is known.
    #[must_use]
    pub fn ending(&self) -> Option<&Ending> {
        self.ending.as_ref()
    }
}

/// How long a message between servers takes (ns): the median of what is usual on their links.
fn hop(x: &Experiment) -> u64 {
    const MIDDLE: u64 = 1 << 63;
    let core = x.world.core();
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
fn plan(x: &Experiment, falls: &[Falls], awaited: Option<&Awaited>, spots: &Spots, whole: bool) -> Plan {
    let document = x.document();
    let mut all = spots.list.clone();
    let mut add = |at: u64, id: &str| all.push(Spot { at, why: say(id, &[]), fresh: false });
    x.violations().into_iter().for_each(|(_, time)| add(time, "pace-violation"));
    let outages = served::outages(x, warm(document));
    let recoveries = outages.iter().filter(|(_, end)| served::is_answered_at(x, *end));
    recoveries.for_each(|(_, end)| add(*end, "pace-served"));
    let waits = awaited.map(|awaited| (awaited.from, awaited.came(x)));
    waits.and_then(|(_, came)| came).into_iter().for_each(|came| add(came, "pace-awaited"));
    let moments = document.moments.iter().zip(falls);
    let records = x.history().records();
    let silent = |from: u64, to: u64| {
        let next = records.partition_point(|record| record.time < from);
        records.get(next).is_none_or(|record| record.time >= to)
    };
    choose::plan(&Known {
        spots: all,
        moments: moments.filter_map(|(moment, falls)| Some((falls.at()?, moment.label.as_str()))).collect(),
        told: document.moments.len(),
        waits,
        whole,
        end: x.duration(),
        hop: hop(x),
        silent: &silent,
        outages,
    })
}
