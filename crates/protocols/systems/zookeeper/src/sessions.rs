//! The leader's session tracker: when each session expires, and which server owns it
//! (SessionTrackerImpl.java).

use netsplit_sim::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::server::{Server, ZkCtx};
use super::tree::Change;

impl Server {
    /// Extends a session to one timeout from now, rounded up to the next tick (ExpiryQueue).
    pub(super) fn touch_session(&mut self, session: u64, now: Nanos) {
        let tick = self.config.tick;
        let until = (now + self.config.session_timeout()) / tick * tick + tick;
        if let Some(deadline) = self.leading.session_deadlines.get_mut(&session) {
            *deadline = until.max(*deadline);
        }
    }

    /// Moves a reconnecting client's session to `server`. Returns whether the session is still valid.
    pub(super) fn revalidate(&mut self, server: NodeId, session: u64, now: Nanos) -> bool {
        self.touch_session(session, now);
        let valid = self.leading.session_deadlines.contains_key(&session);
        if valid {
            self.leading.session_owners.insert(session, server);
        }
        valid
    }

    /// Stops tracking a session that has ended.
    pub(super) fn untrack_session(&mut self, session: u64) {
        self.leading.session_deadlines.remove(&session);
        self.leading.session_owners.remove(&session);
    }

    pub(super) fn expire_sessions(&mut self, now: Nanos, ctx: &mut ZkCtx<'_>) {
        loop {
            let due = |(_, deadline): &(&u64, &Nanos)| **deadline <= now;
            let next = self.leading.session_deadlines.iter().find(due).map(|(session, _)| *session);
            let Some(session) = next else { return };
            self.untrack_session(session);
            let owner = self.tree.sessions.get(&session).copied().unwrap_or_default();
            ctx.notable(|| Text::new("zk-expires").with("owner", owner).with("session", session));
            self.expiries += 1;
            self.recent.expiry = Some((session, now));
            let number = u64::from(ctx.incarnation() & 63) << 24 | self.expiries;
            self.propose(self.id, self.id, number, Change::CloseSession(session, true), ctx);
        }
    }

    /// Whether another server owns the session. Under a new leader, the first server to use a session becomes
    /// its owner.
    pub(super) fn belongs_elsewhere(&mut self, session: u64, server: NodeId) -> bool {
        let is_open = self.leading.session_deadlines.contains_key(&session);
        is_open && *self.leading.session_owners.get_or_insert_with(session, || server) != server
    }

    /// Whether to refuse a request from a client without a session. It is refused if a later request has
    /// overtaken it, and it either comes through another server or is too old to deduplicate.
    pub(super) fn is_out_of_order(
        &mut self,
        server: NodeId,
        client: NodeId,
        number: u64,
        is_overtaken: bool,
    ) -> bool {
        let is_overtaken = is_overtaken || self.tree.has_later_request(client, number);
        let is_same_server = self.leading.last_forwarder.get(&client.0) == Some(&server);
        let refused = is_overtaken && (!is_same_server || self.tree.is_too_old(client, number));
        if !refused {
            self.leading.last_forwarder.insert(client.0, server);
        }
        refused
    }
}
