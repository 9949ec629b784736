//! What a node shows that is neither a fact nor a table: strips of ranges, and trees.

use super::title;
use crate::model::format;
use crate::stage::theme;
use crate::view::dom::{El, el};

/// Width and height of a strip in its own units; the page scales it.
const BOX: (f64, f64) = (300.0, 24.0);
/// A letter needs so much of the width.
const LETTER: f64 = 7.0;

/// Ranges side by side, in the order of their keys: each as wide as its part of the whole.
pub fn strip((name, ranges): &(String, Vec<(String, u32, u32, bool)>), shards: bool) -> El {
    let whole = ranges.iter().map(|(_, width, ..)| f64::from(*width)).sum::<f64>().max(1.0);
    let mut x = 0.0;
    let mut parts = Vec::new();
    for (label, width, hue, solid) in ranges {
        let wide = f64::from(*width) / whole * BOX.0;
        let open = if *solid { "" } else { " open" };
        let rect = el("rect")
            .class(format!("{}{open}", theme::hue(*hue, shards)))
            .set("x", format!("{x:.2}"))
            .set("y", "1")
            .set("width", format!("{:.2}", (wide - 1.0).max(0.5)))
            .set("height", format!("{}", BOX.1 - 2.0));
        parts.push(rect.with(el("title").with(label)));
        if wide > LETTER * (label.chars().count() as f64 + 0.5) {
            let middle = format!("{:.2}", x + wide / 2.0);
            parts.push(el("text").set("x", middle).set("y", "16").with(label));
        }
        x += wide;
    }
    let drawing = el("svg")
        .class("ranges")
        .set("viewBox", format!("0 0 {} {}", BOX.0, BOX.1))
        .set("role", "img")
        .set("aria-label", words(ranges, whole))
        .each(parts);
    el("section").with(title(&format::sentence_case(name), String::new())).with(drawing)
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
        let swatch = (*hue > 0).then(|| el("i").class(format!("swatch {}", theme::hue(*hue, shards))));
        el("li")
            .class(format!("level{}", (*depth).min(5)))
            .set("aria-level", (depth + 1).to_string())
            .set("role", "treeitem")
            .with(el("span").with(label))
            .with(el("b").with(swatch).with(value))
    };
    let list = el("ul").class("tree").set("role", "tree").set("aria-label", name.clone());
    el("section")
        .with(title(&format::sentence_case(name), String::new()))
        .with(list.each(rows.iter().take(200).map(row)))
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn the_parts_of_one_owner_are_told_together() {
        let part = |label: &str, width: u32| (label.to_owned(), width, 1, true);
        let ranges = [part("n1", 10), part("n2", 30), part("n1", 40), part("n3", 20)];
        assert_eq!(words(&ranges, 100.0), "n1 50 %, n2 30 %, n3 20 %");
    }
}
