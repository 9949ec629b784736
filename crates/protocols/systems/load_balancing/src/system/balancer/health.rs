//! Read-only queries that the narrator asks about a balancer's health checks.

use netsplit_sim::time::Nanos;

use super::Balancer;

/// The health check that keeps a backend out of rotation.
#[derive(Clone, Copy, Debug)]
pub(in crate::system) enum Exclusion {
    /// Active checks have marked it as down.
    Down,
    /// Passive checks leave it out for the fail timeout.
    Unavailable { elapsed: Nanos, limit: Nanos },
    /// Outlier detection has ejected it.
    Ejected { elapsed: Nanos, limit: Nanos },
}

impl Balancer {
    /// Returns the check that objects to a backend at elapsed time `now`. [`Self::ejections`] says whether it is obeyed.
    pub(in crate::system) fn exclusion(&self, backend: usize, now: Nanos) -> Option<Exclusion> {
        let peer = &self.peers.all[backend];
        let settings = &self.config.settings;
        if peer.active_check.down {
            return Some(Exclusion::Down);
        }
        if let Some((start, limit)) = peer.outlier.ejection(settings.outlier_ejection) {
            return Some(Exclusion::Ejected { elapsed: now.saturating_sub(start), limit });
        }
        let limit = peer.passive.fail_timeout;
        let until = peer.passive.left_out(now)?;
        Some(Exclusion::Unavailable { elapsed: limit.saturating_sub(until - now), limit })
    }

    /// Returns the active checks in a row that contradict a backend's state, and the number that changes that state.
    pub(in crate::system) fn check_progress(&self, backend: usize) -> (u32, u32) {
        let server = &self.config.servers[backend];
        self.peers.all[backend].active_check.progress(server.check_fall, server.check_rise)
    }

    /// Returns the consecutive failures that outlier detection has counted for a backend.
    pub(in crate::system) fn consecutive_failures(&self, backend: usize) -> u32 {
        self.peers.all[backend].outlier.consecutive_failures
    }
}
