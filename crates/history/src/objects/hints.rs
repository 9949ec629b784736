//! Hints that say what went wrong with a queue, log or set: elements were reordered, were lost, vanished between
//! two reads, or appeared without having been inserted.
//!
//! The checker works on *calls*, identified by their index in the [`Violation`]. An operation is one call,
//! except that a queue's `drain` has several. Elements are `u32` ids from [`Symbols`].

use netsplit_checker::linear::{End, Verdict};
use netsplit_checker::spec::{self, Specification};

use super::ObjectModel;
use super::report::Violation;
use crate::hints::{Hint, lookalikes};
use crate::parse::{Value, parse_json};
use crate::record::Symbols;

/// The number of elements that a hint lists.
const MAX_LISTED_ELEMENTS: usize = 10;

pub(super) fn find_hints<M: ObjectModel>(
    violation: &Violation<M>,
    max_steps: u64,
    symbols: &mut Symbols,
) -> Vec<Hint> {
    let candidates = [
        wrong_order(violation, max_steps),
        lost_elements(violation, symbols),
        vanished_element(violation, symbols),
        unexpected_element(violation, symbols),
    ];
    candidates.into_iter().flatten().collect()
}

/// Detects a history that would be linearizable if the order of elements did not matter.
fn wrong_order<M: ObjectModel>(violation: &Violation<M>, max_steps: u64) -> Option<Hint> {
    if spec::check(&violation.model.unordered_spec()?, violation.calls, max_steps) != Verdict::Linearizable {
        return None;
    }
    let message = format!(
        "only the ordering is violated. If this {} may return elements in any order, pass --unordered",
        M::MODEL.name()
    );
    Some(Hint { id: "order", line: Some(violation.line()), message })
}

/// Detects elements whose insertion was acknowledged before the final read, but that are missing at the end.
///
/// For a log or set, such an element is missing if the final read does not include it. For a queue, the final read
/// is the last call that found it empty, and an element is missing if no call dequeued it.
fn lost_elements<M: ObjectModel>(violation: &Violation<M>, symbols: &Symbols) -> Option<Hint> {
    let calls = violation.calls;
    let final_read = *successful_reads(violation).last()?;
    let mut observed: Vec<u32> = if M::READS_ALL_ELEMENTS {
        M::observed_elements(&calls[final_read].action)
    } else {
        calls.iter().flat_map(|call| M::observed_elements(&call.action)).collect()
    };
    observed.sort_unstable();

    let mut lost: Vec<u32> = calls
        .iter()
        .filter(|call| matches!(call.end, End::Done(end) if end < calls[final_read].begin))
        .filter_map(|call| M::inserted_element(&call.action))
        .filter(|element| observed.binary_search(element).is_err())
        .collect();
    lost.sort_unstable();
    lost.dedup();

    // Each dequeue with an unknown outcome can account for one missing element.
    let unknown_dequeues = if M::READS_ALL_ELEMENTS {
        0
    } else {
        calls
            .iter()
            .filter(|call| call.end == End::Unknown && M::inserted_element(&call.action).is_none())
            .count()
    };
    if lost.len() <= unknown_dequeues {
        return None;
    }

    let line = violation.lines[final_read].completion;
    let model = M::MODEL.name();
    let evidence = if M::READS_ALL_ELEMENTS {
        format!("missing from the last read of the {model} on line {line}")
    } else {
        format!("never dequeued, although the {model} was empty on line {line}")
    };
    let caveat = match unknown_dequeues {
        0 => String::new(),
        1 => "; an operation with an unknown outcome may have removed some of them".to_owned(),
        count => format!("; {count} operations with unknown outcomes may have removed some of them"),
    };
    let message =
        format!("lost elements (acknowledged, but {evidence}): {}{caveat}", list_elements(&lost, symbols));
    Some(Hint { id: "lost", line: Some(line), message })
}

/// Detects an element of a log or set that one read observed and a later, non-overlapping read did not.
fn vanished_element<M: ObjectModel>(violation: &Violation<M>, symbols: &Symbols) -> Option<Hint> {
    /// An element and the first read to complete that observed it.
    struct Sighting {
        element: u32,
        read: usize,
    }

    if !M::READS_ALL_ELEMENTS {
        return None;
    }
    let Violation { calls, lines, .. } = violation;
    let elements_of = |read: usize| M::observed_elements(&calls[read].action);
    let reads = successful_reads(violation);
    let mut reads_by_completion = reads.clone();
    reads_by_completion.sort_by_key(|&read| calls[read].end.position());
    let mut reads_by_completion = reads_by_completion.into_iter().peekable();

    // The elements observed by reads that completed before the current read began, sorted by element.
    let mut sightings: Vec<Sighting> = Vec::new();
    for (index, &read) in reads.iter().enumerate() {
        let precedes_read = |&other: &usize| calls[other].end.position() < Some(calls[read].begin);
        while let Some(earlier_read) = reads_by_completion.next_if(precedes_read) {
            sightings.extend(
                elements_of(earlier_read).into_iter().map(|element| Sighting { element, read: earlier_read }),
            );
            sightings.sort_by_key(|sighting| sighting.element);
            sightings.dedup_by_key(|sighting| sighting.element);
        }
        let present = elements_of(read);
        let mut vanished =
            sightings.iter().filter(|sighting| present.binary_search(&sighting.element).is_err());
        let Some(first) = vanished.next() else { continue };

        let line = lines[read].completion;
        let mut message = format!(
            "element {} is present on line {}, missing on line {line}",
            symbols.display(first.element),
            lines[first.read].completion
        );
        let later_reads = &reads[index + 1..];
        if let Some(&later_read) =
            later_reads.iter().find(|&&read| elements_of(read).contains(&first.element))
        {
            message += &format!(", and present again on line {}", lines[later_read].completion);
        }
        let other_count = vanished.count();
        if other_count > 0 {
            message += &format!(" ({other_count} more disappeared in the same read)");
        }
        return Some(Hint { id: "vanished", line: Some(line), message });
    }
    None
}

/// Detects that the violating operation observed an element that cannot have been inserted. There is a hint if
/// an insertion of the element was recorded as failed, or if the same value was inserted with another type.
fn unexpected_element<M: ObjectModel>(violation: &Violation<M>, symbols: &mut Symbols) -> Option<Hint> {
    let calls = violation.calls;
    // Pairs of an element and a call that inserts it, sorted for binary search.
    let mut insertions: Vec<(u32, usize)> = calls
        .iter()
        .enumerate()
        .filter_map(|(index, call)| Some((M::inserted_element(&call.action)?, index)))
        .collect();
    insertions.sort_unstable();
    let calls_inserting = |element: u32| {
        let start = insertions.partition_point(|&(other, _)| other < element);
        insertions[start..].iter().take_while(move |&&(other, _)| other == element).map(|&(_, call)| call)
    };

    let has_failed = |call: usize| matches!(calls[call].end, End::Failed(_));
    // Find an observed element whose insertions all failed. This includes one with no insertion at all.
    let element = calls[violation.operation_calls(violation.violating_call)]
        .iter()
        .flat_map(|call| M::observed_elements(&call.action))
        .find(|&element| calls_inserting(element).all(has_failed))?;
    if let Some(failed_call) = calls_inserting(element).next() {
        return Some(Hint::failed_write_observed(violation.line(), violation.lines[failed_call].completion));
    }

    let text = symbols.text(element);
    let observed = parse_json(&text).unwrap_or(Value::String(text));
    let was_inserted = |value: &Value| calls_inserting(symbols.intern(value)).next().is_some();
    let lookalike = lookalikes(&observed).into_iter().find(was_inserted)?;
    Some(Hint::type_mismatch(violation.line(), &observed, &lookalike))
}

/// Returns the calls that succeeded and did not modify the object, in order of invocation.
fn successful_reads<M: ObjectModel>(violation: &Violation<M>) -> Vec<usize> {
    let specification = violation.model.spec();
    let is_successful_read = |&index: &usize| {
        let call = &violation.calls[index];
        matches!(call.end, End::Done(_)) && specification.is_read_only(&call.action)
    };
    (0..violation.calls.len()).filter(is_successful_read).collect()
}

fn list_elements(elements: &[u32], symbols: &Symbols) -> String {
    let listed: Vec<String> =
        elements.iter().take(MAX_LISTED_ELEMENTS).map(|&element| symbols.display(element)).collect();
    match elements.len() - listed.len() {
        0 => listed.join(", "),
        omitted => format!("{} and {omitted} more", listed.join(", ")),
    }
}
