//! `netsplit exercise`, as a student and a lecturer use it.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::maelstrom::{assert_output, json_report, temp_dir};

pub(super) const ECHO: &str = include_str!("../../../../lab/tests/exercises/solutions/echo.js");
const G_SET: &str = include_str!("../../../../lab/exercises/free-play/g-set.js");

/// Runs the command in `folder`. Spaces separate the arguments.
pub(super) fn run(folder: &Path, arguments: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_netsplit"))
        .current_dir(folder)
        .args(arguments.split(' '))
        .output()
        .unwrap()
}

pub(super) fn write(folder: &Path, name: &str, contents: impl AsRef<[u8]>) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, contents).unwrap();
}

fn documented_example() -> &'static str {
    let (_, rest) =
        include_str!("../../../../../docs/exercises.md").split_once("```json file=guest-list.json").unwrap();
    rest.split_once("```").unwrap().0
}

#[test]
fn a_student_goes_from_the_starter_to_a_pass() {
    let folder = &temp_dir("exercise-student");
    assert_eq!(assert_output(&run(folder, "exercise list"), 0, &["echo", "raft"]).lines().count(), 8);
    let text = assert_output(&run(folder, "exercise show echo --hints 1"), 0, &["echo_ok", "Hint 1:"]);
    assert!(!text.contains("message.body.echo"), "{text}");
    assert_output(&run(folder, "exercise start eco"), 2, &["echo, unique-ids"]);
    assert_output(&run(folder, "exercise start echo"), 0, &["echo.js"]);
    assert_output(
        &run(folder, "exercise check echo --save runs"),
        1,
        &["FAILED", "Hello!", "seed 1", "0 of 2"],
    );
    assert_output(&run(folder, "validate runs/echo-healthy-1.json"), 0, &["code_echo"]);

    write(folder, "echo.js", ECHO);
    assert_output(&run(folder, "exercise start echo"), 2, &["already exists"]);
    assert_output(&run(folder, "exercise check echo"), 0, &["100%", "2 of 2"]);
}

#[test]
fn the_documented_example_can_be_packed_and_checked() {
    let folder = &temp_dir("exercise-pack");
    write(folder, "source/task.json", documented_example());
    assert_output(&run(folder, "exercise pack source/task.json"), 2, &["starter.file", "starter.js"]);
    write(folder, "source/starter.js", G_SET);
    write(folder, "packed.json", run(folder, "exercise pack source/task.json").stdout);
    assert_output(&run(folder, "exercise start packed.json"), 0, &["guest-list.js"]);

    let goals = &json_report(&run(folder, "exercise check packed.json --json"), 1)["goals"];
    assert_eq!(goals[0]["failure"]["id"], "lost_value");
    assert_eq!(goals[0]["run"], json!({ "id": "split", "seed": 2 }));
    assert_eq!(goals[1]["status"], "passed");
}

#[test]
fn instructions_show_links_and_emphasis() {
    let folder = &temp_dir("exercise-markup");
    write(folder, "starter.js", G_SET);
    let mut document: Value = serde_json::from_str(documented_example()).unwrap();
    document["instructions"] = json!(["Read [the **notes**](https://example.org/a) on `add` and 2*n*m."]);
    write(folder, "task.json", document.to_string());
    assert_output(
        &run(folder, "exercise show task.json"),
        0,
        &["Read the *notes* (https://example.org/a) on `add` and 2*n*m."],
    );
}

#[test]
fn errors_in_an_exercise_name_their_field() {
    let folder = &temp_dir("exercise-errors");
    write(folder, "starter.js", G_SET);
    for (parent, name, value, expected) in [
        ("", "exercise", json!(2), "exercise: format version 2 needs a newer netsplit"),
        ("", "id", json!("../a"), "id: an id has"),
        ("", "title", Value::Null, "title: this field is required"),
        ("", "title", json!({ "en": "A", "de": 1 }), "title.de: "),
        ("", "hint", json!([]), "did you mean \"hints\""),
        ("", "starter", json!("starter.js"), "{\"file\":\"starter.js\"}"),
        ("", "services", json!(["linkv"]), "services[0]: "),
        ("", "goals", json!([]), "goals: "),
        ("/starter", "file", json!("../exercise-errors/starter.js"), "starter.file: this must be"),
        ("/test", "workload", json!("gset"), "test.workload: "),
        ("/test", "rate", json!("fast"), "test.rate: "),
        ("/test", "seed", json!(1), "test.seed: "),
        ("/runs/1", "id", json!("healthy"), "runs[1].id: an earlier entry"),
        ("/runs/1", "seeds", json!([1, -1]), "runs[1].seeds[1]: "),
        ("/runs/1", "fresh_offsets", json!("yes"), "runs[1].fresh_offsets: "),
        ("/runs/1", "test", json!({ "node_count": 0 }), "runs[1].test.node_count: "),
        ("/runs/1/faults/0", "groups", json!([["n0"], ["n7"]]), "runs[1].faults[0].groups"),
        ("/runs/1/faults/0", "at", json!("5m"), "runs[1].faults[0].at: "),
        ("/goals/0", "runs", json!(["spilt"]), "goals[0].runs[0]: "),
        ("/goals/0", "runs", json!(["healthy"]), "runs[1]: no goal uses this run"),
        ("/goals/0", "under", json!(1), "goals[0].measure: "),
        ("/goals/1", "measure", json!("availability"), "goals[1].under: use \"at_least\""),
    ] {
        let mut document: Value = serde_json::from_str(documented_example()).unwrap();
        document.pointer_mut(parent).unwrap()[name] = value;
        write(folder, "task.json", document.to_string());
        assert_output(&run(folder, "exercise pack task.json"), 2, &[expected]);
    }
}

#[test]
fn every_submission_gets_a_row() {
    let folder = &temp_dir("exercise-grade");
    let utf16: Vec<u8> = format!("\u{feff}{ECHO}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let cases: [(&str, &[u8], &str, &str); 19] = [
        ("ada.js", ECHO.as_bytes(), "passed", ""),
        ("=1+1.js", ECHO.as_bytes(), "passed", ""),
        ("utf16.JS", &utf16, "passed", ""),
        ("Zoë, B_17_assignsubmission_file/work/Echo.js", b"require('../lib/reply');", "passed", ""),
        ("module.mjs", &[b"import 'node:util'; await null;", ECHO.as_bytes()].concat(), "passed", ""),
        ("importer.js", b"import './ada.js';", "could_not_run", "Cannot find module"),
        ("typed/echo.ts", b"let line: string;", "could_not_run", "echo.ts was not tested"),
        ("syntax.js", b"\nnode.on(;", "could_not_run", "syntax.js has a syntax error on line 2"),
        ("loop.js", b"node.on('echo', () => { for (;;) {} });", "failed", "loop"),
        ("formula.js", b"throw new Error('a;=1+1\\x1b[2J');", "could_not_run", "a;'=1+1"),
        ("silent.js", b"process.stdin.on('data', () => {});", "could_not_run", "init_ok"),
        ("empty.js", b"\n", "unreadable", "empty"),
        ("latin1.js", &[b"// Zo\xeb\n", ECHO.as_bytes()].concat(), "unreadable", "as UTF-8"),
        ("no-bom.txt", &utf16[2..], "unreadable", "as UTF-8"),
        ("essay.pdf", b"%PDF", "unreadable", "No program was found"),
        ("packed/work.zip", b"PK", "unreadable", "damaged"),
        ("two/a.js", ECHO.as_bytes(), "passed", ""),
        ("neighbor.js", b"require('./ada.js');", "could_not_run", "Cannot find module"),
        ("parent/echo.js", b"require('../ada.js');", "could_not_run", "Cannot find module"),
    ];
    for (name, contents, ..) in cases {
        write(folder, name, contents);
    }
    for name in ["Zoë, B_17_assignsubmission_file/lib/reply.js", "two/b.js", "__MACOSX/ada.js", ".DS_Store"]
    {
        write(folder, name, ECHO);
    }
    write(folder, "grades.csv", "submission,file,status");
    assert_output(
        &run(folder, "exercise grade echo . --out grades.csv"),
        0,
        &["6 passed, 1 failed, 5 unreadable, 7 could not be run"],
    );

    let csv = fs::read_to_string(folder.join("grades.csv")).unwrap();
    assert!(csv.starts_with('\u{feff}') && !csv.contains('\u{1b}'), "{csv}");
    assert!(csv.contains("\n'=1+1.js,'=1+1.js,passed,2,2,1,1,1.0000,,'=1+1.js,,,'=1+1.js,,100\n"), "{csv}");
    let rows: Vec<BTreeMap<String, String>> =
        csv::Reader::from_reader(csv.as_bytes()).deserialize().map(Result::unwrap).collect();
    for (path, _, status, reason) in cases {
        let name = path.split('/').next().unwrap();
        let row = rows.iter().find(|row| row["submission"].trim_start_matches('\'') == name).expect(name);
        assert!(row["status"] == status && row["reason"].contains(reason), "{row:?}");
    }
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_does_not_borrow_a_solution() {
    let folder = &temp_dir("exercise-links");
    write(folder, "ada.js", ECHO);
    fs::create_dir(folder.join("cy")).unwrap();
    for link in ["bo.js", "cy/echo.js"] {
        std::os::unix::fs::symlink(folder.join("ada.js"), folder.join(link)).unwrap();
    }
    assert_output(&run(folder, "exercise grade echo ."), 0, &["1 passed, 0 failed, 2 unreadable"]);
}
