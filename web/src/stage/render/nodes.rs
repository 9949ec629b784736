//! How a node is drawn.

use std::f64::consts::{FRAC_PI_2, TAU};

use netsplit_lab::NodeFrame;
use netsplit_lab::text::say;
use web_sys::CanvasRenderingContext2d as Canvas;

use super::log_cells::draw_log_cells;
use super::shapes::{self, BadgeIcons, circle_path, rounded_rect_path, set_dash};
use crate::stage::layout::NodePosition;
use crate::stage::theme::{Color, Theme};

/// What a node's picture depends on besides the node.
pub struct NodeStyle<'a> {
    /// Colours.
    pub theme: &'a Theme,
    /// Badges' icons.
    pub icons: &'a BadgeIcons,
    /// Hues are shards, not terms.
    pub hues_are_shards: bool,
    /// Draw labels and logs.
    pub show_labels: bool,
    /// There is room for the words below the node.
    pub state_label_fits: bool,
    /// Its group's name is beside it.
    pub grouped: bool,
    /// Width of the stage (px).
    pub stage_width: f64,
    /// There is room for its log below them.
    pub log_fits: bool,
    /// There is room for what clients were told of it.
    pub ack_note_fits: bool,
    /// In tiers: labels beside, queues at the right.
    pub tiered: bool,
    /// A tool is armed, and this node is no target.
    pub dimmed: bool,
    /// A tool is armed, and this node is one.
    pub targetable: bool,
    /// Picked for the armed tool.
    pub picked: bool,
    /// Selected.
    pub selected: bool,
    /// For an audience: no timers, and a large name.
    pub presenting: bool,
}

/// Draws a node.
pub fn draw_node(canvas: &Canvas, look: &NodeStyle<'_>, shown: &NodeFrame, place: NodePosition) {
    let theme = look.theme;
    let crashed = shown.status == "crashed";
    let neutral = Color { css: theme.text_faint.clone(), fill: theme.background.clone(), ..Color::default() };
    let ink = if crashed { &neutral } else { theme.hue_color(shown.hue, look.hues_are_shards) };
    canvas.set_global_alpha(if look.dimmed { 0.4 } else { 1.0 });
    halo(canvas, look, shown, place);
    match shown.body.as_str() {
        "client" | "backend" => boxed(canvas, look, shown, place, ink, crashed),
        _ => ring(canvas, look, shown, place, ink, crashed),
    }
    if crashed {
        hatch(canvas, theme, shown, place);
    }
    if place.radius >= 11.0 {
        name(canvas, look, shown, place);
    }
    if look.show_labels {
        if let Some((serving, waiting, limit)) = shown.queue.filter(|_| look.tiered && !shown.client) {
            queue(canvas, theme, place, serving, waiting, limit);
        }
        below(canvas, look, shown, place);
        for (at, (kind, amount)) in shown.badges.iter().filter(|b| shows(&b.0)).take(2).enumerate() {
            let lift = 24.0 * at as f64;
            let (x, y) =
                (place.x + place.radius * 0.78, place.y + place.half_height(&shown.body) * 0.78 - lift);
            look.icons.draw_badge(canvas, theme, x, y, kind, amount);
        }
    } else if shown.badges.iter().any(|b| shows(&b.0)) {
        circle_path(canvas, place.x + place.radius * 0.8, place.y + place.radius * 0.8, 3.0);
        canvas.set_fill_style_str(&theme.fault);
        canvas.fill();
    }
    canvas.set_global_alpha(1.0);
}

/// Crashed and paused nodes are drawn so; they need no badge.
fn shows(kind: &str) -> bool {
    kind != "crash" && kind != "pause"
}

fn halo(canvas: &Canvas, look: &NodeStyle<'_>, shown: &NodeFrame, place: NodePosition) {
    if !look.picked && !look.selected && !look.targetable {
        return;
    }
    if shown.body == "client" || shown.body == "backend" {
        let half = place.half_height(&shown.body);
        let (w, h) = (place.radius + 5.0, half + 5.0);
        rounded_rect_path(canvas, place.x - w, place.y - h, w * 2.0, h * 2.0, 9.0);
    } else {
        // Outside the disc that keeps links off the ring.
        circle_path(canvas, place.x, place.y, place.radius + 13.0);
    }
    canvas.set_line_width(2.0);
    canvas.set_stroke_style_str(match (look.picked, look.selected) {
        (true, _) => &look.theme.fault,
        (false, true) => &look.theme.focus,
        (false, false) => &look.theme.line_strong,
    });
    if !look.picked && !look.selected {
        canvas.set_line_width(1.25);
    }
    if look.picked || !look.selected {
        set_dash(canvas, &[4.0, 3.0]);
    }
    canvas.stroke();
    set_dash(canvas, &[]);
}

fn ring(
    canvas: &Canvas,
    look: &NodeStyle<'_>,
    shown: &NodeFrame,
    place: NodePosition,
    ink: &Color,
    crashed: bool,
) {
    let theme = look.theme;
    let NodePosition { x, y, radius: r, .. } = place;
    let small = r < 14.0;
    circle_path(canvas, x, y, r + if small { 2.0 } else { 11.0 });
    canvas.set_fill_style_str(&theme.background);
    canvas.fill();
    circle_path(canvas, x, y, r);
    let balancer = shown.body == "balancer";
    canvas.set_fill_style_str(if balancer { &theme.raised } else { &ink.fill });
    canvas.fill();
    canvas.set_stroke_style_str(&ink.css);
    canvas.set_line_width(if small { 1.5 } else { 2.0 });
    if crashed {
        set_dash(canvas, &[4.0, 4.0]);
    }
    canvas.stroke();
    set_dash(canvas, &[]);
    if crashed {
        return;
    }
    match shown.mark.as_str() {
        "leader" | "leader_in_doubt" => {
            if !small {
                circle_path(canvas, x, y, r - 5.0);
                canvas.set_line_width(1.25);
                canvas.stroke();
            }
            let size = if small { 0.5 } else { (r / 34.0).clamp(0.6, 1.0) };
            // Outside the arc of its timer.
            let lift = if shown.gauge.is_some() && !small && !look.presenting { 8.0 * size } else { 0.0 };
            shapes::draw_crown(
                canvas,
                theme,
                ink,
                x,
                y - r - 11.0 * size - lift,
                size,
                shown.mark == "leader_in_doubt",
            );
        }
        "candidate" => {
            circle_path(canvas, x, y, r - 5.0);
            set_dash(canvas, &[4.0, 3.0]);
            canvas.set_line_width(1.5);
            canvas.stroke();
            set_dash(canvas, &[]);
        }
        "joining" => arc(canvas, theme, ink, place, f64::from(shown.progress)),
        _ => {}
    }
    if let Some(gauge) = shown.gauge.filter(|_| !small && !look.presenting && shown.mark != "joining") {
        let soft = Color { css: theme.text_faint.clone(), ..Color::default() };
        arc(canvas, theme, &soft, place, f64::from(gauge));
    }
}

fn arc(canvas: &Canvas, theme: &Theme, ink: &Color, place: NodePosition, share: f64) {
    let out = place.radius + (place.radius * 0.24).clamp(4.0, 8.0);
    canvas.set_line_width(if place.radius < 22.0 { 2.0 } else { 3.0 });
    circle_path(canvas, place.x, place.y, out);
    canvas.set_stroke_style_str(&theme.line_faint);
    canvas.stroke();
    canvas.begin_path();
    let _ = canvas.arc(place.x, place.y, out, -FRAC_PI_2, -FRAC_PI_2 + TAU * share.clamp(0.0, 1.0));
    canvas.set_stroke_style_str(&ink.css);
    canvas.stroke();
}

fn boxed(
    canvas: &Canvas,
    look: &NodeStyle<'_>,
    shown: &NodeFrame,
    place: NodePosition,
    ink: &Color,
    crashed: bool,
) {
    let theme = look.theme;
    let half = place.half_height(&shown.body);
    let corner = if shown.body == "client" { place.radius * 0.28 } else { 6.0 };
    rounded_rect_path(canvas, place.x - place.radius, place.y - half, place.radius * 2.0, half * 2.0, corner);
    let plain = shown.hue == 0 && !crashed;
    canvas.set_fill_style_str(if crashed {
        &theme.background
    } else if plain {
        &theme.raised
    } else {
        &ink.fill
    });
    canvas.fill();
    canvas.set_line_width(1.5);
    canvas.set_stroke_style_str(if plain { &theme.line_strong } else { &ink.css });
    if crashed {
        set_dash(canvas, &[4.0, 4.0]);
    }
    canvas.stroke();
    set_dash(canvas, &[]);
    // Who holds a lock, or goes on believing it.
    if matches!(shown.mark.as_str(), "leader" | "leader_in_doubt") && !crashed && place.radius >= 10.0 {
        let own = Color { css: theme.text.clone(), ..Color::default() };
        let hollow = shown.mark == "leader_in_doubt";
        shapes::draw_crown(
            canvas,
            theme,
            if plain { &own } else { ink },
            place.x,
            place.y - half - 9.0,
            0.8,
            hollow,
        );
    }
}

fn hatch(canvas: &Canvas, theme: &Theme, shown: &NodeFrame, place: NodePosition) {
    let half = place.half_height(&shown.body);
    canvas.save();
    if shown.body == "client" || shown.body == "backend" {
        rounded_rect_path(
            canvas,
            place.x - place.radius,
            place.y - half,
            place.radius * 2.0,
            half * 2.0,
            6.0,
        );
    } else {
        circle_path(canvas, place.x, place.y, place.radius);
    }
    canvas.clip();
    canvas.set_stroke_style_str(&theme.line_strong);
    let alpha = canvas.global_alpha();
    canvas.set_global_alpha(alpha * 0.5);
    canvas.set_line_width(1.25);
    canvas.begin_path();
    let mut at = -place.radius - half;
    while at < place.radius + half {
        canvas.move_to(place.x + at, place.y - half);
        canvas.line_to(place.x + at + 2.0 * half, place.y + half);
        at += 6.0;
    }
    canvas.stroke();
    canvas.set_global_alpha(alpha);
    canvas.restore();
    shapes::draw_cross(canvas, theme, place.x, place.y - half * 0.2, (half * 0.34).clamp(2.5, 12.0));
}

fn name(canvas: &Canvas, look: &NodeStyle<'_>, shown: &NodeFrame, place: NodePosition) {
    let theme = look.theme;
    canvas.set_text_align("center");
    if shown.status == "paused" {
        // Its name goes below it. Where that has no room, it stays, and the bars are at a corner.
        let named = look.state_label_fits && look.show_labels && place.radius >= 15.0;
        let (size, x, y) = if named {
            ((place.radius * 0.28).clamp(4.0, 10.0), place.x, place.y)
        } else {
            (4.0, place.x + place.radius * 0.72, place.y - place.half_height(&shown.body) * 0.6)
        };
        canvas.set_fill_style_str(&theme.text);
        canvas.fill_rect(x - size * 0.75, y - size, size * 0.45, size * 2.0);
        canvas.fill_rect(x + size * 0.3, y - size, size * 0.45, size * 2.0);
        if named {
            return;
        }
    }
    let crashed = shown.status == "crashed";
    // The cross is there.
    let caption = place.radius >= 24.0 && !shown.caption.is_empty() && shown.body != "client" && !crashed;
    let caption = caption && !look.grouped;
    let size = if look.presenting {
        13.0
    } else if shown.body == "client" {
        (place.radius * 0.66).clamp(11.0, 14.0)
    } else {
        // In a small one it fills the width, up to what is read with ease.
        let fits = place.radius * 2.4 / shown.name.len().max(1) as f64;
        (place.radius * 0.48).max(fits.min(12.0)).clamp(9.0, 16.0)
    };
    canvas.set_font(&format!("600 {size:.0}px {}", theme.font));
    canvas.set_fill_style_str(if crashed { &theme.text_faint } else { &theme.text });
    // A small ring has its words closer together.
    let gap = 7.0 + place.radius * 0.2;
    let lift = match (crashed, caption) {
        // Below the cross.
        (true, _) => -place.half_height(&shown.body) * 0.5,
        (false, true) => size * 0.22 + 14.0 - gap,
        (false, false) => 0.0,
    };
    let y = place.y + size * 0.36 - lift;
    let _ = canvas.fill_text(&shown.name, place.x, y);
    if caption {
        let size = if shown.caption.chars().count() > 8 { 10 } else { 11 };
        canvas.set_font(&format!("{size}px {}", theme.font));
        canvas.set_fill_style_str(&theme.text_muted);
        // Within the inner ring of who leads or stands: as wide as that is at the letters' feet.
        let inner = matches!(shown.mark.as_str(), "leader" | "leader_in_doubt" | "candidate");
        let (ring, below) = (place.radius - if inner { 5.0 } else { 0.0 }, y + gap - place.y);
        let wide = 2.0 * (ring * ring - below * below).max(0.0).sqrt() - 4.0;
        let _ = canvas.fill_text_with_max_width(&shown.caption, place.x, y + gap, wide);
    }
}

/// Work in service (hollow) and waiting (filled), to the right of the node.
fn queue(canvas: &Canvas, theme: &Theme, place: NodePosition, serving: u32, waiting: u32, limit: u32) {
    let step = (place.radius * 0.5).clamp(5.0, 16.0);
    let r = step * 0.34;
    let mut x = place.x + place.radius + step;
    // Dots for as many as there is room, the number for the rest.
    let most = ((place.free_right / step) as u32).saturating_sub(1);
    let most = if serving + waiting > most.min(8) { most.saturating_sub(1) } else { most };
    let shown_serving = serving.min(3).min(most);
    let shown_waiting = waiting.min(5).min(most - shown_serving);
    for _ in 0..shown_serving {
        circle_path(canvas, x, place.y, r);
        canvas.set_line_width(1.6);
        canvas.set_stroke_style_str(&theme.text_muted);
        canvas.stroke();
        x += step;
    }
    for _ in 0..shown_waiting {
        circle_path(canvas, x, place.y, r + 0.6);
        canvas.set_fill_style_str(&theme.text_muted);
        canvas.fill();
        x += step;
    }
    let rest = (serving - shown_serving) + (waiting - shown_waiting);
    if rest > 0 && place.radius > 12.0 && place.free_right > step + 16.0 {
        canvas.set_font(&format!("600 11px {}", theme.font));
        canvas.set_text_align("left");
        let full = limit > 0 && waiting >= limit;
        canvas.set_fill_style_str(if full { &theme.fault } else { &theme.text_muted });
        let _ = canvas.fill_text(&format!("+{rest}"), x - r, place.y + 4.0);
    }
}

/// The middle of words so wide that belong at `x`: no part of them lies beyond an edge of the stage.
pub fn clamp_label_x(x: f64, half: f64, width: f64) -> f64 {
    if (0.0..=width).contains(&x) { x.min(width - half).max(half) } else { x }
}

/// The state in words and the log, below the node.
fn below(canvas: &Canvas, look: &NodeStyle<'_>, shown: &NodeFrame, place: NodePosition) {
    let theme = look.theme;
    let half = place.half_height(&shown.body);
    // Below what is drawn around it.
    let around = look.selected || look.picked || look.targetable;
    let mut y =
        place.y + half + if around { 27.0 } else { 18.0 + 4.0 * f64::from(u8::from(shown.gauge.is_some())) };
    if look.tiered && shown.role == "backend" {
        return;
    }
    let id = match shown.status.as_str() {
        _ if place.radius < 15.0 || !look.state_label_fits => "",
        // The cells below are what its disk holds.
        "crashed" if look.log_fits && place.radius >= 22.0 && !shown.cells.is_empty() => "stage-crashed-disk",
        "crashed" => "stage-crashed",
        // Two bars stand where its name was.
        "paused" => "stage-paused",
        _ => "",
    };
    let said = if id.is_empty() { String::new() } else { say(id, &[("node", shown.name.clone())]) };
    let text = if id.is_empty() && !shown.client { &shown.state } else { &said };
    if !text.is_empty() && place.radius >= 15.0 && look.state_label_fits {
        canvas.set_font(&format!("12px {}", theme.font));
        canvas.set_text_align("center");
        let mut x = place.x;
        if let Ok(size) = canvas.measure_text(text) {
            let half = size.width() / 2.0 + 3.0;
            x = clamp_label_x(x, half + 5.0, look.stage_width);
            canvas.set_fill_style_str(&theme.background);
            canvas.fill_rect(x - half, y - 11.0, half * 2.0, 15.0);
        }
        canvas.set_fill_style_str(&theme.text_muted);
        let _ = canvas.fill_text(text, x, y);
        y += 9.0;
    }
    if !shown.cells.is_empty() && place.radius >= 22.0 && look.log_fits {
        draw_log_cells(canvas, look, shown, place.x, y);
    }
}
