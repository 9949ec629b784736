//! A server of this pattern is a balancer, a backend, a router or the database.

use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, LaneBand, localized};

use super::backend::{Backend, BackendTimer};
use super::balancer::{Balancer, BalancerTimer, view};
use super::message::Wire;
use super::router::{Router, RouterTimer};
use super::scene;
use super::watch::Watch;
use netsplit_parts::client::Client;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::roles;

/// The page lists this lane's bands as active faults. The lane is not declared, because the timeline is full.
const FAILURE_LANE: &str = "process_faults";

roles! {
    /// A server. The variants are not boxed, because there are few nodes and a box would slow down every message.
    pub enum Tier(message: Wire, timer: TierTimer, disk: (), watch: Watch) {
        /// A load balancer, in front of the backends.
        balancer: Balancer(Balancer),
        /// A backend or the database.
        backend: Backend(Backend),
        /// A router, in front of the balancers.
        router: Router(Router),
    }
}

/// A timer of any server.
#[derive(Clone, Copy, Debug)]
pub enum TierTimer {
    Balancer(BalancerTimer),
    Backend(BackendTimer),
    Router(RouterTimer),
}

impl Overview for Tier {
    fn overview(servers: &[(usize, &Self)], up: &[bool], clients: ClientTotals) -> ClusterView {
        let up = |index: &usize| up.get(*index).copied().unwrap_or(false);
        let live = servers.iter().filter(|(index, _)| up(index));
        let balancers: Vec<&Balancer> = live.filter_map(|(_, server)| server.balancer()).collect();
        let backends = servers.iter().filter_map(|(_, server)| server.backend());
        let done = backends.clone().filter(|backend| !backend.is_database()).map(Backend::done).sum();
        let mut overview = view::overview(&balancers, done, clients);
        for (number, _) in (1u32..).zip(backends).filter(|(_, backend)| backend.failing) {
            let label = localized("phrase-lb-failing", &[("node", &format!("b{number}"))]);
            overview.bands.push(LaneBand { lane: FAILURE_LANE, label, hue: number });
        }
        overview
    }

    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(servers, clients, context)
    }
}
