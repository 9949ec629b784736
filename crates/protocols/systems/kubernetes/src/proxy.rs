//! kube-proxy: a node's own copy of the Service's endpoints, which lags behind the API server's.
//!
//! See Kubernetes' `pkg/proxy/topology.go` for the endpoints that kube-proxy uses.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::time::Nanos;

use crate::member::{Context, Timer};
use crate::objects::{Endpoint, Objects};

#[derive(Clone, Debug, Default)]
pub(crate) struct Proxy {
    /// The endpoints that requests are routed to.
    pub endpoints: Arc<[Endpoint]>,
    /// Newer lists that are not in effect yet, oldest first.
    queued: VecDeque<Arc<[Endpoint]>>,
    picks: u64,
}

fn cached_endpoints(cache: &Objects) -> Arc<[Endpoint]> {
    cache.entry_service().map(|service| Arc::clone(&service.endpoints)).unwrap_or_default()
}

impl Proxy {
    pub(crate) fn new(cache: &Objects) -> Self {
        Self { endpoints: cached_endpoints(cache), ..Self::default() }
    }

    /// Puts the cached endpoints into effect after `delay`, if they have changed.
    pub(crate) fn observe(&mut self, cache: &Objects, delay: Nanos, ctx: &mut Context<'_>) {
        let latest = cached_endpoints(cache);
        if *self.queued.back().unwrap_or(&self.endpoints) != latest {
            self.queued.push_back(latest);
            ctx.set_timer(delay, Timer::ProxySync);
        }
    }

    pub(crate) fn sync(&mut self) {
        if let Some(endpoints) = self.queued.pop_front() {
            self.endpoints = endpoints;
        }
    }

    /// Picks the next endpoint in round-robin order.
    pub(crate) fn pick(&mut self) -> Option<&Endpoint> {
        self.picks += 1;
        self.endpoints.get(self.picks.checked_rem(self.endpoints.len() as u64)? as usize)
    }
}
