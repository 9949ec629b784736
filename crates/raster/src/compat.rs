//! Deprecated aliases for renamed items, which keep code written for earlier releases compiling.
//!
//! The `root` submodule is glob-imported into the crate root.

use crate::{Color, Disc, MovingDot, Scene};

pub mod root {
    #[doc(hidden)]
    #[deprecated = "use `Color`"]
    pub type Colour = crate::Color;

    #[doc(hidden)]
    #[deprecated = "use `MovingDot`"]
    pub type Traveller = crate::MovingDot;

    #[doc(hidden)]
    #[deprecated = "use `Scene`"]
    pub type Field<'a> = crate::Scene<'a>;

    #[doc(hidden)]
    #[deprecated = "use `Route`"]
    pub type Way = crate::Route;

    #[doc(hidden)]
    #[deprecated = "use `OcclusionMask`"]
    pub type Shade = crate::OcclusionMask;
}

impl crate::Route {
    #[doc(hidden)]
    #[deprecated = "use `point_at`"]
    pub fn at(&self, share: f64) -> (f64, f64) {
        self.point_at(share)
    }
}

impl crate::OcclusionMask {
    #[doc(hidden)]
    #[deprecated = "use `rebuild`"]
    pub fn cover(&mut self, width: f64, height: f64, discs: impl Iterator<Item = Disc>) {
        self.rebuild(width, height, discs);
    }
}

impl crate::Raster {
    #[doc(hidden)]
    #[deprecated = "use `draw_dot`"]
    pub fn put(&mut self, stamp: usize, x: f32, y: f32, color: Color) {
        self.draw_dot(stamp, x, y, color);
    }

    #[doc(hidden)]
    #[deprecated = "use `draw_moving_dots`"]
    pub fn travel(&mut self, scene: &Scene<'_>, dots: &[MovingDot], positions: &mut Vec<(f32, f32, u32)>) {
        self.draw_moving_dots(scene, dots, positions);
    }

    #[doc(hidden)]
    #[deprecated = "use `draw_line`"]
    pub fn line(&mut self, from: (f32, f32), to: (f32, f32), color: Color, alpha: u8) {
        self.draw_line(from, to, color, alpha);
    }
}
