//! When the moments of a story fall in its run.

use std::slice;

use crate::run::breakpoints::spec::from_specs;
use crate::run::experiment::Experiment;

/// Where a moment of the document falls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MomentTime {
    /// Nobody knows yet: the run was not followed so far.
    #[default]
    Ahead,
    /// At this instant (ns).
    At(u64),
    /// Nowhere: its condition does not come true after the moment before it, and until the next one that has an instant.
    Never,
    /// Its condition is about something that the run does not have: a number, a fact, a kind of message.
    Meaningless,
}

impl MomentTime {
    /// The instant (ns), if there is one.
    #[must_use]
    pub fn at(self) -> Option<u64> {
        match self {
            Self::At(at) => Some(at),
            Self::Ahead | Self::Never | Self::Meaningless => None,
        }
    }
}

/// The search for all moments of a run, one after the other, on its way through.
pub(super) struct MomentSearch {
    pub times: Vec<MomentTime>,
    /// The run stops at the condition of the moment that is looked for.
    armed: bool,
}

impl MomentSearch {
    pub(super) fn new(x: &Experiment) -> Self {
        Self { times: vec![MomentTime::Ahead; x.document().moments.len()], armed: false }
    }

    /// When the first moment that was found falls (ns).
    pub(super) fn first_time(&self) -> Option<u64> {
        self.times.iter().find_map(|falls| falls.at())
    }

    /// Moves the run on by about so many events; true once the place of every moment is known.
    pub(super) fn advance(&mut self, x: &mut Experiment, events: u64) -> bool {
        let Some(index) = self.times.iter().position(|falls| *falls == MomentTime::Ahead) else {
            return true;
        };
        let mut coming = x.document().moments[index..].iter().map(|moment| moment.at);
        let at = coming.next().flatten();
        let next = coming.flatten().next().map_or(x.duration(), |at| at.0);
        if let Some(at) = at {
            if x.advance(at.0, events).done {
                self.times[index] = if x.now() >= at.0 { MomentTime::At(at.0) } else { MomentTime::Never };
            }
        } else if self.armed {
            let done = x.advance(next, events).done;
            let met = x.stop_conditions_mut().take_hit().is_some();
            if met || done {
                self.times[index] = if met { MomentTime::At(x.now()) } else { MomentTime::Never };
                self.armed = false;
                x.stop_conditions_mut().set_breakpoints(Vec::new());
            }
        } else {
            let when = x.document().moments[index].when.as_ref();
            let condition = from_specs(x, when.map_or(&[], slice::from_ref));
            self.armed = !condition.is_empty();
            if !self.armed {
                self.times[index] = MomentTime::Meaningless;
            }
            x.stop_conditions_mut().set_breakpoints(condition);
        }
        !self.times.contains(&MomentTime::Ahead)
    }
}
