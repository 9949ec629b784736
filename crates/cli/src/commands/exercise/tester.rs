//! Tests one program against an exercise's goals, in the embedded interpreter or as real processes.

use std::path::{Path, PathBuf};
use std::{fs, io};

use netsplit_history::encoding::InvalidText;
use netsplit_lab::scenario::Code;
use netsplit_lab::teach::exercise::{Exercise, GoalResult, GoalStatus, Run, RunFailure, RunResult, evaluate};
use rayon::prelude::*;
use tempfile::TempDir;

use super::processes::{Attempt, ProcessArgs, Processes, is_program};
use super::scheduler::Scheduler;
use super::submissions::{names, scratch_folder};
use super::traceback::{Traceback, with_relative_paths};
use super::{go, language, overload};
use crate::Failure;
use crate::commands::maelstrom::program::Executable;
use crate::commands::maelstrom::{languages, program};
use crate::progress::Progress;

/// How often a run is tried next to others before it runs alone, which makes every other submission wait.
const MAX_SHARED_ATTEMPTS: usize = 3;

/// The overall result of a program or a submission.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Passed,
    /// The program ran, and missed a goal.
    Failed,
    /// The program did not start, so it may or may not be correct.
    CouldNotRun,
    /// There is no program.
    Unreadable,
    /// This computer could not test the program.
    NotGraded,
}

impl Status {
    pub(super) fn id(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::CouldNotRun => "could_not_run",
            Self::Unreadable => "unreadable",
            Self::NotGraded => "not_graded",
        }
    }
}

/// The results of a program's runs.
pub(super) struct Outcome {
    pub status: Status,
    pub goals: Vec<GoalResult>,
    pub replay: Replay,
    /// The first crash of a process that made a goal fail.
    pub traceback: Option<Traceback>,
    pub warnings: Vec<String>,
}

/// The data that reproduces a program's runs.
pub(super) enum Replay {
    Code(Code),
    /// A recording for each run that took place, in a folder that is deleted with this value.
    Recordings {
        files: Vec<PathBuf>,
        _folder: TempDir,
    },
}

impl Outcome {
    /// Words each crash in terms of the student's files in `folder`. `crashes` has the standard error for each run.
    fn explain_crashes(&mut self, crashes: &[Vec<String>], folder: &Path) {
        for goal in &mut self.goals {
            let Some(failure) = goal.failure.as_mut().filter(|failure| failure.id == "node_crashed") else {
                continue;
            };
            // If the program could not start, the first run stands for all of them.
            let stderr = goal.run.and_then(|run| crashes.get(run)).or(crashes.first());
            if let Some(traceback) = stderr.and_then(|stderr| Traceback::find(stderr, folder)) {
                failure.text.clone_from(&traceback.sentence);
                self.traceback.get_or_insert(traceback);
            } else {
                let text = failure.text.split_once(" crashed: ").filter(|(node, _)| !node.contains(' '));
                failure.text = with_relative_paths(text.map_or(&*failure.text, |(_, rest)| rest), folder);
            }
        }
    }

    pub(super) fn passed_count(&self) -> usize {
        self.goals.iter().filter(|goal| goal.status == GoalStatus::Passed).count()
    }
}

/// The reason why a file has no results.
pub(super) struct Rejection {
    pub status: Status,
    /// One or more complete sentences.
    pub reason: String,
}

impl From<Failure> for Rejection {
    fn from(failure: Failure) -> Self {
        let status =
            if matches!(failure, Failure::Host(_)) { Status::NotGraded } else { Status::CouldNotRun };
        let error = failure.into_message().unwrap_or_default();
        Self { status, reason: format!("Testing stopped with this error: {}.", error.trim_end_matches('.')) }
    }
}

/// An exercise, and the ways in which its solutions may run.
pub(super) struct Tester {
    pub exercise: Exercise,
    processes: Option<Processes>,
    scheduler: Scheduler,
}

impl Tester {
    /// Fails if not even the starter code can be opened, as in a build without the interpreter.
    pub(super) fn new(exercise: Exercise, args: &ProcessArgs) -> Result<Self, Failure> {
        let scenario = exercise.runs[0].scenario(&Code::single(&exercise.starter));
        netsplit_lab::Experiment::open_with(&scenario, netsplit_lab::Options::LIGHTWEIGHT)
            .map_err(|problems| Failure::invalid_scenario(&exercise.id, &problems))?;
        Ok(Self { exercise, processes: Processes::new(args)?, scheduler: Scheduler::default() })
    }

    pub(super) fn allows_processes(&self) -> bool {
        self.processes.is_some()
    }

    pub(super) fn has_command(&self) -> bool {
        self.processes.as_ref().is_some_and(Processes::has_command)
    }

    /// Grades the submissions, side by side where that cannot change a result.
    pub(super) fn for_each_submission<S: Sync, G: Send>(
        &self,
        submissions: &[S],
        grade: impl Fn(&S) -> Result<G, Failure> + Send + Sync,
    ) -> Result<Vec<G>, Failure> {
        if !self.allows_processes() {
            return submissions.par_iter().map(grade).collect();
        }
        let node_count = self.exercise.runs.iter().map(|run| run.plan.node_count as usize).max();
        self.scheduler.map(submissions, node_count.unwrap_or(1), grade).into_iter().collect()
    }

    /// Whether this kind of file can be tested.
    pub(super) fn accepts(&self, file: &Path) -> bool {
        self.has_command() || is_javascript(file) || (self.allows_processes() && is_program(file))
    }

    /// Tests a file. With a `root`, the interpreter loads no file from outside that folder.
    pub(super) fn test(
        &self,
        file: &Path,
        root: Option<&Path>,
        shows_progress: bool,
    ) -> Result<Outcome, Rejection> {
        fs::metadata(file).map_err(|error| unreadable(file, &format!("could not be read: {error}")))?;
        if !self.accepts(file) {
            return Err(explain_unsupported(file));
        }
        let Some(processes) = &self.processes else { return self.interpret(file, root, shows_progress) };
        let spawn = || self.with_progress(shows_progress, |progress| self.spawn(processes, file, progress));
        if self.has_command() || !is_javascript(file) {
            return spawn();
        }
        let interpreted = {
            // The interpreter would slow down a program that must run alone.
            let _turn = self.scheduler.shared_turn();
            self.interpret(file, root, shows_progress)?
        };
        if interpreted.status != Status::CouldNotRun {
            return Ok(interpreted);
        }
        let reason = match spawn() {
            Ok(outcome) if outcome.status != Status::CouldNotRun => return Ok(outcome),
            Ok(outcome) => {
                outcome.goals.into_iter().find_map(|goal| Some(goal.failure?.text)).unwrap_or_default()
            }
            Err(rejection) if rejection.status == Status::NotGraded => return Err(rejection),
            Err(rejection) => rejection.reason,
        };
        Ok(Outcome {
            warnings: vec![format!("Node.js could not run the program either: {reason}")],
            ..interpreted
        })
    }

    fn with_progress<T>(&self, is_shown: bool, work: impl FnOnce(&Progress) -> T) -> T {
        let progress = Progress::counting(self.exercise.runs.len() as u64, "runs");
        if is_shown { progress.display_during(|| work(&progress)) } else { work(&progress.hidden()) }
    }

    fn interpret(
        &self,
        file: &Path,
        root: Option<&Path>,
        shows_progress: bool,
    ) -> Result<Outcome, Rejection> {
        let code = program::load(file, root).map_err(|error| Rejection {
            status: Status::Unreadable,
            reason: format!("The program could not be read: {}.", error.trim_end_matches('.')),
        })?;
        if code.main_source().trim().is_empty() {
            return Err(unreadable(file, "is empty"));
        }
        let results: Vec<_> = self.with_progress(shows_progress, |progress| {
            let evaluate_run = |run: &Run| Some(progress.track_seed(|_| evaluate(&run.scenario(&code))));
            self.exercise.runs.par_iter().map(evaluate_run).collect()
        });
        if let Some(failure) = results.iter().flatten().find_map(RunResult::host_failure) {
            return Err(Rejection { status: Status::NotGraded, reason: failure.text.clone() });
        }
        Ok(self.outcome(&results, Replay::Code(code)))
    }

    /// Tests a file as real processes. Its runs take turns, because they share a working directory.
    fn spawn(&self, processes: &Processes, file: &Path, progress: &Progress) -> Result<Outcome, Rejection> {
        let file = std::path::absolute(file).map_err(|error| Failure::with_context(file.display(), error))?;
        let folder = scratch_folder()?;
        let executable = if processes.needs_build(&file) {
            let _turn = self.scheduler.shared_turn();
            go::build(&file, folder.path())?
        } else {
            processes.executable(&file)
        };
        let (mut results, mut files, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
        let mut crashes = Vec::new();
        for index in 0..self.exercise.runs.len() {
            let mut attempt =
                progress.track_seed(|_| self.next_run(processes, &executable, &results, folder.path()))?;
            files.push(attempt.recording);
            crashes.push(attempt.crash_stderr.unwrap_or_default());
            attempt.warnings.retain(|warning| !warnings.contains(warning));
            warnings.extend(attempt.warnings);
            if index == 0 && attempt.result.could_not_run() {
                // The other runs would each wait for the same timeout.
                results = vec![Some(attempt.result); self.exercise.runs.len()];
                break;
            }
            results.push(Some(attempt.result));
        }
        let mut outcome = self.outcome(&results, Replay::Recordings { files, _folder: folder });
        outcome.explain_crashes(&crashes, file.parent().unwrap_or(&file));
        Ok(Outcome { warnings, ..outcome })
    }

    /// Executes the run after those in `earlier`. If another submission may have made it fail, it is repeated.
    fn next_run(
        &self,
        processes: &Processes,
        executable: &Executable,
        earlier: &[Option<RunResult>],
        folder: &Path,
    ) -> Result<Attempt, Rejection> {
        let index = earlier.len();
        let (mut attempt_count, mut must_be_alone) = (0, false);
        loop {
            let turn =
                if must_be_alone { self.scheduler.exclusive_turn() } else { self.scheduler.shared_turn() };
            attempt_count += 1;
            must_be_alone = attempt_count >= MAX_SHARED_ATTEMPTS;
            let folder = folder.join(format!("{index}-{attempt_count}"));
            let attempt = match processes.evaluate(executable, &self.exercise.runs[index], &folder) {
                Err(_) if turn.has_overlapped() => continue,
                attempt => attempt?,
            };
            let Some(failure) = self.new_failure(earlier, &attempt.result) else { return Ok(attempt) };
            if !turn.has_overlapped() {
                // Another turn may start during the probe, and add to the load.
                match overload::rule_out(&failure) {
                    Err(_) if turn.has_overlapped() => continue,
                    verdict => return verdict.map(|()| attempt),
                }
            }
            if failure.id == "missed_mark" {
                // A few milliseconds can decide a pass mark, and so short a delay is not congestion.
                must_be_alone = true;
            } else if !turn.was_congested() {
                return Ok(attempt);
            }
        }
    }

    /// Returns the failure of the run after those in `earlier`, if a goal would report it.
    fn new_failure(&self, earlier: &[Option<RunResult>], result: &RunResult) -> Option<RunFailure> {
        let goals = self.exercise.grade(&[earlier, &[Some(result.clone())]].concat());
        goals.into_iter().filter(|goal| goal.run == Some(earlier.len())).find_map(|goal| goal.failure)
    }

    fn outcome(&self, results: &[Option<RunResult>], replay: Replay) -> Outcome {
        let goals = self.exercise.grade(results);
        let status = if goals.iter().all(|goal| goal.status == GoalStatus::Passed) {
            Status::Passed
        } else if results.iter().flatten().all(RunResult::could_not_run) {
            Status::CouldNotRun
        } else {
            Status::Failed
        };
        Outcome { status, goals, replay, traceback: None, warnings: Vec::new() }
    }
}

/// The name that a file had before it was uploaded, which has its real extension.
pub(super) fn original_name(file: &Path) -> PathBuf {
    names::original_name(&file.file_name().unwrap_or_default().to_string_lossy()).into()
}

fn is_javascript(file: &Path) -> bool {
    program::is_script(&language::source_name(file))
}

/// Whether a formatted document contains a program. Its markup may be anywhere, so this is only a guess.
fn has_code(file: &Path) -> bool {
    program::read_source(file, None).is_ok_and(|text| language::recognize(&text).is_some())
}

/// Returns the error for a file that counts as a program only by its text, if that text is not valid.
pub(super) fn encoding_error(file: &Path) -> Option<io::Error> {
    if !program::has_extension(file, &["txt", "go", "html", "htm"]) {
        return None;
    }
    program::read_source(file, None).err().filter(InvalidText::is_cause_of)
}

/// `predicate` completes a sentence about the file, as in "is empty".
fn unreadable(file: &Path, predicate: &str) -> Rejection {
    Rejection { status: Status::Unreadable, reason: format!("The file {} {predicate}.", file.display()) }
}

/// Says why a [`Tester`] does not accept a file, and how to run it if it is code.
pub(super) fn explain_unsupported(file: &Path) -> Rejection {
    if let Some(error) = encoding_error(file) {
        return unreadable(file, &format!("could not be read: {error}"));
    }
    let predicate = if languages::is_typescript(file) {
        "contains TypeScript code, which must be compiled to JavaScript first".to_owned()
    } else if is_program(file) {
        "is not JavaScript, so it runs only with --process, which has no sandbox".to_owned()
    } else if go::is_library(file) {
        "has no main function, so it is not a program by itself".to_owned()
    } else if let Some(language) = languages::compiled_language(file) {
        format!(
            "contains {language} code, which must be compiled first, or started with --process and --command"
        )
    } else if program::has_extension(file, &["zip", "7z", "rar", "tar", "gz", "tgz", "xz", "bz2"]) {
        "is an archive that must be extracted first".to_owned()
    } else if program::has_extension(file, &["rtf", "html", "htm"]) && has_code(file) {
        "is a formatted document, so its code must be copied into a plain text file".to_owned()
    } else {
        return unreadable(file, "does not contain a program");
    };
    Rejection { status: Status::CouldNotRun, ..unreadable(file, &predicate) }
}
