//! The picture of a balancer that hashes its clients: which backend each one uses, and which ones had to move.

use netsplit_sim::scene::{
    Arrow, Board, CellIndex, Chip, Column, Counter, Fill, Flow, Header, NodeLabel, Note, Row, Scene, Table,
    Tone,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::labels;
use super::pool::{Member, Pool};
use crate::system::balancer::Balancer;
use crate::system::balancer::assignment::{Assignment, ClientBackend};
use netsplit_parts::client::Client;

const MAX_BACKENDS: usize = 10;
/// Clients count as moved for this long, and for as long as a backend is ejected.
const MOVE_VISIBLE_FOR: Nanos = 10 * SECOND;

/// A client and its backends, as node numbers.
struct Placement {
    client: u32,
    backend: u32,
    moved_from: Option<u32>,
}

pub(super) struct HashedClients<'a> {
    pool: &'a Pool<'a>,
    balancer: (u32, &'a Balancer),
    assignment: &'a Assignment,
    placements: Vec<Placement>,
}

impl<'a> HashedClients<'a> {
    /// Returns `None` unless a single balancer hashes the clients. Without health checks, a failure moves nobody, so the
    /// queues matter more unless a backend has joined or left.
    pub(super) fn new(pool: &'a Pool<'a>, clients: &[(usize, &Client)]) -> Option<Self> {
        let ([(node, balancer)], []) = (&pool.balancers[..], &pool.routers[..]) else { return None };
        let assignment = balancer.assignment()?;
        let age = pool.context.status(*node).elapsed.saturating_sub(assignment.changed_at);
        let shows_moves = age < MOVE_VISIBLE_FOR || pool.present().any(|backend| pool.is_ejected(backend));
        let has_moved = |it: &ClientBackend| it.previous != it.current;
        let place = |((client, _), backends): (&(usize, &Client), &ClientBackend)| Placement {
            client: *client as u32,
            backend: balancer.node(backends.current).0,
            moved_from: (shows_moves && has_moved(backends)).then(|| balancer.node(backends.previous).0),
        };
        let is_useful = pool.has_health_checks() || assignment.clients.iter().any(has_moved);
        (is_useful && clients.len() > 1 && pool.present().count() <= MAX_BACKENDS).then(|| Self {
            pool,
            balancer: (*node, balancer),
            assignment,
            placements: clients.iter().zip(&assignment.clients).map(place).collect(),
        })
    }

    pub(super) fn add_to(&self, scene: &mut Scene) {
        self.color_map(scene);
        scene.board = Some(Board::Versions(self.table()));
        let total = text!("scene-of", total = self.placements.len());
        let moved =
            Counter::problem(text!("scene-lb-clients-moved"), self.moved().count() as u64, Tone::Warning);
        // It replaces the counter that depends on the settings.
        scene.counters.pop();
        scene.counters.push(moved.unit(total));
        scene.legend = vec![
            Chip::new(text!("scene-lb-legend-stayed")).fill(Fill::Faded),
            Chip::new(text!("scene-lb-legend-arrived")),
            Chip::new(text!("scene-lb-legend-departed")).fill(Fill::Pending),
            Chip::new(text!("scene-lb-legend-stranded")).fill(Fill::Lost),
        ];
    }

    fn hue(&self, backend: u32) -> u32 {
        backend - self.pool.config.first + 1
    }

    fn moved(&self) -> impl Iterator<Item = &Placement> {
        self.placements.iter().filter(|it| it.moved_from.is_some())
    }

    fn clients_of(&self, backend: u32) -> impl Iterator<Item = &Placement> {
        self.placements.iter().filter(move |it| it.backend == backend)
    }

    /// Returns whether a client's requests still go to a backend that cannot answer.
    fn is_stranded(&self, placement: &Placement) -> bool {
        !self.pool.context.can_reach(self.balancer.0, placement.backend)
    }

    /// Says how many clients a backend has, unless there is worse news.
    fn state(&self, backend: &Member<'_>) -> Note {
        let state = labels::state(self.pool, backend);
        let count = self.clients_of(backend.node).count();
        if state.tone == Tone::Normal { text!("scene-lb-client-count", count = count).into() } else { state }
    }

    /// Gives each backend a color of its own, which its clients and its line share.
    fn color_map(&self, scene: &mut Scene) {
        let context = &self.pool.context;
        let balancer = self.balancer.0;
        scene.labels.retain(|label| !self.placements.iter().any(|it| it.client == label.node));
        for label in &mut scene.labels {
            if label.node == balancer {
                label.hue = Some(0);
            } else if let Some(backend) = self.pool.present().find(|backend| backend.node == label.node) {
                label.hue = Some(if self.pool.is_ejected(backend) { 0 } else { self.hue(backend.node) });
                label.state = self.state(backend);
            }
        }
        for placement in &self.placements {
            let tone = match placement.moved_from {
                _ if self.is_stranded(placement) => Tone::Bad,
                Some(_) => Tone::Warning,
                None => Tone::Normal,
            };
            let state = Note::new(context.name(placement.backend).to_owned(), tone);
            scene.labels.push(
                NodeLabel::new(placement.client, String::new()).hue(self.hue(placement.backend)).state(state),
            );
            if tone != Tone::Bad && !scene.flows.iter().any(|flow| flow.to == placement.backend) {
                scene.flows.push(Flow::new(balancer, placement.backend).hue(self.hue(placement.backend)));
            }
        }
    }

    /// Builds a table with a row for each backend. Each client that moved has a column of its own. Those that stayed share the
    /// last one, which a narrow board hides first.
    fn table(&self) -> Table {
        let moved_count = self.moved().count();
        let column = |heading: String| Column::new(Header::default()).group(heading);
        let mut columns = vec![column(text!("scene-lb-moved-count", count = moved_count)); moved_count];
        columns.push(column(match moved_count {
            0 => text!("scene-lb-client-count", count = self.placements.len()),
            _ => text!("scene-lb-stayed-count", count = self.placements.len() - moved_count),
        }));
        let by_modulo = self.assignment.moves_by_modulo;
        let subtitle = if moved_count > 0 && by_modulo > moved_count {
            text!("scene-lb-modulo-moves", count = by_modulo)
        } else {
            text!("scene-lb-hashed-by", algorithm = self.balancer.1.algorithm())
        };
        let mut table = Table::new(text!("scene-lb-hashed-clients"), columns).subtitle(subtitle);
        table.rows = self.pool.present().map(|backend| self.row(backend)).collect();
        let row_of = |node: u32| self.pool.present().position(|backend| backend.node == node);
        let arrow = |(column, it): (usize, &Placement)| {
            let from = row_of(it.moved_from?)?;
            let to = row_of(it.backend)?;
            Some(
                Arrow::new(CellIndex { row: from, column }, CellIndex { row: to, column })
                    .hue(self.hue(it.backend)),
            )
        };
        table.arrows = self.moved().enumerate().filter_map(arrow).collect();
        table
    }

    fn row(&self, backend: &Member<'_>) -> Row {
        let chip = |it: &Placement, fill: Fill| {
            let is_lost = it.backend == backend.node && self.is_stranded(it);
            Chip::new(self.pool.context.name(it.client)).hue(self.hue(backend.node)).fill(if is_lost {
                Fill::Lost
            } else {
                fill
            })
        };
        let mut cells = Vec::from_iter(self.moved().map(|it| match backend.node {
            node if node == it.backend => vec![chip(it, Fill::Solid).id("moved-clients")],
            node if Some(node) == it.moved_from => vec![chip(it, Fill::Pending)],
            _ => Vec::new(),
        }));
        let stayed = self.clients_of(backend.node).filter(|it| it.moved_from.is_none());
        cells.push(stayed.map(|it| chip(it, Fill::Faded)).collect());
        Row::new(Header::node(backend.node).note(self.state(backend)), cells)
    }
}
