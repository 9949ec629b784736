//! Generates the histories that all checkers get.
//!
//! Clients operate on registers, and each operation takes effect at one instant between its invocation and
//! its response. A history is therefore linearizable, unless its case adds a stale read at the end.

use netsplit_checker::{Call, Cause, History, Outcome};

/// The parameters of a generated history.
#[derive(Clone, Copy)]
pub struct Case {
    /// The case's label in the table.
    pub name: &'static str,
    ops: u32,
    clients: u32,
    keys: u32,
    /// The number of distinct values, or 0 if every write has a unique value.
    values: u32,
    cas: bool,
    /// On average, one in this many operations has an unknown outcome. 0 means none.
    unknown_one_in: u32,
    /// Whether the last read is stale.
    pub has_stale_read: bool,
}

const BASE: Case = Case {
    name: "",
    ops: 0,
    clients: 10,
    keys: 1,
    values: 0,
    cas: false,
    unknown_one_in: 0,
    has_stale_read: false,
};

/// The cases, in the order of the table's lines.
pub const CASES: [Case; 15] = [
    Case {
        name: "100 keys, 10,000 operations, 1 % unknown",
        ops: 10_000,
        keys: 100,
        unknown_one_in: 100,
        ..BASE
    },
    Case {
        name: "the same, 5 values and cas",
        ops: 10_000,
        keys: 100,
        unknown_one_in: 100,
        values: 5,
        cas: true,
        ..BASE
    },
    Case { name: "1 register, 10 clients, 100 operations", ops: 100, ..BASE },
    Case { name: "the same, 5 values and cas", ops: 100, values: 5, cas: true, ..BASE },
    Case { name: "the same, last read stale", ops: 100, values: 5, cas: true, has_stale_read: true, ..BASE },
    Case { name: "1 register, 30 clients, 300 operations", ops: 300, clients: 30, ..BASE },
    Case { name: "the same, last read stale", ops: 300, clients: 30, has_stale_read: true, ..BASE },
    Case { name: "the same, 5 values", ops: 300, clients: 30, values: 5, ..BASE },
    Case { name: "the same, 5 values and cas", ops: 300, clients: 30, values: 5, cas: true, ..BASE },
    Case {
        name: "the same, last read stale",
        ops: 300,
        clients: 30,
        values: 5,
        cas: true,
        has_stale_read: true,
        ..BASE
    },
    Case { name: "1 register, 10,000 operations, 5 values", ops: 10_000, values: 5, ..BASE },
    Case { name: "1 register, 100,000 operations", ops: 100_000, ..BASE },
    Case { name: "the same, last read stale", ops: 100_000, has_stale_read: true, ..BASE },
    Case { name: "the same, 5 values and cas", ops: 100_000, values: 5, cas: true, ..BASE },
    Case { name: "the same, last read stale", ops: 100_000, values: 5, cas: true, has_stale_read: true, ..BASE },
];

struct Client {
    process: u64,
    running: Option<RunningOp>,
}

/// An operation that has been invoked, but has not completed.
struct RunningOp {
    /// The index of its invocation in the history.
    invocation: usize,
    call: Call,
    /// The value to return, or `None` until the operation has taken effect.
    answer: Option<Option<u64>>,
}

/// Generates a case's history. Each step advances a random client: it invokes an operation, applies it, or
/// completes it.
pub fn history(case: Case) -> History {
    let mut rng_state = 7_u64;
    let mut random_below = |limit: u32| {
        rng_state = rng_state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((rng_state >> 33) % u64::from(limit)) as u32
    };
    let mut history = History::new();
    let mut registers: Vec<Option<u64>> = vec![None; case.keys as usize];
    let mut clients: Vec<Client> =
        (0..u64::from(case.clients)).map(|process| Client { process, running: None }).collect();
    let (mut started, mut time, mut next_process) = (0, 0, u64::from(case.clients));
    while started < case.ops || clients.iter().any(|client| client.running.is_some()) {
        time += 1;
        let client_index = random_below(case.clients) as usize;
        let client = &mut clients[client_index];
        let Some(RunningOp { invocation, call, answer }) = client.running.take() else {
            if started < case.ops {
                started += 1;
                let key = u64::from(random_below(case.keys));
                let mut value = || match case.values {
                    0 => u64::from(started),
                    values => u64::from(random_below(values)),
                };
                let (first_value, second_value) = (value(), value());
                let call = match random_below(4) {
                    0 if case.cas => Call::Cas { key, old: Some(first_value), new: second_value },
                    0 | 1 => Call::Write { key, value: first_value },
                    _ => Call::Read { key },
                };
                let invocation = history.invoke(client.process, call.clone(), time, time);
                client.running = Some(RunningOp { invocation, call, answer: None });
            }
            continue;
        };
        let key = call.key().unwrap_or(0) as usize;
        if let Some(answer) = answer {
            let outcome = match case.unknown_one_in {
                unknown_one_in if unknown_one_in > 0 && random_below(unknown_one_in) == 0 => {
                    Outcome::Unknown(Cause::Timeout)
                }
                _ => Outcome::Ok(answer),
            };
            history.complete(invocation, outcome, time, time);
            if let Outcome::Unknown(_) = outcome {
                client.process = next_process;
                next_process += 1;
            }
        } else {
            let answer = match call {
                Call::Write { value, .. } => {
                    registers[key] = Some(value);
                    None
                }
                Call::Cas { old, new, .. } if registers[key] == old => {
                    registers[key] = Some(new);
                    Some(1)
                }
                Call::Cas { .. } => Some(0),
                Call::Read { .. } | Call::Work | Call::Other(_) => registers[key],
            };
            client.running = Some(RunningOp { invocation, call, answer: Some(answer) });
        }
    }
    if case.has_stale_read {
        let read = history.invoke(0, Call::Read { key: 0 }, time, time);
        // This read returns the initial value, which was overwritten long ago.
        history.complete(read, Outcome::Ok(None), time, time);
    }
    history
}
