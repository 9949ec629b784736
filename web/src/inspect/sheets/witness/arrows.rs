//! Draws the dependencies between the transactions of a witness.
//!
//! A witness is the set of operations that proves a violation. Each arrow points from a transaction to one
//! that must come after it. Its letter refers to the matching sentence in `explanation::witness_steps`.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::run::checker::DependencyKind;
use netsplit_lab::{Dependency, Finding};

use super::layout::{ChartLayout, WITNESS_BAR_HEIGHT};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::decorative_svg;
use crate::ui::widgets::svg::{path, px, svg_text};

/// The vertical distance between each end of an arrow and its Bézier control point (px).
const BEND: f64 = 34.0;
/// The length of an arrowhead (px).
const HEAD_LENGTH: f64 = 8.0;

/// Returns the letter that labels a dependency: "a" for index 0, "b" for index 1, and so on.
pub fn dependency_letter(index: usize) -> String {
    char::from(b'a' + (index % 26) as u8).to_string()
}

/// Renders the legend entries for the arrows.
pub fn legend() -> El {
    let entry = |class: &'static str, message_id: &'static str| {
        let sample = decorative_svg("0 0 30 16", "key wide".to_owned())
            .child(path(class, "M2 8H22".to_owned()))
            .child(path("ahead", "M29 8l-8 -4v8z".to_owned()));
        el("li").child(sample).child(raw_message(message_id))
    };
    fragment().child(entry("tline", "why-order")).child(entry("tline missed", "why-missed"))
}

/// Draws an arrow for each dependency in `finding`.
pub fn dependency_arrows(layout: &ChartLayout, finding: &Finding) -> El {
    let dependencies = finding.links.iter().enumerate();
    fragment().children(dependencies.filter_map(|(index, dependency)| arrow(layout, index, dependency)))
}

fn arrow(layout: &ChartLayout, index: usize, dependency: &Dependency) -> Option<El> {
    let source = layout.witness_bar(dependency.from)?;
    let target = layout.witness_bar(dependency.to)?;
    let half_height = WITNESS_BAR_HEIGHT / 2.0;
    let same_lane = source.operation.client == target.operation.client;

    // Downward arrows attach near the left end of the bars and upward arrows near the right end, so that two
    // opposite arrows never overlap. Within one lane, the arrow arches over the bars.
    let (start_x, end_x) = if same_lane {
        (source.x_at(0.6), target.x_at(0.4))
    } else if source.y < target.y {
        (source.x_at(0.3), target.x_at(0.3))
    } else {
        (source.x_at(0.7), target.x_at(0.7))
    };
    // The edge of each bar that the arrow attaches to: -1 for the top and 1 for the bottom.
    let start_side = if source.y < target.y { 1.0 } else { -1.0 };
    let end_side = if source.y > target.y { 1.0 } else { -1.0 };
    let start_y = source.y + start_side * half_height;
    let tip_y = target.y + end_side * half_height;
    let start_control_y = start_y + start_side * BEND;
    let end_control_y = tip_y + end_side * BEND;
    let head_offset = end_side * HEAD_LENGTH;
    let end_y = tip_y + head_offset;
    let curve = format!(
        "M{start_x:.1} {start_y:.1}C{start_x:.1} {start_control_y:.1} \
         {end_x:.1} {end_control_y:.1} {end_x:.1} {end_y:.1}"
    );
    let head = format!("M{end_x:.1} {tip_y:.1}l-4 {head_offset:.1}h8z");

    // The letter sits on the cubic Bézier curve at t = 0.5.
    let letter_x = f64::midpoint(start_x, end_x);
    let letter_y = (start_y + 3.0 * start_control_y + 3.0 * end_control_y + end_y) / 8.0;
    let badge = el("circle").class("tmark").attr("cx", px(letter_x)).attr("cy", px(letter_y)).attr("r", "9");
    let letter = svg_text("tname", px(letter_x), px(letter_y + 4.0)).child(dependency_letter(index));
    Some(
        fragment()
            .child(path(line_class(dependency), curve))
            .child(path("ahead", head))
            .child(badge)
            .child(letter),
    )
}

/// Returns the CSS classes of an arrow. `missed` marks a transaction that did not see the other's write.
fn line_class(dependency: &Dependency) -> &'static str {
    match dependency.kind() {
        Some(DependencyKind::ReadWrite) => "tline missed",
        Some(DependencyKind::Process | DependencyKind::RealTime) => "tline order",
        _ => "tline",
    }
}
