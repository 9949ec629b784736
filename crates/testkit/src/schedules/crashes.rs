//! Random schedules within the assumptions of the classic election algorithms: nodes crash and restart, but
//! latency is bounded and no message between running nodes is lost.

use netsplit_parts::record::Algorithm;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{Cluster, Node, NodeId, Simulation};

use super::{Draws, last_active_node, timestamped};
use crate::{SetupBuilder, faults};

const MAX_LATENCY: Nanos = 30 * MILLISECOND;

/// Returns the usual setup for these schedules: messages that take 1 to 30 ms, and two open-loop clients.
pub fn baseline(algorithm: &Algorithm) -> SetupBuilder {
    SetupBuilder::new(algorithm)
        .latency(Distribution::Uniform { min: MILLISECOND, max: MAX_LATENCY })
        // A stream would lose the messages in flight when its other end restarts.
        .datagrams()
        .workload(Workload { clients: 2, arrivals: Arrivals::Open, ..Workload::default() })
}

/// Checks a run. An error ends it. In both methods, `up` tells for each node whether it is running.
pub trait Observer<N: Node> {
    /// Called after `node` has handled an event.
    fn after_event(&mut self, nodes: &[N], node: NodeId, up: &[bool]) -> Result<(), String>;

    /// Called when no node has crashed or restarted for [`Schedule::settle_time`].
    fn settled(&mut self, nodes: &[N], up: &[bool]) -> Result<(), String>;
}

/// One random schedule.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// The seed of the faults.
    pub seed: u64,
    /// The number of servers. They must be the cluster's first nodes.
    pub servers: u32,
    /// The minimum length of the run.
    pub duration: Nanos,
    /// The time that the algorithm may take to agree on a leader after a crash or restart.
    pub settle_time: Nanos,
}

impl Schedule {
    /// Runs a cluster under this schedule. Half of the crashes hit the node whose index `find_leader` returns.
    ///
    /// # Errors
    /// Returns the observer's first error.
    pub fn run<N: Node>(
        &self,
        sim: &mut Cluster<N>,
        find_leader: impl Fn(&[N]) -> Option<usize>,
        observer: &mut impl Observer<N>,
    ) -> Result<(), String> {
        let mut draws = Draws { seed: self.seed, step: 0 };
        while sim.now() < self.duration {
            draws.step += 1;
            // The next fault comes after the cluster has settled (1 in 4), right after a change of leader (1 in 4),
            // or else after a short pause.
            let lets_settle = draws.one_in(4, 1);
            let awaits_new_leader = draws.bits(1) % 4 == 1;
            let long_wait = if lets_settle || awaits_new_leader { self.settle_time } else { 0 };
            let mut until = sim.now() + long_wait + draws.bits(2) % (600 * MILLISECOND);
            let mut leader = find_leader(sim.nodes());
            loop {
                if awaits_new_leader
                    && let Some(current) = find_leader(sim.nodes())
                    && Some(current) != leader
                {
                    until = until.min(sim.now() + draws.bits(8) % MAX_LATENCY);
                    leader = Some(current);
                }
                let events_before = sim.events();
                sim.run(until, 1);
                if sim.events() == events_before {
                    break;
                }
                timestamped(sim, observer.after_event(sim.nodes(), last_active_node(sim), &running(sim)))?;
            }
            if lets_settle {
                timestamped(sim, observer.settled(sim.nodes(), &running(sim)))?;
            }
            let fault = self.crash_or_restart(sim, draws, find_leader(sim.nodes()));
            sim.schedule_fault(fault);
        }
        Ok(())
    }

    /// Draws the next fault. Crashes and restarts are equally likely, except that the last server keeps running.
    fn crash_or_restart<N: Node>(&self, sim: &Cluster<N>, draws: Draws, leader: Option<usize>) -> Fault {
        let up = running(sim);
        let down: Vec<u32> = (0..self.servers).filter(|server| !up[*server as usize]).collect();
        let can_spare_one = down.len() + 1 < self.servers as usize;
        let at = sim.now() + 1;
        if down.is_empty() || (draws.one_in(2, 5) && can_spare_one) {
            let leader = leader.filter(|_| draws.one_in(2, 4));
            let victim = leader.map_or(draws.below(self.servers, 3), |index| index as u32);
            faults::on_nodes(at, None, FaultKind::Crash { host: draws.one_in(2, 6) }, &[victim])
        } else {
            let server = down[draws.below(down.len() as u32, 7) as usize];
            faults::on_nodes(at, None, FaultKind::Restart, &[server])
        }
    }
}

fn running<N: Node>(sim: &Cluster<N>) -> Vec<bool> {
    sim.core().nodes.iter().map(|node| node.up).collect()
}
