//! Draws the stage for the current frame.

use netsplit_lab::catalog::defaults::hues_are_shards;

use super::board::takes_turns;
use super::layout;
use super::model::StageState;
use super::surfaces::Surfaces;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Menu;
use crate::session::intent::selection::Selection;
use crate::ui::browser;

/// The height from which a stage that a screen has shortened shows the board, in CSS pixels.
const MIN_SHORTENED_HEIGHT_FOR_BOARD: f64 = 340.0;

/// Returns `(size, pixel_ratio)`: the size for which a stage is laid out, and the number of device pixels
/// per layout pixel. Presentation mode lays out a smaller stage and scales it up.
pub fn stage_layout_size(
    stage: &StageState,
    surfaces: &Surfaces,
    cx: &Context,
    (width, height): (f64, f64),
) -> ((f64, f64), f64) {
    let has_board = !hides_board(stage, surfaces, cx);
    let scale = match cx.run.screen_layout.large_room {
        Some(room) => (room.scale)(),
        None if cx.ui.presenting => layout::presentation_scale((width, height), has_board),
        None => 1.0,
    };
    ((width / scale, height / scale), surfaces.pixel_ratio * scale)
}

/// Returns whether the map has the stage to itself.
fn hides_board(stage: &StageState, surfaces: &Surfaces, cx: &Context) -> bool {
    let has_room = match cx.ui.mode {
        _ if stage.board.fills_stage => true,
        _ if cx.run.screen_layout.large_room.is_some() => stage.board.hides_map(&cx.run, &cx.ui),
        _ if takes_turns(&cx.run, &cx.ui) => stage.board.is_in_front,
        Mode::Workbench if cx.run.screen_layout.shortens_stage => {
            !stage.board.is_folded && surfaces.stage_size.1 >= MIN_SHORTENED_HEIGHT_FOR_BOARD
        }
        Mode::Workbench => !stage.board.is_folded || cx.ui.narrates(&cx.run),
        _ => true,
    };
    !has_room || cx.ui.sheet.is_some()
}

/// Draws the main stage. Returns whether the controls over it have to be positioned again.
pub fn draw_stage(stage: &mut StageState, surfaces: &mut Surfaces, cx: &Context, wall_ms: f64) -> bool {
    let ((width, height), pixel_ratio) = stage_layout_size(stage, surfaces, cx, surfaces.stage_size);
    if width < 2.0 || height < 2.0 {
        // A sheet, such as an explanation of a violation, has replaced the stage.
        return false;
    }
    update_overlay(stage, surfaces, cx, wall_ms);
    let renderer = &mut stage.renderer;
    let canvases = (&surfaces.refs.stage_lower, &surfaces.refs.stage_upper);
    let Some(layers) = surfaces.stage.layers(canvases, (width, height), pixel_ratio, renderer) else {
        return false;
    };
    renderer.scale = pixel_ratio / surfaces.pixel_ratio;
    let nodes_moved = renderer.update_layout(&cx.run.frame, &stage.overlay, (width, height));
    if let Some(session) = cx.run.session.as_ref() {
        renderer.draw(&layers, &cx.run.frame, &session.legend, &stage.overlay);
    }
    let view_changed = std::mem::take(&mut stage.view_changed);
    let were_placed = std::mem::replace(&mut surfaces.stage.buttons_placed, true);
    nodes_moved || view_changed || cx.ui.needs_redraw || !were_placed
}

/// Copies the UI state that affects drawing into the overlay.
fn update_overlay(stage: &mut StageState, surfaces: &Surfaces, cx: &Context, wall_ms: f64) {
    stage.overlay.framing.panel = cx.run.screen_layout.stage_panel;
    stage.overlay.framing.hides_board =
        hides_board(stage, surfaces, cx) || cx.run.screen_layout.replaces_board;
    stage.overlay.framing.hides_map = stage.board.hides_map(&cx.run, &cx.ui);
    let overlay = &mut stage.overlay;
    overlay.wall_ms = wall_ms;
    let board = &stage.board;
    let narrates = cx.ui.narrates(&cx.run);
    overlay.shows_handles = cx.ui.options.editable && !narrates && !cx.ui.presenting;
    overlay.framing.follows_subjects =
        narrates && browser::is_phone() && cx.run.screen_layout.large_room.is_none();
    let has_tools =
        cx.ui.lesson.as_ref().is_none_or(|lesson| lesson.step().goal.is_some() && !lesson.blocks_playback());
    overlay.framing.is_editable =
        board.is_adjustable && overlay.shows_handles && has_tools && !cx.run.is_comparing();
    overlay.framing.map_share = board.map_share.filter(|_| board.is_adjustable);
    overlay.selected_node = None;
    overlay.selected_link = None;
    overlay.selected_message = None;
    let menu_target = cx.ui.menu.as_ref().and_then(|open| match &open.menu {
        Menu::Faults(hit, _) => cx.run.selection_of(hit),
        _ => None,
    });
    match menu_target.as_ref().unwrap_or(&cx.ui.selection) {
        Selection::Node(id) => overlay.selected_node = Some(*id),
        Selection::Link(from, to) => overlay.selected_link = Some((*from, *to)),
        Selection::Message(message) => overlay.selected_message = Some(message.clone()),
        _ => {}
    }
    let unfinished_lesson = cx.ui.lesson.as_ref().filter(|lesson| lesson.goal_reached_at.is_none());
    // Highlight the nodes picked for a partition, or else the nodes that the lesson's current step points out.
    (overlay.picked_nodes, overlay.lesson_nodes) = match (&stage.partition, unfinished_lesson) {
        (Some(tool), _) => (tool.picked_nodes.clone(), Vec::new()),
        (None, Some(lesson)) => (Vec::new(), lesson.step().look_at.clone()),
        (None, None) => Default::default(),
    };
    overlay.tool_targets_nodes = stage.partition.as_ref().map(|_| true);
    if let Some(session) = cx.run.session.as_ref() {
        overlay.hues_are_shards = hues_are_shards(&session.scenario);
        overlay.reduced_motion = session.playback.reduced_motion;
        // At a story's moments, the picture has the layout that the story's tests have checked.
        overlay.framing.keeps_split = !narrates || (session.playback.playing && !session.is_resting());
    }
}
