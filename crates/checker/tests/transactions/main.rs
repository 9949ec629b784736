//! The checker of transactions says what trying everything says, on many small histories.

mod drawn;
mod orders;
mod theory;

use drawn::{Draws, Op, Shape, draw, grow, show};
use netsplit_checker::transactions::{
    Found, Keys, Kind, Level, Live, Object, Order, Outcome, Steps, Witness, judge,
};

const HISTORIES: u32 = 100_000;
const STEPS: u64 = 1_000_000;

/// What the checker finds. Each cycle that it shows must be whole, with a reason for every edge.
fn judged(ops: &[Op], object: Object, keys: Keys) -> Found {
    let found = judge(grow(ops, object, &mut |_, _| {}).history(), keys, STEPS);
    for witness in found.anomalies.values().flat_map(|cases| &cases.witnesses) {
        if let Witness::Cycle(links) = witness {
            let mut pairs = links.iter().zip(links.iter().cycle().skip(1));
            let whole = !links.is_empty() && pairs.all(|(link, next)| link.to == next.from);
            assert!(whole, "{}\n{witness:#?}", show(ops));
        }
    }
    found
}

/// Whether some order of all transactions explains everything, without further order, with that of each process, and with
/// real time.
fn serial(ops: &[Op], object: Object) -> [(Level, bool); 3] {
    let session = |a: &Op, b: &Op| a.process == b.process && a.before(b);
    [
        (Level::Serializable, orders::serial(ops, object, &|_, _| false)),
        (Level::StrongSessionSerializable, orders::serial(ops, object, &session)),
        (Level::StrictSerializable, orders::serial(ops, object, &Op::before)),
    ]
}

#[test]
fn lists_agree_with_every_order() {
    let mut draws = Draws(11);
    let mut allowed = [0; 3];
    for number in 0..HISTORIES {
        let ops = draw(&mut draws, Shape::any(Object::List));
        let found = judged(&ops, Object::List, Keys::Unknown);
        for (at, (level, expected)) in serial(&ops, Object::List).into_iter().enumerate() {
            assert_eq!(found.ruled.allows(level), expected, "{number} {level:?}: {}\n{found:#?}", show(&ops));
            allowed[at] += u32::from(expected);
        }
    }
    println!("of {HISTORIES} histories, allowed: {allowed:?}");
    // Each of them tells histories apart.
    assert!(
        allowed[2] > HISTORIES / 5 && allowed[0] < HISTORIES * 4 / 5 && allowed[2] < allowed[1],
        "{allowed:?}"
    );
}

#[test]
fn lists_agree_with_every_snapshot() {
    let mut draws = Draws(12);
    let mut broken = 0;
    for number in 0..HISTORIES {
        let ops = draw(&mut draws, Shape { transactions: 4, ..Shape::any(Object::List) });
        let found = judged(&ops, Object::List, Keys::Unknown);
        let session = |a: &Op, b: &Op| a.process == b.process && a.before(b);
        for (level, expected) in [
            (Level::SnapshotIsolation, orders::snapshots(&ops, &|_, _| false)),
            (Level::StrongSessionSnapshotIsolation, orders::snapshots(&ops, &session)),
            (Level::StrongSnapshotIsolation, orders::snapshots(&ops, &Op::before)),
        ] {
            let allows = found.ruled.allows(level);
            // Where appends were never read, there may be no order of them either: that is not looked for.
            let same = if drawn::unseen(&ops) > 1 { allows || !expected } else { allows == expected };
            assert!(same, "{number} {level:?}, expected {expected}: {}\n{found:#?}", show(&ops));
            broken += u32::from(!expected);
        }
    }
    assert!(broken > HISTORIES / 10, "{broken}");
}

/// By the definitions: some order of the versions has no cycle that the model forbids.
#[test]
fn each_model_is_ruled_out_by_its_own_cycles() {
    let mut draws = Draws(13);
    let (mut compared, mut ruled) = (0, [0_u32; 14]);
    for number in 0..HISTORIES {
        let ops = draw(&mut draws, Shape::any(Object::List));
        let found = judged(&ops, Object::List, Keys::Unknown);
        // What shows without a cycle is not in these definitions.
        let plain = |kind| {
            matches!(
                kind,
                Kind::G0 | Kind::G1c | Kind::GSingle | Kind::GNonadjacent | Kind::G2Item | Kind::LostUpdate
            )
        };
        let cycles = found.anomalies.keys().all(|it| it.order != Order::Data || plain(it.kind));
        if !cycles || drawn::unseen(&ops) > 2 {
            continue;
        }
        compared += 1;
        let allowed = theory::allowed(&ops);
        for level in Level::all() {
            let (allows, expected) = (found.ruled.allows(level), allowed(level));
            let same = if drawn::unseen(&ops) > 1 { allows || !expected } else { allows == expected };
            assert!(same, "{number} {level:?}, expected {expected}: {}\n{found:#?}", show(&ops));
            ruled[level as usize] += u32::from(!expected);
        }
    }
    println!("{compared} compared; ruled out: {ruled:?}");
    assert!(compared > HISTORIES / 2 && ruled.iter().all(|count| *count > 20), "{ruled:?}");
}

#[test]
fn registers_are_never_accused_wrongly() {
    let mut draws = Draws(14);
    let (mut allowed, mut found_out) = (0, 0);
    for number in 0..HISTORIES {
        let ops = draw(&mut draws, Shape::any(Object::Register));
        let found = judged(&ops, Object::Register, Keys::Unknown);
        let expected = serial(&ops, Object::Register);
        for (level, expected) in expected {
            assert!(found.ruled.allows(level) || !expected, "{number} {level:?}: {}\n{found:#?}", show(&ops));
            allowed += u32::from(expected);
            found_out += u32::from(!found.ruled.allows(level));
        }
        // What is assumed of each key holds in what is assumed.
        for (level, keys) in [
            (Level::StrongSessionSerializable, Keys::Sequential),
            (Level::StrictSerializable, Keys::Linearizable),
        ] {
            let expected = expected.iter().any(|(of, holds)| *of == level && *holds);
            let found = judged(&ops, Object::Register, keys);
            assert!(found.ruled.allows(level) || !expected, "{number} {keys:?}: {}\n{found:#?}", show(&ops));
        }
    }
    let broken = HISTORIES * 3 - allowed;
    println!("found out: {found_out} of {broken}");
    assert!(found_out > broken / 2, "{found_out} of {broken}");
}

/// Where everybody reads what he writes over, registers tell everything.
#[test]
fn registers_that_are_read_first_agree_with_every_order() {
    let mut draws = Draws(15);
    for number in 0..HISTORIES {
        let ops =
            draw(&mut draws, Shape { reads_first: true, unknown: false, ..Shape::any(Object::Register) });
        let found = judged(&ops, Object::Register, Keys::Unknown);
        for (level, expected) in serial(&ops, Object::Register) {
            assert_eq!(found.ruled.allows(level), expected, "{number} {level:?}: {}\n{found:#?}", show(&ops));
        }
    }
}

/// A history can be judged at any moment, and what follows makes nothing well again.
#[test]
fn a_history_that_grows_has_the_verdict_of_the_whole() {
    let mut draws = Draws(16);
    for number in 0..HISTORIES / 5 {
        let object = if number % 4 == 0 { Object::Register } else { Object::List };
        let ops = draw(&mut draws, Shape { transactions: 8, ..Shape::any(object) });
        let mut before = true;
        grow(&ops, object, &mut |live, so_far| {
            let found = live.found().clone();
            assert_eq!(found, judge(live.history(), Keys::Unknown, STEPS), "{number}: {}", show(so_far));
            if number % 10 == 0 {
                assert_eq!(found, judged(so_far, object, Keys::Unknown), "{number}: {}", show(so_far));
            }
            let now = found.ruled.allows(Level::StrictSerializable);
            assert!(before || !now, "{number}: {}", show(so_far));
            before = now;
        });
    }
}

/// As long as all is well, a history of any length costs little more for each record.
#[test]
fn a_long_history_is_judged_while_it_grows() {
    let mut live = Live::new(Object::List, Keys::Unknown, STEPS);
    let mut steps = Steps::default();
    let mut open = std::collections::VecDeque::new();
    for number in 0..200_000_u32 {
        let (key, place) = (number / 64, number % 64);
        steps.clear();
        steps.write(key, place);
        let transaction = live.begin(Some(u64::from(number % 8)), &steps, 1).expect("values are new");
        open.push_back((transaction, key, place));
        // Eight are open at a time.
        if let Some((transaction, key, place)) = (open.len() == 8).then(|| open.pop_front()).flatten() {
            steps.clear();
            steps.write(key, place);
            steps.read(key, 0..=place);
            live.end(transaction, Outcome::Done, Some(&steps), 1).expect("values are new");
        }
        assert!(live.found().ruled.allows(Level::StrictSerializable));
    }
    // Somebody sees the past.
    steps.clear();
    steps.read(0, 0..9);
    let stale = live.begin(None, &Steps::default(), 1).expect("nothing is written");
    live.end(stale, Outcome::Done, Some(&steps), 1).expect("nothing is written");
    assert_eq!(live.found().ruled.weakest(), [Level::StrongSnapshotIsolation]);
}
