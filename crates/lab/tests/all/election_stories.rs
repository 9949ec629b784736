//! Checks the grades that stories about locks, leases and Paxos get, across those systems.

use netsplit_lab::check::promises;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::stories::{alternative, run_and_check, story};

fn grade(experiment: &Experiment) -> Grade {
    experiment.checks().consistency().expect("a consistency verdict").grade
}

#[test]
fn two_lock_holders_are_reported_and_excused_by_a_pause() {
    for (id, grade) in [
        ("late-client-none", Grade::NeverPromised),
        ("late-client-check", Grade::AssumptionBroken),
        ("late-client-fencing", Grade::AssumptionBroken),
        ("etcd-lock-pause", Grade::NeverPromised),
        ("etcd-lock", Grade::NeverPromised),
    ] {
        let experiment = run_and_check(&story(id), 100);
        let results = promises::check_declared(&experiment, promises::DEFAULT_STEP_BUDGET);
        let result =
            results.iter().find(|result| result.id == "one_holder").expect("the promise is declared");
        println!("{id}: {}", result.sentence);
        if id == "etcd-lock" {
            assert_eq!((result.grade, result.number), (Grade::Kept, 0), "{id}");
        } else {
            assert_eq!((result.grade, result.number > 0), (grade, true), "{id}");
        }
    }
}

#[test]
fn planted_bugs_break_their_promises_and_the_fixed_versions_keep_them() {
    for id in ["broken-acceptor-forgets", "broken-adopts-any", "broken-store-forgets", "broken-tokens-reused"]
    {
        let experiment = run_and_check(&story(id), 100);
        println!("{id}: {:?}", experiment.checks().consistency().expect("a consistency verdict").sentence);
        assert_eq!(grade(&experiment), Grade::Broken, "{id}");
        assert_eq!(grade(&run_and_check(&alternative(id), 100)), Grade::Kept, "{id}");
    }
}
