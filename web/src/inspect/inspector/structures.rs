//! Draws the data structures that a node can expose: strips of key ranges, and trees.
//!
//! A *hue* is a number that selects a color. It identifies a shard if `hues_are_shards`, or else a term.

use netsplit_lab::present::frame::{RangeFrame, TreeRowFrame};

use super::view::section_title;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::theme;

// The size of a strip in SVG units. CSS scales it to the panel.
const STRIP_WIDTH: f64 = 300.0;
const STRIP_HEIGHT: f64 = 24.0;
/// The approximate width of a character in a range's label.
const CHAR_WIDTH: f64 = 7.0;
/// Tables and trees are cut off after this many rows.
pub(super) const MAX_ROWS: usize = 200;
/// Deeper rows of a tree are indented no further.
const MAX_INDENT_LEVEL: u8 = 5;

/// Draws `ranges` side by side in key order, each with a width proportional to its size.
pub fn range_strip(name: &str, ranges: &[RangeFrame], hues_are_shards: bool) -> El {
    let total_size = ranges.iter().map(|range| f64::from(range.width)).sum::<f64>().max(1.0);
    let mut x = 0.0;
    let mut shapes = Vec::new();
    for RangeFrame { label, width: size, hue, is_stable: is_solid } in ranges {
        let width = f64::from(*size) / total_size * STRIP_WIDTH;
        let modifier = if *is_solid { "" } else { " open" };
        let rect = el("rect")
            .class(format!("{}{modifier}", theme::hue_class(*hue, hues_are_shards)))
            .attr("x", format!("{x:.2}"))
            .attr("y", "1")
            .attr("width", format!("{:.2}", (width - 1.0).max(0.5)))
            .attr("height", format!("{}", STRIP_HEIGHT - 2.0));
        shapes.push(rect.child(el("title").child(label)));
        if width > CHAR_WIDTH * (label.chars().count() as f64 + 0.5) {
            let center_x = format!("{:.2}", x + width / 2.0);
            shapes.push(el("text").attr("x", center_x).attr("y", "16").child(label));
        }
        x += width;
    }
    let drawing = el("svg")
        .class("ranges")
        .attr("viewBox", format!("0 0 {STRIP_WIDTH} {STRIP_HEIGHT}"))
        .attr("role", "img")
        .attr("aria-label", describe_shares(ranges, total_size))
        .children(shapes);
    el("section").child(section_title(&format::sentence_case(name), String::new())).child(drawing)
}

/// Sums the ranges that have the same label, for screen readers: "n1 50 %, n2 30 %, n3 20 %".
fn describe_shares(ranges: &[RangeFrame], total_size: f64) -> String {
    let mut shares: Vec<(&str, f64)> = Vec::new();
    for RangeFrame { label, width: size, .. } in ranges {
        let share = f64::from(*size) / total_size * 100.0;
        match shares.iter_mut().find(|(owner, _)| owner == label) {
            Some((_, sum)) => *sum += share,
            None => shares.push((label, share)),
        }
    }
    shares.iter().map(|(label, share)| format!("{label} {share:.0} %")).collect::<Vec<_>>().join(", ")
}

/// Renders a tree as an indented list. `rows` must be in pre-order, with each row before its children.
pub fn tree(name: &str, rows: &[TreeRowFrame], hues_are_shards: bool) -> El {
    let row = |TreeRowFrame { depth, label, value, hue }: &TreeRowFrame| {
        el("li")
            .class(format!("level{}", (*depth).min(MAX_INDENT_LEVEL)))
            .attr("aria-level", (depth + 1).to_string())
            .attr("role", "treeitem")
            .child(el("span").child(label))
            .child(value_with_swatch(value, *hue, hues_are_shards))
    };
    let list = el("ul").class("tree").attr("role", "tree").attr("aria-label", name.to_owned());
    el("section")
        .child(section_title(&format::sentence_case(name), String::new()))
        .child(list.children(rows.iter().take(MAX_ROWS).map(row)))
}

/// Renders a value after a color swatch. Hue 0 has no swatch.
pub(super) fn value_with_swatch(value: &str, hue: u32, hues_are_shards: bool) -> El {
    let swatch =
        (hue > 0).then(|| el("i").class(format!("swatch {}", theme::hue_class(hue, hues_are_shards))));
    el("b").child(swatch).child(value.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_summed_per_owner() {
        let range = |label: &str, size: u32| RangeFrame {
            label: label.to_owned(),
            width: size,
            hue: 1,
            is_stable: true,
        };
        let ranges = [range("n1", 10), range("n2", 30), range("n1", 40), range("n3", 20)];
        assert_eq!(describe_shares(&ranges, 100.0), "n1 50 %, n2 30 %, n3 20 %");
    }
}
