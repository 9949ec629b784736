use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::{code, share};
use netsplit_scenario::{Decoded, Duration, Fault, Target, decode};
use netsplit_sim::time::SECOND;
use serde_json::json;

use super::{RELAY, document, finish, open};

fn eventful_run() -> Experiment {
    let faults = json!([
        {"at": "300ms", "for": "1s", "kind": "partition", "groups": [["n0"]]},
        {"at": "1500ms", "for": "200ms", "kind": "crash", "node": "n2"},
    ]);
    open(document("code_broadcast", RELAY, faults))
}

fn assert_same(a: &Experiment, b: &Experiment) {
    assert_eq!(a.trace_hash(), b.trace_hash());
    assert_eq!(code::console(a, None, usize::MAX), code::console(b, None, usize::MAX));
}

/// If this fails, links with code play differently. Raise `semantics` in `src/records.rs`, then update the hash.
#[test]
fn a_run_matches_its_golden_hash() {
    assert_eq!(finish(eventful_run()).trace_hash(), "bb26a0925872a65d09d85f92641a54ae");
}

#[test]
fn rewinding_and_forking_repeat_the_run() {
    let mut run = eventful_run();
    run.seek(SECOND);
    let halfway = run.fork();
    let end = finish(run);
    assert!(code::console_len(&end) > code::console_len(&halfway));

    let mut rewound = end.fork();
    rewound.seek(SECOND);
    assert_same(&rewound, &halfway);
    assert_same(&finish(rewound), &end);
    assert_same(&finish(halfway), &end);
}

#[test]
fn a_fault_injected_in_the_past_replays_from_a_link() {
    let original = finish(eventful_run());
    let mut edited = original.fork();
    edited.seek(SECOND);
    let crash = Fault { target: Target::Node("n0".to_owned()), ..Fault::new(Duration::ZERO, "crash") };
    let index = edited.inject(crash).unwrap();
    let mut edited = finish(edited);
    assert_ne!(code::console_len(&edited), code::console_len(&original));

    let Decoded::Scenario(shared) = decode(&share::link(edited.scenario()), catalog()) else { panic!() };
    assert_same(&finish(Experiment::open(&shared).unwrap()), &edited);
    edited.edit().remove_fault(index);
    assert_same(&edited, &original);
}
