//! The files and links that the command writes have no secrets from a manifest.

use netsplit_lab::scenario::link::extract_json;
use serde_json::json;

use super::{netsplit, stderr, stdout, temp_file};

const MANIFEST: &str = include_str!("../../../../protocols/systems/kubernetes/tests/kubernetes/secrets.yaml");
const SECRET: &str = "hunter2";

/// Saves a cluster with a planted bug, and returns the file's path.
fn cluster_file(variant: &str) -> String {
    let actions = json!([{"at": "1s", "kind": "rollout_restart"}]);
    let manifest = MANIFEST.replace("hunter2-v1", &format!("hunter2-{variant}"));
    let params = json!({"broken": "ready_before_probe"});
    let system = json!({"algorithm": "kubernetes", "nodes": 2, "params": params, "manifest": manifest});
    let document = json!({"version": 1, "duration": "8s", "system": system, "actions": actions});
    temp_file(&format!("secrets-{variant}.json"), &document.to_string())
}

#[test]
fn no_output_has_a_secret() {
    let (first, second, out) = (cluster_file("a"), cluster_file("b"), temp_file("secrets-out", ""));
    for arguments in [
        &["link", "encode", &first][..],
        &["run", &first, "--expand"],
        &["compare", &first, &second, "--json"],
        &["sweep", &first, "--seeds", "0..1", "--out", &out],
        &["shrink", &first, "--json", "--out", &out],
    ] {
        let output = netsplit(arguments);
        let mut text = stdout(&output) + &std::fs::read_to_string(&out).unwrap();
        text += &extract_json(&text).ok().flatten().unwrap_or_default();
        assert!(
            text.contains("hidden-1") && !text.contains(SECRET),
            "{arguments:?}: {text}{}",
            stderr(&output)
        );
        std::fs::write(&out, "").unwrap();
    }
}
