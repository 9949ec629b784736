//! Turns the stage's shapes into SVG elements, in the colors of the current theme.

use netsplit_lab::stage::{Align, Color, Figure, Shape, svg};

use super::dom::{El, el};

/// Builds a group with one element per shape.
pub fn shape_group(shapes: &[Shape]) -> El {
    el("g").attr("stroke-linejoin", "round").children(shapes.iter().map(shape_element))
}

pub fn shape_element(shape: &Shape) -> El {
    let styled = |tag: &'static str| {
        let attributes = svg::attributes(shape, &Color::css_variable);
        attributes.into_iter().fold(el(tag), |element, (name, value)| element.attr(name, value))
    };
    let Figure::Text(bounds, font, align, text) = &shape.figure else {
        return styled("path").attr("d", svg::path_data(&shape.figure));
    };
    let anchor = match align {
        Align::Left => None,
        Align::Center => Some("middle"),
        Align::Right => Some("end"),
    };
    styled("text")
        .attr("x", svg::coordinate(align.position(*bounds).x))
        .attr("y", svg::coordinate(font.baseline(*bounds)))
        .attr("font-size", svg::coordinate(font.size))
        .optional_attr("font-weight", font.bold.then_some("600"))
        .optional_attr("text-anchor", anchor)
        .child(text)
}
