//! The open run: what it is, what is known of it, and what time and hands do to it. Plain Rust.
//!
//! - [`deeds`]: what hands do to what happens in it;
//! - `shape`: a fault's block on the time line, in a hand.

pub mod deeds;
mod shape;

use std::rc::Rc;

use netsplit_lab::changes::Changed;
use netsplit_lab::declared::shared;
use netsplit_lab::scenario::catalogue::{ActionDecl, Catalogue, FaultDecl};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_lab::text::{self, say};
use netsplit_lab::{Frame, MessageFrame, differs};

pub use deeds::{Done, RunDeed};

use super::block::Grab;
use super::breaks::Breaks;
use super::history::History;
use super::session::{Panels, Session};
use super::ui::Toast;
use super::{opening, setup, tool};

/// Something that is shared and compared by identity.
#[derive(Debug)]
pub struct Shared<T>(pub Rc<T>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> std::ops::Deref for Shared<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> From<T> for Shared<T> {
    fn from(value: T) -> Self {
        Self(Rc::new(value))
    }
}

/// What a hand does to time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TimeDeed {
    /// Play or pause.
    Toggle,
    /// One event on or back.
    Step(bool),
    /// To an instant (ns).
    Seek(u64),
    /// To an instant (ns), and stop there.
    SeekTo(u64),
    /// So much on or back (ns), and stop there.
    SeekBy(i64),
    /// So much on or back (ns); what plays goes on.
    Slide(i64),
    /// To the next thing worth seeing, or the previous one.
    Jump(bool),
    /// A speed (simulated seconds per second).
    Speed(f64),
    /// The next round speed, up or down.
    Nudge(bool),
    /// The run chooses its speed, or the one that it has now stays.
    Own(bool),
    /// To the story's next moment, or the one before.
    Moment(bool),
    /// The playhead is being dragged, or was let go: the time line keeps its length meanwhile.
    Hold(bool),
}

/// The open run.
pub struct Run {
    /// What there is to choose from.
    pub catalogue: Shared<&'static Catalogue>,
    /// It runs; nothing where what was opened cannot.
    pub session: Option<Session>,
    /// Its document, as it was opened and set up.
    pub scenario: Shared<Scenario>,
    /// Why it does not run.
    pub trouble: Option<Problems>,
    /// The picture at the cursor.
    pub frame: Frame,
    /// What the panels show; made a few times a second.
    pub panels: Shared<Panels>,
    /// The trace hash, as of when it last stood still.
    pub hash: String,
    /// Where the time line ends (ns).
    pub axis: u64,
    /// Something on the time line is in a hand: it keeps its length.
    pub held: bool,
    /// What was done to it.
    pub history: History,
    /// What would be undone, and what done again, in words; nothing where there is no such step.
    pub steps: [Option<String>; 2],
    /// Where it is told to stop.
    pub breaks: Breaks,
    /// What the last event at the selected node changed in it, and at which node and event that was asked.
    pub changed: Option<((u32, u64), Option<Changed>)>,
    /// The event that was picked last: what shows events shows this one.
    pub picked: Option<u64>,
    /// The cursor as of the latest picture (ns).
    pub last_now: u64,
    /// The fault whose block is in a hand.
    grab: Option<Grab>,
    /// A block was let go of just now, somewhere else.
    dragged: bool,
}

impl Default for Run {
    fn default() -> Self {
        Self {
            catalogue: shared().into(),
            session: None,
            scenario: opening::first().into(),
            trouble: None,
            frame: Frame::default(),
            panels: Panels::default().into(),
            hash: String::new(),
            axis: 1,
            held: false,
            history: History::default(),
            steps: [None, None],
            breaks: Breaks::default(),
            changed: None,
            picked: None,
            last_now: 0,
            grab: None,
            dragged: false,
        }
    }
}

impl Run {
    /// Moves time. What a jump leads to in the run beside this one is said, since no panel shows it.
    pub fn time(&mut self, deed: TimeDeed) -> Option<Toast> {
        if let TimeDeed::Hold(held) = deed {
            self.held = held;
        }
        let session = self.session.as_mut()?;
        match deed {
            TimeDeed::Toggle => session.toggle(),
            TimeDeed::Step(forward) => session.step(forward),
            TimeDeed::Seek(to) => session.seek(to),
            TimeDeed::SeekTo(to) => {
                session.playback.set_playing(false);
                session.seek(to);
            }
            TimeDeed::SeekBy(by) | TimeDeed::Slide(by) => {
                if matches!(deed, TimeDeed::SeekBy(_)) {
                    session.playback.set_playing(false);
                }
                // A key that is held down goes on from where the last press is still on its way to.
                let to = session.goal.unwrap_or(session.now()).saturating_add_signed(by);
                session.seek(to);
            }
            TimeDeed::Jump(forward) => {
                session.jump(forward);
                // Only what is there can be asked: the part that compares is.
                let words = session.beside().and_then(|_| session.broken_beside_here());
                return words.map(|words| Toast::new(words, false, 12_000.0));
            }
            TimeDeed::Speed(speed) => session.playback.set_speed(speed),
            TimeDeed::Nudge(up) => session.playback.nudge(up),
            TimeDeed::Own(own) => session.playback.own = own,
            TimeDeed::Moment(forward) => session.go_to_moment(forward),
            TimeDeed::Hold(_) => {}
        }
        None
    }

    /// A run that is open, with its picture.
    #[cfg(test)]
    pub fn of(session: Session) -> Self {
        Self { frame: session.frame(), session: Some(session), ..Self::default() }
    }

    /// To an instant (ns), and stops there.
    pub fn stop_at(&mut self, time: u64) {
        self.time(TimeDeed::SeekTo(time));
    }

    /// Whether another run is laid beside it.
    pub fn compared(&self) -> bool {
        self.session.as_ref().is_some_and(|session| session.beside().is_some())
    }

    /// The number of the node with this name.
    pub fn node(&self, name: &str) -> Option<u32> {
        self.frame.nodes.iter().find(|node| node.name == name).map(|node| node.id)
    }

    /// A message with its name, which the pictures of a crowd leave out.
    pub fn named(&self, message: &MessageFrame) -> MessageFrame {
        let full =
            self.session.as_ref().filter(|_| message.id.is_empty() && !message.lost).map(Session::frame);
        let found = full.and_then(|frame| frame.messages.into_iter().find(|other| other.same(message)));
        found.unwrap_or_else(|| message.clone())
    }

    /// An action of the algorithm that is shown.
    pub fn action(&self, kind: &str) -> Option<&'static ActionDecl> {
        let catalogue: &'static Catalogue = &self.catalogue;
        setup::algorithm(catalogue, &self.scenario)?.actions.iter().find(|action| action.kind == kind)
    }

    /// A fault, or an action of the algorithm, as a tool.
    pub fn tool(&self, kind: &str) -> Option<FaultDecl> {
        let fault = tool::offered(&self.catalogue).find(|decl| decl.kind == kind);
        fault.or_else(|| self.action(kind).map(tool::deed))
    }

    /// Makes anew what a step back would undo, and a step forward do again, in words.
    pub fn tell_steps(&mut self) {
        let words = |back: bool| {
            let (now, next) = self.history.step_between(back)?;
            let (before, after) = if back { (next, now) } else { (now, next) };
            Some(differs::step(before, after)).filter(|what| !what.is_empty())
        };
        self.steps = [words(true), words(false)];
    }

    /// What the last event changed in the node that is looked at, if one is. It is made by replay, so only while the run
    /// stands still: while it plays nobody could read it.
    pub fn look_back(&mut self, node: Option<u32>) {
        let Some(session) = self.session.as_mut() else { return };
        let Some(node) = node.filter(|_| !session.playback.playing && session.goal.is_none()) else {
            self.changed = None;
            return;
        };
        let asked = (node, session.events());
        if self.changed.as_ref().is_none_or(|(known, _)| *known != asked) {
            self.changed = Some((asked, session.changed(node)));
        }
    }
}

/// Why something cannot be done to a run, for people.
pub fn refusal(problems: &Problems) -> Toast {
    // What a hand did is no document to it: where in one the problem lies says nothing.
    let words = match problems.list.first() {
        None => say("refused", &[]),
        Some(first) if first.path.starts_with("faults") => {
            say("refused-fault", &[("why", text::problem(&first.message))])
        }
        Some(first) if first.path.starts_with("actions") => {
            say("refused-action", &[("why", text::problem(&first.message))])
        }
        Some(first) => {
            let why = text::problem(&first.message);
            if first.path.is_empty() { why } else { format!("{}: {why}", first.path) }
        }
    };
    Toast::new(words, false, 8000.0)
}

#[cfg(test)]
mod tests;
