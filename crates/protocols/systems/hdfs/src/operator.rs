//! The operator's actions, and which of them a stuck cluster is waiting for.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::{Remedy, Text};

use super::{Member, NameNode, State};

/// `hdfs haadmin -failover`.
pub(super) const FAILOVER: &str = "failover";
/// `hdfs --daemon start namenode`.
pub(super) const START: &str = "start_namenode";
/// `hdfs dfsadmin -safemode leave`.
pub(super) const LEAVE_SAFE_MODE: &str = "leave_safe_mode";

/// The step that the cluster needs, if it cannot recover without one.
pub(super) fn remedy(nodes: &[(usize, &Member)], up: &[bool]) -> Option<Remedy> {
    let running = || nodes.iter().filter(|(index, _)| up[*index]);
    let namenodes = || running().filter_map(|(index, node)| Some((*index as u32, node.namenode()?)));
    let remedy = |text: &'static str, action, node: u32| Remedy {
        text: Text::new(text).with("node", NodeId(node)),
        action,
        node: Some(node),
    };
    let active = namenodes().filter(|(_, node)| node.is_active()).max_by_key(|(_, node)| node.epoch);
    if let Some((index, node)) = active {
        return misses_blocks(node, up).then(|| remedy("hdfs-remedy-missing-blocks", LEAVE_SAFE_MODE, index));
    }
    let taking_over =
        namenodes().any(|(_, node)| matches!(node.state, State::Fencing(_) | State::Claiming(_)));
    let journals = running().filter(|(_, node)| node.journal().is_some()).count();
    if taking_over || journals < namenodes().next()?.1.majority() {
        return None;
    }
    // A standby that was not restarted is the better choice, because it is not in safe mode.
    let standby = namenodes()
        .filter(|(_, node)| node.state == State::Standby)
        .min_by_key(|(_, node)| node.in_safe_mode);
    match standby {
        Some((index, _)) => Some(remedy("hdfs-remedy-failover", FAILOVER, index)),
        None => namenodes().next().map(|(index, _)| remedy("hdfs-remedy-start", START, index)),
    }
}

/// Whether missing blocks keep the active NameNode in safe mode, so that forcing it out would help.
fn misses_blocks(node: &NameNode, up: &[bool]) -> bool {
    // A DataNode that is running but has not reported yet may still have the missing blocks.
    let reported = |datanode: &NodeId| node.nodes.get(datanode).is_some_and(|descriptor| descriptor.is_live);
    let mut running = node.plan.datanodes.iter().filter(|datanode| up[datanode.index()]).peekable();
    let all_reported = running.peek().is_some() && running.all(reported);
    node.in_safe_mode && !node.ran_out_of_space && all_reported && !node.has_enough_blocks()
}
