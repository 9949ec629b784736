//! Finds what in a design made a failure matter. The design's structure only suggests reasons, so each comes with
//! the changes that would remove it, and is reported only if a replay with those changes does clearly better.

use netsplit_scenario::design::{Category, Metric, Part, StepKind};

use super::changes::{Change, ChangeKind};
use super::guarantees::side_effects;
use super::job::{JobResult, Key};
use super::mechanisms::{FailureRun, TestedReason};
use super::report::{FailureKind, Outcome};
use super::results::{Lookup, Results};
use super::subject::{Subject, design_catalog, is_any, number_setting, setting};
use super::text::number;
use super::traffic::Flow;
use crate::i18n::text::{has_message, translate};

/// A replay confirms a reason if it violates the objectives for at most this share of the original time.
const MAX_REMAINING_SHARE: f64 = 2.0 / 3.0;
/// The share of a latency limit that a shortened timeout takes, which leaves time for a retry and the other steps.
const TIMEOUT_SHARE: f64 = 0.25;

#[derive(Clone)]
struct Reason {
    summary: String,
    text: String,
    changes: Vec<Change>,
}

impl Reason {
    /// The message's attribute `short` is the summary, unless the message is short enough itself.
    fn with_args(id: &str, args: &[(&str, String)], changes: Vec<Change>) -> Self {
        let short_id = format!("{id}.short");
        let summary = translate(if has_message(&short_id) { &short_id } else { id }, args);
        Self { summary, text: translate(id, args), changes }
    }

    fn new(id: &str, part: &Part, changes: &[ChangeKind]) -> Self {
        let changes = changes.iter().map(|kind| kind.of(part)).collect();
        Self::with_args(id, &[("part", part.label().to_owned())], changes)
    }

    /// Combines the same reason for any number of parts.
    fn for_all(id: &str, parts: &[&Part], change: ChangeKind) -> Option<Self> {
        let all = parts.iter().map(|part| Self::new(id, part, &[change])).reduce(Self::and)?;
        let names = parts.iter().map(|part| part.label()).collect::<Vec<_>>().join(", ");
        Some(Self { summary: translate(&format!("{id}.short"), &[("part", names)]), ..all })
    }

    fn and(mut self, other: Self) -> Self {
        self.changes.extend(other.changes);
        Self {
            summary: format!("{} {}", self.summary, other.summary),
            text: format!("{} {}", self.text, other.text),
            changes: self.changes,
        }
    }
}

/// Returns the longest violation with which a run can still confirm a reason, if it is a replay and there is a limit.
pub(super) fn max_violated_seconds(key: &Key, results: &Results) -> Option<u64> {
    // Fencing is judged by the end of its run.
    key.changes.first().filter(|change| change.kind != ChangeKind::Fencing)?;
    let (outcome, seconds) = results.get(&Key::new(key.case.clone(), key.seed))?.result()?.effect?;
    (outcome == Outcome::Recovered).then_some((seconds as f64 * MAX_REMAINING_SHARE) as u64)
}

impl<'a> FailureRun<'a> {
    /// Asks for the replays that test this run's reasons, and keeps what they have confirmed so far.
    pub(crate) fn test_reasons<'r: 'a>(&mut self, lookup: &mut Lookup<'r>) {
        let key = &self.result.run.key;
        let mut replay = |changes| lookup.replay(Key { changes, ..key.clone() });
        let is_unfenced = |part: &&Part| setting(part, "fencing") == "none";
        let split = self.remedy().filter(|remedy| remedy.action == "demote");
        if let Some(part) = split.and_then(|it| self.subject.design.part(&it.part)).filter(is_unfenced) {
            let runs = replay(vec![ChangeKind::Fencing.of(part)]);
            self.fenced_replay = runs.finished.iter().copied().find(|result| result.remedy.is_none());
        }
        if self.outcome() < Outcome::Recovered {
            return;
        }
        // If each of two weaknesses is enough for a violation, only removing both helps.
        let singles = self.candidates();
        let pairs = singles.iter().enumerate().flat_map(|(index, first)| {
            singles[index + 1..].iter().map(|second| first.clone().and(second.clone()))
        });
        for reason in singles.iter().cloned().chain(pairs) {
            let runs = replay(reason.changes);
            self.reason = runs.finished.first().and_then(|&it| {
                Some(TestedReason {
                    text: self.confirm(&reason.text, it)?,
                    summary: reason.summary,
                    replay: &it.run,
                })
            });
            if self.reason.is_some() || !runs.is_complete {
                break;
            }
        }
    }

    /// Returns a reason and its evidence, if the replay agrees with it.
    fn confirm(&self, reason: &str, replay: &JobResult) -> Option<String> {
        let (outcome, seconds) = replay.effect?;
        let is_shorter = seconds as f64 <= self.violated_seconds() as f64 * MAX_REMAINING_SHARE;
        let id = match outcome {
            Outcome::Held => "review-replay-held",
            Outcome::Recovered if is_shorter || self.outcome() == Outcome::NotRecovered => {
                "review-replay-recovered"
            }
            _ => return None,
        };
        let changes: Vec<_> =
            replay.run.key.changes.iter().map(|change| change.label(self.subject)).collect();
        let args = [
            ("count", changes.len().to_string()),
            ("changes", changes.join("; ")),
            ("seconds", seconds.to_string()),
        ];
        let mut sentences = vec![reason.to_owned(), translate(id, &args)];
        sentences.extend(side_effects(self.result, replay));
        Some(sentences.join(" "))
    }

    /// Lists the possible reasons, starting with those that need the smallest change.
    fn candidates(&self) -> Vec<Reason> {
        let retried = self.blamed_for("retries");
        let mut reasons =
            vec![retried.map(|part| Reason::new("review-why-retries", part, &[ChangeKind::NoRetries]))];
        if self.kind == FailureKind::ZoneLost {
            reasons.extend(self.lost_zone());
        } else if let Some(part) = self.crashed_part() {
            let has_survivors = self.kind != FailureKind::AllDown && self.instances(part) > 1;
            reasons.extend([
                self.required_cache(part),
                self.health_checks(part, has_survivors),
                self.long_timeout(part),
                self.missing_redundancy(part),
            ]);
        }
        reasons.into_iter().flatten().collect()
    }

    fn lost_zone(&self) -> [Option<Reason>; 3] {
        let subject = self.subject;
        let lost = self.subject.servers_in(&self.target);
        let has_survivors =
            |part: &Part| subject.nodes.expand(&part.name).iter().any(|it| !lost.contains(it));
        // A part is not essential if another region can do without it.
        let essential = subject.design.parts.iter().filter(|part| {
            subject.is_required(&part.name) && subject.takeovers.iter().all(|it| it.reaches(&part.name))
        });
        let confined: Vec<_> = essential.clone().filter(|part| !has_survivors(part)).collect();
        // The first node starts as the primary.
        let leaderless = essential.filter(|part| {
            lacks_failover(part) && has_survivors(part) && lost.contains(&subject.nodes.expand(&part.name)[0])
        });
        [
            Reason::for_all("review-why-one-zone", &confined, ChangeKind::Spared),
            self.blamed_for("down").and_then(|part| self.health_checks(part, has_survivors(part))),
            Reason::for_all("review-why-no-failover", &leaderless.collect::<Vec<_>>(), ChangeKind::Failover),
        ]
    }

    /// Applies if a step that updates a cache must succeed. A failed lookup only counts as a miss.
    fn required_cache(&self, part: &Part) -> Option<Reason> {
        let id = self.subject.flows_to(&part.name).find_map(|flow| match flow.kind {
            StepKind::Invalidate if !flow.is_optional => Some("review-why-invalidation"),
            StepKind::Mark if !flow.is_optional => Some("review-why-marker"),
            _ => None,
        })?;
        Some(Reason::new(id, part, &[ChangeKind::Optional]))
    }

    /// A service's nodes can be those of its cluster or wait for its autoscaler, so its instances are measured.
    fn instances(&self, part: &Part) -> usize {
        let usage = self.baseline.usages.iter().find(|it| it.part == part.name && it.instances > 0);
        usage.map_or_else(|| self.subject.nodes.expand(&part.name).len(), |it| it.instances as usize)
    }

    fn missing_redundancy(&self, part: &Part) -> Option<Reason> {
        let flows = || direct_flows(self.subject, part);
        let is_region = self.subject.design.parts.iter().any(|it| it.regions.contains(&part.name));
        let missing_failover = match design_catalog().category(part)? {
            _ if self.kind == FailureKind::AllDown => return None,
            _ if lacks_failover(part) => Some(("review-why-no-failover", ChangeKind::Failover)),
            Category::Cdn | Category::GlobalBalancer => Some(("review-why-steering", ChangeKind::Retry)),
            Category::Service if flows().any(|flow| !flow.has_retries) => {
                Some(("review-why-round-robin", ChangeKind::Balancer))
            }
            Category::Service if flows().next().is_some() => {
                Some(("review-why-round-robin-retries", ChangeKind::Balancer))
            }
            Category::Service if is_region => Some(("review-why-region-instances", ChangeKind::Balancer)),
            _ => None,
        };
        if self.instances(part) > 1 {
            return missing_failover.map(|(id, change)| Reason::new(id, part, &[change]));
        }
        // More instances help only if the traffic can move to them.
        let mut reason = Reason::new("review-why-one-instance", part, &[ChangeKind::Replicas]);
        reason.changes.extend(missing_failover.map(|(_, change)| change.of(part)));
        Some(reason)
    }

    /// Applies if every caller's timeout exceeds a latency objective that the run violated, and some request could
    /// still succeed after it.
    fn long_timeout(&self, part: &Part) -> Option<Reason> {
        let can_go_on = |flow: &Flow| flow.is_optional || flow.has_retries;
        direct_flows(self.subject, part).find(|flow| can_go_on(flow))?;
        let timeouts = || direct_flows(self.subject, part).map(|flow| flow.timeout);
        let shortest = timeouts().reduce(f64::min)?;
        let longest = timeouts().reduce(f64::max)?;
        let seconds = if shortest < longest {
            format!("{}–{}", number(shortest), number(longest))
        } else {
            number(shortest)
        };
        let violated = self.result.violated.iter().filter_map(|index| self.subject.objectives.get(*index));
        let limit = violated
            .filter(|it| matches!(it.metric, Metric::Latency(_)))
            .map(|it| it.limit)
            .reduce(f64::min)?;
        (limit <= shortest * 1e3 && self.kind == FailureKind::PowerCut).then(|| {
            let change = ChangeKind::Timeout((limit * TIMEOUT_SHARE).ceil() as u64).of(part);
            Reason::with_args("review-why-timeout", &[("seconds", seconds)], vec![change])
        })
    }

    /// Applies if a balancer in front of the part has somewhere else to send its requests.
    fn health_checks(&self, part: &Part, has_survivors: bool) -> Option<Reason> {
        let subject = self.subject;
        let caller = |part: &Part, category| {
            let mut callers = subject.flows_to(&part.name).filter_map(|flow| subject.design.part(&flow.from));
            callers.find(|caller| is_any(caller, &[category]))
        };
        let local = caller(part, Category::Balancer);
        let balancer = if has_survivors {
            local?
        } else {
            caller(local.unwrap_or(part), Category::GlobalBalancer).filter(|it| it.regions.len() > 1)?
        };
        let value = |id| number_setting(balancer, id);
        // A killed process refuses a check at once.
        let is_silent = matches!(self.kind, FailureKind::PowerCut | FailureKind::ZoneLost);
        let interval = value("check_interval");
        let timeout = if is_silent { value("check_timeout") } else { 0.0 };
        // A load balancer's interval starts when a check has ended, but a global balancer's checks overlap.
        let (id, seconds) = match has_survivors {
            _ if interval <= 0.0 => ("review-why-no-health-checks", 0.0),
            true => ("review-why-health-checks", (interval + timeout) * value("check_fall")),
            false => ("review-why-region-checks", interval * value("unhealthy_threshold") + timeout),
        };
        let args = [("part", balancer.label().to_owned()), ("seconds", number(seconds))];
        Some(Reason::with_args(id, &args, vec![ChangeKind::FastChecks.of(balancer)]))
    }
}

fn lacks_failover(part: &Part) -> bool {
    setting(part, "failover") == "by_hand"
}

/// Iterates over the flows that come straight from users or a service.
fn direct_flows<'a>(subject: &'a Subject, part: &'a Part) -> impl Iterator<Item = &'a Flow> {
    subject.flows_to(&part.name).filter(|flow| {
        subject.design.part(&flow.from).is_some_and(|it| is_any(it, &[Category::Users, Category::Service]))
    })
}
