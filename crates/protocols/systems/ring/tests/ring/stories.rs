//! Checks that the stories about ring election turn out as their notes say.

use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_and_check, story};

#[test]
fn the_worst_and_the_best_order_of_a_ring() {
    assert_eq!(results::counter(&run_and_check(&story("ring-worst-order"), 2), "election_messages"), 36);
    assert_eq!(
        results::counter(&run_and_check(&alternative("ring-worst-order"), 2), "election_messages"),
        15
    );
}
