//! Decides which texts a thumbnail keeps, and writes them at a legible size.

use super::BOUNDS;
use super::crop::Projection;
use super::marks::{Kind, Mark};
use crate::geometry::Rect;
use crate::metrics::{Font, bold};
use crate::painter::text_bounds;
use crate::shape::{Align, Color, Figure, Shape};
use crate::snapshot::Snapshot;

/// The fonts, in the thumbnail's units. The second is for a label that would not fit otherwise.
const FONTS: [Font; 2] = [bold(25.0), bold(21.0)];
/// The horizontal and vertical distances by which a label outside the cells may give way.
const SHIFTS: [(f64, f64); 7] =
    [(0.0, 0.0), (-9.0, 0.0), (-18.0, 0.0), (12.0, 0.0), (0.0, -8.0), (0.0, 10.0), (0.0, -16.0)];

/// Returns a mark for each text that names a node, a row or a cell, or is good or bad news. Names come first.
pub(super) fn of_shapes(snapshot: &Snapshot, shapes: &[Shape], marks: &[Mark]) -> Vec<Mark> {
    let cells = || marks.iter().filter(|mark| mark.kind == Kind::Cell).map(|mark| mark.bounds);
    let mut labels = Vec::new();
    for shape in shapes {
        let (&Figure::Text(bounds, font, _, ref text), Some(fill)) = (&shape.figure, shape.fill) else {
            continue;
        };
        let is_beside =
            |cell: Rect| cell.x > bounds.right() && (cell.y..cell.bottom()).contains(&bounds.center().y);
        // A node's name needs something in its row, or below it.
        let is_named = |mark: &Mark| {
            mark.bounds.overlaps(Rect { width: 1e4, ..bounds })
                || mark.bounds.overlaps(Rect { height: 1e4, ..bounds })
        };
        let is_name = snapshot.actors.iter().any(|actor| actor.name == *text) && marks.iter().any(is_named)
            || font.bold && cells().any(is_beside);
        let is_news = [Color::BAD, Color::WARNING, Color::GOOD].contains(&fill.color);
        let rank = match holders(bounds, marks).next() {
            Some(_) => 2,
            None if is_name => 0,
            None if is_news => 1,
            None => continue,
        };
        labels.push((rank, Mark { shape: shape.clone(), bounds, kind: Kind::Label }));
    }
    labels.sort_by_key(|(rank, _)| *rank);
    labels.into_iter().map(|(_, mark)| mark).collect()
}

fn is_area(mark: &&Mark) -> bool {
    matches!(mark.kind, Kind::Cell | Kind::Symbol)
}

/// Returns the cells and circles that a text is in, topmost first.
fn holders(text: Rect, marks: &[Mark]) -> impl Iterator<Item = &Mark> {
    marks.iter().rev().filter(is_area).filter(move |mark| mark.bounds.grow(1.0).encloses(text))
}

/// Writes the first label of each cell in its middle, and each other label once, where it covers no cell.
pub(super) fn draw(projection: &Projection, marks: &[Mark]) -> Vec<Shape> {
    let mut taken: Vec<Rect> =
        marks.iter().filter(is_area).map(|mark| mark.area_on_card(projection)).collect();
    let (mut shapes, mut labeled_cells, mut texts) = (Vec::new(), Vec::new(), Vec::new());
    let mut written: Vec<Rect> = Vec::new();
    for label in marks.iter().filter(|mark| mark.kind == Kind::Label) {
        let (&Figure::Text(bounds, _, align, ref text), Some(fill)) = (&label.shape.figure, label.shape.fill)
        else {
            continue;
        };
        let mut color =
            if [Color::MUTED, Color::FAINT].contains(&fill.color) { Color::INK } else { fill.color };
        let placed = if let Some(cell) = holders(bounds, marks).next().map(|it| it.area_on_card(projection)) {
            let solid = holders(bounds, marks).find(|cell| cell.is_solid());
            color = solid.map_or(color, |cell| cell.color().contrast());
            let is_first = !labeled_cells.contains(&cell);
            labeled_cells.push(cell);
            let areas = FONTS.map(|font| (text_bounds(cell.center(), Align::Center, font, text), font));
            // A label may be a little taller than its cell, unless it then meets its neighbor.
            let fits = |area: Rect| cell.inset(2.0, -2.0).encloses(area) && BOUNDS.encloses(area);
            let is_free = |area: Rect| written.iter().all(|other| !other.overlaps(area));
            areas.into_iter().find(|(area, _)| is_first && fits(*area) && is_free(*area))
        } else {
            let at = projection.point(align.position(bounds));
            let areas =
                |font| SHIFTS.map(|(dx, dy)| (text_bounds(at.offset(dx, dy), align, font, text), font));
            let is_free = |area: Rect| taken.iter().all(|other| !other.overlaps(area.inset(-3.0, 0.0)));
            let mut areas = FONTS.into_iter().flat_map(areas).filter(|_| !texts.contains(&text));
            let placed = areas.find(|(area, _)| BOUNDS.inset(6.0, 0.0).encloses(*area) && is_free(*area));
            if let Some((area, _)) = placed {
                // Lines pass behind the label.
                shapes.push(Shape::new(
                    Figure::Rects { rects: vec![area], radius: 0.0 },
                    Some(Color::STAGE.at(0.85)),
                    None,
                ));
                taken.push(area);
                texts.push(text);
            }
            placed
        };
        if let Some((area, font)) = placed {
            written.push(area);
            shapes.push(Shape::new(
                Figure::Text(area, font, Align::Center, text.clone()),
                Some(color.into()),
                None,
            ));
        }
    }
    shapes
}
