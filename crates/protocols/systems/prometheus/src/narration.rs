//! Says what Prometheus knows about a fault, and how far an alert is from becoming a page.
//!
//! The intervals belong to a document's `monitoring` section instead of the parameters, so no reason names a setting.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Settings;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use crate::monitoring::process::Process;
use crate::monitoring::rules::RESEND_DELAY;
use crate::monitoring::server::Server;
use crate::monitoring::{Config, Monitor};

/// Only this many of the latest alerts are searched for one that is still on its way.
const RECENT_ALERTS: usize = 100;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Lowest("targets_up"), Cost::Increase("pages")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    // A scrape is news only if it changes the target's health.
    let was_down = note.args.iter().any(|arg| matches!(arg, ("was_down", Arg::Number(1))));
    Some(Reason::decision(match note.id {
        "prometheus-scrape-failed" if !was_down => Decision::Detect,
        "prometheus-scraped" if was_down => Decision::Repair,
        "prometheus-alert-pending" | "prometheus-alert-firing" => Decision::Detect,
        "prometheus-not-stored" => Decision::Discard,
        "prometheus-paged" => Decision::Reroute,
        "prometheus-restarts" => Decision::Repair,
        "prometheus-alert-resolved" => Decision::Recover,
        _ => return None,
    }))
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(monitor) = Monitor::of(context.simulation()) else { return };
    let (journal, nodes) = (monitor.run.journal(), monitor.run.nodes());
    let Process::Server(server) = &nodes[journal.server.index()] else { return };
    let (prometheus, alertmanager) = (journal.server.0, journal.alertmanager().0);
    let deployment = Deployment { context, config: monitor.settings(), server, prometheus, alertmanager };
    // At time 0, the nodes have yet to start.
    if context.now() > 0 {
        reasons.extend(pending_alert(&monitor, context));
        reasons.extend(deployment.server_wait());
        reasons.extend(deployment.instance_waits());
        reasons.extend(deployment.alertmanager_wait());
        reasons.extend(deployment.harmless_faults());
    }
    let interval = Arg::Time(deployment.config.scrape_interval);
    reasons.push(Reason::standing_rule(Text::new("why-prometheus-rule").with("interval", interval)));
}

/// Counts down the pending period of the oldest alert that has yet to fire.
fn pending_alert(monitor: &Monitor<'_>, context: &NarrationContext<'_>) -> Option<Reason> {
    let journal = monitor.run.journal();
    let recent = journal.alerts.iter().rev().take(RECENT_ALERTS);
    let alert = recent.filter(|it| it.firing_at.or(it.ended_at).is_none()).min_by_key(|it| it.pending_at)?;
    let wait = Reason::degrading(Text::new("why-prometheus-pending").with("alert", alert.name.as_str()));
    let elapsed = context.now().saturating_sub(alert.pending_at);
    context.is_running(journal.server.0).then(|| wait.timer(journal.server.0, elapsed, alert.pending_for))
}

/// The nodes, which are the instances, Prometheus, Alertmanager and the clients, in that order.
struct Deployment<'a> {
    context: &'a NarrationContext<'a>,
    config: &'a Config,
    server: &'a Server,
    prometheus: u32,
    alertmanager: u32,
}

impl Deployment<'_> {
    fn instances(&self, is_included: impl Fn(u32) -> bool) -> Vec<u32> {
        (0..self.prometheus).filter(|instance| is_included(*instance)).collect()
    }

    fn is_scraping(&self) -> bool {
        self.context.is_running(self.prometheus) && self.context.can_sync(self.prometheus)
    }

    /// Returns how far a node's clock is from the true time, unless it is right.
    fn clock_error(&self, node: u32) -> Option<Nanos> {
        Some(self.context.status(node).clock.abs_diff(self.context.now()))
            .filter(|error| *error >= MILLISECOND)
    }

    /// Says why Prometheus stores no samples, or stores them under the wrong time.
    fn server_wait(&self) -> Option<Reason> {
        let state = &self.context.core.nodes[self.prometheus as usize];
        let text = if !self.context.is_running(self.prometheus) {
            Text::new("why-prometheus-stopped")
        } else if state.is_disk_stalled {
            Text::new("why-prometheus-stalled")
        } else if state.is_disk_full {
            Text::new("why-prometheus-full")
        } else {
            Text::new("why-prometheus-clock").with("error", Arg::Time(self.clock_error(self.prometheus)?))
        };
        Some(Reason::degrading(text).by([self.prometheus]))
    }

    /// Compares what the clients get from each instance with what Prometheus gets.
    fn instance_waits(&self) -> Vec<Reason> {
        let context = self.context;
        let clients = self.alertmanager + 1..context.core.nodes.len() as u32;
        let clients: Vec<u32> = clients.filter(|client| context.is_running(*client)).collect();
        let serves = |instance| {
            context.is_running(instance)
                && (clients.is_empty()
                    || clients.iter().any(|client| context.are_connected(*client, instance)))
        };
        let is_scraped = |instance| context.are_connected(self.prometheus, instance);
        let is_watched = self.is_scraping();
        let silent = self.instances(|it| !(serves(it) || is_watched && is_scraped(it)));
        let cases = [
            ("why-prometheus-false-up", self.instances(|it| is_watched && is_scraped(it) && !serves(it))),
            ("why-prometheus-false-down", self.instances(|it| is_watched && !is_scraped(it) && serves(it))),
            ("why-prometheus-slow", self.instances(|it| serves(it) && context.is_slow(it))),
        ];
        let mut waits = if silent.is_empty() { Vec::new() } else { self.silent_instances(silent) };
        let cases = cases.into_iter().filter(|(_, instances)| !instances.is_empty());
        waits.extend(cases.map(|(id, instances)| Reason::degrading(Text::new(id)).awaiting(instances)));
        waits
    }

    /// Describes instances that answer nobody, and the wait for the scrape that will reveal it.
    fn silent_instances(&self, silent: Vec<u32>) -> Vec<Reason> {
        let looks_up = |instance: &u32| {
            let name = self.context.name(*instance);
            self.server.health.iter().any(|(labels, is_up)| *is_up && labels.get("instance") == name)
        };
        let unnoticed = if self.is_scraping() { silent.iter().copied().find(looks_up) } else { None };
        let outage = Reason::blocking(Text::new("why-prometheus-silent"));
        let outage =
            if silent.len() < self.prometheus as usize { outage.at_most_degrading() } else { outage };
        unnoticed.and_then(|it| self.scrape_wait(it)).into_iter().chain([outage.awaiting(silent)]).collect()
    }

    /// Counts down to the next scrape or to its timeout. A scrape that is being refused involves no wait.
    fn scrape_wait(&self, instance: u32) -> Option<Reason> {
        let (id, elapsed, limit) = if self.server.is_scraping(NodeId(instance)) {
            let is_cut = |from, to| self.context.core.is_cut(NodeId(from), NodeId(to));
            let is_reachable = !is_cut(self.prometheus, instance) && !is_cut(instance, self.prometheus);
            if is_reachable && self.context.refuses_connections(instance) {
                return None;
            }
            let elapsed = self.context.since(self.prometheus, self.server.scrape_start.1);
            ("why-prometheus-scrape-timeout", elapsed, self.config.scrape_timeout)
        } else {
            let left = self.server.scrape_due.saturating_sub(self.context.status(self.prometheus).elapsed);
            (
                "why-prometheus-next-scrape",
                self.config.scrape_interval.saturating_sub(left),
                self.config.scrape_interval,
            )
        };
        Some(Reason::degrading(Text::new(id)).timer(self.prometheus, elapsed, limit).awaiting([instance]))
    }

    fn alertmanager_wait(&self) -> Option<Reason> {
        let is_missing = self.context.is_running(self.prometheus)
            && !self.context.are_connected(self.prometheus, self.alertmanager);
        let text = Text::new("why-prometheus-no-alertmanager").with("resend", Arg::Time(RESEND_DELAY));
        is_missing.then(|| Reason::degrading(text).by([self.prometheus]).awaiting([self.alertmanager]))
    }

    /// Describes the faults on disks, clocks and processors that the samples do not depend on.
    fn harmless_faults(&self) -> impl Iterator<Item = Reason> {
        let others = || (0..self.prometheus).chain([self.alertmanager]);
        let cases: [(_, Vec<u32>); 3] = [
            ("why-prometheus-no-disk", others().filter(|node| !self.context.can_sync(*node)).collect()),
            (
                "why-prometheus-other-clock",
                others().filter(|node| self.clock_error(*node).is_some()).collect(),
            ),
            (
                "why-prometheus-no-work",
                (self.prometheus..=self.alertmanager)
                    .filter(|node| self.context.has_slow_fault(*node))
                    .collect(),
            ),
        ];
        let cases = cases.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        cases.map(|(id, nodes)| Reason::tolerated(Text::new(id)).by(nodes))
    }
}
