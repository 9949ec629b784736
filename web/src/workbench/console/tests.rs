use netsplit_lab::run::script::{self, ScriptFormat, Status};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::learner_edits;
use netsplit_lab::{Experiment, default_scenario};

use super::editor::Editor;
use super::entry::Field;
use super::model::{MAX_STATEMENTS, Prompt, append, parse};

/// Types each text into the session on its node.
fn typed(inputs: &[(&str, &str)]) -> (ScriptFormat, Scenario) {
    let mut scenario = Scenario { actions: Vec::new(), ..default_scenario("transactions", "isolation") };
    let format = ScriptFormat::of(&scenario).expect("a script");
    for (node, text) in inputs {
        append(format, &mut scenario, node, &parse(format, text).expect("valid"), 0).expect("short");
    }
    (format, scenario)
}

#[test]
fn the_run_lasts_until_a_deadlock_is_resolved() {
    let (_, scenario) = typed(&[
        ("s1", "BEGIN; DELETE FROM t WHERE id = 1"),
        ("s2", "BEGIN; DELETE FROM t WHERE id = 2"),
        ("s1", "DELETE FROM t WHERE id = 2"),
        ("s2", "DELETE FROM t WHERE id = 1"),
    ]);
    let mut run = Experiment::open(&scenario).expect("valid");
    run.seek(run.duration());
    let statuses: Vec<_> = script::sessions(&run).iter().filter_map(|session| session.status).collect();
    assert_eq!(statuses, [Status::Done, Status::Failed]);
}

#[test]
fn a_paste_runs_completely_or_not_at_all() {
    let (format, mut scenario) = typed(&[("s1", "BEGIN")]);
    let texts = parse(format, "BEGIN; SELECT * FROM users; COMMIT").expect("valid SQL");
    let error = append(format, &mut scenario.clone(), "s1", &texts, 0).expect_err("no such table");
    assert!(error.contains("statement 2") && error.contains("users"), "{error}");
    assert!(append(format, &mut scenario, "s1", &vec!["COMMIT".to_owned(); MAX_STATEMENTS], 0).is_err());
    assert_eq!(scenario.actions.len(), 1);
}

#[test]
fn the_history_leads_back_to_the_unsent_text() {
    let (history, mut prompt) = (["old".to_owned(), "new".to_owned()], Prompt::default());
    prompt.text = "unsent".to_owned();
    for (steps, text) in [(1, "new"), (1, "old"), (1, "old"), (-1, "new"), (-1, "unsent"), (-1, "unsent")] {
        prompt.recall(&history, steps);
        assert_eq!(prompt.text, text);
    }
}

#[test]
fn the_editor_changes_the_script_only_if_every_field_is_valid() {
    let (format, mut scenario) = typed(&[("s1", "BEGIN; ROLLBACK"), ("s2", "COMMIT")]);
    let (before, mut editor) = (scenario.clone(), Editor::new(format, &scenario));
    editor.remove(1);
    editor.swap(1, 0);
    editor.add("s1".to_owned());
    editor.setup = "(1, 5), (1, 6)".to_owned();
    assert_eq!(editor.apply(format, &mut scenario).expect_err("a duplicate id").0, Some(Field::Setup));
    assert_eq!(scenario, before);

    editor.setup = "(7, 5)".to_owned();
    editor.apply(format, &mut scenario).expect("valid");
    let (_, expected) = typed(&[("s2", "COMMIT"), ("s1", "BEGIN")]);
    assert_eq!(format.statements(&scenario), format.statements(&expected));
    assert_eq!(format.setup(&scenario), "(7, 5)");
}

#[test]
fn the_editor_marks_the_field_with_an_unknown_name() {
    let (format, mut scenario) = typed(&[("s1", "BEGIN"), ("s2", "SELECT * FROM t")]);
    let mut editor = Editor::new(format, &scenario);
    editor.statements[0].text = "BEGIN; COMMIT".to_owned();
    editor.statements[1].text = "SELECT * FROM seat".to_owned();
    editor.setup = "CREATE TABLE seats (id int PRIMARY KEY);\nINSERT INTO seats VALUES (1), (1)".to_owned();
    let (field, reason) = editor.apply(format, &mut scenario).expect_err("a duplicate key");
    assert!(field == Some(Field::Setup) && reason.contains("INSERT INTO seats"), "{reason}");

    editor.setup = "CREATE TABLE seats (id int PRIMARY KEY)".to_owned();
    let (field, reason) = editor.apply(format, &mut scenario).expect_err("no such table");
    assert!(field == Some(Field::Statement(1)) && reason.contains("seats"), "{reason}");
}

#[test]
fn a_lesson_sees_only_the_added_statement() {
    let edits = learner_edits(&typed(&[("s1", "BEGIN")]).1, &typed(&[("s1", "BEGIN"), ("s2", "BEGIN")]).1);
    assert_eq!(edits.added, ["sql"]);
    assert!(!edits.changes_environment && !edits.removed);
}
