//! Writes the thumbnail for a gallery card as SVG. [`miniature`] decides what it shows.
//!
//! Colors are the page's CSS custom properties, so a thumbnail follows the theme.

use netsplit_stage::svg::group;
use netsplit_stage::{Color, InFlight, Snapshot, Spotlight, miniature};

use crate::present::frame::{Frame, LegendEntry};
use crate::present::stage::{messages_in_flight, plain_snapshot};

/// The thumbnail's width, in SVG user units.
pub const WIDTH: f64 = 280.0;
/// The thumbnail's height, in SVG user units.
pub const HEIGHT: f64 = 124.0;

const SCALE: f64 = WIDTH / miniature::BOUNDS.width;

/// Returns the contents of an `<svg>` element of size [`WIDTH`] by [`HEIGHT`].
pub fn thumbnail(snapshot: &Snapshot, messages: &[InFlight]) -> String {
    thumbnail_of_subjects(snapshot, &Spotlight::default(), messages)
}

/// Like [`thumbnail`], but cropped to the subjects of a spotlight.
pub(crate) fn thumbnail_of_subjects(
    snapshot: &Snapshot,
    spotlight: &Spotlight,
    messages: &[InFlight],
) -> String {
    let shapes = miniature::thumbnail(snapshot, spotlight, messages);
    let content = group(&shapes, &Color::css_variable);
    format!("<g transform=\"scale({SCALE})\">{content}</g>")
}

/// Like [`thumbnail`], but from a frame alone, which has no board. Hues identify shards if `shards` is true,
/// and terms otherwise.
pub fn card(frame: &Frame, legend: &[LegendEntry], shards: bool) -> String {
    let mut snapshot = plain_snapshot(frame);
    snapshot.hues_are_shards = shards;
    thumbnail(&snapshot, &messages_in_flight(frame, legend))
}
