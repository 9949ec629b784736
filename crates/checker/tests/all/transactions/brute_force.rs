//! Brute-force checkers for serializability and snapshot isolation.

use netsplit_checker::transactions::{Object, Outcome};

use super::generate::{Step, Txn};

type Store = [Vec<u32>; 2];

/// Returns whether the first transaction must commit before the second starts.
type MustPrecede<'a> = &'a dyn Fn(&Txn, &Txn) -> bool;

/// Runs a transaction on `store`. Returns the new store, or `None` if a read does not match.
fn run(txn: &Txn, store: &Store, object: Object) -> Option<Store> {
    let mut store = store.clone();
    for step in &txn.steps {
        match step {
            Step::Write(key, value) => store[*key as usize].push(*value),
            Step::Read(key, seen) => {
                let list = &store[*key as usize];
                let matches = match object {
                    Object::List => list == seen,
                    Object::Register => list.last() == seen.last(),
                };
                // Only the reads of committed transactions have to match.
                if !matches && txn.outcome == Outcome::Committed {
                    return None;
                }
            }
        }
    }
    Some(store)
}

/// Returns whether some serial order explains the history. Transactions with an unknown outcome are optional.
pub fn serial(txns: &[Txn], object: Object, must_precede: MustPrecede) -> bool {
    // `ran` has one bit for each transaction that is already in the order.
    fn extend(txns: &[Txn], object: Object, must_precede: MustPrecede, ran: u32, store: &Store) -> bool {
        let is_outstanding =
            |index: usize| ran >> index & 1 == 0 && txns[index].outcome == Outcome::Committed;
        if !(0..txns.len()).any(is_outstanding) {
            return true;
        }
        (0..txns.len()).any(|next| {
            let txn = &txns[next];
            ran >> next & 1 == 0
                && txn.outcome != Outcome::Failed
                && !(0..txns.len()).any(|index| is_outstanding(index) && must_precede(&txns[index], txn))
                && run(txn, store, object)
                    .is_some_and(|store| extend(txns, object, must_precede, ran | 1 << next, &store))
        })
    }
    extend(txns, object, must_precede, 0, &Store::default())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    NotStarted,
    /// The transaction took its snapshot after this many commits.
    Running(usize),
    Committed,
}

/// Returns whether a history of lists satisfies snapshot isolation: each transaction reads from a snapshot,
/// and no two concurrent transactions write the same key.
pub fn snapshot_isolated(txns: &[Txn], must_precede: MustPrecede) -> bool {
    fn extend(
        txns: &[Txn],
        must_precede: MustPrecede,
        phases: &mut Vec<Phase>,
        commits: &mut Vec<usize>,
        store: &Store,
    ) -> bool {
        let open =
            |index: usize| phases[index] != Phase::Committed && txns[index].outcome == Outcome::Committed;
        if !(0..txns.len()).any(open) {
            return true;
        }
        for next in 0..txns.len() {
            let (txn, phase) = (&txns[next], phases[next]);
            match phase {
                Phase::NotStarted if txn.outcome != Outcome::Failed => {
                    let is_blocked = (0..txns.len()).any(|index| {
                        phases[index] != Phase::Committed
                            && txns[index].outcome == Outcome::Committed
                            && must_precede(&txns[index], txn)
                    });
                    if is_blocked || run(txn, store, Object::List).is_none() {
                        continue;
                    }
                    phases[next] = Phase::Running(commits.len());
                    if extend(txns, must_precede, phases, commits, store) {
                        return true;
                    }
                }
                Phase::Running(since) => {
                    let conflicts = |other: &usize| {
                        txns[*other]
                            .writes()
                            .any(|(key, _)| txn.writes().any(|(other_key, _)| other_key == key))
                    };
                    if commits[since..].iter().any(conflicts) {
                        continue;
                    }
                    let mut store = store.clone();
                    txn.writes().for_each(|(key, value)| store[key as usize].push(value));
                    phases[next] = Phase::Committed;
                    commits.push(next);
                    if extend(txns, must_precede, phases, commits, &store) {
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
    extend(txns, must_precede, &mut vec![Phase::NotStarted; txns.len()], &mut Vec::new(), &Store::default())
}
