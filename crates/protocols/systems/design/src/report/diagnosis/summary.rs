//! Sums up a run from its incidents.

use std::sync::Arc;

use netsplit_sim::view::{Arg, Text};

use super::episodes::join_episodes;
use super::incidents::Incident;
use super::observer::{Mark, Observer, TICK};
use super::sentence::{LOW_LOAD, MOST, percent, roughly};
use super::symptoms::{Evidence, SATURATED};
use crate::ledger::activity::Sum;
use crate::report::{Resource, Run};
use crate::spec::Category;

/// The share of the worst incident's harm from which the summary also mentions a second one.
const NOTABLE_SHARE: f64 = 0.1;

/// The diagnosis of a run from its start to the current time.
#[derive(Clone, Debug)]
pub struct Diagnosis {
    /// The incidents, oldest first. Every failed request belongs to one of them.
    pub incidents: Vec<Incident>,
    /// The part that failed the most requests, or else did the most harm. It is `None` if nothing was wrong or
    /// the evidence does not point to one part.
    pub part: Option<usize>,
    /// The sentences that sum up the run. A message that has the attribute `past` stands for that attribute.
    pub summary: Vec<Text>,
}

/// Returns for each incident the index of the first one with the same root cause. An overload that first appears
/// right after another incident has the root cause of that trigger.
fn root_causes(incidents: &[Incident]) -> Vec<usize> {
    let mut roots: Vec<usize> = Vec::new();
    for (index, incident) in incidents.iter().enumerate() {
        let earlier = &incidents[..index];
        let related = (earlier.iter().position(|before| incident.is_backlog_of(before)))
            .or_else(|| earlier.iter().position(|before| before.has_cause_of(incident)))
            .or_else(|| earlier.iter().position(|before| incident.is_triggered_by(before)));
        roots.push(related.map_or(index, |related| roots[related]));
    }
    roots
}

/// Returns the index of the worst incident of the root cause that failed the most requests, or else did the most
/// harm, among the incidents for which `is_candidate` holds.
fn worst(incidents: &[Incident], roots: &[usize], is_candidate: &dyn Fn(usize) -> bool) -> Option<usize> {
    let harm_where = |is_counted: &dyn Fn(usize) -> bool| {
        let counted = (0..incidents.len()).filter(|index| is_counted(*index)).map(|index| &incidents[index]);
        counted.fold((0, 0.0), |(failed, harm), incident| {
            // Steady errors that fail no request are normal operation, however many they add up to.
            (failed + incident.failed_requests, harm + if incident.is_steady() { 0.0 } else { incident.harm })
        })
    };
    let harm = |index: &usize| {
        let own =
            harm_where(&|other| other == *index || incidents[other].is_triggered_by(&incidents[*index]));
        (harm_where(&|other| roots[other] == roots[*index]), own)
    };
    let is_root_cause = |index: &usize| incidents[*index].has_cause_of(&incidents[roots[*index]]);
    let candidates = (0..incidents.len()).filter(is_root_cause).filter(|index| is_candidate(*index));
    let ranked = candidates.map(|index| (index, harm(&index)));
    ranked.reduce(|worst, other| if other.1 >= worst.1 { other } else { worst }).map(|(index, _)| index)
}

/// Makes each backlog that has been worked off a part of the incident that left it behind.
fn join_backlogs(incidents: Vec<Incident>) -> Vec<Incident> {
    let mut joined: Vec<Incident> = Vec::new();
    for incident in incidents {
        match joined.iter_mut().find(|before| !incident.is_ongoing && incident.is_backlog_of(before)) {
            Some(trigger) => trigger.absorb(&incident),
            None => joined.push(incident),
        }
    }
    joined
}

impl Run<'_> {
    /// Returns the diagnosis of the whole run so far. [`Self::bottleneck`] covers only the last second.
    pub fn diagnosis(&self) -> Diagnosis {
        let (observer, end) = (&self.ledger().observer, Arc::new(self.mark()));
        let mut log = observer.incidents.clone();
        let (diagnosed, recent) = (&*observer.diagnosed, observer.recent_mark(end.time));
        let evidence =
            self.evidence(if recent.time < diagnosed.time { recent } else { diagnosed }, &end, 0.0);
        if end.time >= diagnosed.time + TICK || end.failed_requests > diagnosed.failed_requests {
            log.record(&evidence, &observer.diagnosed, &end);
        }
        let mut incidents = log.into_list(end.time / TICK * TICK, self.design().warm_up);
        join_episodes(&mut incidents);
        for incident in &mut incidents {
            if incident.is_ongoing {
                incident.longest_queue =
                    incident.longest_queue.max(evidence.queue_length(incident.finding.part));
            }
            incident.update_figures(self);
        }

        let roots = root_causes(&incidents);
        let is_startup = |index: usize| incidents[index].finding.cause.is_startup();
        // A slow start is the bottleneck only if it has not ended.
        let bottleneck =
            worst(&incidents, &roots, &|index| !is_startup(index) || incidents[index].is_ongoing);
        let main = bottleneck.or_else(|| worst(&incidents, &roots, &is_startup));
        let mention = |id, incident: &Incident| {
            let text = Text::new(id).with("cause", incident.cause().to_owned());
            text.with("part", evidence.title(incident.finding.part))
        };
        let mut summary = Vec::from_iter(self.describe_failures(end.measured_failures));
        let is_worth_mention = |index: usize| Some(index) == main || !incidents[index].is_routine();
        let mut unmentioned = (0..incidents.len()).filter(|index| is_worth_mention(*index)).count();
        if let Some(main) = main {
            let (mut whole, has_total) = (incidents[main].clone(), !summary.is_empty());
            summary.push(whole.sentence.clone());
            summary.extend(whole.missing_failover.take());
            let is_consequence = |index: &usize| {
                roots[*index] == roots[main] && incidents[*index].is_triggered_by(&incidents[main])
            };
            if let Some(consequence) = (main + 1..incidents.len()).find(is_consequence) {
                summary.push(mention("design-consequence", &incidents[consequence]));
                whole.absorb(&incidents[consequence]);
                unmentioned -= 1;
            }
            // The count must neither repeat the run's total, nor seem to deny it.
            summary.push(whole.describe_effect(match whole.failed_requests {
                0 => end.failed_requests == 0,
                count => count < end.measured_failures || !has_total,
            }));
            let second = worst(&incidents, &roots, &|index| {
                roots[index] != roots[main]
                    && is_worth_mention(index)
                    && (incidents[index].harm >= NOTABLE_SHARE * incidents[main].harm
                        || incidents[index].failed_requests > whole.failed_requests)
                    && (incidents[index].part().is_some() || is_startup(index))
            });
            summary.extend(second.map(|index| mention("design-second-incident", &incidents[index])));
            unmentioned -= 1 + usize::from(second.is_some());
        }
        if incidents.is_empty() {
            summary.extend(self.describe_healthy_run(&evidence, &end));
        } else if bottleneck.is_none() {
            summary.push(self.explain_overdue().unwrap_or_else(|| Text::new("design-healthy-after-start")));
        }
        if unmentioned > 0 {
            summary.push(Text::new("design-more-incidents").with("count", unmentioned as u64));
        }
        summary.extend((0..self.design().parts.len()).flat_map(|part| self.describe_skipped_messages(part)));
        summary.extend((0..self.design().parts.len()).flat_map(|part| self.describe_failed_messages(part)));
        if self.design().warm_up > 0 {
            summary.push(Text::new("design-run-warm-up").with("time", Arg::Time(self.design().warm_up)));
        }
        let part = bottleneck.and_then(|index| incidents[index].part());
        Diagnosis { part, incidents: join_backlogs(incidents), summary }
    }

    /// Says how many messages a consumer has skipped and why, and names the setting that prevents it.
    fn describe_skipped_messages(&self, consumer: usize) -> Vec<Text> {
        let (parts, ledger) = (&self.design().parts, self.ledger());
        let Some((queue, backlog)) = parts[consumer].consumes().zip(ledger.backlogs.of_consumer(consumer))
        else {
            return Vec::new();
        };
        let (all, at_start) = (backlog.skipped(), backlog.skipped_at_start());
        let later = all - at_start;
        let sentences = match parts[queue].settings.choice("commits") {
            _ if ledger.observer.parts[queue].had_major_outage => {
                [("design-skipped-reset", at_start), ("design-skipped-or-lost", later)]
            }
            "before" => [("design-skipped-reset", at_start), ("design-skipped-committed", later)],
            commits => [
                ("design-skipped-reset", all),
                ("design-skipped-remedy", if commits == "auto" { later } else { 0 }),
            ],
        };
        let describe = |(id, count): (&'static str, u32)| {
            let text = Text::new(id).with("count", count).with("part", parts[consumer].title.clone());
            text.with("queue", parts[queue].title.clone())
        };
        sentences.into_iter().filter(|(_, count)| *count > 0).map(describe).collect()
    }

    fn describe_failures(&self, failed: u64) -> Option<Text> {
        let parts = self.design().parts.iter().zip(&self.ledger().meters);
        let users = parts.filter(|(part, _)| part.category == Category::Users);
        let ended = failed + users.map(|(_, meter)| meter.measured.succeeded).sum::<u64>();
        let share = percent(failed as f64 / ended.max(1) as f64);
        (share > 0).then(|| Text::new("design-run-failures").with("share", share).with("count", failed))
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
                // A problem that has only just begun is not an incident yet.
                Some((_, load)) if load < percent(SATURATED) && self.bottleneck().part.is_some() => {
                    Text::new("design-nothing-lasting")
                }
                Some((_, load)) if load < LOW_LOAD => Text::new("design-low-load").with("load", LOW_LOAD),
                Some((part, load)) => {
                    let id = match last_second.parts[part].busiest {
                        _ if load < percent(SATURATED) => "design-healthy",
                        Some(it) if it.resource == Resource::Disk && it.load >= SATURATED => {
                            "design-busy-disk"
                        }
                        _ => "design-brief-peak",
                    };
                    Text::new(id).with("part", whole_run.title(part)).with("load", load)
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
            let (target, wait) =
                whole_run.longest_wait(*part).filter(|(_, wait)| share * held * wait > MOST)?;
            // If parallel calls to several parts each take most of the time, none of them stands out.
            if whole_run.wait_shares(*part).filter(|(_, wait)| *wait > MOST).count() > 1 {
                return None;
            }
            Some((self.design().routed_service(target).unwrap_or(target), share * held * wait))
        };
        // The first two are the users and the part that they call, which has all of the time.
        let slowest = std::iter::successors(entry.map(|users| (users, 1.0)), slowest_target).skip(2).last();
        let latency = slowest.map(|(part, share)| {
            let text = match last_second.slow_sync(part) {
                Some(sync) => Text::new("design-run-slow-disk").with("time", roughly(sync)),
                None => Text::new("design-run-latency"),
            };
            text.with("part", whole_run.title(part)).with("share", percent(share))
        });
        [health].into_iter().chain(latency).collect()
    }
}
