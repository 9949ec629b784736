//! How long a system may take to recover after a fault has ended.

use netsplit_sim::declare::Condition;

use crate::run::experiment::Experiment;

/// The settings of which delays are to be less than a tenth (one way, a write to disk included), where a condition says so:
/// the first that the algorithm has.
fn bounds(condition: Condition) -> &'static [&'static str] {
    match condition {
        Condition::QuickBesideElection => &["election_min", "election"],
        Condition::QuickBesideTimeout => &["election_min", "timeout", "poll"],
        // Redis Cluster keeps a master marked as failed for two node timeouts, even if it is reachable again
        // (`CLUSTER_FAIL_UNDO_TIME_MULT` in its source).
        Condition::OwnerReachable => &["timeout"],
        Condition::QuickBesideTick => &["tick"],
        Condition::QuickBesideSession => &["session"],
        // A failover starts only after the failure detection timeout (`ttl` in Patroni's "Dynamic Configuration Settings").
        Condition::PrimaryUp => &["patience", "failover"],
        _ => &[],
    }
}

/// The timeout of which delays are to be a small part.
pub(crate) fn assumed_timeout(x: &Experiment, assuming: &[Condition]) -> Option<u64> {
    let bounds = assuming.iter().flat_map(|condition| bounds(*condition));
    bounds.map(|id| x.instance().settings().duration(id)).find(|least| *least > 0)
}

/// A fault is felt for at least so long after its end, and so is the start of the run (ns).
pub(crate) const MIN_RECOVERY_TIME: u64 = 10_000_000_000;

/// For how long it is felt under these conditions (ns): where elections wait long, whom the others had taken for alive until
/// now is given up after a timeout, and somebody stands for election after another one.
pub(crate) fn recovery_time(x: &Experiment, assuming: &[Condition]) -> u64 {
    let recovery = MIN_RECOVERY_TIME.max(assumed_timeout(x, assuming).unwrap_or(0).saturating_mul(3));
    // A process that exited just before the fault ended is down until its supervisor restarts it.
    let restart =
        x.scenario.system.restart_time.0.saturating_add(x.simulation.core().longest_supervisor_delay());
    // dfs.namenode.safemode.extension: a restarted NameNode refuses writes for 30 s after the block reports.
    let safe_mode = if assuming.contains(&Condition::OutOfSafeMode) { 30_000_000_000 } else { 0 };
    recovery.saturating_add(restart).saturating_add(safe_mode)
}
