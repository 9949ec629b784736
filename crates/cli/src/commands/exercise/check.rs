//! `netsplit exercise check`: runs one solution, and reports each goal.

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::teach::exercise::{Exercise, Goal, GoalResult, GoalStatus, Run};
use serde_json::{Value, json};

use super::paragraphs::wrap;
use super::processes::ProcessArgs;
use super::tester::{Outcome, Replay, Status, Tester};
use super::{ExerciseArg, file_name};
use crate::grading::mark::enumerate;
use crate::output_file::{self, OutputFolder};
use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct CheckArgs {
    #[command(flatten)]
    exercise: ExerciseArg,
    /// The program to check. The default is the exercise's id with `.js`, or else with `.py` or `.go`, or else
    /// `main.py` or `main.go`.
    file: Option<PathBuf>,
    /// Save the failing run of each goal in this folder, as a file that the web app opens.
    #[arg(long, value_name = "FOLDER")]
    save: Option<PathBuf>,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    processes: ProcessArgs,
}

pub(super) fn run(args: &CheckArgs) -> Result<(), Failure> {
    let tester = Tester::new(args.exercise.load()?, &args.processes)?;
    let exercise = &tester.exercise;
    if tester.has_command() && args.file.is_none() {
        return Err(Failure::bad_input("--command: also name the program's file, after the exercise"));
    }
    let path = args.file.clone().map_or_else(|| find_program(exercise), Ok)?;
    output_file::protect(&path);
    let names = exercise.runs.iter().flat_map(|run| saved_names(exercise, run));
    let folder =
        args.save.as_deref().map(|folder| OutputFolder::claim("--save", folder, names)).transpose()?;
    let outcome = tester.test(&path, None, true).map_err(|rejection| Failure::BadInput(rejection.reason))?;
    for warning in &outcome.warnings {
        output::print_error_line(&format!("warning: {warning}"));
    }

    let has_passed = outcome.status == Status::Passed;
    if args.json {
        let goals: Vec<Value> = exercise
            .goals
            .iter()
            .zip(&outcome.goals)
            .map(|(goal, result)| goal_json(exercise, goal, result))
            .collect();
        output::print_json(&json!({
            "exercise": exercise.id,
            "passed": has_passed,
            "status": outcome.status.id(),
            "goals": goals,
            "warnings": outcome.warnings,
        }))?;
    } else {
        output::print(&report(exercise, &outcome))?;
    }
    if has_passed {
        return Ok(());
    }
    match &folder {
        Some(folder) => save_failing_runs(exercise, &outcome, folder)?,
        None if args.json => {}
        None => {
            eprintln!("To watch a failing run, add --save FOLDER and open the saved file in the web app.")
        }
    }
    Err(Failure::CheckFailed(None))
}

/// Returns the program in the current folder that has one of the usual names.
fn find_program(exercise: &Exercise) -> Result<PathBuf, Failure> {
    let (default, id) = (file_name(exercise), &exercise.id);
    if default.exists() {
        return Ok(default);
    }
    let mut names = vec![format!("{id}.py"), format!("{id}.go"), "main.py".to_owned(), "main.go".to_owned()];
    names.retain(|name| Path::new(name).is_file());
    match &names[..] {
        [] => Ok(default),
        [name] => Ok(name.into()),
        _ => Err(Failure::bad_input(format!(
            "this folder has {}. Name the one to check after the exercise.",
            enumerate(&names)
        ))),
    }
}

fn report(exercise: &Exercise, outcome: &Outcome) -> String {
    const INDENT: &str = "          ";
    let mut out = wrap("", &exercise.title);
    for (goal, result) in exercise.goals.iter().zip(&outcome.goals) {
        let value = goal
            .mark
            .zip(result.value)
            .map(|(mark, value)| format!(": {}", mark.measure.format_with_unit(value)));
        let status = match result.status {
            GoalStatus::Passed => "  passed  ",
            GoalStatus::Undecided => "UNDECIDED ",
            GoalStatus::Failed | GoalStatus::Pending => "  FAILED  ",
        };
        out += &wrap(
            status,
            &format!("{}{} (goal: {})", goal.title, value.unwrap_or_default(), goal.description),
        );
        if let Some((failure, run)) = result.failure.as_ref().zip(result.run) {
            let run = &exercise.runs[run];
            let time = failure.time.map(|time| format!(", at {}", format_time(time))).unwrap_or_default();
            out += &wrap(INDENT, &format!("Run \"{}\", seed {}{time}:", run.title, run.seed));
            out += &wrap(INDENT, &failure.text);
        }
    }
    if let Some(traceback) = &outcome.traceback {
        out += &format!(
            "\nFrom the program's standard error:\n  {}\n\n",
            output::printable(&traceback.excerpt.join("\n  "))
        );
    }
    if outcome.status == Status::CouldNotRun {
        out += "The program could not be run.\n";
    }
    out + &format!("Goals passed: {} of {}.\n", outcome.passed_count(), outcome.goals.len())
}

fn goal_json(exercise: &Exercise, goal: &Goal, result: &GoalResult) -> Value {
    let run = result.run.map(|index| &exercise.runs[index]);
    let failure = result.failure.as_ref();
    json!({
        "id": goal.id,
        "title": goal.title,
        "status": result.status,
        "value": result.value,
        "limit": goal.mark.map(|mark| mark.limit),
        "run": run.map(|run| json!({ "id": run.id, "seed": run.seed })),
        "failure": failure.map(|failure| json!({ "id": failure.id, "text": failure.text, "at_ns": failure.time })),
    })
}

/// The file names for a run that is saved as a scenario, and as a recording.
fn saved_names(exercise: &Exercise, run: &Run) -> [String; 2] {
    ["json", "jsonl"].map(|extension| format!("{}-{}-{}.{extension}", exercise.id, run.id, run.seed))
}

fn save_failing_runs(
    exercise: &Exercise,
    outcome: &Outcome,
    folder: &OutputFolder<'_>,
) -> Result<(), Failure> {
    for (index, run) in exercise.runs.iter().enumerate() {
        if outcome.goals.iter().any(|result| result.status == GoalStatus::Failed && result.run == Some(index))
        {
            let [scenario_name, recording_name] = saved_names(exercise, run);
            let name = match &outcome.replay {
                Replay::Code(code) => {
                    folder.file(&scenario_name)?.write(run.scenario(code).to_json())?;
                    scenario_name
                }
                Replay::Recordings { files, .. } => {
                    let Some(recording) = files.get(index) else { continue };
                    let file = folder.file(&recording_name)?;
                    file.write_with(|writer| io::copy(&mut input::open_file(recording)?, writer).map(drop))?;
                    recording_name
                }
            };
            eprintln!("Saved {}", folder.path.join(name).display());
        }
    }
    Ok(())
}
