//! Situations from which a cluster does not recover without an operator.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::{Remedy, Text};

use super::Server;

/// The action `CLUSTER FAILOVER FORCE`, on a replica.
pub(super) const FORCE_FAILOVER: &str = "force_failover";
/// The action `redis-cli --cluster fix`, on a master with open slots.
pub(super) const FIX_SLOTS: &str = "fix_slots";

/// The step that an operator has to take, given the servers that are running.
pub(super) fn find(running: &[&Server]) -> Option<Remedy> {
    stale_replica(running).or_else(|| interrupted_migration(running))
}

/// Detects a master that is down while all of its replicas are too stale to take over, although enough
/// masters could vote.
fn stale_replica(running: &[&Server]) -> Option<Remedy> {
    running.iter().find_map(|replica| {
        let master = replica.failed_master()?;
        let mut replicas = running.iter().filter(|server| server.myself.master == Some(master));
        let is_down = running.iter().all(|server| server.id != master);
        let is_stuck = is_down && replica.reaches_majority() && replicas.all(|server| server.too_stale);
        is_stuck.then(|| Remedy {
            text: Text::new("redis-remedy-failover")
                .with("master", NodeId(master))
                .with("replica", NodeId(replica.id)),
            action: FORCE_FAILOVER,
            node: Some(replica.id),
        })
    })
}

/// redis-cli has stopped, and a master still sends clients to a target that no longer imports the slot.
fn interrupted_migration(running: &[&Server]) -> Option<Remedy> {
    if running.iter().any(|server| server.cli.progress().is_some()) {
        return None;
    }
    let server = |node: u32| running.iter().find(|server| server.id == node);
    let source = running.iter().find(|source| {
        source.open_slots().iter().any(|open| {
            let slot = open.span.from;
            let Some(target) = server(open.target).filter(|target| target.leads()) else { return false };
            let imports =
                source.migrating.owner(slot) == Some(target.id) && target.importing.owner(slot).is_some();
            !imports && target.slots.owner(slot) != Some(target.id)
        })
    })?;
    let text = Text::new("redis-remedy-open-slots").with("source", NodeId(source.id));
    Some(Remedy { text, action: FIX_SLOTS, node: Some(source.id) })
}
