//! "What happened": reads an incident's chain forward, from the fault to a recovery, an open wait, or the reason that nothing
//! happened.
//!
//! A wait is *open* if it lasts to the end of the observed period. A *tolerated* episode says why the system could cope.

use netsplit_protocols::parts::narration::{Decision, Progress, ReasonKind};
use netsplit_scenario::Scenario;
use netsplit_sim::declare::Aspect;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{NodeId, small};

use super::assessment::Assessment;
use super::case::{load_run, numbered_faults};
use super::costs::is_costly;
use super::incident::{Incident, most_telling, overlap};
use super::observed::{Episode, Observed};
use super::subject::{assess_all, origins_of};
use super::summary::{ending_step, violation};
use super::{Ending, Step};
use crate::catalog::ids::FaultType;
use crate::catalog::no_op_faults::no_op_reason;
use crate::i18n::nodes;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::harm::{Account, Harm, HarmKind, Operations, Recovery};
use crate::present::narration::common::is_fallback;
use crate::present::narration::quiet_faults::quiet_fault;
use crate::present::narration::reasons::RunReason;
use crate::present::narration::statement::render_reason;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::timeline::entry::Origin;
use crate::run::timeline::faults::{FaultBlock, fault_in_words};
use crate::run::timeline::leader::engine_faults;
use crate::teach::counterexample::draft::{Draft, Topic, join_sentences};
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
pub(super) fn report(
    run: &mut Experiment,
    incident: &Incident,
    assessment: &Assessment,
    faults: &[FaultBlock],
) -> Report {
    let window = &incident.observed.window;
    let chain = incident.chain();
    let overall = assessment.overall();
    let has_failed = has_given_up(&overall);
    let asked_until = run.now();
    let mut steps = fault_steps(run, faults, Period { from: window.from, to: window.until });
    let turns: Vec<u64> = steps.iter().map(|step| step.at).filter(|at| *at > window.from).collect();
    // Unless the service is back, a wait that an earlier fault has caused can also be the reason that it is not.
    let open = |kind| incident.open_wait(kind, &chain);
    let all: Vec<&Episode> =
        if overall.is_ongoing() { incident.observed.episodes.iter().collect() } else { Vec::new() };
    let open_wait = [ReasonKind::Blocking, ReasonKind::Degrading]
        .into_iter()
        .find_map(|kind| open(kind).or_else(|| incident.open_wait(kind, &all)));
    let tolerated = open(ReasonKind::Tolerated)
        .or_else(|| chain.iter().copied().find(|it| it.kind() == ReasonKind::Tolerated));
    let deciding = deciding_episode(assessment, &chain, open_wait, tolerated);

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
    steps.extend(late_outage_step(&assessment.account, &steps));
    steps.extend(end_of_outage(&overall).map(|time| resumption_step(&overall, time)));
    let wrong_data = assessment.account.harms.first().filter(|harm| !harm.counts_lost_writes());
    let wrong_data = wrong_data.and_then(|harm| violation(&assessment.actual.run, harm));
    steps.extend(wrong_data.map(|violation| violation.step));
    let is_uneventful = reactions.is_empty() && overall.harms.is_empty();
    let ending = match (open_wait, tolerated) {
        (Some(wait), _) => {
            steps.push(last_step(incident, wait, &overall));
            if has_failed { Ending::Failed } else { Ending::Waiting }
        }
        _ if has_failed => Ending::Failed,
        _ if overall.is_only_behind() && !reactions.is_empty() => Ending::Recovered,
        _ if overall.is_ongoing() => Ending::Unexplained,
        (None, tolerated) => {
            if let Some(wait) = tolerated.filter(|it| it.to == window.until) {
                steps.push(last_step(incident, wait, &overall));
            } else if let Some(wait) = tolerated.filter(|_| is_uneventful) {
                steps.push(incident.draft(wait.from, &wait.first));
            } else if is_uneventful {
                steps.push(no_reaction_step(run, incident, assessment, faults));
            }
            if is_uneventful { Ending::Unaffected } else { Ending::Recovered }
        }
    };
    small::sort_by_key(&mut steps, |step| step.at);
    let last = ending_step(run, assessment, steps.last().map_or(0, |step| step.at));
    // If the first success is also the end of the trouble, one step says both.
    steps.pop_if(|step| step.topic == Topic::Evidence && overall.recovery == Recovery::At(step.at));
    steps.extend(last);
    if let Some(last) = steps.last_mut().filter(|_| window.until < asked_until) {
        let note = translate("report-until-next-fault", &[("time", format_time(window.until + 1))]);
        last.detail = join_sentences(&[&last.detail, &note]);
    }
    let violated = assessment.account.harms.first().and_then(|harm| {
        let aspect = if harm.kind == HarmKind::LostData { Aspect::Durability } else { Aspect::Consistency };
        incident.rule_behind(harm.promise.as_ref()?, aspect, window.until)
    });
    let deciding =
        violated.or_else(|| deciding.map(|it| it.last.clone())).or_else(|| incident.standing_rule());
    Report { steps, ending, deciding }
}

pub(super) fn has_given_up(account: &Account) -> bool {
    account.is_ongoing() && account.figures.work.as_ref().is_some_and(|work| work.state == Progress::Failed)
}

/// The time at which requests succeeded again, if they had stopped.
pub(super) fn end_of_outage(account: &Account) -> Option<Nanos> {
    let outage = account.service_harm().filter(|harm| harm.kind == HarmKind::Outage && !harm.is_ongoing);
    outage.map(|outage| outage.to_ns)
}

/// The step of a decision or a wait. A countdown that has ended is told in the past tense.
fn reaction_step(incident: &Incident, episode: &Episode) -> Draft {
    let Observed { run, window, .. } = &incident.observed;
    let step = incident.draft(episode.from, &episode.first);
    let past = render_reason(run, &episode.last).past;
    if episode.to < window.until && !past.is_empty() { Draft { sentence: past, ..step } } else { step }
}

/// The step of a wait that is still open. It has the time at which the wait began, unless its numbers have changed since.
fn last_step(incident: &Incident, wait: &Episode, overall: &Account) -> Draft {
    let since = incident.start_of(wait);
    let first = incident.draft(wait.from, &wait.first);
    let last = incident.draft(wait.to, &wait.last);
    match &overall.figures.work {
        Some(work) if has_given_up(overall) => Draft { at: work.since, topic: Topic::Violation, ..first },
        _ if first.sentence == last.sentence => Draft { at: since, ..first },
        // A countdown says itself how long it has been running.
        _ if !wait.last.reason.countdowns.is_empty() => last,
        _ => Draft { detail: translate("report-since", &[("time", format_time(since))]), ..last },
    }
}

/// The wait that did the most harm or took the most time, or else the first decision, or else the reason that none was needed.
fn deciding_episode<'a>(
    assessment: &Assessment,
    chain: &[&'a Episode],
    open: Option<&'a Episode>,
    tolerated: Option<&'a Episode>,
) -> Option<&'a Episode> {
    let harm = assessment.account.service_harm();
    let longest = |kind| {
        let waits = chain.iter().copied().rev().filter(|it| it.kind() == kind);
        waits.max_by_key(|it| (!is_fallback(it.first.id()), it.to - it.from))
    };
    let decision = |wanted| chain.iter().copied().find(|it| it.kind() == ReasonKind::Decision(wanted));
    let episode = match harm {
        _ if has_given_up(&assessment.account) => {
            chain.iter().copied().rfind(|it| it.kind() == ReasonKind::Decision(Decision::Discard))
        }
        None => {
            // A fault that spares the requests can still have a cost, such as a backlog. The wait behind that says more.
            let has_cost =
                |wait: &&Episode| tolerated.is_some_and(|it| wait.from < it.to) && is_costly(assessment);
            open.or_else(|| longest(ReasonKind::Degrading).filter(has_cost)).or(tolerated)
        }
        Some(harm) => open.filter(|_| harm.is_ongoing).or_else(|| most_harmful(assessment, harm, chain)),
    };
    let episode =
        episode.or_else(|| longest(ReasonKind::Blocking)).or(open).or_else(|| longest(ReasonKind::Degrading));
    episode.or_else(|| decision(Decision::Detect)).or_else(|| chain.first().copied())
}

/// The wait that has held up most of the harmed requests, or most of the work's time. A system's own wait counts
/// more than a general one, and a blocking one most.
fn most_harmful<'a>(assessment: &Assessment, harm: &Harm, chain: &[&'a Episode]) -> Option<&'a Episode> {
    let limit = if harm.kind == HarmKind::Failures { u64::MAX } else { assessment.standard.slow_after };
    let mut harmed = assessment.actual.requests_since(harm.from_ns).to_vec();
    harmed.retain(|request| request.is_troubled(limit) && request.sent <= harm.to_ns);
    let weight = |wait: &Episode| match harm.operations {
        Operations::Work => overlap(wait, harm.from_ns, harm.to_ns),
        _ => harmed.iter().filter(|it| (wait.from..=wait.to).contains(&it.sent.max(harm.from_ns))).count()
            as u64,
    };
    let mut totals: Map<&str, (u64, &Episode)> = Map::new();
    // A wait that explains wrong data says nothing about failed requests.
    for &wait in chain.iter().filter(|it| it.first.reason.explained_ids.is_empty()) {
        let factor = match wait.kind() {
            ReasonKind::Blocking | ReasonKind::Degrading if is_fallback(wait.first.id()) => 1,
            ReasonKind::Degrading => 2,
            ReasonKind::Blocking => 3,
            _ => continue,
        };
        totals.get_or_insert_with(wait.first.id(), || (0, wait)).0 += factor * weight(wait);
    }
    totals.values().filter(|(total, _)| *total > 0).max_by_key(|(total, _)| *total).map(|(_, wait)| *wait)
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

/// The step at the start of an outage, unless one of the other `steps` marks it.
fn late_outage_step(account: &Account, steps: &[Draft]) -> Option<Draft> {
    let is_outage = |harm: &&Harm| harm.kind == HarmKind::Outage && harm.operations != Operations::Work;
    let outage = account.service_harm().filter(is_outage)?;
    let is_unmarked = steps.iter().all(|step| step.at.abs_diff(outage.from_ns) > SECOND);
    let sentence = outage.translate("report-step-stopped", &[]);
    is_unmarked.then(|| Draft::new(outage.from_ns, Topic::Evidence, sentence, String::new(), Vec::new()))
}

/// The step at the end of an outage. It says nothing about the rest of the system, which may still be in trouble.
fn resumption_step(account: &Account, time: u64) -> Draft {
    let sentence = account.service_harm().map(|outage| match outage.operations {
        Operations::Work => translate("report-step-work-resumes", &[]),
        _ => outage.translate("report-step-resumed", &[]),
    });
    Draft::new(time, Topic::Evidence, sentence.unwrap_or_default(), String::new(), Vec::new())
}

/// Says why a fault has had no effect, if the system itself does not.
fn no_reaction_step(
    run: &Experiment,
    incident: &Incident,
    assessment: &Assessment,
    faults: &[FaultBlock],
) -> Draft {
    let unused =
        faults.iter().map(|fault| no_op_reason(run.document(), &fault.kind)).collect::<Option<Vec<_>>>();
    let is_about = |types: &[FaultType]| {
        faults.iter().all(|it| it.fault_type().is_some_and(|kind| types.contains(&kind)))
    };
    // Whether the targets use their disks is read from the baseline, because the fault may keep them from writing.
    let core = incident.baseline.as_ref().unwrap_or(&incident.observed).run.simulation.core();
    let targets = engine_faults(run).filter(|it| it.at == incident.observed.window.from);
    let targets: Vec<NodeId> = targets.flat_map(|fault| core.selected(&fault.from)).collect();
    let is_diskless = !targets.is_empty() && targets.iter().all(|node| core.write_counts(*node).total == 0);
    let figures = &assessment.account.figures;
    let usual = assessment.standard.usual.as_ref();
    let is_as_fast =
        figures.requests > 0 && usual.is_some_and(|it| it.total_latency == figures.total_latency);
    if is_about(&[FaultType::Slow])
        && !is_as_fast
        && let Some(reason) = quiet_fault(&incident.observed.run)
        && reason.reason.nodes.first().is_some_and(|node| targets.contains(&NodeId(*node)))
    {
        return incident.draft(incident.observed.window.from, &reason);
    }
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

/// Returns the moments of a run that a story about it could stop at: its faults, and the chain that follows from them. The
/// result is empty if the scenario is invalid or has no fault by the time `until`.
pub fn key_moments(scenario: &Scenario, until: Nanos) -> Vec<Step> {
    let Ok(mut run) = load_run(scenario, until) else { return Vec::new() };
    let _names = run.use_names();
    let faults = numbered_faults(&run);
    let (Some(first), Ok(assessment)) = (faults.first(), assess_all(&run)) else { return Vec::new() };
    let incident =
        Incident::observe(&run, &origins_of(&faults), Period { from: first.from, to: run.now() }, None);
    let steps = incident.map(|incident| report(&mut run, &incident, &assessment, &faults).steps);
    steps.into_iter().flatten().map(Step::new).collect()
}
