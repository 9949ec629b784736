//! Compares the checker of each specification with brute force on many random histories, both with and
//! without its direct check.

mod generate;
mod workloads;

use crate::common::{Rng, history_count};
use generate::{Params, Workload, format_history, history};
use netsplit_checker::linear::{End, Verdict};
use netsplit_checker::spec::live::LiveChecker;
use netsplit_checker::spec::mutex::{Action, Mutex};
use netsplit_checker::spec::{
    Call, Conflict, PrefixCall, RemovalGroup, Specification, brute, check, witness,
};
use workloads::{Banks, Counters, Locks, Logs, Queues, Sets};

const STEPS: u64 = 25_000_000;

/// Wraps a specification and hides its direct check, which forces a search.
struct SearchOnly<S>(S);

impl<S: Specification> Specification for SearchOnly<S> {
    type Action = S::Action;
    type State = S::State;

    fn initial(&self) -> S::State {
        self.0.initial()
    }
    fn apply(&self, state: &S::State, action: &S::Action, next: &mut Vec<S::State>) {
        self.0.apply(state, action, next);
    }
    fn pending_form(&self, action: &S::Action) -> Option<S::Action> {
        self.0.pending_form(action)
    }
    fn is_read_only(&self, action: &S::Action) -> bool {
        self.0.is_read_only(action)
    }
    fn can_repeat(&self, action: &S::Action) -> bool {
        self.0.can_repeat(action)
    }
    fn prune(&self, calls: &mut Vec<PrefixCall<S::Action>>) {
        self.0.prune(calls);
    }
    fn removal_groups(&self, calls: &[PrefixCall<S::Action>]) -> Vec<RemovalGroup> {
        self.0.removal_groups(calls)
    }
    fn isolate_conflict(
        &self,
        calls: &[PrefixCall<S::Action>],
        conflict: &Conflict,
    ) -> Vec<PrefixCall<S::Action>> {
        self.0.isolate_conflict(calls, conflict)
    }
}

fn assert_agreement<W: Workload>(workload: &W, seed: u64) {
    let mut rng = Rng(seed);
    let (mut violated, mut sizes) = (0, [0; 12]);
    let search_only = SearchOnly(workload.spec());
    for round in 0..history_count() {
        let params = Params {
            ops: 2 + rng.below(6),
            clients: 2 + rng.below(3),
            unknown_one_in: [0, 4, 8, 16][rng.below(4) as usize],
            corrupt_one_in: 3 + rng.below(4),
        };
        let calls = history(workload, &mut rng, params);
        let spec = workload.spec();
        let expected = brute::first_violation(&spec, &calls);
        let verdict = expected.map_or(Verdict::Linearizable, |op| Verdict::Violated { op });
        assert_eq!(check(&spec, &calls, STEPS), verdict, "{round}: {}", format_history(&calls));
        if round % 5 == 0 {
            assert_eq!(
                check(&search_only, &calls, STEPS),
                verdict,
                "{round}, searched: {}",
                format_history(&calls)
            );
        }
        if let Some(op) = expected {
            violated += 1;
            let witness = witness::witness(&spec, &calls, op, STEPS);
            let witness =
                witness.unwrap_or_else(|| panic!("{round}: no witness: {}", format_history(&calls)));
            assert!(
                (witness.is_confirmed || witness.calls.len() > 10)
                    && calls[witness.calls[witness.last]].end.position() <= calls[op].end.position()
            );
            sizes[witness.calls.len().min(11)] += 1;
        }
    }
    let share = violated * 100 / history_count();
    println!("{share} % violated; witness sizes: {sizes:?}");
    assert!((10..=85).contains(&share), "{share} % of the histories are not linearizable");
}

#[test]
fn queues() {
    assert_agreement(&Queues { ordered: true, values: 0 }, 1);
}

#[test]
fn unordered_queues() {
    assert_agreement(&Queues { ordered: false, values: 0 }, 2);
}

#[test]
fn queues_with_equal_elements() {
    assert_agreement(&Queues { ordered: true, values: 3 }, 3);
    assert_agreement(&Queues { ordered: false, values: 3 }, 4);
}

#[test]
fn logs() {
    assert_agreement(&Logs { values: 0 }, 5);
    assert_agreement(&Logs { values: 3 }, 6);
}

#[test]
fn sets() {
    assert_agreement(&Sets { values: 0, removes: false }, 7);
    assert_agreement(&Sets { values: 3, removes: false }, 8);
    assert_agreement(&Sets { values: 3, removes: true }, 17);
}

#[test]
fn counters() {
    assert_agreement(&Counters { amounts: &[1] }, 9);
    assert_agreement(&Counters { amounts: &[-2, 0] }, 10);
    assert_agreement(&Counters { amounts: &[1, -1, 3] }, 11);
}

#[test]
fn locks() {
    assert_agreement(&Locks, 12);
}

#[test]
fn accounts() {
    assert_agreement(&Banks, 13);
}

/// Asserts that the incremental checker finds the same first violation as a check of the whole history.
fn assert_incremental_agreement<W: Workload>(workload: &W, seed: u64) {
    let mut rng = Rng(seed);
    for round in 0..2_000 {
        let params = Params {
            ops: 8 + rng.below(20),
            clients: 4,
            unknown_one_in: 9,
            corrupt_one_in: [0, 8][round % 2],
        };
        let calls = history(workload, &mut rng, params);
        let ends = calls
            .iter()
            .enumerate()
            .filter_map(|(call, original)| Some((original.end.position()?, call, true)));
        let mut events: Vec<(u32, usize, bool)> = calls
            .iter()
            .enumerate()
            .map(|(call, original)| (original.begin, call, false))
            .chain(ends)
            .collect();
        events.sort_unstable();
        let spec = workload.spec();
        let mut live = LiveChecker::new(workload.spec());
        let mut ids = vec![None; calls.len()];
        for (position, call, is_completion) in events {
            let Call { process, end, action, .. } = &calls[call];
            if is_completion && let Some(id) = ids[call] {
                live.end(id, *end, action.clone());
            } else if let Some(request) = spec.pending_form(action) {
                ids[call] = Some(live.begin(7, *process, position, request));
            } else {
                // A read has no pending form, so its action is ignored until it completes.
                ids[call] = Some(live.begin(7, *process, position, action.clone()));
            }
            live.work(u64::from(rng.below(3_000)));
        }
        while !live.work(1_000) {}
        // The steps of a drain complete one at a time here, so compare positions instead of call indexes.
        let violation = live.violations().first().map(|violation| violation.at);
        let expected = match check(&spec, &calls, STEPS) {
            Verdict::Violated { op } => calls[op].end.position(),
            _ => None,
        };
        assert_eq!(violation, expected, "{round}: {}", format_history(&calls));
    }
}

#[test]
fn a_violation_by_a_failed_call_keeps_its_outcome() {
    let mut live = LiveChecker::new(Mutex);
    // The release is possible only while the acquire may still succeed.
    let acquire = live.begin(7, 1, 1, Action::Acquire(1));
    let release = live.begin(7, 2, 2, Action::Release(1));
    live.end(release, End::Done(3), Action::Release(1));
    live.end(acquire, End::Failed(4), Action::Acquire(1));
    assert!(live.work(STEPS));
    let [violation] = live.violations() else { panic!("{:?}", live.violations()) };
    let calls = live.calls(violation);
    assert_eq!(calls[violation.call].end, End::Failed(4));
    assert_eq!(check(&Mutex, &calls, STEPS), Verdict::Violated { op: violation.call });
}

#[test]
fn a_growing_history_has_the_same_verdict() {
    assert_incremental_agreement(&Queues { ordered: true, values: 0 }, 41);
    assert_incremental_agreement(&Locks, 42);
    assert_incremental_agreement(&Banks, 43);
    assert_incremental_agreement(&Counters { amounts: &[1] }, 44);
}

/// Checks correct histories of a few hundred operations each.
fn assert_no_violations<W: Workload>(workload: &W, seed: u64, histories: u32, max_undecided: u32) {
    let mut rng = Rng(seed);
    let mut undecided = 0;
    for round in 0..histories {
        let params = Params {
            ops: 20 + rng.below(500),
            clients: 2 + rng.below(9),
            unknown_one_in: [0, 10, 50][rng.below(3) as usize],
            corrupt_one_in: 0,
        };
        let calls = history(workload, &mut rng, params);
        let verdict = check(&workload.spec(), &calls, STEPS / 10);
        assert!(!matches!(verdict, Verdict::Violated { .. }), "{round} {params:?}");
        undecided += u32::from(verdict == Verdict::Undecided);
    }
    println!("{undecided} of {histories} are undecided");
    assert!(undecided <= max_undecided, "{undecided} of {histories} are undecided");
}

#[test]
fn long_correct_histories_are_decided() {
    assert_no_violations(&Queues { ordered: true, values: 0 }, 21, 400, 0);
    assert_no_violations(&Queues { ordered: false, values: 0 }, 22, 400, 0);
    assert_no_violations(&Logs { values: 0 }, 23, 400, 0);
    assert_no_violations(&Sets { values: 50, removes: false }, 24, 400, 0);
    assert_no_violations(&Counters { amounts: &[1] }, 25, 400, 0);
    assert_no_violations(&Locks, 26, 400, 0);
    assert_no_violations(&Banks, 27, 400, 0);
}

/// These objects need a search, which may run out of budget.
#[test]
fn searches_report_no_false_violations() {
    assert_no_violations(&Counters { amounts: &[1, -1, 5, -4] }, 31, 40, 0);
    assert_no_violations(&Queues { ordered: false, values: 100 }, 32, 20, 15);
    assert_no_violations(&Queues { ordered: true, values: 100 }, 33, 20, 15);
}
