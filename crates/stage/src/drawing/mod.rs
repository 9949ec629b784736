//! Builds shapes for pictures that are laid out elsewhere, such as diagrams, slides and the map of a design.
//!
//! Whatever is drawn this way reaches the page's canvas and an SVG file through the same code as the stage.

mod paragraph;

pub use paragraph::{LABEL_SIZE, LEADING, Paragraph};

use crate::bidi::isolate;
use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::Font;
use crate::painter::text_bounds;
use crate::shape::{Align, Color, Figure, Paint, Shape, Stroke};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    shapes: Vec<Shape>,
}

impl Drawing {
    pub fn shapes(&self) -> &[Shape] {
        &self.shapes
    }

    /// Draws shapes that were built elsewhere.
    pub fn extend(&mut self, shapes: &[Shape]) {
        self.shapes.extend_from_slice(shapes);
    }

    /// Enlarges what `draw` draws by `scale`. It is given `area` in its own coordinates, which start at zero.
    pub fn scaled(&mut self, area: Rect, scale: f64, draw: &mut dyn FnMut(&mut Self, Rect)) {
        let first = self.shapes.len();
        draw(self, rect(0.0, 0.0, area.width / scale, area.height / scale));
        let place = |at: &mut Point| *at = point(area.x + at.x * scale, area.y + at.y * scale);
        let resize = |it: &mut Rect| {
            *it = rect(area.x + it.x * scale, area.y + it.y * scale, it.width * scale, it.height * scale);
        };
        for shape in &mut self.shapes[first..] {
            match &mut shape.figure {
                Figure::Rects { rects: areas, radius } => {
                    areas.iter_mut().for_each(resize);
                    *radius *= scale;
                }
                Figure::Paths(paths) => paths.iter_mut().flatten().for_each(place),
                Figure::Text(bounds, font, ..) => {
                    resize(bounds);
                    font.size *= scale;
                }
            }
            if let Some(stroke) = &mut shape.stroke {
                stroke.width *= scale;
                stroke.dash = stroke.dash.map(|lengths| lengths.map(|length| length * scale));
            }
        }
    }

    pub fn line(&mut self, from: Point, to: Point, stroke: Stroke) {
        self.lines(vec![vec![from, to]], stroke);
    }

    /// Draws polylines as one shape, which is much faster to paint than one shape for each.
    pub fn lines(&mut self, paths: Vec<Vec<Point>>, stroke: Stroke) {
        if !paths.is_empty() {
            self.shapes.push(Shape::new(Figure::Paths(paths), None, Some(stroke)));
        }
    }

    /// Fills polygons as one shape.
    pub fn polygons(&mut self, paths: Vec<Vec<Point>>, fill: Paint) {
        if !paths.is_empty() {
            self.shapes.push(Shape::new(Figure::Paths(paths), Some(fill), None));
        }
    }

    /// Fills a polygon whose corners are relative to `origin`.
    pub fn symbol(&mut self, origin: Point, corners: &[(f64, f64)], color: Color) {
        self.polygons(vec![corners.iter().map(|&(x, y)| origin.offset(x, y)).collect()], color.into());
    }

    /// Draws rectangles with rounded corners as one shape.
    pub fn boxes(&mut self, areas: &[Rect], radius: f64, fill: Option<Paint>, stroke: Option<Stroke>) {
        if !areas.is_empty() {
            self.shapes.push(Shape::new(Figure::Rects { rects: areas.to_vec(), radius }, fill, stroke));
        }
    }

    pub fn rects(&mut self, areas: Vec<Rect>, fill: Paint) {
        self.boxes(&areas, 0.0, Some(fill), None);
    }

    pub fn outline(&mut self, area: Rect, stroke: Stroke) {
        self.boxes(&[area], 0.0, None, Some(stroke));
    }

    pub fn circle(&mut self, center: Point, radius: f64, fill: Color, stroke: Stroke) {
        let square = Rect::around(center, radius * 2.0, radius * 2.0);
        self.boxes(&[square], radius, Some(fill.into()), Some(stroke));
    }

    /// Fills a circle at each of the `centers`.
    pub fn dots(&mut self, centers: &[Point], radius: f64, fill: Paint) {
        let areas: Vec<Rect> =
            centers.iter().map(|at| Rect::around(*at, radius * 2.0, radius * 2.0)).collect();
        self.boxes(&areas, radius, Some(fill), None);
    }

    /// Draws a cross at each of the `centers`. Its arms reach `half_size` along each axis.
    pub fn crosses(&mut self, centers: &[Point], half_size: f64, stroke: Stroke) {
        let arms = |center: &Point| {
            [half_size, -half_size]
                .map(|dy| vec![center.offset(-half_size, -dy), center.offset(half_size, dy)])
        };
        self.lines(centers.iter().flat_map(arms).collect(), stroke);
    }

    /// Draws one line of text whose middle is at the height of `at`.
    pub fn text(&mut self, at: Point, align: Align, font: Font, color: Color, text: &str) {
        let figure =
            Figure::Text(text_bounds(at, align, font, text), font, align, isolate(text).into_owned());
        self.shapes.push(Shape::new(figure, Some(color.into()), None));
    }

    /// Draws one line of text from its top left corner, and returns its width.
    pub fn label(&mut self, corner: Point, font: Font, color: Color, text: &str) -> f64 {
        self.text(corner.offset(0.0, font.size * LEADING / 2.0), Align::Left, font, color, text);
        font.width(text)
    }

    /// Like [`Self::text`], but on a nearly opaque background that keeps lines from crossing the text.
    pub fn backed_text(&mut self, at: Point, align: Align, font: Font, color: Color, text: &str) {
        self.rects(vec![text_bounds(at, align, font, text).inset(-3.0, -1.0)], Color::STAGE.at(0.9));
        self.text(at, align, font, color, text);
    }
}
