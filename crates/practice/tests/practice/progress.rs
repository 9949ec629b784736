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

/// Continues `progress` with answers in one kind. Each answer's seed is also its time.
fn answered(mut progress: Progress, answers: &[(u64, bool)]) -> Progress {
    for &(seed, is_right) in answers {
        progress.record(kind("clock-offset"), seed, is_right, None, seed);
    }
    progress
}

#[test]
fn a_merge_keeps_every_seed_and_ends_a_streak_only_with_a_miss_that_followed_it() {
    let mastered = answered(Progress::default(), &[(1, true), (2, true), (3, true)]);
    let many_misses = Vec::from_iter((4..80).map(|seed| (seed, false)));
    for (other, streak, seed_count) in [
        (answered(Progress::default(), &[(4, true)]), 3, 4),
        (answered(Progress::default(), &[(2, false), (4, false)]), 3, 4),
        (answered(mastered.clone(), &[(4, false)]), 0, 4),
        (answered(mastered.clone(), &many_misses), 0, 79),
    ] {
        let (mut forward, mut backward) = (mastered.clone(), other.clone());
        forward.merge(other.clone());
        backward.merge(mastered.clone());
        assert_eq!(forward, backward);
        assert_eq!(forward.get(kind("clock-offset")).unwrap().streak, streak);
        assert_eq!(forward.to_json()["clock-offset"]["seeds"].as_array().unwrap().len(), seed_count);
        [other, mastered.clone()].into_iter().for_each(|again| backward.merge(again));
        assert_eq!(forward, backward);
    }
}
