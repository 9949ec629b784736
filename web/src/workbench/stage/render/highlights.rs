//! Marks what the user is working with: the selection, the active tool's targets, and partition lines that can
//! be or are being dragged. Lengths are in CSS pixels on the screen.

use netsplit_lab::Frame;
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{add_rounded_rect, circle_path, polyline_path, set_dash};
use super::{Line, Overlay, Renderer};
use crate::workbench::stage::hit;
use crate::workbench::stage::layout::NodePosition;

/// The distance between a node and its halo.
const HALO_GAP: f64 = 4.0;
/// Smaller nodes are not marked as possible targets, because their halos would merge.
const MIN_TARGET_RADIUS: f64 = 7.0;
const HALO_DASH: [f64; 2] = [4.0, 3.0];
/// The distance between two corners of a zigzag, measured along the line.
const ZIGZAG_STEP: f64 = 8.0;
const ZIGZAG_AMPLITUDE: f64 = 3.5;

/// Draws one outline around each node.
fn draw_halos(canvas: &Canvas, nodes: &[&NodePosition], color: &str, width: f64, dash: &[f64]) {
    if nodes.is_empty() {
        return;
    }
    canvas.begin_path();
    for node in nodes {
        let corner_radius = if node.card_aspect.is_some() { 9.0 } else { node.radius + HALO_GAP };
        add_rounded_rect(canvas, node.bounds(HALO_GAP), corner_radius);
    }
    canvas.set_stroke_style_str(color);
    canvas.set_line_width(width);
    set_dash(canvas, dash);
    canvas.stroke();
    set_dash(canvas, &[]);
}

impl Renderer {
    pub(super) fn draw_highlights(&self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        let Self { theme, layout, .. } = self;
        match overlay.tool_targets_nodes {
            Some(true) => {
                let targets = layout.positions.iter().filter(|node| node.radius >= MIN_TARGET_RADIUS);
                draw_halos(canvas, &targets.collect::<Vec<_>>(), &theme.line_strong, 1.25, &HALO_DASH);
            }
            // The tool applies to messages or to the whole cluster, so the map recedes.
            Some(false) => {
                canvas.set_global_alpha(0.5);
                canvas.set_fill_style_str(&theme.background);
                canvas.fill_rect(0.0, 0.0, layout.width, layout.height);
                canvas.set_global_alpha(1.0);
            }
            None => {}
        }
        if let Some(path) = overlay.selected_link.and_then(|(from, to)| self.link_path(from, to)) {
            polyline_path(canvas, &path.points());
            canvas.set_stroke_style_str(&theme.focus);
            canvas.set_line_width(2.5);
            canvas.stroke();
        }
        if let Some(selected) = overlay.selected_node.and_then(|id| layout.position_of(id)) {
            draw_halos(canvas, &[&selected], &theme.focus, 2.0, &[]);
        }
        let positions_of = |names: &[String]| -> Vec<&NodePosition> {
            let nodes = frame.nodes.iter().zip(&layout.positions);
            nodes
                .filter(|(node, at)| at.is_placed() && names.contains(&node.name))
                .map(|(_, at)| at)
                .collect()
        };
        draw_halos(canvas, &positions_of(&overlay.lesson_nodes), &theme.focus, 2.0, &[]);
        draw_halos(canvas, &positions_of(&overlay.picked_nodes), &theme.fault, 2.0, &HALO_DASH);
        if overlay.shows_handles {
            for (_, line) in &self.partition_lines {
                self.draw_handles(canvas, *line);
            }
        }
        if let Some(line) = overlay.dragged_line {
            self.draw_partition_preview(canvas, line);
        }
    }

    /// Draws the line that the user is dragging, circles the nodes on its smaller side, and counts both sides.
    fn draw_partition_preview(&self, canvas: &Canvas, line: Line) {
        let Self { theme, layout, .. } = self;
        self.draw_zigzag(canvas, line);
        self.draw_handles(canvas, line);
        let (start, end) = line;
        let side: Vec<_> =
            hit::smaller_side(layout, start, end).iter().map(|index| &layout.positions[*index]).collect();
        draw_halos(canvas, &side, &theme.fault, 2.0, &HALO_DASH);
        let total = layout.positions.iter().filter(|node| node.is_placed()).count();
        canvas.set_font(&format!("600 12px {}", theme.font));
        canvas.set_text_align("left");
        canvas.set_fill_style_str(&theme.text);
        let _ = canvas.fill_text(&format!("{} | {}", side.len(), total - side.len()), end.0 + 12.0, end.1);
    }

    fn draw_handles(&self, canvas: &Canvas, (start, end): Line) {
        canvas.set_fill_style_str(&self.theme.background);
        canvas.set_stroke_style_str(&self.theme.fault);
        canvas.set_line_width(2.0);
        for (x, y) in [start, end] {
            circle_path(canvas, x, y, 4.5);
            canvas.fill();
            canvas.stroke();
        }
    }

    pub(super) fn draw_zigzag(&self, canvas: &Canvas, (start, end): Line) {
        let (dx, dy) = (end.0 - start.0, end.1 - start.1);
        let length = dx.hypot(dy);
        if length < 8.0 {
            return;
        }
        let (unit_x, unit_y) = (dx / length, dy / length);
        let steps = (length / ZIGZAG_STEP).round().max(2.0) as usize;
        let mut points = vec![start];
        for step in 1..steps {
            let along = length * step as f64 / steps as f64;
            let across = if step % 2 == 0 { ZIGZAG_AMPLITUDE } else { -ZIGZAG_AMPLITUDE };
            points.push((
                start.0 + unit_x * along - unit_y * across,
                start.1 + unit_y * along + unit_x * across,
            ));
        }
        points.push(end);
        polyline_path(canvas, &points);
        canvas.set_stroke_style_str(&self.theme.fault);
        canvas.set_line_width(2.0);
        canvas.stroke();
    }
}
