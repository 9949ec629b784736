//! The timeline for small screens: one strip with faults, bands and violations, and no labels.
//!
//! A *band* is an interval during which a node had a role, such as leader.

use netsplit_lab::catalog::defaults::hues_are_shards;
use yew::prelude::*;

use super::axis::{Axis, Extent, LaneArea, fault_extent};
use super::bands::lane_bands;
use super::scrub::{attach_scrubbing, time_slider};
use super::violations;
use crate::breakpoints::view::breakpoint_markers;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::screens::{AlertArea, Region, RegionView};
use crate::shell::model::Ui;
use crate::surfaces::Refs;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{hatch, px, rect};

// The heights of the whole strip and of its fault lane (px).
const HEIGHT: f64 = 32.0;
const FAULT_LANE_HEIGHT: f64 = 11.0;

/// Renders the strip. Dragging on it moves the playhead. A screen's lane of response times goes above it.
pub fn compact_timeline(
    run: &Run,
    ui: &Ui,
    region: RegionView<'_>,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let axis = Axis::new(run, ui);
    let hues_are_shards = hues_are_shards(&run.scenario);
    let lane_height = (HEIGHT - FAULT_LANE_HEIGHT - 2.0)
        / (session.lanes.len() + run.screen_layout.alert_rows).max(1) as f64;
    let alerts_height = lane_height * run.screen_layout.alert_rows as f64;
    let alerts =
        AlertArea { x: &|time| axis.x(time), top: HEIGHT - 1.0 - alerts_height, height: alerts_height };
    let lane = |(index, (id, _label)): (usize, &(String, String))| {
        let area =
            LaneArea { top: FAULT_LANE_HEIGHT + 1.0 + lane_height * index as f64, height: lane_height - 1.0 };
        lane_bands(&axis, &run.panels.bands, id, area, hues_are_shards)
    };
    let fault_block = |fault| {
        let Extent { x, width } = fault_extent(&axis, fault);
        fragment()
            .child(rect("fblock", x + 0.5, 1.5, width - 1.0, px(FAULT_LANE_HEIGHT - 3.0)).attr("rx", "2"))
            .child(hatch(x, 1.5, width, FAULT_LANE_HEIGHT - 3.0))
    };
    let simulated_shading = rect("simmed", 0.0, 0.0, axis.x(run.panels.frontier), px(HEIGHT));
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {:.0} {HEIGHT}", axis.width))
        .attr("preserveAspectRatio", "none")
        .child(simulated_shading)
        .children(run.panels.faults.iter().map(fault_block))
        .children(session.lanes.iter().enumerate().map(lane))
        .child(region(Region::Alerts(&alerts)))
        .child(violations::compact_markers(run, &axis, (FAULT_LANE_HEIGHT + HEIGHT) / 2.0))
        .child((!run.breakpoints.list.is_empty()).then(|| breakpoint_markers(run, &axis, HEIGHT)));
    let strip = attach_scrubbing(el("div"), run, ui, refs, dispatch)
        .class("strip line-area")
        .node_ref(&refs.timeline)
        .child(drawing)
        .child(el("div").class("head").node_ref(&refs.playhead).attr("aria-hidden", true));
    fragment().child(region(Region::Requests(0))).child(strip)
}
