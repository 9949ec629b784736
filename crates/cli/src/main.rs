//! The `netsplit` command.
//!
//! Each subcommand is a module in [`commands`] with its clap arguments and a `run` function. Doc comments on the
//! argument types' fields and variants are the `--help` text, and field names are the flags, so both are visible
//! to users. [`Failure`] defines the exit codes.

mod args;
mod commands;
mod duplicate_keys;
mod examples;
mod expectations;
mod failure;
mod grading;
mod hints;
mod input;
mod interrupt;
mod output;
mod output_file;
mod progress;

use std::process::ExitCode;

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use commands::{
    cards, check_history, compare, completions, exercise, explain, export, figures, find, hash, import,
    lesson, link, maelstrom, merge, patterns, pictures, practice, review, run, schema, scorecard, serve,
    shrink, story, sweep, validate,
};
use failure::Failure;

/// It is faster than the system's allocator for the many small, short-lived messages and texts of a run.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A playground for distributed systems. Runs the same simulations as the web app, with identical results.
#[derive(Parser)]
#[command(name = "netsplit", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print its metrics and verdicts.
    Run(run::RunArgs),
    /// Run a scenario with many seeds, on all cores, and report the distribution of each metric.
    Sweep(sweep::SweepArgs),
    /// Find a design's highest load, the instances that it needs, and the single failures that it survives.
    Review(review::ReviewArgs),
    /// Search for faults that violate a guarantee, and shrink the first failing run. Exits with 1 if there is one.
    Find(find::FindArgs),
    /// Explain what a fault leads to, or why a guarantee is violated or a request fails, and which setting would help.
    Explain(explain::ExplainArgs),
    /// Reduce a failing scenario until no single fault or operation can be removed.
    Shrink(shrink::ShrinkArgs),
    /// Combine the parts of a sweep, search or review that ran on several machines, as if it had run on one.
    Merge(merge::MergeArgs),
    /// Run two scenarios, or two variants of one with the same workload and faults, and show how they differ.
    Compare(compare::CompareArgs),
    /// Run several systems against the same faults, and print the worst harm of each as a table.
    Scorecard(scorecard::ScorecardArgs),
    /// Infer a design from OpenTelemetry, Jaeger or Zipkin traces, and compare its latency with theirs.
    Import(import::ImportArgs),
    /// Export a run's trace, metrics or diagram for use in another program.
    Export(export::ExportArgs),
    /// Show when each moment of a scenario's story occurs, how the web app paces it, and what clients experienced.
    /// Exits with 1 if a moment never occurs.
    Story(story::StoryArgs),
    /// Draw each moment of a story as the web app shows it. Exits with 1 if a moment's subject is missing from its
    /// picture, or if elements overlap. Warns if a line crosses a node or a label. A scenario without moments gets one
    /// picture.
    Pictures(pictures::PicturesArgs),
    /// Check the live figures in Markdown files, and draw them as still pictures. Exits with 1 if a figure does not do
    /// what its `expect` says.
    Figures(figures::FiguresArgs),
    /// Test a lesson by playing each step's solution. Exits with 1 if a step cannot be completed, or if it completes
    /// without any action from the learner. With --grade, grade the result links that students have handed in.
    Lesson(lesson::LessonArgs),
    /// Generate practice problems, print sheets for a class, or grade the result links of a set of problems.
    #[command(subcommand)]
    Practice(practice::PracticeCommand),
    /// Work on a programming exercise, or grade a folder of submissions.
    #[command(subcommand)]
    Exercise(exercise::ExerciseCommand),
    /// Test your own node, written in any language, with Maelstrom's protocol and workloads.
    #[command(subcommand)]
    Maelstrom(maelstrom::MaelstromCommand),
    /// Check a scenario and list all of its errors. Warnings do not affect the exit code.
    Validate(validate::ValidateArgs),
    /// Print the JSON Schema of scenario files, with which an editor can complete and check them.
    Schema,
    /// Serve the web app from this machine.
    Serve(serve::ServeArgs),
    /// List the patterns, their algorithms and parameters, and the gallery's scenarios.
    Patterns(patterns::PatternsArgs),
    /// Check a recorded history for linearizability, or its transactions for serializability, and explain any
    /// violation. Exits with 3 if the result is undecided.
    CheckHistory(check_history::CheckHistoryArgs),
    /// Apply a product's hash function or a placement scheme to keys, and print one number per key.
    Hash(hash::HashArgs),
    /// Draw the gallery's thumbnails as one SVG file.
    #[command(hide = true)]
    Cards,
    /// Convert a scenario to a link, or a link to a scenario.
    #[command(subcommand)]
    Link(link::LinkCommand),
    /// Print a script that makes a shell complete netsplit's subcommands and options.
    Completions(completions::CompletionsArgs),
}

fn main() -> ExitCode {
    let result = parse_arguments().and_then(execute);
    interrupt::exit_if_pending();
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => failure.report(),
    }
}

fn parse_arguments() -> Result<Command, Failure> {
    let parsed = examples::add_to(Cli::command(), "").try_get_matches();
    let parsed = parsed.and_then(|matches| Cli::from_arg_matches(&matches));
    parsed.map(|cli| cli.command).map_err(|error| {
        let word = std::env::args_os().nth(1).unwrap_or_default().to_string_lossy().into_owned();
        let is_unknown = error.use_stderr() && !Command::has_subcommand(&word);
        if is_unknown && let Some(hint) = hints::for_subcommand(&word) {
            return Failure::BadInput(format!("error: unrecognized subcommand '{word}'\n{hint}"));
        }
        error.exit()
    })
}

fn execute(command: Command) -> Result<(), Failure> {
    match command {
        Command::Run(args) => run::run(&args),
        Command::Sweep(args) => sweep::run(&args),
        Command::Review(args) => review::run(&args),
        Command::Find(args) => find::run(&args),
        Command::Explain(args) => explain::run(&args),
        Command::Shrink(args) => shrink::run(&args),
        Command::Merge(args) => merge::run(&args),
        Command::Compare(args) => compare::run(&args),
        Command::Scorecard(args) => scorecard::run(&args),
        Command::Import(args) => import::run(&args),
        Command::Export(args) => export::run(&args),
        Command::Story(args) => story::run(&args),
        Command::Pictures(args) => pictures::run(&args),
        Command::Figures(args) => figures::run(&args),
        Command::Lesson(args) => lesson::run(&args),
        Command::Practice(command) => practice::run(&command),
        Command::Exercise(command) => exercise::run(&command),
        Command::Maelstrom(command) => maelstrom::run(&command),
        Command::Validate(args) => validate::run(&args),
        Command::Schema => schema::run(),
        Command::Serve(args) => serve::run(&args),
        Command::Patterns(args) => patterns::run(&args),
        Command::CheckHistory(args) => check_history::run(&args),
        Command::Hash(args) => hash::run(&args),
        Command::Cards => cards::run(),
        Command::Link(command) => link::run(&command),
        Command::Completions(args) => completions::run(&args),
    }
}
