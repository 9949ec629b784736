//! Sizes canvases for the device's pixel ratio and caches their contexts.

use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::window;

/// Returns the number of device pixels per CSS pixel, limited to the range 1 to 3.
pub fn pixel_ratio() -> f64 {
    window().device_pixel_ratio().clamp(1.0, 3.0)
}

/// Sizes a canvas in CSS pixels, and returns a context that draws in those units.
pub fn resize_canvas(
    canvas: &HtmlCanvasElement,
    (width, height): (f64, f64),
    ratio: f64,
) -> Option<CanvasRenderingContext2d> {
    let (device_width, device_height) = ((width * ratio).round() as u32, (height * ratio).round() as u32);
    if canvas.width() != device_width || canvas.height() != device_height {
        canvas.set_width(device_width);
        canvas.set_height(device_height);
    }
    let context = canvas.get_context("2d").ok().flatten()?.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let _ = context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
    Some(context)
}

/// Caches a canvas's context until the element or its size changes. Fetching the context on every frame would
/// cost more than much of the drawing.
#[derive(Default)]
pub struct CachedCanvas(Option<CachedContext>);

struct CachedContext {
    node: web_sys::Node,
    size: (f64, f64),
    ratio: f64,
    context: CanvasRenderingContext2d,
}

impl CachedCanvas {
    /// Returns the context, and whether it was just set up, in which case the caller must draw everything.
    /// Returns `None` if the canvas is missing or collapsed.
    pub fn context(
        &mut self,
        canvas: &yew::NodeRef,
        size: (f64, f64),
        ratio: f64,
    ) -> Option<(&CanvasRenderingContext2d, bool)> {
        let (width, height) = size;
        let node = canvas.get().filter(|_| width > 2.0 && height > 2.0)?;
        let is_current = |cached: &CachedContext| {
            cached.node == node && cached.size == size && cached.ratio.to_bits() == ratio.to_bits()
        };
        let is_new = !self.0.as_ref().is_some_and(is_current);
        if is_new {
            let context = resize_canvas(node.dyn_ref()?, size, ratio)?;
            self.0 = Some(CachedContext { node, size, ratio, context });
        }
        self.0.as_ref().map(|cached| (&cached.context, is_new))
    }
}
