//! Dispatches a member's messages, timers and disk syncs.

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::Nanos;

use super::lessor::KeepAliveRequest;
use super::message::{Etcd, SessionMessage};
use super::serve::Confirmation;
use super::server::{EtcdCtx, Server, TICK, Timer, say, with_raft_ctx};
use super::store::Kind;
use super::turns::Input;
use crate::client::ClientMessage;
use crate::host::Envelope;
use crate::raft::Disk;

impl Server {
    /// Starts or restarts the member.
    pub fn start(&mut self, disk: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.begin_event();
        self.incarnation = ctx.incarnation();
        // Start a new number range, so that a ReadIndex reply from before the restart cannot match a new
        // request.
        self.reads.number_from(u64::from(self.incarnation) << 32);
        with_raft_ctx(ctx, |ctx| self.replica.start(disk, ctx));
        if self.incarnation > 0 {
            self.dial_peers(ctx);
        }
        self.apply_committed(ctx);
        ctx.set_timer(TICK, Timer::Tick);
    }

    /// Loads the log from disk, to display a member that is down.
    pub fn recall(&mut self, disk: &Disk) -> bool {
        self.replica.recall(disk);
        true
    }

    pub fn receive(&mut self, from: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        self.begin_event();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(Etcd::Raft(message)) => {
                self.submit(Input::Message(from, message), ctx);
            }
            Envelope::Server(Etcd::Propose(command)) => {
                // Drop the proposal if there is no leader to pass it to, as etcd's Raft does.
                if self.leader().is_some_and(|leader| leader != from) {
                    self.propose(command, ctx);
                }
            }
            Envelope::Server(Etcd::ReadIndex(number)) => {
                if self.is_leader() {
                    self.confirm(Confirmation::ReadIndex(from, number), ctx);
                }
            }
            Envelope::Server(Etcd::ReadIndexResponse(number, index)) => self.reads.indexed(number, index),
            Envelope::Server(Etcd::ForwardedKeepAlive(client, lease, None)) => {
                self.keep_alive(KeepAliveRequest { client, via: from, lease }, ctx);
            }
            Envelope::Server(Etcd::ForwardedKeepAlive(client, lease, Some(ttl))) => {
                say(client, Etcd::Session(SessionMessage::KeepAliveResponse { lease, ttl }), ctx);
            }
            Envelope::Server(Etcd::Session(talk)) => self.handle_talk(from, talk, ctx),
            Envelope::Server(Etcd::Dial(is_reply)) => self.peer_connected(from, is_reply, ctx),
        }
        self.apply_committed(ctx);
    }

    pub fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        self.begin_event();
        match timer {
            Timer::Raft(timer) => self.handle_raft_timer(timer, ctx),
            Timer::Tick => {
                self.revoke_expired_leases(ctx);
                self.compact_history(ctx);
                self.retry_read_index(ctx);
                self.time_out_writes(ctx);
                self.schedule_timeouts(ctx);
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::RequestTimeout => {
                self.time_out_reads(ctx);
                self.time_out_writes(ctx);
            }
            Timer::CheckPeers => self.check_peers(ctx),
            Timer::Session(_) => {}
        }
        self.apply_committed(ctx);
    }

    /// Handles a completed disk sync.
    pub fn synced(&mut self, ticket: u64, ctx: &mut EtcdCtx<'_>) {
        self.begin_event();
        self.handle_synced(ticket, ctx);
        self.apply_committed(ctx);
    }

    /// Handles an action by the user, and returns whether it applied.
    pub fn act(&mut self, action: &Action, ctx: &mut EtcdCtx<'_>) -> bool {
        self.begin_event();
        let accepted = match action.id.as_str() {
            "transfer_leadership" if self.is_leader() => self.request_transfer(ctx),
            "compact" if self.is_leader() && self.store.revision > self.store.compacted => {
                self.propose(self.internal_command(Kind::Compact, self.store.revision), ctx);
                true
            }
            _ => false,
        };
        self.apply_committed(ctx);
        accepted
    }

    /// Returns the CPU time that a message needs.
    pub fn demand(&self) -> Nanos {
        self.config.service
    }

    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        // The log is in memory and on disk.
        let maps = 120 * (self.waiting.len() + self.watchers.len());
        size_of::<Self>() + 2 * self.replica.log.heap_bytes() + self.store.heap_bytes() + maps
    }

    pub fn digest(&self) -> u64 {
        Digest::new()
            .add(self.replica.digest())
            .add(self.store.digest())
            .all(self.lessor.expiry.iter().flat_map(|(lease, until)| [*lease, *until]))
            .add(self.waiting.len() as u64)
            .end()
    }
}
