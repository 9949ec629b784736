//! Paints a picture's shapes on a canvas.
//!
//! Setting a canvas's color or font makes the browser parse a string, so the brush skips changes that would
//! have no effect.

use std::f64::consts::TAU;

use netsplit_lab::stage::{Align, Color, Figure, Font, Point, Rect, Shape};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::shapes::{add_rounded_rect, set_dash};
use crate::ui::browser;
use crate::workbench::stage::camera::Camera;

/// The CSS values of the current theme's colors. Each is read from the style sheet when it is first used.
#[derive(Default)]
pub struct Palette(Vec<(Color, String)>);

impl Palette {
    fn css(&mut self, color: Color) -> &str {
        let index = self.0.iter().position(|(other, _)| *other == color).unwrap_or_else(|| {
            self.0.push((color, browser::resolve_color(&format!("--{}", color.token()))));
            self.0.len() - 1
        });
        &self.0[index].1
    }
}

/// A canvas, with the drawing state that has been set on it so far.
pub struct Brush<'a> {
    canvas: &'a Canvas,
    palette: &'a mut Palette,
    font_family: &'a str,
    fill: Option<Color>,
    stroke: Option<Color>,
    opacity: Option<f64>,
    line_width: Option<f64>,
    dash: Option<[f64; 2]>,
    font: Option<(Font, &'a str)>,
    align: Option<Align>,
}

/// Stores a value, and returns whether it differs from the previous one.
fn changes<T: Copy + PartialEq>(current: &mut Option<T>, value: T) -> bool {
    current.replace(value) != Some(value)
}

impl<'a> Brush<'a> {
    /// Starts painting on a canvas whose lines are solid.
    pub fn new(canvas: &'a Canvas, palette: &'a mut Palette, font_family: &'a str) -> Self {
        Self {
            canvas,
            palette,
            font_family,
            fill: None,
            stroke: None,
            opacity: None,
            line_width: None,
            dash: None,
            font: None,
            align: None,
        }
    }

    /// Paints shapes as a camera sees them, and restores the canvas's state.
    pub fn paint(mut self, shapes: &[Shape], camera: Camera) {
        self.canvas.save();
        let _ = self.canvas.transform(camera.zoom, 0.0, 0.0, camera.zoom, camera.x, camera.y);
        for shape in shapes {
            self.paint_shape(shape);
        }
        self.canvas.restore();
    }

    fn paint_shape(&mut self, shape: &Shape) {
        let canvas = self.canvas;
        if let Some(fill) = shape.fill {
            if changes(&mut self.fill, fill.color) {
                canvas.set_fill_style_str(self.palette.css(fill.color));
            }
            self.set_opacity(fill.opacity);
        }
        match &shape.figure {
            Figure::Text(bounds, font, align, text) => {
                let family = shape.font_family.unwrap_or(self.font_family);
                return self.write(*bounds, *font, family, *align, text);
            }
            Figure::Rects { rects: areas, radius } => trace_rects(canvas, areas, *radius),
            Figure::Paths(paths) => trace_paths(canvas, paths),
        }
        if shape.fill.is_some() {
            canvas.fill();
        }
        let Some(stroke) = shape.stroke else { return };
        if changes(&mut self.stroke, stroke.paint.color) {
            canvas.set_stroke_style_str(self.palette.css(stroke.paint.color));
        }
        if changes(&mut self.line_width, stroke.width) {
            canvas.set_line_width(stroke.width);
        }
        if self.dash != stroke.dash {
            self.dash = stroke.dash;
            set_dash(canvas, stroke.dash.as_ref().map_or(&[], |dash| dash.as_slice()));
        }
        self.set_opacity(stroke.paint.opacity);
        canvas.stroke();
    }

    fn set_opacity(&mut self, opacity: f64) {
        if changes(&mut self.opacity, opacity) {
            self.canvas.set_global_alpha(opacity);
        }
    }

    /// Writes text, condensing it if the browser's font is wider than the layout assumed.
    fn write(&mut self, bounds: Rect, font: Font, family: &'a str, align: Align, text: &str) {
        if changes(&mut self.font, (font, family)) {
            let weight = if font.bold { 600 } else { 400 };
            self.canvas.set_font(&format!("{weight} {:.1}px {family}", font.size));
        }
        if changes(&mut self.align, align) {
            self.canvas.set_text_align(match align {
                Align::Left => "left",
                Align::Center => "center",
                Align::Right => "right",
            });
        }
        let _ = self.canvas.fill_text_with_max_width(
            text,
            align.position(bounds).x,
            font.baseline(bounds),
            bounds.width,
        );
    }
}

fn trace_rects(canvas: &Canvas, areas: &[Rect], radius: f64) {
    canvas.begin_path();
    for area in areas {
        if radius < 0.5 {
            canvas.rect(area.x, area.y, area.width, area.height);
        } else if radius * 2.0 >= area.width.max(area.height) - 0.01
            && (area.width - area.height).abs() < 0.01
        {
            let center = area.center();
            canvas.move_to(area.right(), center.y);
            let _ = canvas.arc(center.x, center.y, area.width / 2.0, 0.0, TAU);
        } else {
            add_rounded_rect(canvas, *area, radius);
        }
    }
}

fn trace_paths(canvas: &Canvas, paths: &[Vec<Point>]) {
    canvas.begin_path();
    for points in paths {
        let Some((first, rest)) = points.split_first() else { continue };
        canvas.move_to(first.x, first.y);
        for at in rest {
            canvas.line_to(at.x, at.y);
        }
        if rest.len() > 1 && rest.last() == Some(first) {
            canvas.close_path();
        }
    }
}
