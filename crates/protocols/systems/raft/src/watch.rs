//! Raft's safety invariants, checked after every event with a global view of all servers.
//!
//! They are the five properties in figure 3 of the paper, and these consequences:
//!
//! - A command takes effect at most once.
//! - An acknowledged write is synced to disk on a majority.
//! - A read sees every write that was acknowledged before it arrived.
//! - The quorums of any two configurations that can still make decisions intersect.

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Window};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::server::{ClientStep, Server};
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::AsServer;
use netsplit_parts::raft::{Members, Payload, Replica, Role};

/// How many recent operations are remembered per client.
const RECENT_OPERATIONS: usize = 1024;

/// How many recent log indices are remembered for the log matching check.
const RECENT_ENTRIES: usize = 1024;

/// A server's state after its last event.
#[derive(Clone, Debug, Default)]
struct ServerState {
    events: u64,
    is_observed: bool,
    term: u64,
    is_leader: bool,
    last_index: u64,
    last_digest: u64,
    base_index: u64,
    commit: u64,
    truncated: u64,
    installed: u64,
    stable: u64,
    members: Members,
    members_index: u64,
    /// The first index of each term in the log: (term, index).
    terms: Vec<(u64, u64)>,
}

impl ServerState {
    /// Clones everything except `terms`, for comparison with the state after the next event.
    fn without_terms(&self) -> Self {
        Self { terms: Vec::new(), ..*self }
    }

    /// Returns the term of the entry at `index`, or 0 if there is none.
    fn term_at(&self, index: u64) -> u64 {
        if index > self.last_index {
            return 0;
        }
        self.terms.iter().rev().find(|(_, first)| *first <= index).map_or(0, |(term, _)| *term)
    }

    fn record_terms(&mut self, replica: &Replica) {
        let Some(from) = replica.lowest_changed_index.map(|index| index.max(1)) else { return };
        while self.terms.last().is_some_and(|(_, first)| *first >= from) {
            self.terms.pop();
        }
        for index in from.max(replica.log.base_index())..=replica.log.last_index() {
            let term = replica.log.term_at(index);
            if index > 0 && self.terms.last().is_none_or(|(last, _)| *last != term) {
                self.terms.push((term, index));
            }
        }
    }
}

/// A log entry that a leader has acknowledged to a client.
#[derive(Clone, Copy, Debug, Default)]
struct AckedEntry {
    index: u64,
    term: u64,
    /// The leader's configuration at the time.
    members: Members,
}

#[derive(Clone, Debug, Default)]
pub struct Watch {
    servers: Vec<ServerState>,
    /// The bit set of the Byzantine servers, whose state is no longer observed.
    byzantine: u128,
    leaders: Map<u64, u32>,
    /// Digests of the committed entries, from index 1 on.
    committed: Chunked<u64>,
    /// The first index that was committed during each term: (term, index).
    committed_in: Vec<(u64, u64)>,
    /// The entries seen at each index, by term: (digest, term of the previous entry).
    entries: Window<Map<u64, (u64, u64)>>,
    /// The index at which each command took effect, by client and operation number.
    applied_at: Map<u32, Window<u64>>,
    /// The highest acknowledged index for each key.
    acknowledged: Map<u64, u64>,
    /// The acknowledged entry with the highest index.
    last_acked: AckedEntry,
    /// The lowest index that an operation may read from: its key's highest acknowledged index when it
    /// arrived.
    min_read_indexes: Map<u32, Window<u64>>,
    /// The latest configuration known to be committed.
    committed_members: Members,
    /// The log index of that configuration.
    committed_members_index: u64,
    /// The number of leaders elected.
    pub elections: u64,
    /// The number of writes acknowledged.
    pub writes: u64,
    /// The number of reads answered.
    pub reads: u64,
    /// The number of entries truncated.
    pub truncated: u64,
    /// The number of snapshots installed.
    pub installed: u64,
    /// The number of configuration changes committed.
    pub changes: u64,
}

impl Watch {
    /// Checks the invariants after `server` has handled an event, and returns the first violation.
    pub fn look(&mut self, server: &Server) -> Option<Violation> {
        let replica = &server.replica;
        let node = replica.me().index();
        if self.servers.len() <= node {
            self.servers.resize_with(node + 1, ServerState::default);
        }
        // Skip a server that is unchanged or down. Its last known state still describes its disk.
        if server.events == 0 || self.servers[node].is_observed && self.servers[node].events == server.events
        {
            return None;
        }
        if self.committed_members == Members::default() {
            self.committed_members = replica.members;
            self.committed_members_index = 0;
        }
        let before = self.servers[node].without_terms();
        self.record_state(node, server, &before);
        // Run every check, because each updates its own state, but report only the first violation.
        [
            self.check_leadership(replica, &before),
            self.check_log_matching(replica),
            self.check_state_machine_safety(replica, &before),
            self.check_client_operations(server),
            self.check_durability(replica, &before),
            self.check_configurations(replica, &before),
        ]
        .into_iter()
        .flatten()
        .next()
    }

    fn record_state(&mut self, node: usize, server: &Server, before: &ServerState) {
        let replica = &server.replica;
        let state = &mut self.servers[node];
        self.truncated += replica.truncated.saturating_sub(before.truncated);
        self.installed += replica.snapshots_installed.saturating_sub(before.installed);
        state.record_terms(replica);
        state.events = server.events;
        state.is_observed = true;
        state.term = replica.term;
        state.is_leader = replica.role == Role::Leader;
        state.last_index = replica.log.last_index();
        state.base_index = replica.log.base_index();
        state.last_digest = replica.log.get(state.last_index).map_or(0, |entry| entry.digest());
        state.truncated = replica.truncated;
        state.installed = replica.snapshots_installed;
        state.stable = replica.durable_index;
        state.members = replica.members;
        state.members_index = replica.members_index;
        state.commit = replica.commit;
    }

    /// Log matching: two logs with an entry of the same index and term are identical up to that entry. By
    /// induction, it is enough to compare each entry and the term of its predecessor.
    fn check_log_matching(&mut self, replica: &Replica) -> Option<Violation> {
        let log = &replica.log;
        let first_changed = replica.lowest_changed_index.unwrap_or(log.last_index() + 1);
        for index in first_changed.max(log.base_index() + 1)..=log.last_index() {
            let Some(entry) = log.get(index) else { continue };
            let fingerprint = (entry.digest(), log.term_at(index - 1));
            self.entries.add(index, Map::new());
            let by_term = self.entries.get_mut(index)?;
            let first = *by_term.get_or_insert_with(entry.term, || fingerprint);
            if first != fingerprint {
                let text = Text::new("breach-log-matching").with("index", index).with("term", entry.term);
                return Some(violation("log_matching", &[replica.me()], text));
            }
        }
        while self.entries.len() > RECENT_ENTRIES {
            self.entries.pop_first();
        }
        None
    }

    /// Election safety, leader append-only and leader completeness.
    fn check_leadership(&mut self, replica: &Replica, before: &ServerState) -> Option<Violation> {
        let me = replica.me();
        let term = replica.term;
        let log = &replica.log;
        if replica.role != Role::Leader {
            return None;
        }
        if before.is_leader && before.term == term {
            let is_append_only = log.last_index() >= before.last_index
                && replica.truncated == before.truncated
                && log.get(before.last_index).is_none_or(|entry| entry.digest() == before.last_digest);
            let text = || Text::new("breach-append-only").with("leader", me).with("term", term);
            return (!is_append_only).then(|| violation("leader_append_only", &[me], text()));
        }
        let first = *self.leaders.get_or_insert_with(term, || me.0);
        if first != me.0 {
            let text = Text::new("breach-election-safety").with("a", NodeId(first)).with("b", me);
            return Some(violation("election_safety", &[NodeId(first), me], text.with("term", term)));
        }
        self.elections += 1;
        // Only entries committed in earlier terms are required, because a stale leader may receive its votes
        // late.
        let later = self.committed_in.iter().find(|(in_term, _)| *in_term >= term);
        let until = later.map_or(self.committed.len() as u64, |(_, first)| first - 1);
        let missing_index = (log.base_index() + 1..=until).find(|index| {
            let committed_digest = self.committed.get(*index as usize - 1);
            log.get(*index).map(|entry| entry.digest()) != committed_digest.copied()
        })?;
        let text = Text::new("breach-leader-completeness").with("leader", me).with("term", term);
        Some(violation("leader_completeness", &[me], text.with("index", missing_index)))
    }

    /// State machine safety: all servers commit the same entry at each index.
    fn check_state_machine_safety(&mut self, replica: &Replica, before: &ServerState) -> Option<Violation> {
        let log = &replica.log;
        // A restart resets the commit index, so entries are checked again as they are recommitted.
        let from = before.commit.min(replica.commit).max(log.base_index()) + 1;
        for index in from..=replica.commit {
            let Some(entry) = log.get(index) else { continue };
            if let Payload::Members(members) = entry.payload
                && index > self.committed_members_index
            {
                self.committed_members = members;
                self.committed_members_index = index;
                self.changes += 1;
            }
            match self.committed.get(index as usize - 1) {
                Some(digest) if *digest != entry.digest() => {
                    let text = Text::new("breach-state-machine").with("server", replica.me());
                    let text = text.with("index", index);
                    return Some(violation("state_machine_safety", &[replica.me()], text));
                }
                Some(_) => {}
                None if index as usize == self.committed.len() + 1 => {
                    self.committed.push(entry.digest());
                    if self.committed_in.last().is_none_or(|(term, _)| *term < replica.term) {
                        self.committed_in.push((replica.term, index));
                    }
                }
                None => {}
            }
        }
        None
    }

    fn check_client_operations(&mut self, server: &Server) -> Option<Violation> {
        let me = server.replica.me();
        for step in &server.client_steps {
            match *step {
                ClientStep::Arrived(client, number, key) => {
                    let min_index = self.acknowledged.get(&key).copied().unwrap_or(0);
                    record_first(
                        self.min_read_indexes.get_or_insert_with(client.0, Window::default),
                        number,
                        min_index,
                    );
                }
                ClientStep::Applied(index, client, number) => {
                    let first = record_first(
                        self.applied_at.get_or_insert_with(client.0, Window::default),
                        number,
                        index,
                    );
                    if first != index {
                        let text = Text::new("breach-applied-twice").with("client", client);
                        let text = text.with("number", number + 1).with("first", first).with("second", index);
                        return Some(violation("applied_once", &[me], text));
                    }
                }
                ClientStep::Acknowledged(index, term, key) => {
                    self.writes += 1;
                    let highest = self.acknowledged.get_or_insert_with(key, || 0);
                    *highest = index.max(*highest);
                    if index > self.last_acked.index {
                        self.last_acked = AckedEntry { index, term, members: server.replica.members };
                        if let Some(copies) = self.too_few_copies() {
                            let text =
                                Text::new("breach-durability").with("index", index).with("copies", copies);
                            return Some(violation("durability", &[me], text));
                        }
                    }
                }
                ClientStep::Answered(index, client, number, key) => {
                    self.reads += 1;
                    if let Some(min_indexes) = self.min_read_indexes.get(&client.0)
                        && let Some(&min_index) = min_indexes.get(number)
                        && index < min_index
                    {
                        let text = Text::new("breach-stale-read").with("server", me).with("key", key);
                        let text = text.with("index", index).with("missed", min_index);
                        return Some(violation("fresh_reads", &[me], text));
                    }
                }
            }
        }
        None
    }

    /// Returns how many disks hold the last acknowledged entry, if they form a quorum in neither the
    /// configuration that committed it nor the latest committed configuration.
    fn too_few_copies(&self) -> Option<u32> {
        let AckedEntry { index, term, .. } = self.last_acked;
        let has_entry = |state: &ServerState| {
            state.stable >= index && (index <= state.base_index || state.term_at(index) == term)
        };
        let copies = self.servers.iter().enumerate().filter(|(_, state)| has_entry(state));
        // Only correct servers can be blamed for a missing copy.
        let copies = copies.fold(self.byzantine, |set, (node, _)| set | 1 << node);
        let is_durable =
            self.last_acked.members.is_quorum(copies) || self.committed_members.is_quorum(copies);
        (!is_durable).then(|| copies.count_ones())
    }

    /// Durability: an acknowledged entry stays on the disks of a majority.
    fn check_durability(&self, replica: &Replica, before: &ServerState) -> Option<Violation> {
        let shrank = replica.durable_index < before.stable || replica.truncated != before.truncated;
        if !shrank || self.last_acked.index == 0 {
            return None;
        }
        let copies = self.too_few_copies()?;
        let text = Text::new("breach-durability").with("index", self.last_acked.index).with("copies", copies);
        Some(violation("durability", &[replica.me()], text))
    }

    /// Whether a server's configuration can still make decisions: the server could be elected, or it is a
    /// leader that has not been deposed.
    fn can_decide(&self, node: usize) -> bool {
        let server = &self.servers[node];
        if !server.is_observed || !server.members.contains(NodeId(node as u32)) && !server.is_leader {
            return false;
        }
        let log_position = |state: &ServerState| (state.term_at(state.last_index), state.last_index);
        let has_quorum = |follows: &dyn Fn(&ServerState) -> bool| {
            let followers = self.servers.iter().enumerate().filter(|(_, state)| follows(state));
            server.members.is_quorum(followers.fold(0u128, |set, (node, _)| set | 1 << node))
        };
        has_quorum(&|state| log_position(state) <= log_position(server))
            || (server.is_leader && has_quorum(&|state| state.term <= server.term))
    }

    /// Checks that the quorums of any two configurations that can still make decisions intersect.
    fn check_configurations(&self, replica: &Replica, before: &ServerState) -> Option<Violation> {
        let changed = replica.members != before.members || replica.members_index != before.members_index;
        if !changed && (before.is_leader || replica.role != Role::Leader) {
            return None;
        }
        let deciding: Vec<usize> = (0..self.servers.len())
            .filter(|node| self.byzantine >> node & 1 == 0 && self.can_decide(*node))
            .collect();
        for (position, a) in deciding.iter().enumerate() {
            for b in &deciding[position + 1..] {
                if !self.servers[*a].members.quorums_intersect(&self.servers[*b].members) {
                    let a = NodeId(*a as u32);
                    let b = NodeId(*b as u32);
                    let text = Text::new("breach-configurations").with("a", a).with("b", b);
                    return Some(violation("configurations_intersect", &[a, b], text));
                }
            }
        }
        None
    }
}

impl<N: AsServer<Server>> watch::Watch<N> for Watch {
    const ALLOWS_TWINS: bool = true;

    fn mark_byzantine(&mut self, node: NodeId) {
        self.byzantine |= 1 << node.0;
    }

    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        self.look(nodes.get(node_id.index())?.server()?)
    }

    fn heap_bytes(&self) -> usize {
        let window_bytes = |windows: &Map<u32, Window<u64>>| -> usize {
            windows.values().map(|window| 24 * window.len()).sum()
        };
        // Each index has a map of its own.
        144 * self.entries.len()
            + self.committed.heap_bytes()
            + window_bytes(&self.applied_at)
            + window_bytes(&self.min_read_indexes)
    }
}

fn violation(invariant: &'static str, nodes: &[NodeId], text: Text) -> Violation {
    Violation::on_nodes(invariant, nodes.to_vec(), text)
}

/// Returns the first value recorded for `number`, recording `value` if there is none. Evicts old numbers.
fn record_first(window: &mut Window<u64>, number: u64, value: u64) -> u64 {
    window.add(number, value);
    let first = window.get(number).copied().unwrap_or(value);
    if window.len() > RECENT_OPERATIONS {
        window.pop_first();
    }
    first
}
