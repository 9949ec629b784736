//! Joins the findings of consecutive seconds into incidents, and sums up the run.

use std::cmp::Ordering;
use std::sync::Arc;

use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::observer::{Mark, Observer, TICK};
use super::sentence::{MOST, percent};
use super::symptoms::{Evidence, RECOVERY};
use super::{Cause, Finding};
use crate::ledger::activity::Sum;
use crate::report::Run;
use crate::spec::Category;

/// The longest pause within one incident.
const MAX_GAP: Nanos = 2 * SECOND;
/// An incident without failed requests is reported if it was seen for this many seconds, or did this much harm.
/// Anything less can happen by chance in a healthy design.
const MIN_SECONDS: u32 = 3;
const MIN_HARM: f64 = 20.0;
/// The share of the worst incident's harm from which the summary also mentions a second one.
const NOTABLE_SHARE: f64 = 0.1;

/// A period of trouble with one cause.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Incident {
    /// When its effects began, to the second.
    pub from: Nanos,
    /// When they ended, or the current time.
    pub to: Nanos,
    /// The users' requests that failed in that time.
    pub failed_requests: u64,
    /// The sentence that names its cause. Its message has the past tense as the attribute `past`.
    pub sentence: Text,
    /// The finding of its most telling second.
    finding: Finding,
    /// When its cause was last seen, rather than only a symptom.
    confirmed_at: Nanos,
    /// By how much the harm of the seconds that `sentence` fits exceeds that of the others.
    lead: f64,
    seconds: u32,
    harm: f64,
}

impl Incident {
    /// Returns the part that caused it, or `None` if the evidence does not point to one part.
    #[must_use]
    pub fn part(&self) -> Option<usize> {
        self.finding.culprit()
    }

    /// Returns the kind of its cause: `down`, `partition`, `disk`, `slow`, `overload`, `errors`, `timeouts`, `delay`,
    /// `startup` or `unclear`.
    #[must_use]
    pub fn cause(&self) -> &'static str {
        self.finding.cause.id()
    }

    /// Returns the sentence that says how long it lasted and how many requests failed.
    #[must_use]
    pub fn effect(&self) -> Text {
        let id = if self.failed_requests == 0 {
            "design-incident-no-failures"
        } else {
            "design-incident-failures"
        };
        let text = Text::new(id).with("from", self.from / SECOND).with("to", self.to.div_ceil(SECOND));
        text.with("count", self.failed_requests)
    }

    fn has_cause_of(&self, other: &Self) -> bool {
        (self.finding.part, self.cause()) == (other.finding.part, other.cause())
    }

    /// Returns true if the second `next` belongs to this incident.
    fn continues_with(&self, next: &Self) -> bool {
        let (cause, next_cause) = (self.finding.cause, next.finding.cause);
        let lingers =
            next_cause.is_symptom() && !cause.is_symptom() && next.from < self.confirmed_at + RECOVERY;
        // The first second may show only a symptom, because it has only the beginning of the trouble.
        let was_onset = cause.is_symptom()
            && !matches!(cause, Cause::Starting)
            && self.seconds == 1
            && next.from == self.to;
        next.from <= self.to + MAX_GAP && (self.has_cause_of(next) || lingers || was_onset)
    }

    fn extend(&mut self, next: Self) {
        let rank = |incident: &Self| {
            let cause = incident.finding.cause;
            let is_over = matches!(cause, Cause::Outage(outage) if outage.is_over);
            (!cause.is_symptom(), !is_over)
        };
        if !next.finding.cause.is_symptom() {
            self.confirmed_at = next.to;
        }
        self.to = next.to;
        self.failed_requests += next.failed_requests;
        self.seconds += 1;
        self.harm += next.harm;
        // A cause is more telling than a symptom. Among equals, the sentence that fits most of the harm wins.
        let is_more_telling = match rank(&next).cmp(&rank(self)) {
            Ordering::Less => false,
            Ordering::Equal if next.sentence.id == self.sentence.id => {
                self.lead += next.lead;
                next.finding.harm > self.finding.harm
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
            (self.finding, self.sentence) = (next.finding, next.sentence);
        }
    }

    fn is_reported(&self, now: Nanos) -> bool {
        let is_whole_run = self.from == 0 && self.to == now;
        let is_lasting = self.seconds >= MIN_SECONDS || self.harm >= MIN_HARM || is_whole_run;
        self.failed_requests > 0 || (is_lasting && !matches!(self.finding.cause, Cause::Starting))
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Incidents {
    /// Snapshots share this list.
    earlier: Arc<Vec<Incident>>,
    latest: Option<Incident>,
}

impl Incidents {
    /// Adds the time from `start` to `end`, for which `evidence` stands.
    pub(super) fn record(&mut self, evidence: &Evidence<'_>, start: &Mark, end: &Mark) {
        let failed_requests = end.failed_requests - start.failed_requests;
        let does_harm = |finding: &Finding| finding.harm > 0.0 && !matches!(finding.cause, Cause::CatchingUp);
        let finding = evidence.root_cause().filter(|finding| failed_requests > 0 || does_harm(finding));
        let Some(finding) = finding.or((failed_requests > 0).then_some(Finding::new(0, Cause::Unclear)))
        else {
            return;
        };
        // A mark is taken at the first event after its tick.
        let [from, to] = [start.time, end.time].map(|time| time / TICK * TICK);
        let next = Incident {
            from,
            to,
            failed_requests,
            sentence: evidence.describe(&finding),
            finding,
            confirmed_at: to,
            lead: finding.harm,
            seconds: 1,
            harm: finding.harm + failed_requests as f64,
        };
        match &mut self.latest {
            Some(latest) if latest.continues_with(&next) => latest.extend(next),
            _ => {
                if let Some(ended) = self.latest.replace(next).filter(|ended| ended.is_reported(Nanos::MAX)) {
                    Arc::make_mut(&mut self.earlier).push(ended);
                }
            }
        }
    }
}

/// The diagnosis of a run from its start to the current time.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Diagnosis {
    /// The incidents, oldest first. Every failed request belongs to one of them.
    pub incidents: Vec<Incident>,
    /// The part that did the most harm, or `None` if nothing was wrong or the evidence does not point to one part.
    pub part: Option<usize>,
    /// The sentences that sum up the run. A message that has the attribute `past` stands for that attribute.
    pub summary: Vec<Text>,
}

/// Returns the index of the incident that did the most harm. Incidents with the same cause count together, and an
/// overload that first appears right after another incident counts toward that trigger. A slow start
/// counts only if it lasts until `now`.
fn worst(incidents: &[Incident], now: Nanos) -> Option<usize> {
    let mut causes: Vec<(usize, f64)> = Vec::new();
    let mut previous_cause = None;
    for (index, incident) in incidents.iter().enumerate() {
        let is_triggered = index > 0 && incident.cause() == "overload" && {
            let before = &incidents[index - 1];
            before.to == incident.from && before.part().is_some() && before.cause() != "overload"
        };
        let known = causes.iter().position(|(first, _)| incidents[*first].has_cause_of(incident));
        let cause = known.or(previous_cause.filter(|_| is_triggered)).unwrap_or(causes.len());
        if cause == causes.len() {
            causes.push((index, 0.0));
        }
        causes[cause].1 += incident.harm;
        if incidents[causes[cause].0].has_cause_of(incident)
            && incident.harm > incidents[causes[cause].0].harm
        {
            causes[cause].0 = index;
        }
        previous_cause = Some(cause);
    }
    let lasting = causes.iter().filter(|(index, _)| {
        !matches!(incidents[*index].finding.cause, Cause::Starting) || incidents[*index].to == now
    });
    lasting.max_by(|a, b| a.1.total_cmp(&b.1)).map(|(index, _)| *index)
}

impl Run<'_> {
    /// Returns the diagnosis of the whole run so far. [`Self::bottleneck`] covers only the last second.
    #[must_use]
    pub fn diagnosis(&self) -> Diagnosis {
        let (observer, end) = (&self.ledger().observer, self.mark());
        let mut log = observer.incidents.clone();
        let (diagnosed, recent) = (&*observer.diagnosed, observer.recent_mark(end.time));
        let evidence =
            self.evidence(if recent.time < diagnosed.time { recent } else { diagnosed }, &end, 0.0);
        if end.time >= diagnosed.time + TICK || end.failed_requests > diagnosed.failed_requests {
            log.record(&evidence, diagnosed, &end);
        }
        let latest = log.latest.filter(|latest| latest.is_reported(end.time / TICK * TICK));
        let incidents: Vec<Incident> = log.earlier.iter().cloned().chain(latest).collect();

        let worst = worst(&incidents, end.time / TICK * TICK);
        let least_harm = worst.map_or(0.0, |worst| NOTABLE_SHARE * incidents[worst].harm);
        let others = (0..incidents.len()).filter(|index| {
            worst.is_none_or(|worst| !incidents[worst].has_cause_of(&incidents[*index]))
                && incidents[*index].harm >= least_harm
        });
        let second = others.max_by(|a, b| incidents[*a].harm.total_cmp(&incidents[*b].harm));
        let mut summary = Vec::from_iter(self.describe_failures(end.failed_requests));
        if worst.is_none() {
            summary.extend(self.describe_healthy_run(&evidence, &end));
        }
        for incident in worst.into_iter().chain(second).map(|index| &incidents[index]) {
            summary.extend([incident.sentence.clone(), incident.effect()]);
        }
        let unmentioned = incidents.len() - worst.iter().chain(&second).count();
        summary.extend(
            (unmentioned > 0).then(|| Text::new("design-more-incidents").with("count", unmentioned as u64)),
        );
        Diagnosis { part: worst.and_then(|worst| incidents[worst].part()), incidents, summary }
    }

    fn describe_failures(&self, failed: u64) -> Option<Text> {
        let parts = self.design().parts.iter().zip(&self.ledger().meters);
        let users = parts.filter(|(part, _)| part.category == Category::Users);
        let ended = failed + users.map(|(_, meter)| meter.totals.succeeded).sum::<u64>();
        let share = percent(failed as f64 / ended.max(1) as f64);
        (share > 0).then(|| Text::new("design-run-failures").with("share", share))
    }

    /// Names the busiest part of a run without incidents, and the part in which requests spent most of their time.
    fn describe_healthy_run(&self, last_second: &Evidence<'_>, end: &Mark) -> Vec<Text> {
        let whole_run = self.evidence(&Observer::new(&self.ledger().layout).diagnosed, end, 0.0);
        let peak = |part: usize| {
            let current = last_second.parts[part].busiest?.load;
            Some((part, percent(self.ledger().observer.parts[part].peak_load.max(current))))
        };
        let parts = 0..self.design().parts.len();
        let is_idle = parts.clone().all(|part| whole_run.sums(part)[Sum::Calls] == 0);
        let health = self.explain_overdue().unwrap_or_else(|| {
            match parts.clone().filter_map(peak).max_by_key(|peak| peak.1) {
                _ if is_idle => Text::new("design-idle"),
                Some((part, load)) => {
                    Text::new("design-healthy").with("part", whole_run.title(part)).with("load", load)
                }
                None => Text::new("design-no-bottleneck"),
            }
        });
        let users = parts.filter(|part| self.design().parts[*part].category == Category::Users);
        let entry = users.max_by_key(|part| whole_run.sums(*part).waits[0]).filter(|_| !is_idle);
        let slowest_target = |(part, share): &(usize, f64)| {
            let sums = whole_run.sums(*part);
            let inside = sums[Sum::DirectTime] + sums[Sum::DelegatedTime];
            let router =
                self.design().router_of(*part).map_or(0, |router| whole_run.sums(router)[Sum::CallTime]);
            // The network and the queue take their share before a worker gets the call.
            let held = match sums[Sum::CallTime] + router {
                0 => 1.0,
                total => (inside.saturating_sub(sums[Sum::QueueTime]) as f64 / total as f64).min(1.0),
            };
            let (step, wait) = whole_run.wait_shares(*part).find(|(_, wait)| share * held * wait > MOST)?;
            let target = whole_run.target_of(*part, step)?;
            Some((self.design().routed_service(target).unwrap_or(target), share * held * wait))
        };
        // The first two are the users and the part that they call, which has all of the time.
        let slowest = std::iter::successors(entry.map(|users| (users, 1.0)), slowest_target).skip(2).last();
        let latency = slowest.map(|(part, share)| {
            Text::new("design-run-latency").with("part", whole_run.title(part)).with("share", percent(share))
        });
        [health].into_iter().chain(latency).collect()
    }
}
