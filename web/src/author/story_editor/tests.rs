use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Duration, Scenario, from_value, read, to_value, validate};
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, gallery};
use serde_json::{Value, json};

use super::compose::without_story;
use super::draft::Draft;
use super::editor::Editor;
use super::entry::{Edit, Field, Page};
use super::issues::IssueKind::{self, Impossible, Unchecked, Unfinished};
use crate::session::run::undo::HistoryStep::{Redo, Undo};

const SECOND: u64 = 1_000_000_000;

fn open(moments: &Value) -> Editor {
    let story = json!({
        "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": 5}, "duration": "4s",
        "faults": [{"at": "2s", "kind": "crash", "node": "n1"}], "moments": moments,
    });
    let story = validate(story, catalog()).unwrap();
    let mut editor = Editor::new(without_story(story.clone()), Draft::of(&story));
    change_run(&mut editor, |_| {});
    editor
}

fn change_run(editor: &mut Editor, change: impl Fn(&mut Scenario)) {
    let mut run = editor.run.clone();
    change(&mut run);
    let mut experiment = Experiment::open(&run).unwrap();
    experiment.seek(1);
    editor.set_run(run, &experiment.frame());
    let mut lookahead = Lookahead::new(&editor.composed.story).unwrap();
    while !lookahead.advance(100_000) {}
    editor.record_times(lookahead.moments());
}

fn write(editor: &mut Editor, field: Field, text: &str) {
    editor.edit(Edit::Type(field, text.to_owned()));
}

fn captions(editor: &Editor) -> Vec<&str> {
    editor.composed.story.moments.iter().map(|moment| moment.text.as_str()).collect()
}

fn worst_issues(editor: &Editor) -> Vec<Option<IssueKind>> {
    (0..editor.draft.moments.len())
        .map(|index| Some(editor.issues_of(Page::Moment(index)).first()?.kind))
        .collect()
}

#[test]
fn moments_stay_in_order_and_each_gesture_is_one_undo_step() {
    let mut editor = open(&json!([{"at": "2s", "text": "old"}]));
    editor.edit(Edit::AddMoment(SECOND));
    write(&mut editor, Field::Caption, "n");
    write(&mut editor, Field::Caption, "new");
    editor.edit(Edit::ToggleSubject("n2".to_owned()));
    for time in [2, 3, 9] {
        editor.edit(Edit::MoveMoment(time * SECOND));
    }
    assert_eq!(captions(&editor), ["old", "new"]);
    assert_eq!(editor.composed.story.moments[1].spotlight.subjects, ["n2"]);
    editor.edit(Edit::Delete);
    assert_eq!(captions(&editor), ["old"]);
    for expected in [["old", "new"], ["new", "old"], ["new", "old"], ["", "old"]] {
        editor.step(Undo);
        assert_eq!(captions(&editor), expected);
    }
    editor.step(Redo);
    assert_eq!(captions(&editor), ["new", "old"]);
}

#[test]
fn an_unfinished_question_is_saved_but_not_published() {
    let mut editor = open(&json!([{"at": "1s", "text": "a"}]));
    editor.edit(Edit::ToggleQuestion);
    editor.edit(Edit::AddAnswer);
    for (field, text) in [(Field::Question, "Who?"), (Field::Answer(0), "n1"), (Field::Answer(2), "n2")] {
        write(&mut editor, field, text);
    }
    assert!(!editor.composed.story.has_questions());
    assert_eq!(worst_issues(&editor), [Some(Unfinished)]);

    let mut editor = Editor::restore(from_value(&to_value(&editor.to_saved())).unwrap());
    editor.edit(Edit::MarkCorrect(2));
    let expected = json!({"text": "Who?", "answers": [{"text": "n1"}, {"text": "n2", "right": true}]});
    assert_eq!(to_value(&editor.composed.story)["moments"][0]["question"], expected);
    for is_asked in [false, true] {
        editor.edit(Edit::ToggleQuestion);
        assert_eq!(editor.composed.story.has_questions(), is_asked);
    }
}

#[test]
fn a_changed_run_flags_the_moments_that_it_affects_and_keeps_their_text() {
    let mut editor = open(&json!([
        {"at": "1s", "text": "a", "subjects": ["n5"]}, {"when": {"event": "fault"}, "text": "b"}, {"at": "3s", "text": "c"},
    ]));
    let original = editor.run.clone();
    assert_eq!(editor.issues(), []);
    change_run(&mut editor, |run| run.faults.clear());
    assert_eq!(worst_issues(&editor), [None, Some(Impossible), Some(Unchecked)]);
    change_run(&mut editor, |run| run.duration = Duration(2 * SECOND));
    assert_eq!(worst_issues(&editor), [None, Some(Impossible), Some(Impossible)]);
    change_run(&mut editor, |run| run.system.nodes = Some(3));
    assert_eq!(editor.issues()[0].text, "Moment 1 spotlights n5, which is no longer in the run.");

    change_run(&mut editor, |run| run.clone_from(&original));
    editor.edit(Edit::Confirm);
    assert_eq!(worst_issues(&editor), [None, Some(Unchecked), Some(Unchecked)]);
    assert_eq!(captions(&editor), ["a", "b", "c"]);
    change_run(&mut editor, |run| {
        (run.compare, run.view.compare) = (from_value(&json!({"nodes": 3})).ok(), true)
    });
    assert_eq!(worst_issues(&editor), [Some(Unchecked); 3]);
}

#[test]
fn a_story_can_end_before_its_run() {
    let mut editor = open(&json!([{"at": "1s", "text": "a"}, {"at": "3s", "text": "b"}]));
    editor.select(Page::Ending);
    write(&mut editor, Field::Cause, "A crash.");
    let outcome = |editor: &mut Editor| {
        while !editor.outcomes[0].advance(None) {}
        editor.outcomes[0].text.clone()
    };
    let whole_run = outcome(&mut editor);
    editor.edit(Edit::EndAt(Some(SECOND)));
    assert_eq!(to_value(&editor.composed.story)["duration"], "1001ms");
    assert_eq!(worst_issues(&editor), [None, Some(Impossible)]);
    assert_eq!(editor.issues_of(Page::Ending)[0].kind, Unchecked);
    assert_ne!(outcome(&mut editor), whole_run);
    editor.step(Undo);
    assert_eq!((editor.end(), captions(&editor)), (4 * SECOND, vec!["a", "b"]));

    // A run cannot end during its warm-up.
    editor.step(Redo);
    change_run(&mut editor, |run| run.workload = from_value(&json!({"warm_up": "2s"})).unwrap());
    assert_eq!((editor.end(), editor.issues_of(Page::Ending)[0].kind), (4 * SECOND, Impossible));
}

#[test]
fn a_replay_needs_only_a_valid_setting() {
    let mut editor = open(&json!([{"at": "1s", "text": "a"}]));
    editor.select(Page::Ending);
    write(&mut editor, Field::Cause, "A crash.");
    editor.edit(Edit::ToggleReplay);
    editor.edit(Edit::SetReplayField("nodes".to_owned(), Some(0.into())));
    assert_eq!(editor.issues()[0].kind, Impossible);
    assert_eq!(editor.composed.story.ending.as_deref().unwrap().cause, "A crash.");

    editor.edit(Edit::SetReplayField("nodes".to_owned(), Some(1.into())));
    editor.outcomes[1].follow(editor.composed.story.with_fix());
    editor.outcomes.iter_mut().for_each(|outcome| while !outcome.advance(None) {});
    editor.recompose();
    assert_eq!(editor.issues(), []);
    let replay = editor.composed.story.with_fix().unwrap();
    assert_eq!(replay.moments[0].text, "This is the same run, but with nodes=1.");
    assert_ne!(
        replay.ending.as_deref().unwrap().headline,
        editor.composed.story.ending.as_deref().unwrap().headline
    );
}

#[test]
fn a_caption_that_the_replay_never_reaches_is_flagged() {
    let mut editor = open(&json!([{"at": "1s", "text": "a"}]));
    let moments = json!([
        {"at": "500ms", "text": " "}, {"at": "1s", "text": "Early."},
        {"when": {"event": "fault"}, "text": "Crash."}, {"at": "3s", "text": "Late."},
    ]);
    let ending = json!({"headline": "Down", "cause": "A crash.", "replay": {"nodes": 3, "moments": moments}});
    editor.draft.ending = Some(from_value(&ending).unwrap());
    let mut warnings = |end: Option<u64>| {
        editor.edit(Edit::EndAt(end));
        editor.recompose();
        editor.outcomes[1].follow(editor.composed.story.with_fix());
        while !editor.outcomes[1].advance(None) {}
        [0, 1, 2, 3].map(|index| editor.replay_warning(index))
    };
    assert_eq!(warnings(None), [None; 4]);
    assert_eq!(
        warnings(Some(SECOND)),
        [None, None, Some("author-replay-missed"), Some("author-replay-late")]
    );
}

#[test]
fn a_copy_of_each_gallery_story_is_complete() {
    for entry in gallery().iter().filter(|entry| entry.json.contains("\"moments\"")) {
        let mut story = read(entry.json, catalog()).unwrap();
        story.set_asks_predictions(true);
        assert_eq!(
            Draft::of(&story).moments.iter().any(|it| it.moment.question.is_some()),
            story.has_predictions()
        );
        story.set_asks_predictions(false);
        story.remove_unasked_predictions();
        let draft = Draft::of(&story);
        let copy = super::compose::compose(&without_story(story.clone()), &draft, ["", ""]).story;
        let [copy, story] = [copy, story].map(|it| to_value(&it));
        assert_eq!(copy["moments"], story["moments"], "{}", entry.id);
        assert!(!copy["ending"]["setting"].as_str().is_some_and(|it| it.ends_with('…')), "{}", entry.id);
        let [copy, story] = [copy, story]
            .map(|it| from_value::<Draft>(&it).unwrap().ending.map(|it| (it.headline, it.replay)));
        assert_eq!(copy, story, "{}", entry.id);
    }
}
