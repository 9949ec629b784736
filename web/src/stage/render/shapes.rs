//! The shapes of messages and badges.

use std::cell::OnceCell;
use std::f64::consts::TAU;

use wasm_bindgen::JsValue;
use web_sys::{CanvasRenderingContext2d as Canvas, Path2d};

use crate::stage::theme::{Color, Theme};
use crate::util::math;

/// A circle as the current path.
pub fn circle_path(canvas: &Canvas, x: f64, y: f64, r: f64) {
    canvas.begin_path();
    let _ = canvas.arc(x, y, r.max(0.0), 0.0, TAU);
}

/// A rectangle with round corners as the current path.
pub fn rounded_rect_path(canvas: &Canvas, x: f64, y: f64, width: f64, height: f64, r: f64) {
    let r = r.min(width / 2.0).min(height / 2.0);
    canvas.begin_path();
    canvas.move_to(x + r, y);
    let _ = canvas.arc_to(x + width, y, x + width, y + height, r);
    let _ = canvas.arc_to(x + width, y + height, x, y + height, r);
    let _ = canvas.arc_to(x, y + height, x, y, r);
    let _ = canvas.arc_to(x, y, x + width, y, r);
    canvas.close_path();
}

/// Straight lines as the current path.
pub fn polyline_path(canvas: &Canvas, points: &[(f64, f64)], close: bool) {
    canvas.begin_path();
    for (at, (x, y)) in points.iter().enumerate() {
        if at == 0 { canvas.move_to(*x, *y) } else { canvas.line_to(*x, *y) }
    }
    if close {
        canvas.close_path();
    }
}

/// Sets a dash pattern; empty for a solid line.
pub fn set_dash(canvas: &Canvas, pattern: &[f64]) {
    let list: js_sys::Array = pattern.iter().map(|v| JsValue::from_f64(*v)).collect();
    let _ = canvas.set_line_dash(&list);
}

/// A message's glyph around (x, y); `turn` is the direction of travel, for the pill.
pub fn draw_message_glyph(
    canvas: &Canvas,
    theme: &Theme,
    ink: &Color,
    shape: &str,
    x: f64,
    y: f64,
    angle: f64,
) {
    canvas.set_fill_style_str(&ink.css);
    canvas.set_stroke_style_str(&ink.css);
    let hollow = |width: f64| {
        canvas.set_fill_style_str(&theme.background);
        canvas.fill();
        canvas.set_line_width(width);
        canvas.stroke();
    };
    match shape {
        "square" => {
            rounded_rect_path(canvas, x - 5.5, y - 5.5, 11.0, 11.0, 2.0);
            canvas.fill();
        }
        "hollow_square" => {
            rounded_rect_path(canvas, x - 4.75, y - 4.75, 9.5, 9.5, 1.5);
            hollow(1.8);
        }
        "tick_square" => {
            rounded_rect_path(canvas, x - 5.0, y - 5.0, 10.0, 10.0, 1.5);
            hollow(1.6);
            polyline_path(canvas, &[(x - 2.4, y + 0.2), (x - 0.7, y + 1.9), (x + 2.5, y - 1.7)], false);
            canvas.set_line_width(1.5);
            canvas.stroke();
        }
        "diamond" => {
            polyline_path(canvas, &[(x, y - 7.0), (x + 7.0, y), (x, y + 7.0), (x - 7.0, y)], true);
            canvas.fill();
        }
        "triangle" | "hollow_triangle" => {
            polyline_path(canvas, &[(x, y - 6.5), (x + 6.5, y + 5.0), (x - 6.5, y + 5.0)], true);
            if shape == "triangle" { canvas.fill() } else { hollow(1.6) }
        }
        "hollow_circle" => {
            circle_path(canvas, x, y, 4.75);
            hollow(1.8);
        }
        "pill" => {
            canvas.save();
            let _ = canvas.translate(x, y);
            let _ = canvas.rotate(angle);
            rounded_rect_path(canvas, -7.0, -3.5, 14.0, 7.0, 3.5);
            canvas.fill();
            canvas.restore();
        }
        "hexagon" => {
            let corner = |at: i32| {
                let angle = f64::from(at) * TAU / 6.0;
                (x + 6.2 * math::cos(angle), y + 6.2 * math::sin(angle))
            };
            polyline_path(canvas, &[corner(0), corner(1), corner(2), corner(3), corner(4), corner(5)], true);
            canvas.fill();
        }
        _ => {
            circle_path(canvas, x, y, 5.5);
            canvas.fill();
        }
    }
}

/// The cross where a message died.
pub fn draw_cross(canvas: &Canvas, theme: &Theme, x: f64, y: f64, size: f64) {
    canvas.set_stroke_style_str(&theme.fault);
    canvas.set_line_width(2.0);
    canvas.begin_path();
    canvas.move_to(x - size, y - size);
    canvas.line_to(x + size, y + size);
    canvas.move_to(x + size, y - size);
    canvas.line_to(x - size, y + size);
    canvas.stroke();
}

/// A crown above (x, y), hollow for a leader in doubt.
pub fn draw_crown(canvas: &Canvas, theme: &Theme, ink: &Color, x: f64, y: f64, size: f64, hollow: bool) {
    let points =
        [(-10.0, 6.0), (-11.5, -6.0), (-5.0, -1.2), (0.0, -8.0), (5.0, -1.2), (11.5, -6.0), (10.0, 6.0)]
            .map(|(dx, dy)| (x + dx * size, y + dy * size));
    polyline_path(canvas, &points, true);
    canvas.set_fill_style_str(if hollow { &theme.background } else { &ink.css });
    canvas.fill();
    canvas.set_stroke_style_str(&ink.css);
    canvas.set_line_width(1.6);
    canvas.stroke();
}

/// The icons of badges as paths on a 24 px square, made when the first badge is drawn.
#[derive(Default)]
pub struct BadgeIcons(OnceCell<Paths>);

struct Paths {
    slow: Option<Path2d>,
    clock: Option<Path2d>,
    disk: Option<Path2d>,
    left_out: Option<Path2d>,
    hot: Option<Path2d>,
    other: Option<Path2d>,
}

impl Paths {
    fn new() -> Self {
        let make = |text: &str| Path2d::new_with_path_string(text).ok();
        Self {
            slow: make("M7 4h10M7 20h10M8 4c0 5 3 6 4 8-1 2-4 3-4 8M16 4c0 5-3 6-4 8 1 2 4 3 4 8"),
            clock: make("M12 3.5a8.5 8.5 0 1 0 .01 0M12 7.500v4.500h4"),
            disk: make("M5 6c0-3.600 14-3.600 14 0s-14 3.600-14 0v12c0 3.600 14 3.600 14 0V6"),
            left_out: make("M5 12h14"),
            hot: make(
                "M12 3.5c1 4 5.500 5.500 5.500 10.500a5.500 5.500 0 0 1-11 0c0-2 1-3.500 2-4.500 0 1.500.700 2.500 1.700 3C9.800 9.500 10.500 6 12 3.500z",
            ),
            other: make("M13 3 5.500 13.500H11L10 21l8-11h-5.500z"),
        }
    }

    fn of(&self, kind: &str) -> Option<&Path2d> {
        match kind {
            "slow" | "waits_for_a_lock" => self.slow.as_ref(),
            "left_out" => self.left_out.as_ref(),
            "hot_key" => self.hot.as_ref(),
            kind if kind.starts_with("clock") => self.clock.as_ref(),
            kind if kind.starts_with("disk") || kind == "unsynced_lost" => self.disk.as_ref(),
            _ => self.other.as_ref(),
        }
    }
}

impl BadgeIcons {
    /// A badge: icon and amount.
    pub fn draw_badge(&self, canvas: &Canvas, theme: &Theme, x: f64, y: f64, kind: &str, amount: &str) {
        circle_path(canvas, x, y, 11.0);
        canvas.set_fill_style_str(&theme.background);
        canvas.fill();
        // What others hold of a node is a consequence, no fault.
        let held = matches!(kind, "left_out" | "waits_for_a_lock");
        canvas.set_stroke_style_str(if held { &theme.text } else { &theme.fault });
        canvas.set_line_width(1.5);
        canvas.stroke();
        if let Some(icon) = self.0.get_or_init(Paths::new).of(kind) {
            canvas.save();
            let _ = canvas.translate(x - 7.0, y - 7.0);
            let _ = canvas.scale(14.0 / 24.0, 14.0 / 24.0);
            canvas.set_line_width(2.2);
            canvas.stroke_with_path(icon);
            canvas.restore();
        }
        if !amount.is_empty() {
            canvas.set_font(&format!("600 11px {}", theme.font));
            canvas.set_text_align("left");
            canvas.set_fill_style_str(&theme.fault);
            let _ = canvas.fill_text(amount, x + 14.0, y + 4.0);
        }
    }
}
