//! Clients as the processes of a history: each does one thing at a time, and never acts again under the name of an operation of
//! which nobody knows whether it happened.

use netsplit_checker::{Asked, Call, History};
use netsplit_protocols::operations::{self, Model, Object};
use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::small::Map;

/// The processes of all clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Processes {
    /// By client: those that do nothing.
    free: Map<u32, Vec<u64>>,
    /// Those that have a lock, by client and lock: they give it back, and do nothing else before.
    locks: Map<(u32, u64), u64>,
    /// How many there have been.
    pub count: u64,
}

/// An operation as a history has it.
pub(crate) fn to_call(operation: &Operation, objects: &'static [Object]) -> Call {
    let Operation { number, function, key, value, expected } = *operation;
    let model = operations::of(objects, function).map_or(Model::Registers, |object| object.model);
    match function {
        Function::Read if model == Model::Registers => Call::Read { key },
        // A record that is published is a version of its key: so it is missed when it is gone.
        Function::Write | Function::Publish => Call::Write { key, value },
        Function::Delete => Call::Write { key, value: Call::NOTHING },
        Function::Cas => Call::Cas { key, old: Some(expected).filter(|old| *old != 0), new: value },
        Function::Call => Call::Work,
        _ => {
            let aside = number >= Operation::ASIDE;
            Call::Other(Asked { function: function as u8, key, value, other: expected, aside })
        }
    }
}

impl Processes {
    /// The process that a client's operation has.
    pub(crate) fn begin(&mut self, client: u32, operation: &Operation) -> u64 {
        let holder = if operation.function == Function::Release {
            self.locks.remove(&(client, operation.key))
        } else {
            None
        };
        holder.or_else(|| self.free.get_mut(&client)?.pop()).unwrap_or_else(|| {
            self.count += 1;
            self.count - 1
        })
    }

    /// The operation ended.
    pub(crate) fn end(&mut self, client: u32, process: u64, operation: &Operation, outcome: Outcome) {
        let has = match (operation.function, outcome) {
            (_, Outcome::Unknown(_)) => return,
            (Function::Acquire, Outcome::Ok(_)) | (Function::Release, Outcome::Fail(_)) => true,
            _ => false,
        };
        if has {
            self.locks.insert((client, operation.key), process);
        } else {
            self.free.slot(client, Vec::new).push(process);
        }
    }

    /// A client is gone: its locks may come back at any later time, and it will not say when.
    #[inline(never)]
    pub(crate) fn client_crashed(&mut self, client: u32, history: &mut History, time: u64, event: u64) {
        let (mut own, mut others) = (Map::new(), Map::new());
        for (lock, process) in std::mem::take(&mut self.locks) {
            (if lock.0 == client { &mut own } else { &mut others }).insert(lock, process);
        }
        self.locks = others;
        for ((_, key), process) in own {
            let function = Function::Release as u8;
            let asked = Asked { function, key, value: 0, other: 0, aside: true };
            history.invoke(process, Call::Other(asked), time, event);
        }
    }
}
