//! The time line: ruler, lane of faults, the algorithm's lanes, the playhead.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::text::plain;
use netsplit_lab::{Amounts, Band};
use yew::prelude::*;

use super::amounts;
use super::axis::{Axis, RULER_HEIGHT, lane_label};
use super::bands::lane_bands;
use super::faults::{fault_block, fault_button};
use super::scrub::{scrub_handlers, time_slider};
use super::violations::{self, RunFindings};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::branches::lane::{self, branch_lane};
use crate::breakpoints::view::breakpoint_markers;
use crate::compare::model::Comparison;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::story::timeline;
use crate::util::{format, scale};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{path, px, rect, svg_text};

/// The time line.
pub fn timeline_view(
    run: &Run,
    ui: &Ui,
    comparison: &Comparison,
    refs: &Refs,
    dispatch: &Callback<Msg>,
) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let panels = &run.panels;
    let axis = Axis::new(run, ui);
    let (left, whole) = (axis.left, axis.total_width);
    let right = whole - left - axis.width;
    let lanes = &session.lanes;
    let judged = panels.consistency.is_some() || !panels.breaches.is_empty();
    // The lanes of the compared run stand under this one's.
    let other = comparison.results.as_deref().zip(session.second_run());
    let own = lanes.len() + panels.amounts.len();
    let second = other.map_or(0, |(results, beside)| beside.lanes.len() + results.amounts.len());
    // What broke stands below all others, of each run that is judged.
    let (violations, breaches) = (&panels.violations[..], &panels.breaches[..]);
    let mut broken = Vec::new();
    if judged {
        broken.push(RunFindings {
            run_index: other.map(|_| 0),
            violations,
            breaches,
            grades: &panels.grades,
        });
    }
    if let Some((results, _)) = other.filter(|(it, _)| it.consistency.b.is_some() || !it.breaches.is_empty())
    {
        let (violations, breaches) = (&results.violations[..], &results.breaches[..]);
        broken.push(RunFindings { run_index: Some(1), violations, breaches, grades: &results.grades });
    }
    let first = 1 + own + second;
    let last = first + broken.len();
    let lines = panels.branches.len() > 1;
    let height = axis.lane_top(last) + lane::height(&panels.branches) + 6.0;
    let (down, moved) = scrub_handlers(run, ui, refs, dispatch);
    let up = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: PointerEvent| dispatch.emit(PlaybackMsg::SetScrubbing(false).into()))
    };
    let simmed = axis.x(panels.frontier) - axis.left;
    let done = axis.x(panels.now) - axis.left;
    let foot = height - 4.0;
    let shards = hues_are_shards(&run.scenario);
    let rect = |width: f64| rect("simmed", left, RULER_HEIGHT, width, px(height - RULER_HEIGHT - 6.0));
    let tick = |tick: u64| {
        let x = axis.x(tick);
        let anchor = match tick {
            0 => "start",
            _ if x > whole - right - 8.0 => "end",
            _ => "middle",
        };
        let clear = (x - axis.x(panels.now)).abs() > 52.0;
        let label = || {
            svg_text("ax", px(x), "13".to_owned()).attr("text-anchor", anchor).child(format::duration(tick))
        };
        fragment().child(clear.then(label)).child(path("gridl", format!("M{:.1} 18V{foot}", x.round() + 0.5)))
    };
    let named = |name: &'static str, label: &String| {
        if other.is_some() { format!("{name}: {label}") } else { label.clone() }
    };
    let lane =
        |name: &'static str, skip: usize, all: &[Band], (at, (id, label)): (usize, &(String, String))| {
            let at = skip + at;
            let place = (axis.lane_top(at) + 4.0, 16.0);
            fragment()
                .child(lane_label(&axis, &named(name, label), at))
                .child(lane_bands(&axis, all, id, place, shards))
        };
    let amount = |name: &'static str, skip: usize, (at, amounts): (usize, &Amounts)| {
        let at = skip + at;
        let mine = name == "A";
        let others = other.map(|(results, _)| if mine { &results.amounts } else { &panels.amounts });
        let like = others.and_then(|all| all.iter().find(|one| one.lane == amounts.lane));
        let beside = like.map(|like| (like, if mine { "amount ra" } else { "amount rb" }));
        let place = (axis.lane_top(at) + 4.0, 16.0);
        fragment()
            .child(lane_label(&axis, &named(name, &amounts.label), at))
            .child(amounts::amount_bars(&axis, amounts, place, beside))
    };
    let beside = other.map(|(results, beside)| {
        let skip = 1 + own;
        fragment()
            .children(beside.lanes.iter().enumerate().map(|entry| lane("B", skip, &results.bands, entry)))
            .children(
                results.amounts.iter().enumerate().map(|entry| amount("B", skip + beside.lanes.len(), entry)),
            )
    });
    let drawing = time_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {whole:.0} {height:.0}"))
        .attr("preserveAspectRatio", "none")
        .child(rect(simmed))
        .child(rect(done))
        .children(scale::time_ticks(0, run.timeline_end, 12).into_iter().map(tick))
        .child(lane_label(&axis, plain("label-faults"), 0))
        .children((0..panels.faults.len()).map(|at| fault_block(&axis, at, &panels.faults)))
        .children(lanes.iter().enumerate().map(|entry| lane("A", 1, &panels.bands, entry)))
        .children(panels.amounts.iter().enumerate().map(|entry| amount("A", 1 + lanes.len(), entry)))
        .child(beside)
        .children(broken.iter().enumerate().map(|(at, broken)| violations::lane(&axis, *broken, first + at)))
        .child(lines.then(|| branch_lane(&axis, &panels.branches, last)))
        .child(path("gridl", format!("M16 {:.1}H{:.0}", foot + 0.5, whole - 16.0)))
        .child((!run.scenario.moments.is_empty()).then(|| timeline::moment_markers(run, &axis)))
        .child((!run.breakpoints.list.is_empty()).then(|| breakpoint_markers(run, &axis, foot)));
    el("div")
        .class("line-area")
        .node_ref(&refs.timeline)
        .attr("data-css", format!("--lanes-h:{height}px"))
        .on_pointer(down, moved, up)
        .child(drawing)
        .children(
            panels
                .faults
                .iter()
                .enumerate()
                .map(|(at, fault)| fault_button(ui, dispatch, &axis, (at, fault))),
        )
        .children(
            broken
                .iter()
                .enumerate()
                .flat_map(|(at, broken)| violations::buttons(run, ui, dispatch, &axis, *broken, first + at)),
        )
        .child(lines.then(|| lane::buttons(run, dispatch, &axis, last)))
        .child(el("canvas").class("headc").node_ref(&refs.playhead).attr("aria-hidden", true))
}
