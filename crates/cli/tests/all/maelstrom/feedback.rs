//! What students and lecturers read about a program that does not pass, and about code without an extension.

use std::fs;
use std::path::Path;

use super::exercises::{run, write};
use super::submissions::{RIGHT, column, grade, write_exercise};
use super::{assert_output, temp_dir};

/// Returns the starter code of the echo exercise.
fn starter(folder: &Path, extension: &str) -> String {
    assert_output(&run(folder, &format!("exercise start echo starter.{extension}")), 0, &[]);
    fs::read_to_string(folder.join(format!("starter.{extension}"))).unwrap()
}

/// Hands in code in `in/` as a text file, as a code block and as paragraphs.
fn hand_in_without_extension(folder: &Path, name: &str, code: &str) {
    let html = code.replace('&', "&amp;").replace('<', "&lt;");
    write(folder, &format!("in/{name}-file/echo.txt"), code);
    write(folder, &format!("in/{name}-block/onlinetext.html"), format!("<pre>{html}</pre>"));
    write(
        folder,
        &format!("in/{name}-text/onlinetext.html"),
        format!("<p>{}</p>", html.replace('\n', "</p><p>")),
    );
}

#[test]
fn the_starters_are_recognized_without_their_extensions() {
    let folder = &temp_dir("feedback-languages");
    for extension in ["go", "js", "py"] {
        hand_in_without_extension(folder, extension, &starter(folder, extension));
    }
    let rows = grade(folder, &["in"]);
    assert_eq!(column(&rows, "score"), [[""; 3], ["0"; 3], [""; 3]].concat(), "{rows:#?}");
    assert_eq!(column(&rows, "status")[3..6], ["failed"; 3]);
}

#[test]
fn a_comment_is_not_code_and_online_text_has_no_file_name() {
    let folder = &temp_dir("feedback-comments");
    let comment = "<p>My node.on(\"echo\") handler is in the PDF.</p>";
    let fragment = "<p>See node.on(\"echo\", (m) => {</p>";
    write(folder, "in/A_1_assignsubmission_onlinetext/onlinetext.html", comment);
    write(folder, "in/B_2_assignsubmission_onlinetext/onlinetext.html", fragment);
    write(folder, "in/C_3_assignsubmission_onlinetext/onlinetext.html", fragment);
    write(folder, "in/C_3_assignsubmission_file/echo.pdf", "%PDF");
    write(folder, "in/d/onlinetext.html", fragment);
    write(folder, "in/d/report.pdf", "%PDF");
    let rows = grade(folder, &["in"]);
    let starts = [
        "No program was found in your online text.",
        "Your online text has a syntax error on line 1",
        "No program was found in echo.pdf.",
        "No program was found in report.pdf.",
    ];
    for (reason, start) in column(&rows, "reason").iter().zip(starts) {
        assert!(reason.starts_with(start), "{rows:#?}");
    }
}

#[test]
fn a_question_gets_no_period() {
    let folder = &temp_dir("feedback-question");
    write(folder, "echo.js", "if (true) {");
    assert_output(&run(folder, "exercise check echo"), 1, &["missing?\n"]);
}

#[test]
fn check_finds_the_program_in_the_folder() {
    let folder = &temp_dir("feedback-default-file");
    write_exercise(folder);
    write(folder, "main.go", "package main\nfunc main() {}");
    assert_output(&run(folder, "exercise check task.json"), 2, &["main.go", "--process"]);
    write(folder, "echo.py", "");
    assert_output(&run(folder, "exercise check task.json --process"), 2, &["echo.py and main.go"]);
    write(folder, "echo.js", RIGHT);
    assert_output(&run(folder, "exercise check task.json"), 0, &[]);
}

#[test]
fn the_instructions_name_their_subjects() {
    let expected = [
        "- The `init` request arrives",
        "- The `echo` request returns",
        "- Any request",
        "`HasCode(err, 20)` is true",
    ];
    assert_output(&run(&temp_dir("feedback-show"), "exercise show echo"), 0, &expected);
}

#[test]
fn the_platform_guide_mentions_processes() {
    assert!(include_str!("../../../../../docs/grading/platforms.md").contains("`--process`"));
}

/// These need Python. They skip Go where it is not installed.
#[cfg(unix)]
mod with_processes {
    use std::process::Command;

    use super::super::languages::solve;
    use super::*;

    const OPTIONS: [&str; 4] = ["in", "--process", "--init-timeout", "120"];

    fn has_go() -> bool {
        Command::new("go").arg("version").output().is_ok()
    }

    #[test]
    fn solutions_pass_without_their_extensions() {
        let folder = &temp_dir("feedback-pasted");
        for extension in ["py", "go"].into_iter().filter(|extension| *extension == "py" || has_go()) {
            hand_in_without_extension(folder, extension, &solve(folder, "echo", extension));
        }
        let rows = grade(folder, &OPTIONS);
        assert!(rows.iter().all(|row| row["status"] == "passed"), "{rows:#?}");
    }

    #[test]
    fn a_crash_names_the_error_and_its_line() {
        let folder = &temp_dir("feedback-crashes");
        let mut cases =
            vec![("py", "message.body.echo", "AttributeError: 'dict' object has no attribute 'echo'.")];
        if has_go() {
            cases.push((
                "go",
                "[]string{}[len(os.Args)]",
                "panic: runtime error: index out of range [1] with length 0.",
            ));
        }
        for (extension, mistake, error) in cases {
            let code = starter(folder, extension).replace("\"Hello!\"", mistake);
            let line = code.lines().position(|line| line.contains(mistake)).unwrap() + 1;
            let file = format!("in/{extension}/echo.{extension}");
            write(folder, &file, code);
            let expected = format!(
                "The goal \"Echoes\" is not met. The program crashed on line {line} of echo.{extension}: {error}"
            );
            let rows = grade(folder, &OPTIONS);
            assert!(column(&rows, "reason").contains(&&*expected), "{rows:#?}");

            let output =
                run(folder, &format!("exercise check task.json {file} --process --init-timeout 120"));
            let text = assert_output(&output, 1, &[&format!("\n  {}\n", error.trim_end_matches('.'))]);
            assert!(!text.contains("feedback-crashes"), "{text}");
        }
    }

    #[test]
    fn a_compiler_error_names_the_text_file() {
        let folder = &temp_dir("feedback-compiler");
        write(folder, "in/ada/echo.txt", "package main\nfunc main() { nope() }\n");
        if has_go() {
            let rows = grade(folder, &OPTIONS);
            assert!(rows[0]["reason"].contains("Go reports: echo.txt:2:"), "{rows:#?}");
        }
    }

    /// The first status line comes after ten seconds.
    #[test]
    fn progress_counts_students() {
        let folder = &temp_dir("feedback-progress");
        write_exercise(folder);
        write(folder, "in/A_1_assignsubmission_file/echo", "#!/bin/sh\nsleep 11");
        write(folder, "in/A_1_assignsubmission_onlinetext/onlinetext.html", "<p>Hello</p>");
        assert_output(
            &run(folder, &format!("exercise grade task.json {}", OPTIONS.join(" "))),
            0,
            &["0 of 1 submissions finished"],
        );
    }
}
