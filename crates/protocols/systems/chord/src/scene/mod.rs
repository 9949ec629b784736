//! The scene: the ring, with either the latest lookup (the board `key_space`) or every node's successors (`views`).
//!
//! Stories can spotlight nodes and the `ring`. A lookup adds `key`, `hops`, `fingers`, `finger-table` and `steps`, and
//! the successor lists add a row for each node, such as `list-n8`, and the arrows `predecessors`.

mod lookup;
mod successors;

use netsplit_sim::scene::overlay::{Link, LinkKind, RingOverlay};
use netsplit_sim::scene::{Board, BoardKind, Group, NodeLabel, Note, Scene, SceneContext, Tone, Topology};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use crate::identifiers::{Directory, Id, name};
use crate::peer::{LookupRecord, Peer};
use crate::routing::Table;
use crate::survey::Survey;

/// How long a lookup that the user has asked for takes precedence over random ones, and over a repair of the ring.
const MANUAL_OVER_RANDOM: Nanos = 15 * SECOND;
const MANUAL_OVER_REPAIR: Nanos = 5 * SECOND;

/// The scene while it is being built.
struct Draft<'a> {
    directory: &'a Directory,
    survey: &'a Survey<'a>,
    scene: Scene,
    overlay: RingOverlay,
}

impl Draft<'_> {
    fn link(&self, kind: LinkKind, from: Id, to: Id) -> Link {
        Link::new(kind, self.directory.address(from).0, self.directory.address(to).0)
    }

    fn label(&mut self, id: Id) -> &mut NodeLabel {
        &mut self.scene.labels[self.directory.address(id).index()]
    }
}

pub(crate) fn build(peers: &[Peer], context: &SceneContext<'_>) -> Scene {
    // Before the run's first event, no node has started yet.
    let is_up = |node| context.is_up(node) || (context.core.events == 0 && context.is_present(node));
    let up: Vec<bool> = (0..peers.len() as u32).map(is_up).collect();
    let (directory, survey) = (&*peers[0].directory, &Survey::new(peers, &up));
    let mut draft = Draft { directory, survey, scene: Scene::default(), overlay: RingOverlay::default() };
    for (node, peer) in (0..).zip(peers) {
        let state = if peer.is_member() {
            Note::default()
        } else {
            Note::new(text!("scene-chord-joining"), Tone::Waiting)
        };
        draft.scene.labels.push(NodeLabel::new(node, text!("scene-kind-node")).state(state));
    }
    let board = match lookup_to_show(peers, survey, context) {
        Some((origin, record)) => lookup::draw(&mut draft, origin, record),
        None if context.wants(BoardKind::KeySpace) => {
            let selected = survey.tables.iter().find(|table| context.subjects.contains(&name(table.id)));
            let none = Table::empty(peers[0].table.id, directory.bits);
            draft.scene.counters = successors::counters(survey);
            lookup::draw_idle(&mut draft, selected.or(survey.tables.first()).copied().unwrap_or(&none))
        }
        None => successors::draw(&mut draft, peers[0].config.successors as usize),
    };

    let Draft { mut scene, mut overlay, .. } = draft;
    scene.legend.retain(|entry| {
        overlay.links.iter().any(|link| link.id == entry.id)
            || overlay.spans.iter().any(|span| span.id == entry.id)
    });
    let mut topology = Topology::default();
    overlay.size = directory.size();
    (overlay.identifiers, topology.servers) =
        directory.in_order().filter(|(_, node)| context.is_present(*node)).unzip();
    topology.title = text!("scene-chord-identifiers", last = directory.size() - 1);
    topology.ring = Some(overlay.into());
    scene.columns.push(Group::default().nodes(topology.servers.clone()));
    scene.topology = Some(topology);
    scene.board = Some(Board::Routing(board.into()));
    scene
}

/// Returns the latest lookup and its origin, unless the successor lists matter more.
fn lookup_to_show<'a>(
    peers: &'a [Peer],
    survey: &Survey<'_>,
    context: &SceneContext<'_>,
) -> Option<(Id, &'a LookupRecord)> {
    let records = (0..).zip(peers).flat_map(|(node, peer)| {
        let age = move |record: &LookupRecord| context.status(node).elapsed.saturating_sub(record.started);
        let records = peer.manual_lookup.iter().chain(&peer.random_lookup);
        records.map(move |record| (peer.table.id, record, age(record)))
    });
    let (origin, record, age) =
        records.min_by_key(|(_, record, age)| age + if record.is_manual { 0 } else { MANUAL_OVER_RANDOM })?;
    let is_shown = context.wants(BoardKind::KeySpace)
        || (record.is_manual && age < MANUAL_OVER_REPAIR)
        || survey.outdated().next().is_none();
    (is_shown && !context.wants(BoardKind::Views)).then_some((origin, record))
}
