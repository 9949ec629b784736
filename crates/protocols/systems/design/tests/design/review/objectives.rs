//! Reviews with objectives for one group of users, and for lag.

use netsplit_lab::batch::review::Outcome;
use serde_json::json;

use super::complete;
use crate::design::objectives::{mailer, tenants};

#[test]
fn the_rejections_of_other_users_do_not_count() {
    let mut document = tenants(json!(["p50 of quiet < 500ms", "errors of quiet < 20%"]));
    let (_, report) = complete(&document, 1);
    assert!(report.capacity.highest_load > Some(report.load), "{:?}", report.capacity);
    let spike = &report.failures.system[0].cells[0];
    assert!(spike.outcome == Outcome::Held && spike.failed_percent == Some(0.0), "{spike:?}");
    assert_eq!(spike.reason, "The objectives held for quiet.");
    assert!(report.capacity.notes[0].ends_with("the users that no objective covers."));

    document["objectives"] = json!(["p50 of quiet < 500ms"]);
    assert_eq!(super::plan(&document, 1).report().objectives[1], "errors of quiet < 1%");
}

#[test]
fn a_lost_consumer_violates_an_objective_for_lag_until_it_has_caught_up() {
    let mut document = mailer(json!(["errors < 10%", "lag of jobs < 100"]), json!([]));
    let steps = document["systems"][1].as_object_mut().unwrap().remove("steps");
    document["systems"][1]["endpoints"] =
        json!([{"name": "buy", "steps": steps}, {"name": "return", "steps": steps}]);
    let (_, report) = complete(&document, 1);
    // The lag passes 100 after 10 s and reaches 200 after 20 s. Then it falls by 40 a second.
    let killed = &report.failures.parts[2].cells[0];
    assert!(
        killed.outcome == Outcome::Recovered && (9..=18).contains(&killed.violated_seconds),
        "{killed:?}"
    );
    assert_eq!(killed.failed_text, "0% failed");
    assert!(killed.reason.contains("mailer"), "{killed:?}");
    assert!(killed.reason.ends_with("(limit 100)."), "{killed:?}");
    assert!(killed.explanation.contains("which violates “lag of jobs < 100”."), "{killed:?}");

    let listed = report.failures.cells_by_endpoint();
    let is_listed = |name: &str| listed.iter().any(|([part, _], _)| part == name);
    assert!(is_listed("shop") && !is_listed("mailer"), "{listed:?}");
}
