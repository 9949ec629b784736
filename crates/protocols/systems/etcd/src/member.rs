//! The node types other than workload clients, and the dispatch of their events.

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Action, NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData};

use super::lessor::Keep;
use super::message::{Etcd, Talk};
use super::serve::Asking;
use super::server::{EtcdCtx, Server, TICK, Timer, say, within};
use super::session::Session;
use super::store::Kind;
use super::turns::Input;
use super::view;
use super::watch::Watch;
use netsplit_parts::client::{Client, ClientMessage};
use netsplit_parts::declare::Role;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::raft::Disk;
use netsplit_parts::roles;

roles! {
    /// A member, or a watch or lock client.
    pub enum Member(message: Envelope<Etcd>, timer: Timer, disk: Disk, watch: Watch) {
        /// A member of the cluster.
        server: Server(Server) boxed,
        /// A client that watches or holds a lock.
        session: Session(Session) boxed,
    }
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.begin();
        self.life = ctx.incarnation();
        // Start a new number range, so that a ReadIndex reply from before the restart cannot match a new
        // request.
        self.reads.number_from(u64::from(self.life) << 32);
        within(ctx, |ctx| self.replica.start(disk, ctx));
        if self.life > 0 {
            self.dial_peers(ctx);
        }
        self.settle(ctx);
        ctx.set_timer(TICK, Timer::Tick);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.replica.recall(disk);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        self.begin();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(Etcd::Raft(message)) => {
                self.hand(Input::Message(from, message), ctx);
            }
            Envelope::Server(Etcd::Propose(command)) => {
                // Drop the proposal if there is no leader to pass it to, as etcd's Raft does.
                if self.leader().is_some_and(|leader| leader != from) {
                    self.propose(command, ctx);
                }
            }
            Envelope::Server(Etcd::ReadIndex(number)) => {
                if self.leads() {
                    self.confirm(Asking::Index(from, number), ctx);
                }
            }
            Envelope::Server(Etcd::ReadIndexed(number, index)) => self.reads.indexed(number, index),
            Envelope::Server(Etcd::Renew(client, lease, None)) => {
                self.keep_alive(Keep { client, via: from, lease }, ctx);
            }
            Envelope::Server(Etcd::Renew(client, lease, Some(ttl))) => {
                say(client, Etcd::Talk(Talk::Alive(lease, ttl)), ctx);
            }
            Envelope::Server(Etcd::Talk(talk)) => self.talk(from, talk, ctx),
            Envelope::Server(Etcd::Dial(is_reply)) => self.peer_connected(from, is_reply, ctx),
        }
        self.settle(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        self.begin();
        match timer {
            Timer::Raft(timer) => self.log_timer(timer, ctx),
            Timer::Tick => {
                self.look_at_leases(ctx);
                self.look_at_history(ctx);
                self.read_again(ctx);
                self.give_up(ctx);
                self.schedule_timeouts(ctx);
                ctx.set_timer(TICK, Timer::Tick);
            }
            Timer::RequestTimeout => {
                self.time_out_reads(ctx);
                self.give_up(ctx);
            }
            Timer::CheckPeers => self.check_peers(ctx),
            Timer::Session(_) => {}
        }
        self.settle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut EtcdCtx<'_>) {
        self.begin();
        self.saved(ticket, ctx);
        self.settle(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut EtcdCtx<'_>) -> bool {
        self.begin();
        let done = match action.id.as_str() {
            "transfer_leadership" if self.leads() => self.hand_over(ctx),
            "compact" if self.leads() && self.store.revision > self.store.compacted => {
                self.propose(self.own(Kind::Compact, self.store.revision), ctx);
                true
            }
            _ => false,
        };
        self.settle(ctx);
        done
    }

    fn demand(&self, _: NodeId, _: &Envelope<Etcd>) -> Nanos {
        self.config.service
    }

    fn heap(&self) -> usize {
        // The log is in memory and on disk.
        let maps = 120 * (self.waiting.len() + self.watchers.len());
        size_of::<Self>() + 2 * self.replica.log.heap() + self.store.heap() + maps
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(self.replica.digest())
            .add(self.store.digest())
            .all(self.lessor.expiry.iter().flat_map(|(lease, until)| [*lease, *until]))
            .add(self.waiting.len() as u64)
            .end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, look, detail)
    }
}

impl Role<Member> for Session {
    fn start(&mut self, _: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.start(ctx);
        self.tell(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        if let Envelope::Server(Etcd::Talk(talk)) = message {
            self.receive(from, talk, ctx);
            self.tell(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        if let Timer::Session(timer) = timer {
            self.timer(timer, ctx);
            self.tell(ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut EtcdCtx<'_>) {
        self.connection_lost(peer, ctx);
    }

    fn digest(&self) -> u64 {
        self.digest()
    }

    fn heap(&self) -> usize {
        size_of::<Self>()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::session(self, look, detail)
    }
}

impl Overview for Member {
    fn overview(members: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(members, up)
    }

    fn scene(members: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(members, clients, context)
    }

    fn data(members: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(members, up)
    }
}
