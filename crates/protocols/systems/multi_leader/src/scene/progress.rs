//! The board that shows how many of each site's writes every leader has applied.

use netsplit_sim::scene::{
    AxisTick, Board, Bracket, Chip, Fill, Header, Scene, SceneContext, Span, Track, Tracks,
};
use netsplit_sim::text;

use super::accepted;
use crate::site::Site;

/// The smallest share of the axis that one site's writes get. It doubles as they grow.
const MIN_SECTION: u64 = 16;

/// Adds the board and its legend. The axis has one section for the writes of each site.
pub(super) fn add(scene: &mut Scene, sites: &[&Site], context: &SceneContext<'_>) {
    let totals: Vec<u64> = (0..sites.len()).map(|origin| accepted(origin, sites)).collect();
    let section = (totals.iter().max().unwrap_or(&0) + 2).next_power_of_two().max(MIN_SECTION);
    let mut tracks = Tracks::new(text!("scene-multi-leader-applied"), 0, section * totals.len() as u64)
        .scale("scene-multi-leader-scale");
    for origin in 0..sites.len() as u32 {
        let start = u64::from(origin) * section;
        let label = text!("scene-multi-leader-written-at", node = context.name(origin));
        tracks.brackets.push(Bracket::new("", start, start + section - 1, label));
        tracks.ticks.push(AxisTick { position: start, label: "0".to_owned() });
        tracks.ticks.push(AxisTick { position: start + section / 2, label: (section / 2).to_string() });
    }
    for (node, site) in (0..).zip(sites) {
        let mut track = Track::new(Header::node(node));
        for ((origin, total), applied) in (0..).zip(&totals).zip(site.state.applied_up_to) {
            let start = u64::from(origin) * section;
            let end = start + u64::from(applied);
            track.push(Span::cells(start, end).hue(origin + 1));
            let missing = Span::cells(end, start + total).fill(Fill::Pending).hue(origin + 1);
            track.push(missing.id(format!("behind-{}", context.name(node))));
        }
        tracks.rows.push(track);
    }
    scene.board = Some(Board::Logs(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-multi-leader-legend-applied")).hue(2),
        Chip::new(text!("scene-multi-leader-legend-missing")).fill(Fill::Pending).hue(2),
    ];
}
