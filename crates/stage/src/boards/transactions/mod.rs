//! Concurrent transactions: the sessions' transcript in one panel, and the row versions and dependencies in another.
//!
//! Each part is needed to understand the others, so a spotlight outlines its subjects and dims nothing.

mod cards;
mod code;
mod describe;
mod graph;
mod pager;
mod sessions;
mod steps;
mod versions;

use netsplit_sim::scene::transactions::Transactions;

use crate::geometry::{Rect, point};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

use code::CodeFont;
pub(crate) use describe::describe;

const MIN_WIDTH_FOR_SIDE_BY_SIDE: f64 = 590.0;
/// The width at which the tags of two versions fit.
const DATA_WIDTH: f64 = 330.0;
const MIN_TRANSCRIPT_HEIGHT: f64 = 170.0;
/// The fraction of the width that the transcript gets beside the data, and of the height above it.
const TRANSCRIPT_WIDTH_SHARE: f64 = 0.57;
const TRANSCRIPT_HEIGHT_SHARE: f64 = 0.44;

/// The sizes that depend on the available space.
#[derive(Clone, Copy)]
struct Scale {
    is_roomy: bool,
    margin: f64,
    heading_height: f64,
    font: Font,
    small_font: Font,
    code_font: CodeFont,
    line_height: f64,
}

const ROOMY: Scale = Scale {
    is_roomy: true,
    margin: 14.0,
    heading_height: 36.0,
    font: regular(13.5),
    small_font: regular(12.5),
    code_font: CodeFont { size: 12.5 },
    line_height: 18.0,
};
const COMPACT: Scale = Scale {
    is_roomy: false,
    margin: 7.0,
    heading_height: 25.0,
    font: regular(11.5),
    small_font: regular(11.0),
    code_font: CodeFont { size: 11.0 },
    line_height: 14.0,
};

pub(super) fn draw(painter: &mut Painter<'_>, board: &Transactions, area: Rect) {
    (painter.may_dim, painter.dimmed) = (false, false);
    let scale = if area.width >= 900.0 && area.height >= 370.0 { ROOMY } else { COMPACT };
    let (transcript, data) = split(painter, board, area, scale);
    let content = draw_panel(painter, transcript, scale);
    sessions::draw(painter, &board.transcript, content, scale);
    if data.height > 0.0 {
        draw_data(painter, board, data, scale);
    }
    painter.anchor("board", area);
}

/// Returns the areas of the transcript and of the data. The second has no height if it does not fit.
fn split(painter: &Painter<'_>, board: &Transactions, area: Rect, scale: Scale) -> (Rect, Rect) {
    if area.width >= MIN_WIDTH_FOR_SIDE_BY_SIDE {
        let width =
            (area.width * TRANSCRIPT_WIDTH_SHARE).min(area.width - DATA_WIDTH).max(area.width / 2.0).round();
        return (Rect { width, ..area }, area.trim_left(width + scale.margin));
    }
    let (frame, graph) = (scale.margin * 2.0, graph::height(&board.graph, 0.0, scale));
    let one_row = versions::min_height(painter, &board.versions, area.width - frame, scale);
    let has_data = area.height >= MIN_TRANSCRIPT_HEIGHT + one_row + frame;
    let least = (area.height * TRANSCRIPT_HEIGHT_SHARE).max(MIN_TRANSCRIPT_HEIGHT);
    let has_graph = area.height >= least + frame + graph + one_row;
    let data_height = frame
        + versions::height(painter, &board.versions, area.width - frame, COMPACT)
        + if has_graph { graph } else { 0.0 };
    let height = if has_data { least.max(area.height - data_height) } else { area.height };
    (Rect { height, ..area }, area.trim_top(height + scale.margin))
}

/// Draws a panel, and returns the area for its contents.
fn draw_panel(painter: &mut Painter<'_>, area: Rect, scale: Scale) -> Rect {
    painter.panel(area, 10.0, Color::SURFACE, Color::HAIRLINE.stroke(1.0));
    area.trim(scale.margin, 0.0, scale.margin, 4.0)
}

fn draw_data(painter: &mut Painter<'_>, board: &Transactions, area: Rect, scale: Scale) {
    let mut content = draw_panel(painter, area, scale);
    let spare = content.height - versions::height(painter, &board.versions, content.width, scale);
    let graph_height = graph::height(&board.graph, spare, scale);
    if content.height >= graph_height + versions::min_height(painter, &board.versions, content.width, scale) {
        content.height -= graph_height;
        let y = content.bottom();
        painter.line(vec![point(area.x, y), point(area.right(), y)], Color::HAIRLINE.stroke(1.0));
        graph::draw(painter, &board.graph, Rect { y, height: graph_height, ..content }, scale);
    }
    versions::draw(painter, &board.versions, board.transcript.server.node, content, scale);
}

/// Draws a title at the top of `area`, followed by the remark that there are `more` items, or else by the subtitle.
fn draw_heading(
    painter: &mut Painter<'_>,
    [title, subtitle]: [&str; 2],
    more: Option<String>,
    area: Rect,
    scale: Scale,
) {
    let at = point(area.x, area.y + scale.heading_height / 2.0 + 1.0);
    let remark = painter.translate(more.as_deref().unwrap_or(subtitle));
    // A long title must not hide that there are more items, but it may displace the hint in parentheses.
    let count = if more.is_some() { remark.split(" (").next() } else { None };
    let width = area.width - count.map_or(0.0, |count| scale.small_font.width(count) + 9.0);
    let font = bold(scale.font.size + 0.5);
    let title = elide(font, &painter.translate(title), width);
    let x = painter.text(at, Align::Left, font, Color::INK, &title).right() + 8.0;
    painter.fitted(point(x, at.y), Align::Left, area.right() - x, scale.small_font, Color::MUTED, &remark);
}

/// Breaks text into at most `max_lines` lines. An ellipsis stands for whatever does not fit.
fn wrap(font: Font, text: &str, width: f64, max_lines: usize) -> Vec<String> {
    let mut lines = if text.is_empty() { Vec::new() } else { font.wrap(text, width) };
    let is_cut = lines.len() > max_lines;
    lines.truncate(max_lines);
    for (index, line) in lines.iter_mut().enumerate() {
        if is_cut && index + 1 == max_lines {
            line.push('…');
        }
        *line = elide(font, line, width);
    }
    lines
}

/// Replaces the end of a text that is too wide with an ellipsis. The result is empty if nothing else would remain.
fn elide(font: Font, text: &str, width: f64) -> String {
    if font.width(text) <= width + 0.01 {
        return text.to_owned();
    }
    let mut room = width - font.width("…");
    let fits = |character: &char| {
        room -= font.width(character.encode_utf8(&mut [0; 4]));
        room >= 0.0
    };
    let start: String = text.chars().take_while(fits).collect();
    if start.is_empty() { start } else { start + "…" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_that_does_not_fit_ends_in_an_ellipsis() {
        let font = regular(12.0);
        assert_eq!(wrap(font, "SELECT * FROM t", 70.0, 2), ["SELECT *", "FROM t"]);
        assert_eq!(wrap(font, "SELECT * FROM t", 70.0, 1), ["SELECT *…"]);
        let word = wrap(font, &"ä".repeat(40), 70.0, 2).concat();
        assert!(word.ends_with('…') && font.width(&word) <= 70.0);
    }
}
