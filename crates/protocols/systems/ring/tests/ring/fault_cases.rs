//! Scenario documents that test ring election under specific faults and settings.

use netsplit_lab::Grade;
use netsplit_testkit::{documents, results};

#[test]
fn reordering_breaks_the_rings_assumption_and_not_its_promise() {
    assert_eq!(
        results::verdict(&documents::run(&documents::load("ring", "ring-reordered")), "one_coordinator")
            .verdict,
        Grade::AssumptionBroken
    );
}
