//! End-to-end tests of `netsplit lesson --grade`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::redaction::shared_scenario;
use netsplit_lab::scenario::link::extract_json;
use netsplit_lab::scenario::{Scenario, read};
use netsplit_lab::teach::lesson::{self, Attempt, SavedRun, Submission};
use netsplit_lab::{Experiment, gallery};
use serde_json::json;

use crate::maelstrom::submissions::zip;

const QUIZ_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/quiz.json");
const QUIZ: &str = include_str!("../quiz.json");

type Row = BTreeMap<String, String>;

fn parse(json: &str) -> Scenario {
    read(json, catalog()).expect("a valid scenario")
}

/// Completes a lesson with right answers and its reference solutions. `tamper` may change each goal's run.
fn play(document: &Scenario, tamper: impl Fn(usize, &mut Scenario)) -> Attempt {
    let lesson = lesson::from_scenario(document).expect("a lesson");
    let mut attempt = Attempt::new(document, &lesson);
    for (index, (step, record)) in lesson.steps.iter().zip(&mut attempt.steps).enumerate() {
        record.done = true;
        let right = step
            .question
            .as_ref()
            .and_then(|question| question.answers.iter().position(|answer| answer.right));
        record.first_answer = right.map(|index| index as u32);
        let Some(goal) = &step.goal else { continue };
        let opening =
            lesson::opening_scenario(document, &lesson, lesson::opening_step(&lesson, index)).expect("a run");
        let start = lesson::scenario_at_step(document, &lesson, index).expect("a reachable step");
        let mut experiment = Experiment::open(&start).expect("a valid run");
        experiment.seek_to_opening();
        let mut end =
            lesson::solve(experiment, goal, &goal.solution).expect("a valid solution").experiment.scenario();
        tamper(index, &mut end);
        record.start = Some(SavedRun::new(&opening, &start));
        record.end = Some(SavedRun::new(&opening, &end));
    }
    attempt
}

fn link(name: &str, document: &Scenario, attempt: Attempt) -> String {
    let lesson = lesson::from_scenario(document).expect("a lesson");
    format!(
        "https://example.org/netsplit/{}",
        Submission::new(name, document, &lesson, attempt).link(document)
    )
}

fn solved_link(name: &str, document: &Scenario) -> String {
    link(name, document, play(document, |_, _| {}))
}

/// Creates a folder with these files.
fn folder(name: &str, files: &[(&str, &[u8])]) -> PathBuf {
    let root = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("grade-{name}"));
    let _ = fs::remove_dir_all(&root);
    for (path, content) in files {
        let path = root.join(path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a writable folder");
        fs::write(path, content).expect("a writable folder");
    }
    root
}

fn netsplit_lesson(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.current_dir(folder).arg("lesson").args(arguments).output().expect("the binary starts")
}

fn rows(csv: &[u8]) -> Vec<Row> {
    csv::Reader::from_reader(csv).deserialize().collect::<Result<_, _>>().expect("valid CSV")
}

/// Grades a list with one link per line.
fn grade_list(name: &str, lesson: &[&str], lines: &[String]) -> Vec<Row> {
    let folder = folder(name, &[("list.txt", lines.join("\r\n").as_bytes())]);
    let output = netsplit_lesson(&folder, &[lesson, &["--grade", "list.txt"]].concat());
    assert!(output.status.success(), "{output:?}");
    rows(&output.stdout)
}

fn column<'a>(rows: &'a [Row], name: &str) -> Vec<&'a str> {
    rows.iter().map(|row| row[name].as_str()).collect()
}

#[test]
fn a_lesson_with_secrets_is_graded_from_links_without_them() {
    let manifest = include_str!("../../../protocols/systems/kubernetes/tests/kubernetes/secrets.yaml");
    let crashed = json!({"fact": "state", "becomes": "crashed", "node": "worker1"});
    let solution = json!({
        "actions": [{"at": "0s", "kind": "apply", "manifest": manifest.replace("hunter2-v1", "hunter2-v2")}],
        "faults": [{"at": "0s", "kind": "crash", "node": "worker1"}],
    });
    let goal = json!({"text": "Crash worker1", "when": [crashed], "solution": solution});
    let step =
        json!({"title": "Crash", "text": "Crash.", "at": "1s", "tools": ["crash", "apply"], "goal": goal});
    let system = json!({"algorithm": "kubernetes", "manifest": manifest});
    let file =
        json!({"version": 1, "duration": "4s", "system": system, "lesson": {"steps": [step]}}).to_string();
    let original = parse(&file);
    let links = [solved_link("Ann", &original), solved_link("Bob", &shared_scenario(&original))];
    for payload in links.iter().flat_map(|link| link.split('=').skip(1)) {
        let text = extract_json(payload).expect("a link").expect("a payload");
        assert!(text.contains("hidden-1") && !text.contains("hunter2"), "{text}");
    }
    let path = folder("secret-lesson", &[("lesson.json", file.as_bytes())]).join("lesson.json");
    let rows = grade_list("secrets", &[&path.to_string_lossy()], &links);
    assert_eq!(column(&rows, "status"), ["passed", "passed"], "{rows:?}");
}

#[test]
fn grades_a_folder_as_a_learning_platform_exports_it() {
    let quiz = parse(QUIZ);
    let ann = solved_link("Ann", &quiz).replace('&', "&amp;");
    let html = format!("<p>Here: <a href=\"{ann}\">{}…</a> <a href=\"{ann}\">{ann}</a></p>", &ann[..60]);
    let prose = format!("\u{feff}Hello,\r\nmine is <{}>.\r\n", solved_link("Zoë", &quiz));
    let utf16: Vec<u8> = prose.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let formula = solved_link("=SUM(1,\"2\")\nx", &quiz);
    let folder = folder(
        "export",
        &[
            ("in/a_1/onlinetext.html", html.as_bytes()),
            ("in/b_2/files/link.txt", &utf16),
            ("in/c.txt", formula.as_bytes()),
            ("in/d.txt", &formula.as_bytes()[..90]),
            ("in/e.txt", b"https://example.org/?scenario=lesson-cap"),
            ("in/f.pdf", b"%PDF-1.7\0\xff"),
            ("in/.DS_Store", b"\0"),
            ("in/grades.csv", b"source,label,name"),
        ],
    );
    let output = netsplit_lesson(&folder, &[QUIZ_PATH, "--grade", "in", "--out", "in/grades.csv"]);
    assert!(output.status.success() && output.stdout.is_empty(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("not who made it"));
    let rows = rows(&fs::read(folder.join("in/grades.csv")).expect("the CSV"));
    assert_eq!(column(&rows, "name"), ["Ann", "Zoë", "'=SUM(1,\"2\") x", "", "", ""]);
    assert_eq!(
        column(&rows, "status"),
        ["passed", "passed", "passed", "unreadable", "unreadable", "unreadable"]
    );
    assert_eq!(column(&rows, "right_first_try"), ["5", "5", "5", "", "", ""]);
    for (reason, expected) in
        column(&rows, "reason")[3..].iter().zip(["cut off", "Copy result link", "only text"])
    {
        assert!(reason.contains(expected), "{reason}");
    }
}

#[test]
fn a_download_gives_each_student_one_row_and_fills_in_the_worksheet() {
    let quiz = parse(QUIZ);
    let solved = play(&quiz, |_, _| {});
    let (mut one_wrong, mut unfinished) = (solved.clone(), solved.clone());
    one_wrong.steps[1].first_answer = Some(1);
    unfinished.steps[3..].iter_mut().for_each(|step| step.done = false);
    let [solved, one_wrong, unfinished] =
        [solved, one_wrong, unfinished].map(|attempt| link("Me", &quiz, attempt));
    let files: [(&str, &[u8]); 6] = [
        ("=Ann_1_assignsubmission_file/links.txt", &[&unfinished, "\n", &solved].concat().into_bytes()),
        ("=Ann_1_assignsubmission_onlinetext/onlinetext.html", solved.as_bytes()),
        ("Bo_2_assignsubmission_file/link.zip", &zip(&[("link.txt", one_wrong.as_bytes())])),
        ("Cy_3_assignsubmission_file/link.txt", unfinished.as_bytes()),
        ("Di_4_assignsubmission_file/a.txt", b"Hello"),
        ("Di_4_assignsubmission_onlinetext/onlinetext.html", &solved.as_bytes()[..90]),
    ];
    let mut worksheet =
        "Identifier,Name,Status,Grade,Maximum grade,Can be changed,Last modified (grade),Feedback\n"
            .to_owned();
    worksheet.extend(
        ["1,=Ann", "2,Bo", "3,Cy", "4,Di"]
            .map(|student| ["Participant ", student, ",,,50.00,Yes,-,\n"].concat()),
    );
    let folder = folder("download", &[("in.zip", &zip(&files)), ("book.csv", worksheet.as_bytes())]);

    let output = netsplit_lesson(&folder, &[QUIZ_PATH, "--grade", "in.zip", "--gradebook", "book.csv"]);
    let sheet = rows(&output.stdout);
    assert_eq!(column(&sheet, "student_name"), ["'=Ann", "Bo", "Cy", "Di"], "{output:?}");
    assert_eq!(column(&sheet, "score"), ["100", "80", "60", ""]);
    assert_eq!(column(&sheet, "same_link_as"), [""; 4]);
    let filled = rows(&fs::read(folder.join("book-graded.csv")).expect("the worksheet"));
    assert_eq!(column(&filled, "Grade"), ["50.00", "40.00", "30.00"]);
    assert!(filled[2]["Feedback"].ends_with("<p>Steps 4 and 5 are not completed.</p>"), "{filled:?}");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("(4): not graded. The link is cut off"),
        "{output:?}"
    );
    assert_eq!(
        netsplit_lesson(&folder, &["--grade", "in.zip", "--gradebook", "book.csv"]).status.code(),
        Some(2)
    );
}

#[test]
fn replays_runs_instead_of_trusting_the_link() {
    let quiz = parse(QUIZ);
    let tampered = |tamper: fn(&mut Scenario)| {
        let attempt = play(&quiz, |index, run| {
            if index == 2 {
                tamper(run);
            }
        });
        link("", &quiz, attempt)
    };
    let mut unfinished = play(&quiz, |_, _| {});
    unfinished.steps[0].solution_shown = true;
    unfinished.steps[1].first_answer = Some(1);
    unfinished.steps[4].done = false;
    // A forbidden change is passed off as something that the earlier steps did.
    let mut head_start = play(&quiz, |_, run| run.system.nodes = Some(3));
    head_start.steps[0] = unfinished.steps[0].clone();
    head_start.steps[2].start = head_start.steps[2].end.clone();
    let mut without_run = play(&quiz, |_, _| {});
    without_run.steps[2].end = None;
    let lines = [
        tampered(|run| run.faults.truncate(1)),
        tampered(|run| run.faults.push(run.faults[1].clone())),
        tampered(|run| run.system.nodes = Some(3)),
        link("", &quiz, head_start),
        link("", &quiz, without_run),
        format!("s123, {}", link("", &quiz, unfinished)),
        "s124, sorry, I forgot".to_owned(),
    ];
    let rows = grade_list("tampered", &[QUIZ_PATH], &lines);
    let statuses = ["failed", "failed", "failed", "failed", "incomplete", "incomplete", "unreadable"];
    assert_eq!(column(&rows, "status"), statuses, "{rows:#?}");
    assert_eq!(rows[0]["reason"], "Step 3 does not count, because the run does not reach the goal.");
    let columns = ["source", "label", "steps_passed", "right_first_try", "solution_shown_in", "reason"];
    assert_eq!(
        columns.map(|name| &rows[5][name]),
        ["list.txt:6", "s123", "4", "4", "1", "Step 5 is not completed."]
    );
}

#[test]
fn identical_results_are_flagged() {
    let quiz = parse(QUIZ);
    let without_faults = play(&quiz, |_, _| {});
    let mut attempt = without_faults.clone();
    attempt.steps[2].faults = 1;
    let ann = link("Ann", &quiz, attempt.clone());
    let lines = [
        ann.replace("example.org", "mirror.example"),
        ann,
        link("Bo", &quiz, attempt),
        link("Cy", &quiz, without_faults.clone()),
        link("Di", &quiz, without_faults),
    ];
    let rows = grade_list("identical", &[QUIZ_PATH], &lines);
    assert_eq!(column(&rows, "status"), ["passed"; 5]);
    assert_eq!(column(&rows, "same_link_as"), ["list.txt:2", "list.txt:1", "", "", ""]);
    assert_eq!(column(&rows, "same_work_as")[2..], ["list.txt:1 | list.txt:2", "", ""]);
}

#[test]
fn an_easier_copy_does_not_pass() {
    let easier = parse(&QUIZ.replace("\"n3\"", "\"n4\""));
    let mut disguised = play(&easier, |_, _| {});
    disguised.rules = play(&parse(QUIZ), |_, _| {}).rules;
    let reworded = parse(&QUIZ.replace("Question", "Frage"));
    let lines = [solved_link("", &easier), link("", &easier, disguised), solved_link("", &reworded)];
    assert_eq!(
        column(&grade_list("easier", &[QUIZ_PATH], &lines), "status"),
        ["other_lesson", "failed", "passed"]
    );
    assert_eq!(column(&grade_list("unnamed", &[], &lines), "status"), ["other_lesson"; 3]);
}

#[test]
fn every_built_in_lesson_passes_with_its_own_solutions() {
    let solve = |entry: &gallery::GalleryEntry| {
        let mut document = parse(entry.json);
        document.view.story = Some(entry.id.to_owned());
        solved_link("", &document)
    };
    let rows = grade_list("built-in", &[], &gallery::lessons().iter().map(solve).collect::<Vec<_>>());
    assert_eq!(rows.len(), gallery::lessons().len());
    for (row, entry) in rows.iter().zip(gallery::lessons()) {
        assert_eq!([&row["lesson"], &row["status"]], [entry.id, "passed"], "{row:?}");
        assert_eq!(row["faults"].is_empty(), entry.id.starts_with("lesson-"), "{row:?}");
    }
}

#[test]
fn a_result_from_before_a_built_in_lesson_was_revised_passes_if_its_runs_do() {
    let id = "challenge-two-leaders";
    let mut document = lesson::built_in(id).expect("a built-in lesson").0;
    document.view.story = Some(id.to_owned());
    let earlier = |tamper: fn(usize, &mut Scenario)| {
        let mut attempt = play(&document, tamper);
        attempt.rules += 1;
        link("", &document, attempt)
    };
    let lines = [earlier(|_, _| {}), earlier(|_, run| run.faults.clear())];
    assert_eq!(column(&grade_list("revised", &[], &lines), "status"), ["passed", "other_lesson"]);
}

#[test]
fn misplaced_arguments_are_errors() {
    let folder = folder("arguments", &[("in/a.txt", b"")]);
    for arguments in
        [&["--grade", "in", QUIZ_PATH][..], &["--grade", "missing"], &[], &[QUIZ_PATH, "--out", "a.csv"]]
    {
        assert_eq!(netsplit_lesson(&folder, arguments).status.code(), Some(2), "{arguments:?}");
    }
}

#[test]
fn a_long_attempt_keeps_its_answers_when_it_is_shortened() {
    let attempt = play(&parse(QUIZ), |_, _| {});
    assert_eq!(Attempt::decode(&attempt.encode_within(4096)).as_ref(), Some(&attempt));
    let limit = attempt.encode().len() - 40;
    let text = attempt.encode_within(limit);
    let shortened = Attempt::decode(&text).expect("an attempt");
    assert!(text.len() <= limit && shortened.steps[0].end.is_none());
    assert!(shortened.steps.iter().all(|step| step.done && step.first_answer == Some(0)));
}

#[test]
fn a_link_for_another_lesson_names_the_assigned_one() {
    let folder = folder(
        "other-lesson",
        &[("in/a.txt", solved_link("", &parse(QUIZ)).as_bytes()), ("in/b.txt", b"Hello")],
    );
    let output = netsplit_lesson(&folder, &["gallery:lesson-clocks", "--grade", "in"]);
    let title = lesson::built_in("lesson-clocks").expect("a built-in lesson").0.title;
    let row = &rows(&output.stdout)[0];
    assert_eq!([&row["status"], &row["score"]], ["other_lesson", "0"]);
    let expected =
        format!("This link is for another lesson. Hand in the result link of the assigned lesson: {title}");
    assert_eq!(row["reason"].trim_end_matches('.'), expected);
    assert!(String::from_utf8_lossy(&output.stderr).contains("Every readable link is for another lesson"));
}
