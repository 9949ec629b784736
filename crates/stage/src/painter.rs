//! Collects a picture's shapes, and remembers which areas they cover.
//!
//! A *subject* is an element that the spotlight names, and the other elements may be dimmed. An *anchor* is the area of
//! an element with an id, at which a callout can point. A *hue* is an index into the palette, where 0 is neutral. A
//! *tone* says whether something is good or bad news.

use netsplit_sim::scene::Tone;

use crate::bidi::isolate;
use crate::geometry::{Point, Rect, rect};
use crate::metrics::Font;
use crate::picture::{NodePlace, Picture, Segment, Spotlight, Target};
use crate::route::has_detours;
pub(crate) use crate::shape::Align;
use crate::shape::{Color, Figure, Paint, Shape, Stroke};
use crate::snapshot::Snapshot;

pub(crate) const DIMMED_OPACITY: f64 = 0.5;
/// The horizontal space that optional text keeps from its neighbors.
const TEXT_CLEARANCE: f64 = 3.0;

pub(crate) struct Painter<'a> {
    pub snapshot: &'a Snapshot,
    pub spotlight: &'a Spotlight,
    pub shapes: Vec<Shape>,
    /// The areas that text and data cover. Optional text and the callout avoid them.
    pub taken: Vec<Rect>,
    /// The areas that are hatched. Text on them gets a backing.
    pub hatched: Vec<Rect>,
    /// The lines that matter. The callout prefers not to cover them.
    pub key_lines: Vec<[Point; 2]>,
    /// The map's lines between nodes. Optional text avoids them.
    pub segments: Vec<Segment>,
    /// The straight pieces of the partitions' lines, which it avoids too.
    pub cuts: Vec<[Point; 2]>,
    /// The places that are kept free for states and crowns, each with the node whose own lines may cross it.
    pub reserved: Vec<(Rect, Option<u32>)>,
    pub crowns: Vec<Rect>,
    /// The elements that have an id, and where they are.
    pub anchors: Vec<(String, Rect)>,
    /// The elements that the user can select or press.
    pub targets: Vec<Target>,
    /// The elements of the board that stand for nodes.
    pub nodes: Vec<NodePlace>,
    /// Whether the user can change the run.
    pub is_editable: bool,
    /// The texts that were shortened or left out.
    pub omitted: Vec<String>,
    /// Whether the shapes that are being drawn are outside the spotlight.
    pub dimmed: bool,
    /// Whether anything in the current part, the map or the board, may be dimmed.
    pub may_dim: bool,
}

pub(crate) fn text_bounds(at: Point, align: Align, font: Font, text: &str) -> Rect {
    let width = font.width(text);
    let left = match align {
        Align::Left => at.x,
        Align::Center => at.x - width / 2.0,
        Align::Right => at.x - width,
    };
    rect(left, at.y - font.size / 2.0, width, font.size)
}

pub(crate) fn is_alarming(tone: Tone) -> bool {
    matches!(tone, Tone::Warning | Tone::Bad)
}

/// Returns the color of a tone, or `normal` if it has none.
pub(crate) fn tone_color(tone: Tone, normal: Color) -> Color {
    match tone {
        Tone::Good => Color::GOOD,
        Tone::Waiting | Tone::Warning => Color::WARNING,
        Tone::Bad => Color::BAD,
        _ => normal,
    }
}

impl<'a> Painter<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, spotlight: &'a Spotlight) -> Self {
        Self {
            snapshot,
            spotlight,
            shapes: Vec::new(),
            taken: Vec::new(),
            hatched: Vec::new(),
            key_lines: Vec::new(),
            segments: Vec::new(),
            cuts: Vec::new(),
            reserved: Vec::new(),
            crowns: Vec::new(),
            anchors: Vec::new(),
            targets: Vec::new(),
            nodes: Vec::new(),
            is_editable: false,
            omitted: Vec::new(),
            dimmed: false,
            may_dim: false,
        }
    }

    pub(crate) fn translate(&self, text: &str) -> String {
        self.snapshot.text(text)
    }

    /// Returns the color of an element. Its tone takes precedence over its hue.
    pub(crate) fn color(&self, hue: u32, tone: Tone) -> Color {
        tone_color(tone, Color::of_hue(hue, self.snapshot.hues_are_shards))
    }

    pub(crate) fn is_subject(&self, id: &str) -> bool {
        !id.is_empty() && self.spotlight.subjects.iter().any(|subject| subject == id)
    }

    pub(crate) fn is_node_subject(&self, node: u32) -> bool {
        self.snapshot.actor(node).is_some_and(|actor| self.is_subject(&actor.name))
    }

    /// Dims the shapes that follow, unless they are `bright`.
    pub(crate) fn focus(&mut self, bright: bool) {
        self.dimmed = self.may_dim && !bright;
    }

    pub(crate) fn anchor(&mut self, id: &str, area: Rect) {
        if !id.is_empty() {
            self.anchors.push((id.to_owned(), area));
        }
    }

    /// Lets the user select an element of the board. `name` is already translated.
    pub(crate) fn selectable(&mut self, id: &str, area: Rect, name: String) {
        self.targets.push(Target { id: id.to_owned(), name, area, button: None });
    }

    /// Makes an element stand for a node, on a board that takes the place of the map.
    pub(crate) fn place_node(&mut self, id: u32, body: Rect) {
        if let Some(actor) = self.snapshot.actor(id)
            && self.nodes.iter().all(|node| node.id != id)
        {
            self.anchor(&actor.name, body);
            self.nodes.push(NodePlace::card(id, body));
        }
    }

    /// Records the course of a line between two nodes, unless the map is too large for lines to avoid anything.
    pub(crate) fn record_link(&mut self, picture: &Picture, nodes: [u32; 2], points: &[Point]) {
        if has_detours(&picture.nodes) {
            self.segments.extend(points.windows(2).map(|pair| Segment { nodes, from: pair[0], to: pair[1] }));
        }
    }

    /// Returns the bounds of the texts that have been drawn.
    pub(crate) fn text_areas(&self) -> impl Iterator<Item = Rect> {
        self.shapes.iter().filter_map(Shape::text_area)
    }

    pub(crate) fn is_free(&self, area: Rect) -> bool {
        !self.taken.iter().any(|taken| taken.overlaps(area))
    }

    /// Returns whether a line between nodes or of a partition passes through an area, or almost does.
    fn is_crossed(&self, area: Rect) -> bool {
        let area = area.grow(1.5);
        self.segments.iter().any(|segment| area.is_crossed_by(segment.from, segment.to))
            || self.cuts.iter().any(|[from, to]| area.grow(3.0).is_crossed_by(*from, *to))
    }

    pub(crate) fn draw(&mut self, figure: Figure, fill: Option<Paint>, stroke: Option<Stroke>) {
        let dim = |paint: Paint| {
            // Backgrounds stay opaque, because they hide the lines behind a node.
            let is_background = [Color::STAGE, Color::SURFACE, Color::RAISED].contains(&paint.color);
            if self.dimmed && !is_background { paint.color.at(paint.opacity * DIMMED_OPACITY) } else { paint }
        };
        let stroke = stroke.map(|stroke| Stroke { paint: dim(stroke.paint), ..stroke });
        self.shapes.push(Shape { is_dimmed: self.dimmed, ..Shape::new(figure, fill.map(dim), stroke) });
    }

    pub(crate) fn fill(&mut self, area: Rect, radius: f64, paint: impl Into<Paint>) {
        self.draw(Figure::Rects { rects: vec![area], radius }, Some(paint.into()), None);
    }

    pub(crate) fn outline(&mut self, area: Rect, radius: f64, stroke: Stroke) {
        self.draw(Figure::Rects { rects: vec![area], radius }, None, Some(stroke));
    }

    pub(crate) fn panel(&mut self, area: Rect, radius: f64, paint: impl Into<Paint>, stroke: Stroke) {
        self.draw(Figure::Rects { rects: vec![area], radius }, Some(paint.into()), Some(stroke));
    }

    pub(crate) fn circle(&mut self, center: Point, radius: f64, fill: Option<Paint>, stroke: Option<Stroke>) {
        let square = Rect::around(center, radius * 2.0, radius * 2.0);
        self.draw(Figure::Rects { rects: vec![square], radius }, fill, stroke);
    }

    pub(crate) fn line(&mut self, points: Vec<Point>, stroke: Stroke) {
        self.draw(Figure::Paths(vec![points]), None, Some(stroke));
    }

    pub(crate) fn polygon(&mut self, mut points: Vec<Point>, fill: Option<Paint>, stroke: Option<Stroke>) {
        points.extend(points.first().copied());
        self.draw(Figure::Paths(vec![points]), fill, stroke);
    }

    /// Draws translated text, whether or not there is space for it, and returns its bounds.
    pub(crate) fn text(&mut self, at: Point, align: Align, font: Font, color: Color, text: &str) -> Rect {
        let bounds = text_bounds(at, align, font, text);
        if !text.is_empty() {
            if self.hatched.iter().any(|area| area.contains(bounds.center())) {
                let figure = Figure::Rects { rects: vec![bounds.inset(-2.0, 0.0)], radius: 3.0 };
                self.shapes.push(Shape::new(figure, Some(Color::STAGE.at(0.85)), None));
            }
            // Dimmed text stays opaque, so that it remains readable.
            let color = if self.dimmed && color != Color::BAD { Color::FAINT } else { color };
            let figure = Figure::Text(bounds, font, align, isolate(text).into_owned());
            self.shapes.push(Shape::new(figure, Some(color.into()), None));
            self.taken.push(bounds);
        }
        bounds
    }

    /// Draws as many clauses of a translated text as fit into `width`.
    pub(crate) fn fitted(
        &mut self,
        at: Point,
        align: Align,
        width: f64,
        font: Font,
        color: Color,
        text: &str,
    ) -> Option<Rect> {
        let shortened = font.shorten(text, width);
        if shortened.unwrap_or_default() != text {
            self.omitted.push(text.to_owned());
        }
        shortened.map(|text| self.text(at, align, font, color, text))
    }

    /// Finds the first of the `places` that is free and inside `bounds`, shortening the text if necessary.
    pub(crate) fn find_place<'t>(
        &self,
        bounds: Rect,
        places: &[(Point, Align)],
        font: Font,
        text: &'t str,
    ) -> Option<(Rect, &'t str)> {
        let mut candidate = font.shorten(text, f64::MAX)?;
        loop {
            let areas = places.iter().map(|(at, align)| text_bounds(*at, *align, font, candidate));
            let has_clearance =
                |area: Rect| self.is_free(area.inset(-TEXT_CLEARANCE, 0.0)) && !self.is_crossed(area);
            if let Some(area) = areas.into_iter().find(|area| bounds.encloses(*area) && has_clearance(*area))
            {
                return Some((area, candidate));
            }
            candidate = font.shorten(candidate, font.width(candidate) - 1.0)?;
        }
    }

    /// Draws translated text at the first of the `places` that is free and inside `bounds`.
    pub(crate) fn text_at_first_fit(
        &mut self,
        bounds: Rect,
        places: &[(Point, Align)],
        font: Font,
        color: Color,
        text: &str,
    ) -> Option<Rect> {
        let place = self.find_place(bounds, places, font, text);
        if place.map_or("", |(_, shortened)| shortened) != text {
            self.omitted.push(text.to_owned());
        }
        let (area, text) = place?;
        let (at, align) = places.iter().find(|(at, align)| text_bounds(*at, *align, font, text) == area)?;
        Some(self.text(*at, *align, font, color, text))
    }

    /// Puts an opaque backing under each text, from shape number `first` on, that one of the `lines` crosses.
    /// Lines pass behind the `covers`, so text on those needs none.
    pub(crate) fn back_crossed_text(&mut self, first: usize, lines: &[Vec<Point>], covers: &[Rect]) {
        for shape in self.shapes.split_off(first) {
            if let Figure::Text(bounds, ..) = shape.figure {
                let area = bounds.grow(1.5);
                let is_crossed =
                    lines.iter().flat_map(|line| line.windows(2)).any(|s| area.is_crossed_by(s[0], s[1]));
                if is_crossed && !covers.iter().any(|cover| cover.contains(bounds.center())) {
                    let figure = Figure::Rects { rects: vec![area], radius: 3.0 };
                    self.shapes.push(Shape::new(figure, Some(Color::SURFACE.into()), None));
                }
            }
            self.shapes.push(shape);
        }
    }
}
