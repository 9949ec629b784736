//! `netsplit run`: runs a scenario once and prints its metrics and verdicts.

mod design;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use netsplit_lab::catalog::redaction::shared_scenario;
use netsplit_lab::check::promises::PropertyKind;
use netsplit_lab::i18n::labels;
use netsplit_lab::i18n::numbers::{format_duration, format_time};
use netsplit_lab::present::design::{RunReport, design_report, extend_report};
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::present::monitoring::{self, MonitoringReport};
use netsplit_lab::present::report::{Metrics, Verdict, full_report_with_outcomes};
use netsplit_lab::run::recording::Latency;
use netsplit_lab::run::script::{self, KeyChoice, StatementReport, key_choices};
use netsplit_lab::run::timeline::expanded_scenario;
use netsplit_lab::{Experiment, Grade, Options, capabilities_of};

use crate::args::{RunOptions, ScenarioArg};
use crate::expectations::{UnmetExpectations, warn_not_applicable};
use crate::output_file::OutputFile;
use crate::{Failure, output, progress};
use design::RequestChoice;

#[derive(Args)]
pub(crate) struct RunArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    #[command(flatten)]
    options: RunOptions,
    /// Stop after N events and print the last one. This helps to find where two runs diverge.
    #[arg(long, value_name = "N", conflicts_with = "until")]
    events: Option<u64>,
    /// Print the scenario with its chaos entries expanded into ordinary faults, without running it.
    #[arg(long)]
    expand: bool,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
    /// Write the clients' operations to this file, one JSON object per line.
    #[arg(long, value_name = "FILE")]
    history: Option<PathBuf>,
    /// For a design, print the trace of one request instead of the report. REQUEST is its number, `slowest`, or
    /// `failed` for the last one that failed.
    #[arg(long, value_name = "REQUEST", value_parser = RequestChoice::parse, conflicts_with = "expand")]
    trace: Option<RequestChoice>,
}

pub(crate) fn run(args: &RunArgs) -> Result<(), Failure> {
    let mut scenario = args.options.overrides.load(&args.scenario.source)?;
    if args.json && !args.expand {
        scenario.view.readable_names = false;
    }
    let history = OutputFile::claim_optional("--history", args.history.as_deref())?;
    if args.trace.is_some() && !capabilities_of(&scenario).traces_requests {
        return Err(Failure::BadInput("--trace needs a design: a scenario with a `systems` list".to_owned()));
    }
    let options = if args.trace.is_some() { Options::FULL } else { Options::REPORT };
    let mut experiment =
        Experiment::open_with(&scenario, options).map_err(|problems| args.scenario.invalid(&problems))?;
    let mut warnings = experiment.diagnostics().all_warnings();
    if !args.json && !args.expand && args.trace.is_none() {
        // The report has these warnings below the alerts that they explain.
        let monitoring = monitoring::dashboard(&experiment).map(|dashboard| dashboard.report());
        warnings.retain(|warning| monitoring.iter().all(|report| !report.warnings.contains(warning)));
    }
    output::print_warnings(&warnings);
    if args.expand {
        return output::print_line(&shared_scenario(&expanded_scenario(&experiment)).to_json_pretty());
    }

    // This run never rewinds, so snapshots would only waste memory.
    experiment.disable_snapshots();
    if args.history.is_some() {
        // Also record requests that carry no data, such as those to a load balancer.
        experiment.record_calls();
    }
    if let Some(event_count) = args.events {
        progress::show_elapsed("Simulating", || experiment.run_to_event(event_count));
        if let Some(event) = experiment.last_event() {
            eprintln!("{event}");
        }
    } else {
        progress::simulate(&mut experiment, args.options.stop_time());
    }
    output::print_warnings(&experiment.diagnostics().run_warnings());

    if let Some(file) = history {
        write_history(&experiment, file)?;
    }
    if let Some(choice) = args.trace {
        return print_trace(&experiment, choice, args.json);
    }
    let (report, outcomes) = progress::show_elapsed("Checking", || full_report_with_outcomes(&experiment));
    let run_report = extend_report(&experiment, report);
    if args.json {
        output::print_json(&run_report)?;
    } else {
        output::print_line(
            output::printable(&format_report(&experiment, &run_report, &outcomes)).trim_end(),
        )?;
    }
    check_expectations(&scenario.expect, &run_report.report.verdicts, &outcomes)
}

fn print_trace(experiment: &Experiment, choice: RequestChoice, as_json: bool) -> Result<(), Failure> {
    let Some(summary) = design_report(experiment) else { return Ok(()) };
    let request = choice.find(&summary).map_err(|reason| Failure::with_context("--trace", reason))?;
    let Some(waterfall) = netsplit_lab::present::design::waterfall(experiment, request) else {
        return Ok(());
    };
    if as_json {
        output::print_json(&waterfall)
    } else {
        output::print(&design::format_waterfall(&waterfall))
    }
}

fn write_history(experiment: &Experiment, file: OutputFile) -> Result<(), Failure> {
    let records = experiment.instance().history().records().iter();
    let lines: String = records.map(|record| history_line(experiment, record) + "\n").collect();
    file.write(lines)
}

/// Fails unless the promises in the scenario's `expect` field held. The message lists a witness for each violation.
fn check_expectations(expected: &[String], verdicts: &[Verdict], outcomes: &[Grade]) -> Result<(), Failure> {
    for id in expected.iter().filter(|id| verdicts.iter().all(|verdict| verdict.promise != **id)) {
        warn_not_applicable(id);
    }
    let mut unmet = UnmetExpectations::default();
    for (verdict, outcome) in verdicts.iter().zip(outcomes).filter(|(it, _)| expected.contains(&it.promise)) {
        let found = verdict.found.as_deref().unwrap_or("This run did not check it.");
        let mut details = format!("{}: {found}", verdict.promise);
        for (number, operation) in (1..).zip(&verdict.witness) {
            let _ = write!(details, "\n  ({number}) {operation}");
        }
        unmet.record(*outcome, &details);
    }
    unmet.into_result()
}

fn format_report(experiment: &Experiment, run_report: &RunReport, outcomes: &[Grade]) -> String {
    let RunReport { report, design, monitoring, .. } = run_report;
    let mut out = String::new();
    let title = if report.title.is_empty() { "untitled" } else { &report.title };
    let _ = writeln!(out, "{title}");
    let _ = writeln!(
        out,
        "  {} / {}, seed {}, {} of simulated time, {} events ({})",
        report.pattern,
        report.algorithm,
        report.seed,
        format_duration(report.time_ns),
        report.events,
        describe_ending(&report.ended)
    );
    let _ = writeln!(out, "  trace hash: {}", report.trace_hash);
    write_metrics(run_report, &mut out);
    write_own_metrics(experiment, &report.metrics, &mut out);
    write_statements(experiment, &run_report.statements, &mut out);
    if let Some(design) = design {
        design::write_parts(design, &mut out);
    }
    if let Some(monitoring) = monitoring {
        write_alerts(monitoring, &mut out);
    }
    for fault in &report.leader_faults {
        let _ =
            writeln!(out, "  the leader at {} was {}: {}", format_time(fault.at_ns), fault.node, fault.label);
    }
    if let Some(remedy) = &report.remedy {
        let on_node = remedy.node.as_ref().map(|node| format!(" on {node}")).unwrap_or_default();
        let _ = writeln!(
            out,
            "  operator action required: {} (action \"{}\"{on_node})",
            remedy.sentence, remedy.action
        );
    }
    for label in &report.no_effect {
        let _ = writeln!(out, "  fault had no effect: {label}");
    }
    write_verdicts(experiment, run_report, outcomes, &mut out);
    out
}

/// Writes a line for each guarantee and invariant. `outcomes` says what happened to each in this run.
fn write_verdicts(experiment: &Experiment, run_report: &RunReport, outcomes: &[Grade], out: &mut String) {
    let RunReport { report, design, .. } = run_report;
    let checks_every_property = capabilities_of(experiment.document()).checks_every_property;
    for (index, verdict) in report.verdicts.iter().enumerate() {
        // An invariant that is the whole of a guarantee would repeat that guarantee's violation.
        let is_same = |other: &Verdict| (&other.found, other.verdict) == (&verdict.found, verdict.verdict);
        if verdict.aspect == PropertyKind::Invariant && report.verdicts[..index].iter().any(is_same) {
            continue;
        }
        // A design has many parts, so omit what a part neither guarantees nor violates.
        if verdict.promise.contains('.') && !verdict.promised && verdict.number == 0 {
            continue;
        }
        let grade = output::grade_label(verdict.verdict);
        // The grade of a property that is not guaranteed says nothing about this run. Replicas that differ may still converge.
        let outcome = match outcomes[index] {
            _ if verdict.promised || verdict.promise.ends_with("eventual") => "",
            Grade::Kept if checks_every_property => ", held in this run",
            Grade::Kept => "",
            Grade::Undecided if verdict.found.is_none() => ", not checked in this run",
            Grade::Undecided => ", undecided in this run",
            _ => ", violated in this run",
        };
        // An invariant has only a name, and so has a consistency model that the system says nothing about.
        let is_only_name = !verdict.is_declared;
        let text = match &verdict.found {
            Some(found) if is_only_name => found,
            _ => &verdict.sentence,
        };
        let _ = writeln!(out, "  {} ({grade}{outcome}): {text}", verdict.promise);
        let own_id = verdict.promise.rsplit('.').next().unwrap_or_default();
        if is_only_name && verdict.aspect == PropertyKind::Invariant && !spells_out(&verdict.sentence, own_id)
        {
            let _ = writeln!(out, "    invariant: {}", verdict.sentence);
        }
        // Omit the details if they only repeat that a property held.
        if let Some(details) = &verdict.found
            && !is_only_name
            && (outcomes[index] != Grade::Kept || verdict.promised || !checks_every_property)
        {
            let _ = writeln!(out, "    {details}");
        }
        if let Some(design) = design {
            design::write_affected_requests(design, &verdict.promise, out);
        }
    }
}

fn write_statements(experiment: &Experiment, statements: &[StatementReport], out: &mut String) {
    const MAX_UNLISTED_BYTES: usize = 60;
    if !statements.is_empty() {
        // A script's file has no settings of its own, so the report names those that were chosen for it.
        let choices =
            key_choices(experiment).map(|KeyChoice { setting: id, option }| format!("{id}={option}"));
        let _ = writeln!(out, "  settings: {}", choices.collect::<Vec<_>>().join(", "));
        if let Some(remark) = script::remark(experiment) {
            let _ = writeln!(out, "    {remark}");
        }
        let _ = writeln!(out, "  statements:");
    }
    for StatementReport { session, statement, status, waited, rows, result, .. } in statements {
        let note = match *status {
            "not_run" => " (not run)",
            "blocked" | "pending" => " (unfinished)",
            _ if *waited => " (waited)",
            _ => "",
        };
        let _ = writeln!(out, "    {session}: {}{note}", one_line(statement));
        if !result.is_empty() {
            let _ = writeln!(out, "       {}", result.replace(char::is_control, "\u{fffd}"));
        }
        // The sentence shortens long values and long results.
        let rows: Vec<String> = rows.iter().flatten().map(|row| serde_json::json!(row).to_string()).collect();
        if result.contains('…') || rows.concat().len() > MAX_UNLISTED_BYTES {
            for row in rows {
                let _ = writeln!(out, "         {}", row.replace(char::is_control, "\u{fffd}"));
            }
        }
    }
}

fn write_alerts(report: &MonitoringReport, out: &mut String) {
    let alerts = if report.alerts.is_empty() { "no alerts" } else { "alerts:" };
    let _ = writeln!(
        out,
        "  Prometheus: {} of {} scrapes failed; {alerts}",
        report.failed_scrapes, report.scrapes
    );
    for event in &report.alerts {
        let _ = writeln!(
            out,
            "    {} {}: {}",
            format_time(event.at_ns),
            one_line(&event.alert),
            event.event.replace('_', " ")
        );
        for (name, text) in &event.annotations {
            let _ = writeln!(out, "      {}", one_line(&format!("{name}: {text}")));
        }
    }
    for warning in &report.warnings {
        let _ = writeln!(out, "    warning: {}", one_line(warning));
    }
}

/// Replaces the line breaks and other control characters in a user's text with spaces.
fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

/// Says why a run stopped. `ended` is the report's field of that name.
fn describe_ending(ended: &str) -> String {
    match ended {
        "duration" => "ran to the end".to_owned(),
        "until" => "stopped early".to_owned(),
        limit => format!("stopped by a limit: {limit}"),
    }
}

/// Lists the causes of failures, each with the faults that were active during its first failure.
fn write_failures(RunReport { report, first_failures, startup, .. }: &RunReport, out: &mut String) {
    for (cause, count) in &report.metrics.operations.by_cause {
        let label = if cause == "refused" { "refused or reset" } else { cause };
        let _ = writeln!(out, "    {label}: {count}");
        if let Some(first) =
            first_failures.iter().find(|first| first.cause == cause && !first.faults.is_empty())
        {
            let _ = writeln!(
                out,
                "      the first was sent at {} and ended at {}, during: {}",
                format_time(first.sent_ns),
                format_time(first.ended_ns),
                one_line(&first.faults.join("; "))
            );
        }
    }
    if let Some(startup) = startup {
        let requests = if startup.failed == 1 { "request was" } else { "requests were" };
        let _ = writeln!(
            out,
            "    startup: {} unsuccessful {requests} sent before the first leader was ready. To avoid that, set workload.start.",
            startup.failed
        );
    }
}

/// Formats a latency (ms). Percentiles are accurate to a thousandth, so from 100 ms on a second decimal would be noise.
fn format_millis(millis: f64) -> String {
    format!("{millis:.*}", if millis < 99.95 { 2 } else { 1 })
}

fn write_metrics(run_report: &RunReport, out: &mut String) {
    let (metrics, by_outcome) = (&run_report.report.metrics, &run_report.latency_by_outcome_ms);
    let operations = &metrics.operations;
    let _ = writeln!(
        out,
        "  operations: {} succeeded, {} failed, {} timed out, {} in progress; goodput {:.1}/s",
        operations.ok, operations.failed, operations.timed_out, operations.open, metrics.goodput_per_s
    );
    write_failures(run_report, out);
    let finished = operations.ok + operations.failed + operations.timed_out;
    let mut write_latency = |name: &str, latency: Option<Latency>| {
        let Some(latency) = latency else { return };
        let waiting_note = match latency.count.saturating_sub(finished) {
            0 => String::new(),
            count => format!(" (includes the time so far of {count} still waiting)"),
        };
        let [mean, p50, p90, p99, p999, max] =
            [latency.mean, latency.p50, latency.p90, latency.p99, latency.p999, latency.max]
                .map(format_millis);
        let _ = writeln!(
            out,
            "  {name} (ms): mean {mean}, p50 {p50}, p90 {p90}, p99 {p99}, p99.9 {p999}, max {max}{waiting_note}"
        );
    };
    write_latency("latency", metrics.latency_ms);
    if by_outcome.failed.is_some() {
        write_latency("  of successes", by_outcome.ok);
        write_latency("  of failures", by_outcome.failed);
    }
    write_latency("latency from scheduled start", metrics.latency_from_intended_ms);
    if let Some(outage) = metrics.longest_write_outage {
        let description = if outage.ms > 0.0 {
            let duration = format_duration((outage.ms * 1e6).round() as u64);
            let note = match run_report.startup.and_then(|startup| startup.first_success_ns) {
                _ if outage.ongoing => "; no write has succeeded since",
                Some(first_success) if outage.from_ns < first_success => "; it began during startup",
                _ => "",
            };
            format!("{duration}, from {}{note}", format_time(outage.from_ns))
        } else {
            "none".to_owned()
        };
        let _ = writeln!(out, "  longest write outage: {description}");
    }
}

fn write_own_metrics(experiment: &Experiment, metrics: &Metrics, out: &mut String) {
    if !metrics.system_series.is_empty() {
        let _ = writeln!(out, "  metrics of this system, by id:");
    }
    for (id, value) in &metrics.system_series {
        let name = labels::metric(experiment.instance().algorithm(), id);
        let note = if spells_out(&name, id) { String::new() } else { format!(" ({name})") };
        let _ = writeln!(out, "    {id}: {}{note}", format_metric(*value));
    }
}

/// Returns whether a name says no more than its id.
fn spells_out(name: &str, id: &str) -> bool {
    name.eq_ignore_ascii_case(&id.replace('_', " "))
}

/// Rounds a metric to two decimals, or to three significant digits if it is less than 1. It has no trailing zeros.
fn format_metric(value: f64) -> String {
    let rounded = if value.abs() < 1.0 { format!("{value:.2e}") } else { format!("{value:.2}") };
    rounded.parse().unwrap_or(value).to_string()
}
