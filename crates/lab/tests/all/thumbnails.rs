//! The thumbnails of the gallery's stories and lessons.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::stage::miniature::{BOUNDS, thumbnail};
use netsplit_lab::stage::{Color, Figure, Picture, Point, Shape};
use netsplit_lab::teach::story::thumbnail_still;
use netsplit_lab::{GalleryEntry, gallery, scenario};
use netsplit_testkit::sample;

/// The distance between the points at which thumbnails are compared.
const PITCH: usize = 4;

fn shapes(entry: &GalleryEntry) -> Vec<Shape> {
    let still = thumbnail_still(&scenario::read(entry.json, catalog()).expect("valid")).expect("it runs");
    thumbnail(&still.snapshot, &still.spotlight, &still.messages)
}

/// Returns whether a figure's lines or rectangles are at this point.
fn covers(figure: &Figure, at: Point) -> bool {
    let is_near =
        |ends: &[Point]| ends[0].distance(at) + at.distance(ends[1]) <= ends[0].distance(ends[1]) + 0.5;
    match figure {
        Figure::Rects { rects: areas, .. } => areas.iter().any(|area| area.contains(at)),
        Figure::Paths(paths) => paths.iter().flat_map(|path| path.windows(2)).any(is_near),
        Figure::Text(area, ..) => area.contains(at),
    }
}

/// Returns the topmost color at each point of a grid.
fn pixels(shapes: &[Shape]) -> Vec<Option<Color>> {
    let steps = |length: f64| (0..length as u32).step_by(PITCH).map(f64::from);
    let color_at = |at: Point| {
        let shape = shapes.iter().rfind(|shape| covers(&shape.figure, at))?;
        shape.stroke.map(|stroke| stroke.paint).or(shape.fill).map(|paint| paint.color)
    };
    steps(BOUNDS.height)
        .flat_map(|y| steps(BOUNDS.width).map(move |x| Point { x, y }))
        .map(color_at)
        .collect()
}

#[test]
fn no_two_lessons_have_nearly_the_same_thumbnail() {
    let lessons: Vec<_> = gallery::lessons().iter().map(|entry| (entry.id, pixels(&shapes(entry)))).collect();
    let mut alike = Vec::new();
    for (index, (id, pixels)) in lessons.iter().enumerate() {
        for (other_id, other_pixels) in &lessons[..index] {
            let painted = || pixels.iter().zip(other_pixels).filter(|(a, b)| a.is_some() || b.is_some());
            if painted().filter(|(a, b)| a != b).count() * 3 <= painted().count() {
                alike.push((id, other_id));
            }
        }
    }
    assert!(alike.is_empty(), "these differ in at most a third of what they paint: {alike:?}");
}

#[test]
fn a_thumbnail_has_labels_that_do_not_overlap_and_an_outcome() {
    for entry in sample(sample(gallery().iter().chain(gallery::lessons()))) {
        let still = thumbnail_still(&scenario::read(entry.json, catalog()).expect("valid")).expect("it runs");
        let map = thumbnail(&still.snapshot, &still.spotlight, &still.messages);
        let has_label = map.iter().any(|shape| matches!(shape.figure, Figure::Text(..)));
        assert!(has_label && !still.caption.is_empty(), "{} lacks words", entry.id);
        let mut picture = Picture::default();
        (picture.bounds, picture.map) = (BOUNDS, map);
        assert_eq!(picture.problems(), [""; 0], "{}", entry.id);
    }
}
