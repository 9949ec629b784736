//! Compares the command's whole output with the files in `snapshots/`, so that a reviewer sees every sentence that a change
//! alters. `cargo xtask renew` updates them.

use super::{netsplit, stdout, temp_file};

/// Stories with lost writes, stale reads, an outage, and no harm at all.
const EXPLAINED_STORIES: [&str; 6] = [
    "deleted-returns",
    "leader-fails-over",
    "minority-leader",
    "mongodb-failover",
    "one-primary",
    "zookeeper-stale-read",
];
/// Stories that take seconds to explain.
const LONG_STORIES: [&str; 4] =
    ["kafka-three-copies", "memcache-thundering-herd", "no-quorum", "orders-saga"];
const PATTERNS: [&str; 5] =
    ["eventual_consistency", "leader_election", "load_balancing", "replication", "sharding"];

const SMALL_SCORECARD: &str = "\
base: {system: {nodes: 3}, duration: 6s, workload: {rate: 20, timeout: 500ms}}
rows: [raft, bully, single_leader]
columns:
  - Healthy
  - {name: Crash, faults: [{at: 3s, kind: crash, node: leader}]}
seeds: 3
";

/// Runs the command, and compares its output and its exit code with the snapshot of this name.
fn assert_output(name: &str, arguments: &[&str]) {
    let output = netsplit(arguments);
    let code = output.status.code().expect("the command exits by itself");
    let printed = format!("{}exit code: {code}", stdout(&output));
    let mut settings = insta::Settings::clone_current();
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, printed));
}

fn assert_explanation(story: &str) {
    assert_output(&format!("explain-{story}"), &["explain", &format!("gallery:{story}")]);
}

#[test]
fn explanations() {
    EXPLAINED_STORIES.into_iter().for_each(assert_explanation);
}

#[test]
fn reports() {
    assert_output("run-system", &["run", "gallery:minority-leader"]);
    assert_output("run-violation", &["run", "gallery:zookeeper-stale-read"]);
    assert_output("run-design", &["run", "gallery:orders-saga"]);
    assert_output("compare", &["compare", "gallery:minority-leader", "gallery:no-quorum"]);
    assert_output("find", &["find", "gallery:no-quorum", "--runs", "5"]);
    assert_output("story", &["story", "gallery:no-quorum"]);
    assert_output("sweep", &["sweep", "gallery:no-quorum", "--seeds", "0..3"]);
}

#[test]
fn small_scorecard() {
    assert_output("scorecard-small", &["scorecard", &temp_file("snapshot.yaml", SMALL_SCORECARD)]);
}

mod large {
    use super::{LONG_STORIES, PATTERNS, assert_explanation, assert_output};

    #[test]
    fn explanations() {
        LONG_STORIES.into_iter().for_each(assert_explanation);
    }

    #[test]
    fn built_in_scorecards() {
        for pattern in PATTERNS {
            assert_output(&format!("scorecard-{pattern}"), &["scorecard", pattern]);
        }
    }
}
