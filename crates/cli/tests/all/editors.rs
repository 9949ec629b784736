//! Tests of `netsplit schema` and `netsplit completions`.

use std::process::Command;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::{gallery, scenario};

use crate::documents::{netsplit, parse_json};
use crate::json_schema::is_valid;

/// Scenarios as people write them, one per line. In `«right¦wrong»`, the second text is a typo.
const HANDWRITTEN: &str = r#"
{"«$schema¦schema»": "scenario.schema.json", "system": "«kafka¦replication»", "duration": "«1m30s¦90»"}
{"system": "«postgres¦postgre»", "workload": {"«clients¦client»": 2}}
{"system": "raft", "network": {"loss": "«1%¦1m»", "latency": {"p50": "5ms", "«p99¦p98»": "80ms"}}, "workload": {"rate": "«600/min¦6%»"}}
{"systems": [{"name": "a", "system": "service", "params": {"cpu": "«500m¦5x»"}}], "objectives": ["p99 <= 1s", "availability «>¦<» 99.9%"]}
{"preset": "«haproxy¦haprox»"}
{"system": {"algorithm": "maglev", "overrides": {"b1": {"«workers¦worker»": 2}}}}
{"system": {"algorithm": "kafka", "params": {"«min.insync.replicas¦min.insync.replica»": "2", "acks": "«ALL¦al»"}}}
{"system": {"algorithm": "kafka", "params": {"acks": 1, "replica.lag.time.max.ms": 10000}}}
{"system": {"algorithm": "docker", "params": {"stop-timeout": "10s"}}}
{"system": {"algorithm": "etcd", "nodes": «3¦0», "params": {"«--election-timeout¦--election»": 2000}}}
{"system": {"algorithm": "bitcoin", "params": {"hash_rate": [30, 25, «45¦"x"»]}}}
{"system": "raft", "expect": ["«linearizable¦linearisable»"]}
{"system": "«postgres¦ping»", "actions": [{"at": "1s", "kind": "«promote¦promot»", "node": "n2"}]}
{"system": "raft", "faults": [{"at": "1s", "kind": "«crash¦crush»", "node": "«leader¦leadr»"}]}
{"system": "raft", "faults": [{"at": "1s", "kind": "cut", "link": "«leader<>n2¦leader-n2»"}]}
{"system": "raft", "faults": [{"at": "1s", "kind": "chaos", "kinds": ["«crash¦drop_message»"], "rate": 0.2}]}
{"systems": [{"name": "db", "system": "«mysql¦raft»"}], "faults": [{"at": "1s", "kind": "crash", "node": "db.leader"}]}
{"system": "raft", "lesson": {"steps": [{"text": "Look.", "«hints¦hint»": [], "run": {"system": "«etcd¦etc»"}}]}}
{"system": "raft", "lesson": {"steps": ["Look."], "author": "Ada"}}
"#;

/// Returns a line of [`HANDWRITTEN`] with only its typo number `typo`, counted from 1.
fn with_typo(line: &str, typo: usize) -> String {
    let choose = |(index, part)| match str::split_once(part, '¦') {
        Some((_, wrong)) if index + 1 == 2 * typo => wrong,
        Some((right, _)) => right,
        None => part,
    };
    line.split(['«', '»']).enumerate().map(choose).collect()
}

#[test]
fn the_schema_accepts_real_scenarios_and_rejects_typos() {
    let schema = parse_json(&netsplit(&["schema"], "").1);
    let accepts = |text: &str| is_valid(&schema, &schema, &scenario::json::parse(text).expect("JSON"));
    for entry in gallery::gallery() {
        let saved = scenario::read(entry.json, catalog()).expect("the gallery is valid").to_json();
        assert!(accepts(entry.json) && accepts(&saved), "{}", entry.id);
    }
    for line in HANDWRITTEN.trim().lines() {
        for typo in 0..=line.matches('¦').count() {
            let text = with_typo(line, typo);
            assert_eq!([scenario::read(&text, catalog()).is_ok(), accepts(&text)], [typo == 0; 2], "{text}");
        }
    }
}

#[test]
fn naming_the_schema_changes_neither_the_link_nor_the_run() {
    for command in [["link", "encode", "-"], ["run", "-", "--json"]] {
        let expected = netsplit(&command, r#"{"system": "raft", "duration": "1s"}"#);
        assert_eq!(expected.0, 0);
        for file in [
            r#"{"$schema": "https://example.org/scenario.schema.json", "system": "raft", "duration": "1s"}"#,
            "# yaml-language-server: $schema=https://example.org/scenario.schema.json\nsystem: raft\nduration: 1s",
        ] {
            assert_eq!(netsplit(&command, file), expected);
        }
    }
}

#[test]
fn completions_cover_subcommands_and_options() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let (status, script, _) = netsplit(&["completions", shell], "");
        assert!(status == 0 && script.contains("check-history") && script.contains("node-count"), "{shell}");
    }
    let (status, _, error) = netsplit(&["completions", "csh"], "");
    assert!(status == 2 && error.contains("bash"), "{error}");
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    for arguments in [&["schema"][..], &["completions", "bash"]] {
        let (_, writer) = std::io::pipe().expect("a pipe");
        let output = Command::new(env!("CARGO_BIN_EXE_netsplit")).args(arguments).stdout(writer).output();
        let output = output.expect("the binary starts");
        assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    }
}
