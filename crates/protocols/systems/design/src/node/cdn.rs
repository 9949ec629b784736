//! An edge of a content delivery network. It answers reads from its cache and passes writes to the origin.
//!
//! Request collapsing is like nginx's `proxy_cache_lock`. Pre-positioned objects are on the edge's disk before the
//! run starts, as in Netflix's Open Connect, so they survive a restart and never expire.

use std::collections::BTreeMap;

use netsplit_sim::history::Cause;

use super::Io;
use super::caller::{Caller, Ended};
use super::lru::Lru;
use super::pool::Pool;
use super::task::Task;
use crate::ledger::span::Ending;
use crate::message::{Answer, Order};
use crate::params::CdnConfig;

#[derive(Clone, Debug)]
pub(crate) struct Edge {
    collapses: bool,
    /// The keys below this are pre-positioned.
    prepositioned: u64,
    pub pool: Pool,
    /// It has one route, or none if the CDN has no origin.
    pub caller: Caller,
    pub objects: Lru,
    /// For each object that is being fetched, the spans of the other requests that are waiting for it.
    waiting: BTreeMap<u64, Vec<u64>>,
}

/// Returns the cache key of a request. Like a URL, it includes the endpoint.
fn object_of(order: Order) -> u64 {
    u64::from(order.endpoint) << 32 | order.key
}

impl Edge {
    pub(crate) fn new(config: CdnConfig, caller: Caller) -> Self {
        Self {
            collapses: config.collapse,
            prepositioned: config.preposition,
            objects: Lru::new(config.capacity, config.ttl),
            pool: Pool::new(config.workers, 0, config.work),
            caller,
            waiting: BTreeMap::new(),
        }
    }

    /// Removes every object, including the pre-positioned ones until the next restart.
    pub(crate) fn purge(&mut self) {
        self.objects.clear();
        self.prepositioned = 0;
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        let (key, is_read) = (object_of(task.order), !task.order.is_write);
        if is_read
            && (task.order.key < self.prepositioned || self.objects.get(key, io.ctx.elapsed()).is_some())
        {
            let answer = Answer::Hit { version: 0, expires: self.objects.expires() };
            return self.pool.finish(task.span, answer, Ending::Hit, io);
        }
        if self.caller.routes.is_empty() {
            return self.pool.finish(task.span, Answer::Failed(Cause::Unavailable), Ending::Error, io);
        }
        if is_read && self.collapses {
            if let Some(waiting) = self.waiting.get_mut(&key) {
                return waiting.push(task.span);
            }
            self.waiting.insert(key, Vec::new());
        }
        self.caller.start(task.forward(0), io);
    }

    pub(crate) fn call_ended(&mut self, ended: &Ended, io: &mut Io<'_, '_>) {
        let order = ended.call.order;
        let answer = match ended.answer {
            Answer::Failed(_) => Answer::Failed(Cause::Error),
            _ if order.is_write => Answer::Done,
            _ => {
                self.objects.set(object_of(order), 0, io.ctx.elapsed());
                Answer::Miss { lease: 0 }
            }
        };
        let waiting = if order.is_write { None } else { self.waiting.remove(&object_of(order)) };
        for span in [order.parent].into_iter().chain(waiting.into_iter().flatten()) {
            self.pool.finish(span, answer, Ending::of(answer), io);
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.objects.heap_bytes() + self.caller.heap_bytes()
    }
}
