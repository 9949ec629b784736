//! A site's recent history, kept only for the scene.

use netsplit_sim::time::Nanos;

use crate::message::{Version, VersionedValue};

/// The arrival of an update at a site.
#[derive(Clone, Copy, Debug)]
pub(super) struct Arrival {
    pub version: Version,
    /// The site's elapsed time.
    pub at: Nanos,
    /// The sender, which is a client for the site that accepted the update.
    pub from: u32,
    /// Whether anti-entropy delivered it.
    pub is_repair: bool,
}

/// A site's latest update and deletion.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Trail {
    /// The latest arrival among those with the highest version.
    pub(super) arrival: Option<Arrival>,
    /// The key and version of the latest deletion, which outlast its death certificate.
    pub(super) deletion: Option<(u64, Version)>,
}

impl Trail {
    /// Records the items that one message made the site store.
    pub(crate) fn record(&mut self, items: &[(u64, VersionedValue)], from: u32, is_repair: bool, at: Nanos) {
        for (key, VersionedValue { version, value, .. }) in items {
            if value.is_none() {
                self.deletion = Some((*key, *version));
            }
            // A resurrected item counts too, although it is older than the deletion.
            let is_newest =
                |latest: Arrival| latest.version <= *version || self.deletion == Some((*key, latest.version));
            if self.arrival.is_none_or(is_newest) {
                self.arrival = Some(Arrival { version: *version, at, from, is_repair });
            }
        }
    }
}
