//! The data that a part holds: cached keys, versions, locks and unpublished messages.

use super::Run;
use crate::node::Role;

/// The version of the only key that a part holds. The initial value is version 0, and each write adds 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    pub number: usize,
    /// Whether a later write has been acknowledged.
    pub is_stale: bool,
}

impl<'a> Run<'a> {
    pub(super) fn roles(&self, part: usize) -> impl Iterator<Item = &'a Role> + use<'a> {
        let run = *self;
        self.running_nodes(part).map(move |node| run.role(node))
    }

    /// Returns the number of keys in a cache server or a CDN edge, and its capacity. Pre-positioned keys do not count.
    pub fn cached_keys(&self, node: u32) -> Option<(u32, u32)> {
        match self.role(node) {
            Role::Cache(cache) => Some(cache.entries.occupancy()),
            Role::Cdn(edge) => Some(edge.objects.occupancy()),
            _ => None,
        }
    }

    /// Returns the version that a store or a cache holds, if users ask for only one key and have written it.
    pub fn version(&self, part: usize) -> Option<Version> {
        let writes = self.ledger().single_key_writes.as_ref()?;
        let (store, _) = writes.iter().next_back()?;
        if *store == part {
            return Some(Version { number: writes.len(), is_stale: false });
        }
        let cached = self.roles(part).find_map(|role| match role {
            Role::Cache(cache) => cache.entries.first_version(self.now()),
            _ => None,
        })?;
        let number = match cached {
            0 => 0,
            _ => writes.iter().rposition(|(_, order)| *order == cached)? + 1,
        };
        Some(Version { number, is_stale: number < writes.len() })
    }

    /// Returns the number of keys that prepared transactions have locked in an API.
    pub fn locks(&self, part: usize) -> usize {
        self.roles(part).map(|role| if let Role::Api(api) = role { api.locks() } else { 0 }).sum()
    }

    /// Returns the number of outbox rows that a service's running processes have not published and deleted yet.
    pub fn outbox_rows(&self, part: usize) -> u64 {
        let rows = |role: &Role| if let Role::Service(service) = role { service.outbox_rows() } else { 0 };
        self.roles(part).map(rows).sum()
    }
}
