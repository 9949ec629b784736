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
pub struct Watch {
    /// The pairs of masters already reported for owning the same slot.
    pairs: Set<(u32, u32)>,
    keys: Set<u64>,
}

impl Watch {
    /// Checks `one_owner`: no two masters claim a slot with the same config epoch.
    fn owners(&mut self, own: &Server, others: &[(u32, &Server)]) -> Option<Violation> {
        let same = |other: &&(u32, &Server)| {
            other.1.leads() && other.0 != own.me && other.1.own.config_epoch == own.own.config_epoch
        };
        for (other, server) in others.iter().filter(same) {
            let mut claimed = own.slots.of(own.me).into_iter().flat_map(|span| server.slots.parts(span));
            let both = claimed.find(|(_, owner)| owner == &Some(*other));
            let pair = (own.me.min(*other), own.me.max(*other));
            if let Some((span, _)) = both.filter(|_| self.pairs.add(pair)) {
                let text = Text::new("redis-breach-owners")
                    .with("one", NodeId(pair.0))
                    .with("other", NodeId(pair.1));
                let text = text.with("slot", u64::from(span.from)).with("epoch", own.own.config_epoch);
                return Some(Violation::new("one_owner", &[pair.0 as usize, pair.1 as usize], text));
            }
        }
        None
    }

    /// Checks `one_place`: the target of a migration does not write a key that the source still has.
    fn places(&mut self, own: &Server, others: &[(u32, &Server)]) -> Option<Violation> {
        let key = own.set?;
        let source = own.importing.owner(own.plan.slot(key))?;
        let (_, server) = others.iter().find(|(node, _)| *node == source)?;
        let leaves = server.moving.as_ref().is_some_and(|moving| moving.keys.contains(&key));
        if leaves || !server.data.items.contains_key(&key) || !self.keys.add(key) {
            return None;
        }
        let text = Text::new("redis-breach-places").with("key", names::format_key(key));
        let text = text.with("source", NodeId(source)).with("target", NodeId(own.me));
        Some(Violation::new("one_place", &[source as usize, own.me as usize], text))
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let own = nodes.get(who.index())?.server()?;
        if !own.leads() {
            return None;
        }
        let all = nodes.iter().zip(up).zip(0u32..).filter(|((_, up), _)| **up);
        let others: Vec<(u32, &Server)> =
            all.filter_map(|((node, _), at)| Some((at, node.server()?))).collect();
        self.owners(own, &others).or_else(|| self.places(own, &others))
    }
}
