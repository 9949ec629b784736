//! `netsplit import`: infers a design from traces.

mod report;

use std::io::{self, IsTerminal as _, Read as _};
use std::path::PathBuf;

use clap::Args;
use netsplit_history::encoding::Decoder;
use netsplit_lab::batch::trace_import::{self, Answers, Error, Import, MAX_BYTES, Model, Reader};
use serde_json::Value;

use crate::args::parse_assignment;
use crate::output_file::{self, OutputFile};
use crate::{Failure, input, output, progress};

const CHUNK_BYTES: u64 = 1 << 20;

#[derive(Args)]
pub(crate) struct ImportArgs {
    /// Files in OTLP JSON, Jaeger JSON or Zipkin v2 format, gzipped or not. `-` is standard input.
    #[arg(required = true)]
    traces: Vec<String>,
    /// Save the design here. Otherwise it goes to standard output, unless that is a terminal, and the report goes to
    /// standard error.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Answer one of the report's questions, as in `--set sampling=100` or `--set shop.workers=8`. Can be repeated.
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_assignment)]
    set: Vec<(String, Value)>,
    /// Print the report as JSON, with the design in its field `scenario`.
    #[arg(long)]
    json: bool,
    /// The most megabytes to read, after decompression.
    #[arg(long, value_name = "MB", default_value_t = MAX_BYTES >> 20, value_parser = clap::value_parser!(u64).range(1..=1 << 20))]
    max_size: u64,
}

pub(crate) fn run(args: &ImportArgs) -> Result<(), Failure> {
    // A trace file is not always named as an input, as in `--out *.json`.
    if let Some(out) = &args.out
        && input::peek(out, CHUNK_BYTES).is_some_and(|start| has_spans(&start))
    {
        return Err(Failure::bad_input(format!(
            "--out: the design would overwrite the trace file {}",
            out.display()
        )));
    }
    args.traces.iter().for_each(|path| output_file::protect(path.as_ref()));
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;
    let model = read(args)?;
    let answers = args.set.iter().cloned().collect();
    let mut import = Import::start(&model, &answers).map_err(|failure| answer_failure(&failure, &model))?;
    progress::show_elapsed("Fitting the design", || while !import.advance() {});

    let (report, design) = (import.report(), import.report().scenario.to_json_pretty() + "\n");
    if let Some(file) = out {
        file.write(&design)?;
    }
    let text = output::printable(&report::format(report));
    match &args.out {
        _ if args.json => output::print_json(report),
        Some(path) => output::print_line(&format!("{text}\nSaved the design as {}.", path.display())),
        None if io::stdout().is_terminal() => {
            output::print_line(&format!("{text}\nAdd --out FILE to save the design."))
        }
        None => {
            output::print_error_line(text.trim_end());
            output::print(&design)
        }
    }
}

/// Recognizes a trace file by its first bytes.
pub(crate) fn has_spans(start: &[u8]) -> bool {
    let mut reader = Reader::new(CHUNK_BYTES);
    begin_file(&mut reader);
    // Spans before an error count too.
    let _ = reader.push(&start[..start.len().min(CHUNK_BYTES as usize)]).and_then(|()| reader.end_file());
    reader.span_count() > 0
}

fn read(args: &ImportArgs) -> Result<Model, Failure> {
    let (mut reader, mut warnings) = (Reader::new(args.max_size << 20), Vec::new());
    for path in &args.traces {
        let (mut file, spans_before, mut chunk) = (input::open(path)?, reader.span_count(), Vec::new());
        begin_file(&mut reader);
        while file
            .by_ref()
            .take(CHUNK_BYTES)
            .read_to_end(&mut chunk)
            .map_err(|error| Failure::with_context(path, error))?
            > 0
        {
            reader.push(&chunk).map_err(|error| read_failure(path, error))?;
            chunk.clear();
        }
        reader.end_file().map_err(|error| read_failure(path, error))?;
        if reader.span_count() == spans_before {
            warnings.push(format!("{path} has no spans"));
        }
    }
    let model = reader.finish().map_err(|error| read_failure(&args.traces.join(", "), error))?;
    output::print_warnings(&warnings);
    Ok(model)
}

fn begin_file(reader: &mut Reader) {
    let mut decoder = Decoder::default();
    // No chunk counts as the last, because a trace file may break off anywhere.
    reader.decode_file_with(move |chunk, text| decoder.push(chunk, false, text).is_ok());
}

fn read_failure(path: &str, error: Error) -> Failure {
    let hint = if matches!(error, Error::TooLarge(_)) { " You can also raise --max-size." } else { "" };
    let source = if path == "-" { "standard input" } else { path };
    Failure::with_context(source, trace_import::Failure::from(error).message + hint)
}

/// For an unknown name, also lists the questions about the same part, or else those about the same setting.
fn answer_failure(failure: &trace_import::Failure, model: &Model) -> Failure {
    let Some(id) = &failure.question else { return Failure::bad_input(&failure.message) };
    let questions = model.import(&Answers::new()).map(|import| import.questions).unwrap_or_default();
    let ids = || questions.iter().map(|question| question.id.as_str());
    let mut similar: Vec<&str> =
        ids().filter(|other| other.split('.').next() == id.split('.').next()).collect();
    // The setting may belong to no part.
    if let Some((_, setting)) = id.rsplit_once('.') {
        similar.extend(ids().find(|other| *other == setting));
    }
    if similar.is_empty() {
        similar.extend(ids().filter(|other| other.rsplit('.').next() == id.rsplit('.').next()));
    }
    Failure::bad_input(match similar[..] {
        [] => format!("--set {failure} Import without it to see the questions."),
        _ if similar.contains(&id.as_str()) => format!("--set {failure}"),
        _ => format!("--set {failure} It asks for {}.", similar.join(", ")),
    })
}
