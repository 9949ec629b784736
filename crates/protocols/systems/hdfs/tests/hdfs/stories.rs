//! What the stories of HDFS come to, and what their cures do.

use netsplit_lab::scenario::Scenario;

use crate::common::{other, run_until, story};

/// What clients asked by hand and were answered, in order.
fn told(scenario: &Scenario) -> String {
    let x = run_until(scenario, 60);
    let rows = x.log_around(Some("answer"), 100, 0).rows;
    let said: Vec<String> = rows.into_iter().map(|row| row.sentence).collect();
    said.join("; ")
}

#[test]
fn a_file_is_lost_and_the_cure_keeps_it() {
    for id in ["hdfs-power", "hdfs-last-replica"] {
        let (lost, kept) = (told(&story(id)), told(&other(id)));
        println!("{id}: {lost}\n  cured: {kept}");
        let begins = "c1 wrote x = 1, acknowledged; c2 read x = 1; ";
        assert!(
            lost.starts_with(begins) && lost[begins.len()..].starts_with("c2 could not read x"),
            "{id}: {lost}"
        );
        assert!(
            kept.starts_with(begins) && kept[begins.len()..].starts_with("c2 read x = 1"),
            "{id}: {kept}"
        );
    }
}

#[test]
fn an_old_namenode_changes_nothing() {
    let fenced = story("hdfs-fenced");
    let rows = run_until(&fenced, 60).log_around(Some("notable"), 100, 0).rows;
    assert!(rows.iter().any(|row| row.sentence.contains("ends its process")), "{:?}", rows.len());
    let said = told(&fenced);
    assert!(said.ends_with("c2 read x = 1; c1 wrote x = 2, acknowledged; c2 read x = 2"), "{said}");
}
