//! No command overwrites its inputs.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{stderr, temp_dir};

pub(super) const SCENARIO: &str = r#"{"system": "raft", "duration": "1s"}"#;

pub(super) fn folder_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = temp_dir(name);
    for (name, text) in files {
        fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
        fs::write(folder.join(name), text).unwrap();
    }
    folder
}

pub(super) fn command(folder: &Path, line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.current_dir(folder).args(line.split(' '));
    command
}

#[track_caller]
fn assert_refused(command: &mut Command) {
    let output = command.output().unwrap();
    let is_refused = output.status.code() == Some(2) && stderr(&output).contains("would overwrite");
    assert!(is_refused && output.stdout.is_empty(), "{command:?}: {output:?}");
}

#[test]
fn every_output_option_refuses_an_input() {
    let mut exercise: serde_json::Value =
        serde_json::from_slice(&super::netsplit(&["exercise", "pack", "echo"]).stdout).unwrap();
    exercise["starter"] = serde_json::json!({"file": "starter.js"});
    let exercise = exercise.to_string();
    let files = [
        ("raft.json", SCENARIO),
        ("history.jsonl", r#"{"process": 0, "type": "invoke", "f": "read"}"#),
        ("quiz.json", include_str!("../../quiz.json")),
        ("part.jsonl", include_str!("stored/review.jsonl")),
        ("2.svg", netsplit_lab::gallery::document("minority-leader").unwrap()),
        ("task.json", &exercise),
        ("starter.js", "// Start here."),
        ("class/ada/echo.js", "// Ada's work."),
        ("class/links.csv", "name,link"),
    ];
    let folder = folder_with("outputs", &files);
    for line in [
        "run raft.json --history raft.json",
        "sweep raft.json --seeds 0..1 --out ./raft.json",
        "find raft.json --runs 1 --out class/../raft.json",
        "shrink raft.json --out raft.json",
        "export raft.json --format csv --out raft.json",
        "pictures 2.svg --out .",
        "merge part.jsonl --html part.jsonl",
        "merge part.jsonl --html new --markdown ./new",
        "review gallery:url-shortener --html new --markdown class/../new",
        "check-history history.jsonl --model register --html history.jsonl",
        "lesson quiz.json --page https://example.org/ --scorm quiz.json",
        "lesson quiz.json --grade class --out quiz.json",
        "lesson --grade class --out class/links.csv",
        "lesson --grade class/links.csv --out class/links.csv",
        "exercise grade echo class --out class/ada/echo.js",
        "exercise grade task.json class --out task.json",
        "exercise grade task.json class --out starter.js",
    ] {
        assert_refused(&mut command(&folder, line));
    }
    for (name, text) in files {
        assert_eq!(fs::read_to_string(folder.join(name)).unwrap(), text);
    }
    assert!(!folder.join("new").exists() && !folder.join("1.svg").exists());
}

#[test]
fn grading_again_replaces_the_grade_sheet_among_the_submissions() {
    let folder = folder_with("outputs-again", &[("ada.txt", "Sorry.")]);
    for line in ["lesson --grade . --out grades.csv", "exercise grade echo . --out grades.csv"].repeat(2) {
        assert!(command(&folder, line).output().unwrap().status.success(), "{line}");
        assert_eq!(fs::read_to_string(folder.join("grades.csv")).unwrap().lines().count(), 2);
    }
}

#[cfg(target_os = "linux")]
#[test]
fn links_and_standard_input_do_not_hide_a_file() {
    let folder = folder_with("outputs-links", &[("raft.json", SCENARIO)]);
    fs::hard_link(folder.join("raft.json"), folder.join("hard")).unwrap();
    for (target, link) in [("raft.json", "soft"), ("new", "dangling")] {
        std::os::unix::fs::symlink(target, folder.join(link)).unwrap();
    }
    for line in [
        "run raft.json --history hard",
        "run raft.json --history soft",
        "run soft --history raft.json",
        "run - --history raft.json",
        "review gallery:url-shortener --html new --markdown dangling",
    ] {
        assert_refused(command(&folder, line).stdin(fs::File::open(folder.join("raft.json")).unwrap()));
    }
    assert!(
        command(&folder, "run raft.json --history /dev/stdout").output().unwrap().stdout.starts_with(b"{")
    );
}

#[test]
fn commands_do_not_open_files_themselves() {
    // All but the first two only use temporary files, new folders of their own, and `/proc`.
    let exempt = [
        "src/input.rs",
        "src/output_file.rs",
        "src/interrupt.rs",
        "submissions/unpack.rs",
        "live/disk.rs",
        "live/mod.rs",
        "live/tool.rs",
        "live/orphans.rs",
    ];
    let opens_file = regex_lite::Regex::new(
        r"\bFile::(open|create|options)|OpenOptions|::from_path|\.persist|\bfs::(\{[^}]*)?\b(read|read_to_string|write|copy|rename|remove_file|hard_link)\b",
    )
    .unwrap();
    let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("src")];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
        } else if path.extension() == Some("rs".as_ref()) && !exempt.iter().any(|name| path.ends_with(name)) {
            let source = fs::read_to_string(&path).unwrap();
            assert!(!opens_file.is_match(&source), "{path:?} must use `input::open_file` or `OutputFile`");
        }
    }
}

#[test]
fn a_scenario_without_moments_gets_one_picture() {
    let folder = folder_with("setup-picture", &[("raft.json", SCENARIO)]);
    let output = command(&folder, "pictures raft.json --out pictures").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(fs::read_to_string(folder.join("pictures/1.svg")).unwrap().contains("<svg"));
}
