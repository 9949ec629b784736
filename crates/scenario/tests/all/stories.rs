//! Spotlights, endings and replays.

use crate::common::catalogue;
use netsplit_scenario::lesson::for_grading;
use netsplit_scenario::{Decoded, Scenario, decode, encode, to_value, validate};
use serde_json::{Value, json};

fn document() -> Value {
    json!({
        "version": 1,
        "system": {"pattern": "leader_election", "algorithm": "raft", "params": {"batch": 8}},
        "workload": {"clients": 2, "keys": 7},
        "compare": {"params": {"prevote": true}},
        "board": "logs",
        "moments": [
            {"at": "1s", "text": "First."},
            {"at": "2s", "text": "Second.", "subjects": ["n1"], "callout": "Here", "board": "views", "decisive": true},
        ],
        "ending": {
            "headline": "Lost", "cause": "Why.", "fix": "How.", "setting": "pre-vote",
            "replay": {
                "params": {"prevote": true}, "workload": {"keys": 9},
                "moments": [{"at": "3s", "text": "Fixed.", "subjects": ["n2"]}],
                "headline": "Kept", "cause": "Because.",
            },
        },
    })
}

fn read(document: Value) -> Scenario {
    validate(document, &catalogue()).unwrap_or_else(|problems| panic!("{problems}"))
}

#[test]
fn story_fields_are_read_and_survive_a_link() {
    let story = read(document());
    assert_eq!(story.spotlight(0).unwrap().board.as_deref(), Some("logs"));
    let second = story.spotlight(1).unwrap();
    assert_eq!((second.callout.as_str(), second.board.as_deref()), ("Here", Some("views")));
    assert!(second.decisive && story.ending.as_deref().is_some_and(|ending| ending.replay.is_some()));
    assert_eq!(to_value(&story), document());
    assert_eq!(decode(&encode(&story), &catalogue()), Decoded::Scenario(Box::new(story)));
}

#[test]
fn the_replay_is_a_complete_story() {
    let replay = read(document()).with_fix().expect("a replay");
    assert_eq!(to_value(&replay)["system"]["params"], json!({"batch": 8, "prevote": true}));
    assert_eq!((replay.workload.clients, replay.workload.keys), (2, 9));
    assert_eq!((replay.moments.len(), replay.spotlight(0).unwrap().subjects), (1, vec!["n2".to_owned()]));
    assert_eq!(replay.ending.as_deref().map(|ending| ending.headline.as_str()), Some("Kept"));
    assert!(replay.compare.is_none() && replay.with_fix().is_none());
    assert_eq!(read(to_value(&replay)), replay);
}

#[test]
fn a_replay_with_another_algorithm_drops_the_parameters_that_it_lacks() {
    let mut document = document();
    document["ending"]["replay"]["algorithm"] = json!("bully");
    document["ending"]["replay"]["params"] = json!({});
    let story = read(document);
    assert_eq!(read(to_value(&story)), story);
    let replay = story.with_fix().expect("a replay");
    assert!(replay.system.algorithm == "bully" && replay.system.params.is_empty());
}

#[test]
fn problems_point_at_the_field_that_the_author_wrote() {
    let mut document = document();
    document["board"] = json!("log");
    document["moments"][0]["decisive"] = json!(true);
    document["ending"]["replay"]["params"] = json!({"batch": 0});
    document["ending"]["replay"]["moments"][0]["at"] = json!(3);
    document["ending"]["replay"]["headline"] = json!(1);
    let problems = validate(document, &catalogue()).expect_err("invalid");
    let paths: Vec<&str> = problems.list.iter().map(|problem| problem.path.as_str()).collect();
    let in_replay = ["ending.replay.params.batch", "ending.replay.moments[0].at", "ending.replay.headline"];
    assert_eq!(paths, [&["board", "moments[1].decisive"][..], &in_replay].concat());
}

#[test]
fn a_question_survives_a_link_and_needs_a_right_answer() {
    let mut document = document();
    assert_eq!(for_grading(&read(document.clone())), None);
    document["moments"][1]["question"] =
        json!({"text": "Who?", "answers": [{"text": "n1"}, {"text": "n2", "right": true}]});
    let story = read(document.clone());
    assert_eq!(to_value(&story), document);
    let steps = for_grading(&story).expect("a lesson").steps;
    assert_eq!(
        steps.into_iter().map(|step| step.question.expect("a question").text).collect::<Vec<_>>(),
        ["Who?"]
    );
    assert_eq!(decode(&encode(&story), &catalogue()), Decoded::Scenario(Box::new(story)));

    document["moments"][1]["question"]["answers"][1]["right"] = false.into();
    assert_eq!(validate(document, &catalogue()).unwrap_err().list[0].path, "moments[1].question.answers");
}

#[test]
fn a_prediction_is_asked_only_once_it_is_turned_on() {
    let mut document = document();
    document["moments"][0]["prediction"] =
        json!({"text": "Who?", "answers": [{"text": "n1"}, {"text": "n2", "right": true}]});
    let mut story = read(document.clone());
    assert_eq!(to_value(&story), document);
    assert!(story.has_predictions() && !story.has_questions() && for_grading(&story).is_none());

    story.set_asks_predictions(true);
    assert!(story.has_questions() && story.is_prediction(0) && !story.is_prediction(1));
    assert_eq!(for_grading(&story).expect("a lesson").steps.len(), 1);
    assert_eq!(to_value(&story)["predict"], true);
    assert!(!story.with_fix().expect("a replay").has_questions());
    assert_eq!(decode(&encode(&story), &catalogue()), Decoded::Scenario(Box::new(story)));

    document["moments"][0]["prediction"]["answers"][1]["right"] = false.into();
    document["predict"] = 7.into();
    let paths: Vec<_> =
        validate(document, &catalogue()).unwrap_err().list.into_iter().map(|it| it.path).collect();
    assert_eq!(paths, ["moments[0].prediction.answers", "predict"]);
}
