//! Checks that the stories about the bully algorithm turn out as their notes say.

use netsplit_testkit::results;
use netsplit_testkit::stories::{run_and_check, story};

#[test]
fn a_partition_gives_two_coordinators_until_it_heals() {
    let story = story("bully-partition");
    let coordinators: Vec<u64> =
        [4, 12, 20].map(|at| results::counter(&run_and_check(&story, at), "coordinators")).into();
    assert_eq!(coordinators, [1, 2, 1]);
}
