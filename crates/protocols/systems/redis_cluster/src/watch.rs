//! The invariants: a slot has one owner per config epoch, and each key of a migrating slot is on only one
//! master.

use netsplit_sim::NodeId;
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks the invariants, and remembers the violations that it has already reported.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watch {
    /// The pairs of masters already reported for owning the same slot.
    reported_pairs: Set<(u32, u32)>,
    reported_keys: Set<u64>,
}

impl Watch {
    /// Checks `one_owner`: no two masters claim a slot with the same config epoch.
    fn one_owner(&mut self, master: &Server, others: &[(u32, &Server)]) -> Option<Violation> {
        let has_same_epoch = |(node, other): &&(u32, &Server)| {
            other.leads() && *node != master.id && other.myself.config_epoch == master.myself.config_epoch
        };
        for (other, server) in others.iter().filter(has_same_epoch) {
            let mut claimed =
                master.slots.of(master.id).into_iter().flat_map(|span| server.slots.runs_in(span));
            let contested = claimed.find(|(_, owner)| owner == &Some(*other));
            let pair = (master.id.min(*other), master.id.max(*other));
            if let Some((span, _)) = contested
                && !self.reported_pairs.contains(&pair)
            {
                self.reported_pairs.add(pair);
                let text = Text::new("redis-breach-owners")
                    .with("one", NodeId(pair.0))
                    .with("other", NodeId(pair.1));
                let text = text.with("slot", u64::from(span.from)).with("epoch", master.myself.config_epoch);
                return Some(Violation::new("one_owner", &[pair.0 as usize, pair.1 as usize], text));
            }
        }
        None
    }

    /// Checks `one_place`: the target of a migration does not write a key that the source still has.
    fn one_place(&mut self, master: &Server, others: &[(u32, &Server)]) -> Option<Violation> {
        let key = master.last_set_key?;
        let source = master.importing.owner(master.plan.slot_of(key))?;
        let (_, server) = others.iter().find(|(node, _)| *node == source)?;
        let is_migrating =
            server.key_migration.as_ref().is_some_and(|migration| migration.keys.contains(&key));
        if is_migrating || !server.data.items.contains_key(&key) || !self.reported_keys.add(key) {
            return None;
        }
        let text = Text::new("redis-breach-places").with("key", names::format_key(key));
        let text = text.with("source", NodeId(source)).with("target", NodeId(master.id));
        Some(Violation::new("one_place", &[source as usize, master.id as usize], text))
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let master = nodes.get(node_id.index())?.server()?;
        if !master.leads() {
            return None;
        }
        let running = nodes.iter().zip(up).zip(0u32..).filter(|((_, up), _)| **up);
        let others: Vec<(u32, &Server)> =
            running.filter_map(|((node, _), at)| Some((at, node.server()?))).collect();
        self.one_owner(master, &others).or_else(|| self.one_place(master, &others))
    }
}
