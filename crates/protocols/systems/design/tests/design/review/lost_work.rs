//! Reviews of designs that meet their objectives, but leave work undone or an objective unmeasured.

use netsplit_lab::batch::review::{Tone, WarmUps};
use serde_json::{Value, json};

use super::{add_parts, half_loaded, plan};
use crate::design::objectives::mailer;

/// Returns the headline about capacity after at most `runs` runs, none of which has a fault.
fn headline(document: &Value, runs: usize) -> (Tone, String) {
    let (mut review, mut warm_ups, mut finished) = (plan(document, 1), WarmUps::default(), 0);
    while let Some(job) = review.next_job().filter(|_| finished < runs) {
        if job.scenario().faults.is_empty() {
            review.accept(job.run(&mut warm_ups).unwrap());
            finished += 1;
        }
    }
    let [headline, _] = review.report().headlines;
    (headline.tone, headline.text.to_string())
}

fn failing_mailer(error_rate: f64) -> Value {
    let mut document = mailer(json!(["errors < 10%"]), json!([]));
    document["systems"][3]["title"] = "Mailer".into();
    document["systems"][3]["params"]["error_rate"] = error_rate.into();
    document["systems"][3]["steps"][0]["max_attempts"] = 1.into();
    document
}

fn with_background_call(api: Value) -> Value {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "call", "to": "audit", "background": true}]);
    add_parts(&mut document, [json!({"name": "audit", "system": "api", "params": api})]);
    document
}

#[test]
fn the_headline_reports_messages_that_are_given_up_without_a_failure() {
    let mut document = failing_mailer(1.0);
    let (tone, text) = headline(&document, 1);
    assert!(
        tone == Tone::Bad && text.contains("100% of the messages for Mailer are dropped. The design"),
        "{text}"
    );

    document["systems"][3]["steps"][0]["queue"] = "dead".into();
    add_parts(&mut document, [json!({"name": "dead", "system": "rabbitmq", "nodes": 1})]);
    assert!(headline(&document, 1).1.contains("100% of the messages for Mailer are dead-lettered."));

    let (tone, text) = headline(&failing_mailer(0.02), 1);
    assert!(tone == Tone::Neutral && text.ends_with("of the messages for Mailer are dropped."), "{text}");
}

#[test]
fn the_headline_reports_background_calls_that_fail() {
    let (tone, text) = headline(&with_background_call(json!({"effect": "none", "decline_share": 1})), 1);
    assert!(tone == Tone::Bad && text.contains("100% of the calls to audit fail."), "{text}");
}

#[test]
fn the_headline_reports_work_that_fails_only_at_a_higher_load() {
    let mut document = failing_mailer(0.0);
    document["systems"][1]["params"]["workers"] = 4.into();
    document["systems"][3]["steps"]
        .as_array_mut()
        .unwrap()
        .push(json!({"do": "call", "to": "smtp", "timeout": "200ms"}));
    document["systems"][3]["params"] = json!({"workers": 50, "work": "1ms"});
    let smtp = json!({"effect": "none", "work": "50ms", "workers": 1, "queue_limit": 3});
    add_parts(&mut document, [json!({"name": "smtp", "system": "api", "params": smtp})]);
    let (tone, text) = headline(&document, usize::MAX);
    assert!(tone == Tone::Warning && text.contains("more of the work for Mailer fails"), "{text}");
}

#[test]
fn the_headline_reports_a_queue_that_nothing_reads() {
    let mut document = mailer(json!(["errors < 10%"]), json!([]));
    document["systems"].as_array_mut().unwrap().pop();
    let (tone, text) = headline(&document, usize::MAX);
    assert!(tone == Tone::Bad && text.contains("nothing consumes from jobs"), "{text}");
}

#[test]
fn the_headline_does_not_claim_an_objective_without_enough_requests() {
    let mut document = half_loaded();
    document["systems"][1]["endpoints"] = json!([{"name": "common"}, {"name": "rare"}]);
    document["systems"][0]["mix"] = json!({"common": 1, "rare": 0.0001});
    document["objectives"] = json!(["errors < 10%", "rare: p90 < 1s"]);
    let (tone, text) = headline(&document, 1);
    assert!(tone == Tone::Warning && text.contains("to decide one objective (rare: p90 < 1 s)"), "{text}");
}
