//! The stage's interaction state: pointer gestures, the partition that is being drawn, and the legend.
//!
//! This module does not use the DOM, so it can be tested natively. Points are `(x, y)` in CSS pixels from the
//! stage's top left corner.

use netsplit_lab::Frame;
use netsplit_lab::scenario::Fault;
use netsplit_lab::stage::{self, LegendItem};

use super::board::BoardState;
use super::boxes;
use super::hit::{self, distance};
use super::partition::PartitionTool;
use super::render::{Line, Overlay, Renderer};
use crate::session::intent::FeatureMsg;
use crate::session::intent::selection::Hit;
use crate::session::run::model::Run;
use crate::session::settings::faults::isolate;

/// The distance at which a press becomes a drag, in CSS pixels.
const DRAG_THRESHOLD: f64 = 6.0;
/// How close a press has to be to the end of a partition line to grab it, in CSS pixels.
const HANDLE_RADIUS: f64 = 16.0;
/// How far an arrow key moves a node, in CSS pixels. It pans the stage twice as far.
const ARROW_KEY_STEP: f64 = 16.0;
const ZOOM_STEP_FACTOR: f64 = 1.3;
/// How long a message kind stays in the legend after its last message, in wall-clock milliseconds.
const LEGEND_LINGER_MS: f64 = 3000.0;

/// A user action on the stage.
#[derive(Clone, Debug)]
pub enum StageMsg {
    /// Starts or cancels drawing a partition.
    TogglePartition,
    /// Cuts off the nodes that have been picked so far.
    ApplyPartition,
    /// Injects this kind of fault on the node that has the focus, or on the selection.
    Shortcut(&'static str),
    /// A click on the button of a node or a box.
    Click(Hit),
    /// Selects the board's element with this id, or deselects it.
    Select(String),
    /// Follows the action of one of the board's buttons.
    DeliverNewMessages,
    Pointer(PointerInput),
    Zoom(ZoomStep),
    /// Folds the board away, or brings it back.
    ToggleBoard,
    /// Shows the board or the map, where they take turns.
    SetBoardInFront(bool),
    /// Shows the system's board with this id.
    ChooseBoard(String),
    /// Moves the divider between the map and the board down by this fraction of the stage's height.
    MoveDivider(f64),
}

impl FeatureMsg for StageMsg {}

/// A zoom command from a button or a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoomStep {
    In,
    Out,
    /// Resets the camera and moves all nodes back to their automatic positions.
    Reset,
}

/// The type of a pointer event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointerPhase {
    Down,
    /// The pointer moved while it was pressed.
    Move,
    Up,
    /// The browser canceled the gesture.
    Cancel,
}

/// A mouse, pen or touch event on the stage.
#[derive(Clone, Copy, Debug)]
pub struct PointerInput {
    pub phase: PointerPhase,
    /// The event's `pointerId`.
    pub id: i32,
    pub x: f64,
    pub y: f64,
    pub is_touch: bool,
}

/// The gesture in progress.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Gesture {
    #[default]
    Idle,
    /// A press that has not moved yet, and may become a click or a drag.
    Press {
        position: (f64, f64),
        node: Option<u32>,
    },
    Pan {
        last_position: (f64, f64),
    },
    MoveNode(u32),
    /// The user is drawing a new partition line.
    DrawLine {
        start: (f64, f64),
    },
    /// The user is dragging one end of an existing partition line.
    MoveLineEnd {
        fault_index: usize,
        fixed_end: (f64, f64),
    },
    MoveDivider,
    Pinch,
}

/// A completed gesture that the app has to act on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum GestureResult {
    Click {
        x: f64,
        y: f64,
    },
    /// The user drew a new partition line.
    LineDrawn(Line),
    /// The user moved the line of an existing partition.
    LineMoved {
        fault_index: usize,
        line: Line,
    },
    DividerMoved,
}

struct PressedPointer {
    id: i32,
    position: (f64, f64),
}

/// The state of the main stage.
#[derive(Default)]
pub struct StageState {
    /// The legend indices of the kinds of message that a story hides at the moment.
    pub hidden_kinds: Vec<u8>,
    pub renderer: Renderer,
    pub overlay: Overlay,
    pub board: BoardState,
    /// When the renderer's snapshot was taken, in wall-clock milliseconds.
    pub snapshot_taken_ms: f64,
    /// Whether the run has moved on since then.
    pub snapshot_stale: bool,
    /// Whether a gesture has changed the view since the last draw. That needs no new snapshot.
    pub view_changed: bool,
    pub partition: Option<PartitionTool>,
    /// Whether a menu was open when the latest press began.
    pub press_closes_menu: bool,
    /// Whether the menu ignores clicks. Otherwise, lifting the finger that opened it would choose an item.
    pub menu_locked: bool,
    /// The id of the node that Tab stops at if the cluster is too large to stop at every node.
    pub focused_node: u32,
    /// The message kinds in the legend, each with the wall-clock time in milliseconds when it was last visible.
    legend_kinds: Vec<(u8, f64)>,
    /// When a lost message was last visible, if the legend has an entry for lost messages.
    lost_last_seen_ms: Option<f64>,
    /// The legend's symbols as of its last update. `None` means that they follow the current snapshot.
    held_symbols: Option<Vec<LegendItem>>,
    gesture: Gesture,
    pointers: Vec<PressedPointer>,
}

impl StageState {
    /// Handles a message about the partition, the zoom or the board. Returns the partition if it completes one.
    pub fn update(&mut self, msg: StageMsg) -> Option<Fault> {
        match msg {
            StageMsg::TogglePartition => {
                self.partition = self.partition.is_none().then(PartitionTool::default);
                self.board.is_in_front = false;
                self.overlay.dragged_line = None;
            }
            StageMsg::ApplyPartition => {
                let tool = self.partition.take_if(|tool| !tool.picked_nodes.is_empty())?;
                return Some(isolate(tool.picked_nodes));
            }
            StageMsg::Click(hit) => {
                let fault = self.partition.as_mut()?.click(&hit)?;
                self.partition = None;
                return Some(fault);
            }
            StageMsg::Zoom(step) => self.apply_zoom_step(step),
            StageMsg::ToggleBoard => self.board.is_folded = !self.board.is_folded,
            StageMsg::SetBoardInFront(is_in_front) => self.board.is_in_front = is_in_front,
            StageMsg::ChooseBoard(id) => self.board.choose(id),
            StageMsg::MoveDivider(step) => self.board.move_divider_by(self.renderer.picture(), step),
            // The modules `update` and `targets` handle these.
            StageMsg::Pointer(_)
            | StageMsg::Select(_)
            | StageMsg::DeliverNewMessages
            | StageMsg::Shortcut(_) => {}
        }
        None
    }

    /// Updates which symbols and message kinds the legend lists.
    ///
    /// During playback, entries linger so that the legend does not flicker. While the user is pointing at the
    /// legend (`in_use`), it does not change at all.
    pub fn update_legend(&mut self, frame: &Frame, playing: bool, wall_ms: f64, in_use: bool) {
        let current_symbols = || stage::legend(self.renderer.snapshot());
        if in_use {
            // A new symbol would push the glossary links after it out from under the pointer.
            self.held_symbols.get_or_insert_with(current_symbols);
            return;
        }
        self.held_symbols = playing.then(current_symbols);
        let lingers = |last_seen: f64| playing && wall_ms - last_seen < LEGEND_LINGER_MS;
        self.legend_kinds.retain(|(_, last_seen)| lingers(*last_seen));
        self.lost_last_seen_ms = self.lost_last_seen_ms.filter(|last_seen| lingers(*last_seen));
        for message in &frame.messages {
            if message.lost {
                self.lost_last_seen_ms = Some(wall_ms);
            }
            match self.legend_kinds.iter_mut().find(|(kind, _)| *kind == message.kind) {
                Some((_, last_seen)) => *last_seen = wall_ms,
                None => self.legend_kinds.push((message.kind, wall_ms)),
            }
        }
    }

    /// Returns the symbols of the picture that the legend explains.
    pub fn legend_symbols(&self) -> Vec<LegendItem> {
        self.held_symbols.clone().unwrap_or_else(|| stage::legend(self.renderer.snapshot()))
    }

    /// Returns whether the legend lists the message kind with this index.
    pub fn legend_shows_kind(&self, index: usize) -> bool {
        self.legend_kinds.iter().any(|(kind, _)| usize::from(*kind) == index)
    }

    /// Returns whether the legend has an entry for lost messages.
    pub fn legend_shows_lost(&self) -> bool {
        self.lost_last_seen_ms.is_some()
    }

    /// Returns the object at a point. The order of precedence is nodes, messages, links and boxes. A message
    /// cannot be hit if it is lost, or while it moves.
    pub fn hit_test(&self, run: &Run, x: f64, y: f64) -> Option<Hit> {
        let Renderer { layout, message_positions, .. } = &self.renderer;
        let Frame { nodes, messages, .. } = &run.frame;
        if x > layout.width || y > layout.height {
            return None;
        }
        // A title is so close to the first node that a click on it would count as a near miss.
        if let Some(hit) = boxes::title_at(&self.renderer, x, y) {
            return Some(hit);
        }
        if let Some(node) = hit::node_at(layout, x, y).and_then(|index| nodes.get(index)) {
            return Some(Hit::Node(node.name.clone()));
        }
        let hit_box = || boxes::box_at(&self.renderer, x, y);
        if self.partition.is_some() {
            return hit_box();
        }
        let message = hit::message_at(message_positions, x, y).and_then(|index| messages.get(index));
        if !self.overlay.playing
            && let Some(message) = message
        {
            return (!message.lost).then(|| Hit::Message(run.with_message_id(message).id));
        }
        let Some((from, to)) = self.renderer.link_at(x, y) else { return hit_box() };
        let name_of = |id: u32| nodes.iter().find(|node| node.id == id).map(|node| node.name.clone());
        Some(Hit::Link { from: name_of(from)?, to: name_of(to)? })
    }

    /// Returns whether any pointer is down.
    pub fn is_pressed(&self) -> bool {
        !self.pointers.is_empty()
    }

    /// Starts or continues a gesture.
    pub fn on_pointer_down_or_move(&mut self, pointer: PointerInput, frame: &Frame) {
        match pointer.phase {
            PointerPhase::Down => self.press(pointer, frame),
            _ => self.drag(pointer),
        }
    }

    fn press(&mut self, pointer: PointerInput, frame: &Frame) {
        let position = (pointer.x, pointer.y);
        self.pointers.retain(|pressed| pressed.id != pointer.id);
        self.pointers.push(PressedPointer { id: pointer.id, position });
        self.overlay.dragged_line = None;
        self.gesture = if self.pointers.len() > 1 {
            Gesture::Pinch
        } else if let Some(gesture) = self.grab_line_end(position) {
            gesture
        } else if self.board.is_on_divider(self.renderer.picture(), pointer.y) {
            Gesture::MoveDivider
        } else {
            let index = hit::node_at(&self.renderer.layout, pointer.x, pointer.y);
            Gesture::Press {
                position,
                node: index.and_then(|index| frame.nodes.get(index)).map(|node| node.id),
            }
        };
    }

    /// Returns the gesture that moves the end of a partition line at `position`, unless a new one is being drawn.
    fn grab_line_end(&self, position: (f64, f64)) -> Option<Gesture> {
        if self.partition.is_some() {
            return None;
        }
        for &(fault_index, (a, b)) in &self.renderer.partition_lines {
            for (grabbed_end, fixed_end) in [(a, b), (b, a)] {
                if distance(grabbed_end, position) < HANDLE_RADIUS {
                    return Some(Gesture::MoveLineEnd { fault_index, fixed_end });
                }
            }
        }
        None
    }

    fn drag(&mut self, pointer: PointerInput) {
        let position = (pointer.x, pointer.y);
        let Some(pressed) = self.pointers.iter_mut().find(|pressed| pressed.id == pointer.id) else { return };
        let previous = std::mem::replace(&mut pressed.position, position);
        if let Gesture::Press { position: start, node } = self.gesture {
            if distance(start, position) < DRAG_THRESHOLD {
                return;
            }
            self.gesture = match node {
                _ if self.partition.is_some() => Gesture::DrawLine { start },
                Some(node) => Gesture::MoveNode(node),
                None => Gesture::Pan { last_position: start },
            };
        }
        match self.gesture {
            Gesture::Pan { last_position } => {
                self.pan(position.0 - last_position.0, position.1 - last_position.1);
                self.gesture = Gesture::Pan { last_position: position };
            }
            Gesture::MoveNode(node) => self.renderer.move_node(node, position),
            Gesture::MoveDivider => self.board.move_divider_to(self.renderer.picture(), position.1),
            Gesture::DrawLine { start } | Gesture::MoveLineEnd { fixed_end: start, .. } => {
                self.overlay.dragged_line = Some((start, position));
            }
            Gesture::Pinch => {
                let other_finger = self.pointers.iter().find(|pressed| pressed.id != pointer.id);
                let Some(other) = other_finger.map(|pressed| pressed.position) else { return };
                let old_center = hit::midpoint(previous, other);
                let center = hit::midpoint(position, other);
                self.pan(center.0 - old_center.0, center.1 - old_center.1);
                self.zoom(center, distance(position, other) / distance(previous, other).max(1.0));
            }
            Gesture::Idle | Gesture::Press { .. } => {}
        }
    }

    /// Ends the gesture when a pointer is released or canceled.
    pub fn on_pointer_up(&mut self, pointer: PointerInput) -> Option<GestureResult> {
        let position = (pointer.x, pointer.y);
        self.pointers.retain(|pressed| pressed.id != pointer.id);
        self.overlay.dragged_line = None;
        match std::mem::take(&mut self.gesture) {
            _ if pointer.phase == PointerPhase::Cancel => None,
            Gesture::Press { .. } => Some(GestureResult::Click { x: pointer.x, y: pointer.y }),
            Gesture::DrawLine { start } => Some(GestureResult::LineDrawn((start, position))),
            Gesture::MoveLineEnd { fault_index, fixed_end }
                if distance(fixed_end, position) > DRAG_THRESHOLD =>
            {
                Some(GestureResult::LineMoved { fault_index, line: (fixed_end, position) })
            }
            // The line's two ends are too close together to define a partition.
            Gesture::MoveLineEnd { .. } => None,
            Gesture::MoveDivider => Some(GestureResult::DividerMoved),
            Gesture::Idle | Gesture::Pan { .. } | Gesture::MoveNode(_) | Gesture::Pinch => None,
        }
    }

    /// Ends the gesture without a result.
    pub fn cancel_gesture(&mut self) {
        self.gesture = Gesture::Idle;
    }

    /// Converts a line from screen coordinates to layout coordinates, which do not depend on the camera.
    pub fn line_to_layout(&self, (start, end): Line) -> Line {
        (self.renderer.camera.to_layout(start), self.renderer.camera.to_layout(end))
    }

    fn pan(&mut self, dx: f64, dy: f64) {
        self.renderer.camera.x += dx;
        self.renderer.camera.y += dy;
        self.renderer.layout_stale = true;
    }

    /// Multiplies the zoom by `factor`, keeping the given point fixed.
    pub fn zoom(&mut self, (x, y): (f64, f64), factor: f64) {
        self.renderer.camera.zoom_at(x, y, factor);
        self.renderer.layout_stale = true;
    }

    fn apply_zoom_step(&mut self, step: ZoomStep) {
        let center = (self.renderer.layout.width / 2.0, self.renderer.layout.height / 2.0);
        match step {
            ZoomStep::In => self.zoom(center, ZOOM_STEP_FACTOR),
            ZoomStep::Out => self.zoom(center, 1.0 / ZOOM_STEP_FACTOR),
            ZoomStep::Reset => self.renderer.reset_view(),
        }
    }

    /// Moves a node in the direction of an arrow key, or pans the view if there is no node.
    pub fn move_by_arrow_key(&mut self, key: &str, node: Option<u32>) {
        let (dx, dy) = match key {
            "ArrowLeft" => (-ARROW_KEY_STEP, 0.0),
            "ArrowRight" => (ARROW_KEY_STEP, 0.0),
            "ArrowUp" => (0.0, -ARROW_KEY_STEP),
            "ArrowDown" => (0.0, ARROW_KEY_STEP),
            _ => return,
        };
        if let Some(id) = node
            && let Some(position) = self.renderer.layout.position_of(id)
        {
            self.renderer.move_node(id, (position.x + dx, position.y + dy));
        } else {
            // Looking to the right moves the content to the left.
            self.pan(-dx * 2.0, -dy * 2.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::present::stage::stage_snapshot;

    use super::*;
    use crate::session::simulation::Session;

    /// Returns a Raft run on a stage of 800 × 600 pixels.
    fn raft_stage() -> (Run, StageState) {
        let session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        let run = Run::with_session(session);
        let mut stage = StageState::default();
        let experiment = run.session.as_ref().expect("open").experiment();
        stage.renderer.set_snapshot(stage_snapshot(experiment, &run.frame, None, &[]));
        stage.renderer.update_layout(&run.frame, &stage.overlay, (800.0, 600.0));
        (run, stage)
    }

    fn pointer(phase: PointerPhase, (x, y): (f64, f64)) -> PointerInput {
        PointerInput { phase, id: 1, x, y, is_touch: true }
    }

    fn node_position(run: &Run, stage: &StageState, name: &str) -> (f64, f64) {
        let position =
            run.node_id(name).and_then(|id| stage.renderer.layout.position_of(id)).expect("laid out");
        (position.x, position.y)
    }

    /// Presses at `from`, moves to `to` and releases.
    fn drag(run: &Run, stage: &mut StageState, from: (f64, f64), to: (f64, f64)) -> Option<GestureResult> {
        stage.on_pointer_down_or_move(pointer(PointerPhase::Down, from), &run.frame);
        stage.on_pointer_down_or_move(pointer(PointerPhase::Move, to), &run.frame);
        assert!(stage.is_pressed());
        stage.on_pointer_up(pointer(PointerPhase::Up, to))
    }

    #[test]
    fn a_press_becomes_a_click_a_node_move_or_a_pan() {
        let (run, mut stage) = raft_stage();
        let n1 = node_position(&run, &stage, "n1");
        assert_eq!(
            drag(&run, &mut stage, n1, (n1.0 + 2.0, n1.1)),
            Some(GestureResult::Click { x: n1.0 + 2.0, y: n1.1 })
        );
        assert_eq!(stage.hit_test(&run, n1.0, n1.1), Some(Hit::Node("n1".to_owned())));
        assert_eq!(drag(&run, &mut stage, n1, (400.0, 150.0)), None);
        stage.renderer.update_layout(&run.frame, &stage.overlay, (800.0, 600.0));
        assert!(distance(node_position(&run, &stage, "n1"), (400.0, 150.0)) < 1.0);
        assert_eq!(drag(&run, &mut stage, (3.0, 3.0), (23.0, 3.0)), None);
        assert!((stage.renderer.camera.x - 20.0).abs() < 1e-9);
        stage.update(StageMsg::Zoom(ZoomStep::Reset));
        assert!(stage.renderer.moved_nodes.is_empty() && stage.renderer.camera.is_identity());
    }

    #[test]
    fn a_partition_is_drawn_as_a_line_or_picked_node_by_node() {
        let (run, mut stage) = raft_stage();
        let click = || StageMsg::Click(Hit::Node("n2".to_owned()));
        stage.update(StageMsg::TogglePartition);
        let line = ((400.0, 10.0), (400.0, 590.0));
        assert_eq!(drag(&run, &mut stage, line.0, line.1), Some(GestureResult::LineDrawn(line)));
        assert_eq!(stage.update(StageMsg::ApplyPartition), None, "no node has been picked");
        assert_eq!(stage.update(click()), None);
        assert_eq!(stage.update(StageMsg::ApplyPartition), Some(isolate(vec!["n2".to_owned()])));
        assert!(stage.partition.is_none(), "the mode ends with the partition");
    }

    #[test]
    fn the_legend_lists_current_and_recent_message_kinds() {
        let (run, mut stage) = raft_stage();
        let message = |kind: u8, lost: bool| netsplit_lab::MessageFrame { kind, lost, ..Default::default() };
        let (playing, in_use) = (true, true);
        let busy = Frame { messages: vec![message(2, false), message(0, true)], ..run.frame.clone() };
        stage.update_legend(&busy, playing, 100.0, !in_use);
        assert!(
            stage.legend_shows_kind(2)
                && stage.legend_shows_kind(0)
                && stage.legend_shows_lost()
                && !stage.legend_shows_kind(1)
        );
        stage.update_legend(&run.frame, playing, 2000.0, !in_use);
        assert!(stage.legend_shows_kind(2));
        // Entries do not linger while playback is paused.
        stage.update_legend(&run.frame, !playing, 2001.0, in_use);
        assert!(stage.legend_shows_kind(0), "the legend does not change while it is in use");
        stage.update_legend(&run.frame, !playing, 2001.0, !in_use);
        assert!(!stage.legend_shows_kind(2) && !stage.legend_shows_lost());
    }
}
