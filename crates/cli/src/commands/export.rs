//! `netsplit export`: writes a run's trace, metrics or diagrams in formats that other programs read.

use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_lab::present::{export, spacetime};
use netsplit_lab::scenario::Duration;
use netsplit_lab::teach::story::{Still, representative_still};
use netsplit_lab::{Experiment, capabilities_of};

use crate::args::{RunOptions, ScenarioArg};
use crate::output_file::OutputFile;
use crate::{Failure, output, progress};

/// The number of events in a space-time diagram. Image viewers struggle with larger SVG files.
const MAX_DIAGRAM_EVENTS: usize = 20_000;

/// As the last event of a trace, this exports everything that has been simulated.
const NO_LAST_EVENT: u64 = u64::MAX;

#[derive(Args)]
pub(crate) struct ExportArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The output format.
    #[arg(long, value_enum)]
    format: Format,
    /// Omit events before this time, such as "12.5s". Applies to traces and the space-time diagram.
    #[arg(long, value_name = "TIME")]
    from: Option<Duration>,
    #[command(flatten)]
    options: RunOptions,
    /// Write to this file instead of standard output.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// The trace as JSON Lines, one event per line.
    Jsonl,
    /// The trace with vector clocks, in the log format that ShiViz reads by default.
    Shiviz,
    /// A design's requests as OpenTelemetry traces, in OTLP JSON.
    Otlp,
    /// The time series behind the charts.
    Csv,
    /// The metrics in Prometheus's text format.
    Prometheus,
    /// The space-time diagram.
    Svg,
    /// An SVG image of the map and the board at `--until`. The default is the story's key moment.
    Stage,
}

pub(crate) fn run(args: &ExportArgs) -> Result<(), Failure> {
    let scenario = args.options.overrides.load(&args.scenario.source)?;
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;
    let mut experiment = Experiment::open(&scenario).map_err(|problems| args.scenario.invalid(&problems))?;
    if args.format == Format::Otlp && !capabilities_of(&scenario).traces_requests {
        return Err(Failure::bad_input("--format otlp: only a design has request traces; use jsonl instead"));
    }
    let title = if scenario.title.is_empty() { "netsplit" } else { &scenario.title };
    // Without `--until`, the stage is drawn at the same representative moment as a gallery thumbnail.
    if args.format == Format::Stage && args.options.until.is_none() {
        let still = representative_still(&scenario).map_err(|problems| args.scenario.invalid(&problems))?;
        return emit(out, |write| write(&still.svg(export::poster::DEFAULT_SIZE, title)));
    }

    let from = args.from.map_or(0, Duration::nanos);
    let until = args.options.until.map_or(experiment.duration(), Duration::nanos);
    // Traces are selected by event number, so pause just before `from` to learn the number of the first event.
    let mut first_event = 1;
    if from > 0 {
        progress::simulate(&mut experiment, (from - 1).min(until));
        first_event = experiment.events() + 1;
    }
    progress::simulate(&mut experiment, until);

    emit(out, |mut write| match args.format {
        Format::Jsonl => export::trace::json_lines(&experiment, first_event, NO_LAST_EVENT, &mut write),
        Format::Shiviz => {
            // Unless the user chose an end, limit the trace to a size that ShiViz can handle.
            let last_event = if args.options.until.is_some() {
                NO_LAST_EVENT
            } else {
                first_event + export::trace::SHIVIZ_EVENTS
            };
            eprintln!(
                "Open this log in ShiViz with its default parsing expression: {}",
                export::trace::SHIVIZ_PARSER
            );
            export::trace::shiviz(&experiment, first_event, last_event, &mut write);
        }
        Format::Otlp => export::otlp::write(&experiment, from, u32::MAX, &mut write),
        Format::Csv => write(&export::metrics::csv(&experiment)),
        Format::Prometheus => write(&export::metrics::prometheus(&experiment)),
        Format::Svg => {
            let diagram = spacetime::space_time(&experiment, from, until, MAX_DIAGRAM_EVENTS);
            // The empty list selects no events to highlight.
            write(&export::svg::space_time(&diagram, &experiment.instance().legend(), title, &[]));
        }
        Format::Stage => write(&Still::new(&experiment, None).svg(export::poster::DEFAULT_SIZE, title)),
    })
}

/// Sends the text that `export` produces to the file, or else to standard output.
fn emit(out: Option<OutputFile>, export: impl FnOnce(&mut dyn FnMut(&str))) -> Result<(), Failure> {
    let fill = |writer: &mut dyn Write| -> io::Result<()> {
        // The exporters' callback cannot fail, so keep the first error and discard the output after it.
        let mut result = Ok(());
        export(&mut |text| {
            if result.is_ok() {
                result = writer.write_all(text.as_bytes());
            }
        });
        result
    };
    match out {
        Some(file) => progress::show_elapsed("Exporting", || file.write_with(fill)),
        // On a terminal, the output itself shows the progress.
        None if io::stdout().is_terminal() => output::print_with(fill),
        None => progress::show_elapsed("Exporting", || output::print_with(fill)),
    }
}
