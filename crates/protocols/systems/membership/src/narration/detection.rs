//! The stages in which members detect that one of them has gone silent.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::{deadline_setting, detector_name};
use crate::{Config, Detector, Member, State};

/// The message about a member that has been declared dead, although it is only paused or cut off.
pub(super) const EXCLUDED: &str = "why-membership-excluded";
/// The number of members that get a countdown, which is costly to compute for phi.
const MAX_COUNTDOWNS: usize = 10;

/// Explains what the members that cannot hear `node` are doing about it.
pub(super) fn wait(
    context: &NarrationContext<'_>,
    running: &[&Member],
    node: u32,
    config: &Config,
) -> Option<Reason> {
    let is_swim = config.detector == Detector::Swim;
    let hears = |it: &&Member| context.can_reach(node, it.me) && (!is_swim || context.can_reach(it.me, node));
    let (hearing, cut_off): (Vec<&Member>, Vec<&Member>) = running.iter().copied().partition(hears);
    let first = cut_off.first()?.me;
    let in_state = |state| {
        Vec::from_iter(cut_off.iter().copied().filter(|it| it.opinions[node as usize].state == state))
    };
    let (unaware, suspecting, convinced) =
        (in_state(State::Alive), in_state(State::Suspect), in_state(State::Dead));
    let has_relay = is_swim && hearing.iter().any(|it| context.are_connected(it.me, first));
    let wait = if has_relay && config.helpers > 0 {
        Reason::tolerated(Text::new("why-membership-indirect")).by([first]).setting("helpers")
    } else if has_relay {
        Reason::degrading(Text::new("why-membership-no-helpers")).by([first]).adjustable("helpers")
    } else if convinced.len() == cut_off.len() {
        let wait = if context.is_up(node) {
            Reason::degrading(Text::new(EXCLUDED))
        } else {
            Reason::tolerated(Text::new("why-membership-detected"))
        };
        let wait = wait.by(cut_off.iter().map(|it| it.me));
        wait.with("detector", detector_name(config)).adjustable(deadline_setting(config))
    } else if !is_swim {
        heartbeat_wait(context, &unaware, node, config)
    } else if !convinced.is_empty() {
        Reason::degrading(Text::new("why-membership-spreading"))
            .tally(convinced.len() as u64, cut_off.len() as u64)
    } else if !suspecting.is_empty() {
        suspicion_wait(context, &suspecting, node, config)
    } else {
        probe_wait(context, &unaware, node)
    };
    Some(wait.awaiting([node]))
}

fn probe_wait(context: &NarrationContext<'_>, observers: &[&Member], node: u32) -> Reason {
    let is_probing = |it: &&&Member| it.probe.is_some_and(|probe| probe.target == node && !probe.is_acked);
    let Some(prober) =
        observers.iter().filter(is_probing).min_by_key(|it| context.true_time(it.me, it.next_period_at))
    else {
        return Reason::degrading(Text::new("why-membership-unnoticed")).setting("period");
    };
    let waited = context.since(prober.me, prober.next_period_at.saturating_sub(prober.period_length));
    let wait = Reason::degrading(Text::new("why-membership-probing")).setting("period");
    wait.timer(prober.me, waited, prober.period_length)
}

fn suspicion_wait(
    context: &NarrationContext<'_>,
    observers: &[&Member],
    node: u32,
    config: &Config,
) -> Reason {
    let wait = Reason::degrading(Text::new("why-membership-suspicion")).adjustable(deadline_setting(config));
    observers.iter().fold(wait, |wait, it| {
        let opinion = &it.opinions[node as usize];
        wait.timer(it.me, context.since(it.me, opinion.since), it.suspicion_timeout(opinion.confirmations()))
    })
}

fn heartbeat_wait(
    context: &NarrationContext<'_>,
    observers: &[&Member],
    node: u32,
    config: &Config,
) -> Reason {
    let wait =
        Reason::degrading(Text::new("why-membership-heartbeat")).with("detector", detector_name(config));
    observers.iter().take(MAX_COUNTDOWNS).fold(wait.adjustable(deadline_setting(config)), |wait, it| {
        let Some(arrivals) = it.arrivals.get(node as usize) else { return wait };
        let now = context.status(it.me).elapsed;
        let silence = arrivals.silence(now);
        let limit = match it.config.detector {
            Detector::PhiAccrual => {
                first_time(it.max_detection_time(), |span| it.is_silent(arrivals, now - silence + span))
            }
            _ => it.config.patience,
        };
        wait.timer(it.me, silence, limit)
    })
}

/// Finds the shortest time up to `max` for which `has_expired` holds, to within a millisecond.
fn first_time(max: Nanos, has_expired: impl Fn(Nanos) -> bool) -> Nanos {
    let (mut low, mut high) = (0, max);
    while high - low > MILLISECOND {
        let middle = low.midpoint(high);
        if has_expired(middle) { high = middle } else { low = middle }
    }
    high
}
