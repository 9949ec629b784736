//! Writes shapes as SVG elements.

use std::fmt::Write as _;

use crate::geometry::{Point, Rect};
use crate::shape::{Align, Color, Figure, Shape};

/// Escapes text for an element or a double-quoted attribute, in XML or HTML. Tabs, line breaks and the characters that
/// XML forbids become spaces.
pub fn escape(text: &str) -> String {
    let allowed =
        text.replace(|character: char| character < ' ' || matches!(character, '\u{fffe}' | '\u{ffff}'), " ");
    allowed.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// Formats a number with at most one decimal.
pub fn coordinate(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    match (tenths.abs() / 10, tenths.abs() % 10) {
        (whole, 0) => format!("{sign}{whole}"),
        (whole, fraction) => format!("{sign}{whole}.{fraction}"),
    }
}

fn write_rect(data: &mut String, area: Rect, radius: f64) {
    let r = radius.min(area.width / 2.0).min(area.height / 2.0);
    let [x, y, w, h, r] =
        [area.x + r, area.y, area.width - r * 2.0, area.height - r * 2.0, r].map(coordinate);
    if r == "0" {
        let _ = write!(data, "M{x} {y}h{w}v{h}h-{w}z");
        return;
    }
    let corner = format!("a{r} {r} 0 0 1 ");
    let _ = write!(
        data,
        "M{x} {y}h{w}{corner}{r} {r}v{h}{corner}-{r} {r}h-{w}{corner}-{r}-{r}v-{h}{corner}{r}-{r}z"
    );
}

fn write_polyline(data: &mut String, points: &[Point]) {
    for (index, at) in points.iter().enumerate() {
        let _ =
            write!(data, "{}{} {}", if index == 0 { 'M' } else { ' ' }, coordinate(at.x), coordinate(at.y));
    }
    if points.len() > 2 && points.first() == points.last() {
        data.push('z');
    }
}

/// Returns a figure as the data of an SVG path, which is empty for text.
pub fn path_data(figure: &Figure) -> String {
    let mut data = String::new();
    match figure {
        Figure::Rects { rects: areas, radius } => {
            areas.iter().for_each(|area| write_rect(&mut data, *area, *radius))
        }
        Figure::Paths(paths) => paths.iter().for_each(|points| write_polyline(&mut data, points)),
        Figure::Text(..) => {}
    }
    data
}

/// Returns a shape's presentation attributes. `css_color` returns the CSS value of a color.
pub fn attributes(shape: &Shape, css_color: &dyn Fn(Color) -> String) -> Vec<(&'static str, String)> {
    let mut attributes = vec![("fill", shape.fill.map_or("none".to_owned(), |fill| css_color(fill.color)))];
    let percent = |opacity: f64| format!("{}%", coordinate(opacity * 100.0));
    if let Some(fill) = shape.fill
        && fill.opacity < 1.0
    {
        attributes.push(("fill-opacity", percent(fill.opacity)));
    }
    attributes.extend(shape.font_family.map(|family| ("font-family", family.to_owned())));
    if let Some(stroke) = shape.stroke {
        attributes
            .extend([("stroke", css_color(stroke.paint.color)), ("stroke-width", coordinate(stroke.width))]);
        if stroke.paint.opacity < 1.0 {
            attributes.push(("stroke-opacity", percent(stroke.paint.opacity)));
        }
        attributes.extend(stroke.dash.map(|dash| ("stroke-dasharray", dash.map(coordinate).join(" "))));
    }
    attributes
}

/// Returns a group with one element per shape. Text inherits its font family, unless its shape has one.
pub fn group(shapes: &[Shape], css_color: &dyn Fn(Color) -> String) -> String {
    let mut out = String::from("<g stroke-linejoin=\"round\">");
    for shape in shapes {
        let style: String =
            attributes(shape, css_color).iter().map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
        let _ = match &shape.figure {
            Figure::Text(bounds, font, align, text) => {
                let [x, y, size] =
                    [align.position(*bounds).x, font.baseline(*bounds), font.size].map(coordinate);
                let anchor = match align {
                    Align::Left => "",
                    Align::Center => " text-anchor=\"middle\"",
                    Align::Right => " text-anchor=\"end\"",
                };
                let weight = if font.bold { " font-weight=\"600\"" } else { "" };
                write!(
                    out,
                    "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\"{weight}{anchor}{style}>{}</text>",
                    escape(text)
                )
            }
            Figure::Rects { rects: areas, radius } if areas.len() == 1 && *radius > 0.0 => {
                let Rect { x, y, width, height } = areas[0];
                let [x, y, width, height, radius] =
                    [x, y, width, height, radius.min(width.min(height) / 2.0)].map(coordinate);
                write!(
                    out,
                    "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\"{style}/>"
                )
            }
            figure => write!(out, "<path d=\"{}\"{style}/>", path_data(figure)),
        };
    }
    out + "</g>"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_cannot_become_markup() {
        assert_eq!(escape("<a href=\"x\">&\u{0}"), "&lt;a href=&quot;x&quot;&gt;&amp; ");
    }

    #[test]
    fn numbers_are_short() {
        assert_eq!([3.0, -0.26, 12.04, -0.01].map(coordinate), ["3", "-0.3", "12", "0"]);
    }
}
