//! Renders a report about transactions as HTML, with a diagram for each witness.
//!
//! A *witness* is a set of transactions that exhibits an anomaly.
//!
//! The diagram has one row per process. It draws each transaction as a bar from its invocation to its completion,
//! and each dependency as a numbered arrow. The horizontal axis shows the order of *events* (invocations and
//! completions). It is not to scale: events are spread out until each bar is wide enough for its text.

use std::cmp::Ordering;
use std::fmt::{self, Write as _};

use netsplit_checker::transactions::{Dependency, Witness};

use super::collector::History;
use super::explain::{Explainer, define_anomaly};
use super::report::TransactionReport;
use crate::html::{escape, page};
use crate::plural::counted;

// The diagram's dimensions, in pixels.
const LABEL_WIDTH: i64 = 110;
const LINE_HEIGHT: i64 = 17;
const CHAR_WIDTH: i64 = 7;
const PADDING: i64 = 9;
const TOP_MARGIN: i64 = 40;
const BOTTOM_MARGIN: i64 = 46;
/// The space between rows, which leaves room for arrows.
const ROW_GAP: i64 = 64;
/// The space to the right of all bars, for arrows that go around a row.
const RIGHT_MARGIN: i64 = 64;
const ARROWHEAD_LENGTH: i64 = 8;

const MAX_LABEL_CHARS: usize = 34;

pub(super) fn render(report: &TransactionReport, history_name: &str) -> String {
    let mut body = String::new();
    for (&anomaly, cases) in &report.findings.anomalies {
        let definition = escape(&define_anomaly(anomaly));
        let _ = writeln!(
            body,
            "<h2>{}</h2>\n<p>Found {}: {definition}.</p>",
            anomaly.id(),
            counted(cases.count, "case")
        );
        for witness in &cases.witnesses {
            let explainer = Explainer::new(&report.history, witness);
            if !explainer.shown_transactions.is_empty() && explainer.omitted_count == 0 {
                Diagram::new(&report.history, &explainer).write(witness, &mut body);
            }
            body.push_str("<ol>\n");
            for sentence in explainer.sentences() {
                let _ = writeln!(body, "<li>{}</li>", escape(&sentence));
            }
            body.push_str("</ol>\n");
        }
    }
    page(&report.title(), history_name, &report.hints, &body)
}

/// The layout of one witness.
struct Diagram {
    /// The process name of each row. An anonymous transaction has its own row, whose name is empty.
    row_names: Vec<String>,
    /// The history line of each event, in real-time order.
    event_lines: Vec<Option<u64>>,
    bars: Vec<Bar>,
    width: i64,
    height: i64,
}

/// The rectangle that represents a transaction.
#[derive(Default)]
struct Bar {
    transaction: u32,
    label: String,
    steps: Vec<String>,
    row: usize,
    /// The index of the invocation among the diagram's events, if the history has it.
    start_event: Option<usize>,
    /// The index of the completion among the diagram's events, if the history has it.
    end_event: Option<usize>,
    left: i64,
    right: i64,
    top: i64,
    bottom: i64,
}

impl Diagram {
    fn new(history: &History, explainer: &Explainer) -> Self {
        let transactions = &history.transactions;
        let ids = &explainer.shown_transactions;

        // An event's position is its index in the real-time order of the whole history.
        let mut event_positions: Vec<u32> = Vec::new();
        for &id in ids {
            let (start, end) = transactions.span(id);
            event_positions.extend(start.into_iter().chain(end));
        }
        event_positions.sort_unstable();
        let event_index = |position: u32| event_positions.binary_search(&position).ok();

        let event_lines = vec![None; event_positions.len()];
        let mut diagram = Self { row_names: Vec::new(), event_lines, bars: Vec::new(), width: 0, height: 0 };
        for &id in ids {
            let source = transactions.info(id);
            let (start, end) = transactions.span(id);
            let start_event = start.and_then(event_index);
            let end_event = end.and_then(event_index);
            for (event, line) in [(start_event, source.begin), (end_event, source.end)] {
                if let Some(event) = event {
                    diagram.event_lines[event] = line;
                }
            }
            let row = diagram.assign_row(source.process.map(|process| history.clients.names.name(process)));
            diagram.bars.push(Bar {
                transaction: id,
                label: explainer.label(id),
                steps: explainer.describe_steps(id).iter().map(|step| shorten(step)).collect(),
                row,
                start_event,
                end_event,
                ..Bar::default()
            });
        }

        // Events must be far enough apart for the line numbers below them not to overlap.
        let last_line = ids.iter().filter_map(|&id| transactions.info(id).end).max().unwrap_or(0);
        diagram.lay_out_horizontally(14 + CHAR_WIDTH * last_line.to_string().len() as i64);
        diagram.lay_out_vertically();
        diagram
    }

    /// Returns the row of a process, adding a row if the process is new or anonymous.
    fn assign_row(&mut self, process_name: Option<String>) -> usize {
        let existing_row = self.row_names.iter().position(|name| Some(name) == process_name.as_ref());
        existing_row.unwrap_or_else(|| {
            self.row_names.push(process_name.unwrap_or_default());
            self.row_names.len() - 1
        })
    }

    /// Places the events from left to right, each as far left as the bars that end there allow.
    fn lay_out_horizontally(&mut self, min_event_spacing: i64) {
        const FIRST_EVENT_X: i64 = LABEL_WIDTH + PADDING;
        let min_right = |bar: &Bar, event_xs: &[i64]| {
            bar.start_event.map_or(FIRST_EVENT_X, |event| event_xs[event]) + bar.min_width()
        };

        let mut event_xs: Vec<i64> = Vec::new();
        for event in 0..self.event_lines.len() {
            let mut x = event_xs.last().map_or(FIRST_EVENT_X, |previous| previous + min_event_spacing);
            for bar in self.bars.iter().filter(|bar| bar.end_event == Some(event)) {
                x = x.max(min_right(bar, &event_xs));
            }
            event_xs.push(x);
        }

        // A bar without a completion extends a little past everything else.
        let mut right_edge = event_xs.last().copied().unwrap_or(LABEL_WIDTH);
        for bar in self.bars.iter().filter(|bar| bar.end_event.is_none()) {
            right_edge = right_edge.max(min_right(bar, &event_xs));
        }
        right_edge += 12;

        for bar in &mut self.bars {
            bar.right = bar.end_event.map_or(right_edge, |event| event_xs[event]);
            // A bar without an invocation is only as wide as its text.
            bar.left = bar.start_event.map_or(bar.right - bar.min_width(), |event| event_xs[event]);
        }
        self.width = right_edge + RIGHT_MARGIN;
    }

    /// Stacks the rows. Each is as high as its tallest bar.
    fn lay_out_vertically(&mut self) {
        let mut row_top = TOP_MARGIN;
        for row in 0..self.row_names.len() {
            let mut row_bottom = row_top;
            for bar in self.bars.iter_mut().filter(|bar| bar.row == row) {
                let text_lines = 1 + bar.steps.len() as i64;
                bar.top = row_top;
                bar.bottom = row_top + PADDING + LINE_HEIGHT * text_lines;
                row_bottom = row_bottom.max(bar.bottom);
            }
            row_top = row_bottom + ROW_GAP;
        }
        self.height = row_top - ROW_GAP + BOTTOM_MARGIN;
    }

    fn write(&self, witness: &Witness, out: &mut String) {
        let Self { width, height, .. } = self;
        let _ = writeln!(
            out,
            "<figure><svg role=\"img\" aria-label=\"Dependency graph of the transactions. The text below describes each dependency.\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">"
        );
        self.write_rows(out);
        for bar in &self.bars {
            bar.write(out);
        }
        if let Witness::Cycle(dependencies) = witness {
            let find_bar = |transaction: u32| self.bars.iter().find(|bar| bar.transaction == transaction);
            for (number, dependency) in (1..).zip(dependencies) {
                if let (Some(from), Some(to)) = (find_bar(dependency.from), find_bar(dependency.to)) {
                    Arrow::between(from, to, *width).write(number, &dependency.dependency, out);
                }
            }
        }
        self.write_axis(out);
        out.push_str("</svg><figcaption>Each arrow points to a transaction that must come later. A dashed arrow is an anti-dependency: a read that missed a write. The axis shows line numbers in the history.</figcaption></figure>\n");
    }

    /// Writes each row's name and guide line.
    fn write_rows(&self, out: &mut String) {
        for (row, name) in self.row_names.iter().enumerate() {
            let Some(first_bar) = self.bars.iter().find(|bar| bar.row == row) else { continue };
            let y = first_bar.top + 15;
            let label = if name.is_empty() { "?".to_owned() } else { shorten(&format!("process {name}")) };
            let _ = writeln!(
                out,
                "<line class=\"row\" x1=\"{LABEL_WIDTH}\" x2=\"{}\" y1=\"{y}\" y2=\"{y}\"/><text x=\"4\" y=\"{}\">{}</text>",
                self.width,
                y + 5,
                escape(&label)
            );
        }
    }

    /// Writes the history line of each event below the edge of its bar.
    fn write_axis(&self, out: &mut String) {
        for (event, line) in self.event_lines.iter().enumerate() {
            if let Some(line) = line
                && let Some(x) = self.bars.iter().find_map(|bar| bar.edge_at(event))
            {
                let y = self.height - 6;
                let _ = writeln!(
                    out,
                    "<text class=\"dim\" text-anchor=\"middle\" x=\"{x}\" y=\"{y}\">{line}</text>"
                );
            }
        }
    }
}

impl Bar {
    /// The width that the text needs. At least three characters fit, for the label.
    fn min_width(&self) -> i64 {
        let longest_step = self.steps.iter().map(|step| step.chars().count()).max().unwrap_or(0);
        longest_step.max(3) as i64 * CHAR_WIDTH + 2 * PADDING
    }

    /// The x coordinate of the edge that belongs to `event`, if the bar starts or ends there.
    fn edge_at(&self, event: usize) -> Option<i64> {
        if self.start_event == Some(event) {
            Some(self.left)
        } else if self.end_event == Some(event) {
            Some(self.right)
        } else {
            None
        }
    }

    /// The point that is `percent` of the way along the top edge.
    fn on_top_edge(&self, percent: i64) -> Point {
        Point { x: self.left + (self.right - self.left) * percent / 100, y: self.top }
    }

    /// The point that is `percent` of the way along the bottom edge.
    fn on_bottom_edge(&self, percent: i64) -> Point {
        Point { y: self.bottom, ..self.on_top_edge(percent) }
    }

    fn middle_of_right_edge(&self) -> Point {
        Point { x: self.right, y: (self.top + self.bottom) / 2 }
    }

    fn write(&self, out: &mut String) {
        let Self { left, right, top, bottom, label, .. } = self;
        let is_open_ended = self.start_event.is_none() || self.end_event.is_none();
        // The first rectangle is opaque and hides the row's guide line. The second one is translucent.
        for class in ["under", if is_open_ended { "bar open" } else { "bar" }] {
            let _ = write!(
                out,
                "<rect class=\"{class}\" x=\"{left}\" y=\"{top}\" width=\"{}\" height=\"{}\" rx=\"6\"/>",
                right - left,
                bottom - top
            );
        }
        let text_x = left + PADDING;
        let mut text_y = top + LINE_HEIGHT;
        let _ = writeln!(out, "<text class=\"name\" x=\"{text_x}\" y=\"{text_y}\">{label}</text>");
        for step in &self.steps {
            text_y += LINE_HEIGHT;
            let _ = writeln!(out, "<text x=\"{text_x}\" y=\"{text_y}\">{}</text>", escape(step));
        }
    }
}

#[derive(Clone, Copy)]
struct Point {
    x: i64,
    y: i64,
}

impl Point {
    fn offset(self, dx: i64, dy: i64) -> Self {
        Self { x: self.x + dx, y: self.y + dy }
    }
}

/// Formats a point for an SVG path.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.x, self.y)
    }
}

/// A cubic Bézier curve from `start` to `tip`, with an arrowhead.
struct Arrow {
    start: Point,
    start_control: Point,
    tip_control: Point,
    tip: Point,
    /// The middle of the arrowhead's base.
    head_base: Point,
}

impl Arrow {
    fn between(from: &Bar, to: &Bar, diagram_width: i64) -> Self {
        if from.row.abs_diff(to.row) > 1 {
            // Curve through the right margin to avoid the rows in between.
            let start = from.middle_of_right_edge();
            let tip = to.middle_of_right_edge();
            let margin_x = diagram_width - 20;
            return Self {
                start,
                start_control: Point { x: margin_x, y: start.y },
                tip_control: Point { x: margin_x, y: tip.y },
                tip,
                head_base: tip.offset(ARROWHEAD_LENGTH, 0),
            };
        }
        // Downward arrows attach on the left and upward arrows on the right, so that they do not overlap. An arrow
        // within a row arches over the bars.
        match from.row.cmp(&to.row) {
            Ordering::Less => Self::vertical(from.on_bottom_edge(30), 26, to.on_top_edge(30), -26),
            Ordering::Greater => Self::vertical(from.on_top_edge(70), -26, to.on_bottom_edge(70), 26),
            Ordering::Equal => Self::vertical(from.on_top_edge(60), -34, to.on_top_edge(40), -34),
        }
    }

    /// An arrow that leaves and arrives vertically. Each control point is `dy` pixels below its end of the curve.
    fn vertical(start: Point, start_dy: i64, tip: Point, tip_dy: i64) -> Self {
        Self {
            start,
            start_control: start.offset(0, start_dy),
            tip_control: tip.offset(0, tip_dy),
            tip,
            head_base: tip.offset(0, ARROWHEAD_LENGTH * tip_dy.signum()),
        }
    }

    /// Writes the arrow, and labels its midpoint with the `number` of the sentence that explains it.
    fn write(&self, number: usize, reason: &Dependency, out: &mut String) {
        let Self { start, start_control, tip_control, tip, head_base } = *self;
        // Reads that missed a write are dashed, and edges from process or real-time order are dimmed.
        let class = match reason {
            Dependency::ReadWrite { .. } => " missed",
            Dependency::Session | Dependency::RealTime => " order",
            Dependency::WriteRead { .. } | Dependency::WriteWrite { .. } => "",
        };
        let _ = write!(
            out,
            "<path class=\"edge{class}\" d=\"M{start}C{start_control} {tip_control} {head_base}\"/>"
        );

        // The head is horizontal or vertical, so swapping x and y gives a perpendicular direction. Each
        // corner is 5/8 of the head's length from the middle of its base.
        let corner_dx = (head_base.y - tip.y) * 5 / 8;
        let corner_dy = (head_base.x - tip.x) * 5 / 8;
        let _ = write!(
            out,
            "<path class=\"head{class}\" d=\"M{tip}L{}L{}z\"/>",
            head_base.offset(corner_dx, corner_dy),
            head_base.offset(-corner_dx, -corner_dy)
        );

        // This is the Bézier formula at t = 1/2.
        let x = (start.x + 3 * start_control.x + 3 * tip_control.x + tip.x) / 8;
        let y = (start.y + 3 * start_control.y + 3 * tip_control.y + tip.y) / 8;
        let _ = writeln!(
            out,
            "<circle class=\"mark\" cx=\"{x}\" cy=\"{y}\" r=\"10\"/><text text-anchor=\"middle\" x=\"{x}\" y=\"{}\">{number}</text>",
            y + 5
        );
    }
}

/// Shortens a label by cutting out its middle. The end is kept because it identifies the version of a list.
fn shorten(label: &str) -> String {
    let chars: Vec<char> = label.chars().collect();
    if chars.len() <= MAX_LABEL_CHARS {
        return label.to_owned();
    }
    let half = MAX_LABEL_CHARS / 2;
    chars[..half - 1].iter().chain(&['…']).chain(&chars[chars.len() - half..]).collect()
}
