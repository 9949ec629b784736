//! Transactions that contradict each other: an arrow from each to the one that must have come after it, with the letter of
//! its reason (`explanation::witness_steps`).

use netsplit_lab::text::plain;
use netsplit_lab::{Finding, Link};

use super::chart::{BAR_HEIGHTS, ChartLayout};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::decorative_svg;
use crate::widgets::svg::{path, px, svg_text};

/// How far an arrow bends away from a bar.
const BEND: f64 = 34.0;

/// The letter of a reason: "a" for the first.
pub fn dependency_letter(at: usize) -> String {
    char::from(b'a' + (at % 26) as u8).to_string()
}

/// How it is drawn: whether it is the order of real time or of a client, or a read that missed a write.
fn look(link: &Link) -> &'static str {
    match link.kind {
        "rw" => "tline missed",
        "process" | "realtime" => "tline order",
        _ => "tline",
    }
}

/// What the arrows mean.
pub fn legend() -> El {
    let entry = |class: &'static str, words: &'static str| {
        let line = decorative_svg("0 0 30 16", "key wide".to_owned())
            .child(path(class, "M2 8H22".to_owned()))
            .child(path("ahead", "M29 8l-8 -4v8z".to_owned()));
        el("li").child(line).child(plain(words))
    };
    fragment().child(entry("tline", "why-order")).child(entry("tline missed", "why-missed"))
}

/// The arrows.
pub fn dependency_arrows(plot: &ChartLayout, found: &Finding) -> El {
    fragment().children(found.links.iter().enumerate().filter_map(|(at, link)| arrow(plot, at, link)))
}

fn arrow(plot: &ChartLayout, at: usize, link: &Link) -> Option<El> {
    let (from, to) = (plot.bar_with_number(link.from + 1)?, plot.bar_with_number(link.to + 1)?);
    let lane = |bar: usize| plot.lane_y(plot.context.bars[bar].client);
    let along = |bar: usize, part: f64| plot.bar_extents[bar].0 + plot.bar_extents[bar].1 * part;
    let (a, b, half) = (lane(from), lane(to), BAR_HEIGHTS.0 / 2.0);
    // Down on the left, up on the right, within a lane over the bars: an arrow and its answer never lie on each other.
    let (start, end, lift, back) = if a < b {
        ((along(from, 0.3), a + half), (along(to, 0.3), b - half), BEND, -8.0)
    } else if a > b {
        ((along(from, 0.7), a - half), (along(to, 0.7), b + half), -BEND, 8.0)
    } else {
        ((along(from, 0.6), a - half), (along(to, 0.4), b - half), -BEND, -8.0)
    };
    let alone = plot.context.bars[from].client == plot.context.bars[to].client;
    let last = if alone { lift } else { -lift };
    let neck = end.1 + back;
    let middle = |a: f64, b: f64, c: f64, d: f64| (a + 3.0 * b + 3.0 * c + d) / 8.0;
    let (x, y) = (f64::midpoint(start.0, end.0), middle(start.1, start.1 + lift, end.1 + last, neck));
    let line = format!(
        "M{:.1} {:.1}C{:.1} {:.1} {:.1} {:.1} {:.1} {neck:.1}",
        start.0,
        start.1,
        start.0,
        start.1 + lift,
        end.0,
        end.1 + last,
        end.0
    );
    let mark = el("circle").class("tmark").attr("cx", px(x)).attr("cy", px(y)).attr("r", "9");
    Some(
        fragment()
            .child(path(look(link), line))
            .child(path("ahead", format!("M{:.1} {:.1}l-4 {back:.1}h8z", end.0, end.1)))
            .child(mark)
            .child(svg_text("tname", px(x), px(y + 4.0)).child(dependency_letter(at))),
    )
}
