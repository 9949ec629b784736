//! The one-line timeline: a track with the faults and the violations on it.
//!
//! A *band* is an interval during which a node had a role, such as leader.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::axis::{Axis, Extent, LaneArea, fault_extent};
use super::bands::lane_bands;
use super::markers::breakpoint_markers;
use super::scrub::{attach_scrubbing, time_slider};
use super::violations;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, hatch, px, rect, svg_text};
use crate::workbench::screen::{AlertArea, Region, RegionView};
use crate::workbench::stage::surfaces::Refs;

// The strip's height, the center of its track, and the height of a fault (px). `player.css` has the first two.
const HEIGHT: f64 = 44.0;
const TRACK_Y: f64 = 24.0;
const FAULT_HEIGHT: f64 = 10.0;
/// The top of the rows of alerts and bands, below the track (px).
const ROWS_TOP: f64 = 32.0;

/// Renders the strip. Dragging on it moves the playhead.
pub fn compact_timeline(
    run: &Run,
    ui: &Ui,
    region: RegionView<'_>,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let axis = Axis::new(run, ui);
    // An embed cannot expand its timeline, so it has the bands here.
    let lanes = if ui.mode == Mode::Embed { &session.lanes[..] } else { &[] };
    let alert_rows = run.screen_layout.alert_rows;
    let row_height = ((HEIGHT - ROWS_TOP) / (lanes.len() + alert_rows).max(1) as f64).min(6.0);
    let alerts = AlertArea {
        x: &|time| axis.x(time),
        top: ROWS_TOP + row_height * lanes.len() as f64,
        height: row_height * alert_rows as f64,
    };
    let lane = |(index, Labeled { value: id, .. }): (usize, &Labeled<String>)| {
        let area = LaneArea { top: ROWS_TOP + row_height * index as f64, height: row_height - 1.0 };
        lane_bands(&axis, &run.panels.bands, id, area, hues_are_shards(&run.scenario))
    };
    let fault_block = |fault| {
        let (Extent { x, width }, top) = (fault_extent(&axis, fault), TRACK_Y - FAULT_HEIGHT / 2.0);
        fragment()
            .child(rect("fblock", x + 0.5, top, width - 1.0, px(FAULT_HEIGHT)).attr("rx", "2"))
            .child(hatch(x, top, width, FAULT_HEIGHT))
    };
    let track = |class, width| rect(class, 0.0, TRACK_Y - 2.0, width, px(4.0)).attr("rx", "2");
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {:.0} {HEIGHT}", axis.width))
        .attr("preserveAspectRatio", "none")
        .child(track("track", axis.width))
        .child(track("track played", axis.x(run.panels.now)))
        .children(run.panels.faults.iter().map(fault_block))
        .child(labels(run, &axis))
        .children(lanes.iter().enumerate().map(lane))
        .child(region(Region::Alerts(&alerts)))
        .child(violations::compact_markers(run, &axis, TRACK_Y))
        .child((!run.breakpoints.list.is_empty()).then(|| breakpoint_markers(run, &axis, HEIGHT)));
    attach_scrubbing(el("div"), run, ui, refs, dispatch)
        .class("strip line-area")
        .node_ref(&refs.timeline)
        .child(drawing)
        .child(el("div").class("head").node_ref(&refs.playhead).attr("aria-hidden", true))
}

/// Draws the time at the end of the track, and the name of each fault that has room above it.
fn labels(run: &Run, axis: &Axis) -> El {
    let label = |x: f64, text: String| svg_text("ax", px(x), px(12.0)).attr("aria-hidden", true).child(text);
    let end = format::time_tick(run.timeline_end);
    let (mut free_from, free_until) = (0.0, axis.width - estimate_text_width(&end) - 8.0);
    let mut labels = fragment().child(label(axis.width, end).attr("text-anchor", "end"));
    for fault in &run.panels.faults {
        // Faults that start together share one label.
        let text = match run.panels.faults.iter().filter(|other| other.from == fault.from).count() {
            1 => fault.label.clone(),
            count => translate(
                "timeline-more-faults",
                &[("fault", fault.label.clone()), ("count", (count - 1).to_string())],
            ),
        };
        let (x, width) = (axis.x(fault.from), estimate_text_width(&text));
        if x >= free_from && x + width <= free_until {
            labels = labels.child(label(x, text));
            free_from = x + width + 8.0;
        }
    }
    labels
}
