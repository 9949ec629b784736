//! What nodes have for a time, on their lines in a space-time diagram.

use crate::present::export::svg::{self, FAINT, INK, LANE, LEFT, RIGHT, SvgWriter, WIDTH};
use crate::present::spacetime::SpaceTime;
use crate::present::spacetime::interval_layout::{Label, Viewport, lay_out};

/// Hue classes on white: none, and those that go round.
const HUES: [&str; 6] = [FAINT, "#8a6a1f", "#2a6fb8", "#a0367e", "#167a5b", "#6a4fc0"];

impl SvgWriter {
    fn bar(&mut self, (left, right): (f64, f64), top: f64, tall: f64, more: &str) {
        let [x, y, width, height] = [left, top, right - left, tall].map(svg::coordinate);
        self.0
            .push_str(&format!("<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" {more}/>\n"));
    }
}

/// Draws bars and what clocks said. Gives the words, which belong over everything else.
pub(super) fn draw(
    out: &mut SvgWriter,
    diagram: &SpaceTime,
    x: &dyn Fn(u64) -> f64,
    y: &dyn Fn(u32) -> f64,
) -> Vec<Label> {
    let wide = |text: &str| 6.0 * text.chars().count() as f64;
    let ground = Viewport { x, y, lane: LANE, left: LEFT, right: WIDTH - RIGHT, wide: &wide };
    let placed = lay_out(&diagram.lanes, &ground);
    for bar in &placed.bars {
        let hue = HUES[if bar.hue == 0 { 0 } else { (bar.hue as usize - 1) % 5 + 1 }];
        let over = bar.over.unwrap_or(bar.x.1);
        match bar.form {
            "wait" => {
                let look = format!("fill=\"#ffffff\" stroke=\"{INK}\" stroke-dasharray=\"6 2\"");
                out.bar(bar.x, bar.top, bar.tall, &look);
            }
            "lock" => out.bar(bar.x, bar.top, bar.tall, &format!("fill=\"{hue}\"")),
            _ => {
                let look = format!("fill=\"{hue}\" fill-opacity=\"0.25\"");
                out.bar((bar.x.0, over), bar.top, bar.tall, &look);
                if over < bar.x.1 {
                    let look = format!("fill=\"none\" stroke=\"{hue}\" stroke-dasharray=\"3 3\"");
                    out.bar((over, bar.x.1), bar.top, bar.tall, &look);
                }
            }
        }
    }
    for said in &placed.doubts {
        let ((from, to), y) = (said.x, said.y);
        for ends in [[(from, y), (to, y)], [(from, y - 4.0), (from, y + 4.0)], [(to, y - 4.0), (to, y + 4.0)]]
        {
            out.line(ends[0], ends[1], INK, "");
        }
        out.circle((said.at, y), 3.0, "#ffffff", INK, "");
    }
    placed.words
}

/// The words.
pub(super) fn draw_labels(out: &mut SvgWriter, words: &[Label]) {
    for Label { x, y, text, .. } in words {
        out.text(
            (*x, *y),
            text,
            INK,
            " font-size=\"11\" paint-order=\"stroke\" stroke=\"#ffffff\" stroke-width=\"3\"",
        );
    }
}
