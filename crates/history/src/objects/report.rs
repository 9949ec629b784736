//! What came of objects, for the report.

use netsplit_checker::linear::{End, Verdict};
use netsplit_checker::spec::witness::{self, witness};
use netsplit_checker::spec::{Call, OPEN, Specification, check};

use super::super::hints::{self as common, Hint};
use super::super::process::Processes;
use super::super::report::{Did, Report, Shown, Undecided, Violated, Witness};
use super::super::words::Words;
use super::judge::{Lines, MOST};
use super::{Action, Form, Judge, hints};

/// Objects whose violation is explained; the others are named.
const EXPLAINED: usize = 10;

/// So many elements of a drain are shown as they are.
const LONG: usize = 10;

/// The operations on an object, and where they are told.
pub(super) struct Object<'a, F: Form> {
    pub form: &'a F,
    pub calls: &'a [Call<Action<F>>],
    pub lines: &'a [Lines],
}

impl<F: Form> Judge<F> {
    /// The report on so many lines.
    pub(in super::super) fn report(&mut self, steps: u64, lines: u64) -> Report<'_> {
        self.close();
        let (mut violations, mut undecided, mut found) = (Vec::new(), Vec::new(), Vec::new());
        let spec = self.form.spec();
        let keys = self.keys.len();
        for key in core::mem::take(&mut self.keys) {
            if key.over {
                let sentence = format!("more than {MOST} operations");
                undecided.push(Undecided { key: key.name, id: "too_many", sentence });
                continue;
            }
            let (calls, lines): (Vec<Call<Action<F>>>, Vec<Lines>) = key.calls.into_iter().unzip();
            let op = match check(&spec, &calls, steps) {
                Verdict::Linearizable => continue,
                Verdict::Undecided => {
                    let sentence = format!("{steps} steps did not do (--steps)");
                    undecided.push(Undecided { key: key.name, id: "budget", sentence });
                    continue;
                }
                Verdict::Violated { op } => op,
            };
            let object = Object { form: &self.form, calls: &calls, lines: &lines };
            let mut why = None;
            if violations.len() < EXPLAINED {
                let fewest = witness(&spec, &calls, op, steps);
                found.extend(hints::all(&object, op, steps, &mut self.words));
                why = fewest.map(|fewest| object.witness(&fewest, op, &self.clients.processes, &self.words));
            }
            violations.push(Violated {
                key: key.name,
                line: lines[op].1,
                process: calls[op].process,
                words: object.did(op, OPEN, &self.words).words,
                witness: why,
            });
        }
        violations.sort_by_key(|violation| violation.line);
        found.sort_by_key(|hint| hint.line);
        let mut hints: Vec<Hint> = common::times(&self.clients.times).into_iter().collect();
        hints.extend((self.counts.saw == 0).then(common::nothing_seen));
        for hint in found {
            if hints.iter().all(|other| other.id != hint.id) {
                hints.push(hint);
            }
        }
        Report {
            model: F::MODEL,
            counts: self.counts,
            processes: &self.clients.processes,
            keys,
            steps,
            lines,
            hints,
            violations,
            undecided,
        }
    }
}

impl<F: Form> Object<'_, F> {
    /// All operations that the same request stands for.
    fn request(&self, call: usize) -> core::ops::Range<usize> {
        let begin = self.calls[call].begin;
        let from = self.calls.partition_point(|other| other.begin < begin);
        from..from + self.calls[from..].partition_point(|other| other.begin == begin)
    }

    /// What the request of an operation did, as far as it was known at a position.
    fn did(&self, call: usize, at: u32, words: &Words) -> Did {
        let all: Vec<&Action<F>> = self.calls[self.request(call)].iter().map(|call| &call.action).collect();
        let answered = matches!(self.calls[call].end, End::Done(end) if end <= at);
        let spec = self.form.spec();
        match all.last().and_then(|last| spec.unanswered(last)).filter(|_| !answered) {
            Some(open) => self.form.told(&[&open], words),
            None => self.form.told(&all, words),
        }
    }

    /// The witness of what became inexplicable with the end of an operation; a request is one operation of it.
    fn witness(&self, of: &witness::Witness, op: usize, processes: &Processes, words: &Words) -> Witness {
        let at = self.calls[op].end.at().unwrap_or(OPEN);
        let mut requests: Vec<usize> = of.calls.iter().map(|call| self.request(*call).start).collect();
        requests.dedup();
        let place = |place: usize| {
            let first = self.request(of.calls[place]).start;
            requests.iter().position(|request| *request == first).unwrap_or(0)
        };
        let (last, start) = (place(of.last), of.start.map(place));
        let shown = |(number, call): (usize, &usize)| {
            let Call { process, end, .. } = self.calls[*call];
            let (begin, line) = self.lines[*call];
            let end = matches!(end, End::Done(end) if end <= at).then_some(line);
            let mut did = self.did(*call, at, words);
            // Of a long drain, what the others contradict.
            let request = self.request(*call);
            let kept = of.calls.iter().filter(|call| request.contains(call));
            let kept: Vec<&Action<F>> = kept.map(|call| &self.calls[*call].action).collect();
            if end.is_some() && request.len() > LONG && kept.len() < request.len() {
                let others = request.len() - kept.len();
                did.words = format!("{} among {others} others", self.form.told(&kept, words).words);
            }
            if start == Some(number) {
                did.words = format!("held {}, as process {} saw", did.value, processes.name(process));
            }
            Shown::new(number, process, processes, (begin, end), did, (start == Some(number), last == number))
        };
        let mut explained: Vec<usize> = Vec::new();
        for turn in &of.explained {
            let turn = place(*turn);
            if !explained.contains(&turn) {
                explained.push(turn);
            }
        }
        Witness {
            operations: requests.iter().enumerate().map(shown).collect(),
            explained,
            possible: Vec::new(),
            certain: of.certain,
        }
    }
}
