//! Seeded random histories of several keys, in the form that a simulation records.

use super::Rng;
use netsplit_checker::{Call, Cause, History, Outcome};

/// The parameters of a random history.
#[derive(Clone, Copy, Debug)]
pub struct Params {
    pub ops: u32,
    pub clients: u32,
    pub keys: u32,
    /// The number of distinct values, or 0 to make every written value unique.
    pub values: u32,
    /// Whether to include CAS operations.
    pub cas: bool,
    /// One in this many operations has an unknown outcome, and a quarter as many fail. 0 disables both.
    pub unknown_one_in: u32,
    /// One in this many reads returns a random value. 0 disables this.
    pub corrupt_one_in: u32,
}

struct Client {
    process: u64,
    running: Option<Running>,
}

/// An operation in flight.
struct Running {
    invoke: usize,
    call: Call,
    /// Set once the operation has taken effect.
    result: Option<Option<u64>>,
}

/// Generates a history. It is linearizable unless a read is corrupted or a failed operation was observed.
pub fn history(rng: &mut Rng, params: Params) -> History {
    let mut history = History::new();
    let mut store: Vec<Option<u64>> = vec![None; params.keys as usize];
    let mut clients: Vec<Client> =
        (0..params.clients).map(|client| Client { process: u64::from(client), running: None }).collect();
    let mut started = 0;
    let mut time = 0;
    let mut unique_value = 0;
    let mut next_process = u64::from(params.clients);
    while started < params.ops || clients.iter().any(|client| client.running.is_some()) {
        time += u64::from(rng.below(3));
        let event = time / 2;
        let client = rng.below(params.clients) as usize;
        let process = clients[client].process;
        let Some(Running { invoke, call, result }) = clients[client].running.take() else {
            if started < params.ops {
                started += 1;
                unique_value += 1;
                let key = u64::from(rng.below(params.keys));
                let value = |rng: &mut Rng| match params.values {
                    0 => unique_value,
                    values => u64::from(rng.below(values)),
                };
                let call = match rng.below(8) {
                    0 if params.cas => Call::Cas { key, old: store[key as usize], new: value(rng) },
                    1 if params.cas => Call::Cas { key, old: Some(value(rng)), new: value(rng) },
                    0..4 => Call::Write { key, value: value(rng) },
                    _ => Call::Read { key },
                };
                let invoke = history.invoke(process, call.clone(), time, event);
                clients[client].running = Some(Running { invoke, call, result: None });
            }
            continue;
        };
        let key = call.key().unwrap_or(0) as usize;
        if let Some(result) = result {
            let corrupt = params.corrupt_one_in > 0 && rng.one_in(params.corrupt_one_in);
            let result = match call {
                Call::Read { .. } if corrupt => Some(u64::from(rng.below(unique_value as u32 + 1))),
                _ => result,
            };
            let outcome = match params.unknown_one_in {
                unknown_one_in if unknown_one_in > 0 && rng.one_in(unknown_one_in) => {
                    Outcome::Unknown(Cause::Timeout)
                }
                unknown_one_in if unknown_one_in > 0 && rng.one_in(unknown_one_in * 4) => {
                    Outcome::Fail(Cause::Error)
                }
                _ => Outcome::Ok(result),
            };
            history.complete(invoke, outcome, time, event);
            if let Outcome::Unknown(_) = outcome {
                clients[client].process = next_process;
                next_process += 1;
            }
        } else {
            let result = match call {
                Call::Write { value, .. } => {
                    store[key] = Some(value);
                    None
                }
                Call::Cas { old, new, .. } if store[key] == old => {
                    store[key] = Some(new);
                    Some(1)
                }
                Call::Cas { .. } => Some(0),
                Call::Read { .. } | Call::Work | Call::Other(_) => store[key],
            };
            clients[client].running = Some(Running { invoke, call, result: Some(result) });
        }
    }
    history
}
