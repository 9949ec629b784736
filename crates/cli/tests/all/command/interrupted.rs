//! An output replaces the old file only once it is complete.

use std::fs::{self, File, Permissions};
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::os::unix::process::ExitStatusExt as _;
use std::path::Path;
use std::process::{Command, Output};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};

use super::outputs::{SCENARIO, command, folder_with};
use super::stderr;

const EXPORT: &str = "export raft.json --format csv --out";

/// Runs a shell script in which `$0` is the command.
pub(super) fn shell(folder: &Path, script: &str) -> Output {
    let mut shell = Command::new("sh");
    shell.current_dir(folder).args(["-c", script, env!("CARGO_BIN_EXE_netsplit")]).output().unwrap()
}

fn read(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).unwrap()
}

fn has_temp_file(folder: &Path) -> bool {
    folder.read_dir().unwrap().any(|entry| entry.unwrap().file_name().to_string_lossy().starts_with('.'))
}

#[test]
fn a_failed_write_keeps_the_old_file() {
    let files = [
        ("raft.json", SCENARIO),
        ("quiz.json", include_str!("../../quiz.json")),
        ("history.jsonl", r#"{"process": 0, "type": "invoke", "f": "read"}"#),
        ("class/ada_7_501_link.txt", "Sorry."),
        ("book.csv", "Student,ID,Section,Quiz (3)\nPoints Possible,,,5\nAda,7,A,\n"),
        ("students.txt", "ada\n"),
    ];
    let folder = &folder_with("failed-write", &files);
    for (line, name) in [
        ("export raft.json --format csv --out old", "old"),
        ("run raft.json --history old", "old"),
        ("sweep raft.json --seeds 0..1 --out old", "old"),
        ("check-history history.jsonl --model register --html old", "old"),
        ("lesson quiz.json --page https://example.org/ --scorm old", "old"),
        ("lesson quiz.json --grade class/* --out old", "old"),
        ("lesson quiz.json --grade class/* --gradebook book.csv --gradebook-out old", "old"),
        ("pictures raft.json --out .", "1.svg"),
        ("practice sheets students.txt --kinds siblings --out .", "sheets.html"),
    ] {
        fs::write(folder.join(name), "old").unwrap();
        let output = shell(folder, &format!("ulimit -f 0; exec \"$0\" {line}"));
        let is_reported = output.status.code() == Some(2) && stderr(&output).contains(&format!("{name}: "));
        assert!(is_reported, "{line}: {output:?}");
        assert_eq!(read(folder, name), "old", "{line}");
        assert!(!has_temp_file(folder), "{line}");
    }
}

#[test]
fn a_signal_keeps_the_old_file() {
    let scenario = r#"{"system": "raft", "duration": "60s", "workload": {"mode": "open", "rate": 100}}"#;
    let folder = &folder_with("signal", &[("raft.json", scenario), ("old", "old")]);
    for signal in [Signal::INT, Signal::TERM] {
        let mut child = command(folder, "export raft.json --format jsonl --out old").spawn().unwrap();
        while !has_temp_file(folder) && child.try_wait().unwrap().is_none() {
            std::thread::sleep(Duration::from_millis(1));
        }
        kill_process(Pid::from_child(&child), signal).unwrap();
        assert_eq!(child.wait().unwrap().signal(), Some(signal.as_raw()));
        assert!(read(folder, "old") == "old" && !has_temp_file(folder));
    }
}

#[cfg(target_os = "linux")]
#[test]
fn sheets_are_not_replaced_without_their_keys() {
    let folder = &folder_with("sheets-and-keys", &[("students.txt", "ada\n"), ("sheets.html", "old")]);
    symlink("/dev/full", folder.join("keys.html")).unwrap();
    let output = command(folder, "practice sheets students.txt --kinds siblings --out .").output().unwrap();
    assert!(stderr(&output).contains("keys.html: "), "{output:?}");
    assert!(read(folder, "sheets.html") == "old" && !has_temp_file(folder));
}

#[test]
fn links_and_permissions_stay() {
    let folder = &folder_with("permissions", &[("raft.json", SCENARIO), ("shared/old", "old")]);
    fs::set_permissions(folder.join("shared/old"), Permissions::from_mode(0o664)).unwrap();
    for (name, mode) in [("old", 0o664), ("new", 0o640)] {
        symlink(Path::new("shared").join(name), folder.join(name)).unwrap();
        let output = shell(folder, &format!("umask 027; \"$0\" {EXPORT} {name}"));
        assert!(output.status.success(), "{output:?}");
        assert!(folder.join(name).is_symlink() && read(folder, name).contains(','));
        assert_eq!(folder.join(name).metadata().unwrap().permissions().mode() & 0o777, mode);
    }
}

#[test]
fn streams_are_written_in_place() {
    let folder = &folder_with("streams", &[("raft.json", SCENARIO)]);
    let csv = String::from_utf8(shell(folder, "\"$0\" export raft.json --format csv").stdout).unwrap();
    for (script, expected) in [
        ("RUN /dev/stdout | cat > out", csv.clone()),
        ("{ echo a; RUN /dev/stdout; echo b; } > out", format!("a\n{csv}b\n")),
        ("{ RUN /dev/stderr; echo b >&2; } 2> out", format!("{csv}b\n")),
        ("echo a > out; RUN /dev/stdout >> out", format!("a\n{csv}")),
        ("echo a > out; RUN /dev/fd/3 3>> out", format!("a\n{csv}")),
        ("mkfifo pipe; cat pipe > out & RUN pipe && wait && test -p pipe", csv.clone()),
        ("RUN /dev/null", String::new()),
    ] {
        File::create(folder.join("out")).unwrap();
        let output = shell(folder, &script.replace("RUN", &format!("\"$0\" {EXPORT}")));
        assert!(output.status.success(), "{script}: {output:?}");
        assert_eq!(read(folder, "out"), expected, "{script}");
    }
}
