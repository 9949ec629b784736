//! Places the spotlight's callout as close to its subject as possible, without covering any text or data.

use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::picture::Picture;
use crate::shape::{Color, Figure};

const PADDING: f64 = 10.0;
const POINTER_LENGTH: f64 = 7.0;
/// The spacing of the positions that are tried.
const SEARCH_STEP: Point = point(12.0, 3.0);
/// The cost of wrapping the text, and of crossing text, data, a frame or an important line, as a distance.
const WRAP_COST: f64 = 30.0;
const CROSSING_COST: f64 = 25.0;

/// Draws the callout and returns its bounds. Returns `None` if there is no text, no subject, or no space
/// within a distance of about `max_cost`.
pub(crate) fn draw(painter: &mut Painter<'_>, picture: &Picture, max_cost: f64) -> Option<Rect> {
    let spotlight = painter.spotlight;
    if spotlight.callout.is_empty() {
        return None;
    }
    let subject = spotlight.subjects.first()?;
    // If several elements have the id, the target is the first one together with its immediate neighbors.
    let areas = painter.anchors.iter().filter(|(id, _)| id == subject).map(|(_, area)| *area);
    let target =
        areas.reduce(|run, next| if run.grow(5.0).overlaps(next) { run.union(next) } else { run })?;
    let font = bold(if picture.bounds.width < 800.0 { 12.0 } else { 14.0 });
    let line_height = font.size + 3.0;
    let full_width = font.width(&spotlight.callout);

    let mut best: Option<(f64, Rect, Vec<String>)> = None;
    for (max_width, extra_cost) in [(full_width + 1.0, 0.0), (full_width * 0.62, WRAP_COST)] {
        let lines = font.wrap(&spotlight.callout, max_width.min(picture.bounds.width - PADDING * 3.0));
        let width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) + PADDING * 2.0;
        let height = lines.len() as f64 * line_height + 9.0;
        if let Some((cost, area)) = closest_free_area(painter, picture, target, width, height)
            && best.as_ref().is_none_or(|(best_cost, ..)| cost + extra_cost < *best_cost)
        {
            best = Some((cost + extra_cost, area, lines));
        }
    }
    let (_, area, lines) = best.filter(|(cost, ..)| *cost <= max_cost)?;

    painter.dimmed = false;
    let (base, tip) = pointer(area, target);
    let direction = base.direction(tip);
    if base.distance(tip) > POINTER_LENGTH + 5.0 {
        painter.draw(Figure::Paths(visible_parts(picture, base, tip)), None, Some(Color::INK.stroke(1.3)));
        painter.circle(tip, 2.6, Some(Color::INK.into()), None);
    }
    if !target.encloses(area) {
        painter.arrowhead(base, base.step(direction, POINTER_LENGTH, 0.0), POINTER_LENGTH + 5.0, Color::INK);
    }
    painter.fill(area, 6.0, Color::INK);
    for (index, line) in lines.iter().enumerate() {
        let at = point(area.center().x, area.y + 4.5 + (index as f64 + 0.5) * line_height);
        painter.text(at, Align::Center, font, Color::INVERSE, line);
    }
    Some(area)
}

/// Returns the parts of a line that do not cross any of the picture's text.
fn visible_parts(picture: &Picture, from: Point, to: Point) -> Vec<Vec<Point>> {
    let is_free = |at: &Point| {
        !picture
            .shapes()
            .any(|shape| matches!(shape.figure, Figure::Text(bounds, ..) if bounds.grow(2.0).contains(*at)))
    };
    let steps = (from.distance(to) / 2.0).ceil().max(1.0) as u32;
    let points: Vec<Point> =
        (0..=steps).map(|step| from.mix(to, f64::from(step) / f64::from(steps))).collect();
    let runs = points.split(|at| !is_free(at));
    runs.filter_map(|run| Some(vec![*run.first()?, *run.last()?])).collect()
}

/// Returns the ends of the shortest line from the callout to its target, avoiding the callout's corners.
fn pointer(area: Rect, target: Rect) -> (Point, Point) {
    let tip = target.nearest(area.inset(PADDING, 0.0).nearest(target.center()));
    let is_above_or_below = tip.y < area.y || tip.y > area.bottom();
    let edge = if is_above_or_below { area.inset(PADDING, 0.0) } else { area.inset(0.0, 9.0) };
    (edge.nearest(tip), tip)
}

/// Returns whether an area overlaps a frame without being at least `margin` inside it.
fn straddles(area: Rect, frame: Rect, margin: f64) -> bool {
    area.overlaps(frame) && !frame.encloses(area.grow(margin))
}

fn closest_free_area(
    painter: &Painter<'_>,
    picture: &Picture,
    target: Rect,
    width: f64,
    height: f64,
) -> Option<(f64, Rect)> {
    let room = picture.bounds.trim(6.0, 1.0, width + 6.0, height + 1.0);
    // The boxes, trays and other elements that are large enough to hold the callout.
    let frames = painter.anchors.iter().map(|(_, area)| *area).chain(picture.board_area);
    let frames = Vec::from_iter(frames.filter(|frame| frame.height > height * 2.0));
    let mut best: Option<(f64, Rect)> = None;
    for row in 0..=(room.height / SEARCH_STEP.y) as u32 {
        let y = room.y + f64::from(row) * SEARCH_STEP.y;
        let strip = rect(0.0, y - 2.0, picture.bounds.right(), height + 4.0);
        let obstacles: Vec<Rect> =
            painter.taken.iter().copied().filter(|area| area.overlaps(strip)).collect();
        for column in 0..=(room.width / SEARCH_STEP.x) as u32 {
            let area = rect(room.x + f64::from(column) * SEARCH_STEP.x, y, width, height);
            let (base, tip) = pointer(area, target);
            let mut cost = base.distance(tip) + area.center().distance(target.center()) * 0.08;
            let is_better = |cost: f64| best.is_none_or(|(best_cost, _)| cost < best_cost);
            let hides_target = straddles(area, target.grow(POINTER_LENGTH - 2.0), POINTER_LENGTH + 2.0);
            let covers_cut = || picture.cuts.iter().any(|[from, to]| area.is_crossed_by(*from, *to));
            if !is_better(cost)
                || hides_target
                || covers_cut()
                || obstacles.iter().any(|obstacle| obstacle.overlaps(area.grow(2.0)))
            {
                continue;
            }
            let crosses = |taken: &&Rect| !taken.overlaps(target) && taken.is_crossed_by(base, tip);
            cost += painter.taken.iter().filter(crosses).count() as f64 * CROSSING_COST;
            let covers = |[from, to]: &&[Point; 2]| area.is_crossed_by(*from, *to);
            cost += painter.key_lines.iter().filter(covers).take(2).count() as f64 * CROSSING_COST;
            cost += frames.iter().filter(|frame| straddles(area, **frame, 0.0)).take(2).count() as f64
                * CROSSING_COST;
            if is_better(cost) {
                best = Some((cost, area));
            }
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shape::Shape;

    #[test]
    fn a_pointer_is_interrupted_where_it_would_cross_text() {
        let figure = Figure::Text(rect(0.0, 40.0, 100.0, 12.0), bold(12.0), Align::Left, "Title".to_owned());
        let picture = Picture { board: vec![Shape::new(figure, None, None)], ..Picture::default() };
        let parts = visible_parts(&picture, point(50.0, 0.0), point(50.0, 100.0));
        assert_eq!(parts.len(), 2);
        assert!(parts[0][1].y < 40.0 && parts[1][0].y > 52.0, "{parts:?}");
    }
}
