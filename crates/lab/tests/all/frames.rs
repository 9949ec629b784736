//! Checks the global information in a frame: the owner of a hot key, and the sides of a partition.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::present::frame::{BadgeFrame, QueueFrame};
use netsplit_lab::present::spacetime::{ArrowPath, space_time};
use netsplit_lab::scenario::{self, Action, Duration, Fault, Target};
use netsplit_lab::{Experiment, Frame, default_scenario, gallery};

const SECOND: u64 = 1_000_000_000;

/// Returns the name and badge text of each node that has a hot-key badge.
fn hot_key_badges(frame: &Frame) -> Vec<(String, String)> {
    let badges = frame.nodes.iter().flat_map(|node| node.badges.iter().map(move |badge| (node, badge)));
    let hot = badges.filter(|(_, BadgeFrame { kind, .. })| kind == "hot_key");
    hot.map(|(node, BadgeFrame { amount, .. })| (node.name.clone(), amount.clone())).collect()
}

#[test]
fn a_hot_key_is_marked_on_the_node_that_serves_it() {
    let entry = gallery().iter().find(|entry| entry.id == "hot-key").expect("it exists");
    let scenario = scenario::read(entry.json, &owned_catalog()).expect("valid");
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(5 * SECOND);
    assert_eq!(hot_key_badges(&experiment.frame()), [], "not before it is hot");
    for at in [8, 12, 20] {
        experiment.seek(at * SECOND);
        let frame = experiment.frame();
        let marked = hot_key_badges(&frame);
        let [(name, amount)] = &marked[..] else { panic!("{at} s: {marked:?}") };
        assert_eq!(amount, "heidi 60 %");
        let load = |node: &&netsplit_lab::NodeFrame| {
            node.queue.map_or(0, |QueueFrame { in_service: busy, waiting, .. }| busy + waiting)
        };
        let busiest =
            frame.nodes.iter().filter(|node| !node.client).max_by_key(load).expect("there are nodes");
        assert_eq!(&busiest.name, name, "{at} s");
        assert!(busiest.name_in_words.contains("Hot key heidi 60 %"), "{}", busiest.name_in_words);
    }
    // If every node stores every key, no node gets the badge.
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.faults = vec![Fault::new(Duration::from_secs(1), "hot_key")];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(2 * SECOND);
    assert_eq!(hot_key_badges(&experiment.frame()), []);
}

/// Returns the nodes that the first partition lists, and the nodes that are present.
fn sides(experiment: &Experiment) -> (Vec<u32>, Vec<u32>) {
    let frame = experiment.frame();
    let mut listed: Vec<u32> = frame.partitions[0].sides.iter().flatten().copied().collect();
    listed.sort_unstable();
    (listed, frame.nodes.iter().filter(|node| node.status != "absent").map(|node| node.id).collect())
}

#[test]
fn absent_nodes_are_on_no_side_of_a_partition() {
    let mut scenario = default_scenario("leader_election", "raft");
    let mut cut = Fault::new(Duration::from_secs(1), "partition");
    cut.target = Target::Groups(vec![vec!["n1".to_owned(), "n2".to_owned()]]);
    scenario.faults = vec![cut];
    scenario.actions = vec![Action {
        at: Duration::from_secs(4),
        kind: "add_node".to_owned(),
        node: Some("n6".to_owned()),
        params: scenario::Params::new(),
    }];
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(3 * SECOND);
    let (listed, present) = sides(&experiment);
    assert!(experiment.frame().nodes.len() > present.len(), "there are spare servers");
    assert_eq!(listed, present);
    let n6 = experiment
        .frame()
        .nodes
        .iter()
        .find(|node| node.name == "n6")
        .map(|node| node.id)
        .expect("a spare server");
    assert!(!listed.contains(&n6));
    // After joining, n6 is on a side.
    experiment.seek(6 * SECOND);
    let (listed, present) = sides(&experiment);
    assert!(listed.contains(&n6) && listed == present);
}

/// Opens a run with stream transport in which `side` is partitioned off from 2 s to 4 s.
fn partitioned_run(pattern: &str, algorithm: &str, side: &[&str]) -> Experiment {
    let mut scenario = default_scenario(pattern, algorithm);
    scenario.duration = Duration::from_secs(8);
    scenario.network.transport = scenario::Transport::Stream;
    let mut cut = Fault::new(Duration::from_secs(2), "partition");
    cut.lasts = Some(Duration::from_secs(2));
    cut.target = Target::Groups(vec![side.iter().map(|name| (*name).to_owned()).collect()]);
    scenario.faults = vec![cut];
    Experiment::open(&scenario).expect("valid")
}

#[test]
fn stream_messages_are_held_at_a_partition() {
    for (pattern, algorithm, side) in [
        ("load_balancing", "round_robin", &["b1", "b2"][..]),
        ("leader_election", "raft", &["n1", "n2"]),
        ("leader_election", "etcd", &["n1"]),
    ] {
        let mut experiment = partitioned_run(pattern, algorithm, side);
        let crossing = |experiment: &Experiment| {
            let frame = experiment.frame();
            let sides = frame.partitions.first().map(|cut| cut.sides.clone()).unwrap_or_default();
            let side_of = |id: u32| sides.iter().position(|side| side.contains(&id));
            let crossing = frame
                .messages
                .iter()
                .filter(|message| !message.lost && side_of(message.from) != side_of(message.to));
            crossing.map(|message| message.is_blocked).collect::<Vec<_>>()
        };
        for at in [2_300, 3_000, 3_900] {
            experiment.seek(at * 1_000_000);
            let held = crossing(&experiment);
            assert!(!held.is_empty() && held.iter().all(|held| *held), "{algorithm} at {at} ms: {held:?}");
        }
        // Healing the partition releases all held messages.
        experiment.seek(7 * SECOND);
        assert!(experiment.frame().messages.iter().all(|message| !message.is_blocked), "{algorithm}");

        // In the diagram, held messages wait at the cut until it heals.
        let diagram = space_time(&experiment, SECOND, 7 * SECOND, usize::MAX);
        let (cut, healed) = (2 * SECOND, 4 * SECOND);
        let late = diagram
            .arrows
            .iter()
            .filter(|arrow| !arrow.lost && arrow.sent < healed && arrow.at > healed && arrow.sent > cut);
        let held = late.clone().filter(|arrow| arrow.held.is_some()).count();
        assert!(held > 0, "{algorithm}");
        for arrow in diagram.arrows.iter().filter(|arrow| arrow.held.is_some()) {
            let ArrowPath { points, arrives } = arrow.path(|time| time as f64, f64::from);
            assert!(points.is_sorted_by(|a, b| a.x <= b.x), "{algorithm}: {arrow:?}");
            assert_eq!(points.len(), if arrives { 4 } else { 3 });
            assert!(points[2].x >= healed as f64 || !arrives, "{algorithm}: {arrow:?}");
        }
        // A message that is still in flight never ends before the cursor.
        for at in [3_900, 4_010, 4_050, 4_100, 4_200, 4_300] {
            let mut experiment = partitioned_run(pattern, algorithm, side);
            experiment.seek(at * 1_000_000);
            let so_far = space_time(&experiment, SECOND, at * 1_000_000, usize::MAX);
            let early = so_far
                .arrows
                .iter()
                .find(|arrow| arrow.event == 0 && !arrow.lost && arrow.at < at * 1_000_000);
            assert_eq!(early, None, "{algorithm} at {at} ms");
        }
        // During the partition, held messages have no release time.
        let mut experiment = partitioned_run(pattern, algorithm, side);
        experiment.seek(3 * SECOND);
        let so_far = space_time(&experiment, SECOND, 3 * SECOND, usize::MAX);
        let still_held =
            so_far.arrows.iter().filter(|arrow| arrow.held.is_some_and(|period| period.end.is_none()));
        assert!(
            still_held.clone().count() > 0 && still_held.clone().all(|arrow| arrow.event == 0),
            "{algorithm}"
        );
    }
}
