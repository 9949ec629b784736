//! `netsplit practice`.

use netsplit_practice::{Attempt, ProblemSet, Submission};
use serde_json::Value;

use super::{netsplit, stderr, stdout, temp_file};

fn json(arguments: &[&str]) -> Value {
    let output = netsplit(&[&["practice"], arguments, &["--json"]].concat());
    assert!(output.status.success(), "{}", stderr(&output));
    serde_json::from_slice(&output.stdout).unwrap()
}

#[test]
fn every_listed_kind_shows_a_problem_and_its_answer() {
    let kinds = json(&["list"]);
    assert_eq!(kinds.as_array().unwrap().len(), 14);
    for kind in kinds.as_array().unwrap() {
        let shown = json(&["show", kind["id"].as_str().unwrap(), "--seed", "7"]);
        let first_field = shown["problem"]["fields"][0]["id"].as_str().unwrap();
        assert!(shown["answer"][first_field].is_array(), "{shown}");
    }
}

#[test]
fn bad_input_is_refused_with_its_cause() {
    let twice = temp_file("twice.txt", "ann\nbob\nann\n");
    let workbook = temp_file("students.xlsx", "PK\x03\x04");
    let cases: [(&[&str], &str); 8] = [
        (&["sheets", &workbook], "workbook"),
        (&["show", "raft"], "raft-votes"),
        (&["show", "raft-votes", "--seed", "-1"], "“-1” is not a seed"),
        (&["code", "K7Q4"], "this one has 4"),
        (&["sheets", &twice], "Line 3"),
        (&["sheets", &twice, "--credit"], "--seed"),
        (&["set", "--page", "example.org"], "https://"),
        (&["set", "--count", "2"], "at least one for each kind"),
    ];
    for (arguments, cause) in cases {
        let output = netsplit(&[&["practice"], arguments].concat());
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&output).contains(cause), "{arguments:?}: {}", stderr(&output));
    }
}

#[test]
fn the_code_on_a_sheet_opens_its_problems() {
    let students = temp_file("students.txt", "\u{feff}007\r\n<b>Zoë</b>\r\n");
    let folder = format!("{students}.out");
    let output = netsplit(&["practice", "sheets", &students, "--kinds", "siblings", "--out", &folder]);
    assert!(output.status.success(), "{}", stderr(&output));
    let listing = stdout(&output);
    let (code, student) = listing.lines().next().unwrap().split_once("  ").unwrap();
    let sheets = std::fs::read_to_string(format!("{folder}/sheets.html")).unwrap();
    assert_eq!(student, "007");
    assert!(sheets.contains(code) && sheets.contains("&lt;b&gt;Zoë"));
    assert_eq!(json(&["code", code]).as_array().unwrap().len(), 4);
}

#[test]
fn result_links_are_graded_from_their_answers() {
    let code_of = |seed: &str| {
        let output = netsplit(&["practice", "set", "--kinds", "siblings", "--count", "2", "--seed", seed]);
        stdout(&output).split_whitespace().nth(1).unwrap().to_owned()
    };
    let (code, other) = (code_of("1"), code_of("2"));
    let problem = ProblemSet::from_code(&code).unwrap().problems().unwrap().remove(0);
    let (question, mut attempt) = (problem.question(), Attempt::default());
    let field = &question.fields[0].id;
    attempt.fill_in(&question, field, problem.solution().get(field).to_vec());
    attempt.check();
    let link = |name: &str, code: &str| {
        let submission = Submission::new(name, code, &[attempt.clone(), Attempt::default()]);
        format!("https://example.org/{}\n", submission.link())
    };
    let links = temp_file("practice-links.txt", &(link("=Ann", &code) + &link("Bob", &other)));
    let grades = stdout(&netsplit(&["practice", "grade", &links, "--set", &code]));
    let rows: Vec<&str> = grades.lines().collect();
    assert!(rows[1].ends_with(&format!("'=Ann,{code},1,2,,{links}:1,'=Ann,50")), "{grades}");
    assert!(rows[2].contains(",,,This link is for another set of problems.,"), "{grades}");

    let ann = link("Ann", &code).trim_end().to_owned();
    let table =
        format!("sep=,\nName,Link\nAnn,<a href='{ann}'>{ann}</a>\n,\nCy,\nBob,{}", link("Bob", &code));
    let grades = stdout(&netsplit(&["practice", "grade", &temp_file("practice-links.csv", &table)]));
    let lines = Vec::from_iter(grades.lines().filter_map(|row| row.split_once(".csv:")?.1.chars().next()));
    assert_eq!(lines, ['3', '5', '6'], "{grades}");

    let submission =
        temp_file("ann_7_text.html", &format!("<p>{}</p>", link("Ann", &other) + &link("Ann", &code)));
    let gradebook =
        temp_file("practice-book.csv", "Student,ID,Section,Set (3)\nPoints Possible,,,5\nAnn,7,A,\n");
    let mut arguments = vec!["practice", "grade", &submission, "--gradebook", &gradebook];
    assert!(stderr(&netsplit(&arguments)).contains("--set"));
    arguments.extend(["--set", &code]);
    assert_eq!(stdout(&netsplit(&arguments)).lines().count(), 2);
    let filled = std::fs::read_to_string(gradebook.replace("book.csv", "book-graded.csv")).unwrap();
    assert!(filled.ends_with("Ann,7,A,2.50\n"), "{filled}");

    std::fs::write(&submission, "<p>I was ill.</p>").unwrap();
    assert!(stderr(&netsplit(&arguments)).contains("Ann (7): not graded. No result link was found."));
}
