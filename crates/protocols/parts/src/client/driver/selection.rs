//! Server selection, for drivers that wait through a failover instead of failing fast
//! ([`crate::client::ClientConfig::selection_timeout`]).
//!
//! An attempt moves from server to server until one serves it, the selection times out, or the attempt itself does. A write that
//! may have been executed is sent again only if servers deduplicate. Servers that refuse connections are skipped.

use netsplit_sim::NodeId;
use netsplit_sim::history::Cause;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::super::config::Route;
use super::super::{Answer, Reply};
use super::{Client, ClientCtx, ClientTimer, Open, Phase};

/// The pause after a round in which no server was suitable.
const PAUSE: Nanos = 100 * MILLISECOND;

impl Client {
    pub(super) fn waits_for_server(&self) -> bool {
        self.config.selection_timeout > 0
    }

    /// Whether it does no harm if servers get this operation twice.
    pub(super) fn can_repeat(&self, number: u64) -> bool {
        !self.config.careful || self.open.get(number).is_some_and(|open| !open.operation.function.changes())
    }

    /// Whether the operation is a read that need not go to the server that takes writes.
    fn reads_elsewhere(&self, open: &Open) -> bool {
        self.config.readers.is_some() && !open.operation.function.changes()
    }

    /// Handles a reply to the current attempt if it leaves the attempt looking for a server. Returns false otherwise.
    pub(super) fn continue_selection(&mut self, reply: &Reply, ctx: &mut ClientCtx<'_>) -> bool {
        let Some(open) = self.open.get(reply.number) else { return false };
        match reply.answer {
            Answer::Redirect(hint) => {
                // A hint names the server that takes writes, which may be the sender itself.
                if let Some(writer) = hint {
                    self.remember(open.operation.key, writer);
                }
                self.select_next(reply.number, hint, false, ctx);
            }
            Answer::Refused(Cause::Unavailable) => self.select_next(reply.number, None, false, ctx),
            Answer::Unsure(Cause::Unavailable) if self.can_repeat(reply.number) => {
                self.select_next(reply.number, None, true, ctx);
            }
            _ => return false,
        }
        true
    }

    /// Sends the attempt to the hinted server or to the next one. `doubtful` says that the last server may have executed it.
    pub(super) fn select_next(
        &mut self,
        number: u64,
        hint: Option<NodeId>,
        doubtful: bool,
        ctx: &mut ClientCtx<'_>,
    ) {
        let Some(open) = self.open.get(number) else { return };
        if ctx.elapsed() - open.began >= self.config.selection_timeout {
            return self.attempt_failed(number, Cause::Unavailable, doubtful, ctx);
        }
        let (key, target) = (open.operation.key, open.target);
        let in_turn =
            if self.config.route == Route::Sticky { self.current } else { self.config.after(target) };
        let next = hint.filter(|node| *node != target).unwrap_or(in_turn);
        if hint.is_none() && self.current == target && !self.reads_elsewhere(open) {
            self.remember(key, next);
        }
        let round = self.config.targets.len().max(1) as u32;
        let Some(open) = self.open.get_mut(number) else { return };
        (open.target, open.once) = (next, false);
        open.doubtful |= doubtful;
        open.redirects += 1;
        // Hints can form a cycle, so every round ends with a pause.
        if next == target || open.redirects.is_multiple_of(round) {
            open.phase = Phase::Pausing;
            ctx.set_timer(PAUSE, ClientTimer::Again(number, open.attempt, open.redirects));
        } else {
            self.send(number, ctx);
        }
    }
}
