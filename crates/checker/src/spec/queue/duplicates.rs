//! Which of several equal elements came out when: so that each was in the queue for as short a time as possible.

use std::collections::{BTreeSet, VecDeque};

use super::super::{Known, OPEN};
use super::Action;

/// Pairs operations that put equal elements in with those that took them out. What is left over was not taken, or never went
/// in. Nothing if it does not come out.
pub(super) fn pairs(
    calls: &[Known<Action>],
    puts: &[usize],
    takes: &[usize],
) -> Option<Vec<(usize, Option<usize>)>> {
    let mut events: Vec<(u32, bool, usize)> = Vec::new();
    for (those, out) in [(puts, false), (takes, true)] {
        for call in those {
            events.push((calls[*call].begin, out, *call));
            events.extend((calls[*call].end != OPEN).then_some((calls[*call].end, out, *call)));
        }
    }
    events.sort_unstable();
    let mut pairs = Vec::with_capacity(puts.len());
    // Elements that are certainly there, by age; those that may have gone in, by the end of that; those that may never have.
    let (mut there, mut coming, mut doubtful) = (VecDeque::new(), BTreeSet::new(), Vec::new());
    // Who takes one, by when they must have it.
    let mut waiting = BTreeSet::new();
    for (position, out, call) in events {
        let Known { begin, end, .. } = calls[call];
        match (out, position == begin) {
            (false, true) if end == OPEN => doubtful.push(call),
            (false, true) => drop(coming.insert((end, call))),
            (false, false) if coming.remove(&(end, call)) => match waiting.pop_first() {
                Some((_, took)) => pairs.push((call, Some(took))),
                None => there.push_back(call),
            },
            (true, true) => match there.pop_front() {
                Some(put) => pairs.push((put, Some(call))),
                None => drop(waiting.insert((end, call))),
            },
            (true, false) if waiting.remove(&(end, call)) => {
                let put = coming.pop_first().map(|(_, put)| put).or_else(|| doubtful.pop())?;
                pairs.push((put, Some(call)));
            }
            _ => {}
        }
    }
    pairs.extend(there.into_iter().map(|put| (put, None)));
    Some(pairs)
}
