//! The node type of the simulation, which is a server, a service or a client.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Detail, NodeView};
use netsplit_sim::watch::{Violation, Watch};
use netsplit_sim::{Ctx, Node, NodeId};

use crate::client::{self, Client};
use crate::message::Packet;
use crate::server::{Disk, Server};
use crate::services::Service;

/// A node of a run.
#[derive(Clone)]
pub enum Member {
    /// Runs the program.
    Server(Box<Server>),
    /// Answers the servers' requests, like `lin-kv`.
    Service(Service),
    /// Sends the workload's requests.
    Client(Box<Client>),
}

/// The reason why a timer was set.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// The program asked for the timer with this id.
    Program(u32),
    /// The program should have answered `init` or `topology` by now.
    Handshake,
    Client(client::Timer),
}

impl Member {
    pub fn server(&self) -> Option<&Server> {
        if let Self::Server(server) = self { Some(server) } else { None }
    }

    pub fn service(&self) -> Option<&Service> {
        if let Self::Service(service) = self { Some(service) } else { None }
    }

    pub fn client(&self) -> Option<&Client> {
        if let Self::Client(client) = self { Some(client) } else { None }
    }
}

impl Node for Member {
    type Message = Packet;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = FailureWatch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => server.start(disk, ctx),
            Self::Service(_) => {}
            Self::Client(client) => client.start(ctx),
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        let Self::Server(server) = self else { return false };
        server.recall(disk);
        true
    }

    fn receive(&mut self, sender: NodeId, packet: Packet, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => server.receive(sender, packet, ctx),
            Self::Service(service) => service.receive(packet.src, &packet, ctx),
            Self::Client(client) => client.receive(packet.src, &packet, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match (self, timer) {
            (Self::Server(server), Timer::Program(id)) => server.timer(id, ctx),
            (Self::Server(server), Timer::Handshake) => server.handshake_timed_out(ctx),
            (Self::Client(client), Timer::Client(timer)) => client.timer(timer, ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.synced(ticket, ctx);
        }
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Server(server) => server.digest(),
            Self::Service(service) => service.digest(),
            Self::Client(client) => client.digest(),
        }
    }

    fn heap_bytes(&self) -> usize {
        match self {
            Self::Server(server) => server.heap_bytes(),
            Self::Service(service) => service.heap_bytes(),
            Self::Client(client) => client.heap_bytes(),
        }
    }

    fn observe(&self, _status: &NodeStatus, detail: Detail) -> NodeView {
        match self {
            Self::Server(server) => server.observe(detail),
            Self::Service(service) => service.observe(detail),
            Self::Client(client) => client.observe(detail),
        }
    }
}

/// Reports each failure of a program as a violated invariant.
#[derive(Clone, Copy, Debug, Default)]
pub struct FailureWatch;

impl Watch<Member> for FailureWatch {
    fn after(&mut self, members: &[Member], node: NodeId, _up: &[bool]) -> Option<Violation> {
        let failure = members[node.index()].server()?.report.failure.clone()?.with_cause_of_timeout(members);
        Some(Violation::new(failure.kind.id(), &[node.index()], failure.text(node)))
    }
}
