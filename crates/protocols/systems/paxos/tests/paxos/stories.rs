//! Checks that the stories about single-decree Paxos turn out as their notes say.

use netsplit_testkit::results;
use netsplit_testkit::stories::{run_and_check, story};

#[test]
fn proposers_duel_until_one_crashes_or_backs_off() {
    let x = run_and_check(&story("duelling-proposers"), 10);
    println!(
        "without a pause: {} decided, {} refused",
        results::counter(&x, "decided"),
        results::counter(&x, "preempted")
    );
    assert!(results::counter(&x, "decided") == 0 && results::counter(&x, "preempted") > 300);
    let end = run_and_check(&story("duelling-proposers"), 100);
    println!("when one of them is gone: {} decided", results::counter(&end, "decided"));
    assert!(results::counter(&end, "decided") > 10);
    assert!(results::counter(&run_and_check(&story("duel-with-pause"), 10), "decided") > 50);
}
