//! Invariants that must hold under any fault, checked with a global view of all nodes.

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

/// Checks the invariants after each event, and reports each one at most once.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Each PG's latest acknowledged write, and the first epoch of that write's interval.
    known: Map<u32, (Version, u32)>,
    told: [bool; 2],
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// - `all_copies`: when a write is acknowledged, every OSD in the acting set has it, unless that OSD has
    ///   failed since.
    /// - `whole_log`: an active primary's log has every acknowledged write.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let osd = |node: u32| nodes.get(node as usize)?.server()?.osd().filter(|_| up[node as usize]);
        let me = osd(who.0)?;
        for (id, at) in &me.acknowledged {
            let pg = me.groups.get(id)?;
            let newest = self.known.get_or_insert_with(*id, || (*at, pg.since));
            *newest = (*newest).max((*at, pg.since));
            // Skip OSDs that have restarted or entered a later interval since they confirmed the write.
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
