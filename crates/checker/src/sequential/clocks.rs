//! Infers the orderings that every legal sequence must contain, given the writer of each value.
//!
//! Three rules are applied on top of program order until nothing changes. For a read R that returned the
//! value of write W, and another write V to the same key:
//!
//! - W precedes R.
//! - If V precedes R, then V precedes W.
//! - If W precedes V, then R precedes V.
//!
//! The resulting partial order is stored as one vector clock per step.
//!
//! A *step* is an operation of the [`Problem`], and *program order* is the order of one process's steps.

use super::{Origin, Precondition, Problem, Step};

/// The limit on steps times processes. Larger histories are searched without clocks.
const MAX_CLOCK_ENTRIES: usize = 1 << 24;

/// The number of clock propagations that are charged as one step of the budget.
const PROPAGATIONS_PER_BUDGET_STEP: u32 = 8;

/// The number of comparisons of a read with one process's writes that are charged as one step of the budget.
const COMPARISONS_PER_BUDGET_STEP: u64 = 2;

/// The inferred orderings contain a cycle, so no legal sequence exists.
pub(crate) struct Cycle;

/// For each step and each process, the number of that process's steps that must precede the step.
pub(crate) struct VectorClocks {
    processes: usize,
    /// One row per step, with one column per process.
    before: Vec<u32>,
    /// The inferred edges from each step.
    successors: Vec<Vec<u32>>,
    /// The step that follows each step in program order.
    next_steps: Vec<Option<u32>>,
    /// The number of clock propagations since the budget was last charged.
    propagations: u32,
}

/// Like [`slice::partition_point`], but takes constant time if the result is `hint` or the index after it.
fn partition_point_near(items: &[u32], hint: usize, is_before: impl Fn(&u32) -> bool) -> usize {
    if items[..hint].last().is_none_or(&is_before)
        && let Some(index) = (hint..hint + 2).find(|index| !items.get(*index).is_some_and(&is_before))
    {
        return index;
    }
    items.partition_point(is_before)
}

impl VectorClocks {
    /// Infers the clocks. Returns `None` if the history is too large.
    ///
    /// If the budget runs out, the result is incomplete but still sound.
    pub(crate) fn infer(problem: &Problem, budget: &mut u64) -> Result<Option<Self>, Cycle> {
        let processes = problem.processes.len();
        if problem.steps.len() * processes > MAX_CLOCK_ENTRIES {
            return Ok(None);
        }
        let mut clocks = Self {
            processes,
            before: vec![0; problem.steps.len() * processes],
            successors: vec![Vec::new(); problem.steps.len()],
            next_steps: vec![None; problem.steps.len()],
            propagations: 0,
        };
        for pair in problem.processes.iter().flat_map(|steps| steps.windows(2)) {
            clocks.next_steps[pair[0] as usize] = Some(pair[1]);
        }
        // The IDs of the writing steps, by key and then by process.
        let mut writes: Vec<Vec<Vec<u32>>> = vec![vec![Vec::new(); processes]; problem.initial.len()];
        for &step_id in problem.processes.iter().flatten() {
            let step = problem.steps[step_id as usize];
            clocks.before[step_id as usize * processes + step.process as usize] = step.program_index;
            if step.writes.is_some() {
                writes[step.key as usize][step.process as usize].push(step_id);
            }
        }
        // An optional step implies no ordering. The latest step comes first, so that a propagation soon reaches steps that
        // already have a stronger ordering, and stops there instead of at the end of the history.
        let required_steps = || {
            (0..problem.steps.len() as u32)
                .rev()
                .filter(|step_id| problem.is_required(&problem.steps[*step_id as usize]))
        };
        for step_id in required_steps() {
            if let Precondition::Is(value) = problem.steps[step_id as usize].precondition
                && let Origin::Step(writer) = problem.origins[value as usize]
            {
                if *budget == 0 {
                    return Ok(Some(clocks));
                }
                clocks.add_edge(problem, writer, step_id, budget)?;
            }
        }
        // For each list in `writes`, the result of the latest search in it. The next read's result is usually close.
        let mut hints = vec![vec![0_usize; processes]; writes.len()];
        let mut comparisons = 0;
        loop {
            let mut changed = false;
            for step_id in required_steps() {
                let step = problem.steps[step_id as usize];
                let Precondition::Is(value) = step.precondition else { continue };
                let writer = match problem.origins[value as usize] {
                    Origin::Step(writer) => Some(writer),
                    Origin::Initial | Origin::Unwritten => None,
                    Origin::Several => continue,
                };
                for (process, writes) in writes[step.key as usize].iter().enumerate() {
                    if writes.is_empty() {
                        continue;
                    }
                    if *budget == 0 {
                        return Ok(Some(clocks));
                    }
                    comparisons += 1;
                    if comparisons % COMPARISONS_PER_BUDGET_STEP == 0 {
                        *budget -= 1;
                    }
                    // This process's last write before the read must precede the write that was read.
                    let preceding = clocks.before[step_id as usize * processes + process];
                    let hint = &mut hints[step.key as usize][process];
                    let until = partition_point_near(writes, hint.saturating_sub(1), |write| {
                        problem.steps[*write as usize].program_index < preceding
                    });
                    *hint = until;
                    if let Some(other) = until.checked_sub(1).map(|last| writes[last])
                        && Some(other) != writer
                        && other != step_id
                    {
                        // Without a writer, the read saw the initial value, which no write precedes.
                        changed |= clocks.add_edge(problem, other, writer.ok_or(Cycle)?, budget)?;
                    }
                    if *budget == 0 {
                        // The propagation was cut short, so the clocks are not safe to search below.
                        return Ok(Some(clocks));
                    }
                    // This process's first write after the write that was read must follow the read.
                    let from = writer.map_or(0, |writer| {
                        partition_point_near(writes, until, |write| {
                            !clocks.precedes(problem, writer, *write) || *write == writer
                        })
                    });
                    if let Some(other) = writes.get(from)
                        && *other != step_id
                    {
                        changed |= clocks.add_edge(problem, step_id, *other, budget)?;
                    }
                }
            }
            if !changed {
                return Ok(Some(clocks));
            }
        }
    }

    /// Returns whether `first` is known to precede `second`.
    fn precedes(&self, problem: &Problem, first: u32, second: u32) -> bool {
        let step = problem.steps[first as usize];
        self.before[second as usize * self.processes + step.process as usize] > step.program_index
    }

    /// The vector clock of `step`.
    pub(crate) fn before(&self, step: u32) -> &[u32] {
        &self.before[step as usize * self.processes..(step as usize + 1) * self.processes]
    }

    /// Orders `first` before `second` and propagates the change as far as the budget allows. Returns whether
    /// the ordering was new.
    fn add_edge(
        &mut self,
        problem: &Problem,
        first: u32,
        second: u32,
        budget: &mut u64,
    ) -> Result<bool, Cycle> {
        if first == second {
            return Err(Cycle);
        }
        if self.precedes(problem, first, second) {
            return Ok(false);
        }
        self.successors[first as usize].push(second);
        // Every step after `second` already knows what `second` knew, so only these entries can change.
        let Step { process, program_index, .. } = problem.steps[first as usize];
        let mut clock = self.before(first).to_vec();
        clock[process as usize] = program_index + 1;
        let raised: Vec<(usize, u32)> = clock
            .into_iter()
            .enumerate()
            .filter(|(column, count)| *count > self.before(second)[*column])
            .collect();
        // Returns whether the clock of `step_id` changed. It does unless `first` already precedes that step.
        let raise = |before: &mut [u32], step_id: u32| {
            let clock = &mut before[step_id as usize * self.processes..][..self.processes];
            let is_new = clock[process as usize] <= program_index;
            if is_new {
                for &(column, count) in &raised {
                    clock[column] = clock[column].max(count);
                }
            }
            is_new
        };
        let closes_cycle = self.precedes(problem, second, first);
        raise(&mut self.before, second);
        let mut worklist = vec![second];
        while let Some(step_id) = worklist.pop() {
            self.propagations += 1;
            if self.propagations == PROPAGATIONS_PER_BUDGET_STEP {
                self.propagations = 0;
                *budget = budget.saturating_sub(1);
            }
            if *budget == 0 {
                break;
            }
            // `second` is the first step visited, so a cycle shows at once.
            if closes_cycle {
                return Err(Cycle);
            }
            for &successor in &self.successors[step_id as usize] {
                if raise(&mut self.before, successor) {
                    worklist.push(successor);
                }
            }
            if let Some(next) = self.next_steps[step_id as usize]
                && raise(&mut self.before, next)
            {
                worklist.push(next);
            }
        }
        Ok(true)
    }
}
