//! The stories turn out as their captions say.

use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results::{counter, first_logged, verdict};
use netsplit_testkit::stories::{run_to_end, story};

fn play(id: &str) -> Experiment {
    run_to_end(&story(id))
}

fn play_fix(id: &str) -> Experiment {
    run_to_end(&story(id).with_fix().expect("a replay"))
}

/// Returns the client whose request each replica executed with this sequence number, or "" for none.
fn executed<const N: usize>(run: &Experiment, sequence: u64, replicas: [&str; N]) -> [&'static str; N] {
    replicas.map(|replica| {
        let sentence = |client| format!("executes {client}'s request with sequence number {sequence}");
        ["c1", "c2"]
            .into_iter()
            .find(|client| first_logged(run, replica, &sentence(*client)).is_some())
            .unwrap_or("")
    })
}

#[test]
fn three_replicas_continue_without_the_fourth() {
    assert_eq!(executed(&play("pbft-introduction"), 2, ["n1", "n2", "n3", "n4"]), ["c1", "c1", "c1", ""]);
}

#[test]
fn only_one_proposal_of_a_lying_primary_gets_a_quorum() {
    let run = play("pbft-lying-primary");
    assert_eq!(executed(&run, 1, ["n2", "n3", "n4"]), ["c1", "c1", ""]);
    assert_eq!(executed(&run, 2, ["n2", "n3", "n4"]), ["c2", "c2", ""]);
}

#[test]
fn the_new_view_takes_over_the_prepared_request() {
    let run = play("pbft-view-change");
    assert_eq!(executed(&run, 1, ["n1", "n2", "n3", "n4"]), ["", "c1", "c1", "c1"]);
    assert!(first_logged(&run, "n2", "prepared sequence number 1 in view 0").is_some());
    assert!(first_logged(&run, "n4", "prepared sequence number 1 in view 1").is_some());
    assert_eq!(first_logged(&run, "n2", "assigns"), None);
}

#[test]
fn too_many_liars_split_the_correct_replicas_unless_there_are_3f_plus_1() {
    for (id, correct) in [("pbft-two-liars", ["n3", "n4"]), ("pbft-three-replicas", ["n2", "n3"])] {
        let run = play(id);
        assert_eq!(executed(&run, 1, correct), ["c1", "c2"], "{id}");
        assert_eq!(verdict(&run, "execution_order").verdict, Grade::AssumptionBroken, "{id}");
        assert_eq!(executed(&play_fix(id), 1, correct), ["", "c2"], "{id}");
    }
}

#[test]
fn a_quorum_of_all_replicas_stops_when_one_is_silent() {
    let run = play("pbft-silent-replica");
    assert_eq!((counter(&run, "executed"), counter(&run, "view")), (1, 0));
    assert_eq!(counter(&play_fix("pbft-silent-replica"), "executed"), 2);
}

#[test]
fn a_restarted_replica_fetches_the_checkpoint_and_executes_the_rest() {
    let run = play("pbft-checkpoints");
    assert_eq!((counter(&run, "state_transfers"), counter(&run, "stable_checkpoint")), (1, 12));
    assert_eq!(
        [5, 6, 12, 13, 14].map(|sequence| executed(&run, sequence, ["n4"])[0]),
        ["c1", "", "", "c1", "c1"]
    );
}

#[test]
fn each_planted_bug_makes_two_correct_replicas_diverge() {
    assert_eq!(executed(&play("broken-small-quorum"), 1, ["n2", "n3"]), ["c1", "c2"]);
    assert_eq!(executed(&play("broken-second-pre-prepare"), 1, ["n2", "n4"]), ["c1", "c2"]);
    assert_eq!(executed(&play("broken-early-new-view"), 1, ["n3", "n2"]), ["c1", "c2"]);
}
