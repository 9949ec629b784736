//! Builds the frames that show how keys are sharded across servers, and where a single key is stored.

use netsplit_protocols::parts::names;
use netsplit_sim::view::{HashStep, KeyLocation, Partitioning, ServerShare};

use crate::i18n::text;
use crate::present::frame::{
    FactFrame, KeyFrame, MovedKeysFrame, NodeFrame, RangeFrame, ShardingFrame, ShareFrame,
};
use crate::run::experiment::Experiment;

/// The period over which a server's load is measured.
const LOAD_WINDOW_NS: u64 = 3_000_000_000;

/// Builds the sharding summary. Returns `None` if the system does not shard its keys.
pub(super) fn sharding_frame(
    experiment: &Experiment,
    sharding: &Partitioning,
    nodes: &[NodeFrame],
) -> Option<Box<ShardingFrame>> {
    if sharding.shares.is_empty() && sharding.ranges.is_empty() {
        return None;
    }
    let recent = recent_requests(experiment, &sharding.shares);
    let total = recent.iter().sum::<u64>().max(1) as f64;
    let share = |(share, served): (&ServerShare, &u64)| ShareFrame {
        id: share.node,
        name: experiment.node_name(share.node),
        hue: nodes.get(share.node as usize).map_or(0, |node| node.hue),
        keys: share.keys,
        load: *served as f64 / total,
    };
    let map = sharding.ranges.iter().map(|range| RangeFrame {
        label: text::render_localized(range.label.clone()),
        width: range.width,
        hue: range.hue,
        is_stable: range.solid,
    });
    Some(Box::new(ShardingFrame {
        shares: sharding.shares.iter().zip(&recent).map(share).collect(),
        ranges: map.collect(),
        moved: sharding.moved.map(|moved| MovedKeysFrame {
            share: moved.share,
            theory: moved.theory,
            modulo: moved.modulo,
        }),
        misrouted: sharding.misrouted,
    }))
}

/// Returns how many requests each server answered within the load window. A restart resets a server's
/// counter, so if the counter has decreased, its current value is used.
fn recent_requests(experiment: &Experiment, shares: &[ServerShare]) -> Vec<u64> {
    let now = experiment.simulation.core().now;
    let window_start = experiment.recorder.samples_between(0, now.saturating_sub(LOAD_WINDOW_NS)).last();
    let served_before = |node: u32| {
        let served = window_start.map_or(&[][..], |sample| &sample.requests_served);
        served.iter().find(|count| count.node == node).map_or(0, |count| count.requests)
    };
    let served_since =
        |share: &ServerShare| share.requests.checked_sub(served_before(share.node)).unwrap_or(share.requests);
    shares.iter().map(served_since).collect()
}

/// Looks up where the key named `key` is stored. Returns `None` if the name is blank or the system does
/// not shard its keys.
pub fn locate_key(experiment: &Experiment, key: &str) -> Option<KeyFrame> {
    let _names = experiment.use_names();
    let key = key.trim();
    if key.is_empty() {
        return None;
    }
    let location = experiment.simulation.locate_key(key)?;
    let KeyLocation { hash, ring_position, owner, replicas, next_owner, route } = location;
    // The steps start from the name that the servers hash.
    let raw_name =
        names::key_named(key).map(|key| HashStep { label: "key-stored-as", value: names::raw_key(key) });
    Some(KeyFrame {
        hash: raw_name
            .into_iter()
            .chain(hash)
            .map(|step| FactFrame { label: text::translate_label(step.label), value: step.value })
            .collect(),
        at: ring_position.map(ring_fraction),
        owner: owner.map(|node| experiment.node_name(node)),
        replicas: replicas.into_iter().map(|node| experiment.node_name(node)).collect(),
        next_owner: next_owner.map(|node| experiment.node_name(node)),
        route: route.iter().map(|step| text::render_text(step, |node| experiment.node_name(node))).collect(),
    })
}

/// Converts a position on the hash ring, out of 2^32, to a fraction of the circle.
pub(super) fn ring_fraction(position: u32) -> f64 {
    f64::from(position) / 4_294_967_296.0
}
