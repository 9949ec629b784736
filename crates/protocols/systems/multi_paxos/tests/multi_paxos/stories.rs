//! Checks that the stories about Multi-Paxos turn out as their notes say.

use netsplit_lab::check::promises::{self, PropertyKind};
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::declare::Aspect;
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_and_check, story};

#[test]
fn the_pipelining_story_loses_primary_order() {
    assert_eq!(results::counter(&run_and_check(&story("first-lost-second-decided"), 100), "order_lost"), 1);
    assert_eq!(
        results::counter(&run_and_check(&alternative("first-lost-second-decided"), 100), "order_lost"),
        0
    );
    let verdict = |x: &Experiment| {
        let rows = promises::check_declared(x, promises::DEFAULT_STEP_BUDGET);
        let of = |aspect| rows.iter().find(|row| row.id == "primary_order" && row.aspect == aspect).cloned();
        let row = of(PropertyKind::Promise(Aspect::Consistency)).expect("something is said of it");
        (row.grade, row.number, row.promised, of(PropertyKind::Invariant).map(|row| row.grade))
    };
    let never = Grade::NeverPromised;
    assert_eq!(verdict(&run_and_check(&story("first-lost-second-decided"), 100)), (never, 1, false, None));
    assert_eq!(
        verdict(&run_and_check(&alternative("first-lost-second-decided"), 100)),
        (Grade::Kept, 0, true, None)
    );
}
