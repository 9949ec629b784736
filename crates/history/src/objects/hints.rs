//! What may lie behind a violation: elements that got lost, that vanish, or that were never there in this form.

use netsplit_checker::linear::{End, Verdict};
use netsplit_checker::spec::{Call, Specification, check};

use super::super::hints::{self as common, Hint};
use super::super::reader;
use super::super::value::Value;
use super::super::words::Words;
use super::report::Object;
use super::{Action, Form};

/// Elements that are named.
const NAMED: usize = 10;

/// All for the operation with whose end an object became inexplicable.
pub(super) fn all<F: Form>(of: &Object<F>, op: usize, steps: u64, words: &mut Words) -> Vec<Hint> {
    let hints = [order(of, op, steps), lost(of, words), vanished(of, words), unknown(of, op, words)];
    hints.into_iter().flatten().collect()
}

/// Only the order of the elements is wrong.
fn order<F: Form>(of: &Object<F>, op: usize, steps: u64) -> Option<Hint> {
    let fine = check(&of.form.looser()?, of.calls, steps) == Verdict::Linearizable;
    let sentence = format!(
        "only the order is broken: if elements may come out of this {} in any order, all is explained (--unordered)",
        F::MODEL
    );
    fine.then_some(Hint { id: "order", line: Some(of.lines[op].1), sentence })
}

/// The first elements of these, and how many more there are.
fn names(elements: &[u32], words: &Words) -> String {
    let named: Vec<String> = elements.iter().take(NAMED).map(|element| words.plain(*element)).collect();
    match elements.len().saturating_sub(NAMED) {
        0 => named.join(", "),
        more => format!("{} and {more} more", named.join(", ")),
    }
}

/// What was acknowledged and is not there in the end.
fn lost<F: Form>(of: &Object<F>, words: &Words) -> Option<Hint> {
    let spec = of.form.spec();
    let done = |call: usize| matches!(of.calls[call].end, End::Done(_));
    let looks = |call: &usize| done(*call) && spec.observes(&of.calls[*call].action);
    let look = (0..of.calls.len()).rev().find(looks)?;
    let mut there: Vec<u32> = if F::WHOLE {
        F::found(&of.calls[look].action)
    } else {
        of.calls.iter().flat_map(|call| F::found(&call.action)).collect()
    };
    there.sort_unstable();
    let mut lost: Vec<u32> = Vec::new();
    for call in of.calls {
        if let End::Done(end) = call.end
            && end < of.calls[look].begin
            && let Some(element) = F::element(&mut call.action.clone())
            && there.binary_search(element).is_err()
        {
            lost.push(*element);
        }
    }
    lost.sort_unstable();
    lost.dedup();
    let line = of.lines[look].1;
    // Whoever was not answered may have taken one of them.
    let takes =
        |call: &&Call<Action<F>>| call.end == End::Unknown && F::element(&mut call.action.clone()).is_none();
    let (place, doubt) = if F::WHOLE {
        (format!("not there in line {line}, where this {} was read for the last time", F::MODEL), 0)
    } else {
        let count = of.calls.iter().filter(takes).count();
        if lost.len() <= count {
            return None;
        }
        (format!("never taken, though this {} was empty in line {line}", F::MODEL), count)
    };
    let doubt = match doubt {
        0 => String::new(),
        1 => "; one operation that was not answered may have taken some of them".to_owned(),
        count => format!("; {count} operations that were not answered may have taken some of them"),
    };
    let sentence = format!("lost: acknowledged and {place}: {}{doubt}", names(&lost, words));
    (!lost.is_empty()).then_some(Hint { id: "lost", line: Some(line), sentence })
}

/// What was there, and then was not.
fn vanished<F: Form>(of: &Object<F>, words: &Words) -> Option<Hint> {
    let end = |call: usize| if let End::Done(end) = of.calls[call].end { Some(end) } else { None };
    let reads =
        |call: &usize| F::WHOLE && end(*call).is_some() && of.form.spec().observes(&of.calls[*call].action);
    let reads: Vec<usize> = (0..of.calls.len()).filter(reads).collect();
    let mut ended = reads.clone();
    ended.sort_by_key(|read| end(*read));
    let mut ended = ended.into_iter().peekable();
    // What was seen before, by its number, and by whom.
    let mut known: Vec<(u32, usize)> = Vec::new();
    for (at, read) in reads.iter().enumerate() {
        while let Some(before) = ended.next_if(|before| end(*before) < Some(of.calls[*read].begin)) {
            known.extend(F::found(&of.calls[before].action).into_iter().map(|element| (element, before)));
            known.sort_by_key(|known| known.0);
            known.dedup_by_key(|known| known.0);
        }
        let there = F::found(&of.calls[*read].action);
        let gone = |known: &&(u32, usize)| there.binary_search(&known.0).is_err();
        let Some((element, before)) = known.iter().find(gone) else { continue };
        let more = known.iter().filter(gone).count() - 1;
        let again = reads[at + 1..].iter().find(|read| F::found(&of.calls[**read].action).contains(element));
        let again =
            again.map_or_else(String::new, |read| format!(", and there again in line {}", of.lines[*read].1));
        let more = if more == 0 { String::new() } else { format!(" ({more} more are gone there)") };
        let (seen, line) = (of.lines[*before].1, of.lines[*read].1);
        let element = words.plain(*element);
        let sentence =
            format!("vanished: {element} is there in line {seen}, gone in line {line}{again}{more}");
        return Some(Hint { id: "vanished", line: Some(line), sentence });
    }
    None
}

/// What was found and never went in; or it did, and failed, or is of another kind.
fn unknown<F: Form>(of: &Object<F>, op: usize, words: &mut Words) -> Option<Hint> {
    let mut puts: Vec<(u32, usize)> = Vec::new();
    for (at, call) in of.calls.iter().enumerate() {
        puts.extend(F::element(&mut call.action.clone()).map(|element| (*element, at)));
    }
    puts.sort_unstable();
    let of_element = |element: u32| {
        let from = puts.partition_point(|put| put.0 < element);
        puts[from..].iter().take_while(move |put| put.0 == element).map(|put| put.1)
    };
    let failed = |call: usize| matches!(of.calls[call].end, End::Failed(_));
    let strange = |element: &u32| of_element(*element).all(failed);
    let request = of.calls.iter().enumerate().filter(|(_, call)| call.begin == of.calls[op].begin);
    let found: Vec<u32> = request.flat_map(|(_, call)| F::found(&call.action)).collect();
    let element = found.into_iter().find(strange)?;
    let line = of.lines[op].1;
    if let Some(call) = of_element(element).next() {
        return Some(common::failed_was_seen(line, of.lines[call].1));
    }
    let text = words.text(element);
    let read = reader::json(&text).unwrap_or(Value::Text(text));
    let twin =
        common::twins(&read).into_iter().find(|twin| of_element(words.number(twin)).next().is_some())?;
    Some(common::other_kind_of(line, &read, &twin))
}
