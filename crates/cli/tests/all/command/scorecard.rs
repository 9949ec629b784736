//! `netsplit scorecard`.

use serde_json::Value;

use super::{netsplit, stderr, stdout, temp_file};

const TABLE: &str = "\
base: {system: {nodes: 3}, duration: 6s, workload: {rate: 20, timeout: 500ms}}
rows: [raft, bully]
columns:
  - Healthy
  - {name: Crash, faults: [{at: 3s, kind: crash, node: leader}]}
seeds: 3
";

fn json(arguments: &[&str]) -> Value {
    let output = netsplit(arguments);
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"))
}

#[test]
fn a_scorecard_is_the_same_from_a_file_and_from_its_link_on_any_number_of_cores() {
    let file = temp_file("scorecard.yaml", &format!("\u{feff}{}", TABLE.replace('\n', "\r\n")));
    let table = json(&["scorecard", &file, "--json"]);
    assert_eq!(json(&["scorecard", table["link"].as_str().unwrap(), "--json", "--jobs", "1"]), table);
    let cell = &table["cells"][3];
    assert_eq!((&cell["row"], &cell["column"]), (&"Bully".into(), &"Crash".into()));
    assert!(cell["failed"].as_u64() > Some(0), "{cell}");
    assert!(netsplit(&["run", cell["link"].as_str().unwrap()]).stdout.starts_with(b"Bully: Crash"));
    assert!(
        stdout(&netsplit(&["scorecard", &file]))
            .replace('\u{a0}', " ")
            .contains(cell["text"].as_str().unwrap())
    );
}

#[test]
fn a_mistake_or_the_wrong_command_is_named() {
    let (good, bad) =
        (temp_file("good.yaml", TABLE), temp_file("bad.yaml", &TABLE.replace("crash,", "crahs,")));
    for (arguments, expected) in [
        (["scorecard", &bad], "bad.yaml:5: "),
        (["scorecard", "raft"], "one of these patterns"),
        (["run", &good], "netsplit scorecard"),
    ] {
        let output = netsplit(&arguments);
        assert!(output.status.code() == Some(2) && stderr(&output).contains(expected), "{output:?}");
    }
}
