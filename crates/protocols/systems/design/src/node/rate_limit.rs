//! Token buckets, in the equivalent form of the generic cell rate algorithm (ITU-T I.371), which needs no refill timer.

use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND, nanos_from_f64};

use super::slots::Occupancy;
use crate::endpoint::EndpointId;

#[derive(Clone, Copy, Debug)]
pub(crate) struct RateLimit {
    /// The time in which the bucket gains one token.
    interval: Nanos,
    /// The number of tokens in a full bucket.
    burst: u32,
}

impl RateLimit {
    /// Returns `None` for a rate of 0, which means no limit.
    pub(crate) fn new(per_second: f64, burst: u32) -> Option<Self> {
        (per_second > 0.0).then(|| Self { interval: nanos_from_f64(SECOND as f64 / per_second), burst })
    }
}

/// The buckets of one instance, by client and endpoint. Each is stored as the time at which it will be full again.
#[derive(Clone, Debug, Default)]
pub(crate) struct Buckets(Map<u64, Nanos>);

impl Buckets {
    /// Takes a token from the bucket of each limit, or from none if one of them is empty.
    pub(crate) fn admit(&mut self, limits: &[(EndpointId, RateLimit)], client: u64, now: Nanos) -> bool {
        let key = |endpoint: EndpointId| client << EndpointId::BITS | u64::from(endpoint);
        let has_tokens = limits.iter().all(|(endpoint, limit)| {
            let missing = self.0.get(&key(*endpoint)).map_or(0, |full_at| full_at.saturating_sub(now));
            missing.div_ceil(limit.interval) < u64::from(limit.burst)
        });
        if !has_tokens {
            return false;
        }
        for (endpoint, limit) in limits {
            let full_at = self.0.get_or_insert_with(key(*endpoint), || 0);
            *full_at = now.max(*full_at).saturating_add(limit.interval);
        }
        true
    }

    /// Iterates over the clients that have used a limit, each with the tokens that are missing from its bucket.
    pub(crate) fn levels(
        &self,
        (endpoint, limit): (EndpointId, RateLimit),
        now: Nanos,
    ) -> impl Iterator<Item = (u64, Occupancy)> {
        self.0.iter().filter(move |(key, _)| **key as EndpointId == endpoint).map(move |(key, full_at)| {
            let missing = full_at.saturating_sub(now).div_ceil(limit.interval) as u32;
            (key >> EndpointId::BITS, Occupancy { total: limit.burst, busy: missing, waiting: 0 })
        })
    }
}
