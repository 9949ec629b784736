//! Icons: from the one sprite in the document (web/index.html).

use super::dom::{El, el, fragment};

/// An icon by its id.
pub fn icon(id: &str, size: &str) -> El {
    let class = if size.is_empty() { "i".to_owned() } else { format!("i {size}") };
    decorative_svg("0 0 24 24", class).child(el("use").attr("href", format!("#{id}")))
}

/// A picture that says nothing.
pub fn decorative_svg(view: &'static str, class: String) -> El {
    el("svg").class(class).attr("viewBox", view).attr("aria-hidden", true)
}

/// A message's glyph for the legend and the lists.
pub fn message_glyph(role: &str, shape: &str) -> El {
    let square = |at: &'static str, side: &'static str, round: &'static str| {
        el("rect").attr("x", at).attr("y", at).attr("width", side).attr("height", side).attr("rx", round)
    };
    let path = |d: &'static str| el("path").attr("d", d);
    let filled = |el: El| el.attr("fill", "currentColor");
    let drawn = |el: El, width: &'static str| {
        el.attr("fill", "none").attr("stroke", "currentColor").attr("stroke-width", width)
    };
    let body = match shape {
        "square" => filled(square("-5.5", "11", "2")),
        "hollow_square" => drawn(square("-4.75", "9.5", "1.5"), "1.8"),
        "tick_square" => fragment()
            .child(drawn(square("-5", "10", "1.5"), "1.6"))
            .child(drawn(path("m-2.4.2 1.7 1.7 3.2-3.6"), "1.5")),
        "diamond" => filled(path("M0-6.500 6.500 0 0 6.500-6.500 0Z")),
        "triangle" => filled(path("M0-6 6 5H-6Z")),
        "hollow_triangle" => drawn(path("M0-5.500 5.500 4.500H-5.500Z"), "1.6"),
        "hollow_circle" => drawn(el("circle").attr("r", "4.75"), "1.8"),
        "pill" => filled(
            el("rect")
                .attr("x", "-7")
                .attr("y", "-3.500")
                .attr("width", "14")
                .attr("height", "7")
                .attr("rx", "3.500"),
        ),
        "hexagon" => filled(path("M6 0 3 5.200H-3L-6 0-3-5.200H3Z")),
        "cross" => drawn(path("m-4-4 8 8m0-8-8 8"), "2").attr("stroke-linecap", "round"),
        _ => filled(el("circle").attr("r", "5.5")),
    };
    decorative_svg("-7 -7 14 14", format!("g-{role}")).child(body)
}
