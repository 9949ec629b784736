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
    /// The attempts that balancers are waiting for, but that have not reached it.
    pub unanswered: u64,
    /// The attempts that balancers sent to it in the last second.
    pub recent_attempts: u64,
}

/// All servers, by tier.
pub(super) struct Pool<'a> {
    pub context: SceneContext<'a>,
    pub config: &'a BalancerConfig,
    pub routers: Vec<(u32, &'a Router)>,
    pub balancers: Vec<(u32, &'a Balancer)>,
    /// The backends in the balancers' order, including absent spares.
    pub backends: Vec<Member<'a>>,
    pub database: Option<Member<'a>>,
    live_balancers: usize,
    recent_attempts: u64,
}

impl<'a> Pool<'a> {
    /// Returns `None` if there is no balancer.
    pub(super) fn new(servers: &[(usize, &'a Tier)], context: &SceneContext<'a>) -> Option<Self> {
        let mut pool = Self {
            context: *context,
            config: servers.first()?.1.balancer()?.config(),
            routers: Vec::new(),
            balancers: Vec::new(),
            backends: Vec::new(),
            database: None,
            live_balancers: 0,
            recent_attempts: 0,
        };
        // Senders come before their receivers in node order.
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
            pool.add_view_of(node, balancer);
        }
        Some(pool)
    }

    fn member(&self, node: u32, server: &'a Backend) -> Member<'a> {
        let jobs =
            server.jobs(self.context.status(node).elapsed, &|from, ticket| self.is_awaited(from, ticket));
        Member { node, server, jobs, ejected_by: Vec::new(), unanswered: 0, recent_attempts: 0 }
    }

    /// Returns whether a client still needs the result of a balancer's request or a backend's query.
    fn is_awaited(&self, from: NodeId, ticket: u64) -> bool {
        if let Some((node, balancer)) = self.balancers.get(from.index()) {
            return balancer.awaits(ticket, self.context.status(*node).elapsed);
        }
        self.backends.get(from.index() - self.balancers.len()).is_some_and(|backend| {
            let origin = backend.server.origin_of_query(ticket);
            backend.server.is_probe(ticket)
                || origin.is_some_and(|(from, ticket)| self.is_awaited(from, ticket))
        })
    }

    fn add_view_of(&mut self, node: u32, balancer: &Balancer) {
        let context = self.context;
        let now = context.status(node).elapsed;
        self.live_balancers += 1;
        let backends = self.backends.iter_mut().zip(balancer.peers()).zip(balancer.ejections(now));
        for (index, ((backend, peer), is_ejected)) in backends.enumerate() {
            let attempts = balancer.recent_attempts(index, now);
            backend.recent_attempts += attempts;
            self.recent_attempts += attempts;
            backend.ejected_by.extend(is_ejected.then_some(node));
            if !context.can_reach(node, backend.node) {
                backend.unanswered += u64::from(peer.open).saturating_sub(backend.jobs.total());
            }
        }
        for index in balancer.stalled_connections(now) {
            let backend = &mut self.backends[index as usize];
            backend.unanswered += u64::from(context.can_reach(node, backend.node));
        }
    }

    /// Iterates over the backends that have joined the cluster.
    pub(super) fn present(&self) -> impl Iterator<Item = &Member<'a>> {
        self.backends.iter().filter(|backend| self.context.is_present(backend.node))
    }

    /// Returns the first router that is up.
    pub(super) fn router(&self) -> Option<&'a Router> {
        self.routers.iter().find(|(node, _)| self.context.is_up(*node)).map(|(_, router)| *router)
    }

    pub(super) fn live_balancers(&self) -> usize {
        self.live_balancers
    }

    /// Returns whether every balancer has taken this backend out of rotation.
    pub(super) fn is_ejected(&self, backend: &Member<'_>) -> bool {
        !backend.ejected_by.is_empty() && backend.ejected_by.len() == self.live_balancers
    }

    /// Returns a backend's percentage of the last second's traffic, unless there was too little.
    pub(super) fn share(&self, backend: &Member<'_>) -> Option<u64> {
        let total = self.recent_attempts;
        (total >= MIN_RATE_FOR_SHARES).then(|| (backend.recent_attempts * 100 + total / 2) / total)
    }
}
