//! Finds the anomalies that need no dependency graph, such as aborted reads and lost updates.
//!
//! G1a is an aborted read and G1b an intermediate read; see [`Kind`]. A [`Branch`] is a list that was read,
//! shared by the reads of its prefixes.

use std::collections::BTreeMap;
use std::mem::discriminant;

use super::anomaly::{Anomaly, Kind};
use super::check::Report;
use super::history::{Branch, MicroOp, NONE, Object, Outcome, SEVERAL, StoredOp, Transactions, Write};
use super::witness::Witness;

/// Adds every such anomaly in `history` to `report`.
pub(super) fn find_all(history: &Transactions, report: &mut Report) {
    let is_intermediate = intermediate_writes(history);
    let flaws = if history.object == Object::List { find_flaws(history) } else { BTreeMap::new() };
    for transaction in history.committed() {
        let ops = history.ops_by_key(transaction);
        for key_ops in ops.chunk_by(|a, b| history.key_of(*a) == history.key_of(*b)) {
            check_internal(history, transaction, key_ops, report);
            for op in key_ops.iter().filter(|op| !matches!(op, StoredOp::Write(_))) {
                match op {
                    StoredOp::List { branch, length } => {
                        let flaws = flaws.get(branch).map_or(&[][..], |flaws| flaws);
                        check_list_read(history, transaction, *branch, *length, flaws, report);
                    }
                    StoredOp::Register { write, .. } if !history.is_initial(*write) => {
                        check_register_read(history, transaction, *write, report)
                    }
                    _ => {}
                }
                check_intermediate_read(history, transaction, *op, &is_intermediate, report);
            }
        }
    }
    if history.object == Object::List {
        check_list_orders(history, report);
    }
    find_lost_updates(history, report);
}

/// Returns, for each write, whether its own transaction wrote the key again afterward.
fn intermediate_writes(history: &Transactions) -> Vec<bool> {
    let mut is_intermediate = vec![false; history.writes.len()];
    for transaction in 0..history.txns.len() as u32 {
        let ops = history.ops_by_key(transaction);
        for key_ops in ops.chunk_by(|a, b| history.key_of(*a) == history.key_of(*b)) {
            let writes = key_ops
                .iter()
                .filter_map(|op| if let StoredOp::Write(write) = op { Some(*write) } else { None });
            // A transaction may write the same register value twice. Its final value is never intermediate.
            let last = writes.clone().next_back();
            writes
                .filter(|write| Some(*write) != last)
                .for_each(|write| is_intermediate[write as usize] = true);
        }
    }
    is_intermediate
}

/// Checks that a transaction's reads of one key agree with its own earlier operations and do not return its
/// later writes.
pub(super) fn check_internal(history: &Transactions, reader: u32, key_ops: &[StoredOp], report: &mut Report) {
    let mut last_read: Option<usize> = None;
    for (index, op) in key_ops.iter().enumerate() {
        let MicroOp::Read(key, result) = history.micro_op(*op) else { continue };
        let previous_read = last_read.replace(index);
        let future_value = |op: &StoredOp| match (history.micro_op(*op), op) {
            (MicroOp::Wrote(_, value), StoredOp::Write(write)) => {
                let is_same_write = |op: &StoredOp| matches!(op, StoredOp::Write(other) if other == write);
                let is_only_source =
                    history.writes[*write as usize].writer != SEVERAL && result.contains(&value);
                (is_only_source && !key_ops[..index].iter().any(is_same_write)).then_some(value)
            }
            _ => None,
        };
        if let Some(value) = key_ops[index + 1..].iter().find_map(future_value) {
            report.add(Anomaly::from_data(Kind::FutureRead), || Witness::Future { reader, key, value });
            continue;
        }
        let mut expected: Vec<u32> = Vec::new();
        for op in &key_ops[previous_read.unwrap_or(0)..index] {
            match history.micro_op(*op) {
                MicroOp::Read(_, result) => expected.extend(result),
                MicroOp::Wrote(_, value) if history.object == Object::Register => expected = vec![value],
                MicroOp::Wrote(_, value) => expected.push(value),
            }
        }
        // If the transaction has not read the list before, only the suffix that it appended is predictable.
        let is_whole = previous_read.is_some() || history.object == Object::Register;
        let is_consistent = if is_whole { result == expected } else { result.ends_with(&expected) };
        if index > 0 && !is_consistent {
            let result = result.to_vec();
            report.add(Anomaly::from_data(Kind::Internal), || Witness::Internal {
                reader,
                key,
                result,
                expected,
                is_whole,
            });
        }
    }
}

/// A problem with an element of a list that was read.
#[derive(Clone, Copy, Debug)]
enum Flaw {
    /// This failed transaction appended it.
    Failed(u32),
    /// No transaction appended it.
    Garbage,
    /// It already occurs earlier in the list.
    Duplicate,
}

/// Returns, for each branch, the first flaw of each type with its index in the list.
fn find_flaws(history: &Transactions) -> BTreeMap<u32, Vec<(u32, Flaw)>> {
    let mut flaws: BTreeMap<u32, Vec<(u32, Flaw)>> = BTreeMap::new();
    let mut last_seen_in = vec![NONE; history.writes.len()];
    for (branch, Branch { key, list, .. }) in history.branches.iter().enumerate() {
        let branch = branch as u32;
        for (index, value) in list.iter().enumerate() {
            let flaw = match history.write_of(*key, *value) {
                None => Flaw::Garbage,
                Some(write) if last_seen_in[write as usize] == branch => Flaw::Duplicate,
                Some(write) => {
                    last_seen_in[write as usize] = branch;
                    let Some(writer) = history.failed_writer(write) else { continue };
                    Flaw::Failed(writer)
                }
            };
            let branch_flaws = flaws.entry(branch).or_default();
            if branch_flaws.iter().all(|(_, other)| discriminant(other) != discriminant(&flaw)) {
                branch_flaws.push((index as u32, flaw));
            }
        }
    }
    flaws
}

fn check_list_read(
    history: &Transactions,
    reader: u32,
    branch: u32,
    length: u32,
    flaws: &[(u32, Flaw)],
    report: &mut Report,
) {
    let Branch { key: key_index, list, .. } = &history.branches[branch as usize];
    let key = history.keys[*key_index as usize].id;
    for (index, flaw) in flaws.iter().filter(|(index, _)| *index < length) {
        let value = list[*index as usize];
        let (kind, witness) = match *flaw {
            Flaw::Failed(writer) => (Kind::G1a, Witness::Failed { reader, key, value, writer }),
            Flaw::Garbage => (Kind::GarbageRead, Witness::Garbage { reader, key, value }),
            Flaw::Duplicate => (Kind::DuplicateElements, Witness::Duplicate { reader, key, value }),
        };
        report.add(Anomaly::from_data(kind), || witness);
    }
}

fn check_register_read(history: &Transactions, reader: u32, write: u32, report: &mut Report) {
    let Write { key: key_index, value, writer, .. } = history.writes[write as usize];
    let key = history.keys[key_index as usize].id;
    match (writer, history.failed_writer(write)) {
        (NONE, _) => report.unwritten.add(reader, key, value),
        (SEVERAL, _) => report.ambiguous.add(reader, key, value),
        (_, Some(writer)) => {
            report.add(Anomaly::from_data(Kind::G1a), || Witness::Failed { reader, key, value, writer })
        }
        _ => {}
    }
}

/// Reports G1b if `op` read another transaction's intermediate write.
fn check_intermediate_read(
    history: &Transactions,
    reader: u32,
    op: StoredOp,
    is_intermediate: &[bool],
    report: &mut Report,
) {
    let MicroOp::Read(key, [.., value]) = history.micro_op(op) else { return };
    let key_index = history.key_of(op);
    let Some(write) = history.write_of(key_index, *value).filter(|write| is_intermediate[*write as usize])
    else {
        return;
    };
    let writer = history.writer(write);
    if writer != NONE && writer != reader {
        report.add(Anomaly::from_data(Kind::G1b), || Witness::Intermediate {
            reader,
            key,
            value: *value,
            writer,
        });
    }
}

/// Reports reads that are not a prefix of their key's longest list, and committed appends that follow failed
/// ones.
fn check_list_orders(history: &Transactions, report: &mut Report) {
    for Branch { key, list, reader } in &history.branches {
        let longest = &history.branches[history.keys[*key as usize].longest as usize];
        let key_id = history.keys[*key as usize].id;
        if !longest.list.starts_with(list) {
            report.add(Anomaly::from_data(Kind::IncompatibleOrder), || Witness::Orders {
                key: key_id,
                reads: [(*reader, list.clone()), (longest.reader, longest.list.clone())],
            });
        }
    }
    for (index, key) in history.keys.iter().enumerate() {
        // The latest failed append that no committed append has followed yet, as `(writer, element)`.
        let mut failed = None;
        for value in history.branches.get(key.longest as usize).map_or(&[][..], |longest| &longest.list) {
            let Some(write) = history.write_of(index as u32, *value) else { continue };
            let writer = history.writer(write);
            if let Some(writer) = history.failed_writer(write) {
                failed = Some((writer, *value));
            } else if writer != NONE
                && history.txns[writer as usize].outcome == Outcome::Committed
                && let Some(failed) = failed.take()
            {
                let witness = || Witness::Dirty { key: key.id, failed, committed: (writer, *value) };
                report.add(Anomaly::from_data(Kind::DirtyUpdate), witness);
            }
        }
    }
}

/// A transaction whose first operation on a key is a read, and that also writes the key.
struct ReadModifyWrite {
    key: u32,
    /// The version that was read: `(0, write)` for a register, `(last element, length)` for a list.
    version: (u32, u32),
    transaction: u32,
    read: StoredOp,
}

/// Reports groups of transactions that read the same version of a key and then wrote the key.
fn find_lost_updates(history: &Transactions, report: &mut Report) {
    let mut updates = Vec::new();
    for transaction in history.committed() {
        let ops = history.ops_by_key(transaction);
        for key_ops in ops.chunk_by(|a, b| history.key_of(*a) == history.key_of(*b)) {
            let op = key_ops[0];
            let version = match &op {
                StoredOp::Write(_) => continue,
                // A value with several sources does not identify one version.
                StoredOp::Register { write, .. }
                    if *write != NONE && history.writes[*write as usize].writer == SEVERAL =>
                {
                    continue;
                }
                StoredOp::Register { write, .. } => (0, *write),
                // Equal lists can be prefixes of different branches, so the branch cannot identify the
                // version.
                StoredOp::List { length: 0, .. } => (0, 0),
                StoredOp::List { branch, length } => {
                    (history.branches[*branch as usize].list[*length as usize - 1], *length)
                }
            };
            if key_ops.iter().any(|op| matches!(op, StoredOp::Write(_))) {
                updates.push(ReadModifyWrite { key: history.key_of(op), version, transaction, read: op });
            }
        }
    }
    updates.sort_unstable_by_key(|update| (update.key, update.version, update.transaction));
    let groups = updates.chunk_by(|a, b| (a.key, a.version) == (b.key, b.version));
    for group in groups.filter(|group| group.len() > 1) {
        let MicroOp::Read(key, saw) = history.micro_op(group[0].read) else { continue };
        report.add(Anomaly::from_data(Kind::LostUpdate), || Witness::Lost {
            key,
            result: saw.to_vec(),
            writers: group.iter().map(|update| update.transaction).collect(),
        });
    }
}
