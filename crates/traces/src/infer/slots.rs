//! Matches up the calls of an endpoint's requests.
//!
//! A run is a series of calls to one target, with no other call in between. A slot holds the nth run to one target
//! from every request, and becomes one step.

use crate::join::graph::{Call, Request, Target};
use crate::span::{Action, Micros};
use std::collections::BTreeMap;

/// A statement is rare if there are this many requests for each use of it.
const REQUESTS_PER_RARE_USE: usize = 10;
/// The number of rare statements that suggests that they are variants of one.
const MIN_VARIANTS: usize = 10;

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
    pub(crate) fn coarser(self) -> Option<Self> {
        match self {
            Self::Statements => Some(Self::Runs),
            Self::Runs => Some(Self::Targets),
            Self::Targets => None,
        }
    }

    pub(crate) fn key(self, target: Target) -> Target {
        if self == Self::Statements { target } else { Target { statement: 0, ..target } }
    }

    /// Returns the number of slots for a target. Further runs join the last slot.
    fn slots_for(self, target: Target) -> usize {
        // A second lookup step would ask for the same key and always hit, whereas a repetition draws a new key.
        if self == Self::Targets || target.action == Action::Lookup { 1 } else { 4 }
    }
}

/// Treats an endpoint's rare statements as one if there are many, as when they contain values. Each would otherwise
/// become a step with its own draw, so that a request could run several of them, or none.
pub(super) fn merge_rare_statements(requests: &mut [Request]) {
    let mut uses = BTreeMap::<u32, usize>::new();
    for call in requests.iter().flat_map(|request| &request.calls) {
        *uses.entry(call.target.statement).or_default() += 1;
    }
    uses.retain(|_, count| *count * REQUESTS_PER_RARE_USE <= requests.len());
    if uses.len() >= MIN_VARIANTS {
        let targets = requests.iter_mut().flat_map(|request| &mut request.calls).map(|call| &mut call.target);
        targets.filter(|target| uses.contains_key(&target.statement)).for_each(|target| target.statement = 0);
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
