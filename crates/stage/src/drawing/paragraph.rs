//! Fits text of any length into a rectangle.

use super::Drawing;
use crate::bidi;
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::shape::{Align, Color};

/// The distance between two lines, as a multiple of the font size.
pub const LEADING: f64 = 1.22;
/// The size of the stage's smallest text.
pub const LABEL_SIZE: f64 = 11.0;

/// Splits text at spaces, except between a number and its unit.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        let is_unit =
            ["µs", "ms", "s", "min", "h"].contains(&word.trim_end_matches(['.', ',', ':', ';', ')']));
        match words.last_mut().filter(|last| is_unit && last.ends_with(|it: char| it.is_ascii_digit())) {
            Some(number) => number.extend([" ", word]),
            None => words.push(word.to_owned()),
        }
    }
    words
}

/// Breaks text into lines between words, and inside a word that is too long for a line.
fn break_lines(font: Font, text: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in &words(&bidi::isolate(text.trim_ascii())) {
        let mut line = match lines.pop_if(|line| font.width(&format!("{line} {word}")) <= width) {
            Some(line) => line + " ",
            None => String::new(),
        };
        let is_too_long = font.width(word) > width;
        for character in word.chars() {
            if is_too_long && !line.is_empty() && font.width(&format!("{line}{character}")) > width {
                lines.push(std::mem::take(&mut line));
            }
            line.push(character);
        }
        lines.push(line);
    }
    bidi::continue_isolates(&mut lines);
    lines
}

/// Text in one style, which may take several lines.
#[derive(Clone, Debug, PartialEq)]
pub struct Paragraph {
    text: String,
    font: Font,
    color: Color,
    space_above: f64,
}

impl Paragraph {
    /// Creates a paragraph without any space above it.
    pub fn new(text: &str, font: Font, color: Color) -> Self {
        Self { text: text.to_owned(), font, color, space_above: 0.0 }
    }

    #[must_use]
    pub fn after(self, space_above: f64) -> Self {
        Self { space_above, ..self }
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the height that it needs at this width.
    pub fn height(&self, width: f64) -> f64 {
        self.space_above + break_lines(self.font, &self.text, width).len() as f64 * self.font.size * LEADING
    }

    fn shrunk(&self, scale: f64) -> Self {
        let font = Font { size: (self.font.size * scale).max(LABEL_SIZE), ..self.font };
        Self { font, space_above: self.space_above * scale, ..self.clone() }
    }
}

impl Drawing {
    /// Draws paragraphs from the top of an area, and returns their height. They shrink as far as [`LABEL_SIZE`] to fit,
    /// and are then cut off with an ellipsis.
    pub fn paragraphs(&mut self, area: Rect, paragraphs: &[Paragraph]) -> f64 {
        let fits = |scale: &f64| {
            paragraphs.iter().map(|it| it.shrunk(*scale).height(area.width)).sum::<f64>() <= area.height
        };
        let scale = (7..=20).rev().map(|step| f64::from(step) / 20.0).find(fits).unwrap_or(0.0);
        let mut y = area.y;
        for Paragraph { text, font, color, space_above } in paragraphs.iter().map(|it| it.shrunk(scale)) {
            y += space_above;
            let room = ((area.bottom() - y) / (font.size * LEADING) + 0.01) as usize;
            let mut lines = break_lines(font, &text, area.width);
            if (1..lines.len()).contains(&room) {
                let last = &mut lines[room - 1];
                while font.width(last) + font.width("…") > area.width && last.pop().is_some() {}
                last.push('…');
            }
            let (x, align) = if bidi::is_right_to_left(&text) {
                (area.right(), Align::Right)
            } else {
                (area.x, Align::Left)
            };
            for line in lines.iter().take(room) {
                self.text(point(x, y + font.size * LEADING / 2.0), align, font, color, line);
                y += font.size * LEADING;
            }
        }
        y - area.y
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::rect;
    use crate::metrics::bold;
    use crate::shape::Figure;

    #[test]
    fn long_text_stays_inside_its_area() {
        for text in ["word ".repeat(300), "x".repeat(900), "分区".repeat(300)] {
            let (mut drawing, area) = (Drawing::default(), rect(0.0, 0.0, 200.0, 60.0));
            assert!(drawing.paragraphs(area, &[Paragraph::new(&text, bold(20.0), Color::INK)]) <= 60.0);
            let mut last_line = "";
            for shape in drawing.shapes() {
                let Figure::Text(bounds, _, _, line) = &shape.figure else { panic!("{shape:?}") };
                assert!(area.encloses(*bounds), "{line}");
                last_line = line;
            }
            assert!(last_line.ends_with('…'));
        }
    }

    #[test]
    fn a_number_stays_with_its_unit() {
        let width = bold(20.0).width("Down for 0.4") + 1.0;
        assert_eq!(break_lines(bold(20.0), "Down for 0.4 s.", width), ["Down for", "0.4 s."]);
    }
}
