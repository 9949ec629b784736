//! Draws the two runs of a result on time axes: the original with all its faults, and the shrunk one.

use std::ops::Range;

use netsplit_lab::batch::search::Shrunk;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::numbers::HOUR;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::Fault;
use netsplit_lab::teach::counterexample::{Bar, BarStyle, Counterexample, Lane};

use super::result_view::run_size;
use crate::ui::browser;
use crate::ui::util::{format, scale};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::stage::theme::hue_class;

/// The number of rows for the faults of the original run. Further faults overlap.
const MAX_ORIGINAL_ROWS: usize = 4;
/// Of the faults that did not matter, only this many are drawn.
const MAX_ORIGINAL_FAULTS: usize = 200;
/// The estimated width of a label's character, and of its padding (px).
const CHAR_WIDTH: f64 = 6.2;
const LABEL_PADDING: f64 = 14.0;
/// The space that a step's number takes to the left of its bar (px).
const BADGE_WIDTH: f64 = 24.0;
/// The smallest width of a bar (px).
const MIN_WIDTH: f64 = 5.0;
/// The width that each label of the time axis needs (px).
const TICK_WIDTH: f64 = 80.0;
/// A tick's label is right-aligned if the tick is closer than this to the end of the axis (px).
const TICK_END_MARGIN: f64 = 12.0;

/// Assigns horizontal ranges to rows, so that the ranges in a row do not overlap.
#[derive(Default)]
struct Rows {
    /// Each range with its row.
    ranges: Vec<(usize, Range<f64>)>,
    count: usize,
}

impl Rows {
    /// Puts a range into the first row that has room for it, and returns that row.
    fn place(&mut self, left: f64, right: f64) -> usize {
        let is_free = |row: &usize| {
            self.ranges
                .iter()
                .all(|(its_row, other)| its_row != row || other.end <= left || right <= other.start)
        };
        let row = (0..self.count).find(is_free).unwrap_or(self.count);
        self.ranges.push((row, left..right));
        self.count = self.count.max(row + 1);
        row
    }
}

/// Where a bar's label goes.
#[derive(Clone, Copy, Debug, PartialEq)]
enum LabelSide {
    Inside,
    After,
    Before,
}

/// Chooses the first side on which a label of `width` fits, or else the roomiest one. Returns it with its room.
fn place_label(width: f64, inside: f64, after: f64, before: f64) -> (LabelSide, f64) {
    let (mut best_side, mut best_room) = (LabelSide::Inside, inside);
    for (side, room) in [(LabelSide::After, after), (LabelSide::Before, before)] {
        if best_room < width && room > best_room {
            (best_side, best_room) = (side, room);
        }
    }
    (best_side, best_room)
}

/// Estimates the width of the time axis from the layout in `search.css` (px).
fn axis_width() -> f64 {
    let (viewport, _) = browser::viewport_size();
    let surroundings = match viewport {
        ..480.0 => 76.0,
        ..820.0 => 190.0,
        _ => 500.0,
    };
    (viewport - surroundings).min(530.0)
}

fn percent(time: u64, duration: u64) -> f64 {
    (time as f64 * 100.0 / duration.max(1) as f64).min(100.0)
}

/// Draws the faults of the run before shrinking, and highlights those that remain. Returns `None` if it had none.
pub fn original_run(shrunk: &Shrunk, title_id: &'static str) -> Option<El> {
    let original = Some(&shrunk.original).filter(|original| !original.faults.is_empty())?;
    let duration = original.duration.0;
    let end_of = |fault: &Fault| match fault.lasts {
        Some(lasts) => fault.at.0 + lasts.0,
        None if catalog().fault(&fault.kind).is_some_and(|decl| decl.has_duration) => duration,
        None => fault.at.0,
    };
    let (mut rows, mut bars) = (Rows::default(), fragment());
    let (mut kept_left, mut kept_right) = (100.0_f64, 0.0_f64);
    for (index, fault) in original.faults.iter().enumerate() {
        let is_kept = shrunk.kept_faults.contains(&index);
        if !is_kept && index >= MAX_ORIGINAL_FAULTS {
            continue;
        }
        let left = percent(fault.at.0, duration).min(99.0);
        let right = percent(end_of(fault), duration).max(left + 1.0);
        if is_kept {
            (kept_left, kept_right) = (kept_left.min(left), kept_right.max(right));
        }
        let row = rows.place(left, right + 1.0) % MAX_ORIGINAL_ROWS;
        let css = format!("left:{left:.1}%;width:{:.1}%;--row:{row}", right - left);
        bars = bars.child(el("i").class(if is_kept { "kept" } else { "" }).attr("data-css", css));
    }
    let removed_count = original.faults.len().saturating_sub(shrunk.scenario.faults.len()) as u64;
    let title = el("span")
        .child(el("b").child(raw_message(title_id)))
        .child(" ")
        .child(el("small").child(run_size(original)));
    let removed =
        (removed_count > 0).then(|| el("small").child(translate_count("find-removed", removed_count)));
    let track =
        el("div").attr("data-css", format!("--rows:{}", rows.count.min(MAX_ORIGINAL_ROWS))).child(bars);
    // The funnel connects the remaining faults to the shrunk run below.
    let funnel = (kept_left < kept_right).then(|| {
        el("div")
            .class("find-funnel")
            .attr("data-css", format!("--left:{kept_left:.1}%;--right:{kept_right:.1}%"))
    });
    Some(
        fragment()
            .child(el("p").class("find-caption").child(title).child(removed))
            .child(el("div").class("find-original").child(track))
            .child(funnel),
    )
}

/// Draws the shrunk run's faults, leaders and client operations. `verdict` names the guarantee and its grade.
pub fn shrunk_run(shrunk: &Shrunk, counterexample: &Counterexample, verdict: String) -> El {
    let (duration, width) = (counterexample.duration, axis_width());
    let lanes = &counterexample.lanes;
    let tick = |time: u64| {
        let left = percent(time, duration);
        let is_at_end = (100.0 - left) * width / 100.0 < TICK_END_MARGIN;
        let text = if duration < HOUR {
            format!("{} s", format::number(time as f64 / 1e9))
        } else {
            format::duration(time)
        };
        let label = el("span").class(if is_at_end { "at-end" } else { "" }).child(text);
        el("i").attr("data-css", format!("left:{left:.1}%")).child(label)
    };
    let ticks = scale::time_ticks(0, duration, (width / TICK_WIDTH) as usize).into_iter().map(tick);
    let descriptions: Vec<String> = lanes.iter().map(describe_lane).collect();
    let picture = el("div")
        .class("find-lanes")
        .attr("role", "img")
        .attr("aria-label", descriptions.join(" "))
        .child(el("div").class("find-axis").children(ticks))
        .children(lanes.iter().map(|lane| lane_view(lane, duration, width)));
    let title = el("span")
        .child(el("b").child(raw_message("find-shrunk")))
        .child(" ")
        .child(el("small").child(run_size(&shrunk.scenario)));
    let caption = el("p").class("find-caption").child(title).child(el("small").child(verdict));
    el("div").class("find-shrunk").child(caption).child(picture)
}

fn describe_lane(lane: &Lane) -> String {
    let describe = |bar: &Bar| {
        let (from, to) = (format::precise_time(bar.from), format::precise_time(bar.to));
        translate("find-bar", &[("what", bar.label.clone()), ("from", from), ("to", to)])
    };
    format!("{}: {}.", lane.title, lane.bars.iter().map(describe).collect::<Vec<_>>().join("; "))
}

fn lane_view(lane: &Lane, duration: u64, axis_width: f64) -> El {
    let (mut rows, mut bars) = (Rows::default(), fragment());
    for bar in &lane.bars {
        let (from, to) = (percent(bar.from, duration), percent(bar.to, duration));
        let left = from * axis_width / 100.0;
        let right = (to * axis_width / 100.0).max(left + MIN_WIDTH);
        let outer_left = left - if bar.step.is_some() { BADGE_WIDTH } else { 0.0 };
        let label_width = bar.label.chars().count() as f64 * CHAR_WIDTH + LABEL_PADDING;
        let (side, room) = place_label(label_width, right - left, axis_width - right, outer_left);
        let (label_class, row) = match side {
            LabelSide::Inside => ("", rows.place(outer_left, right)),
            LabelSide::After => ("after", rows.place(outer_left, right + label_width)),
            LabelSide::Before => ("before", rows.place(outer_left - label_width, right)),
        };
        let class = match bar.style {
            BarStyle::Fault => "fault".to_owned(),
            BarStyle::Leader => format!("leader {}", hue_class(bar.color, false)),
            BarStyle::Violation => "violation".to_owned(),
            _ => String::new(),
        };
        let css = format!("left:{from:.1}%;width:{:.1}%;--row:{row};--room:{room:.0}px", to - from);
        bars = bars.child(
            el("div")
                .class(class)
                .attr("title", &bar.label)
                .attr("data-css", css)
                .child(bar.step.map(|step| el("b").child((step + 1).to_string())))
                .child(el("span").class(label_class).child(&bar.label)),
        );
    }
    let track = el("div").class("find-track").attr("data-css", format!("--rows:{}", rows.count)).child(bars);
    fragment().child(el("span").child(&lane.title)).child(track)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overlapping_ranges_get_different_rows() {
        let mut rows = Rows::default();
        let placed = [(10.0, 20.0), (15.0, 30.0), (20.0, 25.0), (0.0, 5.0)]
            .map(|(left, right)| rows.place(left, right));
        assert_eq!((placed, rows.count), ([0, 1, 0, 0], 2));
    }

    #[test]
    fn a_label_goes_where_it_fits() {
        assert_eq!(place_label(50.0, 60.0, 200.0, 200.0).0, LabelSide::Inside);
        assert_eq!(place_label(50.0, 10.0, 60.0, 200.0).0, LabelSide::After);
        assert_eq!(place_label(50.0, 10.0, 20.0, 200.0).0, LabelSide::Before);
        assert_eq!(place_label(500.0, 10.0, 90.0, 80.0), (LabelSide::After, 90.0));
    }
}
