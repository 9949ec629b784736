//! Leases and fencing: invariants under random faults, a lease holder that pauses for too long, other ways to
//! defeat a lease check, and planted bugs.

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::Action;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::Watch as _;
use netsplit_sim::{Cluster, NodeId, Simulation};
use netsplit_system_leases::{self as leases, LEASES, Node, Watch};
use netsplit_testkit::schedules::mixed::{self, Observer, Schedule};
use netsplit_testkit::{ClientHistory, faults, requested_seed, seeds, with_param};

#[derive(Default)]
struct Run {
    watch: Watch,
    clients: ClientHistory,
    fenced: u64,
    /// How often two workers both believed that they held the lease.
    overlaps: u64,
    last_fenced: u64,
}

impl Observer<Hosted<Node>> for Run {
    fn after_event(
        &mut self,
        sim: &Cluster<Hosted<Node>>,
        node_id: NodeId,
        up: &[bool],
    ) -> Result<(), String> {
        if let Some(store) = sim.nodes().get(node_id.index()).and_then(Hosted::server).and_then(Node::store) {
            self.fenced += store.fenced.saturating_sub(self.last_fenced);
            self.last_fenced = store.fenced;
        }
        match self.watch.after(sim.nodes(), node_id, up) {
            Some(violation) if violation.invariant == "one_holder" => self.overlaps += 1,
            Some(violation) => return Err(format!("{violation:?}")),
            None => {}
        }
        Ok(())
    }
    fn observe(&mut self, observations: &[Observation]) -> Result<(), String> {
        self.clients.record(observations);
        Ok(())
    }
}

fn run_schedule(seed: u64, guard: &'static str, bug: &'static str) -> Result<Run, String> {
    schedule(seed, guard, bug, |_| true)
}

fn schedule(
    seed: u64,
    guard: &'static str,
    bug: &'static str,
    is_allowed: impl Fn(&FaultKind) -> bool,
) -> Result<Run, String> {
    let workers = 2 + (seed % 2) as u32;
    // Light traffic leaves gaps for late messages. Heavy traffic and slow work put writes in progress during
    // pauses.
    let rate = [8.0, 16.0, 40.0][seed as usize % 3];
    let mut setup = mixed::baseline(&LEASES)
        .seed(seed)
        .nodes(workers)
        .rate(rate)
        .duration("ttl", 250 * MILLISECOND)
        .build();
    setup = with_param(setup, "gap", Value::Duration([0, 50, 200, 600][seed as usize / 3 % 4] * MILLISECOND));
    setup = with_param(setup, "poll", Value::Duration(50 * MILLISECOND));
    setup = with_param(setup, "guard", Value::Choice(guard));
    setup = with_param(setup, "broken", Value::Choice(bug));
    setup = with_param(setup, "clock", Value::Choice(if seed % 4 < 2 { "wall" } else { "monotonic" }));
    let mut sim = leases::cluster(&setup);
    let mut run = Run::default();
    // Target the holder or, while two workers claim the lease, the store that must tell them apart.
    let pick_target = |nodes: &[Hosted<Node>]| {
        let holds =
            |node: &Hosted<Node>| node.server().and_then(Node::worker).is_some_and(|w| w.token.is_some());
        let max_holders = nodes.iter().filter(|node| holds(node)).count();
        let store = |node: &Hosted<Node>| node.server().and_then(Node::store).is_some();
        nodes.iter().position(|node| if max_holders > 1 { store(node) } else { holds(node) })
    };
    let schedule = Schedule { seed, servers: workers + 4, duration: 20 * SECOND, max_gap: 500 * MILLISECOND };
    schedule.run(&mut sim, is_allowed, pick_target, &mut run)?;
    run.clients.check_linearizable()?;
    Ok(run)
}

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols leases::protocol::one_schedule"
    )
}

#[test]
fn fencing_is_safe_under_random_schedules() {
    let seeds = seeds(240, 1000);
    let (mut tokens, mut accepted, mut fenced, mut reads, mut overlapping_runs, mut leaders) =
        (0, 0, 0, 0, 0, 0);
    for seed in seeds {
        let run = run_schedule(seed, "fencing", "none")
            .unwrap_or_else(|error| panic!("{}", reproduce(seed, &error)));
        tokens += run.watch.granted.len();
        accepted += run.watch.accepted;
        fenced += run.fenced;
        reads += run.clients.reads;
        assert_eq!(run.overlaps > 0, run.watch.max_holders > 1, "seed {seed}");
        overlapping_runs += u32::from(run.overlaps > 0);
        leaders += run.watch.leaders();
    }
    println!(
        "leases: {tokens} tokens, {accepted} writes accepted, {fenced} orders refused, {reads} reads, {leaders} leaders of the lock service, two believers in {overlapping_runs} schedules"
    );
    assert!(
        tokens > seeds.scale(10_000) && accepted > seeds.scale(60_000) && reads > seeds.scale(60_000),
        "{tokens} {accepted} {reads}"
    );
    assert!(
        fenced > seeds.scale(5_000) && overlapping_runs > seeds.scale(800) && leaders > seeds.scale(3_000),
        "{fenced} {overlapping_runs} {leaders}"
    );
}

/// Mutual exclusion holds without fencing if no process pauses, clocks run at the same rate, and the lease
/// clock never jumps.
#[test]
fn mutual_exclusion_holds_without_pauses_or_clock_faults() {
    let (mut tokens, mut schedules) = (0, 0);
    for seed in seeds(96, 400) {
        // Two of every four seeds use the monotonic clock, which never jumps.
        let wall = seed % 4 < 2;
        let is_mild = |kind: &FaultKind| match kind {
            FaultKind::Pause | FaultKind::ClockDrift(_) => false,
            FaultKind::ClockOffset(_) | FaultKind::ClockJump(_) => !wall,
            _ => true,
        };
        let run =
            schedule(seed, "fencing", "none", is_mild).unwrap_or_else(|error| panic!("{seed}: {error}"));
        assert!(run.watch.max_holders <= 1, "seed {seed}: {} hold the lease", run.watch.max_holders);
        tokens += run.watch.granted.len();
        schedules += 1;
    }
    println!("leases: {tokens} tokens in {schedules} schedules, and never two holders");
    assert!(tokens > 5 * schedules / 2, "{tokens}");
}

#[test]
fn one_schedule() {
    if let Some(seed) = requested_seed()
        && let Err(error) = run_schedule(seed, "fencing", "none")
    {
        panic!("{error}");
    }
}

/// The store's disk, or every lock server's, is full for 200 ms. The system recovers afterward.
#[test]
fn a_full_disk_blocks_progress_only_while_it_is_full() {
    let seeds = seeds(32, 100);
    let (mut full, mut after) = (0, 0);
    for seed in seeds {
        let setup = mixed::baseline(&LEASES)
            .seed(seed)
            .nodes(2)
            .rate(16.0)
            .duration("ttl", 250 * MILLISECOND)
            .build();
        let setup = with_param(setup, "poll", Value::Duration(50 * MILLISECOND));
        let mut sim = leases::cluster(&setup);
        let at = 3 * SECOND + seed * 37 % 500 * MILLISECOND;
        sim.schedule_fault(faults::full_disks(
            at,
            200 * MILLISECOND,
            if seed % 2 == 0 { 5..6 } else { 2..5 },
        ));
        let mut clients = ClientHistory::default();
        let mut writes = |until| {
            sim.run(until, u64::MAX);
            let (mut observations, before) = (Vec::new(), clients.acked_writes.len());
            sim.drain(&mut observations);
            clients.record(&observations);
            clients.acked_writes.len() - before
        };
        // Let the requests in flight finish.
        writes(at + 50 * MILLISECOND);
        let during = writes(at + 200 * MILLISECOND);
        assert!(during == 0 || seed % 2 > 0, "seed {seed}: {during}");
        full += during;
        let recovered = writes(at + 3_200 * MILLISECOND);
        assert!(recovered >= 5, "seed {seed}: {recovered}");
        after += recovered;
        clients.check_linearizable().unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    }
    println!(
        "leases: {full} writes while the lock servers' disks were full, {after} in three seconds after it"
    );
    assert!(after > seeds.scale(2_000), "{after}");
}

/// Without fencing, a former holder overwrites newer data, whether or not it checks its clock.
#[test]
fn without_fencing_former_holders_overwrite_newer_data() {
    for guard in ["none", "check"] {
        let errors = (0..200).filter_map(|seed| run_schedule(seed, guard, "none").err());
        let tokens = errors.filter(|error| error.contains("lease_fenced")).take(6).count();
        assert!(tokens > 5, "{guard}: {tokens}");
    }
}

#[test]
fn planted_bugs_are_caught() {
    let mut numbers = Vec::new();
    for bug in ["store_forgets", "tokens_reused"] {
        let caught: Vec<String> =
            (0..200).filter_map(|seed| run_schedule(seed, "fencing", bug).err()).take(20).collect();
        println!("leases, {bug}: stopped after {} hits, first: {:?}", caught.len(), caught.first());
        numbers.push(caught.len());
    }
    assert!(numbers.iter().all(|caught| *caught >= 20), "{numbers:?}");
}

/// A retried write is not applied twice, even after the document's deduplication window has moved past it.
#[test]
fn a_late_retry_is_applied_once() {
    for seed in 0..6 {
        let mut setup = mixed::baseline(&LEASES).seed(seed).nodes(3).rate(500.0).duration("gap", 0).build();
        (setup.workload.timeout, setup.workload.retries) = (400 * MILLISECOND, 5);
        let mut sim = leases::cluster(&setup);
        for kind in [
            FaultKind::Loss(0.1),
            FaultKind::Duplicate(0.2),
            FaultKind::Reorder { probability: 0.2, delay: SECOND },
        ] {
            let (at, duration, from) = (2 * SECOND, Some(2 * SECOND), vec![Selector::All]);
            sim.schedule_fault(faults::on(at, duration, kind, from));
        }
        let (mut clients, mut observations) = (ClientHistory::default(), Vec::new());
        sim.run(6 * SECOND, u64::MAX);
        sim.drain(&mut observations);
        clients.record(&observations);
        assert!(clients.acked_writes.len() > 500, "{}", clients.acked_writes.len());
        clients.check_linearizable().unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    }
}

/// Two workers, 5 ms delays, a 10 s lease and only scheduled requests. n1 requests the lease from 1 s and n2
/// from 2.5 s, and the next token is 33.
fn scripted_setup(guard: &'static str, gap: Nanos) -> Setup {
    let mut setup =
        mixed::baseline(&LEASES).seed(7).nodes(2).rate(0.001).duration("ttl", 10 * SECOND).build();
    setup = with_param(setup, "guard", Value::Choice(guard));
    setup = with_param(setup, "gap", Value::Duration(gap));
    setup = with_param(setup, "first_token", Value::Int(33));
    (setup.workload.retries, setup.workload.start) = (0, 3000 * SECOND);
    setup.overrides = [("n1", SECOND), ("n2", 2_500 * MILLISECOND)]
        .map(|(name, join)| {
            (name.to_owned(), with_param(setup.clone(), "join", Value::Duration(join)).settings)
        })
        .into();
    setup.network =
        Network::uniform(Profile::new(Distribution::Constant(5 * MILLISECOND), Transport::Stream));
    setup
}

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const STORE: NodeId = NodeId(5);
const X: u64 = 1;
const Y: u64 = 2;

struct ScriptedRun {
    sim: Cluster<Hosted<Node>>,
    clients: ClientHistory,
    notes: Vec<(Nanos, NodeId, Text)>,
}

impl ScriptedRun {
    fn new(setup: &Setup) -> Self {
        let mut sim = leases::cluster(setup);
        sim.record_details(true);
        Self { sim, clients: ClientHistory::default(), notes: Vec::new() }
    }
    /// Schedules a read (0) or write (1) by client 1 or 2 at this worker.
    fn schedule_operation(
        &mut self,
        at: Nanos,
        client: u32,
        function: u64,
        key: u64,
        value: u64,
        worker: NodeId,
    ) {
        let args = vec![function, key, value, 0, u64::from(worker.0) + 1];
        let node = Some(NodeId(5 + client));
        self.sim.schedule_action(at, Action { id: "operation".to_owned(), node, args });
    }
    fn fault(
        &mut self,
        at: Nanos,
        duration: Option<Nanos>,
        kind: FaultKind,
        from: NodeId,
        to: Option<NodeId>,
    ) {
        let (from, to) = (vec![Selector::Node(from)], to.map(Selector::Node).into_iter().collect());
        self.sim.schedule_fault(faults::between(at, duration, kind, from, to));
    }
    fn run(&mut self, until: Nanos) {
        self.sim.run(until, u64::MAX);
        let mut observations = Vec::new();
        self.sim.drain(&mut observations);
        self.clients.record(&observations);
        self.notes.extend(observations.into_iter().filter_map(|observation| match observation.kind {
            ObservationKind::Note { text, .. } => Some((observation.time, observation.node, text)),
            _ => None,
        }));
    }
    fn notes(&self, id: &str) -> Vec<&(Nanos, NodeId, Text)> {
        self.notes.iter().filter(|(.., text)| text.id == id).collect()
    }
    /// The numbers of stale writes accepted and of requests rejected.
    fn store(&self) -> (u64, u64) {
        let store = self.sim.nodes()[STORE.index()].server().and_then(Node::store).expect("the store");
        (store.stale, store.fenced)
    }
}

/// With a 10 s lease, n1 gets token 33 at 1 s, checks it, and pauses from 2 s to 17 s. n2 gets token 34 and
/// writes at 12 s, and n1 writes when it resumes.
fn run_paused_holder(guard: &'static str) -> ScriptedRun {
    let mut run = ScriptedRun::new(&scripted_setup(guard, 100 * MILLISECOND));
    run.schedule_operation(1_300 * MILLISECOND, 1, 1, X, 1, N1);
    run.schedule_operation(1_950 * MILLISECOND, 1, 1, Y, 1, N1);
    run.fault(2 * SECOND, Some(15 * SECOND), FaultKind::Pause, N1, None);
    // Sent to n1 while it is paused.
    run.schedule_operation(5 * SECOND, 1, 1, Y, 2, N1);
    run.schedule_operation(12 * SECOND, 2, 1, X, 2, N2);
    run.schedule_operation(20 * SECOND, 2, 0, X, 0, N2);
    run.run(25 * SECOND);
    let holds: Vec<(Nanos, NodeId, &Arg)> = run
        .notes("lease-holds")
        .iter()
        .map(|(at, node, text)| (*at / SECOND, *node, &text.args[0].1))
        .collect();
    assert_eq!(holds, [(1, N1, &Arg::Number(33)), (11, N2, &Arg::Number(34))]);
    run
}

#[test]
fn only_fencing_stops_a_paused_holder() {
    let mut run = run_paused_holder("fencing");
    let args = [("holder", Arg::Node(0)), ("token", Arg::Number(33)), ("newest", Arg::Number(34))];
    let fenced = run.notes("lease-fenced");
    // The write that it had begun before the pause.
    assert_eq!(fenced.len(), 1);
    for (at, _, text) in fenced {
        assert!((17 * SECOND..17_200 * MILLISECOND).contains(at));
        assert_eq!(text.args, args);
    }
    assert_eq!(run.store().0, 0);
    run.clients.check_linearizable().expect("n1's writes changed nothing");

    // The check passed before the pause. The request that arrived during the pause is rejected.
    let mut run = run_paused_holder("check");
    assert_eq!((run.notes("lease-overwrites").len(), run.store()), (1, (1, 0)));
    assert!(run.clients.check_linearizable().is_err(), "x is 1 again");

    let mut run = run_paused_holder("none");
    assert_eq!((run.notes("lease-overwrites").len(), run.store()), (2, (2, 0)));
    assert!(run.clients.check_linearizable().is_err(), "x is 1 again");
}

/// One delayed message defeats the check, even with no pause and no gap before the write.
#[test]
fn a_slow_message_defeats_the_check() {
    for (guard, expected) in [("none", (1, 0)), ("check", (1, 0)), ("fencing", (0, 1))] {
        let mut run = ScriptedRun::new(&scripted_setup(guard, 0));
        run.schedule_operation(1_300 * MILLISECOND, 1, 1, X, 1, N1);
        run.fault(2 * SECOND, Some(100 * MILLISECOND), FaultKind::Latency(15 * SECOND), N1, Some(STORE));
        run.schedule_operation(2_010 * MILLISECOND, 1, 1, Y, 1, N1);
        // n1 crashes while its message is still in flight.
        run.fault(2_100 * MILLISECOND, Some(20 * SECOND), FaultKind::Crash { host: true }, N1, None);
        run.schedule_operation(13 * SECOND, 2, 1, X, 2, N2);
        run.schedule_operation(20 * SECOND, 2, 0, X, 0, N2);
        run.run(25 * SECOND);
        assert_eq!(run.store(), expected, "{guard}");
        assert_eq!(run.clients.check_linearizable().is_ok(), guard == "fencing", "{guard}");
    }
}

/// A write with an old token is safely accepted if it arrives before any newer token, because the new holder
/// will read it.
#[test]
fn an_old_token_before_any_newer_one_is_accepted() {
    let mut run = ScriptedRun::new(&scripted_setup("fencing", 0));
    run.schedule_operation(1_300 * MILLISECOND, 1, 1, X, 1, N1);
    run.fault(2 * SECOND, Some(100 * MILLISECOND), FaultKind::Latency(9_800 * MILLISECOND), N1, Some(STORE));
    run.schedule_operation(2_010 * MILLISECOND, 1, 1, Y, 7, N1);
    run.fault(2_100 * MILLISECOND, Some(20 * SECOND), FaultKind::Crash { host: true }, N1, None);
    // n2 gets token 34 at about 11 s, and its first request reaches the store a second later.
    run.fault(10_500 * MILLISECOND, Some(SECOND), FaultKind::Latency(SECOND), N2, Some(STORE));
    run.run(11_700 * MILLISECOND);
    assert_eq!(run.notes("lease-holds").len(), 2);
    run.schedule_operation(15 * SECOND, 2, 0, Y, 0, N2);
    run.schedule_operation(16 * SECOND, 2, 1, X, 2, N2);
    run.schedule_operation(17 * SECOND, 2, 0, Y, 0, N2);
    run.run(25 * SECOND);
    assert_eq!(run.store(), (0, 0));
    assert_eq!(run.clients.reads, 2);
    let store = run.sim.nodes()[STORE.index()].server().and_then(Node::store).expect("the store");
    assert_eq!((store.state.document.values.get(&Y), store.state.token), (Some(&7), 34));
    run.clients.check_linearizable().expect("it is");
}

/// How clock faults affect the check, for each lease clock. n1 is cut off from the lock service only.
#[test]
fn clock_faults_defeat_the_check_but_not_fencing() {
    let outcome = |guard, clock: &'static str, kind: FaultKind, from: Nanos| {
        let mut setup = scripted_setup(guard, 0);
        for (_, overrides) in &mut setup.overrides {
            overrides.set("clock", Value::Choice(clock)).expect("declared");
        }
        let mut run = ScriptedRun::new(&setup);
        let duration = (!kind.is_instant()).then_some(30 * SECOND);
        run.fault(from, duration, kind, N1, None);
        for lock in 2..5 {
            run.fault(1_500 * MILLISECOND, Some(30 * SECOND), FaultKind::Cut, N1, Some(NodeId(lock)));
        }
        run.schedule_operation(1_300 * MILLISECOND, 1, 1, X, 1, N1);
        run.schedule_operation(13 * SECOND, 2, 1, X, 2, N2);
        run.schedule_operation(14 * SECOND, 1, 1, Y, 1, N1);
        run.schedule_operation(15 * SECOND, 2, 0, X, 0, N2);
        run.run(20 * SECOND);
        let linearizable = run.clients.check_linearizable().is_ok();
        (run.store().0, linearizable)
    };
    let second = SECOND as i64;
    // A constant offset breaks nothing, whatever the clock.
    for clock in ["monotonic", "wall"] {
        assert_eq!(outcome("check", clock, FaultKind::ClockOffset(-second / 2), 0), (0, true), "{clock}");
        assert_eq!(outcome("check", clock, FaultKind::ClockOffset(5 * second), 0), (0, true), "{clock}");
    }
    // A backward jump extends a lease on the wall clock, but not on the monotonic clock.
    let jump = || FaultKind::ClockJump(-5 * second);
    assert_eq!(outcome("check", "wall", jump(), 7 * SECOND), (1, false));
    assert_eq!(outcome("check", "monotonic", jump(), 7 * SECOND), (0, true));
    // A slow clock affects both.
    for clock in ["monotonic", "wall"] {
        assert_eq!(
            outcome("check", clock, FaultKind::ClockDrift(-400_000.0), 2 * SECOND),
            (1, false),
            "{clock}"
        );
    }
    for kind in [jump(), FaultKind::ClockDrift(-400_000.0)] {
        for clock in ["monotonic", "wall"] {
            assert_eq!(outcome("fencing", clock, kind.clone(), 7 * SECOND), (0, true), "{clock}");
        }
    }
}
