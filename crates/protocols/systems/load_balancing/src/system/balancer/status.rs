//! Read-only queries that the scene asks of a balancer. All times are the balancer's elapsed time.

use netsplit_sim::time::{MILLISECOND, Nanos};

use super::assignment::{Assignment, MAX_ASSIGNED_CLIENTS};
use super::call::ATTEMPT_BITS;
use super::{Balancer, BalancerConfig};
use crate::rule::HashOn;

/// A connection attempt that takes longer than this is shown as unanswered.
const SLOW_CONNECT: Nanos = 300 * MILLISECOND;

impl Balancer {
    pub(in crate::system) fn config(&self) -> &BalancerConfig {
        &self.config
    }

    pub(in crate::system) fn algorithm(&self) -> &'static str {
        self.rule.algorithm()
    }

    /// Returns each client's backend, if the client's hash decides it and there are few enough clients.
    pub(in crate::system) fn assignment(&self) -> Option<&Assignment> {
        let is_hashed = self.rule.hash_on() == Some(HashOn::Client) && self.sticky_backends.is_empty();
        (is_hashed && self.config.flows.len() <= MAX_ASSIGNED_CLIENTS).then_some(&*self.assignment)
    }

    pub(in crate::system) fn is_in_panic(&self) -> bool {
        self.peers.panic
    }

    /// Returns, for each backend, whether a health check currently keeps it out of rotation.
    pub(in crate::system) fn ejections(&self, now: Nanos) -> Vec<bool> {
        let lone = self.peers.is_lone();
        let is_ejected = |peer: &super::Peer| peer.member && !self.peers.panic && peer.is_out(now, lone);
        self.peers.all.iter().map(is_ejected).collect()
    }

    /// Returns the full backend with the longest queue of its own.
    pub(in crate::system) fn most_awaited_backend(&self) -> Option<usize> {
        self.backend_queues.iter().max_by_key(|(_, queue)| queue.len()).map(|(backend, _)| *backend as usize)
    }

    /// Returns the failures that passive health checks have counted for a backend.
    pub(in crate::system) fn failures(&self, backend: usize) -> u32 {
        self.peers.all[backend].passive.fails
    }

    /// Returns the attempts sent to a backend in the last second.
    pub(in crate::system) fn recent_attempts(&self, backend: usize, now: Nanos) -> u64 {
        self.peers.recent_attempts[backend].last_second(now)
    }

    /// Returns the number of open requests that the balancer has retried.
    pub(in crate::system) fn retries_in_flight(&self) -> u64 {
        self.calls.iter().filter(|(_, call)| call.retries > 0).count() as u64
    }

    /// Returns whether both the balancer and the client are still waiting for this attempt.
    pub(in crate::system) fn awaits(&self, ticket: u64, now: Nanos) -> bool {
        self.calls.get(ticket >> ATTEMPT_BITS).is_some_and(|call| {
            call.in_flight().any(|attempt| attempt.ticket == ticket)
                && now.saturating_sub(call.began) < self.config.client_timeout
        })
    }

    /// Iterates over the backend of each attempt that is stuck connecting.
    pub(in crate::system) fn stalled_connections(&self, now: Nanos) -> impl Iterator<Item = u32> {
        let attempts = self.calls.iter().flat_map(|(_, call)| call.in_flight());
        attempts
            .filter(move |attempt| !attempt.sent && now >= attempt.began + SLOW_CONNECT)
            .map(|attempt| attempt.backend)
    }

    /// Finds a request with two copies in flight, and returns the backends of the original and of the copy.
    pub(in crate::system) fn hedged_request(&self) -> Option<(u32, u32)> {
        self.calls.iter().find_map(|(_, call)| match call.in_flight {
            [Some(a), Some(b)] if a.ticket < b.ticket => Some((a.backend, b.backend)),
            [Some(a), Some(b)] => Some((b.backend, a.backend)),
            _ => None,
        })
    }

    /// Returns when the oldest open call began, and when its second copy did if two are in flight.
    pub(in crate::system) fn oldest_call(&self) -> Option<(Nanos, Option<Nanos>)> {
        let (_, call) = self.calls.iter().min_by_key(|(_, call)| call.began)?;
        let [first, second] = call.in_flight;
        Some((call.began, first.zip(second).map(|(first, second)| first.began.max(second.began))))
    }

    /// Returns the outstanding subrequests of the fanned-out request that is closest to completion.
    pub(in crate::system) fn missing_parts(&self) -> Option<u32> {
        self.fan_outs.iter().map(|(_, fan_out)| fan_out.outstanding).min()
    }
}
