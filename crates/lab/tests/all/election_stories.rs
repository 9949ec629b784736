//! Checks the grades that stories about locks, leases and Paxos get, across those systems.

use netsplit_lab::check::promises;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::stories::{alternative, run_and_check, story};

fn grade(x: &Experiment) -> Grade {
    x.checks().consistency().expect("something was promised").grade
}

#[test]
fn two_holders_are_told_and_excused_by_a_pause() {
    for (id, grade) in [
        ("late-client-none", Grade::NeverPromised),
        ("late-client-check", Grade::AssumptionBroken),
        ("late-client-fencing", Grade::AssumptionBroken),
        ("etcd-lock-pause", Grade::NeverPromised),
        ("etcd-lock", Grade::NeverPromised),
    ] {
        let x = run_and_check(&story(id), 100);
        let rows = promises::check_declared(&x, promises::DEFAULT_STEP_BUDGET);
        let row = rows.iter().find(|row| row.id == "one_holder").expect("something is said of it");
        println!("{id}: {}", row.sentence);
        if id == "etcd-lock" {
            assert_eq!((row.grade, row.number), (Grade::Kept, 0), "{id}");
        } else {
            assert_eq!((row.grade, row.number > 0), (grade, true), "{id}");
        }
    }
}

#[test]
fn what_is_broken_on_purpose_breaks_its_promise_and_the_correct_one_keeps_it() {
    for id in ["broken-acceptor-forgets", "broken-adopts-any", "broken-store-forgets", "broken-tokens-reused"]
    {
        let x = run_and_check(&story(id), 100);
        println!("{id}: {:?}", x.checks().consistency().expect("something was promised").sentence);
        assert_eq!(grade(&x), Grade::Broken, "{id}");
        assert_eq!(grade(&run_and_check(&alternative(id), 100)), Grade::Kept, "{id}");
    }
}
