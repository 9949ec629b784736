//! Just-in-time linearization (Lowe, "Testing for linearizability", 2017).
//!
//! The search walks through the history once and maintains a set of *configurations*. Each is a possible
//! state of the object, together with the operations in flight that have already been linearized. Work
//! happens only at a completion: the completing operation must be linearized by then, possibly after others
//! that are in flight. The history is linearizable if some configuration survives to the end.
//!
//! These reductions keep the set small without changing the verdict:
//!
//! - A read-only operation is linearized as soon as its result matches the state.
//! - Pending operations with equal actions form a *class*, and a configuration only counts how many of each
//!   class it has used. Uses that all configurations share are discarded.
//! - The first pass keeps only a few configurations, preferring those that linearize the fewest operations,
//!   especially pending ones. If it fails, the pass is repeated with a greater *width*. A failure proves a
//!   violation only if no configuration was dropped.
//!
//! A *pending* operation has an unknown outcome, and its completion position is [`OPEN`]. In contrast, the
//! operations in `Search::open` are in flight and will complete.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::{OPEN, PrefixCall, PrefixVerdict, Specification};

/// The factor by which the width grows from one pass to the next, starting from 1.
const WIDTH_GROWTH: usize = 16;
/// The maximum number of configurations, which take a few hundred megabytes.
const MAX_WIDTH: usize = 1 << 20;
/// One transition takes about as long as this many steps of the register search.
const STEPS_PER_TRANSITION: u64 = 25;
/// One completion may visit this many times `width` intermediate configurations.
const VISITS_PER_WIDTH: usize = 64;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Config<S> {
    state: S,
    /// The operations in flight that have been linearized, sorted. Excludes pending operations.
    linearized: Vec<u32>,
    /// The pending operations that have been linearized, sorted by class.
    pending_used: Vec<ClassUsage>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ClassUsage {
    class: u32,
    count: u32,
}

/// The invocation or completion of a call.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Event {
    position: u32,
    call: u32,
    is_completion: bool,
}

enum PassResult {
    Linearizable,
    /// The prefix that ends at this position is not linearizable.
    Violated(u32),
    /// No configuration survived, but some had been dropped to stay within the width.
    Truncated,
    OutOfBudget,
}

struct Search<'a, S: Specification> {
    spec: &'a S,
    calls: &'a [PrefixCall<S::Action>],
    /// The class of each pending operation.
    classes: Vec<u32>,
    /// One operation of each class.
    representatives: Vec<u32>,
    /// The operations in flight that will complete.
    open: Vec<u32>,
    /// The read-only operations in `open`.
    open_reads: Vec<u32>,
    /// For each class, the number of operations that were invoked and have not been discarded.
    pending_counts: Vec<u32>,
    /// The classes with a nonzero count.
    available_classes: Vec<u32>,
    budget: &'a mut u64,
}

/// Runs passes of growing width until one decides whether `calls` is linearizable.
pub(super) fn check<S: Specification>(
    spec: &S,
    calls: &[PrefixCall<S::Action>],
    budget: &mut u64,
) -> PrefixVerdict {
    let mut classes = vec![0; calls.len()];
    let mut representatives = Vec::new();
    let mut class_by_action = BTreeMap::new();
    for (index, call) in calls.iter().enumerate().filter(|(_, call)| call.end == OPEN) {
        classes[index] = *class_by_action.entry(&call.action).or_insert_with(|| {
            representatives.push(index as u32);
            representatives.len() as u32 - 1
        });
    }
    let mut search = Search {
        spec,
        calls,
        classes,
        pending_counts: vec![0; representatives.len()],
        representatives,
        open: Vec::new(),
        open_reads: Vec::new(),
        available_classes: Vec::new(),
        budget,
    };
    let mut width = 1;
    while width <= MAX_WIDTH {
        match search.run_pass(width) {
            PassResult::Linearizable => return PrefixVerdict::Linearizable,
            PassResult::Violated(from) => return PrefixVerdict::Violated { from },
            PassResult::Truncated => width *= WIDTH_GROWTH,
            PassResult::OutOfBudget => break,
        }
    }
    PrefixVerdict::OutOfBudget
}

/// Drops each configuration that differs from an earlier one only by having used more pending operations.
fn remove_dominated<S: Clone + Ord>(configs: BTreeSet<Config<S>>) -> Vec<Config<S>> {
    let mut kept: Vec<Config<S>> = Vec::with_capacity(configs.len());
    let mut group_start = 0;
    for config in configs {
        if kept
            .get(group_start)
            .is_none_or(|first| first.state != config.state || first.linearized != config.linearized)
        {
            group_start = kept.len();
        }
        let uses_at_least = |ClassUsage { class, count }: &ClassUsage| {
            config
                .pending_used
                .binary_search_by_key(class, |usage| usage.class)
                .is_ok_and(|index| config.pending_used[index].count >= *count)
        };
        if !kept[group_start..].iter().any(|other| other.pending_used.iter().all(uses_at_least)) {
            kept.push(config);
        }
    }
    kept
}

impl<S: Specification> Search<'_, S> {
    fn run_pass(&mut self, width: usize) -> PassResult {
        self.open.clear();
        self.open_reads.clear();
        self.available_classes.clear();
        self.pending_counts.fill(0);
        let mut events = Vec::with_capacity(2 * self.calls.len());
        for (PrefixCall { begin, end, .. }, call) in self.calls.iter().zip(0u32..) {
            events.push(Event { position: *begin, call, is_completion: false });
            if *end != OPEN {
                events.push(Event { position: *end, call, is_completion: true });
            }
        }
        events.sort_unstable();
        let mut configs =
            vec![Config { state: self.spec.initial(), linearized: Vec::new(), pending_used: Vec::new() }];
        let mut truncated = false;
        for Event { position, call, is_completion } in events {
            if !is_completion {
                self.invoke(call, &mut configs);
                continue;
            }
            let Some(next) = self.complete(call, configs, width, &mut truncated) else {
                return PassResult::OutOfBudget;
            };
            if next.is_empty() {
                return if truncated { PassResult::Truncated } else { PassResult::Violated(position) };
            }
            configs = next;
            self.open.retain(|open| *open != call);
            self.open_reads.retain(|open| *open != call);
            self.discard_common_pending(&mut configs);
        }
        PassResult::Linearizable
    }

    fn invoke(&mut self, call: u32, configs: &mut [Config<S::State>]) {
        let PrefixCall { end, action, .. } = &self.calls[call as usize];
        if *end == OPEN {
            let class = self.classes[call as usize];
            self.pending_counts[class as usize] += 1;
            if self.pending_counts[class as usize] == 1 {
                self.available_classes.push(class);
            }
            return;
        }
        self.open.push(call);
        if self.spec.is_read_only(action) {
            self.open_reads.push(call);
            for config in configs {
                self.linearize_reads(config);
            }
        }
    }

    /// Linearizes every open read-only operation whose result matches the state.
    fn linearize_reads(&self, config: &mut Config<S::State>) {
        for call in &self.open_reads {
            if let Err(index) = config.linearized.binary_search(call)
                && self.is_next_in_request(*call, config)
            {
                let mut next_states = Vec::new();
                self.spec.apply(&config.state, &self.calls[*call as usize].action, &mut next_states);
                if !next_states.is_empty() {
                    config.linearized.insert(index, *call);
                }
            }
        }
    }

    /// Returns whether the preceding call of the same request, if any, has been linearized.
    fn is_next_in_request(&self, call: u32, config: &Config<S::State>) -> bool {
        let Some(before) = call.checked_sub(1) else { return true };
        let same_request = self.calls[before as usize].begin == self.calls[call as usize].begin;
        !same_request || !self.open.contains(&before) || config.linearized.binary_search(&before).is_ok()
    }

    /// Returns the configurations in which `call` has been linearized, or `None` if the budget runs out. Sets
    /// `truncated` if the breadth-first search stops early.
    fn complete(
        &mut self,
        call: u32,
        configs: Vec<Config<S::State>>,
        width: usize,
        truncated: &mut bool,
    ) -> Option<Vec<Config<S::State>>> {
        let mut survivors = BTreeSet::new();
        let mut visited = BTreeSet::new();
        // Configurations that just used a pending operation are deferred until the others are exhausted.
        let (mut queue, mut deferred) = (VecDeque::new(), VecDeque::new());
        for mut config in configs {
            match config.linearized.binary_search(&call) {
                Ok(index) => {
                    config.linearized.remove(index);
                    survivors.insert(config);
                }
                Err(_) => queue.push_back(config),
            }
        }
        let mut next = Vec::new();
        while let Some(config) = queue.pop_front().or_else(|| deferred.pop_front()) {
            if survivors.len() >= width
                || visited.len() >= width.saturating_mul(VISITS_PER_WIDTH).min(MAX_WIDTH)
            {
                *truncated = true;
                break;
            }
            // Try `call` first, then the other open updates, then one pending operation of each class.
            let others = self.open.iter().filter(|open| **open != call && !self.open_reads.contains(open));
            let completing = core::iter::once(&call).chain(others).map(|open| (*open, None));
            let pending = self
                .available_classes
                .iter()
                .map(|class| (self.representatives[*class as usize], Some(*class)));
            for (candidate, class) in completing.chain(pending) {
                let action = &self.calls[candidate as usize].action;
                let usage =
                    class.map(|class| config.pending_used.binary_search_by_key(&class, |usage| usage.class));
                // Only a pending candidate has a class. It is allowed while its class has unused operations.
                let allowed = match (class, usage) {
                    (Some(_), _) if self.spec.can_repeat(action) => true,
                    (Some(class), Some(Ok(index))) => {
                        config.pending_used[index].count < self.pending_counts[class as usize]
                    }
                    // This configuration has not used the class yet.
                    (Some(_), _) => true,
                    (None, _) => {
                        config.linearized.binary_search(&candidate).is_err()
                            && self.is_next_in_request(candidate, &config)
                    }
                };
                if !allowed {
                    continue;
                }
                *self.budget = self.budget.checked_sub(STEPS_PER_TRANSITION)?;
                self.spec.apply(&config.state, action, &mut next);
                for state in next.drain(..) {
                    // A pending operation that would change nothing can stay pending.
                    if class.is_some() && state == config.state {
                        continue;
                    }
                    let mut after = Config {
                        state,
                        linearized: config.linearized.clone(),
                        pending_used: config.pending_used.clone(),
                    };
                    match (class, usage) {
                        (Some(_), _) if self.spec.can_repeat(action) => {}
                        (Some(_), Some(Ok(index))) => after.pending_used[index].count += 1,
                        (Some(class), Some(Err(index))) => {
                            after.pending_used.insert(index, ClassUsage { class, count: 1 })
                        }
                        // The candidate is in flight, not pending.
                        _ => {
                            if let Err(index) = after.linearized.binary_search(&candidate) {
                                after.linearized.insert(index, candidate);
                            }
                        }
                    }
                    self.linearize_reads(&mut after);
                    if let Ok(index) = after.linearized.binary_search(&call) {
                        after.linearized.remove(index);
                        survivors.insert(after);
                    } else if visited.insert(after.clone()) {
                        if class.is_some() { deferred.push_back(after) } else { queue.push_back(after) }
                    }
                }
            }
        }
        Some(remove_dominated(survivors))
    }

    /// Discards the pending operations that every configuration has used.
    fn discard_common_pending(&mut self, configs: &mut [Config<S::State>]) {
        let Some(first) = configs.first() else { return };
        for ClassUsage { class, .. } in first.pending_used.clone() {
            let usage = |config: &Config<S::State>| {
                config
                    .pending_used
                    .binary_search_by_key(&class, |usage| usage.class)
                    .map_or(0, |index| config.pending_used[index].count)
            };
            let min_used = configs.iter().map(usage).min().unwrap_or(0);
            if min_used == 0 {
                continue;
            }
            self.pending_counts[class as usize] -= min_used;
            if self.pending_counts[class as usize] == 0 {
                self.available_classes.retain(|other| *other != class);
            }
            for config in configs.iter_mut() {
                if let Ok(index) = config.pending_used.binary_search_by_key(&class, |usage| usage.class) {
                    config.pending_used[index].count -= min_used;
                    if config.pending_used[index].count == 0 {
                        config.pending_used.remove(index);
                    }
                }
            }
        }
    }
}
