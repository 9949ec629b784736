//! Sizes canvases for the device's pixel ratio and caches their contexts.

use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::window;

/// Device pixels for a CSS pixel.
pub fn pixel_ratio() -> f64 {
    window().device_pixel_ratio().clamp(1.0, 3.0)
}

/// Makes a canvas so large (CSS pixels); gives its context, scaled to CSS pixels.
pub fn resize_canvas(
    canvas: &HtmlCanvasElement,
    (width, height): (f64, f64),
    ratio: f64,
) -> Option<CanvasRenderingContext2d> {
    let (w, h) = ((width * ratio).round() as u32, (height * ratio).round() as u32);
    if canvas.width() != w || canvas.height() != h {
        canvas.set_width(w);
        canvas.set_height(h);
    }
    let context = canvas.get_context("2d").ok().flatten()?.dyn_into::<CanvasRenderingContext2d>().ok()?;
    let _ = context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
    Some(context)
}

/// A canvas of the page with its context, which is asked for only where it is another canvas or has another size: sixty
/// times a second that would cost more than much of what is drawn.
#[derive(Default)]
pub struct CachedCanvas(Option<CachedContext>);

struct CachedContext {
    node: web_sys::Node,
    size: (f64, f64),
    ratio: f64,
    context: CanvasRenderingContext2d,
}

impl CachedCanvas {
    /// The context of what is there now, as [`resize_canvas`] gives it; and whether the canvas is empty for having been fitted.
    pub fn context(
        &mut self,
        at: &yew::NodeRef,
        size: (f64, f64),
        ratio: f64,
    ) -> Option<(&CanvasRenderingContext2d, bool)> {
        let node = at.get().filter(|_| size.0 > 2.0 && size.1 > 2.0)?;
        let same = |held: &CachedContext| {
            held.node == node && held.size == size && held.ratio.to_bits() == ratio.to_bits()
        };
        let fresh = !self.0.as_ref().is_some_and(same);
        if fresh {
            let context = resize_canvas(node.dyn_ref()?, size, ratio)?;
            self.0 = Some(CachedContext { node, size, ratio, context });
        }
        self.0.as_ref().map(|held| (&held.context, fresh))
    }
}
