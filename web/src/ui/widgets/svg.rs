//! SVG shapes that the timeline and the charts share.

use super::dom::{El, el};

/// Builds the marker for the run with this index, centered on `(x, y)`: a diamond, a square or a triangle.
pub fn run_marker(run: usize, x: f64, y: f64) -> El {
    let d = match run {
        0 => format!("M{x} {}l6.500 6.500-6.500 6.500-6.500-6.500z", y - 6.5),
        1 => format!("M{} {}h11v11h-11z", x - 5.5, y - 5.5),
        _ => format!("M{} {}l6.500 11h-13z", x, y - 6.0),
    };
    // The classes stand for "run marker" and for runs A, B and C.
    path(["rm ra", "rm rb", "rm rc"][run.min(2)], d)
}

/// Builds a run's marker as an inline icon.
pub fn run_marker_icon(run: usize) -> El {
    el("svg")
        .class("rk")
        .attr("viewBox", "-7 -7 14 14")
        .attr("aria-hidden", true)
        .child(run_marker(run, 0.0, 0.0))
}

/// Estimates the width (px) of a label in a timeline lane.
pub fn estimate_text_width(text: &str) -> f64 {
    6.0 * text.chars().count() as f64
}

/// Formats a coordinate with one decimal.
pub fn px(value: f64) -> String {
    format!("{value:.1}")
}

pub fn rect(class: &'static str, x: f64, y: f64, width: f64, height: String) -> El {
    el("rect").class(class).attr("x", px(x)).attr("y", px(y)).attr("width", px(width)).attr("height", height)
}

pub fn svg_text(class: &'static str, x: String, y: String) -> El {
    el("text").class(class).attr("x", x).attr("y", y)
}

pub fn path(class: &'static str, d: String) -> El {
    el("path").class(class).attr("d", d)
}

/// Fills a rectangle with up to 400 diagonal lines, 6 px apart.
pub fn hatch(x: f64, y: f64, width: f64, height: f64) -> El {
    // Each line moves 0.6 px to the left for every pixel that it descends.
    let lines = (width / 6.0) as usize;
    let slant = |index: usize| {
        let top_x = x + index as f64 * 6.0;
        // Lines near the left edge end there, above the bottom.
        let bottom_x = (top_x - height * 0.6).max(x);
        format!("M{top_x:.1} {y}L{bottom_x:.1} {:.1}", y + (top_x - bottom_x) / 0.6)
    };
    path("fhatch", (1..lines.min(400)).map(slant).collect())
}
