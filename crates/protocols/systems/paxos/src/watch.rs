//! Invariants, checked with a global view of all servers.

use netsplit_sim::history::Operation;
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::Server;
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos::ChosenValues;
use netsplit_parts::paxos::{Ballot, Command, Value, ballot_name};

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// For each decree, the first value that a server learned, and that server. Each was requested by a
    /// client, or reported as a violation.
    pub decided: Vec<(Value, u32)>,
    /// For each server: how many of its decrees were compared, and in which ballots it has answered for open ones.
    seen: Vec<(usize, Map<u64, Ballot>)>,
    chosen: ChosenValues,
    /// The operations that clients have requested, by client and number.
    asked: Map<u32, Map<u64, Operation>>,
    /// The number of decided values compared with those of another server or an earlier incarnation.
    pub compared: u64,
    /// The violations already reported, by server and invariant.
    told: Set<(u32, &'static str)>,
}

impl Watch {
    fn promises(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let answered = &mut self.seen[who.index()].1;
        answered.retain(|decree, _| *decree >= server.next());
        let promised = |decree: &u64| server.open.get(decree).map_or(0, |acceptor| acceptor.promised);
        let less =
            |decree: &u64, ballot: Ballot| promised(decree) < ballot && !server.later.contains_key(decree);
        let broken = answered.iter().find(|(decree, ballot)| less(decree, **ballot));
        let found = broken.map(|(decree, ballot)| {
            let text = Text::new("breach-paxos-promise").with("node", who);
            let text = text.with("ballot", ballot_name(*ballot)).with("now", ballot_name(promised(decree)));
            Violation::new("paxos_promise", &[who.index()], text)
        });
        for (decree, ballot) in server.answered.iter() {
            let known = answered.get_or_insert_with(*decree, || 0);
            *known = (*ballot).max(*known);
        }
        found
    }

    fn was_asked(&self, value: &Value) -> bool {
        let Command::Client(client, operation) = &value.command else { return false };
        self.asked.get(&client.0).and_then(|of| of.get(&operation.number)) == Some(operation)
    }

    fn decisions(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let me = who.index();
        // A restarted server may know fewer decrees, which are then compared again.
        let from = self.seen[me].0.min(server.decided.len());
        self.seen[me].0 = server.decided.len();
        let mut found = None;
        for at in from..server.decided.len() {
            let Some(value) = server.decided.get(at) else { break };
            let slot = at as u64 + 1;
            let Some((known, other)) = self.decided.get(at) else {
                if !self.was_asked(value) {
                    let text = Text::new("breach-paxos-validity").with("slot", slot).with("node", who);
                    found = found.or(Some(Violation::new("paxos_validity", &[me], text)));
                }
                self.decided.push((*value, who.0));
                self.chosen.prune(slot);
                continue;
            };
            self.compared += 1;
            if known.command != value.command {
                let text = Text::new("breach-paxos-agreement").with("slot", slot);
                let text = text.with("node", who).with("other", NodeId(*other));
                found = found.or(Some(Violation::new("paxos_agreement", &[me, *other as usize], text)));
            }
        }
        found
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    /// Runs after `who` has handled an event; `up[i]` says whether node i is running. Checks the log's
    /// invariants for each decree: `paxos_chosen`, `paxos_agreement`, `paxos_validity` and `paxos_promise`. A
    /// value is valid only if a client requested it.
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        self.seen.resize(nodes.len(), (0, Map::new()));
        let server = nodes.get(who.index()).filter(|_| up[who.index()]).and_then(AsServer::server)?;
        if let Some((client, operation)) = server.asked {
            self.asked.get_or_insert_with(client.0, Map::new).insert(operation.number, operation);
        }
        let votes = server.open.iter().filter_map(|(decree, acceptor)| {
            let (ballot, value) = acceptor.accepted?;
            Some((*decree, ballot, value, server.voted.get(decree) == Some(&ballot)))
        });
        // Run all checks, because each updates its own state, and report the first new violation.
        [
            self.promises(who, server),
            self.chosen.observe(server.peers.len() + 1, who, votes),
            self.decisions(who, server),
        ]
        .into_iter()
        .flatten()
        .find(|breach| self.told.add((who.0, breach.invariant)))
    }

    fn heap(&self) -> usize {
        let asked: usize = self.asked.values().map(Map::len).sum();
        size_of::<(Value, u32)>() * self.decided.len() + size_of::<(u64, Operation)>() * asked
    }
}
