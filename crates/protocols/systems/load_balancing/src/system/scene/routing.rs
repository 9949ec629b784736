//! The key space board: each client's balancer before and after the router's last change.

use netsplit_sim::scene::{AxisTick, Board, Chip, Fill, Header, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;

use super::pool::Pool;
use crate::system::router::Router;

const MAX_CLIENTS: usize = 60;
/// The number of clients between two labels on the axis.
const TICK_STEP: usize = 5;

pub(super) fn add_board(scene: &mut Scene, pool: &Pool<'_>, router: &Router) {
    let flows = &pool.config.flows[..pool.config.flows.len().min(MAX_CLIENTS)];
    let mut rows = [text!("scene-lb-before"), text!("scene-lb-now"), text!("scene-lb-moved")]
        .map(|name| Track::new(Header::new(name)));
    rows[2].header.id = "moved-clients".to_owned();
    for (client, flow) in flows.iter().enumerate() {
        let now = router.balancer(*flow);
        let before = router.previous_balancers.get(client).copied().flatten().or(now);
        let cell = || Span::cells(client as u64, client as u64 + 1);
        let assigned = |balancer: u32| cell().label(pool.context.name(balancer)).hue(balancer + 1);
        if let Some(balancer) = before {
            rows[0].push(assigned(balancer));
        }
        if let Some(balancer) = now {
            rows[1].push(assigned(balancer).fill(if pool.context.is_up(balancer) {
                Fill::Solid
            } else {
                Fill::Lost
            }));
        }
        rows[2].push(if before == now { cell().fill(Fill::Missing) } else { cell().tone(Tone::Warning) });
    }
    let mut tracks =
        Tracks::new(text!("scene-lb-routing"), 0, flows.len() as u64).scale("scene-lb-scale-clients");
    tracks.ticks = (0..flows.len())
        .step_by(TICK_STEP)
        .map(|client| AxisTick { position: client as u64, label: format!("c{}", client + 1) })
        .collect();
    tracks.rows = rows.into();
    scene.board = Some(Board::KeySpace(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-lb-legend-moved")).tone(Tone::Warning),
        Chip::new(text!("scene-lb-legend-dead-balancer")).fill(Fill::Lost),
    ];
}
