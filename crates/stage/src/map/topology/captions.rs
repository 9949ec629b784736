//! Draws the text around the nodes: the heading with its legend, and the annotation.

use netsplit_sim::scene::{Annotation, Tone, Topology};

use super::TINT;
use super::layout::{HEADING_ROW, Layout};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::picture::Picture;
use crate::shape::Color;

const LEGEND_FONT: Font = regular(11.5);
/// The width of a legend entry's sample, with the space around it.
const SAMPLE_WIDTH: f64 = 30.0;
const LINE_HEIGHT: f64 = 16.0;
const PADDING: f64 = 10.0;

/// Draws the legend, and then as much of the title and the subtitle as fits.
pub(super) fn draw_heading(painter: &mut Painter<'_>, topology: &Topology, area: Rect) {
    if area.height < HEADING_ROW {
        return;
    }
    let [title, subtitle] = [&topology.title, &topology.subtitle].map(|text| painter.translate(text));
    let labels: Vec<String> = topology.legend.iter().map(|chip| painter.translate(&chip.label)).collect();
    let width: f64 = labels.iter().map(|label| LEGEND_FONT.width(label) + SAMPLE_WIDTH).sum();
    let left = if area.height > HEADING_ROW { area.x } else { (area.right() - width).max(area.x) };
    let mut at = point(left + 4.0, area.bottom() - HEADING_ROW / 2.0);
    for (chip, label) in topology.legend.iter().zip(&labels) {
        let (start, sample) = (at.offset(17.0, 0.0), at.offset(6.0, 0.0));
        let room = area.right() - start.x;
        let Some(text) = painter.fitted(start, Align::Left, room, LEGEND_FONT, Color::MUTED, label) else {
            break;
        };
        let color = if chip.hue == 0 { Color::STRONG_LINE } else { painter.color(chip.hue, Tone::Normal) };
        painter.circle(sample, 5.5, (chip.hue != 0).then(|| color.at(TINT)), Some(color.stroke(1.4)));
        painter.taken.push(Rect::around(sample, 24.0, 12.0));
        at.x += text.width + SAMPLE_WIDTH;
    }
    let at = point(area.x + 4.0, area.y + HEADING_ROW / 2.0);
    if let Some(title) = painter.text_at_first_fit(area, &[(at, Align::Left)], bold(13.0), Color::INK, &title)
    {
        let places = [(point(title.right() + 8.0, at.y), Align::Left)];
        painter.text_at_first_fit(area, &places, LEGEND_FONT, Color::FAINT, &subtitle);
    }
}

/// Cuts off the end of a text that is wider than `width`. It may come from the user, so it need not have clauses.
pub(super) fn truncate(text: &str, font: Font, width: f64) -> String {
    if font.width(text) <= width {
        return text.to_owned();
    }
    let ends = text.char_indices().map(|(end, _)| end);
    let end = ends.take_while(|end| font.width(&text[..*end]) + font.width("…") <= width).last();
    format!("{}…", text[..end.unwrap_or(0)].trim_end())
}

/// Breaks an annotation into the lines that fit into the footer.
fn wrap(painter: &mut Painter<'_>, annotation: &Annotation, footer: Rect) -> Vec<(Font, String)> {
    let (width, capacity) = (footer.width - PADDING * 2.0, ((footer.height - 6.0) / LINE_HEIGHT) as usize);
    let size = if footer.width < 460.0 { 11.0 } else { 12.0 };
    let mut lines = Vec::new();
    for (font, text) in [(bold(size + 0.5), &annotation.title), (regular(size), &annotation.detail)] {
        let (text, room) = (painter.translate(text), capacity - lines.len());
        if text.is_empty() {
            continue;
        }
        let mut wrapped = font.wrap(&text, width);
        if wrapped.len() > room {
            painter.omitted.push(text);
            let rest = wrapped.split_off(room.saturating_sub(1)).join(" ");
            wrapped.push(rest);
        }
        lines.extend(wrapped.iter().take(room).map(|line| (font, truncate(line, font, width))));
    }
    lines
}

/// Marks the annotation's nodes, and draws its box below them.
pub(super) fn draw_annotation(
    painter: &mut Painter<'_>,
    annotation: &Annotation,
    layout: &Layout,
    picture: &Picture,
) {
    let color = tone_color(annotation.tone, Color::LINE);
    let targets = mark_nodes(painter, annotation, picture, color);
    let footer = layout.footer;
    let lines = wrap(painter, annotation, footer);
    if lines.is_empty() {
        return;
    }
    let is_in_sight = |target: &&Rect| {
        let x = target.center().x;
        painter.is_free(rect(x - 2.0, target.bottom(), 4.0, footer.y - target.bottom()))
    };
    let target = targets.iter().filter(is_in_sight).reduce(|a, b| if b.y > a.y { b } else { a });
    let width = lines.iter().map(|(font, line)| font.width(line)).fold(0.0, f64::max) + PADDING * 2.0;
    let height = (lines.len() as f64 * LINE_HEIGHT + 12.0).min(footer.height - 1.0);
    let x = target.unwrap_or(&footer).center().x;
    let area = rect((x - width / 2.0).min(footer.right() - width).max(footer.x), footer.y, width, height);
    if let Some(target) = target {
        painter.line(vec![point(x, target.bottom()), point(x, area.y)], color.stroke(1.3));
    }
    painter.panel(area, 7.0, color.at(0.12), color.stroke(1.3));
    for (index, (font, line)) in lines.iter().enumerate() {
        let y = area.center().y + (index as f64 - (lines.len() - 1) as f64 / 2.0) * LINE_HEIGHT;
        painter.text(point(area.x + PADDING, y), Align::Left, *font, Color::INK, line);
    }
    painter.taken.push(area);
    painter.anchor("annotation", area);
}

/// Draws one bracket below nodes that are side by side, or else a ring around each. Returns the marks' bounds.
fn mark_nodes(
    painter: &mut Painter<'_>,
    annotation: &Annotation,
    picture: &Picture,
    color: Color,
) -> Vec<Rect> {
    let bodies: Vec<Rect> = annotation.nodes.iter().filter_map(|id| Some(picture.node(*id)?.body)).collect();
    let Some(hull) = bodies.iter().copied().reduce(Rect::union) else { return Vec::new() };
    let bracket = rect(hull.x, hull.bottom() + 4.0, hull.width, 5.0);
    let is_one_row = hull.height < bodies[0].height + 1.0
        && picture.nodes.iter().filter(|node| node.body.overlaps(hull)).count() == bodies.len();
    if bodies.len() > 1 && is_one_row && painter.is_free(bracket) {
        let (left, right, top, bottom) = (bracket.x, bracket.right(), bracket.y, bracket.bottom());
        let corners = vec![point(left, top), point(left, bottom), point(right, bottom), point(right, top)];
        painter.line(corners, color.stroke(1.3));
        return vec![bracket];
    }
    let mut rings = Vec::new();
    for node in annotation.nodes.iter().filter_map(|id| picture.node(*id)) {
        let ring = node.body.grow((node.body.width * 0.08).min(3.0));
        // A fault has its own mark.
        if painter.snapshot.actor(node.id).is_some_and(|actor| !actor.has_fault()) {
            painter.outline(ring, ring.width / 2.0, color.stroke(1.6));
        }
        rings.push(ring);
    }
    rings
}
