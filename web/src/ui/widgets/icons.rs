//! Icons from the SVG sprite in `web/index.html`, and the glyphs of message types.

use netsplit_lab::LegendEntry;
use netsplit_lab::catalog::ids::Shape;

use super::dom::{El, el, fragment};

/// Builds the icon with this sprite id. `size` is a CSS class such as `"i16"`, or empty for the default size.
pub fn icon(id: &str, size: &str) -> El {
    let class = if size.is_empty() { "i".to_owned() } else { format!("i {size}") };
    decorative_svg("0 0 24 24", class).child(el("use").attr("href", format!("#{id}")))
}

/// Builds an icon from path data. Unlike the sprite, it downloads only with the part that uses it.
pub fn path_icon(path: &'static str) -> El {
    decorative_svg("0 0 24 24", "i".to_owned()).child(el("path").attr("d", path))
}

/// Starts an SVG element that is hidden from screen readers.
pub fn decorative_svg(view_box: &'static str, class: String) -> El {
    el("svg").class(class).attr("viewBox", view_box).attr("aria-hidden", true)
}

/// Builds a message type's glyph for legends and lists. Its role sets the color.
pub fn message_glyph(kind: &LegendEntry) -> El {
    glyph(&kind.role, shape_element(kind.shape()))
}

/// Builds the glyph for a message whose type is not in the legend.
pub fn unknown_message_glyph() -> El {
    glyph("", shape_element(Shape::Circle))
}

/// Builds the cross that stands for a lost message in the legend.
pub fn lost_message_glyph() -> El {
    let cross = outlined(el("path").attr("d", "m-4-4 8 8m0-8-8 8"), "2");
    glyph("fault", cross.attr("stroke-linecap", "round"))
}

/// Wraps `body` in an SVG element with the CSS class `g-COLOR`.
fn glyph(color: &str, body: El) -> El {
    decorative_svg("-7 -7 14 14", format!("g-{color}")).child(body)
}

fn outlined(element: El, width: &'static str) -> El {
    element.attr("fill", "none").attr("stroke", "currentColor").attr("stroke-width", width)
}

/// Draws a shape, centered on the origin.
fn shape_element(shape: Shape) -> El {
    let square = |corner: &'static str, side: &'static str, radius: &'static str| {
        el("rect")
            .attr("x", corner)
            .attr("y", corner)
            .attr("width", side)
            .attr("height", side)
            .attr("rx", radius)
    };
    let path = |d: &'static str| el("path").attr("d", d);
    let filled = |el: El| el.attr("fill", "currentColor");
    match shape {
        Shape::Square => filled(square("-5.5", "11", "2")),
        Shape::HollowSquare => outlined(square("-4.75", "9.5", "1.5"), "1.8"),
        Shape::TickSquare => fragment()
            .child(outlined(square("-5", "10", "1.5"), "1.6"))
            .child(outlined(path("m-2.4.2 1.7 1.7 3.2-3.6"), "1.5")),
        Shape::Diamond => filled(path("M0-6.500 6.500 0 0 6.500-6.500 0Z")),
        Shape::Triangle => filled(path("M0-6 6 5H-6Z")),
        Shape::HollowTriangle => outlined(path("M0-5.500 5.500 4.500H-5.500Z"), "1.6"),
        Shape::HollowCircle => outlined(el("circle").attr("r", "4.75"), "1.8"),
        Shape::Pill => filled(
            el("rect")
                .attr("x", "-7")
                .attr("y", "-3.500")
                .attr("width", "14")
                .attr("height", "7")
                .attr("rx", "3.500"),
        ),
        Shape::Hexagon => filled(path("M6 0 3 5.200H-3L-6 0-3-5.200H3Z")),
        Shape::Circle => filled(el("circle").attr("r", "5.5")),
    }
}
