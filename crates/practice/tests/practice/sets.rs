//! Sets of problems, their codes and their printed sheets.

use netsplit_practice::{Attempt, Class, Problem, ProblemSet, Sheets, Submission};

use crate::suite::kind;

fn template() -> ProblemSet {
    ProblemSet::new(&[kind("consistent-cuts"), kind("vector-clocks")], 5, 7).unwrap()
}

fn links(set: &ProblemSet) -> Vec<String> {
    set.problems().unwrap().iter().map(Problem::link).collect()
}

#[test]
fn a_code_opens_the_same_problems_however_it_is_typed() {
    let set = template();
    let code = set.code(&set.problems().unwrap());
    let sloppy = format!(" {} ", code.replace('-', " ").replace('0', "O").replace('1', "L").to_lowercase());
    assert_eq!(links(&ProblemSet::from_code(&sloppy).unwrap()), links(&set));
    assert!(ProblemSet::from_code(&code[1..]).unwrap_err().to_string().contains("has 11"));
    let typo = format!("{}{}", if code.starts_with('A') { 'B' } else { 'A' }, &code[1..]);
    assert!(ProblemSet::from_code(&typo).unwrap_err().to_string().contains("typing error"));
}

#[test]
fn a_code_for_other_problems_is_refused() {
    let outdated = ProblemSet::from_code(&template().code(&[])).unwrap();
    assert!(outdated.problems().err().unwrap().to_string().contains("different problems"));
}

#[test]
fn a_students_problems_do_not_depend_on_the_rest_of_the_list() {
    let class = Class::new("007\r\n\r\n 7 \r\nDoe, Jane\r\n", &template(), false).unwrap();
    assert_eq!(Vec::from_iter(class.students().iter().map(|(name, _)| name)), ["007", "7", "Doe, Jane"]);
    assert_ne!(links(&class.students()[0].1), links(&class.students()[1].1));
    assert_eq!(Class::new("7", &template(), false).unwrap().students()[0], class.students()[1]);
}

#[test]
fn no_practice_sheet_has_a_problem_of_a_sheet_for_credit_with_the_same_seed() {
    let [practice, credit] = [false, true].map(|is_for_credit| {
        let class = Class::new("ann\nbob", &template(), is_for_credit).unwrap();
        Vec::from_iter(class.students().iter().flat_map(|(_, set)| links(set)))
    });
    assert!(credit.iter().all(|link| !practice.contains(link)), "{practice:?} {credit:?}");
}

#[test]
fn a_printed_code_keeps_its_problems() {
    let printed = ProblemSet::from_code("5FS8-801W-Z1GA").unwrap();
    let template = ProblemSet::new(&printed.kinds(), ProblemSet::DEFAULT_LENGTH, 7).unwrap();
    assert_eq!(links(&Class::new("ann", &template, false).unwrap().students()[0].1), links(&printed));
}

fn identifiers(list: &str) -> Vec<String> {
    let class = Class::new(list, &template(), false).unwrap_or_else(|error| panic!("{list:?}: {error}"));
    class.students().iter().map(|(name, _)| name.clone()).collect()
}

#[test]
fn a_spreadsheets_quotes_and_empty_columns_are_no_part_of_an_identifier() {
    assert_eq!(identifiers("s1,,\n,,\n\"Doe, \"\"J\"\"\";\n\"a,b\""), ["s1", "Doe, \"J\"", "a,b"]);
}

#[test]
fn a_table_gives_its_best_column_without_the_heading() {
    for list in [
        "Name,Student ID,Email\r\nAda L,s1,a@x\r\n\"Chen, Bo\",007,b@x\r\n",
        "Name\tSTUDENT_ID\nL, Ada\ts1\nChen, Bo\t 007 \n",
        "sep=;\nE-Mail;Matrikel-Nr.;Name\na@x;s1;\"Ada\nL\"\n;;\nb@x;007;Chen, Bo",
        "Spring term,,\n,,\nID, Student ID, Name\n1, s1, Ada\n2, 007, Bo",
        "ID number,Email address,Grade\n,s1,A\n,007,B",
        "Student ID\rs1\r007",
        "Student,ID,SIS User ID\n    Points Possible,,\nAda,1,s1\nBo,2,007",
        "sep=,\ns1\n007",
    ] {
        assert_eq!(identifiers(list), ["s1", "007"], "{list:?}");
    }
    assert_eq!(identifiers("Last name,First name,Email\nL,Ada,a@x\nChen,Bo,b@x"), ["Ada L", "Bo Chen"]);
    assert_eq!(identifiers("Name\nL, Ada\nChen, Bo"), ["L, Ada", "Chen, Bo"]);
}

#[test]
fn a_bad_list_of_students_is_refused_with_its_line() {
    for (list, reason) in [
        (" \n", "empty"),
        ("a\nb\na", "Line 3"),
        ("s1, s2, s3", "only one line"),
        ("s1\ts2\ts3", "only one line"),
        ("Ada\ts1\nBo\ts2", "Line 1 of the list of students has several columns"),
        ("Nom,Numéro\nAda,1", "Line 1 of the list of students has several columns"),
        ("学号\n1001\n1002", "“学号”, looks like a heading"),
        ("Spring term\nName\nAda", "Line 2 of the list of students, “Name”"),
        ("Name,ID\nAda,1\n\nBo,", "Line 4 of the list of students has nothing in the column “ID”"),
        ("Name,ID\nChen, Bo,2", "Line 2 of the list of students has more columns"),
        ("Name,ID\n", "empty"),
        ("a\nPK\u{3}", "Line 2"),
        (&"x".repeat(81), "80 characters"),
    ] {
        let error = Class::new(list, &template(), false).unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn only_the_key_of_a_sheet_for_credit_has_its_code_and_identifiers_stay_text() {
    for is_for_credit in [false, true] {
        let mut sheets = Sheets::new(is_for_credit);
        let code = sheets.add("<b>x</b>", &template()).unwrap();
        let (tasks, keys) = (sheets.sheets_html(), sheets.keys_html());
        assert_eq!((tasks.contains(&code), keys.contains(&code)), (!is_for_credit, true));
        assert!(
            [&tasks, &keys]
                .iter()
                .all(|html| html.contains("&lt;b&gt;x") && html.matches("<article>").count() == 2)
        );
        assert_eq!([&tasks, &keys].map(|html| html.contains("Common mistake")), [false, true]);
    }
}

#[test]
fn a_result_link_is_graded_again_from_its_answers() {
    let problems = template().problems().unwrap();
    let mut attempts = vec![Attempt::default(); problems.len()];
    for (index, gives_up) in [(0, false), (2, true)] {
        let (question, solution) = (problems[index].question(), problems[index].solution());
        for field in &question.fields {
            attempts[index].fill_in(&question, &field.id, solution.get(&field.id).to_vec());
            if gives_up {
                attempts[index].give_up(&question)
            } else {
                attempts[index].check()
            }
            // A step that has been checked stays as it is.
            attempts[index].fill_in(&question, &field.id, vec!["9".to_owned(); 3]);
            attempts[index].continue_with_next_step(&question);
        }
    }
    let link = Submission::new("Ada", &template().code(&problems), &attempts).link();
    let value = link.split_once("result=").unwrap().1;
    let submission = Submission::decode(value).unwrap();
    let problems = submission.set().unwrap().problems().unwrap();
    let outcomes = Vec::from_iter(
        submission.attempts(&problems).iter().zip(&problems).map(|(it, problem)| it.outcome(problem)),
    );
    assert_eq!((submission.name(), outcomes), ("Ada", vec![Some(true), None, Some(false), None, None]));
    assert!(Submission::decode(&value[..value.len() - 12]).is_err());
}
