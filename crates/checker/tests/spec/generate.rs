//! Histories of any object: clients act upon it one at a time, each operation at some instant while it is under way. Operations
//! of unknown outcome happen at once, much later, or never.

use std::fmt::Debug;

use netsplit_checker::linear::End;
use netsplit_checker::spec::{Call, Specification};

use super::common::Draws;

/// How histories are made.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub ops: u32,
    pub clients: u32,
    /// One operation in so many has an unknown outcome, and another one fails (0: none).
    pub unknown: u32,
    /// One answer in so many is made up (0: none).
    pub lies: u32,
}

type Action<W> = <<W as World>::Spec as Specification>::Action;
type State<W> = <<W as World>::Spec as Specification>::State;

/// An object and what is done with it.
pub trait World {
    type Spec: Specification<Action: Debug>;

    fn spec(&self) -> Self::Spec;

    /// What this process does next, without an answer; `fresh` is new each time.
    fn ask(&self, draws: &mut Draws, process: u64, fresh: u32) -> Action<Self>;

    /// What it turns out to be in this state; nothing if it has to wait.
    fn answer(&self, state: &State<Self>, asked: &Action<Self>) -> Option<Action<Self>>;

    /// Whether more of the same request comes after this.
    fn goes_on(&self, _done: &Action<Self>) -> bool {
        false
    }

    /// What a wrong answer may be.
    fn lie(&self, draws: &mut Draws, action: &Action<Self>, fresh: u32) -> Action<Self>;
}

struct Running<A> {
    begin: u32,
    asked: A,
    done: Vec<A>,
    ended: bool,
}

/// A history; without lies, it is linearizable.
pub fn history<W: World>(world: &W, draws: &mut Draws, shape: Shape) -> Vec<Call<Action<W>>> {
    let spec = world.spec();
    let mut state = spec.initial();
    let mut calls = Vec::new();
    let mut clients: Vec<Option<Running<Action<W>>>> = (0..shape.clients).map(|_| None).collect();
    let mut processes: Vec<u64> = (0..u64::from(shape.clients)).collect();
    let mut lost: Vec<Action<W>> = Vec::new();
    let (mut at, mut started, mut process) = (0, 0, u64::from(shape.clients));
    let act = |action: &Action<W>, state: &mut State<W>| {
        let done = world.answer(state, action)?;
        let mut next = Vec::new();
        spec.apply(state, &done, &mut next);
        *state = next.pop()?;
        Some(done)
    };
    while started < shape.ops || clients.iter().any(Option::is_some) {
        let client = draws.below(shape.clients) as usize;
        at += 1 + draws.below(2);
        if !lost.is_empty() && draws.one_in(8) {
            let late = lost.swap_remove(draws.below(lost.len() as u32) as usize);
            act(&late, &mut state);
        }
        let Some(mut running) = clients[client].take() else {
            if started < shape.ops {
                started += 1;
                let asked = world.ask(draws, processes[client], started);
                clients[client] = Some(Running { begin: at, asked, done: Vec::new(), ended: false });
            }
            continue;
        };
        let (process_of, begin) = (processes[client], running.begin);
        let mut told = |end, action| calls.push(Call { process: process_of, begin, end, action });
        if !running.ended && shape.unknown > 0 && draws.one_in(shape.unknown) {
            if running.done.is_empty() && draws.one_in(2) {
                told(End::Failed(at), running.asked);
            } else {
                told(End::Unknown, running.asked.clone());
                lost.push(running.asked);
                // Some go on under the same name.
                if draws.one_in(2) {
                    process += 1;
                    processes[client] = process;
                }
            }
            continue;
        }
        let lie = shape.lies > 0 && draws.one_in(shape.lies);
        if running.ended {
            for action in &running.done {
                let action = if lie { world.lie(draws, action, started) } else { action.clone() };
                told(End::Done(at), action);
            }
            continue;
        }
        match act(&running.asked, &mut state) {
            Some(done) => {
                running.ended = !world.goes_on(&done);
                running.done.push(done);
            }
            // It cannot happen now: it is told all the same, or fails, or waits.
            None if lie => {
                told(End::Done(at), running.asked);
                continue;
            }
            None if draws.one_in(3) => {
                told(End::Failed(at), running.asked);
                continue;
            }
            None => {}
        }
        clients[client] = Some(running);
    }
    calls.sort_by_key(|call| call.begin);
    calls
}

/// In a few lines.
pub fn show<A: Debug>(calls: &[Call<A>]) -> String {
    let line = |(n, call): (usize, &Call<A>)| {
        format!("\n{n}: p{} {} {:?} {:?}", call.process, call.begin, call.end, call.action)
    };
    calls.iter().enumerate().map(line).collect()
}
