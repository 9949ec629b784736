//! The simulated side of a run whose nodes are real processes. The caller owns the processes and the wall clock.

use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_protocols::systems::maelstrom::Testbed;
pub use netsplit_protocols::systems::maelstrom::external::ProcessInput;
use netsplit_protocols::systems::maelstrom::external::Tape;
use netsplit_scenario::{Duration, Problems, Scenario};
use netsplit_sim::cluster::Stop;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::{NodeId, Simulation};

use super::recording::{OutputKind, Recording};
use crate::catalog::ids::FaultType;
use crate::run::experiment::{Experiment, Options};
use crate::run::timeline::leader::engine_faults;

/// The data that a fault erases from a node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataLoss {
    UnsyncedWrites,
    Everything,
}

/// A run that is being recorded. Nodes are identified by their indices, and times are in nanoseconds.
pub struct LiveRun {
    scenario: Scenario,
    testbed: Testbed,
    /// The inputs that wait for the processes, and the outputs that they have written.
    tape: Rc<Tape>,
    /// The data losses that the caller has yet to apply, in order, each with its time and its node.
    data_losses: VecDeque<(u64, usize, DataLoss)>,
    has_hit_limit: bool,
}

impl LiveRun {
    /// Starts a scenario from [`TestPlan::scenario_without_code`](super::TestPlan::scenario_without_code).
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn start(scenario: &Scenario) -> Result<Self, Problems> {
        // Opening an empty recording sets the run up exactly as its replay will be.
        let tape = Rc::new(Tape::live());
        let experiment = Experiment::open_with(
            &Recording::of_run(scenario.clone(), tape.clone())?.load(),
            Options::LIGHTWEIGHT,
        )?;
        let mut testbed =
            Testbed::of(experiment.simulation.as_ref()).expect("a recording runs in a testbed").clone();
        for entry in &experiment.timeline.entries {
            entry.prepare(&experiment, &testbed).schedule(&mut testbed);
        }
        let mut data_losses = VecDeque::new();
        for fault in engine_faults(&experiment) {
            let loss = match fault.kind {
                FaultKind::Crash { host: true } | FaultKind::LoseUnsynced => DataLoss::UnsyncedWrites,
                FaultKind::LoseDisk => DataLoss::Everything,
                _ => continue,
            };
            let nodes = testbed.core().selected(&fault.from);
            data_losses.extend(nodes.into_iter().map(|node| (fault.at, node.index(), loss)));
        }
        Ok(Self { scenario: scenario.clone(), testbed, tape, data_losses, has_hit_limit: false })
    }

    /// Returns the kind of a fault in the scenario that cannot affect a real process, if there is one.
    pub fn unsupported_fault(&self) -> Option<&'static str> {
        use FaultType::{ClockDrift, ClockJump, ClockOffset, DiskFull, Slow};
        let kinds = [ClockDrift, ClockJump, ClockOffset, DiskFull, Slow].map(FaultType::id);
        kinds.into_iter().find(|kind| self.scenario.faults.iter().any(|fault| fault.kind == *kind))
    }

    /// Returns the next data loss that has happened by now, and its node.
    pub fn take_data_loss(&mut self) -> Option<(usize, DataLoss)> {
        self.data_losses.front().filter(|(time, ..)| *time <= self.testbed.now())?;
        self.data_losses.pop_front().map(|(_, node, loss)| (node, loss))
    }

    /// Simulates up to `time`, and returns what the processes must get.
    ///
    /// It stops at the first new nanosecond from `time` on that has no event, so that the next output has a time of its own.
    pub fn advance(&mut self, time: u64) -> Vec<(usize, ProcessInput)> {
        let mut time = time.max(self.now() + 1);
        loop {
            self.has_hit_limit |= self.testbed.run(time - 1, u64::MAX) == Stop::Limit;
            if self.testbed.next_event_time().is_none_or(|next| next > time) {
                break;
            }
            time += 1;
        }
        self.testbed.run(time, u64::MAX);
        self.testbed.drain(&mut Vec::new());
        self.tape.take_inputs()
    }

    /// Records the output of a node that is up and not paused. Call [`Self::advance`] before each output.
    pub fn output(&mut self, node: usize, kind: OutputKind, text: String) {
        if !self.has_ended() {
            self.tape.record(&mut self.testbed, NodeId(node as u32), kind, text);
        }
    }

    pub fn now(&self) -> u64 {
        self.testbed.now()
    }

    /// Returns how long the caller may wait for output before it has to call [`Self::advance`].
    pub fn time_to_next_event(&mut self) -> u64 {
        if self.tape.has_inputs() {
            return 0;
        }
        self.testbed.next_event_time().unwrap_or(u64::MAX).saturating_sub(self.now())
    }

    /// Returns the number of nodes that run the program.
    pub fn node_count(&self) -> usize {
        self.testbed.directory().server_names().len()
    }

    /// Returns a node's name, such as `n0`.
    pub fn node_name(&self, node: usize) -> &str {
        self.testbed.directory().name(NodeId(node as u32))
    }

    /// Returns whether a node's process should exist.
    pub fn is_up(&self, node: usize) -> bool {
        self.testbed.core().nodes[node].up
    }

    /// Returns whether a node's process should be paused.
    pub fn is_paused(&self, node: usize) -> bool {
        self.testbed.core().nodes[node].paused()
    }

    /// Returns whether a node's syncs should wait.
    pub fn is_disk_stalled(&self, node: usize) -> bool {
        self.testbed.core().nodes[node].is_disk_stalled
    }

    /// Returns whether a program has failed, which makes the run invalid.
    pub fn has_failed(&self) -> bool {
        !self.testbed.journal().crashes().is_empty()
    }

    /// Returns whether the time is up, a program has failed, or the simulation has reached a limit.
    pub fn has_ended(&self) -> bool {
        self.now() >= self.scenario.duration.0 || self.has_failed() || self.has_hit_limit
    }

    /// Returns the recording of the run so far.
    ///
    /// # Errors
    /// Fails if the scenario is not valid once it has been cut to that length.
    pub fn finish(mut self) -> Result<Recording, Problems> {
        let end = Duration((self.now() + 1).next_multiple_of(MILLISECOND)).min(self.scenario.duration);
        self.scenario.duration = end;
        self.scenario.faults.retain(|fault| fault.at <= end);
        Recording::of_run(self.scenario, Rc::new(self.tape.finish()))
    }
}
