//! Handles comparison messages and draws run B's stage.

use netsplit_lab::present::frame::{FrameUpdate, update_frame};
use netsplit_lab::present::stage::stage_snapshot_with_selection;
use netsplit_lab::stage::Areas;
use netsplit_on_demand::{on_demand, part};

use super::model::{CompareMsg, Comparison};
use super::view::RESULTS_BELOW_STAGES_QUERY;
use crate::session::context::Context;
use crate::session::intent::overlay::Tab;
use crate::session::intent::selection::Hit;
use crate::session::navigation::edit::apply_effects;
use crate::session::simulation::Session;
use crate::ui::browser;
use crate::workbench::stage::controls::position_node_buttons;
use crate::workbench::stage::draw::stage_layout_size;
use crate::workbench::stage::hit;
use crate::workbench::stage::keyboard::SECOND_PANE_SELECTOR;
use crate::workbench::stage::model::{StageMsg, StageState};
use crate::workbench::stage::render::{CROWD_THRESHOLD, Overlay};
use crate::workbench::stage::surfaces::Surfaces;

pub fn update_comparison(comparison: &Comparison, cx: &mut Context, msg: &CompareMsg) {
    if let CompareMsg::ClickStage { x, y } = *msg {
        // Nodes are matched by name, so a click in run B selects the same node in both runs.
        let index = hit::node_at(&comparison.renderer.layout, x, y);
        let name = index.and_then(|index| comparison.frame.nodes.get(index)).map(|node| node.name.clone());
        let Some(name) = name else { return };
        // The menu opens beside the button that has the focus.
        browser::focus(&format!("{SECOND_PANE_SELECTOR} .nodes [data-name=\"{name}\"]"));
        return cx.route(StageMsg::Click(Hit::Node(name)).into());
    }
    let was_comparing = cx.run.is_comparing();
    let effects = cx.run.update_comparison(msg);
    // The results are in the drawer, if there is room for it beside two stages but none below them.
    let is_new = !was_comparing && cx.run.is_comparing();
    if is_new
        && browser::media_matches("(min-width:1180px)")
        && !browser::media_matches(RESULTS_BELOW_STAGES_QUERY)
    {
        cx.ui.open_tab(Tab::Metrics);
    }
    apply_effects(cx, effects);
}

/// Draws run B's stage with the same selection and tool highlights as run A's.
pub fn draw_second_stage(
    comparison: &mut Comparison,
    stage: &StageState,
    surfaces: &mut Surfaces,
    cx: &Context,
    wall_ms: f64,
) {
    let Some(second_run) = cx.run.session.as_ref().and_then(Session::second_run) else { return };
    let (size, pixel_ratio) = stage_layout_size(stage, surfaces, cx, surfaces.second_stage_size);
    let canvases = (&surfaces.refs.second_stage_lower, &surfaces.refs.second_stage_upper);
    let renderer = &mut comparison.renderer;
    let Some(layers) = surfaces.second_stage.layers(canvases, size, pixel_ratio, renderer) else {
        return;
    };
    let first_overlay = &stage.overlay;
    // Node ids can differ between the runs, so find the selected node by name.
    let selected_in_a =
        first_overlay.selected_node.and_then(|id| cx.run.frame.nodes.iter().find(|node| node.id == id));
    let selected_in_b = selected_in_a
        .and_then(|selected| comparison.frame.nodes.iter().find(|node| node.name == selected.name));
    // A story's callout describes run A, and may be false for run B.
    let mut framing = first_overlay.framing.clone();
    framing.spotlight.callout.clear();
    let first = stage.renderer.picture();
    // The two stages can differ by a fraction of a pixel, which their margins absorb.
    let has_same_size =
        (first.bounds.width - size.0).abs() < 2.0 && (first.bounds.height - size.1).abs() < 2.0;
    framing.shared_areas = (has_same_size && !first.is_board_only)
        .then_some(Areas { map: first.map_area, board: first.board_area });
    let overlay = Overlay {
        picked_nodes: first_overlay.picked_nodes.clone(),
        tool_targets_nodes: first_overlay.tool_targets_nodes,
        reduced_motion: first_overlay.reduced_motion,
        hues_are_shards: first_overlay.hues_are_shards,
        playing: first_overlay.playing,
        framing,
        selected_node: selected_in_b.map(|node| node.id),
        drawn_lines: first_overlay.drawn_lines.clone(),
        wall_ms,
        ..Overlay::default()
    };

    comparison.renderer.scale = pixel_ratio / surfaces.pixel_ratio;
    let layout_changed = comparison.renderer.update_layout(&comparison.frame, &overlay, size);
    comparison.renderer.draw(&layers, &comparison.frame, &second_run.legend, &overlay);
    if layout_changed || cx.ui.needs_redraw || !surfaces.second_stage.buttons_placed {
        position_second_stage_controls(comparison, surfaces);
        surfaces.second_stage.buttons_placed = true;
    }
}

/// Takes a snapshot of run B, with the board and the spotlight of run A, and gives both boards one scale.
pub fn take_second_snapshot(
    comparison: &mut Comparison,
    stage: &mut StageState,
    cx: &Context,
    board: Option<&str>,
) {
    let Some(second_run) = cx.run.session.as_ref().and_then(Session::second_run) else { return };
    let subjects = &stage.overlay.framing.spotlight.subjects;
    let mut snapshot = stage_snapshot_with_selection(
        second_run.experiment(),
        &comparison.frame,
        board,
        subjects,
        stage.board.selected.as_deref(),
    );
    let mut first = stage.renderer.snapshot().clone();
    on_demand!(part::COMPARE, {
        first.share_scale(&snapshot);
        snapshot.share_scale(&first);
    });
    stage.renderer.set_snapshot(first);
    comparison.renderer.set_snapshot(snapshot);
}

/// Updates run B's frame to the playhead. In a large cluster, only the messages are updated unless
/// `include_nodes` is set.
pub fn update_second_frame(comparison: &mut Comparison, cx: &Context, include_nodes: bool) {
    let Some(second_run) = cx.run.session.as_ref().and_then(Session::second_run) else { return };
    let messages_only = !include_nodes && comparison.frame.nodes.len() > CROWD_THRESHOLD;
    let update = FrameUpdate { messages_only, message_ids: false };
    update_frame(second_run.experiment(), &mut comparison.frame, update);
}

/// Recomputes the results, or clears them if there is no comparison.
pub fn refresh_comparison(comparison: &mut Comparison, cx: &Context) {
    match cx.run.session.as_ref() {
        Some(session) if session.second_run().is_some() => {
            on_demand!(part::COMPARE, comparison.refresh_results(session, browser::now_ms()));
        }
        _ => comparison.results = None,
    }
}

/// Positions the controls of the second run's stage.
pub fn position_second_stage_controls(comparison: &Comparison, surfaces: &Surfaces) {
    position_node_buttons(surfaces, SECOND_PANE_SELECTOR, &comparison.renderer);
}
