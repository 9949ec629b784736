//! An OSD's state for one placement group (PG): its copy, the up and acting sets, and its role.

use netsplit_sim::time::Nanos;

use super::pg::{Info, PgCopy};
use super::primary::PrimaryState;

#[derive(Clone, Debug)]
pub(crate) enum PgRole {
    /// No role, until a primary activates it.
    Stray,
    /// A replica that follows the primary.
    Replica,
    Primary(Box<PrimaryState>),
}

/// A placement group on an OSD.
#[derive(Clone, Debug)]
pub(crate) struct Pg {
    pub copy: PgCopy,
    /// The first epoch of the current interval (`same_interval_since`).
    pub interval_start: u32,
    /// The up set: the running OSDs that CRUSH assigns to the PG.
    pub up: Vec<u32>,
    /// The acting set: the OSDs that serve the PG, primary first.
    pub acting: Vec<u32>,
    pub role: PgRole,
    /// The local time until which a read lease from this or an earlier interval may be valid.
    pub readable: Nanos,
    /// Backfill progress, in thousandths.
    pub backfill_progress: u16,
}

impl Pg {
    pub(super) fn new(copy: PgCopy) -> Self {
        Self {
            copy,
            interval_start: 0,
            up: Vec::new(),
            acting: Vec::new(),
            role: PgRole::Stray,
            readable: 0,
            backfill_progress: 0,
        }
    }

    /// The primary's state, if this OSD is the primary.
    pub(crate) fn primary(&self) -> Option<&PrimaryState> {
        if let PgRole::Primary(primary) = &self.role { Some(primary) } else { None }
    }

    /// Whether it follows a primary.
    pub(crate) fn is_replica(&self) -> bool {
        matches!(self.role, PgRole::Replica)
    }

    pub(super) fn primary_mut(&mut self) -> Option<(&mut PgCopy, &mut PrimaryState)> {
        if let PgRole::Primary(primary) = &mut self.role { Some((&mut self.copy, primary)) } else { None }
    }

    /// Summarizes this copy for peering.
    pub(super) fn info(&self, limit: u32, now: Nanos) -> Info {
        self.copy.info(limit, self.readable.saturating_sub(now))
    }
}
