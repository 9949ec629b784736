//! Links: hairlines where something may pass or has just passed, dotted where cut, dashed where ill.

use netsplit_lab::Frame;
use netsplit_lab::small::Map;
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{self, polyline_path, set_dash};
use super::{CROWD_THRESHOLD, Overlay, Renderer};
use crate::stage::hit;

/// A link that carried something stays visible for so long (wall ms).
const LINGER: f64 = 1200.0;
/// Servers of a mesh whose links are all drawn.
const MESH: usize = 9;
/// Nodes in tiers whose links are all drawn.
const TIERS: usize = 40;
/// Links that are drawn because they carried something.
const MOST: usize = 400;

fn pair(a: u32, b: u32) -> (u32, u32) {
    (a.min(b), a.max(b))
}

impl Renderer {
    /// How strongly each link is drawn (0 to 1).
    fn strengths(&mut self, frame: &Frame, wall: f64) -> Map<(u32, u32), f64> {
        let mut pairs: Map<(u32, u32), f64> = Map::new();
        if frame.nodes.len() > CROWD_THRESHOLD {
            self.link_last_used.clear();
            return pairs;
        }
        for message in &frame.messages {
            self.link_last_used.insert(pair(message.from, message.to), wall);
        }
        self.link_last_used.retain(|_, seen| wall - *seen < LINGER);
        let mesh = frame.layout == "circle" || frame.layout == "graph";
        let there = |n: &&netsplit_lab::NodeFrame| n.status != "absent";
        let servers: Vec<u32> =
            frame.nodes.iter().filter(|n| !n.client).filter(there).map(|n| n.id).collect();
        if mesh && servers.len() <= MESH {
            for (at, a) in servers.iter().enumerate() {
                pairs.extend(servers[at + 1..].iter().map(|b| (pair(*a, *b), 1.0)));
            }
        } else if frame.layout == "tiers" && frame.nodes.len() <= TIERS {
            for a in &frame.nodes {
                let next = frame.nodes.iter().filter(|b| b.tier == a.tier + 1).filter(there);
                pairs.extend(next.map(|b| (pair(a.id, b.id), 1.0)));
            }
        }
        if self.link_last_used.len() <= MOST {
            for (link, seen) in self.link_last_used.iter() {
                let age = (wall - seen) / LINGER;
                let strength = pairs.slot(*link, || 0.0);
                *strength = strength.max(1.0 - age);
            }
        }
        pairs
    }

    pub(super) fn draw_links(&mut self, canvas: &Canvas, frame: &Frame, over: &Overlay) {
        let mut pairs = self.strengths(frame, over.wall_ms);
        let mut cut: Vec<(u32, u32)> =
            frame.links.iter().filter(|l| l.state == "cut").map(|l| pair(l.from, l.to)).collect();
        for partition in &frame.partitions {
            let side = |id: u32| partition.sides.iter().position(|s| s.contains(&id));
            cut.extend(pairs.keys().copied().filter(|(a, b)| side(*a) != side(*b)));
        }
        // What the line that is being drawn crosses is as good as cut.
        if let Some(line) = over.dragged_line {
            let crosses = |(a, b): &(u32, u32)| {
                let way = self
                    .layout
                    .position_of(*a)
                    .zip(self.layout.position_of(*b))
                    .map(|(a, b)| ((a.x, a.y), (b.x, b.y)));
                way.is_some_and(|way| hit::crossing(way, line).is_some())
            };
            cut.extend(pairs.keys().copied().filter(crosses));
        }
        let sick =
            |a: u32, b: u32| frame.links.iter().find(|l| pair(l.from, l.to) == (a, b) && l.state != "cut");
        let ill = frame.links.iter().filter(|l| l.state != "cut").take(MOST).map(|l| (l.from, l.to));
        for (a, b) in ill.chain(over.selected_link) {
            pairs.slot(pair(a, b), || 1.0);
        }
        self.drawn_links = pairs.keys().copied().collect();
        for ((a, b), strength) in pairs.iter() {
            let Some(((x0, y0), (x1, y1))) = self.line_between(*a, *b, 10.0) else { continue };
            let dead = cut.contains(&(*a, *b));
            let ill = sick(*a, *b);
            let well = if over.presenting { &self.theme.line_strong } else { &self.theme.line };
            canvas.set_stroke_style_str(if ill.is_some() { &self.theme.fault } else { well });
            canvas.set_global_alpha(if ill.is_some() { 0.7 } else { *strength });
            canvas.set_line_width(1.25);
            if over.selected_link.is_some_and(|(from, to)| pair(from, to) == (*a, *b)) {
                canvas.set_stroke_style_str(&self.theme.focus);
                canvas.set_global_alpha(1.0);
                canvas.set_line_width(2.5);
            }
            let pattern: &[f64] = match (dead, ill.is_some()) {
                (true, _) => &[2.0, 5.0],
                (_, true) => &[7.0, 4.0],
                _ => &[],
            };
            set_dash(canvas, pattern);
            polyline_path(canvas, &[(x0, y0), (x1, y1)], false);
            canvas.stroke();
            if let Some(ill) = ill.filter(|_| pairs.len() < 60) {
                set_dash(canvas, &[]);
                canvas.set_global_alpha(1.0);
                self.draw_text(canvas, &ill.state, (x0 + x1) / 2.0, (y0 + y1) / 2.0 - 6.0, "center", false);
            }
        }
        canvas.set_global_alpha(1.0);
        set_dash(canvas, &[]);
        for link in frame.links.iter().filter(|l| l.state == "cut").take(80) {
            if let Some(((x0, y0), (x1, y1))) = self.line_between(link.from, link.to, 0.0) {
                shapes::draw_cross(canvas, &self.theme, (x0 + x1) / 2.0, (y0 + y1) / 2.0, 4.0);
            }
        }
    }
}
