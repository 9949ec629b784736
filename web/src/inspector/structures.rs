//! What a node shows that is neither a fact nor a table: strips of ranges, and trees.

use super::view::section_title;
use crate::stage::theme;
use crate::util::format;
use crate::widgets::dom::{El, el};

/// Width and height of a strip in its own units; the page scales it.
const BOX: (f64, f64) = (300.0, 24.0);
/// A letter needs so much of the width.
const LETTER: f64 = 7.0;

/// Ranges side by side, in the order of their keys: each as wide as its part of the whole.
pub fn range_strip((name, ranges): &(String, Vec<(String, u32, u32, bool)>), shards: bool) -> El {
    let whole = ranges.iter().map(|(_, width, ..)| f64::from(*width)).sum::<f64>().max(1.0);
    let mut x = 0.0;
    let mut parts = Vec::new();
    for (label, width, hue, solid) in ranges {
        let wide = f64::from(*width) / whole * BOX.0;
        let open = if *solid { "" } else { " open" };
        let rect = el("rect")
            .class(format!("{}{open}", theme::hue_class(*hue, shards)))
            .attr("x", format!("{x:.2}"))
            .attr("y", "1")
            .attr("width", format!("{:.2}", (wide - 1.0).max(0.5)))
            .attr("height", format!("{}", BOX.1 - 2.0));
        parts.push(rect.child(el("title").child(label)));
        if wide > LETTER * (label.chars().count() as f64 + 0.5) {
            let middle = format!("{:.2}", x + wide / 2.0);
            parts.push(el("text").attr("x", middle).attr("y", "16").child(label));
        }
        x += wide;
    }
    let drawing = el("svg")
        .class("ranges")
        .attr("viewBox", format!("0 0 {} {}", BOX.0, BOX.1))
        .attr("role", "img")
        .attr("aria-label", words(ranges, whole))
        .children(parts);
    el("section").child(section_title(&format::sentence_case(name), String::new())).child(drawing)
}

/// "n1 24 %, n2 31 % …": who has how much, all parts of each together.
fn words(ranges: &[(String, u32, u32, bool)], whole: f64) -> String {
    let mut shares: Vec<(&str, f64)> = Vec::new();
    for (label, width, ..) in ranges {
        let share = f64::from(*width) / whole * 100.0;
        match shares.iter_mut().find(|(known, _)| known == label) {
            Some((_, sum)) => *sum += share,
            None => shares.push((label, share)),
        }
    }
    shares.iter().map(|(label, share)| format!("{label} {share:.0} %")).collect::<Vec<_>>().join(", ")
}

/// A tree, each row before its children.
pub fn tree((name, rows): &(String, Vec<(u8, String, String, u32)>), shards: bool) -> El {
    let row = |(depth, label, value, hue): &(u8, String, String, u32)| {
        let swatch = (*hue > 0).then(|| el("i").class(format!("swatch {}", theme::hue_class(*hue, shards))));
        el("li")
            .class(format!("level{}", (*depth).min(5)))
            .attr("aria-level", (depth + 1).to_string())
            .attr("role", "treeitem")
            .child(el("span").child(label))
            .child(el("b").child(swatch).child(value))
    };
    let list = el("ul").class("tree").attr("role", "tree").attr("aria-label", name.clone());
    el("section")
        .child(section_title(&format::sentence_case(name), String::new()))
        .child(list.children(rows.iter().take(200).map(row)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_summed_per_owner() {
        let part = |label: &str, width: u32| (label.to_owned(), width, 1, true);
        let ranges = [part("n1", 10), part("n2", 30), part("n1", 40), part("n3", 20)];
        assert_eq!(words(&ranges, 100.0), "n1 50 %, n2 30 %, n3 20 %");
    }
}
