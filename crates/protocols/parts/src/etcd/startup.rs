//! A restarted member fast-forwards its election timer, so that a cluster without a leader gets one sooner.
//!
//! This is `--initial-election-tick-advance`, which is on by default (`adjustTicks` in `server/etcdserver/server.go`). Every 50 ms
//! for up to 5 s, the member checks whether it is connected to more than one peer. Once it is, it skips an election timeout minus
//! two heartbeat intervals, which leaves a healthy leader time to reach it. The only member of a cluster leaves one interval.

use netsplit_sim::NodeId;
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::message::Etcd;
use super::server::{EtcdCtx, Server, Timer, say, with_raft_ctx};

const CHECK_INTERVAL: Nanos = 50 * MILLISECOND;
/// `rafthttp.ConnReadTimeout`.
const CHECK_LIMIT: Nanos = 5 * SECOND;

/// The peers that a member has been connected to since it restarted.
pub(super) type ActivePeers = Set<u32>;

impl Server {
    pub(super) fn dial_peers(&mut self, ctx: &mut EtcdCtx<'_>) {
        let peers = self.replica.peers();
        if peers.is_empty() {
            return self.advance_ticks(1, ctx);
        }
        for peer in peers {
            say(peer, Etcd::Dial(false), ctx);
        }
        ctx.set_timer(CHECK_INTERVAL, Timer::CheckPeers);
    }

    pub(super) fn peer_connected(&mut self, peer: NodeId, is_reply: bool, ctx: &mut EtcdCtx<'_>) {
        self.active_peers.add(peer.0);
        if !is_reply {
            say(peer, Etcd::Dial(true), ctx);
        }
    }

    pub(super) fn check_peers(&mut self, ctx: &mut EtcdCtx<'_>) {
        if self.active_peers.len() > 1 {
            self.advance_ticks(2, ctx);
        } else if ctx.elapsed() < CHECK_LIMIT {
            ctx.set_timer(CHECK_INTERVAL, Timer::CheckPeers);
        }
    }

    fn advance_ticks(&mut self, ticks_left: u64, ctx: &mut EtcdCtx<'_>) {
        let by = self.config.election.saturating_sub(ticks_left * self.config.heartbeat);
        with_raft_ctx(ctx, |ctx| self.replica.advance_election(by, ctx));
    }
}
