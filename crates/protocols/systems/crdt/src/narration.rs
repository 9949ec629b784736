//! Says how each fault affects replicas that merge their updates instead of coordinating them.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use crate::replica::Replica;
use crate::settings::{Config, Kind, ReplicationMode, Rules};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide)
    .with_costs(&[Cost::Divergence("missing"), Cost::Divergence("divergent_keys")]);

/// The gossip intervals for which a lost disk is reported, if full states restore it.
const RESTORE_INTERVALS: u64 = 2;

/// The guarantees about the values on which replicas agree, and their invariants.
const CONVERGENCE: &[&str] =
    &["eventual", "strong_convergence", "same_updates_same_value", "as_specified", "as_updates_say"];

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    let kind = Rules::of(context.settings()).kind;
    let replicas = context.servers::<Replica>().into_iter().map(|(node, _)| node);
    let (running, stopped): (Vec<u32>, Vec<u32>) = replicas.partition(|node| context.is_running(*node));
    reasons.extend(running.is_empty().then(|| Reason::blocking(Text::new("why-crdt-no-replica"))));
    reasons.extend(context.unanswered_client::<Replica>("why-crdt-sticky", "why-crdt-any"));
    reasons.extend(cut_link(context, &running, &config, kind));
    reasons.extend(running.iter().filter_map(|node| own_wait(context, *node, &config)));
    if !stopped.is_empty() && !running.is_empty() {
        reasons.push(about_mode(Reason::tolerated(Text::new("why-crdt-absent")), &config).awaiting(stopped));
    }
    let rule = Reason::standing_rule(Text::new("why-crdt-rule")).with("type", type_name(kind));
    reasons.push(about_mode(rule, &config).with("interval", Arg::Time(config.interval)));
    add_risks(context, &config, kind, reasons);
}

fn about_mode(reason: Reason, config: &Config) -> Reason {
    let mode = match config.by {
        ReplicationMode::State => "state",
        ReplicationMode::Delta => "delta",
        ReplicationMode::Operations => "operations",
    };
    reason.with("mode", mode).setting("by")
}

/// Returns the option that selects a type.
fn type_name(kind: Kind) -> &'static str {
    match kind {
        Kind::PnCounter => "pn",
        Kind::GCounter => "g",
        Kind::MaxCounter => "largest",
        Kind::SumCounter => "added",
        Kind::LwwRegister => "last_writer",
        Kind::MultiValueRegister => "multi_value",
        Kind::LastArrivalRegister => "arrival",
        Kind::AddWinsSet => "add_wins",
        Kind::PlainSet => "plain",
        Kind::Rga => "rga",
        Kind::IndexedText => "index",
    }
}

/// Reports running replicas that cannot exchange updates directly.
fn cut_link(context: &NarrationContext<'_>, running: &[u32], config: &Config, kind: Kind) -> Option<Reason> {
    running.iter().find_map(|node| {
        let (near, far): (Vec<u32>, Vec<u32>) =
            running.iter().partition(|other| context.can_reach(*node, **other));
        let first = *far.first()?;
        let wait = if !near.iter().any(|relay| context.can_reach(*relay, first)) {
            let merge = if kind.is_plain() { "naive" } else { "crdt" };
            Reason::degrading(Text::new("why-crdt-split")).awaiting(far).with("merge", merge).setting("type")
        } else if config.by == ReplicationMode::Operations {
            Reason::degrading(Text::new("why-crdt-no-detour")).awaiting(far).adjustable("by")
        } else {
            Reason::tolerated(Text::new("why-crdt-detour")).awaiting([first]).setting("by")
        };
        Some(wait.by([*node]))
    })
}

fn own_wait(context: &NarrationContext<'_>, node: u32, config: &Config) -> Option<Reason> {
    let is_restored = |age| config.by == ReplicationMode::State && age >= RESTORE_INTERVALS * config.interval;
    let wait = if !context.can_sync(node) {
        Reason::degrading(Text::new("why-crdt-no-disk"))
    } else if since_lost_disk(context, node).is_some_and(|age| !is_restored(age)) {
        about_mode(Reason::degrading(Text::new("why-crdt-empty-disk")), config).vary("by")
    } else if context.is_slow(node) {
        Reason::tolerated(Text::new("why-crdt-slow"))
    } else {
        return None;
    };
    Some(wait.by([node]))
}

/// Returns how long ago a node last lost its disk.
fn since_lost_disk(context: &NarrationContext<'_>, node: u32) -> Option<Nanos> {
    let ages = context.core.entries.iter().filter_map(|entry| match entry {
        Entry::Fault(fault) if fault.kind == FaultKind::LoseDisk => {
            let is_affected = context.core.selected(&fault.from).iter().any(|it| it.0 == node);
            if is_affected { context.now().checked_sub(fault.at) } else { None }
        }
        _ => None,
    });
    ages.min()
}

fn add_risks(context: &NarrationContext<'_>, config: &Config, kind: Kind, reasons: &mut Vec<Reason>) {
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    let crdt = match kind {
        // Additions commute, so exactly-once delivery is enough.
        Kind::MaxCounter | Kind::SumCounter if config.by == ReplicationMode::Operations => None,
        Kind::MaxCounter | Kind::SumCounter => Some(Kind::PnCounter),
        Kind::LastArrivalRegister => Some(Kind::LwwRegister),
        Kind::PlainSet => Some(Kind::AddWinsSet),
        Kind::IndexedText => Some(Kind::Rga),
        _ => None,
    };
    if let Some(crdt) = crdt {
        reasons
            .push(risk("why-crdt-naive").adjustable("type").among([type_name(crdt)]).explains(CONVERGENCE));
    }
    if context.servers::<Replica>().iter().any(|(node, _)| since_lost_disk(context, *node).is_some()) {
        reasons.push(risk("why-crdt-reused-ids").vary("by").explains(CONVERGENCE));
    }
    let stale = risk("why-crdt-stale");
    reasons.push(if config.by == ReplicationMode::Operations { stale } else { stale.adjustable("interval") });
    reasons.push(Reason::risk(Aspect::Durability, Text::new("why-crdt-reused-ids")));
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    (note.id == "crdt-below-zero")
        .then(|| Reason::decision(Decision::Detect).setting("check").explains(&["enough", "not_below_zero"]))
}
