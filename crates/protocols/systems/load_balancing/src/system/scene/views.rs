//! The views board: what each balancer believes about each backend, above the truth.

use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Row, Scene, Table, Tone, count};
use netsplit_sim::text;

use super::REQUEST_HUE;
use super::pool::{Member, Pool};
use crate::system::balancer::Balancer;

const MAX_COLUMNS: usize = 16;
/// A balancer's count is marked if it is lower than the real load by this many requests.
const MISLEADING_GAP: u64 = 10;

pub(super) fn add_board(scene: &mut Scene, pool: &Pool<'_>) {
    let is_present = |(_, backend): &(usize, &Member<'_>)| pool.is_present(backend);
    let backends: Vec<_> = pool.backends.iter().enumerate().filter(is_present).take(MAX_COLUMNS).collect();
    let columns = backends.iter().map(|(_, backend)| Column::new(Header::node(backend.node))).collect();
    let subtitle =
        if shows_load(pool) { text!("scene-lb-views-load") } else { text!("scene-lb-views-health") };
    let mut table = Table::new(text!("scene-lb-views"), columns).subtitle(subtitle);
    for (node, balancer) in &pool.balancers {
        let cell = |(index, backend): &(usize, &Member<'_>)| {
            if !pool.context.is_up(*node) {
                return Vec::new();
            }
            vec![belief(pool, (*node, balancer), *index, backend)]
        };
        let header = Header::node(*node).id(format!("view-{}", pool.context.name(*node)));
        table.rows.push(Row::new(header, backends.iter().map(cell).collect()));
    }
    let cells = backends.iter().map(|(_, backend)| vec![truth(pool, backend)]).collect();
    table.rows.push(Row::new(Header::new(text!("scene-lb-actual")).id("actual-load"), cells));
    scene.board = Some(Board::Views(table));
    scene.legend = if shows_load(pool) {
        vec![
            Chip::new(text!("scene-lb-legend-actual")).hue(REQUEST_HUE),
            Chip::new(text!("scene-lb-legend-stale")).tone(Tone::Warning),
        ]
    } else {
        vec![
            Chip::new(text!("scene-lb-in-rotation")).fill(Fill::Tinted).tone(Tone::Good),
            Chip::new(text!("scene-lb-legend-failures")).tone(Tone::Warning),
            Chip::new(text!("scene-lb-legend-ejected")).tone(Tone::Bad),
        ]
    };
}

/// Returns whether the board shows request counts. With passive health checks, it shows failures instead.
fn shows_load(pool: &Pool<'_>) -> bool {
    !pool.config.has_passive_checks()
}

fn belief(pool: &Pool<'_>, (node, balancer): (u32, &Balancer), index: usize, backend: &Member<'_>) -> Chip {
    let peer = &balancer.peers()[index];
    let load = u64::from(peer.open) + u64::from(peer.others);
    let failures = balancer.failures(index);
    if backend.ejected_by.contains(&node) {
        Chip::new(text!("scene-lb-ejected")).tone(Tone::Bad)
    } else if shows_load(pool) {
        let tone = if backend.jobs.total() >= load + MISLEADING_GAP { Tone::Warning } else { Tone::Normal };
        Chip::new(count(load)).fill(Fill::Tinted).tone(tone)
    } else if failures > 0 {
        Chip::new(text!("scene-part", part = failures, total = pool.config.servers[index].max_fails))
            .tone(Tone::Warning)
    } else {
        healthy()
    }
}

fn healthy() -> Chip {
    Chip::new(text!("scene-tone-good")).fill(Fill::Tinted).tone(Tone::Good)
}

fn truth(pool: &Pool<'_>, backend: &Member<'_>) -> Chip {
    if !pool.context.is_up(backend.node) {
        Chip::new(text!("scene-crashed")).tone(Tone::Bad)
    } else if shows_load(pool) {
        Chip::new(count(backend.jobs.total())).hue(REQUEST_HUE)
    } else {
        healthy()
    }
}
