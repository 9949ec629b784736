//! Offers faults on a timeline of whole seconds, and replays any subset of them on three real Raft servers.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Scenario, validate};
use netsplit_lab::{Experiment, Options};
use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::parts::raft::Role;
use netsplit_protocols::systems::raft;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{Cluster, small};
use serde::Serialize;
use serde_json::{Value, json};

use super::changes::{Attack, Change, FIRST, SECOND, THIRD};
use crate::dice::Dice;
use crate::kinds::ms;

/// The length of a run. Its first and its last second are free of faults.
pub(super) const SECONDS: usize = 6;
/// The names of the offered faults.
pub(super) const LETTERS: [char; 6] = ['A', 'B', 'C', 'D', 'E', 'F'];
/// The election timeouts by rank. Each nearly divides a second, so that the servers time out in the order of their ranks
/// after a fault starts or ends, even if one of them has been campaigning alone.
pub(super) const TIMEOUTS_MS: [u32; 3] = [125, 200, 330];
/// The invariants that count as safety. The system also checks that acknowledged entries are on a majority of disks,
/// which is only a means to these.
const SAFETY: [&str; 7] = [
    "election_safety",
    "leader_append_only",
    "log_matching",
    "leader_completeness",
    "state_machine_safety",
    "fresh_reads",
    "applied_once",
];

/// A subset of the offered faults, as their indices in ascending order.
pub(super) type Subset = Vec<usize>;

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum FaultKind {
    /// The server crashes, and restarts at the end.
    Down,
    /// The server reaches only the client.
    Isolated,
    /// The server's messages to the client are lost.
    RepliesLost,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
pub(super) struct Fault {
    pub kind: FaultKind,
    /// The server's rank.
    pub server: usize,
    /// The start and the end in seconds.
    pub from: usize,
    pub until: usize,
}

#[derive(Clone, Copy, Serialize)]
pub(super) struct Request {
    /// "write" or "read".
    pub function: &'static str,
    /// The rank of the server that the client tries first.
    pub server: usize,
    /// The request is sent in the middle of this second.
    pub second: usize,
}

/// Everything about a problem except its changed rule.
#[derive(Serialize)]
pub(super) struct Schedule {
    /// The servers' names by rank.
    pub servers: [&'static str; 3],
    pub requests: [Request; 3],
    pub faults: Vec<Fault>,
}

#[derive(Clone)]
pub(super) struct Violation {
    pub invariant: &'static str,
    pub servers: Vec<String>,
    pub time: Nanos,
}

/// The events of a run, up to its first violation of safety.
#[derive(Clone, Default)]
pub(super) struct Replay {
    pub violation: Option<Violation>,
    /// The servers that act as leaders in the middle of each second.
    pub leaders: Vec<Vec<&'static str>>,
    pub has_failed_request: bool,
    /// Whether the system reports an invariant that is not in [`SAFETY`], as the student will see in the run.
    pub has_other_violation: bool,
}

/// Returns the middle of a second, by which any election that a fault has caused is over.
pub(super) fn midpoint_ms(second: usize) -> u32 {
    second as u32 * 1000 + 500
}

/// Returns a fault that may or may not matter. Only the first leader is isolated, because the election after an isolated
/// follower's return is a race that a student could not work out.
fn random_fault(dice: &mut Dice) -> Fault {
    use FaultKind::{Down, Isolated, RepliesLost};
    let (kind, server) = match dice.roll(1..=6) {
        1 => (Isolated, FIRST),
        2 => (RepliesLost, dice.pick(&[FIRST, SECOND])),
        _ => (Down, dice.pick(&[FIRST, SECOND, THIRD])),
    };
    let length = dice.pick(&[1, 1, 2]);
    let from = 1 + dice.index(SECONDS - 1 - length);
    Fault { kind, server, from, until: from + length }
}

impl Fault {
    fn has_same_target(&self, other: &Self) -> bool {
        (self.kind, self.server) == (other.kind, other.server)
    }
}

impl Schedule {
    /// Hides an attack's faults among random ones. Also returns where they are.
    pub(crate) fn with_attack(attack: &Attack, dice: &mut Dice) -> (Self, Subset) {
        let mut servers = ["n1", "n2", "n3"];
        dice.shuffle(&mut servers);
        let start = 1 + dice.index(3);
        let requests = [("write", FIRST, 0), ("write", attack.write_to, start), ("read", FIRST, start + 1)]
            .map(|(function, server, second)| Request { function, server, second });
        let place =
            |(kind, server, from, until)| Fault { kind, server, from: start + from, until: start + until };
        let needed = Vec::from_iter(attack.faults.iter().copied().map(place));
        let mut faults = needed.clone();
        faults.push(place(dice.pick(attack.spoilers)));
        while faults.len() < LETTERS.len() {
            let fault = random_fault(dice);
            let overlaps =
                |it: &Fault| it.has_same_target(&fault) && it.from < fault.until && fault.from < it.until;
            if !faults.iter().any(overlaps) {
                faults.push(fault);
            }
        }
        dice.shuffle(&mut faults);
        small::sort_by_key(&mut faults, |fault| fault.from as u64);
        let subset = (0..faults.len()).filter(|index| needed.contains(&faults[*index])).collect();
        (Self { servers, requests, faults }, subset)
    }

    /// Returns a subset's faults for a document. Two that follow each other on the same target become one.
    fn fault_entries(&self, subset: &[usize]) -> Vec<Value> {
        let mut merged: Vec<Fault> = Vec::new();
        for fault in subset.iter().map(|index| self.faults[*index]) {
            match merged.iter_mut().find(|it| it.has_same_target(&fault) && it.until == fault.from) {
                Some(earlier) => earlier.until = fault.until,
                None => merged.push(fault),
            }
        }
        let mut entries = Vec::new();
        for fault in merged {
            let server = self.servers[fault.server];
            let (at, length) = (format!("{}s", fault.from), format!("{}s", fault.until - fault.from));
            let cut = |link: String| json!({"at": at, "for": length, "kind": "cut", "link": link});
            let others = self.servers.iter().filter(|other| **other != server);
            match fault.kind {
                FaultKind::Down => {
                    entries.push(json!({"at": at, "for": length, "kind": "crash", "node": server}))
                }
                FaultKind::Isolated => entries.extend(others.map(|other| cut(format!("{server}<>{other}")))),
                FaultKind::RepliesLost => entries.push(cut(format!("{server}>c1"))),
            }
        }
        entries
    }

    pub(crate) fn scenario(&self, change: &Change, subset: &[usize]) -> Option<Scenario> {
        let mut overrides = json!({});
        for (server, timeout) in self.servers.into_iter().zip(TIMEOUTS_MS) {
            overrides[server] = json!({"election_min": ms(timeout), "election_max": ms(timeout)});
        }
        let operation = |(number, request): (u32, &Request)| {
            let (at, node) = (ms(midpoint_ms(request.second)), self.servers[request.server]);
            let mut entry =
                json!({"at": at, "client": "c1", "f": request.function, "key": "x", "node": node});
            if request.function == "write" {
                entry["value"] = number.to_string().into();
            }
            entry
        };
        let document = json!({
            "version": 1,
            "duration": format!("{SECONDS}s"),
            "system": {
                "pattern": "leader_election", "algorithm": "raft", "nodes": self.servers.len(),
                "params": (change.params)(), "overrides": overrides,
            },
            "network": {"latency": "5ms"},
            "workload": {"clients": 1, "mode": "open", "rate": 1, "start": "60s", "timeout": "150ms", "retries": 1},
            "operations": Vec::from_iter((1..).zip(&self.requests).map(operation)),
            "faults": self.fault_entries(subset),
        });
        validate(document, catalog()).ok()
    }

    pub(crate) fn replay(&self, change: &Change, subset: &[usize]) -> Option<Replay> {
        // A lightweight run would not watch the invariants.
        let mut run = Experiment::open_with(&self.scenario(change, subset)?, Options::REPORT).ok()?;
        let mut replay = Replay::default();
        for second in 0..SECONDS {
            run.seek(Nanos::from(midpoint_ms(second)) * MILLISECOND);
            replay.leaders.push(leaders(&run)?);
            run.seek(Nanos::from(midpoint_ms(second) + 499) * MILLISECOND);
            let violation =
                run.checks().invariant_violations().into_iter().find(|it| SAFETY.contains(&it.invariant));
            if let Some(found) = violation {
                replay.violation =
                    Some(Violation { invariant: found.invariant, servers: found.nodes, time: found.time });
                break;
            }
        }
        replay.has_other_violation =
            run.checks().invariant_violations().iter().any(|it| !SAFETY.contains(&it.invariant));
        replay.has_failed_request =
            run.instance().history().records().iter().any(|it| it.succeeded() == Some(false));
        Some(replay)
    }
}

fn leaders(run: &Experiment) -> Option<Vec<&'static str>> {
    let cluster: &Cluster<Hosted<raft::Server>> = run.simulation().as_cluster()?.downcast_ref()?;
    let is_leader = |index: usize| {
        let has_role = cluster.nodes()[index].server().is_some_and(|it| it.replica.role == Role::Leader);
        has_role && run.simulation().core().nodes[index].up
    };
    Some(
        ["n1", "n2", "n3"]
            .into_iter()
            .enumerate()
            .filter(|(index, _)| is_leader(*index))
            .map(|(_, name)| name)
            .collect(),
    )
}
