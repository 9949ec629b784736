//! Finds the calls that can lead to recursion.

use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq)]
enum Visit {
    NotStarted,
    InProgress,
    Finished,
}

/// Returns the back edges of a depth-first search, as pairs of caller and callee. Every cycle contains at least
/// one of them. `callees` lists the functions that each function calls.
pub(crate) fn back_edges(callees: &[BTreeSet<u32>]) -> BTreeSet<(u32, u32)> {
    let mut visits = vec![Visit::NotStarted; callees.len()];
    let mut edges = BTreeSet::new();
    for function in 0..callees.len() as u32 {
        search(function, callees, &mut visits, &mut edges);
    }
    edges
}

fn search(caller: u32, callees: &[BTreeSet<u32>], visits: &mut [Visit], edges: &mut BTreeSet<(u32, u32)>) {
    if visits[caller as usize] != Visit::NotStarted {
        return;
    }
    visits[caller as usize] = Visit::InProgress;
    for &callee in &callees[caller as usize] {
        if visits[callee as usize] == Visit::InProgress {
            edges.insert((caller, callee));
        }
        search(callee, callees, visits, edges);
    }
    visits[caller as usize] = Visit::Finished;
}

#[cfg(test)]
mod tests {
    #[test]
    fn cycles_have_a_back_edge_and_shared_callees_do_not() {
        let callees = [[1, 3].into(), [2, 3].into(), [0, 2].into(), [].into()];
        assert_eq!(super::back_edges(&callees), [(2, 0), (2, 2)].into());
    }
}
