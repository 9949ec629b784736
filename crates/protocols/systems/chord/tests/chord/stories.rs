//! Checks that the stories about Chord turn out as they say.

use netsplit_lab::Grade::{AssumptionBroken, Broken, Kept};
use netsplit_lab::batch::search::{Query, Search};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::describe_board;
use netsplit_testkit::results::{counter, verdict};
use netsplit_testkit::stories::{alternative, run_to_end, run_until, story};

/// Each planted bug's story, with the rings that it ends with and its violation.
const BUGS: [(&str, u64, &str); 3] = [
    ("broken-chord-single-successor", 1, "n7 is stranded"),
    ("broken-chord-unchecked-successor", 0, "broken, because n6"),
    ("broken-chord-stale-list", 2, "n25 and n60 are in separate rings"),
];

#[test]
fn the_introduction_follows_figure_4_and_then_takes_a_detour() {
    let steps = |seconds| {
        let run = run_until(&story("chord-introduction"), seconds);
        let lines = describe_board(&stage_snapshot(&run, &run.frame(), None, &[]));
        let steps = lines.iter().filter(|line| line.starts_with('n'));
        steps.filter_map(|line| Some(line.split_once('.')?.0)).collect::<Vec<_>>().join("; ")
    };
    assert_eq!(steps(2), "n8 asks n42; n42 refers n8 to n51; n51 names its successor n56");
    assert_eq!(
        steps(4),
        "n42 does not answer; n8 asks n32; n32 refers n8 to n48; n48 refers n8 to n51; \
         n51 names its successor n56"
    );
}

#[test]
fn stabilization_repairs_a_join_and_a_crash() {
    let is_correct =
        |seconds| counter(&run_until(&story("chord-stabilization"), seconds), "outdated_nodes") == 0;
    assert_eq!([2, 9, 11, 18].map(is_correct), [false, true, false, true]);
}

#[test]
fn only_long_lists_survive_the_mass_failure() {
    let unrepaired = run_until(&story("chord-mass-failure"), 7);
    assert_eq!(["lookups", "outdated_nodes"].map(|id| counter(&unrepaired, id)), [2, 32]);
    assert!(counter(&unrepaired, "lookup_timeouts") > 1);
    let run = run_to_end(&story("chord-mass-failure"));
    assert_eq!(["one_ring", "correct_lookups"].map(|id| verdict(&run, id).number), [0; 2]);
    assert_eq!(counter(&run, "outdated_nodes"), 0);
    assert_eq!(
        verdict(&run_until(&alternative("chord-mass-failure"), 7), "one_ring").verdict,
        AssumptionBroken
    );
}

#[test]
fn each_flaw_does_lasting_damage_that_its_correction_prevents() {
    for (id, rings, finding) in BUGS {
        let mut scenario = story(id);
        let fixed = run_to_end(&scenario.with_fix().expect("a replay"));
        assert_eq!(
            (verdict(&fixed, "one_ring").verdict, counter(&fixed, "outdated_nodes")),
            (Kept, 0),
            "{id}"
        );

        scenario.duration.0 *= 12;
        let run = run_to_end(&scenario);
        assert_eq!(["one_ring", "stabilizes"].map(|id| verdict(&run, id).verdict), [Broken; 2], "{id}");
        assert!(verdict(&run, "one_ring").found.expect("a finding").contains(finding), "{id}");
        assert_eq!(counter(&run, "rings"), rings, "{id}");
    }
}

#[test]
fn the_search_finds_each_flaw() {
    for (id, ..) in BUGS {
        let search =
            Search::new(&Scenario { faults: Vec::new(), ..story(id) }, &Query::default()).expect("valid");
        assert!((0..2000).find(|seed| search.attempt(*seed).violation().is_some()) > Some(0), "{id}");
    }
}
