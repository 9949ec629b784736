//! Checks Dynamo's invariants with a global view of all nodes and client libraries.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::params::Versioning;
use super::server::{AckedPut, AnsweredGet, DeletedHint, Server};
use super::version::{Version, covered};
use super::view::{cart_text, format_items};
use netsplit_parts::host::AsServer;

/// The number of tracked gets above which those that never completed are forgotten.
const MAX_TRACKED_GETS: usize = 1_024;

/// A cart's acknowledged versions that are not yet superseded, each with whether its quorum was strict.
#[derive(Clone, Debug, Default)]
struct Cart {
    acknowledged: Vec<(Version, bool)>,
    /// The items that a client has asked to delete.
    deleted: Vec<u64>,
    /// The items and tombstones of acknowledged versions that a superseding version lacks.
    lost: Set<u64>,
}

impl Cart {
    /// Adds an acknowledged version, and counts what it drops from the others or they drop from it.
    fn acknowledge(&mut self, new: &Version, is_strict: bool, versioning: Versioning) {
        for (old, _) in &self.acknowledged {
            let from_old = lost_items(old, new, &self.deleted, versioning);
            let from_new = lost_items(new, old, &self.deleted, versioning);
            self.lost.extend(from_old.into_iter().chain(from_new).map(|item| (item, ())));
        }
        if !self.acknowledged.iter().any(|(old, _)| old.covers(new, versioning)) {
            self.acknowledged.retain(|(old, _)| !new.covers(old, versioning));
            self.acknowledged.push((new.clone(), is_strict));
            // A client that has read an older version can write a lost item back.
            for item in new.items.iter() {
                self.lost.remove(item);
            }
        }
    }
}

/// Watches what coordinators and clients do.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    carts: Map<u64, Cart>,
    /// The versions that were acknowledged when a get began, by coordinator and operation id.
    acked_before_get: Map<(u32, u64), Vec<Version>>,
    /// The id of each coordinator's latest get. An event that the coordinator ignores, such as its client's timer,
    /// leaves its effects in place, and must not count as another start.
    last_started_get: Map<u32, u64>,
    has_been_up: Vec<bool>,
    /// Whether each [`Check`] has reported a violation.
    reported: [bool; 5],
}

/// The invariants, each of which is reported only once.
#[derive(Clone, Copy)]
enum Check {
    ItemsStay,
    GetsMeetPuts,
    SiblingsStay,
    HintsArrive,
    AcknowledgedThere,
}

/// The items that are lost if `new` supersedes `old`, excluding those that a client deleted.
fn lost_items(old: &Version, new: &Version, deleted: &[u64], versioning: Versioning) -> Vec<u64> {
    if old.dot == new.dot || !new.covers(old, versioning) {
        return Vec::new();
    }
    let is_lost = |item: &&u64| new.items.binary_search(item).is_err() && !deleted.contains(item);
    old.items.iter().filter(is_lost).copied().collect()
}

impl Watch {
    /// Marks an invariant as reported, and returns whether it had not been reported before.
    fn claim_report(&mut self, check: Check) -> bool {
        !std::mem::replace(&mut self.reported[check as usize], true)
    }

    /// `items_stay`: a version that supersedes an acknowledged one keeps its items, except those that a
    /// client deleted.
    fn check_items_stay(&mut self, server: &Server, versioning: Versioning) -> Option<Violation> {
        if let Some((key, item)) = server.effects.removed_item {
            self.carts.get_or_insert_with(key, Cart::default).deleted.push(item);
        }
        let acked_put = server.effects.acked_put.as_ref();
        let created_version = server.effects.created_version.as_ref();
        let mut lost = None;
        if let Some((key, new)) = created_version {
            let cart = self.carts.get_or_insert_with(*key, Cart::default);
            let losses =
                cart.acknowledged.iter().map(|(old, _)| lost_items(old, new, &cart.deleted, versioning));
            lost = losses.into_iter().find(|lost| !lost.is_empty()).map(|lost| (*key, lost));
        }
        if let Some(AckedPut { key, version: new, is_strict }) = acked_put {
            let cart = self.carts.get_or_insert_with(*key, Cart::default);
            let losses = cart.acknowledged.iter().flat_map(|(old, _)| {
                [
                    lost_items(old, new, &cart.deleted, versioning),
                    lost_items(new, old, &cart.deleted, versioning),
                ]
            });
            lost = lost.or(losses.into_iter().find(|lost| !lost.is_empty()).map(|lost| (*key, lost)));
            cart.acknowledge(new, *is_strict, versioning);
        }
        let (key, lost) = lost?;
        self.claim_report(Check::ItemsStay).then(|| {
            let text = cart_text("dynamo-breach-items", key).with("items", format_items(&lost));
            Violation::new("items_stay", &[server.me.index()], text)
        })
    }

    /// `acknowledged_there`: when a node restarts and no other is down, every acknowledged version or a successor is
    /// on some node.
    fn check_acknowledged_there<N: AsServer<Server>>(
        &mut self,
        nodes: &[N],
        node_id: NodeId,
        up: &[bool],
        versioning: Versioning,
    ) -> Option<Violation> {
        self.has_been_up.resize(up.len(), false);
        let is_storage_node =
            |index: &usize| nodes[*index].server().is_some_and(|server| !server.is_client());
        let mut is_any_down = false;
        for index in (0..up.len()).filter(is_storage_node) {
            self.has_been_up[index] |= up[index];
            is_any_down |= self.has_been_up[index] && !up[index];
        }
        if is_any_down || self.reported[Check::AcknowledgedThere as usize] {
            return None;
        }
        let running = || {
            (0..up.len())
                .filter(|index| up[*index] && is_storage_node(index))
                .filter_map(|index| nodes[index].server())
        };
        let is_stored = |key: u64, version: &Version| {
            running().any(|node| covered(version, &node.local_versions(key), versioning))
        };
        let (key, version) = self.carts.iter().find_map(|(key, cart)| {
            let missing = cart.acknowledged.iter().find(|(version, _)| !is_stored(*key, version));
            missing.map(|(version, _)| (*key, version.clone()))
        })?;
        self.reported[Check::AcknowledgedThere as usize] = true;
        let text = Text::new("dynamo-breach-gone").with("key", netsplit_parts::names::format_key(key));
        Some(Violation::new(
            "acknowledged_there",
            &[node_id.index()],
            text.with("items", format_items(&version.items)),
        ))
    }

    /// `gets_meet_puts`: a get with a strict quorum returns every version that a strict quorum acknowledged
    /// earlier, or a successor of it.
    fn check_gets_meet_puts(&mut self, server: &Server, versioning: Versioning) -> Option<Violation> {
        if let Some((id, key)) = server.effects.started_get
            && self.last_started_get.get(&server.me.0) != Some(&id)
        {
            self.last_started_get.insert(server.me.0, id);
            let acked = self.carts.get(&key).map_or(&[][..], |cart| &cart.acknowledged);
            let acked = acked.iter().filter(|(_, is_strict)| *is_strict).map(|(version, _)| version.clone());
            self.acked_before_get.insert((server.me.0, id), acked.collect());
            if self.acked_before_get.len() > MAX_TRACKED_GETS {
                self.acked_before_get
                    .retain(|(node, id), _| *node != server.me.0 || server.in_flight.contains_key(id));
            }
        }
        let AnsweredGet { id, key, versions, is_strict } = server.effects.answered_get.as_ref()?;
        let before = self.acked_before_get.remove(&(server.me.0, *id))?;
        if !is_strict {
            return None;
        }
        let missed = before.iter().find(|version| !covered(version, versions, versioning))?;
        self.claim_report(Check::GetsMeetPuts).then(|| {
            let text = cart_text("dynamo-breach-missed", *key).with("items", format_items(&missed.items));
            Violation::new("gets_meet_puts", &[server.me.index()], text)
        })
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks `items_stay`, `gets_meet_puts`, `acknowledged_there` and two more invariants:
    ///
    /// - `siblings_stay`: a node drops a version only for one that supersedes it.
    /// - `hints_arrive`: a hinted replica is deleted only after its recipient has it.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let server = nodes.get(node_id.index())?.server()?;
        let versioning = server.plan.config.versioning;
        let violation = self
            .check_items_stay(server, versioning)
            .or_else(|| self.check_gets_meet_puts(server, versioning));
        if violation.is_some() {
            return violation;
        }
        let drops_sibling = |(key, before): &&(u64, super::version::Versions)| {
            let current = server.store.versions(*key);
            !before.iter().all(|version| covered(version, &current, versioning))
        };
        if let Some((key, _)) = server.effects.changed.iter().find(drops_sibling)
            && self.claim_report(Check::SiblingsStay)
        {
            return Some(Violation::new(
                "siblings_stay",
                &[node_id.index()],
                cart_text("dynamo-breach-sibling", *key),
            ));
        }
        for DeletedHint { recipient: home, key, versions } in &server.effects.deleted_hints {
            let recipient =
                nodes.get(*home as usize).and_then(AsServer::server).filter(|_| up[*home as usize]);
            let Some(delivered) = recipient.map(|recipient| recipient.local_versions(*key)) else { continue };
            if !versions.iter().all(|version| covered(version, &delivered, versioning))
                && self.claim_report(Check::HintsArrive)
            {
                let text = cart_text("dynamo-breach-hint", *key).with("node", NodeId(*home));
                return Some(Violation::new("hints_arrive", &[node_id.index(), *home as usize], text));
            }
        }
        if !server.effects.started || server.is_client() {
            return None;
        }
        self.check_acknowledged_there(nodes, node_id, up, versioning)
    }

    fn discarded_writes(&self, _: &[N]) -> Option<u64> {
        Some(self.carts.values().map(|cart| cart.lost.len() as u64).sum())
    }

    fn heap_bytes(&self) -> usize {
        let carts = self.carts.values().map(|cart| {
            size_of::<(u64, Cart)>()
                + cart.acknowledged.len() * size_of::<(Version, bool)>()
                + 8 * (cart.deleted.len() + cart.lost.len())
        });
        let before = self.acked_before_get.values().map(|acked| 32 + acked.len() * size_of::<Version>());
        carts.sum::<usize>() + before.sum::<usize>()
    }
}
