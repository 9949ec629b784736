//! Checks that the stories about HDFS turn out as their notes say.

use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn a_file_is_lost_unless_the_alternative_is_used() {
    for id in ["hdfs-power", "hdfs-last-replica"] {
        let (lost, kept) = (
            results::scripted_answers(&run_until(&story(id), 60)),
            results::scripted_answers(&run_until(&alternative(id), 60)),
        );
        println!("{id}: {lost}\n  cured: {kept}");
        let prefix = "c1 wrote x = 1, acknowledged; c2 read x = 1; ";
        assert!(
            lost.starts_with(prefix) && lost[prefix.len()..].starts_with("c2 could not read x"),
            "{id}: {lost}"
        );
        assert!(
            kept.starts_with(prefix) && kept[prefix.len()..].starts_with("c2 read x = 1"),
            "{id}: {kept}"
        );
    }
}

#[test]
fn an_old_namenode_changes_nothing() {
    let fenced = story("hdfs-fenced");
    let rows = run_until(&fenced, 60).event_log().page(Some("notable"), 100, 0).rows;
    assert!(rows.iter().any(|row| row.sentence.contains("aborts because")), "{:?}", rows.len());
    let answers = results::scripted_answers(&run_until(&fenced, 60));
    assert!(answers.ends_with("c2 read x = 1; c1 wrote x = 2, acknowledged; c2 read x = 2"), "{answers}");
}

#[test]
fn every_block_is_replicated_again_after_a_rack_fails() {
    let run = run_until(&story("hdfs-rack"), 60);
    assert!(results::scripted_answers(&run).ends_with("c2 read c = 3"));
    assert_eq!(["alive", "lacking", "missing"].map(|series| results::metric(&run, series) as u64), [6, 0, 0]);
}
