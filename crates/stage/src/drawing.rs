//! Builds shapes for pictures that are laid out elsewhere, such as diagrams and charts.
//!
//! Whatever is drawn this way reaches the page's canvas and an SVG file through the same code as the stage.

use crate::bidi::isolate;
use crate::geometry::{Point, Rect};
use crate::metrics::Font;
use crate::painter::text_bounds;
use crate::shape::{Align, Color, Figure, Paint, Shape, Stroke};

/// A list of shapes in drawing order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    shapes: Vec<Shape>,
}

impl Drawing {
    /// Returns the shapes.
    pub fn shapes(&self) -> &[Shape] {
        &self.shapes
    }

    /// Draws a straight line.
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

    /// Fills rectangles as one shape.
    pub fn rects(&mut self, areas: Vec<Rect>, fill: Paint) {
        if !areas.is_empty() {
            self.shapes.push(Shape::new(Figure::Rects(areas, 0.0), Some(fill), None));
        }
    }

    /// Draws the outline of a rectangle.
    pub fn outline(&mut self, area: Rect, stroke: Stroke) {
        self.shapes.push(Shape::new(Figure::Rects(vec![area], 0.0), None, Some(stroke)));
    }

    /// Draws a filled circle with an outline.
    pub fn circle(&mut self, center: Point, radius: f64, fill: Color, stroke: Stroke) {
        let figure = Figure::Rects(vec![Rect::around(center, radius * 2.0, radius * 2.0)], radius);
        self.shapes.push(Shape::new(figure, Some(fill.into()), Some(stroke)));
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

    /// Like [`Self::text`], but on a nearly opaque background that keeps lines from crossing the text.
    pub fn backed_text(&mut self, at: Point, align: Align, font: Font, color: Color, text: &str) {
        self.rects(
            vec![text_bounds(at, align, font, text).trim(-3.0, -1.0, -3.0, -1.0)],
            Color::STAGE.at(0.9),
        );
        self.text(at, align, font, color, text);
    }
}
