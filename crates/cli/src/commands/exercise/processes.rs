//! Runs an exercise with real processes, in the same way as `netsplit maelstrom test`.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use netsplit_lab::teach::exercise::{Run, RunResult, evaluate};

use super::go;
use super::language::source_name;
use crate::commands::maelstrom::program::{Executable, has_extension, is_script};
use crate::commands::maelstrom::{languages, live, options, store};
use crate::{Failure, input};

/// The first bytes of a script, and of an executable for Linux, macOS (one or several architectures) and Windows.
const PROGRAM_SIGNATURES: [&[u8]; 5] = [b"#!", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe", b"MZ"];

#[derive(Args)]
pub(super) struct ProcessArgs {
    /// Run programs in other languages, such as Python or Go, as real processes. They are not sandboxed, and
    /// their results can vary between runs.
    ///
    /// A process can use your files and your network, so run other people's code in a container or a virtual machine.
    /// JavaScript runs with Node.js only if the embedded interpreter cannot run it.
    #[arg(long)]
    process: bool,
    /// Start each node with this command, in the folder of the program's file. `{}` stands for that file, as in
    /// "go run {}".
    #[arg(long, requires = "process")]
    command: Option<String>,
    /// How long the processes may take to start and answer init.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = options::parse_timeout, requires = "process")]
    init_timeout: Duration,
}

/// One execution of a run.
pub(super) struct Attempt {
    pub result: RunResult,
    pub recording: PathBuf,
    pub warnings: Vec<String>,
    /// The end of the standard error of the process that failed, if one did.
    pub crash_stderr: Option<Vec<String>>,
}

/// Starts programs.
pub(super) struct Processes {
    runner: live::Runner,
    /// The words of `--command`, of which there is at least one.
    command: Option<Vec<String>>,
}

impl Processes {
    /// Returns `None` unless the user has allowed processes.
    pub(super) fn new(args: &ProcessArgs) -> Result<Option<Self>, Failure> {
        if !args.process {
            return Ok(None);
        }
        let split = |command| {
            let words = shlex::split(command).filter(|words| !words.is_empty());
            words.ok_or_else(|| {
                Failure::bad_input("--command: the command is empty, or a quote is not closed")
            })
        };
        let command = args.command.as_deref().map(split).transpose()?;
        Ok(Some(Self { runner: live::Runner::new(args.init_timeout, false), command }))
    }

    pub(super) fn has_command(&self) -> bool {
        self.command.is_some()
    }

    /// Whether a file must be compiled before it can start.
    pub(super) fn needs_build(&self, file: &Path) -> bool {
        !self.has_command() && go::is_program(file)
    }

    /// Returns the command that starts a file, which must have an absolute path.
    pub(super) fn executable(&self, file: &Path) -> Executable {
        let (name, path) = (source_name(file), file.to_string_lossy());
        let words: Vec<String> = match &self.command {
            Some(words) => words.iter().map(|word| word.replace("{}", &path)).collect(),
            None => {
                let interpreter = if is_script(&name) || !is_program(file) {
                    Some("node")
                } else {
                    languages::interpreter(&name)
                };
                interpreter.unwrap_or_default().split_whitespace().chain([&*path]).map(String::from).collect()
            }
        };
        Executable::in_folder(file.parent().unwrap_or(file), &words[0], &words[1..])
    }

    /// Records a run in `folder` and evaluates it.
    pub(super) fn evaluate(
        &self,
        executable: &Executable,
        run: &Run,
        folder: &Path,
    ) -> Result<Attempt, Failure> {
        let live::Recorded { recording, warnings, untested, crash_stderr } =
            self.runner.record(executable, &run.scenario_without_code(), folder)?;
        let path = folder.join("recording.jsonl");
        store::write_recording(&path, &recording)?;
        let result = evaluate(&recording.load()).with_untested_fault(untested);
        Ok(Attempt { result, recording: path, warnings, crash_stderr })
    }
}

/// Whether a file can start as a process without `--command`.
pub(super) fn is_program(file: &Path) -> bool {
    if languages::interpreter(&source_name(file)).is_some() || go::is_program(file) {
        return true;
    }
    // Libraries, object files and Rust's `#![…]` start in the same way as programs.
    !has_extension(file, &["o", "so", "dylib", "dll", "class", "rs"])
        && input::peek(file, 4)
            .is_some_and(|start| PROGRAM_SIGNATURES.iter().any(|signature| start.starts_with(signature)))
}
