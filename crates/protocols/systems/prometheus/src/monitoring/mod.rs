//! A Prometheus server and an Alertmanager, as nodes of a simulation.
//!
//! [`standalone`] runs them with this crate's application, and [`attach`] adds them to any other simulation.
//! [`Monitor`] reads their state in both cases.

mod alertmanager;
mod config;
mod exporter;
mod groups;
pub(crate) mod journal;
pub(crate) mod metrics;
mod monitor;
mod overlay;
pub(crate) mod process;
pub(crate) mod rules;
pub(crate) mod server;
pub(crate) mod view;

use std::rc::Rc;
use std::sync::Arc;

use netsplit_parts::client::{Client, ClientConfig, Route};
use netsplit_parts::record::Setup;
use netsplit_sim::composite::Composite;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::MessageKind;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};

pub use config::{Config, Panel, Rule, RuleKind};
pub use groups::{GroupOptions, RuleFailure, RuleOptions};
pub use journal::AlertPeriod;
use journal::Notification;
pub use metrics::ALERTS;
pub use monitor::{Line, Monitor};
pub use netsplit_promql as promql;
pub use overlay::attach;

use crate::app::App;
use crate::reality::Reality;
use crate::{PROMETHEUS, Params};
use alertmanager::Alertmanager;
use journal::Journal;
use metrics::Metrics;
use process::{Process, Wire};
use server::Server;

pub const MESSAGES: &[MessageKind] = Wire::KINDS;

/// Converts a time to Prometheus's milliseconds.
pub(crate) fn to_millis(time: Nanos) -> i64 {
    (time / MILLISECOND) as i64
}

/// The inverse of [`to_millis`].
pub(crate) fn nanos(timestamp: i64) -> Nanos {
    timestamp as u64 * MILLISECOND
}

pub(crate) fn seconds(time: Nanos) -> f64 {
    time as f64 / SECOND as f64
}

/// Appends Prometheus and Alertmanager to `nodes`, with the roles `first_role` and the one after it.
fn add_servers(
    nodes: &mut Vec<(NodeMeta, Process)>,
    setup: &Setup,
    mut config: Config,
    first_role: u8,
) -> Journal {
    config.group_remaining_rules();
    let journal = Journal::new(Rc::new(config), NodeId(nodes.len() as u32));
    let server = Server::new(Rc::clone(&journal.config), journal.alertmanager());
    let alertmanager = Alertmanager::new(Rc::clone(&journal.config));
    nodes.push((setup.meta("prom1".to_owned(), first_role), Process::Server(Box::new(server))));
    nodes.push((setup.meta("am1".to_owned(), first_role + 1), Process::Alertmanager(alertmanager)));
    journal
}

/// Builds the `prometheus` system: application instances, Prometheus, Alertmanager and clients, in that order.
pub fn standalone(setup: &Setup, mut config: Config) -> Box<dyn Simulation> {
    let [app_role, server_role, client_role] = [0, 1, 3];
    config.bug = Params::of(&setup.settings).broken;
    let app = |number: u32| {
        let name = format!("app{number}");
        let app = App::new(Params::of(setup.settings_of(&name)), Metrics::new(&config.buckets));
        (setup.meta(name, app_role), Process::App(app))
    };
    let mut nodes: Vec<_> = (1..=setup.nodes).map(app).collect();
    let mut journal = add_servers(&mut nodes, setup, config, server_role);
    journal.reality = Some(Reality::new(setup.nodes, journal.config.scrape_interval));
    let apps: Vec<NodeId> = (0..setup.nodes).map(NodeId).collect();
    for app in &apps {
        journal.discover(*app, None, "app", &nodes[app.index()].0.name);
    }

    // Each client keeps to one instance, unless that would load the instances unevenly.
    let route = if setup.workload.clients.is_multiple_of(setup.nodes) { Route::Sticky } else { Route::Any };
    let clients = ClientConfig::new(setup.workload.clone(), apps, route);
    let clients = Arc::new(clients.with_objects(PROMETHEUS.operations).with_network(&setup.network));
    for index in 0..setup.workload.clients {
        let client = Process::Client(Box::new(Client::new(index, Arc::clone(&clients))));
        nodes.push((setup.meta(format!("c{}", index + 1), client_role), client));
    }
    Box::new(Composite::new(Cluster::new(setup.seed, setup.network.clone(), nodes), Vec::new(), journal))
}
