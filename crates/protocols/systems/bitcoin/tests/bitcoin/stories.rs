//! The stories' captions match their runs, and their pictures and pace work.

use netsplit_lab::stage::describe_board;
use netsplit_lab::teach::story::{Lookahead, stills};
use netsplit_lab::{Experiment, Grade, default_scenario};
use netsplit_testkit::results::{counter, metric};
use netsplit_testkit::stories::{run_to_end, story};

use crate::bitcoin::{HOUR, logged};

fn runs(id: &str) -> [Experiment; 2] {
    [story(id), story(id).with_fix().expect("it has a replay")].map(|scenario| run_to_end(&scenario))
}

#[test]
fn each_attack_on_the_shop_succeeds_without_its_fix() {
    for (id, dropped) in [("bitcoin-partition", 6), ("bitcoin-double-spend", 8), ("bitcoin-eclipse", 6)] {
        let runs = runs(id);
        assert_eq!(runs.each_ref().map(|run| counter(run, "success_rate")), [1, 0], "{id}");
        assert_eq!(counter(&runs[0], "deepest_reorganization"), dropped, "{id}");
    }
}

#[test]
fn the_other_stories_state_what_happens() {
    let introduction = run_to_end(&story("bitcoin-introduction"));
    assert_eq!(["stale_blocks", "chain_tips"].map(|id| counter(&introduction, id)), [1, 1]);
    assert_eq!(logged(&introduction, "drops 1 block").len(), 3);

    let [large, small] = runs("bitcoin-selfish-mining").map(|run| metric(&run, "revenue_share"));
    assert!(large > 0.46 && small < 0.22, "{large} {small}");

    let adjustments = logged(&run_to_end(&story("bitcoin-difficulty")), "54% of the initial difficulty");
    assert_eq!(adjustments[0].0 / (24 * HOUR), 25);
}

#[test]
fn the_block_tree_is_described_in_words() {
    let stills = stills(&story("bitcoin-partition")).expect("valid");
    let text = describe_board(&stills[5].snapshot).join("\n");
    for part in [
        "All branches share block 100",
        "blocks 103 to 106 (stale",
        "The payment is undone",
        "A network partition caused this fork",
        "m4, m5, m6, s1 dropped 6 blocks",
    ] {
        assert!(text.contains(part), "{part} is not in {text}");
    }
}

#[test]
fn each_attacks_decisive_picture_shows_its_cause() {
    for (id, moment, cause) in [
        ("bitcoin-double-spend", 4, "Alice publishes 9 hidden blocks"),
        ("bitcoin-double-spend", 4, "m1, m2, m3, s1 dropped 8 blocks"),
        ("bitcoin-selfish-mining", 4, "Alice publishes 2 hidden blocks"),
        ("bitcoin-eclipse", 3, "The shop saw only Alice's blocks"),
    ] {
        let snapshot = &stills(&story(id)).expect("valid")[moment].snapshot;
        let text = describe_board(snapshot).join("\n");
        assert!(text.contains(cause), "{text}");
        assert_eq!(snapshot.scene.legend.len(), 3, "no block is private any more");
    }
}

#[test]
fn a_partition_is_no_excuse_for_an_undone_payment() {
    let violation = run_to_end(&story("bitcoin-partition")).checks().invariant_violations().remove(0);
    assert_eq!(violation.grade, Grade::NeverPromised);
    assert!(violation.sentence.contains("block 102 (confirmations: 6)"), "{}", violation.sentence);
}

#[test]
fn the_default_scenario_plays_a_day_at_one_block_a_second() {
    let scenario = default_scenario("eventual_consistency", "bitcoin");
    let mut lookahead = Lookahead::new(&scenario).expect("valid");
    while !lookahead.advance(u64::MAX) {}
    assert_eq!(lookahead.plan().viewing_seconds(0, scenario.duration.0).round() as u64, 144);
}
