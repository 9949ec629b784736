//! The style sheet's colors, in the forms that canvas drawing needs. They are read whenever the theme changes.
//!
//! A *hue* is a number that a system assigns to a node or a log entry, such as a term or a shard. Hue 0 is
//! neutral, and the others cycle through a small palette.

use netsplit_lab::catalog::ids::Role;

const TERM_COLOR_COUNT: u32 = 5;
const SHARD_COLOR_COUNT: u32 = 6;
/// How much of a node's color is mixed into the background for its interior.
const FILL_OPACITY: f64 = 0.13;

/// Each message role with the suffix of its CSS property, `--msg-…`.
pub const MESSAGE_ROLES: [(Role, &str); 6] = [
    (Role::Append, "append"),
    (Role::VoteRequest, "voteq"),
    (Role::Vote, "vote"),
    (Role::Client, "client"),
    (Role::Data, "data"),
    (Role::Gossip, "gossip"),
];

/// A color as red, green and blue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rgb(pub u8, pub u8, pub u8);

impl Rgb {
    /// Parses `#rrggbb`, `#rgb` or `rgb(r, g, b)`.
    pub fn parse(text: &str) -> Option<Self> {
        if let Some((_, arguments)) = text.split_once("rgb") {
            let mut channels =
                arguments.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse().ok());
            return Some(Self(channels.next()?, channels.next()?, channels.next()?));
        }
        let digits = text.trim().strip_prefix('#')?;
        let hex = |start: usize, len: usize| u8::from_str_radix(digits.get(start..start + len)?, 16).ok();
        match digits.len() {
            6 => Some(Self(hex(0, 2)?, hex(2, 2)?, hex(4, 2)?)),
            3 => Some(Self(hex(0, 1)? * 0x11, hex(1, 1)? * 0x11, hex(2, 1)? * 0x11)),
            _ => None,
        }
    }

    /// Returns the result of painting this color over `background` with an opacity from 0 to 1.
    pub fn blend_over(self, background: Self, opacity: f64) -> Self {
        let mix = |a: u8, b: u8| (f64::from(a) * opacity + f64::from(b) * (1.0 - opacity)).round() as u8;
        Self(mix(self.0, background.0), mix(self.1, background.1), mix(self.2, background.2))
    }

    pub fn to_array(self) -> [u8; 3] {
        [self.0, self.1, self.2]
    }

    /// Formats the color as `#rrggbb`.
    pub fn to_css(self) -> String {
        format!("#{:02x}{:02x}{:02x}", self.0, self.1, self.2)
    }
}

/// A palette color and its variants.
#[derive(Clone, Debug, Default)]
pub struct Color {
    /// The color itself, for strokes and solid fills.
    pub css: String,
    /// A light tint for the interior of a node.
    pub fill: String,
    /// The color itself, for the rasterizer.
    pub rgb: [u8; 3],
}

/// The colors and the font of the current theme. Strings are CSS values.
#[derive(Clone, Debug, Default)]
pub struct Theme {
    /// The background of the stage.
    pub background: String,
    /// The interior of a node without a hue.
    pub raised: String,
    pub text: String,
    /// The color for text on a background of `text`.
    pub text_inverse: String,
    /// The color for secondary text.
    pub text_muted: String,
    /// The color for the least important text.
    pub text_faint: String,
    /// The color for outlines.
    pub line_strong: String,
    /// The color for faults and lost messages.
    pub fault: String,
    /// The color for the focus and the selection.
    pub focus: String,
    /// One color for each of [`MESSAGE_ROLES`].
    pub message_colors: Vec<Color>,
    /// The neutral color, followed by the palette for terms.
    pub term_colors: Vec<Color>,
    /// The neutral color, followed by the palette for shards.
    pub shard_colors: Vec<Color>,

    // Copies of the colors above, for the rasterizer.
    pub text_muted_rgb: [u8; 3],
    pub text_rgb: [u8; 3],
    pub line_strong_rgb: [u8; 3],
    pub text_faint_rgb: [u8; 3],
    pub fault_rgb: [u8; 3],

    /// The font family.
    pub font: String,
}

impl Theme {
    /// Builds a theme from CSS custom properties. A color that cannot be parsed becomes gray.
    pub fn from_css(read_property: impl Fn(&str) -> String) -> Self {
        let rgb = |name: &str| Rgb::parse(&read_property(name)).unwrap_or(Rgb(128, 128, 128));
        let css = |name: &str| rgb(name).to_css();
        let background = rgb("--stage");
        let color = |name: &str| {
            let base = rgb(name);
            Color {
                css: base.to_css(),
                fill: base.blend_over(background, FILL_OPACITY).to_css(),
                rgb: base.to_array(),
            }
        };
        let palette = |prefix: &str, count: u32| {
            let mut colors = vec![color("--ink-2")];
            colors.extend((1..=count).map(|number| color(&format!("--{prefix}-{number}"))));
            colors
        };
        Self {
            background: background.to_css(),
            raised: css("--raised"),
            text: css("--ink"),
            text_inverse: css("--ink-inv"),
            text_muted: css("--ink-2"),
            text_faint: css("--ink-3"),
            line_strong: css("--line-3"),
            fault: css("--fault"),
            focus: css("--focus"),
            message_colors: MESSAGE_ROLES.iter().map(|(_, name)| color(&format!("--msg-{name}"))).collect(),
            term_colors: palette("term", TERM_COLOR_COUNT),
            shard_colors: palette("shard", SHARD_COLOR_COUNT),
            text_muted_rgb: rgb("--ink-2").to_array(),
            text_rgb: rgb("--ink").to_array(),
            line_strong_rgb: rgb("--line-3").to_array(),
            text_faint_rgb: rgb("--ink-3").to_array(),
            fault_rgb: rgb("--fault").to_array(),
            font: read_property("--font-ui"),
        }
    }

    /// Returns a hue's color from the shard or the term palette.
    pub fn hue_color(&self, hue: u32, hues_are_shards: bool) -> &Color {
        let palette = if hues_are_shards { &self.shard_colors } else { &self.term_colors };
        &palette[hue_index(hue, hues_are_shards) as usize]
    }

    /// Returns the color for messages with this role.
    pub fn role_color(&self, role: Role) -> &Color {
        let index = MESSAGE_ROLES.iter().position(|(other, _)| *other == role);
        &self.message_colors[index.unwrap_or(0)]
    }
}

/// Returns a hue's index in its palette: 0 for neutral, otherwise 1 to 5 for terms or 1 to 6 for shards.
pub fn hue_index(hue: u32, hues_are_shards: bool) -> u32 {
    let count = if hues_are_shards { SHARD_COLOR_COUNT } else { TERM_COLOR_COUNT };
    if hue == 0 { 0 } else { (hue - 1) % count + 1 }
}

/// Returns a hue's CSS class, such as `t3` for a term or `s3` for a shard.
pub fn hue_class(hue: u32, hues_are_shards: bool) -> String {
    format!("{}{}", if hues_are_shards { 's' } else { 't' }, hue_index(hue, hues_are_shards))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colors_are_parsed_and_blended() {
        assert_eq!(Rgb::parse(" #459ddb"), Some(Rgb(0x45, 0x9d, 0xdb)));
        assert_eq!(Rgb::parse("#fff"), Some(Rgb(255, 255, 255)));
        assert_eq!(Rgb::parse("rgb(1, 20, 255)"), Some(Rgb(1, 20, 255)));
        assert_eq!(Rgb::parse("red"), None);
        assert_eq!(Rgb(255, 255, 255).blend_over(Rgb(0, 0, 0), 0.5).to_css(), "#808080");
    }

    #[test]
    fn hues_wrap_around_and_zero_is_neutral() {
        let theme = Theme::from_css(|_| "#123456".to_owned());
        assert_eq!(
            (hue_index(0, false), hue_index(5, false), hue_index(6, false), hue_index(6, true)),
            (0, 5, 1, 6)
        );
        assert_eq!(theme.hue_color(1234, true).css, "#123456");
    }
}
