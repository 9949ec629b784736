//! "What happened": reads an incident's chain forward, from the fault to a recovery, an open wait, or the reason that nothing
//! happened.
//!
//! A wait is *open* if it lasts to the end of the observed period. A *tolerated* episode says why the system could cope.

use netsplit_protocols::parts::narration::{Decision, ReasonKind};
use netsplit_scenario::Scenario;
use netsplit_sim::{NodeId, small};

use super::harm::{Case, numbered_faults};
use super::impact::Outcome;
use super::incident::{Incident, most_telling};
use super::observed::{Episode, Observed};
use super::{Ending, Phase, Question, Step};
use crate::catalog::ids::FaultType;
use crate::catalog::no_op_faults::no_op_reason;
use crate::check::grader::grader;
use crate::check::period::Period;
use crate::i18n::nodes;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::narration::common::is_fallback;
use crate::present::narration::reasons::RunReason;
use crate::present::narration::statement::render_reason;
use crate::run::experiment::Experiment;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::{FaultBlock, fault_in_words};
use crate::run::timeline::leader::engine_faults;
use crate::teach::counterexample::draft::{Draft, Topic};
use crate::teach::counterexample::faults::{Disturbances, effective_origins};

/// The most waits and decisions between the fault and the ending.
const MAX_REACTIONS: usize = 5;

/// An incident's steps.
pub(super) struct Report {
    pub steps: Vec<Draft>,
    pub ending: Ending,
    /// The wait or the decision that determined the outcome.
    pub deciding: Option<RunReason>,
}

/// Describes an incident that began with `faults`. This moves the cursor of `run`.
pub(super) fn report(run: &mut Experiment, incident: &Incident, faults: &[FaultBlock]) -> Report {
    let (window, outcome, chain) = (&incident.observed.window, incident.outcome(), incident.chain());
    let mut steps = fault_steps(run, faults, Period { from: window.from, to: window.until });
    let turns: Vec<u64> = steps.iter().map(|step| step.at).filter(|at| *at > window.from).collect();
    // Unless the service is back, a wait that an earlier fault has caused can also be the reason that it is not.
    let open = |kind| incident.open_wait(kind, &chain);
    let all: Vec<&Episode> =
        if outcome.is_unresolved() { incident.observed.episodes.iter().collect() } else { Vec::new() };
    let open_wait = [ReasonKind::Blocking, ReasonKind::Degrading]
        .into_iter()
        .find_map(|kind| open(kind).or_else(|| incident.open_wait(kind, &all)));
    let tolerated = open(ReasonKind::Tolerated)
        .or_else(|| chain.iter().copied().find(|it| it.kind() == ReasonKind::Tolerated));
    let deciding = deciding_episode(incident, &chain, open_wait, tolerated);

    let mut reactions = most_telling(chain.clone(), &turns, MAX_REACTIONS);
    let is_missing = |it: &&Episode| reactions.iter().all(|other| other.first.id() != it.first.id());
    reactions.extend(deciding.filter(|it| it.kind() != ReasonKind::Tolerated).filter(is_missing));
    small::sort_by_key(&mut reactions, |it| it.from);
    // The ending has the open wait. Its start needs another step only if it read differently, and something followed it.
    let is_open = |it: &Episode| open_wait.is_some_and(|wait| wait.first.id() == it.first.id());
    let has_changed = |it: &Episode| render_reason(run, &it.first).text != render_reason(run, &it.last).text;
    let latest = reactions.last().map_or(0, |it| it.from);
    reactions.retain(|it| {
        !is_open(it) || (it.kind() == ReasonKind::Blocking && it.from < latest && has_changed(it))
    });
    steps.extend(reactions.iter().map(|it| reaction_step(incident, it)));
    steps.extend(outcome.recovery().map(|time| recovery_step(incident, outcome, time)));
    let ending = match (open_wait, tolerated) {
        (Some(wait), _) => {
            steps.push(last_step(incident, wait, &steps));
            if matches!(outcome, Outcome::Failed(_)) { Ending::Failed } else { Ending::Waiting }
        }
        _ if outcome.is_unresolved() => {
            let at = if let Outcome::Failed(time) = outcome { time } else { window.until };
            let sentence = incident.observed.describe(outcome) + ".";
            steps.push(Draft::new(at, Topic::Violation, sentence, String::new(), Vec::new()));
            if matches!(outcome, Outcome::Failed(_)) { Ending::Failed } else { Ending::Unexplained }
        }
        (None, tolerated) => {
            let is_uneventful = reactions.is_empty() && outcome.recovery().is_none();
            if let Some(wait) = tolerated.filter(|it| it.to == window.until) {
                steps.push(last_step(incident, wait, &steps));
            } else if let Some(wait) = tolerated.filter(|_| is_uneventful) {
                steps.push(incident.draft(wait.from, &wait.first));
            } else if is_uneventful {
                steps.push(no_reaction_step(run, incident, faults));
            }
            if is_uneventful { Ending::Unaffected } else { Ending::Recovered }
        }
    };
    small::sort_by_key(&mut steps, |step| step.at);
    let deciding = deciding.map(|it| it.last.clone()).or_else(|| incident.standing_rule());
    Report { steps, ending, deciding }
}

/// The step of a decision or a wait. A countdown that has ended is told in the past tense.
fn reaction_step(incident: &Incident, episode: &Episode) -> Draft {
    let Observed { run, window, .. } = &incident.observed;
    let (step, past) = (incident.draft(episode.from, &episode.first), render_reason(run, &episode.last).past);
    if episode.to < window.until && !past.is_empty() { Draft { sentence: past, ..step } } else { step }
}

/// The step of a wait that is still open. It follows the other steps at once, unless its numbers have changed since it began.
fn last_step(incident: &Incident, wait: &Episode, steps: &[Draft]) -> Draft {
    let (first, last) = (incident.draft(wait.from, &wait.first), incident.draft(wait.to, &wait.last));
    let at = steps.iter().map(|step| step.at).fold(wait.from, u64::max);
    match incident.outcome() {
        Outcome::Failed(at) => Draft { at, topic: Topic::Violation, ..first },
        _ if first.sentence == last.sentence => Draft { at, ..first },
        // A countdown says itself how long it has been running.
        _ if !wait.last.reason.countdowns.is_empty() => last,
        _ => Draft { detail: translate("report-since", &[("time", format_time(wait.from))]), ..last },
    }
}

/// The wait that took the most time, or else the first decision, or else the reason that none was needed.
fn deciding_episode<'a>(
    incident: &Incident,
    chain: &[&'a Episode],
    open: Option<&'a Episode>,
    tolerated: Option<&'a Episode>,
) -> Option<&'a Episode> {
    let longest = |kind| {
        chain
            .iter()
            .copied()
            .rev()
            .filter(|it| it.kind() == kind)
            .max_by_key(|it| (!is_fallback(it.first.id()), it.to - it.from))
    };
    let decision = |wanted| chain.iter().copied().find(|it| it.kind() == ReasonKind::Decision(wanted));
    let open_blocking = open.filter(|it| it.kind() == ReasonKind::Blocking);
    let episode = match incident.outcome() {
        Outcome::Failed(_) => {
            chain.iter().copied().rfind(|it| it.kind() == ReasonKind::Decision(Decision::Discard))
        }
        Outcome::Unharmed => {
            // A fault that spares the requests can still have a cost, such as a backlog. The wait behind that says more.
            let is_costly =
                |wait: &&Episode| tolerated.is_some_and(|it| wait.from < it.to) && incident.is_costly();
            open.or_else(|| longest(ReasonKind::Degrading).filter(is_costly)).or(tolerated)
        }
        Outcome::Degraded(None) => open,
        _ => open_blocking,
    };
    let episode =
        episode.or_else(|| longest(ReasonKind::Blocking)).or(open).or_else(|| longest(ReasonKind::Degrading));
    episode.or_else(|| decision(Decision::Detect)).or_else(|| chain.first().copied())
}

/// The steps of `faults`, of their ends, and of the other faults and actions in the period.
fn fault_steps(run: &mut Experiment, faults: &[FaultBlock], period: Period) -> Vec<Draft> {
    let earlier: Vec<Origin> =
        effective_origins(run).into_iter().filter(|(at, _)| *at < period.from).map(|it| it.1).collect();
    let mut steps = Disturbances::until(run, period.to, &earlier).steps;
    for fault in faults {
        if fault.no_effect && steps.iter().all(|step| step.at != fault.from) {
            let sentence = translate("report-fault-begins", &[("name", fault_in_words(run, fault))]);
            steps.push(Draft::new(fault.from, Topic::Disturbance, sentence, fault.name(), Vec::new()));
        }
        if fault.from < fault.to && fault.to < period.to && !fault.no_effect {
            match steps.iter_mut().find(|step| step.at == fault.to) {
                // A restart has a step already.
                Some(step) => step.topic = Topic::Healing,
                None => {
                    let start = steps.iter().find(|step| step.at == fault.from);
                    steps.push(healing_step(
                        fault,
                        start.map(|step| step.subjects.clone()).unwrap_or_default(),
                    ));
                }
            }
        }
    }
    steps
}

fn healing_step(fault: &FaultBlock, subjects: Vec<String>) -> Draft {
    let id = match fault.fault_type() {
        Some(FaultType::Crash) if !subjects.is_empty() => "report-restarts",
        Some(FaultType::Pause) if !subjects.is_empty() => "report-resumes",
        Some(FaultType::Partition) => "report-partition-heals",
        _ => "report-fault-ends",
    };
    let names: Vec<&str> = subjects.iter().map(String::as_str).collect();
    let args = [
        ("name", fault.name()),
        ("nodes", nodes::list(&names, nodes::MAX_NAMES)),
        ("count", names.len().to_string()),
    ];
    Draft::new(fault.to, Topic::Healing, translate(id, &args), fault.name(), subjects)
}

fn recovery_step(incident: &Incident, outcome: Outcome, time: u64) -> Draft {
    let id = match outcome {
        _ if incident.observed.impact.has_finished_at(time) => "report-step-work-finished",
        _ if incident.observed.impact.progress.is_some() => "report-step-work-resumes",
        Outcome::Normal(_) if incident.observed.impact.last_trouble == Some(time) => {
            "report-step-last-trouble"
        }
        Outcome::Normal(_) => "report-step-normal",
        Outcome::Degraded(_) => "report-step-partly-resumed",
        _ => "report-step-resumed",
    };
    let topic = if outcome.is_unresolved() { Topic::Reason(ReasonKind::Degrading) } else { Topic::Recovery };
    Draft::new(time, topic, translate(id, &[]), String::new(), Vec::new())
}

/// Says why a fault has had no effect, if the system itself does not.
fn no_reaction_step(run: &Experiment, incident: &Incident, faults: &[FaultBlock]) -> Draft {
    let unused =
        faults.iter().map(|fault| no_op_reason(run.document(), &fault.kind)).collect::<Option<Vec<_>>>();
    let is_about = |types: &[FaultType]| {
        faults.iter().all(|it| it.fault_type().is_some_and(|kind| types.contains(&kind)))
    };
    // Whether the targets use their disks is read from the baseline, because the fault may keep them from writing.
    let core = incident.baseline.as_ref().unwrap_or(&incident.observed).run.simulation.core();
    let targets = engine_faults(run).filter(|it| it.at == incident.observed.window.from);
    let targets: Vec<NodeId> = targets.flat_map(|fault| core.selected(&fault.from)).collect();
    let is_diskless = !targets.is_empty() && targets.iter().all(|node| core.write_counts(*node).0 == 0);
    let impact = &incident.observed.impact;
    let is_as_fast = impact.requests > 0
        && incident.baseline.as_ref().is_some_and(|it| it.impact.total_latency == impact.total_latency);
    let id = if faults.iter().all(|fault| fault.no_effect) {
        "report-no-target"
    } else if is_about(&[FaultType::DiskStalled, FaultType::DiskFull]) && is_diskless {
        "report-no-writes"
    } else if is_about(&[FaultType::ClockDrift]) {
        "report-no-reaction-drift"
    } else if is_about(&[FaultType::ClockOffset, FaultType::ClockJump]) {
        "report-no-reaction-clock"
    } else if is_about(&[FaultType::Slow]) && is_as_fast {
        "report-no-work"
    } else if is_about(&[FaultType::Slow, FaultType::Latency]) {
        "report-no-reaction-slow"
    } else {
        "report-no-reaction"
    };
    let sentence =
        unused.and_then(|reasons| reasons.into_iter().next()).unwrap_or_else(|| translate(id, &[]));
    Draft::new(
        incident.observed.window.from,
        Topic::Reason(ReasonKind::Tolerated),
        sentence,
        String::new(),
        Vec::new(),
    )
}

/// Divides the time from the fault to the recovery. Each phase is named after the event that ends it.
pub(super) fn phases(incident: &Incident, faults: Vec<FaultBlock>) -> Vec<Phase> {
    let (window, outcome) = (&incident.observed.window, incident.outcome());
    let lasting =
        faults.iter().filter(|it| it.from >= window.from && it.from < it.to && it.to < window.until);
    let healings: Vec<u64> = lasting.map(|fault| fault.to).collect();
    let mut events: Vec<(u64, &str)> = Vec::new();
    for episode in most_telling(incident.chain(), &healings, usize::MAX) {
        events.push(match episode.kind() {
            ReasonKind::Decision(Decision::Detect) => (episode.from, "detection"),
            ReasonKind::Decision(Decision::Elect) => (episode.from, "election"),
            ReasonKind::Decision(Decision::Repair | Decision::Recover) if !outcome.is_unresolved() => {
                (episode.from, "repair")
            }
            ReasonKind::Decision(Decision::Reroute | Decision::Discard) => (episode.from, "reaction"),
            _ => continue,
        });
    }
    // What a node does before the failure is detected is part of the wait for that.
    let detection = events.iter().find(|(_, id)| *id == "detection").map_or(0, |(time, _)| *time);
    events.retain(|(time, id)| !matches!(*id, "reaction" | "repair") || *time >= detection);
    let (end, last_phase) = match outcome.recovery() {
        Some(time) => {
            let awaits_clients = matches!(outcome, Outcome::Resumed(_))
                && grader(&incident.observed.run).recovers_with_client_retries();
            (time, Some(if awaits_clients { "clients" } else { "recovery" }))
        }
        None if matches!(outcome, Outcome::Down(_) | Outcome::Degraded(_)) => (window.until, Some("waiting")),
        None if matches!(outcome, Outcome::Failed(_)) => return Vec::new(),
        None => (healings.iter().min().map_or(window.until, |time| time - 1), None),
    };
    // A decision at the instant at which a fault ends has waited for that end.
    events.splice(..0, healings.into_iter().map(|time| (time, "fault")));
    events.retain(|(time, _)| *time <= end);
    small::sort_by_key(&mut events, |(time, _)| *time);
    // Without a decision or the end of the fault, there is nothing to divide.
    if let Some(id) = last_phase
        && !events.is_empty()
    {
        events.push((end, id));
    }

    let mut phases: Vec<Phase> = Vec::new();
    for (to_ns, id) in events {
        let from_ns = phases.last().map_or(window.from, |last| last.to_ns);
        // A second round of detection or election belongs to the phase that it prolongs, unless that is the fault itself.
        let is_repeated = phases.iter().any(|phase| phase.id == id);
        match phases.last_mut() {
            Some(last) if is_repeated && (last.id != "fault" || id == "fault") => last.to_ns = to_ns,
            _ if from_ns == to_ns => {}
            _ => phases.push(Phase {
                id: id.to_owned(),
                label: translate(&format!("report-phase-{id}"), &[]),
                from_ns,
                to_ns,
            }),
        }
    }
    phases
}

/// Returns the moments of a run that a story about it could stop at: its faults, and the chain that follows from them. The
/// result is empty if the scenario is invalid or has no fault by the time `until` (ns).
pub fn key_moments(scenario: &Scenario, until: u64) -> Vec<Step> {
    let Ok(Case { mut run, until, .. }) = Case::open(scenario, &Question::LastFault, until) else {
        return Vec::new();
    };
    let _names = run.use_names();
    let faults = numbered_faults(&run);
    let Some(first) = faults.first() else { return Vec::new() };
    let origins: Vec<Origin> = faults.iter().map(|fault| Origin::Fault(fault.index)).collect();
    let incident =
        Incident::observe(&run, &origins, Period { from: first.from, to: until }, Vec::new(), None);
    incident
        .into_iter()
        .flat_map(|incident| report(&mut run, &incident, &faults).steps)
        .map(Step::new)
        .collect()
}
