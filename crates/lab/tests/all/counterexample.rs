//! The generated explanations of violations.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::scenario::{Scenario, read};
use netsplit_lab::teach::counterexample::{BarStyle, Counterexample, explain};
use netsplit_lab::teach::story::stills;
use netsplit_lab::{Experiment, Grade, gallery, link};
use serde_json::{Value, json};

fn story(id: &str) -> Scenario {
    read(gallery::document(id).expect("the story is in the gallery"), catalog()).expect("the story is valid")
}

/// A run in which an isolated leader acknowledges a write that its successor does not have.
fn isolated_leader(more_faults: &[Value]) -> Scenario {
    let partition = json!({"at": "3800ms", "kind": "partition", "groups": [["leader", "c1"]]});
    let faults: Vec<&Value> = more_faults.iter().chain([&partition]).collect();
    let document = json!({
        "version": 1, "seed": 5, "duration": "9s",
        "system": {"pattern": "replication", "algorithm": "single_leader", "nodes": 3},
        "workload": {"clients": 2, "start": "9s"},
        "operations": [
            {"at": "4880ms", "client": "c1", "f": "write", "key": "x", "value": 9, "node": "n1"},
            {"at": "8500ms", "client": "c2", "f": "read", "key": "x", "node": "n2"},
        ],
        "faults": faults,
    });
    read(&document.to_string(), catalog()).expect("the scenario is valid")
}

fn sentences(counterexample: &Counterexample) -> Vec<String> {
    let steps = counterexample.steps.iter();
    steps.map(|step| format!("{} {}", step.lead, step.rest).trim_end().to_owned()).collect()
}

fn hash_and_grade(scenario: &Scenario, promise: &str) -> (String, Grade) {
    let mut experiment = Experiment::open(scenario).expect("the scenario is valid");
    experiment.seek(experiment.duration());
    (experiment.trace_hash(), check_one(&experiment, promise, DEFAULT_STEP_BUDGET).expect(promise).grade)
}

/// Explains a violation, and checks what must be true of every explanation.
fn checked(scenario: &Scenario, promise: &str) -> Counterexample {
    let counterexample = explain(scenario, promise).expect("the run violates the promise");
    let Counterexample { headline, story, duration, steps, lanes, .. } = &counterexample;

    let ending = story.ending.as_deref().expect("the story has an ending");
    let mut texts = sentences(&counterexample);
    texts.extend([headline.clone(), story.notes.clone(), ending.headline.clone(), ending.cause.clone()]);
    texts.extend(story.moments.iter().flat_map(|moment| [moment.label.clone(), moment.text.clone()]));
    texts.extend(lanes.iter().flat_map(|lane| &lane.bars).map(|bar| bar.label.clone()));
    for text in texts {
        let leaks = ["counterexample-", "$", "|", "  ", " .", " ,", " :"];
        assert!(!text.is_empty() && !leaks.iter().any(|leak| text.contains(leak)), "{headline}: {text:?}");
    }

    assert!(steps.is_sorted_by_key(|step| step.at), "{steps:#?}");
    assert_eq!(steps.iter().position(|step| step.is_violation), Some(steps.len() - 1));
    for bar in lanes.iter().flat_map(|lane| &lane.bars) {
        assert!(bar.from <= bar.to && bar.to <= *duration, "{bar:?}");
        assert!(bar.step.is_none_or(|step| step < steps.len()), "{bar:?}");
    }

    assert_eq!(hash_and_grade(story, promise), hash_and_grade(scenario, promise), "{headline}");
    let stills = stills(story).expect("the story is valid");
    assert_eq!(stills.len(), story.moments.len(), "{headline}: every moment occurs");
    for step in steps {
        let is_told = stills.iter().any(|still| still.time >= step.at && still.caption.contains(&step.lead));
        assert!(is_told, "{headline}: {step:?}");
    }
    assert!(story.moments[stills.len() - 1].spotlight.decisive, "{headline}");
    assert!(link(story.clone()).len() < 2000, "{headline}");
    counterexample
}

#[test]
fn a_stale_read_is_explained_by_the_fault_the_new_leader_and_the_write() {
    let counterexample = checked(&isolated_leader(&[]), "linearizable");
    assert_eq!(counterexample.headline, "One fault is enough to cause a stale read");
    assert_eq!(
        sentences(&counterexample),
        [
            "n1 (the leader) and c1 are cut off from the other nodes.",
            "c1 writes x = 9, and n1 acknowledges the write.",
            "n2 has heard from no leader for 3 s and starts a failover.",
            "n2 and n3 wait for the other servers' log positions: 0 ms of 500 ms.",
            "n2 takes over as the leader of epoch 2.",
            "n1 still acts as the leader, although n2 has taken over in epoch 2.",
            "c2 reads x, and n2 finds no value, although the write x = 9 was acknowledged before this read began. \
             This is allowed, because the system does not guarantee “Linearizability” with these settings. \
             A leader answers requests without checking that it is still the leader. After a pause or a partition \
             there can be two leaders, and each of them can return an old value.",
        ]
    );
    let bars = counterexample.lanes.iter().flat_map(|lane| {
        lane.bars.iter().map(|bar| (lane.title.as_str(), bar.label.as_str(), bar.style, bar.step))
    });
    assert_eq!(
        bars.collect::<Vec<_>>(),
        [
            ("Faults", "n1 and c1 are cut off", BarStyle::Fault, Some(0)),
            ("Leaders", "n1, epoch 1", BarStyle::Leader, None),
            ("Leaders", "n2, epoch 2", BarStyle::Leader, Some(4)),
            ("Clients", "write x = 9", BarStyle::Operation, Some(1)),
            ("Clients", "stale read of x", BarStyle::Violation, Some(6)),
        ]
    );
}

#[test]
fn an_assumption_that_is_not_met_is_named() {
    let counterexample = checked(&story("spanner-lying-clock"), "strict_serializable");
    assert_eq!(counterexample.headline, "One fault is enough to violate strict serializability");
    let sentences = sentences(&counterexample);
    assert_eq!(
        sentences[..2],
        ["The clock of n1 (a leader) is 1 s ahead.", "c1 commits transaction 1, which appends 5 to alice."]
    );
    let assumption =
        "“every clock's error is within its reported uncertainty”, which does not hold in this run.";
    assert!(sentences.last().is_some_and(|last| last.contains(assumption)), "{sentences:#?}");
}

#[test]
fn every_kind_of_violation_becomes_a_story_of_the_same_run() {
    for (id, promise, headline) in [
        (
            "broken-zookeeper-fsync",
            "durable",
            "One fault affecting a total of 3 nodes is enough to lose an acknowledged write",
        ),
        ("broken-bully", "bully_highest", "One fault is enough to violate the invariant “highest ID wins”"),
        ("search-dead-shard", "live", "One fault affecting a total of 2 nodes is enough to stall the system"),
        ("etcd-lock-pause", "one_holder", "One fault is enough to give two clients the same lock"),
        ("quorum-new-then-old", "linearizable", "No fault is needed to cause a stale read"),
        ("zookeeper-stale-read", "fresh_reads", "One fault is enough to cause a stale read"),
        ("read-then-gone", "read_lasts", "One fault is enough to lose data that a client has read"),
        ("quorum-fast-clock", "lost_updates", "One fault is enough to lose an update"),
        (
            "saved-and-not-there",
            "read_your_writes",
            "One fault is enough to hide a client's own write from it",
        ),
        (
            "cassandra-dead-rise",
            "linearizable",
            "One fault and one operator action are enough to cause a stale read",
        ),
        ("deposed-leader-reads", "linearizable", "Four faults are enough to cause a stale read"),
    ] {
        assert_eq!(checked(&story(id), promise).headline, headline, "{id}");
    }
}

#[test]
fn faults_are_described_with_their_parameters() {
    let brief = |kind: &str, fields: Value| {
        let mut fault = json!({"at": "1s", "for": "300ms", "kind": kind});
        fault.as_object_mut().expect("an object").extend(fields.as_object().cloned().expect("an object"));
        fault
    };
    for (fault, sentence) in [
        (brief("crash", json!({"node": "n3", "host": true})), "n3 loses power and restarts 300 ms later."),
        (brief("crash", json!({"nodes": ["n2", "n3"]})), "n2 and n3 crash and restart 300 ms later."),
        (brief("pause", json!({"node": "leader"})), "The leader, n1, is paused for 300 ms."),
        (
            brief("slow", json!({"node": "n3", "factor": 2.5})),
            "n3 takes 2.5 times as long to do any work for 300 ms.",
        ),
        (
            brief("disk_stalled", json!({"node": "n3"})),
            "The disk of n3 stalls for 300 ms, so no fsync completes.",
        ),
        (brief("disk_full", json!({"node": "n3"})), "The disk of n3 is full for 300 ms."),
        (brief("one_way", json!({"link": "n2>n3"})), "Messages from n2 to n3 are blocked for 300 ms."),
        (
            brief("loss", json!({"node": "n3", "p": 0.1})),
            "10% of the messages to and from n3 are dropped for 300 ms.",
        ),
        (
            brief("flap", json!({"link": "n2<>n3", "period": "50ms"})),
            "Messages between n2 and n3 are blocked on and off for 300 ms, 50 ms at a time.",
        ),
        (
            brief("latency", json!({"all": true, "add": "5ms"})),
            "Messages between all nodes are delayed by 5 ms each for 300 ms.",
        ),
        (
            brief("bandwidth", json!({"link": "n2>n3", "bytes_per_s": 5000})),
            "Traffic from n2 to n3 is throttled to 5,000 B/s for 300 ms.",
        ),
        (
            brief("partition", json!({"groups": [["n2"], ["n3"]]})),
            "The network splits into 3 groups for 300 ms: {n2}, {n3} and {n1 (the leader), c1, c2}.",
        ),
        (
            json!({"at": "1s", "kind": "disk_lost", "node": "n3"}),
            "n3 loses its disk and restarts with no data.",
        ),
    ] {
        let counterexample = checked(&isolated_leader(&[fault]), "linearizable");
        assert_eq!(counterexample.headline, "Two faults are enough to cause a stale read", "{sentence}");
        assert_eq!(sentences(&counterexample)[0], sentence);
    }
}

#[test]
fn a_power_loss_mentions_unsynced_writes_only_if_it_destroys_some() {
    let mentions_writes = |sentence: &String| sentence.contains("not been fsynced");
    assert!(sentences(&checked(&story("broken-zookeeper-fsync"), "durable")).iter().any(mentions_writes));
    let fault = json!({"at": "1s", "kind": "unsynced_lost", "node": "n3"});
    let idle = sentences(&checked(&isolated_leader(&[fault]), "linearizable"));
    assert_eq!(idle[0], "n3 loses power for an instant and restarts immediately.");
}

#[test]
fn a_stale_read_names_the_deposed_leader_and_the_setting_that_prevents_it() {
    let sentences = sentences(&checked(&story("deposed-leader-reads"), "linearizable"));
    let last = sentences.last().expect("there is a step");
    assert!(last.contains("has replaced it, so it still acts as the leader."), "{last}");
    assert!(last.contains("It would provide this guarantee if “Read"), "{last}");
}

#[test]
fn a_fault_on_one_message_names_its_kind() {
    let fault = json!({"at": "4881ms", "kind": "delay_message", "message": "c1>n1@4.88", "by": "200ms"});
    let sentences = sentences(&checked(&isolated_leader(&[fault]), "linearizable"));
    assert_eq!(sentences[1], "One “Client request” message from c1 to n1 is delayed by 200 ms.");
}

#[test]
fn many_faults_share_a_step_and_later_ones_are_left_out() {
    let pause = |at: u64| json!({"at": format!("{at}ms"), "for": "10ms", "kind": "pause", "node": "n3"});
    let faults: Vec<Value> = (1..=10).map(|index| pause(100 * index)).chain([pause(8900)]).collect();
    let counterexample = checked(&isolated_leader(&faults), "linearizable");
    assert_eq!(counterexample.headline, "11 faults are enough to cause a stale read");
    assert_eq!(sentences(&counterexample)[0], "Several faults occur in the first 800 ms of the run.");
    assert_eq!(counterexample.lanes[0].bars.len(), 4);
}

#[test]
fn a_run_that_keeps_the_promise_has_no_explanation() {
    let problems = explain(&story("leader-crash"), "linearizable").expect_err("Raft is linearizable");
    assert!(problems.to_string().contains("does not violate “linearizable”"), "{problems}");
}
