//! Measures how often the diagnosis names the part that was given a problem, and the kind of that problem.
//!
//! Each generated design runs for 14 s at 30 to 80 requests a second, first healthy and then with one problem. In a
//! quarter of the designs that have a suitable limit or timeout, the problem is that setting, and the cause must name it.
//! Some problems with a clear effect run again with a *harmless* fault of another kind, in one replica and preferably in
//! the same part. The report may name both faults, but never the harmless one alone.
//!
//! For a fault on a link, the right part is the end that is called. For a slow node, `slow`, `overload` and `delay` are all
//! right, because only the load and the latency of a database or a queue are visible.
//!
//! `NETSPLIT_DESIGNS=1000..1500` selects the seeds. With `--nocapture`, the test prints its counts and every miss.

use std::collections::BTreeMap;
use std::ops::Range;

use netsplit_lab::present::design::{IncidentReport, design_report};
use netsplit_lab::{Experiment, Options};
use netsplit_sim::time::SECOND;
use netsplit_system_design::Category;
use netsplit_testkit::documents::{advance, validate};
use netsplit_testkit::{quick_or_soak, sample};
use serde_json::{Value, json};

use super::generator::Generator;
use crate::design::run_of;

/// A finished run, and what was seen after each of its seconds.
struct Observed {
    experiment: Experiment,
    /// The most calls and messages that were waiting at once.
    longest_queue: u32,
    /// The part that the live sentence blamed.
    live: Vec<Option<String>>,
}

fn observe(document: &Value) -> Observed {
    let experiment =
        Experiment::open_with(&validate(document), Options::LIGHTWEIGHT).expect("the design is valid");
    let mut observed = Observed { experiment, longest_queue: 0, live: Vec::new() };
    for second in 1..=observed.experiment.duration() / SECOND {
        advance(&mut observed.experiment, second * SECOND);
        let run = run_of(&observed.experiment);
        // A job's backlog is already counted in its topic.
        let parts =
            (0..run.design().parts.len()).filter(|part| run.design().parts[*part].reads_from.is_none());
        let queued = parts.map(|part| run.stats(part).queued).sum();
        // Consumer groups form during the first seconds.
        observed.longest_queue = observed.longest_queue.max(if second > 5 { queued } else { 0 });
        observed.live.push(run.bottleneck().part.map(|part| run.design().parts[part].name.clone()));
    }
    observed
}

/// Returns true if a problem had a clear effect, judging only by the totals of the two runs.
fn has_effect(healthy: &Observed, faulty: &Observed) -> bool {
    let measure = |observed: &Observed| {
        let run = run_of(&observed.experiment);
        let parts = 0..run.design().parts.len();
        let failed: u64 = parts.clone().map(|part| run.stats(part).totals.failed).sum();
        let users = parts.into_iter().find(|part| run.design().parts[*part].category == Category::Users);
        let totals = run.stats(users.expect("there are users")).totals;
        (failed, totals.call_time / (totals.succeeded + totals.failed).max(1))
    };
    let ((failed, latency), (usual_failed, usual_latency)) = (measure(faulty), measure(healthy));
    failed >= usual_failed + 20
        || latency >= 2 * usual_latency
        || faulty.longest_queue >= healthy.longest_queue + 100
}

/// Adds a fault to a document.
fn with_fault(document: &Value, fault: &Value) -> Value {
    let mut document = document.clone();
    let mut faults = document["faults"].as_array().cloned().unwrap_or_default();
    faults.push(fault.clone());
    document["faults"] = json!(faults);
    document
}

/// Returns true if a fault by itself fails no further call and causes no incident.
fn is_harmless(design: &Value, healthy: &Observed, fault: &Value) -> bool {
    let [usual, report] = [healthy, &observe(&with_fault(design, fault))]
        .map(|run| design_report(&run.experiment).expect("a design"));
    report.bottleneck.is_none()
        && report.parts.iter().zip(&usual.parts).all(|(part, usual)| part.failed <= usual.failed)
}

fn seeds() -> Range<u64> {
    let Ok(range) = std::env::var("NETSPLIT_DESIGNS") else {
        return 0..sample(0..quick_or_soak(16, 300)).count() as u64;
    };
    let (first, end) = range.split_once("..").expect("a range such as 0..100");
    first.parse().expect("a number")..end.parse().expect("a number")
}

#[test]
fn the_diagnosis_names_the_injected_problem_and_leaves_healthy_designs_alone() {
    let mut counts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    for seed in seeds() {
        let mut generator = Generator::new(seed);
        let design = generator.design();
        let healthy = observe(&design);
        let injection = generator.inject(&design, &healthy.experiment);
        let faulty = observe(&injection.document);
        let is_felt = has_effect(&healthy, &faulty);
        let group = if is_felt { "clear effect" } else { "little effect" };
        let second_fault = generator.distraction(&injection, &healthy.experiment);
        let second_fault = second_fault.filter(|fault| is_felt && is_harmless(&design, &healthy, fault));
        let distracted = second_fault.map(|fault| with_fault(&injection.document, &fault));
        let distracted = distracted.map(|document| (observe(&document), document));
        let mut cases = vec![("healthy", &healthy, &design), (group, &faulty, &injection.document)];
        cases.extend(distracted.iter().map(|(observed, document)| ("second fault", observed, document)));
        for (group, observed, document) in cases {
            let culprit = (group != "healthy").then_some(&injection.part);
            let grade = |blamed: Option<&String>| match blamed {
                None => "no part",
                _ if blamed == culprit => "the right part",
                _ => "a wrong part",
            };
            let report = design_report(&observed.experiment).expect("a design");
            let result = grade(report.bottleneck.as_ref());
            *counts.entry((group, result)).or_default() += 1;
            // The summary has the worst incident's cause, but may describe its effects differently.
            let is_summarized = |incident: &&IncidentReport| {
                incident
                    .summary
                    .split(" The effects ")
                    .next()
                    .is_some_and(|cause| report.summary.contains(cause))
            };
            let worst = report.incidents.iter().find(is_summarized);
            let names_setting = injection.setting.is_none_or(|setting| report.summary.contains(setting));
            let cause = worst.filter(|_| result == "the right part").map(|incident| match incident.cause {
                cause if injection.causes().contains(&cause) && names_setting => "the right cause",
                "unclear" => "an unclear cause",
                _ => "a wrong cause",
            });
            if let Some(cause) = cause {
                *counts.entry((group, cause)).or_default() += 1;
            }
            if group == "clear effect" && injection.setting.is_some() {
                *counts.entry(("low setting", cause.unwrap_or(result))).or_default() += 1;
            }
            let live_group = if culprit.is_some() { "seconds with a problem" } else { "healthy seconds" };
            let mut has_wrong_reading = false;
            for (second, blamed) in (1..).zip(&observed.live) {
                if let Some(part) = blamed.as_ref().filter(|part| Some(*part) != culprit) {
                    println!(
                        "seed {seed}, {group}, {} in {}: {part} at {second} s",
                        injection.kind, injection.part
                    );
                    has_wrong_reading = true;
                }
                *counts.entry((live_group, grade(blamed.as_ref()))).or_default() += 1;
            }
            let failed: u64 = report.incidents.iter().map(|incident| incident.failed_requests).sum();
            let users = report.parts.iter().find(|part| part.category == "users").expect("there are users");
            assert_eq!(failed, users.failed, "seed {seed}: every failed request belongs to an incident");
            assert!(!format!("{}{}", report.summary, report.current_summary).contains('$'), "{report:?}");
            let is_expected = matches!(group, "clear effect" | "second fault");
            if result == "a wrong part"
                || has_wrong_reading
                || cause == Some("a wrong cause")
                || (is_expected && cause != Some("the right cause"))
            {
                println!(
                    "seed {seed}, {group}, {} in {}: {}\n{document}",
                    injection.kind, injection.part, report.summary
                );
            }
        }
    }
    for ((group, result), count) in &counts {
        println!("{group}: blamed {result} in {count}");
    }
    let count = |group, result| counts.get(&(group, result)).copied().unwrap_or(0);
    let named = count("clear effect", "the right part");
    let missed = count("clear effect", "a wrong part") + count("clear effect", "no part");
    // The goal is 95%. A sample that is too small to measure that may have one miss.
    assert!(named > missed && missed <= (named / 19).max(1), "{counts:?}");
    for group in ["clear effect", "second fault"] {
        let (right, wrong) =
            (count(group, "the right cause"), count(group, "a wrong cause") + count(group, "a wrong part"));
        assert!(wrong <= (right / 9).max(1), "{group}: {counts:?}");
    }
    let groups = ["healthy", "little effect", "clear effect"];
    let wrongly_blamed: usize = groups.into_iter().map(|group| count(group, "a wrong part")).sum();
    assert!(100 * wrongly_blamed <= seeds().count(), "{counts:?}");
}
