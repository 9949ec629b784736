//! Performs a job: samples its run once a second, and stops as soon as the result is clear.
//!
//! A job starts with a *warm-up*, which is not measured. If it has a failure, that is *repaired* [`RECOVERY_SECONDS`] before
//! the planned end. Seconds are counted from the end of the warm-up.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use netsplit_scenario::design::{Category, Metric, Objective};
use netsplit_scenario::{Problems, Scenario};
use netsplit_sim::time::{Nanos, SECOND};

use super::calls::{CallMeter, failed_messages, given_up};
use super::impact::ImpactMeter;
use super::job::{Backlog, Case, Cause, Fixed, Job, JobResult, Key, PartRemedy, RunId};
use super::report::Outcome;
use super::subject::RECOVERY_SECONDS;
use super::usage::UsageMeter;
use super::violations::{Assessment, RECOVERED_SECONDS, Tally};
use super::warm_ups::{WarmUps, shared_scenario};
use super::{endpoints, guarantees};
use crate::check::grade::Grade;
use crate::check::objectives::{format_value, measure, measure_all};
use crate::i18n::text::{render_attribute, render_text, translate};
use crate::present::harm::{Experience, HarmKind, Standard};
use crate::run::design::{PAID_SHIPPED, Run, SpanKind, member_names, part_leader};
use crate::run::experiment::{Experiment, Options};

/// The least time for which even an overloaded run is measured, so that it has figures and a diagnosis.
const MIN_SECONDS: u64 = 4;
/// During a failure, utilization is measured for this long before the repair, when the traffic has shifted.
const DEGRADED_SECONDS: u64 = 5;
/// Fewer waiting messages than this are no backlog.
const MIN_BACKLOG: f64 = 20.0;

/// A [`Job`] in progress.
pub struct JobRunner {
    key: Key,
    experience: Experience,
    /// The time of the next sample. The first is a second before the end of the warm-up, and has only the leaders.
    next_sample: u64,
    samples: Samples,
    max_violated_seconds: Option<u64>,
    warm_ups: WarmUps,
    /// The scenario under which to keep this run's warm-up, until that has been done.
    shared: Option<Scenario>,
}

#[derive(Default)]
struct Samples {
    /// The measured seconds so far.
    seconds: u64,
    successes: f64,
    tallies: Vec<Tally>,
    impact: ImpactMeter,
    usage: UsageMeter,
    calls: CallMeter,
    given_up_in_warm_up: Vec<[u64; 2]>,
    /// The waiting messages of each queue at each sample.
    queues: BTreeMap<usize, Vec<u32>>,
    /// The last sample at which a global balancer avoided a region, and that region's entry point.
    last_avoided: Option<(usize, usize)>,
    /// Each member's leader a second before the failure.
    leaders_before_failure: Vec<Option<String>>,
    /// Each member's leader a second before the repair.
    leaders_before_repair: Vec<Option<String>>,
}

impl Samples {
    fn record(&mut self, run: Run<'_>, repaired_at: Option<u64>) {
        self.seconds = (run.now() - run.design().warm_up) / SECOND;
        for (index, part) in run.design().parts.iter().enumerate() {
            if part.category == Category::Queue && !run.design().keeps_dead_letters(index) {
                self.queues.entry(index).or_default().push(run.stats(index).queued);
            }
            if part.category == Category::GlobalBalancer {
                // A standby's health does not affect the traffic while the first region is healthy.
                let active = if part.settings.choice("routing") == "failover" { 1 } else { usize::MAX };
                let mut regions = part.steps.iter().map(|step| step.to).take(active).enumerate();
                if let Some((_, entry)) = regions.find(|(region, _)| run.is_region_unhealthy(index, *region))
                {
                    self.last_avoided = Some((self.seconds as usize, entry));
                }
            }
            if part.category == Category::Users && self.seconds > 0 {
                self.successes += run.stats(index).goodput;
            }
        }
        if self.seconds == 0 {
            self.given_up_in_warm_up = given_up(run);
            return;
        }
        let ended = run.ended_spans().take_while(|span| span.end + SECOND > run.now());
        let requests: Vec<_> = ended.filter(|span| span.kind == SpanKind::Request).collect();
        self.tallies.iter_mut().for_each(|tally| tally.record_second(run, &requests));
        self.impact.record_second(run, &requests);
        self.calls.record_second(run);
        if repaired_at.is_none_or(|at| (self.seconds..self.seconds + DEGRADED_SECONDS).contains(&at)) {
            self.usage.record_second(run);
        }
    }

    /// Returns the worst backlog. Its growth is judged from the second `since` on.
    fn backlog(&self, run: Run<'_>, since: usize) -> Option<Backlog> {
        let backlogs = self.queues.iter().filter_map(|(part, lengths)| {
            // Batching alone can hold back half a second's worth of messages.
            let usual = lengths[0] + (run.stats(*part).rate / 2.0).max(MIN_BACKLOG) as u32;
            let peak = *lengths.iter().max()?;
            let last = *lengths.last()?;
            // Comparing the low points ignores a backlog that rises and falls.
            let recent = lengths.get(since..)?;
            let lows = recent.chunks(recent.len().div_ceil(3).max(1)).map(|third| third.iter().min());
            let published = run.stats(*part).totals.calls.max(1) as f64;
            (peak > usual).then(|| Backlog {
                queue: run.design().parts[*part].name.clone(),
                peak,
                consumed_share: Fixed::new(1.0 - f64::from(last.saturating_sub(lengths[0])) / published),
                remains: last > usual,
                is_growing: last > usual && lows.is_sorted_by(|earlier, later| earlier < later),
            })
        });
        backlogs.max_by_key(|backlog| (backlog.is_growing, backlog.remains, backlog.peak))
    }
}

impl JobRunner {
    pub(super) fn new(job: &Job, warm_ups: WarmUps) -> Result<Self, Problems> {
        let options = Options { watch_invariants: job.key.checks_guarantees(), ..Options::SWEEP };
        let warm_up = job.scenario.workload.warm_up.nanos();
        let (experiment, leaders, next_sample, shared) = match warm_ups.fork(job)? {
            Some((experiment, leaders)) => (experiment, leaders, warm_up, None),
            None => {
                let experiment = Experiment::open_with(&job.scenario, options)?;
                (experiment, Vec::new(), warm_up.saturating_sub(SECOND), shared_scenario(job))
            }
        };
        let objectives = experiment.document().all_objectives();
        let tallies = objectives.iter().cloned().map(Tally::new).collect();
        let failure = experiment.design().filter(|_| matches!(job.key.case, Case::Failure(..)));
        let impact = failure.map(|run| ImpactMeter::new(run, &objectives)).unwrap_or_default();
        Ok(Self {
            key: job.key.clone(),
            experience: Experience::of(experiment),
            next_sample,
            samples: Samples { tallies, impact, leaders_before_failure: leaders, ..Samples::default() },
            max_violated_seconds: job.max_violated_seconds,
            warm_ups,
            shared,
        })
    }

    /// Frees the run, and returns the warm-ups for [`Job::start`].
    pub fn into_warm_ups(self) -> WarmUps {
        self.warm_ups
    }

    /// Runs about `budget_events` events at most. Returns the result once the job is done.
    pub fn advance(&mut self, budget_events: u64) -> Option<JobResult> {
        // A warm-up that other jobs share is saved 1 ns before it ends.
        let saves_warm_up =
            self.shared.is_some() && self.next_sample == self.experience.run.metrics().warm_up;
        let until = if saves_warm_up { self.next_sample - 1 } else { self.next_sample };
        if !self.experience.run.advance(until, budget_events).done {
            return None;
        }
        if saves_warm_up && let Some(scenario) = self.shared.take() {
            self.warm_ups.keep(scenario, &self.experience.run, &self.samples.leaders_before_failure);
            return None;
        }
        if matches!(self.key.case, Case::Failure(..)) {
            self.experience.read_requests();
        }
        let run = self.experience.run.design().expect("a review runs designs");
        if run.now() < self.next_sample {
            // The run has hit one of the engine's limits.
            return Some(self.result(run, 0, &[]));
        }
        let planned = (self.experience.run.duration() - run.design().warm_up) / SECOND;
        let repaired_at =
            matches!(self.key.case, Case::Failure(..)).then(|| planned.saturating_sub(RECOVERY_SECONDS));
        self.next_sample += SECOND;
        let leaders = || {
            member_names(&self.experience.run).map(|name| part_leader(&self.experience.run, name)).collect()
        };
        if run.now() < run.design().warm_up {
            self.samples.leaders_before_failure = leaders();
            return None;
        }
        self.samples.record(run, repaired_at);
        if repaired_at == Some(self.samples.seconds + 1) {
            self.samples.leaders_before_repair = leaders();
        }
        let Samples { seconds, tallies, calls, .. } = &self.samples;
        // A run without a failure stops early once a violation is certain.
        let Some(repaired_at) = repaired_at.map(|at| at as usize) else {
            let is_surely_violated = *seconds >= MIN_SECONDS.max(planned / 4)
                && tallies.iter().any(|tally| tally.is_surely_violated(planned))
                && measure_all(&self.experience.run).iter().any(|it| it.grade == Grade::Broken);
            return (is_surely_violated || *seconds >= planned).then(|| self.result(run, 0, &[]));
        };
        // A replay with a limit is judged from its first second, and any other run only after the repair.
        let first_judged = if self.max_violated_seconds.is_some() { 1 } else { repaired_at + 1 };
        if (*seconds as usize) < first_judged {
            return None;
        }
        let returned_at = self.samples.last_avoided.map_or(0, |(second, _)| second + 1);
        let assessments: Vec<_> =
            tallies.iter().map(|tally| tally.assess(run, repaired_at, returned_at)).collect();
        if self.max_violated_seconds.is_some_and(|most| assessments.iter().any(|it| it.proven_seconds > most))
        {
            let result = self.result(run, repaired_at, &assessments);
            return Some(JobResult { effect: None, ..result });
        }
        // A paid order counts as unshipped only long after the failure.
        let awaits_shipments = self.key.checks_guarantees()
            && run.design().promises().iter().any(|promise| promise.id == PAID_SHIPPED);
        let is_settled = assessments.iter().all(|assessment| assessment.is_settled)
            && !awaits_shipments
            && !calls.calls(run).iter().any(|calls| calls.still_fail(&[]))
            && self.samples.backlog(run, repaired_at).is_none_or(|backlog| !backlog.remains);
        (is_settled || *seconds >= planned).then(|| self.result(run, repaired_at, &assessments))
    }

    fn result(&self, run: Run<'_>, repaired_at: usize, assessments: &[Assessment]) -> JobResult {
        let experiment = &self.experience.run;
        let samples = &self.samples;
        let verdicts = measure_all(experiment);
        let graded = |grade| verdicts.iter().filter(move |verdict| verdict.grade == grade);
        let violation = graded(Grade::Broken).next().map(|verdict| {
            translate("review-violation", &[("name", verdict.label()), ("verdict", verdict.sentence())])
        });
        let is_violated = |second: &usize| assessments.iter().any(|it| it.violated[*second]);
        let violated_seconds: Vec<usize> = (0..samples.seconds as usize).filter(is_violated).collect();
        let effect = assessments.iter().map(|assessment| assessment.outcome).max().map(|outcome| {
            // The table must not say "Held" about a run whose own verdict is a violation.
            let outcome = if violation.is_some() { outcome.max(Outcome::Inconclusive) } else { outcome };
            (outcome, violated_seconds.len() as u64)
        });
        let violated = (0..verdicts.len()).filter(|index| {
            verdicts[*index].grade == Grade::Broken
                || assessments.get(*index).is_some_and(|it| it.outcome >= Outcome::Recovered)
        });
        let violated: Vec<usize> = violated.collect();
        let is_only_lag = !violated.is_empty()
            && violated.iter().all(|index| verdicts[*index].objective.metric == Metric::Lag);
        let lag = graded(Grade::Broken).next().filter(|_| is_only_lag).map(|verdict| {
            let figures = [verdict.value.unwrap_or_default(), verdict.objective.limit];
            let figures = figures.map(|value| format_value(Metric::Lag, value));
            let args = [("name", verdict.label()), ("value", figures[0].clone())];
            (translate("review-why-lag", &args), figures)
        });
        let (lag_violation, lag_and_limit) = lag.unzip();
        let figure = |metric| measure(experiment, &Objective::new(metric, 1.0)).value.map(Fixed::new);
        let led_parts = member_names(experiment).filter(|name| part_leader(experiment, name).is_some());
        let at_end = matches!(effect, Some((Outcome::NotRecovered, _)));
        let mut causes =
            causes(run, at_end, (violation.is_some() || effect.is_some()) && !is_only_lag).into_iter();
        let avoided =
            samples.last_avoided.filter(|(at, _)| at + RECOVERED_SECONDS >= samples.seconds as usize);
        let leaders = member_names(experiment)
            .zip(samples.leaders_before_failure.iter().zip(&samples.leaders_before_repair));
        let failed_over = leaders.filter(|(_, pair)| matches!(pair, (Some(old), Some(new)) if old != new));
        let id = RunId { key: self.key.clone(), seconds: run.now().div_ceil(SECOND) };
        JobResult {
            failed_over: failed_over.map(|(name, _)| name.to_owned()).collect(),
            violated_guarantees: if self.key.checks_guarantees() {
                guarantees::violated(experiment, &id)
            } else {
                Vec::new()
            },
            run: id,
            trace_hash: experiment.trace_hash(),
            violation,
            lag_violation,
            lag_and_limit,
            violated,
            undecided: graded(Grade::Undecided).map(|verdict| verdict.label()).collect(),
            p99_ms: figure(Metric::Latency(99.0)),
            goodput: Fixed::new(samples.successes / samples.seconds.max(1) as f64),
            error_percent: figure(Metric::Errors).unwrap_or_default(),
            endpoints: match self.key.case {
                Case::Load(_) => endpoints::measure(experiment, run, samples.seconds),
                _ => Vec::new(),
            },
            usages: samples.usage.usages(run),
            calls: samples.calls.calls(run),
            failed_messages: failed_messages(run, &samples.given_up_in_warm_up),
            led_parts: led_parts.map(str::to_owned).collect(),
            backlog: samples.backlog(run, repaired_at),
            avoided_region: avoided.map(|(_, entry)| run.design().parts[entry].name.clone()),
            remedy: remedy(experiment),
            cause: causes.next(),
            other_causes: causes.collect(),
            effect,
            harm: effect.and_then(|_| worst_harm(&self.experience, run.design().warm_up)),
            impact: samples.impact.impact(experiment, run, &violated_seconds),
        }
    }
}

/// The worst harm to the requests since the time `from`, with its sentence.
fn worst_harm(experience: &Experience, from: Nanos) -> Option<(HarmKind, String)> {
    let standard = Standard::since(from);
    let account = standard.account(experience);
    account.service_harm().map(|harm| (harm.kind, account.describe(harm, standard.slow_after) + "."))
}

fn remedy(experiment: &Experiment) -> Option<PartRemedy> {
    let remedy = experiment.checks().remedy()?;
    let part = remedy.node?.split('.').next()?.to_owned();
    Some(PartRemedy { part, action: remedy.action, text: remedy.sentence })
}

/// Ranks the incidents' causes by failed requests, and then by duration. With `at_end`, they must be ongoing.
/// With `for_users`, consumers and stream processors are ruled out, because no user waits for them.
fn causes(run: Run<'_>, at_end: bool, for_users: bool) -> Vec<Cause> {
    let since = if at_end { run.now() - 3 * SECOND } else { run.design().warm_up };
    let parts = &run.design().parts;
    let mut incidents = run.diagnosis().incidents;
    let is_asynchronous = |part: usize| parts[part].consumes().or(parts[part].reads_from).is_some();
    incidents.retain(|incident| !(for_users && incident.part().is_some_and(is_asynchronous)));
    incidents.sort_by_key(|it| Reverse((it.failed_requests, it.to - it.from, it.from)));
    let mut causes: Vec<Cause> = Vec::new();
    for incident in incidents.iter().filter(|incident| incident.to > since) {
        let sentence = &incident.sentence;
        let no_name = |_| String::new();
        let cause = Cause {
            part: incident.part().map(|part| parts[part].name.clone()),
            kind: if sentence.id == "design-retry-storm" { "retries" } else { incident.cause() }.to_owned(),
            text: render_attribute(sentence, "past", no_name)
                .unwrap_or_else(|| render_text(sentence, no_name)),
        };
        if !causes.iter().any(|it| it.is_like(&cause)) {
            causes.push(cause);
        }
    }
    causes
}
