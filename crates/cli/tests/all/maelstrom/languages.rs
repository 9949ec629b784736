//! Exercises in Python and Go.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use super::exercises::{run, write};
use super::{WORKLOADS, assert_output, temp_dir};

/// A lecturer's exercise with one short run on one node.
pub(super) fn short_exercise(workload: &str) -> Value {
    json!({
        "exercise": 1, "id": "task", "title": "Task", "instructions": ["Solve it."], "starter": "// Start here.",
        "test": { "workload": workload, "node_count": 1, "time_limit": 1, "recovery_time": 1, "rate": 60 },
        "runs": [{ "id": "healthy", "seeds": [1] }],
        "goals": [{ "id": "valid", "title": "Valid" }],
    })
}

/// Writes the starter code to `file`, and returns it.
fn start(folder: &Path, exercise: &str, file: &str) -> String {
    assert_output(&run(folder, &format!("exercise start {exercise} {file}")), 0, &[]);
    fs::read_to_string(folder.join(file)).unwrap()
}

/// Writes a built-in exercise's starter code with the handlers from `tests/solutions`, and returns it.
#[cfg(unix)]
pub(super) fn solve(folder: &Path, exercise: &str, extension: &str) -> String {
    let file = format!("{exercise}.{extension}");
    let starter = start(folder, exercise, &file);
    let (before, after) = match extension {
        "py" => ("node = Node()\n", "node.run()"),
        _ => ("var node = NewNode()\n", "// The library starts here"),
    };
    let (head, tail) = (starter.split_once(before).unwrap().0, starter.rsplit_once(after).unwrap().1);
    let handlers = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/solutions").join(&file);
    let solution = [head, before, &fs::read_to_string(handlers).unwrap(), after, tail].concat();
    write(folder, &file, &solution);
    solution
}

#[test]
fn the_extension_selects_the_language() {
    let folder = &temp_dir("languages-start");
    for (file, code, command) in [
        ("main.go", "node.On(\"add\", add)", "check counter main.go --process\n"),
        ("it's.py", "@node.on(\"add\")", "check counter \"it's.py\" --process\n"),
        ("main.mjs", "node.on(\"add\", (message)", "check counter main.mjs\n"),
    ] {
        assert_output(&run(folder, &format!("exercise start counter {file}")), 0, &[command]);
        assert!(fs::read_to_string(folder.join(file)).unwrap().contains(code), "{file}");
    }
    for file in ["main.rs", "python"] {
        assert_output(&run(folder, &format!("exercise start counter {file}")), 2, &[".py for Python"]);
        assert!(!folder.join(file).exists());
    }
    assert_output(&run(folder, "exercise check main.go"), 2, &["name the exercise before the code"]);
    assert_output(&run(folder, "exercise check counter main.go"), 2, &["only with --process"]);
    assert_output(&run(folder, "exercise show counter"), 0, &["init_ok", "in_reply_to", ".py or .go"]);
}

#[test]
fn a_starter_suits_its_exercise() {
    let folder = &temp_dir("languages-workloads");
    for (workload, _) in WORKLOADS {
        write(folder, "task.json", short_exercise(workload).to_string());
        let code = start(folder, "task.json", &format!("{workload}.py"));
        assert!(code.contains("TODO") && !code.contains("\"lin-kv\""), "{workload}");
    }
    assert!(start(folder, "transactions", "service.py").contains("\"lin-kv\""));
    assert!(start(folder, "efficient-broadcast", "timer.py").contains("node.every("));
}

#[cfg(unix)]
#[test]
fn a_host_without_go_gives_no_grade() {
    let folder = &temp_dir("languages-no-go");
    start(folder, "echo", "ada.go");
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.current_dir(folder).env("PATH", folder).args(["exercise", "grade", "echo", ".", "--process"]);
    assert_output(&command.output().unwrap(), 2, &["not_graded", "could not start go"]);
}

/// These need Python. They skip Go, ruff and mypy where those are not installed.
#[cfg(unix)]
mod with_tools {
    use std::process::Command;
    use std::thread;

    use super::*;

    fn is_installed(tool: &str) -> bool {
        Command::new(tool).arg("--help").output().is_ok()
    }

    fn extensions() -> &'static [&'static str] {
        if is_installed("go") { &["py", "go"] } else { &["py"] }
    }

    fn check(folder: &Path, file: &str, exit_code: i32, expected: &[&str]) {
        let output = run(folder, &format!("exercise check task.json {file} --process --init-timeout 120"));
        assert_output(&output, exit_code, expected);
    }

    #[test]
    fn every_starter_speaks_its_workload() {
        for extension in extensions() {
            thread::scope(|scope| {
                for (workload, _) in WORKLOADS {
                    scope.spawn(move || {
                        let (folder, file) =
                            (&temp_dir(&format!("starter-{workload}")), format!("a.{extension}"));
                        write(folder, "task.json", short_exercise(workload).to_string());
                        start(folder, "task.json", &file);
                        // On one node without faults, only the echo starter has something left to do.
                        let (exit_code, text) =
                            if workload == "echo" { (1, "Hello!") } else { (0, "1 of 1") };
                        check(folder, &file, exit_code, &[text]);
                    });
                }
            });
        }
    }

    /// Between them, these runs need timers, timeouts, error replies, a service and the disk.
    #[test]
    fn starters_can_be_extended_into_solutions() {
        let cases = [
            ("echo", "healthy"),
            ("broadcast", "loss"),
            ("counter", "power"),
            ("transactions", "concurrent"),
        ];
        let test = |id: &str, run_id: &str, extension: &str| {
            let folder = &temp_dir(&format!("solution-{id}-{extension}"));
            let mut exercise: Value =
                serde_json::from_slice(&run(folder, &format!("exercise pack {id}")).stdout).unwrap();
            exercise["runs"].as_array_mut().unwrap().retain(|run| run["id"] == run_id);
            exercise["runs"][0]["seeds"].as_array_mut().unwrap().truncate(1);
            exercise["goals"] = json!([{ "id": "valid", "title": "Valid" }]);
            write(folder, "task.json", exercise.to_string());
            solve(folder, id, extension);
            check(folder, &format!("{id}.{extension}"), 0, &["1 of 1"]);
        };
        thread::scope(|scope| {
            for (id, run_id) in cases {
                for extension in extensions() {
                    scope.spawn(move || test(id, run_id, extension));
                }
            }
        });
    }

    /// Checks the counter's solution, with one `edit`, against a power failure during a disk stall.
    fn check_power_failure(name: &str, extension: &str, edit: (&str, &str), expected: &str) {
        let folder = &temp_dir(&format!("power-{name}-{extension}"));
        let mut exercise = short_exercise("pn-counter");
        exercise["test"]["time_limit"] = 2.into();
        exercise["test"]["recovery_time"] = 4.into();
        exercise["test"]["rate"] = 30.into();
        exercise["runs"][0]["faults"] = json!([
            { "at": "0.5s", "kind": "disk_stalled", "all": true, "for": "0.6s" },
            { "at": "1s", "kind": "crash", "all": true, "host": true, "for": "0.2s" },
        ]);
        write(folder, "task.json", exercise.to_string());
        let (file, solution) = (format!("counter.{extension}"), solve(folder, "counter", extension));
        assert!(solution.contains(edit.0));
        write(folder, &file, solution.replace(edit.0, edit.1));
        // On an overloaded computer, a lost update is reported on standard error, with another exit code.
        let output = run(folder, &format!("exercise check task.json {file} --process --init-timeout 120"));
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(text.contains(expected) && output.status.success() == (edit.0 == edit.1), "{name}: {text}");
    }

    #[test]
    fn a_power_failure_erases_the_unsynced_writes_of_a_process() {
        thread::scope(|scope| {
            for extension in extensions() {
                let (sync, background) = match *extension {
                    "py" => ("await node.disk.sync()", "node.spawn(node.disk.sync())"),
                    _ => ("node.Disk.Sync()", "go node.Disk.Sync()"),
                };
                for (name, edit, expected) in [
                    ("synced", (sync, sync), "1 of 1"),
                    ("unsynced", (sync, ""), "additions"),
                    ("early-reply", (sync, background), "additions"),
                    ("unreported", ("disk.jsonl.synced", "other"), "UNDECIDED"),
                ] {
                    scope.spawn(move || check_power_failure(name, extension, edit, expected));
                }
            }
        });
    }

    #[test]
    fn go_is_built_from_the_files_that_belong_to_the_program() {
        if !is_installed("go") {
            return;
        }
        let folder = &temp_dir("languages-go");
        write(folder, "task.json", short_exercise("echo").to_string());
        start(folder, "counter", "another-program.go");
        let solution = solve(folder, "echo", "go");
        write(folder, "echo.go", solution.replace("body.Echo}", "same(body.Echo)}"));
        check(folder, "echo.go", 2, &["does not compile", "echo.go:", "undefined: same"]);

        write(folder, "same.go", "package main\nfunc same(text string) string { return text }\n");
        check(folder, "echo.go", 0, &[]);
        check(folder, "same.go", 2, &["no main function"]);

        write(folder, "go.mod", "module homework\ngo 1.19\n");
        write(folder, "text/text.go", "package text\nfunc Same(text string) string { return text }\n");
        write(folder, "same.go", "package main\nimport \"homework/text\"\nvar same = text.Same\n");
        check(folder, "echo.go", 0, &[]);

        write(folder, "in/ada.go", "package main\nfunc main() {\n");
        assert_output(
            &run(folder, "exercise grade task.json in --process"),
            0,
            &["could_not_run", "syntax error"],
        );
    }

    #[test]
    fn starters_pass_their_linters() {
        let folder = &temp_dir("languages-lint");
        let mut exercises = vec!["efficient-broadcast".to_owned(), "transactions".to_owned()];
        for (workload, _) in WORKLOADS {
            exercises.push(format!("{workload}.json"));
            write(folder, &format!("{workload}.json"), short_exercise(workload).to_string());
        }
        for (index, exercise) in exercises.iter().enumerate() {
            fs::create_dir(folder.join(index.to_string())).unwrap();
            start(folder, exercise, &format!("{index}/main.go"));
            start(folder, exercise, &format!("node{index}.py"));
        }
        write(folder, "go.mod", "module starters\ngo 1.19\n");
        for (tool, args) in [
            ("ruff", "check --isolated --no-respect-gitignore --target-version py39 ."),
            ("ruff", "format --isolated --no-respect-gitignore --diff ."),
            ("mypy", "--strict ."),
            ("gofmt", "-d ."),
            ("go", "vet ./..."),
        ] {
            if is_installed(tool) {
                let output = Command::new(tool).args(args.split(' ')).current_dir(folder).output().unwrap();
                let text = assert_output(&output, 0, &[]);
                // Older versions of gofmt succeed even if they print a difference.
                assert!(!text.contains("@@"), "{text}");
            }
        }
    }
}
