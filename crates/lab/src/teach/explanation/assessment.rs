//! Measures the harm that some faults do, against replays without them.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::Scenario;
use netsplit_sim::time::Nanos;

use super::incident::{event_limit, scenario_with};
use crate::catalog::ids::FaultType;
use crate::present::harm::{Account, Experience, Figures, HarmKind, Standard};
use crate::present::narration::reasons::current_reasons;
use crate::run::experiment::Experiment;
use crate::run::timeline::entry::Origin;
use crate::teach::counterexample::faults::effective_origins;

/// A run without faults has trouble of its own if one in this many of its requests fails.
const OWN_FAILURE_SHARE: u64 = 20;
/// Its startup lasts until the first success, unless that takes more than one part in this many of the run.
const STARTUP_SHARE: u64 = 5;

/// The faults and operator actions that have begun by the cursor, with their times. An action that gives the system its
/// work is none.
pub(crate) fn disturbances(run: &Experiment) -> Vec<(u64, Origin)> {
    let starts_work = |origin: &Origin| {
        let Origin::Action(index) = origin else { return false };
        run.capabilities.start_actions.iter().any(|start| start.id == run.document().actions[*index].kind)
    };
    let mut origins = effective_origins(run);
    origins.retain(|(at, origin)| *at <= run.now() && !starts_work(origin));
    origins
}

pub(super) struct Assessment {
    /// The run's scenario, without the faults and actions that have not begun.
    pub scenario: Scenario,
    pub actual: Experience,
    /// The replay without the faults in question, unless that leaves none.
    baseline: Option<Experience>,
    /// The replay without any fault. `None` if there are none, or if the run cannot do without them.
    faultless: Option<Experience>,
    pub standard: Standard,
    pub account: Account,
}

impl Assessment {
    /// Measures `run` from the time `from` up to its cursor, against a replay without `causes`. The period ends just
    /// before the first of `early_ends` at which the system is in no trouble.
    pub(super) fn new(run: &Experiment, causes: &[Origin], from: Nanos, early_ends: &[u64]) -> Option<Self> {
        let document = run.document();
        let all = Vec::from_iter(disturbances(run).into_iter().map(|it| it.1));
        let is_recorded = document.system.recording.is_some();
        let has_begun = |origin: Origin| match origin {
            _ if is_recorded => true,
            Origin::Fault(index) => {
                document.faults[index].at.0 <= run.now()
                    || document.faults[index].kind == FaultType::Restart.id()
            }
            Origin::Action(index) => document.actions[index].at.0 <= run.now(),
            Origin::Chaos(_) | Origin::Operation(_) => true,
        };
        let without = |origins: &[Origin]| scenario_with(run, &|it| has_begun(it) && !origins.contains(&it));
        let open = |origins: &[Origin]| Experience::open(&without(origins), event_limit(run));
        let can_compare = !causes.is_empty() && !is_recorded;
        let has_others = all.iter().any(|origin| !causes.contains(origin));
        let actual = open(&[])?;
        let standard = Standard::since(from);
        let mut this = Self {
            scenario: without(&[]),
            baseline: (can_compare && has_others).then(|| open(causes)).flatten(),
            faultless: can_compare.then(|| open(&all)).flatten(),
            account: standard.account(&actual),
            actual,
            standard,
        };
        for end in early_ends {
            this.advance(end - 1)?;
            this.standard.slow_after = this.faultless.as_ref().unwrap_or(&this.actual).latency_limit();
            let is_blocked =
                current_reasons(&this.actual.run).iter().any(|it| it.kind() == ReasonKind::Blocking);
            if !is_blocked && !this.overall().is_ongoing() {
                this.measure();
                return Some(this);
            }
        }
        this.advance(run.now())?;
        this.standard.slow_after = this.faultless.as_ref().unwrap_or(&this.actual).latency_limit();
        this.measure();
        if this.faultless.is_none() && all.is_empty() {
            this.leave_out_baseline();
        }
        Some(this)
    }

    /// The end of the period.
    pub(super) fn until(&self) -> Nanos {
        self.actual.now()
    }

    pub(super) fn replays(&self) -> u64 {
        self.baseline.iter().chain(&self.faultless).count() as u64
    }

    /// Whether the replay to compare with has other faults.
    pub(super) fn keeps_other_faults(&self) -> bool {
        self.baseline.is_some()
    }

    /// Makes the period last until `until`.
    pub(super) fn extend(&mut self, until: Nanos) {
        if until > self.until() && self.advance(until).is_some() {
            self.measure();
        }
    }

    fn advance(&mut self, until: u64) -> Option<()> {
        for replay in [&mut self.baseline, &mut self.faultless] {
            replay.take_if(|replay| replay.advance(until).is_none());
        }
        self.actual.advance(until)
    }

    fn figures(&self, replay: &Experience) -> Figures {
        Figures::new(replay, self.standard.from, self.standard.slow_after)
    }

    fn measure(&mut self) {
        [&mut self.actual]
            .into_iter()
            .chain(&mut self.baseline)
            .chain(&mut self.faultless)
            .for_each(Experience::grade);
        if let Some(faultless) = &self.faultless {
            self.standard.routine_violations = faultless.violated_ids();
        }
        self.standard.usual = self.baseline.as_ref().or(self.faultless.as_ref()).map(|it| self.figures(it));
        self.account = self.standard.account(&self.actual);
    }

    /// The harm of all faults together, which includes what earlier faults still do in the period.
    pub(super) fn overall(&self) -> Account {
        let usual = self.faultless.as_ref().map(|faultless| self.figures(faultless));
        Standard { usual, ..self.standard.clone() }.account(&self.actual)
    }

    /// If the system fails worse by itself than because of the faults, measures that instead.
    pub(super) fn prefer_own_trouble(&mut self) {
        let Some(faultless) = &self.faultless else { return };
        let own = Standard { from: end_of_startup(faultless), usual: None, ..self.standard.clone() }
            .account(faultless);
        let Some(harm) = own.service_harm().filter(|_| own.figures.work.is_none()) else { return };
        let is_serious =
            harm.kind == HarmKind::Outage || harm.amount * OWN_FAILURE_SHARE >= own.figures.requests;
        if self
            .account
            .harms
            .first()
            .is_none_or(|it| is_serious && (it.kind, it.amount) < (harm.kind, harm.amount))
        {
            self.leave_out_baseline();
        }
    }

    /// Measures the whole run after its startup, and compares it with nothing.
    pub(super) fn leave_out_baseline(&mut self) {
        self.baseline = None;
        self.faultless = None;
        self.standard.from = end_of_startup(&self.actual);
        self.standard.usual = None;
        self.account = self.standard.account(&self.actual);
    }
}

/// The time at which the requests that were sent before the first success have ended.
fn end_of_startup(experience: &Experience) -> Nanos {
    let requests = experience.requests_since(0);
    let first_success = requests.iter().find(|request| request.has_succeeded()).map_or(0, |it| it.ended);
    let early = requests.iter().rfind(|request| request.sent < first_success && request.has_failed);
    let end = early.map_or(0, |request| request.ended + 1).max(first_success);
    if end * STARTUP_SHARE <= experience.now() { end } else { 0 }
}
