//! Draws a run on the stage's two canvases.
//!
//! The lower canvas holds the [`Picture`], and is repainted only when that or the selection changes. The upper
//! canvas holds messages and is redrawn on every frame. Lengths are in CSS pixels unless stated otherwise.
//!
//! | Module | Job |
//! | --- | --- |
//! | `arrange` | Keeps the picture and the nodes' positions up to date |
//! | `brush` | Paints the picture's shapes |
//! | `highlights` | Marks the selection, the tool's targets and the line that is being dragged |
//! | `messages` | Draws messages, each along its `path` |
//! | `legibility` | Keeps messages from hiding text |
//! | `crowd` | Draws a cluster that is too large for the picture's map |

mod arrange;
pub mod brush;
mod crowd;
mod highlights;
mod legibility;
mod messages;
mod path;
pub mod shapes;

use std::cell::RefCell;

use netsplit_lab::small::Map;
use netsplit_lab::stage::traffic::Selection;
use netsplit_lab::stage::{DirectedLink, Options, Picture, Rect, Snapshot};
use netsplit_lab::{Frame, LegendEntry, MessageFrame};
use netsplit_on_demand::{on_demand, part};
use netsplit_raster::{Disc, MovingDot, OcclusionMask, Raster};
use wasm_bindgen::Clamped;
use web_sys::{CanvasRenderingContext2d as Canvas, ImageData};

use self::brush::{Brush, Palette};
use self::legibility::Foreground;
use self::messages::MessageKey;
use self::path::Path;
use self::shapes::BadgeIcons;
use super::camera::{Camera, MovedNodes};
use super::layout::{self, Layout, LayoutKey};
use super::theme::Theme;
use crate::session::loading::parts::if_loaded;

pub use self::arrange::Framing;
/// A cluster with more nodes than this is a *crowd*, whose nodes are dots or small shapes without boxes.
pub const CROWD_THRESHOLD: usize = 60;
/// With more messages than this, a large cluster's are drawn as dots instead of glyphs.
pub const MAX_GLYPHS: usize = 200;
/// With more messages than this, each link's traffic is drawn as one stroke instead of dots.
const MAX_DOTS: usize = 20_000;
/// A value that [`Renderer::fingerprint`] never returns, so storing it forces a redraw of the lower layer.
const STALE_FINGERPRINT: u64 = 0;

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
    /// The names of the nodes that are picked for the active tool.
    pub picked_nodes: Vec<String>,
    /// The names of the nodes that a lesson's current step points out.
    pub lesson_nodes: Vec<String>,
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
    /// Whether partition lines have handles for dragging.
    pub shows_handles: bool,
    pub framing: Framing,
}

/// Draws one stage, and keeps the state that lasts from frame to frame.
#[derive(Default)]
pub struct Renderer {
    snapshot: Snapshot,
    picture: Picture,
    /// The options with which `picture` was laid out.
    options: Options,
    /// Whether `snapshot` has changed since `picture` was laid out.
    picture_stale: bool,
    /// Whether the next picture shows something else, so that the space has to be divided again.
    needs_new_split: bool,
    /// The layout on screen, with `camera` and `moved_nodes` applied.
    pub layout: Layout,
    /// The layout without the camera. A crowd's is cached under `layout_key`.
    base_layout: Layout,
    layout_key: LayoutKey,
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
    /// The straight pieces of all partitions' lines, at which messages stop.
    cuts: Vec<Line>,
    /// The messages that a small cluster shows.
    selection: Selection,
    /// The drawn links, as pairs of node ids.
    drawn_links: Vec<DirectedLink>,
    /// The paths of messages by sender and receiver, cached until the layout changes.
    lanes: Map<(u32, u32), Option<Path>>,
    foreground: Foreground,
    theme: Theme,
    /// The diagram, which only borrows the renderer, paints with it too.
    pub palette: RefCell<Palette>,
    icons: BadgeIcons,
    /// When each lost message began to fade, in wall-clock milliseconds.
    lost_since: Map<MessageKey, f64>,
    /// The image for message dots and node dots.
    raster: Raster,
    /// The areas that node shapes cover. In a crowd, message dots are hidden there.
    node_mask: OcclusionMask,
    /// A crowd's circles, by node id.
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
    /// The canvas for the picture.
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

/// Returns whether the frame has too many nodes for the picture's map.
pub fn is_crowd(frame: &Frame) -> bool {
    frame.nodes.iter().filter(|node| node.is_present()).nth(CROWD_THRESHOLD).is_some()
}

impl Renderer {
    pub fn theme(&self) -> &Theme {
        &self.theme
    }

    /// Sets the colors and forces a redraw.
    pub fn set_theme(&mut self, theme: Theme) {
        self.theme = theme;
        self.palette = RefCell::default();
        self.invalidate();
    }

    /// Forces a repaint of the lower canvas.
    pub fn invalidate(&mut self) {
        self.lower_fingerprint = STALE_FINGERPRINT;
    }

    /// Forgets what belongs to the previous run. Call this when the run changes.
    pub fn clear_history(&mut self) {
        self.lost_since.clear();
        self.selection = Selection::default();
        self.needs_new_split = true;
    }

    /// Resets the camera and moves all nodes back to their automatic positions.
    pub fn reset_view(&mut self) {
        self.moved_nodes.clear();
        self.camera = Camera::default();
        self.layout_stale = true;
    }

    /// Draws a frame. The canvases must already be scaled to CSS pixels.
    pub fn draw(&mut self, layers: &Layers, frame: &Frame, legend: &[LegendEntry], overlay: &Overlay) {
        let fingerprint = self.fingerprint(frame, overlay);
        let has_changed = fingerprint != self.lower_fingerprint;
        if has_changed {
            self.lower_fingerprint = fingerprint;
            self.draw_lower_layer(layers, frame, overlay);
        }

        let is_crowd = self.layout.is_crowd;
        let detail = match frame.messages.len() {
            _ if layout::is_huge_graph(frame) => MessageDetail::Hidden,
            _ if !self::is_crowd(frame) => MessageDetail::Glyphs,
            count if count > MAX_DOTS => MessageDetail::StrokePerLink,
            count if count > MAX_GLYPHS => MessageDetail::Dots,
            _ => MessageDetail::Glyphs,
        };
        let uses_raster = detail == MessageDetail::Dots || is_crowd;
        // The raster image replaces the whole map, but the map may have become smaller.
        if self.upper_has_content && (has_changed || !uses_raster) {
            layers.upper.clear_rect(0.0, 0.0, layers.width, layers.height);
        }
        if uses_raster {
            let to_device = |length: f64| (length * layers.pixel_ratio).round().max(1.0) as usize;
            self.raster.clear(to_device(self.layout.width), to_device(self.layout.height));
            if detail == MessageDetail::Dots {
                on_demand!(part::VIEWER, self.rasterize_messages(frame, legend, overlay, layers.pixel_ratio));
            }
            if is_crowd {
                on_demand!(part::VIEWER, self.rasterize_nodes(frame, overlay, layers.pixel_ratio));
            }
            self.copy_raster_to(&layers.upper);
        }
        self.upper_has_content = true;
        match detail {
            MessageDetail::Glyphs => self.draw_glyphs(&layers.upper, frame, legend, overlay),
            MessageDetail::Dots => {
                on_demand!(part::VIEWER, self.draw_selected_glyph(&layers.upper, frame, legend, overlay));
            }
            MessageDetail::StrokePerLink => on_demand!(part::VIEWER, self.draw_traffic(&layers.upper, frame)),
            MessageDetail::Hidden => self.message_positions.clear(),
        }
        if !frame.messages.is_empty() {
            self.foreground.uncover(&layers.upper);
        }
        self.erase_stray_messages(layers);
    }

    /// Erases the messages that cover the callout or lie outside the map.
    fn erase_stray_messages(&self, layers: &Layers) {
        if let Some(Rect { x, y, width, height }) = self.picture.callout_area.filter(|_| self.shows_callout())
        {
            layers.upper.clear_rect(x - 1.0, y - 1.0, width + 2.0, height + 2.0);
        }
        if self.layout.is_crowd || !self.camera.is_identity() {
            layers.upper.clear_rect(self.layout.width, 0.0, layers.width, layers.height);
            layers.upper.clear_rect(0.0, self.layout.height, layers.width, layers.height);
        }
    }

    /// Returns whether the callout is drawn. After panning or zooming, it would point at the wrong place.
    fn shows_callout(&self) -> bool {
        self.camera.is_identity()
    }

    /// Replaces the canvas's content with the raster image.
    fn copy_raster_to(&self, canvas: &Canvas) {
        let (width, height) = self.raster.size();
        let pixels = Clamped(self.raster.pixels.as_slice());
        if let Ok(image) = ImageData::new_with_u8_clamped_array_and_sh(pixels, width as u32, height as u32) {
            let _ = canvas.put_image_data(&image, 0.0, 0.0);
        }
    }

    /// Returns a nonzero hash of what the lower layer shows in addition to the picture.
    ///
    /// The hash is FNV-1a over `u64` values. Shifts pack several small values into one, which saves rounds.
    /// Nothing is ever unpacked, so the shift widths are arbitrary and fields may overlap. An optional number
    /// is hashed as 0 for `None`, and otherwise as its value plus 1.
    fn fingerprint(&self, frame: &Frame, overlay: &Overlay) -> u64 {
        const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
        const FNV_PRIME: u64 = 0x0100_0000_01b3;
        let mut hash = FNV_OFFSET_BASIS;
        let mut add = |value: u64| hash = (hash ^ value).wrapping_mul(FNV_PRIME);
        if self.layout.is_crowd {
            on_demand!(part::VIEWER, self.hash_crowd(frame, &mut add));
        }
        add(overlay.selected_node.map_or(0, |node| 1 + u64::from(node)));
        add(overlay.selected_link.map_or(0, |(a, b)| (1 + u64::from(a)) ^ (u64::from(b) << 32)));
        overlay.picked_nodes.iter().chain(&overlay.lesson_nodes).for_each(|name| add(hash_text(name)));
        add(u64::from(overlay.shows_handles));
        add(overlay.tool_targets_nodes.map_or(0, |targets_nodes| 1 + u64::from(targets_nodes)));
        add(overlay.dragged_line.map_or(0, |((x0, y0), (x1, y1))| {
            (x0 * 7.0 + y0 + x1 * 4096.0) as u64 ^ (((y1 * 16.0) as u64) << 32)
        }));
        // Setting a bit keeps the result from being `STALE_FINGERPRINT`.
        hash | 1
    }

    fn draw_lower_layer(&mut self, layers: &Layers, frame: &Frame, overlay: &Overlay) {
        let canvas = &layers.lower;
        canvas.set_fill_style_str(&self.theme.background);
        canvas.fill_rect(0.0, 0.0, layers.width, layers.height);
        canvas.set_line_join("round");
        let is_clipped = self.layout.is_crowd || !self.camera.is_identity();
        canvas.save();
        if is_clipped {
            canvas.begin_path();
            canvas.rect(0.0, 0.0, self.layout.width, self.layout.height);
            canvas.clip();
        }
        if self.layout.is_crowd {
            on_demand!(part::VIEWER, self.draw_crowd(canvas, frame, overlay));
        } else {
            // A board that replaces the map is zoomed and highlighted like one.
            let map = if self.picture.is_board_only { &self.picture.board } else { &self.picture.map };
            Brush::new(canvas, self.palette.get_mut(), &self.theme.font).paint(map, self.camera);
        }
        if_loaded!(part::VIEWER, self.draw_highlights(canvas, frame, overlay));
        canvas.restore();
        let callout = if self.shows_callout() { self.picture.callout.as_slice() } else { &[] };
        let board = if self.picture.is_board_only { &[] } else { self.picture.board.as_slice() };
        for shapes in [board, callout] {
            Brush::new(canvas, self.palette.get_mut(), &self.theme.font).paint(shapes, Camera::default());
        }
    }
}

fn hash_text(text: &str) -> u64 {
    text.bytes().fold(7, |sum: u64, byte| sum.wrapping_mul(31).wrapping_add(byte.into()))
}

/// Returns whether a frame has too many nodes or messages to draw in full detail every time.
pub fn is_crowded(frame: &Frame) -> bool {
    is_crowd(frame) || frame.messages.len() > MAX_GLYPHS
}
