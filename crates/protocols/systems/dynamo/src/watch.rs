//! Checks Dynamo's invariants with a global view of all nodes and client libraries.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::params::Versioning;
use super::server::Server;
use super::version::{Version, covered};
use super::view::{about, items};
use netsplit_parts::host::AsServer;

/// A cart's acknowledged versions that are not yet superseded, each with whether its quorum was strict.
#[derive(Clone, Debug, Default)]
struct Cart {
    acknowledged: Vec<(Version, bool)>,
    /// The items that a client has asked to delete.
    deleted: Vec<u64>,
}

/// Watches what coordinators and clients do.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    carts: Map<u64, Cart>,
    /// The versions that were acknowledged when a get began, by coordinator and operation id.
    before: Map<(u32, u64), Vec<Version>>,
    /// Nodes that have ever been up.
    seen: Vec<bool>,
    told: [bool; 5],
}

/// The items that are lost if `new` supersedes `old`, excluding those that a client deleted.
fn lost(old: &Version, new: &Version, deleted: &[u64], how: Versioning) -> Vec<u64> {
    if old.own == new.own || !new.covers(old, how) {
        return Vec::new();
    }
    let lacks = |item: &&u64| !new.items.contains(item) && !deleted.contains(item);
    old.items.iter().filter(lacks).copied().collect()
}

impl Watch {
    fn tells(&mut self, at: usize) -> bool {
        !std::mem::replace(&mut self.told[at], true)
    }

    /// `items_stay`: a version that supersedes an acknowledged one keeps its items, except those that a
    /// client deleted.
    fn items(&mut self, server: &Server, how: Versioning) -> Option<Violation> {
        if let Some((key, item)) = server.done.removes {
            self.carts.get_or_insert_with(key, Cart::default).deleted.push(item);
        }
        let (stored, made) = (server.done.stored.as_ref(), server.done.made.as_ref());
        let mut gone = None;
        if let Some((key, new)) = made {
            let cart = self.carts.get_or_insert_with(*key, Cart::default);
            let all = cart.acknowledged.iter().map(|(old, _)| lost(old, new, &cart.deleted, how));
            gone = all.into_iter().find(|gone| !gone.is_empty()).map(|gone| (*key, gone));
        }
        if let Some((key, new, strict)) = stored {
            let cart = self.carts.get_or_insert_with(*key, Cart::default);
            let all = cart.acknowledged.iter().flat_map(|(old, _)| {
                [lost(old, new, &cart.deleted, how), lost(new, old, &cart.deleted, how)]
            });
            gone = gone.or(all.into_iter().find(|gone| !gone.is_empty()).map(|gone| (*key, gone)));
            if !cart.acknowledged.iter().any(|(old, _)| old.covers(new, how)) {
                cart.acknowledged.retain(|(old, _)| !new.covers(old, how));
                cart.acknowledged.push((new.clone(), *strict));
            }
        }
        let (key, gone) = gone?;
        self.tells(0).then(|| {
            let text = about("dynamo-breach-items", key).with("items", items(&gone));
            Violation::new("items_stay", &[server.me.index()], text)
        })
    }

    /// `gets_meet_puts`: a get with a strict quorum returns every version that a strict quorum acknowledged
    /// earlier, or a successor of it.
    fn reads(&mut self, server: &Server, how: Versioning) -> Option<Violation> {
        if let Some((id, key)) = server.done.begun {
            let known = self.carts.get(&key).map_or(&[][..], |cart| &cart.acknowledged);
            let known = known.iter().filter(|(_, strict)| *strict).map(|(version, _)| version.clone());
            self.before.insert((server.me.0, id), known.collect());
            if self.before.len() > 1_024 {
                self.before.retain(|(node, id), _| *node != server.me.0 || server.open.contains_key(id));
            }
        }
        let (id, key, versions, strict) = server.done.got.as_ref()?;
        let before = self.before.remove(&(server.me.0, *id))?;
        let missed = before.iter().find(|version| !covered(version, versions, how)).filter(|_| *strict)?;
        self.tells(1).then(|| {
            let text = about("dynamo-breach-missed", *key).with("items", items(&missed.items));
            Violation::new("gets_meet_puts", &[server.me.index()], text)
        })
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Checks `items_stay`, `gets_meet_puts` and three more invariants:
    ///
    /// - `siblings_stay`: a node drops a version only for one that supersedes it.
    /// - `hints_arrive`: a hinted replica is deleted only after its recipient has it.
    /// - `acknowledged_there`: when a node restarts and no other is down, every acknowledged version or a
    ///   successor is on some node.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        let server = nodes.get(who.index())?.server()?;
        let how = server.plan.config.versioning;
        let breach = self.items(server, how).or_else(|| self.reads(server, how));
        if breach.is_some() {
            return breach;
        }
        let gone = |(key, before): &&(u64, super::version::Versions)| {
            let now = server.store.versions(*key);
            !before.iter().all(|version| covered(version, &now, how))
        };
        if let Some((key, _)) = server.done.changed.iter().find(gone)
            && self.tells(2)
        {
            return Some(Violation::new(
                "siblings_stay",
                &[who.index()],
                about("dynamo-breach-sibling", *key),
            ));
        }
        for (home, key, versions) in &server.done.handed {
            let there = nodes.get(*home as usize).and_then(AsServer::server).filter(|_| up[*home as usize]);
            let Some(there) = there.map(|there| there.known(*key)) else { continue };
            if !versions.iter().all(|version| covered(version, &there, how)) && self.tells(3) {
                let text = about("dynamo-breach-hint", *key).with("node", NodeId(*home));
                return Some(Violation::new("hints_arrive", &[who.index(), *home as usize], text));
            }
        }
        if !server.done.started || server.guest.is_some() {
            return None;
        }
        self.seen.resize(up.len(), false);
        let own = |at: &usize| nodes[*at].server().is_some_and(|server| server.guest.is_none());
        let mut away = false;
        for at in (0..up.len()).filter(own) {
            self.seen[at] |= up[at];
            away |= self.seen[at] && !up[at];
        }
        if away || self.told[4] {
            return None;
        }
        let all = || (0..up.len()).filter(|at| up[*at] && own(at)).filter_map(|at| nodes[at].server());
        let there = |key: u64, version: &Version| all().any(|node| covered(version, &node.known(key), how));
        let (key, version) = self.carts.iter().find_map(|(key, cart)| {
            let gone = cart.acknowledged.iter().find(|(version, _)| !there(*key, version));
            gone.map(|(version, _)| (*key, version.clone()))
        })?;
        self.told[4] = true;
        let text = Text::new("dynamo-breach-gone").with("key", netsplit_parts::names::format_key(key));
        Some(Violation::new("acknowledged_there", &[who.index()], text.with("items", items(&version.items))))
    }

    fn heap(&self) -> usize {
        let carts = self.carts.values().map(|cart| {
            size_of::<(u64, Cart)>()
                + cart.acknowledged.len() * size_of::<(Version, bool)>()
                + 8 * cart.deleted.len()
        });
        let before = self.before.values().map(|known| 32 + known.len() * size_of::<Version>());
        carts.sum::<usize>() + before.sum::<usize>()
    }
}
