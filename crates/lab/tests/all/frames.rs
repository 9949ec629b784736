//! Checks the global information in a frame: the owner of a hot key, and the sides of a partition.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::present::spacetime::space_time;
use netsplit_lab::scenario::{self, Action, Duration, Fault, Target};
use netsplit_lab::{Experiment, Frame, default_scenario, gallery};

const SECOND: u64 = 1_000_000_000;

/// The nodes that carry the badge of a hot key, and what it says.
fn hot(frame: &Frame) -> Vec<(String, String)> {
    let badges = frame.nodes.iter().flat_map(|node| node.badges.iter().map(move |badge| (node, badge)));
    let hot = badges.filter(|(_, (kind, _))| kind == "hot_key");
    hot.map(|(node, (_, amount))| (node.name.clone(), amount.clone())).collect()
}

#[test]
fn a_hot_key_is_marked_at_the_node_that_works_for_it() {
    let entry = gallery().iter().find(|entry| entry.id == "hot-key").expect("it is there");
    let scenario = scenario::read(entry.json, &owned_catalog()).expect("valid");
    let mut x = Experiment::open(&scenario).expect("valid");
    x.seek(5 * SECOND);
    assert_eq!(hot(&x.frame()), [], "not before it is hot");
    for at in [8, 12, 20] {
        x.seek(at * SECOND);
        let frame = x.frame();
        let marked = hot(&frame);
        let [(name, amount)] = &marked[..] else { panic!("{at} s: {marked:?}") };
        assert_eq!(amount, "k7 60 %");
        let work =
            |node: &&netsplit_lab::NodeFrame| node.queue.map_or(0, |(busy, waiting, _)| busy + waiting);
        let busiest =
            frame.nodes.iter().filter(|node| !node.client).max_by_key(work).expect("there are nodes");
        assert_eq!(&busiest.name, name, "{at} s");
        assert!(busiest.name_in_words.contains("Hot key k7 60 %"), "{}", busiest.name_in_words);
    }
    // Where every node has every key, the fault has no place of its own.
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.faults = vec![Fault::new(Duration::from_secs(1), "hot_key")];
    let mut x = Experiment::open(&scenario).expect("valid");
    x.seek(2 * SECOND);
    assert_eq!(hot(&x.frame()), []);
}

/// All that a partition lists, and who is there.
fn sides(x: &Experiment) -> (Vec<u32>, Vec<u32>) {
    let frame = x.frame();
    let mut listed: Vec<u32> = frame.partitions[0].sides.iter().flatten().copied().collect();
    listed.sort_unstable();
    (listed, frame.nodes.iter().filter(|node| node.status != "absent").map(|node| node.id).collect())
}

#[test]
fn who_is_not_there_is_on_no_side_of_a_partition() {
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
    let mut x = Experiment::open(&scenario).expect("valid");
    x.seek(3 * SECOND);
    let (listed, there) = sides(&x);
    assert!(x.frame().nodes.len() > there.len(), "there are spare servers");
    assert_eq!(listed, there);
    let n6 =
        x.frame().nodes.iter().find(|node| node.name == "n6").map(|node| node.id).expect("a spare server");
    assert!(!listed.contains(&n6));
    // Once it has come it is on a side.
    x.seek(6 * SECOND);
    let (listed, there) = sides(&x);
    assert!(listed.contains(&n6) && listed == there);
}

/// A run on streams that a partition parts from 2 s to 4 s.
fn parted(pattern: &str, algorithm: &str, side: &[&str]) -> Experiment {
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
fn what_a_stream_sends_over_a_partition_is_held_there() {
    for (pattern, algorithm, side) in [
        ("load_balancing", "round_robin", &["b1", "b2"][..]),
        ("leader_election", "raft", &["n1", "n2"]),
        ("leader_election", "etcd", &["n1"]),
    ] {
        let mut x = parted(pattern, algorithm, side);
        let over = |x: &Experiment| {
            let frame = x.frame();
            let sides = frame.partitions.first().map(|cut| cut.sides.clone()).unwrap_or_default();
            let of = |id: u32| sides.iter().position(|side| side.contains(&id));
            let over = frame.messages.iter().filter(|m| !m.lost && of(m.from) != of(m.to));
            over.map(|message| message.held).collect::<Vec<_>>()
        };
        for at in [2_300, 3_000, 3_900] {
            x.seek(at * 1_000_000);
            let held = over(&x);
            assert!(!held.is_empty() && held.iter().all(|held| *held), "{algorithm} at {at} ms: {held:?}");
        }
        // Once it is healed all of it goes on.
        x.seek(7 * SECOND);
        assert!(x.frame().messages.iter().all(|message| !message.held), "{algorithm}");

        // In the diagram it rests at the cut: nothing arrives while it lasts.
        let whole = space_time(&x, SECOND, 7 * SECOND, usize::MAX);
        let (cut, healed) = (2 * SECOND, 4 * SECOND);
        let late =
            whole.arrows.iter().filter(|it| !it.lost && it.sent < healed && it.at > healed && it.sent > cut);
        let held = late.clone().filter(|arrow| arrow.held.is_some()).count();
        assert!(held > 0, "{algorithm}");
        for arrow in whole.arrows.iter().filter(|arrow| arrow.held.is_some()) {
            let (points, arrives) = arrow.path(|time| time as f64, f64::from);
            assert!(points.is_sorted_by(|a, b| a.0 <= b.0), "{algorithm}: {arrow:?}");
            assert_eq!(points.len(), if arrives { 4 } else { 3 });
            assert!(points[2].0 >= healed as f64 || !arrives, "{algorithm}: {arrow:?}");
        }
        // As of a moment at which some of it is still under way, none of that has arrived.
        for at in [3_900, 4_010, 4_050, 4_100, 4_200, 4_300] {
            let mut x = parted(pattern, algorithm, side);
            x.seek(at * 1_000_000);
            let so_far = space_time(&x, SECOND, at * 1_000_000, usize::MAX);
            let early = so_far.arrows.iter().find(|it| it.event == 0 && !it.lost && it.at < at * 1_000_000);
            assert_eq!(early, None, "{algorithm} at {at} ms");
        }
        // Within the cut all of it rests.
        let mut x = parted(pattern, algorithm, side);
        x.seek(3 * SECOND);
        let so_far = space_time(&x, SECOND, 3 * SECOND, usize::MAX);
        let resting =
            so_far.arrows.iter().filter(|arrow| arrow.held.is_some_and(|(_, until)| until.is_none()));
        assert!(resting.clone().count() > 0 && resting.clone().all(|arrow| arrow.event == 0), "{algorithm}");
    }
}
