//! Draws bands: intervals during which a node had a role, such as leader.

use netsplit_lab::text::plain;
use netsplit_lab::{Band, small};

use super::axis::Axis;
use crate::stage::theme;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{estimate_text_width, path, px, rect, svg_text};

/// Bands of a lane that are drawn, the newest; and what is no wider than this has no corners of its own (px).
const BANDS: usize = 1500;
const SLIVER: f64 = 4.0;

/// The bands of a lane with its top and height: each has all of it, but where others are in force as well. Who is so now
/// beside another is named behind them.
pub(super) fn lane_bands(
    axis: &Axis,
    bands: &[Band],
    lane: &str,
    (top, tall): (f64, f64),
    shards: bool,
) -> El {
    let mut here: Vec<&Band> = bands.iter().filter(|band| band.lane == lane).collect();
    small::sort_by_key(&mut here, |band| band.from);
    let skip = here.len().saturating_sub(BANDS);
    let mut list = fragment();
    // Slivers are one path of each hue.
    let mut slivers: Vec<(u32, String)> = Vec::new();
    let mut open: Vec<&Band> = Vec::new();
    let mut next = skip;
    for band in here.iter().skip(skip) {
        open.retain(|other| other.to > band.from);
        while next < here.len() && here[next].from < band.to {
            open.push(here[next]);
            next += 1;
        }
        // All that is in force together with it.
        let near: Vec<&Band> = open.iter().copied().filter(|other| other.from < band.to).collect();
        let mut group = el("g").class(theme::hue_class(band.hue, shards));
        let (mut named, mut drawn) = (false, false);
        for (from, to) in pieces(band, &near) {
            let together = || near.iter().filter(|b| b.from < to && from < b.to);
            let height = tall / together().count().clamp(1, 4) as f64;
            let order = together().position(|b| std::ptr::eq(*b, *band)).unwrap_or(0).min(3) as f64;
            let (x, end) = (axis.x(from), axis.x(to));
            // Bands that follow each other are kept apart, pieces of one are not.
            let width = (end - x - if to == band.to { 1.0 } else { 0.0 }).max(1.5);
            let y = top + order * height;
            if width < SLIVER {
                let sliver = format!("M{x:.1} {y:.1}h{width:.1}v{:.1}h-{width:.1}z", height - 0.5);
                match slivers.iter_mut().find(|(hue, _)| *hue == band.hue) {
                    Some((_, path)) => path.push_str(&sliver),
                    None => slivers.push((band.hue, sliver)),
                }
                continue;
            }
            drawn = true;
            group = group.child(rect("band", x, y, width, px(height - 0.5)).attr("rx", "2"));
            let fits = width > band.label.chars().count() as f64 * 6.2 + 10.0 && height >= 16.0;
            if fits && !named {
                named = true;
                group = group.child(svg_text("bandlab", px(x + 6.0), px(top + 11.8)).child(&band.label));
            }
        }
        list = list.child(drawn.then_some(group));
    }
    let sliver =
        |(hue, d): (u32, String)| el("g").class(theme::hue_class(hue, shards)).child(path("band", d));
    let last = here.iter().map(|band| band.to).max().unwrap_or(0);
    let still: Vec<&str> =
        here.iter().filter(|band| band.to == last).map(|band| band.label.as_str()).collect();
    let words = if matches!(still.len(), 2 | 3) { still.join(plain("timeline-and")) } else { String::new() };
    let x = axis.avoid_playhead(axis.x(last) + 6.0, &words);
    let fits = !words.is_empty() && axis.space_right_of(x) > estimate_text_width(&words);
    let beside =
        fits.then(|| svg_text("ax", px(x), px(top + 12.0)).attr("fill", "var(--ink-2)").child(words));
    list.children(slivers.into_iter().map(sliver)).child(beside)
}

/// A band's extent, cut wherever another one begins or ends.
fn pieces(band: &Band, near: &[&Band]) -> Vec<(u64, u64)> {
    let mut pieces = Vec::new();
    let mut from = band.from;
    while from < band.to {
        let edges = near.iter().flat_map(|other| [other.from, other.to]);
        let to = edges.filter(|edge| *edge > from).min().unwrap_or(band.to).min(band.to);
        pieces.push((from, to));
        from = to;
    }
    pieces
}
