//! The workloads, their checks and the services.

mod checks;
mod figures;
mod services;
mod verdicts;

use netsplit_lab::check::code::{CodeResults, Failure, Validity, code_results};
use netsplit_lab::run::code::TestPlan;
use netsplit_lab::{Experiment, Grade, Options};
use netsplit_scenario::{Code, Scenario};
use serde_json::{Value, json};

macro_rules! command_line_nodes {
    ($($file:literal),*) => {
        [$(($file, include_str!(concat!("../../../../../../cli/tests/all/maelstrom/nodes/js/", $file)))),*]
    };
}

/// The correct nodes that the command's tests run.
const NODES: [(&str, &str); 5] =
    command_line_nodes!("lib/peer.js", "stateless.js", "gossip.js", "counter.js", "store.js");

fn is_soak() -> bool {
    std::env::var_os("NETSPLIT_SOAK").is_some()
}

/// A short test on two nodes. `options` replaces any of its settings.
fn scenario(workload: &str, options: Value, code: &Code) -> Scenario {
    let mut plan =
        json!({"workload": workload, "node_count": 2, "time_limit": 1, "rate": 50, "recovery_time": 0.5});
    plan.as_object_mut().unwrap().extend(options.as_object().unwrap().clone());
    let plan: TestPlan = serde_json::from_value(plan).unwrap();
    plan.validate().unwrap();
    plan.scenario(code)
}

/// A correct node, which runs `bug` before it sends `body` to `dest`.
fn with_bug(workload: &str, bug: &str) -> Code {
    let file = match workload {
        "echo" | "unique-ids" => "stateless",
        "broadcast" | "g-set" => "gossip",
        "g-counter" | "pn-counter" => "counter",
        _ => "store",
    };
    let mut code = Code::single(format!(
        "const peer = require('./lib/peer.js'), send = peer.send;
        require('./{file}.js');
        const reject = (dest, body, code) => send(dest, {{ type: 'error', code, in_reply_to: body.in_reply_to }});
        peer.send = (dest, body) => {{ {bug}; send(dest, body); }};"
    ));
    code.files.extend(NODES.map(|(path, source)| (path.to_owned(), source.to_owned())));
    code
}

fn run(scenario: &Scenario) -> Experiment {
    let mut experiment =
        Experiment::open_with(scenario, Options::LIGHTWEIGHT).unwrap_or_else(|problems| panic!("{problems}"));
    experiment.seek(experiment.duration());
    while !experiment.run_checker(u64::MAX) {}
    experiment
}

fn run_with_bug(workload: &str, options: Value, bug: &str) -> Experiment {
    run(&scenario(workload, options, &with_bug(workload, bug)))
}

#[track_caller]
fn assert_valid(experiment: &Experiment) -> CodeResults {
    let results = code_results(experiment).unwrap();
    assert_eq!(results.validity, Validity::Valid, "{results:#?}");
    assert!(experiment.report().verdicts.iter().all(|verdict| verdict.verdict == Grade::Kept));
    results
}

/// Asserts that the run has this failure, with a broken verdict and a witness.
#[track_caller]
fn assert_fails(experiment: &Experiment, id: &str) -> Failure {
    let results = code_results(experiment).unwrap();
    let failure = results.failures.iter().find(|failure| failure.id == id);
    let failure = failure.unwrap_or_else(|| panic!("expected {id} in {results:#?}"));
    assert_eq!(results.validity, Validity::Invalid);
    let report = experiment.report();
    let verdict = report.verdicts.iter().find(|verdict| verdict.promise == failure.promise).unwrap();
    assert!(verdict.verdict == Grade::Broken && !verdict.witness.is_empty(), "{verdict:?}");

    let index = failure.violation.unwrap();
    let finding = experiment.checks().finding(index).unwrap();
    assert_eq!(finding.sentence, failure.sentence);
    assert!(experiment.checks().witness_context(index).unwrap().bars.iter().any(|bar| bar.is_culprit));
    let steps = finding.operations.iter().map(|operation| &operation.sentence);
    let links = finding.links.iter().map(|link| &link.sentence);
    for text in
        [&finding.sentence].into_iter().chain(steps).chain(links).chain([&finding.reason, &finding.proof])
    {
        println!("{id}: {text}");
        assert!(text.ends_with('.') && !text.contains("code-") && !text.contains('$'), "{text}");
    }
    failure.clone()
}
