//! Checks that the stories about Ceph turn out as their notes say.

use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn a_rack_failure_loses_two_replicas_unless_the_failure_domain_is_the_rack() {
    let (host, rack) = (
        results::scripted_answers(&run_until(&story("ceph-rack"), 90)),
        results::scripted_answers(&run_until(&alternative("ceph-rack"), 90)),
    );
    println!("by host: {host}\nby rack: {rack}");
    let wrote = "c1 wrote x = 1, acknowledged; ";
    assert!(
        host.starts_with(&format!("{wrote}c2 could not read x")) && host.ends_with("c2 read x = 1"),
        "{host}"
    );
    assert_eq!(rack, format!("{wrote}c2 read x = 1; c2 read x = 1"));
}

#[test]
fn two_replicas_serve_again_after_a_silent_osd_is_marked_down() {
    let answers = results::scripted_answers(&run_until(&story("ceph-silent"), 90));
    assert_eq!(
        answers,
        "c1 wrote alice = 1, acknowledged; c1 wrote alice = 2, acknowledged; c2 read alice = 2"
    );
}

#[test]
fn one_disk_is_full_long_before_all_are() {
    let (full, even) = (run_until(&story("ceph-full"), 40), run_until(&alternative("ceph-full"), 40));
    let split = full.frame().sharding.expect("objects are split over disks");
    let objects: Vec<u64> = split.shares.iter().map(|share| share.keys).collect();
    let mean = objects.iter().sum::<u64>() as f64 / objects.len() as f64;
    println!("{objects:?}: {mean:.1} % on average");
    assert!((65.0..69.0).contains(&mean) && objects.iter().max() >= Some(&95));
    assert!(full.tally().failed > 200 && even.tally().failed == 0);
}
