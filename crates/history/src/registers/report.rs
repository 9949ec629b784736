//! What came of registers and texts, for the report.

use netsplit_checker::linear::{End, Op};
use netsplit_checker::model::{Action, Interner};
use netsplit_checker::stream::{Finding, Kind, Limits, Violation, Why};
use serde_json::{Value, json};

use super::hints;
use super::judge::{Judged, Judgement};
use super::report::{Did, Report, Shown, Undecided, Violated, Witness};

/// The report on what came of so many lines, with these limits.
pub(super) fn report(of: &Judgement, limits: Limits, lines: u64) -> Report<'_> {
    let (mut violations, mut undecided) = (Vec::new(), Vec::new());
    for Judged { key, finding } in &of.keys {
        match finding {
            Finding::Linearizable => {}
            Finding::Violated(violation) => violations.push(violated(of, key, violation)),
            Finding::Undecided(why) => undecided.push(unknown(key, *why, limits)),
        }
    }
    violations.sort_by_key(|violation| violation.line);
    Report {
        model: if of.model == Kind::Kv { "kv" } else { "register" },
        counts: of.counts,
        processes: &of.processes,
        keys: of.keys.len(),
        steps: limits.steps,
        lines,
        hints: hints::all(of),
        violations,
        undecided,
    }
}

fn unknown(key: &Option<String>, why: Why, limits: Limits) -> Undecided {
    let (id, sentence) = match why {
        Why::Budget => ("budget", format!("{} steps did not do (--steps)", limits.steps)),
        Why::NeverQuiet => (
            "never_quiet",
            format!(
                "{} operations, and never a read that nothing overlapped, after which what came before could be forgotten",
                limits.kept
            ),
        ),
    };
    Undecided { key: key.clone(), id, sentence }
}

fn violated(of: &Judgement, key: &Option<String>, violation: &Violation) -> Violated {
    let names = &violation.names;
    let witness = violation.witness.as_ref().map(|witness| Witness {
        operations: shown(of, violation),
        explained: witness.explained.iter().map(|turn| turn.op).collect(),
        possible: witness.possible.iter().map(|it| value(of, *it, names)).collect(),
        certain: witness.certain,
    });
    let Op { process, action, .. } = violation.last;
    Violated {
        key: key.clone(),
        line: violation.told.end,
        process,
        words: did(of, action, names).words,
        witness,
    }
}

/// The operations of a witness.
fn shown(of: &Judgement, violation: &Violation) -> Vec<Shown> {
    let Some(witness) = &violation.witness else { return Vec::new() };
    let ops = witness.ops.list().iter().zip(&violation.sources).enumerate();
    ops.map(|(at, (op, told))| {
        let end = matches!(op.end, End::Done(_)).then_some(told.end).filter(|line| *line > 0);
        let mut did = did(of, op.action, &violation.names);
        if told.start
            && let Action::Write(held) = op.action
        {
            // It stands for a read: nobody wrote it here.
            let name = of.processes.name(op.process);
            did.words = format!("held {}, as process {name} saw", value(of, held, &violation.names));
        }
        Shown::new(at, op.process, &of.processes, (told.begin, end), did, (told.start, at == witness.last))
    })
    .collect()
}

fn did(of: &Judgement, action: Action, names: &Interner) -> Did {
    let kv = of.model == Kind::Kv;
    let text = |it: u32| value(of, it, names);
    let json = |it: u32| serde_json::from_str(&text(it)).unwrap_or_else(|_| Value::String(text(it)));
    let (f, value, words) = match action {
        Action::Read(seen) => {
            let f = if kv { "get" } else { "read" };
            (f, json(seen), format!("{f} -> {}", text(seen)))
        }
        Action::Write(new) => {
            let f = if kv { "put" } else { "write" };
            (f, json(new), format!("{f} {}", text(new)))
        }
        Action::Append(piece) => ("append", json(piece), format!("append {}", text(piece))),
        Action::Cas(old, new) => {
            ("cas", json!([json(old), json(new)]), format!("cas {} -> {}", text(old), text(new)))
        }
        Action::Differs(old) => {
            ("cas", json!([json(old), Value::Null]), format!("cas: found something else than {}", text(old)))
        }
    };
    let result = matches!(action, Action::Differs(_)).then_some(false);
    Did { f, value, result, words, reads: action.observes() }
}

/// A value as JSON.
fn value(of: &Judgement, value: u32, names: &Interner) -> String {
    match (of.model, value) {
        (Kind::Register, 0) => of.initial.clone(),
        (Kind::Register, value) => names.text(value).to_owned(),
        (Kind::Kv, value) => Value::from(names.text(value)).to_string(),
    }
}
