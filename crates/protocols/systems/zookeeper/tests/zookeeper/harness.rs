//! Runs one random fault schedule against ZooKeeper. It checks invariants during the run, and afterward
//! durability, equal states, and the clients' history.

use std::collections::BTreeMap;

use netsplit_checker as checker;
use netsplit_checker::{Call, Event, History};
use netsplit_parts::workload::Arrivals;
use netsplit_sim::cluster::Stop;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_zookeeper::{self as zookeeper, Change, Role};
use netsplit_testkit::faults;

use crate::zookeeper::ensemble::{Ensemble, baseline, contenders, servers};

/// The time after the last fault within which a quorum must serve again: 20 times the longest timeout.
const MAX_RECOVERY: Nanos = 12 * SECOND;
const STEP: Nanos = 20 * MILLISECOND;

/// Counts of what happened in a run, to show that the run was not trivial.
#[derive(Clone, Debug, Default)]
pub struct Stats {
    pub writes: u64,
    pub reads: u64,

    pub completed_cas: u64,
    pub successful_cas: u64,
    pub unknown_outcomes: u64,
    pub epochs: u64,
    pub truncated: u64,
    pub snapshots: u64,
    pub expired: u64,
    pub acquisitions: u64,
    pub undecided: u64,
    /// The longest time from the last fault until a quorum served again.
    pub recovery: Nanos,
    /// The invariants that the system's own watch reported as violated.
    pub violations: Vec<&'static str>,
}

impl Stats {
    pub fn add(&mut self, other: &Self) {
        self.writes += other.writes;
        self.reads += other.reads;
        self.completed_cas += other.completed_cas;
        self.successful_cas += other.successful_cas;
        self.unknown_outcomes += other.unknown_outcomes;
        self.epochs += other.epochs;
        self.truncated += other.truncated;
        self.snapshots += other.snapshots;
        self.expired += other.expired;
        self.acquisitions += other.acquisitions;
        self.undecided += other.undecided;
        self.recovery = self.recovery.max(other.recovery);
    }
}

/// Records the clients' history for the checkers. A client gets a new process id after each unknown outcome.
#[derive(Default)]
struct Recorder {
    history: History,
    open: BTreeMap<(u32, u64), (usize, Operation)>,
    /// The value that the last read of each key returned.
    last_read: BTreeMap<u64, u64>,
    zxids: BTreeMap<u64, u64>,
    process: BTreeMap<u32, u64>,
    next: u64,
    acknowledged: Vec<u64>,
    stats: Stats,
}

impl Recorder {
    fn record(&mut self, observations: &[Observation]) {
        for observation in observations {
            match &observation.kind {
                // Lock operations are checked by the lab.
                ObservationKind::Invoke { operation: op, .. } if op.number >= Operation::FIRST_BACKGROUND => {
                }
                ObservationKind::Invoke { operation: op, .. } => {
                    let next = &mut self.next;
                    let process = *self.process.entry(observation.node.0).or_insert_with(|| {
                        *next += 1;
                        *next
                    });
                    let call = match op.function {
                        Function::Write => Call::Write { key: op.key, value: op.value },
                        Function::Cas => {
                            let old = (op.expected > 0).then_some(op.expected);
                            Call::Cas { key: op.key, old, new: op.value }
                        }
                        _ => Call::Read { key: op.key },
                    };
                    let record = self.history.invoke(process, call, observation.time, observation.event);
                    self.open.insert((observation.node.0, op.number), (record, *op));
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    let Some((record, op)) = self.open.remove(&(observation.node.0, *number)) else {
                        continue;
                    };
                    let outcome = match outcome {
                        Outcome::Ok(answer) => {
                            match op.function {
                                Function::Write => {
                                    self.stats.writes += 1;
                                    self.acknowledged.push(op.value);
                                }
                                Function::Cas => {
                                    self.stats.completed_cas += 1;
                                    if *answer == Some(1) {
                                        self.stats.successful_cas += 1;
                                        self.acknowledged.push(op.value);
                                    }
                                }
                                _ => {
                                    self.stats.reads += 1;
                                    self.last_read.extend(answer.map(|value| (op.key, value)));
                                }
                            }
                            checker::Outcome::Ok(*answer)
                        }
                        Outcome::Fail(_) => checker::Outcome::Fail(checker::Cause::Timeout),
                        Outcome::Unknown(_) => {
                            self.stats.unknown_outcomes += 1;
                            self.process.remove(&observation.node.0);
                            checker::Outcome::Unknown(checker::Cause::Timeout)
                        }
                    };
                    self.history.complete(record, outcome, observation.time, observation.event);
                }
                ObservationKind::Violation(violation) => self.stats.violations.push(violation.invariant),
                _ => {}
            }
        }
    }

    /// Looks up the zxid of each written value in the servers' current logs.
    fn read_logs(&mut self, sim: &Ensemble) {
        for server in servers(sim) {
            for txn in server.log.iter().rev() {
                let (Change::SetData(_, value) | Change::SetDataIfVersion(_, value, _)) = txn.change else {
                    continue;
                };
                // A write that only a deposed leader logged can be retried, and then gets a later zxid.
                let zxid = self.zxids.entry(value).or_insert(0);
                if *zxid >= txn.zxid {
                    break;
                }
                *zxid = txn.zxid;
            }
        }
    }

    /// Checks that each acknowledged write is on a majority's disks, in the log or in the snapshot.
    fn check_durability(&self, sim: &Ensemble) -> Result<(), String> {
        let count = servers(sim).len();
        for value in &self.acknowledged {
            let Some(zxid) = self.zxids.get(value) else {
                // A burst of writes can be committed and compacted between two calls of `read_logs`.
                if servers(sim).iter().any(|server| server.snapshot.zxid > 0) {
                    continue;
                }
                return Err(format!("durability: acknowledged value {value:x} was in no log"));
            };
            let holds = |node: u32| {
                let disk = sim.disk(NodeId(node));
                disk.snapshot.zxid >= *zxid || disk.log.iter().any(|txn| txn.zxid == *zxid)
            };
            let copies = (0..count as u32).filter(|node| holds(*node)).count();
            if copies * 2 <= count {
                return Err(format!(
                    "durability: acknowledged value {value:x} is on {copies} of {count} disks"
                ));
            }
        }
        Ok(())
    }

    /// Checks that servers with the same last zxid have the same state.
    fn check_states(sim: &Ensemble) -> Result<(), String> {
        let mut digests: BTreeMap<u64, u64> = BTreeMap::new();
        for server in servers(sim) {
            let digest = server.tree.digest();
            if *digests.entry(server.tree.zxid).or_insert(digest) != digest {
                return Err(format!("two states after {:x}", server.tree.zxid));
            }
        }
        Ok(())
    }
}

fn check_linearizable(history: &History) -> Result<bool, String> {
    let mut undecided = false;
    for (key, ops) in checker::linear::registers(history.records()) {
        match checker::linear::check(&ops, checker::model::Model::Register, 200_000) {
            checker::linear::Verdict::Violated { .. } => {
                return Err(format!("the history of k{key} is not linearizable"));
            }
            checker::linear::Verdict::Undecided => undecided = true,
            checker::linear::Verdict::Linearizable => {}
        }
    }
    Ok(undecided)
}

/// Keeps only the writes, and the compare-and-sets that may have succeeded. These are linearizable however
/// reads are served.
fn writes_only(history: &History) -> History {
    let records = history.records();
    let mut dropped = vec![false; records.len()];
    for (index, record) in records.iter().enumerate() {
        match &record.entry {
            Event::Invoke(Call::Read { .. }) => dropped[index] = true,
            Event::Complete { invoke, outcome: checker::Outcome::Ok(Some(0)) } => dropped[*invoke] = true,
            _ => {}
        }
    }
    let (mut kept, mut new_indexes) = (History::default(), BTreeMap::new());
    for (index, record) in records.iter().enumerate() {
        match &record.entry {
            Event::Invoke(call) if !dropped[index] => {
                new_indexes
                    .insert(index, kept.invoke(record.process, call.clone(), record.time, record.event));
            }
            Event::Complete { invoke, outcome } if !dropped[*invoke] => {
                kept.complete(new_indexes[invoke], *outcome, record.time, record.event);
            }
            _ => {}
        }
    }
    kept
}

/// Whether a leader and a quorum answer clients. Not all need to: see `handle_leader_info`.
fn is_serving(sim: &Ensemble) -> bool {
    let all = servers(sim);
    let serving = all.iter().filter(|server| server.serving).count();
    serving * 2 > all.len() && all.iter().any(|server| server.established())
}

/// Runs one random schedule with a planted bug or with `"none"`, and applies every check. Half of the faults
/// hit the leader, but none is tailored to a bug.
pub fn run_and_check_schedule(seed: u64, bug: &'static str) -> Result<Stats, String> {
    let stats = schedule(seed, bug, true)?;
    if stats.violations.is_empty() { Ok(stats) } else { Err(format!("watched: {:?}", stats.violations)) }
}

/// Runs the same schedule, and returns only the violations that the system's own watch reports.
pub fn watched_violations(seed: u64, bug: &'static str) -> Vec<&'static str> {
    schedule(seed, bug, false).map_or_else(|_| Vec::new(), |stats| stats.violations)
}

fn schedule(seed: u64, bug: &'static str, check_history: bool) -> Result<Stats, String> {
    let random = |purpose: u64, step: u64| draw::keyed(draw::join(draw::mix(seed), purpose), step);
    let nodes = 3 + 2 * (seed % 2) as u32;
    let mut setup = baseline().seed(seed).nodes(nodes).build();
    setup.settings.set("broken", Value::Choice(bug)).unwrap();
    let contending = (random(20, 0) % 4) as u32;
    setup.settings.set("contenders", Value::Int(i64::from(contending))).unwrap();
    setup.settings.set("kept", Value::Int(if random(21, 0) & 1 == 0 { 8 } else { 500 })).unwrap();
    let recipe = if random(22, 0) & 1 == 0 { "predecessor" } else { "holder" };
    setup.settings.set("recipe", Value::Choice(recipe)).unwrap();
    let reads = ["local", "sync", "write"][(random(23, 0) % 3) as usize];
    setup.settings.set("reads", Value::Choice(reads)).unwrap();
    let sync = Distribution::Constant(if random(24, 0) & 1 == 0 { MILLISECOND } else { 12 * MILLISECOND });
    setup.settings.set("sync", Value::Distribution(sync)).unwrap();
    // In a quarter of the runs, clients have many requests in flight and retry them.
    let is_open_workload = random(25, 0) & 3 == 0;
    if is_open_workload {
        setup.workload.arrivals = Arrivals::Open;
        setup.workload.rate = 50.0;
        setup.workload.retries = 2;
        setup.workload.backoff = (random(26, 0) & 1) * 30 * MILLISECOND;
    }
    // In a quarter of the runs, clients also compare and set.
    let uses_cas = random(27, 0) & 3 == 0;
    if uses_cas && !is_open_workload {
        setup.workload.retries = (random(28, 0) & 1) as u32;
    }
    let mut sim = zookeeper::cluster(&setup);
    let first_client = sim.nodes().len() as u32 - setup.workload.clients;
    sim.record_details(true);
    sim.watch_invariants(true);
    let mut recorder = Recorder::default();
    let mut observations = Vec::new();
    let length: Nanos = 7 * SECOND;
    let mut next_fault = 800 * MILLISECOND;
    let mut fault_count = 0;
    let (mut epoch, mut step) = (0, 0);
    let (mut truncated, mut snapshots) = (BTreeMap::new(), BTreeMap::new());
    while sim.now() < length {
        if sim.now() >= next_fault {
            fault_count += 1;
            next_fault = sim.now() + random(1, fault_count) % (600 * MILLISECOND);
            let any = NodeId(draw::below(random(2, fault_count), nodes));
            let leader = servers(&sim).iter().position(|server| server.role == Role::Leading);
            let victim =
                leader.filter(|_| random(3, fault_count) & 1 == 0).map_or(any, |index| NodeId(index as u32));
            let span = MILLISECOND
                + random(4, fault_count)
                    % if random(5, fault_count) & 3 == 0 { 2 * SECOND } else { 300 * MILLISECOND };
            let mut from = vec![Selector::Node(victim)];
            let mut to = Vec::new();
            let share = draw::unit(random(6, fault_count)) * 0.5;
            let kind = match random(7, fault_count) % 14 {
                0..=2 => FaultKind::Crash { host: random(8, fault_count) & 1 == 0 },
                3 => FaultKind::Pause,
                4 => {
                    // Half of the time, all servers lose power.
                    if random(13, fault_count) & 1 == 0 {
                        from = (0..nodes).map(|n| Selector::Node(NodeId(n))).collect();
                    }
                    FaultKind::LoseUnsynced
                }
                5..=7 => {
                    // Partition the victim and some other nodes, including clients, from the rest.
                    let all = sim.nodes().len() as u32;
                    let side = (0..all)
                        .filter(|n| *n == victim.0 || random(9 + fault_count, u64::from(*n)) & 3 == 0);
                    FaultKind::Partition(vec![side.map(|n| Selector::Node(NodeId(n))).collect()])
                }
                8 => {
                    to = vec![Selector::Node(NodeId(draw::below(random(10, fault_count), nodes)))];
                    if random(11, fault_count) & 1 == 0 {
                        std::mem::swap(&mut from, &mut to);
                    }
                    FaultKind::OneWay
                }
                9 => FaultKind::Loss(share),
                10 => FaultKind::FillDisk,
                11 => FaultKind::ClockDrift(draw::unit(random(12, fault_count)) * 100_000.0 - 50_000.0),
                12 => FaultKind::Slow(1.0 + 200.0 * share),
                _ => FaultKind::StallDisk,
            };
            if contending > 0 && random(14, fault_count) & 7 == 0 {
                let node = Some(NodeId(nodes + draw::below(random(15, fault_count), contending)));
                let close = Action { id: "close_session".to_owned(), node, args: Vec::new() };
                sim.schedule_action(sim.now() + 1, close);
            }
            let duration = (!kind.is_instant()).then_some(span);
            sim.schedule_fault(faults::between(sim.now() + 1, duration, kind, from, to));
        }
        step += 1;
        if uses_cas && sim.now() > 500 * MILLISECOND && random(30, step) % 3 == 0 {
            let key = random(31, step) % setup.workload.keys;
            let client = NodeId(first_client + draw::below(random(32, step), setup.workload.clients));
            let expected = recorder.last_read.get(&key).copied().unwrap_or(0);
            let args = vec![2, key, 0, expected, 0];
            let action = Action { id: "operation".to_owned(), node: Some(client), args };
            sim.schedule_action(sim.now() + 1, action);
        }
        let stop = sim.run((sim.now() + STEP).min(length), 64);
        for (index, server) in servers(&sim).into_iter().enumerate() {
            let before = truncated.insert(index, server.truncated).unwrap_or(0);
            recorder.stats.truncated += server.truncated.saturating_sub(before);
            let before = snapshots.insert(index, server.snapshots).unwrap_or(0);
            recorder.stats.snapshots += server.snapshots.saturating_sub(before);
            if server.established() && server.epoch() > epoch {
                epoch = server.epoch();
                recorder.stats.epochs += 1;
            }
        }
        if check_history {
            recorder.read_logs(&sim);
        }
        sim.drain(&mut observations);
        recorder.record(&observations);
        observations.clear();
        if stop == Stop::Idle {
            break;
        }
    }
    if check_history {
        // Every fault ends within two seconds from here; then a quorum must serve again before long.
        let faults_end = sim.now() + 2 * SECOND;
        while sim.now() < faults_end || !is_serving(&sim) {
            let waited = sim.now().saturating_sub(faults_end);
            if waited > MAX_RECOVERY {
                return Err("liveness: no quorum serves long after all faults ended".to_owned());
            }
            recorder.stats.recovery = waited;
            sim.run(sim.now() + STEP, 64);
            recorder.read_logs(&sim);
        }
        sim.drain(&mut observations);
        recorder.record(&observations);
        observations.clear();
    }
    recorder.stats.expired = servers(&sim).iter().map(|server| server.tree.expired).max().unwrap_or(0);
    recorder.stats.acquisitions = contenders(&sim).iter().map(|client| client.acquisitions).sum();
    if !check_history {
        return Ok(recorder.stats);
    }
    recorder.check_durability(&sim)?;
    Recorder::check_states(&sim)?;
    if reads == "write" {
        recorder.stats.undecided += u64::from(check_linearizable(&recorder.history)?);
    }
    if uses_cas {
        recorder.stats.undecided += u64::from(check_linearizable(&writes_only(&recorder.history))?);
    }
    if is_open_workload || uses_cas {
        // Sequential consistency needs a program order, which overlapping requests lack.
        return Ok(recorder.stats);
    }
    match checker::sequential::check(recorder.history.records(), 200_000) {
        checker::sequential::Verdict::Violated => return Err("not sequentially consistent".to_owned()),
        checker::sequential::Verdict::Undecided => recorder.stats.undecided += 1,
        checker::sequential::Verdict::Consistent => {}
    }
    Ok(recorder.stats)
}
