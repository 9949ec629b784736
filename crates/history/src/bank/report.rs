//! The verdict on a bank, in words, as JSON and as a page.

use std::fmt::Write as _;

use netsplit_checker::bank::Wrong;
use serde_json::json;

use super::super::Tells;
use super::super::hints::{self, Hint};
use super::super::picture::{escape, frame};
use super::amount::shown;
use super::{Bad, Books};

/// The verdict on a bank.
pub(in super::super) struct Report<'a> {
    of: &'a Books,
    lines: u64,
    hints: Vec<Hint>,
}

impl<'a> Report<'a> {
    /// Of a history of so many lines.
    pub(in super::super) fn new(of: &'a Books, lines: u64) -> Self {
        let mut hints: Vec<Hint> = hints::times(&of.clients.times).into_iter().collect();
        if of.reads == 0 {
            hints.push(hints::nothing_seen());
        }
        Self { of, lines, hints }
    }

    fn title(&self) -> String {
        let Books { reads, wrong, accounts, bank, .. } = self.of;
        let total = bank.total().map_or_else(String::new, |total| format!(", {} together", shown(total)));
        let about = format!("{reads} reads of {accounts} accounts{total}");
        if *wrong == 0 {
            format!("balanced: {about}")
        } else {
            format!("not balanced: {wrong} reads are wrong; {about}")
        }
    }

    fn account(&self, account: u32) -> String {
        self.of.words.plain(account)
    }

    /// What is wrong with a read.
    fn sentence(&self, bad: &Bad) -> String {
        let accounts =
            |all: &[u32]| all.iter().map(|account| self.account(*account)).collect::<Vec<_>>().join(", ");
        match &bad.wrong {
            Wrong::Accounts(all) => {
                format!("it has accounts that the first read did not have: {}", accounts(all))
            }
            Wrong::Missing(all) => format!("there is no balance of {}", accounts(all)),
            Wrong::Negative(all) => format!("below zero: {} (--allow-negative allows that)", accounts(all)),
            Wrong::Total(sum) => {
                let total = self.of.bank.total().unwrap_or(0);
                let (off, more) = ((sum - total).abs(), if *sum > total { "more" } else { "less" });
                let half = bad.half.map_or_else(String::new, |half| {
                    let (from, to) = (self.account(half.from), self.account(half.to));
                    let (line, amount) = (half.line, shown(half.amount));
                    format!("; as if one half had been seen of the transfer of {amount} from {from} to {to} (line {line})")
                });
                format!("together {}, {} {more} than {}{half}", shown(*sum), shown(off), shown(total))
            }
        }
    }

    fn process(&self, bad: &Bad) -> String {
        bad.process.map_or_else(String::new, |process| {
            format!(" (process {})", self.of.clients.processes.name(process))
        })
    }
}

/// Elle's and Jepsen's name for what is wrong.
fn kind(wrong: &Wrong) -> &'static str {
    match wrong {
        Wrong::Accounts(_) => "unexpected-key",
        Wrong::Missing(_) => "nil-balance",
        Wrong::Total(_) => "wrong-total",
        Wrong::Negative(_) => "negative-value",
    }
}

impl Tells for Report<'_> {
    fn verdict(&self) -> &str {
        if self.of.wrong > 0 { "violated" } else { "balanced" }
    }

    fn words(&self) -> String {
        let mut out = self.title() + "\n";
        if self.of.clients.skipped > 0 {
            let _ =
                writeln!(out, "  {} records are no client's and were passed over", self.of.clients.skipped);
        }
        for hint in &self.hints {
            let _ = writeln!(out, "  hint: {}", hint.sentence);
        }
        for bad in &self.of.bad {
            let _ = writeln!(out, "\nline {}{}: {}", bad.line, self.process(bad), self.sentence(bad));
            let balance = |(account, balance): &(u32, Option<i128>)| {
                format!("{} {}", self.account(*account), balance.map_or_else(|| "null".to_owned(), shown))
            };
            let all = |balances: &[_]| balances.iter().map(balance).collect::<Vec<_>>().join(", ");
            if let Some((line, before)) = &bad.before {
                let _ = writeln!(out, "  line {line} was right: {}", all(before));
            }
            let _ = writeln!(out, "  line {} is not: {}", bad.line, all(&bad.balances));
        }
        if self.of.wrong > self.of.bad.len() as u64 {
            let _ = writeln!(out, "\n({} more)", self.of.wrong - self.of.bad.len() as u64);
        }
        out
    }

    fn json(&self) -> serde_json::Value {
        let number = |amount: i128| serde_json::from_str(&shown(amount)).unwrap_or(serde_json::Value::Null);
        let violation = |bad: &Bad| {
            let balances: serde_json::Map<String, serde_json::Value> = bad
                .balances
                .iter()
                .map(|(account, balance)| {
                    (self.account(*account), balance.map_or(serde_json::Value::Null, number))
                })
                .collect();
            json!({
                "line": bad.line,
                "process": bad.process.map(|process| self.of.clients.processes.json(process)),
                "kind": kind(&bad.wrong),
                "balances": balances,
                "sentence": self.sentence(bad),
            })
        };
        let [invoked, ok, failed, unknown] = self.of.counts;
        json!({
            "verdict": Tells::verdict(self),
            "model": "bank",
            "lines": self.lines,
            "operations": {
                "invoked": invoked.max(ok + failed + unknown), "ok": ok, "failed": failed, "unknown": unknown + self.of.open.len() as u64,
            },
            "records_skipped": self.of.clients.skipped,
            "reads": self.of.reads,
            "accounts": self.of.accounts,
            "total": self.of.bank.total().map(number),
            "reads_violated": self.of.wrong,
            "violations": self.of.bad.iter().map(violation).collect::<Vec<_>>(),
            "hints": self.hints.iter().map(Hint::json).collect::<Vec<_>>(),
        })
    }

    fn page(&self, name: &str) -> String {
        let mut out = String::new();
        for bad in &self.of.bad {
            let _ = writeln!(
                out,
                "<h2>Line {}{}</h2>\n<p>{}</p>\n<table><tr><th>Account<th>Before, in line {}<th>In line {}</tr>",
                bad.line,
                escape(&self.process(bad)),
                escape(&self.sentence(bad)),
                bad.before.as_ref().map_or_else(|| "–".to_owned(), |(line, _)| line.to_string()),
                bad.line
            );
            for (account, balance) in &bad.balances {
                let before = bad
                    .before
                    .iter()
                    .flat_map(|(_, all)| all)
                    .find(|(of, _)| of == account)
                    .and_then(|(_, it)| *it);
                let text = |balance: Option<i128>| balance.map_or_else(|| "–".to_owned(), shown);
                let class = if before == *balance { "" } else { " class=\"last\"" };
                let _ = writeln!(
                    out,
                    "<tr><td>{}<td>{}<td{class}>{}</tr>",
                    escape(&self.account(*account)),
                    text(before),
                    text(*balance)
                );
            }
            let sum =
                |all: &[(u32, Option<i128>)]| shown(all.iter().filter_map(|(_, balance)| *balance).sum());
            let before = bad.before.as_ref().map_or_else(|| "–".to_owned(), |(_, all)| sum(all));
            let _ = writeln!(out, "<tr><th>Together<th>{before}<th>{}</tr></table>", sum(&bad.balances));
        }
        frame(&self.title(), name, &self.hints, &out)
    }
}
