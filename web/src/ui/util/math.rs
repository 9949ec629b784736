//! Floating-point functions for drawing and sliders.
//!
//! In the browser, these call JavaScript's `Math`, which keeps their implementations out of the download.
//! Results can differ between platforms, so they must never influence a simulation.

#[cfg(target_arch = "wasm32")]
pub use js_sys::Math::{atan2, cos, log10, pow, sin};
#[cfg(not(target_arch = "wasm32"))]
pub use native::{atan2, cos, log10, pow, sin};

#[cfg(not(target_arch = "wasm32"))]
mod native {
    //! For native tests.
    pub fn sin(x: f64) -> f64 {
        x.sin()
    }
    pub fn cos(x: f64) -> f64 {
        x.cos()
    }
    pub fn atan2(y: f64, x: f64) -> f64 {
        y.atan2(x)
    }
    pub fn pow(base: f64, exponent: f64) -> f64 {
        base.powf(exponent)
    }
    pub fn log10(x: f64) -> f64 {
        x.log10()
    }
}
