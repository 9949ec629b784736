//! Causal broadcast, for updates that travel as operations: each reaches every replica, is applied there once, and never before one
//! that its site had seen.
//!
//! The network gives none of that. So a site sends its updates to each other one until that says that it has them, and whoever gets
//! one too early holds it back: the vector of the update says what is missing.

use std::sync::Arc;

use super::clock::{SITES, Vector};
use super::update::Update;

/// Updates in a message.
const BATCH: usize = 64;

/// What a site knows of another one: up to which number that has its updates, up to which they were sent, and up to which they had
/// been sent a while ago.
#[derive(Clone, Copy, Debug, Default)]
struct Link {
    has: u64,
    sent: u64,
    before: u64,
}

/// The state of the broadcast. All of it is in memory only.
#[derive(Clone, Debug, Default)]
pub struct Cast {
    links: [Link; SITES],
    /// Updates that came too early.
    early: Vec<Arc<Update>>,
    /// Own updates up to this number are on disk, and may leave.
    open: u64,
    /// All others have own updates up to this number.
    least: u64,
}

impl Cast {
    /// After a start.
    #[must_use]
    pub fn since(own: u64) -> Self {
        Self { open: own, ..Self::default() }
    }

    /// Own updates are on disk up to this number.
    pub fn open(&mut self, number: u64) {
        self.open = number.max(self.open);
    }

    /// What is to be sent to a site now.
    #[must_use]
    pub fn due(&mut self, site: u32, own: &[Arc<Update>]) -> Arc<[Arc<Update>]> {
        let link = &mut self.links[site as usize];
        let new = own.iter().filter(|update| (link.sent + 1..=self.open).contains(&update.dot.number));
        let due: Arc<[Arc<Update>]> = new.take(BATCH).cloned().collect();
        link.sent = due.last().map_or(link.sent, |last| last.dot.number);
        due
    }

    /// What was sent a while ago and is not acknowledged is due again.
    pub fn again(&mut self) {
        for link in &mut self.links {
            if link.has < link.before {
                link.sent = link.has;
            }
            link.before = link.sent;
        }
    }

    /// A site has own updates up to this number; `others` are all but this one.
    pub fn got(&mut self, site: u32, number: u64, others: impl Iterator<Item = u32>) {
        let link = &mut self.links[site as usize];
        link.has = number.max(link.has);
        link.sent = link.sent.max(link.has);
        self.least = others.map(|other| self.links[other as usize].has).min().unwrap_or(0);
    }

    /// Up to which number a site has own updates.
    #[must_use]
    pub fn has(&self, site: u32) -> u64 {
        self.links[site as usize].has
    }

    /// All others have own updates up to this number.
    #[must_use]
    pub fn least(&self) -> u64 {
        self.least
    }

    /// An update came that is not applied yet.
    pub fn hold(&mut self, update: &Arc<Update>) {
        if !self.early.iter().any(|known| known.dot == update.dot) {
            self.early.push(Arc::clone(update));
        }
    }

    /// Takes out an update that whoever has seen these may apply.
    pub fn next(&mut self, seen: &Vector) -> Option<Arc<Update>> {
        let at = self.early.iter().position(|update| update.may_follow(seen))?;
        Some(self.early.remove(at))
    }

    /// Updates that are held back.
    #[must_use]
    pub fn early(&self) -> &[Arc<Update>] {
        &self.early
    }
}
