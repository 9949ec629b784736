//! `netsplit exercise check`: runs one solution, and reports each goal.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::scenario::Code;
use netsplit_lab::teach::exercise::{Exercise, Goal, GoalResult, GoalStatus, Run, evaluate};
use rayon::prelude::*;
use serde_json::{Value, json};

use super::{ExerciseArg, file_name, submissions, wrap};
use crate::progress::Progress;
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct CheckArgs {
    #[command(flatten)]
    exercise: ExerciseArg,
    /// The JavaScript file to check. The default is the exercise's id with `.js`.
    file: Option<PathBuf>,
    /// Save the failing run of each goal in this folder, as a scenario that the web app opens.
    #[arg(long, value_name = "FOLDER")]
    save: Option<PathBuf>,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn run(args: &CheckArgs) -> Result<(), Failure> {
    let exercise = args.exercise.load()?;
    let path = args.file.clone().unwrap_or_else(|| file_name(&exercise));
    let code = submissions::load_code(&path, None).map_err(Failure::BadInput)?;
    ensure_runnable(&exercise)?;
    let progress = Progress::new(exercise.runs.len() as u64);
    let results = progress.display_during(|| check(&exercise, &code, &progress));

    let has_passed = count_passed(&results) == results.len();
    if args.json {
        let goals: Vec<Value> = exercise
            .goals
            .iter()
            .zip(&results)
            .map(|(goal, result)| goal_json(&exercise, goal, result))
            .collect();
        output::print_json(&json!({ "exercise": exercise.id, "passed": has_passed, "goals": goals }))?;
    } else {
        output::print(&report(&exercise, &results))?;
    }
    if has_passed {
        return Ok(());
    }
    match &args.save {
        Some(folder) => save_failing_runs(&exercise, &code, &results, folder)?,
        None if args.json => {}
        None => {
            eprintln!("To watch a failing run, add --save FOLDER and open the saved file in the web app.")
        }
    }
    Err(Failure::CheckFailed(None))
}

/// Fails if not even the starter code can be opened, as in a build without the interpreter. That is no student's fault.
pub(super) fn ensure_runnable(exercise: &Exercise) -> Result<(), Failure> {
    let scenario = exercise.runs[0].scenario(&Code::single(&exercise.starter));
    netsplit_lab::Experiment::open_lightweight(&scenario)
        .map(drop)
        .map_err(|problems| Failure::invalid_scenario(&exercise.id, &problems))
}

/// Evaluates all runs in parallel, and returns a result for each goal.
pub(super) fn check(exercise: &Exercise, code: &Code, progress: &Progress) -> Vec<GoalResult> {
    let evaluate_run = |run: &Run| Some(progress.track_seed(|_| evaluate(&run.scenario(code))));
    exercise.grade(&exercise.runs.par_iter().map(evaluate_run).collect::<Vec<_>>())
}

pub(super) fn count_passed(results: &[GoalResult]) -> usize {
    results.iter().filter(|result| result.status == GoalStatus::Passed).count()
}

fn report(exercise: &Exercise, results: &[GoalResult]) -> String {
    const INDENT: &str = "          ";
    let mut out = wrap("", &exercise.title);
    for (goal, result) in exercise.goals.iter().zip(results) {
        let value = goal
            .mark
            .zip(result.value)
            .map(|(mark, value)| format!(": {}", mark.measure.format_with_unit(value)));
        let status = if result.status == GoalStatus::Passed { "  passed  " } else { "  FAILED  " };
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
    out + &format!("Goals passed: {} of {}.\n", count_passed(results), results.len())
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

fn save_failing_runs(
    exercise: &Exercise,
    code: &Code,
    results: &[GoalResult],
    folder: &Path,
) -> Result<(), Failure> {
    fs::create_dir_all(folder).map_err(|error| Failure::with_context(folder.display(), error))?;
    for (index, run) in exercise.runs.iter().enumerate() {
        if results.iter().any(|result| result.status == GoalStatus::Failed && result.run == Some(index)) {
            let path = folder.join(format!("{}-{}-{}.json", exercise.id, run.id, run.seed));
            output::write_file(&path, run.scenario(code).to_json())?;
            eprintln!("Saved {}", path.display());
        }
    }
    Ok(())
}
