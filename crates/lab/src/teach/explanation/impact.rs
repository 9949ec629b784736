//! Measures what a period was like for the clients, or for the work of a system without clients. Times are in ns.

use netsplit_checker::Cause;
use netsplit_protocols::parts::narration::Progress;
use netsplit_sim::time::SECOND;

use crate::check::period::Period;
use crate::i18n::text::{translate, translate_count};
use crate::present::narration::statement::format_digits;
use crate::run::experiment::Experiment;
use crate::run::recording::latency::{BUCKET_DIGITS, LatencyHistogram};
use crate::run::recording::metrics::EndedRequest;
use crate::run::recording::stalls::long_wait_threshold;

/// A time without a success is an outage only if it is this many times as long as any in the run without the fault.
const OUTAGE_FACTOR: u64 = 2;
/// Troubled requests have stopped if there has been none for this many of their mean intervals.
const QUIET_INTERVALS: u64 = 4;
/// Fewer troubled requests than this have no telling interval.
const MIN_SERIES: u64 = 5;

/// The requests that ended in the period, or are still waiting at its end. A *troubled* one has failed or is slow.
pub(crate) struct Impact {
    from: u64,
    now: u64,
    /// The latency above which a request counts as slow.
    pub slow_after: u64,
    /// The number of the run's requests that have been looked at, including those before the period.
    seen: u64,
    pub requests: u64,
    pub succeeded: u64,
    pub failed: u64,
    /// Those that did not fail, but took longer than `slow_after`.
    pub slow: u64,
    pub slowest: u64,
    pub total_latency: u64,
    pub latencies: LatencyHistogram,
    /// Whether a slow request is waiting at `now`.
    is_overdue: bool,
    has_active_fault: bool,
    pub last_trouble: Option<u64>,
    last_success: u64,
    /// The longest time between two successes, and the longest that a troubled request has a part in.
    longest_gap: u64,
    longest_outage: Option<Period>,
    /// The end of the troubled requests that follow that outage without a break, or began while a wait was blocking.
    aftermath_end: u64,
    /// The last time at which a wait was blocking requests.
    pub last_blocked: u64,
    /// The latest progress of a system that reports it, and since when.
    pub progress: Option<(Progress, u64)>,
    /// The time for which its work was stalled or impaired, and when it last was.
    pub time_stuck: u64,
    last_stuck: Option<u64>,
}

/// How a run with a fault fared, compared with one without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Unharmed,
    /// After an outage, requests succeeded again at this time.
    Resumed(u64),
    /// The last troubled request ended at this time, or the work went on.
    Normal(u64),
    /// There were more troubled requests than without the fault, which also has some.
    Worse,
    /// Some requests are still troubled. If there was an outage, it ended at this time.
    Degraded(Option<u64>),
    /// Nothing has succeeded since this time.
    Down(u64),
    /// The system gave up its work at this time.
    Failed(u64),
}

impl Impact {
    /// Starts measuring at `from`. The run is just before that time.
    pub(super) fn new(run: &Experiment, from: u64, slow_after: Option<u64>) -> Self {
        Self {
            from,
            now: from,
            slow_after: slow_after.unwrap_or_else(|| usual_latency_limit(run)),
            seen: run.tally().ok + run.tally().failed,
            requests: 0,
            succeeded: 0,
            failed: 0,
            slow: 0,
            slowest: 0,
            total_latency: 0,
            latencies: LatencyHistogram::new(BUCKET_DIGITS),
            is_overdue: false,
            has_active_fault: false,
            last_trouble: None,
            last_success: from,
            longest_gap: 0,
            longest_outage: None,
            aftermath_end: from,
            last_blocked: from,
            progress: None,
            time_stuck: 0,
            last_stuck: None,
        }
    }

    /// Adds what has happened up to `now`.
    pub(super) fn sample(&mut self, run: &Experiment, now: u64, progress: Option<Progress>) {
        let log = &run.recorder.requests;
        // The crash of a client is no failure of the system.
        log.after(self.seen).filter(|it| it.failure != Some(Cause::ClientCrash)).for_each(|it| self.add(it));
        self.seen = log.total();
        self.is_overdue = run.tally().open_start_times().any(|start| start + self.slow_after < now);
        self.has_active_fault = !run.simulation.core().active.is_empty();
        if matches!(self.progress, Some((Progress::Stalled | Progress::Impaired | Progress::Failed, _))) {
            self.time_stuck += now - self.now;
            self.last_stuck = Some(now);
        }
        if progress != self.progress.map(|(progress, _)| progress) {
            self.progress = progress.map(|progress| (progress, now));
        }
        self.now = now;
    }

    fn add(&mut self, request: &EndedRequest) {
        self.count(request.latency, request.failure.is_some());
        if request.failure.is_some() || request.latency > self.slow_after {
            self.last_trouble = Some(request.time);
            let start = request.time.saturating_sub(request.latency);
            if start <= (self.aftermath_end + self.slow_after).max(self.last_blocked) {
                self.aftermath_end = request.time;
            }
        }
        if request.failure.is_none() {
            self.succeeded += 1;
            self.latencies.add(request.latency);
            let gap = Period { from: self.last_success, to: request.time.max(self.last_success) };
            self.longest_gap = self.longest_gap.max(gap.length());
            if self.is_troubled_since(gap.from)
                && self.longest_outage.is_none_or(|it| it.length() < gap.length())
            {
                (self.longest_outage, self.aftermath_end) = (Some(gap), gap.to);
            }
            self.last_success = gap.to;
        }
    }

    fn count(&mut self, latency: u64, has_failed: bool) {
        self.requests += 1;
        if has_failed {
            self.failed += 1;
        } else if latency > self.slow_after {
            self.slow += 1;
        }
        self.slowest = self.slowest.max(latency);
        self.total_latency = self.total_latency.saturating_add(latency);
    }

    /// Adds the slow requests that are still waiting at the end of the period.
    pub(super) fn finish(&mut self, run: &Experiment, until: u64) {
        for age in run.tally().open_start_times().map(|start| until.saturating_sub(start)) {
            if age > self.slow_after {
                self.count(age, false);
            }
        }
        self.longest_gap = self.longest_gap.max(until - self.last_success.min(until));
    }

    fn is_troubled_since(&self, time: u64) -> bool {
        self.is_overdue || self.last_trouble.is_some_and(|last| last > time)
    }

    /// Whether requests are troubled and none succeeds, or the work is stalled.
    pub(super) fn is_down(&self) -> bool {
        match self.progress {
            Some((progress, _)) => progress == Progress::Stalled,
            None => {
                self.is_troubled_since(self.last_success)
                    && self.now - self.last_success.min(self.now) > self.slow_after
            }
        }
    }

    /// Whether the work was completed at this time.
    pub(super) fn has_finished_at(&self, time: u64) -> bool {
        self.progress == Some((Progress::Finished, time))
    }

    pub(super) fn troubled(&self) -> u64 {
        self.failed + self.slow
    }

    /// Compares this with the same period of a run without the fault.
    pub(super) fn outcome(&self, baseline: Option<&Self>) -> Outcome {
        if let Some(progress) = self.progress {
            return self.work_outcome(progress, baseline);
        }
        // "Usual" is what the run without the fault has.
        let (usual, usual_gap) = baseline.map_or((0, 0), |it| (it.troubled(), it.longest_gap));
        let min_outage = (usual_gap * OUTAGE_FACTOR).max(self.slow_after);
        let outage = self.longest_outage.filter(|it| it.length() > min_outage);
        let resumed = outage.map(|it| it.to);
        // One success does not end an outage if other requests stay in trouble for long, or are still blocked.
        let lingers = outage.is_some_and(|it| {
            let allowance = if self.last_blocked > it.to + self.slow_after { 0 } else { it.length() / 2 };
            self.aftermath_end.saturating_sub(it.to) > allowance.max(self.slow_after)
        });
        // "Resumed" would suggest that nothing has succeeded since the fault.
        let is_late = outage.is_some_and(|it| it.from - self.from > it.length());
        // The margin is a quarter of the usual count, plus twice its square root for chance.
        let is_worse = self.troubled() > usual + usual / 4 + 2 * usual.isqrt();
        let last = self.last_trouble.unwrap_or(self.now);
        let span = last - resumed.unwrap_or(self.from).min(last);
        let is_series = self.has_active_fault && self.troubled() >= MIN_SERIES;
        let mean_interval = if is_series { span / self.troubled() } else { 0 };
        let persists = self.is_overdue
            || self.now - last.min(self.now) < (mean_interval * QUIET_INTERVALS).max(self.slow_after);
        match resumed {
            _ if self.is_down() && self.now - self.last_success > usual_gap => {
                Outcome::Down(self.last_success)
            }
            _ if is_worse && persists && usual * 2 < self.troubled() => {
                Outcome::Degraded(resumed.filter(|_| !is_late))
            }
            Some(_) if lingers || is_late => {
                Outcome::Normal(if usual == 0 { last } else { self.aftermath_end })
            }
            Some(time) => Outcome::Resumed(time),
            None if !is_worse => Outcome::Unharmed,
            None if usual > 0 => Outcome::Worse,
            None => Outcome::Normal(last),
        }
    }

    fn work_outcome(&self, (progress, since): (Progress, u64), baseline: Option<&Self>) -> Outcome {
        let usual = baseline.and_then(|it| it.progress).map(|(progress, _)| progress);
        let usual_time = baseline.map_or(0, |it| it.time_stuck);
        match progress {
            Progress::Failed if usual != Some(progress) => Outcome::Failed(since),
            _ if self.time_stuck <= usual_time + usual_time / 4 => Outcome::Unharmed,
            Progress::Stalled => Outcome::Down(since),
            Progress::Impaired => Outcome::Degraded(None),
            _ => self.last_stuck.map_or(Outcome::Unharmed, Outcome::Normal),
        }
    }

    /// Puts an outcome into a sentence without a period. `faults` have begun at different times in the period.
    pub(super) fn describe(&self, outcome: Outcome, faults: u64) -> String {
        let (id, time) = match outcome {
            Outcome::Unharmed if self.progress.is_some() => ("unharmed", 0),
            Outcome::Unharmed if self.requests == 0 => ("no-requests", 0),
            Outcome::Unharmed => (if self.troubled() == 0 { "unharmed" } else { "no-worse" }, 0),
            Outcome::Worse => ("worse", 0),
            Outcome::Resumed(time) => ("resumed", time - self.from),
            Outcome::Normal(time) if self.has_finished_at(time) => ("finished", time - self.from),
            Outcome::Normal(time) => ("normal", time - self.from),
            Outcome::Degraded(Some(time)) => ("partly-resumed", time - self.from),
            // Without a fault, the length of the period means nothing to the reader.
            Outcome::Degraded(None) if faults == 0 && self.progress.is_none() => ("still-degraded", 0),
            Outcome::Degraded(None) => ("degraded", self.now - self.from),
            Outcome::Down(since) => ("down", self.now - since),
            Outcome::Failed(time) if time == self.from => ("failed-at-once", 0),
            Outcome::Failed(time) => ("failed", time - self.from),
        };
        let subject = if self.progress.is_some() { "work" } else { "requests" };
        // Progress is sampled, so its times are less exact.
        let time = format_digits(time, if self.progress.is_some() { 2 } else { 3 });
        let trouble = if self.slow == 0 {
            "failed"
        } else if self.failed == 0 {
            "slow"
        } else {
            "both"
        };
        let args = [
            ("time", time),
            ("trouble", trouble.to_owned()),
            ("after", translate_count("report-after", faults)),
        ];
        translate(&format!("report-{subject}-{id}"), &args)
    }
}

impl Outcome {
    /// The time at which the service came back.
    pub(super) fn recovery(self) -> Option<u64> {
        match self {
            Self::Resumed(time) | Self::Normal(time) => Some(time),
            Self::Degraded(resumed) => resumed,
            _ => None,
        }
    }

    /// Whether the service has not fully come back.
    pub(super) fn is_unresolved(self) -> bool {
        matches!(self, Self::Degraded(_) | Self::Down(_) | Self::Failed(_))
    }
}

/// Returns a round latency that hardly any request has exceeded so far, apart from those of the startup.
fn usual_latency_limit(run: &Experiment) -> u64 {
    let mut latencies = LatencyHistogram::new(BUCKET_DIGITS);
    let log = &run.recorder.requests;
    log.after(log.total() / 2).filter(|it| it.failure.is_none()).for_each(|it| latencies.add(it.latency));
    let quantile = |share| latencies.quantile(share).map(|ms| (ms * 1e6) as u64);
    let (Some(median), Some(p99)) = (quantile(0.5), quantile(0.99)) else { return SECOND };
    let limit = long_wait_threshold(median).max(2 * p99);
    let unit = 10_u64.pow(limit.ilog10());
    [1, 2, 5].into_iter().map(|factor| factor * unit).find(|round| *round >= limit).unwrap_or(10 * unit)
}
