//! Sorts a picture's shapes into the marks that a thumbnail keeps, and strengthens them.

use super::crop::Projection;
use super::labels;
use crate::geometry::{Point, Rect, rect};
use crate::painter::DIMMED_OPACITY;
use crate::shape::{Color, Figure, Paint, Shape, Stroke};
use crate::snapshot::Snapshot;

/// A larger figure is not a symbol.
const MAX_SYMBOL_SIZE: f64 = 16.0;
/// The least opacity of a tint inside an outline, and of a cell without one. Fainter fills are shades.
const MIN_TINT: f64 = 0.095;
const MIN_PALE_CELL: f64 = 0.11;
/// The width of a stroke in the thumbnail, per pixel of its width on the stage, and the limits of the result.
const STROKE_SCALE: f64 = 3.6;
const STROKE_WIDTHS: (f64, f64) = (3.0, 9.0);
/// A wider stroke is a band, which is enlarged like an area.
const MAX_LINE_WIDTH: f64 = 4.0;
/// A smaller cell is pale instead of dashed, because its dashes would look like noise.
const MIN_DASHED_SIZE: f64 = 27.0;
const ARROWHEAD_SIZE: f64 = 20.0;

/// How a mark takes part in the crop.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Kind {
    /// A rectangle that stretches with the picture.
    Cell,
    /// A dot, a cross or a crown, which keeps its proportions.
    Symbol,
    Arrowhead,
    Line,
    /// An outline around cells, which shrinks with the empty space inside it.
    Frame,
    /// A shade or a neutral line. It claims no space, and may run off the card.
    Backdrop,
    /// A text, which keeps its size.
    Label,
}

/// One rectangle or one group of paths, at full opacity even if it was dimmed.
#[derive(Clone, Debug)]
pub(super) struct Mark {
    pub shape: Shape,
    pub bounds: Rect,
    pub kind: Kind,
}

fn is_background(color: Color) -> bool {
    [Color::STAGE, Color::SURFACE, Color::RAISED].contains(&color)
}

fn is_neutral(color: Color) -> bool {
    [Color::HAIRLINE, Color::LINE, Color::STRONG_LINE].contains(&color)
}

/// Splits shapes into marks, and drops the fine detail.
pub(super) fn of_shapes(snapshot: &Snapshot, shapes: &[Shape]) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    for shape in shapes {
        let brighten = |paint: Paint| {
            paint.color.at((paint.opacity / if shape.is_dimmed { DIMMED_OPACITY } else { 1.0 }).min(1.0))
        };
        let fill = shape.fill.filter(|fill| fill.opacity > 0.0).map(brighten);
        let stroke = shape.stroke.map(|stroke| Stroke { paint: brighten(stroke.paint), ..stroke });
        let mut add = |figure: Figure, bounds: Rect| {
            // A card's background is drawn before its outline.
            let fill = fill.or(shape.fill.map(|_| Color::STAGE.into()));
            let shape = Shape { figure, fill, stroke, ..*shape };
            marks.extend(classify(&shape, bounds).map(|kind| Mark { shape, bounds, kind }));
        };
        match &shape.figure {
            // The two bars of a pause symbol stay together.
            Figure::Rects { rects: bars, radius } if bars.len() == 2 && (*radius - 0.5).abs() < 0.01 => {
                add(shape.figure.clone(), bars[0].union(bars[1]));
            }
            Figure::Rects { rects: areas, radius } => {
                areas
                    .iter()
                    .for_each(|area| add(Figure::Rects { rects: vec![*area], radius: *radius }, *area));
            }
            Figure::Paths(paths) => {
                let points = paths.iter().flatten().map(|at| rect(at.x, at.y, 0.0, 0.0));
                points.reduce(Rect::union).into_iter().for_each(|bounds| add(shape.figure.clone(), bounds));
            }
            Figure::Text(..) => {}
        }
    }
    // A rectangle around other cells is a frame, and must not become solid.
    let cells: Vec<Rect> = marks.iter().filter(|it| it.kind == Kind::Cell).map(|it| it.bounds).collect();
    for mark in marks.iter_mut().filter(|mark| mark.kind == Kind::Cell) {
        if cells.iter().any(|cell| mark.bounds.grow(-1.0).encloses(*cell)) {
            mark.kind = if mark.shape.stroke.is_some() { Kind::Frame } else { Kind::Backdrop };
        }
    }
    let labels = labels::of_shapes(snapshot, shapes, &marks);
    [marks, labels].concat()
}

/// Returns `None` for what a thumbnail leaves out: panels, backings, axes, hatching and icons.
fn classify(shape: &Shape, bounds: Rect) -> Option<Kind> {
    let fill = shape.fill.filter(|fill| !is_background(fill.color));
    let stroke = shape.stroke.filter(|stroke| stroke.paint.color != Color::HAIRLINE);
    let color = fill.map(|fill| fill.color).or(stroke.map(|stroke| stroke.paint.color))?;
    let size = bounds.width.max(bounds.height);
    let is_small = size <= MAX_SYMBOL_SIZE;
    match &shape.figure {
        _ if size < 4.5 => None,
        // A pause symbol.
        Figure::Rects { rects: bars, .. } if bars.len() > 1 => Some(Kind::Symbol),
        // A circle. A small hollow one is a part of an icon.
        Figure::Rects { radius, .. } if radius * 2.0 >= size - 0.1 => {
            (shape.fill.is_some() || !is_small).then_some(Kind::Symbol)
        }
        Figure::Rects { .. } if stroke.is_none() && fill.is_some_and(|fill| fill.opacity < MIN_PALE_CELL) => {
            Some(Kind::Backdrop)
        }
        Figure::Rects { .. } => Some(Kind::Cell),
        // A polygon, whose path repeats its first corner, so a triangle has four points.
        Figure::Paths(paths) if shape.fill.is_some() => Some(match paths[0].len() {
            4 if is_small && stroke.is_none() => Kind::Arrowhead,
            _ if size <= MAX_SYMBOL_SIZE * 1.6 => Kind::Symbol,
            _ => Kind::Backdrop,
        }),
        // A cross.
        Figure::Paths(paths) if is_small && paths.len() == 2 && stroke?.paint.opacity >= 1.0 => {
            Some(Kind::Symbol)
        }
        // Hatching, and then the thin lines of an icon.
        Figure::Paths(paths) if paths.len() > 1 && stroke?.paint.opacity < 1.0 => None,
        Figure::Paths(paths) if size < 12.0 && paths[0].len() > 2 && stroke?.width < 1.5 => None,
        // A marker, such as the commit index, means nothing without its label.
        _ if color == Color::LINE || color == Color::INK && bounds.width < 1.0 => None,
        _ => Some(if is_neutral(color) { Kind::Backdrop } else { Kind::Line }),
    }
}

impl Mark {
    pub(crate) fn color(&self) -> Color {
        let fill = self.shape.fill.filter(|fill| !is_background(fill.color));
        fill.or(self.shape.stroke.map(|stroke| stroke.paint)).map_or(Color::STAGE, |paint| paint.color)
    }

    /// Returns whether the mark shows data, as opposed to a frame or an empty place.
    pub(crate) fn is_content(&self) -> bool {
        !matches!(self.kind, Kind::Frame | Kind::Backdrop | Kind::Label) && self.color() != Color::LINE
    }

    /// Returns whether the mark is a line that is wide enough to be an area, such as a range on a ring.
    pub(crate) fn is_band(&self) -> bool {
        self.shape.stroke.is_some_and(|stroke| stroke.width > MAX_LINE_WIDTH)
    }

    pub(crate) fn is_fault_symbol(&self) -> bool {
        self.kind == Kind::Symbol && self.color() == Color::BAD
    }

    /// Returns whether the mark is a neutral line or its arrowhead.
    pub(crate) fn is_plain_connector(&self) -> bool {
        matches!(self.shape.figure, Figure::Paths(_)) && is_neutral(self.color())
    }

    /// Returns whether the mark is a tinted cell or dot, or a node without a color, which becomes solid.
    fn becomes_solid(&self) -> bool {
        let (Some(fill), Some(stroke)) = (self.shape.fill, self.shape.stroke) else { return false };
        let is_node = is_background(fill.color)
            && stroke.dash.is_none()
            && [Color::STRONG_LINE, Color::WARNING, Color::BAD].contains(&stroke.paint.color)
            && self.bounds.width > MAX_SYMBOL_SIZE;
        let is_tinted = (MIN_TINT..1.0).contains(&fill.opacity);
        matches!(self.kind, Kind::Cell | Kind::Symbol) && (is_node || is_tinted)
    }

    /// Returns whether the mark is filled with its color on the card.
    pub(crate) fn is_solid(&self) -> bool {
        self.becomes_solid()
            || self.shape.fill.is_some_and(|fill| !is_background(fill.color) && fill.opacity > 0.5)
    }

    /// Returns the mark's bold shape on the card. `beneath` has the marks that are drawn before it.
    pub(crate) fn strengthen(&self, projection: &Projection, beneath: &[Mark]) -> Shape {
        let figure = self.project(projection);
        if self.becomes_solid() {
            return Shape::new(figure, Some(self.color().into()), None);
        }
        let is_dashed = self.shape.stroke.is_some_and(|stroke| stroke.dash.is_some());
        if let Figure::Rects { rects: areas, .. } = &figure
            && self.kind == Kind::Cell
            && is_dashed
            && areas[0].width.min(areas[0].height) < MIN_DASHED_SIZE
        {
            return Shape::new(figure, Some(self.color().at(0.35)), None);
        }
        // A symbol would be invisible on a tint that has become solid.
        let covers = |other: &Mark| {
            other.becomes_solid() && other.color() == self.color() && other.bounds.encloses(self.bounds)
        };
        let is_inverted = self.kind == Kind::Symbol && beneath.iter().any(covers);
        let strengthen = |paint: Paint| match paint.color {
            _ if is_inverted => paint.color.contrast().into(),
            color => color.at((paint.opacity * 1.6).min(1.0)),
        };
        // A wide outline would blunt the corners of a solid symbol.
        let stroke = self.shape.stroke.filter(|stroke| Some(stroke.paint) != self.shape.fill).map(|stroke| {
            let scaled = (stroke.width * STROKE_SCALE).clamp(STROKE_WIDTHS.0, STROKE_WIDTHS.1);
            let width = if self.is_band() { stroke.width * projection.zoom() } else { scaled }.round();
            let dash = stroke.dash.map(|dash| dash.map(|length| (length * STROKE_SCALE * 0.7).round()));
            Stroke { paint: strengthen(stroke.paint), width, dash }
        });
        let is_hollow = self.kind == Kind::Cell && !is_dashed && !is_neutral(self.color());
        let wash = is_hollow.then(|| self.color().at(0.18));
        Shape::new(figure, self.shape.fill.map(strengthen).or(wash), stroke)
    }

    /// Returns the bounds of a cell or a symbol on the card.
    pub(crate) fn area_on_card(&self, projection: &Projection) -> Rect {
        let areas = match self.project(projection) {
            Figure::Rects { rects: areas, .. } => areas,
            Figure::Paths(paths) => paths.iter().flatten().map(|at| rect(at.x, at.y, 0.0, 0.0)).collect(),
            Figure::Text(bounds, ..) => vec![bounds],
        };
        areas.into_iter().reduce(Rect::union).unwrap_or_default()
    }

    fn project(&self, projection: &Projection) -> Figure {
        let center = self.bounds.center();
        let zoom = match self.kind {
            Kind::Symbol => projection.symbol_zoom(self.bounds.width.max(self.bounds.height)),
            _ => projection.zoom(),
        };
        // The wider outlines of neighboring cells must not touch.
        let is_hollow = self.kind == Kind::Cell && self.shape.stroke.is_some() && !self.becomes_solid();
        let place = |at: Point| match self.kind {
            Kind::Symbol => {
                projection.point(center).offset((at.x - center.x) * zoom, (at.y - center.y) * zoom)
            }
            _ => projection.point(at),
        };
        match &self.shape.figure {
            Figure::Rects { rects: areas, radius } => {
                let project = |area: &Rect| {
                    let corner = place(Point { x: area.x, y: area.y });
                    let opposite = place(Point { x: area.right(), y: area.bottom() });
                    let area = rect(corner.x, corner.y, opposite.x - corner.x, opposite.y - corner.y);
                    if is_hollow && area.width > 8.0 { area.grow(-2.0) } else { area }
                };
                let limit = if self.kind == Kind::Symbol { f64::MAX } else { 10.0 };
                Figure::Rects {
                    rects: areas.iter().map(project).collect(),
                    radius: (radius * zoom).min(limit),
                }
            }
            Figure::Paths(paths) if self.kind == Kind::Arrowhead => {
                let tip = place(paths[0][0]);
                let direction = place(paths[0][1].mix(paths[0][2], 0.5)).direction(tip);
                let corner = |side: f64| tip.step(direction, -ARROWHEAD_SIZE, ARROWHEAD_SIZE * side);
                Figure::Paths(vec![vec![tip, corner(0.55), corner(-0.55), tip]])
            }
            Figure::Paths(paths) => {
                let project =
                    |path: &Vec<Point>| without_bends(&Vec::from_iter(path.iter().copied().map(place)));
                Figure::Paths(paths.iter().map(project).collect())
            }
            Figure::Text(..) => self.shape.figure.clone(),
        }
    }
}

/// Leaves out the points of a path that are within a unit of the line that replaces them.
fn without_bends(path: &[Point]) -> Vec<Point> {
    let [first, inner @ .., last] = path else { return path.to_vec() };
    let direction = first.direction(*last);
    let deviation = |at: &Point| {
        let along = (at.x - first.x) * direction.x + (at.y - first.y) * direction.y;
        at.distance(first.step(direction, along.clamp(0.0, first.distance(*last)), 0.0))
    };
    match (0..inner.len()).max_by_key(|index| (deviation(&inner[*index]) * 16.0) as u64) {
        Some(index) if deviation(&inner[index]) > 0.8 => {
            [&without_bends(&path[..index + 2]), &without_bends(&path[index + 1..])[1..]].concat()
        }
        _ => vec![*first, *last],
    }
}
