//! Backup servers, which stand by while the other backends, the *primaries*, are in rotation.
//!
//! NGINX decides for each attempt, and turns to its backups if every primary is unavailable, full or already tried
//! (ngx_http_upstream_get_round_robin_peer). HAProxy waits until no primary is up, and then uses only the first backup
//! unless `option allbackups` is set (update_backend_weight in src/backend.c).

use netsplit_sim::node::Ctx;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::super::params::BackupPolicy;
use super::super::tier::Tier;
use super::{Balancer, BalancerConfig};

impl BalancerConfig {
    /// Splits the healthy backends into those in rotation and those on standby.
    pub(in crate::system) fn split_standby(&self, healthy: Vec<u32>) -> (Vec<u32>, Vec<u32>) {
        let (mut backups, primaries): (Vec<u32>, Vec<u32>) =
            healthy.into_iter().partition(|backend| self.servers[*backend as usize].is_backup);
        if !primaries.is_empty() {
            return (primaries, backups);
        }
        let limit = if self.settings.backup_policy == BackupPolicy::First { 1 } else { usize::MAX };
        let standby = backups.split_off(limit.min(backups.len()));
        (backups, standby)
    }
}

impl Balancer {
    /// Returns the healthy backups that are not in rotation at elapsed time `now`.
    pub(in crate::system) fn standby(&self, now: Nanos) -> Vec<u32> {
        let is_ejected = self.ejections(now);
        let members = self.peers.members().map(|(backend, _)| backend);
        self.config.split_standby(members.filter(|backend| !is_ejected[*backend as usize]).collect()).1
    }

    /// Logs the first success after the rotation has changed from primaries to backups, or back.
    pub(super) fn log_backup_change(&mut self, backend: u32, ctx: &mut Ctx<'_, Tier>) {
        let is_backup = self.config.servers[backend as usize].is_backup;
        if is_backup != self.uses_backups && self.peers.usable.contains(&backend) {
            self.uses_backups = is_backup;
            let text = if is_backup { Text::new("lb-backup-serves") } else { Text::new("lb-primary-serves") };
            ctx.notable(|| text.with("node", self.node(backend)));
        }
    }
}
