//! The parts that the traces mention, and the requests that they handled. The graph never has a cycle.

use crate::span::{Action, Micros, Name, Peer, Role};
use crate::{Caveat, Repair, Summary};
use std::collections::{BTreeMap, BTreeSet};

/// The number of parts into which cycles can split a service or a queue.
const MAX_COPIES: u8 = 4;

pub(crate) type NodeId = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Identity {
    Service(Name),
    /// A service as the consumer of a queue.
    Consumer(Name, NodeId),
    /// A system without spans of its own.
    Peer(Peer),
}

impl Identity {
    pub(crate) fn role(self) -> Role {
        match self {
            Self::Peer(peer) => peer.product.map_or(Role::Api, |product| product.role),
            _ => Role::Service,
        }
    }

    pub(crate) fn service(self) -> Name {
        match self {
            Self::Service(service) | Self::Consumer(service, _) | Self::Peer(Peer { service, .. }) => service,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Node {
    pub identity: Identity,
    pub requests: Vec<Request>,
    pub successors: BTreeSet<NodeId>,
    pub caveats: BTreeSet<Caveat>,
}

#[derive(Debug)]
pub(crate) struct Request {
    pub endpoint: Name,
    pub instance: u32,
    pub start: Micros,
    pub end: Micros,
    pub failed: bool,
    pub is_from_users: bool,
    /// The number of requests in skipped traces that it also stands for in the rate and the mix.
    pub skipped_requests: usize,
    /// Its calls, in the order in which they started.
    pub calls: Vec<Call>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Target {
    pub node: NodeId,
    pub action: Action,
    pub endpoint: Name,
    pub statement: u32,
    pub is_background: bool,
}

/// A call, timed by the caller's clock.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub target: Target,
    pub start: Micros,
    pub end: Micros,
    /// The duration of the server span, if both sides have a span.
    pub served: Option<Micros>,
    pub failed: bool,
    pub retries: u32,
    /// Whether the target's action is a guess.
    pub is_guess: bool,
    /// For a lookup that missed, the calls that fetched the value.
    pub fetch: Vec<Call>,
}

impl Call {
    pub(crate) fn duration(&self) -> Micros {
        self.end - self.start
    }
}

#[derive(Debug, Default)]
pub(crate) struct Graph {
    pub nodes: Vec<Node>,
    ids: BTreeMap<(Identity, u8), NodeId>,
    /// The callee that answered a caller's endpoint at an address.
    pub(super) answered: BTreeMap<(NodeId, Name, Peer), (NodeId, Name)>,
    /// The start of each trace that counts as traffic.
    pub arrivals: Vec<Micros>,
}

impl Graph {
    pub(super) fn node(&mut self, identity: Identity, copy: u8) -> NodeId {
        *self.ids.entry((identity, copy)).or_insert_with(|| {
            let caveats = if copy > 0 { BTreeSet::from([Caveat::SplitCycle]) } else { BTreeSet::new() };
            self.nodes.push(Node { identity, requests: Vec::new(), successors: BTreeSet::new(), caveats });
            self.nodes.len() - 1
        })
    }

    /// Connects `from` to the first copy of a part that does not lead back to it.
    pub(super) fn connect(&mut self, from: NodeId, identity: Identity) -> Option<NodeId> {
        for copy in 0..MAX_COPIES {
            let to = self.node(identity, copy);
            if self.nodes[from].successors.contains(&to) || !self.reaches(to, from) {
                self.nodes[from].successors.insert(to);
                return Some(to);
            }
        }
        self.nodes[from].caveats.insert(Caveat::OmittedCalls);
        None
    }

    fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        let (mut visited, mut pending) = (BTreeSet::from([from]), vec![from]);
        while let Some(node) = pending.pop() {
            pending.extend(self.nodes[node].successors.iter().filter(|next| visited.insert(**next)));
        }
        visited.contains(&to)
    }

    pub(crate) fn calls(&self) -> impl Iterator<Item = &Call> {
        self.nodes.iter().flat_map(|node| &node.requests).flat_map(|request| &request.calls)
    }

    /// Redirects the calls that look external only because their server span is missing.
    pub(super) fn resolve_unanswered_calls(&mut self, summary: &mut Summary) {
        let identities: Vec<Identity> = self.nodes.iter().map(|node| node.identity).collect();
        for (id, node) in self.nodes.iter_mut().enumerate() {
            for request in &mut node.requests {
                for call in &mut request.calls {
                    if let Identity::Peer(peer) = identities[call.target.node]
                        && peer != Peer::default()
                        && let Some(callee) = self.answered.get(&(id, request.endpoint, peer))
                    {
                        (call.target.node, call.target.endpoint) = *callee;
                        summary.count(Repair::MissingServerSpan);
                    }
                }
            }
        }
    }
}
