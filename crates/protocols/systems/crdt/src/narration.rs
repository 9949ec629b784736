//! Says how each fault affects replicas that merge their updates instead of coordinating them.

use netsplit_parts::client::Route;
use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, WhatIf};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use crate::replica::Replica;
use crate::settings::{Config, Kind, ReplicationMode, Rules};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("missing"), Cost::Peak("divergent_keys")]);

/// The gossip intervals for which a lost disk is reported, if full states restore it.
const RESTORE_INTERVALS: u64 = 2;

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let (config, kind) = (Config::of(context.settings()), Rules::of(context.settings()).kind);
    let replicas = context.servers::<Replica>().into_iter().map(|(node, _)| node);
    let (running, stopped): (Vec<u32>, Vec<u32>) = replicas.partition(|node| context.is_running(*node));
    reasons.extend(failing_requests(context, &running));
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

/// Reports a client that sends requests to a replica that it cannot reach, although it could reach another.
fn failing_requests(context: &NarrationContext<'_>, running: &[u32]) -> Option<Reason> {
    if running.is_empty() {
        return Some(Reason::blocking(Text::new("why-crdt-no-replica")));
    }
    let clients = context.clients::<Replica>();
    clients.iter().enumerate().find_map(|(index, (node, client))| {
        let config = client.config();
        let (id, targets) = match config.route {
            Route::Sticky => {
                ("why-crdt-sticky", std::slice::from_ref(&config.targets[index % config.targets.len()]))
            }
            _ => ("why-crdt-any", &config.targets[..]),
        };
        let reaches = |replica: &u32| context.are_connected(*node, *replica);
        let silent = Vec::from_iter(targets.iter().map(|target| target.0).filter(|it| !reaches(it)));
        (!silent.is_empty() && running.iter().any(reaches))
            .then(|| Reason::degrading(Text::new(id)).by([*node]).awaiting(silent))
    })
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
            Reason::degrading(Text::new("why-crdt-no-detour"))
                .awaiting(far)
                .setting("by")
                .what_if(full_states())
        } else {
            Reason::tolerated(Text::new("why-crdt-detour")).awaiting([first]).setting("by")
        };
        Some(wait.by([*node]))
    })
}

fn full_states() -> WhatIf {
    WhatIf::new("why-crdt-if-state").choose("by", "state")
}

fn own_wait(context: &NarrationContext<'_>, node: u32, config: &Config) -> Option<Reason> {
    let is_restored = |age| config.by == ReplicationMode::State && age >= RESTORE_INTERVALS * config.interval;
    let wait = if !context.can_sync(node) {
        Reason::degrading(Text::new("why-crdt-no-disk"))
    } else if since_lost_disk(context, node).is_some_and(|age| !is_restored(age)) {
        about_mode(Reason::degrading(Text::new("why-crdt-empty-disk")), config).what_if(full_states())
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
        let fix = WhatIf::new("why-crdt-if-crdt").choose("type", type_name(crdt));
        reasons.push(risk("why-crdt-naive").setting("type").what_if(fix));
    }
    if context.servers::<Replica>().iter().any(|(node, _)| since_lost_disk(context, *node).is_some()) {
        reasons.push(risk("why-crdt-reused-ids"));
    }
    let mut stale = risk("why-crdt-stale");
    if config.by != ReplicationMode::Operations {
        stale =
            stale.setting("interval").what_if(WhatIf::new("why-crdt-if-interval").scale("interval", 0.25));
    }
    reasons.push(stale);
    reasons.push(Reason::risk(Aspect::Durability, Text::new("why-crdt-reused-ids")));
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    (note.id == "crdt-below-zero").then(|| Reason::decision(Decision::Detect).setting("check"))
}
