//! `netsplit compare`: runs two variants of a scenario with the same seed, traffic and faults, or two scenarios.

use std::fmt::Write as _;

use clap::Args;
use netsplit_lab::batch::compare::{self, MetricComparison, Pair, PerRun, SettingDifference};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::design::designs;
use netsplit_lab::present::design::extend_report;
use netsplit_lab::scenario::{Compare, Scenario};
use netsplit_lab::teach::explanation::{Explainer, Question};
use netsplit_lab::{Experiment, Grade};
use serde_json::{Value, json};

use crate::args::RunOptions;
use crate::{Failure, output, progress};

/// The number of characters after which a setting's value is cut off.
const MAX_VALUE_LENGTH: usize = 80;

#[derive(Args)]
pub(crate) struct CompareArgs {
    /// The scenario of the first run: a file, a link, `gallery:ID`, or `-` for standard input.
    scenario: String,
    /// The scenario of the second run. Without it, the first scenario's `compare` field describes that run.
    #[arg(conflicts_with = "with")]
    other: Option<String>,
    /// Use this algorithm, from any pattern, for the second run. Overrides the scenario's `compare` field.
    #[arg(long, value_name = "ALGORITHM")]
    with: Option<String>,
    #[command(flatten)]
    options: RunOptions,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

impl CompareArgs {
    fn load(&self, source: &str) -> Result<Scenario, Failure> {
        let scenario = self.options.overrides.load(source)?;
        scenario
            .system
            .refuse_recording()
            .map_err(|problems| Failure::invalid_scenario(source, &problems))?;
        Ok(scenario)
    }

    /// Opens both runs, and names what sets each apart.
    fn open(&self) -> Result<(Pair, [String; 2]), Failure> {
        if let Some(other) = &self.other {
            let open = |source: &str| {
                let scenario = Scenario { branches: Vec::new(), compare: None, ..self.load(source)? };
                Experiment::open(&scenario).map_err(|problems| Failure::invalid_scenario(source, &problems))
            };
            let titles = PerRun { a: self.scenario.clone(), b: other.clone() };
            return Ok((
                Pair { a: open(&self.scenario)?, b: open(other)?, titles: titles.clone() },
                [titles.a, titles.b],
            ));
        }
        let mut scenario = self.load(&self.scenario)?;
        if let Some(algorithm) = &self.with {
            scenario.compare = Some(Compare { algorithm: Some(algorithm.clone()), ..Compare::default() });
        }
        let pair =
            Pair::open(&scenario).map_err(|problems| Failure::invalid_scenario(&self.scenario, &problems))?;
        let setups = describe_runs(&scenario, &pair);
        Ok((pair, setups))
    }
}

pub(crate) fn run(args: &CompareArgs) -> Result<(), Failure> {
    let (mut pair, [setup_a, setup_b]) = args.open()?;
    for (letter, run) in [("A", &mut pair.a), ("B", &mut pair.b)] {
        progress::simulate(run, args.options.stop_time());
        let warnings = [run.diagnostics().document_warnings(), run.diagnostics().run_warnings()].concat();
        output::print_warnings(&Vec::from_iter(warnings.iter().map(|it| format!("run {letter}: {it}"))));
    }

    let settings = pair.comparison().settings();
    let mut notes = match args.other {
        Some(_) => caveats(pair.a.document(), pair.b.document()),
        None => pair.comparison().dropped_settings(),
    };
    let missed_faults = pair.comparison().missed_faults();
    notes.extend(missed_faults.iter().flatten().cloned());
    let has_missed_fault = missed_faults.map(|missed| missed.is_some());
    let PerRun { a: title_a, b: title_b } = &pair.titles;
    let metrics = pair.comparison().rows();
    let divergence = pair.comparison().divergence();
    let verdicts = pair.comparison().verdicts();
    let [harm_a, harm_b] = [&pair.a, &pair.b].map(harm);
    if args.json {
        let outcomes: Value =
            verdicts.iter().map(|(row, [a, b])| json!({"promise": row.promise, "a": a, "b": b})).collect();
        return output::print_json(&json!({
            "a": { "title": title_a, "harm": harm_a, "report": extend_report(&pair.a, pair.a.report()) },
            "b": { "title": title_b, "harm": harm_b, "report": extend_report(&pair.b, pair.b.report()) },
            "settings": settings,
            "notes": notes,
            "differences": metrics,
            "verdicts": Vec::from_iter(verdicts.iter().map(|(row, _)| row)),
            "outcomes": outcomes,
            "diverges": divergence,
        }));
    }

    let mut rows = vec![[String::new(), "A".to_owned(), "B".to_owned(), "B compared with A".to_owned()]];
    rows.extend(metrics.iter().map(metric_row));
    for (verdict, outcomes) in verdicts {
        let [a, b] = [verdict.a, verdict.b].map(|grade| grade.map_or("-", output::grade_label).to_owned());
        rows.push([verdict.promise, a, b, describe_outcomes(outcomes, has_missed_fault).to_owned()]);
    }
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let (label_width, value_width) = (width(0), width(1).max(width(2)));
    let mut out = format!("A: {setup_a}\nB: {setup_b}\n");
    let listed_settings = settings.iter().filter(|_| args.other.is_some());
    let lines: String = listed_settings.map(describe_setting).chain(notes).map(|line| line + "\n").collect();
    if args.other.is_some() || !lines.is_empty() {
        let _ = writeln!(out, "{lines}");
    }
    for [label, a, b, difference] in &rows {
        let line = format!("  {label:<label_width$}  {a:>value_width$}  {b:>value_width$}  {difference}");
        let _ = writeln!(out, "{}", line.trim_end());
    }
    for (letter, harm) in [("A", harm_a), ("B", harm_b)] {
        out.extend(harm.map(|harm| format!("Harm in {letter}: {}.\n", harm.trim_end_matches('.'))));
    }
    match &divergence {
        Some(divergence) if divergence.a.is_empty() != divergence.b.is_empty() => {
            let shorter = if divergence.a.is_empty() { "A" } else { "B" };
            let _ = write!(out, "The two runs have the same events until {shorter} ends.");
        }
        Some(divergence) => out.push_str(&compare::describe_divergence(divergence)),
        None => out.push_str("The two runs are identical."),
    }
    output::print_line(&output::printable(&out))
}

/// The headline that `netsplit explain` has for a run, if the run has faults or actions.
fn harm(run: &Experiment) -> Option<String> {
    let scenario = Some(run.document()).filter(|it| !it.faults.is_empty() || !it.actions.is_empty())?;
    Some(Explainer::new(scenario, &Question::Worst, run.now()).ok()?.explanation().headline.clone())
}

/// Says which runs violated a property, or left it undecided.
fn describe_outcomes(
    outcomes: [Option<Grade>; 2],
    [a_missed_fault, b_missed_fault]: [bool; 2],
) -> &'static str {
    use Grade::{Kept, Undecided};
    match outcomes {
        [None | Some(Kept), None | Some(Kept)] => "",
        [Some(Undecided), Some(Undecided)] => "undecided in both",
        [Some(Undecided), None | Some(Kept)] => "undecided in A",
        [None | Some(Kept), Some(Undecided)] => "undecided in B",
        [_, None | Some(Kept)] if b_missed_fault => "violated in A, but B did not get every fault",
        [None | Some(Kept), _] if a_missed_fault => "violated in B, but A did not get every fault",
        [_, None | Some(Kept)] => "violated only in A",
        [None | Some(Kept), _] => "violated only in B",
        [_, Some(Undecided)] => "violated in A, undecided in B",
        [Some(Undecided), _] => "undecided in A, violated in B",
        _ => "violated in both",
    }
}

/// The reasons, other than the systems, why the results can differ.
fn caveats(a: &Scenario, b: &Scenario) -> Vec<String> {
    let caveats = [
        (a.seed.value() != b.seed.value(), "The seeds differ, so some differences may be due to chance."),
        (a.duration != b.duration, "The durations differ, so compare rates instead of counts."),
        (a.faults != b.faults, "The faults differ, so the systems do not face the same failures."),
    ];
    caveats.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text.to_owned()).collect()
}

fn describe_setting(setting: &SettingDifference) -> String {
    let [a, b] = [&setting.a, &setting.b].map(|value| {
        let text = match value {
            Value::Null => "not set".to_owned(),
            Value::String(text) => text.replace('\n', " "),
            _ => value.to_string(),
        };
        match text.char_indices().nth(MAX_VALUE_LENGTH) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    });
    match (&setting.a, &setting.b) {
        (Value::Object(_), Value::Null) => format!("  {}: only in A, {a}", setting.name),
        (Value::Null, Value::Object(_)) => format!("  {}: only in B, {b}", setting.name),
        _ => format!("  {}: {a} in A, {b} in B", setting.name),
    }
}

/// The cells of a metric's row. Counts have no decimals.
fn metric_row(metric: &MetricComparison) -> [String; 4] {
    let is_count =
        metric.unit.is_empty() && metric.a.iter().chain(&metric.b).all(|value| value.fract() == 0.0);
    let decimals = if is_count { 0 } else { 2 };
    let [a, b] = [metric.a, metric.b]
        .map(|value| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.decimals$}")));
    let unit = if metric.unit.is_empty() { String::new() } else { format!(" ({})", metric.unit) };
    [metric.label.clone() + &unit, a, b, metric.relative_change.clone()]
}

/// Names what sets each run apart: its title, and its values of the settings that `compare` changes.
fn describe_runs(scenario: &Scenario, pair: &Pair) -> [String; 2] {
    let compare = scenario.compare.clone().unwrap_or_default();
    let describe = |run: &Experiment, title: &String, letter: &str, branch: Option<String>| {
        let document = run.document();
        let mut facts = if title == letter { Vec::new() } else { vec![title.clone()] };
        facts.extend(branch);
        let declared = catalog().algorithm(&document.system.pattern, &document.system.algorithm);
        if compare.nodes.is_some()
            && let Some(declared) = declared
        {
            facts.push(format!("nodes = {}", declared.node_count(document)));
        }
        let mut params = run.document().design().unwrap_or_default().params(designs());
        if params.is_empty() {
            params = declared.map(|declared| declared.params.clone()).unwrap_or_default();
        }
        for param in params.iter().filter(|param| compare.params.contains_key(&param.id)) {
            let value = document.system.params.get(&param.id).unwrap_or(&param.default);
            facts.push(format!("{} = {value}", param.id));
        }
        if facts.is_empty() { "the scenario as it is".to_owned() } else { facts.join(", ") }
    };
    let branch = compare.branch.as_ref().map(|name| format!("the branch \"{name}\""));
    [describe(&pair.a, &pair.titles.a, "A", None), describe(&pair.b, &pair.titles.b, "B", branch)]
}
