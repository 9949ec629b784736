//! Draws the thumbnail for a gallery card: the stage at a reduced size, without text.
//!
//! Colors are the page's CSS custom properties, so a thumbnail follows the theme.

use netsplit_stage::miniature::simplify;
use netsplit_stage::poster::message_shapes;
use netsplit_stage::svg::group;
use netsplit_stage::{Color, Figure, InFlight, Options, Picture, Snapshot};

use crate::present::frame::{Frame, LegendEntry};
use crate::present::stage::{plain_snapshot, still_messages};

/// The thumbnail's width, in SVG user units.
pub const WIDTH: f64 = 280.0;
/// The thumbnail's height, in SVG user units.
pub const HEIGHT: f64 = 124.0;

const SCALE: f64 = 0.4;
const MARGIN: f64 = 3.0;
const MAX_MESSAGES: usize = 9;

/// Returns the contents of an `<svg>` element of size [`WIDTH`] by [`HEIGHT`].
pub fn thumbnail(snapshot: &Snapshot, messages: &[InFlight]) -> String {
    let snapshot = &without_words(snapshot);
    let picture = Picture::new(snapshot, &Options::new(WIDTH / SCALE, (HEIGHT - MARGIN * 2.0) / SCALE));
    let in_flight = message_shapes(snapshot, &picture, &messages[..messages.len().min(MAX_MESSAGES)]);
    let shapes = [picture.map, in_flight, picture.board].concat().into_iter();
    let shapes = simplify(shapes.filter(|shape| !matches!(shape.figure, Figure::Text(..))));
    let content = group(&shapes, &|color: Color| format!("var(--{})", color.token()));
    format!("<g transform=\"translate(0 {MARGIN}) scale({SCALE})\">{content}</g>")
}

/// Returns a copy that needs no room for labels, and leaves the room for clients to the servers.
fn without_words(original: &Snapshot) -> Snapshot {
    let is_server = |node: &u32| original.actor(*node).is_some_and(|actor| !actor.is_client);
    let mut snapshot = original.clone();
    snapshot.scene.columns.retain(|column| column.all_nodes().iter().any(is_server));
    snapshot.translate = |_| String::new();
    for actor in &mut snapshot.actors {
        actor.is_card &= !actor.is_client;
        actor.kind.clear();
        actor.state.text.clear();
    }
    snapshot
}

/// Like [`thumbnail`], but from a frame alone, which has no board. Hues identify shards if `shards` is true,
/// and terms otherwise.
pub fn card(frame: &Frame, legend: &[LegendEntry], shards: bool) -> String {
    let mut snapshot = plain_snapshot(frame);
    snapshot.hues_are_shards = shards;
    thumbnail(&snapshot, &still_messages(frame, legend))
}
