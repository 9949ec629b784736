//! Draws the branches on the timeline. Each is a line that splits off from its parent's line at the fork.

use netsplit_lab::BranchFrame;
use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::axis::{Axis, lane_label};
use super::click_without_bubbling;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::session::simulation::second_run::branch_title;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, svg_text};
use crate::workbench::branches::model::click_msg;

const ROW_HEIGHT: f64 = 14.0;
const MAX_ROWS: usize = 5;
/// The approximate width of a character in a branch's name (px).
const CHAR_WIDTH: f64 = 6.0;

/// Picks the branches that get a row. The current branch is always one of them.
fn visible_branches(branches: &[BranchFrame]) -> Vec<&BranchFrame> {
    let mut visible: Vec<&BranchFrame> = branches.iter().take(MAX_ROWS).collect();
    if let Some(current) = branches.iter().skip(MAX_ROWS).find(|branch| branch.current) {
        visible[MAX_ROWS - 1] = current;
    }
    visible
}

/// Returns the lane's height (px). A run with only its main branch has no such lane.
pub fn branch_lane_height(branches: &[BranchFrame]) -> f64 {
    if branches.len() > 1 { 6.0 + ROW_HEIGHT * visible_branches(branches).len() as f64 } else { 0.0 }
}

fn row_y(lane_top: f64, row: usize) -> f64 {
    lane_top + 10.0 + ROW_HEIGHT * row as f64
}

/// Draws the branches in the lane with index `lane`.
pub fn branch_lane(axis: &Axis, branches: &[BranchFrame], lane: usize) -> El {
    let top = axis.lane_top(lane);
    let visible = visible_branches(branches);
    // If a parent has no row, its child appears to fork from the main branch.
    let row_of = |id: u32| visible.iter().position(|branch| branch.id == id).unwrap_or(0);
    let lines = visible.iter().enumerate().map(|(row, branch)| {
        let parent_y = branch.parent.map(|parent| row_y(top, row_of(parent)));
        branch_line(axis, branch, row_y(top, row), parent_y)
    });
    fragment().child(lane_label(axis, raw_message("branches-title"), lane)).children(lines)
}

/// Draws a branch from its fork to as far as it has been simulated, followed by its name.
fn branch_line(axis: &Axis, branch: &BranchFrame, y: f64, parent_y: Option<f64>) -> El {
    let fork_x = axis.x(branch.from);
    let tip_x = axis.x(branch.reached);
    // A short branch still needs room for the curve from its parent.
    let end_x = tip_x.max(fork_x + 12.0);
    let path_data = match parent_y {
        None => format!("M{:.1} {y:.1}H{tip_x:.1}", axis.x(0)),
        Some(parent_y) => format!(
            "M{fork_x:.1} {parent_y:.1}C{:.1} {parent_y:.1} {:.1} {y:.1} {:.1} {y:.1}H{end_x:.1}",
            fork_x + 5.0,
            fork_x + 3.0,
            fork_x + 10.0
        ),
    };
    let line = path(if branch.current { "branch on" } else { "branch" }, path_data);
    let fork_dot = parent_y.map(|parent_y| {
        let dot = el("circle").class(if branch.current { "bdot on" } else { "bdot" });
        dot.attr("cx", px(fork_x)).attr("cy", px(parent_y)).attr("r", "3")
    });
    let tip = el("circle").class(if branch.current { "btip on" } else { "btip" });
    let tip = tip.attr("cx", px(tip_x.max(fork_x))).attr("cy", px(y)).attr("r", "2");

    let label_x = end_x + 8.0;
    let max_chars = ((axis.space_right_of(label_x) - 24.0) / CHAR_WIDTH).max(0.0) as usize;
    let label = (max_chars > 6).then(|| {
        let title = branch_title(&branch.name);
        let mut text: String = title.chars().take(max_chars).collect();
        if text.len() < title.len() {
            text.push('…');
        }
        svg_text(if branch.current { "ax on" } else { "ax" }, px(label_x), px(y + 4.0)).child(text)
    });
    fragment().child(line).child(fork_dot).child(tip).child(label)
}

/// Renders a button over each branch's line.
pub fn branch_buttons(run: &Run, dispatch: &Callback<Intent>, axis: &Axis, lane: usize) -> El {
    let button = |(row, branch): (usize, &BranchFrame)| {
        let left = if branch.parent.is_some() { axis.x(branch.from) } else { axis.x(0) };
        let top = row_y(axis.lane_top(lane), row) - ROW_HEIGHT / 2.0;
        let width = (axis.x(branch.reached) - left).max(40.0) + 60.0;
        let label_id = if branch.parent.is_some() { "branches-leaving" } else { "branches-first" };
        // `from` is the first nanosecond after the fork.
        let fork_time = format::time(branch.from.saturating_sub(1));
        el("button")
            .class("bbtn")
            .attr("data-css", format!("left:{left:.1}px;top:{top:.1}px;width:{width:.1}px"))
            .attr("data-branch", u64::from(branch.id))
            .attr(
                "aria-label",
                translate(label_id, &[("name", branch_title(&branch.name)), ("time", fork_time)]),
            )
            .attr("title", branch_title(&branch.name))
            .attr("aria-pressed", branch.current)
            .on_click(click_without_bubbling(dispatch, click_msg(branch)))
    };
    fragment().children(visible_branches(&run.panels.branches).into_iter().enumerate().map(button))
}
