//! `netsplit scorecard`: runs several systems against the same faults, and prints the worst harm of each.

use std::path::{Path, PathBuf};

use clap::Args;
use indicatif::{ProgressBar, ProgressFinish};
use netsplit_lab::teach::figure::Mistake;
use netsplit_lab::teach::scorecard::{BUILT_IN_IDS, FRAGMENT, Format, Outcome, Runner, Scorecard};
use rayon::prelude::*;

use crate::output_file::OutputFile;
use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct ScorecardArgs {
    /// A pattern (load_balancing, sharding, replication, leader_election or eventual_consistency), or a scorecard's
    /// file or link, or `-` for standard input.
    #[arg(value_name = "PATTERN|FILE")]
    source: String,
    /// The number of cells to run in parallel. The default is one per core. The results are the same either way.
    #[arg(long)]
    jobs: Option<usize>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    /// Also save the table as Markdown.
    #[arg(long, value_name = "FILE")]
    markdown: Option<PathBuf>,
    /// Also save it as CSV, with one line for each cell.
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,
    /// Also save it as a web page.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Also save it as a slide, in SVG.
    #[arg(long, value_name = "FILE")]
    slide: Option<PathBuf>,
    /// The address of the web app in which the links open. The default is that of `netsplit serve`.
    #[arg(long, default_value = "http://localhost:8080/")]
    url: String,
}

pub(crate) fn run(args: &ScorecardArgs) -> Result<(), Failure> {
    let scorecard = load(&args.source)?;
    let mut files = Vec::new();
    for (option, path, format) in [
        ("--markdown", &args.markdown, Format::Markdown),
        ("--csv", &args.csv, Format::Csv),
        ("--html", &args.html, Format::Html),
        ("--slide", &args.slide, Format::Slide),
    ] {
        files.extend(OutputFile::claim_optional(option, path.as_deref())?.map(|file| (file, format)));
    }
    let table = scorecard.finished_table(&measure(&scorecard, args.jobs)?);
    // The table is printed first, so that a full disk does not lose the results.
    output::print(&table.export(if args.json { Format::Json } else { Format::Text }, &args.url))?;
    files.into_iter().try_for_each(|(file, format)| file.write(table.export(format, &args.url)))
}

fn load(source: &str) -> Result<Scorecard, Failure> {
    let in_link = |text: &str| {
        let (_, path) =
            text.trim().split_once(&format!("{FRAGMENT}/")).filter(|_| !text.trim().contains('\n'))?;
        Some(
            Scorecard::source_in_link(path.split('&').next()?)
                .map_err(|it| Failure::BadInput(it.to_string())),
        )
    };
    let is_name = source != "-" && !Path::new(source).is_file() && !source.contains(['.', '/', '\\']);
    let text = match in_link(source) {
        Some(text) => text?,
        None if is_name => format!("scorecard: {}", serde_json::Value::from(source)),
        None => input::read_text(source).and_then(|text| in_link(&text).unwrap_or(Ok(text)))?,
    };
    Scorecard::read(&text).map_err(|mistakes| {
        let line = |Mistake { line, text }: &Mistake| match is_name {
            true => format!("{text}\nGive a file, or one of these patterns: {}.", BUILT_IN_IDS.join(", ")),
            false if source.contains(FRAGMENT) => text.clone(),
            false => format!("{source}:{line}: {text}"),
        };
        Failure::BadInput(output::printable(&Vec::from_iter(mistakes.iter().map(line)).join("\n")))
    })
}

/// Runs every cell, on all cores unless `jobs` says otherwise.
pub(super) fn measure(scorecard: &Scorecard, jobs: Option<usize>) -> Result<Vec<Outcome>, Failure> {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(jobs.unwrap_or(0)).build();
    let pool = pool.map_err(|error| Failure::with_context("--jobs", error))?;
    let bar = ProgressBar::new(scorecard.cell_count() as u64).with_finish(ProgressFinish::AndClear);
    // A runner reuses a row's healthy runs, so it gets adjacent cells.
    let chunk = scorecard.cell_count().div_ceil(4 * pool.current_num_threads());
    let cells = (0..scorecard.cell_count()).into_par_iter().with_min_len(chunk);
    let run = |runner: &mut Runner, cell| {
        let outcome = runner.run(scorecard, cell);
        bar.inc(1);
        outcome
    };
    Ok(pool.install(|| cells.map_init(Runner::default, run).collect()))
}
