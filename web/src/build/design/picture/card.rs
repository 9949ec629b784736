//! Draws a part's card. A large one looks as it does on the Build page, and a small one lists as many facts as fit.

use netsplit_lab::i18n::text::translate_count;
use netsplit_lab::scenario::design::Category;
use netsplit_lab::small::sort_by_key;
use netsplit_lab::stage::drawing::{Drawing, LABEL_SIZE, LEADING, Paragraph};
use netsplit_lab::stage::{Align, Color, Font, Point, Rect, Stroke, bold, point, rect, regular};

use crate::build::design::kinds::category_of;
use crate::build::design::layout::ENDPOINT_ROW;
use crate::build::design::map::card::{Figure, HIGH_LOAD, figures, subtitle};
use crate::build::design::map::details::{fault_text, finding_text, queue_text};
use crate::build::design::map::endpoints::{listed_endpoints, row_count, share_of_calls};
use crate::build::design::status::{NodeState, Status};

/// The size of a card that has room for everything.
pub const FULL_SIZE: (f64, f64) = (190.0, 104.0);
/// The smallest card that still has it.
const MIN_FULL_SIZE: (f64, f64) = (150.0, 100.0);
const LINE_HEIGHT: f64 = LABEL_SIZE * LEADING;
const PADDING: f64 = 9.0;

pub fn draw_frame(drawing: &mut Drawing, bounds: Rect, outline: Stroke) {
    drawing.boxes(&[bounds], 7.0, Some(Color::SURFACE.into()), Some(outline));
}

/// Draws a card whose last `endpoint_rows` rows stay empty, for [`draw_endpoints`].
pub fn draw(
    drawing: &mut Drawing,
    bounds: Rect,
    status: &Status,
    index: usize,
    is_subject: bool,
    endpoint_rows: usize,
) {
    let stats = &status.parts[index];
    let outline = if status.bottleneck == Some(index) {
        Color::WARNING.stroke(2.0)
    } else if stats.nodes_up < stats.nodes {
        Color::BAD.stroke(2.0)
    } else if is_subject {
        Color::INK.stroke(2.0)
    } else {
        Color::STRONG_LINE.stroke(0.8)
    };
    draw_frame(drawing, bounds, outline);
    let face = Rect { height: bounds.height - endpoint_rows as f64 * ENDPOINT_ROW, ..bounds };
    if face.width >= MIN_FULL_SIZE.0 && face.height >= MIN_FULL_SIZE.1 {
        draw_full(drawing, face.inset(PADDING, 6.0), status, index);
    } else {
        draw_list(drawing, face, status, index);
    }
}

/// Draws one line, which ends in an ellipsis if it is too long.
pub fn draw_line(drawing: &mut Drawing, area: Rect, font: Font, color: Color, text: &str) {
    let area = Rect { height: font.size * LEADING, ..area };
    drawing.paragraphs(area, &[Paragraph::new(text, font, color)]);
}

/// Draws the name, the most urgent fact, the load, the figures and the nodes, each in its own row.
fn draw_full(drawing: &mut Drawing, area: Rect, status: &Status, index: usize) {
    let (part, stats) = (&status.design.parts[index], &status.parts[index]);
    let row = |offset: f64| Rect { y: area.y + offset, ..area };
    draw_line(drawing, area, bold(13.0), Color::INK, part.label());
    let (fact, color) = facts(status, index, &[]).swap_remove(0);
    draw_line(drawing, row(17.0), regular(LABEL_SIZE), color, &fact);

    let (bar, load) = (Rect { height: 3.0, ..row(35.0) }, stats.load.unwrap_or(0.0).min(1.0));
    let color = if load >= HIGH_LOAD { Color::WARNING } else { Color::FAINT };
    drawing.boxes(&[bar], 1.5, Some(Color::HAIRLINE.into()), None);
    drawing.boxes(&[Rect { width: bar.width * load, ..bar }], 1.5, Some(color.into()), None);

    let figures = figures(part, stats, false);
    let (value_font, label_font) = (bold(12.0), regular(LABEL_SIZE));
    let width = |figure: &Figure| value_font.width(&figure.value).max(label_font.width(figure.label));
    let gap = (area.width - figures.iter().map(width).sum::<f64>()) / (figures.len() - 1) as f64;
    let mut x = area.x;
    for figure in &figures {
        drawing.label(point(x, area.y + 43.0), value_font, figure_color(figure, Color::INK), &figure.value);
        drawing.label(point(x, area.y + 57.0), label_font, Color::FAINT, figure.label);
        x += width(figure) + gap;
    }
    if category_of(part) != Category::Users {
        draw_nodes(drawing, row(area.height - LINE_HEIGHT), &status.nodes[index]);
    }
}

/// Draws the name, and below it each fact that still fits.
fn draw_list(drawing: &mut Drawing, bounds: Rect, status: &Status, index: usize) {
    let (part, nodes) = (&status.design.parts[index], &status.nodes[index]);
    let is_roomy = bounds.width >= 105.0 && bounds.height >= 55.0;
    let mut area = if is_roomy { bounds.inset(7.0, 4.0) } else { bounds.inset(4.0, 2.5) };
    if area.height >= 5.0 * LINE_HEIGHT && nodes.len() > 1 && category_of(part) != Category::Users {
        area.height -= LINE_HEIGHT;
        draw_nodes(drawing, Rect { y: area.bottom(), ..area }, nodes);
    }
    let title_font = bold(if is_roomy { 13.0 } else { LABEL_SIZE });
    let mut lines = vec![Paragraph::new(part.label(), title_font, Color::INK)];
    let (font, mut height) = (regular(LABEL_SIZE), lines[0].height(area.width));
    for (text, color) in facts(status, index, &figures(part, &status.parts[index], false)) {
        let fact = Paragraph::new(&text, font, color);
        let has_whole_words = text.split(' ').all(|word| font.width(word) <= area.width);
        if has_whole_words && height + fact.height(area.width) <= area.height {
            height += fact.height(area.width);
            lines.push(fact);
        }
    }
    drawing.paragraphs(area, &lines);
}

fn figure_color(figure: &Figure, normal: Color) -> Color {
    match figure.tone {
        "c-bad" => Color::BAD,
        "c-warn" => Color::WARNING,
        _ => normal,
    }
}

/// Returns a part's badges, these `figures` and its subtitle, each with its color. Problems come first.
fn facts(status: &Status, index: usize, figures: &[Figure]) -> Vec<(String, Color)> {
    let (part, stats) = (&status.design.parts[index], &status.parts[index]);
    let color = |is_problem: bool| if is_problem { Color::BAD } else { Color::MUTED };
    let mut facts = Vec::from_iter(finding_text(status, index).map(|text| (text, Color::BAD)));
    facts.extend(fault_text(status, index).map(|(_, text)| (text, Color::BAD)));
    facts.extend(queue_text(stats).map(|text| (text, Color::WARNING)));
    facts.extend(status.holdings[index].clone().map(|(text, is_problem)| (text, color(is_problem))));
    for figure in figures.iter().filter(|figure| figure.value != "–") {
        facts.push((format!("{} {}", figure.value, figure.label), figure_color(figure, Color::MUTED)));
    }
    let is_degraded = stats.nodes_up < stats.nodes;
    let subtitle = (subtitle(part, stats, status.running_pods[index]), color(is_degraded));
    facts.insert(if is_degraded { 0 } else { facts.len() }, subtitle);
    sort_by_key(&mut facts, |(_, color)| {
        [Color::BAD, Color::WARNING].iter().position(|it| it == color).unwrap_or(2) as u64
    });
    facts
}

/// Lists the nodes on one line. If they do not all fit, it lists only the leaders and those in trouble.
fn draw_nodes(drawing: &mut Drawing, area: Rect, nodes: &[NodeState]) {
    let font = bold(LABEL_SIZE);
    let crown_width = |node: &NodeState| if node.is_leader { 11.0 } else { 0.0 };
    let pitch = |node: &NodeState| crown_width(node) + font.width(node.short_name()) + 4.0;
    let is_troubled = |node: &NodeState| !node.is_running || !node.faults.is_empty();
    let (all_fit, mut x) = (nodes.iter().map(pitch).sum::<f64>() <= area.width, area.x);
    for node in nodes.iter().filter(|node| all_fit || node.is_leader || is_troubled(node)) {
        if x + pitch(node) > area.right() {
            break;
        }
        let (y, color) =
            (area.y + LINE_HEIGHT / 2.0, if is_troubled(node) { Color::BAD } else { Color::FAINT });
        let width = drawing.label(point(x + crown_width(node), area.y), font, color, node.short_name());
        if node.is_leader {
            draw_crown(drawing, point(x + 5.0, y));
        } else if !node.is_running {
            drawing.line(point(x, y), point(x + width, y), color.stroke(1.0));
        }
        x += pitch(node);
    }
}

pub fn draw_crown(drawing: &mut Drawing, center: Point) {
    let corners = [(-4.0, 3.5), (-5.0, -3.0), (-2.0, 0.0), (0.0, -4.0), (2.0, 0.0), (5.0, -3.0), (4.0, 3.5)];
    drawing.symbol(center, &corners, Color::GOOD);
}

/// Lists a service's endpoints at the bottom of its card, each with its share of the calls.
pub fn draw_endpoints(
    drawing: &mut Drawing,
    bounds: Rect,
    status: &Status,
    index: usize,
    selected: Option<usize>,
) {
    let (endpoints, listed) =
        (&status.design.parts[index].endpoints, listed_endpoints(status, index, selected));
    let others: Vec<usize> = (0..endpoints.len()).filter(|endpoint| !listed.contains(endpoint)).collect();
    let mut rows: Vec<_> = listed.iter().map(|it| (endpoints[*it].name.clone(), vec![*it])).collect();
    if !others.is_empty() {
        rows.push((translate_count("build-more-endpoints", others.len() as u64), others));
    }
    let mut y = bounds.bottom() - row_count(status, index) as f64 * ENDPOINT_ROW;
    for (name, members) in rows {
        let is_selected = selected.is_some_and(|selected| members == [selected]);
        let (font, color) =
            if is_selected { (bold(12.0), Color::ACCENT) } else { (regular(12.0), Color::INK) };
        let (share, middle) = (share_of_calls(status, index, &members), y + ENDPOINT_ROW / 2.0);
        let width = bounds.width - 3.0 * PADDING - font.width(&share);
        drawing.line(point(bounds.x, y), point(bounds.right(), y), Color::LINE.stroke(1.0));
        draw_line(drawing, rect(bounds.x + PADDING, middle - 7.0, width, 0.0), font, color, &name);
        drawing.text(point(bounds.right() - PADDING, middle), Align::Right, font, Color::MUTED, &share);
        y += ENDPOINT_ROW;
    }
}
