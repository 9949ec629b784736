//! Runs the checker on a history of transactions, and renders the result as text and JSON.
//!
//! The checker's *findings* list anomalies, each with *witnesses*: sets of transactions that exhibit it. An
//! anomaly rules out some consistency models, which the checker calls *levels*.

use std::fmt::Write as _;

use netsplit_checker::transactions::{
    self, Anomaly, Cases, Dependency, KeyAssumption, Level, Link, MicroOp, Object, Outcome,
    Report as Findings, RuledOut, Witness,
};
use serde_json::{Value, json};

use super::collector::{History, TransactionCounts};
use super::explain::{Explainer, define_anomaly};
use super::hints::{find_hints, no_committed_reads};
use super::html;
use crate::hints::{Hint, write_hints};
use crate::plural::counted;
use crate::report::{ModelReport, Verdict};
use crate::{Consistency, KeyOrder, Model, Options};

/// The number of witnesses per anomaly in the text report. JSON and HTML have all that the checker kept.
const MAX_TEXT_WITNESSES: usize = 3;

/// The report of the `list-append` and `rw-register` models.
pub(super) struct TransactionReport {
    pub history: History,
    pub findings: Findings,
    pub hints: Vec<Hint>,
    required_level: Level,
    max_steps: u64,
    line_count: u64,
}

impl TransactionReport {
    pub(super) fn check(history: History, options: &Options, line_count: u64) -> Self {
        let key_order = match options.key_order {
            // A read of a list already reveals the order of its versions.
            _ if history.object == Object::List => KeyAssumption::Unknown,
            None => KeyAssumption::Unknown,
            Some(KeyOrder::Sequential) => KeyAssumption::Sequential,
            Some(KeyOrder::Linearizable) => KeyAssumption::Linearizable,
        };
        let Consistency(required_level) = options.consistency;
        let check = |key_order| transactions::check(&history.transactions, key_order, options.max_steps);
        let mut findings = check(key_order);
        if let Some(implied) = KeyAssumption::implied_by(required_level)
            && history.object == Object::Register
            && findings.ruled_out.allows(required_level)
        {
            let implied_findings = check(implied);
            // These anomalies assume the required level, so they say nothing about the weaker ones.
            if !implied_findings.ruled_out.allows(required_level) {
                let ruled_out =
                    RuledOut::from_levels(&[findings.ruled_out.weakest(), vec![required_level]].concat());
                findings = Findings { ruled_out, ..implied_findings };
            }
        }
        let hints = find_hints(&history, &findings);
        Self { history, findings, hints, required_level, max_steps: options.max_steps, line_count }
    }

    /// The reason why the check cannot confirm the required level, if there is one.
    fn missing_evidence(&self) -> Option<&'static str> {
        let TransactionCounts { ok, ok_with_start, .. } = self.history.counts;
        let Findings { ruled_out, is_budget_spent, unwritten, ambiguous, .. } = &self.findings;
        // Consistent view forbids cycles with exactly one read-write dependency (G-single). If the search found a
        // cycle with several but ran out of steps, it may have overlooked a cycle with just one.
        let may_have_missed_g_single = *is_budget_spent && !ruled_out.allows(Level::SnapshotIsolation);
        // The levels after this one constrain process order or real-time order.
        let needs_start_times = self.required_level > Level::Serializable;
        Some(if ok == 0 {
            "no transaction committed"
        } else if no_committed_reads(&self.history).is_some() {
            "no committed transaction read anything"
        } else if unwritten.count + ambiguous.count > 0 {
            "some reads cannot be traced to one write"
        } else if needs_start_times && ok_with_start < ok {
            "some transactions have no known start"
        } else if self.required_level == Level::ConsistentView && may_have_missed_g_single {
            "the search reached its step limit"
        } else {
            return None;
        })
    }

    /// The one-line summary.
    pub(super) fn title(&self) -> String {
        let History { transactions, counts, .. } = &self.history;
        let key_count = transactions.key_count();
        let on_keys = if key_count == 1 { String::new() } else { format!(" on {key_count} keys") };
        let size = format!(
            "{}{on_keys}, {} with unknown outcome",
            counted(transactions.len(), "transaction"),
            counts.unknown
        );
        let anomalies =
            self.findings.anomalies.keys().map(|anomaly| anomaly.id()).collect::<Vec<_>>().join(", ");
        let level = self.required_level.id();
        match (self.verdict(), self.missing_evidence()) {
            (Verdict::Violated, _) => format!("not {level}: {anomalies}; {size}"),
            (_, Some(reason)) => format!("undecided whether {level}: {reason}; {size}"),
            (_, None) => format!("{level}: {size}"),
        }
    }

    fn write_anomaly(&self, anomaly: Anomaly, cases: &Cases, out: &mut String) {
        let frequency = match cases.count {
            1 => "once".to_owned(),
            count => format!("{count} times"),
        };
        let note = if cases.is_redundant {
            "; these transactions also appear in a more specific anomaly above"
        } else {
            ""
        };
        let _ = writeln!(out, "\n{} (found {frequency}): {}{note}", anomaly.id(), define_anomaly(anomaly));
        let shown_count = cases.witnesses.len().min(MAX_TEXT_WITNESSES);
        for (index, witness) in cases.witnesses[..shown_count].iter().enumerate() {
            if index > 0 {
                out.push('\n');
            }
            self.write_witness(witness, out);
        }
        let omitted = cases.count.saturating_sub(shown_count as u64);
        if omitted > 0 {
            let _ = writeln!(out, "  ({omitted} more)");
        }
    }

    fn write_witness(&self, witness: &Witness, out: &mut String) {
        let explainer = Explainer::new(&self.history, witness);
        for &transaction in &explainer.shown_transactions {
            let _ = writeln!(
                out,
                "  {} ({}): {}",
                explainer.label(transaction),
                explainer.describe_source(transaction),
                explainer.describe_steps(transaction).join(", ")
            );
        }
        let sentences = explainer.sentences();
        for (index, sentence) in sentences.iter().enumerate() {
            let closes_cycle = index > 0 && index + 1 == sentences.len() && explainer.omitted_count == 0;
            let _ = writeln!(out, "  => {}{sentence}", if closes_cycle { "but " } else { "" });
        }
    }

    fn anomaly_json(&self, anomaly: Anomaly, cases: &Cases) -> Value {
        // An anomaly that assumes the required level rules out only that one.
        let confirmed =
            |level: &Level| if self.findings.ruled_out.allows(*level) { self.required_level } else { *level };
        let mut levels = level_ids(anomaly.rules_out().iter().map(confirmed));
        levels.dedup();
        json!({
            "name": anomaly.id(),
            "about": define_anomaly(anomaly),
            "count": cases.count,
            "rules_out": levels,
            "beside": cases.is_redundant,
            "witnesses": cases.witnesses.iter().map(|witness| self.witness_json(witness)).collect::<Value>(),
        })
    }

    fn witness_json(&self, witness: &Witness) -> Value {
        let explainer = Explainer::new(&self.history, witness);
        let ids = &explainer.shown_transactions;
        let transactions: Value = ids.iter().map(|&id| self.transaction_json(id, &explainer)).collect();
        let reasons: Value = match witness {
            Witness::Cycle(dependencies) => dependencies
                .iter()
                .take(ids.len())
                .map(|dependency| dependency_json(dependency, &explainer))
                .collect(),
            _ => explainer.sentences().into_iter().map(|sentence| json!({ "sentence": sentence })).collect(),
        };
        json!({ "transactions": transactions, "because": reasons, "more": explainer.omitted_count })
    }

    fn transaction_json(&self, id: u32, explainer: &Explainer) -> Value {
        let History { transactions, clients, .. } = &self.history;
        let source = transactions.info(id);
        let record_type = match source.outcome {
            Outcome::Committed => "ok",
            Outcome::Failed => "fail",
            Outcome::Unknown => "info",
        };
        json!({
            "name": explainer.label(id),
            "process": source.process.map(|process| clients.names.to_json(process)),
            "invoked": source.begin,
            "completed": source.end,
            "type": record_type,
            "value": transactions.steps(id).map(|step| self.step_json(step)).collect::<Value>(),
        })
    }

    fn step_json(&self, step: MicroOp) -> Value {
        let symbols = &self.history.symbols;
        match (step, self.history.object) {
            (MicroOp::Wrote(key, element), Object::List) => {
                json!(["append", symbols.json(key), symbols.json(element)])
            }
            (MicroOp::Wrote(key, value), Object::Register) => {
                json!(["w", symbols.json(key), symbols.json(value)])
            }
            (MicroOp::Read(key, elements), Object::List) => {
                json!(["r", symbols.json(key), symbols.json_list(elements)])
            }
            (MicroOp::Read(key, result), Object::Register) => {
                json!(["r", symbols.json(key), result.first().map(|&value| symbols.json(value))])
            }
        }
    }
}

impl ModelReport for TransactionReport {
    fn verdict(&self) -> Verdict {
        if !self.findings.ruled_out.allows(self.required_level) {
            Verdict::Violated
        } else if self.missing_evidence().is_some() {
            Verdict::Undecided
        } else {
            Verdict::Holds
        }
    }

    fn to_text(&self) -> String {
        let mut out = self.title() + "\n";
        if !self.findings.anomalies.is_empty() {
            let weakest_violated = level_ids(self.findings.ruled_out.weakest()).join(", ");
            let strongest_allowed = level_ids(self.findings.ruled_out.strongest()).join(", ");
            let strongest_allowed = if strongest_allowed.is_empty() { "none" } else { &strongest_allowed };
            let _ = writeln!(out, "  ruled out: {weakest_violated}, and all stronger models");
            let _ = writeln!(out, "  strongest models not ruled out: {strongest_allowed}");
        }
        let reuses = self.history.counts.process_reuses;
        if reuses > 0 {
            let _ = writeln!(
                out,
                "  processes that continued after a transaction with an unknown outcome: {reuses}"
            );
        }
        self.history.clients.write_skipped_note(&mut out);
        if self.findings.is_budget_spent {
            out.push_str(
                "  the search for the shortest cycles reached its step limit, so shorter ones may exist\n",
            );
        }
        write_hints(&self.hints, &mut out);
        for (&anomaly, cases) in &self.findings.anomalies {
            self.write_anomaly(anomaly, cases, &mut out);
        }
        out
    }

    fn to_json(&self) -> Value {
        let History { object, transactions, clients, counts, .. } = &self.history;
        let TransactionCounts { ok, failed, unknown, process_reuses, .. } = counts;
        let model = if *object == Object::List { Model::ListAppend } else { Model::RwRegister };
        let ruled_out = self.findings.ruled_out;
        let weakest_violated = ruled_out.weakest();
        let is_violated = |level: &Level| !ruled_out.allows(*level);
        let also_violated =
            Level::all().filter(|level| is_violated(level) && !weakest_violated.contains(level));
        let anomalies: Value = self
            .findings
            .anomalies
            .iter()
            .map(|(&anomaly, cases)| self.anomaly_json(anomaly, cases))
            .collect();
        json!({
            "verdict": self.verdict().label(self.required_level.id()),
            "model": model.name(),
            "consistency": self.required_level.id(),
            "lines": self.line_count,
            "operations": { "invoked": transactions.len(), "ok": ok, "failed": failed, "unknown": unknown },
            "processes_reused": process_reuses,
            "records_skipped": clients.skipped_records,
            "keys": transactions.key_count(),
            "holds": level_ids(ruled_out.strongest()),
            "ruled_out": level_ids(ruled_out.weakest()),
            "ruled_out_with_them": level_ids(also_violated),
            "anomalies": anomalies,
            "steps": self.max_steps,
            "steps_spent": self.findings.is_budget_spent,
            "hints": self.hints.iter().map(Hint::to_json).collect::<Value>(),
        })
    }

    fn to_html(&self, history_name: &str) -> String {
        html::render(self, history_name)
    }
}

fn dependency_json(dependency: &Link, explainer: &Explainer) -> Value {
    // These are Elle's names. For example, "wr" is a write-read dependency.
    let kind = match dependency.dependency {
        Dependency::WriteRead { .. } => "wr",
        Dependency::WriteWrite { .. } => "ww",
        Dependency::ReadWrite { .. } => "rw",
        Dependency::Session => "process",
        Dependency::RealTime => "realtime",
    };
    json!({
        "from": explainer.label(dependency.from),
        "to": explainer.label(dependency.to),
        "kind": kind,
        "sentence": explainer.explain_dependency(dependency),
    })
}

fn level_ids(levels: impl IntoIterator<Item = Level>) -> Vec<&'static str> {
    levels.into_iter().map(Level::id).collect()
}
