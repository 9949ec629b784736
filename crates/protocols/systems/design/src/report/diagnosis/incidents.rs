//! Joins the findings of consecutive seconds into incidents. Several can be open at once.
//!
//! Each finding first becomes an [`Incident`] that lasts one second. It then extends an open incident or starts a new
//! one. An incident keeps the sentence of its *most telling* second, which is the one that best shows its cause.

use std::cmp::Ordering;
use std::ops::Range;
use std::sync::Arc;

use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::drain::QueueTrend;
use super::observer::{Mark, TICK};
use super::symptoms::{Evidence, HARM_OF_TOLERATED_FAILURES, RECOVERY};
use super::{Cause, Finding};
use crate::spec::Category;

/// The longest pause within one incident.
const MAX_GAP: Nanos = 2 * SECOND;
/// The same between the exits of two pods, while a rollout waits for a new pod to become ready.
const ROLLOUT_GAP: Nanos = 30 * SECOND;
/// An incident without failed requests is reported if it was seen for this many seconds, or did this much harm.
/// Anything less can happen by chance in a healthy design.
const MIN_SECONDS: u32 = 3;
const MIN_HARM: f64 = 20.0;
/// The same for an outage, which does not happen by chance.
const MIN_OUTAGE_HARM: f64 = 1.0;
/// An overload that follows another incident and is over within this time is only the end of that incident.
const AFTERMATH: Nanos = 2 * SECOND;
/// How long after the end of its trigger an overload can take to show.
const BUILD_UP: Nanos = SECOND;

/// A period of trouble with one cause.
#[derive(Clone, Debug)]
pub struct Incident {
    /// When its effects began, to the second.
    pub from: Nanos,
    /// When they ended, or the current time.
    pub to: Nanos,
    /// The users' requests that failed in that time, except those of the warm-up or of a simultaneous incident.
    pub failed_requests: u64,
    /// The sentence that names its cause. Its message has the past tense as the attribute `past`.
    pub sentence: Text,
    /// The finding of its most telling second.
    pub(super) finding: Finding,
    /// How well that second shows the cause. See [`Evidence::severity`].
    severity: f64,
    /// The longest queue of its part at the end of a second.
    pub(super) longest_queue: u32,
    queues: QueueTrend,
    /// The most calls that arrived at its part in one second.
    pub(super) peak_rate: u64,
    /// The highest load of its part in one second.
    pub(super) peak_load: f64,
    /// The running sums at its start and at its end.
    pub(super) marks: [Arc<Mark>; 2],
    /// One bit for each part that held up the saturated workers in its most telling second.
    pub(super) awaited_parts: u64,
    /// The failing part whose calls have overloaded this one, which is its fallback.
    replaced_part: Option<usize>,
    /// Whether it is an overload that began together with the loss of its part's pods.
    has_lost_pods: bool,
    /// The cache whose misses go to the saturated resource.
    cache: Option<usize>,
    /// Whether it began while a global balancer considered a region unhealthy that it had been using.
    follows_failover: bool,
    /// The outages that were over by the end of its first second, each with its part and the time that it lasted.
    past_outages: Vec<(usize, Range<Nanos>)>,
    /// The sentence that says why nothing took over: no healthy region was left, or a consumer group was waiting.
    pub(super) missing_failover: Option<Text>,
    /// Whether no request depends on its part, and that part takes no load off others as a cache does.
    is_optional: bool,
    /// One bit for each part that has had a backlog during it.
    backlogs: u64,
    /// Whether any request has failed during it, for whatever cause.
    saw_failures: bool,
    /// Whether it lasts until the current time.
    pub(super) is_ongoing: bool,
    /// When its cause was last seen, rather than only a symptom.
    confirmed_at: Nanos,
    /// By how much the harm of the seconds that `sentence` fits exceeds that of the others.
    lead: f64,
    pub(super) seconds: u32,
    pub(super) harm: f64,
}

impl Incident {
    /// Returns the part that caused it, or `None` if the evidence does not point to one part.
    pub fn part(&self) -> Option<usize> {
        self.finding.culprit()
    }

    /// Returns the kind of its cause: `down`, `partition`, `disk`, `slow`, `overload`, `errors`, `timeouts`, `delay`,
    /// `limit`, `restarts`, `checkpoints`, `startup` or `unclear`.
    pub fn cause(&self) -> &'static str {
        self.finding.cause.id()
    }

    /// Returns the sentence that says how long it lasted and how many requests failed.
    pub fn effect(&self) -> Text {
        self.describe_effect(self.failed_requests > 0 || !self.saw_failures)
    }

    /// Like [`Self::effect`], but it leaves the failed requests out unless `states_failures` is set.
    pub(super) fn describe_effect(&self, states_failures: bool) -> Text {
        let id = match (self.is_ongoing, self.failed_requests) {
            (false, _) if !states_failures => "design-incident-period",
            (false, 0) => "design-incident-no-failures",
            (false, _) => "design-incident-failures",
            (true, _) if !states_failures => "design-incident-ongoing",
            (true, 0) => "design-incident-ongoing-no-failures",
            (true, _) => "design-incident-ongoing-failures",
        };
        let text = Text::new(id).with("from", self.from / SECOND).with("to", self.to.div_ceil(SECOND));
        text.with("count", self.failed_requests)
    }

    /// Returns true if this is an overload or a limit that took effect when an incident of another kind ended, or the
    /// overload of a fallback during the incident of the part that it replaces, or of a service that is losing pods.
    pub(super) fn is_triggered_by(&self, before: &Self) -> bool {
        // Without a backlog, retries, cache misses or a failover to sustain it, a late overload is due to the traffic.
        let refills_cache = self.cache == Some(before.finding.part);
        let is_plain =
            self.sentence.id.starts_with("design-saturated") && !self.follows_failover && !refills_cache;
        if is_plain && !self.queues.is_draining() && self.to > before.to + RECOVERY {
            return false;
        }
        if self.lacks_pods_of(before) || (self.replaced_part.is_some() && self.replaced_part == before.part())
        {
            return (before.from..=before.to + BUILD_UP).contains(&self.from);
        }
        let can_follow = self.cause() == "overload" || matches!(self.finding.cause, Cause::Limit(_));
        // Optional calls that fail quickly hold no load back that could be released.
        let is_harmless =
            before.is_optional && before.harm <= 2.0 * HARM_OF_TOLERATED_FAILURES * f64::from(before.seconds);
        // Limits, circuit breakers and health checks hold load back, so they cannot overload another part.
        let is_trigger = (before.part().is_some()
            || matches!(before.finding.cause, Cause::DelayedBehind(..)))
            && !is_harmless
            && before.cause() != self.cause()
            && !before.finding.cause.is_reaction()
            && !matches!(before.finding.cause, Cause::Limit(_) | Cause::LimitOrOutage(_));
        let release = self.end_of_outage(before).unwrap_or(before.to);
        // Requests in the failed region still time out while the others already get its traffic.
        let earliest =
            if self.follows_failover { before.from + 1 } else { before.to.min(release).max(before.from + 1) };
        let follows = (earliest..=before.to + BUILD_UP).contains(&self.from)
            || (release..=release + BUILD_UP).contains(&self.from);
        can_follow && is_trigger && follows
    }

    /// Returns true if this is the overload of a service, and `other` the loss of its pods.
    fn lacks_pods_of(&self, other: &Self) -> bool {
        matches!(other.finding.cause, Cause::PodsUnreachable)
            && (self.finding.part, self.cause()) == (other.finding.part, "overload")
    }

    /// Returns true if this overload follows a calm period, and would not be an incident yet when its pods begin to exit.
    fn begins_with_lost_pods(&self, other: &Self) -> bool {
        let chance = (Nanos::from(MIN_SECONDS) * SECOND).min(self.from);
        self.lacks_pods_of(other) && (self.from..self.to.min(self.from + chance)).contains(&other.from)
    }

    /// Returns true if this overload only works off the calls that piled up during an earlier incident.
    pub(super) fn is_backlog_of(&self, before: &Self) -> bool {
        self.queues.is_draining() && self.replaced_part.is_none() && self.is_triggered_by(before)
    }

    /// Returns the start of the second in which the outage behind an earlier incident ended. The calls that it held back
    /// then arrive all at once, whether its other effects have already ended or still go on.
    fn end_of_outage(&self, before: &Self) -> Option<Nanos> {
        let (_, outage) = self.past_outages.iter().find(|(part, _)| *part == before.finding.part)?;
        let is_its_cause = matches!(before.finding.cause, Cause::Outage(_))
            && outage.start <= before.to
            && before.from < self.from;
        is_its_cause.then_some((outage.end + TICK) / SECOND * SECOND)
    }

    /// Adds the effects of an incident that this one has triggered, or that continues it.
    pub(super) fn absorb(&mut self, consequence: &Self) {
        if consequence.to >= self.to {
            (self.to, self.marks[1]) = (consequence.to, Arc::clone(&consequence.marks[1]));
        }
        self.is_ongoing |= consequence.is_ongoing;
        self.failed_requests += consequence.failed_requests;
        self.saw_failures |= consequence.saw_failures;
        self.harm += consequence.harm;
    }

    pub(super) fn has_cause_of(&self, other: &Self) -> bool {
        self.finding.is_like(&other.finding)
    }

    /// Returns true if the second `next` belongs to this incident, although it has another cause.
    fn continues_with(&self, next: &Self) -> bool {
        let (cause, next_cause) = (self.finding.cause, next.finding.cause);
        // Refused calls are neither the beginning nor the end of a lack of capacity.
        if let (Cause::PodsUnreachable, other) | (other, Cause::PodsUnreachable) = (cause, next_cause)
            && matches!(other, Cause::Saturated(_) | Cause::Slow(..) | Cause::Limit(_))
        {
            return false;
        }
        // A problem that has been tolerated so far does not explain the requests that another part fails.
        let is_tolerated = self.seconds > 1 && !self.saw_failures;
        let fails_elsewhere =
            next.failed_requests > 0 && next.part().is_some_and(|part| part != self.finding.part);
        let lingers = next_cause.is_symptom()
            && !cause.is_symptom()
            && next.from < self.confirmed_at + RECOVERY
            && !(is_tolerated && fails_elsewhere);
        // The first second may show only a symptom, because it has only the beginning of the trouble.
        let was_onset = (cause.is_symptom() || matches!(cause, Cause::Limit(_)))
            && !cause.is_startup()
            && self.seconds == 1
            && next.from == self.to;
        // A recovery is only a guess, which evidence of a longer or slower link replaces.
        let is_explained = self.finding.part == next.finding.part
            && ((cause.is_recovery() && next.cause() == "delay")
                || (next_cause.is_recovery() && self.cause() == "delay"));
        let is_sequel = self.finding.part == next.finding.part
            && match (cause, next_cause) {
                // A circuit breaker opens only because of earlier trouble.
                (_, Cause::Breaker(..)) => true,
                // An order is compensated only because of earlier trouble.
                (_, Cause::DoomedOrders(orders)) => !orders.history.is_declined,
                // The calls that were waiting time out after the part has caught up.
                (Cause::Saturated(_) | Cause::Slow(..), Cause::Unanswered) => next.from == self.to,
                // The setting behind these symptoms may show only later.
                (Cause::NoBackend, Cause::Limit(limit)) => limit.is_timeout(),
                (Cause::LimitOrOutage(_), Cause::Limit(_)) => true,
                // A part that never became ready has had this problem from the start.
                (
                    Cause::Starting,
                    Cause::Limit(_) | Cause::LimitOrOutage(_) | Cause::Unanswered | Cause::Errors,
                ) => next.from == self.to,
                _ => false,
            };
        lingers || was_onset || is_explained || is_sequel
    }

    pub(super) fn extend(&mut self, next: Self) {
        let rank = |incident: &Self| {
            let cause = incident.finding.cause;
            (
                !cause.is_symptom(),
                matches!(cause, Cause::LimitOrOutage(_)),
                !cause.is_recovery() && !cause.is_reaction(),
            )
        };
        if !next.finding.cause.is_symptom() {
            self.confirmed_at = next.to;
        }
        self.absorb(&next);
        self.queues.extend(next.queues, next.to - self.from);
        self.seconds += next.seconds;
        self.backlogs |= next.backlogs;
        // A cause is more telling than a symptom. Among equals, the sentence that fits most of the harm wins.
        let is_more_telling = match rank(&next).cmp(&rank(self)) {
            Ordering::Less => false,
            Ordering::Equal if next.sentence.id == self.sentence.id => {
                self.lead += next.lead;
                next.severity > self.severity
            }
            Ordering::Equal => {
                let is_overtaken = next.lead > self.lead;
                self.lead = (self.lead - next.lead).abs();
                is_overtaken
            }
            Ordering::Greater => {
                self.lead = next.lead;
                true
            }
        };
        if is_more_telling {
            if next.finding.part != self.finding.part {
                (self.longest_queue, self.missing_failover) = (0, None);
                (self.peak_rate, self.peak_load) = (0, 0.0);
            }
            (self.finding, self.sentence, self.severity) = (next.finding, next.sentence, next.severity);
            (self.is_optional, self.awaited_parts) = (next.is_optional, next.awaited_parts);
        }
        if next.finding.part == self.finding.part {
            self.missing_failover = self.missing_failover.take().or(next.missing_failover);
            self.longest_queue = self.longest_queue.max(next.longest_queue);
            self.peak_rate = self.peak_rate.max(next.peak_rate);
            self.peak_load = self.peak_load.max(next.peak_load);
        }
    }

    /// Returns true if a setting fails a share of the calls throughout the run.
    pub(super) fn is_steady(&self) -> bool {
        matches!(self.sentence.id, "design-declining" | "design-declining-retried" | "design-error-rate")
    }

    /// Returns true if it is normal operation: steady errors that fail no request.
    pub(super) fn is_routine(&self) -> bool {
        self.is_steady() && self.failed_requests == 0
    }

    /// Returns the longest pause after which it can continue.
    fn longest_gap(&self) -> Nanos {
        match self.finding.cause {
            // Its effects can appear well after its end, such as at a job's next checkpoint.
            Cause::Outage(_) => RECOVERY,
            Cause::PodsUnreachable => ROLLOUT_GAP,
            // Any pause is chance.
            _ if self.is_steady() => Nanos::MAX,
            _ => MAX_GAP,
        }
    }

    /// Returns true if the second `next` has the same cause, and follows soon enough.
    fn recurs_in(&self, next: &Self) -> bool {
        let gap = match next.finding.cause {
            cause if cause.is_recovery() => Nanos::MAX,
            // The same fault can strike twice.
            Cause::Outage(_) => MAX_GAP,
            _ => self.longest_gap().min(next.longest_gap()),
        };
        self.has_cause_of(next) && next.from.saturating_sub(self.to) <= gap
    }

    fn is_reported(&self, now: Nanos) -> bool {
        let is_whole_run = self.from == 0 && self.to == now;
        let least_harm =
            if matches!(self.finding.cause, Cause::Outage(_)) { MIN_OUTAGE_HARM } else { MIN_HARM };
        let is_lasting = self.seconds >= MIN_SECONDS || self.harm >= least_harm || is_whole_run;
        self.failed_requests > 0 || (is_lasting && !self.finding.cause.is_startup())
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Incidents {
    /// Snapshots share this list.
    earlier: Arc<Vec<Incident>>,
    /// The incidents that can still continue.
    open: Vec<Incident>,
}

impl Incidents {
    /// Adds the time from `start` to `end`, for which `evidence` stands.
    pub(super) fn record(&mut self, evidence: &Evidence<'_>, start: &Arc<Mark>, end: &Arc<Mark>) {
        // A mark is taken at the first event after its tick.
        let [from, to] = [start.time, end.time].map(|time| time / TICK * TICK);
        for ended in
            self.open.extract_if(.., |incident| from.saturating_sub(incident.to) > incident.longest_gap())
        {
            if ended.is_reported(Nanos::MAX) {
                Arc::make_mut(&mut self.earlier).push(ended);
            }
        }
        let failed = end.failed_requests - start.failed_requests;
        let mut findings = evidence.causes();
        let does_harm = |finding: &Finding| {
            let has_just_begun =
                matches!(finding.cause, Cause::Outage(_)) && evidence.parts[finding.part].is_outage_new;
            finding.harm > 0.0 && !matches!(finding.cause, Cause::CatchingUp) && !has_just_begun
        };
        findings.retain(|finding| failed > 0 || does_harm(finding));
        if findings.is_empty() && failed > 0 {
            findings.push(Finding::new(0, Cause::Unclear));
        }
        let behind = (0..evidence.parts.len()).filter(|part| evidence.parts[*part].is_behind);
        let backlogs = behind.map(|part| 1 << part).sum();
        let failures =
            divide_failures(evidence, &findings, start.time, end.measured_failures - start.measured_failures);
        let past_outage = |part: usize| {
            let suspect = evidence.parts[part].suspect.filter(|suspect| suspect.outage.is_over)?;
            Some((part, suspect.since..suspect.last_seen))
        };
        let seconds = findings.iter().zip(failures).map(|(finding, failed_requests)| Incident {
            from,
            to,
            failed_requests,
            sentence: evidence.describe(&finding.without_recovery()),
            finding: *finding,
            severity: evidence.severity(finding),
            longest_queue: evidence.queue_length(finding.part),
            queues: match finding.cause {
                Cause::Saturated(_) => QueueTrend::new(evidence),
                _ => QueueTrend::default(),
            },
            peak_rate: evidence.arrival_rate(finding.part).round() as u64,
            peak_load: evidence.parts[finding.part].saturated.map_or(0.0, |usage| usage.load),
            marks: [start, end].map(Arc::clone),
            awaited_parts: evidence.awaited_parts(finding.part).fold(0, |bits, part| bits | 1 << part),
            replaced_part: evidence
                .replaced_by(finding.part)
                .filter(|_| matches!(finding.cause, Cause::Saturated(_))),
            has_lost_pods: false,
            cache: match finding.cause {
                Cause::Saturated(usage) => evidence.cache_before(usage.store.unwrap_or(finding.part)),
                _ => None,
            },
            is_optional: !evidence.is_essential(finding.part)
                && evidence.spec(finding.part).category != Category::Cache,
            backlogs,
            follows_failover: evidence
                .unhealthy_regions()
                .any(|(balancer, region)| evidence.run.ledger().activity.parts[balancer].waits[region] > 0),
            past_outages: (0..evidence.parts.len()).filter_map(past_outage).collect(),
            missing_failover: evidence
                .describe_missing_failover(finding)
                .or_else(|| evidence.describe_session_wait(finding)),
            saw_failures: failed > 0,
            is_ongoing: false,
            confirmed_at: to,
            lead: finding.harm,
            seconds: 1,
            harm: finding.harm + failed_requests as f64,
        });
        // The main finding comes last, so that it cannot take over an incident that another finding continues.
        for (index, next) in seconds.enumerate().collect::<Vec<_>>().into_iter().rev() {
            self.add(next, index == 0);
        }
        // The effects of an incident last until the backlog that it caused is gone.
        let catching_up = (0..evidence.parts.len()).filter(|part| evidence.parts[*part].is_catching_up);
        let catching_up: u64 = catching_up.map(|part| 1 << part).sum();
        for incident in &mut self.open {
            if findings.is_empty()
                && incident.backlogs & catching_up != 0
                && incident.to == from
                && !incident.finding.cause.is_symptom()
            {
                incident.to = to;
            }
        }
    }

    fn add(&mut self, next: Incident, is_main: bool) {
        let is_recent = |open: &Incident| open.to + MAX_GAP >= next.from;
        let same = self.open.iter().rposition(|open| open.recurs_in(&next));
        let latest = (0..self.open.len())
            .filter(|index| self.open[*index].to < next.to && is_recent(&self.open[*index]));
        let latest = latest.max_by_key(|index| (self.open[*index].to, self.open[*index].harm as u64));
        let related = latest.filter(|index| is_main && self.open[*index].continues_with(&next));
        match same.or(related) {
            Some(index) => self.open[index].extend(next),
            None => self.open.push(next),
        }
    }

    /// Returns the incidents that are worth reporting at the time `now`, oldest first. Those of the
    /// warm-up are left out, unless they led to a later one.
    pub(super) fn into_list(self, now: Nanos, warm_up: Nanos) -> Vec<Incident> {
        let open = self.open.into_iter().filter(|incident| incident.is_reported(now));
        let mut all: Vec<Incident> = self.earlier.iter().cloned().chain(open).collect();
        // An overload can seem to precede the loss of pods that causes it, because a busy part has bad seconds by chance.
        for index in 0..all.len() {
            if let Some(trigger) = all.iter().find(|other| all[index].begins_with_lost_pods(other)) {
                (all[index].from, all[index].has_lost_pods) = (trigger.from, true);
            }
        }
        all.sort_by_key(|it| (it.from, it.replaced_part.is_some() || it.has_lost_pods));
        let with_failures = all.iter().filter(|incident| incident.failed_requests > 0);
        let failure_periods: Vec<_> = with_failures.map(|incident| (incident.from, incident.to)).collect();
        let mut incidents: Vec<Incident> = Vec::new();
        for mut incident in all {
            incident.is_ongoing = incident.to >= now;
            // Another incident may have failed requests during a pause in this one.
            incident.saw_failures |=
                failure_periods.iter().any(|(from, to)| incident.from <= *from && *to <= incident.to);
            let is_brief = !incident.is_ongoing && incident.to <= incident.from + AFTERMATH;
            match incidents.iter_mut().rfind(|before| incident.is_triggered_by(before)) {
                Some(trigger) if is_brief => trigger.absorb(&incident),
                Some(trigger) => {
                    trigger.saw_failures |= incident.saw_failures;
                    incidents.push(incident);
                }
                None => incidents.push(incident),
            }
        }
        let is_measured = |incident: &Incident| {
            incident.to > warm_up || incident.is_ongoing || incident.failed_requests > 0
        };
        let matters = |incident: &&Incident| {
            is_measured(incident)
                || incidents.iter().any(|later| is_measured(later) && later.is_triggered_by(incident))
        };
        incidents.iter().filter(matters).cloned().collect()
    }
}

/// Divides the `failed` requests since `start` among the findings. A request counts toward the cause that its trace
/// shows, and otherwise toward the main finding, which is the first.
fn divide_failures(evidence: &Evidence<'_>, findings: &[Finding], start: Nanos, failed: u64) -> Vec<u64> {
    let mut counts = vec![0; findings.len()];
    if findings.len() > 1 && failed > 0 {
        let causes = evidence.failure_causes(start).into_iter();
        let measured = causes.filter(|(started, _)| *started >= evidence.run.design().warm_up);
        let blamed = measured.filter_map(|(_, cause)| {
            let alike = findings.iter().position(|finding| finding.is_like(&cause));
            alike.or_else(|| findings.iter().position(|finding| finding.part == cause.part))
        });
        blamed.take(failed as usize).for_each(|finding| counts[finding] += 1);
    }
    let assigned: u64 = counts.iter().sum();
    if let Some(main) = counts.first_mut() {
        *main += failed - assigned;
    }
    counts
}
