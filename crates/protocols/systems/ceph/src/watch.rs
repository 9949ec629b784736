//! Invariants that must hold under any fault, checked with a global view of all nodes.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::group::Pg;
use super::pg::Version;
use super::primary::PrimaryState;
use super::{Member, pg_name};
use netsplit_parts::host::AsServer;

/// Checks the invariants after each event, and reports each one at most once.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watch {
    /// Each PG's latest acknowledged write, and the first epoch of that write's interval.
    last_acked: Map<u32, (Version, u32)>,
    has_reported_all_copies: bool,
    has_reported_whole_log: bool,
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// - `all_copies`: when a write is acknowledged, every OSD in the acting set has it, unless that OSD has
    ///   failed since.
    /// - `whole_log`: an active primary's log has every acknowledged write.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let osd = |node: u32| nodes.get(node as usize)?.server()?.osd().filter(|_| up[node as usize]);
        let daemon = osd(node_id.0)?;
        for (pg_id, version) in &daemon.acknowledged {
            let pg = daemon.groups.get(pg_id)?;
            let newest = self.last_acked.get_or_insert_with(*pg_id, || (*version, pg.interval_start));
            *newest = (*newest).max((*version, pg.interval_start));
            // Skip OSDs that have restarted or entered a later interval since they confirmed the write.
            let lacks_write = |other: &&u32| {
                let their_pg =
                    osd(**other).filter(|other| !other.booting).and_then(|other| other.groups.get(pg_id));
                their_pg.is_some_and(|their_pg| {
                    their_pg.interval_start == pg.interval_start && !their_pg.copy.has(*version)
                })
            };
            if !self.has_reported_all_copies
                && let Some(other) = pg.acting.iter().find(lacks_write)
            {
                self.has_reported_all_copies = true;
                let text = Text::new("breach-ceph-copies")
                    .with("osd", NodeId(*other))
                    .with("group", pg_name(*pg_id));
                return Some(Violation::new("all_copies", &[node_id.index(), *other as usize], text));
            }
        }
        let has_lost_write = |(pg_id, pg): &(&u32, &Pg)| {
            let is_active = pg.primary().is_some_and(PrimaryState::is_active);
            is_active
                && self
                    .last_acked
                    .get(pg_id)
                    .is_some_and(|(version, since)| pg.interval_start > *since && !pg.copy.has(*version))
        };
        if self.has_reported_whole_log {
            return None;
        }
        let (pg_id, _) = daemon.groups.iter().find(has_lost_write)?;
        self.has_reported_whole_log = true;
        let text = Text::new("breach-ceph-log").with("osd", node_id).with("group", pg_name(*pg_id));
        Some(Violation::new("whole_log", &[node_id.index()], text))
    }
}
