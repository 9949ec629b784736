//! What a single read, or a few on one key, shows without any cycle.

use std::collections::BTreeMap;
use std::mem::discriminant;

use super::anomaly::{Anomaly, Kind};
use super::history::{Act, Branch, Did, NONE, Object, Outcome, SEVERAL, Transactions, Write};
use super::judge::Found;
use super::witness::Witness;

/// All that there are.
pub(super) fn all(of: &Transactions, found: &mut Found) {
    let later = overwritten(of);
    let flaws = if of.object == Object::List { flaws(of) } else { BTreeMap::new() };
    for transaction in of.done() {
        let acts = of.by_key(transaction);
        for own in acts.chunk_by(|a, b| of.key(*a) == of.key(*b)) {
            own_steps(of, transaction, own, found);
            for act in own.iter().filter(|act| !matches!(act, Act::Write(_))) {
                match act {
                    Act::List { branch, length } => {
                        let flaws = flaws.get(branch).map_or(&[][..], |flaws| flaws);
                        list(of, transaction, (*branch, *length), flaws, found);
                    }
                    Act::Register { write, .. } if !of.untouched(*write) => {
                        register(of, transaction, *write, found)
                    }
                    _ => {}
                }
                between(of, transaction, *act, &later, found);
            }
        }
    }
    if of.object == Object::List {
        orders(of, found);
    }
    lost(of, found);
}

/// The writes over which their own transactions wrote.
fn overwritten(of: &Transactions) -> Vec<bool> {
    let mut later = vec![false; of.writes.len()];
    for transaction in 0..of.txns.len() as u32 {
        let acts = of.by_key(transaction);
        for own in acts.chunk_by(|a, b| of.key(*a) == of.key(*b)) {
            let writes =
                own.iter().filter_map(|act| if let Act::Write(write) = act { Some(*write) } else { None });
            // A register may get a value again: what it has in the end is there for others.
            let last = writes.clone().next_back();
            writes.filter(|write| Some(*write) != last).for_each(|write| later[write as usize] = true);
        }
    }
    later
}

/// What a transaction reads must fit its own earlier steps, and must not be what it only writes later. These are all of its
/// steps on one key.
pub(super) fn own_steps(of: &Transactions, reader: u32, own: &[Act], found: &mut Found) {
    // Where it read the key last.
    let mut last: Option<usize> = None;
    for (at, act) in own.iter().enumerate() {
        let Did::Read(key, saw) = of.did(*act) else { continue };
        let before = last.replace(at);
        let later = |act: &Act| match (of.did(*act), act) {
            (Did::Wrote(_, value), Act::Write(write)) => {
                let wrote = |act: &Act| matches!(act, Act::Write(other) if other == write);
                let only = of.writes[*write as usize].by != SEVERAL && saw.contains(&value);
                (only && !own[..at].iter().any(wrote)).then_some(value)
            }
            _ => None,
        };
        if let Some(value) = own[at + 1..].iter().find_map(later) {
            found.add(Anomaly::of(Kind::FutureRead), || Witness::Future { reader, key, value });
            continue;
        }
        let mut expected: Vec<u32> = Vec::new();
        for act in &own[before.unwrap_or(0)..at] {
            match of.did(*act) {
                Did::Read(_, saw) => expected.extend(saw),
                Did::Wrote(_, value) if of.object == Object::Register => expected = vec![value],
                Did::Wrote(_, value) => expected.push(value),
            }
        }
        // Of a list that it did not read before, only the end is known.
        let whole = before.is_some() || of.object == Object::Register;
        if at > 0 && if whole { saw != expected } else { !saw.ends_with(&expected) } {
            let saw = saw.to_vec();
            found.add(Anomaly::of(Kind::Internal), || Witness::Internal {
                reader,
                key,
                saw,
                expected,
                whole,
            });
        }
    }
}

/// What is wrong with an element of a list that was read.
#[derive(Clone, Copy, Debug)]
enum Flaw {
    /// Its writer failed.
    Failed(u32),
    /// Nobody wrote it.
    Garbage,
    /// It is there a second time.
    Twice,
}

/// The first element of each branch with which each of these things is wrong, and its place.
fn flaws(of: &Transactions) -> BTreeMap<u32, Vec<(u32, Flaw)>> {
    let mut all: BTreeMap<u32, Vec<(u32, Flaw)>> = BTreeMap::new();
    let mut seen = vec![NONE; of.writes.len()];
    for (branch, Branch { key, list, .. }) in of.branches.iter().enumerate() {
        let branch = branch as u32;
        for (place, value) in list.iter().enumerate() {
            let flaw = match of.write_of(*key, *value) {
                None => Flaw::Garbage,
                Some(write) if core::mem::replace(&mut seen[write as usize], branch) == branch => Flaw::Twice,
                Some(write) => match of.failed(write) {
                    Some(writer) => Flaw::Failed(writer),
                    None => continue,
                },
            };
            let known = all.entry(branch).or_default();
            if known.iter().all(|(_, other)| discriminant(other) != discriminant(&flaw)) {
                known.push((place as u32, flaw));
            }
        }
    }
    all
}

fn list(
    of: &Transactions,
    reader: u32,
    (branch, length): (u32, u32),
    flaws: &[(u32, Flaw)],
    found: &mut Found,
) {
    let Branch { key, list, .. } = &of.branches[branch as usize];
    let key = of.keys[*key as usize].name;
    for (place, flaw) in flaws.iter().filter(|(place, _)| *place < length) {
        let value = list[*place as usize];
        let (kind, witness) = match *flaw {
            Flaw::Failed(writer) => (Kind::G1a, Witness::Failed { reader, key, value, writer }),
            Flaw::Garbage => (Kind::GarbageRead, Witness::Garbage { reader, key, value }),
            Flaw::Twice => (Kind::DuplicateElements, Witness::Duplicate { reader, key, value }),
        };
        found.add(Anomaly::of(kind), || witness);
    }
}

fn register(of: &Transactions, reader: u32, write: u32, found: &mut Found) {
    let Write { key, value, by, .. } = of.writes[write as usize];
    let key = of.keys[key as usize].name;
    match (by, of.failed(write)) {
        (NONE, _) => found.unwritten.add(reader, key, value),
        (SEVERAL, _) => found.ambiguous.add(reader, key, value),
        (_, Some(writer)) => {
            found.add(Anomaly::of(Kind::G1a), || Witness::Failed { reader, key, value, writer })
        }
        _ => {}
    }
}

/// What was read had been written over by its own writer.
fn between(of: &Transactions, reader: u32, act: Act, later: &[bool], found: &mut Found) {
    let (index, Did::Read(key, [.., value])) = (of.key(act), of.did(act)) else { return };
    let Some(write) = of.write_of(index, *value).filter(|write| later[*write as usize]) else { return };
    let writer = of.writer(write);
    if writer != NONE && writer != reader {
        found.add(Anomaly::of(Kind::G1b), || Witness::Intermediate { reader, key, value: *value, writer });
    }
}

/// Lists that contradict the longest one of their key, and elements that stand behind failed ones.
fn orders(of: &Transactions, found: &mut Found) {
    for Branch { key, list, by } in &of.branches {
        let main = &of.branches[of.keys[*key as usize].main as usize];
        let name = of.keys[*key as usize].name;
        if !main.list.starts_with(list) {
            found.add(Anomaly::of(Kind::IncompatibleOrder), || Witness::Orders {
                key: name,
                reads: [(*by, list.clone()), (main.by, main.list.clone())],
            });
        }
    }
    for (index, key) in of.keys.iter().enumerate() {
        let mut failed = None;
        for value in of.branches.get(key.main as usize).map_or(&[][..], |main| &main.list) {
            let Some(write) = of.write_of(index as u32, *value) else { continue };
            let writer = of.writer(write);
            if let Some(writer) = of.failed(write) {
                failed = Some((writer, *value));
            } else if writer != NONE
                && of.txns[writer as usize].outcome == Outcome::Done
                && let Some(failed) = failed.take()
            {
                let witness = || Witness::Dirty { key: key.name, failed, stayed: (writer, *value) };
                found.add(Anomaly::of(Kind::DirtyUpdate), witness);
            }
        }
    }
}

/// Transactions that saw the same version of a key before they wrote it.
fn lost(of: &Transactions, found: &mut Found) {
    // Key, what was seen, who saw it, and by which step.
    let mut all: Vec<(u32, (u32, u32), u32, Act)> = Vec::new();
    for transaction in of.done() {
        let acts = of.by_key(transaction);
        for own in acts.chunk_by(|a, b| of.key(*a) == of.key(*b)) {
            let act = own[0];
            let saw = match &act {
                Act::Write(_) => continue,
                Act::Register { write, .. } if *write != NONE && of.writes[*write as usize].by == SEVERAL => {
                    continue;
                }
                Act::Register { write, .. } => (0, *write),
                // The same list may have been read of two branches.
                Act::List { length: 0, .. } => (0, 0),
                Act::List { branch, length } => {
                    (of.branches[*branch as usize].list[*length as usize - 1], *length)
                }
            };
            if own.iter().any(|act| matches!(act, Act::Write(_))) {
                all.push((of.key(act), saw, transaction, act));
            }
        }
    }
    all.sort_unstable_by_key(|(key, saw, transaction, _)| (*key, *saw, *transaction));
    for group in all.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1)).filter(|group| group.len() > 1) {
        let Did::Read(key, saw) = of.did(group[0].3) else { continue };
        found.add(Anomaly::of(Kind::LostUpdate), || Witness::Lost {
            key,
            saw: saw.to_vec(),
            writers: group.iter().map(|(_, _, writer, _)| *writer).collect(),
        });
    }
}
