//! Precomputed, anti-aliased images of a dot.

/// The number of positions per axis that a dot's center can take within a pixel.
pub(crate) const SUBPIXELS: usize = 4;

/// One visible pixel of a stamp, positioned relative to the stamp's top left corner.
pub(crate) struct StampPixel {
    /// The position as an index offset in the target image: `row * image width + column`.
    pub(crate) offset: u32,
    pub(crate) column: u8,
    pub(crate) row: u8,
    pub(crate) alpha: u8,
}

/// A filled circle or a ring, rendered once for each subpixel position.
pub(crate) struct Stamp {
    pub(crate) radius: f32,
    /// The line width of a ring, or 0 for a filled circle.
    pub(crate) line_width: f32,
    /// The distance in pixels from the center pixel to the edge of the bounding square.
    pub(crate) half_size: i32,
    /// The visible pixels for each subpixel position, in row-major order.
    pub(crate) masks: Vec<Vec<StampPixel>>,
}

impl Stamp {
    /// Renders a stamp. It is only valid for images of the given width.
    pub(crate) fn new(radius: f32, line_width: f32, image_width: usize) -> Self {
        // The clamp keeps rows and columns within a `u8`.
        let half_size = radius.clamp(0.0, 120.0).ceil() as i32 + 1;
        let size = 2 * half_size as usize + 1;
        let center = |subpixel: usize| half_size as f32 + (subpixel as f32 + 0.5) / SUBPIXELS as f32 - 0.5;
        let render_mask = |position: usize| {
            let (center_x, center_y) = (center(position % SUBPIXELS), center(position / SUBPIXELS));
            let render_pixel = |index: usize| {
                let (column, row) = (index % size, index / size);
                let (dx, dy) = (column as f32 - center_x, row as f32 - center_y);
                let alpha = alpha_at((dx * dx + dy * dy).sqrt(), radius, line_width);
                let offset = (row * image_width + column) as u32;
                (alpha > 0).then_some(StampPixel { offset, column: column as u8, row: row as u8, alpha })
            };
            (0..size * size).filter_map(render_pixel).collect()
        };
        Self { radius, line_width, half_size, masks: (0..SUBPIXELS * SUBPIXELS).map(render_mask).collect() }
    }
}

/// Returns the opacity at a distance from the center. Each edge fades out linearly over one pixel.
fn alpha_at(distance: f32, radius: f32, line_width: f32) -> u8 {
    let outer = (radius + 0.5 - distance).clamp(0.0, 1.0);
    let hole = if line_width > 0.0 { (radius - line_width + 0.5 - distance).clamp(0.0, 1.0) } else { 0.0 };
    ((outer - hole) * 255.0) as u8
}
