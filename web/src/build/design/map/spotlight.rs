//! A story's additions to the map: the callout of the current moment, and the legend.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::{Category, Design};
use netsplit_lab::stage::Rect;

use crate::build::design::kinds::category_of;
use crate::build::design::layout::Layout;
use crate::build::design::page::Page;
use crate::build::design::status::Status;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::{path, px};

/// The id of the callout's element.
pub const CALLOUT_ID: &str = "build-callout";

/// Returns the part that a story's subject, such as `db` or `db.n1`, belongs to.
pub fn part_of_subject(subject: &str) -> &str {
    subject.split('.').next().unwrap_or_default()
}

/// Returns the index of the part that the current moment's callout points at.
pub(super) fn annotated_part(page: &Page<'_>, status: &Status) -> Option<usize> {
    let spotlight = &page.stage.overlay.framing.spotlight;
    let name = part_of_subject(spotlight.subjects.first().filter(|_| !spotlight.callout.is_empty())?);
    status.design.parts.iter().position(|part| part.name == name)
}

/// Returns the database, queue or stream processor that a moment is about, if its callout points at one of that part's nodes.
pub fn part_to_open<'a>(subjects: &'a [String], design: &Design) -> Option<&'a str> {
    let (name, _) = subjects.first()?.split_once('.')?;
    matches!(category_of(design.part(name)?), Category::Store | Category::Queue | Category::Processor)
        .then_some(name)
}

/// Renders the callout next to a part's card. A narrow map has no room there, and keeps a strip of the card free.
pub(super) fn callout(page: &Page<'_>, part: usize, layout: &Layout) -> El {
    let framing = &page.stage.overlay.framing;
    let text = &framing.spotlight.callout;
    // A hidden callout stays in the page, so that a phone can scroll to it.
    let visibility = if framing.hides_callout { "hidden" } else { "inherit" };
    let note = |Rect { x, y, width, height }: Rect| {
        let [x, y, width, height] = [x, y, width, height].map(px);
        el("p")
            .class("build-callout")
            .attr("id", CALLOUT_ID)
            .attr(
                "data-css",
                format!("left:{x}px;top:{y}px;width:{width}px;min-height:{height}px;visibility:{visibility}"),
            )
            .child(text)
    };
    if layout.style.is_narrow() {
        return note(layout.callout_strip(part));
    }
    let callout = layout.callout(part, text, page.map_size);
    let [start, end] = callout.line.map(|point| format!("{} {}", px(point.x), px(point.y)));
    let line = el("svg").class("build-pointer").attr("aria-hidden", true);
    let line = (!framing.hides_callout).then(|| line.child(path("", format!("M{start}L{end}"))));
    fragment().child(line).child(note(callout.bounds))
}

/// Renders the legend of the map's symbols.
pub(super) fn legend(status: &Status) -> El {
    let item =
        |symbol: El, label: &'static str| el("li").child(symbol.attr("aria-hidden", true)).child(label);
    let has_leader = status.nodes.iter().flatten().any(|node| node.is_leader);
    let has_steps = status.edges.iter().any(|edge| !edge.steps.is_empty());
    let has_fault = status.wire_faults.contains(&true);
    let step = || item(el("span").class("build-number").child("1"), raw_message("build-legend-step"));
    el("ul")
        .class("build-legend")
        .attr("aria-label", raw_message("label-legend"))
        .child(item(el("i").class("call"), raw_message("build-legend-call")))
        .child(item(el("i").class("call failed"), raw_message("build-legend-failed")))
        .child(has_fault.then(|| item(el("i").class("faulty"), raw_message("build-legend-fault"))))
        .child(super::wires::optional_key(status))
        .child(has_steps.then(step))
        .child(has_leader.then(|| item(icon("i-elect", "i16 c-ok"), raw_message("build-leader"))))
        .child(item(el("i").class("bottleneck"), raw_message("build-legend-bottleneck")))
}
