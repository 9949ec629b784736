//! Mastery and reviews.

use netsplit_practice::Progress;

use crate::suite::kind;

#[test]
fn only_first_attempts_count_and_a_wrong_one_resets_the_streak() {
    let (mut progress, votes) = (Progress::default(), kind("raft-votes"));
    let streaks = [(1, true), (2, false), (2, true), (3, true), (4, true), (5, true), (6, true)].map(
        |(seed, is_right)| {
            progress.record(votes, seed, is_right, None, seed);
            progress.get(votes).unwrap().streak
        },
    );
    assert_eq!(streaks, [1, 0, 0, 1, 2, 3, 3]);
    assert_eq!(Progress::from_json(&progress.to_json()), progress);
}

#[test]
fn a_review_starts_with_wrong_kinds_and_ends_with_mastered_ones() {
    let mut progress = Progress::default();
    assert!(progress.review(&|_| false).is_empty());
    (1..=3).for_each(|seed| progress.record(kind("concurrent-events"), seed, true, None, 1));
    progress.record(kind("vector-clocks"), 1, true, None, 2);
    progress.record(kind("raft-votes"), 1, false, None, 3);
    let ids = Vec::from_iter(progress.review(&|_| false).iter().map(|kind| kind.id()));
    assert_eq!(ids, ["raft-votes", "vector-clocks", "concurrent-events"].repeat(2));
    let cuts = kind("consistent-cuts");
    assert_eq!(progress.review(&|lesson| lesson == cuts.lesson())[1], cuts);
}

#[test]
fn merging_keeps_the_more_recent_record_of_each_kind() {
    let (mut own, mut other) = (Progress::default(), Progress::default());
    let kinds = [kind("raft-votes"), kind("vector-clocks")];
    for (kind, time) in kinds.into_iter().zip([1, 3]) {
        own.record(kind, 1, true, None, time);
        other.record(kind, 2, false, None, 2);
    }
    own.merge(other);
    assert_eq!(kinds.map(|kind| own.get(kind).unwrap().streak), [0, 1]);
}
