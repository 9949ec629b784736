//! Exports the stage as a self-contained SVG file, in the colors of the page's light theme.

use std::fmt::Write as _;

use netsplit_stage::poster::Poster;
use netsplit_stage::svg::{escape, group};
use netsplit_stage::{Actor, Color, InFlight, Options, Point, Shape, Size, Snapshot, describe_board};

const TOKENS: &str = include_str!("../../../../../static/css/tokens.css");

/// The usual size of the map and the board together.
pub const DEFAULT_SIZE: Size = Size { width: 1280.0, height: 520.0 };

/// Returns the value of a CSS custom property in the light theme. Programs other than browsers do not support
/// custom properties, so the file must contain the values.
pub fn light_theme_value(name: &str) -> &'static str {
    // The light theme and the aliases come after the dark theme.
    let declaration = TOKENS.rsplit_once(&format!("--{name}:")).map_or("", |(_, rest)| rest);
    let value = declaration.split(';').next().unwrap_or_default().trim();
    value.strip_prefix("var(--").map_or(value, |alias| light_theme_value(alias.trim_end_matches(')')))
}

/// Renders the map and the board, with a caption and the counters above them and the legend below.
pub(crate) fn svg(
    snapshot: &Snapshot,
    options: &Options,
    messages: &[InFlight],
    title: &str,
    caption: &str,
) -> String {
    let poster = Poster::new(snapshot, options, messages, caption);
    let nodes = snapshot.actors.iter().map(Actor::description);
    let description: Vec<String> = nodes.chain(describe_board(snapshot)).collect();
    document(
        Size { width: options.width, height: poster.height },
        title,
        &description.join(". "),
        &poster.layers,
    )
}

/// Writes an SVG file with groups of shapes, each at its offset.
pub fn document(size: Size, title: &str, description: &str, layers: &[(Point, Vec<Shape>)]) -> String {
    let css_color = |color: Color| light_theme_value(color.token()).to_owned();
    let (width, height) = (size.width.ceil(), size.height.ceil());
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" aria-labelledby=\"title desc\" font-family=\"{}\">\n<title id=\"title\">{}</title>\n<desc id=\"desc\">{}</desc>\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n",
        escape(light_theme_value("font-ui")),
        escape(title),
        escape(description),
        css_color(Color::STAGE),
    );
    for (offset, shapes) in layers {
        let _ = writeln!(
            out,
            "<g transform=\"translate({:.1} {:.1})\">{}</g>",
            offset.x,
            offset.y,
            group(shapes, &css_color)
        );
    }
    out + "</svg>\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn aliases_resolve_to_the_light_theme() {
        assert_eq!(
            ["stage", "fault", "msg-client"].map(light_theme_value),
            ["#ffffff", "#ab1f03", "#16191d"]
        );
    }
}
