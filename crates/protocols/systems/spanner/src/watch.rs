//! Invariants over the groups' logs. They hold as long as clocks stay within their uncertainty.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::message::{Txn, group_name};
use super::server::{Member, Server};
use super::store::{RecordHeader, RecordKind, StaleFilter, header, timestamp_of};
use netsplit_parts::host::AsServer;
use netsplit_parts::paxos;

/// The number of recent outcomes that are kept for comparison between groups.
const MAX_OUTCOMES: usize = 512;

/// The monitor's state for one group.
#[derive(Clone, Debug, Default)]
struct GroupWatch {
    log: paxos::Watch,
    /// The number of slots checked so far.
    slot: usize,
    stale: StaleFilter,
    /// The highest timestamp so far.
    last_timestamp: Nanos,
    /// The highest timestamp at which a read has been served.
    read_at: Nanos,
    /// The last slot that each replica had filled at its latest event.
    last_slots: Map<NodeId, u64>,
}

impl GroupWatch {
    /// Records how far a replica's log reaches. Returns whether any replica still has the last decided slot.
    fn log_survives(&mut self, node: NodeId, replica: &paxos::Replica) -> bool {
        let last_accepted = replica.accepted.iter().next_back().map_or(0, |(slot, _)| *slot);
        self.last_slots.insert(node, last_accepted.max(replica.decided()));
        self.last_slots.values().any(|slot| *slot >= self.log.decided.len() as u64)
    }
}

/// How one attempt at a transaction ended in a group.
#[derive(Clone, Copy, Debug)]
struct Outcome {
    client: u32,
    /// The client's operation number.
    number: u64,
    attempt: u32,
    is_committed: bool,
}

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    groups: Vec<GroupWatch>,
    /// Recent outcomes.
    outcomes: Vec<Outcome>,
    reported: Set<&'static str>,
}

impl Watch {
    /// Records an outcome. Returns whether another group reached the opposite one.
    fn contradicts(&mut self, outcome: Outcome) -> bool {
        let id = |outcome: &Outcome| (outcome.client, outcome.number, outcome.attempt);
        match self.outcomes.iter().rev().find(|earlier| id(earlier) == id(&outcome)) {
            Some(earlier) => earlier.is_committed != outcome.is_committed,
            None => {
                if self.outcomes.len() == 2 * MAX_OUTCOMES {
                    self.outcomes.drain(..MAX_OUTCOMES);
                }
                self.outcomes.push(outcome);
                false
            }
        }
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    /// Checks each group's log with [`paxos::Watch::check`], and also:
    ///
    /// - `timestamps_rise`: a group's prepare and commit timestamps increase, even across leaders.
    /// - `snapshot_final`: no write commits at or before a timestamp at which the group has served a read.
    /// - `same_outcome`: no transaction commits in one group and aborts in another.
    /// - `log_survives`: a decided slot stays on at least one replica.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let spanserver = |node: usize| nodes[node].server().filter(|_| up[node]).and_then(Member::spanserver);
        let server: &Server = spanserver(node_id.index())?;
        self.groups.resize_with(server.replicas.len(), GroupWatch::default);
        let mut found = None;
        for index in 0..server.replicas.len() {
            let name = || group_name(index as u32);
            let core = |node: usize| spanserver(node)?.replicas.get(index).map(|replica| &replica.core);
            let group = &mut self.groups[index];
            found = found.or(group.log.check(nodes.len(), core, node_id));
            if !group.log_survives(node_id, &server.replicas[index].core)
                && !self.reported.contains(&"log_survives")
            {
                let text = Text::new("breach-log-survives").with("group", name());
                found = found.or(Some(Violation::new("log_survives", &[node_id.index()], text)));
            }
            let mut new_values: Vec<paxos::Value> = group.log.decided[group.slot..].to_vec();
            new_values.retain(|value| group.stale.admits(value));
            group.slot = group.log.decided.len();
            let mut last = group.last_timestamp;
            let read_at = group.read_at;
            group.read_at = read_at.max(server.replicas[index].read_at);
            for value in &new_values {
                let Some(RecordHeader { kind, client, number, attempt }) = header(value) else { continue };
                let txn = || Txn { client: client.0, number, ..Txn::default() }.name();
                let text = |id| Text::new(id).with("group", name()).with("txn", txn());
                let time = timestamp_of(value);
                let node_index = node_id.index();
                let must_increase = matches!(kind, RecordKind::Prepare | RecordKind::Commit);
                if must_increase && time <= last {
                    let text = text("breach-timestamps-rise")
                        .with("time", Arg::Time(time))
                        .with("last", Arg::Time(last));
                    found = found.or(Some(Violation::new("timestamps_rise", &[node_index], text)));
                }
                if must_increase {
                    last = last.max(time);
                }
                if matches!(kind, RecordKind::Commit | RecordKind::Outcome) && time <= read_at {
                    let text = text("breach-snapshot-final").with("time", Arg::Time(time));
                    found = found.or(Some(Violation::new("snapshot_final", &[node_index], text)));
                }
                let outcome =
                    Outcome { client: client.0, number, attempt, is_committed: kind != RecordKind::Abort };
                if kind != RecordKind::Prepare && self.contradicts(outcome) {
                    found = found.or(Some(Violation::new(
                        "same_outcome",
                        &[node_index],
                        text("breach-same-outcome"),
                    )));
                }
            }
            self.groups[index].last_timestamp = last;
        }
        let violation = found?;
        let is_first_report = self.reported.add(violation.invariant);
        is_first_report.then_some(violation)
    }

    fn heap_bytes(&self) -> usize {
        self.groups.iter().map(|group| group.log.heap_bytes()).sum::<usize>() + 24 * self.outcomes.len()
    }
}
