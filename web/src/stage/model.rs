//! The stage as hands have it: what pointers come to, the armed tool, the open menu, the node where the arrows are. Plain
//! Rust.

use netsplit_lab::Frame;
use netsplit_lab::numbers::typed;
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::{Duration, Fault};
use serde_json::Value;

use super::hit;
use super::render::{Line, Overlay, Renderer};
use crate::faults::tool::{ActiveTool, Hit};
use crate::run::model::Run;

/// How far a press may wander and still be a click (px).
const CLICK: f64 = 6.0;
/// How near to its end a partition's line is taken (px).
const GRIP: f64 = 16.0;
/// One step of the keyboard (px), and the factor of one step of magnification.
const STEP: f64 = 16.0;
const FACTOR: f64 = 1.3;

/// A kind of message that has left the stage is in the legend for so long (wall ms).
const MOMENT: f64 = 3000.0;

/// What a hand does to the stage.
#[derive(Clone, Debug)]
pub enum StageMsg {
    /// Arms a tool, or none.
    SelectTool(Option<String>),
    /// An amount of the armed tool.
    SetToolParam { id: String, value: Value },
    /// How long what the armed tool does lasts, as text.
    SetToolDuration(String),
    /// What is picked is all.
    ApplyTool,
    /// A click on something.
    Click(Option<Hit>),
    /// A pointer.
    Pointer(PointerInput),
    /// A step of magnification; none for the whole layout, tidy.
    Zoom(ZoomStep),
    /// The menu is done.
    CloseMenu,
}

/// A zoom command from a button or a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoomStep {
    In,
    Out,
    /// Resets the camera and moves all nodes back to their automatic positions.
    Reset,
}

/// What a pointer did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointerPhase {
    /// It went down.
    Down,
    /// It moved while down.
    Move,
    /// It came up.
    Up,
    /// The browser took it away.
    Cancel,
}

/// A pointer on the stage.
#[derive(Clone, Copy, Debug)]
pub struct PointerInput {
    /// What it did.
    pub phase: PointerPhase,
    /// The browser's number for it.
    pub id: i32,
    /// Where (px).
    pub x: f64,
    /// Where (px).
    pub y: f64,
    /// It is a finger.
    pub is_touch: bool,
}

/// A menu of what can be done to something on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct ContextMenu {
    /// What it is about.
    pub target: Hit,
    /// Where on the page (px).
    pub x: f64,
    /// Where on the page (px).
    pub y: f64,
}

/// What a press has become.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Gesture {
    /// Nothing is pressed.
    #[default]
    Idle,
    /// Maybe a click, on a node or not.
    Press { position: (f64, f64), node: Option<u32> },
    /// The stage is being moved.
    Pan((f64, f64)),
    /// A node is being moved.
    Node(u32),
    /// A line is being drawn from there.
    Cut((f64, f64)),
    /// One end of a partition's line is being moved: the fault's index and the other end.
    MoveLineEnd { fault_index: usize, fixed_end: (f64, f64) },
    /// Two fingers.
    Pinch,
}

/// What a press came to when it ended (px).
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum GestureResult {
    /// A click.
    Click { x: f64, y: f64 },
    /// A line was drawn.
    LineDrawn(Line),
    /// The line of a partition was put elsewhere: the fault's index, and where it is now.
    LineMoved { fault_index: usize, line: Line },
}

/// The stage with what hands have on it.
#[derive(Default)]
pub struct StageState {
    /// The picture: its layout and how that is looked at.
    pub renderer: Renderer,
    /// What is drawn besides the run.
    pub overlay: Overlay,
    /// The armed tool.
    pub tool: Option<ActiveTool>,
    /// The open menu.
    pub menu: Option<ContextMenu>,
    /// A finger has opened the menu and is still on it, or was just now: it does not choose yet.
    pub menu_locked: bool,
    /// The node of a crowd that Tab stops at.
    pub focused_node: u32,
    /// Kinds of message that were on the stage a moment ago, by their numbers, and when last (wall ms).
    kinds: Vec<(u8, f64)>,
    /// The same of lost ones.
    lost: Option<f64>,
    gesture: Gesture,
    /// The latest press was a finger's.
    touched: bool,
    fingers: Vec<(i32, (f64, f64))>,
}

fn distance(a: (f64, f64), b: (f64, f64)) -> f64 {
    let (x, y) = (a.0 - b.0, a.1 - b.1);
    (x * x + y * y).sqrt()
}

impl StageState {
    /// Does something to the armed tool, or to how the stage is looked at. Gives the fault that this comes to.
    pub fn update(&mut self, msg: StageMsg, run: &Run) -> Option<Fault> {
        match (msg, self.tool.as_mut()) {
            (StageMsg::SelectTool(kind), _) => self.select_tool(kind, run),
            (StageMsg::Zoom(step), _) => self.apply_zoom_step(step),
            (StageMsg::SetToolParam { id, value }, Some(active_tool)) => {
                drop(active_tool.params.insert(id, value))
            }
            (StageMsg::SetToolDuration(text), Some(active_tool)) => {
                active_tool.duration = typed(&text).parse::<Duration>().ok().filter(|d| d.0 > 0);
            }
            (StageMsg::ApplyTool, Some(active_tool)) => return active_tool.finish(),
            (StageMsg::Click(Some(hit)), Some(active_tool)) => return active_tool.click(&hit),
            _ => {}
        }
        None
    }

    /// Arms a tool; the armed one again is put away.
    fn select_tool(&mut self, kind: Option<String>, run: &Run) {
        let again = self.tool.as_ref().map(|active_tool| &active_tool.decl.kind) == kind.as_ref();
        self.tool = kind.filter(|_| !again).and_then(|kind| run.find_tool(&kind)).map(ActiveTool::new);
        self.overlay.dragged_line = None;
    }

    /// A drag draws a cut.
    fn cutting(&self) -> bool {
        self.tool.as_ref().is_some_and(|active_tool| active_tool.decl.target == TargetKind::Groups)
    }

    /// Looks at what is on the stage (wall ms). While time passes, a kind is remembered for a moment: a legend that changes with
    /// each message cannot be read. While somebody is `reading` it, it stays as it is: no word moves away from under a pointer.
    pub fn update_legend(&mut self, frame: &Frame, playing: bool, wall: f64, reading: bool) {
        if reading {
            return;
        }
        let stays = |seen: f64| playing && wall - seen < MOMENT;
        self.kinds.retain(|(_, seen)| stays(*seen));
        self.lost = self.lost.filter(|seen| stays(*seen));
        for message in &frame.messages {
            if message.lost {
                self.lost = Some(wall);
            }
            match self.kinds.iter_mut().find(|(kind, _)| *kind == message.kind) {
                Some((_, seen)) => *seen = wall,
                None => self.kinds.push((message.kind, wall)),
            }
        }
    }

    /// Whether messages of this kind are on the stage, by its number; without one, lost messages.
    pub fn legend_shows(&self, kind: Option<usize>) -> bool {
        kind.map_or(self.lost.is_some(), |kind| {
            self.kinds.iter().any(|(known, _)| usize::from(*known) == kind)
        })
    }

    /// What is at a point: a node, else a message, else a link that is drawn.
    pub fn hit_test(&self, run: &Run, x: f64, y: f64) -> Option<Hit> {
        let frame = &run.frame;
        if let Some(node) = hit::node_at(&self.renderer.layout, x, y).and_then(|at| frame.nodes.get(at)) {
            return Some(Hit::Node(node.name.clone()));
        }
        if let Some(found) =
            hit::message_at(&self.renderer.message_positions, x, y).and_then(|at| frame.messages.get(at))
        {
            return Some(Hit::Message(run.with_message_id(found).id)).filter(|_| !found.lost);
        }
        let (a, b) = hit::link_at(&self.renderer.layout, &self.renderer.drawn_links, x, y)?;
        let name = |id: u32| frame.nodes.iter().find(|node| node.id == id).map(|node| node.name.clone());
        Some(Hit::Link { from: name(a)?, to: name(b)? })
    }

    /// A pointer is down.
    pub fn is_pressed(&self) -> bool {
        !self.fingers.is_empty()
    }

    /// A pointer went down, or moved while it was.
    pub fn on_pointer_down_or_move(&mut self, pointer: PointerInput, frame: &Frame) {
        let at = (pointer.x, pointer.y);
        match pointer.phase {
            PointerPhase::Down => self.press(pointer, at, frame),
            _ => self.drag(pointer, at),
        }
    }

    fn press(&mut self, pointer: PointerInput, at: (f64, f64), frame: &Frame) {
        self.fingers.retain(|(id, _)| *id != pointer.id);
        self.fingers.push((pointer.id, at));
        self.overlay.dragged_line = None;
        self.touched = pointer.is_touch;
        let end = || {
            let lines = self.renderer.partition_lines.iter();
            let free = lines.filter(|_| self.tool.is_none());
            free.flat_map(|(fault, (a, b))| [(*fault, *a, *b), (*fault, *b, *a)])
                .find(|(_, end, _)| distance(*end, at) < GRIP)
        };
        let node = || {
            let found = hit::node_at(&self.renderer.layout, at.0, at.1);
            found.and_then(|at| frame.nodes.get(at)).map(|node| node.id)
        };
        self.gesture = match (self.fingers.len(), end()) {
            (1, Some((fault, _, other))) => Gesture::MoveLineEnd { fault_index: fault, fixed_end: other },
            (1, None) => Gesture::Press { position: at, node: node() },
            _ => Gesture::Pinch,
        };
    }

    fn drag(&mut self, pointer: PointerInput, at: (f64, f64)) {
        let Some(finger) = self.fingers.iter().position(|(id, _)| *id == pointer.id) else { return };
        let last = std::mem::replace(&mut self.fingers[finger].1, at);
        if let Gesture::Press { position: from, node } = self.gesture {
            if distance(from, at) < CLICK {
                return;
            }
            self.gesture = match node {
                _ if self.cutting() => Gesture::Cut(from),
                Some(node) if self.tool.is_none() => Gesture::Node(node),
                _ => Gesture::Pan(from),
            };
        }
        match self.gesture {
            Gesture::Pan(from) => {
                self.pan(at.0 - from.0, at.1 - from.1);
                self.gesture = Gesture::Pan(at);
            }
            Gesture::Node(node) => self.put_node(node, at),
            Gesture::Cut(from) | Gesture::MoveLineEnd { fixed_end: from, .. } => {
                self.overlay.dragged_line = Some((from, at))
            }
            Gesture::Pinch => {
                let other = self.fingers.iter().find(|(id, _)| *id != pointer.id);
                let Some((_, other)) = other.copied() else { return };
                let middle = |a: (f64, f64)| ((a.0 + other.0) / 2.0, (a.1 + other.1) / 2.0);
                let (old, new) = (middle(last), middle(at));
                self.pan(new.0 - old.0, new.1 - old.1);
                self.zoom(new, distance(at, other) / distance(last, other).max(1.0));
            }
            Gesture::Idle | Gesture::Press { .. } => {}
        }
    }

    /// A pointer came up, or was taken away: what its press came to.
    pub fn on_pointer_up(&mut self, pointer: PointerInput) -> Option<GestureResult> {
        let at = (pointer.x, pointer.y);
        self.fingers.retain(|(id, _)| *id != pointer.id);
        self.overlay.dragged_line = None;
        match std::mem::take(&mut self.gesture) {
            _ if pointer.phase == PointerPhase::Cancel => None,
            Gesture::Press { .. } => Some(GestureResult::Click { x: at.0, y: at.1 }),
            Gesture::Cut(from) => Some(GestureResult::LineDrawn((from, at))),
            Gesture::MoveLineEnd { fault_index: fault, fixed_end: from } if distance(from, at) > CLICK => {
                Some(GestureResult::LineMoved { fault_index: fault, line: (from, at) })
            }
            _ => None,
        }
    }

    /// What is pressed comes to nothing.
    pub fn cancel_gesture(&mut self) {
        self.gesture = Gesture::Idle;
    }

    /// Where a finger rests on the stage (px); its press is none any more.
    pub fn take_long_press(&mut self) -> Option<(f64, f64)> {
        let Gesture::Press { position: at, .. } = self.gesture else { return None };
        if !self.touched {
            return None;
        }
        self.cancel_gesture();
        Some(at)
    }

    /// Opens the menu of something, at a point of the page (px).
    pub fn open_menu(&mut self, hit: Hit, x: f64, y: f64) {
        self.menu = Some(ContextMenu { target: hit, x, y });
        self.menu_locked = self.touched && self.is_pressed();
    }

    /// A line on the stage as the layout has it, whatever the camera does.
    pub fn line_to_layout(&self, line: Line) -> Line {
        (self.renderer.camera.to_layout(line.0), self.renderer.camera.to_layout(line.1))
    }

    fn pan(&mut self, x: f64, y: f64) {
        self.renderer.camera.x += x;
        self.renderer.camera.y += y;
        self.renderer.layout_stale = true;
    }

    /// Magnifies by a factor; what is at a point (px) stays there.
    pub fn zoom(&mut self, at: (f64, f64), factor: f64) {
        self.renderer.camera.zoom_at(at.0, at.1, factor);
        self.renderer.layout_stale = true;
    }

    fn put_node(&mut self, node: u32, at: (f64, f64)) {
        let (x, y) = self.renderer.camera.to_layout(at);
        let (width, height) = (self.renderer.layout.width.max(1.0), self.renderer.layout.height.max(1.0));
        let place = ((x / width).clamp(0.02, 0.98), (y / height).clamp(0.02, 0.98));
        self.renderer.moved_nodes.insert(node, place);
        self.renderer.layout_stale = true;
    }

    /// A step of magnification about the middle; none for the whole layout as it was.
    fn apply_zoom_step(&mut self, step: ZoomStep) {
        let middle = (self.renderer.layout.width / 2.0, self.renderer.layout.height / 2.0);
        match step {
            ZoomStep::In => self.zoom(middle, FACTOR),
            ZoomStep::Out => self.zoom(middle, 1.0 / FACTOR),
            ZoomStep::Reset => self.renderer.reset_view(),
        }
    }

    /// An arrow key moves a node, else the stage.
    pub fn move_by_arrow_key(&mut self, key: &str, node: Option<u32>) {
        let (x, y) = match key {
            "ArrowLeft" => (-STEP, 0.0),
            "ArrowRight" => (STEP, 0.0),
            "ArrowUp" => (0.0, -STEP),
            "ArrowDown" => (0.0, STEP),
            _ => return,
        };
        match node.and_then(|node| self.renderer.layout.position_of(node).map(|place| (node, place))) {
            Some((node, place)) => self.put_node(node, (place.x + x, place.y + y)),
            None => self.pan(-x * 2.0, -y * 2.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::Target;

    use super::*;
    use crate::run::session::Session;

    /// Raft, laid out on 800 × 600.
    fn stage_state() -> (Run, StageState) {
        let session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        let run = Run::with_session(session);
        let mut stage_state = StageState::default();
        stage_state.renderer.update_layout(&run.frame, 800.0, 600.0);
        (run, stage_state)
    }

    fn pointer(phase: PointerPhase, (x, y): (f64, f64)) -> PointerInput {
        PointerInput { phase, id: 1, x, y, is_touch: true }
    }

    fn place(run: &Run, stage_state: &StageState, name: &str) -> (f64, f64) {
        let place =
            run.node_id(name).and_then(|id| stage_state.renderer.layout.position_of(id)).expect("laid out");
        (place.x, place.y)
    }

    /// Presses, moves and lets go.
    fn stroke(
        run: &Run,
        stage_state: &mut StageState,
        from: (f64, f64),
        to: (f64, f64),
    ) -> Option<GestureResult> {
        stage_state.on_pointer_down_or_move(pointer(PointerPhase::Down, from), &run.frame);
        stage_state.on_pointer_down_or_move(pointer(PointerPhase::Move, to), &run.frame);
        assert!(stage_state.is_pressed());
        stage_state.on_pointer_up(pointer(PointerPhase::Up, to))
    }

    #[test]
    fn a_press_is_a_click_or_moves_a_node_or_the_stage() {
        let (run, mut stage_state) = stage_state();
        let n1 = place(&run, &stage_state, "n1");
        assert_eq!(
            stroke(&run, &mut stage_state, n1, (n1.0 + 2.0, n1.1)),
            Some(GestureResult::Click { x: n1.0 + 2.0, y: n1.1 })
        );
        assert_eq!(stage_state.hit_test(&run, n1.0, n1.1), Some(Hit::Node("n1".to_owned())));
        assert_eq!(stroke(&run, &mut stage_state, n1, (400.0, 300.0)), None);
        stage_state.renderer.update_layout(&run.frame, 800.0, 600.0);
        assert!(distance(place(&run, &stage_state, "n1"), (400.0, 300.0)) < 1.0);
        assert_eq!(stroke(&run, &mut stage_state, (3.0, 3.0), (23.0, 3.0)), None);
        assert!((stage_state.renderer.camera.x - 20.0).abs() < 1e-9);
        stage_state.update(StageMsg::Zoom(ZoomStep::Reset), &run);
        assert!(stage_state.renderer.moved_nodes.is_empty() && stage_state.renderer.camera.is_identity());
    }

    #[test]
    fn an_armed_tool_makes_a_fault_of_clicks_and_lines() {
        let (run, mut stage_state) = stage_state();
        let arm = |kind: &str| StageMsg::SelectTool(Some(kind.to_owned()));
        let hit = |name: &str| StageMsg::Click(Some(Hit::Node(name.to_owned())));
        assert_eq!(stage_state.update(hit("n2"), &run), None, "no tool is armed");
        stage_state.update(arm("crash"), &run);
        stage_state.update(StageMsg::SetToolDuration("2s".to_owned()), &run);
        let fault = stage_state.update(hit("n2"), &run).expect("a fault");
        assert_eq!((fault.kind.as_str(), fault.target), ("crash", Target::Node("n2".to_owned())));
        stage_state.update(arm("crash"), &run);
        assert!(stage_state.tool.is_none(), "the same again puts it away");
        stage_state.update(arm("partition"), &run);
        let line = ((400.0, 10.0), (400.0, 590.0));
        assert_eq!(stroke(&run, &mut stage_state, line.0, line.1), Some(GestureResult::LineDrawn(line)));
        stage_state.update(hit("n2"), &run);
        assert!(stage_state.update(StageMsg::ApplyTool, &run).is_some());
    }

    #[test]
    fn the_legend_has_what_is_on_the_stage_and_was_just_now() {
        let (run, mut stage_state) = stage_state();
        let message = |kind: u8, lost: bool| netsplit_lab::MessageFrame { kind, lost, ..Default::default() };
        let busy = Frame { messages: vec![message(2, false), message(0, true)], ..run.frame.clone() };
        stage_state.update_legend(&busy, true, 100.0, false);
        assert!(
            stage_state.legend_shows(Some(2))
                && stage_state.legend_shows(Some(0))
                && stage_state.legend_shows(None)
                && !stage_state.legend_shows(Some(1))
        );
        stage_state.update_legend(&run.frame, true, 2000.0, false);
        assert!(stage_state.legend_shows(Some(2)));
        // Where time stands still, nothing but what is there.
        stage_state.update_legend(&run.frame, false, 2001.0, true);
        assert!(stage_state.legend_shows(Some(0)), "somebody reads it");
        stage_state.update_legend(&run.frame, false, 2001.0, false);
        assert!(!stage_state.legend_shows(Some(2)) && !stage_state.legend_shows(None));
    }

    #[test]
    fn a_finger_that_rests_opens_a_menu_and_does_not_choose_in_it() {
        let (run, mut stage_state) = stage_state();
        let n1 = place(&run, &stage_state, "n1");
        stage_state.on_pointer_down_or_move(pointer(PointerPhase::Down, n1), &run.frame);
        assert_eq!(stage_state.take_long_press(), Some(n1));
        stage_state.open_menu(Hit::Node("n1".to_owned()), n1.0, n1.1);
        assert!(stage_state.menu_locked && stage_state.take_long_press().is_none());
        assert_eq!(stage_state.on_pointer_up(pointer(PointerPhase::Up, n1)), None);
        stage_state.open_menu(Hit::Node("n1".to_owned()), n1.0, n1.1);
        assert!(!stage_state.menu_locked, "no finger is down");
    }
}
