//! The lines that stand out: to ejected backends, to a backend with too much traffic, and for a hedged request.

use netsplit_sim::scene::{Flow, FlowKind, Tone};
use netsplit_sim::text;

use super::REQUEST_HUE;
use super::pool::Pool;
use crate::system::params::Hedge;

/// More lines than this would hide the map.
const MAX_EJECTION_LINES: usize = 16;
/// A backend is pointed out if it gets at least this percentage of the traffic, and twice its even share.
const HOT_SHARE: u64 = 35;

pub(super) fn all(pool: &Pool<'_>) -> Vec<Flow> {
    let ejections =
        pool.present().flat_map(|backend| backend.ejected_by.iter().map(|by| Flow::new(*by, backend.node)));
    let stopped = |flow: Flow| flow.id("ejected").kind(FlowKind::Stopped).tone(Tone::Bad);
    let mut flows: Vec<Flow> = ejections.take(MAX_EJECTION_LINES).map(stopped).collect();
    flows.extend(to_hot_backend(pool));
    flows.extend(hedge(pool).into_iter().flatten());
    flows
}

fn to_hot_backend(pool: &Pool<'_>) -> Option<Flow> {
    let [(balancer, _)] = pool.balancers[..] else { return None };
    let in_rotation = || pool.present().filter(|backend| !pool.is_ejected(backend));
    let backend = in_rotation().max_by_key(|backend| backend.recent_attempts)?;
    let share = pool
        .share(backend)
        .filter(|share| *share >= HOT_SHARE && share * in_rotation().count() as u64 >= 200)?;
    let flow = Flow::new(balancer, backend.node).id("hot-backend").tone(Tone::Warning);
    Some(flow.label(text!("scene-lb-share-of-requests", percent = share)))
}

fn hedge(pool: &Pool<'_>) -> Option<[Flow; 2]> {
    if pool.config.settings.hedge == Hedge::Off {
        return None;
    }
    pool.balancers.iter().find_map(|(node, balancer)| {
        let (original, copy) = balancer.hedged_request()?;
        let to = |backend: u32| Flow::new(*node, balancer.node(backend).0).id("hedge");
        Some([
            to(copy).hue(REQUEST_HUE).label(text!("scene-lb-hedged-copy")),
            to(original).tone(Tone::Warning).label(text!("scene-lb-original")),
        ])
    })
}
