//! The tokens that are left under a part's rate limits.

use netsplit_sim::{NodeId, Simulation};

use super::Run;

/// The sum of one rate limit's token buckets over a part's instances. A bucket counts from its first request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tokens<'a> {
    /// The part whose nodes own the buckets, if each client has its own.
    pub clients: Option<usize>,
    /// The endpoint that has the limit, or `None` if it covers all of them.
    pub endpoint: Option<&'a str>,
    pub available: u64,
    /// The number that they can hold.
    pub capacity: u64,
}

impl<'a> Run<'a> {
    /// Returns the tokens in a part's running instances.
    pub fn tokens(&self, part: usize) -> Vec<Tokens<'a>> {
        let mut sums: Vec<Tokens<'a>> = Vec::new();
        for node in self.running_nodes(part) {
            let Some(pool) = self.role(node).pool() else { continue };
            let now = self.composite.core().elapsed(NodeId(node));
            pool.visit_buckets(now, &mut |client, endpoint, level| {
                // Clients are numbered from 1.
                let owns = |part: &usize| client > 0 && self.nodes(*part).contains(&(client as u32 - 1));
                let clients = (0..self.design().parts.len()).find(owns);
                let endpoint = self.ledger().layout.endpoints.name(endpoint);
                let sum = match sums.iter().position(|it| (it.clients, it.endpoint) == (clients, endpoint)) {
                    Some(index) => &mut sums[index],
                    None => sums.push_mut(Tokens { clients, endpoint, available: 0, capacity: 0 }),
                };
                sum.available += u64::from(level.total.saturating_sub(level.busy));
                sum.capacity += u64::from(level.total);
            });
        }
        sums
    }
}
