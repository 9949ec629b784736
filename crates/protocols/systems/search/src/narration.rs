//! Says how the root treats leaves that fail or are slow, and when it returns partial results.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use crate::{Hedge, Member, Plan, Root, Rule};

const ROOT: u32 = Plan::ROOT.0;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("partial"), Cost::Increase("copies")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let decision = match note.id {
        "search-on-probation" => Decision::Detect,
        "search-off-probation" => Decision::Recover,
        _ => return None,
    };
    Some(Reason::decision(decision).setting("choice"))
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(root) = context.servers::<Member>().first().and_then(|(_, member)| member.root()) else {
        return;
    };
    let config = &root.plan.config;
    let clients = context.clients::<Member>();
    let running = || clients.iter().map(|(node, _)| *node).filter(|node| context.is_running(*node));
    let is_cut_off = running().next().is_some() && !running().any(|node| context.are_connected(node, ROOT));
    if is_cut_off || !context.is_running(ROOT) {
        reasons.push(Reason::blocking(Text::new("why-search-no-root")).awaiting([ROOT]));
    } else {
        let client_timeout = clients.first().map_or(0, |(_, client)| client.config().workload.timeout);
        reasons.extend(Faults::new(context, root, client_timeout).waits());
    }
    let rule = Reason::standing_rule(Text::new("why-search-rule")).adjustable("timeout").vary("hedge");
    reasons.push(rule.with("deadline", if config.timeout > 0 { "timeout" } else { "none" }));
    if config.enough < 100 {
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-search-allows-partial"));
        reasons.push(
            risk.with("percent", config.enough).adjustable("enough").explains(&["complete", "all_hits"]),
        );
    }
}

/// The faulty leaves as node indices, by what they mean for their shards.
struct Faults<'a> {
    root: &'a Root,
    client_timeout: Nanos,
    /// The leaves of the shards in which none answers.
    lost: Vec<u32>,
    lost_shards: u32,
    /// Whether one of those is silent, so that the root waits for it.
    waits_for_lost: bool,
    /// Silent leaves of the other shards.
    silent: Vec<u32>,
    /// Whether a hedged copy can go to a second silent leaf.
    can_hedge_fail: bool,
    /// Leaves of the other shards that refuse connections.
    refusing: Vec<u32>,
    /// Slow leaves that have a healthy replica.
    slow: Vec<u32>,
    /// Slow leaves that have none.
    slow_alone: Vec<u32>,
}

impl<'a> Faults<'a> {
    fn new(context: &NarrationContext<'_>, root: &'a Root, client_timeout: Nanos) -> Self {
        let mut faults = Self {
            root,
            client_timeout,
            lost: Vec::new(),
            lost_shards: 0,
            waits_for_lost: false,
            silent: Vec::new(),
            can_hedge_fail: false,
            refusing: Vec::new(),
            slow: Vec::new(),
            slow_alone: Vec::new(),
        };
        let answers = |node: &u32| context.are_connected(ROOT, *node);
        let refuses = |node: &u32| {
            context.refuses_connections(*node) && !context.core.is_cut(Plan::ROOT, NodeId(*node))
        };
        for shard in 0..root.plan.shards.len() as u32 {
            let leaves = || root.plan.replicas(shard).map(|leaf| Plan::node(leaf).0);
            let silent = || leaves().filter(|node| !answers(node) && !refuses(node));
            if !leaves().any(|node| answers(&node)) {
                faults.lost.extend(leaves());
                faults.lost_shards += 1;
                faults.waits_for_lost |= silent().next().is_some();
                continue;
            }
            faults.silent.extend(silent());
            faults.can_hedge_fail |= silent().count() > 1;
            faults.refusing.extend(leaves().filter(refuses));
            let has_healthy = leaves().any(|node| answers(&node) && !context.is_slow(node));
            let slow = if has_healthy { &mut faults.slow } else { &mut faults.slow_alone };
            slow.extend(leaves().filter(|node| answers(node) && context.is_slow(*node)));
        }
        faults
    }

    fn waits(&self) -> Vec<Reason> {
        let slow_shard = Reason::degrading(Text::new("why-search-slow-shard")).adjustable("replicas");
        let waits = [
            (self.lost_wait(), &self.lost),
            (self.silent_wait(), &self.silent),
            (slow_shard, &self.slow_alone),
            (self.slow_wait(), &self.slow),
            (Reason::tolerated(Text::new("why-search-failover")).setting("replicas"), &self.refusing),
        ];
        let current = waits.into_iter().filter(|(_, leaves)| !leaves.is_empty());
        current.map(|(wait, leaves)| wait.by([ROOT]).awaiting(leaves.iter().copied())).collect()
    }

    fn lost_wait(&self) -> Reason {
        let config = &self.root.plan.config;
        let total = self.root.plan.shards.len() as u32;
        let left = total - self.lost_shards;
        let needed = (config.enough * total).div_ceil(100).max(1);
        let wait = if self.waits_for_lost && !self.has_timeout() {
            Reason::blocking(Text::new("why-search-silent-shard")).setting("timeout")
        } else if left >= needed {
            Reason::degrading(Text::new("why-search-missing-shards")).setting("enough")
        } else {
            Reason::blocking(Text::new("why-search-too-few")).adjustable("enough")
        };
        wait.tally(left.into(), needed.into()).with("shards", total).vary("replicas")
    }

    fn silent_wait(&self) -> Reason {
        if !self.can_hedge_fail
            && let Some(wait) = self.hedging()
        {
            return wait;
        }
        let wait = Reason::degrading(Text::new("why-search-silent")).setting("timeout");
        wait.with("deadline", if self.has_timeout() { "timeout" } else { "none" })
    }

    fn slow_wait(&self) -> Reason {
        let is_on_probation = |node: &u32| self.root.selector.stats[*node as usize - 1].on_probation;
        if self.slow.iter().all(is_on_probation) {
            return Reason::tolerated(Text::new("why-search-shadowed")).setting("choice");
        }
        if self.root.plan.config.choice == Rule::Adaptive {
            return Reason::tolerated(Text::new("why-search-adaptive")).setting("choice");
        }
        self.hedging().unwrap_or_else(|| Reason::degrading(Text::new("why-search-slow")).adjustable("choice"))
    }

    /// Says that the root queries a second leaf, if it does.
    fn hedging(&self) -> Option<Reason> {
        let delay = match self.root.plan.config.hedge {
            Hedge::Off => return None,
            Hedge::Hedged => self.root.hedge_delay.get()?,
            Hedge::Tied => self.root.plan.tied,
        };
        Some(
            Reason::tolerated(Text::new("why-search-hedged"))
                .with("delay", Arg::Time(delay))
                .setting("hedge"),
        )
    }

    /// Returns whether the search timeout expires before the client gives up.
    fn has_timeout(&self) -> bool {
        let timeout = self.root.plan.config.timeout;
        timeout > 0 && (self.client_timeout == 0 || timeout < self.client_timeout)
    }
}
