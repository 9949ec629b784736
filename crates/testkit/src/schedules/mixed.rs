//! Random schedules with every kind of fault, for protocols that must be safe whatever happens.

use netsplit_parts::record::Algorithm;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::history::Observation;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Node, NodeId, Simulation, draw};

use super::{Draws, last_active_node, timestamped};
use crate::{SetupBuilder, faults};

/// Returns the usual setup for these schedules: datagrams that take 2 to 12 ms, and two open-loop clients that retry.
pub fn baseline(algorithm: &Algorithm) -> SetupBuilder {
    SetupBuilder::new(algorithm)
        .latency(Distribution::Uniform { min: 2 * MILLISECOND, max: 12 * MILLISECOND })
        .datagrams()
        .workload(Workload { clients: 2, arrivals: Arrivals::Open, retries: 3, ..Workload::default() })
}

/// Checks a run after each of its events. An error ends the run.
pub trait Observer<N: Node> {
    /// Called after `node` has handled an event. `up` tells for each node whether it is running.
    fn after_event(&mut self, sim: &Cluster<N>, node: NodeId, up: &[bool]) -> Result<(), String>;

    /// Called with the client operations and log messages that the event produced.
    fn observe(&mut self, _observations: &[Observation]) -> Result<(), String> {
        Ok(())
    }
}

/// One random schedule.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// The seed of the faults.
    pub seed: u64,
    /// The number of servers. They must be the cluster's first nodes; the remaining nodes count as clients.
    pub servers: u32,
    /// The time at which the run ends. Some faults may still be active then.
    pub duration: Nanos,
    /// The maximum time between two independent faults.
    pub max_gap: Nanos,
}

impl Schedule {
    /// Runs a cluster under this schedule, skipping the faults that `is_allowed` rejects.
    ///
    /// `find_target` returns the index of the most interesting node, such as the leader. Half of the faults hit it.
    ///
    /// # Errors
    /// Returns the observer's first error.
    pub fn run<N: Node>(
        &self,
        sim: &mut Cluster<N>,
        is_allowed: impl Fn(&FaultKind) -> bool,
        find_target: impl Fn(&[N]) -> Option<usize>,
        observer: &mut impl Observer<N>,
    ) -> Result<(), String> {
        let mut next_fault_time = 300 * MILLISECOND;
        let mut outage: Option<Outage> = None;
        let mut fault_count = 0;
        let mut observations = Vec::new();
        let mut up = Vec::new();
        loop {
            if sim.now() >= next_fault_time {
                fault_count += 1;
                let step = Step {
                    draws: Draws { seed: self.seed, step: fault_count },
                    now: sim.now(),
                    servers: self.servers,
                    nodes: sim.nodes().len() as u32,
                    target: find_target(sim.nodes()).map(|index| index as u32),
                };
                let key = draw::mix(self.seed);
                next_fault_time = step.now + draw::keyed(key, fault_count) % self.max_gap;
                let starts_outage =
                    draw::keyed(key, !fault_count).is_multiple_of(4) && is_allowed(&FaultKind::Pause);
                let fault = if let Some(outage) = outage.take() {
                    next_fault_time += outage.end - step.now;
                    outage.crash(&step)
                } else if let Some(victim) = step.target.filter(|_| starts_outage) {
                    let (new_outage, fault) = Outage::begin(&step, victim);
                    next_fault_time = new_outage.crash_time;
                    outage = Some(new_outage);
                    fault
                } else {
                    independent_fault(&step)
                };
                if is_allowed(&fault.kind) {
                    sim.schedule_fault(fault);
                }
            }

            let events_before = sim.events();
            sim.run(self.duration.min(next_fault_time), 1);
            if sim.events() == events_before && sim.now() >= self.duration {
                return Ok(());
            }
            up.clear();
            up.extend(sim.core().nodes.iter().map(|node| node.up));
            timestamped(sim, observer.after_event(sim, last_active_node(sim), &up))?;
            sim.drain(&mut observations);
            timestamped(sim, observer.observe(&observations))?;
            observations.clear();
        }
    }
}

/// The inputs for drawing one fault.
struct Step {
    draws: Draws,
    now: Nanos,
    servers: u32,
    /// The number of servers and clients.
    nodes: u32,
    /// The node that the test wants faults to hit.
    target: Option<u32>,
}

/// Draws a fault of any kind. It hits the target half of the time, and otherwise a random server.
fn independent_fault(step: &Step) -> Fault {
    let Step { draws, servers, .. } = *step;
    let victim = step.target.filter(|_| draws.one_in(2, 3)).unwrap_or(draws.below(servers, 2));
    let max_duration = if draws.one_in(4, 5) { 3 * SECOND } else { 200 * MILLISECOND };
    let duration = MILLISECOND + draws.bits(4) % max_duration;
    let probability = draw::unit(draws.bits(6)) * 0.5;
    let magnitude = draws.bits(12);
    let mut from = faults::select([victim]);
    let mut to = Vec::new();
    let kind = match draws.bits(7) % 16 {
        0..=2 => FaultKind::Crash { host: draws.one_in(2, 8) },
        3 | 4 => FaultKind::Pause,
        5 => FaultKind::LoseUnsynced,
        6 | 7 => {
            // About a quarter of the other servers and half of the clients end up on the victim's side.
            let joins = |node: u32| draws.one_in_per_node(if node < servers { 4 } else { 2 }, 9, node);
            let side = (0..step.nodes).filter(|node| *node == victim || joins(*node));
            FaultKind::Partition(vec![faults::select(side)])
        }
        8 => {
            to = faults::select([draws.below(servers, 10)]);
            if draws.one_in(2, 11) {
                std::mem::swap(&mut from, &mut to);
            }
            FaultKind::OneWay
        }
        9 => FaultKind::Loss(probability),
        10 => FaultKind::Duplicate(probability),
        11 => FaultKind::Reorder { probability, delay: 20 * MILLISECOND + magnitude % SECOND },
        // Up to 20% fast or slow, in parts per million.
        12 => FaultKind::ClockDrift(draw::unit(magnitude) * 400_000.0 - 200_000.0),
        13 => FaultKind::ClockJump((magnitude % (4 * SECOND)) as i64 - 2 * SECOND as i64),
        14 => FaultKind::Latency(magnitude % (2 * SECOND)),
        _ if draws.one_in(2, 13) => FaultKind::FillDisk,
        _ => FaultKind::StallDisk,
    };
    let duration = (!kind.is_instant()).then_some(duration);
    faults::between(step.now + 1, duration, kind, from, to)
}

/// Two overlapping faults. These are the hard cases for a protocol, and independent faults seldom produce them.
///
/// First the victim is paused or partitioned away for up to two seconds. Then either the victim crashes while it is
/// still isolated, or other servers crash just before it returns, including the new target.
struct Outage {
    victim: u32,
    crash_time: Nanos,
    /// The time at which the pause or partition ends.
    end: Nanos,
    crashes_victim: bool,
}

impl Outage {
    /// Draws an outage, and returns it with its first fault.
    fn begin(step: &Step, victim: u32) -> (Self, Fault) {
        let draws = step.draws;
        let duration = 400 * MILLISECOND + draws.bits(20) % (1600 * MILLISECOND);
        let end = step.now + duration;
        let is_partition = draws.one_in(2, 21);
        let crashes_victim = is_partition && draws.one_in(2, 22);
        let kind = if is_partition {
            let clients = (step.servers..step.nodes).filter(|client| draws.one_in_per_node(2, 23, *client));
            FaultKind::Partition(vec![faults::select(std::iter::once(victim).chain(clients))])
        } else {
            FaultKind::Pause
        };
        let crash_window = if crashes_victim { duration } else { 300 * MILLISECOND };
        let crash_time = end - draws.bits(24) % crash_window;
        let fault = faults::on_nodes(step.now + 1, duration, kind, &[victim]);
        (Self { victim, crash_time, end, crashes_victim }, fault)
    }

    /// Draws the second fault.
    fn crash(&self, step: &Step) -> Fault {
        let draws = step.draws;
        let mut crashed = vec![self.victim];
        if !self.crashes_victim {
            let target = step.target.unwrap_or(self.victim);
            let others = (0..step.servers).filter(|server| *server != self.victim && *server != target);
            crashed = vec![target];
            crashed.extend(others.filter(|server| draws.one_in_per_node(2, 25, *server)));
        }
        let kind = FaultKind::Crash { host: draws.one_in(2, 26) };
        let duration = MILLISECOND + draws.bits(27) % (self.end + 20 * MILLISECOND - step.now);
        faults::on_nodes(step.now + 1, duration, kind, &crashed)
    }
}
