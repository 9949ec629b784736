//! The two generals: the risk of each strategy, and the claims of the stories.

use netsplit_lab::Experiment;
use netsplit_sim::declare::Value;
use netsplit_sim::scene::Tone;
use netsplit_sim::time::SECOND;
use netsplit_system_two_generals::TWO_GENERALS;
use netsplit_testkit::results::{counter, first_logged};
use netsplit_testkit::stories::{run_to_end, story};
use netsplit_testkit::{SetupBuilder, documents, engine, quick_or_soak};
use serde_json::json;

use crate::space_time::diagram;

fn outcomes(run: &Experiment) -> [u64; 3] {
    ["joint_attacks", "lone_attacks", "no_attacks"].map(|id| counter(run, id))
}

#[test]
fn five_messengers_all_fail_with_the_fifth_power_of_the_capture_probability() {
    const RISK: f64 = 0.00243;
    let params =
        [("acknowledgments", Value::Int(0)), ("messengers", Value::Int(5)), ("capture", Value::Real(0.3))];
    let (mut lone, mut joint) = (0.0, 0.0);
    for seed in 0..quick_or_soak(100, 10_000) {
        let setup = SetupBuilder::new(&TWO_GENERALS).seed(seed).datagrams().params(&params).build();
        let mut simulation = (TWO_GENERALS.build)(&setup);
        simulation.run(1_200 * SECOND, u64::MAX);
        lone += engine::metric(&*simulation, "lone_attacks");
        joint += engine::metric(&*simulation, "joint_attacks");
    }
    let rounds = lone + joint;
    println!("{lone} lone attacks in {rounds} rounds");
    let standard_deviation = (rounds * RISK * (1.0 - RISK)).sqrt();
    assert!(rounds >= 100_000.0 && (lone - rounds * RISK).abs() < 3.0 * standard_deviation);
}

#[test]
fn in_a_chain_of_any_length_only_the_loss_of_the_last_message_causes_a_lone_attack() {
    for last in 0..=6 {
        for lost in 0..=last + 1 {
            // Step k is in flight from 100(k + 1) ms to 100(k + 2) ms.
            let run = documents::run(&json!({
                "system": {"algorithm": "two_generals", "params": {"acknowledgments": last, "capture": 0, "round": "2s"}},
                "duration": "1.5s",
                "network": {"latency": "100ms"},
                "faults": [{"at": format!("{}ms", 100 * lost + 150), "kind": "cut", "link": "n1<>n2"}],
            }));
            assert_eq!(
                outcomes(&run),
                [lost > last, lost == last, lost < last].map(u64::from),
                "{lost} of {last}"
            );
            let violations = run.checks().invariant_violations();
            let attackers: Vec<_> = violations.iter().map(|violation| violation.nodes[0].as_str()).collect();
            assert_eq!(attackers, Vec::from_iter((lost == last).then_some(["n1", "n2"][last % 2])));
        }
    }
}

/// Runs three rounds with deadlines at 1 s, 3 s and 5 s, in which no messenger is captured.
fn three_rounds(fault: &serde_json::Value) -> Experiment {
    let system = json!({"algorithm": "two_generals", "params": {"capture": 0, "round": "2s"}});
    documents::run(&json!({"system": system, "duration": "5.5s", "faults": [fault]}))
}

#[test]
fn a_crashed_general_misses_only_the_current_round() {
    let run = three_rounds(&json!({"at": "2.5s", "for": "100ms", "kind": "crash", "node": "n2"}));
    assert_eq!(outcomes(&run), [2, 1, 0]);
}

#[test]
fn a_general_who_sleeps_through_an_attack_does_not_join_it() {
    let run = three_rounds(&json!({"at": "2.5s", "for": "2s", "kind": "pause", "node": "n2"}));
    assert_eq!(outcomes(&run), [1, 1, 0]);
}

#[test]
fn a_joint_attack_stays_joint_on_the_board_after_a_crash() {
    let board = diagram(&three_rounds(&json!({"at": "5.2s", "kind": "crash", "node": "n2"})), None);
    let decisions = board.events.iter().filter(|event| event.id.ends_with("decides"));
    assert!(decisions.map(|event| event.tone).eq([Tone::Good; 2]));
}

#[test]
fn the_stories_end_as_they_say() {
    for (id, expected, round) in [
        ("two-generals-introduction", [1, 1, 1], 3),
        ("two-generals-five-messengers", [1, 1, 0], 2),
        ("broken-two-generals", [2, 1, 1], 2),
    ] {
        let run = run_to_end(&story(id));
        assert_eq!(outcomes(&run), expected, "{id}");
        let sentence = format!("n1 attacked alone in round {round}, because no messenger brought n2");
        assert!(
            run.checks().invariant_violations().iter().any(|it| it.sentence.starts_with(&sentence)),
            "{id}"
        );
        assert!(first_logged(&run, "n2", "stays in camp").is_some(), "{id}");
    }
}
