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
fn old_documents_run_as_ever() {
    let folder = folder();
    let golden = std::fs::read_to_string(folder.join("golden.txt")).expect("it is there");
    let catalogue = owned_catalog();
    for line in golden.lines() {
        let (name, expected) = line.split_once(' ').expect("a name, a hash and a number of events");
        let text = std::fs::read_to_string(folder.join(format!("{name}.json"))).expect("a document");
        let document =
            scenario::read(&text, &catalogue).unwrap_or_else(|problems| panic!("{name}: {problems}"));
        let system = &document.system;
        let pattern = catalogue.pattern(&system.pattern).expect("it is valid");
        assert!(pattern.offered().all(|decl| decl.id != system.algorithm), "{name}");
        let instead = pattern.offered_id(&system.algorithm);
        assert!(pattern.offered().any(|decl| decl.id == instead), "{name}: {instead}");
        let mut x = Experiment::open(&document).expect("it is valid");
        while !x.advance(x.duration(), u64::MAX).done {}
        let report = x.report();
        assert_eq!(format!("{} {}", report.trace_hash, report.events), expected, "{name}");
    }
}

/// Each name that a document may say of a system: parameters and their options, kinds of message, actions, promises, operations.
fn names() -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for pattern in &owned_catalog().patterns {
        for decl in &pattern.algorithms {
            let mut add = |kind: &str, name: &str| {
                all.insert(format!("{}/{} {kind} {name}", pattern.id, decl.id));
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
    all
}

/// `NETSPLIT_BLESS=1` adds new names to the list, and takes none away.
#[test]
fn no_name_that_was_accepted_is_refused() {
    let file = folder().join("names.txt");
    let known: BTreeSet<String> =
        std::fs::read_to_string(&file).unwrap_or_default().lines().map(str::to_owned).collect();
    let names = names();
    let refused: Vec<_> = known.difference(&names).collect();
    assert!(
        refused.is_empty(),
        "documents may have these: keep them, or name them in `former`: {refused:#?}"
    );
    let new: Vec<_> = names.difference(&known).collect();
    if std::env::var_os("NETSPLIT_BLESS").is_some() {
        let text: String = names.iter().map(|name| format!("{name}\n")).collect();
        std::fs::write(file, text).expect("the test's folder is writable");
    } else {
        assert!(new.is_empty(), "not in the list of names yet (`cargo xtask renew` adds them): {new:#?}");
    }
}

#[test]
fn a_kind_of_message_keeps_the_name_that_a_document_has() {
    let open = |algorithm: &str, kind: &str| {
        let text = format!(
            r#"{{"version": 1, "duration": "3s", "system": {{"pattern": "replication", "algorithm": "{algorithm}"}},
                "network": {{"messages": {{"{kind}": "50ms"}}}}, "view": {{"breakpoints": [{{"message": "{kind}"}}]}}}}"#
        );
        let document =
            scenario::read(&text, &owned_catalog()).unwrap_or_else(|problems| panic!("{problems}"));
        Experiment::open(&document).expect("it is valid")
    };
    let breaks =
        |x: &Experiment| netsplit_lab::run::breakpoints::from_specs(x, &x.document().view.breakpoints).len();
    assert_eq!(breaks(&open("rabbitmq", "Memory alarm")), 1);
    assert_eq!(breaks(&open("rabbitmq", "Resource alarm")), 1);
    // Nothing has taken its place.
    assert_eq!(breaks(&open("multi_leader", "Got")), 0);
}
