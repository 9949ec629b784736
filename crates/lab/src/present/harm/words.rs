//! Puts harms and recoveries into sentences without a period.

use netsplit_protocols::parts::narration::Progress;

use super::outage::Scope;
use super::{Account, Convergence, Harm, HarmKind, Operations, Recovery};
use crate::i18n::nodes;
use crate::i18n::numbers::format_time;
use crate::i18n::text::{translate, translate_count};
use crate::present::narration::statement::format_digits;
use crate::run::experiment::Experiment;

/// The arguments that say which requests a message is about.
fn scope_args(operations: Operations, clients: &[String]) -> Vec<(&'static str, String)> {
    let scope = match operations {
        _ if !clients.is_empty() => "clients",
        Operations::Writes => "writes",
        Operations::Reads => "reads",
        Operations::All | Operations::Work => "all",
    };
    let names: Vec<&str> = clients.iter().map(String::as_str).collect();
    let clients = match names.len() {
        0..=nodes::MAX_NAMES => nodes::list(&names, nodes::MAX_NAMES),
        count => translate_count("harm-clients", count as u64),
    };
    vec![("scope", scope.to_owned()), ("clients", clients)]
}

impl Harm {
    /// Renders a message that depends on the affected requests.
    pub(crate) fn translate(&self, id: &str, args: &[(&'static str, String)]) -> String {
        translate(id, &[&scope_args(self.operations, &self.clients), args].concat())
    }
}

/// Describes an outage that has gone on for `length`, for the status line.
pub(crate) fn describe_ongoing(run: &Experiment, scope: &Scope, length: u64) -> String {
    let clients: Vec<String> = scope.clients.iter().map(|client| run.node_name(*client)).collect();
    let mut args = scope_args(scope.operations, &clients);
    args.push(("time", format_digits(length, 2)));
    translate("harm-outage-ongoing", &args)
}

impl Account {
    /// Describes one of the harms. Requests are slow if they take longer than `slow_after`.
    pub(crate) fn describe(&self, harm: &Harm, slow_after: u64) -> String {
        if let Some(work) = self.figures.work.as_ref().filter(|_| harm.promise.is_none()) {
            let is_unbroken = harm.is_ongoing && harm.amount == harm.to_ns - harm.from_ns;
            let id = match harm.kind {
                HarmKind::Outage if work.state == Progress::Failed => "failed",
                HarmKind::Outage if is_unbroken => "stalled-ongoing",
                HarmKind::Outage => "stalled",
                HarmKind::Failures if is_unbroken => "degraded-ongoing",
                HarmKind::Failures => "degraded",
                _ if work.state == Progress::Finished => "late",
                _ => "behind",
            };
            // Progress is sampled, so its times are less exact.
            let args = [("time", format_digits(harm.amount, 2)), ("at", format_digits(work.since, 3))];
            return translate(&format!("harm-work-{id}"), &args);
        }
        let (id, time) = match harm.kind {
            _ if harm.counts_lost_writes() => return translate_count("harm-lost-writes", harm.amount),
            HarmKind::LostData | HarmKind::WrongData => ("harm-violation", 0),
            HarmKind::Outage => {
                (if harm.is_ongoing { "harm-outage-ongoing" } else { "harm-outage" }, harm.amount)
            }
            HarmKind::Failures => ("harm-failures", 0),
            HarmKind::Slowness => ("harm-slowness", slow_after),
        };
        let (count, all) = (harm.amount.to_string(), self.figures.requests.to_string());
        harm.translate(id, &[("count", count), ("all", all), ("time", format_digits(time, 3))])
    }

    /// Says how the trouble ended, if there was any. `fault_time` is the start of the faults, if they all began together.
    /// With `is_earlier`, the sentence is for a moment after the recovery.
    pub(crate) fn describe_recovery(&self, fault_time: Option<u64>, is_earlier: bool) -> Option<String> {
        let work = self.figures.work.as_ref().map(|work| work.state);
        let (id, time) = match (&self.recovery, work) {
            (Recovery::NotNeeded, _) => return None,
            (Recovery::At(time), None) if is_earlier => ("normal-since", *time),
            (Recovery::At(time), None) => ("normal", *time),
            (Recovery::At(time), Some(Progress::Finished)) => {
                ("finished", self.figures.work.as_ref()?.since.max(*time))
            }
            (Recovery::At(time), Some(_)) => ("resumed", *time),
            (Recovery::Unknown(time), _) => ("unknown", *time),
            (Recovery::Pending(harm), _) => {
                let is_total = |it: &Harm| {
                    (it.kind, it.operations) == (HarmKind::Outage, Operations::All)
                        && it.is_ongoing
                        && it.clients.is_empty()
                };
                let id = match (harm.kind, work) {
                    (_, Some(Progress::Failed)) => "given-up",
                    (HarmKind::Outage, Some(_)) => "stalled",
                    (HarmKind::Failures, Some(_)) => "degraded",
                    (_, Some(_)) => "behind",
                    (HarmKind::Failures, None) if self.harms.iter().any(is_total) => "down",
                    (HarmKind::Failures, None) => "failing",
                    _ if self.harms.iter().any(|it| it.kind == HarmKind::Outage && it.is_ongoing) => {
                        "waiting"
                    }
                    _ => "slow",
                };
                return Some(harm.translate(&format!("harm-end-{id}"), &[]));
            }
        };
        let delay = fault_time
            .filter(|start| *start < time && !is_earlier)
            .map(|start| format_digits(time - start, 3));
        let form = if delay.is_some() { "after" } else { "at" };
        let args = [("form", form.to_owned()), ("time", delay.unwrap_or_else(|| format_time(time)))];
        Some(translate(&format!("harm-end-{id}"), &args))
    }
}

impl Convergence {
    pub(crate) fn describe(self) -> String {
        let (id, time) = match self {
            Self::Agreed(time) => ("harm-end-agreed", time),
            Self::CaughtUp(time) => ("harm-end-caught-up", time),
            Self::Pending => ("harm-end-diverged", 0),
        };
        translate(id, &[("time", format_digits(time, 3))])
    }
}
