//! Lease expiry and automatic compaction. Only the leader tracks lease time, and it expires a lease through
//! the log.
//!
//! As in `server/lease/lessor.go`, the leader's lessor becomes the primary once the first entry of its term
//! is applied. It does not know what its predecessor promised clients, so it resets every lease to its full
//! TTL plus an election timeout. This needs no synchronized clocks. Renewals do not go through the log. Twice
//! a second the leader proposes to revoke expired leases, and it retries after 3 s. An expired lease cannot
//! be renewed, because its revocation may be in flight.
//!
//! Followers forward keep-alives to the leader. A leader that has stalled may have a successor whose lease
//! timers are already running, so it confirms its leadership with a round of heartbeats before it renews
//! anything (`ensureLeadership` in `v3_server.go`, after issue 15247). The leader also periodically compacts
//! the history that is older than `--auto-compaction-retention`.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::{Etcd, SessionMessage};
use super::params::PlantedBug;
use super::serve::Confirmation;
use super::server::{EtcdCtx, MemberAction, Server, say};
use super::store::Kind;

/// The interval after which a revocation is proposed again (`defaultExpiredleaseRetryInterval`).
const REVOKE_RETRY_INTERVAL: Nanos = 3 * SECOND;

/// A leader counts as active if it has sent heartbeats within this many heartbeat intervals (`isActive`).
const ACTIVE_HEARTBEATS: Nanos = 3;

#[derive(Clone, Copy, Debug)]
pub(crate) struct KeepAliveRequest {
    /// The client that sent it.
    pub client: NodeId,
    /// The member that received it from the client.
    pub via: NodeId,
    /// The lease to renew.
    pub lease: u64,
}

/// The leader's timers for leases and compaction.
#[derive(Clone, Debug, Default)]
pub struct Lessor {
    /// The term in which this lessor is the primary, if it is.
    pub term: Option<u64>,
    /// The expiry time of each lease (local elapsed time, ns).
    pub expiry: Map<u64, Nanos>,
    /// Leases whose revocation was proposed, and when.
    revoking: Map<u64, Nanos>,
    /// The time and target revision of the next compaction.
    compaction: (Nanos, u64),
}

impl Server {
    /// Makes this lessor the primary, once the first entry of the leader's term is applied.
    pub(super) fn promote(&mut self, ctx: &mut EtcdCtx<'_>) {
        let (now, extend) = (ctx.elapsed(), self.config.election);
        self.lessor.term = Some(self.replica.term);
        self.lessor.expiry =
            self.store.leases.iter().map(|(lease, ttl)| (*lease, now + ttl + extend)).collect();
        self.lessor.revoking.clear();
        self.lessor.compaction = (now + self.config.retention, self.store.revision);
        let count = self.store.leases.len() as u64;
        if count > 0 {
            ctx.note(|| Text::new("etcd-extends").with("count", count));
        }
    }

    /// Stops tracking lease time after the member loses its leadership.
    pub(super) fn demote(&mut self) {
        self.lessor.term = None;
        if !matches!(self.config.broken, PlantedBug::LocalExpiry | PlantedBug::RevokesForwarded) {
            self.lessor.expiry.clear();
        }
        self.lessor.revoking.clear();
    }

    pub(super) fn track_lease(&mut self, lease: u64, ctx: &EtcdCtx<'_>) {
        if self.lessor.term.is_some() || self.config.broken == PlantedBug::LocalExpiry {
            let ttl = self.store.leases.get(&lease).copied().unwrap_or(0);
            self.lessor.expiry.insert(lease, ctx.elapsed() + ttl);
        }
    }

    /// Clears the timers of a revoked lease.
    pub(super) fn untrack_lease(&mut self, lease: u64, kind: Kind, ctx: &mut EtcdCtx<'_>) {
        let until = self.lessor.expiry.remove(&lease).unwrap_or(0);
        self.lessor.revoking.remove(&lease);
        if self.lessor.term.is_some() && kind == Kind::Expire {
            if until > ctx.elapsed() {
                self.recent_actions.push(MemberAction::RevokedEarly(lease));
            }
            ctx.note(|| Text::new("etcd-expired").with("lease", lease));
        }
    }

    /// Handles a keep-alive. A leader that has not sent heartbeats recently confirms its leadership first.
    pub(super) fn keep_alive(&mut self, keep_alive: KeepAliveRequest, ctx: &mut EtcdCtx<'_>) {
        if self.lessor.term.is_some() && !self.is_active(ctx) {
            self.confirm(Confirmation::KeepAlive(keep_alive), ctx);
        } else {
            self.renew_for(keep_alive, ctx);
        }
    }

    /// Whether the leader has sent heartbeats recently enough to assume that it is still the leader.
    fn is_active(&self, ctx: &EtcdCtx<'_>) -> bool {
        ctx.elapsed().saturating_sub(self.replica.last_heartbeat) <= ACTIVE_HEARTBEATS * self.config.heartbeat
    }

    /// Renews a lease and sends the reply.
    pub(super) fn renew_for(&mut self, keep_alive: KeepAliveRequest, ctx: &mut EtcdCtx<'_>) {
        let Some(ttl) = self.renew(keep_alive.lease, ctx) else { return };
        if keep_alive.via == self.replica.me() {
            say(
                keep_alive.client,
                Etcd::Session(SessionMessage::KeepAliveResponse { lease: keep_alive.lease, ttl }),
                ctx,
            );
        } else {
            say(
                keep_alive.via,
                Etcd::ForwardedKeepAlive(keep_alive.client, keep_alive.lease, Some(ttl)),
                ctx,
            );
        }
    }

    /// Renews a lease and returns its TTL, or 0 if it does not exist. Returns `None` if this lessor is not
    /// the primary or the lease is awaiting revocation.
    fn renew(&mut self, lease: u64, ctx: &EtcdCtx<'_>) -> Option<Nanos> {
        self.lessor.term?;
        let Some(ttl) = self.store.leases.get(&lease) else { return Some(0) };
        let (now, until) = (ctx.elapsed(), self.lessor.expiry.get_mut(&lease)?);
        if *until <= now {
            return None;
        }
        *until = now + ttl;
        Some(*ttl)
    }

    pub(super) fn revoke_expired_leases(&mut self, ctx: &mut EtcdCtx<'_>) {
        let now = ctx.elapsed();
        let expired = self.lessor.expiry.iter().filter(|(_, until)| **until <= now);
        let expired: Vec<u64> = expired.map(|(lease, _)| *lease).collect();
        if self.config.broken == PlantedBug::LocalExpiry {
            // The planted bug: every member revokes by its own clock, without the log.
            for lease in expired {
                let before = self.store.revision;
                self.store.revoke(lease);
                self.lessor.expiry.remove(&lease);
                self.recent_changes.extend(self.store.since(before + 1));
            }
            return;
        }
        if self.lessor.term.is_none() {
            // A former leader still has expiry times only if a bug is planted.
            if let Some(leader) = self.leader() {
                expired.iter().for_each(|lease| {
                    say(leader, Etcd::Propose(self.internal_command(Kind::Expire, *lease)), ctx)
                });
                self.lessor.expiry.clear();
            }
            return;
        }
        // During a leadership transfer or after a stall, a revocation could reach a successor that has reset
        // the lease (`revokeExpiredLeases` in `server.go`).
        let is_stalled = !self.is_active(ctx) && self.config.broken != PlantedBug::RevokesForwarded;
        if self.leader() != Some(self.replica.me()) || is_stalled {
            return;
        }
        for lease in expired {
            if self.lessor.revoking.get(&lease).is_none_or(|since| now - since >= REVOKE_RETRY_INTERVAL) {
                self.lessor.revoking.insert(lease, now);
                self.propose(self.internal_command(Kind::Expire, lease), ctx);
            }
        }
    }

    /// Proposes to compact the history that is older than the retention period.
    pub(super) fn compact_history(&mut self, ctx: &mut EtcdCtx<'_>) {
        let (due, revision) = self.lessor.compaction;
        if self.lessor.term.is_none() || self.config.retention == 0 || ctx.elapsed() < due {
            return;
        }
        self.lessor.compaction = (due + self.config.retention, self.store.revision);
        if revision > self.store.compacted {
            self.propose(self.internal_command(Kind::Compact, revision), ctx);
        }
    }
}
