//! What explains a history, found by trying everything.

use netsplit_checker::transactions::{Object, Outcome};

use super::drawn::{Op, Step};

type Store = [Vec<u32>; 2];

/// Which transactions must be over before others take effect.
type Before<'a> = &'a dyn Fn(&Op, &Op) -> bool;

/// Whether a transaction sees in this store what it saw; the store after it.
fn run(op: &Op, store: &Store, object: Object) -> Option<Store> {
    let mut store = store.clone();
    for step in &op.steps {
        match step {
            Step::Write(key, value) => store[*key as usize].push(*value),
            Step::Read(key, seen) => {
                let list = &store[*key as usize];
                let fits = match object {
                    Object::List => list == seen,
                    Object::Register => list.last() == seen.last(),
                };
                // What was not answered says nothing.
                if !fits && op.outcome == Outcome::Done {
                    return None;
                }
            }
        }
    }
    Some(store)
}

/// Whether the transactions can have run one after the other. One of unknown outcome may have, too.
pub fn serial(ops: &[Op], object: Object, before: Before) -> bool {
    fn from(ops: &[Op], object: Object, before: Before, ran: u32, store: &Store) -> bool {
        let waits = |at: usize| ran >> at & 1 == 0 && ops[at].outcome == Outcome::Done;
        if !(0..ops.len()).any(waits) {
            return true;
        }
        (0..ops.len()).any(|next| {
            let op = &ops[next];
            ran >> next & 1 == 0
                && op.outcome != Outcome::Failed
                && !(0..ops.len()).any(|at| waits(at) && before(&ops[at], op))
                && run(op, store, object)
                    .is_some_and(|store| from(ops, object, before, ran | 1 << next, &store))
        })
    }
    from(ops, object, before, 0, &Store::default())
}

/// How far a transaction is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Waits,
    /// Has its snapshot, after so many commits.
    Runs(usize),
    Committed,
}

/// Whether each transaction on lists can have read from a snapshot, and no two have written the same key at a time.
pub fn snapshots(ops: &[Op], before: Before) -> bool {
    fn from(
        ops: &[Op],
        before: Before,
        phases: &mut Vec<Phase>,
        commits: &mut Vec<usize>,
        store: &Store,
    ) -> bool {
        let open = |at: usize| phases[at] != Phase::Committed && ops[at].outcome == Outcome::Done;
        if !(0..ops.len()).any(open) {
            return true;
        }
        for next in 0..ops.len() {
            let (op, phase) = (&ops[next], phases[next]);
            match phase {
                Phase::Waits if op.outcome != Outcome::Failed => {
                    let early = (0..ops.len()).any(|at| {
                        phases[at] != Phase::Committed
                            && ops[at].outcome == Outcome::Done
                            && before(&ops[at], op)
                    });
                    if early || run(op, store, Object::List).is_none() {
                        continue;
                    }
                    phases[next] = Phase::Runs(commits.len());
                    if from(ops, before, phases, commits, store) {
                        return true;
                    }
                }
                Phase::Runs(since) => {
                    let wrote = |other: &usize| {
                        ops[*other].writes().any(|(key, _)| op.writes().any(|(of, _)| of == key))
                    };
                    if commits[since..].iter().any(wrote) {
                        continue;
                    }
                    let mut store = store.clone();
                    op.writes().for_each(|(key, value)| store[key as usize].push(value));
                    phases[next] = Phase::Committed;
                    commits.push(next);
                    if from(ops, before, phases, commits, &store) {
                        return true;
                    }
                    commits.pop();
                }
                _ => continue,
            }
            phases[next] = phase;
        }
        false
    }
    from(ops, before, &mut vec![Phase::Waits; ops.len()], &mut Vec::new(), &Store::default())
}
