//! Server selection, for drivers that wait through a failover instead of failing fast
//! ([`crate::client::ClientConfig::selection_timeout`]).
//!
//! An attempt moves from server to server until one serves it, the selection times out, or the attempt itself
//! does. A write that may have been executed is sent again only if servers deduplicate. Servers that refuse
//! connections are skipped.
//!
//! `number` identifies an operation, and `self.server` is the client's default server.

use netsplit_sim::NodeId;
use netsplit_sim::history::Cause;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Client, ClientCtx, ClientTimer, Execution, Pending, Phase};
use crate::client::{Answer, Reply, Route};

/// The pause after a round in which no server was suitable.
const PAUSE: Nanos = 100 * MILLISECOND;

impl Client {
    /// Returns whether the client uses server selection.
    pub(super) fn waits_for_server(&self) -> bool {
        self.config.selection_timeout > 0
    }

    /// Returns whether it is safe for servers to receive this operation twice.
    pub(super) fn can_repeat(&self, number: u64) -> bool {
        let servers_deduplicate = !self.config.gives_up_on_unknown_write;
        servers_deduplicate
            || self.pending.get(number).is_some_and(|pending| !pending.operation.function.may_write())
    }

    /// Returns whether the operation is a read that may go to a server that does not take writes.
    fn is_follower_read(&self, pending: &Pending) -> bool {
        self.config.readers.is_some() && !pending.operation.function.may_write()
    }

    /// Moves on to another server if `reply` says that this one cannot serve the attempt. Returns whether it
    /// did.
    pub(super) fn continue_selection(&mut self, reply: &Reply, ctx: &mut ClientCtx<'_>) -> bool {
        let Some(pending) = self.pending.get(reply.number) else { return false };
        match reply.answer {
            Answer::Redirect(hint) => {
                // A hint names the server that takes writes, which may be the sender itself.
                if let Some(writer) = hint {
                    self.update_route(pending.operation.key, writer);
                }
                self.select_next(reply.number, hint, Execution::NotExecuted, ctx);
            }
            Answer::Refused(Cause::Unavailable) => {
                self.select_next(reply.number, None, Execution::NotExecuted, ctx)
            }
            Answer::Unknown(Cause::Unavailable) if self.can_repeat(reply.number) => {
                self.select_next(reply.number, None, Execution::Unknown, ctx);
            }
            _ => return false,
        }
        true
    }

    /// Sends the attempt to the hinted server or to the next one, or fails it if the selection has timed out.
    /// `execution` describes what happened on the previous server.
    pub(super) fn select_next(
        &mut self,
        number: u64,
        hint: Option<NodeId>,
        execution: Execution,
        ctx: &mut ClientCtx<'_>,
    ) {
        let Some(pending) = self.pending.get(number) else { return };
        if ctx.elapsed() - pending.attempt_started >= self.config.selection_timeout {
            return self.attempt_failed(number, Cause::Unavailable, execution, ctx);
        }
        let (key, target) = (pending.operation.key, pending.target);
        let fallback =
            if self.config.route == Route::Sticky { self.server } else { self.config.next_target(target) };
        let next = hint.filter(|node| *node != target).unwrap_or(fallback);
        // The default server has failed, so later requests skip it too. With a hint, `continue_selection` has
        // already updated the route. A follower read must not change where writes go.
        if hint.is_none() && self.server == target && !self.is_follower_read(pending) {
            self.update_route(key, next);
        }
        let server_count = self.config.targets.len().max(1) as u32;
        let Some(pending) = self.pending.get_mut(number) else { return };
        pending.target = next;
        // The `ASKING` marker applied only to the previous server.
        pending.asking = false;
        pending.maybe_executed |= execution == Execution::Unknown;
        pending.redirects += 1;
        // Hints can form a cycle, so every round ends with a pause.
        if next == target || pending.redirects.is_multiple_of(server_count) {
            pending.phase = Phase::Pausing;
            ctx.set_timer(
                PAUSE,
                ClientTimer::RedirectPause { number, attempt: pending.attempt, redirects: pending.redirects },
            );
        } else {
            self.send(number, ctx);
        }
    }
}
