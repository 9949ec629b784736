//! Invariants, checked with a global view of all servers.

use std::collections::VecDeque;

use netsplit_sim::history::Operation;
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos::ChosenValues;
use netsplit_parts::paxos::{Acceptance, Ballot, Command, Value, ballot_name};

/// The checker's record of one server.
#[derive(Clone, Debug, Default)]
struct ServerState {
    /// The number of its decided decrees that have been compared.
    compared: usize,
    /// The highest ballot in which it has answered, by open decree.
    answered: Map<u64, Ballot>,
}

#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// For each decree, the first value that a server learned, and that server. Each was requested by a
    /// client, or reported as a violation.
    pub decided: Vec<(Value, u32)>,
    servers: Vec<ServerState>,
    chosen: ChosenValues,
    /// The operations that clients have requested, by client and number.
    requested: Map<u32, Map<u64, Operation>>,
    /// The number of decided values compared with those of another server or an earlier incarnation.
    pub compared: u64,
    /// The violations already reported, by server and invariant.
    reported: Set<(u32, &'static str)>,
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

impl Watch {
    fn check_promises(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let answered = &mut self.servers[node_id.index()].answered;
        answered.retain(|decree, _| *decree >= server.next_decree());
        let promised = |decree: &u64| server.open.get(decree).map_or(0, |acceptor| acceptor.promised);
        let is_forgotten = |decree: &u64, ballot: Ballot| {
            promised(decree) < ballot && !server.decided_after_gap.contains_key(decree)
        };
        let forgotten = answered.iter().find(|(decree, ballot)| is_forgotten(decree, **ballot));
        let violation = forgotten.map(|(decree, ballot)| {
            let text = Text::new("breach-paxos-promise").with("node", node_id);
            let text = text.with("ballot", ballot_name(*ballot)).with("now", ballot_name(promised(decree)));
            Violation::new("paxos_promise", &[node_id.index()], text)
        });
        for (decree, ballot) in server.answered.iter() {
            let highest = answered.get_or_insert_with(*decree, || 0);
            *highest = (*ballot).max(*highest);
        }
        violation
    }

    fn was_requested(&self, value: &Value) -> bool {
        let Command::Client(client, operation) = &value.command else { return false };
        self.requested.get(&client.0).and_then(|operations| operations.get(&operation.number))
            == Some(operation)
    }

    fn check_decisions(&mut self, node_id: NodeId, server: &Server) -> Option<Violation> {
        let me = node_id.index();
        // A restarted server may know fewer decrees, which are then compared again.
        let from = self.servers[me].compared.min(server.decided.len());
        self.servers[me].compared = server.decided.len();
        let mut violation = None;
        for index in from..server.decided.len() {
            let Some(value) = server.decided.get(index) else { break };
            let slot = index as u64 + 1;
            let Some((first_value, other)) = self.decided.get(index) else {
                if !self.was_requested(value) {
                    let text = Text::new("breach-paxos-validity").with("slot", slot).with("node", node_id);
                    violation = violation.or(Some(Violation::new("paxos_validity", &[me], text)));
                }
                self.decided.push((*value, node_id.0));
                self.chosen.prune(slot);
                continue;
            };
            self.compared += 1;
            if first_value.command != value.command {
                let text = Text::new("breach-paxos-agreement").with("slot", slot);
                let text = text.with("node", node_id).with("other", NodeId(*other));
                violation =
                    violation.or(Some(Violation::new("paxos_agreement", &[me, *other as usize], text)));
            }
        }
        violation
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Runs after `node_id` has handled an event; `up[i]` says whether node i is running. Checks the log's
    /// invariants for each decree: `paxos_chosen`, `paxos_agreement`, `paxos_validity` and `paxos_promise`. A
    /// value is valid only if a client requested it.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        self.servers.resize(nodes.len(), ServerState::default());
        let server = nodes.get(node_id.index()).filter(|_| up[node_id.index()]).and_then(AsServer::server)?;
        if let Some((client, operation)) = server.latest_request {
            self.requested.get_or_insert_with(client.0, Map::new).insert(operation.number, operation);
        }
        let votes = server.open.iter().filter_map(|(decree, acceptor)| {
            let (ballot, value) = acceptor.accepted?;
            Some(Acceptance {
                slot: *decree,
                ballot,
                value,
                is_acknowledged: server.voted.get(decree) == Some(&ballot),
            })
        });
        let violations = [
            self.check_promises(node_id, server),
            self.chosen.observe(server.peers.len() + 1, node_id, votes),
            self.check_decisions(node_id, server),
        ];
        for violation in violations.into_iter().flatten() {
            let is_new = self.reported.add((node_id.0, violation.invariant));
            if is_new {
                self.pending.push_back(violation);
            }
        }
        self.pending.pop_front()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        let requested: usize = self.requested.values().map(Map::len).sum();
        size_of::<(Value, u32)>() * self.decided.len() + size_of::<(u64, Operation)>() * requested
    }
}
