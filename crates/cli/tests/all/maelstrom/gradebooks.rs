//! `--gradebook`, with files in the layouts that Moodle and Canvas export.

use std::fs;
use std::path::{Path, PathBuf};

use super::exercises::{run, write};
use super::submissions::{RIGHT, write_exercise, zip};
use super::{assert_output, temp_dir};

const WORKSHEET: &str = "Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,\
                         Last modified (submission),Online text,Last modified (grade),Feedback comments";
const PASSED: &str = "<p>Goals met: 1 of 1.</p>";
const HEADING: &str = "<p>Automatic feedback for the current grade:</p>";
const COMMAND: &str = "exercise grade task.json in.zip --gradebook book.csv";

fn class(name: &str, files: &[(&str, &[u8])]) -> PathBuf {
    let folder = temp_dir(name);
    write_exercise(&folder);
    write(&folder, "in.zip", zip(files));
    folder
}

/// Returns the filled-in gradebook, after checking the messages.
#[track_caller]
fn fill_in(folder: &Path, gradebook: &str, options: &str, messages: &[&str]) -> String {
    write(folder, "book.csv", gradebook);
    assert_output(&run(folder, format!("{COMMAND} {options}").trim_end()), 0, messages);
    assert_eq!(fs::read_to_string(folder.join("book.csv")).unwrap(), gradebook);
    fs::read_to_string(folder.join("book-graded.csv")).unwrap()
}

#[test]
fn moodles_worksheet_gets_grades_and_feedback() {
    let folder = &class(
        "gradebooks-moodle",
        &[
            ("=Ada_11_assignsubmission_file/echo.js", RIGHT),
            ("Bo_12_assignsubmission_file/echo.js", br#"throw '<b>=1 \\"';"#),
            ("Cy_13_assignsubmission_file/echo.js", RIGHT),
            ("Di_14_assignsubmission_file/echo.py", b"import sys"),
            ("Gone_19_assignsubmission_file/echo.js", RIGHT),
        ],
    );
    let ungraded = "Participant 13,Cy,c@x,Submitted,3.00,20.00,No,-,,\"Monday, 2 March 2026, 9:00 AM\",Seen\n\
                     Participant 14,Di,d@x,Submitted,,20.00,Yes,-,,-,\n\
                     Participant 15,Ed,e@x,No submission,5.00,20.00,Yes,-,,-,- by email\n";
    let worksheet = format!(
        "\u{feff}{WORKSHEET}\n\
         Participant 11,=Ada,a@x,Submitted,,20.00,Yes,-,+1,-,\n\
         Participant 12,Bo,b@x,Submitted,1.00,20.00,Yes,-,\"say \\\"\"hi\",-,Old\n{ungraded}"
    );
    let messages = [
        "match nobody in the gradebook:\n  Gone (19)",
        "Cy (13): Moodle does not allow",
        "Di (14): not graded. The file echo.py is not JavaScript, so it runs only with --process",
        "Ed (15): no submission",
        "are replaced:\n  Bo (12): was 1.00, is now 0.00\n",
        "filled in: 2 of 5. Earlier grades replaced: 1.",
    ];
    let filled = fill_in(folder, &worksheet, "", &messages);
    let start = format!(
        "\u{feff}{WORKSHEET}\n\
         Participant 11,'=Ada,a@x,Submitted,20.00,20.00,Yes,-,'+1,-,{PASSED}\n\
         Participant 12,Bo,b@x,Submitted,0.00,20.00,Yes,-,\"say &#92;\"\"hi\",-,\"Old{HEADING}<p>Goals met: 0 of 1.</p><p>The program"
    );
    assert!(filled.starts_with(&start) && filled.lines().count() == 3, "{filled}");
    assert!(filled.contains("&#60;b&#62;&#61;1") && !filled.contains('\\'), "{filled}");
}

#[test]
fn the_markers_own_comments_stay_as_they_are() {
    let folder = &class("gradebooks-comments", &[("Ada_11_assignsubmission_file/echo.js", RIGHT)]);
    let worksheet = |comment: &str| {
        format!("{WORKSHEET},Notes\nParticipant 11,Ada,a@x,Submitted,,20.00,Yes,-,,-,{comment},- late\n")
    };
    let with_feedback = format!("- good{HEADING}{PASSED}");
    // Grading again does not repeat the feedback.
    for comment in ["- good", &with_feedback] {
        let filled = fill_in(folder, &worksheet(comment), "", &[]);
        let row = format!("Participant 11,Ada,a@x,Submitted,- late,20.00,20.00,Yes,-,,-,{with_feedback}");
        assert_eq!(filled.lines().nth(1), Some(row.as_str()));
    }
}

#[test]
fn a_worksheet_may_be_translated_anonymous_or_have_a_scale() {
    let folder = &class("gradebooks-layouts", &[("Participant_11_assignsubmission_file_echo.js", RIGHT)]);
    for (worksheet, grade) in [
        (
            "ID;Status;Bewertung;Bestwertung;Bewertung kann geändert werden;Zuletzt geändert (Bewertung)\r\n\
             Teilnehmer/in11;Abgegeben;GRADE;10,00;Ja;-\r\n",
            "10,00",
        ),
        (
            "Identifier,Full name,Phone,ID number,Status,Marker,Grade,Scale,Marking workflow state,Grade can be changed,\
             Last modified (grade)\nParticipant 11,Ada,,7,Submitted,,GRADE,\"-\n o\n +\",In marking,Yes,-\n",
            "+",
        ),
    ] {
        let filled = fill_in(folder, &worksheet.replace("GRADE", ""), "", &[]);
        assert_eq!(filled, worksheet.replace("GRADE", grade));
    }
}

#[test]
fn every_member_of_a_moodle_group_gets_its_grade() {
    // The group's number is also that of a participant in another group.
    let folder = &class(
        "gradebooks-groups",
        &[
            ("Team A_13_assignsubmission_file/echo.js", RIGHT),
            ("Old-Di_14_assignsubmission_file_/echo.js", RIGHT),
        ],
    );
    let worksheet = "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n\
                     Participant 11,Ada,,Team_A,GRADE,5,Yes,-\nParticipant 12,Bo,,Team_A,GRADE,5,Yes,-\n\
                     Participant 13,Cy,,Team B,,5,Yes,-\nParticipant 14,Di,,Old,GRADE,5,Yes,-\n";
    let expected = worksheet.replace("GRADE", "5.00").replace("Participant 13,Cy,,Team B,,5,Yes,-\n", "");
    assert_eq!(fill_in(folder, &worksheet.replace("GRADE", ""), "", &[]), expected);
}

/// A Chinese worksheet. `details` are the columns between the identifier and the grade, starting with their headings.
fn chinese_worksheet(details: &[&str]) -> String {
    let mut worksheet = format!("识别码,{},成绩,最高成绩,成绩可以更改,最后修改（教师）\n", details[0]);
    for (number, cells) in details.iter().enumerate().skip(1) {
        worksheet += &format!("参与者{number},{cells},,10,是,-\n");
    }
    worksheet
}

/// Returns the identifiers in a filled-in gradebook.
fn graded(filled: &str) -> Vec<&str> {
    filled.lines().skip(1).filter_map(|line| line.split(',').next()).collect()
}

#[test]
fn groups_are_found_in_any_language_or_refused() {
    // The group's number is also that of a participant in another group.
    let folder = &class("gradebooks-chinese", &[("Red A_1_assignsubmission_file/echo.js", RIGHT)]);
    for (details, cause) in [
        (["姓名,状态", "Ada,", "Bo,"], "no column has their names as groups"),
        (["姓名,系,状态,群组", "Ada,Red A,,Blue", "Bo,,,Red A"], "\"系\" and \"群组\" both"),
        (["姓名,状态,群组", "Ada,,Red A", "Bo,,Red_A"], "\"Red A\" and \"Red_A\" have the same name"),
    ] {
        write(folder, "book.csv", chinese_worksheet(&details));
        assert_output(&run(folder, COMMAND), 2, &[cause]);
        assert!(!folder.join("book-graded.csv").exists());
    }
    for details in [
        ["姓名,状态,群组", "Ada,,Blue", "Bo,,Red A", "Cy,,Red A"],
        ["状态,群组,评分人", ",Blue,Di", ",Red A,Di", ",Red A,Ed"],
        ["姓名,系,状态,Group", "Ada,Red A,,Blue", "Bo,,,Red A", "Cy,,,Red A"],
    ] {
        assert_eq!(graded(&fill_in(folder, &chinese_worksheet(&details), "", &[])), ["参与者2", "参与者3"]);
    }
}

#[test]
fn a_participant_needs_the_right_number_and_name() {
    let files =
        ["Zoe\u{308} ONeill_1", "Red_2", "Cy_3"].map(|name| format!("{name}_assignsubmission_file/echo.js"));
    let folder = &class("gradebooks-names", &files.each_ref().map(|file| (&**file, RIGHT)));
    // Cy is also a marker, which does not make the markers' column that of the groups.
    let worksheet = chinese_worksheet(&["姓名,状态,评分人", "Zoë O'Neill,,", "Bo,,Cy", "Cy,,"]);
    let filled = fill_in(folder, &worksheet, "", &["match nobody in the gradebook:\n  Red (2)"]);
    assert_eq!(graded(&filled), ["参与者1", "参与者3"]);

    let files = |name: &str| [1, 2].map(|number| format!("{name}_{number}_assignsubmission_file/echo.js"));
    let anonymous = files("参与者");
    let folder = &class("gradebooks-anonymous", &anonymous.each_ref().map(|file| (&**file, RIGHT)));
    assert_eq!(graded(&fill_in(folder, &worksheet, "", &[])), ["参与者1", "参与者2"]);

    // Folders that share any other name may be those of groups.
    let teams = files("Team");
    let folder = &class("gradebooks-one-name", &teams.each_ref().map(|file| (&**file, RIGHT)));
    write(folder, "book.csv", &worksheet);
    assert_output(&run(folder, COMMAND), 2, &["no column has their names as groups"]);
}

#[test]
fn a_canvas_file_with_two_students_ids_gets_no_grade() {
    // Ada uploaded `2026_echo.js`, and Canvas gave it the number 501.
    let folder = &class("gradebooks-two-ids", &[("ada_7_501_2026_echo.js", RIGHT)]);
    let headings = "Student,ID,Section,Echo (32)\nPoints Possible,,,10\n";
    let messages = ["Bo (501): the file's name also has the ID of Ada (7)"];
    assert_eq!(fill_in(folder, &format!("{headings}Ada,7,A,\nBo,501,A,\n"), "", &messages), headings);
}

#[test]
fn canvas_gets_the_grades_of_one_assignment() {
    let folder = &class(
        "gradebooks-canvas",
        &[("ada_7_501_mine.js", RIGHT), ("ada_7_502_notes.pdf", b"%PDF"), ("bo_102_503_echo.js", RIGHT)],
    );
    let gradebook = "Student,ID,SIS Login ID,Section,Notes,Quiz (31),Echo (32),Current Score (2026)\n\
                     ,,,,,,Manual Posting,\n    Points Possible,,,,,5.00,\"1,000.00\",(read only)\n\
                     NAME,7,ada,A,- ill,4.00,GRADE,80.00\n\"B, Bo\",102,bo,A,,,EX,\n";
    let exported = gradebook.replace("NAME", r#""=""=Ada""""#).replace("GRADE", "");
    for assignment in ["echo", "32"] {
        let filled = fill_in(
            folder,
            &exported,
            &format!("--assignment {assignment}"),
            &["B, Bo (102): the student is excused"],
        );
        let expected = "Student,ID,SIS Login ID,Section,Echo (32)\n    Points Possible,,,,\"1,000.00\"\n\
                        '=Ada,7,ada,A,1000.00\n";
        assert_eq!(filled, expected);
    }
    assert_output(
        &run(folder, COMMAND),
        2,
        &["this gradebook has several", "--assignment:\n  Quiz (31)\n  Echo (32)\n"],
    );

    let gradebook =
        "LastName;FirstName;ID;SIS Login ID;Section;Echo (32)\n    Points Possible;;;;;2,50\nL;Ada;7;ada;A;";
    assert_eq!(fill_in(folder, gradebook, "", &[]), format!("{gradebook}2,50\n"));
}

#[test]
fn a_gradebook_that_was_saved_again_gives_the_same_copy() {
    let files = ["ada_7_501_echo.js", "Ada_11_assignsubmission_file/echo.js"];
    let canvas = "Student,ID,SIS Login ID,Section,Echo (32)\nPoints Possible,,,,10\nAda,7,ada,A,GRADE\n";
    let moodle = format!("{WORKSHEET}\nParticipant 11,Ada,a@x,Submitted,GRADE,10,Yes,-,,-,FEEDBACK\n");
    for (file, clean, order) in
        [(files[0], canvas, &[4, 3, 2, 1, 0][..]), (files[1], &moodle, &[10, 9, 5, 2, 3, 4, 1, 0, 8, 6, 7])]
    {
        let folder = &class("gradebooks-saved-again", &[(file, RIGHT)]);
        let expected = clean.replace("GRADE", "10.00").replace("FEEDBACK", PASSED);
        let clean = clean.replace("GRADE", "").replace("FEEDBACK", "");
        let reorder = |line: &str| {
            let cells: Vec<&str> = line.split(',').collect();
            Vec::from_iter(order.iter().map(|&column| cells[column])).join(",") + "\n"
        };
        for saved in [
            format!("sep=,\n{}", clean.lines().map(reorder).collect::<String>()),
            format!("Spring term\n,,\n{}", clean.replace('\n', "\n  \n")),
            clean.replace("Student,ID", "STUDENT, id ").replace(",7,", ",7.0,"),
        ] {
            assert_eq!(fill_in(folder, &saved, "", &[]), expected, "{saved}");
        }
    }
}

#[test]
fn a_wrong_gradebook_is_refused_with_its_cause() {
    let folder = &class("gradebooks-refused", &[("anon_Ab3xZ_501_echo.js", RIGHT)]);
    let canvas = "Student,ID,Section,Echo (32)\nPoints Possible,,,10\nAda,7,A,N/A\n";
    for (gradebook, options, cause) in [
        ("", "", "empty"),
        ("PK\x03\x04", "", "CSV file"),
        ("First name,Last name,Course total (Real)\nAda,L,-\n", "", "neither Moodle's"),
        (
            "Identifier,Status,Grade,Grade can be changed,Last modified (grade)\nParticipant 1,,,Yes,-\n",
            "",
            "no maximum",
        ),
        (&format!("{canvas}Bo,8\n"), "", "line 4"),
        (&canvas.replace("10", "0"), "", "worth no points"),
        (canvas, " --assignment Raft", "no assignment is called"),
        (canvas, "", "anonymous"),
        (canvas, " --gradebook-out book.csv", "overwrite the input"),
        (canvas, " --out book.csv", "overwrite the input"),
        (canvas, " --out book-graded.csv", "also writes"),
    ] {
        write(folder, "book.csv", gradebook);
        assert_output(&run(folder, &format!("{COMMAND}{options}")), 2, &[cause]);
        assert!(!folder.join("book-graded.csv").exists());
    }
}

#[test]
fn a_gradebook_among_the_submissions_is_not_graded() {
    let folder = &class("gradebooks-inside", &[]);
    write(folder, "in/ada_7_501_echo.js", RIGHT);
    write(
        folder,
        "in/book.csv",
        "Student,ID,Section,Quiz (31),Echo (32)\nPoints Possible,,,5,10\nAda,7,A,,\n",
    );
    for assignment in ["Echo", "Quiz"] {
        let line = format!("exercise grade task.json in --gradebook in/book.csv --assignment {assignment}");
        let output = run(folder, &line);
        assert_output(&output, 0, &["1 passed, 0 failed, 0 unreadable"]);
    }
}

#[test]
fn work_that_was_not_tested_keeps_its_earlier_grade() {
    let folder = &class(
        "gradebooks-untested",
        &[
            ("Ada_11_assignsubmission_file/echo.pdf", b"%PDF"),
            ("Bo_12_assignsubmission_onlinetext/onlinetext.html", b"<p>I was ill.</p>"),
            ("Cy_13_assignsubmission_file/echo.js", b"// TODO\n"),
            ("Cy_13_assignsubmission_file/echo.py", b"import sys"),
            ("Di_14_assignsubmission_file/echo.js", b"// TODO\n"),
            (
                "Di_14_assignsubmission_onlinetext/onlinetext.html",
                b"<pre>for line in sys.stdin: print(line)</pre>",
            ),
            ("Ed_15_assignsubmission_file/main.rs", b"fn main() {}"),
        ],
    );
    let mut worksheet = format!("{WORKSHEET}\n");
    worksheet.extend(
        ["11,Ada", "12,Bo", "13,Cy", "14,Di", "15,Ed"]
            .map(|student| ["Participant ", student, ",s@x,,7.00,20.00,Yes,-,,-,Seen\n"].concat()),
    );
    let messages = [
        "(11): not graded. No program was found in echo.pdf.",
        "(12): not graded. No program was found in your online text.",
        "(13): not graded. The file echo.py",
        "(14): not graded. The online text is not JavaScript",
        "(15): not graded. The file main.rs contains Rust code",
        "Python and Go need --process",
    ];
    assert_eq!(fill_in(folder, &worksheet, "", &messages), format!("{WORKSHEET}\n"));
}

#[test]
fn a_worksheet_may_have_the_backslashes_of_php() {
    let folder = &class("gradebooks-php", &[("Ada_11_assignsubmission_file/echo.js", RIGHT)]);
    for (cell, expected) in
        [(r#""log(""\"a\""", 1)""#, r#""log(""&#92;""a&#92;"""", 1)""#), (r#""\", a""#, r#""&#92;"", a""#)]
    {
        let worksheet = format!("{WORKSHEET}\nParticipant 11,Ada,a@x,,,20.00,Yes,-,{cell},-,\n");
        let filled = fill_in(folder, &worksheet, "", &[]);
        assert!(filled.ends_with(&format!("20.00,20.00,Yes,-,{expected},-,{PASSED}\n")), "{filled}");
    }
}
