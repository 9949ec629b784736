//! A software rasterizer for the dots that represent messages on the page.
//!
//! Without a GPU, drawing each dot as a canvas path takes about ten times as long as drawing all dots into a
//! [`Raster`] and copying that to the canvas in one call.
//!
//! This is a separate crate so that it can be optimized for speed while the page is optimized for size. Code
//! that is inlined into the page gets the page's settings, which is why the entry points are
//! `#[inline(never)]`.
//!
//! Two units are used. [`Disc`], [`Route`] and [`OcclusionMask`] are in CSS pixels, and [`Raster`] is in
//! image pixels. [`Scene::ratio`] converts between them.

mod geometry;
mod occlusion;
mod stamp;
#[cfg(test)]
mod tests;

pub use geometry::{Disc, Route};
pub use occlusion::OcclusionMask;

use stamp::{SUBPIXELS, Stamp};

/// The number of fractional bits in the fixed-point coordinates of a line.
const FRACTION_BITS: u32 = 14;
/// One pixel in fixed-point coordinates.
const FIXED_ONE: f32 = (1 << FRACTION_BITS) as f32;

/// A color as red, green and blue.
pub type Color = [u8; 3];

/// A dot that is moving from one disc to another.
#[derive(Clone, Copy, Debug)]
pub struct MovingDot {
    /// The index of the source in [`Scene::discs`].
    pub from: u32,
    /// The index of the destination in [`Scene::discs`].
    pub to: u32,
    /// The fraction of the route that the dot has covered, from 0 to 1.
    pub share: f64,
    /// The index of the dot's appearance in [`Scene::looks`].
    pub look: u32,
}

/// The layout and styles with which moving dots are drawn.
pub struct Scene<'a> {
    /// The endpoints of routes. A disc with radius 0 counts as absent.
    pub discs: &'a [Disc],
    /// The areas in which dots are not drawn.
    pub shade: Option<&'a OcclusionMask>,
    /// The available appearances, as `(stamp, color)` with a stamp from [`Raster::stamp`].
    pub looks: &'a [(usize, Color)],
    /// The distance between the end of a route and the edge of its disc, in CSS pixels.
    pub gap: f64,
    /// The sideways offset of routes, in CSS pixels. It keeps the two directions of a link apart.
    pub beside: f64,
    /// The number of image pixels per CSS pixel.
    pub ratio: f64,
}

/// Packs a color into an RGBA pixel with zero alpha, so that a pixel can be written in one store.
fn pack([r, g, b]: Color) -> u32 {
    u32::from_le_bytes([r, g, b, 0])
}

/// Overwrites a pixel unless it is already more opaque. This is cheaper than alpha blending, and differs from
/// it only where edges overlap.
fn blend(pixel: &mut [u8; 4], packed_color: u32, alpha: u8) {
    if pixel[3] <= alpha {
        *pixel = (packed_color | u32::from(alpha) << 24).to_le_bytes();
    }
}

/// An RGBA image that dots and lines are drawn into.
#[derive(Default)]
pub struct Raster {
    width: usize,
    height: usize,
    /// The pixels in row-major order, four bytes each: red, green, blue and alpha.
    pub pixels: Vec<u8>,
    stamps: Vec<Stamp>,
}

impl Raster {
    /// Makes the image transparent and sets its size in pixels. Changing the width invalidates all stamps.
    pub fn clear(&mut self, width: usize, height: usize) {
        if (self.width, self.height) == (width, height) {
            self.pixels.fill(0);
        } else {
            if self.width != width {
                self.stamps.clear();
            }
            (self.width, self.height) = (width, height);
            self.pixels = vec![0; width * height * 4];
        }
    }

    /// Returns a handle to a dot shape: a ring with the given line width, or a filled circle if that is 0.
    /// Both lengths are in pixels. The handle is valid until the image's width changes.
    pub fn stamp(&mut self, radius: f32, line_width: f32) -> usize {
        let is_match = |stamp: &Stamp| {
            (stamp.radius - radius).abs() < 0.01 && (stamp.line_width - line_width).abs() < 0.01
        };
        self.stamps.iter().position(is_match).unwrap_or_else(|| {
            self.stamps.push(Stamp::new(radius, line_width, self.width));
            self.stamps.len() - 1
        })
    }

    /// Draws a stamp centered at (`x`, `y`), in pixels from the top left corner.
    #[inline(never)]
    pub fn draw_dot(&mut self, stamp: usize, x: f32, y: f32, color: Color) {
        self.draw_stamp(stamp, x, y, pack(color));
    }

    /// Draws each dot at its position on its route.
    ///
    /// Appends `(x, y, index in dots)` to `positions` for each dot, in CSS pixels, even if the dot is
    /// occluded. Dots that have no route, because a disc is absent or both discs coincide, are skipped.
    #[inline(never)]
    pub fn draw_moving_dots(
        &mut self,
        scene: &Scene<'_>,
        dots: &[MovingDot],
        positions: &mut Vec<(f32, f32, u32)>,
    ) {
        for (index, dot) in dots.iter().enumerate() {
            let disc = |index: u32| scene.discs.get(index as usize).filter(|disc| disc.r > 0.0);
            let (Some(from), Some(to)) = (disc(dot.from), disc(dot.to)) else { continue };
            let Some(route) = Route::new_inlined(*from, *to, scene.gap, scene.beside) else { continue };
            let (x, y) = route.point_at(dot.share);
            positions.push((x as f32, y as f32, index as u32));
            if scene.shade.is_some_and(|mask| mask.covers(x, y)) {
                continue;
            }
            if let Some((stamp, color)) = scene.looks.get(dot.look as usize) {
                self.draw_stamp(*stamp, (x * scene.ratio) as f32, (y * scene.ratio) as f32, pack(*color));
            }
        }
    }

    #[inline(always)]
    fn draw_stamp(&mut self, stamp: usize, x: f32, y: f32, packed_color: u32) {
        let Self { width, height, pixels, stamps } = self;
        let Some(Stamp { half_size, masks, .. }) = stamps.get(stamp) else { return };
        let (column, row) = (x.floor(), y.floor());
        let subpixel_x = ((x - column) * SUBPIXELS as f32) as usize;
        let subpixel_y = ((y - row) * SUBPIXELS as f32) as usize;
        let Some(mask) = masks.get(subpixel_y * SUBPIXELS + subpixel_x) else { return };
        let (left, top) = (column as i32 - half_size, row as i32 - half_size);
        let fits = |start: i32, size: usize| start >= 0 && start + 2 * half_size < size as i32;
        let (pixels, _) = pixels.as_chunks_mut::<4>();
        // A stamp that is entirely inside the image needs no clipping, so it can use the precomputed offsets.
        if fits(left, *width) && fits(top, *height) {
            let (_, from_corner) = pixels.split_at_mut(top as usize * *width + left as usize);
            for source in mask {
                if let Some(pixel) = from_corner.get_mut(source.offset as usize) {
                    blend(pixel, packed_color, source.alpha);
                }
            }
            return;
        }
        for source in mask {
            let (x, y) = (left.wrapping_add(source.column.into()), top.wrapping_add(source.row.into()));
            if x >= 0 && y >= 0 && x < *width as i32 && y < *height as i32 {
                blend(&mut pixels[y as usize * *width + x as usize], packed_color, source.alpha);
            }
        }
    }

    /// Draws an anti-aliased line, about one pixel wide, between two `(x, y)` points. An `alpha` of 255 is
    /// opaque.
    #[inline(never)]
    pub fn draw_line(&mut self, from: (f32, f32), to: (f32, f32), color: Color, alpha: u8) {
        let packed_color = pack(color);
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let is_finite = [from.0, from.1, to.0, to.1].into_iter().all(f32::is_finite);
        if !is_finite || dx.abs().max(dy.abs()) < 0.5 {
            return;
        }

        // Clip the line to the image (Liang-Barsky). `start` and `end` are fractions of the line's length.
        let (mut start, mut end) = (0.0f32, 1.0f32);
        for (origin, delta, size) in [(from.0, dx, self.width), (from.1, dy, self.height)] {
            let max = size as f32 - 1.0;
            if delta.abs() < 1e-6 {
                if origin < 0.0 || origin > max {
                    return;
                }
                continue;
            }
            let (at_zero, at_max) = (-origin / delta, (max - origin) / delta);
            start = start.max(at_zero.min(at_max));
            end = end.min(at_zero.max(at_max));
        }
        if start >= end {
            return;
        }
        let (x0, y0) = (from.0 + dx * start, from.1 + dy * start);
        let (dx, dy) = (dx * (end - start), dy * (end - start));

        // As in Wu's algorithm, step along the longer axis, and split the opacity between the two pixels that
        // the line passes between. Fixed-point coordinates make this loop twice as fast as floats.
        let steps = dx.abs().max(dy.abs()).round() as usize + 1;
        let is_shallow = dx.abs() > dy.abs();
        let width = self.width;
        let neighbor_offset = if is_shallow { width } else { 1 };
        let to_fixed = |value: f32| (value * FIXED_ONE) as i32;
        let (mut x, mut y) = (to_fixed(x0), to_fixed(y0));
        let (step_x, step_y) = (to_fixed(dx / steps as f32), to_fixed(dy / steps as f32));
        let (pixels, _) = self.pixels.as_chunks_mut::<4>();
        for _ in 0..steps {
            let minor_coordinate = if is_shallow { y } else { x };
            let fraction = (minor_coordinate & (FIXED_ONE as i32 - 1)) as u32;
            let index = (y.max(0) >> FRACTION_BITS) as usize * width + (x.max(0) >> FRACTION_BITS) as usize;
            let neighbor_alpha = (fraction * u32::from(alpha)) >> FRACTION_BITS;
            let own_alpha = u32::from(alpha) - neighbor_alpha;
            for (index, alpha) in [(index, own_alpha), (index + neighbor_offset, neighbor_alpha)] {
                if let Some(pixel) = pixels.get_mut(index) {
                    blend(pixel, packed_color, alpha as u8);
                }
            }
            (x, y) = (x + step_x, y + step_y);
        }
    }

    /// Returns `(width, height)` in pixels.
    pub fn size(&self) -> (usize, usize) {
        (self.width, self.height)
    }
}
