//! Estimates the width of text without a browser.
//!
//! The widths are those of Arial, with a margin for the other fonts in the page's font stack. A frontend whose
//! font is wider still must condense the text to the width in its [`Figure::Text`](crate::Figure::Text).

use crate::bidi;

/// The widths of the printable ASCII characters, in thousandths of the font size.
#[rustfmt::skip]
const ASCII_WIDTHS: [u16; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667,
    611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500,
    222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];
/// The width of any other character, which is usually an accented letter.
const OTHER_WIDTH: u16 = 600;
const REGULAR_MARGIN: f64 = 1.02;
const BOLD_MARGIN: f64 = 1.09;

/// A size and weight of the page's font.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    /// The size in pixels.
    pub size: f64,
    /// Whether the weight is 600 instead of 400.
    pub bold: bool,
}

pub const fn regular(size: f64) -> Font {
    Font { size, bold: false }
}

pub const fn bold(size: f64) -> Font {
    Font { size, bold: true }
}

impl Font {
    pub fn width(self, text: &str) -> f64 {
        let width_of = |character: char| match character {
            '→' | '←' | '…' | '—' => 1000,
            // East Asian characters and emoji are square.
            '\u{2e80}'.. => 1050,
            _ if bidi::is_isolate_mark(character) => 0,
            _ => *ASCII_WIDTHS.get((character as usize).wrapping_sub(32)).unwrap_or(&OTHER_WIDTH),
        };
        let total: u32 = text.chars().map(|character| u32::from(width_of(character))).sum();
        f64::from(total) / 1000.0 * self.size * if self.bold { BOLD_MARGIN } else { REGULAR_MARGIN }
    }

    /// Returns the y coordinate of the baseline for text with these bounds.
    pub fn baseline(self, bounds: crate::Rect) -> f64 {
        bounds.center().y + self.size * 0.35
    }

    /// Returns the text if it fits into `width`, or else as many of its leading clauses as fit.
    pub(crate) fn shorten(self, text: &str, width: f64) -> Option<&str> {
        let mut candidate = text;
        while self.width(candidate) > width + 0.01 {
            candidate = &candidate[..candidate.rfind(", ").max(candidate.rfind(" ("))?];
        }
        (!candidate.is_empty()).then_some(candidate)
    }

    /// Fits a name such as `my-release-web` into `width` by replacing its first words with an ellipsis. It cuts a word only
    /// if the last one does not fit, and returns `None` if fewer than four characters would remain.
    pub(crate) fn elide_start(self, name: &str, width: f64) -> Option<String> {
        let words = name.match_indices('-').map(|(index, _)| index + 1);
        let starts = words.chain(name.char_indices().map(|(index, _)| index));
        let ends = starts.map(|start| &name[start..]).filter(|end| end.chars().count() >= 4);
        ends.map(|end| format!("…{end}")).find(|text| self.width(text) <= width)
    }

    /// Breaks text into lines at spaces. A word that is wider than `width` gets its own line.
    pub(crate) fn wrap(self, text: &str, width: f64) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in bidi::isolate(text).split(' ') {
            match lines.last_mut() {
                Some(line) if self.width(line) + self.width(" ") + self.width(word) <= width => {
                    line.push(' ');
                    line.push_str(word);
                }
                _ => lines.push(word.to_owned()),
            }
        }
        bidi::continue_isolates(&mut lines);
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_keeps_its_end() {
        let elide = |name, width| regular(12.0).elide_start(name, width);
        assert_eq!(elide("my-release-web-http", 70.0).as_deref(), Some("…web-http"));
        assert!(elide("averylongnamewithoutwords", 70.0).is_some_and(|text| text.ends_with("words")));
        assert_eq!(elide("my-release-web-http", 20.0), None);
    }

    #[test]
    fn text_gives_way_clause_by_clause() {
        let text = "leader, term 3 (stale)";
        let shortened = [200.0, 80.0, 40.0, 10.0].map(|width| regular(12.0).shorten(text, width));
        assert_eq!(shortened, [Some(text), Some("leader, term 3"), Some("leader"), None]);
        assert_eq!(regular(12.0).shorten("1,000 records", 30.0), None);
    }
}
