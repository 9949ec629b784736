//! Checks that a stream discards operations and still gives the same verdict as a check of the whole history.

use crate::common::{Kind, Params, Rng, format_history, history};
use netsplit_checker::brute;
use netsplit_checker::linear::{self, End, Op, Ops, Verdict};
use netsplit_checker::model::{Action, Interner, Model};
use netsplit_checker::stream::{self, Finding, Limits, Request, Response, Stream, UndecidedReason};

/// Replays `ops` into a new stream.
fn feed(ops: &Ops, kind: Kind, interner: &Interner, limits: Limits) -> Stream {
    let text = |value: u32| match (kind, value) {
        (Kind::Kv, value) => Some(interner.text(value).to_owned()),
        (_, 0) => None,
        (_, value) => Some(value.to_string()),
    };
    let mut events: Vec<(u32, bool, usize)> = Vec::new();
    for (index, op) in ops.list().iter().enumerate() {
        events.push((op.begin, false, index));
        events.extend(op.end.position().map(|end| (end, true, index)));
        if op.end == End::Unknown {
            // Report the unknown outcome right after the invocation.
            events.push((op.begin, true, index));
        }
    }
    events.sort_unstable();
    let kind = if kind == Kind::Kv { stream::Kind::Kv } else { stream::Kind::Register };
    let mut stream = Stream::new(kind, limits);
    let mut open = vec![0; ops.list().len()];
    for (position, is_completion, op) in events {
        let Op { process, action, end, .. } = ops.list()[op];
        let line = u64::from(position) + 1;
        if !is_completion {
            let texts: Vec<Option<String>> = match action {
                Action::Read(_) => vec![],
                Action::Write(value) | Action::Append(value) => vec![text(value)],
                Action::Cas(old, new) => vec![text(old), text(new)],
                // The history does not record the value that this CAS would have written.
                Action::CasMismatch(old) => vec![text(old), text(1)],
            };
            let texts: Vec<Option<&str>> = texts.iter().map(Option::as_deref).collect();
            let request = match action {
                Action::Read(_) => Request::Read,
                Action::Write(_) => Request::Write(texts[0]),
                Action::Append(_) => Request::Append(texts[0].unwrap_or("")),
                Action::Cas(..) | Action::CasMismatch(_) => Request::Cas(texts[0], texts[1]),
            };
            open[op] = stream.invoke(process, request, line);
            continue;
        }
        let seen = if let Action::Read(value) = action { text(value) } else { None };
        let response = match (end, action) {
            (End::Unknown, _) => Response::Unknown,
            (End::Failed(_), _) => Response::Failed,
            (_, Action::Read(_)) => Response::Read(seen.as_deref()),
            (_, Action::CasMismatch(_)) => Response::CasMismatch,
            _ => Response::Done,
        };
        stream.complete(open[op], response, line);
    }
    stream
}

#[test]
fn discarding_operations_changes_no_verdict() {
    let mut rng = Rng(21);
    for kind in [Kind::Register, Kind::Distinct, Kind::Cas, Kind::Kv] {
        let (mut violated, mut compacted) = (0, 0);
        for round in 0..12_000 {
            let params = Params {
                kind,
                ops: 4 + rng.below(40),
                clients: 1 + rng.below(3),
                values: 1 + rng.below(4),
                unknown_one_in: [0, 6, 12, 24][rng.below(4) as usize],
                corrupt_one_in: [0, 8, 20, 40][rng.below(4) as usize],
            };
            let mut interner = Interner::new();
            let ops = history(&mut rng, params, &mut interner);
            let model = if kind == Kind::Kv { Model::Kv(&interner) } else { Model::Register };
            let expected = linear::check(&ops, model, linear::BUDGET);
            let limits = Limits { window: 1 + rng.below(6) as usize, ..Limits::default() };
            let stream = feed(&ops, kind, &interner, limits);
            compacted += u32::from(stream.discarded() > 0);
            match (expected, stream.finish(true)) {
                (Verdict::Linearizable, Finding::Linearizable) => {}
                (Verdict::Violated { op }, Finding::Violated(violation)) => {
                    violated += 1;
                    if kind != Kind::Cas {
                        // With CAS, the positions can differ, because the stream also knows what a failed CAS
                        // would have written.
                        let end = ops.list()[op].end.position().map_or(0, |at| u64::from(at) + 1);
                        assert_eq!(violation.location.end, end, "{kind:?} {round}: {}", format_history(&ops));
                    }
                    let witness = violation.witness.expect("the budget is large enough");
                    let model =
                        if kind == Kind::Kv { Model::Kv(&violation.interner) } else { Model::Register };
                    assert_eq!(violation.sources.len(), witness.ops.list().len());
                    assert!(witness.ops.list().len() > 10 || !brute::linearizable(&witness.ops, model));
                }
                (expected, violation) => {
                    panic!("{kind:?} {round}: {expected:?}, but {violation:?}: {}", format_history(&ops))
                }
            }
        }
        println!("{kind:?}: {violated} violated, {compacted} discarded operations");
        assert!(
            violated > 1_500 && violated < 10_000 && compacted > 4_000,
            "{kind:?}: {violated} {compacted}"
        );
    }
}

#[test]
fn long_streams_use_bounded_memory() {
    let mut rng = Rng(22);
    for kind in [Kind::Register, Kind::Distinct, Kind::Cas] {
        let params =
            Params { kind, ops: 60_000, clients: 3, values: 6, unknown_one_in: 0, corrupt_one_in: 0 };
        let mut interner = Interner::new();
        let ops = history(&mut rng, params, &mut interner);
        let stream = feed(&ops, kind, &interner, Limits::default());
        assert!(stream.retained() < 8_000, "{kind:?}: {} kept", stream.retained());
        assert_eq!(stream.finish(true), Finding::Linearizable);
    }
}

/// Uses distinct values, some unknown outcomes, and limits that force the switch to online mode.
#[test]
fn online_mode_agrees_with_the_full_check() {
    let mut rng = Rng(23);
    let (mut violated, mut online) = (0, 0);
    for round in 0..20_000 {
        let long = round % 400 == 0;
        let params = Params {
            kind: Kind::Distinct,
            ops: if long { 20_000 } else { 4 + rng.below(60) },
            clients: 2 + rng.below(8),
            values: 1,
            unknown_one_in: [0, 6, 12, 24][rng.below(4) as usize],
            corrupt_one_in: if long { 0 } else { [0, 8, 20, 40][rng.below(4) as usize] },
        };
        let mut interner = Interner::new();
        let ops = history(&mut rng, params, &mut interner);
        // Remove the CAS that the generator adds to disable zones.
        let ops = ops.filter_map(|_, op| (!matches!(op.action, Action::Cas(..))).then_some(*op));
        let expected = linear::check(&ops, Model::Register, linear::BUDGET);
        let window = 8 + rng.below(20) as usize;
        let limits = Limits { online_threshold: 1 + rng.below(6) as usize, window, ..Limits::default() };
        let stream = feed(&ops, Kind::Distinct, &interner, limits);
        online += u32::from(stream.discarded() > 0);
        assert!(
            !long || params.unknown_one_in > 0 || stream.retained() < 300,
            "{} values retained",
            stream.retained()
        );
        match (expected, stream.finish(true)) {
            (Verdict::Linearizable, Finding::Linearizable) => {}
            (Verdict::Violated { op }, Finding::Violated(violation)) => {
                violated += 1;
                let end = ops.list()[op].end.position().map_or(0, |at| u64::from(at) + 1);
                assert_eq!(violation.location.end, end, "{round}: {}", format_history(&ops));
            }
            (expected, violation) => {
                panic!("{round}: {expected:?}, but {violation:?}: {}", format_history(&ops))
            }
        }
    }
    println!("{violated} violated, {online} switched to online mode");
    assert!(violated > 3_000 && online > 15_000, "{violated} {online}");
}

#[test]
fn a_stream_without_quiescent_points_is_undecided() {
    let limits = Limits { window: 8, online_threshold: 1_000, max_retained: 100, ..Limits::default() };
    let mut stream = Stream::new(stream::Kind::Register, limits);
    let open = stream.invoke(0, Request::Write(Some("1")), 1);
    for n in 0..200 {
        let read = stream.invoke(1, Request::Read, 2 * n + 2);
        stream.complete(read, Response::Read(None), 2 * n + 3);
    }
    stream.complete(open, Response::Done, 1_000);
    assert_eq!(stream.finish(true), Finding::Undecided(UndecidedReason::NeverQuiescent));
}
