//! The colours of the style sheet, read once per theme.

/// A colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rgb(pub u8, pub u8, pub u8);

impl Rgb {
    /// Reads "#rrggbb", "#rgb" or "rgb(r, g, b)".
    pub fn parse(text: &str) -> Option<Self> {
        if let Some((_, parts)) = text.split_once("rgb") {
            let mut parts = parts.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok());
            return Some(Self(parts.next()?, parts.next()?, parts.next()?));
        }
        let digits = text.trim().strip_prefix('#')?;
        let part = |from: usize, len: usize| u8::from_str_radix(digits.get(from..from + len)?, 16).ok();
        match digits.len() {
            6 => Some(Self(part(0, 2)?, part(2, 2)?, part(4, 2)?)),
            3 => Some(Self(part(0, 1)? * 17, part(1, 1)? * 17, part(2, 1)? * 17)),
            _ => None,
        }
    }

    /// This share of it on `ground`.
    pub fn blend_over(self, ground: Self, share: f64) -> Self {
        let mix = |a: u8, b: u8| (f64::from(a) * share + f64::from(b) * (1.0 - share)).round() as u8;
        Self(mix(self.0, ground.0), mix(self.1, ground.1), mix(self.2, ground.2))
    }

    /// Red, green, blue.
    pub fn to_array(self) -> [u8; 3] {
        [self.0, self.1, self.2]
    }

    /// For a canvas.
    pub fn to_css(self) -> String {
        format!("#{:02x}{:02x}{:02x}", self.0, self.1, self.2)
    }
}

/// A colour with what is made of it.
#[derive(Clone, Debug, Default)]
pub struct Color {
    /// For strokes and fills.
    pub css: String,
    /// The inside of a node.
    pub fill: String,
    /// Text on a filled mark.
    pub text: String,
    /// For dots: red, green, blue.
    pub rgb: [u8; 3],
}

/// All colours that the stage uses.
#[derive(Clone, Debug, Default)]
pub struct Theme {
    /// Ground.
    pub background: String,
    /// Raised ground.
    pub surface: String,
    /// A box at rest.
    pub raised: String,
    /// Text.
    pub text: String,
    /// Text on ink.
    pub text_inverse: String,
    /// Softer.
    pub text_muted: String,
    /// Softest.
    pub text_faint: String,
    /// Hairline.
    pub line_faint: String,
    /// Line.
    pub line: String,
    /// Edge of a box.
    pub line_strong: String,
    /// Faults.
    pub fault: String,
    /// Focus and selection.
    pub focus: String,
    /// By message role: append, vote_request, vote, client, data, gossip.
    pub message_colors: Vec<Color>,
    /// Neutral, then terms.
    pub term_colors: Vec<Color>,
    /// Neutral, then shards.
    pub shard_colors: Vec<Color>,
    /// Text, for dots.
    pub text_muted_rgb: [u8; 3],
    /// The strongest, for dots that are to be seen first.
    pub text_rgb: [u8; 3],
    /// A line, for dots that are hardly there.
    pub line_strong_rgb: [u8; 3],
    /// The softest, for dots.
    pub text_faint_rgb: [u8; 3],
    /// Faults, for dots.
    pub fault_rgb: [u8; 3],
    /// The font.
    pub font: String,
}

impl Theme {
    /// Reads the custom properties through `get`.
    pub fn from_css(get: impl Fn(&str) -> String) -> Self {
        let rgb = |name: &str| Rgb::parse(&get(name)).unwrap_or(Rgb(128, 128, 128));
        let css = |name: &str| rgb(name).to_css();
        let stage = rgb("--stage");
        let ink = |name: &str| {
            let color = rgb(name);
            let on = if color == rgb("--yellow") { "--on-yellow" } else { "--on-cat" };
            Color {
                css: color.to_css(),
                fill: color.blend_over(stage, 0.13).to_css(),
                text: css(on),
                rgb: color.to_array(),
            }
        };
        let set = |prefix: &str, count: usize| {
            let mut all = vec![ink("--ink-2")];
            all.extend((1..=count).map(|at| ink(&format!("--{prefix}-{at}"))));
            all
        };
        let roles = ["append", "voteq", "vote", "client", "data", "gossip"];
        Self {
            background: stage.to_css(),
            surface: css("--surface"),
            raised: css("--raised"),
            text: css("--ink"),
            text_inverse: css("--ink-inv"),
            text_muted: css("--ink-2"),
            text_faint: css("--ink-3"),
            line_faint: css("--line"),
            line: css("--line-2"),
            line_strong: css("--line-3"),
            fault: css("--fault"),
            focus: css("--focus"),
            message_colors: roles.iter().map(|role| ink(&format!("--msg-{role}"))).collect(),
            term_colors: set("term", 5),
            shard_colors: set("shard", 6),
            text_muted_rgb: rgb("--ink-2").to_array(),
            text_rgb: rgb("--ink").to_array(),
            line_strong_rgb: rgb("--line-3").to_array(),
            text_faint_rgb: rgb("--ink-3").to_array(),
            fault_rgb: rgb("--fault").to_array(),
            font: get("--font-ui"),
        }
    }

    /// The colour of a hue class: 0 is neutral, the others go round.
    pub fn hue_color(&self, hue: u32, shards: bool) -> &Color {
        let set = if shards { &self.shard_colors } else { &self.term_colors };
        &set[hue_index(hue, shards) as usize]
    }

    /// The colour of a message's role.
    pub fn role_color(&self, role: &str) -> &Color {
        let at = match role {
            "append" => 0,
            "vote_request" => 1,
            "vote" => 2,
            "data" => 4,
            "gossip" => 5,
            _ => 3,
        };
        &self.message_colors[at]
    }
}

/// The class of a hue: 0, or 1 to 5 (terms) or 6 (shards), going round.
pub fn hue_index(hue: u32, shards: bool) -> u32 {
    let count = if shards { 6 } else { 5 };
    if hue == 0 { 0 } else { (hue - 1) % count + 1 }
}

/// The style sheet's name of a hue: `t3` for a term, `s3` for a shard.
pub fn hue_class(hue: u32, shards: bool) -> String {
    format!("{}{}", if shards { 's' } else { 't' }, hue_index(hue, shards))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_are_read_and_mixed() {
        assert_eq!(Rgb::parse(" #459ddb"), Some(Rgb(0x45, 0x9d, 0xdb)));
        assert_eq!(Rgb::parse("#fff"), Some(Rgb(255, 255, 255)));
        assert_eq!(Rgb::parse("rgb(1, 20, 255)"), Some(Rgb(1, 20, 255)));
        assert_eq!(Rgb::parse("red"), None);
        assert_eq!(Rgb(255, 255, 255).blend_over(Rgb(0, 0, 0), 0.5).to_css(), "#808080");
    }

    #[test]
    fn hues_go_round_and_zero_is_neutral() {
        let theme = Theme::from_css(|_| "#123456".to_owned());
        assert_eq!(
            (hue_index(0, false), hue_index(5, false), hue_index(6, false), hue_index(6, true)),
            (0, 5, 1, 6)
        );
        assert_eq!(theme.hue_color(1234, true).css, "#123456");
    }
}
