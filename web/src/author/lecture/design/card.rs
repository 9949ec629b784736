//! Draws a part's card: its name, and as many of its facts as fit.

use netsplit_lab::scenario::design::Category;
use netsplit_lab::small::sort_by_key;
use netsplit_lab::stage::{Point, Rect};

use crate::author::lecture::drawing::{Drawing, LABEL_SIZE, LEADING, Paragraph, bold, inset, regular};
use crate::build::design::kinds::category_of;
use crate::build::design::map::card::{figures, subtitle};
use crate::build::design::map::details::{fault_text, finding_text, queue_text};
use crate::build::design::map::spotlight::part_of_subject;
use crate::build::design::status::{NodeState, Status};

const LINE_HEIGHT: f64 = LABEL_SIZE * LEADING;

pub fn draw(drawing: &mut Drawing, bounds: Rect, status: &Status, index: usize, subjects: &[String]) {
    let (part, stats) = (&status.design.parts[index], &status.parts[index]);
    let outline = match () {
        () if status.bottleneck == Some(index) => ("warn", 2.0),
        () if stats.nodes_up < stats.nodes => ("bad", 2.0),
        () if subjects.iter().any(|subject| part_of_subject(subject) == part.name) => ("ink", 2.0),
        () => ("line-3", 0.8),
    };
    drawing.boxes(&[bounds], 6.0, "surface", outline);
    let is_roomy = bounds.width >= 105.0 && bounds.height >= 55.0;
    let mut area = if is_roomy { inset(bounds, 7.0, 4.0) } else { inset(bounds, 4.0, 2.5) };
    let nodes = &status.nodes[index];
    if area.height >= 5.0 * LINE_HEIGHT && nodes.len() > 1 && category_of(part) != Category::Users {
        area.height -= LINE_HEIGHT;
        draw_nodes(drawing, Rect { y: area.bottom(), ..area }, nodes);
    }
    let mut lines = vec![Paragraph::new(part.label(), bold(if is_roomy { 13.0 } else { LABEL_SIZE }), "ink")];
    let mut height = lines[0].height(area.width, 1.0);
    for (text, color) in facts(status, index) {
        let fact = Paragraph::new(&text, regular(LABEL_SIZE), color);
        let has_whole_words = text.split(' ').all(|word| fact.font.width(word) <= area.width);
        if has_whole_words && height + fact.height(area.width, 1.0) <= area.height {
            height += fact.height(area.width, 1.0);
            lines.push(fact);
        }
    }
    drawing.paragraphs(area, &lines);
}

/// Returns the facts that the Build page shows of a part, each with its color. Problems come first.
fn facts(status: &Status, index: usize) -> Vec<(String, &'static str)> {
    let (part, stats) = (&status.design.parts[index], &status.parts[index]);
    let color = |is_problem: bool| if is_problem { "bad" } else { "ink-2" };
    let mut facts = Vec::from_iter(finding_text(status, index).map(|text| (text, "bad")));
    facts.extend(fault_text(status, index).map(|(_, text)| (text, "bad")));
    facts.extend(queue_text(stats).map(|text| (text, "warn")));
    facts.extend(status.holdings[index].clone().map(|(text, is_problem)| (text, color(is_problem))));
    for figure in figures(part, stats, false).into_iter().filter(|figure| figure.value != "–") {
        facts.push((
            format!("{} {}", figure.value, figure.label),
            figure.tone.strip_prefix("c-").unwrap_or("ink-2"),
        ));
    }
    let is_degraded = stats.nodes_up < stats.nodes;
    let subtitle = (subtitle(part, stats, status.running_pods[index]), color(is_degraded));
    facts.insert(if is_degraded { 0 } else { facts.len() }, subtitle);
    sort_by_key(&mut facts, |(_, color)| {
        ["bad", "warn"].iter().position(|it| it == color).unwrap_or(2) as u64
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
        let (y, color) = (area.y + LINE_HEIGHT / 2.0, if is_troubled(node) { "bad" } else { "ink-3" });
        let width = drawing.text((x + crown_width(node), area.y), font, color, node.short_name());
        if node.is_leader {
            draw_crown(drawing, Point { x: x + 5.0, y });
        } else if !node.is_running {
            drawing.line(&[Point { x, y }, Point { x: x + width, y }], (color, 1.0), "none");
        }
        x += pitch(node);
    }
}

pub fn draw_crown(drawing: &mut Drawing, center: Point) {
    let corners = [(-4.0, 3.5), (-5.0, -3.0), (-2.0, 0.0), (0.0, -4.0), (2.0, 0.0), (5.0, -3.0), (4.0, 3.5)];
    drawing.polygon(center, &corners, "ok");
}
