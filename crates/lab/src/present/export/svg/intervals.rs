//! Draws leases, locks, waits and clock uncertainty in the SVG space-time diagram.

use crate::present::export::svg::{
    self, INK, LANE_HEIGHT, LEFT_MARGIN, MUTED, RIGHT_MARGIN, SvgWriter, WIDTH,
};
use crate::present::spacetime::SpaceTime;
use crate::present::spacetime::interval_layout::{IntervalLayout, Label, Viewport, lay_out};

/// The color of each hue class on a white background. Class 0 is neutral, and higher classes cycle through
/// the rest.
const HUES: [&str; 6] = [MUTED, "#8a6a1f", "#2a6fb8", "#a0367e", "#167a5b", "#6a4fc0"];

impl SvgWriter {
    fn bar(&mut self, (left, right): (f64, f64), top: f64, height: f64, attributes: &str) {
        let [x, y, width, height] = [left, top, right - left, height].map(svg::coordinate);
        self.0.push_str(&format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" {attributes}/>\n"
        ));
    }
}

/// Draws the bars and returns their labels, which the caller draws last so that nothing covers them.
pub(super) fn draw(
    out: &mut SvgWriter,
    diagram: &SpaceTime,
    x: &dyn Fn(u64) -> f64,
    y: &dyn Fn(u32) -> f64,
) -> Vec<Label> {
    // Font metrics are not available, so estimate 6 px per character.
    let measure = |text: &str| 6.0 * text.chars().count() as f64;
    let viewport =
        Viewport { x, y, lane: LANE_HEIGHT, left: LEFT_MARGIN, right: WIDTH - RIGHT_MARGIN, wide: &measure };
    let IntervalLayout { bars, doubts: uncertainty_bars, words: labels } = lay_out(&diagram.lanes, &viewport);
    for bar in &bars {
        let hue = HUES[if bar.hue == 0 { 0 } else { (bar.hue as usize - 1) % 5 + 1 }];
        let (left, right) = bar.x;
        let expiry = bar.over.unwrap_or(right);
        match bar.form {
            "wait" => {
                let style = format!("fill=\"#ffffff\" stroke=\"{INK}\" stroke-dasharray=\"6 2\"");
                out.bar(bar.x, bar.top, bar.tall, &style);
            }
            "lock" => out.bar(bar.x, bar.top, bar.tall, &format!("fill=\"{hue}\"")),
            // A lease is shaded until it expires, and outlined for as long as the node keeps it after that.
            _ => {
                let style = format!("fill=\"{hue}\" fill-opacity=\"0.25\"");
                out.bar((left, expiry), bar.top, bar.tall, &style);
                if expiry < right {
                    let style = format!("fill=\"none\" stroke=\"{hue}\" stroke-dasharray=\"3 3\"");
                    out.bar((expiry, right), bar.top, bar.tall, &style);
                }
            }
        }
    }
    for uncertainty in &uncertainty_bars {
        let ((from, to), y) = (uncertainty.x, uncertainty.y);
        // Draw a line with a tick at each end, and a circle at the true time.
        for ends in [[(from, y), (to, y)], [(from, y - 4.0), (from, y + 4.0)], [(to, y - 4.0), (to, y + 4.0)]]
        {
            out.line(ends[0], ends[1], INK, "");
        }
        out.circle((uncertainty.at, y), 3.0, "#ffffff", INK, "");
    }
    labels
}

/// Draws labels with a white outline, which keeps them legible on top of lines.
pub(super) fn draw_labels(out: &mut SvgWriter, labels: &[Label]) {
    for Label { x, y, text, .. } in labels {
        out.text(
            (*x, *y),
            text,
            INK,
            " font-size=\"11\" paint-order=\"stroke\" stroke=\"#ffffff\" stroke-width=\"3\"",
        );
    }
}
