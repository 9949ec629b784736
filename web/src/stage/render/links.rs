//! Draws the links between nodes: solid if healthy, dotted if cut, and dashed if degraded (lossy or slow).
//!
//! A small cluster shows all its links. In a larger one, a healthy link appears when it carries a message and
//! then fades out. A *crowd*, with more than [`CROWD_THRESHOLD`] nodes, shows no healthy links.

use netsplit_lab::Frame;
use netsplit_lab::catalog::ids::Layout as Arrangement;
use netsplit_lab::small::Map;
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{self, polyline_path, set_dash};
use super::{CROWD_THRESHOLD, Overlay, Renderer, TextStyle};
use crate::stage::hit;

/// How long a link takes to fade out after its last message, in wall-clock milliseconds.
const FADE_MS: f64 = 1200.0;
/// All links between servers are drawn for up to this many servers.
const MAX_FULL_MESH_SERVERS: usize = 9;
/// All links between adjacent tiers are drawn for up to this many nodes.
const MAX_FULLY_LINKED_TIER_NODES: usize = 40;
/// The limit on recently used links, and separately on degraded links.
const MAX_LINKS: usize = 400;
/// Degraded links are labeled with their fault only if fewer links than this are drawn.
const LABEL_LINK_LIMIT: usize = 60;
/// The maximum number of cut links that are crossed out.
const MAX_CROSSES: usize = 80;
/// The distance between the end of a link and its node, in CSS pixels.
const NODE_GAP: f64 = 10.0;

/// Identifies a link regardless of direction: two node ids, the smaller one first.
type LinkKey = (u32, u32);

fn link_key(a: u32, b: u32) -> LinkKey {
    (a.min(b), a.max(b))
}

impl Renderer {
    /// Draws the links and records them in `drawn_links`.
    pub(super) fn draw_links(&mut self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        let mut opacities = self.link_opacities(frame, overlay.wall_ms);
        let cut_links = self.cut_links(frame, overlay, &opacities);
        // `frame.links` lists only the links that a fault affects, so those that are not cut are degraded.
        let degraded_links = || frame.links.iter().filter(|link| !link.is_cut());
        let degraded_ends = degraded_links().take(MAX_LINKS).map(|link| (link.from, link.to));
        for (from, to) in degraded_ends.chain(overlay.selected_link) {
            opacities.get_or_insert_with(link_key(from, to), || 1.0);
        }
        self.drawn_links = opacities.keys().copied().collect();

        let healthy_color = if overlay.presenting { &self.theme.line_strong } else { &self.theme.line };
        for (&key, &opacity) in opacities.iter() {
            let (node_a, node_b) = key;
            let Some((start, end)) = self.line_between(node_a, node_b, NODE_GAP) else { continue };
            let degraded = degraded_links().find(|link| link_key(link.from, link.to) == key);
            canvas.set_stroke_style_str(if degraded.is_some() { &self.theme.fault } else { healthy_color });
            canvas.set_global_alpha(if degraded.is_some() { 0.7 } else { opacity });
            canvas.set_line_width(1.25);
            if overlay.selected_link.is_some_and(|(from, to)| link_key(from, to) == key) {
                canvas.set_stroke_style_str(&self.theme.focus);
                canvas.set_global_alpha(1.0);
                canvas.set_line_width(2.5);
            }
            let dash: &[f64] = match degraded {
                _ if cut_links.contains(&key) => &[2.0, 5.0],
                Some(_) => &[7.0, 4.0],
                None => &[],
            };
            set_dash(canvas, dash);
            polyline_path(canvas, &[start, end]);
            canvas.stroke();
            if let Some(link) = degraded.filter(|_| opacities.len() < LABEL_LINK_LIMIT) {
                set_dash(canvas, &[]);
                canvas.set_global_alpha(1.0);
                let (x, y) = hit::midpoint(start, end);
                let fault_name = &link.state;
                self.draw_text(canvas, fault_name, x, y - 6.0, "center", TextStyle::Faint);
            }
        }
        canvas.set_global_alpha(1.0);
        set_dash(canvas, &[]);
        for link in frame.links.iter().filter(|link| link.is_cut()).take(MAX_CROSSES) {
            self.cross_out_link(canvas, link.from, link.to);
        }
    }

    /// Draws a cross halfway between two nodes.
    pub(super) fn cross_out_link(&self, canvas: &Canvas, from: u32, to: u32) {
        if let Some((start, end)) = self.line_between(from, to, 0.0) {
            let (x, y) = hit::midpoint(start, end);
            shapes::draw_cross(canvas, &self.theme, x, y, 4.0);
        }
    }

    /// Records which links are in use, and returns the permanent and the fading links with their opacities.
    fn link_opacities(&mut self, frame: &Frame, wall_ms: f64) -> Map<LinkKey, f64> {
        let mut opacities = Map::new();
        if frame.nodes.len() > CROWD_THRESHOLD {
            self.link_last_used.clear();
            return opacities;
        }
        for message in &frame.messages {
            self.link_last_used.insert(link_key(message.from, message.to), wall_ms);
        }
        self.link_last_used.retain(|_, last_used| wall_ms - *last_used < FADE_MS);

        let present_nodes = || frame.nodes.iter().filter(|node| node.is_present());
        let servers: Vec<u32> = present_nodes().filter(|node| !node.client).map(|node| node.id).collect();
        match frame.layout() {
            Arrangement::Circle | Arrangement::Graph if servers.len() <= MAX_FULL_MESH_SERVERS => {
                for (index, a) in servers.iter().enumerate() {
                    opacities.extend(servers[index + 1..].iter().map(|b| (link_key(*a, *b), 1.0)));
                }
            }
            Arrangement::Tiers if frame.nodes.len() <= MAX_FULLY_LINKED_TIER_NODES => {
                for node in &frame.nodes {
                    let next_tier = present_nodes().filter(|other| other.tier == node.tier + 1);
                    opacities.extend(next_tier.map(|other| (link_key(node.id, other.id), 1.0)));
                }
            }
            _ => {}
        }
        if self.link_last_used.len() <= MAX_LINKS {
            for (key, last_used) in self.link_last_used.iter() {
                let faded = (wall_ms - last_used) / FADE_MS;
                let opacity = opacities.get_or_insert_with(*key, || 0.0);
                *opacity = opacity.max(1.0 - faded);
            }
        }
        opacities
    }

    /// Returns the links that are cut directly, by a partition, or by the line that the user is dragging.
    fn cut_links(&self, frame: &Frame, overlay: &Overlay, visible: &Map<LinkKey, f64>) -> Vec<LinkKey> {
        let mut cut: Vec<LinkKey> = frame
            .links
            .iter()
            .filter(|link| link.is_cut())
            .map(|link| link_key(link.from, link.to))
            .collect();
        for partition in &frame.partitions {
            let side_of = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
            cut.extend(visible.keys().copied().filter(|(a, b)| side_of(*a) != side_of(*b)));
        }
        if let Some(line) = overlay.dragged_line {
            let crosses_line = |&(a, b): &LinkKey| {
                let ends = self.layout.position_of(a).zip(self.layout.position_of(b));
                ends.is_some_and(|(a, b)| hit::crossing(((a.x, a.y), (b.x, b.y)), line).is_some())
            };
            cut.extend(visible.keys().copied().filter(crosses_line));
        }
        cut
    }
}
