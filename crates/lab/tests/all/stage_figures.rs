//! The figures in one picture agree with each other, and a crash does not make them look better.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::present::narration::caption;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::to_value;
use netsplit_lab::stage::{Options, Picture, Snapshot, describe_board};
use netsplit_sim::scene::{self, Board, Fill, Tone};
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::stories::story;
use netsplit_testkit::{documents, results, sample};
use serde_json::{Value, json};

fn snapshot_at(experiment: &mut Experiment, millis: u64, board: &str) -> Snapshot {
    documents::advance(experiment, millis * MILLISECOND);
    stage_snapshot(experiment, &experiment.frame(), Some(board), &[])
}

/// Returns the value of a counter, with its unit.
#[track_caller]
fn counter(snapshot: &Snapshot, label: &str) -> String {
    let counter = snapshot.scene.counters.iter().find(|it| snapshot.text(&it.label) == label).expect(label);
    format!("{} {}", snapshot.text(&counter.value), snapshot.text(&counter.unit)).trim_end().to_owned()
}

/// Returns the pictures just before and just after all servers crash.
fn around_crash(mut document: Value, millis: u64, board: &str) -> [Snapshot; 2] {
    let nodes = documents::open(&document).frame().nodes;
    let servers: Vec<_> =
        nodes.iter().filter(|it| !it.client && it.is_present()).map(|it| &it.name).collect();
    let mut faults = document["faults"].as_array().cloned().unwrap_or_default();
    faults.push(json!({"at": format!("{}ns", millis * MILLISECOND + 1), "kind": "crash", "nodes": servers}));
    document["faults"] = faults.into();
    let mut experiment = documents::open(&document);
    [millis, millis + 1].map(|millis| snapshot_at(&mut experiment, millis, board))
}

fn single_leader(faults: &Value) -> Experiment {
    documents::open(&json!({
        "duration": "12s", "system": {"algorithm": "single_leader", "nodes": 3},
        "workload": {"clients": 3, "think": "100ms", "read_share": 0}, "faults": faults,
    }))
}

#[test]
fn the_writes_of_a_crashed_leader_are_at_risk_until_they_are_lost_or_copied() {
    for (downtime, is_lost) in [("10s", true), ("500ms", false)] {
        let cut = |link| json!({"at": "800ms", "for": "600ms", "kind": "cut", "link": link});
        let crash = json!({"at": "1200ms", "for": downtime, "kind": "crash", "node": "n1", "host": true});
        let mut experiment = single_leader(&json!([cut("n1<>n2"), cut("n1<>n3"), crash]));
        let [before, down, later] = [1199, 1500, 7000].map(|at| snapshot_at(&mut experiment, at, "logs"));
        let at_risk = counter(&before, "Writes at risk");
        assert_ne!(at_risk, "0");
        assert_eq!(counter(&down, "Writes at risk"), at_risk);
        assert_eq!(counter(&later, "Writes at risk"), "0");
        assert_eq!(counter(&later, "Writes lost"), if is_lost { &at_risk } else { "0" });
    }
}

#[test]
fn the_board_and_the_counters_have_one_number_of_lost_writes() {
    let groups = json!([["n1", "c1", "c2"], ["n2", "n3", "c3"]]);
    let mut experiment = single_leader(&json!([
        {"at": "1s", "for": "6s", "kind": "partition", "groups": groups},
        {"at": "3s", "kind": "one_way", "link": "n1>c1"},
    ]));
    let [split, healed] = [6900, 11_000].map(|at| snapshot_at(&mut experiment, at, "logs"));
    assert_eq!(counter(&split, "Writes at risk"), counter(&split, "Writes being lost"));
    let board = describe_board(&healed).join("\n");
    let lost = counter(&healed, "Writes lost");
    assert!(board.contains(&format!("{lost} acknowledged writes were lost, and")), "{board}");
}

/// Returns the map of three servers after `faults`, as text.
fn map_after(algorithm: &str, faults: &Value) -> String {
    let mut experiment =
        documents::open(&json!({"system": {"algorithm": algorithm, "nodes": 3}, "faults": faults}));
    let snapshot = snapshot_at(&mut experiment, 300, "logs");
    format!("{:?}", Picture::new(&snapshot, &Options::new(1200.0, 800.0)).map)
}

#[test]
fn a_crashed_or_paused_node_does_not_make_a_majority() {
    for kind in ["crash", "pause"] {
        let faults = json!([
            {"at": "100ms", "kind": kind, "node": "n1"},
            {"at": "200ms", "kind": "partition", "groups": [["n2"]]},
        ]);
        let map = map_after("raft", &faults);
        assert!(map.contains("No majority, 1 of 3") && !map.contains("Majority"), "{kind}");
    }
}

#[test]
fn sides_are_counted_only_where_a_majority_decides() {
    let faults = json!([{"at": "200ms", "kind": "partition", "groups": [["n2"]]}]);
    for (algorithm, needs_majority) in [("raft", true), ("anti_entropy_lww", false), ("single_leader", false)]
    {
        assert_eq!(map_after(algorithm, &faults).contains("Minority"), needs_majority, "{algorithm}");
    }
}

fn workbench_with(id: &str, faults: Value) -> Experiment {
    let mut document = to_value(&story(id));
    (document["faults"], document["moments"]) = (faults, json!([]));
    documents::open(&document)
}

#[test]
fn a_count_on_a_waiting_node_says_what_it_counts() {
    let mut experiment =
        workbench_with("five-servers", json!([{"at": "2s", "kind": "crash", "nodes": ["n1", "n2", "n4"]}]));
    documents::advance(&mut experiment, 2400 * MILLISECOND);
    let labels = Vec::from_iter(caption(&experiment).statement.waiting.into_iter().map(|wait| wait.label));
    assert_eq!(labels, ["reaches 2, needs 3"; 2]);
}

#[test]
fn the_caption_names_every_follower_that_is_starting_a_failover() {
    let mut experiment =
        workbench_with("one-primary", json!([{"at": "3001ms", "kind": "crash", "node": "n1"}]));
    documents::advance(&mut experiment, 6600 * MILLISECOND);
    let statement = caption(&experiment).statement;
    assert!(statement.text.starts_with("n2 and n3 wait for"), "{}", statement.text);
    assert_eq!(Vec::from_iter(statement.waiting.iter().map(|wait| &wait.label)), ["starting failover"; 2]);
}

#[test]
fn a_follower_does_not_follow_a_dead_leader_again_after_its_poll() {
    let mut experiment = workbench_with("one-primary", json!([{"at": "3s", "kind": "crash", "node": "n1"}]));
    assert_eq!(snapshot_at(&mut experiment, 6600, "logs").actor(2).unwrap().state.text, "no heartbeat");
}

#[test]
fn a_crashed_primary_keeps_its_title() {
    let document = json!({"duration": "5s", "system": {"algorithm": "async_primary_backup"}});
    let [_, after] = around_crash(document, 1000, "logs");
    assert!(describe_board(&after).join(" ").contains("Leader n1 (crashed)"));
}

#[test]
fn a_paused_node_does_not_count_as_up_or_serving() {
    for (algorithm, node, board, label) in [
        ("consistent_hashing", "n1", "ring", "Nodes up"),
        ("cassandra", "n1", "placement", "Nodes up"),
        ("ceph", "n1", "placement", "OSDs (disks) up"),
        ("hdfs", "n1", "placement", "DataNodes up"),
        ("etcd_failover", "d3", "clocks", "Serving queries"),
    ] {
        let faults = json!([{"at": "500ms", "kind": "pause", "node": node}]);
        let mut experiment = documents::open(&json!({"system": {"algorithm": algorithm}, "faults": faults}));
        let [before, after] = [499, 501].map(|at| {
            let value = counter(&snapshot_at(&mut experiment, at, board), label);
            value.split(' ').next().unwrap().parse::<u32>().unwrap()
        });
        assert_eq!(after, before - 1, "{algorithm}");
    }
}

#[test]
fn keys_that_have_moved_stay_moved_when_their_new_owner_restarts() {
    let mut document = to_value(&story("four-shards"));
    document["actions"] = json!([{"at": "2s", "kind": "add_node", "node": "n5"}]);
    document["faults"] = json!([{"at": "5s", "for": "1s", "kind": "crash", "node": "n5"}]);
    let mut experiment = documents::open(&document);
    let figures = [4900, 5500, 6200].map(|at| {
        let share = counter(&snapshot_at(&mut experiment, at, "ring"), "Keys that move");
        (share, results::counter(&experiment, "keys_moved"))
    });
    assert_eq!(figures[0].0, "22%");
    assert!(figures[0].1 > 0 && figures.iter().all(|it| *it == figures[0]), "{figures:?}");
    assert_eq!(caption(&experiment).statement.text, "n5 restarts with its keys.");
}

#[test]
fn entries_that_a_crashed_primary_has_replicated_are_only_called_uncommitted() {
    let mut document = to_value(&netsplit_lab::workbench_scenario("replication", "mongodb"));
    document["faults"] = json!([{"at": "3s", "kind": "crash", "node": "n1"}]);
    let snapshot = snapshot_at(&mut documents::open(&document), 5000, "logs");
    assert_ne!(counter(&snapshot, "Not committed yet"), "0");
}

#[test]
fn a_crash_does_not_move_the_commit_point_back() {
    for algorithm in ["raft", "rabbitmq", "mongodb", "zookeeper", "chain"] {
        let document =
            json!({"duration": "5s", "system": {"algorithm": algorithm}, "workload": {"think": "100ms"}});
        let [before, after] =
            around_crash(document, 3000, "logs").map(|snapshot| match snapshot.scene.board {
                Some(Board::Logs(board)) => board.markers,
                _ => panic!("{algorithm} has no logs"),
            });
        assert!(!before.is_empty(), "{algorithm}");
        assert_eq!(before, after, "{algorithm}");
    }
}

#[test]
fn a_crash_does_not_reset_a_count_of_past_problems() {
    for (id, label) in sample([
        ("late-client-check", "Late writes accepted"),
        ("late-client-fencing", "Old tokens rejected"),
        ("cassandra-fast-clock", "Writes discarded"),
        ("cassandra-dead-rise", "Zombie copies"),
        ("kubernetes-singleton", "Stale writes"),
        ("duel-with-pause", "Ballots refused"),
        ("ping-before-sent", "Received before sent"),
    ]) {
        let story = story(id);
        let pictures = around_crash(to_value(&story), story.duration.0 / MILLISECOND - 2, "versions");
        let [before, after] = pictures.map(|snapshot| counter(&snapshot, label));
        assert!(before != "0" && before == after, "{id}: {before}, then {after}");
    }
}

/// Runs a story until 2 ms before its end, just before all of its nodes crash.
fn before_final_crash(id: &str) -> (Experiment, u64) {
    let story = story(id);
    let (mut document, millis) = (to_value(&story), story.duration.0 / MILLISECOND - 2);
    let nodes = documents::open(&document).frame().nodes;
    let names: Vec<_> = nodes.iter().filter(|it| it.is_present()).map(|it| &it.name).collect();
    let mut faults = document["faults"].as_array().cloned().unwrap_or_default();
    faults.push(json!({"at": format!("{}ns", millis * MILLISECOND + 1), "kind": "crash", "nodes": names}));
    document["faults"] = faults.into();
    let mut experiment = documents::open(&document);
    documents::advance(&mut experiment, millis * MILLISECOND);
    (experiment, millis)
}

#[test]
fn a_total_and_its_metric_survive_a_crash_of_every_node() {
    for (id, board, label, metric) in sample([
        ("flink-late-event", "clocks", "Dropped as late", Some("late_records")),
        ("hdfs-fenced", "logs", "Edits committed", None),
        ("hdfs-fenced", "logs", "Edits rejected", None),
        ("etcd-put-and-watch", "logs", "Revision", Some("revision")),
        ("kafka-no-disk", "logs", "Acked to producers", Some("acknowledged")),
        ("broken-docker-backoff", "clocks", "Restarts of web", None),
        ("kubernetes-liveness", "placement", "Container restarts", Some("container_restarts")),
        ("fast-clock", "versions", "Recent writes lost", None),
        ("room-booked-twice", "versions", "Writes lost", Some("dropped")),
        ("craq-reads", "versions", "Version queries", Some("asked")),
        ("late-client-check", "versions", "Late writes accepted", Some("stale")),
        ("late-client-fencing", "versions", "Old tokens rejected", Some("fenced")),
        ("cassandra-fast-clock", "versions", "Writes discarded", Some("shadowed")),
        ("duel-with-pause", "versions", "Ballots refused", Some("preempted")),
        ("ping-before-sent", "versions", "Received before sent", Some("impossible")),
    ]) {
        let (mut experiment, millis) = before_final_crash(id);
        let [before, after] =
            [millis, millis + 1].map(|at| counter(&snapshot_at(&mut experiment, at, board), label));
        assert!(before != "0" && before == after, "{id}: {before}, then {after}");
        if let Some(metric) = metric {
            assert_eq!(results::counter(&experiment, metric).to_string(), after.replace(',', ""), "{id}");
        }
    }
}

#[test]
fn blocks_are_missing_even_if_no_namenode_is_left_to_know() {
    let (mut experiment, millis) = before_final_crash("hdfs-rack");
    assert_ne!(counter(&snapshot_at(&mut experiment, millis + 1, "placement"), "Missing blocks"), "0");
}

#[test]
fn crashed_replicas_do_not_count_as_up_to_date() {
    for id in ["cassandra-insert-read", "dynamo-hint", "quorum-overlap", "replica-catches-up"] {
        let [_, after] = around_crash(to_value(&story(id)), 1500, "versions");
        assert_eq!(counter(&after, "Replicas up to date"), "0 of 3, 3 down", "{id}");
        assert_eq!(after.scene.counters[0].tone, Tone::Warning, "{id}");
    }
}

#[test]
fn a_blocked_read_locks_every_account_even_on_a_crashed_participant() {
    let document = json!({
        "duration": "3s", "system": {"algorithm": "two_phase_commit", "nodes": 3},
        "network": {"latency": "50ms"},
        "workload": {"clients": 1, "keys": 4, "read_share": 1, "think": "1ms"},
        "faults": [{"at": "0s", "kind": "latency", "link": "n2>n1", "add": "5s"}],
    });
    let [before, after] = around_crash(document, 200, "views");
    assert_eq!([&before, &after].map(|it| counter(it, "Accounts locked")), ["4", "4"]);
    assert_eq!(counter(&after, "Participants in doubt"), "2");
    assert!(describe_board(&after).join("\n").contains("2 accounts locked"));
}

#[test]
fn the_keys_on_the_cache_board_are_typical_of_the_traffic() {
    let mut experiment = documents::open_scenario(&story("fifth-cache-server"));
    for millis in [9000, 13_000] {
        let snapshot = snapshot_at(&mut experiment, millis, "key_space");
        let Some(Board::KeySpace(board)) = &snapshot.scene.board else { panic!("no keys") };
        let keys = &board.rows.last().expect("a row").spans;
        let cached = 100 * keys.iter().filter(|key| key.fill != Fill::Lost).count() / keys.len();
        let hit_rate = counter(&snapshot, "Hit rate").split('%').next().and_then(|it| it.parse().ok());
        assert!(cached.abs_diff(hit_rate.expect("a percentage")) <= 10, "{cached} and {hit_rate:?}");
    }
}

#[test]
fn a_lock_that_nobody_holds_is_described_in_the_past_tense() {
    let snapshot = snapshot_at(&mut documents::open_scenario(&story("etcd-no-quorum")), 22_000, "clocks");
    assert_eq!(counter(&snapshot, "Lock holders"), "0");
    let board = describe_board(&snapshot).join("\n");
    assert!(board.contains("held the lock from") && !board.contains("holds the lock with"), "{board}");
}

#[test]
fn a_failing_backend_is_a_fault_even_before_its_first_error() {
    let mut experiment = documents::open(&json!({
        "duration": "2s", "workload": {"start": "2s"},
        "system": {"algorithm": "round_robin", "overrides": {"b2": {"error_from": "500ms"}}},
    }));
    let snapshot = snapshot_at(&mut experiment, 1500, "queues");
    assert!(snapshot.actors.iter().any(|actor| actor.state.text == "returns only errors"));
    let bands = experiment.time_series().bands();
    assert!(bands.iter().any(|it| it.lane == "process_faults" && it.label == "b2 is failing"), "{bands:?}");
}

#[test]
fn a_picture_and_a_sentence_give_an_instant_the_same_time() {
    let instant = 2_799_900_000;
    assert_eq!(scene::time(instant).replace(scene::DECIMAL_MARK, "."), format_time(instant));
}

#[test]
fn a_large_log_index_has_its_thousands_separator() {
    let mut run = documents::open(&json!({"system": "raft", "workload": {"clients": 30, "think": "0s"}}));
    let snapshot = snapshot_at(&mut run, 6_000, "logs");
    let picture = Picture::new(&snapshot, &Options::new(1200.0, 800.0));
    let texts = picture.board.iter().filter_map(|shape| match &shape.figure {
        netsplit_lab::stage::Figure::Text(.., text) => Some(text),
        _ => None,
    });
    let is_index = |text: &&String| text.len() > 4 && text.chars().all(|it| it.is_ascii_digit() || it == ',');
    assert!(texts.clone().any(|text| is_index(&text)), "{:?}", Vec::from_iter(texts));
}
