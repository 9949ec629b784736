//! Divides the time from a fault to the recovery into *phases*. Each is named after the event that ends it.

use netsplit_protocols::parts::narration::{Decision, ReasonKind};
use netsplit_sim::small;

use super::Phase;
use super::case::SAME_TIME;
use super::incident::{Incident, most_telling};
use super::report::{end_of_outage, has_given_up};
use crate::check::grader::grader;
use crate::i18n::text::{lookup, translate};
use crate::present::harm::{Account, Recovery};
use crate::run::timeline::faults::FaultBlock;

pub(super) fn phases(incident: &Incident, account: &Account, faults: Vec<FaultBlock>) -> Vec<Phase> {
    let window = &incident.observed.window;
    let lasting = faults
        .iter()
        .filter(|it| it.from.abs_diff(window.from) < SAME_TIME && it.from < it.to && it.to < window.until);
    let healings: Vec<u64> = lasting.map(|fault| fault.to).collect();
    // The time, the id of the phase that ends then, and the system's own name for it.
    let mut events: Vec<(u64, &str, Option<String>)> = Vec::new();
    for episode in most_telling(incident.chain(), &healings, usize::MAX) {
        let id = match episode.kind() {
            ReasonKind::Decision(Decision::Detect) => "detection",
            ReasonKind::Decision(Decision::Elect) => "election",
            ReasonKind::Decision(Decision::Repair | Decision::Recover) if !account.is_ongoing() => "repair",
            ReasonKind::Decision(Decision::Reroute | Decision::Discard) => "reaction",
            _ => continue,
        };
        events.push((episode.from, id, lookup(&format!("why-{}.phase", episode.first.id()))));
    }
    // What a node does before the failure is detected is part of the wait for that.
    let detection = events.iter().find(|(_, id, _)| *id == "detection").map_or(0, |(time, ..)| *time);
    events.retain(|(time, id, _)| !matches!(*id, "reaction" | "repair") || *time >= detection);
    let awaits_clients =
        account.figures.work.is_none() && grader(&incident.observed.run).recovers_with_client_retries();
    let (end, last_phase) = match (end_of_outage(account), &account.recovery) {
        _ if has_given_up(account) => return Vec::new(),
        (Some(time), _) if awaits_clients => (time, Some("clients")),
        (Some(time), _) | (None, &Recovery::At(time)) => (time, Some("recovery")),
        (None, Recovery::Pending(_)) if account.is_only_behind() => (window.until, None),
        (None, Recovery::Pending(_)) => (window.until, Some("waiting")),
        (None, _) => (healings.iter().min().map_or(window.until, |time| time - 1), None),
    };
    // A decision at the instant at which a fault ends has waited for that end.
    events.splice(..0, healings.into_iter().map(|time| (time, "fault", None)));
    events.retain(|(time, ..)| *time <= end);
    small::sort_by_key(&mut events, |(time, ..)| *time);
    // Without a decision or the end of the fault, there is nothing to divide.
    if let Some(id) = last_phase
        && !events.is_empty()
    {
        events.push((end, id, None));
    }

    let mut phases: Vec<Phase> = Vec::new();
    for (to_ns, id, own_name) in events {
        let from_ns = phases.last().map_or(window.from, |last| last.to_ns);
        // A second round of detection or election belongs to the phase that it prolongs, unless that is the fault itself.
        let label = own_name.unwrap_or_else(|| translate(&format!("report-phase-{id}"), &[]));
        let is_repeated = phases.iter().any(|phase| phase.label == label);
        match phases.last_mut() {
            // An old leader that notices its loss does not prolong the election that has replaced it.
            Some(last) if is_repeated && id == "detection" && last.id == "election" => {}
            Some(last) if is_repeated && (last.id != "fault" || id == "fault") => last.to_ns = to_ns,
            _ if from_ns == to_ns => {}
            _ => phases.push(Phase { id: id.to_owned(), label, from_ns, to_ns }),
        }
    }
    phases
}
