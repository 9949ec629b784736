//! Draws a frame on the stage's two canvases.
//!
//! The lower canvas holds nodes, links and partitions; in a large cluster it is redrawn only when they
//! change. The upper canvas holds messages and is redrawn on every frame. Each submodule draws one kind of
//! object. Lengths are in CSS pixels unless stated otherwise.
//!
//! Drawing code that the welcome screen does not need is wrapped in `out_of_line`. That prevents inlining, so
//! the browser does not have to compile it at startup.

pub mod groups;
mod hash_ring;
mod links;
mod log_cells;
mod messages;
mod node_dots;
mod nodes;
mod partition;
mod partition_labels;
pub mod shapes;

use netsplit_lab::catalog::ids::{Body, Layout as Arrangement};
use netsplit_lab::small::Map;
use netsplit_lab::{Frame, LegendEntry, MessageFrame};
use netsplit_raster::{Disc, MovingDot, OcclusionMask, Raster, Route};
use wasm_bindgen::Clamped;
use web_sys::{CanvasRenderingContext2d as Canvas, ImageData};

use self::messages::MessageKey;
use self::nodes::NodeStyle;
use self::shapes::BadgeIcons;
use super::camera::{self, Camera, MovedNodes};
use super::layout::{self, Area, Layout, LayoutKey, NodePosition};
use super::theme::Theme;
use crate::out_of_line;

/// A cluster with more nodes than this is a *crowd*. Its healthy links are hidden, and its lower layer is
/// redrawn only when it changes.
pub const CROWD_THRESHOLD: usize = 60;
/// With more messages than this, they are drawn as dots instead of glyphs.
pub const MAX_GLYPHS: usize = 200;
/// With more messages than this, each link's traffic is drawn as one stroke instead of dots.
const MAX_DOTS: usize = 20_000;
/// In a crowd, nodes with a smaller radius are drawn as dots.
const MIN_SHAPE_RADIUS: f64 = 7.0;
/// How far a node's label, log and queue can extend beyond its outline.
const MAX_DECORATION_EXTENT: f64 = 120.0;
/// A value that [`Renderer::fingerprint`] never returns, so storing it forces a redraw of the lower layer.
const STALE_FINGERPRINT: u64 = 0;

/// A rectangle centered below a node. `top` and `bottom` are measured from the node's lower edge.
#[derive(Clone, Copy)]
struct StripBelow {
    half_width: f64,
    top: f64,
    bottom: f64,
}

/// The space that a node's log needs.
const LOG_STRIP: StripBelow = StripBelow { half_width: 66.0, top: 26.0, bottom: 48.0 };
/// The space that the note about unsafe acknowledged writes needs, below the log.
const ACK_NOTE_STRIP: StripBelow = StripBelow { half_width: 80.0, top: 48.0, bottom: 68.0 };

/// A line segment between two `(x, y)` points.
pub type Line = ((f64, f64), (f64, f64));

/// The UI state that affects how a frame is drawn.
#[derive(Clone, Debug, Default)]
pub struct Overlay {
    /// The id of the selected node.
    pub selected_node: Option<u32>,
    /// The node ids at the ends of the selected link.
    pub selected_link: Option<(u32, u32)>,
    pub selected_message: Option<Box<MessageFrame>>,
    /// The names of the nodes that are picked for the active tool, or that a lesson points out.
    pub picked_nodes: Vec<String>,
    /// Whether the active tool applies to nodes, or `None` if no tool is active.
    pub tool_targets_nodes: Option<bool>,
    /// The partition line that the user is dragging.
    pub dragged_line: Option<Line>,
    /// Whether messages are drawn at the middle of an arrow instead of moving.
    pub reduced_motion: bool,
    /// Whether hues, the color numbers of nodes and log entries, identify shards instead of terms.
    pub hues_are_shards: bool,
    /// The partition lines that the user drew, by fault index, in coordinates before panning and zooming.
    pub drawn_lines: Map<usize, Line>,
    /// The wall-clock time in milliseconds, for fading.
    pub wall_ms: f64,
    /// Whether playback is running.
    pub playing: bool,
    /// Whether presentation mode is on, which hides timers and emphasizes names and links.
    pub presenting: bool,
}

/// Draws one stage, and keeps the state that lasts from frame to frame.
#[derive(Default)]
pub struct Renderer {
    /// The layout on screen, with `camera` and `moved_nodes` applied.
    pub layout: Layout,
    /// The automatic layout, cached under `layout_key`.
    base_layout: Layout,
    layout_key: LayoutKey,
    /// The height of the strip at the bottom that is covered by controls.
    pub bottom_inset: f64,
    /// The enlargement in presentation mode, otherwise 1. It is 0 until the first draw.
    pub scale: f64,
    pub camera: Camera,
    pub moved_nodes: MovedNodes,
    /// Whether `camera` or `moved_nodes` has changed since `layout` was computed.
    pub layout_stale: bool,
    /// The drawn messages as `(x, y, index in Frame::messages)`, for hit testing.
    pub message_positions: Vec<(f32, f32, u32)>,
    /// The drawn partition lines, each with its fault index.
    pub partition_lines: Vec<(usize, Line)>,
    /// The drawn links, as pairs of node ids.
    pub drawn_links: Vec<(u32, u32)>,
    theme: Theme,
    icons: BadgeIcons,
    /// When each link last carried a message, in wall-clock milliseconds.
    link_last_used: Map<(u32, u32), f64>,
    /// When each lost message began to fade, in wall-clock milliseconds.
    lost_since: Map<MessageKey, f64>,
    /// The image for message dots and node dots.
    raster: Raster,
    /// The areas that node shapes cover. In a crowd, message dots are hidden there.
    node_mask: OcclusionMask,
    /// The nodes' circles, by node id.
    discs: Vec<Disc>,
    /// A buffer that is reused for every frame.
    message_dots: Vec<MovingDot>,
    /// The fingerprint of the lower layer's content, or [`STALE_FINGERPRINT`].
    lower_fingerprint: u64,
    /// Whether a frame has been drawn yet. From then on, the upper layer is cleared before every frame.
    upper_has_content: bool,
}

/// The drawing contexts of a stage.
pub struct Layers {
    /// The canvas for nodes, links and partitions.
    pub lower: Canvas,
    /// The canvas for messages.
    pub upper: Canvas,
    pub width: f64,
    pub height: f64,
    /// The number of device pixels per CSS pixel.
    pub pixel_ratio: f64,
}

/// How messages are drawn, which depends on their number.
#[derive(Clone, Copy, PartialEq)]
enum MessageDetail {
    Glyphs,
    Dots,
    StrokePerLink,
    Hidden,
}

#[derive(Clone, Copy, PartialEq)]
enum TextStyle {
    Faint,
    Strong,
}

/// Returns the id of the load balancer if there is exactly one. Its decisions are then drawn below it.
pub fn sole_balancer(frame: &Frame) -> Option<u32> {
    let mut balancers = frame.nodes.iter().filter(|node| node.body() == Body::Balancer);
    let first = balancers.next()?;
    balancers.next().is_none().then_some(first.id)
}

impl Renderer {
    pub fn theme(&self) -> &Theme {
        &self.theme
    }

    /// Sets the colors and forces a redraw.
    pub fn set_theme(&mut self, theme: Theme) {
        self.theme = theme;
        self.lower_fingerprint = STALE_FINGERPRINT;
    }

    /// Forgets the links and lost messages that are still fading out. Call this when the run changes.
    pub fn clear_history(&mut self) {
        self.link_last_used.clear();
        self.lost_since.clear();
    }

    /// Resets the camera and moves all nodes back to their automatic positions.
    pub fn reset_view(&mut self) {
        self.moved_nodes.clear();
        self.camera = Camera::default();
        self.layout_stale = true;
    }

    /// Recomputes the layout if it is out of date, and returns whether it was.
    pub fn update_layout(&mut self, frame: &Frame, width: f64, height: f64) -> bool {
        let base_changed = !self.layout_key.matches(frame, (width, height), self.bottom_inset);
        if base_changed {
            self.base_layout = Layout::new(frame, (width, height), self.bottom_inset);
            self.layout_key = LayoutKey::new(frame, (width, height), self.bottom_inset);
        }
        let changed = std::mem::take(&mut self.layout_stale) || base_changed;
        if changed {
            self.camera.clamp_to(width, height);
            self.layout = camera::transform_layout(&self.base_layout, self.camera, &self.moved_nodes);
            // Message dots are on the upper layer, so only the mask keeps them from covering nodes.
            let nodes = frame.nodes.iter().zip(&self.layout.positions);
            let shapes = nodes.filter(|(_, position)| position.radius >= MIN_SHAPE_RADIUS);
            let covered = shapes.map(|(node, position)| {
                // The corners of a box extend beyond its radius.
                let factor = if nodes::is_box(node) { 1.2 } else { 1.0 };
                Disc { r: position.radius * factor + 1.0, ..position.disc() }
            });
            self.node_mask.rebuild(width, height, covered);
            self.discs = self.layout.discs();
            self.lower_fingerprint = STALE_FINGERPRINT;
        }
        changed
    }

    /// Draws a frame. The canvases must already be scaled to CSS pixels.
    pub fn draw(&mut self, layers: &Layers, frame: &Frame, legend: &[LegendEntry], overlay: &Overlay) {
        let is_crowd = frame.nodes.len() > CROWD_THRESHOLD;
        let fingerprint = self.fingerprint(frame, overlay);
        if !is_crowd || fingerprint != self.lower_fingerprint {
            self.draw_lower_layer(&layers.lower, frame, overlay);
            self.lower_fingerprint = fingerprint;
        }

        let detail = match frame.messages.len() {
            _ if layout::is_huge_graph(frame) => MessageDetail::Hidden,
            count if count > MAX_DOTS => MessageDetail::StrokePerLink,
            count if count > MAX_GLYPHS => MessageDetail::Dots,
            _ => MessageDetail::Glyphs,
        };
        if detail == MessageDetail::Dots || is_crowd {
            let to_device = |length: f64| (length * layers.pixel_ratio).round().max(1.0) as usize;
            self.raster.clear(to_device(layers.width), to_device(layers.height));
            if detail == MessageDetail::Dots {
                out_of_line(|| self.rasterize_messages(frame, legend, overlay, layers.pixel_ratio));
            }
            if is_crowd {
                out_of_line(|| self.rasterize_nodes(frame, overlay, layers.pixel_ratio));
            }
            self.copy_raster_to(&layers.upper);
        } else if self.upper_has_content {
            layers.upper.clear_rect(0.0, 0.0, layers.width, layers.height);
        }
        self.upper_has_content = true;
        match detail {
            MessageDetail::Glyphs => self.draw_glyphs(&layers.upper, frame, legend, overlay),
            MessageDetail::Dots => {
                out_of_line(|| self.draw_selected_glyph(&layers.upper, frame, legend, overlay));
            }
            MessageDetail::StrokePerLink => out_of_line(|| self.draw_traffic(&layers.upper, frame)),
            MessageDetail::Hidden => self.message_positions.clear(),
        }
    }

    /// Replaces the canvas's content with the raster image.
    fn copy_raster_to(&self, canvas: &Canvas) {
        let (width, height) = self.raster.size();
        let pixels = Clamped(self.raster.pixels.as_slice());
        if let Ok(image) = ImageData::new_with_u8_clamped_array_and_sh(pixels, width as u32, height as u32) {
            let _ = canvas.put_image_data(&image, 0.0, 0.0);
        }
    }

    /// Returns a nonzero hash of the state that a crowd's lower layer shows.
    ///
    /// The hash is FNV-1a over `u64` values. Shifts pack several small values into one, which saves rounds.
    /// Nothing is ever unpacked, so the shift widths are arbitrary and fields may overlap. An optional number
    /// is hashed as 0 for `None`, and otherwise as its value plus 1.
    fn fingerprint(&self, frame: &Frame, overlay: &Overlay) -> u64 {
        const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
        const FNV_PRIME: u64 = 0x0100_0000_01b3;
        let mut hash = FNV_OFFSET_BASIS;
        let mut add = |value: u64| hash = (hash ^ value).wrapping_mul(FNV_PRIME);
        let hash_text = |text: &str| text.bytes().fold(7u64, |sum, byte| sum * 31 + u64::from(byte));
        let shows_labels = self.shows_labels(frame);
        for node in &frame.nodes {
            // `status` says whether the process is running, and `mark` whether it is a leader or candidate.
            let texts = hash_text(&node.status)
                ^ hash_text(&node.mark).rotate_left(20)
                ^ hash_text(&node.caption).rotate_left(40);
            add(texts ^ (u64::from(node.hue) << 32) ^ ((node.badges.len() as u64) << 60));
            if shows_labels {
                // `state` is the label, such as "Follower", `gauge` is a timer, and `cells` is the log.
                let (busy, waiting, _) = node.queue.unwrap_or_default();
                add(hash_text(&node.state) ^ (u64::from(busy) << 32) ^ (u64::from(waiting) << 40));
                let gauge_step = node.gauge.map_or(0, |gauge| 1 + (gauge * 200.0) as u64);
                add(gauge_step ^ ((node.cells.len() as u64) << 16));
            }
        }
        add(overlay.selected_node.map_or(0, |node| 1 + u64::from(node)));
        add(overlay.selected_link.map_or(0, |(a, b)| (1 + u64::from(a)) ^ (u64::from(b) << 32)));
        add(overlay.picked_nodes.len() as u64
            ^ ((frame.links.len() as u64) << 16)
            ^ ((frame.partitions.len() as u64) << 40));
        add(overlay.tool_targets_nodes.map_or(0, |targets_nodes| 1 + u64::from(targets_nodes)));
        add(overlay.dragged_line.map_or(0, |((x0, y0), (x1, y1))| {
            (x0 * 7.0 + y0 + x1 * 4096.0) as u64 ^ (((y1 * 16.0) as u64) << 32)
        }));
        let balancer_decision = frame.line.as_deref().filter(|_| sole_balancer(frame).is_some());
        add(balancer_decision.map_or(0, hash_text));
        frame.groups.iter().for_each(|group| add(u64::from(group.awaited)));
        // Setting a bit keeps the result from being `STALE_FINGERPRINT`.
        hash | 1
    }

    /// Returns whether nodes get labels, which is when there are few of them or the user has zoomed in.
    fn shows_labels(&self, frame: &Frame) -> bool {
        let server_count = frame.nodes.iter().filter(|node| !node.client).count();
        let max_servers = if self.layout.width < 600.0 { 12 } else { 32 };
        let has_large_node = || self.layout.positions.iter().any(|node| node.radius >= 20.0);
        server_count <= max_servers || (self.camera.zoom > 1.0 && has_large_node())
    }

    /// Returns whether a strip below a node is clear of other nodes.
    fn is_clear_below(&self, node: &NodePosition, strip: StripBelow) -> bool {
        let StripBelow { half_width, top, bottom } = strip;
        let area = Area {
            left: node.x - half_width,
            top: node.y + (node.radius + top),
            right: node.x + half_width,
            bottom: node.y + (node.radius + bottom),
        };
        self.is_clear_of_other_nodes(area, node)
    }

    fn label_fits_below(&self, node: &NodePosition, label: &str) -> bool {
        // Estimate 6 px per character, which is cheaper than measuring the text.
        let half_width = (label.len() as f64 * 3.0).max(34.0);
        let x = nodes::clamp_label_x(node.x, half_width, self.layout.width);
        let node_bottom = node.y + node.radius;
        let area = Area {
            left: x - half_width,
            top: node_bottom + 10.0,
            right: x + half_width,
            bottom: node_bottom + 26.0,
        };
        self.is_clear_of_other_nodes(area, node)
    }

    fn is_clear_of_other_nodes(&self, area: Area, node: &NodePosition) -> bool {
        const CLEARANCE: f64 = 8.0;
        self.layout.positions.iter().filter(|other| other.is_placed() && *other != node).all(|other| {
            let (dx, dy) = area.offset_to(other);
            let min_distance = other.radius + CLEARANCE;
            dx * dx + dy * dy >= min_distance * min_distance
        })
    }

    fn draw_lower_layer(&mut self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        canvas.set_fill_style_str(&self.theme.background);
        canvas.fill_rect(0.0, 0.0, self.layout.width, self.layout.height);
        canvas.set_line_join("round");
        canvas.set_line_cap("butt");
        if self.layout.ring.is_some() {
            out_of_line(|| self.draw_hash_ring(canvas, frame));
        }
        self.draw_links(canvas, frame, overlay);
        self.draw_groups(canvas, frame, overlay.hues_are_shards);
        self.partition_lines.clear();
        for partition in &frame.partitions {
            if let Some(line) = out_of_line(|| self.draw_partition(canvas, frame, partition, overlay)) {
                self.partition_lines.push((partition.fault, line));
            }
        }
        self.draw_nodes(canvas, frame, overlay);
        self.draw_balancer_decision(canvas, frame);
        if let Some(line) = overlay.dragged_line {
            out_of_line(|| self.draw_partition_preview(canvas, frame, line));
        }
    }

    fn draw_nodes(&self, canvas: &Canvas, frame: &Frame, overlay: &Overlay) {
        let (width, height) = (self.layout.width, self.layout.height);
        let show_labels = self.shows_labels(frame);
        let is_crowd = frame.nodes.len() > CROWD_THRESHOLD;
        let groups_in_rows = groups::are_laid_out_in_rows(frame);
        let tiered = frame.layout() == Arrangement::Tiers;
        for (node, position) in frame.nodes.iter().zip(&self.layout.positions) {
            let NodePosition { x, y, radius, .. } = *position;
            let extent = radius + MAX_DECORATION_EXTENT;
            let offscreen = x < -extent || y < -extent || x > width + extent || y > height + extent;
            let picked = overlay.picked_nodes.contains(&node.name);
            let selected = overlay.selected_node == Some(node.id);
            let is_dot = is_crowd && radius < MIN_SHAPE_RADIUS && !picked && !selected;
            if !position.is_placed() || offscreen || is_dot {
                continue;
            }
            let grouped = groups_in_rows && frame.groups.iter().any(|group| group.nodes.contains(&node.id));
            // Without labels, `state_label_fits` is not used, so the search for space is skipped.
            let label_has_space = || !show_labels || self.label_fits_below(position, &node.state);
            let style = NodeStyle {
                theme: &self.theme,
                icons: &self.icons,
                hues_are_shards: overlay.hues_are_shards,
                show_labels,
                state_label_fits: !grouped && label_has_space(),
                grouped,
                stage_width: width,
                log_fits: show_labels && !self.layout.is_phone() && self.is_clear_below(position, LOG_STRIP),
                ack_note_fits: self.is_clear_below(position, ACK_NOTE_STRIP),
                tiered,
                dimmed: overlay.tool_targets_nodes == Some(false),
                targetable: overlay.tool_targets_nodes == Some(true),
                picked,
                selected,
                presenting: overlay.presenting,
            };
            nodes::draw_node(canvas, &style, node, *position);
        }
    }

    /// Draws the sole load balancer's latest decision below it, with a line break after each comma or colon.
    fn draw_balancer_decision(&self, canvas: &Canvas, frame: &Frame) {
        const LINE_HEIGHT: f64 = 16.0;
        let (Some(decision), Some(balancer)) = (&frame.line, sole_balancer(frame)) else { return };
        let Some(position) = self.layout.position_of(balancer) else { return };
        let has_log = frame.nodes.iter().any(|node| node.id == balancer && !node.cells.is_empty());
        let mut y = position.y + position.radius + if has_log { 58.0 } else { 36.0 };
        for line in decision.split_inclusive([',', ':']) {
            self.draw_text(canvas, line.trim(), position.x, y, "center", TextStyle::Faint);
            y += LINE_HEIGHT;
        }
    }

    /// Draws 12 px text with its baseline at `y`. `align` is a canvas `textAlign` value.
    fn draw_text(&self, canvas: &Canvas, text: &str, x: f64, y: f64, align: &str, style: TextStyle) {
        let (weight, color) = match style {
            TextStyle::Faint => ("400", &self.theme.text_faint),
            TextStyle::Strong => ("600", &self.theme.text),
        };
        canvas.set_font(&format!("{weight} 12px {}", self.theme.font));
        canvas.set_text_align(align);
        canvas.set_fill_style_str(color);
        let _ = canvas.fill_text(text, x, y);
    }

    /// Returns the line between two nodes, ending `gap` short of each outline.
    fn line_between(&self, from: u32, to: u32, gap: f64) -> Option<Line> {
        let source = self.layout.position_of(from)?.disc();
        let target = self.layout.position_of(to)?.disc();
        let route = Route::new(source, target, gap, 0.0)?;
        Some((route.from, route.to))
    }
}
