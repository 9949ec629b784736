//! The lane of the time line that shows courses of events: a line for each, leaving its parent's where they part.

use netsplit_lab::BranchFrame;
use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::model::{BranchMsg, branch_title};
use crate::app::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::{Selection, ShellMsg};
use crate::timeline::axis::{Axis, lane_label};
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{path, px, svg_text};

/// Height of a line's row; so many rows are shown at most, the shown line's among them.
const ROW: f64 = 14.0;
const ROWS: usize = 5;

/// The lines that have a row, with their places among all.
fn rows(all: &[BranchFrame]) -> Vec<&BranchFrame> {
    let mut rows: Vec<&BranchFrame> = all.iter().take(ROWS).collect();
    if let Some(shown) = all.iter().skip(ROWS).find(|branch| branch.current) {
        rows[ROWS - 1] = shown;
    }
    rows
}

/// The lane's height, where there is one.
pub fn height(all: &[BranchFrame]) -> f64 {
    if all.len() > 1 { 10.0 + ROW * rows(all).len() as f64 } else { 0.0 }
}

fn y(top: f64, row: usize) -> f64 {
    top + 12.0 + ROW * row as f64
}

/// The lane.
pub fn branch_lane(axis: &Axis, all: &[BranchFrame], at: usize) -> El {
    let (top, rows) = (axis.lane_top(at), rows(all));
    let place = |id: Option<u32>| rows.iter().position(|branch| Some(branch.id) == id).unwrap_or(0);
    let line = |(row, branch): (usize, &&BranchFrame)| {
        let (end, here) = (axis.x(branch.reached), y(top, row));
        let class = if branch.current { "branch on" } else { "branch" };
        let from = axis.x(branch.from);
        let drawn = match branch.parent {
            None => format!("M{:.1} {here:.1}H{end:.1}", axis.x(0)),
            Some(_) => {
                let above = y(top, place(branch.parent));
                let end = end.max(from + 12.0);
                format!(
                    "M{from:.1} {above:.1}C{:.1} {above:.1} {:.1} {here:.1} {:.1} {here:.1}H{end:.1}",
                    from + 5.0,
                    from + 3.0,
                    from + 10.0
                )
            }
        };
        let fork = branch.parent.map(|_| {
            let dot = el("circle").class(if branch.current { "bdot on" } else { "bdot" });
            dot.attr("cx", px(from)).attr("cy", px(y(top, place(branch.parent)))).attr("r", "3")
        });
        let tip = el("circle").class(if branch.current { "btip on" } else { "btip" });
        let tip = tip.attr("cx", px(end.max(from))).attr("cy", px(here)).attr("r", "2");
        let after = end.max(from + 12.0) + 8.0;
        let words = branch_title(&branch.name);
        let max_chars = ((axis.space_right_of(after) - 24.0) / 6.0).max(0.0) as usize;
        let short: String = words.chars().take(max_chars).collect();
        let name = (max_chars > 6).then(|| {
            let cut = if short.len() < words.len() { "…" } else { "" };
            svg_text(if branch.current { "ax on" } else { "ax" }, px(after), px(here + 4.0))
                .child(format!("{short}{cut}"))
        });
        fragment().child(path(class, drawn)).child(fork).child(tip).child(name)
    };
    fragment()
        .child(lane_label(axis, plain("branches-title"), at))
        .children(rows.iter().enumerate().map(line))
}

/// Buttons over the lines: a click shows one.
pub fn buttons(run: &Run, dispatch: &Callback<Msg>, axis: &Axis, at: usize) -> El {
    let all = &run.panels.branches;
    let top = axis.lane_top(at);
    let button = |(row, branch): (usize, &&BranchFrame)| {
        let x = if branch.parent.is_some() { axis.x(branch.from) } else { axis.x(0) };
        let width = (axis.x(branch.reached) - x).max(40.0) + 60.0;
        let msg = match branch.current {
            true => Msg::from(ShellMsg::Select(Selection::Branch(branch.id))),
            false => Msg::from(BranchMsg::Switch(branch.id)),
        };
        let go = {
            let dispatch = dispatch.clone();
            Callback::from(move |event: MouseEvent| {
                event.stop_propagation();
                dispatch.emit(msg.clone());
            })
        };
        let id = if branch.parent.is_some() { "branches-leaving" } else { "branches-first" };
        let parted = format::time(branch.from.saturating_sub(1));
        el("button")
            .class("bbtn")
            .attr(
                "data-css",
                format!("left:{x:.1}px;top:{:.1}px;width:{width:.1}px", y(top, row) - ROW / 2.0),
            )
            .attr("data-branch", u64::from(branch.id))
            .attr("aria-label", say(id, &[("name", branch_title(&branch.name)), ("time", parted)]))
            .attr("title", branch_title(&branch.name))
            .attr("aria-pressed", branch.current)
            .on_click(go)
    };
    fragment().children(rows(all).iter().enumerate().map(button))
}
