//! Renders the result of a bank check as text, JSON and HTML.

use std::fmt::Write as _;

use netsplit_checker::bank::Violation;
use serde_json::{Map, Value, json};

use super::amount::format_amount;
use super::collector::{BankCollector, Counts, InvalidRead, Snapshot, Transfer};
use crate::Model;
use crate::hints::{Hint, NOTHING_OBSERVED, write_hints};
use crate::html::{escape, page};
use crate::plural::counted;
use crate::record::{Clients, Symbols};
use crate::report::{ModelReport, Verdict};

/// The content of a table cell that has no value.
const EMPTY_CELL: &str = "–";

pub(super) struct BankReport {
    clients: Clients,
    symbols: Symbols,
    counts: Counts,
    expected_total: Option<i128>,
    invalid_reads: Vec<InvalidRead>,
    line_count: u64,
    hints: Vec<Hint>,
}

impl BankReport {
    pub(super) fn new(collector: BankCollector, line_count: u64) -> Self {
        let BankCollector { clients, symbols, checker, counts, invalid_reads, .. } = collector;
        let hints = Hint::general(&clients.time_order, counts.accounts as u64);
        Self { clients, symbols, counts, expected_total: checker.total(), invalid_reads, line_count, hints }
    }

    /// The one-line summary.
    fn title(&self) -> String {
        let Counts { successful_reads, invalid_reads, accounts, .. } = self.counts;
        let total = self
            .expected_total
            .map_or_else(String::new, |total| format!(", expected total {}", format_amount(total)));
        let size =
            format!("{} of {}{total}", counted(successful_reads, "read"), counted(accounts, "account"));
        match self.verdict() {
            Verdict::Holds => format!("balanced: {size}"),
            Verdict::Violated => format!("not balanced: {}; {size}", counted(invalid_reads, "invalid read")),
            Verdict::Undecided => format!("undecided: {NOTHING_OBSERVED}; {size}"),
        }
    }

    /// Explains what is wrong with a read.
    fn explain(&self, read: &InvalidRead) -> String {
        let list = |accounts: &[u32]| {
            accounts.iter().map(|&account| self.symbols.display(account)).collect::<Vec<_>>().join(", ")
        };
        match &read.violation {
            Violation::Accounts(accounts) => {
                format!("accounts that were not in the first read: {}", list(accounts))
            }
            Violation::Missing(accounts) => format!("missing balance for {}", list(accounts)),
            Violation::Negative(accounts) => {
                format!(
                    "negative balance for {} (pass --allow-negative if overdrafts are allowed)",
                    list(accounts)
                )
            }
            Violation::Total(observed_total) => {
                self.explain_wrong_total(*observed_total, read.suspect_transfer)
            }
        }
    }

    fn explain_wrong_total(&self, observed_total: i128, suspect_transfer: Option<Transfer>) -> String {
        let expected_total = self.expected_total.unwrap_or(0);
        let mut text = format!(
            "the balances sum to {}, which is {} {} than {}",
            format_amount(observed_total),
            format_amount((observed_total - expected_total).abs()),
            if observed_total > expected_total { "more" } else { "less" },
            format_amount(expected_total)
        );
        if let Some(transfer) = suspect_transfer {
            let _ = write!(
                text,
                "; the read may have seen only one side of the transfer of {} from {} to {} (line {})",
                format_amount(transfer.amount),
                self.symbols.display(transfer.from),
                self.symbols.display(transfer.to),
                transfer.line
            );
        }
        text
    }

    /// Returns a suffix such as ` (process 3)`, which is empty if the read has no process.
    fn process_suffix(&self, read: &InvalidRead) -> String {
        read.process
            .map_or_else(String::new, |process| format!(" (process {})", self.clients.names.name(process)))
    }

    fn balances_text(&self, snapshot: &Snapshot) -> String {
        let entries = snapshot.balances.iter().map(|&(account, balance)| {
            let balance = balance.map_or_else(|| "null".to_owned(), format_amount);
            format!("{} {balance}", self.symbols.display(account))
        });
        entries.collect::<Vec<_>>().join(", ")
    }

    fn read_json(&self, read: &InvalidRead) -> Value {
        let mut balances = Map::new();
        for &(account, balance) in &read.snapshot.balances {
            balances.insert(self.symbols.display(account), balance.map_or(Value::Null, amount_json));
        }
        json!({
            "line": read.snapshot.line,
            "process": read.process.map(|process| self.clients.names.to_json(process)),
            "kind": violation_id(&read.violation),
            "balances": balances,
            "sentence": self.explain(read),
        })
    }

    /// Writes a table that compares an invalid read with the last valid one, and highlights the differences.
    fn write_read_html(&self, read: &InvalidRead, out: &mut String) {
        let line = read.snapshot.line;
        let last_valid = read.last_valid.as_ref();
        let cell = |amount: Option<i128>| amount.map_or_else(|| EMPTY_CELL.to_owned(), format_amount);
        let _ = writeln!(
            out,
            "<h2>Line {line}{}</h2>\n<p>{}</p>\n<table><tr><th>Account<th>Last valid read (line {})<th>Invalid read (line {line})</tr>",
            escape(&self.process_suffix(read)),
            escape(&self.explain(read)),
            last_valid.map_or_else(|| EMPTY_CELL.to_owned(), |snapshot| snapshot.line.to_string())
        );
        for &(account, balance) in &read.snapshot.balances {
            let previous_balance = last_valid.and_then(|snapshot| balance_of(snapshot, account));
            // The style sheet shows `last` in the color for errors.
            let class = if previous_balance == balance { "" } else { " class=\"last\"" };
            let _ = writeln!(
                out,
                "<tr><td>{}<td>{}<td{class}>{}</tr>",
                escape(&self.symbols.display(account)),
                cell(previous_balance),
                cell(balance)
            );
        }
        let _ = writeln!(
            out,
            "<tr><th>Together<th>{}<th>{}</tr></table>",
            cell(last_valid.map(total_of)),
            format_amount(total_of(&read.snapshot))
        );
    }
}

impl ModelReport for BankReport {
    fn verdict(&self) -> Verdict {
        match self.counts {
            Counts { invalid_reads: 1.., .. } => Verdict::Violated,
            Counts { accounts: 0, .. } => Verdict::Undecided,
            _ => Verdict::Holds,
        }
    }

    fn to_text(&self) -> String {
        let mut out = self.title() + "\n";
        self.clients.write_skipped_note(&mut out);
        write_hints(&self.hints, &mut out);
        for read in &self.invalid_reads {
            let line = read.snapshot.line;
            let _ = writeln!(out, "\nline {line}{}: {}", self.process_suffix(read), self.explain(read));
            if let Some(last_valid) = &read.last_valid {
                let _ = writeln!(
                    out,
                    "  last valid read (line {}): {}",
                    last_valid.line,
                    self.balances_text(last_valid)
                );
            }
            let _ = writeln!(out, "  invalid read (line {line}): {}", self.balances_text(&read.snapshot));
        }
        let omitted = self.counts.invalid_reads - self.invalid_reads.len() as u64;
        if omitted > 0 {
            let _ = writeln!(out, "\n({omitted} more)");
        }
        out
    }

    fn to_json(&self) -> Value {
        let Counts { invoked, ok, failed, unknown, .. } = self.counts;
        json!({
            "verdict": self.verdict().label("balanced"),
            "model": Model::Bank.name(),
            "lines": self.line_count,
            "operations": { "invoked": invoked, "ok": ok, "failed": failed, "unknown": unknown },
            "records_skipped": self.clients.skipped_records,
            "reads": self.counts.successful_reads,
            "accounts": self.counts.accounts,
            "total": self.expected_total.map(amount_json),
            "reads_violated": self.counts.invalid_reads,
            "violations": self.invalid_reads.iter().map(|read| self.read_json(read)).collect::<Value>(),
            "hints": self.hints.iter().map(Hint::to_json).collect::<Value>(),
        })
    }

    fn to_html(&self, history_name: &str) -> String {
        let mut body = String::new();
        for read in &self.invalid_reads {
            self.write_read_html(read, &mut body);
        }
        page(&self.title(), history_name, &self.hints, &body)
    }
}

/// The name that Jepsen and Elle use for this kind of violation.
fn violation_id(violation: &Violation) -> &'static str {
    match violation {
        Violation::Accounts(_) => "unexpected-key",
        Violation::Missing(_) => "nil-balance",
        Violation::Total(_) => "wrong-total",
        Violation::Negative(_) => "negative-value",
    }
}

fn amount_json(amount: i128) -> Value {
    serde_json::from_str(&format_amount(amount)).unwrap_or(Value::Null)
}

fn balance_of(snapshot: &Snapshot, account: u32) -> Option<i128> {
    snapshot.balances.iter().find(|(other, _)| *other == account).and_then(|(_, balance)| *balance)
}

fn total_of(snapshot: &Snapshot) -> i128 {
    snapshot.balances.iter().filter_map(|(_, balance)| *balance).sum()
}
