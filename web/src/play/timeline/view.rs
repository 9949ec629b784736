//! Renders the full timeline.
//!
//! From top to bottom, it has the ruler, the fault lane, the system's own lanes, the violations and the
//! branches. In a comparison, run B's system lanes and violations follow those of run A.
//!
//! A system's lane shows either *bands*, the intervals during which a node had a role such as leader, or
//! *amounts*, a bar chart of a quantity over time. A design has a lane of response times instead of amounts.
//! A *branch* is an alternative history of the run.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::{AmountLane, Band};
use yew::prelude::*;

use super::RunRole;
use super::amounts::{Counterpart, amount_bars};
use super::axis::{Axis, RULER_HEIGHT, lane_label};
use super::bands::lane_bands;
use super::branches::{branch_buttons, branch_lane, branch_lane_height};
use super::faults::{fault_block, fault_button};
use super::markers::{breakpoint_markers, moment_markers};
use super::scrub::{attach_scrubbing, time_slider};
use super::violations::{self, RunFindings};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, rect, svg_text};
use crate::workbench::compare::model::Comparison;
use crate::workbench::screen::{AlertArea, Region, RegionView};
use crate::workbench::stage::surfaces::Refs;

/// The height of the lane of response times, in ordinary lanes.
const REQUEST_LANE_SPAN: usize = 2;

/// A lane of response times replaces all amounts, and a system without clients has no failed requests.
fn visible_amounts(amounts: &[AmountLane], has_requests: bool, has_clients: bool) -> &[AmountLane] {
    match amounts {
        _ if has_requests => &[],
        [others @ .., last] if last.is_failures() && !has_clients => others,
        _ => amounts,
    }
}

/// Renders the timeline as an SVG drawing, with buttons and the playhead's canvas on top of it.
pub fn timeline_view(
    run: &Run,
    ui: &Ui,
    comparison: &Comparison,
    region: RegionView<'_>,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let panels = &run.panels;
    let axis = Axis::new(run, ui);
    let compared = comparison.results.as_deref().zip(session.second_run());

    let role = if compared.is_some() { RunRole::A } else { RunRole::Only };
    let has_requests = run.screen_layout.has_request_lane;
    let has_clients = run.has_clients();
    let lanes_a = SystemLanes {
        role,
        band_lanes: &session.lanes,
        bands: &panels.bands,
        amounts: visible_amounts(&panels.amounts, has_requests, has_clients),
        startup_failures: panels
            .startup
            .filter(|_| compared.is_none())
            .map_or(0, |it| it.failed_with_warm_up),
        has_requests,
    };
    let lanes_b = compared.map(|(results, second_run)| SystemLanes {
        role: RunRole::B,
        band_lanes: &second_run.lanes,
        bands: &results.bands,
        amounts: visible_amounts(&results.amounts, has_requests, has_clients),
        startup_failures: 0,
        has_requests,
    });

    // A run gets a violation lane if it has a consistency check or has violated an invariant.
    let mut findings = Vec::new();
    if panels.consistency.is_some() || !panels.invariant_violations.is_empty() {
        findings.push(RunFindings::of_main_run(run, role));
    }
    if let Some((results, _)) = compared
        && (results.consistency.b.is_some() || !results.invariant_violations.is_empty())
    {
        findings.push(RunFindings {
            role: RunRole::B,
            consistency_violations: &results.violations,
            invariant_violations: &results.invariant_violations,
            grades: &results.grades,
        });
    }

    // Lane 0 is the fault lane, and any alerts follow it.
    let first_lane_a = 1 + run.screen_layout.alert_rows;
    let top = axis.lane_top(1);
    let alerts = AlertArea { x: &|time| axis.x(time), top, height: axis.lane_top(first_lane_a) - top };
    let first_lane_b = first_lane_a + lanes_a.count();
    let first_violation_lane = first_lane_b + lanes_b.as_ref().map_or(0, SystemLanes::count);
    let branch_lane_index = first_violation_lane + findings.len();
    let violation_lanes = || findings.iter().zip(first_violation_lane..);
    // The list includes the current history, so one entry means that there is no alternative.
    let has_branches = panels.branches.len() > 1;
    let height = axis.lane_top(branch_lane_index) + branch_lane_height(&panels.branches) + 6.0;
    let bottom = height - 4.0;

    // The simulated part of the run is shaded once, and the part before the playhead twice.
    let shade_until = |time: u64| {
        rect("simmed", axis.left, RULER_HEIGHT, axis.x(time) - axis.left, px(height - RULER_HEIGHT - 6.0))
    };
    let hues_are_shards = hues_are_shards(&run.scenario);
    let moments: Vec<u64> =
        session.lookahead.iter().flat_map(|it| it.moments()).map(|(_, time)| time).collect();
    let ticks = scale::time_ticks(0, run.timeline_end, (axis.width as usize / 70).clamp(3, 12));
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {:.0} {height:.0}", axis.total_width))
        .attr("preserveAspectRatio", "none")
        .child(shade_until(panels.frontier))
        .child(shade_until(panels.now))
        .children(ticks.into_iter().map(|tick| ruler_tick(&axis, tick, panels.now, &moments, bottom)))
        .child(lane_label(&axis, raw_message("label-faults"), 0))
        .children((0..panels.faults.len()).map(|position| fault_block(&axis, position, &panels.faults)))
        .child(
            (first_lane_a > 1)
                .then(|| lane_label(&axis, &role.prefix_label(raw_message("dashboard-alerts")), 1)),
        )
        .child(region(Region::Alerts(&alerts)))
        .child(lanes_a.draw(&axis, first_lane_a, lanes_b.as_ref(), hues_are_shards))
        .child(
            lanes_b
                .as_ref()
                .map(|lanes_b| lanes_b.draw(&axis, first_lane_b, Some(&lanes_a), hues_are_shards)),
        )
        .children(violation_lanes().map(|(findings, lane)| violations::lane(&axis, findings, lane)))
        .child(has_branches.then(|| branch_lane(&axis, &panels.branches, branch_lane_index)))
        .child(path("gridl", format!("M16 {:.1}H{:.0}", bottom + 0.5, axis.total_width - 16.0)))
        .child((!run.scenario.moments.is_empty()).then(|| moment_markers(run, &axis)))
        .child((!run.breakpoints.list.is_empty()).then(|| breakpoint_markers(run, &axis, bottom)));

    let fault_buttons = panels
        .faults
        .iter()
        .zip(run.fault_descriptions())
        .enumerate()
        .map(|(position, fault)| fault_button(ui, dispatch, &axis, position, fault));
    let violation_buttons = violation_lanes()
        .flat_map(|(findings, lane)| violations::buttons(run, ui, dispatch, &axis, findings, lane));
    // The requests are the last of their run's lanes.
    let requests = |run_index: usize, next_lane: usize| {
        let top = axis.lane_top(next_lane - REQUEST_LANE_SPAN);
        let height = axis.lane_top(next_lane) - top;
        let area = format!("left:{}px;top:{top}px;width:{}px;height:{height}px", axis.left, axis.width);
        Some(region(Region::Requests(run_index))?.attr("data-css", area))
    };
    attach_scrubbing(el("div"), run, ui, refs, dispatch)
        .class("line-area")
        .node_ref(&refs.timeline)
        .attr("data-css", format!("--lanes-h:{height}px"))
        .child(drawing)
        .child(has_requests.then(|| requests(0, first_lane_b)).flatten())
        .child((has_requests && lanes_b.is_some()).then(|| requests(1, first_violation_lane)).flatten())
        .children(fault_buttons)
        .children(violation_buttons)
        .child(has_branches.then(|| branch_buttons(run, dispatch, &axis, branch_lane_index)))
        .child(el("canvas").class("headc").node_ref(&refs.playhead).attr("aria-hidden", true))
}

/// Draws a tick's grid line, and its label unless the playhead at `now` or a moment's marker would cover it.
fn ruler_tick(axis: &Axis, tick: u64, now: u64, moments: &[u64], bottom: f64) -> El {
    let x = axis.x(tick);
    let anchor = match tick {
        0 => "start",
        _ if x > axis.left + axis.width - 8.0 => "end",
        _ => "middle",
    };
    let is_clear =
        (x - axis.x(now)).abs() > 52.0 && moments.iter().all(|time| (x - axis.x(*time)).abs() > 20.0);
    let label =
        || svg_text("ax", px(x), "13".to_owned()).attr("text-anchor", anchor).child(format::time_tick(tick));
    fragment()
        .child(is_clear.then(label))
        .child(path("gridl", format!("M{:.1} 18V{bottom}", x.round() + 0.5)))
}

/// The lanes that one run's system declares: first its bands, then its amounts.
struct SystemLanes<'a> {
    role: RunRole,
    /// The id and label of each lane of bands.
    band_lanes: &'a [Labeled<String>],
    bands: &'a [Band],
    amounts: &'a [AmountLane],
    /// The number of failures that are due to the first election. A comparison draws all failures alike.
    startup_failures: u64,
    has_requests: bool,
}

impl SystemLanes<'_> {
    fn count(&self) -> usize {
        self.band_lanes.len() + self.amounts.len() + if self.has_requests { REQUEST_LANE_SPAN } else { 0 }
    }

    /// Draws the lanes, starting at the index `first_lane`. Amounts share their scale with those of `other_run`.
    fn draw(&self, axis: &Axis, first_lane: usize, other_run: Option<&Self>, hues_are_shards: bool) -> El {
        let band_lanes =
            self.band_lanes.iter().zip(first_lane..).map(|(Labeled { value: id, label }, lane)| {
                fragment().child(lane_label(axis, &self.role.prefix_label(label), lane)).child(lane_bands(
                    axis,
                    self.bands,
                    id,
                    axis.lane_area(lane),
                    hues_are_shards,
                ))
            });
        let run_class = if self.role == RunRole::B { "amount rb" } else { "amount ra" };
        let amount_lanes =
            self.amounts.iter().zip(first_lane + self.band_lanes.len()..).map(|(amounts, lane)| {
                let counterpart = other_run
                    .and_then(|other_run| other_run.amounts.iter().find(|other| other.lane == amounts.lane))
                    .map(|amounts| Counterpart { amounts, run_class });
                fragment().child(lane_label(axis, &self.role.prefix_label(&amounts.label), lane)).child(
                    amount_bars(axis, amounts, axis.lane_area(lane), counterpart, self.startup_failures),
                )
            });
        let request_label = self.has_requests.then(|| {
            let label = self.role.prefix_label(raw_message("build-lane"));
            lane_label(axis, &label, first_lane + self.count() - REQUEST_LANE_SPAN)
        });
        fragment().children(band_lanes).children(amount_lanes).child(request_label)
    }
}
