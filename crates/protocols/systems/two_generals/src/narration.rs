//! Says why the generals cannot attack together. A captured messenger is routine, so only faults cause waits.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Arg, Text};

use crate::general::{DEADLINE, General, PLAN_TIME, Phase};
use crate::{COORDINATED_ATTACK, Config};

/// The general who sends the plan, and the one who receives it.
const PROPOSER: u32 = 0;
const PARTNER: u32 = 1;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Output("joint_attacks"),
    Cost::Increase("lone_attacks"),
    Cost::Increase("no_attacks"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    matches!(note.id, "two-generals-ignores" | "two-generals-too-late")
        .then(|| Reason::decision(Decision::Refuse))
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    // At time 0, the nodes have yet to start.
    let silence = if context.now() > 0 { silence(context, &config) } else { None };
    let (skew, is_skew_harmful) = clock_skew(context, &config).unzip();
    let (progress, id) = match (&silence, is_skew_harmful) {
        (Some(_), _) => (Progress::Stalled, "why-two-generals-stalled"),
        (_, Some(true)) => (Progress::Impaired, "why-two-generals-out-of-step"),
        _ => (Progress::Running, "why-two-generals-running"),
    };
    reasons.push(Reason::progress(progress, Text::new(id)));
    reasons.extend(silence.into_iter().chain(skew));
    if context.can_reach(PROPOSER, PARTNER)
        && !context.can_reach(PARTNER, PROPOSER)
        && config.acknowledgments == 0
    {
        reasons.push(
            Reason::tolerated(Text::new("why-two-generals-no-reply-needed")).setting("acknowledgments"),
        );
    }
    let rule = if config.acknowledgments == 0 { "why-two-generals-always" } else { "why-two-generals-rule" };
    reasons.push(Reason::standing_rule(Text::new(rule)));
    let risk = Reason::risk(Aspect::Consistency, Text::new("why-two-generals-last-message"));
    reasons.push(risk.explains(&[COORDINATED_ATTACK]).vary("messengers"));
}

/// Returns the wait for a message that cannot arrive, with the deadline of each general who lacks one.
fn silence(context: &NarrationContext<'_>, config: &Config) -> Option<Reason> {
    let is_needed = |sender: u32| sender == PROPOSER || config.acknowledgments > 0;
    let stopped = [PROPOSER, PARTNER].into_iter().find(|node| !context.is_running(*node));
    let cut_off =
        [PROPOSER, PARTNER].into_iter().find(|node| is_needed(*node) && !context.can_reach(*node, 1 - node));
    let sender = stopped.or(cut_off)?;
    let id = if stopped.is_some() { "why-two-generals-absent" } else { "why-two-generals-cut" };
    let mut wait = Reason::blocking(Text::new(id)).awaiting([sender]).with("peer", NodeId(1 - sender));
    wait = wait.with("acknowledgments", config.acknowledgments);
    for (node, general) in (0..).zip(context.nodes::<General>()) {
        if context.is_running(node) && general.phase == Phase::Waiting && general.awaited_step().is_some() {
            let elapsed = context.now().saturating_sub(general.journal.round_start);
            wait = wait.timer(node, elapsed, config.round * DEADLINE / 100);
        }
    }
    Some(wait.vary("acknowledgments"))
}

/// Describes the difference between the clocks, and returns whether it puts the plan outside the partner's round.
fn clock_skew(context: &NarrationContext<'_>, config: &Config) -> Option<(Reason, bool)> {
    let [proposer, partner] = [PROPOSER, PARTNER].map(|node| context.status(node).clock);
    let skew = Some(proposer.abs_diff(partner)).filter(|skew| *skew >= MILLISECOND)?;
    let (ahead, margin) =
        if proposer > partner { (PROPOSER, PLAN_TIME) } else { (PARTNER, DEADLINE - PLAN_TIME) };
    let is_harmful = skew > config.round * margin / 100;
    let reason = if is_harmful {
        Reason::degrading(Text::new("why-two-generals-skew")).vary("round")
    } else {
        Reason::tolerated(Text::new("why-two-generals-small-skew"))
    };
    Some((reason.by([ahead]).with("skew", Arg::Time(skew)).setting("round"), is_harmful))
}
