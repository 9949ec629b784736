//! The node type, which routes each event to a replica or a client.

use netsplit_parts::client::{ClientMessage, ClientTimer};
use netsplit_parts::host::Envelope;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData};
use netsplit_sim::{Node, NodeId};

use crate::client::Client;
use crate::log::Log;
use crate::message::Pbft;
use crate::replica::Replica;
use crate::transcript::Transcript;
use crate::{scene, view, watch};

pub(crate) type Ctx<'a> = netsplit_sim::Ctx<'a, Member>;

#[derive(Clone, Copy)]
pub(crate) enum Timer {
    /// A replica has waited too long for a request or a new view.
    ViewChange,
    /// A replica checks whether it has made progress.
    Status,
    /// A client has waited too long for the operation with this number.
    Resend(u64),
    Driver(ClientTimer),
}

#[derive(Clone)]
pub(crate) enum Member {
    Replica(Box<Replica>),
    Client(Box<Client>),
}

impl Member {
    pub(crate) fn replica(&self) -> Option<&Replica> {
        match self {
            Self::Replica(replica) => Some(replica),
            Self::Client(_) => None,
        }
    }

    pub(crate) fn transcript(&self) -> &Transcript {
        match self {
            Self::Replica(replica) => &replica.transcript,
            Self::Client(client) => &client.transcript,
        }
    }
}

impl Node for Member {
    type Message = Envelope<Pbft>;
    type Timer = Timer;
    type Disk = Log;
    type Watch = watch::Watch;

    fn start(&mut self, disk: &Log, ctx: &mut Ctx<'_>) {
        match self {
            Self::Replica(replica) => replica.run_handler(ctx, |replica, ctx| replica.start(disk, ctx)),
            Self::Client(client) => client.drive(ctx, |driver, ctx| driver.start(ctx)),
        }
    }

    fn recall(&mut self, disk: &Log) -> bool {
        let Self::Replica(replica) = self else { return false };
        replica.load(disk);
        true
    }

    fn keep_display_state(&mut self, crashed: Self) {
        match (self, crashed) {
            (Self::Replica(replica), Self::Replica(crashed)) => replica.transcript = crashed.transcript,
            (Self::Client(client), Self::Client(crashed)) => client.transcript = crashed.transcript,
            _ => {}
        }
    }

    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_>) {
        match (self, message) {
            (Self::Replica(replica), message) => {
                replica.run_handler(ctx, |replica, ctx| replica.receive(from, message, ctx))
            }
            (Self::Client(client), Envelope::Client(ClientMessage::Reply(reply))) => {
                client.on_reply(from, reply, ctx)
            }
            (Self::Client(_), _) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match (self, timer) {
            (Self::Replica(replica), Timer::ViewChange) => replica.run_handler(ctx, Replica::on_view_timer),
            (Self::Replica(replica), Timer::Status) => replica.run_handler(ctx, Replica::on_status_timer),
            (Self::Client(client), Timer::Resend(number)) => client.on_resend_timer(number, ctx),
            (Self::Client(client), Timer::Driver(timer)) => {
                client.drive(ctx, |driver, ctx| driver.timer(timer, ctx))
            }
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_>) {
        if let Self::Replica(replica) = self {
            replica.run_handler(ctx, |replica, ctx| replica.on_synced(ticket, ctx));
        }
    }

    fn demand(&self, _from: NodeId, _message: &Self::Message) -> Nanos {
        self.replica().map_or(0, |replica| replica.config.service)
    }

    fn traffic_changed(&mut self, ctx: &mut Ctx<'_>) {
        if let Self::Client(client) = self {
            client.drive(ctx, |driver, ctx| driver.traffic_changed(ctx));
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_>) -> bool {
        let Self::Client(client) = self else { return false };
        client.drive(ctx, |driver, ctx| driver.act(action, ctx))
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Replica(replica) => replica.digest(),
            Self::Client(client) => client.digest(),
        }
    }

    fn heap_bytes(&self) -> usize {
        match self {
            Self::Replica(replica) => replica.heap_bytes(),
            Self::Client(client) => client.heap_bytes(),
        }
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        match self {
            Self::Replica(replica) => view::node(replica, status, detail),
            Self::Client(client) => client.driver.observe(detail),
        }
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        view::cluster(nodes, up)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        scene::build(nodes, context)
    }

    fn data(nodes: &[Self], _up: &[bool]) -> StoredData {
        view::data(nodes)
    }
}
