//! A snapshot test of validation messages.
//!
//! In `problems.txt`, each document is one line. It is followed by `fine`, or by one `! ` line per problem.
//! To update the file, run `BLESS=1 cargo test -p netsplit-scenario --test all problems::` and review the
//! diff.

use netsplit_scenario::read;
use std::fmt::Write as _;

use crate::common;

#[test]
fn messages_match_the_snapshot() {
    let catalogue = common::catalogue();
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/problems.txt");
    let snapshot = std::fs::read_to_string(path).unwrap();
    let mut actual = String::new();
    for line in snapshot.lines().filter(|line| !line.starts_with("! ") && *line != "fine") {
        writeln!(actual, "{line}").unwrap();
        if line.is_empty() || line.starts_with("# ") {
            continue;
        }
        // `~` abbreviates the fields of a minimal valid document.
        let text = line
            .replace('~', r#""version": 1, "system": {"pattern": "leader_election", "algorithm": "raft"}"#);
        match read(&text, &catalogue) {
            Ok(_) => writeln!(actual, "fine").unwrap(),
            Err(problems) => {
                for problem in &problems.list {
                    writeln!(actual, "! [{}] {problem}", problem.code).unwrap();
                }
            }
        }
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(path, actual).unwrap();
        return;
    }
    for (actual_line, expected_line) in actual.lines().zip(snapshot.lines()) {
        assert_eq!(actual_line, expected_line);
    }
    assert_eq!(actual.lines().count(), snapshot.lines().count());
}
