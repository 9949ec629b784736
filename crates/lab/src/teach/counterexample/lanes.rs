//! Builds the diagram: a lane each for the faults, the leaders and the clients.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_sim::small;

use crate::i18n::labeled::Labeled;
use crate::present::charts::Band;
use crate::run::experiment::Experiment;
use crate::teach::counterexample::draft::{Draft, Topic, phrase};
use crate::teach::counterexample::{Bar, BarStyle, Lane};

/// The ids of the timeline lanes that show who is in charge.
const LEADER_LANES: [&str; 8] =
    ["leaders", "primaries", "coordinators", "heads", "active", "masters", "partitions", "holders"];
/// The guarantees for which the holders of a lock matter more than the leaders of the lock service.
const LOCK_PROMISES: [&str; 3] = ["one_holder", "fenced", "lease_fenced"];
/// Only the last leaders before the violation are shown.
const MAX_LEADER_BARS: usize = 6;

/// `drafts` are the steps, which end with the violation of `promise`.
pub(super) fn build(experiment: &Experiment, drafts: &[Draft], promise: &str) -> Vec<Lane> {
    let lane = |title_id: &str, styles: &[(Topic, BarStyle)]| {
        let to_bar = |(index, draft): (usize, &Draft)| {
            let (_, style) = *styles.iter().find(|(topic, _)| *topic == draft.topic)?;
            let from = draft.period.from;
            let to = draft.period.to;
            Some(Bar { from, to, label: draft.label.clone(), style, color: 0, step: Some(index) })
        };
        Lane { title: phrase(title_id, &[]), bars: drafts.iter().enumerate().filter_map(to_bar).collect() }
    };
    // A violation that is an operation, or that lasts, is one that the clients see.
    let has_clients = drafts.iter().any(|draft| {
        draft.topic == Topic::Operation || draft.topic == Topic::Violation && draft.period.length() > 0
    });
    let last_title = if has_clients { "lane-clients" } else { "lane-violation" };

    let mut lanes = vec![lane("lane-faults", &[(Topic::Disturbance, BarStyle::Fault)])];
    lanes.extend(leader_lane(experiment, drafts, promise));
    lanes.push(lane(
        last_title,
        &[(Topic::Operation, BarStyle::Operation), (Topic::Violation, BarStyle::Violation)],
    ));
    lanes.retain(|lane| !lane.bars.is_empty());
    for lane in &mut lanes {
        small::sort_by_key(&mut lane.bars, |bar| bar.from);
    }
    lanes
}

fn leader_lane(experiment: &Experiment, drafts: &[Draft], promise: &str) -> Option<Lane> {
    let mut lanes = experiment
        .instance()
        .lanes()
        .into_iter()
        .filter(|labeled| LEADER_LANES.contains(&labeled.value.as_str()));
    let Labeled { value: id, label: title } =
        if LOCK_PROMISES.contains(&promise) { lanes.next_back() } else { lanes.next() }?;
    // Bands are sampled, so each begins up to one interval late.
    let interval = experiment.recorder.sample_interval;
    let first = drafts.first()?.period.from;
    let last = drafts.last()?.at;
    let mut bands = experiment.time_series().bands();
    bands.retain(|band| band.lane == id && band.to >= first && band.from <= last + interval);

    // The bands of a design's part say `n1` for `db.n1`.
    let mentions = |band: &Band, name: &String| {
        band.label.split([' ', ',', ':']).any(|word| name.rsplit('.').next() == Some(word))
    };
    if let Some(shard) = drafts.iter().rev().find_map(|draft| draft.shard.as_ref()) {
        bands.retain(|band| mentions(band, shard));
    } else if bands.len() > 1 {
        // Leave out the leaders of shards that nothing happens to.
        let is_involved =
            |band: &Band| drafts.iter().flat_map(|draft| &draft.subjects).any(|node| mentions(band, node));
        bands.retain(|band| band.from > first || band.to < last || is_involved(band));
    }

    let to_bar = |band: &Band| {
        let announces_band = |draft: &Draft| {
            matches!(draft.topic, Topic::Reason(ReasonKind::Decision(_)))
                && (draft.at..=draft.at + interval).contains(&band.from)
                && draft.subjects.first().is_some_and(|node| mentions(band, node))
        };
        let step = drafts.iter().position(announces_band);
        let from = step.map_or(band.from, |step| drafts[step].at);
        Bar { from, to: band.to, label: band.label.clone(), style: BarStyle::Leader, color: band.hue, step }
    };
    Some(Lane {
        title,
        bars: bands[bands.len().saturating_sub(MAX_LEADER_BARS)..].iter().map(to_bar).collect(),
    })
}
