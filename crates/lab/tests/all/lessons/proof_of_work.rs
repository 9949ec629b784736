//! The runs in the lesson on consensus without a leader show what its texts say.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::describe_board;

use super::{assert_metrics, changed_settings, load, open_step, solve_step};

const LESSON: &str = "lesson-proof-of-work";

/// The probability that an attacker who starts one block ahead ever overtakes the honest miners after the shop
/// has shipped. This is Rosenfeld's formula, with which Bitcoin's own tests compare the simulation.
pub(super) fn double_spend_chance(attacker_share: f64, confirmations: i32) -> f64 {
    let (q, p) = (attacker_share, 1.0 - attacker_share);
    let power = |base: f64, exponent: i32| netsplit_sim::math::pow(base, exponent.into());
    let mut orderings = 1.0;
    let mut failure_chance = 0.0;
    for found in 0..confirmations {
        failure_chance += orderings
            * (power(p, confirmations) * power(q, found) - power(p, found) * power(q, confirmations));
        orderings *= f64::from(confirmations + found) / f64::from(found + 1);
    }
    1.0 - failure_chance
}

#[test]
fn twenty_confirmations_leave_a_chance_of_about_one_percent() {
    assert!((0.008..0.012).contains(&double_spend_chance(0.3, 20)));
}

#[test]
fn each_step_opens_as_its_text_describes() {
    let claims = [
        (4, "chain_tips", 2.0..=2.0),
        (6, "confirmations", 6.0..=6.0),
        (6, "success_rate", 0.0..=0.0),
        (7, "success_rate", 1.0..=1.0),
    ];
    assert_metrics(LESSON, open_step, &claims);
}

#[test]
fn each_solution_confirms_the_right_answer() {
    let claims = [
        (1, "blocks", 7.0..=7.0),
        (2, "minutes_per_block", 25.0..=40.0),
        (3, "stale_blocks", 2.0..=2.0),
        (5, "chain_tips", 2.0..=2.0),
        (6, "deepest_reorganization", 6.0..=6.0),
        (6, "success_rate", 1.0..=1.0),
        (7, "confirmations", 20.0..=20.0),
        (8, "deepest_reorganization", 20.0..=20.0),
    ];
    assert_metrics(LESSON, solve_step, &claims);
}

/// Only then does the run refute the answers that the earlier or the more popular block wins.
#[test]
fn the_smallest_miner_wins_the_fork() {
    let (document, lesson) = &load(LESSON);
    let board = |run: Experiment| describe_board(&stage_snapshot(&run, &run.frame(), None, &[])).join("\n");
    let (before, after) = (board(open_step(document, lesson, 3)), board(solve_step(document, lesson, 3)));
    assert!(before.contains("Followed by m6") && before.contains("Followed by 7 nodes"), "{before}");
    assert!(after.contains("m4 gets no reward"), "{after}");
}

#[test]
fn each_step_offers_only_the_setting_that_its_hint_names() {
    let (document, lesson) = &load(LESSON);
    assert_eq!(changed_settings(document, lesson), ["propagation_delay", "confirmations", "attacker_share"]);
}
