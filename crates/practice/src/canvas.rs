//! A problem's picture, and the shapes that the pictures share.

use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{
    Align, Color, Font, Paint, Point, Rect, Shape, Stroke, bold, point, rect, regular,
};

use crate::question::Answer;

pub(crate) const TEXT: Font = regular(13.0);
pub(crate) const STRONG: Font = bold(13.0);
pub(crate) const SMALL: Font = regular(12.0);
const BADGE_RADIUS: f64 = 10.0;
const PILL_HEIGHT: f64 = 24.0;
const ARROWHEAD_LENGTH: f64 = 9.0;

/// How far the student has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The student is answering this step. The picture reveals nothing about it.
    Asking(usize),
    /// This step has been checked, and the picture highlights its evidence.
    Explaining(usize),
    /// The picture shows the whole solution, for an answer key.
    Key,
}

/// The space for a picture, and what it should show.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The width in CSS pixels, from [`Self::MIN_WIDTH`] to [`Self::MAX_WIDTH`].
    pub(crate) width: f64,
    pub(crate) answer: &'a Answer,
    pub(crate) phase: Phase,
    /// Whether the picture is for paper, where it has no colors and at most [`Self::PRINT_SIZE`].
    pub is_print: bool,
}

impl<'a> View<'a> {
    pub const MIN_WIDTH: f64 = 340.0;
    pub const MAX_WIDTH: f64 = 900.0;
    /// The width and the largest height of a printed picture.
    pub const PRINT_SIZE: (f64, f64) = (440.0, 250.0);

    /// Creates a view for a screen.
    pub fn new(width: f64, answer: &'a Answer, phase: Phase) -> Self {
        Self { width: width.clamp(Self::MIN_WIDTH, Self::MAX_WIDTH), answer, phase, is_print: false }
    }

    /// Creates a view for a sheet or its key.
    pub fn printed(answer: &'a Answer, phase: Phase) -> Self {
        Self { width: Self::PRINT_SIZE.0, answer, phase, is_print: true }
    }

    pub(crate) fn is_solved(&self) -> bool {
        !matches!(self.phase, Phase::Asking(_))
    }

    pub(crate) fn is_wide(&self) -> bool {
        self.width >= 700.0
    }
}

/// An element of the picture that the student can click instead of a choice in the form.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The field's id.
    pub field: String,
    /// The choice's id.
    pub choice: String,
    pub area: Rect,
}

/// A laid-out picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Illustration {
    /// The bounds, which start at zero.
    pub bounds: Rect,
    /// The shapes in drawing order.
    pub shapes: Vec<Shape>,
    /// The elements that can be clicked.
    pub targets: Vec<Target>,
}

/// How much an element stands out. All of these differ in grayscale too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Emphasis {
    /// A gray box.
    Quiet,
    /// A box with a thin border.
    Plain,
    /// A dashed box, for something that is still to be filled in.
    Open,
    /// A box with a bold border, for a choice or for evidence.
    Outlined,
    /// A solid box, for the one thing that matters most.
    Solid,
    /// A dashed red box, for the student's wrong choice.
    Wrong,
}

/// A symbol in a legend.
pub(crate) type Swatch<'a> = &'a dyn Fn(&mut Canvas, Point);

/// A drawing that remembers what it covers, so that labels can avoid that.
pub(crate) struct Canvas {
    pub drawing: Drawing,
    pub width: f64,
    taken: Vec<Rect>,
    lines: Vec<[Point; 2]>,
    targets: Vec<Target>,
}

impl Canvas {
    pub(crate) fn new(view: &View<'_>) -> Self {
        let (taken, lines, targets) = Default::default();
        Self { drawing: Drawing::default(), width: view.width, taken, lines, targets }
    }

    pub(crate) fn finish(self, height: f64) -> Illustration {
        let bounds = rect(0.0, 0.0, self.width, height);
        Illustration { bounds, shapes: self.drawing.shapes().to_vec(), targets: self.targets }
    }

    pub(crate) fn target(&mut self, field: &str, choice: &str, area: Rect) {
        self.targets.push(Target { field: field.to_owned(), choice: choice.to_owned(), area });
    }

    /// Keeps labels out of an area.
    pub(crate) fn reserve(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Returns the first of the `candidates` that is free, or else the one that covers the least.
    pub(crate) fn best_place(&self, candidates: &[Rect]) -> Rect {
        let inside =
            |area: &Rect| Rect { x: area.x.clamp(1.0, (self.width - area.width - 1.0).max(1.0)), ..*area };
        let cost = |area: &Rect| {
            let covered = self.taken.iter().filter(|other| other.overlaps(area.grow(1.0))).count();
            covered * 100
                + self.lines.iter().filter(|[from, to]| area.grow(1.0).is_crossed_by(*from, *to)).count()
        };
        candidates.iter().map(inside).min_by_key(cost).unwrap_or_default()
    }

    /// Draws one line of text whose middle is at the height of `at`, and returns its bounds.
    pub(crate) fn text(&mut self, at: Point, align: Align, font: Font, color: Color, text: &str) -> Rect {
        let width = font.width(text);
        let shift = match align {
            Align::Left => width / 2.0,
            Align::Center => 0.0,
            Align::Right => -width / 2.0,
        };
        let bounds = Rect::around(at.offset(shift, 0.0), width, font.size);
        if !text.is_empty() {
            self.drawing.text(at, align, font, color, text);
            self.taken.push(bounds);
        }
        bounds
    }

    pub(crate) fn centered(&mut self, at: Point, font: Font, color: Color, text: &str) -> Rect {
        self.text(at, Align::Center, font, color, text)
    }

    pub(crate) fn fill(&mut self, area: Rect, radius: f64, paint: impl Into<Paint>) {
        self.drawing.boxes(&[area], radius, Some(paint.into()), None);
    }

    pub(crate) fn outline(&mut self, area: Rect, radius: f64, stroke: Stroke) {
        self.drawing.boxes(&[area], radius, None, Some(stroke));
    }

    /// Draws a box, and returns the color for text on it.
    pub(crate) fn frame(&mut self, area: Rect, emphasis: Emphasis) -> Color {
        let (fill, stroke) = match emphasis {
            Emphasis::Quiet => (Color::RAISED, None),
            Emphasis::Plain => (Color::STAGE, Some(Color::STRONG_LINE.stroke(1.0))),
            Emphasis::Open => (Color::STAGE, Some(Color::STRONG_LINE.stroke(1.0).dashed())),
            Emphasis::Outlined => (Color::STAGE, Some(Color::INK.stroke(2.2))),
            Emphasis::Solid => (Color::INK, None),
            Emphasis::Wrong => (Color::STAGE, Some(Color::BAD.stroke(1.6).dashed())),
        };
        self.drawing.boxes(&[area], 6.0, Some(fill.into()), stroke);
        self.taken.push(area);
        if emphasis == Emphasis::Solid { Color::INVERSE } else { Color::INK }
    }

    /// Returns the bounds of a [pill](Self::pill) with this text.
    pub(crate) fn pill_around(center: Point, text: &str) -> Rect {
        Rect::around(center, STRONG.width(text) + 16.0, PILL_HEIGHT)
    }

    /// Draws a short text in a box.
    pub(crate) fn pill(&mut self, area: Rect, emphasis: Emphasis, text: &str) {
        let ink = self.frame(area, emphasis);
        self.centered(area.center(), STRONG, ink, text);
    }

    /// Draws a panel with a title, and with a remark if that fits.
    pub(crate) fn panel(&mut self, area: Rect, title: &str, remark: &str) {
        self.drawing.boxes(&[area], 12.0, Some(Color::SURFACE.into()), Some(Color::LINE.stroke(1.0)));
        let title = self.text(point(area.x + 14.0, area.y + 19.0), Align::Left, STRONG, Color::INK, title);
        if title.right() + SMALL.width(remark) + 20.0 <= area.right() {
            self.text(point(title.right() + 8.0, area.y + 19.0), Align::Left, SMALL, Color::FAINT, remark);
        }
    }

    /// Draws the letter of a check.
    pub(crate) fn badge(&mut self, center: Point, letter: char, is_decisive: bool) {
        let (fill, ink) = if is_decisive { (Color::INK, Color::INVERSE) } else { (Color::STAGE, Color::INK) };
        self.drawing.circle(center, BADGE_RADIUS, fill, Color::INK.stroke(1.2));
        self.centered(center, bold(11.0), ink, &letter.to_string());
    }

    /// Draws a line that labels avoid.
    pub(crate) fn line(&mut self, from: Point, to: Point, stroke: Stroke) {
        self.drawing.line(from, to, stroke);
        self.lines.push([from, to]);
    }

    /// Draws an arrow that stops `gap` short of `to`.
    pub(crate) fn arrow(&mut self, from: Point, to: Point, gap: f64, stroke: Stroke) {
        let direction = from.direction(to);
        let tip = to.step(direction, -gap, 0.0);
        let [left, base, right] =
            [-4.0, 0.0, 4.0].map(|across| tip.step(direction, -ARROWHEAD_LENGTH, across));
        self.line(from, base, stroke);
        self.drawing.polygons(vec![vec![tip, left, right, tip]], stroke.paint);
    }

    pub(crate) fn diamond(&mut self, center: Point, radius: f64, color: Color) {
        self.drawing.symbol(center, &[(0.0, -radius), (radius, 0.0), (0.0, radius), (-radius, 0.0)], color);
    }

    /// Draws the picture's one callout below `tip`, and returns its bounds.
    pub(crate) fn callout(&mut self, tip: Point, text: &str) -> Rect {
        let area = self.best_place(&[Self::pill_around(tip.offset(0.0, 21.0), text).inset(-4.0, -2.0)]);
        self.drawing.symbol(tip, &[(0.0, 0.0), (7.0, 8.0), (-7.0, 8.0)], Color::INK);
        self.pill(area, Emphasis::Solid, text);
        area
    }

    /// Draws a legend from `top` on, in as many lines as it needs, and returns its bottom.
    pub(crate) fn legend(&mut self, top: f64, items: &[(Swatch<'_>, String)]) -> f64 {
        let mut at = point(8.0, top + 11.0);
        for (swatch, label) in items {
            if at.x + 26.0 + SMALL.width(label) > self.width {
                at = point(8.0, at.y + 20.0);
            }
            swatch(self, at.offset(9.0, 0.0));
            at.x = self.text(at.offset(24.0, 0.0), Align::Left, SMALL, Color::MUTED, label).right() + 14.0;
        }
        at.y + 11.0
    }
}
