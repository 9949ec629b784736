//! Finds write cycles (G0) among transactions that interleave their writes to registers.
//!
//! Like Elle, the transaction checker orders only the last value that each transaction wrote to a key. But a
//! transaction that reads any value and then writes the key has overwritten that value, even an intermediate one.

use std::collections::BTreeMap;

use netsplit_checker::transactions::{
    self, Dependency, KeyAssumption, Kind, MicroOp, Object, Outcome, Steps, Transactions, Witness,
};

/// Each write that followed a read of another transaction's value, as `(that transaction, the writer, why)`.
fn overwrites(history: &Transactions) -> Vec<(u32, u32, Dependency)> {
    let committed = || (0..history.len() as u32).filter(|id| history.info(*id).outcome == Outcome::Committed);
    let mut writers = BTreeMap::new();
    for id in committed() {
        for step in history.steps(id) {
            if let MicroOp::Wrote(key, value) = step {
                writers.insert((key, value), id);
            }
        }
    }
    let mut found = Vec::new();
    for id in committed() {
        let mut last_read = BTreeMap::new();
        for step in history.steps(id) {
            match step {
                MicroOp::Read(key, saw) => last_read.extend(saw.first().map(|value| (key, *value))),
                MicroOp::Wrote(key, after) => {
                    if let Some(before) = last_read.remove(&key)
                        && let Some(writer) = writers.get(&(key, before)).filter(|writer| **writer != id)
                    {
                        found.push((*writer, id, Dependency::WriteWrite { key, before, after }));
                    }
                }
            }
        }
    }
    found
}

/// Finds a cycle by giving each overwrite a register of its own, on which neither value is intermediate.
pub(super) fn find(history: &Transactions, budget: u64) -> Option<Witness> {
    let overwrites = overwrites(history);
    // In a cycle, some transaction overwrites one that started later.
    if overwrites.iter().all(|(first, second, _)| first < second) {
        return None;
    }
    let mut all_steps = vec![Steps::default(); history.len()];
    for (register, (first, second, _)) in (0..).zip(&overwrites) {
        all_steps[*first as usize].write(register, 1);
        all_steps[*second as usize].read(register, [1]);
        all_steps[*second as usize].write(register, 2);
    }
    let mut separated = Transactions::new(Object::Register);
    for (line, steps) in (1..).zip(&all_steps) {
        separated.add_completed(None, Outcome::Committed, steps, line).ok()?;
    }
    let report = transactions::check(&separated, KeyAssumption::Unknown, budget);
    let (_, cases) = report.anomalies.into_iter().find(|(anomaly, _)| anomaly.kind == Kind::G0)?;
    let Witness::Cycle(mut cycle) = cases.witnesses.into_iter().next()? else { return None };
    for link in &mut cycle {
        if let Dependency::WriteWrite { key: register, .. } = link.dependency {
            let (.., why) = &overwrites[register as usize];
            link.dependency = why.clone();
        }
    }
    Some(Witness::Cycle(cycle))
}
