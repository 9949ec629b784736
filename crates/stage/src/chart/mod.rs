//! Lays out line charts: their axes, grid, curves and labels.
//!
//! The boards, the Metrics tab, the dashboard, slides and reviews each choose their own data and margins, and draw it here.

mod labels;
mod scale;

pub use labels::Labels;
pub use scale::{Scale, linear_ticks, log_ticks, round_step};

use crate::drawing::Drawing;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{Font, regular};
use crate::shape::{Align, Color, Paint, Stroke};

pub const TICK_FONT: Font = regular(11.0);
/// The distance from the plot to the labels of its vertical axis, and to the middle of those of its horizontal axis.
const Y_TICK_GAP: f64 = 7.0;
const X_TICK_GAP: f64 = 11.0;
/// The height that a label of the vertical axis needs.
const TICK_HEIGHT: f64 = 14.0;

/// The coordinate system of a chart. A *sample* is a pair of values, one for each axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Axes {
    area: Rect,
    x: Scale,
    y: Scale,
}

impl Axes {
    /// Creates the axes of a plot that fills `area`. Their labels are outside it.
    pub fn new(area: Rect, x: Scale, y: Scale) -> Self {
        Self { area, x, y }
    }

    pub fn area(&self) -> Rect {
        self.area
    }

    /// Returns the x coordinate of a value, or that of the nearest edge.
    pub fn x(&self, value: f64) -> f64 {
        self.area.x + self.area.width * self.x.share(value).clamp(0.0, 1.0)
    }

    /// Returns the y coordinate of a value, or that of the nearest edge.
    pub fn y(&self, value: f64) -> f64 {
        self.area.bottom() - self.area.height * self.y.share(value).clamp(0.0, 1.0)
    }

    pub fn point(&self, (x, y): (f64, f64)) -> Point {
        point(self.x(x), self.y(y))
    }

    /// Draws a labeled horizontal line at each of the `ticks`, or at every n-th one if their labels would overlap.
    pub fn draw_grid(&self, drawing: &mut Drawing, ticks: &[f64], label: &dyn Fn(f64) -> String) {
        let capacity = (self.area.height / TICK_HEIGHT) as usize + 1;
        let mut lines = Vec::new();
        for &tick in ticks.iter().step_by(ticks.len().div_ceil(capacity).max(1)) {
            let left = point(self.area.x, self.y(tick).floor() + 0.5);
            lines.push(vec![left, left.offset(self.area.width, 0.0)]);
            drawing.text(left.offset(-Y_TICK_GAP, 0.0), Align::Right, TICK_FONT, Color::FAINT, &label(tick));
        }
        drawing.lines(lines, Color::HAIRLINE.stroke(1.0));
    }

    pub fn draw_x_label(&self, drawing: &mut Drawing, value: f64, align: Align, label: &str) {
        let at = point(self.x(value), self.area.bottom() + X_TICK_GAP);
        drawing.text(at, align, TICK_FONT, Color::FAINT, label);
    }

    /// Writes the name of the horizontal axis below its labels.
    pub fn draw_x_title(&self, drawing: &mut Drawing, title: &str) {
        let at = point(self.area.center().x, self.area.bottom() + X_TICK_GAP + 16.0);
        drawing.text(at, Align::Center, TICK_FONT, Color::FAINT, title);
    }

    /// Draws a line through each of the `pieces`, and returns the lines. A piece with one sample becomes a dot.
    pub fn draw_curve(
        &self,
        drawing: &mut Drawing,
        pieces: &[Vec<(f64, f64)>],
        stroke: Stroke,
    ) -> Vec<Vec<Point>> {
        let mut lines = Vec::new();
        let mut dots = Vec::new();
        for piece in pieces {
            for visible in self.outline(piece).split(Option::is_none) {
                match visible.iter().flatten().copied().collect::<Vec<_>>() {
                    points if points.len() > 1 => lines.push(points),
                    points => dots.extend(points),
                }
            }
        }
        drawing.lines(lines.clone(), stroke);
        drawing.dots(&dots, stroke.width, stroke.paint);
        lines
    }

    /// Fills the area between each of the `pieces` and zero.
    pub fn fill_below(&self, drawing: &mut Drawing, pieces: &[Vec<(f64, f64)>], fill: Paint) {
        for piece in pieces {
            let (Some(first), Some(last)) = (piece.first(), piece.last()) else { continue };
            self.fill_between(drawing, piece, &[(first.0, 0.0), (last.0, 0.0)], fill);
        }
    }

    pub fn fill_between(
        &self,
        drawing: &mut Drawing,
        upper: &[(f64, f64)],
        lower: &[(f64, f64)],
        fill: Paint,
    ) {
        let mut corners = upper.to_vec();
        corners.extend(lower.iter().rev().chain(upper.first()));
        drawing.polygons(vec![self.outline(&corners).into_iter().flatten().collect()], fill);
    }

    /// Returns the points of a curve, cut off at the top of the plot. `None` stands for a sample above it.
    fn outline(&self, samples: &[(f64, f64)]) -> Vec<Option<Point>> {
        // The tolerance keeps a sample that is exactly at the top.
        let is_above = |share: f64| share > 1.0 + 1e-9;
        let mut points = Vec::new();
        let mut previous = None::<(Point, f64)>;
        for &sample in samples {
            let at = self.point(sample);
            let share = self.y.share(sample.1);
            if let Some((before, share_before)) = previous.filter(|it| is_above(it.1) != is_above(share)) {
                let crossing = before.mix(at, (1.0 - share_before) / (share - share_before));
                points.push(Some(Point { y: self.area.y, ..crossing }));
            }
            points.push((!is_above(share)).then_some(at));
            previous = Some((at, share));
        }
        points
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::rect;

    fn axes() -> Axes {
        Axes::new(rect(0.0, 0.0, 100.0, 100.0), Scale::linear(0.0, 10.0), Scale::linear(0.0, 10.0))
    }

    #[test]
    fn a_curve_leaves_the_plot_at_its_own_slope() {
        let samples = vec![(0.0, 0.0), (2.0, 20.0), (4.0, 0.0)];
        let lines = axes().draw_curve(&mut Drawing::default(), &[samples], Color::INK.stroke(1.0));
        assert_eq!(lines, [[point(0.0, 100.0), point(10.0, 0.0)], [point(30.0, 0.0), point(40.0, 100.0)]]);
    }

    #[test]
    fn a_lone_sample_is_a_dot() {
        let mut drawing = Drawing::default();
        assert!(axes().draw_curve(&mut drawing, &[vec![(5.0, 10.0)]], Color::INK.stroke(2.0)).is_empty());
        assert_eq!(
            drawing.shapes()[0].figure,
            crate::Figure::Rects { rects: vec![rect(48.0, -2.0, 4.0, 4.0)], radius: 2.0 }
        );
    }
}
