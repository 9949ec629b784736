//! Matches up the calls of an endpoint's requests.
//!
//! A run is a series of calls to one target, with no other call in between. A slot holds the nth run to one target
//! from every request, and becomes one step.

use crate::join::graph::{Call, Target};
use crate::span::{Action, Micros};
use std::collections::BTreeMap;

/// How finely calls are told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Detail {
    Statements,
    /// All reads of a database are alike, and so are all writes.
    Runs,
    /// In addition, each target has only one slot.
    Targets,
}

impl Detail {
    pub fn coarser(self) -> Option<Self> {
        match self {
            Self::Statements => Some(Self::Runs),
            Self::Runs => Some(Self::Targets),
            Self::Targets => None,
        }
    }

    pub fn key(self, target: Target) -> Target {
        if self == Self::Statements { target } else { Target { statement: 0, ..target } }
    }

    /// Returns the number of slots for a target. Further runs join the last slot.
    fn slots_for(self, target: Target) -> usize {
        // A second lookup step would ask for the same key and always hit, whereas a repetition draws a new key.
        if self == Self::Targets || target.action == Action::Lookup { 1 } else { 4 }
    }
}

pub(super) struct Run<'a> {
    pub request: usize,
    pub start: Micros,
    pub end: Micros,
    pub calls: Vec<&'a Call>,
}

pub(super) struct Slot<'a> {
    pub target: Target,
    /// At most one run for each request, in the order of the requests.
    pub runs: Vec<Run<'a>>,
}

/// Returns the time until which a call held up its request.
fn awaited_until(call: &Call) -> Micros {
    if call.target.is_background {
        call.start
    } else {
        call.fetch.iter().map(awaited_until).fold(call.end, Micros::max)
    }
}

pub(super) fn collect<'a>(requests: &[&'a [Call]], detail: Detail) -> Vec<Slot<'a>> {
    let mut slots: BTreeMap<(usize, Target), Vec<Run<'a>>> = BTreeMap::new();
    for (request, calls) in requests.iter().enumerate() {
        let mut runs: BTreeMap<Target, Vec<Run<'a>>> = BTreeMap::new();
        for (index, call) in calls.iter().enumerate() {
            let (target, end) = (detail.key(call.target), awaited_until(call));
            let runs = runs.entry(target).or_default();
            let is_full = runs.len() == detail.slots_for(target);
            let is_interrupted = |run: &Run<'_>| {
                let mut since = calls[..index].iter().rev().take_while(|other| other.start >= run.end);
                !target.is_background && since.any(|other| other.end <= call.start && other.end > run.end)
            };
            match runs.last_mut() {
                Some(run) if !is_interrupted(run) => {
                    run.end = run.end.max(end);
                    run.calls.push(call);
                }
                Some(run) if is_full => run.calls.push(call),
                _ => runs.push(Run { request, start: call.start, end, calls: vec![call] }),
            }
        }
        for (target, runs) in runs {
            runs.into_iter()
                .enumerate()
                .for_each(|(nth, run)| slots.entry((nth, target)).or_default().push(run));
        }
    }
    slots.into_iter().map(|((_, target), runs)| Slot { target, runs }).collect()
}
