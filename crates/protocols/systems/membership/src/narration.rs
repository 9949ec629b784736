//! Says how far the members are in detecting a failure, and why their views can be wrong.

mod detection;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason, ReasonKind};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, Fault, FaultKind};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Detector, Member, State};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Peak("wrongly_dead"),
    Cost::Peak("suspected"),
    Cost::Peak("not_noticed"),
]);

/// The number of silent members that are explained. Each takes one pass over all members.
const MAX_SUBJECTS: usize = 4;
/// The number of members whose views are searched for a false accusation. Gossip soon carries one to all.
const MAX_SAMPLED_VIEWS: usize = 16;

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let (members, config) = (context.nodes::<Member>(), Config::of(context.settings()));
    let (running, stopped): (Vec<&Member>, Vec<&Member>) =
        members.iter().partition(|it| context.is_running(it.me));
    let subjects = stopped.iter().map(|it| it.me).chain(cut_off_member(context, &running)).take(MAX_SUBJECTS);
    let mut waits = Vec::from_iter(subjects.filter_map(|it| detection::wait(context, &running, it, &config)));
    let is_detecting =
        waits.iter().any(|wait| wait.kind == ReasonKind::Degrading && wait.text.id != detection::EXCLUDED);
    let accusation = false_accusation(context, &running, &config);
    let (progress, id) = if running.is_empty() {
        (Progress::Stalled, "why-membership-progress-none")
    } else if is_detecting {
        (Progress::Impaired, "why-membership-progress-detecting")
    } else if accusation.is_some() || waits.iter().any(|wait| wait.text.id == detection::EXCLUDED) {
        (Progress::Impaired, "why-membership-progress-wrong")
    } else {
        (Progress::Running, "why-membership-progress-running")
    };
    if let Some(Reason { nodes, awaited, .. }) =
        accusation.as_ref().filter(|_| config.detector == Detector::Swim)
    {
        let late = context.late_reply("why-membership-late-ack", nodes[0], awaited[0], config.period);
        let late = late.map(|wait| wait.at_most_degrading().setting("period").explains(&["accurate"]));
        waits.extend(late.map(|wait| wait.vary_together(["period", "timeout"])));
    }
    waits.extend(accusation);
    if running.is_empty() {
        waits.push(Reason::blocking(Text::new("why-membership-nobody")));
    }
    if let Some(slow) = slow_member(context) {
        waits.push(about_accuracy(Reason::tolerated(Text::new("why-membership-slow")), &config).by([slow]));
    }
    reasons.extend(waits);
    reasons.push(Reason::progress(progress, Text::new(id)));
    let rule =
        Reason::standing_rule(Text::new("why-membership-rule")).with("period", Arg::Time(config.period));
    reasons.push(
        rule.with("detector", detector_name(&config)).setting("period").vary_together(["period", "timeout"]),
    );
    reasons
        .push(about_accuracy(Reason::risk(Aspect::Consistency, Text::new("why-membership-risk")), &config));
}

/// Names the rule by which a member is declared dead.
fn detector_name(config: &Config) -> &'static str {
    match config.detector {
        Detector::Swim if config.suspicion => "swim",
        Detector::Swim => "strict",
        Detector::Heartbeats => "heartbeats",
        Detector::PhiAccrual => "phi",
    }
}

/// Returns the parameter that decides when a member is declared dead.
fn deadline_setting(config: &Config) -> &'static str {
    match config.detector {
        Detector::Swim if config.suspicion => "suspicion_mult",
        Detector::Swim => "suspicion",
        Detector::Heartbeats => "patience",
        Detector::PhiAccrual => "pause",
    }
}

/// Names the settings that make false accusations rarer.
fn about_accuracy(reason: Reason, config: &Config) -> Reason {
    let reason = reason.with("detector", detector_name(config)).adjustable(deadline_setting(config));
    match config.detector {
        Detector::Swim => reason.vary("lifeguard").vary_together(["period", "timeout"]),
        Detector::PhiAccrual => reason.vary("threshold"),
        Detector::Heartbeats => reason,
    }
}

fn active_faults<'a>(context: &'a NarrationContext<'_>) -> impl Iterator<Item = &'a Fault> {
    context.core.active.iter().filter_map(|index| match &context.core.entries[*index as usize] {
        Entry::Fault(fault) => Some(fault),
        _ => None,
    })
}

fn first_affected(context: &NarrationContext<'_>, fault: &Fault) -> Option<u32> {
    context.core.selected(&fault.from).iter().map(|it| it.0).find(|it| context.is_running(*it))
}

/// Starts from the faults, because asking `is_slow` about every member would take quadratic time.
fn slow_member(context: &NarrationContext<'_>) -> Option<u32> {
    let mut slowdowns = active_faults(context).filter(|fault| matches!(fault.kind, FaultKind::Slow(_)));
    slowdowns.find_map(|fault| first_affected(context, fault))
}

/// Returns a running member that another cannot hear, preferably one on the smaller side of the cut.
fn cut_off_member(context: &NarrationContext<'_>, running: &[&Member]) -> Option<u32> {
    active_faults(context).find_map(|fault| {
        let node = match fault.kind {
            FaultKind::Partition(_) => running.first()?.me,
            FaultKind::Cut | FaultKind::OneWay | FaultKind::Flap(_) => first_affected(context, fault)?,
            _ => return None,
        };
        let mut deaf = running.iter().map(|it| it.me).filter(|other| !context.can_reach(node, *other));
        let first = deaf.next()?;
        let is_mutual = !context.can_reach(first, node);
        Some(if is_mutual && 2 * (1 + deaf.count()) < running.len() { first } else { node })
    })
}

/// Reports a running member that is suspected or considered dead by members that it can reach.
fn false_accusation(context: &NarrationContext<'_>, running: &[&Member], config: &Config) -> Option<Reason> {
    let view = |observer: &Member, node: u32| observer.opinions[node as usize].state;
    let accuses = |observer: &Member, node| {
        view(observer, node) != State::Alive && context.are_connected(observer.me, node)
    };
    let mut sample = running.iter().step_by(running.len().div_ceil(MAX_SAMPLED_VIEWS).max(1));
    let node =
        sample.find_map(|observer| running.iter().map(|it| it.me).find(|node| accuses(observer, *node)))?;
    let accusers = || running.iter().filter(|observer| accuses(observer, node));
    let worst = accusers().map(|observer| view(observer, node)).max()?;
    let id =
        if worst == State::Dead { "why-membership-wrongly-dead" } else { "why-membership-wrongly-suspected" };
    let accusers = accusers().filter(|observer| view(observer, node) == worst).map(|it| it.me);
    Some(about_accuracy(Reason::degrading(Text::new(id)), config).by(accusers).awaiting([node]))
}

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let config = Config::of(settings);
    let decision = match note.id {
        "membership-suspects" => return Some(Reason::decision(Decision::Detect).setting("period")),
        "membership-dead" => {
            let follows_suspicion = config.detector == Detector::Swim && config.suspicion;
            let kind = if follows_suspicion { Decision::Discard } else { Decision::Detect };
            Reason::decision(kind).setting(deadline_setting(&config))
        }
        "membership-alive" | "membership-objects" => Reason::decision(Decision::Recover),
        _ => return None,
    };
    Some(decision.with("detector", detector_name(&config)))
}
