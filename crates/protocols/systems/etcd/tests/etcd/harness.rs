//! Runs one random fault schedule against etcd. It checks invariants during the run, linearizability of the
//! clients' history, and recovery after the faults.

use std::collections::BTreeMap;

use netsplit_checker::live::LiveChecker;
use netsplit_checker::{self as checker, Call, History};
use netsplit_parts::host::Hosted;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, ObservationKind, Operation, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_etcd::{self as etcd, ETCD, Member, Server, Session, is_lock_key};
use netsplit_testkit::{SetupBuilder, engine, faults};

pub type Etcd = Cluster<Hosted<Member>>;

/// The time at which new faults and client traffic stop.
const RUN_TIME: Nanos = 8 * SECOND;
/// The time after the last fault within which members must agree and watches must catch up.
const MAX_RECOVERY: Nanos = 12 * SECOND;
const STEP: Nanos = 20 * MILLISECOND;

/// A cluster with short timeouts, so that a few seconds contain many elections.
pub fn baseline() -> SetupBuilder {
    let workload = Workload {
        clients: 3,
        arrivals: Arrivals::Closed,
        think: Distribution::Exponential { mean: 30 * MILLISECOND },
        keys: 3,
        timeout: 400 * MILLISECOND,
        retries: 2,
        stop: RUN_TIME,
        ..Workload::default()
    };
    SetupBuilder::new(&ETCD)
        .duration("heartbeat", 20 * MILLISECOND)
        .duration("election", 150 * MILLISECOND)
        .duration("ttl", SECOND)
        .duration("hold", 150 * MILLISECOND)
        .latency(Distribution::Uniform { min: MILLISECOND, max: 6 * MILLISECOND })
        .stream_timeout(SECOND)
        .workload(workload)
}

pub fn servers(sim: &Etcd) -> Vec<&Server> {
    sim.nodes().iter().filter_map(Hosted::server).filter_map(Member::server).collect()
}

pub fn sessions(sim: &Etcd) -> Vec<&Session> {
    sim.nodes().iter().filter_map(Hosted::server).filter_map(Member::session).collect()
}

/// Counts of what happened in a run, to show that the run was not trivial.
#[derive(Clone, Debug, Default)]
pub struct Stats {
    pub writes: u64,
    pub reads: u64,
    pub completed_cas: u64,
    pub successful_cas: u64,
    pub unknown_outcomes: u64,
    pub terms: u64,
    pub truncated: u64,
    pub snapshots: u64,
    pub events: u64,
    pub compacted_watches: u64,
    pub held: u64,
    pub lost: u64,
    pub compactions: u64,
    /// The longest time from the last fault until the cluster agreed.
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
        self.terms += other.terms;
        self.truncated += other.truncated;
        self.snapshots += other.snapshots;
        self.events += other.events;
        self.compacted_watches += other.compacted_watches;
        self.held += other.held;
        self.lost += other.lost;
        self.compactions += other.compactions;
        self.recovery = self.recovery.max(other.recovery);
    }
}

/// Records the clients' history for the linearizability checker.
#[derive(Default)]
struct Recorder {
    history: History,
    open: BTreeMap<(u32, u64), (usize, Function, u64)>,
    /// The value that the last read of each key returned.
    last_read: BTreeMap<u64, u64>,
    processes: u64,
    stats: Stats,
}

impl Recorder {
    fn record(&mut self, sim: &mut Etcd) {
        let observations = engine::observations(sim);
        for observation in observations {
            match observation.kind {
                // Lock operations are checked by the lab.
                ObservationKind::Invoke { operation: op, .. } if op.number >= Operation::FIRST_BACKGROUND => {
                }
                ObservationKind::Invoke { operation: op, .. } => {
                    let call = match op.function {
                        Function::Write => Call::Write { key: op.key, value: op.value },
                        Function::Cas => {
                            let old = (op.expected > 0).then_some(op.expected);
                            Call::Cas { key: op.key, old, new: op.value }
                        }
                        _ => Call::Read { key: op.key },
                    };
                    self.processes += 1;
                    let record =
                        self.history.invoke(self.processes, call, observation.time, observation.event);
                    self.open.insert((observation.node.0, op.number), (record, op.function, op.key));
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    let Some((record, function, key)) = self.open.remove(&(observation.node.0, number))
                    else {
                        continue;
                    };
                    let stats = &mut self.stats;
                    let outcome = match outcome {
                        Outcome::Ok(answer) => {
                            match function {
                                Function::Write => stats.writes += 1,
                                Function::Cas => {
                                    stats.completed_cas += 1;
                                    stats.successful_cas += answer.unwrap_or(0);
                                }
                                _ => {
                                    stats.reads += 1;
                                    self.last_read.extend(answer.map(|value| (key, value)));
                                }
                            }
                            checker::Outcome::Ok(answer)
                        }
                        Outcome::Fail(_) => checker::Outcome::Fail(checker::Cause::Timeout),
                        Outcome::Unknown(_) => {
                            stats.unknown_outcomes += 1;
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

    fn linearizable(&self) -> Result<(), String> {
        let mut live = LiveChecker::new();
        for _ in 0..50 {
            if live.feed(&self.history, 200_000) {
                break;
            }
        }
        match live.violations().first() {
            Some(found) => Err(format!("linearizability: key {} at {} ns", found.key, found.time)),
            None => Ok(()),
        }
    }
}

/// Whether all members have the same state, and every watch has received all of it.
fn has_converged(sim: &Etcd) -> bool {
    let all = servers(sim);
    let same = all.iter().all(|server| server.store == all[0].store && server.applied == all[0].applied);
    let revision = all[0].store.revision;
    same && all.iter().any(|server| server.replica.has_committed_in_term())
        && sessions(sim).iter().all(|session| session.key.is_some() || session.revision == revision)
}

fn inject_fault(sim: &mut Etcd, kind: FaultKind, from: Vec<Selector>, to: Vec<Selector>, span: Nanos) {
    let duration = (!kind.is_instant()).then_some(span);
    sim.schedule_fault(faults::between(sim.now() + 1, duration, kind, from, to));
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
    let random = |purpose: u64, step: u64| draw::keyed(draw::join(draw::mix(seed ^ 0xe7cd), purpose), step);
    let nodes = 3 + 2 * (seed % 2) as u32;
    let mut setup = baseline().seed(seed).nodes(nodes).build();
    let mut set = |id: &str, value: Value| setup.settings.set(id, value).expect("declared");
    set("broken", Value::Choice(bug));
    let linearizable = random(20, 0) % 4 > 0;
    set("reads", Value::Choice(if linearizable { "linearizable" } else { "serializable" }));
    set("snapshot_count", Value::Int(if random(21, 0) & 1 == 0 { 20 } else { 10_000 }));
    set("retention", Value::Duration((random(22, 0) % 3) * 600 * MILLISECOND));
    set("watchers", Value::Int(2));
    set("contenders", Value::Int((random(23, 0) % 4) as i64));
    set("pre_vote", Value::Bool(random(24, 0) & 1 == 0));
    let sync = Distribution::Constant(if random(25, 0) & 1 == 0 { MILLISECOND } else { 12 * MILLISECOND });
    set("sync", Value::Distribution(sync));
    let mut sim = engine::monitored(etcd::cluster(&setup));
    let members = sim.nodes().len() as u32;
    let first_client = members - setup.workload.clients;
    let mut recorder = Recorder::default();
    let (mut next_fault, mut next_cas, mut step) = (600 * MILLISECOND, SECOND, 0);
    let mut previous_counts: BTreeMap<u32, [u64; 2]> = BTreeMap::new();
    while sim.now() < RUN_TIME {
        step += 1;
        if sim.now() >= next_cas {
            next_cas = sim.now() + random(30, step) % (200 * MILLISECOND);
            let key = random(31, step) % 3;
            let client = first_client + draw::below(random(32, step), setup.workload.clients);
            let expected = recorder.last_read.get(&key).copied().unwrap_or(0);
            let args = vec![2, key, 0, expected, 0];
            let action = Action { id: "operation".to_owned(), node: Some(NodeId(client)), args };
            sim.schedule_action(sim.now() + 1, action);
        }
        if sim.now() >= next_fault {
            next_fault = sim.now() + random(1, step) % (700 * MILLISECOND);
            let any = NodeId(draw::below(random(2, step), nodes));
            let leader = servers(&sim).iter().position(|server| server.replica.has_committed_in_term());
            let victim =
                leader.filter(|_| random(3, step) & 1 == 0).map_or(any, |index| NodeId(index as u32));
            let mut span = MILLISECOND
                + random(4, step)
                    % if random(5, step) & 3 == 0 { 2500 * MILLISECOND } else { 300 * MILLISECOND };
            let (mut from, mut to) = (vec![Selector::Node(victim)], Vec::new());
            let share = draw::unit(random(6, step)) * 0.5;
            let kind = match random(7, step) % 15 {
                0..=2 => FaultKind::Crash { host: random(8, step) & 1 == 0 },
                3 | 4 => {
                    // Half of the pauses outlast a lease.
                    if random(18, step) & 1 == 0 {
                        span = 1200 * MILLISECOND + random(19, step) % (1300 * MILLISECOND);
                    }
                    FaultKind::Pause
                }
                5..=7 => {
                    // Partition the victim and some other nodes, including clients, from the rest.
                    let side =
                        (0..members).filter(|n| *n == victim.0 || random(9 + step, u64::from(*n)) & 3 == 0);
                    FaultKind::Partition(vec![side.map(|n| Selector::Node(NodeId(n))).collect()])
                }
                8 => {
                    to = vec![Selector::Node(NodeId(draw::below(random(10, step), nodes)))];
                    if random(11, step) & 1 == 0 {
                        std::mem::swap(&mut from, &mut to);
                    }
                    FaultKind::OneWay
                }
                9 => FaultKind::Loss(share),
                10 => FaultKind::LoseUnsynced,
                11 => FaultKind::ClockDrift(draw::unit(random(12, step)) * 100_000.0 - 50_000.0),
                12 => FaultKind::Slow(1.0 + 200.0 * share),
                13 => FaultKind::FillDisk,
                _ => FaultKind::StallDisk,
            };
            inject_fault(&mut sim, kind, from, to, span);
            // Sometimes also stop a lock client, or request an operator action.
            if first_client > nodes && random(13, step) & 3 == 0 {
                let client = NodeId(nodes + draw::below(random(14, step), first_client - nodes));
                let kind = if random(15, step) & 1 == 0 {
                    FaultKind::Pause
                } else {
                    FaultKind::Crash { host: true }
                };
                inject_fault(&mut sim, kind, vec![Selector::Node(client)], Vec::new(), span);
            }
            if random(16, step) & 7 == 0 {
                let id = if random(17, step) & 1 == 0 { "compact" } else { "transfer_leadership" };
                sim.schedule_action(
                    sim.now() + 1,
                    Action { id: id.to_owned(), node: None, args: Vec::new() },
                );
            }
        }
        sim.run((sim.now() + STEP).min(RUN_TIME), 64);
        for server in servers(&sim) {
            let (replica, index) = (&server.replica, server.replica.me().0);
            let before = previous_counts
                .insert(index, [replica.truncated, replica.snapshots_installed])
                .unwrap_or_default();
            recorder.stats.truncated += replica.truncated.saturating_sub(before[0]);
            recorder.stats.snapshots += replica.snapshots_installed.saturating_sub(before[1]);
        }
        recorder.record(&mut sim);
    }
    let all = sessions(&sim);
    recorder.stats.events = all.iter().map(|session| session.events).sum();
    recorder.stats.compacted_watches = all.iter().map(|session| session.compacted).sum();
    recorder.stats.held = all.iter().map(|session| session.held).sum();
    recorder.stats.lost = all.iter().map(|session| session.lost).sum();
    let max_over_servers =
        |value: fn(&Server) -> u64| servers(&sim).into_iter().map(value).max().unwrap_or(0);
    recorder.stats.terms = max_over_servers(|server| server.replica.term);
    recorder.stats.compactions = u64::from(max_over_servers(|server| server.store.compacted) > 0);
    if !check_history {
        return Ok(recorder.stats);
    }
    check_recovery(&mut sim, &mut recorder)?;
    if linearizable {
        recorder.linearizable()?;
    }
    Ok(recorder.stats)
}

/// Lets the faults heal and crashes all lock clients for good. Then members must agree, watches must catch
/// up, and all leases must expire.
fn check_recovery(sim: &mut Etcd, recorder: &mut Recorder) -> Result<(), String> {
    let contends = |node: &Hosted<Member>| {
        node.server().and_then(Member::session).is_some_and(|session| session.key.is_some())
    };
    let contenders: Vec<Selector> = (0..)
        .zip(sim.nodes())
        .filter(|(_, node)| contends(node))
        .map(|(index, _)| Selector::Node(NodeId(index)))
        .collect();
    // Every fault ends within two and a half seconds from here.
    let faults_end = sim.now() + 2500 * MILLISECOND;
    sim.run(faults_end, u64::MAX);
    inject_fault(sim, FaultKind::Crash { host: true }, contenders, Vec::new(), 3600 * SECOND);
    while !has_converged(sim) || servers(sim).iter().any(|server| !server.store.leases.is_empty()) {
        let waited = sim.now() - faults_end;
        recorder.stats.recovery = waited;
        if waited > MAX_RECOVERY {
            return Err(
                "liveness: members, watches or leases are not settled long after the faults".to_owned()
            );
        }
        sim.run(sim.now() + STEP, u64::MAX);
    }
    recorder.record(sim);
    match servers(sim).iter().any(|server| server.store.keys.keys().any(|key| is_lock_key(*key))) {
        true => Err("the lock's key outlived all leases".to_owned()),
        false => Ok(()),
    }
}
