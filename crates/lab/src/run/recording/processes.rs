//! Maps clients and their operations to the processes and calls of a history.
//!
//! The checker requires that a process has at most one open operation. A client with concurrent operations
//! therefore uses several processes. A process whose operation has an unknown outcome is never reused,
//! because that operation may still take effect.

use netsplit_checker::{Call, History, ObjectCall};
use netsplit_protocols::operations::{self, EXPECTS_ZERO, Model, Object};
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::small::Map;

/// Allocates history processes to the operations of all clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Processes {
    /// Each client's idle processes.
    idle: Map<u32, Vec<u64>>,
    /// The process that holds each `(client, lock)`. It is reserved for releasing that lock.
    locks: Map<(u32, u64), u64>,
    /// The number of processes created so far.
    pub count: u64,
}

/// Converts a simulator operation to a history call.
pub(crate) fn to_call(operation: &Operation, objects: &'static [Object]) -> Call {
    let Operation { number, function, key, value, expected } = *operation;
    let model = operations::object_for(objects, function).map_or(Model::Registers, |object| object.model);
    match function {
        Function::Read if model == Model::Registers => Call::Read { key },
        // Treat a published record as a version of its key, so that losing it counts as a lost write.
        Function::Write | Function::Publish => Call::Write { key, value },
        Function::Delete => Call::Write { key, value: Call::DELETED },
        Function::Cas if expected == EXPECTS_ZERO => Call::Cas { key, old: Some(0), new: value },
        Function::Cas => {
            Call::Cas { key, old: Some(expected).filter(|old| *old != Operation::ABSENT), new: value }
        }
        Function::Call => Call::Work,
        _ => {
            let is_background = number >= Operation::FIRST_BACKGROUND;
            let function = function as u8;
            Call::Other(ObjectCall { function, key, value, second_key: expected, is_background })
        }
    }
}

impl Processes {
    /// Picks the process for a new operation: the holder for a lock release, or else an idle or a new
    /// process.
    pub(crate) fn begin(&mut self, client: u32, operation: &Operation) -> u64 {
        let holder = if operation.function == Function::Release {
            self.locks.remove(&(client, operation.key))
        } else {
            None
        };
        holder.or_else(|| self.idle.get_mut(&client)?.pop()).unwrap_or_else(|| {
            self.count += 1;
            self.count - 1
        })
    }

    /// Updates the state of `process` when its operation completes.
    pub(crate) fn end(&mut self, client: u32, process: u64, operation: &Operation, outcome: Outcome) {
        let holds_lock = match (operation.function, outcome) {
            // The operation may still take effect, so its process is never reused.
            (_, Outcome::Unknown(_)) => return,
            (Function::Acquire, Outcome::Ok(_)) | (Function::Release, Outcome::Fail(_)) => true,
            _ => false,
        };
        if holds_lock {
            self.locks.insert((client, operation.key), process);
        } else {
            self.idle.get_or_insert_with(client, Vec::new).push(process);
        }
    }

    /// Retires a crashed client's processes, because it restarts with a new session. Adds a release that never
    /// completes for each of its locks, because the lock may become free at any later time.
    #[inline(never)]
    pub(crate) fn client_crashed(&mut self, client: u32, history: &mut History, time: u64, event: u64) {
        self.idle.remove(&client);
        for ((holder, key), process) in std::mem::take(&mut self.locks) {
            if holder != client {
                self.locks.insert((holder, key), process);
                continue;
            }
            let function = Function::Release as u8;
            // `aside` marks a call that is not part of the workload.
            let release = ObjectCall { function, key, value: 0, second_key: 0, is_background: true };
            history.invoke(process, Call::Other(release), time, event);
        }
    }
}
