//! Records clients' reads and writes, and checks them for linearizability.

use std::collections::BTreeMap;

use netsplit_checker::live::LiveChecker;
use netsplit_checker::{Call, Cause, History, Outcome};
use netsplit_sim::history;
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation};

/// Identifies an operation by its client's node number and its sequence number at that client.
type OperationId = (u32, u64);

/// The operations that clients performed on registers.
#[derive(Default)]
pub struct ClientHistory {
    history: History,
    /// For each operation in progress, the index of its invocation in `history`.
    pending: BTreeMap<OperationId, usize>,
    checker: LiveChecker,
    /// The number of successful reads.
    pub reads: u64,
    /// The key and value of each acknowledged write.
    pub acked_writes: Vec<(u64, u64)>,
    /// Every operation that was started, by client and sequence number.
    pub invoked: BTreeMap<OperationId, Operation>,
}

impl ClientHistory {
    /// Adds the invocations and completions among these observations.
    pub fn record(&mut self, observations: &[Observation]) {
        for observation in observations {
            match &observation.kind {
                ObservationKind::Invoke { operation, .. } => self.invoke(observation, operation),
                ObservationKind::Complete { number, outcome, .. } => {
                    self.complete(observation, *number, outcome)
                }
                _ => {}
            }
        }
    }

    fn invoke(&mut self, observation: &Observation, operation: &Operation) {
        let call = match operation.function {
            Function::Read => Call::Read { key: operation.key },
            _ => Call::Write { key: operation.key, value: operation.value },
        };
        // The checker allows one operation at a time per process, but a client may have several in flight. So each
        // operation gets a process of its own.
        let process = self.history.records().len() as u64;
        let index = self.history.invoke(process, call, observation.time, observation.event);
        let id = (observation.node.0, operation.number);
        self.pending.insert(id, index);
        self.invoked.insert(id, *operation);
    }

    fn complete(&mut self, observation: &Observation, number: u64, outcome: &history::Outcome) {
        let id = (observation.node.0, number);
        let Some(index) = self.pending.remove(&id) else { return };
        let operation = self.invoked[&id];
        let outcome = match outcome {
            history::Outcome::Ok(value) => {
                if operation.function == Function::Write {
                    self.acked_writes.push((operation.key, operation.value));
                } else {
                    self.reads += 1;
                }
                Outcome::Ok(*value)
            }
            history::Outcome::Fail(_) => Outcome::Fail(Cause::Error),
            history::Outcome::Unknown(_) => Outcome::Unknown(Cause::Error),
        };
        self.history.complete(index, outcome, observation.time, observation.event);
    }

    /// Checks the operations recorded so far.
    ///
    /// # Errors
    /// Describes the first violation of linearizability.
    pub fn check_linearizable(&mut self) -> Result<(), String> {
        while !self.checker.feed(&self.history, u64::MAX) {}
        match self.checker.violations().first() {
            Some(violation) => Err(format!("not linearizable: {violation:?}")),
            None => Ok(()),
        }
    }
}
