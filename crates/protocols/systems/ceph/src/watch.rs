//! What must hold whatever fails, checked by an observer who sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::group::Pg;
use super::lead::Lead;
use super::pg::Version;
use super::{Member, named};
use netsplit_parts::host::AsServer;

/// Watches the nodes, event by event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Of each group the newest write that a client was told of, and the interval in which it was made.
    known: Map<u32, (Version, u32)>,
    told: [bool; 2],
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// - `all_copies`: when a client is told of a write, every OSD that serves the group has it, unless it has failed since.
    /// - `whole_log`: who serves a group knows every write that a client was told of.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let osd = |node: u32| nodes.get(node as usize)?.server()?.osd().filter(|_| up[node as usize]);
        let me = osd(who.0)?;
        for (id, at) in &me.acknowledged {
            let pg = me.groups.get(id)?;
            let newest = self.known.get_or_insert_with(*id, || (*at, pg.since));
            *newest = (*newest).max((*at, pg.since));
            // One that has started again, or is in a later interval, has said that it had it.
            let lacks = |other: &&u32| {
                let theirs =
                    osd(**other).filter(|other| !other.booting).and_then(|other| other.groups.get(id));
                theirs.is_some_and(|theirs| theirs.since == pg.since && !theirs.held.has(*at))
            };
            if let Some(other) =
                pg.acting.iter().find(lacks).filter(|_| !std::mem::replace(&mut self.told[0], true))
            {
                let text =
                    Text::new("breach-ceph-copies").with("osd", NodeId(*other)).with("group", named(*id));
                return Some(Violation::new("all_copies", &[who.index(), *other as usize], text));
            }
        }
        let lost = |(id, pg): &(&u32, &Pg)| {
            let serves = pg.lead().is_some_and(Lead::is_active);
            serves && self.known.get(id).is_some_and(|(at, since)| pg.since > *since && !pg.held.has(*at))
        };
        let (id, _) = me.groups.iter().find(lost).filter(|_| !self.told[1])?;
        self.told[1] = true;
        let text = Text::new("breach-ceph-log").with("osd", who).with("group", named(*id));
        Some(Violation::new("whole_log", &[who.index()], text))
    }
}
