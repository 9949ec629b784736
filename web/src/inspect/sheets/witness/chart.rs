//! Draws the operations around a consistency violation, with one lane per client.
//!
//! A line through the bars shows an order that explains every operation except the violating one. Two arrows
//! mark the pair of operations that contradict each other, and a strip below the lanes shows the key's value
//! under that order.
//!
//! The *witness* is the set of operations that proves the violation (`Finding::operations`). Their bars are
//! numbered. In `lab`'s types, the `odd` flag marks the violating operation.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::checker::ConflictingOrders;
use netsplit_lab::{ExplainedCounts, Finding, LinearizationPoint, ValueChange, VisibleSpan};
use yew::prelude::*;

use super::arrows::{self, dependency_arrows};
use super::background::background;
use super::layout::{ChartLayout, PlacedBar, WITNESS_BAR_HEIGHT, label_width};
use crate::inspect::sheets::model::SheetData;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::decorative_svg;
use crate::ui::widgets::svg::{path, px, rect, svg_text};
use crate::workbench::stage::surfaces::Refs;

/// The approximate width of a character in the labels of the arrows and the playhead (px).
const CHAR_WIDTH: f64 = 6.2;

/// Renders the legend for the violation with this index. Transactions have a legend of their own.
pub fn legend(run: &Run, index: usize) -> El {
    let bar_sample = |class: &'static str| {
        let bar = rect(class, 1.0, 2.0, 20.0, "12".to_owned()).attr("rx", "3");
        decorative_svg("0 0 22 16", "key".to_owned()).child(bar)
    };
    let order_sample = decorative_svg("0 0 30 16", "key wide".to_owned())
        .child(path("oline", "M3 12L15 4L27 12".to_owned()))
        .children([(3, 12), (15, 4), (27, 12)].map(|(x, y)| order_dot(f64::from(x), f64::from(y))));
    let entry = |sample: El, message_id: &'static str| el("li").child(sample).child(raw_message(message_id));
    let list = el("ul").class("legend").attr("aria-label", raw_message("label-legend"));
    let finding = run.session.as_ref().and_then(|session| session.finding(index));
    let is_transaction_cycle = finding.is_some_and(|finding| !finding.links.is_empty());
    if is_transaction_cycle {
        return list.child(entry(bar_sample("wop write"), "lanes-transaction")).child(arrows::legend());
    }
    list.child(entry(bar_sample("wop write"), "lanes-write"))
        .child(entry(bar_sample("wop"), "lanes-read"))
        .child(entry(bar_sample("wop open"), "lanes-open"))
        .child(entry(order_sample, "lanes-order"))
}

fn order_dot(x: f64, y: f64) -> El {
    el("circle").class("odot").attr("cx", px(x)).attr("cy", px(y)).attr("r", "2.8")
}

/// Renders the chart for the violation with this index.
pub fn witness_chart(
    run: &Run,
    sheets: &SheetData,
    refs: &Refs,
    dispatch: &Callback<Intent>,
    index: usize,
) -> El {
    let container = el("div")
        .class("ops")
        .node_ref(&refs.sheet)
        .attr("tabindex", "0")
        .attr("role", "region")
        .attr("aria-label", raw_message("lanes-name"));
    let finding = run.session.as_ref().and_then(|session| session.finding(index));
    let (Some(witness), Some(finding)) = (&sheets.witness, finding) else { return container };

    let (width, available_height) = sheets.drawing_size;
    let layout = ChartLayout::new(&witness.context, width, available_height);
    let height = layout.min_height().max(available_height);
    let sentences: Vec<&str> =
        finding.operations.iter().map(|operation| operation.sentence.as_str()).collect();
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {width:.0} {height:.0}"))
        .attr("data-css", format!("width:{width:.0}px;height:{height:.0}px"))
        .attr("role", "img")
        .attr("aria-label", sentences.join(" "))
        .child(background(&layout, &run.panels.faults, run.panels.now))
        .children(layout.bars.iter().map(|bar| operation_bar(bar, &layout.context.key)))
        .child(order_line(&layout))
        .child(contradiction_arrows(&layout, &finding))
        .child(dependency_arrows(&layout, &finding))
        .children(layout.bars.iter().filter(|bar| bar.is_in_witness()).map(number_badge))
        .child(value_strip(&layout))
        .child(playhead(&layout, run.panels.now));
    let buttons = sentences
        .iter()
        .enumerate()
        .filter_map(|(index, sentence)| Some(seek_button(dispatch, layout.witness_bar(index)?, sentence)));
    container.child(drawing).children(buttons)
}

/// Renders a button over a bar that pauses the run at the end of the operation.
fn seek_button(dispatch: &Callback<Intent>, bar: &PlacedBar, sentence: &str) -> El {
    let time = bar.operation.to.unwrap_or(bar.operation.from);
    let top = bar.y - WITNESS_BAR_HEIGHT / 2.0;
    el("button")
        .class("obtn")
        .attr("data-css", format!("left:{:.1}px;top:{top:.1}px;width:{:.1}px", bar.x, bar.width.max(28.0)))
        .attr("aria-label", format!("{}: {sentence}", bar.operation.number))
        .attr("title", translate("button-go", &[("time", format::time(time))]))
        .emit_on_click(dispatch, PlaybackMsg::PauseAt(time))
}

fn operation_bar(bar: &PlacedBar, key: &str) -> El {
    let operation = bar.operation;
    let (bar_class, label_class) = if operation.is_culprit {
        ("wop odd", "wlab odd")
    } else if operation.to.is_none() {
        ("wop open", "wlab")
    } else if operation.write {
        ("wop write", "wlab write")
    } else {
        ("wop", "wlab")
    };
    // Use the longest label that fits: "key = value", only the value, or none.
    let fits = |label: &String| label_width(label) + 6.0 <= bar.width;
    let shows_key = operation.write && bar.is_in_witness() && !key.is_empty();
    let long_label = shows_key.then(|| format!("{key} = {}", operation.label));
    let label = long_label.filter(fits).or_else(|| Some(operation.label.clone()).filter(fits));
    el("g")
        .class(if bar.is_in_witness() { "wbar" } else { "wbar other" })
        .child(
            rect(bar_class, bar.x, bar.y - bar.height() / 2.0, bar.width, px(bar.height())).attr("rx", "3"),
        )
        .child(label.map(|label| svg_text(label_class, px(bar.x_at(0.5)), px(bar.y + 4.0)).child(label)))
}

/// Draws an operation's number at the top left corner of its bar.
fn number_badge(bar: &PlacedBar) -> El {
    let y = bar.y - WITNESS_BAR_HEIGHT / 2.0;
    fragment()
        .child(el("circle").class("wdot").attr("cx", px(bar.x)).attr("cy", px(y)).attr("r", "10"))
        .child(svg_text("wnum", px(bar.x), px(y + 4.0)).child(bar.operation.number.to_string()))
}

/// Draws the order as a line through the linearization points, which sit on the bottom edges of the bars.
fn order_line(layout: &ChartLayout) -> El {
    let position = |point: &LinearizationPoint| {
        let bar = &layout.bars[point.bar];
        (layout.axis.x(point.time).clamp(bar.x, bar.right()), bar.y + bar.height() / 2.0)
    };
    let points: Vec<(f64, f64)> = layout.context.order.iter().map(position).collect();
    let mut line = String::new();
    for (index, (x, y)) in points.iter().enumerate() {
        line.push_str(if index == 0 { "M" } else { "L" });
        line.push_str(&px(*x));
        line.push(' ');
        line.push_str(&px(*y));
    }
    // The line cannot continue to the violating operation, so its last segment ends in a cross.
    let dead_end = layout.violating_bar().zip(points.last()).map(|(bar, (last_x, last_y))| {
        let x = bar.x_at(0.5);
        let y = bar.y + WITNESS_BAR_HEIGHT / 2.0 + 8.0;
        let cross = format!("M{:.1} {:.1}l8 8m0-8l-8 8", x - 4.0, y - 4.0);
        fragment()
            .child(path("oleg", format!("M{last_x:.1} {last_y:.1}L{x:.1} {y:.1}")))
            .child(path("ocross", cross))
    });
    fragment()
        .child(path("oline", line))
        .child(dead_end)
        .children(points.iter().map(|(x, y)| order_dot(*x, *y)))
}

/// Draws two opposite arrows between the operations that contradict each other. One shows their order in
/// real time, and the other shows the order that their values imply.
fn contradiction_arrows(layout: &ChartLayout, finding: &Finding) -> El {
    let bar = |witness_index: Option<usize>| layout.witness_bar(witness_index?);
    let violating_index = finding.operations.iter().position(|operation| operation.is_culprit);
    let contradicted_index = finding.conflicting;
    let (Some(earlier), Some(violating)) = (bar(contradicted_index), bar(violating_index)) else {
        return fragment();
    };

    // The arrows run between the two lanes, or below the lane if both operations share one.
    let half_height = WITNESS_BAR_HEIGHT / 2.0;
    let goes_down = violating.y >= earlier.y;
    let time_arrow_y =
        if goes_down { earlier.y + half_height + 18.0 } else { earlier.y - half_height - 42.0 };
    let value_arrow_y = time_arrow_y + 28.0;

    // They span the gap between the bars, which is widened if it is too narrow.
    let (gap_start, gap_end) = (earlier.right(), violating.x);
    let (left, right) = if gap_end - gap_start < 24.0 {
        let leftmost = gap_start.min(gap_end);
        (leftmost - 4.0, gap_start.max(gap_end).max(leftmost + 40.0))
    } else {
        (gap_start + 4.0, gap_end - 4.0)
    };

    let guide = |x: f64, from_y: f64, to_y: f64| path("aguide", format!("M{x:.1} {from_y:.1}V{to_y:.1}"));
    let (left_guide, right_guide) = if goes_down {
        (
            guide(left - 4.0, earlier.y + half_height, value_arrow_y),
            guide(right + 4.0, violating.y - half_height, time_arrow_y),
        )
    } else {
        (
            guide(left - 4.0, earlier.y - half_height, time_arrow_y),
            guide(right + 4.0, violating.y + half_height, value_arrow_y),
        )
    };
    let label = |class: &'static str, arrow_y: f64, text: &str| {
        let half_width = text.chars().count() as f64 * CHAR_WIDTH / 2.0;
        let min_x = layout.left + half_width;
        let max_x = (layout.right + 12.0 - half_width).max(min_x);
        let x = f64::midpoint(left, right).clamp(min_x, max_x);
        svg_text(class, px(x), px(arrow_y - 6.0)).attr("text-anchor", "middle").child(text.to_owned())
    };
    let ConflictingOrders { real_time: time_order, by_value: value_order } = &finding.order;
    fragment()
        .child(left_guide)
        .child(right_guide)
        .child(path("areal", format!("M{left:.1} {time_arrow_y:.1}H{:.1}", right - 6.0)))
        .child(path("ahead", format!("M{right:.1} {time_arrow_y:.1}l-8 -4v8z")))
        .child(path("avalue", format!("M{right:.1} {value_arrow_y:.1}H{:.1}", left + 6.0)))
        .child(path("ahead bad", format!("M{left:.1} {value_arrow_y:.1}l8 -4v8z")))
        .child(label("atext", time_arrow_y, time_order))
        .child(label("atext bad", value_arrow_y, value_order))
}

/// Draws the key's value over time, assuming that the operations take effect along the order line. Draws
/// nothing unless the witness is about a single register.
fn value_strip(layout: &ChartLayout) -> El {
    let context = layout.context;
    if context.key.is_empty() {
        return fragment();
    }
    let top = layout.lanes_bottom() + 16.0;
    let violating_bar = layout.violating_bar();
    // No value is consistent with the history once the violating operation starts.
    let axis_end = context.spans.last().map_or(0, |&VisibleSpan { to, .. }| to);
    let values_end = violating_bar.map_or(axis_end, |bar| bar.operation.from);

    let mut layer = fragment();
    let value_changes = &context.value_changes;
    for (index, ValueChange { time: from, value }) in value_changes.iter().enumerate() {
        let to = value_changes
            .get(index + 1)
            .map_or(values_end, |&ValueChange { time: next_change, .. }| next_change.min(values_end));
        if *from >= to {
            continue;
        }
        for part in layout.axis.visible_parts(*from, to).filter(|part| part.width() > 2.0) {
            let fits = label_width(value) + 12.0 <= part.width();
            let label = fits.then(|| svg_text("hlab", px(part.left + 8.0), px(top + 16.0)).child(value));
            layer =
                layer.child(rect("hval", part.left, top, part.width() - 1.0, "24".to_owned())).child(label);
        }
    }

    let ExplainedCounts { explained, total } = context.explained_counts;
    let args = [("key", context.key.clone()), ("fit", explained.to_string()), ("count", total.to_string())];
    let caption = if explained == 0 {
        raw_message("lanes-no-order").to_owned()
    } else if layout.right - layout.left > 420.0 {
        translate("lanes-held", &args)
    } else {
        translate("lanes-held-short", &args)
    };
    layer
        .child(violating_bar.map(|bar| value_gap(layout, bar, top)))
        .child(svg_text("wclient", "16".to_owned(), px(top + 17.0)).child(&context.key))
        .child(svg_text("hcap", px(layout.left), px(top + 44.0)).child(caption))
}

/// Draws the end of the value strip, from the start of the violating operation. For a read, the label
/// contrasts the key's value with the value that was returned.
fn value_gap(layout: &ChartLayout, violating_bar: &PlacedBar, top: f64) -> El {
    let operation = violating_bar.operation;
    let left = violating_bar.x;
    let width = layout.right - left;
    let value_changes = &layout.context.value_changes;
    let last_change = value_changes.iter().rev().find(|change| change.time <= operation.from);
    let stored_value = last_change.map_or("", |ValueChange { value, .. }| value);
    let args = [
        ("held", stored_value.to_owned()),
        ("number", operation.number.to_string()),
        ("value", operation.label.clone()),
    ];
    let long_label = translate(if stored_value.is_empty() { "lanes-gap" } else { "lanes-gap-yet" }, &args);
    let short_label = translate("lanes-gap-short", &args);
    let fits = |label: &String| label_width(label) + 12.0 <= width;
    let label = if operation.write { None } else { [long_label, short_label].into_iter().find(fits) };
    fragment()
        .child(rect("hgap", left, top + 0.5, width.max(4.0), "23".to_owned()))
        .child(label.map(|label| svg_text("hlab bad", px(left + 8.0), px(top + 16.0)).child(label)))
}

/// Draws the playhead, unless the axis does not show its time.
fn playhead(layout: &ChartLayout, now: u64) -> El {
    if !layout.axis.is_visible(now) {
        return fragment();
    }
    let x = layout.axis.x(now);
    let label = format::time(now);
    let flag_width = label.chars().count() as f64 * CHAR_WIDTH + 12.0;
    let flag_left = (x - flag_width / 2.0).min(layout.right + 28.0 - flag_width).max(0.0);
    fragment()
        .child(path("nowl", format!("M{x:.1} 48V{:.1}", layout.lanes_bottom())))
        .child(rect("nowb", flag_left, 32.0, flag_width, "17".to_owned()).attr("rx", "4"))
        .child(svg_text("nowt", px(flag_left + flag_width / 2.0), "44.5".to_owned()).child(label))
}
