//! Draws a frame on the stage's two canvases.
//!
//! The lower canvas holds nodes, links and partitions; in a large cluster it is redrawn only when they
//! change. The upper canvas holds messages and is redrawn on every frame. Each submodule draws one kind of
//! object.

pub mod groups;
mod links;
mod log_cells;
mod messages;
mod nodes;
mod partition;
pub mod shapes;

use std::f64::consts::TAU;

use netsplit_lab::small::Map;
use netsplit_lab::{Frame, Legend, MessageFrame};
use netsplit_raster::{Disc, Raster, Shade, Traveller, Way};
use wasm_bindgen::Clamped;
use web_sys::{CanvasRenderingContext2d as Canvas, ImageData};

use self::nodes::NodeStyle;
use self::shapes::{BadgeIcons, circle_path, set_dash};
use super::camera::{self, Camera, MovedNodes};
use super::hit;
use super::layout::{self, Layout, LayoutKey, NodePosition, layout_key};
use super::theme::Theme;
use crate::out_of_line;
use crate::util::math;

/// Above this many nodes the lower layer is drawn only where it changed, without links that are well.
pub const CROWD_THRESHOLD: usize = 60;
/// Above this many glyphs they are dots.
pub const MAX_GLYPHS: usize = 200;
/// Above this many dots each link's traffic is a stroke.
const DOTS: usize = 20_000;
/// Nodes smaller than this are dots as well (px).
const SMALL: f64 = 7.0;
/// Below this width (px) logs are not drawn beside nodes.
const NARROW: f64 = 520.0;

/// A line from one point to another.
pub type Line = ((f64, f64), (f64, f64));

/// What is shown besides the frame.
#[derive(Clone, Debug, Default)]
pub struct Overlay {
    /// Selected node.
    pub selected_node: Option<u32>,
    /// Selected link.
    pub selected_link: Option<(u32, u32)>,
    /// Selected message.
    pub selected_message: Option<Box<MessageFrame>>,
    /// Names of nodes that are picked for the armed tool.
    pub picked_nodes: Vec<String>,
    /// A tool is armed: whether nodes are its targets.
    pub tool_targets_nodes: Option<bool>,
    /// The line that is being dragged.
    pub dragged_line: Option<Line>,
    /// Reduced motion: glyphs at mid-link with their whole arrow.
    pub reduced_motion: bool,
    /// Hues are shards.
    pub hues_are_shards: bool,
    /// Lines that a hand drew, by the fault's index, in the layout's own places.
    pub drawn_lines: Map<usize, Line>,
    /// Wall time (ms).
    pub wall_ms: f64,
    /// Time passes.
    pub playing: bool,
    /// For an audience: no timers, names and links stronger.
    pub presenting: bool,
}

/// A stage with what it remembers from picture to picture.
#[derive(Default)]
pub struct Renderer {
    /// Where everything is, as it is seen.
    pub layout: Layout,
    base_layout: Layout,
    layout_key: LayoutKey,
    /// How much of its lower edge the tools lie over (px).
    pub bottom_inset: f64,
    /// How many times as large as it is laid out it is seen; 0 before it was drawn.
    pub scale: f64,
    /// Pan and zoom.
    pub camera: Camera,
    /// Nodes that a hand has moved.
    pub moved_nodes: MovedNodes,
    /// Camera or moved nodes changed.
    pub layout_stale: bool,
    /// Where each drawn message is: (x, y, position in the frame).
    pub message_positions: Vec<(f32, f32, u32)>,
    /// The lines of partitions that are drawn, with the fault's index.
    pub partition_lines: Vec<(usize, Line)>,
    /// The links that are drawn, by their nodes' numbers.
    pub drawn_links: Vec<(u32, u32)>,
    theme: Theme,
    icons: BadgeIcons,
    link_last_used: Map<(u32, u32), f64>,
    lost_since: Map<(u32, u32, u64), f64>,
    cut_lines: Vec<Line>,
    raster: Raster,
    /// Where nodes have shapes.
    node_mask: Shade,
    /// Nodes by their numbers.
    discs: Vec<Disc>,
    /// Messages as dots, in the list of the picture before.
    message_dots: Vec<Traveller>,
    /// What the lower layer was drawn from.
    lower_fingerprint: u64,
    /// Something is on the upper layer.
    upper_has_content: bool,
}

/// The canvases with their size in CSS pixels and the device's pixels for each.
pub struct Layers {
    /// Nodes and links.
    pub lower: Canvas,
    /// Messages.
    pub upper: Canvas,
    /// Width (px).
    pub width: f64,
    /// Height (px).
    pub height: f64,
    /// Device pixels for a CSS pixel.
    pub pixel_ratio: f64,
}

/// The node that the frame's line is about, where there is just one that decides.
pub fn sole_balancer(frame: &Frame) -> Option<u32> {
    let mut balancers = frame.nodes.iter().filter(|node| node.body == "balancer");
    let first = balancers.next()?;
    balancers.next().is_none().then_some(first.id)
}

impl Renderer {
    /// The colours.
    pub fn theme(&self) -> &Theme {
        &self.theme
    }

    /// New colours.
    pub fn set_theme(&mut self, theme: Theme) {
        self.theme = theme;
        self.lower_fingerprint = 0;
    }

    /// Forgets what it remembers of another run.
    pub fn clear_history(&mut self) {
        self.link_last_used.clear();
        self.lost_since.clear();
    }

    /// The automatic layout, whole.
    pub fn reset_view(&mut self) {
        self.moved_nodes.clear();
        self.camera = Camera::default();
        self.layout_stale = true;
    }

    /// Lays the frame out; true where something moved.
    pub fn update_layout(&mut self, frame: &Frame, width: f64, height: f64) -> bool {
        let changed = !self.layout_key.matches(frame, (width, height), self.bottom_inset);
        if changed {
            self.base_layout = Layout::new(frame, (width, height), self.bottom_inset);
            self.layout_key = layout_key(frame, (width, height), self.bottom_inset);
        }
        if changed || self.layout_stale {
            self.camera.clamp_to(width, height);
            self.layout = camera::transform_layout(&self.base_layout, self.camera, &self.moved_nodes);
            // In a crowd, messages are on the upper layer and nodes that have a shape on the lower one.
            let shapes =
                frame.nodes.iter().zip(&self.layout.positions).filter(|(_, place)| place.radius >= SMALL);
            let discs = shapes.map(|(node, place)| {
                // A box reaches out of its disc at its corners.
                let boxed = node.body == "client" || node.body == "backend";
                Disc { x: place.x, y: place.y, r: place.radius * if boxed { 1.2 } else { 1.0 } + 1.0 }
            });
            self.node_mask.cover(width, height, discs);
            self.discs = self.layout.discs();
            self.lower_fingerprint = 0;
        }
        std::mem::take(&mut self.layout_stale) || changed
    }

    /// Draws the frame; the canvases are already scaled to CSS pixels.
    pub fn draw(&mut self, layers: &Layers, frame: &Frame, legend: &[Legend], over: &Overlay) {
        let mark = self.fingerprint(frame, over);
        if frame.nodes.len() <= CROWD_THRESHOLD || mark != self.lower_fingerprint {
            self.draw_lower_layer(&layers.lower, frame, over);
            self.lower_fingerprint = mark;
        }
        let mass = layout::is_huge_graph(frame);
        let strokes = !mass && frame.messages.len() > DOTS;
        let dots = !mass && frame.messages.len() > MAX_GLYPHS;
        let small = frame.nodes.len() > CROWD_THRESHOLD;
        if self.upper_has_content && (!dots || strokes) && !small {
            layers.upper.clear_rect(0.0, 0.0, layers.width, layers.height);
        }
        self.upper_has_content = true;
        if dots && !strokes || small {
            let size = |length: f64| (length * layers.pixel_ratio).round().max(1.0) as usize;
            self.raster.clear(size(layers.width), size(layers.height));
            if dots && !strokes {
                out_of_line(|| self.rasterize_messages(frame, legend, over, layers.pixel_ratio));
            }
            if small {
                out_of_line(|| self.dot_nodes(frame, over, layers.pixel_ratio));
            }
            let (width, height) = self.raster.size();
            let pixels = Clamped(self.raster.pixels.as_slice());
            let image = ImageData::new_with_u8_clamped_array_and_sh(pixels, width as u32, height as u32);
            if let Ok(image) = image {
                let _ = layers.upper.put_image_data(&image, 0.0, 0.0);
            }
        }
        if strokes {
            out_of_line(|| self.draw_traffic(&layers.upper, frame));
        } else if dots {
            out_of_line(|| self.draw_selected_glyph(&layers.upper, frame, legend, over));
        } else if mass {
            self.message_positions.clear();
        } else {
            self.draw_glyphs(&layers.upper, frame, legend, over);
        }
    }

    /// Everything that the lower layer of a crowd depends on, in one number.
    fn fingerprint(&self, frame: &Frame, over: &Overlay) -> u64 {
        let mut mark = 0xcbf2_9ce4_8422_2325_u64;
        let mut add = |value: u64| mark = (mark ^ value).wrapping_mul(0x0100_0000_01b3);
        let text = |text: &str| text.bytes().fold(7u64, |sum, byte| sum * 31 + u64::from(byte));
        let labels = self.labels(frame);
        for node in &frame.nodes {
            let marks =
                text(&node.status) ^ text(&node.mark).rotate_left(20) ^ text(&node.caption).rotate_left(40);
            add(marks ^ u64::from(node.hue) << 32 ^ (node.badges.len() as u64) << 60);
            if labels {
                let (busy, waiting, _) = node.queue.unwrap_or_default();
                add(text(&node.state) ^ u64::from(busy) << 32 ^ u64::from(waiting) << 40);
                add(node.gauge.map_or(0, |gauge| 1 + (gauge * 200.0) as u64)
                    ^ (node.cells.len() as u64) << 16);
            }
        }
        add(over.selected_node.map_or(0, |node| 1 + u64::from(node)));
        add(over.selected_link.map_or(0, |(a, b)| (1 + u64::from(a)) ^ (u64::from(b) << 32)));
        add(over.picked_nodes.len() as u64
            ^ (frame.links.len() as u64) << 16
            ^ (frame.partitions.len() as u64) << 40);
        add(over.tool_targets_nodes.map_or(0, |nodes| 1 + u64::from(nodes)));
        add(over
            .dragged_line
            .map_or(0, |(a, b)| (a.0 * 7.0 + a.1 + b.0 * 4096.0) as u64 ^ ((b.1 * 16.0) as u64) << 32));
        add(frame.line.as_deref().filter(|_| sole_balancer(frame).is_some()).map_or(0, text));
        frame.groups.iter().for_each(|group| add(u64::from(group.awaited)));
        mark | 1
    }

    /// Whether there is room for words beside nodes.
    fn labels(&self, frame: &Frame) -> bool {
        let servers = frame.nodes.iter().filter(|n| !n.client).count();
        let few = servers <= 32 && !(self.layout.width < 600.0 && servers > 12);
        few || self.camera.zoom > 1.0 && self.layout.positions.iter().any(|place| place.radius >= 20.0)
    }

    /// Whether an area below a node (half its width, its upper and its lower edge from the node's centre) meets no other.
    fn free(&self, place: &NodePosition, (half, top, low): (f64, f64, f64)) -> bool {
        self.is_vacant((place.x - half, place.y + top, place.x + half, place.y + low), Some(place))
    }

    /// Whether words have room below a node.
    fn label_fits_below(&self, place: &NodePosition, words: &str) -> bool {
        let half = (words.len() as f64 * 3.0).max(34.0);
        let x = nodes::clamp_label_x(place.x, half, self.layout.width);
        self.is_vacant(
            (x - half, place.y + place.radius + 10.0, x + half, place.y + place.radius + 26.0),
            Some(place),
        )
    }

    /// Whether an area (left, top, right, bottom) meets no node but this one.
    fn is_vacant(&self, area: (f64, f64, f64, f64), own: Option<&NodePosition>) -> bool {
        let (left, top, right, low) = area;
        self.layout
            .positions
            .iter()
            .filter(|place| place.radius > 0.0 && own.is_none_or(|own| own != *place))
            .all(|place| {
                let (dx, dy) = (place.x - place.x.clamp(left, right), place.y - place.y.clamp(top, low));
                dx * dx + dy * dy >= (place.radius + 8.0) * (place.radius + 8.0)
            })
    }

    fn draw_lower_layer(&mut self, canvas: &Canvas, frame: &Frame, over: &Overlay) {
        let (width, height) = (self.layout.width, self.layout.height);
        canvas.set_fill_style_str(&self.theme.background);
        canvas.fill_rect(0.0, 0.0, width, height);
        canvas.set_line_join("round");
        canvas.set_line_cap("butt");
        if self.layout.ring.is_some() {
            out_of_line(|| self.draw_ring(canvas, frame));
        }
        self.draw_links(canvas, frame, over);
        self.draw_groups(canvas, frame, over.hues_are_shards);
        self.partition_lines.clear();
        for partition in &frame.partitions {
            if let Some(line) = out_of_line(|| self.draw_partition(canvas, frame, partition, over)) {
                self.partition_lines.push((partition.fault, line));
            }
        }
        self.cut_lines = self.partition_lines.iter().map(|(_, line)| *line).collect();
        let labels = self.labels(frame);
        let crowd = frame.nodes.len() > CROWD_THRESHOLD;
        let by_groups = groups::are_laid_out_in_rows(frame);
        for (shown, place) in frame.nodes.iter().zip(&self.layout.positions) {
            let far = place.radius + 120.0;
            let off = place.x < -far || place.y < -far || place.x > width + far || place.y > height + far;
            let picked = over.picked_nodes.contains(&shown.name);
            let selected = over.selected_node == Some(shown.id);
            if place.radius <= 0.0 || off || crowd && place.radius < SMALL && !picked && !selected {
                continue;
            }
            let grouped = by_groups && frame.groups.iter().any(|group| group.nodes.contains(&shown.id));
            let look = NodeStyle {
                theme: &self.theme,
                icons: &self.icons,
                hues_are_shards: over.hues_are_shards,
                show_labels: labels,
                state_label_fits: !grouped && (!labels || self.label_fits_below(place, &shown.state)),
                grouped,
                stage_width: width,
                log_fits: labels
                    && width >= NARROW
                    && self.free(place, (66.0, place.radius + 26.0, place.radius + 48.0)),
                ack_note_fits: self.free(place, (80.0, place.radius + 48.0, place.radius + 68.0)),
                tiered: frame.layout == "tiers",
                dimmed: over.tool_targets_nodes == Some(false),
                targetable: over.tool_targets_nodes == Some(true),
                picked,
                selected,
                presenting: over.presenting,
            };
            nodes::draw_node(canvas, &look, shown, *place);
        }
        if let (Some(line), Some(speaker)) = (&frame.line, sole_balancer(frame)) {
            let log = frame.nodes.iter().any(|node| node.id == speaker && !node.cells.is_empty());
            self.saying(canvas, line, speaker, log);
        }
        if let Some((a, b)) = over.dragged_line {
            out_of_line(|| self.draft(canvas, frame, a, b));
        }
    }

    /// The line that is being drawn, with the nodes that it parts off.
    fn draft(&self, canvas: &Canvas, frame: &Frame, a: (f64, f64), b: (f64, f64)) {
        self.draw_zigzag(canvas, a, b);
        let part = hit::smaller_side(&self.layout, a, b);
        for place in part.iter().filter_map(|at| self.layout.positions.get(*at)) {
            circle_path(canvas, place.x, place.y, place.radius + 8.0);
            set_dash(canvas, &[4.0, 3.0]);
            canvas.set_line_width(2.0);
            canvas.stroke();
            set_dash(canvas, &[]);
        }
        let text = format!("{} | {}", part.len(), frame.nodes.len() - part.len());
        self.draw_text(canvas, &text, b.0 + 12.0, b.1, "left", true);
    }

    /// What a node has just decided, below its name and its `log`; a comma or colon may break the line.
    fn saying(&self, canvas: &Canvas, line: &str, speaker: u32, log: bool) {
        let Some(place) = self.layout.position_of(speaker) else { return };
        let mut y = place.y + place.radius + if log { 58.0 } else { 36.0 };
        for part in line.split_inclusive([',', ':']) {
            self.draw_text(canvas, part.trim(), place.x, y, "center", false);
            y += 16.0;
        }
    }

    fn draw_text(&self, canvas: &Canvas, text: &str, x: f64, y: f64, align: &str, strong: bool) {
        canvas.set_font(&format!("{} 12px {}", if strong { "600" } else { "400" }, self.theme.font));
        canvas.set_text_align(align);
        canvas.set_fill_style_str(if strong { &self.theme.text } else { &self.theme.text_faint });
        let _ = canvas.fill_text(text, x, y);
    }

    /// A line from edge to edge of two places.
    fn line_between(&self, from: u32, to: u32, gap: f64) -> Option<Line> {
        let disc = |id: u32| {
            self.layout.position_of(id).map(|place| Disc { x: place.x, y: place.y, r: place.radius })
        };
        let way = Way::new(disc(from)?, disc(to)?, gap, 0.0)?;
        Some((way.from, way.to))
    }

    /// In a crowd, what of nodes changes all the time, or is too small for a shape: into the image.
    fn dot_nodes(&mut self, frame: &Frame, over: &Overlay, ratio: f64) {
        let queues = !self.labels(frame);
        let waiting = self.raster.stamp((1.6 * ratio) as f32, 0.0);
        for (node, shown) in frame.nodes.iter().enumerate() {
            let Some(place) = self.layout.positions.get(node).copied().filter(|place| place.radius > 0.0)
            else {
                continue;
            };
            let at = |value: f64| (value * ratio) as f32;
            let (x, y, r) = (at(place.x), at(place.y), at(place.radius));
            if place.radius < SMALL {
                self.dot_node(shown, (x, y, r), over);
            }
            if let Some((_, queued, _)) = shown.queue.filter(|_| queues && place.radius >= 3.0) {
                let most = (place.free_right / 4.0).clamp(0.0, 8.0) as u32;
                for dot in 0..queued.min(most) {
                    let beside = at(place.radius + 4.0 + f64::from(dot) * 4.0);
                    self.raster.put(waiting, x + beside, y, self.theme.text_muted_rgb);
                }
            }
        }
    }

    /// As it wants to be seen: full in its hue, small and grey without one; a ring for one that is down.
    fn dot_node(&mut self, shown: &netsplit_lab::NodeFrame, (x, y, r): (f32, f32, f32), over: &Overlay) {
        let (grown, line, color) = match shown.status.as_str() {
            "crashed" => (r, r * 0.35, self.theme.fault_rgb),
            "paused" => (r, r * 0.35, self.theme.text_muted_rgb),
            _ => match (shown.dot.as_str(), shown.hue) {
                ("faint", _) => (r * 0.45, 0.0, self.theme.line_strong_rgb),
                ("fresh", _) => (r * 1.12, 0.0, self.theme.text_rgb),
                ("ring", hue) => (r, r * 0.32, self.theme.hue_color(hue, over.hues_are_shards).rgb),
                (_, 0) => (r * 0.75, 0.0, self.theme.text_faint_rgb),
                (_, hue) => (r * 1.12, 0.0, self.theme.hue_color(hue, over.hues_are_shards).rgb),
            },
        };
        let stamp = self.raster.stamp(grown, line);
        self.raster.put(stamp, x, y, color);
    }

    fn draw_ring(&self, canvas: &Canvas, frame: &Frame) {
        let Some(ring) = self.layout.ring else { return };
        let angle = |share: f64| share * TAU - TAU / 4.0;
        let hue = |id: u32| frame.nodes.iter().find(|n| n.id == id).map_or(0, |n| n.hue);
        for arc in &frame.ring {
            let (from, mut to) = (angle(arc.from), angle(arc.to));
            if to <= from {
                to += TAU;
            }
            let gap = (0.6 / ring.radius).min((to - from) / 4.0);
            let lift = if arc.moving_from.is_some() { 10.0 } else { 0.0 };
            if let Some(old) = arc.moving_from {
                canvas.begin_path();
                let _ = canvas.arc(ring.x, ring.y, ring.radius - ring.band / 2.0, from, to);
                canvas.set_stroke_style_str(&self.theme.hue_color(hue(old), true).css);
                canvas.set_line_width(1.25);
                set_dash(canvas, &[3.0, 2.5]);
                canvas.stroke();
                set_dash(canvas, &[]);
            }
            canvas.begin_path();
            let _ = canvas.arc(ring.x, ring.y, ring.radius + lift, from + gap, to - gap);
            canvas.set_stroke_style_str(&self.theme.hue_color(hue(arc.owner), true).css);
            canvas.set_line_width(ring.band);
            canvas.stroke();
            // Whose it is, where the name has room.
            let out = ring.radius + lift + ring.band / 2.0 + 10.0;
            let owner = frame.nodes.iter().find(|n| n.id == arc.owner).filter(|_| (to - from) * out > 22.0);
            if let Some(owner) = owner {
                let (x, y) = (math::cos((from + to) / 2.0), math::sin((from + to) / 2.0));
                canvas.set_font(&format!("11px {}", self.theme.font));
                canvas.set_text_align("center");
                canvas.set_fill_style_str(&self.theme.text_muted);
                let _ = canvas.fill_text(&owner.name, ring.x + x * out, ring.y + y * out + 4.0);
            }
        }
        // The key that is looked up.
        if let Some(place) = frame.sought {
            let (x, y) = (math::cos(angle(place)), math::sin(angle(place)));
            canvas.begin_path();
            for (draw, out) in [(false, ring.radius - ring.band), (true, ring.radius + ring.band)] {
                let (x, y) = (ring.x + x * out, ring.y + y * out);
                if draw { canvas.line_to(x, y) } else { canvas.move_to(x, y) }
            }
            canvas.set_stroke_style_str(&self.theme.text);
            canvas.set_line_width(2.5);
            canvas.stroke();
        }
    }
}
