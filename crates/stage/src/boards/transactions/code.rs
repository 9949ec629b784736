//! Measures, wraps and draws monospaced text.

use crate::geometry::{Point, rect};
use crate::metrics::regular;
use crate::painter::{Align, Painter};
use crate::shape::{Color, Figure, Shape};

/// An exported picture cannot read `--font-mono` from the page's style sheet.
const FAMILY: &str = "ui-monospace, Menlo, Consolas, Liberation Mono, monospace";
/// The width of a character, as a fraction of the font size.
const ADVANCE: f64 = 0.605;

#[derive(Clone, Copy)]
pub(super) struct CodeFont {
    pub size: f64,
}

impl CodeFont {
    pub(crate) fn width(self, text: &str) -> f64 {
        text.chars().count() as f64 * ADVANCE * self.size
    }

    /// Breaks text into at most `max_lines` lines, if possible before a keyword in capitals. An ellipsis stands for the rest.
    pub(crate) fn wrap(self, text: &str, width: f64, max_lines: usize) -> Vec<String> {
        let columns = ((width / self.width(" ")) as usize).max(1);
        let (mut lines, mut rest) = (Vec::new(), text);
        while let Some((limit, next)) = rest.char_indices().nth(columns) {
            if lines.len() + 1 >= max_lines {
                lines.push(rest.chars().take(columns - 1).chain(['…']).collect());
                return lines;
            }
            let mut spaces = rest[..limit + next.len_utf8()].rmatch_indices(' ').map(|(index, _)| index);
            let is_last_clause =
                |tail: &str| tail.starts_with(|it: char| it.is_ascii_uppercase()) && tail.len() <= columns;
            let clause = spaces
                .clone()
                .find(|&index| is_last_clause(&rest[index + 1..]) && !rest[..index].ends_with(" FOR"));
            let (line, tail) = rest.split_at(clause.or(spaces.next()).unwrap_or(limit));
            lines.push(line.to_owned());
            rest = tail.trim_start();
        }
        lines.push(rest.to_owned());
        lines
    }

    pub(crate) fn draw(self, painter: &mut Painter<'_>, at: Point, color: Color, text: &str) {
        let bounds = rect(at.x, at.y - self.size / 2.0, self.width(text), self.size);
        let figure = Figure::Text(bounds, regular(self.size), Align::Left, text.to_owned());
        painter
            .shapes
            .push(Shape { font_family: Some(FAMILY), ..Shape::new(figure, Some(color.into()), None) });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_before_a_clause_or_else_wherever_they_must() {
        let wrap = |text, columns: f64| CodeFont { size: 1.0 }.wrap(text, (columns + 0.5) * ADVANCE, 2);
        assert_eq!(wrap("DELETE FROM t WHERE id = 1", 24.0), ["DELETE FROM t", "WHERE id = 1"]);
        assert_eq!(wrap("äääääää", 3.0), ["äää", "ää…"]);
    }
}
