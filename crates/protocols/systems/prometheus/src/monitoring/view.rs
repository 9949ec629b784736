//! Describes the nodes for the inspector and the map, and the run for the charts.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_sim::composite::Composite;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{NodeLabel, Note, Tone};
use netsplit_sim::text;
use netsplit_sim::view::{Body, Detail, Item, NodeView, TableRow};

use super::process::Process;

measures! {
    /// The state of monitoring, as Prometheus and Alertmanager see it.
    pub(crate) struct Totals {
        targets_up: gauge(),
        alerts_pending: gauge(),
        alerts_firing: gauge(),
        pages: total(),
    }
}

pub(super) fn observe(process: &Process, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = match process {
        Process::Client(client) => return client.observe(detail),
        Process::App(_) | Process::Exporter(_) => NodeView::new(Body::Backend, "role-prometheus-app"),
        Process::Server(_) => NodeView::new(Body::Ring, "role-prometheus"),
        Process::Alertmanager(_) => NodeView::new(Body::Ring, "role-alertmanager"),
    };
    match process {
        _ if detail == Detail::Dot => {}
        Process::App(app) => {
            view.items.push(Item::fact("prometheus-counter", app.metrics.requests().to_string()))
        }
        Process::Server(server) => {
            view.caption = text!("phrase-prometheus-samples", samples = server.store.sample_count());
            if status.up {
                view.items.push(Item::fact("prometheus-last-scrape", server.scrape_start.0.to_string()));
                let remaining = server.scrape_due.saturating_sub(status.elapsed);
                view.items.push(Item::Timer {
                    label: "prometheus-next-scrape",
                    remaining,
                    total: server.config.scrape_interval,
                });
            }
            if detail == Detail::Full {
                view.items
                    .push(Item::fact("prometheus-stored-series", server.store.series().count().to_string()));
                let rows = server.health.iter().map(|(target, is_up)| TableRow {
                    name: target.get("instance").to_owned(),
                    value: u8::from(*is_up).to_string(),
                    hue: 0,
                });
                view.items.push(Item::Table { label: "prometheus-targets", rows: rows.collect() });
            }
        }
        Process::Alertmanager(manager) => {
            view.items.push(Item::fact("prometheus-alerts", manager.alert_count().to_string()))
        }
        Process::Client(_) | Process::Exporter(_) => {}
    }
    view
}

/// Returns the number of targets whose latest scrape succeeded, and the number that have been scraped.
fn target_counts(run: &Composite<Process>) -> (usize, usize) {
    let Process::Server(server) = &run.nodes()[run.journal().server.index()] else { return (0, 0) };
    (server.health.values().filter(|is_up| **is_up).count(), server.health.len())
}

pub(crate) fn totals(run: &Composite<Process>) -> Totals {
    let (pending, firing) = run.journal().active_alerts();
    let pages = run.journal().notifications.iter().filter(|notification| notification.firing > 0).count();
    Totals {
        targets_up: target_counts(run).0 as f64,
        alerts_pending: pending as f64,
        alerts_firing: firing as f64,
        pages: pages as f64,
    }
}

pub(crate) fn server_labels(run: &Composite<Process>) -> [NodeLabel; 2] {
    let (journal, (up, total)) = (run.journal(), target_counts(run));
    let tone = if up == total { Tone::Normal } else { Tone::Warning };
    let health = Note::new(text!("scene-prometheus-up", up = up, total = total), tone);
    let alerts = match &run.nodes()[journal.alertmanager().index()] {
        Process::Alertmanager(manager) if manager.is_waiting() => {
            Note::new(text!("scene-prometheus-grouping"), Tone::Waiting)
        }
        Process::Alertmanager(manager) if manager.alert_count() > 0 => {
            Note::new(text!("scene-prometheus-paged"), Tone::Warning)
        }
        _ => text!("scene-prometheus-quiet").into(),
    };
    [
        NodeLabel::new(journal.server.0, text!("role-prometheus")).state(health),
        NodeLabel::new(journal.alertmanager().0, text!("role-alertmanager")).state(alerts),
    ]
}
