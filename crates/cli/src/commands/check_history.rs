//! `netsplit check-history`: checks a history that another system recorded.
//!
//! The work is done by `netsplit-history`. That library does not depend on clap, so the `…Arg` enums here mirror
//! its enums and add the help text.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_history::{Amount, Consistency, Format, KeyOrder, Model, Options, ParseAmountError, Verdict};

use crate::output_file::OutputFile;
use crate::{Failure, input, output, progress};

#[derive(Args)]
pub(crate) struct CheckHistoryArgs {
    /// The history file, or `-` for standard input.
    history: String,
    /// The data model to check the history against.
    #[arg(long)]
    model: ModelArg,
    /// The initial value of every register, as JSON or EDN.
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// The consistency model that transactions must satisfy. The default is strict-serializable.
    #[arg(long, value_name = "MODEL")]
    consistency: Option<Consistency>,
    /// For rw-register, assume that each key is sequential or linearizable. This can reveal more anomalies.
    #[arg(long, value_name = "ORDER")]
    keys: Option<KeyOrderArg>,
    /// The expected sum of all account balances. The default is the sum in the first read.
    #[arg(long, value_name = "AMOUNT", allow_hyphen_values = true)]
    total: Option<String>,
    /// Allow a queue to return its elements in any order.
    #[arg(long)]
    unordered: bool,
    /// Allow negative account balances.
    #[arg(long)]
    allow_negative: bool,
    /// The file format. By default it is detected from the content. The file may be UTF-8 or UTF-16, and may be
    /// compressed with gzip.
    #[arg(long)]
    format: Option<FormatArg>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    /// Write a self-contained HTML page that illustrates the violations.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// The maximum number of steps per search. If a search reaches it, the verdict is "undecided". The limit counts
    /// steps rather than time, so the verdict is the same on every machine.
    #[arg(long, value_name = "N", default_value_t = Options::DEFAULT_MAX_STEPS)]
    #[arg(value_parser = clap::value_parser!(u64).range(1..))]
    steps: u64,
}

#[derive(Clone, Copy, ValueEnum)]
enum ModelArg {
    /// One register per key, initially null: read, write, cas.
    Register,
    /// One string per key, initially empty: get, put, append.
    Kv,
    /// A first-in, first-out queue: enqueue, dequeue, drain.
    Queue,
    /// An append-only log: append, poll.
    Log,
    /// A set: add, remove, read.
    Set,
    /// A counter: add, read.
    Counter,
    /// A lock: acquire, release.
    Mutex,
    /// Transactions on lists: append, r.
    ListAppend,
    /// Transactions on registers: w, r.
    RwRegister,
    /// Transfers between accounts, and reads of all balances.
    Bank,
}

impl From<ModelArg> for Model {
    fn from(arg: ModelArg) -> Self {
        match arg {
            ModelArg::Register => Self::Register,
            ModelArg::Kv => Self::Kv,
            ModelArg::Queue => Self::Queue,
            ModelArg::Log => Self::Log,
            ModelArg::Set => Self::Set,
            ModelArg::Counter => Self::Counter,
            ModelArg::Mutex => Self::Mutex,
            ModelArg::ListAppend => Self::ListAppend,
            ModelArg::RwRegister => Self::RwRegister,
            ModelArg::Bank => Self::Bank,
        }
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum KeyOrderArg {
    /// Each process sees a key's values in the order in which they were written.
    Sequential,
    /// All processes see a key's values in real-time order.
    Linearizable,
}

impl From<KeyOrderArg> for KeyOrder {
    fn from(arg: KeyOrderArg) -> Self {
        match arg {
            KeyOrderArg::Sequential => Self::Sequential,
            KeyOrderArg::Linearizable => Self::Linearizable,
        }
    }
}

#[derive(Clone, Copy, ValueEnum)]
enum FormatArg {
    /// One JSON object per line.
    Jsonl,
    /// JSON objects in an array or one after another. An object may span several lines.
    Json,
    /// Jepsen's history.edn: maps in a vector or one after another.
    Edn,
    /// Jepsen's history.txt, or its log with lines such as `INFO  jepsen.util - 3 :invoke :read nil`. Other lines are
    /// skipped.
    JepsenLog,
}

impl From<FormatArg> for Format {
    fn from(arg: FormatArg) -> Self {
        match arg {
            FormatArg::Jsonl => Self::Jsonl,
            FormatArg::Json => Self::Json,
            FormatArg::Edn => Self::Edn,
            FormatArg::JepsenLog => Self::JepsenLog,
        }
    }
}

pub(crate) fn run(args: &CheckHistoryArgs) -> Result<(), Failure> {
    reject_inapplicable_flags(args)?;
    let options = build_options(args)?;
    let path = &args.history;
    let history = input::open(path)?;
    let html = OutputFile::claim_optional("--html", args.html.as_deref())?;
    let report = progress::show_elapsed("Checking", || netsplit_history::check(history, &options));
    let report = report.map_err(|error| match error.line() {
        Some(line) => Failure::with_context(format!("{path}:{line}"), error.message()),
        None => Failure::with_context(path, error.message()),
    })?;

    if let Some(file) = html {
        file.write(report.to_html(path))?;
    }
    if args.json {
        output::print_json(&report.to_json())?;
    } else {
        output::print_line(report.to_text().trim_end())?;
    }
    match report.verdict() {
        Verdict::Holds => Ok(()),
        Verdict::Violated => Err(Failure::CheckFailed(None)),
        Verdict::Undecided => Err(Failure::Undecided(None)),
    }
}

/// Fails if a flag would have no effect on the chosen model, because that is almost certainly a mistake.
fn reject_inapplicable_flags(args: &CheckHistoryArgs) -> Result<(), Failure> {
    let model = Model::from(args.model);
    let message = if args.initial.is_some() && !matches!(model, Model::Register | Model::RwRegister) {
        "--initial requires --model register or --model rw-register"
    } else if args.consistency.is_some() && !matches!(model, Model::ListAppend | Model::RwRegister) {
        "--consistency requires --model list-append or --model rw-register"
    } else if args.keys.is_some() && model != Model::RwRegister {
        "--keys requires --model rw-register"
    } else if args.total.is_some() && model != Model::Bank {
        "--total requires --model bank"
    } else if args.unordered && model != Model::Queue {
        "--unordered requires --model queue"
    } else if args.allow_negative && model != Model::Bank {
        "--allow-negative requires --model bank"
    } else {
        return Ok(());
    };
    Err(Failure::bad_input(message))
}

fn build_options(args: &CheckHistoryArgs) -> Result<Options, Failure> {
    let mut options = Options::new(args.model.into());
    options.format = args.format.map(Format::from);
    options.max_steps = args.steps;
    options.consistency = args.consistency.unwrap_or_default();
    options.key_order = args.keys.map(KeyOrder::from);
    options.unordered = args.unordered;
    options.total = args.total.as_deref().map(parse_total).transpose()?;
    options.allow_negative = args.allow_negative;
    if let Some(text) = &args.initial {
        options.initial =
            text.parse().map_err(|error| Failure::with_context(format!("--initial {text}"), error))?;
    }
    Ok(options)
}

fn parse_total(text: &str) -> Result<Amount, Failure> {
    text.parse().map_err(|error| match error {
        ParseAmountError::InvalidJson(message) => Failure::with_context(format!("--total {text}"), message),
        // This message already quotes the value.
        ParseAmountError::NotAnAmount(message) => Failure::with_context("--total", message),
    })
}
