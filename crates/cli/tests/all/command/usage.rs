//! The options that commands share, and the errors that point to another command.

use serde_json::json;

use super::{netsplit, stderr, stdout, temp_file};

#[test]
fn seed_and_set_have_the_same_effect_as_editing_the_scenario() {
    let write = |seed: u64, pre_vote: bool| {
        let document = json!({"duration": "2s", "seed": seed, "workload": {"clients": 1}, "compare": {"nodes": 5},
            "system": {"algorithm": "raft", "nodes": 3, "params": {"pre_vote": pre_vote}},
            "faults": [{"at": "1200ms", "kind": "disk_lost", "nodes": ["n1", "n2", "n3"]}]});
        temp_file(&format!("shared-{seed}.json"), &document.to_string())
    };
    let (original, edited) = (write(1, false), write(7, true));
    for command in [&["explain"][..], &["shrink"], &["compare"], &["export", "--format=jsonl"]] {
        let run = |options: &[&str]| netsplit(&[command, options].concat());
        let expected = run(&[&edited]);
        assert!(expected.status.success(), "{expected:?}");
        assert_eq!(stdout(&run(&[&original, "--seed=7", "--set=pre_vote=true"])), stdout(&expected));
        let stopped = run(&[&edited, "--until=1s"]);
        assert!(stopped.stdout != expected.stdout && !stderr(&stopped).contains("--until"), "{stopped:?}");
    }
    let out = temp_file("shared.csv", "");
    assert!(netsplit(&["export", &edited, "--format=csv", "--out", &out]).stdout.is_empty());
    assert_eq!(std::fs::read(out).unwrap(), netsplit(&["export", &edited, "--format=csv"]).stdout);
}

#[test]
fn an_error_names_the_right_command_or_scenario() {
    let save = |name: &str, arguments: &[&str]| temp_file(name, &stdout(&netsplit(arguments)));
    let traces = save("hint-traces.json", &["export", "url-shortener", "--format=otlp", "--until=3s"]);
    let exercise = save("hint-exercise.json", &["exercise", "pack", "echo"]);
    let program = temp_file("hint.js", "node.on('echo', () => {});");
    let part = temp_file("hint.jsonl", include_str!("stored/review.jsonl"));
    for (arguments, hint) in [
        (&["list"][..], "netsplit patterns"),
        (&["no-quorum"], "netsplit run no-quorum"),
        (&["run", "raft"], "gallery:leader-crash"),
        (&["run", "postgres"], "gallery:isolation-introduction"),
        (&["import", &traces, "--set=users.sampling=1"], " sampling."),
        (&["explain", "gallery:no-qourum"], "gallery:no-quorum"),
        (&["run", "echo"], "netsplit exercise show echo"),
        (&["run", &traces], "netsplit import"),
        (&["run", &exercise], "netsplit exercise check"),
        (&["run", &program], "netsplit maelstrom test"),
        (&["review", &part], "netsplit merge"),
    ] {
        let output = netsplit(arguments);
        assert!(output.status.code() == Some(2) && stderr(&output).contains(hint), "{output:?}");
    }
}
