//! `netsplit check-history`: what a history that somebody else recorded keeps and breaks.
//!
//! - [`format`]: in which form the history is written;
//! - [`source`]: the history piece by piece;
//! - [`value`], [`reader`], [`clojure`]: JSON and EDN; [`words`]: values by numbers;
//! - [`clients`], [`process`], [`log`]: who did something, and Jepsen's log;
//! - [`record`], [`judge`], [`registers`]: operations on single keys, and what came of them;
//! - [`objects`]: the same for queues, logs, sets, counters and locks;
//! - [`report`]: the verdict on each key, in words and as JSON;
//! - [`transactions`]: the same for transactions;
//! - [`bank`]: the same for money that is moved;
//! - [`hints`]: what may lie behind a verdict;
//! - [`picture`]: a verdict as a page.

mod bank;
mod clients;
mod clojure;
mod format;
mod hints;
mod judge;
mod log;
mod objects;
mod picture;
mod process;
mod reader;
mod record;
mod registers;
mod report;
mod source;
mod transactions;
mod value;
mod words;

use std::fs::{self, File};
use std::io;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_checker::stream::{Kind, Limits};
use netsplit_checker::transactions::{Keys, Level, Object};

use crate::{Failure, encoding, output};
use format::Format;
use judge::Judge;
use source::{Refused, Source};
use value::Value;

/// Steps of each search unless told otherwise: some seconds and some hundred megabytes at most.
const STEPS: u64 = 100_000_000;

#[derive(Args)]
pub(crate) struct Arguments {
    /// A file, or `-` for standard input.
    history: String,
    /// What is behind the keys.
    #[arg(long)]
    model: Model,
    /// What every register holds initially, as JSON or EDN.
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// The consistency that transactions are to have; strict-serializable if not said.
    #[arg(long, value_name = "MODEL", value_parser = transactions::level)]
    consistency: Option<Level>,
    /// What may be assumed of each key of rw-register by itself: then more is known of the order of its values.
    #[arg(long, value_name = "ORDER")]
    keys: Option<Assumed>,
    /// What all accounts have together; as much as the first read shows if not said.
    #[arg(long, value_name = "AMOUNT", allow_hyphen_values = true)]
    total: Option<String>,
    /// Let a queue give its elements out in any order.
    #[arg(long)]
    unordered: bool,
    /// Let accounts fall below zero.
    #[arg(long)]
    allow_negative: bool,
    /// How it is written; told by its content if not said. It may be packed with gzip, and be UTF-8 or UTF-16.
    #[arg(long)]
    format: Option<Format>,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
    /// Write a picture of what no order explains, as a page that needs nothing else.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Steps that each search may take; the verdict is "undecided" where they do not do. The same history has the same
    /// verdict on every machine.
    #[arg(long, value_name = "N", default_value_t = STEPS, value_parser = clap::value_parser!(u64).range(1..))]
    steps: u64,
}

#[derive(Clone, Copy, ValueEnum, PartialEq, Eq)]
enum Model {
    /// A register for each key: read, write, cas; initially null.
    Register,
    /// A text for each key: get, put, append; initially empty.
    Kv,
    /// A queue, first in, first out: enqueue, dequeue, drain.
    Queue,
    /// A log: append, poll.
    Log,
    /// A set: add, read.
    Set,
    /// A counter: add, read.
    Counter,
    /// A lock: acquire, release.
    Mutex,
    /// Transactions on lists: append, r.
    ListAppend,
    /// Transactions on registers: w, r.
    RwRegister,
    /// Transfers between accounts, and reads of all of them.
    Bank,
}

#[derive(Clone, Copy, ValueEnum)]
enum Assumed {
    /// Each process sees the values of a key in their order.
    Sequential,
    /// Everybody does, in real time.
    Linearizable,
}

/// What takes in the records of a history.
trait Takes {
    /// Takes in a record, or a line that has none; why that cannot be, otherwise.
    fn take(&mut self, form: Option<&Value>, line: u64) -> Result<(), String>;

    /// Why there is no operation at all, if there is none.
    fn nothing(&self) -> Option<String>;
}

/// What came of a history.
trait Tells {
    /// "violated", "undecided", or what it keeps.
    fn verdict(&self) -> &str;
    fn words(&self) -> String;
    fn json(&self) -> serde_json::Value;
    /// A page about the history of this name.
    fn page(&self, name: &str) -> String;
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    fits(arguments)?;
    let steps = arguments.steps;
    match arguments.model {
        Model::Register | Model::Kv => {
            let model = if arguments.model == Model::Kv { Kind::Kv } else { Kind::Register };
            let limits = Limits { steps, ..Limits::default() };
            let (judge, lines) = read(arguments, Judge::new(model, &initial(arguments)?, limits))?;
            tell(arguments, &registers::report(&judge.finish(), limits, lines))
        }
        Model::Queue => object(arguments, objects::Queue { ordered: !arguments.unordered }),
        Model::Log => object(arguments, objects::Log),
        Model::Set => object(arguments, objects::Set),
        Model::Counter => object(arguments, objects::Counter),
        Model::Mutex => object(arguments, objects::Mutex),
        Model::ListAppend | Model::RwRegister => {
            let object = if arguments.model == Model::RwRegister { Object::Register } else { Object::List };
            let keys = match arguments.keys {
                None => Keys::Unknown,
                Some(Assumed::Sequential) => Keys::Sequential,
                Some(Assumed::Linearizable) => Keys::Linearizable,
            };
            let (reading, lines) = read(arguments, transactions::Reading::new(object, initial(arguments)?))?;
            let asked = arguments.consistency.unwrap_or(Level::StrictSerializable);
            tell(arguments, &transactions::Report::new(&reading, asked, keys, steps, lines))
        }
        Model::Bank => {
            let total = arguments.total.as_deref().map(bank::total).transpose().map_err(Failure::Input)?;
            let (books, lines) = read(arguments, bank::Books::new(total, arguments.allow_negative))?;
            tell(arguments, &bank::Report::new(&books, lines))
        }
    }
}

fn object<F: objects::Form>(arguments: &Arguments, form: F) -> Result<(), Failure> {
    let (mut judge, lines) = read(arguments, objects::Judge::new(form))?;
    tell(arguments, &judge.report(arguments.steps, lines))
}

/// Options that mean nothing to a model are mistakes.
fn fits(arguments: &Arguments) -> Result<(), Failure> {
    let model = arguments.model;
    let of = |models: &[Model]| models.contains(&model);
    let lost = [
        (
            arguments.initial.is_some() && !of(&[Model::Register, Model::RwRegister]),
            "--initial is for registers: all others begin with nothing",
        ),
        (
            arguments.consistency.is_some() && !of(&[Model::ListAppend, Model::RwRegister]),
            "--consistency is for transactions: --model list-append or rw-register",
        ),
        (
            arguments.keys.is_some() && !of(&[Model::RwRegister]),
            "--keys is for --model rw-register: lists show their order themselves",
        ),
        (arguments.total.is_some() && !of(&[Model::Bank]), "--total is for --model bank"),
        (arguments.unordered && !of(&[Model::Queue]), "--unordered is for --model queue"),
        (arguments.allow_negative && !of(&[Model::Bank]), "--allow-negative is for --model bank"),
    ];
    match lost.iter().find(|(lost, _)| *lost) {
        Some((_, why)) => Err(Failure::Input((*why).to_owned())),
        None => Ok(()),
    }
}

/// What registers hold initially.
fn initial(arguments: &Arguments) -> Result<Value, Failure> {
    let Some(text) = &arguments.initial else { return Ok(Value::Null) };
    let read = reader::json(text).or_else(|_| reader::edn(text));
    read.map_err(|why| Failure::Input(format!("--initial {text}: {why}")))
}

/// Reads the history into what takes it in; with it, how many lines it had.
fn read<T: Takes>(arguments: &Arguments, mut takes: T) -> Result<(T, u64), Failure> {
    let name = &arguments.history;
    let input = if name == "-" {
        encoding::text(io::stdin())
    } else {
        let file = File::open(name).map_err(|error| Failure::Input(format!("{name}: {error}")))?;
        encoding::text(file)
    };
    let (head, input) = input.map_err(|why| Failure::Input(format!("{name}: {why}")))?;
    let format = arguments.format.or_else(|| Format::of(&head));
    let lines = records(Source::new(input), format, arguments.model, &mut takes)
        .map_err(|Refused { line, why }| Failure::Input(format!("{name}:{line}: {why}")))?;
    match takes.nothing() {
        Some(why) => Err(Failure::Input(format!("{name}: {why}"))),
        None => Ok((takes, lines)),
    }
}

/// Whether a record says that it is about an object of another model: `run --history` has all objects of a system in one file.
fn elsewhere(form: Option<&Value>, model: Model) -> bool {
    let said = form.and_then(|form| form.get("object")).and_then(Value::name);
    said.and_then(|said| Model::from_str(said, false).ok()).is_some_and(|said| said != model)
}

fn records(
    mut source: Source,
    format: Option<Format>,
    model: Model,
    takes: &mut dyn Takes,
) -> Result<u64, Refused> {
    loop {
        let piece = match format {
            Some(Format::Json) => source.form(false)?,
            Some(Format::Edn) => source.form(true)?,
            Some(Format::Jsonl | Format::JepsenLog) | None => source.line()?,
        };
        let Some((line, text)) = piece else { break };
        let form = match format {
            Some(Format::Jsonl | Format::Json) => reader::json(text).map(Some),
            Some(Format::Edn) => reader::edn(text).map(Some),
            Some(Format::JepsenLog) => log::form(text),
            None => {
                Err("this begins like none of JSON, EDN and Jepsen's log (--format says which it is)"
                    .to_owned())
            }
        };
        let taken = form.and_then(|form| match elsewhere(form.as_ref(), model) {
            true => Ok(()),
            false => takes.take(form.as_ref(), line),
        });
        taken.map_err(|why| Refused::new(line, why))?;
    }
    Ok(source.lines())
}

fn tell(arguments: &Arguments, report: &dyn Tells) -> Result<(), Failure> {
    if let Some(path) = &arguments.html {
        let page = report.page(&arguments.history);
        fs::write(path, page).map_err(|error| Failure::Input(format!("{}: {error}", path.display())))?;
    }
    if arguments.json {
        output::json(&report.json())?;
    } else {
        output::line(report.words().trim_end())?;
    }
    match report.verdict() {
        "violated" => Err(Failure::Broken(String::new())),
        "undecided" => Err(Failure::Undecided),
        _ => Ok(()),
    }
}
