//! `netsplit figures`.

use std::fs;

use super::{netsplit, stderr, stdout, temp_dir, temp_file};

const NOTES: &str = "\
# Notes

```netsplit
system: raft
duration: 3s
figure:
  expect: {numbers: {failed: 0}}
```
";

#[test]
fn figures_reports_the_line_of_a_mistake_or_a_false_claim() {
    for (text, code, line) in [
        (NOTES.to_owned(), 0, ""),
        (NOTES.replace("failed: 0", "failed: 7"), 1, "notes.md:7: "),
        (NOTES.replace("duration", "duratoin"), 2, "notes.md:5: "),
        (NOTES.replace("netsplit", "yaml"), 2, "no figures"),
    ] {
        let output = netsplit(&["figures", &temp_file("notes.md", &text)]);
        assert!(output.status.code() == Some(code) && stderr(&output).contains(line), "{output:?}");
    }
}

#[test]
fn figures_warns_about_input_that_the_run_ignores() {
    let figure = "\
system: {algorithm: crdt_counter, nodes: 2}
duration: 200ms
workload: {timeout: 50ms, retries: 1, value_bytes: 1000}
operations: [{at: 10ms, client: c1, f: add, key: likes, value: 1}]
faults: [{at: 0s, kind: one_way, link: n1>c1}]
";
    let output = netsplit(&["figures", &temp_file("likes.yaml", figure)]);
    let warnings = stderr(&output);
    assert!(output.status.success(), "{output:?}");
    assert!(warnings.contains("likes.yaml:1: workload.value_bytes has no effect"), "{warnings}");
    assert!(warnings.contains("c1 gave up on a write"), "{warnings}");
}

#[test]
fn figures_writes_a_still_that_links_to_its_run() {
    let folder = temp_dir("figures");
    let button = "buttons: [{label: Crash, fault: {kind: crash, node: n3}}]";
    fs::write(folder.join("week.md"), NOTES.replace("figure:", &format!("figure:\n  {button}")).repeat(2))
        .unwrap();
    let [notes, out] = [folder.clone(), folder.join("out")].map(|path| path.display().to_string());
    let output = netsplit(&["figures", &notes, "--out", &out, "--page", "https://example.org/netsplit/"]);
    assert!(stdout(&output).contains("week-2.svg)](https://example.org/netsplit/#s=1."), "{output:?}");
    let svg = fs::read_to_string(folder.join("out/week-1.svg")).unwrap();
    assert!(svg.contains("<a href=\"https://example.org/netsplit/#s=1.") && svg.contains(">n3<"), "{svg}");
    let url = svg.split("<a href=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
    assert!(
        stdout(&netsplit(&["link", "decode", url])).contains("crash"),
        "the link lacks the button's fault"
    );
}

#[test]
fn the_manuals_figures_do_what_they_claim() {
    let output = netsplit(&["figures", concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs")]);
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
fn a_figures_file_is_the_same_run_for_every_command() {
    let yaml = "system: raft\nduration: 2s\noperations: [{at: 1s, client: c1, f: write, key: x, value: 1}]\nfigure: {show: map}\n";
    let json = r#"{"system": "raft", "duration": "2s", "figure": {"show": "map"},
                   "operations": [{"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 1}]}"#;
    let figure = netsplit_lab::teach::figure::Block::parse(yaml).unwrap().scenario().unwrap();
    let saved = temp_file("one-run-saved.json", &figure.to_json());
    let report = |path: &str| stdout(&netsplit(&["run", path]));
    assert!(report(&saved).contains("operations: 1 succeeded"), "{}", report(&saved));
    assert_eq!(report(&temp_file("one-run.yaml", yaml)), report(&saved));
    assert_eq!(report(&temp_file("one-run.json", json)), report(&saved));
}
