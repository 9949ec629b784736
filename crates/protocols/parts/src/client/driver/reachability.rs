//! Tracks the servers that a client cannot reach, for reads that
//! [fall back](crate::client::NearestServers::with_fallback) to another kind of server.
//!
//! This takes the place of a driver's background monitoring. A server is unreachable while it refuses connections, and
//! for some time after a read has timed out on it.

use netsplit_sim::NodeId;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Client, ClientCtx};
use crate::client::{Readers, Request};

/// How long reads avoid a silent server, unless it replies in the meantime.
const RECHECK_INTERVAL: Nanos = 10 * SECOND;

/// A server's bit in a set of servers.
fn bit(server: NodeId) -> u64 {
    1_u64.checked_shl(server.0).unwrap_or(0)
}

impl Request {
    /// Returns whether the sender of this read cannot reach `server`. This applies only to reads that
    /// [fall back](crate::client::NearestServers::with_fallback).
    pub fn reports_unreachable(&self, server: NodeId) -> bool {
        self.session & bit(server) != 0
    }
}

impl Client {
    fn reads_fall_back(&self) -> bool {
        matches!(&self.config.readers, Some(Readers::Nearest(nearest)) if nearest.falls_back)
    }

    pub(super) fn is_unreachable(&self, server: NodeId, ctx: &ClientCtx<'_>) -> bool {
        let silent_until = self.optional_state.as_ref().and_then(|state| state.silent_until.get(&server.0));
        ctx.is_refused_by(server) || silent_until.is_some_and(|until| ctx.elapsed() < *until)
    }

    /// The unreachable servers, encoded for [`Request::session`], or `None` if reads do not fall back.
    pub(super) fn unreachable_servers(&self, ctx: &ClientCtx<'_>) -> Option<u64> {
        let servers = self.config.targets.iter().copied();
        self.reads_fall_back()
            .then(|| servers.filter(|server| self.is_unreachable(*server, ctx)).map(bit).sum())
    }

    /// Records that a read has timed out on `server`.
    pub(super) fn mark_silent(&mut self, server: NodeId, now: Nanos) {
        if self.reads_fall_back() {
            self.optional_state.get_or_insert_default().silent_until.insert(server.0, now + RECHECK_INTERVAL);
        }
    }

    /// Records that `server` has replied.
    pub(super) fn mark_responsive(&mut self, server: NodeId) {
        if let Some(state) = &mut self.optional_state {
            state.silent_until.remove(&server.0);
        }
    }
}
