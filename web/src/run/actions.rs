//! What hands do to what happens in the run, and what follows from it for the rest of the page.

use netsplit_lab::scenario::{Action, Fault, Problems, Target};
use netsplit_lab::text::say;

use super::{Run, refusal};
use crate::model::block::Grip;
use crate::model::session::Session;
use crate::model::tool;
use crate::model::ui::{Selection, Toast};

/// What a hand does to what happens in the run.
#[derive(Clone, Debug, PartialEq)]
pub enum RunDeed {
    /// Breaks something.
    Inject(Fault),
    /// The operator does something.
    Act(Action),
    /// Ends a fault, by its index.
    Heal(usize),
    /// Ends every fault.
    HealAll,
    /// Takes a fault out of the run, by its index.
    Remove(usize),
    /// Puts another fault in the place of the one with this index.
    Put(usize, Fault),
    /// Has a client ask at a node what was typed: the line, and the node's name.
    Ask(String, String),
    /// A hand takes a fault's block: index, part, place (px), time in a pixel (ns).
    Grab(usize, Grip, f64, f64),
    /// It moves to a place (px), or lets go.
    GrabTo(Option<f64>),
    /// A block by keys: index, part, so much (ns).
    Block(usize, Grip, i64),
}

/// What came of a deed, for the rest of the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Done {
    /// The run may have another document now.
    pub changed: bool,
    /// Another course of events is shown: what was looked at in the one before may not be there.
    pub anew: bool,
    /// Another run was laid beside the one that is shown.
    pub begun: bool,
    /// What is selected from now on.
    pub selects: Option<Selection>,
    /// The fault that was made, by its index.
    pub made: Option<usize>,
    /// What is said of it.
    pub said: Option<Toast>,
}

impl Done {
    /// The run may have another document now.
    pub fn changed() -> Self {
        Self { changed: true, ..Self::default() }
    }

    /// Nothing but words.
    pub fn said(text: impl Into<String>, undo: bool, lasts: f64) -> Self {
        Self { said: Some(Toast::new(text, undo, lasts)), ..Self::default() }
    }
}

impl Run {
    /// Does something to what happens.
    pub fn does(&mut self, deed: RunDeed) -> Done {
        match deed {
            RunDeed::Inject(fault) => self.inject(fault),
            RunDeed::Act(action) => self.attempt(|session| session.act(action)).1,
            RunDeed::Heal(index) => self.attempt(|session| session.heal(index)).1,
            RunDeed::HealAll => {
                let count = self.attempt(Session::heal_all).0.unwrap_or(0);
                let words = if count == 0 { "done-none-healed" } else { "done-all-healed" };
                Done { changed: true, ..Done::said(say(words, &[]), false, 3000.0) }
            }
            RunDeed::Remove(index) => match self.attempt(|session| session.remove(index)) {
                (None, refused) => refused,
                (Some(()), _) => Done {
                    changed: true,
                    selects: Some(Selection::None),
                    ..Done::said(say("done-fault-out", &[]), true, 5000.0)
                },
            },
            RunDeed::Put(index, fault) => self.attempt(|session| session.edit_fault(index, fault)).1,
            RunDeed::Ask(line, node) => self.ask(&line, &node),
            RunDeed::Grab(index, part, at, scale) => {
                self.grab(index, part, at, scale);
                Done::default()
            }
            RunDeed::GrabTo(at) => self.grab_to(at).map_or_else(Done::default, |put| self.does(put)),
            RunDeed::Block(index, part, by) => {
                self.nudge_block(index, part, by).map_or_else(Done::default, |put| self.does(put))
            }
        }
    }

    /// A fault, or what the algorithm has of its own under this name.
    fn inject(&mut self, fault: Fault) -> Done {
        if let (Some(action), Target::Node(node)) = (self.action(&fault.kind), &fault.target) {
            let action = Action { kind: action.kind.clone(), node: Some(node.clone()), ..Action::default() };
            return self.does(RunDeed::Act(action));
        }
        let (made, done) = self.attempt(|session| session.inject(tool::in_document(fault)));
        Done { made, ..done }
    }

    fn ask(&mut self, line: &str, node: &str) -> Done {
        let Some(session) = self.session.as_mut() else { return Done::default() };
        match session.ask(line, node) {
            Err(trouble) => Done::said(trouble, false, 6000.0),
            Ok(_) if session.playback.playing => Done::changed(),
            Ok(_) => Done { changed: true, ..Done::said(say("done-asked", &[]), true, 4000.0) },
        }
    }

    /// Does something to the run; where it cannot be done, it is said why.
    pub fn attempt<R>(&mut self, act: impl FnOnce(&mut Session) -> Result<R, Problems>) -> (Option<R>, Done) {
        let Some(session) = self.session.as_mut() else { return (None, Done::default()) };
        match act(session) {
            Ok(done) => (Some(done), Done::changed()),
            Err(problems) => (None, Done { said: Some(refusal(&problems)), ..Done::changed() }),
        }
    }
}
