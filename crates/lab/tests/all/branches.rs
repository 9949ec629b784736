//! Editing the past creates a branch. The old timeline is kept, and a link carries both.

use netsplit_lab::catalog::declarations::{catalog, owned_catalog};
use netsplit_lab::catalog::defaults::default_scenario;
use netsplit_lab::run::branches::Edited;
use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::scenario::{Decoded, Duration, Fault, Operation, Scenario, Seed, Target};
use netsplit_lab::{Branches, Experiment, SeekTarget, capabilities_of, scenario};
use netsplit_scenario::Compare;
use netsplit_testkit::{quick_or_soak, sample_size, systems};
use proptest::prelude::*;

const END: u64 = 3_000_000_000;

fn open(algorithm_index: usize, seed: u64) -> Branches {
    let mut scenarios = systems::defaults();
    let mut scenario = scenarios.swap_remove(algorithm_index % scenarios.len());
    scenario.seed = Seed::Number(seed);
    scenario.duration = Duration(END);
    Branches::from_experiment(Experiment::open(&scenario).expect("valid"))
}

fn fault(experiment: &Experiment, kind: &str, node: usize, lasts: u64) -> Fault {
    let nodes = experiment.frame().nodes;
    let servers: Vec<_> = nodes.iter().filter(|node| !node.client && node.status != "absent").collect();
    let mut fault = Fault::new(Duration(0), kind);
    fault.target = Target::Node(servers[node % servers.len()].name.clone());
    fault.lasts = (lasts > 0).then(|| Duration::from_millis(lasts));
    fault
}

fn accepts_operations(experiment: &Experiment) -> bool {
    experiment.instance().has_clients() && capabilities_of(experiment.document()).accepts_operations
}

/// Returns a write, or the closest operation that the system supports.
fn operation(experiment: &Experiment) -> Operation {
    let catalog = owned_catalog();
    let system = &experiment.document().system;
    let declared = &catalog.algorithm(&system.pattern, &system.algorithm).expect("declared").operations;
    let offers = |f: &str| declared.iter().any(|name| name == f);
    let (f, key, value) = if offers("transfer") {
        ("transfer", Some("k1".into()), Some(serde_json::json!(["k2", 5])))
    } else if offers("txn") {
        ("txn", None, Some(serde_json::json!([["append", "k1", 5], ["r", "k2"]])))
    } else if offers("insert") {
        ("insert", Some("k1".into()), Some(serde_json::json!([0, "a"])))
    } else if offers("add") {
        ("add", Some("k1".into()), Some(serde_json::json!(5)))
    } else if offers("search") {
        ("search", Some("fox".into()), None)
    } else if offers("publish") {
        ("publish", Some("k1".into()), None)
    } else {
        ("write", Some("k1".into()), None)
    };
    Operation { client: "c1".into(), f: f.into(), key, value, ..Operation::default() }
}

fn final_hash(experiment: &mut Experiment) -> String {
    experiment.seek(END);
    experiment.trace_hash()
}

/// Returns each branch's name and final hash, computed by running its document on its own from the start.
fn standalone_hashes(branches: &Branches) -> Vec<(String, String)> {
    let scenario = branches.scenario();
    let without_cursor = |mut document: Scenario| {
        document.view.clear_cursor();
        Scenario { semantics: None, ..document }
    };
    assert_eq!(without_cursor(branches.document()), without_cursor(scenario.clone()));
    let main = Scenario { branches: Vec::new(), view: Default::default(), ..scenario.clone() };
    let branch =
        |name: &str| netsplit_lab::run::branches::branch_scenario(&scenario, name).expect("it exists");
    let timelines = std::iter::once((String::new(), main))
        .chain(scenario.branches.iter().map(|b| (b.name.clone(), branch(&b.name))));
    timelines
        .map(|(name, mut scenario)| {
            scenario.view = Default::default();
            (name, final_hash(&mut Experiment::open(&scenario).expect("valid")))
        })
        .collect()
}

/// Returns each branch's name and final hash, computed by switching to it.
fn branch_hashes(branches: &mut Branches) -> Vec<(String, String)> {
    let list = branches.list();
    list.iter()
        .map(|branch| {
            branches.switch(branch.id).expect("valid");
            (branch.name.clone(), final_hash(branches.current_mut()))
        })
        .collect()
}

fn reopen(branches: &Branches) -> Branches {
    let link = scenario::encode(&branches.scenario());
    match scenario::decode(&link, &owned_catalog()) {
        Decoded::Scenario(scenario) => {
            let mut branches = Branches::open(&scenario).expect("valid");
            branches.current_mut().seek_toward(SeekTarget::SavedCursor, u64::MAX);
            branches
        }
        other => panic!("{other:?}"),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: quick_or_soak(sample_size(32) as u32, 64), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_branch_matches_a_standalone_run_of_its_document(
        algorithm_index in 0usize..1000,
        seed in 0u64..100,
        actions in prop::collection::vec((0u8..9, 0u64..3000, 0usize..9, 0u64..600), 1..10),
    ) {
        let mut branches = open(algorithm_index, seed);
        for (action, time_ms, node, lasts) in actions {
            let experiment = branches.current_mut();
            let kinds = ["crash", "pause", "slow", "clock_offset"];
            let (kind, faults) = (kinds[node % kinds.len()], experiment.document().faults.len());
            match action {
                0 | 1 => experiment.seek(time_ms * 1_000_000),
                2 | 3 if experiment.now() < END => {
                    let fault = fault(experiment, kind, node, lasts);
                    let (now, frontier, branch_count) = (experiment.now(), experiment.frontier(), branches.list().len());
                    let Edited { new_branch: id, .. } = branches.edit(|experiment| experiment.inject(fault)).expect("valid");
                    // An edit at the frontier has no future to preserve, so it creates no branch.
                    assert_eq!(id.is_some(), now < frontier);
                    assert_eq!(branches.list().len(), branch_count + usize::from(id.is_some()));
                }
                4 if faults > 0 => {
                    let index = node % faults;
                    let mut fault = experiment.document().faults[index].clone();
                    fault.at = Duration::from_millis(time_ms);
                    branches.edit(|experiment| experiment.edit().edit_fault(index, fault)).expect("valid");
                }
                5 if faults > 0 => {
                    branches.edit(|experiment| { experiment.edit().remove_fault(node % faults); Ok(()) }).expect("valid");
                }
                6 if faults > 0 => {
                    branches.edit(|experiment| { experiment.edit().end_fault(node % faults); Ok(()) }).expect("valid");
                }
                7 => {
                    let list = branches.list();
                    branches.switch(list[node % list.len()].id).expect("valid");
                }
                8 if experiment.now() < END && accepts_operations(experiment) => {
                    let operation = operation(experiment);
                    branches.edit(|experiment| experiment.edit().inject_operation(operation)).expect("valid");
                }
                _ => {}
            }
        }
        let (expected, now) = (standalone_hashes(&branches), (branches.current().now(), branches.current().events()));
        let mut reopened = reopen(&branches);
        assert_eq!((reopened.current().now(), reopened.current().events()), now);
        assert_eq!(reopened.current().trace_hash(), branches.current().trace_hash());
        if now.1 > 0 {
            assert_eq!(matches_saved_hash(reopened.current()), Some(true));
        }
        let summary = |branches: &Branches| -> Vec<_> {
            branches.list().into_iter().map(|branch| (branch.name, branch.parent, branch.current, branch.differs)).collect()
        };
        assert_eq!(summary(&reopened), summary(&branches));
        assert_eq!(branch_hashes(&mut branches), expected);
        assert_eq!(branch_hashes(&mut reopened), expected);
    }
}

#[test]
fn branches_can_be_renamed_and_deleted() {
    let mut branches = open(0, 1);
    branches.current_mut().seek(END);
    let main = branches.current().trace_hash();
    let mut ids = Vec::new();
    for at in [2_000_000_000, 1_000_000_000] {
        branches.current_mut().seek(at);
        let crash = fault(branches.current(), "crash", 0, 100);
        ids.extend(branches.edit(|experiment| experiment.inject(crash)).expect("valid").new_branch);
        branches.current_mut().seek(END);
    }
    let list = branches.list();
    assert_eq!(list.iter().map(|branch| branch.parent).collect::<Vec<_>>(), [None, Some(0), Some(ids[0])]);
    assert_eq!(list.iter().map(|branch| branch.from).collect::<Vec<_>>(), [0, 2_000_000_001, 1_000_000_001]);
    assert!(list[2].current && list[1].differs.starts_with("with crash"), "{list:?}");
    assert!(
        branches.rename(ids[0], " one ") && !branches.rename(ids[1], "one") && !branches.rename(ids[1], " ")
    );
    assert!(!branches.rename(0, "main"));
    let nested_hash = final_hash(branches.current_mut());
    // Deleting the middle branch leaves its child's run unchanged.
    assert!(branches.delete(ids[0]).expect("valid") && !branches.delete(0).expect("valid"));
    let list = branches.list();
    assert_eq!((list.len(), list[1].parent), (2, Some(0)));
    assert_eq!(list[1].differs.matches("with crash").count(), 2, "{list:?}");
    assert_eq!(final_hash(branches.current_mut()), nested_hash);
    assert_eq!(standalone_hashes(&branches)[1].1, nested_hash);
    // Deleting the current branch switches to its parent.
    assert!(branches.delete(ids[1]).expect("valid"));
    assert_eq!((branches.current_id(), final_hash(branches.current_mut())), (0, main));
}

#[test]
fn a_fork_that_changes_nothing_is_the_same_run() {
    for algorithm_index in 0..systems::defaults().len() {
        let mut branches = open(algorithm_index, 5);
        let main = final_hash(branches.current_mut());
        branches.current_mut().seek(END / 2);
        let events = branches.current().events();
        let id = branches.fork().expect("below the branch limit");
        assert_eq!(
            (branches.current_id(), branches.current().events(), branches.current().frontier()),
            (id, events, END / 2)
        );
        assert_eq!(final_hash(branches.current_mut()), main);
        // Seeking within the fork creates no further branch.
        branches.current_mut().seek(END / 2);
        branches.current_mut().advance(END / 2, 0);
        assert_eq!(branches.list().len(), 2);
    }
}

#[test]
fn every_system_with_clients_accepts_an_injected_operation() {
    for algorithm_index in 0..systems::defaults().len() {
        let mut branches = open(algorithm_index, 1);
        let operation = operation(branches.current());
        let is_accepted = accepts_operations(branches.current());
        let result = branches.edit(|experiment| experiment.edit().inject_operation(operation));
        assert_eq!(
            result.is_ok(),
            is_accepted,
            "{}: {:?}",
            branches.current().instance().name(),
            result.err()
        );
    }
}

#[test]
fn a_comparison_follows_a_rename_and_ends_with_a_delete() {
    let scenario = default_scenario("leader_election", "raft");
    let mut tree = Branches::from_experiment(Experiment::open(&scenario).expect("valid"));
    tree.current_mut().seek(1_000_000_000);
    let id = tree.fork().expect("below the branch limit");
    let name = tree.list()[1].name.clone();
    tree.set_compare(Some(Compare { branch: Some(name), ..Compare::default() }));
    assert!(tree.rename(id, "what if"));
    let document = tree.scenario();
    assert_eq!(document.compare.as_ref().and_then(|compare| compare.branch.as_deref()), Some("what if"));
    assert!(Branches::open(&document).is_ok(), "the document must still open");
    assert_eq!(tree.delete(id), Ok(true));
    assert_eq!(tree.compare(), None);
    assert!(Branches::open(&tree.scenario()).is_ok());
}

#[test]
fn a_fork_at_the_very_end_can_be_opened_again() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration::from_secs(2);
    let mut tree = Branches::from_experiment(Experiment::open(&scenario).expect("valid"));
    tree.current_mut().seek(2_000_000_000);
    tree.fork().expect("below the branch limit");
    let document = tree.scenario();
    let validated = netsplit_scenario::validate(netsplit_scenario::to_value(&document), catalog());
    assert!(validated.is_ok(), "{validated:?}");
    let reopened = Branches::open(&validated.unwrap_or(document)).expect("the document opens");
    assert_eq!(reopened.list().len(), 2);
}
