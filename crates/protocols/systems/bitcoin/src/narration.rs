//! Says how each fault affects the rate of new blocks, and the agreement on one chain.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::small::sort;
use netsplit_sim::time::{MILLISECOND, nanos_from_f64};
use netsplit_sim::view::{Arg, Text};

use crate::block::Block;
use crate::difficulty::{next_difficulty, relative};
use crate::invariants::PAYMENT_FINAL;
use crate::metrics::best_tip;
use crate::node::{FullNode, RESTART_DELAY};
use crate::params::{Attack, Config, Relay};
use crate::peers::{CONNECT_TIMEOUT, Peer};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Output("blocks"),
    Cost::Increase("stale_blocks"),
    Cost::Peak("deepest_reorganization"),
    Cost::Peak("chain_tips"),
]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let nodes = context.nodes::<FullNode>();
    let Some(config) = nodes.first().map(|node| &*node.config) else { return };
    let share = hash_rate(context, nodes);
    let has_cuts = has_cuts(context);
    let (fork, idle) = (split(context, nodes, has_cuts), idle_miners(context, nodes, share));
    let (progress, id) = match (&fork, &idle) {
        _ if share <= 0.0 => (Progress::Stalled, "why-bitcoin-progress-stalled"),
        (Some(_), _) => (Progress::Impaired, "why-bitcoin-progress-split"),
        (_, Some(_)) => (Progress::Impaired, "why-bitcoin-progress-reduced"),
        _ => (Progress::Running, "why-bitcoin-progress-running"),
    };
    reasons.push(Reason::progress(progress, Text::new(id)));
    let detour = if has_cuts && fork.is_none() { detour(context, nodes) } else { None };
    reasons.extend(fork);
    let best = best_tip(nodes);
    reasons.extend(nodes.iter().filter_map(|node| own_wait(context, node, best)));
    reasons.extend(idle.into_iter().chain(detour));
    reasons.push(standing_rule(config));
    let risk =
        Reason::risk(Aspect::Durability, Text::new("why-bitcoin-not-final")).explains(&[PAYMENT_FINAL]);
    let risk = risk.with("count", config.confirmations).adjustable("confirmations");
    reasons.push(if config.attack == Attack::Eclipse { risk.vary("honest_peers") } else { risk });
}

fn standing_rule(config: &Config) -> Reason {
    let attack = match config.attack {
        Attack::DoubleSpend => "double_spend",
        Attack::SelfishMining => "selfish_mining",
        Attack::Eclipse => "eclipse",
        Attack::None | Attack::Honest => "none",
    };
    let rule = Reason::standing_rule(Text::new("why-bitcoin-rule")).with("attack", attack);
    rule.with("interval", Arg::Time(config.block_interval))
}

fn is_mining(context: &NarrationContext<'_>, node: &FullNode) -> bool {
    context.is_running(node.id.0) && node.saved.stopped_at.is_none()
}

/// Returns the hash rate of those of the nodes that are mining, as a fraction of the initial total.
fn hash_rate<'a>(context: &NarrationContext<'_>, nodes: impl IntoIterator<Item = &'a FullNode>) -> f64 {
    nodes.into_iter().filter(|node| is_mining(context, node)).map(FullNode::share).sum()
}

/// Rounds a positive fraction to a percentage, but not to 0.
fn percent(fraction: f64) -> u64 {
    ((fraction * 100.0).round() as u64).max(1)
}

/// Reports the miners that are not mining. The others have the hash rate `share`.
fn idle_miners(context: &NarrationContext<'_>, nodes: &[FullNode], share: f64) -> Option<Reason> {
    if share <= 0.0 {
        return Some(Reason::blocking(Text::new("why-bitcoin-no-miners")));
    }
    let idle = Vec::from_iter(nodes.iter().filter(|node| node.share() > 0.0 && !is_mining(context, node)));
    let config = &idle.first()?.config;
    let difficulty = relative(next_difficulty(best_tip(nodes), config));
    let mean = nanos_from_f64(config.block_interval as f64 * difficulty / share);
    let wait = Reason::degrading(Text::new("why-bitcoin-idle")).awaiting(idle.iter().map(|node| node.id.0));
    let wait = wait.with("percent", percent(share)).with("mean", Arg::Time(mean));
    let (state, setting) =
        if config.retargeting { ("on", "retarget_blocks") } else { ("off", "retargeting") };
    Some(wait.with("retargeting", state).with("blocks", config.retarget_blocks).adjustable(setting))
}

fn has_cuts(context: &NarrationContext<'_>) -> bool {
    context.core.active.iter().any(|index| {
        matches!(&context.core.entries[*index as usize], Entry::Fault(fault)
            if matches!(fault.kind, FaultKind::Partition(_) | FaultKind::Cut | FaultKind::OneWay | FaultKind::Flap(_)))
    })
}

/// Returns whether a connection works, or is being opened after a restart.
fn has_link(context: &NarrationContext<'_>, node: &FullNode, peer: &Peer) -> bool {
    let is_dialing = [node.id, peer.id].iter().any(|it| context.status(it.0).elapsed < CONNECT_TIMEOUT);
    (peer.is_connected || is_dialing) && context.are_connected(node.id.0, peer.id.0)
}

/// Divides the running nodes into groups within which blocks can travel.
fn connected_groups<'a>(context: &NarrationContext<'_>, nodes: &'a [FullNode]) -> Vec<Vec<&'a FullNode>> {
    let mut is_unplaced = Vec::from_iter(nodes.iter().map(|node| context.is_running(node.id.0)));
    let mut unplaced = is_unplaced.iter().filter(|it| **it).count();
    let mut groups = Vec::new();
    while let Some(first) = is_unplaced.iter().position(|it| *it) {
        is_unplaced[first] = false;
        let (mut group, mut next) = (vec![&nodes[first]], 0);
        while next < group.len() && group.len() < unplaced {
            let node = group[next];
            for peer in &node.peers {
                if is_unplaced[peer.id.index()] && has_link(context, node, peer) {
                    is_unplaced[peer.id.index()] = false;
                    group.push(&nodes[peer.id.index()]);
                }
            }
            next += 1;
        }
        unplaced -= group.len();
        groups.push(group);
    }
    groups
}

/// Reports the strongest group of nodes that is cut off from the one with the most hash rate.
fn split(context: &NarrationContext<'_>, nodes: &[FullNode], has_cuts: bool) -> Option<Reason> {
    if !has_cuts && nodes.iter().all(|node| context.is_running(node.id.0) && !node.is_redial_due) {
        return None;
    }
    let mut groups = connected_groups(context, nodes);
    let mut take_strongest = || {
        let rates = groups.iter().map(|group| hash_rate(context, group.iter().copied()));
        let (index, rate) = rates.enumerate().max_by(|(_, a), (_, b)| a.total_cmp(b))?;
        Some((groups.swap_remove(index), rate))
    };
    let ((_, main_rate), (group, rate)) = (take_strongest()?, take_strongest()?);
    let id = if rate > 0.0 { "why-bitcoin-fork" } else { "why-bitcoin-no-blocks" };
    let mut members = Vec::from_iter(group.iter().map(|node| node.id.0));
    sort(&mut members);
    let wait = Reason::degrading(Text::new(id)).by(members).explains(&["eventual"]);
    (main_rate > 0.0).then(|| wait.with("percent", percent(rate)).with("other", percent(main_rate)))
}

/// Reports a cut between two running peers in a network that is still connected.
fn detour(context: &NarrationContext<'_>, nodes: &[FullNode]) -> Option<Reason> {
    nodes.iter().filter(|node| context.is_running(node.id.0)).find_map(|node| {
        let mut peers = node.peers.iter().map(|peer| peer.id.0);
        let peer = peers.find(|peer| context.is_running(*peer) && !context.can_reach(node.id.0, *peer))?;
        Some(
            Reason::tolerated(Text::new("why-bitcoin-detour"))
                .by([node.id.0])
                .awaiting([peer])
                .setting("peers"),
        )
    })
}

fn own_wait(context: &NarrationContext<'_>, node: &FullNode, best: &Block) -> Option<Reason> {
    let has_restarted =
        node.incarnation > 0 && context.status(node.id.0).elapsed < node.config.block_interval;
    let state = &context.core.nodes[node.id.index()];
    let clock_error = context.status(node.id.0).clock.abs_diff(context.now());
    let wait = if state.is_disk_full {
        Reason::degrading(Text::new("why-bitcoin-full")).with("delay", Arg::Time(RESTART_DELAY))
    } else if !context.is_running(node.id.0) {
        let id = if node.is_shop() { "why-bitcoin-no-shop" } else { "why-bitcoin-no-relay" };
        return (node.share() <= 0.0).then(|| Reason::tolerated(Text::new(id)).by([node.id.0]));
    } else if has_restarted && node.tip().height + 1 < best.height {
        Reason::tolerated(Text::new("why-bitcoin-behind")).with("count", best.height - node.tip().height)
    } else if state.is_disk_stalled && node.is_shop() {
        Reason::tolerated(Text::new("why-bitcoin-shop-stalled"))
    } else if state.is_disk_stalled {
        Reason::tolerated(Text::new("why-bitcoin-stalled"))
    } else if clock_error >= MILLISECOND {
        Reason::tolerated(Text::new("why-bitcoin-clock")).with("error", Arg::Time(clock_error))
    } else {
        return None;
    };
    Some(wait.by([node.id.0]))
}

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    // With headers first, every new block is downloaded on its own.
    let is_catching_up = || {
        Config::of(settings).relay == Relay::Compact
            || note.args.iter().any(|(name, value)| *name == "count" && *value != Arg::Number(1))
    };
    Some(match note.id {
        "bitcoin-disconnected" => Reason::decision(Decision::Detect),
        "bitcoin-connected" => Reason::decision(Decision::Recover),
        "bitcoin-downloads" if is_catching_up() => Reason::decision(Decision::Repair),
        "bitcoin-retargets" => Reason::decision(Decision::Repair).setting("retarget_blocks"),
        "bitcoin-reorganizes" | "bitcoin-abandons" => Reason::decision(Decision::Discard),
        "bitcoin-payment-undone" => Reason::decision(Decision::Discard).setting("confirmations"),
        "bitcoin-disk-full" => Reason::decision(Decision::Refuse),
        _ => return None,
    })
}
