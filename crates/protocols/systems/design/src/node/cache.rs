//! A look-aside cache server, like memcached.
//!
//! With leases (Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1), a miss comes with a
//! token that the following set has to present. A delete invalidates the token, which prevents a stale set. Only one
//! token per key is handed out every 10 seconds, and other callers are told to wait, which prevents a thundering herd.
//! A caller whose fetch has failed releases its token, so that the next one does not have to wait that long.

use std::collections::BTreeMap;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::math;
use netsplit_sim::time::{Nanos, SECOND};

use super::Io;
use super::lru::Lru;
use super::pool::Pool;
use super::route::shard_of;
use super::task::Task;
use crate::ledger::span::Ending;
use crate::message::{Answer, Ask};
use crate::params::CacheConfig;

const LEASE_TIME: Nanos = 10 * SECOND;
const AGE: Purpose = Purpose::named("design.age");
const PRESENT: Purpose = Purpose::named("design.present");
const LAST_USE: Purpose = Purpose::named("design.last_use");

/// The leases of one missing key.
#[derive(Clone, Debug, Default)]
struct Lease {
    /// The valid tokens, oldest first. There are several if a fetch takes longer than [`LEASE_TIME`].
    tokens: Vec<u64>,
    /// The earliest time for handing out another token.
    expires: Nanos,
}

/// The keys that a server is responsible for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shard {
    pub index: u32,
    pub servers: u32,
    /// The number of keys of all servers together.
    pub keys: u64,
    /// The Zipf exponent of their popularity.
    pub skew: f64,
}

#[derive(Clone, Debug)]
pub(crate) struct Cache {
    config: CacheConfig,
    shard: Shard,
    pub pool: Pool,
    pub entries: Lru,
    leases: BTreeMap<u64, Lease>,
}

impl Cache {
    pub(crate) fn new(config: CacheConfig, shard: Shard) -> Self {
        let pool = Pool::new(config.workers, 0, config.work.clone());
        Self { entries: Lru::new(config.capacity, config.ttl), config, shard, pool, leases: BTreeMap::new() }
    }

    /// Warms the cache at the start of the run. A server that restarts is empty.
    pub(crate) fn start(&mut self, io: &mut Io<'_, '_>) {
        if !self.config.warm || io.ctx.incarnation() > 0 {
            return;
        }
        if self.config.prior_lookups > 0.0 {
            return self.fill_to_steady_state(io);
        }
        let Shard { index, servers, keys, .. } = self.shard;
        let own = (0..keys).filter(|key| shard_of(*key, servers) == index);
        // Key 0 is the most popular, so it goes in last. Random ages keep the entries from expiring together.
        for key in own.take(self.config.capacity as usize).collect::<Vec<_>>().into_iter().rev() {
            self.entries.set_aged(key, 0, 0, draw::unit(io.ctx.draw(AGE, key)));
        }
    }

    /// Stores the entries that a long period of the prior traffic would have left.
    ///
    /// A key with the lookup rate λ is missing for 1/λ on average, and then present for a mean lifetime L, until it
    /// expires or is invalidated. So it is present with the probability λL / (1 + λL).
    fn fill_to_steady_state(&mut self, io: &mut Io<'_, '_>) {
        let Shard { index, servers, keys, skew } = self.shard;
        let weight = |key: u64| math::pow((key + 1) as f64, -skew);
        let total: f64 = (0..keys).map(weight).sum();
        let ttl = if self.entries.expires() { self.config.ttl } else { Nanos::MAX } as f64 / SECOND as f64;
        let mut present = Vec::new();
        for key in (0..keys).filter(|key| shard_of(*key, servers) == index) {
            let share = weight(key) / total;
            let lookups = self.config.prior_lookups * share;
            // The expected invalidations within one time to live, and the probability of at least one.
            let invalidations = (self.config.prior_invalidations * share * ttl).max(1e-6);
            let invalidated = 1.0 - math::exp(-invalidations);
            let hits = lookups * ttl * invalidated / invalidations;
            if draw::chance(io.ctx.draw(PRESENT, key), hits / (1.0 + hits)) {
                let age = -math::ln(1.0 - draw::unit(io.ctx.draw(AGE, key)) * invalidated) / invalidations;
                let idle = -math::ln(1.0 - draw::unit(io.ctx.draw(LAST_USE, key))) / lookups;
                present.push(((idle.min(age * ttl) * 1e6) as u64, key, age.min(1.0)));
            }
        }
        // Only the most recently used entries fit.
        netsplit_sim::small::sort_by_key(&mut present, |entry| entry.0);
        for (_, key, age) in present.into_iter().take(self.config.capacity as usize).rev() {
            self.entries.set_aged(key, 0, 0, age);
        }
    }

    pub(crate) fn purge(&mut self) {
        self.entries.clear();
        self.leases.clear();
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        let (key, now) = (task.order.key, io.ctx.elapsed());
        let answer = match task.ask {
            Ask::Set { version, lease } => {
                if lease == 0 || self.leases.get(&key).is_some_and(|held| held.tokens.contains(&lease)) {
                    self.leases.remove(&key);
                    self.entries.set(key, version, now);
                }
                Answer::Done
            }
            Ask::Delete(key) => {
                self.leases.remove(&key);
                self.entries.remove(key);
                Answer::Done
            }
            Ask::Release(token) => {
                self.release(key, token);
                Answer::Done
            }
            Ask::Peek => self.get(key, None, now),
            _ => self.get(key, self.config.leases.then_some(task.span), now),
        };
        self.pool.finish(task.span, answer, Ending::of(answer), io);
    }

    /// Looks up a key. If the lookup can take a lease, `token` is the unique number that it would get.
    fn get(&mut self, key: u64, token: Option<u64>, now: Nanos) -> Answer {
        if let Some(version) = self.entries.get(key, now) {
            return Answer::Hit { version, expires: self.entries.expires() };
        }
        let Some(token) = token else { return Answer::Miss { lease: 0 } };
        let lease = self.leases.entry(key).or_default();
        if now < lease.expires {
            return Answer::Leased;
        }
        lease.tokens.push(token);
        lease.expires = now + LEASE_TIME;
        Answer::Miss { lease: token }
    }

    fn release(&mut self, key: u64, token: u64) {
        let Some(lease) = self.leases.get_mut(&key) else { return };
        if lease.tokens.last() == Some(&token) {
            lease.expires = 0;
        }
        lease.tokens.retain(|other| *other != token);
        if lease.tokens.is_empty() {
            self.leases.remove(&key);
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.entries.heap_bytes() + self.leases.len() * size_of::<(u64, Lease)>()
    }
}
