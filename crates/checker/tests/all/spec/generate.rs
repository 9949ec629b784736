//! Generates random histories for any specification.
//!
//! Each operation takes effect at a random point while it is in flight. An operation that times out takes
//! effect later or never.

use std::fmt::Debug;

use netsplit_checker::linear::End;
use netsplit_checker::spec::{Call, Specification};

use crate::common::Rng;

/// The parameters of a random history.
#[derive(Clone, Copy, Debug)]
pub struct Params {
    pub ops: u32,
    pub clients: u32,
    /// One in this many operations fails or times out. 0 disables this.
    pub unknown_one_in: u32,
    /// One in this many results is corrupted. 0 disables this.
    pub corrupt_one_in: u32,
}

type Action<W> = <<W as Workload>::Spec as Specification>::Action;
type State<W> = <<W as Workload>::Spec as Specification>::State;

/// A specification with the requests that clients make of it.
pub trait Workload {
    type Spec: Specification<Action: Debug>;

    fn spec(&self) -> Self::Spec;

    /// Returns the next request of `process`. `unique_value` differs on every call.
    fn request(&self, rng: &mut Rng, process: u64, unique_value: u32) -> Action<Self>;

    /// Returns the request with its result in `state`, or `None` if it has to wait.
    fn respond(&self, state: &State<Self>, request: &Action<Self>) -> Option<Action<Self>>;

    /// Returns whether the request has more steps after this one, as a drain does.
    fn continues(&self, _done: &Action<Self>) -> bool {
        false
    }

    /// Returns the action with a result that is probably wrong.
    fn corrupt(&self, rng: &mut Rng, action: &Action<Self>, unique_value: u32) -> Action<Self>;
}

struct Running<A> {
    begin: u32,
    request: A,
    done: Vec<A>,
    finished: bool,
}

/// Generates a history. It is linearizable unless a result is corrupted.
pub fn history<W: Workload>(workload: &W, rng: &mut Rng, params: Params) -> Vec<Call<Action<W>>> {
    let spec = workload.spec();
    let mut state = spec.initial();
    let mut calls = Vec::new();
    let mut clients: Vec<Option<Running<Action<W>>>> = (0..params.clients).map(|_| None).collect();
    let mut processes: Vec<u64> = (0..u64::from(params.clients)).collect();
    let mut timed_out: Vec<Action<W>> = Vec::new();
    let mut position = 0;
    let mut started = 0;
    let mut process = u64::from(params.clients);
    let apply = |action: &Action<W>, state: &mut State<W>| {
        let done = workload.respond(state, action)?;
        let mut next = Vec::new();
        spec.apply(state, &done, &mut next);
        *state = next.pop()?;
        Some(done)
    };
    while started < params.ops || clients.iter().any(Option::is_some) {
        let client = rng.below(params.clients) as usize;
        position += 1 + rng.below(2);
        if !timed_out.is_empty() && rng.one_in(8) {
            let late = timed_out.swap_remove(rng.below(timed_out.len() as u32) as usize);
            apply(&late, &mut state);
        }
        let Some(mut running) = clients[client].take() else {
            if started < params.ops {
                started += 1;
                let request = workload.request(rng, processes[client], started);
                clients[client] =
                    Some(Running { begin: position, request, done: Vec::new(), finished: false });
            }
            continue;
        };
        let (client_process, begin) = (processes[client], running.begin);
        let mut record = |end, action| calls.push(Call { process: client_process, begin, end, action });
        if !running.finished && params.unknown_one_in > 0 && rng.one_in(params.unknown_one_in) {
            if running.done.is_empty() && rng.one_in(2) {
                record(End::Failed(position), running.request);
            } else {
                record(End::Unknown, running.request.clone());
                timed_out.push(running.request);
                // Some clients keep their process number after a timeout.
                if rng.one_in(2) {
                    process += 1;
                    processes[client] = process;
                }
            }
            continue;
        }
        let corrupt = params.corrupt_one_in > 0 && rng.one_in(params.corrupt_one_in);
        if running.finished {
            for action in &running.done {
                let action = if corrupt { workload.corrupt(rng, action, started) } else { action.clone() };
                record(End::Done(position), action);
            }
            continue;
        }
        match apply(&running.request, &mut state) {
            Some(done) => {
                running.finished = !workload.continues(&done);
                running.done.push(done);
            }
            // The request is blocked. It wrongly reports success, fails, or keeps waiting.
            None if corrupt => {
                record(End::Done(position), running.request);
                continue;
            }
            None if rng.one_in(3) => {
                record(End::Failed(position), running.request);
                continue;
            }
            None => {}
        }
        clients[client] = Some(running);
    }
    calls.sort_by_key(|call| call.begin);
    calls
}

/// Formats one operation per line, for failure messages.
pub fn format_history<A: Debug>(calls: &[Call<A>]) -> String {
    let line = |(index, call): (usize, &Call<A>)| {
        format!("\n{index}: p{} {} {:?} {:?}", call.process, call.begin, call.end, call.action)
    };
    calls.iter().enumerate().map(line).collect()
}
