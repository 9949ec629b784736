//! The board of the latencies that the first running balancer has measured.

use netsplit_parts::latency_board::{self, OpenRequest};
use netsplit_sim::scene::{Board, Scene};

use super::pool::Pool;

pub(super) fn add_board(scene: &mut Scene, pool: &Pool<'_>) {
    let running = pool.balancers.iter().find(|(node, _)| pool.context.is_up(*node));
    let (Some((node, balancer)), Some(backend)) = (running.or(pool.balancers.first()), pool.backends.first())
    else {
        return;
    };
    let now = pool.context.status(*node).elapsed;
    let oldest = balancer.oldest_call().map(|(began, copy_began)| {
        OpenRequest::new(now.saturating_sub(began), copy_began.map(|at| at.saturating_sub(began)))
    });
    let latencies = Vec::from((*balancer.latencies).clone());
    let service = &backend.server.config.settings.service;
    scene.board = Some(Board::Clocks(latency_board::board(latencies, oldest, service)));
    scene.legend = latency_board::legend();
}
