//! Mastery and reviews.

use netsplit_practice::Progress;
use serde_json::json;

use crate::suite::kind;

#[test]
fn only_first_attempts_count_and_a_wrong_one_resets_the_streak() {
    let (mut progress, votes) = (Progress::default(), kind("raft-votes"));
    let streaks = [(1, true), (2, false), (2, true), (3, true), (4, true), (5, true), (6, true)].map(
        |(seed, is_right)| {
            progress.record(votes, seed, is_right, None, seed);
            progress.get(votes).unwrap().streak()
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
        assert_eq!(forward.get(kind("clock-offset")).unwrap().streak(), streak);
        assert_eq!(forward.to_json().to_string().matches("seed").count(), seed_count);
        [other, mastered.clone()].into_iter().for_each(|again| backward.merge(again));
        assert_eq!(forward, backward);
    }
}

/// Answers one problem after the other from the time `start` on.
fn profile(start: u64, answers: &[(u64, bool)]) -> Progress {
    let mut progress = Progress::default();
    for (time, &(seed, is_right)) in (start..).zip(answers) {
        progress.record(kind("retry-load"), seed, is_right, Some("a-mistake"), time);
    }
    progress
}

#[test]
fn a_merge_counts_the_first_attempt_at_a_problem_that_both_sides_have_answered() {
    let stored_earlier =
        json!({"retry-load": {"streak": 0, "mistake": "a-mistake", "time": 1, "seeds": [77]}});
    for (first, later, streak) in [
        (profile(1, &[(77, false)]), profile(10, &[(77, true)]), 0),
        (Progress::from_json(&stored_earlier), profile(10, &[(77, true)]), 0),
        (profile(1, &[(77, false)]), profile(10, &[(1, true), (2, true), (77, true)]), 2),
        (profile(1, &[(77, false)]), profile(10, &[(1, true), (2, true), (3, true), (77, true)]), 3),
        (profile(1, &[(77, true)]), profile(10, &[(77, true), (1, true), (2, true)]), 3),
        (profile(1, &[(77, true)]), profile(10, &[(1, true), (77, false)]), 2),
    ] {
        let (mut forward, mut backward) = (first.clone(), later.clone());
        forward.merge(later.clone());
        backward.merge(first.clone());
        assert_eq!(forward, backward);
        let record = forward.get(kind("retry-load")).unwrap();
        assert_eq!((record.streak(), record.mistake()), (streak, if streak == 0 { "a-mistake" } else { "" }));
        [first, later].into_iter().for_each(|again| backward.merge(again));
        assert_eq!(Progress::from_json(&backward.to_json()), forward);
    }
}

#[test]
fn progress_from_an_earlier_version_keeps_its_streak_and_its_problems() {
    let retries = kind("retry-load");
    for streak in 0..=3 {
        let stored =
            json!({"retry-load": {"streak": streak, "mistake": "", "time": 9, "seeds": [5, 4, 3, 2, 1]}});
        let mut progress = Progress::from_json(&stored);
        (1..=5).for_each(|seed| progress.record(retries, seed, streak == 0, None, 10));
        assert_eq!(progress.get(retries).unwrap().streak(), streak);
    }
}
