//! The timeline's lane of response times. Each dot is a request at the time of its answer, and a click traces it.
//! An overdue request is at the time when it was sent, with its age.

use std::fmt::Write;

use netsplit_lab::i18n::text::{raw_message, translate};
use web_sys::Element;
use yew::prelude::*;

use super::log::{RequestLog, Sample};
use super::update::TraceMsg;
use crate::build::design::page::Page;
use crate::ui::util::{format, math};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::path;

/// The size of the drawing's coordinate system, which is stretched to fill the lane.
const WIDTH: f64 = 2000.0;
const HEIGHT: f64 = 100.0;
/// The space above the highest dot and below the lowest one.
const MARGIN: f64 = 13.0;
/// The least ratio between the top and the bottom of the scale, which keeps a steady run flat.
const MIN_RANGE: f64 = 20.0;
/// A bad request wins a click over a good one that is up to this much closer (px).
const BAD_DOT_REACH: f64 = 3.0;

/// Places requests in the drawing. Response times have a logarithmic scale.
#[derive(Clone, Copy)]
struct Scale {
    duration: f64,
    fastest: f64,
    slowest: f64,
}

impl Scale {
    /// Fits the scale to both runs of a comparison.
    fn new(page: &Page<'_>) -> Self {
        let logs = &page.editor.requests[..if page.run.is_comparing() { 2 } else { 1 }];
        let samples = || logs.iter().flat_map(|log| log.samples());
        // Rejections take next to no time, and would push every other dot up.
        let fastest = samples().filter(|sample| !sample.has_failed).map(|sample| sample.latency).min();
        let fastest = fastest.unwrap_or(0).max(1_000_000) as f64;
        let slowest = logs.iter().map(RequestLog::slowest).max().unwrap_or(0) as f64;
        Self {
            duration: page.run.timeline_end.max(1) as f64,
            fastest,
            slowest: slowest.max(fastest * MIN_RANGE),
        }
    }

    fn position(self, sample: &Sample) -> (f64, f64) {
        let height = math::log10((sample.latency as f64 / self.fastest).max(1.0))
            / math::log10(self.slowest / self.fastest);
        (WIDTH * sample.end as f64 / self.duration, HEIGHT - MARGIN - height * (HEIGHT - 2.0 * MARGIN))
    }

    /// Draws all `samples` as one path. Its round line caps are the dots.
    fn dots(self, class: &'static str, samples: impl Iterator<Item = Sample>) -> El {
        let mut path_data = String::new();
        for (x, y) in samples.map(|sample| self.position(&sample)) {
            let _ = write!(path_data, "M{} {}h.01", x as u64, y as u64);
        }
        path(class, path_data)
    }
}

/// Renders the lane of the open run (0) or of the second run of a comparison (1).
pub fn request_lane(page: &Page<'_>, run: usize) -> El {
    let (log, scale) = (&page.editor.requests[run], Scale::new(page));
    let traced = page.editor.trace.as_ref().filter(|sheet| sheet.run == run);
    let traced = traced.map(|sheet| {
        let overdue = log.overdue.iter().find(|sample| sample.request == sheet.trace.request);
        overdue.copied().unwrap_or_else(|| Sample::new(sheet.trace.request, sheet.trace.root()))
    });
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .attr("preserveAspectRatio", "none")
        .attr("aria-hidden", true)
        .child(scale.dots("ok", log.samples().filter(|sample| !sample.has_failed)))
        .child(scale.dots("failed", log.samples().filter(|sample| sample.has_failed)))
        .child(scale.dots("overdue", log.overdue.iter().copied()))
        .child(scale.dots("flagged", log.flagged.iter().copied()))
        .children(["ring", "gap", "center"].map(|class| scale.dots(class, traced.into_iter())));
    let has_room_for_hint = page.run.panels.frontier as f64 <= 0.8 * scale.duration;
    let name = raw_message("build-lane-name");
    let button = el("button")
        .attr("aria-label", if run == 0 { name.to_owned() } else { format!("B: {name}") })
        .attr("title", raw_message("build-lane-hint"))
        .on_click(trace_nearest(page, run, scale));
    el("div")
        .class("build-requests")
        .child(button)
        .child(drawing)
        .child(el("small").attr("aria-hidden", true).child(lane_maximum(log)))
        .child(
            has_room_for_hint
                .then(|| el("span").attr("aria-hidden", true).child(raw_message("build-lane-hint"))),
        )
}

/// States the run's longest response time, if it has any requests.
pub fn lane_maximum(log: &RequestLog) -> String {
    match log.slowest() {
        0 => String::new(),
        slowest => {
            translate("build-lane-top", &[("time", format::duration(round_up_to_two_digits(slowest)))])
        }
    }
}

fn round_up_to_two_digits(time: u64) -> u64 {
    time.next_multiple_of(10_u64.pow(time.max(1).ilog10().saturating_sub(1)))
}

/// Builds the handler that traces the dot nearest to the pointer, or nearest to the playhead after a key press.
fn trace_nearest(page: &Page<'_>, run: usize, scale: Scale) -> Callback<MouseEvent> {
    let log = &page.editor.requests[run];
    let flagged = log.flagged.iter().chain(&log.overdue).map(|sample| (*sample, true));
    let dots: Vec<_> = flagged.chain(log.samples().map(|sample| (sample, sample.has_failed))).collect();
    let (dispatch, now) = (page.dispatch.clone(), page.run.panels.now);
    Callback::from(move |event: MouseEvent| {
        // The button covers the whole lane.
        let Some(lane) = event.target_dyn_into::<Element>() else { return };
        let bounds = lane.get_bounding_client_rect();
        let distance = |(sample, is_bad): &&(Sample, bool)| {
            if event.detail() == 0 {
                return sample.end.abs_diff(now);
            }
            let (x, y) = scale.position(sample);
            let dx = bounds.left() + x / WIDTH * bounds.width() - f64::from(event.client_x());
            let dy = bounds.top() + y / HEIGHT * bounds.height() - f64::from(event.client_y());
            (((dx * dx + dy * dy).sqrt() + if *is_bad { 0.0 } else { BAD_DOT_REACH }) * 100.0) as u64
        };
        if let Some((sample, _)) = dots.iter().min_by_key(distance) {
            dispatch.emit(TraceMsg::Show { run, request: sample.request, until: sample.end }.into());
        }
    })
}
