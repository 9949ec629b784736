//! Canvas path helpers, message glyphs and fault badges. All lengths are in CSS pixels.
//!
//! A function named `…_path` only starts a path, which the caller then fills or strokes.

use std::cell::OnceCell;
use std::f64::consts::TAU;

use netsplit_lab::FaultType;
use netsplit_lab::catalog::ids::Shape;
use netsplit_lab::stage::Rect;
use wasm_bindgen::JsValue;
use web_sys::{CanvasRenderingContext2d as Canvas, Path2d};

use crate::ui::util::math;
use crate::workbench::stage::theme::{Color, Theme};

const BADGE_RADIUS: f64 = 11.0;
/// The side length of a badge's icon on the stage.
const ICON_SIZE: f64 = 14.0;
/// The side length of the grid on which icon paths are defined.
const ICON_GRID: f64 = 24.0;

// Badge kinds that systems define. They show a consequence of the protocol, not a fault.
/// Other nodes exclude this one, as when a load balancer ejects a backend.
const LEFT_OUT: &str = "left_out";
const WAITING_FOR_LOCK: &str = "waits_for_a_lock";

/// Starts a circle around (`x`, `y`).
pub fn circle_path(canvas: &Canvas, x: f64, y: f64, radius: f64) {
    canvas.begin_path();
    let _ = canvas.arc(x, y, radius.max(0.0), 0.0, TAU);
}

/// Starts a rectangle with rounded corners.
pub fn rounded_rect_path(canvas: &Canvas, left: f64, top: f64, width: f64, height: f64, corner_radius: f64) {
    canvas.begin_path();
    add_rounded_rect(canvas, Rect { x: left, y: top, width, height }, corner_radius);
}

/// Adds a rectangle with rounded corners to the current path.
pub fn add_rounded_rect(canvas: &Canvas, area: Rect, corner_radius: f64) {
    let Rect { x: left, y: top, width, height } = area;
    let radius = corner_radius.min(width / 2.0).min(height / 2.0);
    let (right, bottom) = (left + width, top + height);
    canvas.move_to(left + radius, top);
    let _ = canvas.arc_to(right, top, right, bottom, radius);
    let _ = canvas.arc_to(right, bottom, left, bottom, radius);
    let _ = canvas.arc_to(left, bottom, left, top, radius);
    let _ = canvas.arc_to(left, top, right, top, radius);
    canvas.close_path();
}

/// Starts an open path through the `(x, y)` points.
pub fn polyline_path(canvas: &Canvas, points: &[(f64, f64)]) {
    canvas.begin_path();
    for (index, &(x, y)) in points.iter().enumerate() {
        if index == 0 { canvas.move_to(x, y) } else { canvas.line_to(x, y) }
    }
}

/// Starts a closed path through the `(x, y)` points.
pub fn polygon_path(canvas: &Canvas, points: &[(f64, f64)]) {
    polyline_path(canvas, points);
    canvas.close_path();
}

/// Sets the alternating lengths of dashes and gaps. An empty pattern gives a solid line.
pub fn set_dash(canvas: &Canvas, pattern: &[f64]) {
    let lengths: js_sys::Array = pattern.iter().map(|length| JsValue::from_f64(*length)).collect();
    let _ = canvas.set_line_dash(&lengths);
}

/// Draws a message's glyph centered at (`x`, `y`). `angle` is the direction of travel in radians, which only
/// the pill shape follows.
pub fn draw_message_glyph(
    canvas: &Canvas,
    theme: &Theme,
    color: &Color,
    shape: Shape,
    x: f64,
    y: f64,
    angle: f64,
) {
    canvas.set_fill_style_str(&color.css);
    canvas.set_stroke_style_str(&color.css);
    let paint_hollow = |line_width: f64| {
        canvas.set_fill_style_str(&theme.background);
        canvas.fill();
        canvas.set_line_width(line_width);
        canvas.stroke();
    };
    match shape {
        Shape::Square => {
            rounded_rect_path(canvas, x - 5.5, y - 5.5, 11.0, 11.0, 2.0);
            canvas.fill();
        }
        Shape::HollowSquare => {
            rounded_rect_path(canvas, x - 4.75, y - 4.75, 9.5, 9.5, 1.5);
            paint_hollow(1.8);
        }
        Shape::TickSquare => {
            rounded_rect_path(canvas, x - 5.0, y - 5.0, 10.0, 10.0, 1.5);
            paint_hollow(1.6);
            polyline_path(canvas, &[(x - 2.4, y + 0.2), (x - 0.7, y + 1.9), (x + 2.5, y - 1.7)]);
            canvas.set_line_width(1.5);
            canvas.stroke();
        }
        Shape::Diamond => {
            polygon_path(canvas, &[(x, y - 7.0), (x + 7.0, y), (x, y + 7.0), (x - 7.0, y)]);
            canvas.fill();
        }
        Shape::Triangle | Shape::HollowTriangle => {
            polygon_path(canvas, &[(x, y - 6.5), (x + 6.5, y + 5.0), (x - 6.5, y + 5.0)]);
            if shape == Shape::Triangle { canvas.fill() } else { paint_hollow(1.6) }
        }
        Shape::Circle => {
            circle_path(canvas, x, y, 5.5);
            canvas.fill();
        }
        Shape::HollowCircle => {
            circle_path(canvas, x, y, 4.75);
            paint_hollow(1.8);
        }
        Shape::Pill => {
            canvas.save();
            let _ = canvas.translate(x, y);
            let _ = canvas.rotate(angle);
            rounded_rect_path(canvas, -7.0, -3.5, 14.0, 7.0, 3.5);
            canvas.fill();
            canvas.restore();
        }
        Shape::Hexagon => {
            let corner = |index: i32| {
                let angle = f64::from(index) * TAU / 6.0;
                (x + 6.2 * math::cos(angle), y + 6.2 * math::sin(angle))
            };
            polygon_path(canvas, &[corner(0), corner(1), corner(2), corner(3), corner(4), corner(5)]);
            canvas.fill();
        }
    }
}

/// Draws an × in the fault color, centered at (`x`, `y`).
pub fn draw_cross(canvas: &Canvas, theme: &Theme, x: f64, y: f64, half_size: f64) {
    canvas.set_stroke_style_str(&theme.fault);
    canvas.set_line_width(2.0);
    canvas.begin_path();
    canvas.move_to(x - half_size, y - half_size);
    canvas.line_to(x + half_size, y + half_size);
    canvas.move_to(x + half_size, y - half_size);
    canvas.line_to(x - half_size, y + half_size);
    canvas.stroke();
}

/// The icons for badges, which are created when the first badge is drawn.
#[derive(Default)]
pub struct BadgeIcons(OnceCell<IconPaths>);

struct IconPaths {
    hourglass: Option<Path2d>,
    clock: Option<Path2d>,
    disk: Option<Path2d>,
    minus: Option<Path2d>,
    flame: Option<Path2d>,
    bolt: Option<Path2d>,
}

impl IconPaths {
    fn new() -> Self {
        let parse = |svg_path: &str| Path2d::new_with_path_string(svg_path).ok();
        Self {
            hourglass: parse("M7 4h10M7 20h10M8 4c0 5 3 6 4 8-1 2-4 3-4 8M16 4c0 5-3 6-4 8 1 2 4 3 4 8"),
            clock: parse("M12 3.5a8.5 8.5 0 1 0 .01 0M12 7.500v4.500h4"),
            disk: parse("M5 6c0-3.600 14-3.600 14 0s-14 3.600-14 0v12c0 3.600 14 3.600 14 0V6"),
            minus: parse("M5 12h14"),
            flame: parse(
                "M12 3.5c1 4 5.500 5.500 5.500 10.500a5.500 5.500 0 0 1-11 0c0-2 1-3.500 2-4.500 0 1.500.700 2.500 1.700 3C9.800 9.500 10.500 6 12 3.500z",
            ),
            bolt: parse("M13 3 5.500 13.500H11L10 21l8-11h-5.500z"),
        }
    }

    fn for_badge(&self, kind: &str) -> Option<&Path2d> {
        use FaultType::*;
        let icon = match FaultType::from_id(kind) {
            Some(Slow) => &self.hourglass,
            Some(HotKey) => &self.flame,
            Some(ClockOffset | ClockDrift | ClockJump) => &self.clock,
            Some(DiskLost | DiskStalled | DiskFull | UnsyncedLost) => &self.disk,
            None if kind == WAITING_FOR_LOCK => &self.hourglass,
            None if kind == LEFT_OUT => &self.minus,
            _ => &self.bolt,
        };
        icon.as_ref()
    }
}

impl BadgeIcons {
    /// Draws a round badge centered at (`x`, `y`), followed by an amount such as "×8", which may be empty.
    pub fn draw_badge(&self, canvas: &Canvas, theme: &Theme, x: f64, y: f64, kind: &str, amount: &str) {
        circle_path(canvas, x, y, BADGE_RADIUS);
        canvas.set_fill_style_str(&theme.background);
        canvas.fill();
        let is_fault = !matches!(kind, LEFT_OUT | WAITING_FOR_LOCK);
        canvas.set_stroke_style_str(if is_fault { &theme.fault } else { &theme.text });
        canvas.set_line_width(1.5);
        canvas.stroke();
        if let Some(icon) = self.0.get_or_init(IconPaths::new).for_badge(kind) {
            canvas.save();
            let _ = canvas.translate(x - ICON_SIZE / 2.0, y - ICON_SIZE / 2.0);
            let _ = canvas.scale(ICON_SIZE / ICON_GRID, ICON_SIZE / ICON_GRID);
            canvas.set_line_width(2.2);
            canvas.stroke_with_path(icon);
            canvas.restore();
        }
        if !amount.is_empty() {
            canvas.set_font(&format!("600 11px {}", theme.font));
            canvas.set_text_align("left");
            canvas.set_fill_style_str(&theme.fault);
            let _ = canvas.fill_text(amount, x + BADGE_RADIUS + 3.0, y + 4.0);
        }
    }
}
