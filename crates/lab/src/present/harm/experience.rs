//! Runs a scenario, and keeps what its clients experience or how its work progresses.

use netsplit_checker::Cause;
use netsplit_protocols::parts::narration::{Progress, ReasonKind};
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Aspect;
use netsplit_sim::time::{MILLISECOND, SECOND};

use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, PropertyKind, violations};
use crate::present::narration::reasons::current_reasons;
use crate::present::narration::service::progress;
use crate::run::experiment::{Experiment, Options};
use crate::run::instance::Instance;
use crate::run::marks::Period;
use crate::run::monitors::unreachable_keys::EVERY_KEY_REACHED;
use crate::run::recording::latency::{BUCKET_DIGITS, LatencyHistogram};
use crate::run::recording::metrics::EndedRequest;
use crate::run::recording::stalls::long_wait_threshold;
use crate::run::trace::{advance_within, total_events};

/// A job's progress is sampled at intervals of the time since a fault last began or ended, divided by this.
const PROGRESS_PRECISION: u64 = 100;

/// A request of the workload. One that is still waiting ends at the cursor.
#[derive(Clone, Copy)]
pub(crate) struct Request {
    pub sent: u64,
    pub ended: u64,
    pub client: u32,
    pub is_write: bool,
    pub has_failed: bool,
    pub is_waiting: bool,
}

impl Request {
    /// Returns `None` if the client has crashed, which is no failure of the system.
    pub(crate) fn ended(request: &EndedRequest) -> Option<Self> {
        let EndedRequest { time, latency, client, is_write, failure, .. } = *request;
        (failure != Some(Cause::ClientCrash)).then_some(Self {
            sent: time - latency,
            ended: time,
            client,
            is_write,
            has_failed: failure.is_some(),
            is_waiting: false,
        })
    }

    pub(crate) fn latency(&self) -> u64 {
        self.ended - self.sent
    }

    pub(crate) fn has_succeeded(&self) -> bool {
        !self.has_failed && !self.is_waiting
    }

    pub(crate) fn is_troubled(&self, slow_after: u64) -> bool {
        self.has_failed || self.latency() > slow_after
    }
}

/// A run that only moves forward, with all of its requests.
pub(crate) struct Experience {
    pub run: Experiment,
    /// In the order in which they ended, followed by those that are waiting.
    requests: Vec<Request>,
    /// The number of entries of the run's request log that have been read.
    logged: u64,
    /// Each change of a job's progress, with its time. Empty if the system reports none.
    pub(super) progress: Vec<(u64, Progress)>,
    /// The periods in which the system gave a reason for being blocked or degraded at every step, and has since stopped.
    waits: Vec<Period>,
    /// The start of such a period that has not ended.
    waiting_since: Option<u64>,
    /// The violations that concern data, as of the last call of [`Self::grade`].
    pub(super) violations: Vec<CheckResult>,
    /// The time of each fault that has begun, with the leader just before it.
    leaders: Vec<(u64, Option<String>)>,
    event_limit: u64,
}

/// Whether a violation concerns data. That of an objective does not, nor that of a guarantee or an invariant of liveness.
pub(crate) fn is_about_data(run: &Experiment, result: &CheckResult) -> bool {
    let serves_liveness = |instance: &Instance| {
        let mut ties =
            instance.algorithm().invariants.iter().filter(|tie| instance.qualify(tie.id) == result.id);
        let is_liveness =
            |id| instance.promises().iter().any(|it| it.id == id && it.aspect == Aspect::Liveness);
        instance.qualify(EVERY_KEY_REACHED) == result.id || ties.any(|tie| is_liveness(tie.promise))
    };
    match result.aspect {
        PropertyKind::Objective | PropertyKind::Promise(Aspect::Liveness) => false,
        PropertyKind::Promise(_) => true,
        PropertyKind::Invariant => !run.instances().iter().any(serves_liveness),
    }
}

impl Experience {
    /// Returns `None` if the scenario is invalid. The run is abandoned after `event_limit` events.
    pub(crate) fn open(scenario: &Scenario, event_limit: u64) -> Option<Self> {
        Some(Self { event_limit, ..Self::of(Experiment::open_with(scenario, Options::MEASURED).ok()?) })
    }

    /// Wraps a run that its owner advances. The owner has to call [`Self::read_requests`] for each simulated second.
    pub(crate) fn of(run: Experiment) -> Self {
        let (requests, progress, waits, waiting_since, violations, leaders) = Default::default();
        Self {
            run,
            requests,
            logged: 0,
            progress,
            waits,
            waiting_since,
            violations,
            leaders,
            event_limit: u64::MAX,
        }
    }

    pub(crate) fn now(&self) -> u64 {
        self.run.now()
    }

    pub(crate) fn events(&self) -> u64 {
        total_events(&self.run, self.run.simulation.as_ref())
    }

    /// Moves on to `until`. Returns `None` if that takes too many events.
    pub(crate) fn advance(&mut self, until: u64) -> Option<()> {
        let faults = self.run.faults();
        let changes: Vec<u64> =
            faults.iter().flat_map(|it| [it.from.saturating_sub(1), it.from, it.to]).collect();
        let until = until.min(self.run.duration());
        let mut now = self.now();
        while now < until {
            let is_sampled = now == 0 || !self.progress.is_empty();
            let change = changes.iter().copied().filter(|time| *time <= now).max().unwrap_or(0);
            let step = if is_sampled { (now - change) / PROGRESS_PRECISION } else { SECOND };
            // The run's own log keeps only the requests of the last second.
            let max_step = if self.run.tally().invoked > 0 { SECOND } else { u64::MAX };
            let limit = until.min(now + step.clamp(10 * MILLISECOND, max_step));
            now = changes.iter().copied().filter(|time| *time > now).fold(limit, u64::min);
            advance_within(&mut self.run, now, self.event_limit)?;
            self.read_requests();
            if faults.iter().any(|fault| fault.from == now + 1) {
                self.leaders.push((now + 1, self.run.leader()));
            }
            let reasons = current_reasons(&self.run);
            if reasons.iter().any(|it| matches!(it.kind(), ReasonKind::Blocking | ReasonKind::Degrading)) {
                self.waiting_since.get_or_insert(now);
            } else {
                self.waits.extend(self.waiting_since.take().map(|from| Period { from, to: now }));
            }
            if is_sampled
                && let Some((state, _)) = progress(&reasons)
                && self.progress.last().is_none_or(|(_, last)| *last != state)
            {
                self.progress.push((now, state));
            }
        }
        Some(())
    }

    /// Adds the requests that have ended since the last call, and replaces those that are waiting.
    pub(crate) fn read_requests(&mut self) {
        let (recorder, ended) = (&self.run.recorder, self.run.now());
        self.requests.truncate(self.requests.partition_point(|request| !request.is_waiting));
        self.requests.extend(recorder.requests.after(self.logged).filter_map(Request::ended));
        self.logged = recorder.requests.total();
        let open = recorder.open_requests(&self.run.simulation.core().lists);
        self.requests.extend(open.map(|(client, sent, is_write)| Request {
            sent,
            ended,
            client,
            is_write,
            has_failed: false,
            is_waiting: true,
        }));
    }

    /// Checks the guarantees and invariants up to the cursor. Until then, an account has no wrong or lost data.
    pub(crate) fn grade(&mut self) {
        while !self.run.run_checker(u64::MAX) {}
        self.violations = violations(&self.run, None, DEFAULT_STEP_BUDGET);
        self.violations.retain(|result| is_about_data(&self.run, result));
    }

    /// The leader just before the fault that begins at `time`.
    pub(crate) fn leader_before(&self, time: u64) -> Option<&String> {
        self.leaders.iter().find(|(at, _)| *at == time)?.1.as_ref()
    }

    pub(crate) fn violations(&self) -> &[CheckResult] {
        &self.violations
    }

    pub(crate) fn violated_ids(&self) -> Vec<String> {
        self.violations.iter().map(|result| result.id.clone()).collect()
    }

    /// The requests that ended at `from` or later, and those that are waiting.
    pub(crate) fn requests_since(&self, from: u64) -> &[Request] {
        &self.requests[self.requests.partition_point(|request| request.ended < from)..]
    }

    /// The times and values of one of the system's series.
    pub(super) fn series(&self, id: &str) -> Vec<(u64, f64)> {
        let index = self.run.instance().algorithm().series.iter().position(|series| series.id == id);
        let recorder = &self.run.recorder;
        let samples = (1..).zip(recorder.samples_between(0, self.now()));
        samples
            .filter_map(|(number, it)| Some((number * recorder.sample_interval, it.values[index?]?)))
            .collect()
    }

    /// The time since which no fault has been active, if none is.
    pub(super) fn calm_since(&self) -> Option<u64> {
        let faults =
            self.run.faults().into_iter().filter(|fault| fault.from <= self.now() && !fault.no_effect);
        let end = faults.map(|fault| fault.to).max().unwrap_or(0);
        (end < self.now()).then_some(end)
    }

    /// Whether the system waited for something throughout `period`, and waits for nothing now.
    pub(super) fn has_stopped_waiting(&self, period: Period) -> bool {
        self.waiting_since.is_none()
            && self.waits.iter().any(|it| it.from <= period.from && period.to < it.to)
    }

    /// A round latency that hardly any request has exceeded, apart from those of the startup.
    pub(crate) fn latency_limit(&self) -> u64 {
        let mut latencies = LatencyHistogram::new(BUCKET_DIGITS);
        let later = &self.requests[self.requests.len() / 2..];
        later.iter().filter(|request| request.has_succeeded()).for_each(|it| latencies.add(it.latency()));
        let quantile = |share| latencies.quantile(share).map(|ms| (ms * 1e6) as u64);
        let (Some(median), Some(p99)) = (quantile(0.5), quantile(0.99)) else { return SECOND };
        let limit = long_wait_threshold(median).max(2 * p99);
        let unit = 10_u64.pow(limit.ilog10());
        [1, 2, 5].into_iter().map(|factor| factor * unit).find(|round| *round >= limit).unwrap_or(10 * unit)
    }
}
