//! The timeline of story mode.
//!
//! The story timeline's x-axis is viewing time instead of simulated time, so slow segments are wider. They are
//! also drawn thicker.
//!
//! A *segment* is a part of the run that plays at one speed, and *viewing time* is how long it takes to
//! watch. In the SVG, the class `spart` is a segment, `smark` a moment marker and `ax` a label. `on` marks
//! what playback has reached.

use std::rc::Rc;

use netsplit_lab::teach::story::Segment;
use yew::prelude::*;

use super::view::session_and_lookahead;
use crate::play::timeline::axis::Gutters;
use crate::play::timeline::scrub::{scrub_handlers_with, story_slider};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::session::simulation::lookahead::Lookahead;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, px, rect, svg_text};
use crate::workbench::screen::{AlertArea, Region, RegionView};
use crate::workbench::stage::surfaces::Refs;

/// The padding at the left and right (px).
const PADDING: f64 = 16.0;
/// The y coordinate of the bar's center (px).
const CENTER_Y: f64 = 18.0;
/// The height of the timeline with labels, and without them in a narrow window or an embed (px).
const HEIGHT: f64 = 64.0;
const NARROW_HEIGHT: f64 = 36.0;
/// The height that each row of alerts adds in those two cases (px).
const ALERT_HEIGHT: f64 = 20.0;
const NARROW_ALERT_HEIGHT: f64 = 6.0;
/// The thickness of the bar in normal, slow and slowest segments (px).
const NORMAL_THICKNESS: f64 = 4.0;
const SLOW_THICKNESS: f64 = 12.0;
const SLOWEST_THICKNESS: f64 = 20.0;
/// A click within this distance of a moment's marker jumps to that moment (px).
const MARKER_HIT_RADIUS: f64 = 11.0;
/// Segments up to this factor faster than the slowest one also count as slowest.
const SLOWEST_TOLERANCE: f64 = 1.5;

/// Places labels from left to right, skipping any that would overlap the previous one.
#[derive(Default)]
struct LabelRow {
    next_free_x: f64,
}

impl LabelRow {
    /// Reserves space for `label` starting at `x`. Returns `false` if it is empty or does not fit.
    fn try_place(&mut self, x: f64, label: &str) -> bool {
        let fits = !label.is_empty() && x >= self.next_free_x;
        if fits {
            self.next_free_x = x + estimate_text_width(label) + 10.0;
        }
        fits
    }
}

/// Renders the story timeline: a bar for each segment of the playback plan and a marker for each moment.
pub fn story_timeline(
    run: &Run,
    ui: &Ui,
    region: RegionView<'_>,
    refs: &Refs,
    dispatch: &Callback<Intent>,
) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else {
        return el("div").class("line-area sline").node_ref(&refs.timeline);
    };
    // Assume a wide window until the timeline has been measured.
    let measured_width = ui.timeline_size.0;
    let width = if measured_width > 10.0 { measured_width } else { 1200.0 };
    let is_narrow = width < 600.0 || ui.mode == Mode::Embed;
    let x = |time: u64| PADDING + (width - 2.0 * PADDING) * lookahead.progress_at(time);
    let now = session.now();
    let start_time = lookahead.start_time();

    let min_speed = lookahead.plan.segments().iter().map(|segment| segment.speed).fold(f64::MAX, f64::min);
    let segment_bar = |segment: &Segment| {
        let thickness = match segment.slow {
            false => NORMAL_THICKNESS,
            true if segment.speed > min_speed * SLOWEST_TOLERANCE => SLOW_THICKNESS,
            true => SLOWEST_THICKNESS,
        };
        let (left, right) = (x(segment.from.max(start_time)), x(segment.to));
        let bar = |class: &'static str, right: f64| {
            rect(class, left, CENTER_Y - thickness / 2.0, (right - left - 1.5).max(0.5), px(thickness))
                .attr("rx", "2")
        };
        fragment()
            .child(bar("spart", right))
            .child((now > segment.from).then(|| bar("spart on", x(now.min(segment.to)))))
    };
    let segments: Vec<El> =
        lookahead.plan.segments().iter().filter(|segment| segment.to > start_time).map(segment_bar).collect();

    let mut label_row = LabelRow::default();
    let moment_marker = |(index, time): (usize, u64)| {
        // A later label could give away the answer to a question.
        let moment = run.scenario.moments.get(index).filter(|_| time <= now || !run.scenario.has_questions());
        let label = moment.map_or("", |moment| moment.label.as_str());
        let x = x(time);
        let class = match session.current_moment() {
            _ if time > now => "smark",
            Some(cue) if cue.index == index => "smark on current",
            _ => "smark on",
        };
        let left =
            (x - estimate_text_width(label) / 2.0).clamp(0.0, (width - estimate_text_width(label)).max(0.0));
        let caption = (!is_narrow && label_row.try_place(left, label)).then(|| {
            let caption_line = |y: &str| svg_text("ax", px(left), y.to_owned());
            fragment()
                .child(caption_line("44").child(label.to_owned()))
                .child(caption_line("58").child(format::time(time)))
        });
        el("g")
            .class(class)
            .child(el("title").child(format!(
                "{label}{}{}",
                if label.is_empty() { "" } else { ", " },
                format::time(time)
            )))
            .child(el("circle").attr("cx", px(x)).attr("cy", px(CENTER_Y)).attr("r", "9"))
            .child(svg_text("", px(x), px(CENTER_Y + 4.0)).child((index + 1).to_string()))
            .child(caption)
    };
    let (top, row_height) =
        if is_narrow { (NARROW_HEIGHT, NARROW_ALERT_HEIGHT) } else { (HEIGHT, ALERT_HEIGHT) };
    let alerts = AlertArea { x: &x, top, height: row_height * run.screen_layout.alert_rows as f64 };
    let height = top + alerts.height;
    let slider = story_slider(run, dispatch, session.duration())
        .attr("viewBox", format!("0 0 {width:.0} {height:.0}"))
        .attr("preserveAspectRatio", "none")
        .children(segments)
        .child(region(Region::Alerts(&alerts)))
        .children(lookahead.moments().map(moment_marker));

    // Scrubbing maps a fraction of the width to a time, and snaps to a nearby moment.
    let plan = lookahead.plan.clone();
    let end_of_plan = u64::MAX;
    let total_secs = plan.viewing_seconds(start_time, end_of_plan);
    let snap_points: Vec<(f64, u64)> =
        lookahead.moments().map(|(_, time)| (lookahead.progress_at(time), time)).collect();
    let snap_distance = MARKER_HIT_RADIUS / (width - 2.0 * PADDING);
    let time_at = Rc::new(move |share: f64| {
        let distance = |(marker_share, _): &&(f64, u64)| (share - marker_share).abs();
        let nearest = snap_points.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        let snapped = nearest.filter(|point| distance(point) < snap_distance);
        snapped.map_or_else(|| plan.time_after(start_time, share * total_secs), |(_, target)| *target)
    });
    let (on_down, on_move) =
        scrub_handlers_with(refs, dispatch, Gutters { left: PADDING, right: PADDING }, time_at);
    let on_up = dispatch.reform(|_: PointerEvent| PlaybackMsg::SetScrubbing(false).into());
    el("div")
        .class("line-area sline")
        .node_ref(&refs.timeline)
        .attr("data-css", format!("--lanes-h:{height}px"))
        .on_pointer(on_down, on_move, on_up)
        .child(slider)
        .child(el("div").class("head").node_ref(&refs.playhead).attr("aria-hidden", true))
}

/// Returns the x coordinate of the playhead on a story timeline of this width (px).
pub fn playhead_x(lookahead: &Lookahead, now: u64, width: f64) -> f64 {
    PADDING + (width - 2.0 * PADDING) * lookahead.progress_at(now)
}
