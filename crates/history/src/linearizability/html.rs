//! Renders a linearizability report as HTML, with a timeline and a table for each witness.
//!
//! The timeline has one row per process, and draws each operation as a bar from its invocation to its completion.
//! Only the order of events matters, so the history lines on the horizontal axis are evenly spaced.

use std::fmt::Write as _;

use super::{LinearizabilityReport, ViolatedKey, WitnessOperation, key_label};
use crate::html::{escape, page};
use crate::record::{FIRST_NAMED_ID, ProcessNames};
use crate::report::truncate;

// The timeline's dimensions, in pixels.
const LABEL_WIDTH: u64 = 110;
const COLUMN_WIDTH: u64 = 64;
const ROW_HEIGHT: u64 = 46;
const BAR_HEIGHT: u64 = 28;
const MIN_BAR_WIDTH: u64 = 12;
const TOP_MARGIN: u64 = 24;
const RIGHT_MARGIN: u64 = 40;
const AXIS_HEIGHT: u64 = 20;

const MAX_LABEL_CHARS: usize = 18;

pub(super) fn render(report: &LinearizabilityReport, history_name: &str) -> String {
    let mut body = String::new();
    for ViolatedKey { key, line, witness, .. } in &report.violations {
        let Some(witness) = witness else { continue };
        let _ = writeln!(
            body,
            "<h2>{}: witness{}</h2>\n<p>The history stops being linearizable at line {line}. The operations below have no valid order. They would be linearizable if you removed any one of the reads, or any write that was never observed.</p>",
            escape(&key_label(key.as_deref())),
            witness.brute_force_note()
        );
        write_timeline(&witness.operations, &report.clients.names, &mut body);
        write_table(&witness.operations, &report.clients.names, &mut body);
        let order: Vec<String> = witness.valid_order_numbers().map(|number| number.to_string()).collect();
        if !order.is_empty() {
            let _ = writeln!(
                body,
                "<p>A valid order without the highlighted operation: {}.</p>",
                order.join(", ")
            );
        }
    }
    page(&report.title(), history_name, &report.hints, &body)
}

fn write_timeline(operations: &[WitnessOperation], names: &ProcessNames, out: &mut String) {
    // Each history line on which an operation starts or ends gets a column.
    let mut columns: Vec<u64> = operations.iter().map(|operation| operation.invocation_line).collect();
    columns.extend(operations.iter().filter_map(|operation| operation.completion_line));
    columns.sort_unstable();
    columns.dedup();

    // Numbered processes come first, in numeric order. Named processes follow in alphabetical order.
    let row_key =
        |operation: &WitnessOperation| (operation.process.min(FIRST_NAMED_ID), names.name(operation.process));
    let mut rows: Vec<(u64, String)> = operations.iter().map(row_key).collect();
    rows.sort_unstable();
    rows.dedup();

    let width = LABEL_WIDTH + COLUMN_WIDTH * (columns.len() as u64 + 1) + RIGHT_MARGIN;
    let height = TOP_MARGIN + ROW_HEIGHT * rows.len() as u64 + AXIS_HEIGHT;
    let line_x = |line: u64| {
        let column = columns.partition_point(|&other| other < line);
        LABEL_WIDTH + COLUMN_WIDTH * column as u64 + COLUMN_WIDTH / 2
    };
    let row_y = |row: usize| TOP_MARGIN + ROW_HEIGHT * row as u64 + ROW_HEIGHT / 2;

    let _ = writeln!(
        out,
        "<figure><svg role=\"img\" aria-label=\"Timeline of the operations, with one row per process. The table below lists the same operations.\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">"
    );
    for (row, (_, name)) in rows.iter().enumerate() {
        let y = row_y(row);
        let _ = writeln!(
            out,
            "<line class=\"row\" x1=\"{LABEL_WIDTH}\" x2=\"{width}\" y1=\"{y}\" y2=\"{y}\"/><text x=\"4\" y=\"{}\">{}</text>",
            y + 5,
            escape(&truncate(&format!("process {name}"), MAX_LABEL_CHARS))
        );
    }
    for &line in &columns {
        let _ = writeln!(
            out,
            "<text class=\"dim\" text-anchor=\"middle\" x=\"{}\" y=\"{}\">{line}</text>",
            line_x(line),
            height - 6
        );
    }
    for (number, operation) in (1..).zip(operations) {
        let key = row_key(operation);
        let top = row_y(rows.partition_point(|row| *row < key)) - BAR_HEIGHT / 2;
        let left = line_x(operation.invocation_line);
        // An operation that never completed extends to the right edge.
        let right = operation.completion_line.map_or(width - 8, line_x);
        let text = &operation.description.text;
        let _ = writeln!(
            out,
            "<rect class=\"{}\" x=\"{left}\" y=\"{top}\" width=\"{}\" height=\"{BAR_HEIGHT}\" rx=\"6\"><title>{}</title></rect><text x=\"{}\" y=\"{}\">{number} {}</text>",
            bar_classes(operation),
            (right - left).max(MIN_BAR_WIDTH),
            escape(text),
            left + 6,
            top + 19,
            escape(&truncate(text, MAX_LABEL_CHARS))
        );
    }
    out.push_str("</svg><figcaption>Time runs from left to right. The axis shows line numbers in the history.</figcaption></figure>\n");
}

/// Returns a bar's CSS classes. `last` marks the operation that causes the violation, and `open` one that
/// never completed.
fn bar_classes(operation: &WitnessOperation) -> String {
    let mut classes = String::from("bar");
    if operation.description.is_read {
        classes.push_str(" reads");
    }
    if operation.is_last {
        classes.push_str(" last");
    }
    if operation.completion_line.is_none() {
        classes.push_str(" open");
    }
    classes
}

fn write_table(operations: &[WitnessOperation], names: &ProcessNames, out: &mut String) {
    out.push_str("<table><tr><th>#<th>Process<th>Operation<th>Invoked on line<th>Completed on line</tr>\n");
    for (number, operation) in (1..).zip(operations) {
        let class = if operation.is_last { " class=\"last\"" } else { "" };
        let note = if operation.is_last { " (cannot be linearized)" } else { "" };
        let _ = writeln!(
            out,
            "<tr><td>{number}<td>{}<td{class}><code>{}</code>{note}<td>{}<td>{}</tr>",
            escape(&names.name(operation.process)),
            escape(&operation.description.text),
            operation.invocation_line,
            operation.completion_line.map_or_else(|| "never".to_owned(), |line| line.to_string())
        );
    }
    out.push_str("</table>\n");
}
