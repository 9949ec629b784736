//! Says how each fault affects the spread of updates.
//!
//! There may be thousands of sites, so the waits start from the faults instead of examining every site.

use netsplit_parts::host::Hosted;
use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, Fault, FaultKind};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Repair, RumorMode, Site};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[Cost::Peak("copies")]);

/// The number of faults that are examined, which bounds the work in a large cluster.
const MAX_FAULTS: usize = 4;

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(first) = context.nodes::<Hosted<Site>>().first().and_then(Hosted::server) else { return };
    let config = Config::of(context.settings());
    let sites = first.sites;
    let (running, stopped): (Vec<u32>, Vec<u32>) = (0..sites).partition(|site| context.is_running(*site));
    reasons.extend(running.is_empty().then(|| Reason::blocking(Text::new("why-epidemics-no-site"))));
    reasons.extend(context.unanswered_client::<Site>("why-epidemics-sticky", "why-epidemics-any"));
    if !stopped.is_empty() && !running.is_empty() {
        reasons.push(missed_updates("why-epidemics-absent", &config).awaiting(stopped));
    }
    for fault in current_faults(context, &config).take(MAX_FAULTS) {
        let affected = context.core.selected(&fault.from).into_iter().map(|node| node.0);
        let site = affected.filter(|node| *node < sites).find(|site| context.is_running(*site));
        reasons.extend(match fault.kind {
            FaultKind::Partition(_) | FaultKind::Cut | FaultKind::OneWay | FaultKind::Flap(_) => {
                site.or(running.first().copied()).and_then(|site| cut_link(context, site, &running, &config))
            }
            _ => site.and_then(|site| local_fault(context, site, &fault.kind, &config)),
        });
    }
    let spread = match config.rumors {
        RumorMode::Off if config.mail => "mail",
        RumorMode::Off => "none",
        _ => "rumors",
    };
    let rule = Reason::standing_rule(Text::new("why-epidemics-rule")).with("spread", spread);
    reasons.push(about_repair(rule.with("cycle", Arg::Time(config.cycle)), &config));
    add_risks(&config, reasons);
}

/// Returns the active faults, and the disks that were lost within the last anti-entropy interval.
fn current_faults<'a>(
    context: &'a NarrationContext<'_>,
    config: &'a Config,
) -> impl Iterator<Item = &'a Fault> {
    (0..).zip(&context.core.entries).filter_map(|(index, entry)| {
        let Entry::Fault(fault) = entry else { return None };
        let is_current = match fault.kind {
            FaultKind::Crash { .. } | FaultKind::Pause => false,
            FaultKind::LoseDisk => context.now().checked_sub(fault.at)? < config.anti_entropy_every,
            FaultKind::ClockJump(_) => fault.at <= context.now(),
            _ => context.core.active.binary_search(&index).is_ok(),
        };
        is_current.then_some(fault)
    })
}

/// Adds whether and how often anti-entropy repairs the sites that have missed an update.
fn about_repair(reason: Reason, config: &Config) -> Reason {
    let reason = reason.with("every", Arg::Time(config.anti_entropy_every));
    if config.anti_entropy == Repair::Off {
        reason.with("repair", "off").adjustable("anti_entropy").among(["push_pull"])
    } else {
        reason.with("repair", "on").adjustable("anti_entropy_every")
    }
}

/// Describes a fault through which sites miss updates.
fn missed_updates(id: &'static str, config: &Config) -> Reason {
    about_repair(Reason::degrading(Text::new(id)), config)
}

/// Reports the running sites with which a site cannot gossip.
fn cut_link(context: &NarrationContext<'_>, site: u32, running: &[u32], config: &Config) -> Option<Reason> {
    let (near, far): (Vec<u32>, Vec<u32>) =
        running.iter().partition(|other| context.are_connected(site, **other));
    let first = *far.first()?;
    let relays = config.rumors != RumorMode::Off || config.anti_entropy != Repair::Off;
    let wait = if relays && near.iter().any(|relay| context.are_connected(*relay, first)) {
        Reason::tolerated(Text::new("why-epidemics-detour")).awaiting([first])
    } else {
        missed_updates("why-epidemics-split", config).awaiting(far)
    };
    Some(wait.by([site]))
}

fn local_fault(
    context: &NarrationContext<'_>,
    site: u32,
    fault: &FaultKind,
    config: &Config,
) -> Option<Reason> {
    let clock_error = context.status(site).clock.abs_diff(context.now());
    let wait = match fault {
        FaultKind::FillDisk => missed_updates("why-epidemics-disk-full", config),
        FaultKind::LoseDisk => missed_updates("why-epidemics-empty-disk", config),
        FaultKind::StallDisk => Reason::degrading(Text::new("why-epidemics-disk-stalled")),
        FaultKind::Slow(_) => Reason::tolerated(Text::new("why-epidemics-slow")),
        FaultKind::ClockOffset(_) | FaultKind::ClockDrift(_) | FaultKind::ClockJump(_)
            if clock_error >= MILLISECOND =>
        {
            Reason::degrading(Text::new("why-epidemics-clock")).with("error", Arg::Time(clock_error))
        }
        _ => return None,
    };
    Some(wait.by([site]))
}

fn add_risks(config: &Config, reasons: &mut Vec<Reason>) {
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    reasons.push(about_repair(risk("why-epidemics-stale"), config).vary("k").vary("mail"));
    let resurrection = if config.certificates {
        risk("why-epidemics-expiry").adjustable("certificate_for")
    } else {
        risk("why-epidemics-no-certificates").adjustable("certificates")
    };
    reasons.push(resurrection.explains(&["deletes", "deleted_stays"]));
    reasons.push(Reason::risk(Aspect::Durability, Text::new("why-epidemics-one-copy")).vary("mail"));
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    (note.id == "epidemics-awakens").then(|| Reason::decision(Decision::Repair).setting("dormant_for"))
}
