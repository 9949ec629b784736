//! SVG shapes that the timeline and the charts share.

use super::dom::{El, el};

/// A run's mark: each has a shape of its own.
pub fn run_marker(run: usize, x: f64, y: f64) -> El {
    let d = match run {
        0 => format!("M{x} {}l6.500 6.500-6.500 6.500-6.500-6.500z", y - 6.5),
        1 => format!("M{} {}h11v11h-11z", x - 5.5, y - 5.5),
        _ => format!("M{} {}l6.500 11h-13z", x, y - 6.0),
    };
    path(["rm ra", "rm rb", "rm rc"][run.min(2)], d)
}

/// A run's mark beside a word.
pub fn run_marker_icon(run: usize) -> El {
    el("svg")
        .class("rk")
        .attr("viewBox", "-7 -7 14 14")
        .attr("aria-hidden", true)
        .child(run_marker(run, 0.0, 0.0))
}

/// About how wide the words beside a lane's marks are.
pub fn estimate_text_width(words: &str) -> f64 {
    6.0 * words.chars().count() as f64
}

/// Pixels.
pub fn px(value: f64) -> String {
    format!("{value:.1}")
}

/// A rectangle.
pub fn rect(class: &'static str, x: f64, y: f64, width: f64, height: String) -> El {
    el("rect").class(class).attr("x", px(x)).attr("y", px(y)).attr("width", px(width)).attr("height", height)
}

/// A text.
pub fn svg_text(class: &'static str, x: String, y: String) -> El {
    el("text").class(class).attr("x", x).attr("y", y)
}

/// A line.
pub fn path(class: &'static str, d: String) -> El {
    el("path").class(class).attr("d", d)
}

/// Slanted lines across a block.
pub fn hatch(x: f64, y: f64, width: f64, height: f64) -> El {
    let lines = (width / 6.0) as usize;
    let slant = |at: usize| {
        let at = x + at as f64 * 6.0;
        let foot = (at - height * 0.6).max(x);
        format!("M{at:.1} {y}L{foot:.1} {:.1}", y + (at - foot) / 0.6)
    };
    path("fhatch", (1..lines.min(400)).map(slant).collect())
}
