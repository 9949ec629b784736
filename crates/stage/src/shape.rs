//! The shapes that a picture consists of.

use netsplit_sim::declare::Role;

use crate::geometry::{Point, Rect};
use crate::metrics::Font;

/// A color of the page's theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Color(&'static str);

impl Color {
    /// The background.
    pub const STAGE: Self = Self("stage");
    /// Cards and panels.
    pub const SURFACE: Self = Self("surface");
    /// Gray boxes.
    pub const RAISED: Self = Self("raised");
    /// Grid lines.
    pub const HAIRLINE: Self = Self("line");
    /// The borders of panels.
    pub const LINE: Self = Self("line-2");
    /// Outlines and links.
    pub const STRONG_LINE: Self = Self("line-3");
    /// Text.
    pub const INK: Self = Self("ink");
    /// Secondary text.
    pub const MUTED: Self = Self("ink-2");
    /// The least important text.
    pub const FAINT: Self = Self("ink-3");
    /// Text on [`Self::INK`].
    pub const INVERSE: Self = Self("ink-inv");
    pub const GOOD: Self = Self("ok");
    /// Waiting and overload.
    pub const WARNING: Self = Self("warn");
    /// Faults and violations.
    pub const BAD: Self = Self("fault");
    /// The selection.
    pub const FOCUS: Self = Self("focus");
    /// Data that stands out, but is neither good nor bad.
    pub const ACCENT: Self = Self("blue");
    /// The two runs of a comparison.
    pub const RUNS: [Self; 2] = [Self("run-a"), Self("run-b")];
    /// The series of a query's result.
    pub const SERIES: &[Self] = &[
        Self("sky"),
        Self("green"),
        Self("indigo"),
        Self("orange"),
        Self("purple"),
        Self("blue"),
        Self("yellow"),
    ];
    const YELLOW_SHARD: Self = Self("shard-6");

    /// Returns the name of the CSS custom property in `tokens.css`, without its leading dashes.
    pub fn token(self) -> &'static str {
        self.0
    }

    /// Returns the CSS value that follows the page's theme.
    pub fn css_variable(self) -> String {
        format!("var(--{})", self.0)
    }

    /// Returns a hue's color from the palette for shards or for terms.
    pub fn of_hue(hue: u32, hues_are_shards: bool) -> Self {
        let palette: &[&str] = if hues_are_shards {
            &["shard-1", "shard-2", "shard-3", "shard-4", "shard-5", Self::YELLOW_SHARD.0]
        } else {
            &["term-1", "term-2", "term-3", "term-4", "term-5"]
        };
        hue.checked_sub(1).map_or(Self::MUTED, |index| Self(palette[index as usize % palette.len()]))
    }

    /// Returns the color of the messages with this role.
    pub fn of_message(role: Role) -> Self {
        Self(match role {
            Role::Append => "msg-append",
            Role::VoteRequest => "msg-voteq",
            Role::Vote => "msg-vote",
            Role::Client => "msg-client",
            Role::Data => "msg-data",
            Role::Gossip => "msg-gossip",
        })
    }

    /// Returns the color for text on a solid fill of this color.
    pub fn contrast(self) -> Self {
        Self(if self == Self::YELLOW_SHARD { "on-yellow" } else { "on-cat" })
    }

    /// Returns the color with an opacity from 0 to 1.
    pub const fn at(self, opacity: f64) -> Paint {
        Paint { color: self, opacity }
    }

    pub const fn stroke(self, width: f64) -> Stroke {
        Stroke { paint: self.at(1.0), width, dash: None }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Paint {
    pub color: Color,
    /// The opacity, from 0 to 1.
    pub opacity: f64,
}

impl From<Color> for Paint {
    fn from(color: Color) -> Self {
        color.at(1.0)
    }
}

/// The style of a line. Joins are round, and ends are flat.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    pub paint: Paint,
    pub width: f64,
    /// The lengths of a dash and of a gap, or `None` for a solid line.
    pub dash: Option<[f64; 2]>,
}

impl Stroke {
    pub fn dashed(self) -> Self {
        Self { dash: Some([4.0, 3.0]), ..self }
    }

    pub fn dotted(self) -> Self {
        Self { dash: Some([2.0, 4.0]), ..self }
    }

    /// Returns the same line with an opacity from 0 to 1.
    pub fn faded(self, opacity: f64) -> Self {
        Self { paint: self.paint.color.at(opacity), ..self }
    }
}

/// The geometry of a [`Shape`].
#[derive(Clone, Debug, PartialEq)]
pub enum Figure {
    /// Rectangles that share a corner radius. A circle is a square whose radius is half its width.
    Rects { rects: Vec<Rect>, radius: f64 },
    /// Polylines. One that ends at its start is closed.
    Paths(Vec<Vec<Point>>),
    /// One line of text, in a rectangle that it must not exceed. The rectangle is as wide as the text's
    /// [estimated width](Font::width), unless the shape has its own [font family](Shape::font_family).
    Text(Rect, Font, Align, String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Left,
    Center,
    Right,
}

impl Align {
    /// Returns the position of text with these bounds, at half its height.
    pub fn position(self, bounds: Rect) -> Point {
        let x = match self {
            Self::Left => bounds.x,
            Self::Center => bounds.center().x,
            Self::Right => bounds.right(),
        };
        Point { x, ..bounds.center() }
    }
}

/// A figure and its style. It is filled first, and then stroked.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub figure: Figure,
    /// The color of the interior, or of the text.
    pub fill: Option<Paint>,
    pub stroke: Option<Stroke>,
    /// The CSS font family of a text that does not use the page's font.
    pub font_family: Option<&'static str>,
    /// Whether it is outside the spotlight. Its paints are already dimmed.
    pub(crate) is_dimmed: bool,
}

impl Shape {
    pub(crate) fn new(figure: Figure, fill: Option<Paint>, stroke: Option<Stroke>) -> Self {
        Self { figure, fill, stroke, font_family: None, is_dimmed: false }
    }

    /// Returns the bounds of a text.
    pub(crate) fn text_area(&self) -> Option<Rect> {
        if let Figure::Text(bounds, ..) = self.figure { Some(bounds) } else { None }
    }
}
