//! Combines each backend's own state with what the balancers know about it.

use netsplit_sim::NodeId;
use netsplit_sim::scene::SceneContext;

use crate::system::Tier;
use crate::system::backend::{Backend, Jobs};
use crate::system::balancer::{Balancer, BalancerConfig};
use crate::system::router::Router;

/// Shares of the traffic mean little below this many requests per second.
const MIN_RATE_FOR_SHARES: u64 = 10;

/// A backend or the database.
pub(super) struct Member<'a> {
    pub node: u32,
    pub server: &'a Backend,
    pub jobs: Jobs,
    /// The balancers that have taken it out of rotation.
    pub ejected_by: Vec<u32>,
    /// The number of balancers that keep it on standby, as a backup.
    standby_count: usize,
    /// The number of attempts that balancers are waiting for, but that have not reached this server, because
    /// it is unreachable or has not accepted the connection. The scene labels them as unanswered.
    pub undelivered_attempts: u64,
    /// The attempts that balancers sent to it in the last second.
    pub recent_attempts: u64,
}

/// All servers, grouped by role. The routers and balancers are paired with their node indices.
pub(super) struct Pool<'a> {
    pub context: SceneContext<'a>,
    pub config: &'a BalancerConfig,
    pub routers: Vec<(u32, &'a Router)>,
    pub balancers: Vec<(u32, &'a Balancer)>,
    /// The backends in the balancers' order, including absent spares.
    pub backends: Vec<Member<'a>>,
    pub database: Option<Member<'a>>,
    live_balancers: usize,
    /// The sum of `recent_attempts` over all backends.
    total_recent_attempts: u64,
}

impl<'a> Pool<'a> {
    /// Groups the servers by role. Each comes as its node index and a [`Tier`], the enum of the three roles:
    /// router, balancer and backend. Returns `None` if there is no balancer.
    pub(super) fn new(servers: &[(usize, &'a Tier)], context: &SceneContext<'a>) -> Option<Self> {
        let mut pool = Self {
            context: *context,
            config: servers.first()?.1.balancer()?.config(),
            routers: Vec::new(),
            balancers: Vec::new(),
            backends: Vec::new(),
            database: None,
            live_balancers: 0,
            total_recent_attempts: 0,
        };
        // In node order, the balancers come before the backends, and the backends before the database.
        // `member` relies on this: it asks the sender of each job whether the job is still awaited, so the
        // sender must already be in the pool.
        for (index, server) in servers {
            let node = *index as u32;
            match server {
                Tier::Balancer(balancer) => pool.balancers.push((node, balancer)),
                Tier::Router(router) => pool.routers.push((node, router)),
                Tier::Backend(server) if server.is_database() => {
                    pool.database = Some(pool.member(node, server))
                }
                Tier::Backend(server) => pool.backends.push(pool.member(node, server)),
            }
        }
        for (node, balancer) in pool.balancers.clone().into_iter().filter(|(node, _)| context.is_up(*node)) {
            pool.add_balancer_state(node, balancer);
        }
        Some(pool)
    }

    fn member(&self, node: u32, server: &'a Backend) -> Member<'a> {
        let jobs =
            server.jobs(self.context.status(node).elapsed, &|from, ticket| self.is_awaited(from, ticket));
        Member {
            node,
            server,
            jobs,
            ejected_by: Vec::new(),
            standby_count: 0,
            undelivered_attempts: 0,
            recent_attempts: 0,
        }
    }

    /// Returns whether a client still needs the result of a balancer's request or a backend's query.
    fn is_awaited(&self, from: NodeId, ticket: u64) -> bool {
        if let Some((node, balancer)) = self.balancers.get(from.index()) {
            return balancer.awaits(ticket, self.context.status(*node).elapsed);
        }
        // The sender is a backend, and the backends' node indices follow those of the balancers.
        self.backends.get(from.index() - self.balancers.len()).is_some_and(|backend| {
            let origin = backend.server.origin_of_query(ticket);
            backend.server.is_probe(ticket)
                || origin.is_some_and(|(from, ticket)| self.is_awaited(from, ticket))
        })
    }

    /// Adds one live balancer's traffic, ejections and undelivered attempts to the backends' totals.
    fn add_balancer_state(&mut self, node: u32, balancer: &Balancer) {
        let context = self.context;
        let now = context.status(node).elapsed;
        self.live_balancers += 1;
        let backends = self.backends.iter_mut().zip(balancer.peers()).zip(balancer.ejections(now));
        for (index, ((backend, peer), is_ejected)) in backends.enumerate() {
            let attempts = balancer.recent_attempts(index, now);
            backend.recent_attempts += attempts;
            self.total_recent_attempts += attempts;
            if is_ejected {
                backend.ejected_by.push(node);
            }
            // If the backend is unreachable, every open attempt that is not among its jobs is undelivered.
            if !context.can_reach(node, backend.node) {
                backend.undelivered_attempts += u64::from(peer.open).saturating_sub(backend.jobs.total());
            }
        }
        for index in balancer.standby(now) {
            self.backends[index as usize].standby_count += 1;
        }
        // An attempt can also be stuck connecting to a reachable backend. Unreachable backends are skipped
        // here, because the loop above has already counted their attempts.
        for index in balancer.stalled_connections(now) {
            let backend = &mut self.backends[index as usize];
            if context.can_reach(node, backend.node) {
                backend.undelivered_attempts += 1;
            }
        }
    }

    /// Iterates over the backends that have joined the cluster and are in service.
    pub(super) fn present(&self) -> impl Iterator<Item = &Member<'a>> {
        self.backends.iter().filter(|backend| self.is_present(backend))
    }

    pub(super) fn is_present(&self, backend: &Member<'_>) -> bool {
        self.context.is_present(backend.node) && !self.is_out_of_service(backend)
    }

    /// Returns whether a backend is an instance that a design's autoscaler has not added, or has removed.
    pub(super) fn is_out_of_service(&self, backend: &Member<'_>) -> bool {
        let index = backend.node - self.config.first;
        index >= self.config.present
            && !backend.server.config.registers
            && self.balancers.iter().all(|(_, balancer)| !balancer.peers()[index as usize].member)
    }

    /// Returns the first router that is up.
    pub(super) fn router(&self) -> Option<&'a Router> {
        self.routers.iter().find(|(node, _)| self.context.is_up(*node)).map(|(_, router)| *router)
    }

    pub(super) fn has_health_checks(&self) -> bool {
        self.config.check_interval().is_some() || self.config.watches_requests()
    }

    pub(super) fn live_balancers(&self) -> usize {
        self.live_balancers
    }

    /// Returns whether every balancer has taken this backend out of rotation.
    pub(super) fn is_ejected(&self, backend: &Member<'_>) -> bool {
        !backend.ejected_by.is_empty() && backend.ejected_by.len() == self.live_balancers
    }

    /// Returns whether a backup is on standby at every balancer that has not ejected it.
    pub(super) fn is_on_standby(&self, backend: &Member<'_>) -> bool {
        backend.standby_count > 0 && backend.standby_count + backend.ejected_by.len() == self.live_balancers
    }

    /// Returns a backend's percentage of the last second's traffic, unless there was too little.
    pub(super) fn share(&self, backend: &Member<'_>) -> Option<u64> {
        let total = self.total_recent_attempts;
        (total >= MIN_RATE_FOR_SHARES).then(|| (backend.recent_attempts * 100 + total / 2) / total)
    }
}
