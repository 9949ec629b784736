//! Explains why a [`Search`] is stuck, so that it can undo the choice that is to blame instead of the latest one.
//!
//! It is stuck because some processes wait for each other. A read waits for the write of its value, and a write waits for the
//! readers of the value that it would overwrite. Only the second kind of wait results from a choice, namely the order of the
//! two writes. The choices in a deadlock form a [`Nogood`], like a learned clause in a SAT solver.

use super::search::Search;
use super::{Origin, Precondition, Problem};
use crate::components::strongly_connected;
use crate::sort;

/// No legal sequence has a prefix with all steps of `taken` and no step of `untaken`.
#[derive(Default)]
pub(super) struct Nogood {
    pub taken: Vec<u32>,
    untaken: Vec<u32>,
}

/// Why a process cannot take its next step.
struct Wait {
    /// One of these steps must come first.
    awaited: Vec<u32>,
    /// The choices that cause the wait.
    cause: Nogood,
}

/// The nogoods that a search has learned, and the indexes for finding more.
pub(super) struct Deadlocks {
    /// For each value, the required steps that read it.
    readers: Vec<Vec<u32>>,
    nogoods: Vec<Nogood>,
    /// For each step, the indexes of the nogoods that have it in `taken`.
    nogoods_by_step: Vec<Vec<usize>>,
}

impl Deadlocks {
    pub(super) fn new(problem: &Problem) -> Self {
        let mut readers = vec![Vec::new(); problem.origins.len()];
        for (step_id, step) in (0..).zip(&problem.steps) {
            if let Some(value) = problem.required_read(step) {
                readers[value as usize].push(step_id);
            }
        }
        Self { readers, nogoods: Vec::new(), nogoods_by_step: vec![Vec::new(); problem.steps.len()] }
    }

    pub(super) fn remember(&mut self, nogood: Nogood) {
        for step_id in &nogood.taken {
            self.nogoods_by_step[*step_id as usize].push(self.nogoods.len());
        }
        self.nogoods.push(nogood);
    }

    /// Returns a nogood that taking this step would complete.
    pub(super) fn forbidding(&self, search: &Search<'_>, step_id: u32) -> Option<&Nogood> {
        let would_be_taken = |other: &u32| *other == step_id || search.is_taken(*other);
        let mut nogoods = self.nogoods_by_step[step_id as usize].iter().map(|index| &self.nogoods[*index]);
        nogoods.find(|it| it.taken.iter().all(would_be_taken) && !it.untaken.iter().any(would_be_taken))
    }

    /// Returns the choices behind a deadlock, if there is one. Of several deadlocks, it takes the one whose choices are oldest.
    pub(super) fn find(&self, search: &Search<'_>) -> Option<Nogood> {
        let steps = &search.problem.steps;
        let processes = 0..search.problem.processes.len();
        let waits: Vec<Option<Wait>> = processes.map(|process| self.wait(search, process)).collect();
        let process_of = |step_id: &u32| steps[*step_id as usize].process;
        let components = strongly_connected(waits.len(), |process, edge| {
            waits[process as usize].as_ref()?.awaited.get(edge).map(process_of)
        });
        // A component is a deadlock if all of its members wait, and only for each other.
        let mut deadlocks = Vec::from_iter(waits.iter().map(|_| Some(Nogood::default())));
        deadlocks.truncate(*components.iter().max()? as usize + 1);
        for (wait, component) in waits.into_iter().zip(&components) {
            let is_member = |step_id: &u32| components[process_of(step_id) as usize] == *component;
            match (wait, &mut deadlocks[*component as usize]) {
                (Some(wait), Some(nogood)) if wait.awaited.iter().all(is_member) => {
                    nogood.taken.extend(wait.cause.taken);
                    nogood.untaken.extend(wait.cause.untaken);
                }
                (_, deadlock) => *deadlock = None,
            }
        }
        let mut nogood = deadlocks.into_iter().flatten().min_by_key(|it| it.taken.iter().max().copied())?;
        for step_ids in [&mut nogood.taken, &mut nogood.untaken] {
            sort::by_key(step_ids, |id| u64::from(*id));
            step_ids.dedup();
        }
        Some(nogood)
    }

    /// Explains why a process cannot take its next required step. A value with several origins gives no explanation.
    fn wait(&self, search: &Search<'_>, process: usize) -> Option<Wait> {
        let problem = search.problem;
        let step_id = search.next_step(process)?;
        let step = Some(&problem.steps[step_id as usize]).filter(|step| problem.is_required(step))?;
        if let Precondition::Is(value) = step.precondition
            && let Origin::Step(writer) = problem.origins[value as usize]
            && !search.is_taken(writer)
        {
            return Some(Wait { awaited: vec![writer], cause: Nogood::default() });
        }
        step.writes?;
        let current_value = search.current[step.key as usize] as usize;
        let is_left = |reader: &&u32| **reader != step_id && !search.is_taken(**reader);
        let reader = self.readers[current_value].iter().rfind(is_left);
        Some(match (problem.origins[current_value], reader) {
            (Origin::Initial, Some(reader)) => Wait { awaited: vec![*reader], cause: Nogood::default() },
            (Origin::Step(writer), Some(reader)) => {
                Wait { awaited: vec![*reader], cause: Nogood { taken: vec![writer], untaken: vec![step_id] } }
            }
            _ => {
                let nogood = self.forbidding(search, step_id)?;
                let taken = nogood.taken.iter().copied().filter(|other| *other != step_id).collect();
                let untaken = nogood.untaken.iter().copied().chain([step_id]).collect();
                Wait { awaited: nogood.untaken.clone(), cause: Nogood { taken, untaken } }
            }
        })
    }
}
