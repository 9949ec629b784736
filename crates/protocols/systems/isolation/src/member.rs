//! Routes a node's events to the database or to a session.

use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, Detail, NodeView};
use netsplit_sim::{Ctx, Node, NodeId};

use crate::message::Wire;
use crate::server::{Disk, Server, Timer};
use crate::session::{self, Session};
use crate::{scene, script, view, watch};

#[derive(Clone)]
pub(crate) enum Member {
    Server(Box<Server>),
    Session(Session),
}

/// Returns the database, and the sessions in order.
pub(crate) fn split(nodes: &[Member]) -> (&Server, Vec<&Session>) {
    let Some(Member::Server(server)) = nodes.first() else { unreachable!("the database is the first node") };
    let sessions = nodes
        .iter()
        .filter_map(|node| if let Member::Session(session) = node { Some(session) } else { None });
    (server, sessions.collect())
}

impl Node for Member {
    type Message = Wire;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => server.start(disk, ctx),
            Self::Session(session) => session.start(ctx),
        }
    }

    fn keep_display_state(&mut self, crashed: Self) {
        match (self, crashed) {
            (Self::Server(server), Self::Server(crashed)) => server.keep_display_state(*crashed),
            (Self::Session(session), Self::Session(crashed)) => session.keep_display_state(crashed),
            _ => {}
        }
    }

    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Self>) {
        match (self, message) {
            (Self::Server(server), Wire::Statement(request)) => {
                server.execute(session::of_node(from), &request, ctx)
            }
            (Self::Session(session), Wire::Response(id, outcome)) => session.receive(id, outcome, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.timer(timer, ctx);
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.synced(ticket, ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Server(server) => server.disconnect(session::of_node(peer), ctx),
            Self::Session(session) => session.connection_lost(ctx),
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        match (self, action.id.as_str()) {
            (Self::Server(server), _) => server.set_up(action, ctx),
            (Self::Session(session), script::STATEMENT) => {
                session.submit(script::text_of(action).into(), ctx);
                true
            }
            _ => false,
        }
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Server(server) => server.digest(),
            Self::Session(session) => session.digest(),
        }
    }

    fn heap_bytes(&self) -> usize {
        const BYTES_PER_ENTRY: usize = 160;
        let entries = match self {
            Self::Server(server) => server.database.history().len() + server.database.versions().len(),
            Self::Session(session) => session.transcript.len(),
        };
        (entries + 4) * BYTES_PER_ENTRY
    }

    fn observe(&self, _status: &NodeStatus, _detail: Detail) -> NodeView {
        match self {
            Self::Server(server) => view::server(server),
            Self::Session(session) => view::session(session),
        }
    }

    fn overview(nodes: &[Self], _up: &[bool]) -> ClusterView {
        view::overview(split(nodes).0)
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        let (server, sessions) = split(nodes);
        scene::build(server, &sessions, context)
    }
}
