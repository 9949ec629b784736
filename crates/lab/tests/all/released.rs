//! Compatibility with released documents: retired algorithms produce the same traces, and every name that was
//! once accepted still is.

use std::collections::BTreeSet;
use std::path::PathBuf;

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::ParamKind;
use netsplit_lab::{Experiment, scenario};

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/released")
}

#[test]
fn retired_algorithms_match_their_golden_hashes() {
    let folder = folder();
    let golden = std::fs::read_to_string(folder.join("golden.txt")).expect("it exists");
    let catalog = owned_catalog();
    for line in golden.lines() {
        let (name, expected) = line.split_once(' ').expect("a name, a hash and a number of events");
        let text = std::fs::read_to_string(folder.join(format!("{name}.json"))).expect("a document");
        let document =
            scenario::read(&text, &catalog).unwrap_or_else(|problems| panic!("{name}: {problems}"));
        let system = &document.system;
        let pattern = catalog.pattern(&system.pattern).expect("it is valid");
        assert!(pattern.offered().all(|decl| decl.id != system.algorithm), "{name}");
        let replacement = pattern.offered_id(&system.algorithm);
        assert!(pattern.offered().any(|decl| decl.id == replacement), "{name}: {replacement}");
        let mut experiment = Experiment::open(&document).expect("it is valid");
        while !experiment.advance(experiment.duration(), u64::MAX).done {}
        let report = experiment.report();
        assert_eq!(format!("{} {}", report.trace_hash, report.events), expected, "{name}");
    }
}

/// Returns every system-specific name that a document may use: parameters and their options, message kinds,
/// actions, promises and operations.
fn accepted_names() -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let catalog = owned_catalog();
    for pattern in catalog.patterns.iter().chain(catalog.pattern("code")) {
        for decl in &pattern.algorithms {
            let mut add = |kind: &str, name: &str| {
                names.insert(format!("{}/{} {kind} {name}", pattern.id, decl.id));
            };
            for param in &decl.params {
                add("param", &param.id);
                if let ParamKind::Choice { options } = &param.kind {
                    options.iter().for_each(|(id, _)| add(&param.id, id));
                }
            }
            decl.messages.iter().chain(&decl.former).for_each(|name| add("message", name));
            decl.actions.iter().for_each(|action| add("action", &action.kind));
            decl.promises.iter().for_each(|name| add("promise", name));
            decl.operations.iter().for_each(|name| add("operation", name));
        }
    }
    names
}

/// `NETSPLIT_BLESS=1` adds new names to the list but never removes any.
#[test]
fn released_names_are_still_accepted() {
    let file = folder().join("names.txt");
    let recorded: BTreeSet<String> =
        std::fs::read_to_string(&file).unwrap_or_default().lines().map(str::to_owned).collect();
    let names = accepted_names();
    let refused: Vec<_> = recorded.difference(&names).collect();
    assert!(
        refused.is_empty(),
        "existing documents may use these names. Keep them, or list them in `former`: {refused:#?}"
    );
    let new: Vec<_> = names.difference(&recorded).collect();
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        let text: String = names.iter().map(|name| format!("{name}\n")).collect();
        std::fs::write(file, text).expect("the test's folder is writable");
    } else {
        assert!(new.is_empty(), "not in the list of names yet (`cargo xtask renew` adds them): {new:#?}");
    }
}

#[test]
fn former_message_names_are_still_accepted() {
    let open = |algorithm: &str, kind: &str| {
        let text = format!(
            r#"{{"version": 1, "duration": "3s", "system": {{"pattern": "replication", "algorithm": "{algorithm}"}},
                "network": {{"messages": {{"{kind}": "50ms"}}}}, "view": {{"breakpoints": [{{"message": "{kind}"}}]}}}}"#
        );
        let document =
            scenario::read(&text, &owned_catalog()).unwrap_or_else(|problems| panic!("{problems}"));
        Experiment::open(&document).expect("it is valid")
    };
    let breakpoint_count = |experiment: &Experiment| {
        netsplit_lab::run::breakpoints::from_specs(experiment, &experiment.document().view.breakpoints).len()
    };
    assert_eq!(breakpoint_count(&open("rabbitmq", "Memory alarm")), 1);
    assert_eq!(breakpoint_count(&open("rabbitmq", "Resource alarm")), 1);
    // This message kind was removed without a replacement, so its breakpoint is dropped.
    assert_eq!(breakpoint_count(&open("multi_leader", "Got")), 0);
}
