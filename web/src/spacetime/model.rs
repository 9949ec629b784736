//! The space-time diagram: which part of the run it shows, what is selected, where things are. Plain Rust.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_lab::causes::{Past, Step};
use netsplit_lab::spacetime::{Dot, Lane, Making, SpaceTime, row};
use netsplit_lab::{Experiment, causes};

/// Most events in a picture.
const MOST: usize = 20_000;
/// Events that it shows at first.
const SHOWN: u64 = 160;
/// The shortest and the longest part that it shows (ns).
const SPANS: (u64, u64) = (20_000, 120_000_000_000);
/// Where in the picture the cursor is put when it left.
const CURSOR: f64 = 0.72;
/// Room at the left for names, above for the axis, and around (px).
pub const MARGIN_LEFT: f64 = 58.0;
/// Room for the axis (px).
pub const MARGIN_TOP: f64 = 70.0;
/// Room at the right (px).
pub const MARGIN_RIGHT: f64 = 20.0;
/// Room below (px).
pub const MARGIN_BOTTOM: f64 = 14.0;
/// A click is meant for an event that is so near (px).
const NEAR: f64 = 14.0;

/// What a hand does to the diagram.
#[derive(Clone, Debug, PartialEq)]
pub enum DiagramMsg {
    /// Selects an event by its number.
    SelectEvent(u64),
    /// Selects what is at a place (px), or nothing.
    Click { x: f64, y: f64 },
    /// Nothing is selected any more.
    ClearSelection,
    /// To the next event of the lane, or the previous one.
    StepAlongLane { forward: bool },
    /// To the other end of a message: where it arrives, or where it was sent.
    FollowMessage { forward: bool },
    /// Closer, or farther away; around a share of the width.
    Zoom { zoom_in: bool, anchor: f64 },
    /// By this factor closer; around a share of the width.
    Scale { factor: f64, anchor: f64 },
    /// Moved by a share of the width.
    Pan(f64),
    /// The cursor goes to the selected event.
    GoToSelected,
    /// Older causes of the chain.
    LoadOlderCauses,
    /// Saved as a file: "svg", "png", "stage-svg", "stage-png", "jsonl", "shiviz", "csv", "prometheus".
    Export(&'static str),
}

impl DiagramMsg {
    /// It comes many times a second: only the picture is to be made anew at once.
    pub fn is_continuous(&self) -> bool {
        matches!(self, Self::Scale { .. } | Self::Pan(_))
    }
}

/// From (ns), to (ns), and the frontier (ns) where it goes so far: there will be more.
type Part = (u64, u64, u64);

/// Counters that tell the image cache what changed.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct DiagramVersion {
    /// Incremented when the run or its lanes change, so that an old image no longer lines up.
    pub layout: u64,
    /// Incremented whenever the data is rebuilt.
    pub data: u64,
}

/// A pointer that is pressed on the diagram.
#[derive(Clone, Copy)]
pub struct DiagramPress {
    /// Its last x coordinate (px).
    pub x: f64,
    /// Whether it has moved far enough to count as a drag.
    pub dragged: bool,
}

/// The diagram.
#[derive(Default)]
pub struct Diagram {
    /// What is shown.
    pub data: SpaceTime,
    /// From where (ns), and how much (ns).
    pub window_start: u64,
    /// How much of time is shown (ns); 0 before it was shown first.
    pub window_length: u64,
    /// The selected event and what happened before it.
    pub causal_past: Option<Past>,
    /// What `data` was made of.
    built: Option<Part>,
    /// What is being made to take its place.
    pending_build: Option<(Part, Box<Making>)>,
    cursor: u64,
    /// Which run, and which making of its diagram.
    pub version: DiagramVersion,
    /// It is to be drawn anew.
    pub needs_redraw: bool,
    /// It has been moved since what it shows was made.
    pub panning: bool,
    /// The fingers on it: which, and where (px).
    pub touches: Rc<RefCell<Vec<(i32, f64)>>>,
    /// Where the pointer that drags it was (px), and whether it has moved.
    pub press: Rc<Cell<Option<DiagramPress>>>,
}

impl Diagram {
    /// The run has become another one.
    pub fn invalidate(&mut self) {
        (self.built, self.pending_build, self.causal_past, self.needs_redraw) = (None, None, None, true);
        self.version.layout += 1;
    }

    /// Another run is open.
    pub fn reset(&mut self) {
        let (fingers, held) = (self.touches.clone(), self.press.clone());
        *self = Self {
            needs_redraw: true,
            version: DiagramVersion { layout: self.version.layout + 1, data: 0 },
            touches: fingers,
            press: held,
            ..Self::default()
        };
    }

    /// Does something to a picture of this size (px). Gives the event that this selects.
    pub fn update(&mut self, msg: &DiagramMsg, x: &Experiment, size: (f64, f64)) -> Option<u64> {
        self.panning |= msg.is_continuous();
        let picked = match *msg {
            DiagramMsg::SelectEvent(event) => Some(event),
            DiagramMsg::Click { x, y } => self.event_at(x, y, size),
            DiagramMsg::StepAlongLane { forward } => return self.next_on_lane(forward),
            DiagramMsg::FollowMessage { forward } => return self.other_end_of_message(forward),
            DiagramMsg::Zoom { zoom_in: closer, anchor: share } => {
                return self.looked(|it| it.zoom(closer, share));
            }
            DiagramMsg::Scale { factor, anchor: share } => return self.looked(|it| it.scale(factor, share)),
            DiagramMsg::Pan(share) => return self.looked(|it| it.pan(share)),
            DiagramMsg::LoadOlderCauses => {
                self.load_older_causes(x);
                return None;
            }
            DiagramMsg::ClearSelection => None,
            DiagramMsg::GoToSelected | DiagramMsg::Export(_) => return None,
        };
        if picked.is_none() {
            self.causal_past = None;
            self.needs_redraw = true;
        }
        picked
    }

    /// Another part of the run is shown: nothing is selected by that.
    fn looked(&mut self, look: impl FnOnce(&mut Self)) -> Option<u64> {
        look(self);
        self.needs_redraw = true;
        None
    }

    /// Makes what is shown, if that is another part of the run by now.
    pub fn build_now(&mut self, x: &Experiment) {
        while !self.start_build(x) {
            self.continue_build(x, u64::MAX);
        }
        self.continue_build(x, u64::MAX);
    }

    /// Begins to make what is shown, if that is another part of the run by now. False where an earlier part that
    /// touches it is still being made: that is shown first, or a hand that never rests would never see anything.
    pub fn start_build(&mut self, x: &Experiment) -> bool {
        let now = x.now();
        if self.window_length == 0 {
            self.window_length = (SHOWN * now / x.events().max(1)).clamp(SPANS.0, SPANS.1);
            self.cursor = u64::MAX;
        }
        if self.cursor != now {
            self.cursor = now;
            let edge = self.window_length / 50;
            if now < self.window_start || now > (self.window_start + self.window_length).saturating_sub(edge)
            {
                self.window_start = now.saturating_sub((self.window_length as f64 * CURSOR) as u64);
            }
        }
        // Only what was simulated can be shown.
        let to = (self.window_start + self.window_length).min(x.frontier());
        let wanted = (self.window_start, to, if to == x.frontier() { to } else { 0 });
        match &self.pending_build {
            Some((part, _)) if *part == wanted => true,
            Some((part, _)) if part.0 < to && self.window_start < part.1 => false,
            _ => {
                let new = || (wanted, Box::new(Making::new(x, self.window_start, to, MOST)));
                self.pending_build = (self.built != Some(wanted)).then(new);
                true
            }
        }
    }

    /// Simulates so many events for what is being made; true where it is there now.
    pub fn continue_build(&mut self, x: &Experiment, budget: u64) -> bool {
        let Some((part, mut making)) = self.pending_build.take() else { return false };
        if !making.go_on(x, budget) {
            self.pending_build = Some((part, making));
            return false;
        }
        let before = self.data.lanes.len();
        (self.built, self.data, self.needs_redraw) = (Some(part), making.done(x), true);
        self.version.data += 1;
        // With other lanes an older image has things elsewhere.
        self.version.layout += u64::from(before != self.data.lanes.len());
        true
    }

    /// Whether something is being made.
    pub fn is_building(&self) -> bool {
        self.pending_build.is_some()
    }

    /// The selected event's number.
    pub fn selected_event(&self) -> Option<u64> {
        self.causal_past.as_ref().map(|past| past.event)
    }

    /// Selects an event; the picture moves where it is outside.
    pub fn select_event(&mut self, x: &Experiment, event: u64) {
        let first = self.data.events.first().map_or(event, |dot| dot.event).min(event);
        let near = event.saturating_sub(causes::NEAR);
        self.causal_past = causes::past(x, event, first.max(near));
        self.needs_redraw = true;
        if let Some(last) = self.causal_past.as_ref().and_then(|past| past.chain.last())
            && (last.time < self.window_start || last.time > self.window_start + self.window_length)
        {
            self.window_start = last.time.saturating_sub(self.window_length / 2);
            self.build_now(x);
        }
    }

    /// Adds older causes to the chain.
    pub fn load_older_causes(&mut self, x: &Experiment) {
        let Some(past) = self.causal_past.as_mut() else { return };
        let mut chain = causes::chain(x, past.older, causes::STEPS);
        past.older = chain.first().map_or(0, |step| step.cause);
        chain.append(&mut past.chain);
        past.chain = chain;
        self.needs_redraw = true;
    }

    fn dot(&self, event: u64) -> Option<&Dot> {
        let at = self.data.events.partition_point(|dot| dot.event < event);
        self.data.events.get(at).filter(|dot| dot.event == event)
    }

    /// The event that the keys start from: the selected one, or the last one up to the cursor.
    fn start(&self) -> Option<&Dot> {
        match self.selected_event() {
            Some(event) => self.dot(event),
            None => {
                let up_to = self.data.events.partition_point(|dot| dot.time <= self.cursor);
                self.data.events[..up_to].iter().rev().find(|dot| dot.node != u32::MAX)
            }
        }
    }

    /// The next event of the lane, or the previous one.
    pub fn next_on_lane(&self, forward: bool) -> Option<u64> {
        let here = self.start()?;
        if self.causal_past.is_none() {
            return Some(here.event);
        }
        let own = |dot: &&Dot| dot.node == here.node;
        let at = self.data.events.partition_point(|dot| dot.event < here.event);
        let found = if forward {
            self.data.events.get(at + 1..)?.iter().find(own)
        } else {
            self.data.events[..at].iter().rev().find(own)
        };
        found.map(|dot| dot.event)
    }

    /// Where what the event sent arrives first, or else what it caused; backwards where it was caused.
    pub fn other_end_of_message(&self, forward: bool) -> Option<u64> {
        let here = self.start()?;
        if !forward {
            return Some(here.cause).filter(|cause| *cause > 0);
        }
        let arrived = self.data.arrows.iter().find(|arrow| arrow.cause == here.event && arrow.event > 0);
        let caused = || self.data.events.iter().find(|dot| dot.cause == here.event).map(|dot| dot.event);
        arrived.map(|arrow| arrow.event).or_else(caused)
    }

    /// Shows more or less of time; the instant at this share of the width stays where it is.
    pub fn zoom(&mut self, closer: bool, share: f64) {
        self.scale(if closer { 1.5 } else { 1.0 / 1.5 }, share);
    }

    /// Shows less of time by a factor, or more where it is below 1.
    pub fn scale(&mut self, factor: f64, share: f64) {
        let fixed = self.window_start as f64 + self.window_length as f64 * share;
        let span = self.window_length as f64 / factor.clamp(0.01, 100.0);
        self.window_length = (span as u64).clamp(SPANS.0, SPANS.1);
        self.window_start = (fixed - self.window_length as f64 * share).max(0.0) as u64;
    }

    /// Moves by a share of the width.
    pub fn pan(&mut self, share: f64) {
        self.window_start = (self.window_start as f64 + self.window_length as f64 * share).max(0.0) as u64;
    }

    /// The selected event as a step.
    pub fn selected_step(&self) -> Option<&Step> {
        let past = self.causal_past.as_ref()?;
        past.chain.iter().find(|step| step.event == past.event)
    }

    /// The event at a place (px) in a picture of this size.
    pub fn event_at(&self, x: f64, y: f64, size: (f64, f64)) -> Option<u64> {
        let places = self.projection(size);
        let far = |dot: &&Dot| {
            let (dx, dy) = (places.x(dot.time) - x, places.y(dot.node) - y);
            dx * dx + dy * dy
        };
        let dots = self.data.events.iter().filter(|dot| dot.node != u32::MAX);
        let found = dots.min_by(|a, b| far(a).total_cmp(&far(b)));
        found.filter(|dot| far(dot) <= NEAR * NEAR).map(|dot| dot.event)
    }

    /// The share of what is shown that a place is at (px), in a picture so wide.
    pub fn fraction_at(x: f64, width: f64) -> f64 {
        ((x - MARGIN_LEFT) / (width - MARGIN_LEFT - MARGIN_RIGHT).max(1.0)).clamp(0.0, 1.0)
    }

    /// Where things are in a picture of this size.
    pub fn projection(&self, size: (f64, f64)) -> Projection<'_> {
        self.projection_for((self.window_start, self.window_length), size)
    }

    /// Where things would be if it showed another part: from where (ns), and how much (ns).
    pub fn projection_for(&self, (from, span): (u64, u64), size: (f64, f64)) -> Projection<'_> {
        let lanes = &self.data.lanes[..];
        Projection {
            from: from as f64,
            scale: (size.0 - MARGIN_LEFT - MARGIN_RIGHT).max(1.0) / span.max(1) as f64,
            lane_height: (size.1 - MARGIN_TOP - MARGIN_BOTTOM).max(1.0) / lanes.len().max(1) as f64,
            lanes,
        }
    }
}

/// Consecutive steps of a causal chain, together with their immediate repetitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CauseGroup {
    /// The index of the first step in the chain.
    pub start: usize,
    pub len: usize,
    /// How many more times the same steps follow.
    pub repeats: usize,
}

/// Longest round of causes that is recognised: a heartbeat there and back is four steps.
const ROUND: usize = 6;

/// A chain of causes in parts. Where the same steps come again and again, as heartbeats do, they are told once; the last step
/// is never among them, for it is what was asked.
pub fn group_repeated_causes(chain: &[Step]) -> Vec<CauseGroup> {
    // Numbers in sentences (terms, entries) count on.
    let same = |a: &Step, b: &Step| {
        let words = |step: &Step| step.sentence.replace(|c: char| c.is_ascii_digit(), "");
        a.node == b.node && a.kind == b.kind && a.message == b.message && words(a) == words(b)
    };
    let last = chain.len().saturating_sub(1);
    let mut rounds = Vec::new();
    let mut at = 0;
    while at < chain.len() {
        let again = |long: usize| {
            let next = |step: usize| {
                let (one, other) = (chain.get(step), chain.get(step + long).filter(|_| step + long < last));
                one.zip(other).is_some_and(|(one, other)| same(one, other))
            };
            (at..).take_while(|step| next(*step)).count() / long
        };
        let found = (1..=ROUND).map(|long| (long, again(long))).find(|(_, times)| *times > 1);
        let (long, times) = found.unwrap_or((1, 0));
        rounds.push(CauseGroup { start: at, len: long, repeats: times });
        at += long * (times + 1);
    }
    rounds
}

/// From instants and nodes to places in the picture (px).
#[derive(Clone, Copy, Debug)]
pub struct Projection<'a> {
    from: f64,
    scale: f64,
    lanes: &'a [Lane],
    /// Height of a lane.
    pub lane_height: f64,
}

impl Projection<'_> {
    /// Of an instant (ns).
    pub fn x(&self, time: u64) -> f64 {
        MARGIN_LEFT + (time as f64 - self.from) * self.scale
    }

    /// Of a node's line.
    pub fn y(&self, node: u32) -> f64 {
        MARGIN_TOP + self.lane_height * (row(self.lanes, node) as f64 + 0.5)
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;

    use super::*;

    fn raft() -> (Experiment, Diagram) {
        let mut x = Experiment::open(&default_scenario("leader_election", "raft")).expect("valid");
        x.seek(3_000_000_000);
        let mut diagram = Diagram::default();
        diagram.build_now(&x);
        (x, diagram)
    }

    #[test]
    fn initial_window_shows_the_cursor_and_a_readable_number_of_events() {
        let (mut x, mut diagram) = raft();
        let shown = |d: &Diagram| d.window_start <= d.cursor && d.cursor <= d.window_start + d.window_length;
        assert!(shown(&diagram) && (40..400).contains(&diagram.data.events.len()));
        x.seek(1_000_000_000);
        diagram.build_now(&x);
        assert!(shown(&diagram) && diagram.cursor == 1_000_000_000);
        // Zooming keeps the instant under the pointer.
        let before = diagram.projection((800.0, 400.0)).x(1_000_000_000);
        diagram.zoom(true, (before - MARGIN_LEFT) / (800.0 - MARGIN_LEFT - MARGIN_RIGHT));
        let after = diagram.projection((800.0, 400.0)).x(1_000_000_000);
        assert!((before - after).abs() < 1.0, "{before} {after}");
    }

    #[test]
    fn keys_walk_along_lanes_and_messages() {
        let (x, mut diagram) = raft();
        let first = diagram.next_on_lane(true).expect("there is one");
        diagram.select_event(&x, first);
        let node = diagram.selected_step().expect("selected").node;
        for _ in 0..4 {
            let back = diagram.next_on_lane(false).expect("there are more");
            assert!(back < diagram.selected_event().expect("selected"));
            diagram.select_event(&x, back);
            assert_eq!(diagram.selected_step().expect("selected").node, node);
        }
        // Down a message and up again.
        let sender = diagram.data.arrows.iter().find(|a| a.event > 0 && diagram.dot(a.cause).is_some());
        let (sender, arrived) = sender.map(|a| (a.cause, a.event)).expect("some message is whole");
        diagram.select_event(&x, arrived);
        assert_eq!(diagram.other_end_of_message(false), Some(sender));
        diagram.select_event(&x, sender);
        let down = diagram.other_end_of_message(true).expect("it sent something");
        diagram.select_event(&x, down);
        assert_eq!(diagram.other_end_of_message(false), Some(sender));
        // A click finds it again.
        let places = diagram.projection((900.0, 500.0));
        let dot = diagram.dot(down).expect("shown").clone();
        assert_eq!(diagram.event_at(places.x(dot.time), places.y(dot.node), (900.0, 500.0)), Some(down));
        assert_eq!(
            diagram.event_at(
                places.x(dot.time),
                places.y(dot.node) + 0.5 * places.lane_height,
                (900.0, 500.0)
            ),
            None
        );
    }

    #[test]
    fn messages_select_zoom_and_pan() {
        let (x, mut diagram) = raft();
        let size = (900.0, 500.0);
        let first =
            diagram.update(&DiagramMsg::StepAlongLane { forward: true }, &x, size).expect("there is one");
        diagram.select_event(&x, first);
        let (from, span) = (diagram.window_start, diagram.window_length);
        assert_eq!(diagram.update(&DiagramMsg::Zoom { zoom_in: true, anchor: 0.5 }, &x, size), None);
        assert!(diagram.window_length < span && diagram.selected_event() == Some(first) && !diagram.panning);
        diagram.update(&DiagramMsg::Pan(0.5), &x, size);
        assert!(diagram.window_start > from && diagram.panning);
        assert_eq!(diagram.update(&DiagramMsg::Click { x: -99.0, y: -99.0 }, &x, size), None);
        assert!(diagram.causal_past.is_none() && diagram.needs_redraw);
    }

    #[test]
    fn repeated_causes_are_grouped() {
        let step = |event: u64, node: u32, sentence: &str| Step {
            event,
            time: event,
            node,
            name: format!("n{node}"),
            kind: "arrive",
            message: None,
            sentence: sentence.to_owned(),
            cause: event - 1,
        };
        let mut chain = vec![step(1, 0, "starts")];
        for at in 0..4 {
            chain.push(step(2 + at * 2, 1, &format!("heard heartbeat {at}")));
            chain.push(step(3 + at * 2, 0, "heard ack"));
        }
        chain.push(step(10, 2, "crashed"));
        let group = |(start, len, repeats)| CauseGroup { start, len, repeats };
        assert_eq!(group_repeated_causes(&chain), [(0, 1, 0), (1, 2, 3), (9, 1, 0)].map(group));
        assert_eq!(group_repeated_causes(&chain[..3]), [(0, 1, 0), (1, 1, 0), (2, 1, 0)].map(group));
    }

    #[test]
    fn older_causes_come_when_asked_for() {
        let (x, mut diagram) = raft();
        let last = diagram.next_on_lane(true).expect("there is one");
        diagram.select_event(&x, last);
        let (before, older) =
            diagram.causal_past.as_ref().map(|p| (p.chain.len(), p.older)).expect("selected");
        diagram.load_older_causes(&x);
        let past = diagram.causal_past.as_ref().expect("selected");
        assert_eq!(past.chain.len() > before, older > 0);
        assert!(past.chain.windows(2).all(|two| two[0].event < two[1].event));
        diagram.invalidate();
        assert!(diagram.causal_past.is_none() && diagram.needs_redraw);
    }
}
