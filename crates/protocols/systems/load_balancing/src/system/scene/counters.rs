//! The headline numbers. Which ones appear depends only on the settings.

use netsplit_sim::history::OutcomeCounts;
use netsplit_sim::scene::{Counter, Tone, duration};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use super::demand::Demand;
use super::pool::Pool;
use crate::system::params::Hedge;

pub(super) fn all(pool: &Pool<'_>, demand: &Demand) -> Vec<Counter> {
    let tally = &pool.context.core.tally;
    let OutcomeCounts { ok: answered, failed } = tally.last_second(pool.context.now());
    let tone = if failed > answered { Tone::Bad } else { Tone::Normal };
    vec![
        Counter::answered_per_second(answered).tone(tone),
        Counter::failed(tally.failed, Tone::Bad),
        for_settings(pool, demand),
    ]
}

/// Returns the counter for the feature that the run uses.
fn for_settings(pool: &Pool<'_>, demand: &Demand) -> Counter {
    let settings = &pool.config.settings;
    if !pool.routers.is_empty() {
        let moved = pool.router().map_or(0, |router| router.moved);
        Counter::problem(text!("scene-lb-clients-moved"), moved, Tone::Warning)
    } else if pool.has_health_checks() {
        let in_rotation = pool.present().filter(|backend| {
            !pool.is_ejected(backend) && !pool.is_on_standby(backend) && !backend.server.draining
        });
        Counter::part(
            text!("scene-lb-in-rotation"),
            in_rotation.count() as u64,
            pool.present().count() as u64,
        )
    } else if settings.hedge != Hedge::Off {
        let hedges = pool.balancers.iter().map(|(_, balancer)| balancer.ledger().hedges).sum();
        Counter::count(text!("scene-lb-hedged-requests"), hedges)
    } else if let Some(overdue) = demand.overdue {
        Counter::problem(text!("scene-lb-overdue"), overdue, Tone::Warning)
    } else if let Some(retries) = demand.retries {
        Counter::problem(text!("scene-lb-being-retried"), retries, Tone::Warning)
    } else {
        let oldest = pool.context.core.tally.open_start_times().min();
        let wait = oldest.map_or(0, |start| pool.context.now().saturating_sub(start));
        let tone = if wait >= SECOND / 2 { Tone::Warning } else { Tone::Normal };
        Counter::new(text!("scene-lb-longest-wait"), duration(wait)).tone(tone)
    }
}
