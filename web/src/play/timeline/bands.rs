//! Draws bands: intervals during which a node had a role, such as leader.
//!
//! A band is cut into *pieces* wherever another band starts or ends, and concurrent pieces share the lane's
//! height. A band's *hue* is the number that selects its color.

use std::ops::Range;

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::{Band, small};

use super::axis::{Axis, LaneArea};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, rect, svg_text};
use crate::workbench::stage::theme;

/// Only this many of a lane's most recent bands are drawn.
const MAX_BANDS: usize = 1500;
/// Overlapping bands split the lane into at most this many rows.
const MAX_ROWS: usize = 4;
/// A piece that is narrower than this (px) is a *sliver*. All slivers of a hue share one SVG path, which keeps
/// the number of elements low.
const SLIVER_WIDTH: f64 = 4.0;

/// Draws the bands that belong to the lane `lane_id`. A band has the lane's full height, except where it
/// shares that with overlapping bands.
pub(super) fn lane_bands(
    axis: &Axis,
    all_bands: &[Band],
    lane_id: &str,
    area: LaneArea,
    hues_are_shards: bool,
) -> El {
    let mut bands: Vec<&Band> = all_bands.iter().filter(|band| band.lane == lane_id).collect();
    small::sort_by_key(&mut bands, |band| band.from);
    let recent_bands = &bands[bands.len().saturating_sub(MAX_BANDS)..];
    let hue_group = |hue: u32| el("g").class(theme::hue_class(hue, hues_are_shards));

    let mut layer = fragment();
    let mut slivers_by_hue: Vec<(u32, String)> = Vec::new();
    // Sweep from left to right. `candidates` has the bands that were reached and have not ended yet.
    let mut candidates: Vec<&Band> = Vec::new();
    let mut upcoming = recent_bands.iter().copied().peekable();
    for &band in recent_bands {
        candidates.retain(|other| other.to > band.from);
        while let Some(other) = upcoming.next_if(|other| other.from < band.to) {
            candidates.push(other);
        }
        // This includes `band` itself. A longer, earlier band may have added candidates that start after it.
        let overlapping: Vec<&Band> =
            candidates.iter().copied().filter(|other| other.from < band.to).collect();

        let mut group = hue_group(band.hue);
        let mut has_label = false;
        let mut has_wide_piece = false;
        for Range { start, end } in split_at_overlaps(band, &overlapping) {
            let concurrent = || overlapping.iter().filter(|other| other.from < end && start < other.to);
            let height = area.height / concurrent().count().clamp(1, MAX_ROWS) as f64;
            let row =
                concurrent().position(|other| std::ptr::eq(*other, band)).unwrap_or(0).min(MAX_ROWS - 1);
            let x = axis.x(start);
            let y = area.top + row as f64 * height;
            // Leave a gap after a band, but not between its pieces.
            let gap = if end == band.to { 1.0 } else { 0.0 };
            let width = (axis.x(end) - x - gap).max(1.5);
            if width < SLIVER_WIDTH {
                let sliver = format!("M{x:.1} {y:.1}h{width:.1}v{:.1}h-{width:.1}z", height - 0.5);
                match slivers_by_hue.iter_mut().find(|(hue, _)| *hue == band.hue) {
                    Some((_, path_data)) => path_data.push_str(&sliver),
                    None => slivers_by_hue.push((band.hue, sliver)),
                }
                continue;
            }
            has_wide_piece = true;
            group = group.child(rect("band", x, y, width, px(height - 0.5)).attr("rx", "2"));
            let label_fits = width > band.label.chars().count() as f64 * 6.2 + 10.0 && height >= 16.0;
            if label_fits && !has_label {
                has_label = true;
                group = group.child(svg_text("bandlab", px(x + 6.0), px(area.top + 11.8)).child(&band.label));
            }
        }
        layer = layer.child(has_wide_piece.then_some(group));
    }
    let slivers =
        slivers_by_hue.into_iter().map(|(hue, path_data)| hue_group(hue).child(path("band", path_data)));
    layer.children(slivers).child(overlap_label(axis, &bands, area))
}

/// Names the last bands if two or three of them overlap, because they are too thin for labels of their own.
fn overlap_label(axis: &Axis, bands: &[&Band], area: LaneArea) -> Option<El> {
    let end = bands.iter().map(|band| band.to).max()?;
    let names: Vec<&str> =
        bands.iter().filter(|band| band.to == end).map(|band| band.label.as_str()).collect();
    let (last, others) = names.split_last().filter(|_| matches!(names.len(), 2 | 3))?;
    let label = [&others.join(", "), raw_message("timeline-and"), last].concat();
    let x = axis.avoid_playhead(axis.x(end) + 6.0, &label);
    let fits = axis.space_right_of(x) > estimate_text_width(&label);
    fits.then(|| svg_text("ax", px(x), px(area.top + 12.0)).attr("fill", "var(--ink-2)").child(label))
}

/// Splits a band's time range into pieces wherever an overlapping band starts or ends.
fn split_at_overlaps(band: &Band, overlapping: &[&Band]) -> Vec<Range<u64>> {
    let mut pieces = Vec::new();
    let mut from = band.from;
    while from < band.to {
        let edges = overlapping.iter().flat_map(|other| [other.from, other.to]);
        let to = edges.filter(|edge| *edge > from).min().unwrap_or(band.to).min(band.to);
        pieces.push(from..to);
        from = to;
    }
    pieces
}
