//! The stage as hands have it: what pointers come to, the armed tool, the open menu, the node where the arrows are. Plain
//! Rust.

use netsplit_lab::Frame;
use netsplit_lab::numbers::typed;
use netsplit_lab::scenario::catalogue::TargetKind;
use netsplit_lab::scenario::{Duration, Fault};
use serde_json::Value;

use super::run::Run;
use super::tool::{Aim, Hit};
use crate::stage::draw::{Line, Overlay, Stage};
use crate::stage::hit;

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
pub enum StageDeed {
    /// Arms a tool, or none.
    Arm(Option<String>),
    /// An amount of the armed tool.
    Amount(String, Value),
    /// How long what the armed tool does lasts, as text.
    Lasts(String),
    /// What is picked is all.
    Finish,
    /// A click on something.
    Hit(Option<Hit>),
    /// A pointer.
    Pointer(Pointer),
    /// A step of magnification; none for the whole layout, tidy.
    Magnify(Option<bool>),
    /// The menu is done.
    Menu,
}

/// What a pointer did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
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
pub struct Pointer {
    /// What it did.
    pub phase: Phase,
    /// The browser's number for it.
    pub id: i32,
    /// Where (px).
    pub x: f64,
    /// Where (px).
    pub y: f64,
    /// It is a finger.
    pub touch: bool,
}

/// A menu of what can be done to something on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    /// What it is about.
    pub hit: Hit,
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
    Press((f64, f64), Option<u32>),
    /// The stage is being moved.
    Pan((f64, f64)),
    /// A node is being moved.
    Node(u32),
    /// A line is being drawn from there.
    Cut((f64, f64)),
    /// One end of a partition's line is being moved: the fault's index and the other end.
    End(usize, (f64, f64)),
    /// Two fingers.
    Pinch,
}

/// What a press came to when it ended (px).
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Stroke {
    /// A click.
    Click(f64, f64),
    /// A line was drawn.
    Cut(Line),
    /// The line of a partition was put elsewhere: the fault's index, and where it is now.
    Moved(usize, Line),
}

/// The stage with what hands have on it.
#[derive(Default)]
pub struct Scene {
    /// The picture: its layout and how that is looked at.
    pub stage: Stage,
    /// What is drawn besides the run.
    pub overlay: Overlay,
    /// The armed tool.
    pub aim: Option<Aim>,
    /// The open menu.
    pub menu: Option<Menu>,
    /// A finger has opened the menu and is still on it, or was just now: it does not choose yet.
    pub held: bool,
    /// The node of a crowd that Tab stops at.
    pub roamed: u32,
    /// Kinds of message that were on the stage a moment ago, by their numbers, and when last (wall ms).
    kinds: Vec<(u8, f64)>,
    /// The same of lost ones.
    lost: Option<f64>,
    gesture: Gesture,
    /// The latest press was a finger's.
    touched: bool,
    fingers: Vec<(i32, (f64, f64))>,
}

fn apart(a: (f64, f64), b: (f64, f64)) -> f64 {
    let (x, y) = (a.0 - b.0, a.1 - b.1);
    (x * x + y * y).sqrt()
}

impl Scene {
    /// Does something to the armed tool, or to how the stage is looked at. Gives the fault that this comes to.
    pub fn does(&mut self, deed: StageDeed, run: &Run) -> Option<Fault> {
        match (deed, self.aim.as_mut()) {
            (StageDeed::Arm(kind), _) => self.arm(kind, run),
            (StageDeed::Magnify(closer), _) => self.magnify(closer),
            (StageDeed::Amount(id, value), Some(aim)) => drop(aim.params.insert(id, value)),
            (StageDeed::Lasts(text), Some(aim)) => {
                aim.lasts = typed(&text).parse::<Duration>().ok().filter(|d| d.0 > 0);
            }
            (StageDeed::Finish, Some(aim)) => return aim.finish(),
            (StageDeed::Hit(Some(hit)), Some(aim)) => return aim.click(&hit),
            _ => {}
        }
        None
    }

    /// Arms a tool; the armed one again is put away.
    fn arm(&mut self, kind: Option<String>, run: &Run) {
        let again = self.aim.as_ref().map(|aim| &aim.decl.kind) == kind.as_ref();
        self.aim = kind.filter(|_| !again).and_then(|kind| run.tool(&kind)).map(Aim::new);
        self.overlay.drag = None;
    }

    /// A drag draws a cut.
    fn cutting(&self) -> bool {
        self.aim.as_ref().is_some_and(|aim| aim.decl.target == TargetKind::Groups)
    }

    /// Looks at what is on the stage (wall ms). While time passes, a kind is remembered for a moment: a legend that changes with
    /// each message cannot be read. While somebody is `reading` it, it stays as it is: no word moves away from under a pointer.
    pub fn look(&mut self, frame: &Frame, playing: bool, wall: f64, reading: bool) {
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
    pub fn shows(&self, kind: Option<usize>) -> bool {
        kind.map_or(self.lost.is_some(), |kind| {
            self.kinds.iter().any(|(known, _)| usize::from(*known) == kind)
        })
    }

    /// What is at a point: a node, else a message, else a link that is drawn.
    pub fn at(&self, run: &Run, x: f64, y: f64) -> Option<Hit> {
        let frame = &run.frame;
        if let Some(node) = hit::node(&self.stage.layout, x, y).and_then(|at| frame.nodes.get(at)) {
            return Some(Hit::Node(node.name.clone()));
        }
        if let Some(found) = hit::message(&self.stage.glyphs, x, y).and_then(|at| frame.messages.get(at)) {
            return Some(Hit::Message(run.named(found).id)).filter(|_| !found.lost);
        }
        let (a, b) = hit::link(&self.stage.layout, &self.stage.drawn_links, x, y)?;
        let name = |id: u32| frame.nodes.iter().find(|node| node.id == id).map(|node| node.name.clone());
        Some(Hit::Link(name(a)?, name(b)?))
    }

    /// A pointer is down.
    pub fn pressed(&self) -> bool {
        !self.fingers.is_empty()
    }

    /// A pointer went down, or moved while it was.
    pub fn moves(&mut self, pointer: Pointer, frame: &Frame) {
        let at = (pointer.x, pointer.y);
        match pointer.phase {
            Phase::Down => self.press(pointer, at, frame),
            _ => self.drag(pointer, at),
        }
    }

    fn press(&mut self, pointer: Pointer, at: (f64, f64), frame: &Frame) {
        self.fingers.retain(|(id, _)| *id != pointer.id);
        self.fingers.push((pointer.id, at));
        self.overlay.drag = None;
        self.touched = pointer.touch;
        let end = || {
            let lines = self.stage.lines.iter();
            let free = lines.filter(|_| self.aim.is_none());
            free.flat_map(|(fault, (a, b))| [(*fault, *a, *b), (*fault, *b, *a)])
                .find(|(_, end, _)| apart(*end, at) < GRIP)
        };
        let node = || {
            let found = hit::node(&self.stage.layout, at.0, at.1);
            found.and_then(|at| frame.nodes.get(at)).map(|node| node.id)
        };
        self.gesture = match (self.fingers.len(), end()) {
            (1, Some((fault, _, other))) => Gesture::End(fault, other),
            (1, None) => Gesture::Press(at, node()),
            _ => Gesture::Pinch,
        };
    }

    fn drag(&mut self, pointer: Pointer, at: (f64, f64)) {
        let Some(finger) = self.fingers.iter().position(|(id, _)| *id == pointer.id) else { return };
        let last = std::mem::replace(&mut self.fingers[finger].1, at);
        if let Gesture::Press(from, node) = self.gesture {
            if apart(from, at) < CLICK {
                return;
            }
            self.gesture = match node {
                _ if self.cutting() => Gesture::Cut(from),
                Some(node) if self.aim.is_none() => Gesture::Node(node),
                _ => Gesture::Pan(from),
            };
        }
        match self.gesture {
            Gesture::Pan(from) => {
                self.pan(at.0 - from.0, at.1 - from.1);
                self.gesture = Gesture::Pan(at);
            }
            Gesture::Node(node) => self.put_node(node, at),
            Gesture::Cut(from) | Gesture::End(_, from) => self.overlay.drag = Some((from, at)),
            Gesture::Pinch => {
                let other = self.fingers.iter().find(|(id, _)| *id != pointer.id);
                let Some((_, other)) = other.copied() else { return };
                let middle = |a: (f64, f64)| ((a.0 + other.0) / 2.0, (a.1 + other.1) / 2.0);
                let (old, new) = (middle(last), middle(at));
                self.pan(new.0 - old.0, new.1 - old.1);
                self.zoom(new, apart(at, other) / apart(last, other).max(1.0));
            }
            Gesture::Idle | Gesture::Press(..) => {}
        }
    }

    /// A pointer came up, or was taken away: what its press came to.
    pub fn releases(&mut self, pointer: Pointer) -> Option<Stroke> {
        let at = (pointer.x, pointer.y);
        self.fingers.retain(|(id, _)| *id != pointer.id);
        self.overlay.drag = None;
        match std::mem::take(&mut self.gesture) {
            _ if pointer.phase == Phase::Cancel => None,
            Gesture::Press(..) => Some(Stroke::Click(at.0, at.1)),
            Gesture::Cut(from) => Some(Stroke::Cut((from, at))),
            Gesture::End(fault, from) if apart(from, at) > CLICK => Some(Stroke::Moved(fault, (from, at))),
            _ => None,
        }
    }

    /// What is pressed comes to nothing.
    pub fn let_go(&mut self) {
        self.gesture = Gesture::Idle;
    }

    /// Where a finger rests on the stage (px); its press is none any more.
    pub fn rests(&mut self) -> Option<(f64, f64)> {
        let Gesture::Press(at, _) = self.gesture else { return None };
        if !self.touched {
            return None;
        }
        self.let_go();
        Some(at)
    }

    /// Opens the menu of something, at a point of the page (px).
    pub fn open_menu(&mut self, hit: Hit, x: f64, y: f64) {
        self.menu = Some(Menu { hit, x, y });
        self.held = self.touched && self.pressed();
    }

    /// A line on the stage as the layout has it, whatever the camera does.
    pub fn laid(&self, line: Line) -> Line {
        (self.stage.camera.meant(line.0), self.stage.camera.meant(line.1))
    }

    fn pan(&mut self, x: f64, y: f64) {
        self.stage.camera.x += x;
        self.stage.camera.y += y;
        self.stage.stale = true;
    }

    /// Magnifies by a factor; what is at a point (px) stays there.
    pub fn zoom(&mut self, at: (f64, f64), factor: f64) {
        self.stage.camera.zoom_at(at.0, at.1, factor);
        self.stage.stale = true;
    }

    fn put_node(&mut self, node: u32, at: (f64, f64)) {
        let (x, y) = self.stage.camera.meant(at);
        let (width, height) = (self.stage.layout.width.max(1.0), self.stage.layout.height.max(1.0));
        let place = ((x / width).clamp(0.02, 0.98), (y / height).clamp(0.02, 0.98));
        self.stage.moved.insert(node, place);
        self.stage.stale = true;
    }

    /// A step of magnification about the middle; none for the whole layout as it was.
    fn magnify(&mut self, closer: Option<bool>) {
        let middle = (self.stage.layout.width / 2.0, self.stage.layout.height / 2.0);
        match closer {
            Some(true) => self.zoom(middle, FACTOR),
            Some(false) => self.zoom(middle, 1.0 / FACTOR),
            None => self.stage.tidy(),
        }
    }

    /// An arrow key moves a node, else the stage.
    pub fn shift(&mut self, key: &str, node: Option<u32>) {
        let (x, y) = match key {
            "ArrowLeft" => (-STEP, 0.0),
            "ArrowRight" => (STEP, 0.0),
            "ArrowUp" => (0.0, -STEP),
            "ArrowDown" => (0.0, STEP),
            _ => return,
        };
        match node.and_then(|node| self.stage.layout.of(node).map(|place| (node, place))) {
            Some((node, place)) => self.put_node(node, (place.x + x, place.y + y)),
            None => self.pan(-x * 2.0, -y * 2.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::session::Session;
    use netsplit_lab::default_scenario;
    use netsplit_lab::scenario::Target;

    /// Raft, laid out on 800 × 600.
    fn scene() -> (Run, Scene) {
        let session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
        let run = Run::of(session);
        let mut scene = Scene::default();
        scene.stage.place(&run.frame, 800.0, 600.0);
        (run, scene)
    }

    fn pointer(phase: Phase, (x, y): (f64, f64)) -> Pointer {
        Pointer { phase, id: 1, x, y, touch: true }
    }

    fn place(run: &Run, scene: &Scene, name: &str) -> (f64, f64) {
        let place = run.node(name).and_then(|id| scene.stage.layout.of(id)).expect("laid out");
        (place.x, place.y)
    }

    /// Presses, moves and lets go.
    fn stroke(run: &Run, scene: &mut Scene, from: (f64, f64), to: (f64, f64)) -> Option<Stroke> {
        scene.moves(pointer(Phase::Down, from), &run.frame);
        scene.moves(pointer(Phase::Move, to), &run.frame);
        assert!(scene.pressed());
        scene.releases(pointer(Phase::Up, to))
    }

    #[test]
    fn a_press_is_a_click_or_moves_a_node_or_the_stage() {
        let (run, mut scene) = scene();
        let n1 = place(&run, &scene, "n1");
        assert_eq!(stroke(&run, &mut scene, n1, (n1.0 + 2.0, n1.1)), Some(Stroke::Click(n1.0 + 2.0, n1.1)));
        assert_eq!(scene.at(&run, n1.0, n1.1), Some(Hit::Node("n1".to_owned())));
        assert_eq!(stroke(&run, &mut scene, n1, (400.0, 300.0)), None);
        scene.stage.place(&run.frame, 800.0, 600.0);
        assert!(apart(place(&run, &scene, "n1"), (400.0, 300.0)) < 1.0);
        assert_eq!(stroke(&run, &mut scene, (3.0, 3.0), (23.0, 3.0)), None);
        assert!((scene.stage.camera.x - 20.0).abs() < 1e-9);
        scene.does(StageDeed::Magnify(None), &run);
        assert!(scene.stage.moved.is_empty() && scene.stage.camera.plain());
    }

    #[test]
    fn an_armed_tool_makes_a_fault_of_clicks_and_lines() {
        let (run, mut scene) = scene();
        let arm = |kind: &str| StageDeed::Arm(Some(kind.to_owned()));
        let hit = |name: &str| StageDeed::Hit(Some(Hit::Node(name.to_owned())));
        assert_eq!(scene.does(hit("n2"), &run), None, "no tool is armed");
        scene.does(arm("crash"), &run);
        scene.does(StageDeed::Lasts("2s".to_owned()), &run);
        let fault = scene.does(hit("n2"), &run).expect("a fault");
        assert_eq!((fault.kind.as_str(), fault.target), ("crash", Target::Node("n2".to_owned())));
        scene.does(arm("crash"), &run);
        assert!(scene.aim.is_none(), "the same again puts it away");
        scene.does(arm("partition"), &run);
        let line = ((400.0, 10.0), (400.0, 590.0));
        assert_eq!(stroke(&run, &mut scene, line.0, line.1), Some(Stroke::Cut(line)));
        scene.does(hit("n2"), &run);
        assert!(scene.does(StageDeed::Finish, &run).is_some());
    }

    #[test]
    fn the_legend_has_what_is_on_the_stage_and_was_just_now() {
        let (run, mut scene) = scene();
        let message = |kind: u8, lost: bool| netsplit_lab::MessageFrame { kind, lost, ..Default::default() };
        let busy = Frame { messages: vec![message(2, false), message(0, true)], ..run.frame.clone() };
        scene.look(&busy, true, 100.0, false);
        assert!(scene.shows(Some(2)) && scene.shows(Some(0)) && scene.shows(None) && !scene.shows(Some(1)));
        scene.look(&run.frame, true, 2000.0, false);
        assert!(scene.shows(Some(2)));
        // Where time stands still, nothing but what is there.
        scene.look(&run.frame, false, 2001.0, true);
        assert!(scene.shows(Some(0)), "somebody reads it");
        scene.look(&run.frame, false, 2001.0, false);
        assert!(!scene.shows(Some(2)) && !scene.shows(None));
    }

    #[test]
    fn a_finger_that_rests_opens_a_menu_and_does_not_choose_in_it() {
        let (run, mut scene) = scene();
        let n1 = place(&run, &scene, "n1");
        scene.moves(pointer(Phase::Down, n1), &run.frame);
        assert_eq!(scene.rests(), Some(n1));
        scene.open_menu(Hit::Node("n1".to_owned()), n1.0, n1.1);
        assert!(scene.held && scene.rests().is_none());
        assert_eq!(scene.releases(pointer(Phase::Up, n1)), None);
        scene.open_menu(Hit::Node("n1".to_owned()), n1.0, n1.1);
        assert!(!scene.held, "no finger is down");
    }
}
