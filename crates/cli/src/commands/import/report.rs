//! The text that `netsplit import` prints.

use std::fmt::Write as _;

use netsplit_lab::batch::trace_import::{Question, Report, Source};
use netsplit_lab::i18n::numbers::format_count;

pub(super) fn format(report: &Report) -> String {
    let mut out = format!("Traces in {} format\n", report.formats.join(" and "));
    // The notes below count the skipped traces.
    for figure in report.summary.iter().filter(|figure| figure.id != "skipped") {
        let _ = writeln!(out, "  {} {} ({})", format_count(figure.count), figure.label, figure.detail);
    }
    for (label, notes) in [
        ("skipped", &report.skipped),
        ("repaired", &report.repaired),
        ("caveat", &report.caveats),
        ("assumed", &report.assumptions),
    ] {
        for note in notes {
            let _ = writeln!(out, "  {label}: {}", note.text);
        }
    }
    write_questions(report, &mut out);
    write_latencies(report, &mut out);
    out
}

fn write_questions(report: &Report, out: &mut String) {
    out.push_str("\nWhat traces cannot reveal (? marks a guess; replace it with --set PART.NAME=VALUE)\n");
    let describe = |Question { setting, value, source, .. }: &Question| {
        let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        format!("{setting}={value}{}", if *source == Source::Guessed { "?" } else { "" })
    };
    let width = report.parts.iter().map(|part| part.name.len()).fold("(no part)".len(), usize::max);
    for part in [None].into_iter().chain(report.parts.iter().map(|part| Some(part.name.as_str()))) {
        let values: Vec<String> =
            report.questions.iter().filter(|it| it.part.as_deref() == part).map(describe).collect();
        if !values.is_empty() {
            let _ = writeln!(out, "  {:width$}  {}", part.unwrap_or("(no part)"), values.join("  "));
        }
    }
}

fn write_latencies(report: &Report, out: &mut String) {
    out.push_str("\nMeasured and simulated latency (ms)\n");
    let heading = ["service", "endpoint", "calls", "p50", "simulated", "p99", "simulated"];
    let mut rows = vec![heading.map(str::to_owned)];
    for row in &report.endpoints {
        let [p50, p99] = match row.simulated.zip(row.differences()) {
            Some((it, [p50, p99])) => [(it.p50_ms, p50), (it.p99_ms, p99)]
                .map(|(time, percent)| format!("{time:.1} {percent:>+4}%")),
            None => ["-", "-"].map(str::to_owned),
        };
        let name = row.name.as_deref().unwrap_or("(consumer)").to_owned();
        let [measured_p50, measured_p99] =
            [row.measured.p50_ms, row.measured.p99_ms].map(|time| format!("{time:.1}"));
        rows.push([row.part.clone(), name, row.calls.to_string(), measured_p50, p50, measured_p99, p99]);
    }
    let [part_width, name_width] =
        [0, 1].map(|column| rows.iter().map(|row| row[column].chars().count()).fold(0, usize::max));
    for [part, name, calls, p50, simulated_p50, p99, simulated_p99] in rows {
        let figures = format!("{calls:>7} {p50:>8} {simulated_p50:>13} {p99:>9} {simulated_p99:>13}");
        let _ = writeln!(out, "  {part:part_width$}  {name:name_width$} {figures}");
    }
    if let Some(verdict) = &report.verdict {
        let _ = writeln!(out, "\n{}. {}", verdict.headline, verdict.detail);
    }
}
