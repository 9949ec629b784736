//! Positions the bars for leases, locks, waits and clock uncertainty, and places their labels without
//! overlap.
//!
//! Labels are placed greedily in order of importance, and a label that does not fit is dropped.
//! Positions and lengths are in pixels.

use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::catalog::ids::IntervalStyle;
use crate::catalog::ids::StringId;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::present::spacetime::Lane;
use crate::present::spacetime::intervals::{ClockReading, Interval};

/// The height of a line of text.
const LINE_HEIGHT: f64 = 13.0;
/// The distance from the middle of a line of text down to its baseline.
pub(super) const BASELINE_OFFSET: f64 = 4.0;
/// Lanes thinner than this show no intervals.
const MIN_LANE_HEIGHT: f64 = 9.0;
/// Narrower bars get no label, because it would hide their surroundings.
const MIN_LABELED_WIDTH: f64 = 9.0;
/// Narrower uncertainty bars are omitted.
const MIN_UNCERTAINTY_WIDTH: f64 = 10.0;
/// The maximum number of bars to label. It applies once to waits, and once to locks and leases together.
const MAX_LABELED_BARS: usize = 60;
/// The interval styles, in the order in which they get space for labels.
const STYLES_BY_PRIORITY: [&str; 3] = ["wait", "lock", "lease"];

/// The geometry of the diagram being drawn.
pub struct Viewport<'a> {
    /// Maps a time to an x coordinate.
    pub x: &'a dyn Fn(Nanos) -> f64,
    /// Maps a node to the y coordinate of its line.
    pub y: &'a dyn Fn(u32) -> f64,
    pub lane_height: f64,
    /// The x coordinate of the left edge.
    pub left: f64,
    /// The x coordinate of the right edge.
    pub right: f64,
    /// Measures the width of a text.
    pub text_width: &'a dyn Fn(&str) -> f64,
}

/// The bar for a lease, lock or wait.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IntervalBar {
    /// The id of an [`IntervalStyle`]: "lease", "lock" or "wait".
    pub(crate) style: &'static str,
    /// The hue class, which selects the bar's color.
    pub(crate) hue: u32,
    pub x: Extent,
    /// Whether the interval's `(start, end)` are visible rather than clipped.
    pub(crate) ends: (bool, bool),
    /// The y coordinate of the top edge.
    pub(crate) top: f64,
    pub(crate) height: f64,
    /// The x coordinate at which the interval expired on the node's own clock.
    pub(crate) expiry_x: Option<f64>,
}

impl IntervalBar {
    /// The bar's style as an enum.
    pub(crate) fn style(&self) -> IntervalStyle {
        IntervalStyle::from_id(self.style).unwrap_or(IntervalStyle::Lease)
    }
}

/// An error bar below a node's line that shows the uncertainty of its clock.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct UncertaintyBar {
    /// Where the earliest and the latest possible time are.
    pub x: Extent,
    /// The bar's y coordinate.
    pub y: f64,
    /// The x coordinate of the true time.
    pub true_time_x: f64,
    /// The x coordinate of the timestamp that the node is waiting for.
    pub timestamp_x: f64,
    /// The y coordinate of the node's line.
    pub line_y: f64,
}

/// A range of x coordinates.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub struct Extent {
    pub left: f64,
    pub right: f64,
}

/// A positioned, left-aligned text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Label {
    /// The x coordinate of the left edge.
    pub x: f64,
    /// The y coordinate of the baseline.
    pub y: f64,
    /// The text's width.
    pub width: f64,
    /// The text to draw.
    pub text: String,
    /// Whether the label is inside the hatched bar of a wait.
    pub(crate) inside: bool,
}

/// The result of [`lay_out`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct IntervalLayout {
    /// The interval bars, in drawing order.
    pub bars: Vec<IntervalBar>,
    /// The clock uncertainty bars.
    pub(crate) uncertainty_bars: Vec<UncertaintyBar>,
    /// The labels of both kinds of bars.
    pub labels: Vec<Label>,
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy)]
struct Area {
    left: f64,
    top: f64,
    right: f64,
    bottom: f64,
}

/// A bar that still needs a label.
struct PendingBar<'a> {
    /// The index of the bar's style in `STYLES_BY_PRIORITY`.
    priority: u32,
    /// The y coordinate of the node's line.
    line_y: f64,
    bar: IntervalBar,
    interval: &'a Interval,
}

/// The areas that new labels must avoid.
struct OccupiedAreas<'a> {
    viewport: &'a Viewport<'a>,
    areas: Vec<Area>,
}

impl OccupiedAreas<'_> {
    /// Reserves `area` and returns true if it is free and within the viewport.
    fn reserve(&mut self, area: Area) -> bool {
        let Area { left, top, right, bottom } = area;
        let inside = left >= self.viewport.left && right <= self.viewport.right;
        let overlaps = |other: &Area| {
            left < other.right && other.left < right && top < other.bottom && other.top < bottom
        };
        let free = inside && !self.areas.iter().any(overlaps);
        if free {
            self.areas.push(area);
        }
        free
    }

    /// Places `text` at the first free position. Each position is a `(left edge, baseline)` pair.
    fn place_label(&mut self, text: String, positions: impl Iterator<Item = (f64, f64)>) -> Option<Label> {
        let width = (self.viewport.text_width)(&text);
        let mut areas = positions.map(|(x, y)| Area {
            left: x - 2.0,
            top: y + BASELINE_OFFSET - LINE_HEIGHT,
            right: x + width + 2.0,
            bottom: y + BASELINE_OFFSET,
        });
        let area = areas.find(|area| self.reserve(*area))?;
        Some(Label { x: area.left + 2.0, y: area.bottom - BASELINE_OFFSET, width, text, inside: false })
    }
}

/// Assigns overlapping intervals, sorted by start time, to different rows. Returns each interval's row
/// (`None` if all `max_rows` are in use) and the number of rows used.
fn assign_rows(intervals: &[&Interval], max_rows: usize) -> (Vec<Option<usize>>, usize) {
    let mut row_ends: Vec<u64> = Vec::new();
    let rows = intervals.iter().map(|interval| {
        let row = row_ends.iter().position(|end| *end <= interval.from).unwrap_or(row_ends.len());
        if row == row_ends.len() && row < max_rows {
            row_ends.push(0);
        }
        // `row` is out of range if all rows are busy and no more may be added.
        let end = row_ends.get_mut(row)?;
        *end = interval.to;
        Some(row)
    });
    let rows = rows.collect();
    (rows, row_ends.len())
}

/// Formats a duration, rounded to three significant digits.
fn format_rounded_duration(nanos: u64) -> String {
    let mut unit = 1;
    while nanos / unit >= 1_000 {
        unit *= 10;
    }
    format_duration((nanos + unit / 2) / unit * unit)
}

/// Lays out the intervals and clock readings of all lanes.
pub fn lay_out(lanes: &[Lane], viewport: &Viewport<'_>) -> IntervalLayout {
    let mut layout = IntervalLayout::default();
    let mut pending = Vec::new();
    let mut occupied = OccupiedAreas { viewport, areas: Vec::new() };
    if viewport.lane_height < MIN_LANE_HEIGHT {
        return layout;
    }
    for lane in lanes {
        let y = (viewport.y)(lane.node);
        let has_waits = lane.intervals.iter().any(|interval| interval.style == "wait");
        for (priority, style) in (0..).zip(STYLES_BY_PRIORITY) {
            let mut intervals: Vec<&Interval> =
                lane.intervals.iter().filter(|interval| interval.style == style).collect();
            small::sort_by_key(&mut intervals, |interval| interval.from);
            for (bar, interval) in place_bars(&intervals, has_waits, y, viewport) {
                // Labels must not cover a wait, or a lock whose middle is far from the node's line.
                let is_distant_lock = style == "lock" && (bar.top + 2.0 - y).abs() > 8.0;
                if style == "wait" || is_distant_lock {
                    let Extent { left, right } = bar.x;
                    occupied.areas.push(Area { left, top: bar.top, right, bottom: bar.top + bar.height });
                }
                pending.push(PendingBar { priority, line_y: y, bar, interval });
            }
        }
    }
    // Sort by priority, then by descending width.
    small::sort_by_key(&mut pending, |PendingBar { priority, bar, .. }| {
        let width = (bar.x.right - bar.x.left) as u32;
        small::sort_key([*priority, u32::MAX - width])
    });
    // Waits have priority 0, so they are now at the front.
    let locks_and_leases = pending.split_off(pending.iter().take_while(|bar| bar.priority == 0).count());
    let waits = pending;

    // Label the waits first, then the clock readings, then the locks and leases.
    for PendingBar { line_y, bar, interval, .. } in waits.iter().take(MAX_LABELED_BARS) {
        layout.labels.extend(bar_labels(bar, interval, *line_y, &mut occupied));
    }
    for lane in lanes {
        for reading in &lane.readings {
            if let Some((bar, label)) = place_uncertainty(reading, (viewport.y)(lane.node), &mut occupied) {
                layout.uncertainty_bars.push(bar);
                layout.labels.extend(label);
            }
        }
    }
    for PendingBar { line_y, bar, interval, .. } in locks_and_leases.iter().take(MAX_LABELED_BARS) {
        layout.labels.extend(bar_labels(bar, interval, *line_y, &mut occupied));
    }
    // Draw leases at the bottom, then locks, then waits on top.
    layout.bars = locks_and_leases.into_iter().rev().chain(waits).map(|pending| pending.bar).collect();
    layout
}

/// Positions the bars of one node's intervals, which all have the same style. `y` is the node's line.
fn place_bars<'a>(
    intervals: &[&'a Interval],
    has_waits: bool,
    y: f64,
    viewport: &Viewport<'_>,
) -> Vec<(IntervalBar, &'a Interval)> {
    let lane_height = viewport.lane_height;
    let style = intervals.first().map_or("", |interval| interval.style);
    let wait_clearance = if has_waits { wait_half_height(lane_height) + 3.0 } else { 0.0 };
    // Rows of locks are 5 px apart, so their number depends on the lane's height.
    let max_rows =
        if style == "lock" { ((lane_height / 2.0 - 4.0) / 5.0).clamp(1.0, 5.0) as usize } else { 4 };
    let (rows, count) = assign_rows(intervals, max_rows);
    // Returns the top edge and height of the bars in a row.
    let place = |row: usize| match style {
        // The first lock is on the line, and the rest alternate below and above it. If the node also has
        // waits, the locks leave room for them in the middle.
        "lock" => {
            let (steps_out, below) =
                if has_waits { (row / 2, row.is_multiple_of(2)) } else { (row.div_ceil(2), row % 2 == 1) };
            let offset = wait_clearance + 5.0 * steps_out as f64;
            (if below { y + offset } else { y - offset } - 2.0, 4.0)
        }
        _ => {
            let total_height = if style == "wait" {
                2.0 * wait_half_height(lane_height)
            } else {
                (lane_height * 0.35).min(14.0)
            };
            let height = total_height / count as f64;
            (y - total_height / 2.0 + height * row as f64, height)
        }
    };
    let bar = |(interval, row): (&&'a Interval, Option<usize>)| {
        let (from, to) = ((viewport.x)(interval.from), (viewport.x)(interval.to));
        let x = Extent { left: from.max(viewport.left), right: to.min(viewport.right) };
        let (top, height) = place(row?);
        let is_start_visible = !interval.before && from >= viewport.left;
        let is_end_visible = !interval.after && to <= viewport.right;
        let ends = (is_start_visible, is_end_visible);
        let expiry_x = interval.expired_at.map(|at| (viewport.x)(at).max(x.left)).filter(|at| *at < x.right);
        let bar = IntervalBar { style: interval.style, hue: interval.hue, x, ends, top, height, expiry_x };
        (x.right - x.left >= 1.0).then_some((bar, *interval))
    };
    intervals.iter().zip(rows).filter_map(bar).collect()
}

/// Returns half the height of a wait's bar.
fn wait_half_height(lane_height: f64) -> f64 {
    (lane_height * 0.225).min(9.0)
}

/// Returns the candidate baselines for a label above and below the line at `y`, nearest first.
fn label_baselines(y: f64, lane_height: f64) -> impl Iterator<Item = f64> + Clone {
    let nearest = wait_half_height(lane_height) + BASELINE_OFFSET + 1.0;
    let rows = (0..3).map(move |row| nearest + LINE_HEIGHT * f64::from(row));
    rows.flat_map(move |offset| [y - offset, y + offset + LINE_HEIGHT - BASELINE_OFFSET]).filter(
        move |baseline| {
            baseline - LINE_HEIGHT >= y - lane_height / 2.0 - 11.0 && *baseline <= y + lane_height / 2.0 + 2.0
        },
    )
}

/// Places a bar's description and, if it has expired, a label at the expiry. Omits labels that do not fit.
fn bar_labels(
    bar: &IntervalBar,
    interval: &Interval,
    y: f64,
    occupied: &mut OccupiedAreas<'_>,
) -> Vec<Label> {
    let Extent { left: from, right: to } = bar.x;
    // A wait's duration is known only if it starts and ends within the window.
    let is_complete_wait = bar.style == "wait" && !interval.before && !interval.after;
    let text = if is_complete_wait {
        format!("{}, {}", interval.label, format_rounded_duration(interval.to - interval.from))
    } else {
        interval.label.clone()
    };
    let width = (occupied.viewport.text_width)(&text);
    if bar.style == "wait" && bar.height >= LINE_HEIGHT && to - from >= width + 10.0 {
        let (x, y) = ((from + to - width) / 2.0, bar.top + bar.height / 2.0 + BASELINE_OFFSET);
        return vec![Label { x, y, width, text, inside: true }];
    }
    if to - from < MIN_LABELED_WIDTH {
        return Vec::new();
    }
    let rows = label_baselines(y, occupied.viewport.lane_height);
    // Try the start of the bar, then positions further along it, without crossing the right edge.
    let max_x = occupied.viewport.right - width - 3.0;
    let slack = (to - from - width).max(0.0);
    let starts = [0.0, 0.35, 0.7, 1.0].map(|fraction| (from + 3.0 + slack * fraction).min(max_x));
    let positions = starts.into_iter().flat_map(|x| rows.clone().map(move |y| (x, y)));
    let mut labels: Vec<Label> = occupied.place_label(text, positions).into_iter().collect();
    if let Some(expiry) = bar.expiry_x {
        let rows = rows.map(|y| (expiry + 3.0, y));
        labels.extend(occupied.place_label(translate("lasting-over", &[]), rows));
    }
    labels
}

/// Places an uncertainty bar below the line at `y`, with a label if there is room for one.
fn place_uncertainty(
    reading: &ClockReading,
    y: f64,
    occupied: &mut OccupiedAreas<'_>,
) -> Option<(UncertaintyBar, Option<Label>)> {
    let viewport = occupied.viewport;
    let x = ((viewport.x)(reading.earliest), (viewport.x)(reading.latest));
    let true_time_x = (viewport.x)(reading.at);
    if x.1 - x.0 < MIN_UNCERTAINTY_WIDTH || true_time_x < viewport.left || true_time_x > viewport.right {
        return None;
    }
    let is_end_of_wait = reading.is_end;
    let text = match (is_end_of_wait, reading.is_surely_past()) {
        (false, _) => translate("lasting-date", &[("date", format_time(reading.timestamp))]),
        (true, true) => translate("lasting-past", &[]),
        (true, false) => translate("lasting-not-past", &[]),
    };
    let visible = Extent { left: x.0.max(viewport.left), right: x.1.min(viewport.right) };
    let width = (viewport.text_width)(&text);
    let rows =
        (0..4).map(|row| y + wait_half_height(viewport.lane_height) + 12.0 + LINE_HEIGHT * f64::from(row));
    let rows: Vec<f64> = rows.filter(|row| row + 5.0 <= y + viewport.lane_height / 2.0 + 2.0).collect();
    let bar_at = |row: f64| UncertaintyBar {
        x: visible,
        y: row,
        true_time_x,
        timestamp_x: (viewport.x)(reading.timestamp),
        line_y: y,
    };
    let area = |row: f64, left: f64, right: f64| Area { left, top: row - 6.0, right, bottom: row + 6.0 };
    for row in &rows {
        // Try the label to the right of the bar, then to the left.
        for left in [visible.right + 7.0, visible.left - 7.0 - width] {
            if occupied.reserve(area(*row, left.min(visible.left), (left + width).max(visible.right))) {
                let label = Label { x: left, y: row + BASELINE_OFFSET, width, text, inside: false };
                return Some((bar_at(*row), Some(label)));
            }
        }
    }
    rows.into_iter()
        .find(|row| occupied.reserve(area(*row, visible.left, visible.right)))
        .map(|row| (bar_at(row), None))
}
