//! Draws the links of a crowd that a fault affects: a cross if they are cut, and a dashed line if they are lossy
//! or slow. Healthy links are not drawn.

use netsplit_lab::Frame;
use netsplit_lab::stage::DirectedLink;
use web_sys::CanvasRenderingContext2d as Canvas;

use crate::workbench::stage::render::Renderer;
use crate::workbench::stage::render::shapes::{self, polyline_path, set_dash};

const MAX_DEGRADED_LINKS: usize = 400;
/// Degraded links are labeled with their fault only if there are fewer than this.
const LABEL_LINK_LIMIT: usize = 60;
const MAX_CROSSES: usize = 80;

impl Renderer {
    /// Draws the links and records the lines in `drawn_links`.
    pub(super) fn draw_links(&mut self, canvas: &Canvas, frame: &Frame) {
        self.drawn_links.clear();
        let degraded_links = || frame.links.iter().filter(|link| !link.is_cut()).take(MAX_DEGRADED_LINKS);
        let has_labels = degraded_links().count() < LABEL_LINK_LIMIT;
        canvas.set_stroke_style_str(&self.theme.fault);
        canvas.set_line_width(1.25);
        set_dash(canvas, &[7.0, 4.0]);
        for link in degraded_links() {
            // The two directions of a link share one line.
            if self.drawn_links.contains(&DirectedLink { from: link.to, to: link.from }) {
                continue;
            }
            let Some(path) = self.link_path(link.from, link.to) else { continue };
            self.drawn_links.push(DirectedLink { from: link.from, to: link.to });
            canvas.set_global_alpha(0.7);
            polyline_path(canvas, &[path.start, path.end]);
            canvas.stroke();
            canvas.set_global_alpha(1.0);
            if has_labels {
                let (x, y) = path.point_at(0.5);
                canvas.set_font(&format!("12px {}", self.theme.font));
                canvas.set_text_align("center");
                canvas.set_fill_style_str(&self.theme.text_faint);
                let _ = canvas.fill_text(&link.state, x, y - 6.0);
            }
        }
        set_dash(canvas, &[]);
        let cut_links = frame.links.iter().filter(|link| link.is_cut()).take(MAX_CROSSES);
        for path in cut_links.filter_map(|link| self.link_path(link.from, link.to)) {
            let (x, y) = path.point_at(0.5);
            shapes::draw_cross(canvas, &self.theme, x, y, 4.0);
        }
    }
}
