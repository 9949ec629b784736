//! The host in the inspector, and the series in the charts.

use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{Body, ClusterView, Detail, Item, LaneBand, NodeView, TableRow, localized};

use crate::container::{Container, Health, Process, Service, State, Status};
use crate::daemon::Daemon;
use crate::host::Host;

/// The timeline lane for processes that are hung or down. The page counts its bands as active faults.
pub(crate) const FAILURE_LANE: &str = "process_faults";
const FAILURE_HUE: u32 = 2;

measures! {
    /// Totals over the host's containers.
    pub(crate) struct Metrics {
        containers_running: gauge(),
        containers_unhealthy: gauge(),
        restart_count: gauge(),
    }
}

impl Host {
    fn running_count(&self) -> usize {
        self.containers.0.iter().filter(|container| container.process.is_some()).count()
    }

    /// Describes each process that is hung, or that is down after having been started.
    fn failures(&self) -> Vec<String> {
        let containers = [Service::Web, Service::Db].into_iter().filter_map(|service| {
            let container = &self.containers[service];
            let phrase = match container.status() {
                _ if container.process == Some(Process::Hung) => "phrase-docker-hung",
                Status::Created | Status::Starting | Status::Running | Status::Unhealthy => return None,
                _ => "phrase-docker-down",
            };
            Some((phrase, service.name()))
        });
        let daemon = (self.daemon != Daemon::Running).then_some(("phrase-docker-down", "dockerd"));
        containers.chain(daemon).map(|(phrase, name)| localized(phrase, &[("process", &name)])).collect()
    }

    fn restart_count(&self) -> u32 {
        self.containers.0.iter().map(|container| container.record.restart_count).sum()
    }
}

/// Returns the STATUS column of `docker ps`, which Docker does not translate.
fn ps_status(container: &Container) -> String {
    let code = container.record.exit_code;
    match (container.record.state, container.health) {
        (State::Created, _) => "Created".to_owned(),
        (State::Running, None) => "Up".to_owned(),
        (State::Running, Some(Health::Starting)) => "Up (health: starting)".to_owned(),
        (State::Running, Some(Health::Healthy)) => "Up (healthy)".to_owned(),
        (State::Running, Some(Health::Unhealthy)) => "Up (unhealthy)".to_owned(),
        (State::Restarting, _) => format!("Restarting ({code})"),
        (State::Exited, _) => format!("Exited ({code})"),
    }
}

pub(crate) fn host(host: &Host, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-docker-host");
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-docker-running", &[("count", &host.running_count())]);
    view.items.push(Item::fact("docker-restarts", host.restart_count().to_string()));
    if detail == Detail::Full {
        let rows = host.config.services().iter().map(|service| TableRow {
            name: service.name().to_owned(),
            value: ps_status(&host.containers[*service]),
            hue: 0,
        });
        view.items.push(Item::Table {
            label: if status.up { "docker-ps" } else { "docker-saved" },
            rows: rows.collect(),
        });
    }
    view
}

impl Overview for Host {
    fn overview(hosts: &[(usize, &Self)], is_up: &[bool], _: ClientTotals) -> ClusterView {
        let (node, host) = hosts[0];
        let unhealthy = host.containers.0.iter().filter(|container| container.status() == Status::Unhealthy);
        let metrics = Metrics {
            containers_running: host.running_count() as f64,
            containers_unhealthy: unhealthy.count() as f64,
            restart_count: f64::from(host.restart_count()),
        };
        // A crashed host is already on the timeline as a fault.
        let failures = if is_up[node] { host.failures() } else { Vec::new() };
        let bands = failures
            .into_iter()
            .map(|label| LaneBand { lane: FAILURE_LANE, label, hue: FAILURE_HUE })
            .collect();
        ClusterView { bands, values: metrics.values(), remedy: host.remedy(), ..ClusterView::default() }
    }

    fn scene(hosts: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(hosts[0].1, clients.iter().map(|(node, _)| *node as u32), context)
    }
}
