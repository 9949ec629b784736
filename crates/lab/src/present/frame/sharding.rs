//! How keys are split over servers, and where one of them is: in a face's words.

use netsplit_sim::view::{Share, Split, Whereabouts};

use crate::i18n::text;
use crate::present::frame::{KeyFrame, NodeFrame, ShardingFrame, ShareFrame};
use crate::run::experiment::Experiment;

/// Loads are those of the last seconds (ns).
const LATELY: u64 = 3_000_000_000;

/// What is beside the stage, where the system splits its keys.
pub(crate) fn sharding_frame(
    x: &Experiment,
    split: &Split,
    nodes: &[NodeFrame],
) -> Option<Box<ShardingFrame>> {
    if split.shares.is_empty() && split.map.is_empty() {
        return None;
    }
    let recent = recent(x, &split.shares);
    let all = recent.iter().sum::<u64>().max(1) as f64;
    let share = |(share, served): (&Share, &u64)| ShareFrame {
        id: share.node,
        name: x.node_name(share.node),
        hue: nodes.get(share.node as usize).map_or(0, |node| node.hue),
        keys: share.keys,
        load: *served as f64 / all,
    };
    let map = split.map.iter().map(|range| (range.label.clone(), range.width, range.hue, range.solid));
    Some(Box::new(ShardingFrame {
        shares: split.shares.iter().zip(&recent).map(share).collect(),
        map: map.collect(),
        moved: split.moved.map(|moved| (moved.share, moved.theory, moved.modulo)),
        misrouted: split.misrouted,
    }))
}

/// Requests that each of them answered lately. One that began a new life meanwhile counts from there.
fn recent(x: &Experiment, shares: &[Share]) -> Vec<u64> {
    let now = x.simulation.core().now;
    let before = x.recorder.samples_between(0, now.saturating_sub(LATELY)).last();
    let known = |node: u32| {
        let served = before.map_or(&[][..], |sample| &sample.requests_served);
        served.iter().find(|(of, _)| *of == node).map_or(0, |(_, served)| *served)
    };
    let since = |share: &Share| share.requests.checked_sub(known(share.node)).unwrap_or(share.requests);
    shares.iter().map(since).collect()
}

/// Where the key of this name is.
pub(crate) fn key_frame(x: &Experiment, key: &str) -> Option<KeyFrame> {
    let key = key.trim();
    let found = (!key.is_empty()).then(|| x.simulation.find(key)).flatten()?;
    let Whereabouts { hash, at, owner, replicas, heir, way } = found;
    Some(KeyFrame {
        hash: hash.into_iter().map(|(label, value)| (text::translate_label(label), value)).collect(),
        at: at.map(|at| f64::from(at) / 4_294_967_296.0),
        owner: owner.map(|node| x.node_name(node)),
        replicas: replicas.into_iter().map(|node| x.node_name(node)).collect(),
        heir: heir.map(|node| x.node_name(node)),
        way: way.iter().map(|step| text::render_text(step, |node| x.node_name(node))).collect(),
    })
}
