//! `netsplit maelstrom`: tests a program that speaks Maelstrom's protocol.
//!
//! Every test ends up as a scenario, which is saved and then checked. It either contains the program's JavaScript, or
//! refers to the recording that [`live`] has made of real processes.

pub(crate) mod languages;
pub(crate) mod live;
mod logs;
pub(crate) mod options;
pub(crate) mod program;
mod report;
pub(crate) mod store;

use std::path::PathBuf;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use clap::{Args, Subcommand};
use netsplit_lab::Experiment;
use netsplit_lab::present::code::{self, CrashKind};
use netsplit_lab::run::code::TestPlan;
use netsplit_lab::scenario::{Code, Scenario};

use super::serve;
use crate::output_file::OutputFile;
use crate::{Failure, input, output};
use logs::LogOptions;
use options::TestArgs;
use program::Executable;
use report::Report;

#[derive(Subcommand)]
pub(crate) enum MaelstromCommand {
    /// Run a workload against your program. Exits with 0 if the run is valid, and with 1 if it is not.
    Test(Box<TestArgs>),
    /// Check a saved run again, from its scenario or its recording. No process is started.
    Replay(ReplayArgs),
    /// Serve the web app, in which you can open saved runs.
    Serve(serve::ServeArgs),
}

#[derive(Args)]
pub(crate) struct ReplayArgs {
    /// A scenario or a recording that `maelstrom test` saved. It can also be a link, `gallery:ID`, or `-` for standard
    /// input.
    #[arg(value_name = "SCENARIO")]
    source: String,
    #[command(flatten)]
    logs: LogOptions,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

const PROCESS_OFFER: &str =
    "To run the program with Node.js instead of the embedded interpreter, add --process.";
const LIMIT_WARNING: &str = "A node exceeded a limit of the embedded interpreter. If the program is written for \
    Node.js, add --process to run it without that limit.";

pub(crate) fn run(command: &MaelstromCommand) -> Result<(), Failure> {
    match command {
        MaelstromCommand::Test(args) => test(args)?.print(args.json),
        MaelstromCommand::Replay(args) => {
            Report::new(&simulate(&input::load_scenario(&args.source)?.scenario, args.logs)?)?
                .print(args.json)
        }
        MaelstromCommand::Serve(args) => serve::run(args),
    }
}

/// Why a program did not run in the embedded interpreter.
enum ScriptError {
    /// Node.js may be able to run it.
    NeedsProcess(String),
    Other(Failure),
}

impl From<Failure> for ScriptError {
    fn from(failure: Failure) -> Self {
        Self::Other(failure)
    }
}

fn test(args: &TestArgs) -> Result<Report, Failure> {
    if args.is_embedded() {
        let plan = args.plan(true)?;
        let result =
            load_script(args).and_then(|code| repeat(args, plan, |plan| test_script(args, plan, &code)));
        let problem = match result {
            Ok(report) => return Ok(report),
            Err(ScriptError::Other(failure)) => return Err(failure),
            Err(ScriptError::NeedsProcess(problem)) => output::printable(&problem),
        };
        // Only an .mjs file goes on to Node.js without --process.
        if !program::has_extension(&args.bin, &["mjs"]) {
            return Err(Failure::BadInput(format!("{problem}\n{PROCESS_OFFER}")));
        }
        output::print_error_line(&format!("note: {problem}\nThe program runs with Node.js instead."));
    }
    let plan = args.plan(false)?;
    let executable = Executable::new(&args.bin, &args.program_args)?;
    let runner = live::Runner::new(args.init_timeout, args.logs.log_stderr);
    repeat(args, plan, |plan| test_processes(args, plan, &runner, &executable))
}

/// Tests consecutive seeds, and returns the first run that is not valid, or else the last run.
fn repeat<E>(
    args: &TestArgs,
    mut plan: TestPlan,
    test: impl Fn(&TestPlan) -> Result<Report, E>,
) -> Result<Report, E> {
    let mut report = test(&plan)?;
    for number in 1..args.test_count {
        if !report.is_valid() {
            break;
        }
        output::print_error_line(&format!(
            "Run {number} of {} (seed {}) is valid.",
            args.test_count, plan.seed
        ));
        plan.seed = plan.seed.wrapping_add(1);
        report = test(&plan)?;
    }
    Ok(report)
}

fn load_script(args: &TestArgs) -> Result<Code, ScriptError> {
    if !args.program_args.is_empty() {
        return Err(ScriptError::NeedsProcess("Only a process can take arguments after \"--\".".to_owned()));
    }
    program::load(&args.bin, None).map_err(|error| {
        if args.bin.is_file() { ScriptError::NeedsProcess(error) } else { Failure::BadInput(error).into() }
    })
}

fn test_script(args: &TestArgs, plan: &TestPlan, code: &Code) -> Result<Report, ScriptError> {
    let mut scenario = plan.scenario(code);
    scenario.title = format!("{}: {}", plan.workload.name(), code.main);
    // The plan is valid, so a problem here concerns the code or the interpreter.
    let mut experiment =
        Experiment::open(&scenario).map_err(|problems| ScriptError::NeedsProcess(problems.to_string()))?;
    let path = create_run_folder(args, plan)?.join("scenario.json");
    OutputFile::claim("--store", &path)?.write(scenario.to_json_pretty())?;
    note_if_slow(Duration::from_nanos(scenario.duration.0), || logs::run_to_end(&mut experiment, args.logs));
    let crashes = code::crashes(&experiment);
    if let Some(crash) = crashes.iter().find(|crash| matches!(crash.kind, CrashKind::NeedsNode(_))) {
        let place = crash.location.as_ref().map_or_else(|| code.main.clone(), ToString::to_string);
        return Err(ScriptError::NeedsProcess(format!("{place}: {}", crash.message)));
    }
    let warning =
        crashes.iter().any(|crash| is_interpreter_limit(&crash.kind)).then(|| LIMIT_WARNING.to_owned());
    Ok(Report::new(&experiment)?.saved_as(&path).with_warnings(Vec::from_iter(warning)))
}

/// Calls `simulate`, and suggests processes once they would have finished, so that a long run does not look stuck.
fn note_if_slow(real_time: Duration, simulate: impl FnOnce()) {
    const MIN_WAIT: Duration = Duration::from_secs(10);
    let (_running, finished) = mpsc::channel::<()>();
    thread::spawn(move || {
        if finished.recv_timeout(real_time.max(MIN_WAIT)) == Err(RecvTimeoutError::Timeout) {
            output::print_error_line(
                "This run is slower than real time. A program written for Node.js can finish sooner with --process.",
            );
            if !cfg!(feature = "jit") {
                output::print_error_line(
                    "netsplit runs JavaScript much faster if you build it with --features jit.",
                );
            }
        }
    });
    simulate();
}

/// Returns whether a correct program can crash in this way, although Node.js would run it.
fn is_interpreter_limit(kind: &CrashKind) -> bool {
    use CrashKind::{EndlessLoop, Memory, MessageFlood, Overload, Stack, TimerFlood};
    matches!(kind, EndlessLoop | Memory | MessageFlood | Overload | Stack | TimerFlood)
}

fn test_processes(
    args: &TestArgs,
    plan: &TestPlan,
    runner: &live::Runner,
    executable: &Executable,
) -> Result<Report, Failure> {
    let mut scenario = plan.scenario_without_code();
    scenario.title = format!("{}: recorded run", plan.workload.name());
    let folder = create_run_folder(args, plan)?;
    if !args.json {
        output::print_error_line(&format!(
            "Running {} in real time, for up to {}.",
            args.bin.display(),
            scenario.duration
        ));
    }
    let live::Recorded { recording, warnings, .. } = runner.record(executable, &scenario, &folder)?;
    let path = folder.join("recording.jsonl");
    store::write_recording(&path, &recording)?;
    // Standard error has already been printed live.
    let experiment = simulate(&recording.load(), LogOptions { log_stderr: false, ..args.logs })?;
    Ok(Report::new(&experiment)?.saved_as(&path).with_warnings(warnings))
}

fn create_run_folder(args: &TestArgs, plan: &TestPlan) -> Result<PathBuf, Failure> {
    store::create_run_folder(&args.store, plan.workload.name())
}

fn simulate(scenario: &Scenario, logs: LogOptions) -> Result<Experiment, Failure> {
    let mut experiment =
        Experiment::open(scenario).map_err(|problems| Failure::BadInput(problems.to_string()))?;
    logs::run_to_end(&mut experiment, logs);
    Ok(experiment)
}
