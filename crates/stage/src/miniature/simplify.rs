//! Simplifies shapes for a thumbnail. The gallery downloads hundreds of them in one file.

use crate::geometry::{Point, Rect, point, rect};
use crate::shape::{Figure, Shape};

/// Rounded corners are not visible on a rectangle that is this narrow or this low.
const MAX_PLAIN_SIZE: f64 = 9.0;
/// A shape may be merged into an earlier one if it is this small, because it then covers almost nothing.
const MAX_DOT_SIZE: f64 = 5.0;

/// Rounds coordinates to whole numbers, drops tiny corners, and merges shapes that have the same style.
pub(crate) fn simplify(shapes: impl IntoIterator<Item = Shape>) -> Vec<Shape> {
    let mut merged: Vec<Shape> = Vec::new();
    for shape in shapes {
        let fill = shape.fill.filter(|fill| fill.opacity > 0.0);
        let shape = Shape { figure: rounded(shape.figure), fill, ..shape };
        if !merge_into_earlier(&mut merged, &shape) {
            merged.push(shape);
        }
    }
    merged
}

/// Merges a shape into the latest one, or a dot into any earlier dot, and returns whether it did.
fn merge_into_earlier(earlier: &mut [Shape], shape: &Shape) -> bool {
    let reach = if is_dot(shape) { earlier.len() } else { 1 };
    for (age, other) in earlier.iter_mut().rev().take(reach).enumerate() {
        if (age == 0 || is_dot(other)) && absorb(other, shape) {
            return true;
        }
    }
    false
}

fn is_dot(shape: &Shape) -> bool {
    let is_tiny = |area: &Rect| area.width.max(area.height) <= MAX_DOT_SIZE;
    matches!(&shape.figure, Figure::Rects { rects: areas, .. } if areas.first().is_some_and(is_tiny))
}

fn rounded(figure: Figure) -> Figure {
    match figure {
        Figure::Rects { rects: areas, radius } => {
            let is_plain = areas.iter().all(|area| area.width.min(area.height) <= MAX_PLAIN_SIZE);
            let round = |area: &Rect| {
                let width = area.width.round().max(1.0);
                rect(area.x.round(), area.y.round(), width, area.height.round().max(1.0))
            };
            Figure::Rects {
                rects: areas.iter().map(round).collect(),
                radius: if is_plain { 0.0 } else { radius.round() },
            }
        }
        Figure::Paths(paths) => {
            let round = |path: &Vec<Point>| {
                let mut points: Vec<Point> =
                    path.iter().map(|at| point(at.x.round(), at.y.round())).collect();
                points.dedup();
                points
            };
            Figure::Paths(paths.iter().map(round).collect())
        }
        text @ Figure::Text(..) => text,
    }
}

/// Adds a shape's geometry to `target` if both have the same style, and returns whether it did.
fn absorb(target: &mut Shape, shape: &Shape) -> bool {
    if (target.fill, target.stroke) != (shape.fill, shape.stroke) {
        return false;
    }
    match (&mut target.figure, &shape.figure) {
        (Figure::Rects { rects: areas, radius }, Figure::Rects { rects: more, radius: other })
            if (*radius - other).abs() < 0.5 =>
        {
            areas.extend(more);
        }
        (Figure::Paths(paths), Figure::Paths(more)) if shape.fill.is_none() => paths.extend_from_slice(more),
        _ => return false,
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shape::Color;

    fn square(x: f64, size: f64, color: Color) -> Shape {
        Shape::new(
            Figure::Rects { rects: vec![rect(x, 0.0, size, size)], radius: 1.0 },
            Some(color.into()),
            None,
        )
    }

    #[test]
    fn dots_are_merged_by_color_but_larger_shapes_keep_their_order() {
        let alternating = |size| [Color::BAD, Color::GOOD, Color::BAD].map(|color| square(0.4, size, color));
        let dots = simplify(alternating(2.0));
        assert_eq!(dots[0].figure, Figure::Rects { rects: vec![rect(0.0, 0.0, 2.0, 2.0); 2], radius: 0.0 });
        assert_eq!((dots.len(), simplify(alternating(20.0)).len()), (2, 3));
    }
}
