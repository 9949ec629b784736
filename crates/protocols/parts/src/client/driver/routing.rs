//! Chooses the server for each attempt, and follows redirects.

use netsplit_sim::NodeId;
use netsplit_sim::history::Operation;
use netsplit_sim::time::MILLISECOND;

use super::{Client, ClientCtx, ClientTimer, Phase};
use crate::client::generator::route_draw;
use crate::client::{Readers, Route};

/// How long a redirect applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Redirect {
    /// To later requests as well.
    Permanent,
    /// To this request only.
    Temporary,
}

impl Client {
    /// Chooses the server for an attempt. `avoid` is the server on which the previous attempt failed.
    pub(super) fn choose_target(
        &self,
        operation: &Operation,
        avoid: Option<NodeId>,
        attempt: u32,
        ctx: &ClientCtx<'_>,
    ) -> NodeId {
        if self.config.route == Route::Own {
            return ctx.me();
        }
        let number = operation.number;
        match self.config.readers.as_ref().filter(|_| !operation.function.may_write()) {
            Some(Readers::Others) => self.choose_follower(number, attempt, ctx),
            Some(Readers::Near(nearest)) => {
                nearest.choose(self.index, self.server, avoid, number, attempt, ctx)
            }
            None => {
                let slot_owner = self.extra.as_ref().and_then(|extra| {
                    let slot = (self.config.slot)(operation.key);
                    extra.slot_owners.get(&slot).copied()
                });
                self.config.choose_target(slot_owner.unwrap_or(self.server), avoid, number, attempt, ctx)
            }
        }
    }

    /// Chooses a server other than the one that takes writes, unless there is no other.
    fn choose_follower(&self, number: u64, attempt: u32, ctx: &ClientCtx<'_>) -> NodeId {
        let followers = self.config.targets.iter().filter(|target| **target != self.server);
        let count = followers.clone().count().max(1);
        let index = if self.config.workload.sticky {
            let failovers = self.extra.as_ref().map_or(0, |extra| extra.read_failovers);
            (self.index + failovers) as usize % count
        } else {
            route_draw(number, attempt, count, ctx)
        };
        followers.copied().nth(index).unwrap_or(self.server)
    }

    /// Sends later requests to `node`: all of them with [`Route::Leader`], and those in `key`'s slot with
    /// [`Route::Map`].
    pub(super) fn update_route(&mut self, key: u64, node: NodeId) {
        match self.config.route {
            Route::Leader => self.server = node,
            Route::Map => {
                let slot = (self.config.slot)(key);
                self.extra.get_or_insert_default().slot_owners.insert(slot, node);
            }
            Route::Sticky | Route::Any | Route::Session | Route::Own => {}
        }
    }

    /// Resends the current attempt to `hint`, or to the next server if there is no useful hint. The attempt
    /// keeps its deadline. Redirects can form a cycle, so the client pauses after as many redirects as there
    /// are servers.
    pub(super) fn redirect(
        &mut self,
        number: u64,
        hint: Option<NodeId>,
        kind: Redirect,
        ctx: &mut ClientCtx<'_>,
    ) {
        let Some(pending) = self.pending.get(number) else { return };
        let (key, target) = (pending.operation.key, pending.target);
        let next = hint.filter(|node| *node != target).unwrap_or_else(|| self.config.next_target(target));
        let affects_route = self.server == target || hint.is_some() || self.config.route == Route::Map;
        if kind == Redirect::Permanent && affects_route {
            self.update_route(key, next);
        }
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.target = next;
        pending.asking = self.config.says_once && kind == Redirect::Temporary;
        pending.redirects += 1;
        if pending.redirects.is_multiple_of(self.config.targets.len().max(1) as u32) {
            pending.phase = Phase::Pausing;
            let workload = &self.config.workload;
            let pause = (workload.timeout / 20).max(workload.backoff).max(10 * MILLISECOND);
            ctx.set_timer(pause, ClientTimer::Again(number, pending.attempt, pending.redirects));
        } else {
            self.send(number, ctx);
        }
    }
}
