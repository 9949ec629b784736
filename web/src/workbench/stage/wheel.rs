//! Converts wheel events to distances and zoom factors, for the stage and the space-time diagram.

use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::ui::browser::{self, iframe};
use crate::ui::util::math;

/// The assumed size in pixels of each `deltaMode` unit: a pixel, a line and a page.
const PIXELS_PER_UNIT: [f64; 3] = [1.0, 16.0, 100.0];
/// The scroll distance that doubles or halves the zoom.
const PIXELS_PER_DOUBLING: f64 = 300.0;
/// Limits how much a single event can zoom.
const MAX_PIXELS_PER_EVENT: f64 = 240.0;

/// Returns an event's scroll distance as `(dx, dy)` in CSS pixels.
pub fn delta_in_pixels(event: &WheelEvent) -> (f64, f64) {
    let unit = PIXELS_PER_UNIT[event.delta_mode().min(2) as usize];
    (event.delta_x() * unit, event.delta_y() * unit)
}

/// Returns the zoom factor for a vertical scroll distance in pixels. Scrolling up zooms in.
pub fn zoom_factor(delta_y: f64) -> f64 {
    math::pow(2.0, -delta_y.clamp(-MAX_PIXELS_PER_EVENT, MAX_PIXELS_PER_EVENT) / PIXELS_PER_DOUBLING)
}

/// Returns whether a wheel event should zoom instead of scrolling the page.
///
/// With Ctrl or Cmd held, it always zooms. Otherwise it scrolls the home page and a low window, or the host page in an
/// embed and when the full app is in an iframe that the user has not clicked yet.
pub fn captures_wheel(cx: &Context, event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into().ok());
    if target.is_some_and(|target| browser::is_inside(&target, ".dashboard")) {
        return false;
    }
    let page_scrolls = cx.ui.mode == Mode::Embed || browser::is_low_window();
    let owns_wheel = !page_scrolls && !iframe::host_owns_wheel();
    owns_wheel || event.dyn_ref::<WheelEvent>().is_some_and(|event| event.ctrl_key() || event.meta_key())
}
