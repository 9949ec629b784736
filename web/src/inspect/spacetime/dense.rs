//! Rasterizes the diagram's messages and events when there are thousands of them.
//!
//! Without a GPU, drawing 20,000 events as canvas paths takes most of a second. Even rasterizing them takes
//! longer than one animation frame, so the work is done in slices, and the previous image is shown meanwhile.
//!
//! With a selected event, the diagram is drawn in two *passes*: first the unrelated events, faded, and then
//! the event's causal past. Each pass has its own image.

use netsplit_lab::NO_NODE;
use netsplit_lab::present::spacetime::ArrowPath;
use netsplit_lab::present::spacetime::drawing::Emphasis;
use netsplit_raster::{Color, Raster};
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{HtmlCanvasElement, ImageData};

use super::model::{Diagram, DiagramVersion, TimeWindow};
use super::render::Painter;
use crate::ui::browser;

/// With more messages or events than this, the diagram is rasterized.
const DENSE_THRESHOLD: usize = 2_000;
/// The opacity of a message's line, out of 255. It is low because thousands of lines overlap.
const LINE_ALPHA: u8 = 120;
/// The radius of the dot for an event or the end of a lost message, in CSS pixels.
const DOT_RADIUS: f64 = 1.1;
/// The wall-clock time to spend on one slice.
const SLICE_MS: f64 = 3.0;
const ITEMS_PER_CLOCK_CHECK: usize = 256;

/// A cache key with everything that an image depends on.
#[derive(Clone, Copy, PartialEq)]
struct ImageKey {
    version: DiagramVersion,
    window: TimeWindow,
    /// The selected event and the size of its causal past.
    selection: Option<(u64, usize)>,
    /// The width and height in device pixels.
    size: (usize, usize),
    /// One of the theme's colors, to detect a change of theme.
    theme_color: Color,
}

/// The image for one drawing pass.
#[derive(Default)]
struct Layer {
    /// The image under construction.
    raster: Raster,
    /// An offscreen canvas with the last finished image.
    canvas: Option<HtmlCanvasElement>,
    /// The key of the image in `canvas`.
    finished: Option<ImageKey>,
    /// The key of the unfinished image in `raster`, and the number of items drawn so far.
    in_progress: Option<(ImageKey, usize)>,
}

/// Draws a dense diagram from cached images.
#[derive(Default)]
pub struct DenseRenderer {
    /// The image for [`Emphasis::Normal`] or [`Emphasis::Faded`].
    base: Layer,
    causal_past: Layer,
}

impl DenseRenderer {
    /// Returns whether the diagram has too many messages or events to draw them as paths.
    pub fn is_needed(diagram: &Diagram) -> bool {
        diagram.data.events.len().max(diagram.data.arrows.len()) > DENSE_THRESHOLD
    }

    /// Draws the messages and events of one pass. Returns `false` if the image is not up to date yet, in which
    /// case the caller should draw again.
    pub fn draw(&mut self, painter: &Painter<'_>, pass: Emphasis) -> bool {
        let Painter { diagram, width, height, pixel_ratio, .. } = *painter;
        let layer = if pass == Emphasis::Strong { &mut self.causal_past } else { &mut self.base };
        let wanted = ImageKey {
            version: diagram.version,
            window: diagram.window(),
            selection: diagram.causal_past.as_ref().map(|past| (past.event, past.events.len())),
            size: ((width * pixel_ratio) as usize, (height * pixel_ratio) as usize),
            theme_color: painter.theme.text_muted_rgb,
        };
        if layer.finished != Some(wanted) {
            layer.rasterize_slice(wanted, painter, pass);
        }
        // An image of another window is still correct if it is shifted and stretched, though incomplete.
        let is_usable = |key: &ImageKey| {
            // Only the image of the causal past is useless after the selection has changed.
            let fits_selection = pass != Emphasis::Strong || key.selection == wanted.selection;
            key.version.layout == wanted.version.layout
                && key.size == wanted.size
                && key.theme_color == wanted.theme_color
                && fits_selection
        };
        if let (Some(key), Some(image)) = (layer.finished.filter(is_usable), &layer.canvas) {
            let stretch = key.window.length as f64 / wanted.window.length as f64;
            let x = painter.plot.x(key.window.start) - painter.plot.area().x * stretch;
            let canvas = painter.canvas;
            let _ = canvas.draw_image_with_html_canvas_element_and_dw_and_dh(
                image,
                x,
                0.0,
                width * stretch,
                height,
            );
        }
        layer.finished == Some(wanted)
    }
}

impl Layer {
    /// Works on the image for one slice, and publishes it if that completes it.
    fn rasterize_slice(&mut self, wanted: ImageKey, painter: &Painter<'_>, pass: Emphasis) {
        let (key, mut drawn) = match self.in_progress.take() {
            // If only the window has changed, finish the old image. Otherwise none would finish during a drag.
            Some((key, drawn)) if (ImageKey { window: wanted.window, ..key }) == wanted => (key, drawn),
            _ => {
                self.raster.clear(wanted.size.0, wanted.size.1);
                (wanted, 0)
            }
        };
        let Painter { diagram, theme, pixel_ratio, .. } = *painter;
        let projection = diagram.projection_for(key.window, (painter.width, painter.height));
        let kind_colors: Vec<Color> =
            painter.legend.iter().map(|entry| theme.role_color(entry.role()).rgb).collect();
        // A stamp is a reusable dot shape. A line width of 0 makes it filled.
        let dot_stamp = self.raster.stamp((DOT_RADIUS * pixel_ratio) as f32, 0.0);

        // The items are all arrows, followed by all events.
        let (arrows, events) = (&diagram.data.arrows, &diagram.data.events);
        let item_count = arrows.len() + events.len();
        let deadline = browser::now_ms() + SLICE_MS;
        while drawn < item_count {
            if browser::now_ms() > deadline {
                self.in_progress = Some((key, drawn));
                return;
            }
            let batch = drawn..(drawn + ITEMS_PER_CLOCK_CHECK).min(item_count);
            drawn = batch.end;
            for index in batch {
                let Some(arrow) = arrows.get(index) else {
                    // The index is past the arrows, so this item is an event.
                    let dot = &events[index - arrows.len()];
                    if dot.node != NO_NODE && painter.includes_event(pass, dot.event) {
                        let (x, y) = to_device((projection.x(dot.time), projection.y(dot.node)), pixel_ratio);
                        self.raster.draw_dot(dot_stamp, x, y, theme.text_muted_rgb);
                    }
                    continue;
                };
                if !painter.includes_arrow(pass, arrow) {
                    continue;
                }
                let ArrowPath { points, .. } = projection.arrow_path(arrow);
                let points: Vec<_> = points.iter().map(|at| to_device((at.x, at.y), pixel_ratio)).collect();
                let kind_color = kind_colors.get(usize::from(arrow.kind)).copied();
                let color = kind_color.filter(|_| !arrow.lost).unwrap_or(theme.text_faint_rgb);
                points.windows(2).for_each(|ends| self.raster.draw_line(ends[0], ends[1], color, LINE_ALPHA));
                if let Some(&(x, y)) = points.last().filter(|_| arrow.lost) {
                    self.raster.draw_dot(dot_stamp, x, y, theme.fault_rgb);
                }
            }
        }
        self.publish(key);
    }

    /// Copies the raster to the offscreen canvas. Copying it straight to the diagram's canvas would replace the
    /// pixels there instead of blending with them.
    fn publish(&mut self, key: ImageKey) {
        if self.canvas.is_none() {
            let element = browser::document().create_element("canvas");
            self.canvas = element.ok().and_then(|element| element.dyn_into().ok());
        }
        let (width, height) = key.size;
        let pixels = Clamped(self.raster.pixels.as_slice());
        let image = ImageData::new_with_u8_clamped_array_and_sh(pixels, width as u32, height as u32);
        if let (Some(canvas), Ok(image)) = (&self.canvas, image)
            && let Some(context) = browser::resize_canvas(canvas, (width as f64, height as f64), 1.0)
        {
            let _ = context.put_image_data(&image, 0.0, 0.0);
        }
        self.finished = Some(key);
    }
}

fn to_device((x, y): (f64, f64), pixel_ratio: f64) -> (f32, f32) {
    ((x * pixel_ratio) as f32, (y * pixel_ratio) as f32)
}
