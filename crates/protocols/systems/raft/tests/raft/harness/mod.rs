//! Runs fault schedules against Raft, checking invariants after every event and the clients' history at the
//! end.
//!
//! `random` generates schedules, in the same way for every variant and every planted bug. `targeted` has
//! schedules for the few bugs that random ones rarely expose.

mod random;
mod targeted;

pub use random::{inject, inject_random_fault, run_random_schedule};
pub use targeted::run_targeted_schedule;

use netsplit_checker::live::LiveChecker;
use netsplit_checker::{self as checker, Call, History};
use netsplit_parts::host::Hosted;
use netsplit_parts::raft::{Replica, Role};
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::cluster::Stop;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::node::Action;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_raft::{self as raft, RAFT, Server, Watch};
use netsplit_testkit::SetupBuilder;

pub type Raft = Cluster<Hosted<Server>>;

/// A named configuration of Raft that random schedules run against.
#[derive(Clone, Copy)]
pub struct Variant {
    pub name: &'static str,
    /// The initial number of servers for even and for odd seeds.
    pub nodes: [u32; 2],
    /// The percentage of faults that are replaced by a leadership transfer or a membership change.
    pub operator_percent: u32,
    pub settings: &'static [(&'static str, Setting)],
}

/// A parameter value that can be written in a constant.
#[derive(Clone, Copy)]
pub enum Setting {
    On,
    Off,
    Int(i64),
    Real(f64),
    Duration(Nanos),
    Choice(&'static str),
}

use Setting::{Choice, Duration, Int, Off, On, Real};

/// The algorithm of figure 2 in the Raft paper, and its extensions.
pub const VARIANTS: &[Variant] = &[
    Variant { name: "paper", nodes: [3, 5], operator_percent: 10, settings: &[] },
    Variant {
        name: "short timeouts",
        nodes: [3, 5],
        operator_percent: 5,
        settings: &[
            ("election_min", Duration(50 * MILLISECOND)),
            ("election_max", Duration(60 * MILLISECOND)),
            ("heartbeat", Duration(15 * MILLISECOND)),
        ],
    },
    Variant {
        name: "small messages",
        nodes: [5, 5],
        operator_percent: 5,
        settings: &[
            ("max_entries", Int(1)),
            ("inflight", Int(1)),
            ("election_min", Duration(60 * MILLISECOND)),
            ("election_max", Duration(120 * MILLISECOND)),
            ("heartbeat", Duration(25 * MILLISECOND)),
        ],
    },
    Variant {
        name: "ReadIndex",
        nodes: [3, 5],
        operator_percent: 10,
        settings: &[("reads", Choice("read_index")), ("batch", Duration(2 * MILLISECOND))],
    },
    Variant {
        name: "leases",
        nodes: [3, 5],
        operator_percent: 30,
        settings: &[
            ("reads", Choice("lease")),
            ("drift", Real(100_000.0)),
            ("election_min", Duration(300 * MILLISECOND)),
            ("election_max", Duration(600 * MILLISECOND)),
        ],
    },
    Variant {
        name: "tight leases",
        nodes: [3, 3],
        operator_percent: 50,
        settings: &[
            ("reads", Choice("lease")),
            ("drift", Real(10_000.0)),
            ("election_min", Duration(300 * MILLISECOND)),
            ("election_max", Duration(310 * MILLISECOND)),
        ],
    },
    Variant {
        name: "snapshots",
        nodes: [3, 5],
        operator_percent: 10,
        settings: &[("snapshot_every", Int(10)), ("pre_vote", On)],
    },
    Variant {
        name: "one at a time",
        nodes: [4, 4],
        operator_percent: 40,
        settings: &[("snapshot_every", Int(60)), ("snapshot_chunk", Int(64))],
    },
    Variant {
        name: "joint",
        nodes: [3, 5],
        operator_percent: 40,
        settings: &[
            ("membership", Choice("joint")),
            ("check_quorum", On),
            ("pre_vote", On),
            ("refuse_votes", On),
            ("inflight", Int(1)),
        ],
    },
];

pub fn variant(name: &str) -> &'static Variant {
    VARIANTS.iter().find(|variant| variant.name == name).expect("a variant's name")
}

pub fn set(settings: &mut Settings, id: &str, value: Setting) {
    let choice = |id: &str, choice: &str| {
        let param = RAFT.params.iter().find(|param| param.id == id).expect("declared");
        let netsplit_sim::declare::Kind::Choice(options) = param.kind else { panic!("{id} is no choice") };
        options.iter().find(|option| **option == choice).expect("an option")
    };
    let value = match value {
        On => Value::Bool(true),
        Off => Value::Bool(false),
        Int(value) => Value::Int(value),
        Real(value) => Value::Real(value),
        Duration(value) => Value::Duration(value),
        Choice(option) => Value::Choice(choice(id, option)),
    };
    settings.set(id, value).expect("declared");
}

/// Six open-loop clients on two keys. Latency has a long tail, so some messages arrive very late.
pub fn baseline() -> SetupBuilder {
    let workload =
        Workload { clients: 6, arrivals: Arrivals::Open, keys: 2, retries: 3, ..Workload::default() };
    SetupBuilder::new(&RAFT)
        .spares(RAFT.spares)
        .latency(Distribution::LogNormal { median: 5 * MILLISECOND, sigma: 0.9 })
        .datagrams()
        .workload(workload)
}

pub fn replicas(sim: &Raft) -> impl Iterator<Item = &Replica> {
    sim.nodes().iter().filter_map(|node| node.server().map(|server| &server.replica))
}

/// Counts of what happened in a run, to show that the run was not trivial.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stats {
    pub writes: u64,
    pub reads: u64,
    pub leaders: u64,
    pub truncated: u64,
    pub installed: u64,
    pub unknown_outcomes: u64,
    pub changes: u64,
    pub events: u64,
}

impl Stats {
    pub fn add(&mut self, other: &Self) {
        self.writes += other.writes;
        self.reads += other.reads;
        self.leaders += other.leaders;
        self.truncated += other.truncated;
        self.installed += other.installed;
        self.unknown_outcomes += other.unknown_outcomes;
        self.changes += other.changes;
        self.events += other.events;
    }
}

/// Checks Raft's invariants after every event, and records the clients' history.
#[derive(Default)]
pub struct Observer {
    pub watch: Watch,
    history: History,
    open: Map<(u32, u64), usize>,
    processes: u64,
    observations: Vec<Observation>,
    unknown_outcomes: u64,
    pub violation: Option<String>,
}

impl Observer {
    /// Runs event by event, until the time `until`, a violation, or `should_stop` returns true.
    pub fn run(&mut self, sim: &mut Raft, until: Nanos, mut should_stop: impl FnMut(&mut Raft) -> bool) {
        while self.violation.is_none() {
            let stop = sim.run(until, 1);
            if stop != Stop::Events {
                break;
            }
            // One event can restart several servers, so check all of them. Unchanged ones are cheap to check.
            for node in sim.nodes() {
                let Some(server) = node.server() else { break };
                if let Some(violation) = self.watch.look(server) {
                    self.violation
                        .get_or_insert_with(|| format!("{}: {:?}", violation.invariant, violation.text.args));
                }
            }
            if should_stop(sim) {
                break;
            }
        }
        sim.drain(&mut self.observations);
        self.record_observations();
    }

    fn record_observations(&mut self) {
        for observation in self.observations.drain(..) {
            match observation.kind {
                ObservationKind::Invoke { operation: op, .. } => {
                    let call = match op.function {
                        Function::Read => Call::Read { key: op.key },
                        _ => Call::Write { key: op.key, value: op.value },
                    };
                    self.processes += 1;
                    let record =
                        self.history.invoke(self.processes, call, observation.time, observation.event);
                    self.open.insert((observation.node.0, op.number), record);
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    let Some(record) = self.open.remove(&(observation.node.0, number)) else { continue };
                    let cause = checker::Cause::Timeout;
                    let outcome = match outcome {
                        Outcome::Ok(value) => checker::Outcome::Ok(value),
                        Outcome::Fail(_) => checker::Outcome::Fail(cause),
                        Outcome::Unknown(_) => {
                            self.unknown_outcomes += 1;
                            checker::Outcome::Unknown(cause)
                        }
                    };
                    self.history.complete(record, outcome, observation.time, observation.event);
                }
                _ => {}
            }
        }
    }

    /// Returns the first invariant violation, or else checks that the clients' history is linearizable.
    pub fn check(&mut self) -> Result<(), String> {
        if let Some(violation) = self.violation.take() {
            return Err(violation);
        }
        let mut live = LiveChecker::new();
        for _ in 0..50 {
            if live.feed(&self.history, 200_000) {
                break;
            }
        }
        match live.violations().first() {
            Some(violation) => {
                Err(format!("linearizability: key {} at {} ns", violation.key, violation.time))
            }
            None => Ok(()),
        }
    }

    pub fn stats(&self, sim: &Raft) -> Stats {
        Stats {
            writes: self.watch.writes,
            reads: self.watch.reads,
            leaders: self.watch.elections,
            truncated: self.watch.truncated,
            installed: self.watch.installed,
            unknown_outcomes: self.unknown_outcomes,
            changes: self.watch.changes,
            events: sim.events(),
        }
    }
}

pub fn build_cluster(seed: u64, variant: &Variant, bug: &'static str) -> Raft {
    build_cluster_with(seed, variant, bug, &[], &[], 500 * MILLISECOND)
}

/// Like [`build_cluster`], with extra settings for all servers and for n1 alone, and a client timeout.
fn build_cluster_with(
    seed: u64,
    variant: &Variant,
    bug: &'static str,
    all: &[(&str, Setting)],
    n1_only: &[(&str, Setting)],
    timeout: Nanos,
) -> Raft {
    let mut setup = baseline().seed(seed).nodes(variant.nodes[(seed & 1) as usize]).rate(80.0).build();
    setup.workload.timeout = timeout;
    set(&mut setup.settings, "service", Duration(0));
    let sync = Distribution::Uniform { min: MILLISECOND, max: 10 * MILLISECOND };
    setup.settings.set("sync", Value::Distribution(sync)).expect("declared");
    for (id, value) in variant.settings.iter().chain(all) {
        set(&mut setup.settings, id, *value);
    }
    set(&mut setup.settings, "broken", Choice(bug));
    if !n1_only.is_empty() {
        let mut n1_settings = setup.settings.clone();
        n1_only.iter().for_each(|(id, value)| set(&mut n1_settings, id, *value));
        setup.overrides.push(("n1".to_owned(), n1_settings));
    }
    raft::cluster(&setup)
}

/// A deterministic sequence of random numbers.
pub struct Rng {
    pub key: u64,
    pub count: u64,
}

impl Rng {
    pub fn next_u64(&mut self) -> u64 {
        self.count += 1;
        draw::keyed(self.key, self.count)
    }
    pub fn below(&mut self, n: u32) -> u32 {
        draw::below(self.next_u64(), n)
    }
    /// Returns a duration of less than `below` milliseconds.
    pub fn duration_below_ms(&mut self, below: u64) -> Nanos {
        self.next_u64() % (below * MILLISECOND)
    }
    pub fn unit(&mut self) -> f64 {
        draw::unit(self.next_u64())
    }
}
