//! Arranges slots in sequence or in parallel, as most requests had them.

use super::slots::{Run, Slot};
use crate::span::Micros;

/// The number of requests in which two slots are compared.
const MAX_COMPARISONS: usize = 1000;

/// One position in a sequence.
pub(super) enum Stage {
    Slot(usize),
    /// Branches, each of which is a sequence.
    Parallel(Vec<Vec<Stage>>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Relation {
    Before,
    After,
    Overlapping,
    NeverTogether,
}

/// Returns the overlap that rounded clocks can explain between calls that took at least this long.
pub(super) fn tolerance(duration: Micros) -> Micros {
    (duration / 10).min(1000)
}

fn relation(first: &Slot<'_>, second: &Slot<'_>) -> Relation {
    let (mut together, mut overlapping, mut before) = (0, 0, 0);
    let partner = |run: &Run<'_>| second.runs.binary_search_by_key(&run.request, |other| other.request).ok();
    for (a, b) in
        first.runs.iter().filter_map(|run| Some((run, &second.runs[partner(run)?]))).take(MAX_COMPARISONS)
    {
        together += 1;
        let overlap = a.end.min(b.end) - a.start.max(b.start);
        if overlap > tolerance((a.end - a.start).min(b.end - b.start)) {
            overlapping += 1;
        }
        if (a.start, a.end) < (b.start, b.end) {
            before += 1;
        }
    }
    match together {
        0 => Relation::NeverTogether,
        _ if 2 * overlapping > together => Relation::Overlapping,
        _ if 2 * before > together => Relation::Before,
        _ => Relation::After,
    }
}

/// The relation of each slot to each other one.
pub(super) struct Order(Vec<Vec<Relation>>);

impl Order {
    pub(crate) fn of(slots: &[Slot<'_>]) -> Self {
        Self(slots.iter().map(|first| slots.iter().map(|second| relation(first, second)).collect()).collect())
    }

    /// Returns whether two slots never met, although chance would have brought them together several times.
    pub(crate) fn has_alternatives(&self, slots: &[Slot<'_>], requests: usize) -> bool {
        let expected =
            |a: usize, b: usize| slots[a].runs.len() as f64 * slots[b].runs.len() as f64 / requests as f64;
        (0..slots.len())
            .any(|a| (0..a).any(|b| self.0[a][b] == Relation::NeverTogether && expected(a, b) >= 5.0))
    }

    pub(crate) fn stages(&self) -> Vec<Stage> {
        // A topological sort that tolerates cycles, and that keeps slots of the same requests together.
        let (mut rest, mut sorted): (Vec<usize>, Vec<usize>) = ((0..self.0.len()).collect(), Vec::new());
        while let Some(next) = rest.iter().copied().min_by_key(|slot| {
            let predecessors = rest.iter().filter(|other| self.0[**other][*slot] == Relation::Before).count();
            (predecessors, sorted.last().is_some_and(|last| self.0[*last][*slot] == Relation::NeverTogether))
        }) {
            rest.retain(|slot| *slot != next);
            sorted.push(next);
        }
        self.sequence(&sorted, 0)
    }

    fn overlap(&self, a: usize, b: usize) -> bool {
        self.0[a][b] == Relation::Overlapping
    }

    fn sequence(&self, slots: &[usize], depth: usize) -> Vec<Stage> {
        let stage = |group: Vec<usize>| match group[..] {
            [slot] => Stage::Slot(slot),
            _ => Stage::Parallel(
                self.branches(&group, depth).iter().map(|branch| self.sequence(branch, depth + 1)).collect(),
            ),
        };
        components(slots, &|a, b| self.overlap(a, b)).into_iter().map(stage).collect()
    }

    fn branches(&self, slots: &[usize], depth: usize) -> Vec<Vec<usize>> {
        let branches = components(slots, &|a, b| !self.overlap(a, b));
        if branches.len() > 1 && depth < 2 {
            return branches;
        }
        // A few nested groups cannot express this order, so each slot joins the first branch that is free.
        let mut branches: Vec<Vec<usize>> = Vec::new();
        for &slot in slots {
            match branches.iter_mut().find(|branch| branch.iter().all(|other| !self.overlap(*other, slot))) {
                Some(branch) => branch.push(slot),
                None => branches.push(vec![slot]),
            }
        }
        branches
    }
}

/// Returns the connected components of a graph, and keeps the order of the slots.
fn components(slots: &[usize], are_linked: &dyn Fn(usize, usize) -> bool) -> Vec<Vec<usize>> {
    let (mut rest, mut components) = (slots.to_vec(), Vec::new());
    while !rest.is_empty() {
        let (mut members, mut next) = (vec![rest.remove(0)], 0);
        while let Some(&member) = members.get(next) {
            members.extend(rest.extract_if(.., |other| are_linked(member, *other)));
            next += 1;
        }
        components.push(slots.iter().copied().filter(|slot| members.contains(slot)).collect());
    }
    components
}
