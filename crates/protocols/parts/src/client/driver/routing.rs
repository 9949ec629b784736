//! Chooses the server for each attempt, and follows redirects.
//!
//! An *operation* is one entry in the history, and the client makes one or more *attempts* at it. `number`
//! identifies the operation. `self.server` is the client's default server, which is the presumed leader with
//! [`Route::Leader`]. With [`Route::SlotMap`], the client instead remembers an owner for each *slot*, a group of
//! keys that are stored together.

use netsplit_sim::NodeId;
use netsplit_sim::history::Operation;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Client, ClientCtx, ClientTimer, Phase};
use crate::client::generator::route_draw;
use crate::client::{Readers, Route};

/// The shortest pause after a round of redirects.
const MIN_PAUSE: Nanos = 10 * MILLISECOND;
/// A pause is long enough that at most this many fit in an attempt's timeout.
const PAUSES_PER_TIMEOUT: u64 = 20;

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
        // Requests go to a library in the client's own process.
        if self.config.route == Route::Library {
            return ctx.me();
        }
        let number = operation.number;
        let is_read = !operation.function.may_write();
        let read_preference = if is_read { self.config.readers.as_ref() } else { None };
        match read_preference {
            Some(Readers::Others) => self.choose_follower(number, attempt, ctx),
            Some(Readers::Nearest(nearest)) => {
                let is_skipped =
                    |node| Some(node) == avoid || nearest.falls_back && self.is_unreachable(node, ctx);
                nearest.choose(self.index, self.server, &is_skipped, number, attempt, ctx)
            }
            None => {
                let slot_owner = self.optional_state.as_ref().and_then(|state| {
                    let slot = (self.config.slot)(operation.key);
                    state.slot_owners.get(&slot).copied().or_else(|| state.slot_map.owner(slot))
                });
                let default_target = slot_owner.unwrap_or(self.server);
                self.config.choose_target(default_target, avoid, number, attempt, ctx)
            }
        }
    }

    /// Chooses a server other than the one that takes writes, unless there is no other.
    fn choose_follower(&self, number: u64, attempt: u32, ctx: &ClientCtx<'_>) -> NodeId {
        let followers = self.config.targets.iter().filter(|target| **target != self.server);
        let count = followers.clone().count().max(1);
        let index = if self.config.workload.sticky {
            // Clients are spread over the followers, and each moves to the next one when its follower fails.
            let failovers = self.optional_state.as_ref().map_or(0, |state| state.read_failovers);
            (self.index + failovers) as usize % count
        } else {
            route_draw(number, attempt, count, ctx)
        };
        followers.copied().nth(index).unwrap_or(self.server)
    }

    /// Sends later requests to `node`: all of them with [`Route::Leader`], and those in `key`'s slot with
    /// [`Route::SlotMap`].
    pub(super) fn update_route(&mut self, key: u64, node: NodeId) {
        match self.config.route {
            Route::Leader => self.server = node,
            Route::SlotMap => {
                let slot = (self.config.slot)(key);
                self.optional_state.get_or_insert_default().slot_owners.insert(slot, node);
            }
            Route::Sticky | Route::Any | Route::Session | Route::Library => {}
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
        // A hint is always worth remembering. Without one, `next` is only a guess, so it replaces the default
        // server only if that server just turned the request away. A slot's owner is always replaced, because
        // each slot is routed separately from the default server.
        let tried_default_server = self.server == target;
        let routes_by_slot = self.config.route == Route::SlotMap;
        let affects_route = hint.is_some() || tried_default_server || routes_by_slot;
        if kind == Redirect::Permanent && affects_route {
            self.update_route(key, next);
            self.refresh_slot_map(target, ctx);
        }
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.target = next;
        // Like Redis Cluster's `ASKING`, the marker tells `next` that the request was sent there on purpose.
        pending.asking = self.config.marks_asking && kind == Redirect::Temporary;
        pending.redirects += 1;
        let server_count = self.config.targets.len().max(1) as u32;
        if pending.redirects.is_multiple_of(server_count) {
            pending.phase = Phase::Pausing;
            let workload = &self.config.workload;
            let pause = (workload.timeout / PAUSES_PER_TIMEOUT).max(workload.backoff).max(MIN_PAUSE);
            // The timer resends the attempt when the pause ends.
            ctx.set_timer(
                pause,
                ClientTimer::RedirectPause { number, attempt: pending.attempt, redirects: pending.redirects },
            );
        } else {
            self.send(number, ctx);
        }
    }
}
