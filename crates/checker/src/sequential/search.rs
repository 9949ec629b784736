//! A depth-first search for a legal sequence: an order of all operations (*steps*) that explains every result
//! and keeps each process's steps in order. A step is *enabled* if it can come next.
//!
//! A configuration consists of each process's progress and each key's current value. The search takes every
//! enabled read and every write that nobody reads at once, and branches only on which other write comes next. It remembers the
//! fingerprints of visited configurations, so none is explored twice. If no clocks guide it, it learns from its [`Deadlocks`].

use super::clocks::VectorClocks;
use super::deadlock::Deadlocks;
use super::{Precondition, Problem, Step, Verdict};
use crate::table::{FingerprintSet, mix};

/// The cost of looking for a deadlock, in steps of the budget.
const DEADLOCK_COST: u64 = 32;

/// The kinds of feature for [`feature_hash`].
const PROCESS_PROGRESS: u64 = 1;
const KEY_VALUE: u64 = 2;

/// Hashes one feature of a configuration. The configuration's fingerprint is the XOR of these hashes, so it
/// can be updated in constant time.
fn feature_hash(kind: u64, subject: u32, value: u32) -> u128 {
    let bits = u64::from(subject) << 32 | u64::from(value);
    let half = |salt: u64| u128::from(mix(mix(bits ^ salt).wrapping_add(kind)));
    half(0x9e37_79b9_7f4a_7c15) << 64 | half(0xd1b5_4a32_d192_ed03)
}

/// The order in which enabled writes are tried: earliest completion first, then by process.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    completion: usize,
    process: usize,
}

/// A branching point. There can be one per step, so a frame stores only the last choice, not all
/// alternatives.
struct Frame {
    /// Whether this configuration had not been visited before.
    is_new: bool,
    last_tried: Option<Rank>,
    /// The length of the trail at this point.
    trail_len: usize,
}

pub(crate) struct Search<'a> {
    pub problem: &'a Problem,
    clocks: Option<VectorClocks>,
    deadlocks: Option<Deadlocks>,
    /// The number of steps that each process has taken.
    progress: Vec<u32>,
    /// The current value of each key.
    pub current: Vec<u32>,
    /// For each value, the number of required steps that read it and have not been taken.
    reader_counts: Vec<u32>,
    /// The number of processes that have required steps left.
    unfinished: usize,
    fingerprint: u128,
    visited: FingerprintSet,
    /// The steps taken so far.
    trail: Vec<TakenStep>,
}

struct TakenStep {
    step_id: u32,
    previous_value: u32,
}

impl<'a> Search<'a> {
    pub(crate) fn new(problem: &'a Problem, clocks: Option<VectorClocks>) -> Self {
        Self {
            problem,
            deadlocks: clocks.is_none().then(|| Deadlocks::new(problem)),
            clocks,
            progress: vec![0; problem.processes.len()],
            current: problem.initial.clone(),
            reader_counts: problem.reader_counts.clone(),
            unfinished: problem.required.iter().filter(|required| **required > 0).count(),
            // Not 0, which `FingerprintSet` reserves for empty slots.
            fingerprint: 1,
            visited: FingerprintSet::default(),
            trail: Vec::new(),
        }
    }

    pub(crate) fn run(&mut self, budget: &mut u64) -> Verdict {
        let mut frames: Vec<Frame> = Vec::new();
        loop {
            self.take_harmless_steps(budget);
            if self.unfinished == 0 {
                return Verdict::Consistent;
            }
            let is_new = self.visited.insert(((self.fingerprint >> 64) as u64, self.fingerprint as u64));
            frames.push(Frame { is_new, last_tried: None, trail_len: self.trail.len() });
            loop {
                let Some(frame) = frames.last_mut() else { return Verdict::Violated };
                if *budget == 0 {
                    return Verdict::Undecided;
                }
                *budget -= 1;
                self.undo_to(frame.trail_len);
                if frame.is_new
                    && let Some((rank, step)) = self.next_write(frame.last_tried)
                {
                    frame.last_tried = Some(rank);
                    self.take(step);
                    break;
                }
                if frames.pop().is_some_and(|frame| frame.is_new) {
                    self.leave_deadlock(&mut frames, budget);
                }
            }
        }
    }

    /// If the search is in a deadlock, discards every frame that has made the choices behind it.
    fn leave_deadlock(&mut self, frames: &mut Vec<Frame>, budget: &mut u64) {
        let Some(nogood) = self.deadlocks.as_ref().and_then(|deadlocks| deadlocks.find(self)) else { return };
        *budget = budget.saturating_sub(DEADLOCK_COST);
        while let Some(frame) = frames.last() {
            self.undo_to(frame.trail_len);
            if !nogood.taken.iter().all(|step_id| self.is_taken(*step_id)) {
                break;
            }
            frames.pop();
        }
        if let Some(deadlocks) = &mut self.deadlocks {
            deadlocks.remember(nogood);
        }
    }

    /// Takes the enabled steps whose effect no other step can see. Taking them early never rules out a sequence.
    fn take_harmless_steps(&mut self, budget: &mut u64) {
        loop {
            let before = self.trail.len();
            for process in 0..self.progress.len() {
                while let Some(step) = self.next_step(process)
                    && self.problem.is_harmless(&self.problem.steps[step as usize])
                    && self.is_enabled(step)
                {
                    self.take(step);
                    *budget = budget.saturating_sub(1);
                }
            }
            if self.trail.len() == before {
                return;
            }
        }
    }

    /// Returns the enabled write with the lowest rank above `after`, with its step ID.
    fn next_write(&self, after: Option<Rank>) -> Option<(Rank, u32)> {
        let mut best: Option<(Rank, u32)> = None;
        for process in 0..self.progress.len() {
            let Some(step) = self.next_step(process) else { continue };
            let rank = Rank { completion: self.problem.steps[step as usize].completion, process };
            let is_better = best.is_none_or(|(best, _)| rank < best);
            if is_better && after.is_none_or(|after| rank > after) && self.is_enabled(step) {
                best = Some((rank, step));
            }
        }
        best
    }

    pub(super) fn is_taken(&self, step_id: u32) -> bool {
        let step = &self.problem.steps[step_id as usize];
        step.program_index < self.progress[step.process as usize]
    }

    pub(super) fn next_step(&self, process: usize) -> Option<u32> {
        self.problem.processes[process].get(self.progress[process] as usize).copied()
    }

    /// Returns whether a step can be taken next.
    fn is_enabled(&self, step_id: u32) -> bool {
        let step = self.problem.steps[step_id as usize];
        let current_value = self.current[step.key as usize];
        let precondition_holds = match step.precondition {
            Precondition::Any => true,
            Precondition::Is(value) => value == current_value,
            Precondition::Not(value) => value != current_value,
        };
        // Overwriting a value that a remaining step must read is a dead end, unless it can be written again.
        let own_reads = u32::from(
            step.precondition == Precondition::Is(current_value) && self.problem.is_required(&step),
        );
        let hides_needed_value = step.writes.is_some()
            && self.problem.unique_readers(&self.reader_counts, current_value) > own_reads;
        let predecessors_taken = |clocks: &VectorClocks| {
            clocks.before(step_id).iter().zip(&self.progress).all(|(required, taken)| required <= taken)
        };
        precondition_holds
            && !hides_needed_value
            && self.clocks.as_ref().is_none_or(predecessors_taken)
            && self.deadlocks.as_ref().is_none_or(|deadlocks| deadlocks.forbidding(self, step_id).is_none())
    }

    fn take(&mut self, step_id: u32) {
        let step = self.problem.steps[step_id as usize];
        self.trail.push(TakenStep { step_id, previous_value: self.current[step.key as usize] });
        self.toggle_progress_hash(&step);
        let process = step.process as usize;
        self.progress[process] += 1;
        if self.progress[process] == self.problem.required[process] {
            self.unfinished -= 1;
        }
        if let Some(value) = self.problem.required_read(&step) {
            self.reader_counts[value as usize] -= 1;
        }
        if let Some(value) = step.writes {
            self.set_value(step.key, value);
        }
    }

    fn undo_to(&mut self, trail_len: usize) {
        while self.trail.len() > trail_len {
            self.undo();
        }
    }

    fn undo(&mut self) {
        let Some(TakenStep { step_id, previous_value }) = self.trail.pop() else { return };
        let step = self.problem.steps[step_id as usize];
        self.toggle_progress_hash(&step);
        let process = step.process as usize;
        if self.progress[process] == self.problem.required[process] {
            self.unfinished += 1;
        }
        self.progress[process] -= 1;
        if let Some(value) = self.problem.required_read(&step) {
            self.reader_counts[value as usize] += 1;
        }
        self.set_value(step.key, previous_value);
    }

    /// Switches the fingerprint between "before `step`" and "after `step`".
    fn toggle_progress_hash(&mut self, step: &Step) {
        self.fingerprint ^= feature_hash(PROCESS_PROGRESS, step.process, step.program_index)
            ^ feature_hash(PROCESS_PROGRESS, step.process, step.program_index + 1);
    }

    fn set_value(&mut self, key: u32, value: u32) {
        let current_value = &mut self.current[key as usize];
        self.fingerprint ^=
            feature_hash(KEY_VALUE, key, *current_value) ^ feature_hash(KEY_VALUE, key, value);
        *current_value = value;
    }
}
