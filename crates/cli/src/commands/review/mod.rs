//! `netsplit review`: reports a design's capacity, the instances that it needs, and the failures that it survives.

pub(crate) mod parts;
mod workers;

use std::ops::Range;
use std::path::{Path, PathBuf};

use clap::Args;
use netsplit_lab::Experiment;
use netsplit_lab::batch::review::{Format, Options, Review};

use crate::args::{ParamOverrides, ScenarioArg, parse_seed_range};
use crate::output_file::OutputFile;
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct ReviewArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// The seeds to run at each load, from A up to but not including B. Failures run with every fifth seed.
    #[arg(long, value_name = "A..B", value_parser = parse_seed_range, default_value = "0..5")]
    seeds: Range<u64>,
    /// The requests per second to size the services for. The default is twice the design's load.
    #[arg(long, value_name = "RATE")]
    target_load: Option<f64>,
    /// The highest utilization that a service may have at the target load.
    #[arg(long, value_name = "PERCENT", default_value_t = 80, value_parser = parse_percent)]
    max_utilization: u8,
    #[command(flatten)]
    overrides: ParamOverrides,
    /// The number of runs to perform in parallel. The default is one per core. The results are the same either way.
    #[arg(long)]
    jobs: Option<usize>,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    exports: Exports,
    /// Save the results to a part file instead of printing a report. Use `netsplit merge` to combine part files.
    #[arg(long, value_name = "PART", conflicts_with_all = ["json", "html", "markdown"])]
    out: Option<PathBuf>,
}

fn parse_percent(text: &str) -> Result<u8, &'static str> {
    let percent = text.parse().ok().filter(|percent| (1..=100).contains(percent));
    percent.ok_or("expected a whole percentage from 1 to 100, such as 80")
}

/// The options that `review` and `merge` share.
#[derive(Args)]
pub(super) struct Exports {
    /// Also save the review as a web page with charts.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// Also save the review as Markdown.
    #[arg(long, value_name = "FILE")]
    markdown: Option<PathBuf>,
    /// The address of the web app in which the review's links open. The default is that of `netsplit serve`.
    #[arg(long, default_value = "http://localhost:8080/")]
    url: String,
}

type ExportFiles = [(Option<OutputFile>, Format); 2];

impl Exports {
    pub(super) fn has_files(&self) -> bool {
        self.html.is_some() || self.markdown.is_some()
    }

    fn claim(&self) -> Result<ExportFiles, Failure> {
        Ok([
            (OutputFile::claim_optional("--html", self.html.as_deref())?, Format::Html),
            (OutputFile::claim_optional("--markdown", self.markdown.as_deref())?, Format::Markdown),
        ])
    }

    /// Prints the report before it writes the files, so that a full disk does not lose the results.
    fn write(&self, files: ExportFiles, review: &Review, as_json: bool) -> Result<(), Failure> {
        output::print(&review.export(if as_json { Format::Json } else { Format::Text }, &self.url))?;
        for (file, format) in files {
            if let Some(file) = file {
                file.write(review.export(format, &self.url))?;
            }
        }
        Ok(())
    }
}

pub(crate) fn run(args: &ReviewArgs) -> Result<(), Failure> {
    let scenario = args.overrides.load(&args.scenario.source)?;
    let files = args.exports.claim()?;
    let options = Options {
        seeds: args.seeds.clone(),
        target_load: args.target_load,
        max_utilization: f64::from(args.max_utilization) / 100.0,
    };
    let invalid = |problems| args.scenario.invalid(&problems);
    let mut review = Review::new(&scenario, &options).map_err(invalid)?;
    let path = Path::new(&args.scenario.source);
    if path.is_file()
        && let Some(stem) = path.file_stem()
    {
        review.set_default_name(&stem.to_string_lossy());
    }
    let experiment = Experiment::open_with(&scenario, netsplit_lab::Options::LIGHTWEIGHT).map_err(invalid)?;
    output::print_warnings(&experiment.diagnostics().document_warnings());
    let out = OutputFile::claim_optional("--out", args.out.as_deref())?;

    workers::complete(&mut review, args.jobs)?;
    match out {
        Some(file) => parts::write(file, &experiment, options, &review),
        None => args.exports.write(files, &review, args.json),
    }
}
