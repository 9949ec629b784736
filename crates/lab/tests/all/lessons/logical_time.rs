//! The answers of the lesson on logical time agree with its runs.

use netsplit_lab::present::stage::stage_snapshot_with_selection;
use netsplit_lab::scene::Board;
use netsplit_lab::scene::space_time::{Event, Symbol};
use netsplit_lab::teach::lesson::built_in;

use super::{load, open_step};

const LESSON: &str = "lesson-logical-time";

/// Returns the events that are concurrent with one event in a step, counting steps from 1.
fn concurrent_with(step: usize, id: &str) -> Vec<Event> {
    let (document, lesson) = built_in(LESSON).expect("a lesson");
    let run = open_step(&document, &lesson, step - 1);
    let board = stage_snapshot_with_selection(&run, &run.frame(), None, &[], Some(id)).scene.board;
    let Some(Board::SpaceTime(diagram)) = board else { panic!("{board:?}") };
    assert!(diagram.events.iter().any(|event| event.is_selected), "step {step} has no {id}");
    diagram.events.iter().filter(|event| event.symbol == Symbol::Ring).cloned().collect()
}

#[test]
fn exactly_the_right_answers_name_concurrent_events() {
    let (_, lesson) = load(LESSON);
    let answers = |step: usize| &lesson.steps[step - 1].question.as_ref().expect("a question").answers;
    let mut names: Vec<String> = concurrent_with(2, "B1").into_iter().map(|event| event.id).collect();
    names.sort();
    for answer in answers(2) {
        assert_eq!(answer.text == names.join(" and "), answer.right, "{}", answer.text);
    }
    for answer in answers(6) {
        assert_eq!(concurrent_with(6, "B3").iter().any(|event| event.label == answer.text), answer.right);
    }
    for answer in answers(7) {
        let (first, second) = answer.text.split_once(" and ").expect("two events");
        assert_eq!(concurrent_with(7, first).iter().any(|event| event.id == second), answer.right);
    }
}
