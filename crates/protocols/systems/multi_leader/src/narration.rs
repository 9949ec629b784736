//! Says what keeps the sites from agreeing, and how they resolve conflicts.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use crate::scene::lag;
use crate::{Config, Conflicts, Site};

/// A smaller difference between two clocks is not worth reporting.
const NOTABLE_SKEW: Nanos = 50 * MILLISECOND;
/// A conflict that is found sooner after the write is routine, and needs no fault.
const NOTABLE_DELAY: Nanos = SECOND;

/// The guarantees and the invariant that a dropped write violates.
const DROPPED_WRITES: &[&str] = &["concurrent_kept", "no_write_dropped", "lost_updates"];

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Divergence("divergent_keys"),
    Cost::Conflicts("conflicts"),
    Cost::Increase("dropped"),
]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let conflicts = Config::of(context.settings()).conflicts;
    let sites = Sites { context, all: context.servers::<Site>().into_iter().map(|(_, site)| site).collect() };
    let clients = context.clients::<Site>();
    let has_clients = |site: u32| clients.iter().any(|(client, _)| context.are_connected(*client, site));
    let has_any_clients = sites.running().any(|(site, _)| has_clients(site));
    let is_silent = |site| !context.is_running(site) || has_any_clients && !has_clients(site);
    let waits = [
        sites.failed_relay(),
        context
            .unanswered_client::<Site>("why-multi-leader-sticky", "why-multi-leader-any")
            .or_else(|| sites.unavailable("why-multi-leader-down", is_silent)),
        sites
            .unavailable("why-multi-leader-disk", |site| context.is_running(site) && !context.can_sync(site)),
        sites.cut_channel(),
        sites.lost_log(),
        sites.reconnect(),
        if conflicts == Conflicts::LastWriteWins { sites.clock_skew() } else { None },
        sites
            .unavailable("why-multi-leader-slow", |site| context.is_slow(site))
            .map(Reason::at_most_degrading),
    ];
    reasons.extend(waits.into_iter().flatten());
    let policy = context.settings().choice("conflicts");
    let about_policy = |reason: Reason| reason.with("policy", policy).setting("conflicts");
    reasons.push(about_policy(Reason::standing_rule(Text::new("why-multi-leader-rule"))));
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        if conflicts != Conflicts::Merge {
            let risk = keep_both(about_policy(Reason::risk(aspect, Text::new("why-multi-leader-drops"))));
            reasons.push(if aspect == Aspect::Consistency { risk.explains(DROPPED_WRITES) } else { risk });
        }
        reasons.push(Reason::risk(aspect, Text::new("why-multi-leader-asynchronous")));
    }
}

/// Reports only the dropped writes that a wrong clock or delayed replication accounts for.
fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let exceeds = |name, limit| {
        note.args.iter().any(|arg| arg.0 == name && matches!(arg.1, Arg::Time(time) if time > limit))
    };
    let cause = match note.id {
        "ml-drops" if exceeds("ahead", NOTABLE_SKEW) => "clock",
        "ml-drops" if exceeds("age", NOTABLE_DELAY) => "delay",
        _ => return None,
    };
    let decision = keep_both(Reason::decision(Decision::Discard).with("cause", cause));
    // A timestamp from the future keeps an old value alive, however fast replication is.
    Some(if cause == "clock" { decision.explains(&["linearizable"]) } else { decision })
}

/// Names the conflict resolution, of which only merging drops no write.
fn keep_both(reason: Reason) -> Reason {
    reason.adjustable("conflicts").among(["merge"])
}

/// All sites at one instant, in the order of their node ids.
struct Sites<'a, 'b> {
    context: &'a NarrationContext<'b>,
    all: Vec<&'a Site>,
}

impl<'a> Sites<'a, '_> {
    fn running(&self) -> impl Iterator<Item = (u32, &'a Site)> {
        (0..).zip(self.all.iter().copied()).filter(|(node, _)| self.context.is_running(*node))
    }

    /// Names the sites that have a fault. Only their own clients are affected.
    fn unavailable(&self, id: &'static str, has_fault: impl Fn(u32) -> bool) -> Option<Reason> {
        let faulty: Vec<u32> = (0..self.all.len() as u32).filter(|site| has_fault(*site)).collect();
        let kind = if faulty.len() == self.all.len() { Reason::blocking } else { Reason::degrading };
        (!faulty.is_empty()).then(|| kind(Text::new(id)).by(faulty))
    }

    /// Describes a site in a ring, or the center of a star, that has stopped forwarding between the others.
    fn failed_relay(&self) -> Option<Reason> {
        let has_failed = |node: u32| !self.context.is_running(node) || !self.context.can_sync(node);
        let (relay, _) =
            (0..).zip(&self.all).find(|(node, site)| site.forwards_changes() && has_failed(*node))?;
        let replicas =
            self.running().filter(|(_, site)| site.channels.sources().any(|source| source == relay));
        let wait = Reason::degrading(Text::new("why-multi-leader-relay")).by(replicas.map(|(node, _)| node));

        (self.all.len() > 2 && !wait.nodes.is_empty())
            .then(|| wait.awaiting([relay]).adjustable("topology").among(["all_to_all"]))
    }

    /// Describes the site that is cut off from the most sources.
    fn cut_channel(&self) -> Option<Reason> {
        let cut_sources = |node: u32, site: &Site| -> Vec<u32> {
            let running = site.channels.sources().filter(|source| self.context.is_running(*source));
            running.filter(|source| !self.context.can_reach(*source, node)).collect()
        };
        let cuts = self.running().map(|(node, site)| (node, site, cut_sources(node, site)));
        let (node, site, sources) = cuts.filter(|cut| !cut.2.is_empty()).max_by_key(|cut| cut.2.len())?;
        let wait = Reason::degrading(Text::new("why-multi-leader-cut")).by([node]).awaiting(sources);
        Some(wait.with("count", lag(site, &self.all)))
    }

    /// Describes a source whose log is shorter than the position that one of its replicas has reached.
    fn lost_log(&self) -> Option<Reason> {
        self.running().find_map(|(source, site)| {
            let length = site.state.log.len() as u64;
            let positions = self
                .running()
                .filter_map(|(node, it)| Some((node, *it.state.source_positions.get(&source)?)));
            let (replica, position) = positions.max_by_key(|(_, position)| *position)?;
            let wait =
                Reason::degrading(Text::new("why-multi-leader-lost-log")).by([replica]).awaiting([source]);
            (position > length).then(|| {
                wait.tally(length, position).explains(&["eventual", "durable", "acknowledged_lasts"])
            })
        })
    }

    /// Describes a site whose source is back, but that has yet to try again.
    fn reconnect(&self) -> Option<Reason> {
        self.running().find_map(|(node, site)| {
            let mut sources =
                site.channels.sources().filter(|source| self.context.are_connected(node, *source));
            let (source, since) = sources.find_map(|it| Some((it, site.channels.reconnecting_since(it)?)))?;
            let wait = Reason::degrading(Text::new("why-multi-leader-reconnect")).awaiting([source]);
            Some(wait.timer(node, self.context.since(node, since), site.config.again).adjustable("again"))
        })
    }

    fn clock_skew(&self) -> Option<Reason> {
        let clocks = || self.running().map(|(node, _)| (self.context.status(node).clock, node));
        let (latest, _) = clocks().max()?;
        let (earliest, _) = clocks().min()?;
        let middle = earliest.midpoint(latest);
        let ahead = clocks().filter(|(clock, _)| *clock > middle).map(|(_, node)| node);
        let behind = clocks().filter(|(clock, _)| *clock <= middle).map(|(_, node)| node);
        let wait =
            Reason::degrading(Text::new("why-multi-leader-skew")).by(ahead).with_nodes("behind", behind);
        let wait = keep_both(wait.with("skew", Arg::Time(latest - earliest)));
        (latest - earliest > NOTABLE_SKEW).then_some(wait)
    }
}
