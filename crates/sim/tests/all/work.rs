//! Tests for jobs started with `Context::start_work`, on dedicated and on shared cores. Times are in
//! nanoseconds.

use netsplit_sim::cluster::Stop;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::digest::Digest;
use netsplit_sim::distribution::{Distribution, MixtureComponent};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Ctx, JobCounts, Message, Node, NodeId, NodeStatus, WorkId};
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos};
use netsplit_sim::trace::Kind;
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, Simulation};

const LATENCY: Nanos = 10;

/// One step of a worker's script.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// `(demand, number)`: starts a job.
    Start(Nanos, usize),
    /// `(demand, number)`: starts a job from inside `Context::scoped`.
    StartInPart(Nanos, usize),
    /// Stops the job with this number.
    Cancel(usize),
    /// `(busy, waiting)`: reports a load.
    Report(u32, u32),
}
use Step::{Cancel, Report, Start, StartInPart};

#[derive(Clone, Copy, Debug)]
enum Timer {
    Script(usize),
    Done(usize),
}

/// A message that asks its receiver to stop this job.
#[derive(Clone, Copy, Debug)]
struct StopRequest(WorkId);

impl Message for StopRequest {
    fn kind(&self) -> u8 {
        3
    }
    fn digest(&self) -> u64 {
        0
    }
}

/// Stops `job` when the job `trigger` completes.
#[derive(Clone, Copy, Debug)]
struct StopAfter {
    trigger: usize,
    job: usize,
}

/// Starts `job` when the job `trigger` completes.
#[derive(Clone, Copy, Debug)]
struct StartAfter {
    trigger: usize,
    job: usize,
    demand: Nanos,
}

/// A node that starts and stops numbered jobs according to a script.
#[derive(Clone, Debug, Default)]
struct Worker {
    /// Each step, with its time relative to the start of the incarnation.
    script: Vec<(Nanos, Step)>,
    /// The handle of each job, by number.
    handles: Vec<Option<WorkId>>,
    /// The `(time, number)` of each completed job.
    done: Vec<(Nanos, usize)>,
    /// The result of each call to `stop_work`.
    stop_results: Vec<bool>,
    stop_after: Option<StopAfter>,
    start_after: Option<StartAfter>,
    /// Whether the first incarnation sends each job's handle to node 1, which tries to stop it and then sends
    /// it back.
    sends_handles: bool,
}

impl Worker {
    fn remember(&mut self, number: usize, handle: WorkId, ctx: &mut Ctx<'_, Self>) {
        self.handles.resize(self.handles.len().max(number + 1), None);
        self.handles[number] = Some(handle);
        if self.sends_handles && ctx.incarnation() == 0 {
            ctx.send(NodeId(1), StopRequest(handle));
        }
    }
    fn stop(&mut self, handle: Option<WorkId>, ctx: &mut Ctx<'_, Self>) {
        self.stop_results.extend(handle.map(|handle| ctx.stop_work(handle)));
    }
}

impl Node for Worker {
    type Message = StopRequest;
    type Timer = Timer;
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        for (index, (at, _)) in self.script.iter().enumerate() {
            ctx.set_timer(*at, Timer::Script(index));
        }
    }
    fn receive(&mut self, from: NodeId, request: StopRequest, ctx: &mut Ctx<'_, Self>) {
        self.stop(Some(request.0), ctx);
        if !self.sends_handles {
            ctx.send(from, request);
        }
    }
    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Timer::Script(index) => match self.script[index].1 {
                Start(demand, number) => {
                    let handle = ctx.start_work(demand, Timer::Done(number));
                    self.remember(number, handle, ctx);
                }
                StartInPart(demand, number) => {
                    let handle =
                        ctx.scoped(7, &|request: StopRequest| request, &Timer::Done, &|()| (), |part| {
                            part.start_work(demand, number)
                        });
                    self.remember(number, handle, ctx);
                }
                Cancel(number) => self.stop(self.handles[number], ctx),
                Report(busy, waiting) => {
                    ctx.report_load(busy, waiting);
                    assert_eq!(ctx.load(), JobCounts { in_service: busy, waiting });
                }
            },
            Timer::Done(number) => {
                self.done.push((ctx.clock(), number));
                if let Some(StartAfter { job, demand, .. }) =
                    self.start_after.filter(|rule| rule.trigger == number)
                {
                    let handle = ctx.start_work(demand, Timer::Done(job));
                    self.remember(job, handle, ctx);
                }
                if let Some(StopAfter { job, .. }) = self.stop_after.filter(|rule| rule.trigger == number) {
                    self.stop(self.handles[job], ctx);
                }
            }
        }
    }
    fn digest(&self) -> u64 {
        Digest::new().all(self.done.iter().flat_map(|(at, number)| [*at, *number as u64])).end()
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

fn meta(name: &str, cores: u32) -> NodeMeta {
    let mut meta = NodeMeta::new(name.into(), 0);
    meta.cores = cores;
    meta
}

fn network() -> Network {
    Network::uniform(Profile::new(Distribution::Constant(LATENCY), Transport::Datagram))
}

/// Builds a cluster in which node 0 runs the script on this many cores, and node 1 only echoes messages.
fn scripted(cores: u32, script: &[(Nanos, Step)]) -> Cluster<Worker> {
    scripted_with(cores, script, Worker::default())
}

fn scripted_with(cores: u32, script: &[(Nanos, Step)], worker: Worker) -> Cluster<Worker> {
    let worker = Worker { script: script.to_vec(), ..worker };
    Cluster::new(1, network(), vec![(meta("n1", cores), worker), (meta("n2", cores), Worker::default())])
}

fn fault(at: Nanos, duration: Nanos, kind: FaultKind) -> Fault {
    let from = vec![Selector::Node(NodeId(0))];
    Fault { at, duration: Some(duration), kind, from, to: Vec::new(), message: None, directed: false }
}

/// Runs until idle, and returns the `(time, number)` of each job that completed in node 0's last incarnation.
fn completions_of(mut sim: Cluster<Worker>) -> Vec<(Nanos, usize)> {
    assert_eq!(sim.run(Nanos::MAX, u64::MAX), Stop::Idle);
    sim.nodes()[0].done.clone()
}

/// Returns the completion times of the jobs of all incarnations.
fn completion_times(sim: &Cluster<Worker>) -> Vec<Nanos> {
    sim.core().trace.iter().filter(|record| record.kind == Kind::Served).map(|record| record.time).collect()
}

#[test]
fn jobs_on_dedicated_cores_are_independent() {
    let script = [(0, Start(10, 0)), (4, Start(10, 1)), (4, Start(3, 2)), (5, Start(0, 3))];
    assert_eq!(completions_of(scripted(0, &script)), [(5, 3), (7, 2), (10, 0), (14, 1)]);
    // With one shared core per job, the result is the same.
    assert_eq!(completions_of(scripted(4, &script)), [(5, 3), (7, 2), (10, 0), (14, 1)]);
}

#[test]
fn jobs_share_one_core() {
    // Job 0 runs alone for 4 ns. Both share the core until 16, when job 1 has 4 ns left.
    assert_eq!(completions_of(scripted(1, &[(0, Start(10, 0)), (4, Start(10, 1))])), [(16, 0), (20, 1)]);
    // At time 6, job 0 has run for 5 ns and job 1 for 1 ns. Job 2 needs 2 ns, which takes 6 ns with three
    // jobs.
    let script = [(0, Start(10, 0)), (4, Start(10, 1)), (6, Start(2, 2))];
    assert_eq!(completions_of(scripted(1, &script)), [(12, 2), (18, 0), (22, 1)]);
    // The core is idle between the two jobs.
    assert_eq!(completions_of(scripted(1, &[(0, Start(5, 0)), (7, Start(5, 1))])), [(5, 0), (12, 1)]);
    // A job with no demand completes right after the handler that started it.
    assert_eq!(completions_of(scripted(1, &[(3, Start(8, 0)), (5, Start(0, 1))])), [(5, 1), (11, 0)]);
}

#[test]
fn jobs_share_two_cores() {
    assert_eq!(completions_of(scripted(2, &[(0, Start(10, 0)), (3, Start(10, 1))])), [(10, 0), (13, 1)]);
    // Jobs 0 and 1 have 6 ns left when job 2 starts with 6 ns. Each gets two thirds of a core.
    let script = [(0, Start(10, 0)), (0, Start(10, 1)), (4, Start(6, 2))];
    assert_eq!(completions_of(scripted(2, &script)), [(13, 0), (13, 1), (13, 2)]);
    // Job 2 finishes at 8.5, which rounds up to 9. Jobs 0 and 1 then have 3 ns left and a core each.
    let script = [(0, Start(10, 0)), (0, Start(10, 1)), (4, Start(3, 2))];
    assert_eq!(completions_of(scripted(2, &script)), [(9, 2), (12, 0), (12, 1)]);
    assert_eq!(
        completions_of(scripted(2, &[(0, Start(1, 0)), (0, Start(1, 1)), (0, Start(1, 2))]))[0],
        (2, 0)
    );
}

#[test]
fn simultaneous_jobs_complete_in_start_order() {
    let script = [(0, Start(5, 2)), (0, Start(5, 0)), (0, Start(5, 1))];
    for (cores, at) in [(0, 5), (1, 15), (3, 5)] {
        assert_eq!(completions_of(scripted(cores, &script)), [(at, 2), (at, 0), (at, 1)]);
    }
    // Job 1 runs alone for 1 ns, after which both jobs have 4 ns left.
    assert_eq!(completions_of(scripted(1, &[(0, Start(5, 1)), (1, Start(4, 0))])), [(9, 1), (9, 0)]);
}

#[test]
fn intermediate_rounding_does_not_delay_completion() {
    // Three jobs share the core for 10 ns, four for 8 ns, then three for 14 ns: 10/3 + 2 + 14/3 = 10.
    let script = [
        (0, Start(10, 0)),
        (0, Start(10, 1)),
        (0, Start(10, 2)),
        (10, Start(90, 3)),
        (18, Cancel(3)),
        (19, Start(7, 4)),
        (19, Cancel(4)),
    ];
    assert_eq!(completions_of(scripted(1, &script)), [(32, 0), (32, 1), (32, 2)]);
}

#[test]
fn a_stopped_job_never_completes_and_frees_its_share() {
    let script = [
        (0, Start(10, 0)),
        (0, Start(20, 1)),
        (6, Cancel(0)),
        (7, Cancel(0)),
        (24, Cancel(1)),
        (25, Cancel(1)),
    ];
    // Each job has run for 3 ns when job 0 is stopped.
    let mut sim = scripted(1, &script);
    sim.run(Nanos::MAX, u64::MAX);
    assert_eq!(sim.nodes()[0].done, [(23, 1)]);
    assert_eq!(sim.nodes()[0].stop_results, [true, false, false, false]);

    let mut sim = scripted(0, &script);
    sim.run(Nanos::MAX, u64::MAX);
    assert_eq!(sim.nodes()[0].done, [(20, 1)]);
    assert_eq!(sim.nodes()[0].stop_results, [true, false, false, false]);
}

#[test]
fn stopping_all_jobs_leaves_the_core_idle() {
    let script = [(0, Start(10, 0)), (0, Start(20, 1)), (4, Cancel(1)), (5, Cancel(0)), (9, Start(3, 2))];
    for cores in [0, 1, 2] {
        assert_eq!(completions_of(scripted(cores, &script)), [(12, 2)]);
    }
}

#[test]
fn a_stale_handle_does_not_stop_a_later_job() {
    for cores in [0, 1] {
        // The second job reuses the slot of the first.
        let worker =
            Worker { start_after: Some(StartAfter { trigger: 0, job: 1, demand: 9 }), ..Worker::default() };
        let mut sim = scripted_with(cores, &[(0, Start(4, 0)), (6, Cancel(0))], worker);
        sim.run(Nanos::MAX, u64::MAX);
        assert_eq!(sim.nodes()[0].done, [(4, 0), (13, 1)]);
        assert_eq!(sim.nodes()[0].stop_results, [false]);
    }
}

#[test]
fn a_completion_handler_can_stop_a_job_due_at_the_same_time() {
    for (cores, at) in [(0, 4), (1, 8)] {
        let mut sim = scripted_with(
            cores,
            &[(0, Start(4, 0)), (0, Start(4, 1)), (99, Cancel(0))],
            Worker { stop_after: Some(StopAfter { trigger: 0, job: 1 }), ..Worker::default() },
        );
        sim.run(Nanos::MAX, u64::MAX);
        assert_eq!(sim.nodes()[0].done, [(at, 0)]);
        assert_eq!(sim.nodes()[0].stop_results, [true, false]);
    }
}

#[test]
fn a_slowdown_delays_jobs() {
    // On a shared core, the job does 4 ns of work before the slowdown, 2 ns during it, and 4 ns after it.
    let mut sim = scripted(1, &[(0, Start(10, 0))]);
    sim.schedule_fault(fault(4, 6, FaultKind::Slow(3.0)));
    assert_eq!(completions_of(sim), [(14, 0)]);
    // With overlapping slowdowns, each job does 2 ns of work by time 4, 1 ns more by 10, and 1 ns more by 22.
    let mut sim = scripted(1, &[(0, Start(4, 0)), (0, Start(5, 1))]);
    sim.schedule_fault(fault(4, 18, FaultKind::Slow(3.0)));
    sim.schedule_fault(fault(10, 12, FaultKind::Slow(2.0)));
    assert_eq!(completions_of(sim), [(22, 0), (23, 1)]);
    // Factors can be fractional, and below 1.
    let mut sim = scripted(1, &[(0, Start(1_000_000, 0))]);
    sim.schedule_fault(fault(0, 1 << 40, FaultKind::Slow(0.3)));
    assert_eq!(completions_of(sim), [(300_000, 0)]);
    for (factor, end) in [(0.29, 290_000_000_000), (1.1, 1_100_000_000_000), (1.234_567, 1_234_567_000_000)] {
        let mut sim = scripted(1, &[(0, Start(1_000_000_000_000, 0))]);
        sim.schedule_fault(fault(0, 1 << 42, FaultKind::Slow(factor)));
        assert_eq!(completions_of(sim), [(end, 0)]);
    }
    // On a dedicated core, only the factor at the start of the job matters.
    let mut sim = scripted(0, &[(0, Start(10, 0)), (5, Start(10, 1))]);
    sim.schedule_fault(fault(4, 6, FaultKind::Slow(3.0)));
    assert_eq!(completions_of(sim), [(10, 0), (35, 1)]);
}

#[test]
fn extreme_demands_and_factors_end_late_not_early() {
    let mut sim =
        scripted(1, &[(0, Start(Nanos::MAX, 0)), (0, Start(Nanos::MAX, 1)), (1 << 60, Start(6, 2))]);
    sim.schedule_fault(fault(1, 1 << 50, FaultKind::Slow(1e30)));
    assert_eq!(sim.run(1 << 61, u64::MAX), Stop::Time);
    assert_eq!(sim.nodes()[0].done, [((1 << 60) + 18, 2)]);
    let mut sim = scripted(1, &[(0, Start(1_000_000, 0))]);
    sim.schedule_fault(fault(0, 1 << 50, FaultKind::Slow(0.0)));
    sim.run(MILLISECOND, u64::MAX);
    // The smallest possible factor is one millionth.
    assert_eq!(sim.nodes()[0].done, [(1, 0)]);
}

#[test]
fn a_crash_ends_all_work() {
    for (cores, ends) in [(0, [22, 30]), (1, [34, 42]), (2, [22, 30])] {
        let script = [(0, Start(12, 0)), (0, Start(20, 1))];
        let mut sim = scripted(cores, &script);
        sim.schedule_fault(fault(7, 3, FaultKind::Crash { host: false }));
        sim.run(Nanos::MAX, u64::MAX);
        // The second incarnation starts at time 10.
        assert_eq!(completion_times(&sim), ends);
    }
}

#[test]
fn a_handle_from_another_incarnation_or_node_stops_nothing() {
    for cores in [0, 1] {
        let mut sim =
            scripted_with(cores, &[(0, Start(100, 0))], Worker { sends_handles: true, ..Worker::default() });
        // The handle returns at time 20. By then the second incarnation has started its own job, at time 10.
        sim.schedule_fault(fault(5, 5, FaultKind::Crash { host: false }));
        sim.run(Nanos::MAX, u64::MAX);
        assert_eq!(sim.nodes()[1].stop_results, [false]);
        assert_eq!(sim.nodes()[0].stop_results, [false]);
        assert_eq!(sim.nodes()[0].done, [(110, 0)]);

        // Without the crash, the handle is still valid.
        let mut sim =
            scripted_with(cores, &[(0, Start(100, 0))], Worker { sends_handles: true, ..Worker::default() });
        sim.run(Nanos::MAX, u64::MAX);
        assert_eq!(sim.nodes()[0].stop_results, [true]);
        assert_eq!(sim.nodes()[0].done, []);
    }
}

#[test]
fn completions_wait_for_a_pause_to_end() {
    // Without the pause, the jobs would complete at 8 and 14.
    let script = [(0, Start(4, 0)), (0, Start(10, 1))];
    let mut sim = scripted(1, &script);
    sim.schedule_fault(fault(5, 7, FaultKind::Pause));
    assert_eq!(completions_of(sim), [(12, 0), (14, 1)]);
    for cores in [0, 1] {
        let mut sim = scripted(cores, &script);
        sim.schedule_fault(fault(2, 28, FaultKind::Pause));
        assert_eq!(completions_of(sim), [(30, 0), (30, 1)]);
        // The handler of the first completion can still stop the second job.
        let mut sim = scripted_with(
            cores,
            &script,
            Worker { stop_after: Some(StopAfter { trigger: 0, job: 1 }), ..Worker::default() },
        );
        sim.schedule_fault(fault(2, 28, FaultKind::Pause));
        assert_eq!(completions_of(sim), [(30, 0)]);
        // If the node crashes during the pause, the completions are never delivered.
        let mut sim = scripted(cores, &script);
        sim.schedule_fault(fault(2, 28, FaultKind::Pause));
        sim.schedule_fault(fault(20, 1 << 50, FaultKind::Crash { host: true }));
        sim.run(MILLISECOND, u64::MAX);
        assert_eq!(completion_times(&sim), []);
    }
}

#[test]
fn a_hosted_part_can_start_jobs() {
    for (cores, ends) in [(0, [(5, 1), (7, 0)]), (1, [(10, 1), (12, 0)])] {
        let script = [(0, StartInPart(7, 0)), (0, StartInPart(5, 1)), (0, StartInPart(9, 2)), (0, Cancel(2))];
        assert_eq!(completions_of(scripted(cores, &script)), ends);
    }
}

#[test]
fn the_reported_load_is_visible_until_a_crash() {
    let script = [(0, Start(9, 0)), (0, Start(90, 1)), (2, Report(2, 5))];
    for cores in [0, 1] {
        let mut sim = scripted(cores, &script);
        sim.schedule_fault(fault(50, 10, FaultKind::Crash { host: false }));
        let load = |sim: &Cluster<Worker>| (sim.core().nodes[0].busy, sim.core().nodes[0].queued);
        sim.run(1, u64::MAX);
        assert_eq!(load(&sim), (0, 0));
        sim.run(40, u64::MAX);
        assert_eq!(load(&sim), (2, 5));
        sim.run(55, u64::MAX);
        assert_eq!(load(&sim), (0, 0));
        sim.run(62, u64::MAX);
        assert_eq!(load(&sim), (2, 5));
    }
}

/// The reference model advances every job one nanosecond at a time, in exact integer arithmetic.
#[test]
fn random_scripts_match_a_reference_model() {
    /// Work units per nanosecond, chosen so that every share of a core is an integer.
    const UNITS: u64 = 360;
    /// Added to the remaining work, so that it stays positive when a job overshoots its demand.
    const ZERO: u64 = 1 << 40;
    let mut completions = 0;
    let mut bits = 1u64;
    let mut random = |bound: u32| {
        bits = draw::mix(bits.wrapping_add(0x9e37_79b9_7f4a_7c15));
        draw::below(bits, bound)
    };
    for round in 0..300 {
        let cores = 1 + round % 3;
        let mut script = Vec::new();
        let mut expected = Vec::new();
        // The running jobs, as (number, remaining work).
        let mut running: Vec<(usize, u64)> = Vec::new();
        let mut started = 0;
        let slow_start = u64::from(random(300));
        let slow_duration = u64::from(random(300));
        for now in 0..400 {
            // Order the completions by their exact fractional time, then by start order.
            let mut finished: Vec<(usize, u64)> =
                running.iter().copied().filter(|(_, remaining)| *remaining <= ZERO).collect();
            finished.sort_by_key(|(number, remaining)| (*remaining, *number));
            expected.extend(finished.iter().map(|(number, _)| (now, *number)));
            running.retain(|(_, remaining)| *remaining > ZERO);
            if running.len() < 6 && random(8) == 0 && now < 300 {
                let demand = u64::from(random(25));
                script.push((now, Start(demand, started)));
                if demand == 0 {
                    expected.push((now, started));
                } else {
                    running.push((started, ZERO + demand * UNITS));
                }
                started += 1;
            }
            if !running.is_empty() && random(20) == 0 {
                let (number, _) = running.remove(random(running.len() as u32) as usize);
                script.push((now, Cancel(number)));
            }
            let factor = if now >= slow_start && now < slow_start + slow_duration { 3 } else { 1 };
            let share = UNITS * u64::from(cores) / (running.len() as u64).max(u64::from(cores)) / factor;
            running.iter_mut().for_each(|(_, remaining)| *remaining -= share);
        }
        let mut sim = scripted(cores, &script);
        if slow_duration > 0 {
            sim.schedule_fault(fault(slow_start, slow_duration, FaultKind::Slow(3.0)));
        }
        sim.run(399, u64::MAX);
        let mut done = sim.nodes()[0].done.clone();
        // The engine and the model may order a zero-demand job differently among simultaneous completions.
        done.sort_unstable();
        expected.sort_unstable();
        assert_eq!(done, expected, "round {round}");
        completions += done.len();
    }
    assert!(completions > 5_000, "{completions}");
}

const NEXT: Purpose = Purpose::named("test.next");
const DEMAND: Purpose = Purpose::named("test.demand");

/// A server with Poisson arrivals, one per microsecond on average. It starts a job for each arrival
/// immediately.
#[derive(Clone)]
struct Station {
    demands: Distribution,
    arrived: u64,
    served: u64,
    total_latency: Nanos,
    /// Every n-th arrival stops the previous job.
    stop_every: u64,
    last_job: Option<WorkId>,
}

#[derive(Clone, Copy)]
enum Tick {
    Next,
    Done(Nanos),
}

impl Message for Tick {
    fn kind(&self) -> u8 {
        0
    }
    fn digest(&self) -> u64 {
        0
    }
}

impl Node for Station {
    type Message = Tick;
    type Timer = Tick;
    type Disk = ();
    type Watch = ();

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(0, Tick::Next);
    }
    fn receive(&mut self, _: NodeId, _: Tick, _: &mut Ctx<'_, Self>) {}
    fn timer(&mut self, timer: Tick, ctx: &mut Ctx<'_, Self>) {
        match timer {
            Tick::Next => {
                self.arrived += 1;
                if let Some(last_job) = self.last_job.filter(|_| self.arrived.is_multiple_of(self.stop_every))
                {
                    ctx.stop_work(last_job);
                }
                let demand = self.demands.sample(ctx.draw(DEMAND, self.arrived));
                self.last_job = Some(ctx.start_work(demand, Tick::Done(ctx.elapsed())));
                let interarrival = Distribution::Exponential { mean: MICROSECOND };
                ctx.set_timer(interarrival.sample(ctx.draw(NEXT, self.arrived)), Tick::Next);
            }
            Tick::Done(started_at) => {
                self.served += 1;
                self.total_latency += ctx.elapsed() - started_at;
            }
        }
    }
    fn digest(&self) -> u64 {
        Digest::new().add(self.arrived).add(self.served).add(self.total_latency).end()
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

fn station(seed: u64, cores: u32, demands: Distribution, stop_every: u64) -> Cluster<Station> {
    let station = Station { demands, arrived: 0, served: 0, total_latency: 0, stop_every, last_job: None };
    Cluster::new(seed, network(), vec![(meta("n1", cores), station)])
}

/// Under processor sharing, the mean latency is `mean demand / (1 - utilization)` for any distribution of
/// demands.
#[test]
fn mean_latency_is_insensitive_to_the_demand_distribution() {
    let mean = 800;
    for demands in [
        Distribution::Exponential { mean },
        Distribution::Constant(mean),
        Distribution::Mixture(vec![
            MixtureComponent { weight: 0.9, distribution: Distribution::Constant(mean / 2) },
            MixtureComponent { weight: 0.1, distribution: Distribution::Constant(mean * 11 / 2) },
        ]),
    ] {
        let mut sim = station(1, 1, demands.clone(), u64::MAX);
        sim.run(2_500_000 * MICROSECOND, u64::MAX);
        let state = &sim.nodes()[0];
        let slowdown = state.total_latency as f64 / state.served as f64 / mean as f64;
        assert!((slowdown * 0.2 - 1.0).abs() < 0.02, "{demands:?}: {slowdown}");
    }
}

#[test]
fn runs_and_forks_are_deterministic() {
    for cores in [0, 1, 3] {
        let mean = u64::from(cores.max(1)) * 900;
        let build = || {
            let mut sim = station(5, cores, Distribution::Exponential { mean }, 7);
            sim.schedule_fault(fault(MILLISECOND, MILLISECOND, FaultKind::Slow(1.7)));
            sim.schedule_fault(fault(5 * MILLISECOND, MILLISECOND, FaultKind::Pause));
            sim.schedule_fault(fault(7 * MILLISECOND, MILLISECOND, FaultKind::Crash { host: false }));
            sim.schedule_fault(fault(12 * MILLISECOND, 4 * MILLISECOND, FaultKind::Slow(2.0)));
            sim
        };
        let end = 20 * MILLISECOND;
        let (mut whole, mut batched) = (build(), build());
        whole.run(end, u64::MAX);
        while batched.run(end, 777) == Stop::Events {}
        assert_eq!((whole.events(), whole.trace_hash()), (batched.events(), batched.trace_hash()));
        assert!(whole.events() > 20_000);
        for fork_at_us in [1_500, 2_000, 5_500, 7_500, 13_000, 15_999] {
            let mut original = build();
            original.run(fork_at_us * MICROSECOND, u64::MAX);
            let mut fork = original.fork();
            original.run(end, u64::MAX);
            fork.run(end, u64::MAX);
            assert_eq!(original.trace_hash(), whole.trace_hash());
            assert_eq!((fork.events(), fork.trace_hash()), (whole.events(), whole.trace_hash()));
        }
    }
}
