//! etcd's picture: the cluster with its watchers and lock clients, and a board of revisions or of leases.
//!
//! Stories can spotlight these ids:
//!
//! - On the map: `cluster`, `votes` and `stale-read`.
//! - On the revisions (`logs`): `revision`, `missing`, `pending`, `compacted`, `gap`, and `write-x` for the
//!   writes to a named key `x`.
//! - On the leases (`clocks`): `lock-p1` for the time in which p1 has held the lock, `expired`, `lease` and
//!   `pause`.

mod leases;
mod revisions;

use netsplit_sim::scene::{
    Board, BoardKind, Counter, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone, count,
};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use crate::{Member, Server, Session, Step};
use netsplit_parts::client::Client;
use netsplit_parts::raft::scene::{RaftScene, mark_stale_reads};

/// With more watchers than this, their arrows would cover the map.
const MAX_WATCH_FLOWS: usize = 3;

/// The members and their watch and lock clients, each with its node index.
struct Nodes<'a> {
    servers: Vec<(u32, &'a Server)>,
    watchers: Vec<(u32, &'a Session)>,
    contenders: Vec<(u32, &'a Session)>,
    /// The member that has applied the most entries.
    newest: Option<&'a Server>,
}

impl<'a> Nodes<'a> {
    fn new(members: &[(usize, &'a Member)]) -> Self {
        let servers = members.iter().filter_map(|(node, member)| Some((*node as u32, member.server()?)));
        let servers: Vec<(u32, &Server)> = servers.collect();
        let sessions = members.iter().filter_map(|(node, member)| Some((*node as u32, member.session()?)));
        let (watchers, contenders) = sessions.partition(|(_, session)| session.step == Step::Watching);
        let newest = servers.iter().map(|(_, server)| *server).max_by_key(|server| server.applied);
        Self { servers, watchers, contenders, newest }
    }

    fn revision(&self) -> u64 {
        Server::displayed_revision(self.servers.iter().map(|(_, server)| *server))
    }
}

pub(crate) fn build(
    members: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let nodes = Nodes::new(members);
    let group = RaftScene::new(nodes.servers.iter().map(|(_, server)| &server.replica), context);
    let mut scene = group.map(&text!("scene-etcd-member"));
    mark_stalled_disks(&mut scene, &nodes, context);
    add_sessions(&mut scene, &nodes, context);
    let accesses: Vec<_> = nodes.servers.iter().map(|(node, server)| (*node, &server.accesses)).collect();
    mark_stale_reads(&mut scene, &accesses, clients, context);
    scene.counters =
        vec![Counter::count(text!("scene-etcd-revision"), nodes.revision()), group.contact_counter()];
    if context.wants(BoardKind::Clocks) && !nodes.contenders.is_empty() {
        scene.board = Some(Board::Clocks(leases::board(&nodes, context)));
        scene.legend = leases::legend();
        let holders = nodes.contenders.iter().filter(|(_, session)| session.holds).count() as u64;
        let tone = if holders > 1 { Tone::Bad } else { Tone::Normal };
        scene.counters.push(Counter::count(text!("scene-etcd-holders"), holders).tone(tone));
    } else {
        scene.board = Some(Board::Logs(revisions::board(&nodes, context)));
        scene.legend = revisions::legend();
        scene.counters.push(group.leaders_counter());
    }
    scene
}

/// Points out members whose Raft loop is blocked by their disk.
fn mark_stalled_disks(scene: &mut Scene, nodes: &Nodes<'_>, context: &SceneContext<'_>) {
    for (node, _) in nodes.servers.iter().filter(|(node, server)| is_blocked(*node, server, context)) {
        if let Some(label) = scene.labels.iter_mut().find(|label| label.node == *node) {
            label.state = Note::new(text!("scene-etcd-fsync"), Tone::Bad);
        }
    }
}

fn is_blocked(node: u32, server: &Server, context: &SceneContext<'_>) -> bool {
    context.core.nodes[node as usize].is_disk_stalled && server.replica.is_syncing()
}

fn add_sessions(scene: &mut Scene, nodes: &Nodes<'_>, context: &SceneContext<'_>) {
    let sessions = nodes.contenders.iter().chain(&nodes.watchers).map(|(node, _)| *node);
    let column = Group::default().nodes(sessions).column();
    if !column.nodes.is_empty() {
        scene.columns.push(column);
    }
    for (node, session) in &nodes.contenders {
        let label = NodeLabel::new(*node, text!("scene-etcd-contender")).card(true).mark(Mark::None);
        scene.labels.push(label.state(contender_state(session)));
        if session.holds {
            let flow = Flow::new(*node, session.server().0).hue(leases::hue(*node, nodes));
            scene.flows.push(flow.label(text!("scene-etcd-keep-alive")));
        }
    }
    for (node, session) in &nodes.watchers {
        let label = NodeLabel::new(*node, text!("scene-etcd-watcher")).card(true);
        scene.labels.push(label.state(watcher_state(*node, session, nodes, context)));
        if nodes.watchers.len() <= MAX_WATCH_FLOWS && !context.wants(BoardKind::Clocks) {
            scene.flows.push(Flow::new(session.server().0, *node).label(text!("scene-etcd-watch")));
        }
    }
}

fn contender_state(session: &Session) -> Note {
    match session.step {
        Step::Holding => Note::new(text!("scene-etcd-holds"), Tone::Good),
        Step::Granting if session.lost > 0 => Note::new(text!("scene-etcd-lease-lost"), Tone::Warning),
        Step::Granting | Step::Acquiring | Step::Waiting => {
            Note::new(text!("scene-client-locking"), Tone::Waiting)
        }
        Step::Releasing => text!("scene-etcd-releasing").into(),
        Step::Pausing | Step::Watching => text!("scene-client-idle").into(),
    }
}

fn watcher_state(node: u32, session: &Session, nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Note {
    if let Some(gap) = revisions::recent_gap(node, session, context) {
        return Note::new(text!("scene-etcd-missed", count = count(gap.until - gap.after)), Tone::Bad);
    }
    let revision = count(session.revision);
    if nodes.revision() >= session.revision + revisions::NOTABLE_LAG {
        Note::new(text!("scene-etcd-stuck", revision = revision), Tone::Warning)
    } else {
        text!("scene-etcd-seen", revision = revision).into()
    }
}
