//! Turns the calls of an endpoint's requests into one tree of steps.

use super::Context;
use super::order::{Order, Stage};
use super::repeats::repeated;
use super::samples::{distribution, rounded};
use super::slots::{self, Detail, Slot};
use crate::Caveat;
use crate::join::graph::Call;
use crate::span::{Action, Name};
use netsplit_scenario::design::{Mark, Step, StepKind};
use netsplit_scenario::{limits, to_value};
use serde_json::Value;
use std::collections::BTreeSet;

/// The number of nested conditions in one sequence.
const MAX_CONDITIONS: usize = 3;

pub(super) struct Builder<'a> {
    pub context: &'a Context,
    pub detail: Detail,
    /// Whether the requests succeeded, so that any call that failed was optional.
    pub has_succeeded: bool,
    pub caveats: BTreeSet<Caveat>,
}

/// Consecutive steps, and the requests for which they ran.
struct Block {
    steps: Vec<Step>,
    requests: BTreeSet<usize>,
}

impl Builder<'_> {
    /// Takes the calls of each request, and the number of times that a step may repeat.
    pub(crate) fn steps(&mut self, requests: &[&[Call]], repeats: usize) -> Vec<Step> {
        let slots = slots::collect(requests, self.detail);
        if slots.len() > limits::SERVICE_STEPS {
            // The caller has to simplify the endpoint anyway, so only the number of steps matters.
            return vec![Step::default(); slots.len()];
        }
        let order = Order::of(&slots);
        if order.has_alternatives(&slots, requests.len()) {
            self.caveats.insert(Caveat::ExclusiveSteps);
        }
        conditional(&self.blocks(&order.stages(), &slots, repeats), requests.len(), 0)
    }

    fn blocks(&mut self, stages: &[Stage], slots: &[Slot<'_>], repeats: usize) -> Vec<Block> {
        let block = |stage: &Stage| match stage {
            Stage::Slot(index) => Block {
                steps: self.slot_steps(&slots[*index], repeats),
                requests: slots[*index].runs.iter().map(|run| run.request).collect(),
            },
            Stage::Parallel(branches) => {
                let branches: Vec<_> =
                    branches.iter().map(|branch| self.blocks(branch, slots, repeats)).collect();
                let requests: BTreeSet<usize> =
                    branches.iter().flatten().flat_map(|block| &block.requests).copied().collect();
                let branches =
                    branches.iter().map(|blocks| as_branch(conditional(blocks, requests.len(), 1)));
                Block { steps: vec![Step::group(StepKind::Parallel, branches.collect())], requests }
            }
        };
        stages.iter().map(block).collect()
    }

    fn slot_steps(&mut self, Slot { target, runs }: &Slot<'_>, repeats: usize) -> Vec<Step> {
        let calls = || runs.iter().flat_map(|run| &run.calls);
        let kind = match target.action {
            Action::Call => StepKind::Call,
            Action::Read => StepKind::Read,
            Action::Write => StepKind::Write,
            Action::Lookup => StepKind::LookAside,
            Action::Fill | Action::Invalidate => StepKind::Invalidate,
            Action::Publish => StepKind::Publish,
        };
        let mut step = Step::new(kind, &self.context.part_names[&target.node]);
        step.endpoint =
            (target.endpoint != Name::NONE).then(|| self.context.names.text(target.endpoint).to_owned());
        if calls().any(|call| call.is_guess) {
            step.marks.set("do", Some(Mark::Guessed));
            self.caveats.insert(Caveat::GuessedOperations);
        }
        if kind.has_param("query_time") {
            let times = calls().map(|call| call.duration() - self.context.round_trip);
            step = with(step, "query_time", to_value(&distribution(times.collect())));
        }
        if self.has_succeeded && !kind.is_lookup() && !target.is_background && calls().any(|call| call.failed)
        {
            step = with(step, "on_failure", "continue");
        }
        let longest = runs.iter().map(|run| run.calls.len()).max().unwrap_or(1);
        if longest > repeats {
            self.caveats.insert(Caveat::Capped);
        }
        let fetches: Vec<&[Call]> =
            calls().map(|call| &call.fetch[..]).filter(|fetch| !fetch.is_empty()).collect();
        if !fetches.is_empty() {
            // Rounding up to whole lanes can nearly double the repetitions of the lookup.
            let fetch = as_one(self.steps(&fetches, (repeats / (2 * longest - 1)).max(1)));
            step = in_sequence(vec![step, with(fetch, "when", "miss")]);
        }
        let steps = repeated(step, runs, repeats);
        match &steps[..] {
            _ if target.is_background => vec![with(as_one(steps), "background", true)],
            [group] if group.kind == StepKind::Sequence && group.params.is_empty() => group.steps.clone(),
            _ => steps,
        }
    }
}

/// Gives each block its probability among `total` requests. The blocks that ran only if the one before them did
/// share its draw, because independent draws would make slow requests too rare.
fn conditional(mut blocks: &[Block], total: usize, depth: usize) -> Vec<Step> {
    let mut steps = Vec::new();
    while let Some((first, rest)) = blocks.split_first() {
        let count = first.requests.len();
        let is_dependent = |block: &&Block| {
            count < total && depth < MAX_CONDITIONS && block.requests.is_subset(&first.requests)
        };
        let (dependents, rest) = rest.split_at(rest.iter().take_while(is_dependent).count());
        let group = [first.steps.clone(), conditional(dependents, count, depth + 1)].concat();
        if count < total {
            steps.push(with_probability(as_one(group), count as f64 / total as f64));
        } else {
            steps.extend(group);
        }
        blocks = rest;
    }
    steps
}

pub(super) fn with(mut step: Step, param: &str, value: impl Into<Value>) -> Step {
    step.params.insert(param.to_owned(), value.into());
    step
}

pub(super) fn with_probability(step: Step, probability: f64) -> Step {
    with(step, "probability", rounded(probability))
}

pub(super) fn in_sequence(steps: Vec<Step>) -> Step {
    Step::group(StepKind::Sequence, steps)
}

fn as_one(mut steps: Vec<Step>) -> Step {
    if steps.len() == 1 { steps.remove(0) } else { in_sequence(steps) }
}

/// Wraps a repeated step, whose repetitions would otherwise run at once in a parallel group.
fn as_branch(steps: Vec<Step>) -> Step {
    if steps.iter().any(|step| step.repeats().1 > 1) { in_sequence(steps) } else { as_one(steps) }
}

pub(super) fn step_count(steps: &[Step]) -> usize {
    steps.iter().map(|step| 1 + step_count(&step.steps)).sum()
}
