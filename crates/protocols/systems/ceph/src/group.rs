//! A placement group on an OSD: its copy, who else has it, and what this one does for it.

use netsplit_sim::time::Nanos;

use super::lead::Lead;
use super::pg::{Held, Info};

/// What an OSD does for a placement group.
#[derive(Clone, Debug)]
pub enum Part {
    /// Nothing, until a primary tells it.
    Stray,
    /// It follows the primary.
    Replica,
    /// It leads.
    Primary(Box<Lead>),
}

/// A placement group on an OSD.
#[derive(Clone, Debug)]
pub struct Pg {
    /// The copy.
    pub held: Held,
    /// The first epoch with these OSDs (`same_interval_since`).
    pub since: u32,
    /// Who is to have it.
    pub up: Vec<u32>,
    /// Who serves it.
    pub acting: Vec<u32>,
    /// What this one does.
    pub part: Part,
    /// Until when somebody of this interval, or of one before, may answer reads (by its own clock).
    pub readable: Nanos,
    /// How far it is with getting everything, in parts of a thousand.
    pub filled: u16,
}

impl Pg {
    pub(super) fn new(held: Held) -> Self {
        Self { held, since: 0, up: Vec::new(), acting: Vec::new(), part: Part::Stray, readable: 0, filled: 0 }
    }

    /// Its own part, where it leads.
    #[must_use]
    pub fn lead(&self) -> Option<&Lead> {
        if let Part::Primary(lead) = &self.part { Some(lead) } else { None }
    }

    /// Whether it follows a primary.
    #[must_use]
    pub fn follows(&self) -> bool {
        matches!(self.part, Part::Replica)
    }

    pub(super) fn leading(&mut self) -> Option<(&mut Held, &mut Lead)> {
        if let Part::Primary(lead) = &mut self.part { Some((&mut self.held, lead)) } else { None }
    }

    /// What it says of its copy.
    pub(super) fn info(&self, limit: u32, now: Nanos) -> Info {
        self.held.info(limit, self.readable.saturating_sub(now))
    }
}
