//! Writes the thumbnail for a gallery card as SVG. [`miniature`] decides what it shows.
//!
//! Colors are the page's CSS custom properties, so a thumbnail follows the theme.

use netsplit_stage::svg::group;
use netsplit_stage::{Color, InFlight, Snapshot, Spotlight, miniature};

/// The thumbnail's width, in SVG user units.
pub(crate) const WIDTH: f64 = 280.0;
/// The thumbnail's height, in SVG user units.
pub(crate) const HEIGHT: f64 = 140.0;

const SCALE: f64 = WIDTH / miniature::BOUNDS.width;

/// Returns the picture, cropped to the subjects of a spotlight.
pub(crate) fn thumbnail_of_subjects(
    snapshot: &Snapshot,
    spotlight: &Spotlight,
    messages: &[InFlight],
) -> String {
    let shapes = miniature::thumbnail(snapshot, spotlight, messages);
    let content = group(&shapes, &Color::css_variable);
    format!("<g transform=\"scale({SCALE})\">{content}</g>")
}
