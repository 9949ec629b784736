//! `netsplit patterns`: lists everything that can be run.
//!
//! A *pattern* is a problem area, such as leader election, that groups algorithms and gallery scenarios.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::gallery;
use netsplit_lab::scenario::LazyAlgorithm;

use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct PatternsArgs {
    /// Print the complete catalog as JSON.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &PatternsArgs) -> Result<(), Failure> {
    let catalog = catalog();
    if args.json {
        return output::print_json(catalog);
    }
    let mut out = String::new();
    for pattern in &catalog.patterns {
        let _ = writeln!(out, "{} ({})", pattern.label, pattern.id);
        // Superseded algorithms still run, but are not listed. `instead` names their replacement.
        for algorithm in pattern.algorithms.iter().filter(|algorithm| algorithm.superseded_by.is_none()) {
            write_algorithm(algorithm, &mut out);
        }
        for entry in gallery::gallery().iter().filter(|entry| entry.pattern == pattern.id) {
            let _ = writeln!(out, "  gallery:{:<16} {}", entry.id, entry.title);
        }
    }
    output::print_line(out.trim_end())
}

fn write_algorithm(algorithm: &LazyAlgorithm, out: &mut String) {
    let _ = writeln!(out, "  {:<24} {}", algorithm.id, algorithm.summary);
    if !algorithm.presets.is_empty() {
        let presets: Vec<&str> = algorithm.presets.iter().map(|preset| preset.id.as_str()).collect();
        let _ = writeln!(out, "    presets: {}", presets.join(", "));
    }
    for param in &algorithm.params {
        let _ = writeln!(out, "    {:<22} {} (default {})", param.id, param.help, param.default);
        let aliases = algorithm
            .names()
            .aliases
            .iter()
            .filter(|alias| alias.param == param.id && alias.name != param.id);
        let alias_names: Vec<&str> = aliases.map(|alias| alias.name.as_str()).collect();
        if !alias_names.is_empty() {
            let _ = writeln!(out, "    {:<22} aliases: {}", "", alias_names.join(", "));
        }
    }
}
