//! The board that shows how full each disk is.

use netsplit_sim::scene::{Board, Chip, Counter, Header, Marker, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;

use super::{Cluster, DATA_HUE};
use crate::{Fullness, Osd};

/// `mon_osd_full_ratio`, in percent.
const FULL_RATIO: u64 = 95;

pub(super) fn percent_full(osd: &Osd) -> u64 {
    let objects = osd.object_count();
    objects as u64 * 100 / osd.plan.capacities[osd.me as usize].max(1)
}

fn tone(percent: u64) -> Tone {
    match Fullness::of(percent, 100) {
        Fullness::Normal => Tone::Normal,
        Fullness::NearFull | Fullness::BackfillFull => Tone::Warning,
        Fullness::Full => Tone::Bad,
    }
}

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let usage: Vec<u64> = cluster.osds.iter().map(|osd| percent_full(osd)).collect();
    let fullest = usage.iter().copied().max().unwrap_or(0);
    let average = usage.iter().sum::<u64>() / usage.len().max(1) as u64;
    let label = |percent: u64| text!("scene-ceph-percent", percent = percent);
    let mut tracks = Tracks::new(text!("scene-ceph-usage"), 0, 100)
        .subtitle(text!("scene-ceph-pgs", count = cluster.plan.config.pgs));
    for (osd, percent) in (0..).zip(usage) {
        let bar = Span::bar(0, percent).label(label(percent)).hue(DATA_HUE).tone(tone(percent));
        let id = if percent == fullest { "fullest" } else { "" };
        tracks.rows.push(Track::new(Header::node(osd)).with(bar.id(id)));
    }
    tracks.markers.push(Marker::line(FULL_RATIO, text!("scene-ceph-full-ratio")).id("full-ratio"));
    tracks.markers.push(Marker::pointer(average, text!("scene-ceph-average")).id("average"));
    scene.board = Some(Board::KeySpace(tracks));
    scene.counters = vec![
        Counter::new(text!("scene-ceph-fullest"), label(fullest)).tone(tone(fullest)),
        Counter::new(text!("scene-ceph-average"), label(average)),
        Counter::failed(cluster.context.core.tally.failed, Tone::Bad),
    ];
    scene.legend = vec![
        Chip::new(text!("scene-ceph-used")).hue(DATA_HUE),
        Chip::new(text!("scene-ceph-nearfull")).tone(Tone::Warning),
        Chip::new(text!("scene-ceph-full")).tone(Tone::Bad),
    ];
}
