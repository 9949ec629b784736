//! Transfers between accounts and reads of all of them, in Jepsen's form.
//!
//! - [`amount`]: amounts of money;
//! - [`report`]: what came of the history, in words, as JSON and as a page.

mod amount;
mod report;

use std::collections::BTreeMap;

use netsplit_checker::bank::{Bank, Rules, Wrong};

use super::Takes;
use super::clients::Clients;
use super::process::Process;
use super::record::{Type, time_of, type_of};
use super::value::Value;
use super::words::Words;
use amount::amount;

pub(super) use amount::total;
pub(super) use report::Report;

/// Wrong reads that are told one by one.
const TOLD: usize = 10;
/// Transfers of unknown outcome that are remembered.
const REMEMBERED: usize = 1_000;

/// A transfer, which may have been seen in part while it was open.
#[derive(Clone, Copy, Debug)]
struct Transfer {
    from: u32,
    to: u32,
    amount: i128,
    line: u64,
    /// Which record began it, and which one ended it.
    begin: u64,
    end: Option<u64>,
}

/// An operation that has not ended.
struct Open {
    line: u64,
    /// Which record began it.
    begin: u64,
    reads: bool,
}

/// A read that is wrong.
struct Bad {
    line: u64,
    process: Option<u64>,
    wrong: Wrong,
    balances: Vec<(u32, Option<i128>)>,
    /// The last right one before it, and its line.
    before: Option<(u64, Vec<(u32, Option<i128>)>)>,
    /// A transfer of what is missing or too much, at the same time.
    half: Option<Transfer>,
}

/// A bank's history as it comes in.
pub(super) struct Books {
    clients: Clients,
    words: Words,
    bank: Bank,
    open: BTreeMap<u64, Open>,
    transfers: Vec<Transfer>,
    right: Option<(u64, Vec<(u32, Option<i128>)>)>,
    accounts: usize,
    /// Invoked, ok, failed, of unknown outcome; reads that were answered.
    counts: [u64; 4],
    reads: u64,
    wrong: u64,
    bad: Vec<Bad>,
    /// Records so far.
    records: u64,
}

impl Books {
    /// Books of which nothing is known yet but what is expected of them.
    pub(super) fn new(total: Option<i128>, negative: bool) -> Self {
        Self {
            clients: Clients::default(),
            words: Words::default(),
            bank: Bank::new(Rules { total, negative }),
            open: BTreeMap::new(),
            transfers: Vec::new(),
            right: None,
            accounts: 0,
            counts: [0; 4],
            reads: 0,
            wrong: 0,
            bad: Vec::new(),
            records: 0,
        }
    }

    /// The balances that a read saw: by account, or in the order of the accounts.
    fn balances(&mut self, value: &Value) -> Result<Vec<(u32, Option<i128>)>, String> {
        let balance = |value: &Value| if *value == Value::Null { Ok(None) } else { amount(value).map(Some) };
        match value {
            Value::Null => Ok(Vec::new()),
            Value::Map(fields) => {
                let one = |(account, value): &(Value, Value)| {
                    Ok((self.words.number(&account_of(account)), balance(value)?))
                };
                fields.iter().map(one).collect()
            }
            Value::List(list) => {
                (0..).zip(list).map(|(account, value)| Ok((account, balance(value)?))).collect()
            }
            other => Err(format!("a read saw {}; the balance of each account is needed", other.text())),
        }
    }

    fn transfer(&mut self, value: &Value, line: u64) -> Result<Transfer, String> {
        let field = |name: &str| {
            value
                .get(name)
                .ok_or_else(|| format!("a transfer needs from, to and amount, not {}", value.text()))
        };
        let (from, to) = (account_of(field("from")?), account_of(field("to")?));
        let amount = amount(field("amount")?)?;
        Ok(Transfer {
            from: self.words.number(&from),
            to: self.words.number(&to),
            amount,
            line,
            begin: self.records,
            end: None,
        })
    }

    fn read(&mut self, process: Option<u64>, value: &Value, begin: u64, line: u64) -> Result<(), String> {
        let balances = self.balances(value)?;
        self.reads += 1;
        self.accounts = self.accounts.max(balances.len());
        let Some(wrong) = self.bank.read(&balances) else {
            self.right = Some((line, balances));
            return Ok(());
        };
        self.wrong += 1;
        if self.bad.len() < TOLD {
            let off = match (&wrong, self.bank.total()) {
                (Wrong::Total(sum), Some(total)) => sum - total,
                _ => 0,
            };
            let half = |transfer: &&Transfer| {
                off != 0 && transfer.amount.abs() == off.abs() && transfer.end.is_none_or(|end| end > begin)
            };
            let half = self.transfers.iter().rev().find(half).copied();
            self.bad.push(Bad { line, process, wrong, balances, before: self.right.clone(), half });
        }
        Ok(())
    }

    /// Forgets transfers that were over before any read began that is still open.
    fn forget(&mut self) {
        let reads = self.open.values().filter(|open| open.reads);
        let first = reads.map(|open| open.begin).min().unwrap_or(self.records);
        self.transfers.retain(|transfer| transfer.end.is_none_or(|end| end > first));
        if self.transfers.len() > REMEMBERED {
            self.transfers.remove(0);
        }
    }
}

/// An account: JSON writes numbers as the names of fields.
fn account_of(value: &Value) -> Value {
    match value {
        Value::Text(text) if text.parse::<u32>().is_ok_and(|number| number.to_string() == *text) => {
            Value::number(text.clone())
        }
        other => other.clone(),
    }
}

impl Takes for Books {
    fn take(&mut self, form: Option<&Value>, line: u64) -> Result<(), String> {
        let Some(form) = form else {
            self.clients.skipped += 1;
            return Ok(());
        };
        if !matches!(form, Value::Map(_)) {
            return Err("a record is an object".to_owned());
        }
        let process = match form.get("process") {
            None | Some(Value::Null) => None,
            process => Some(Process::of(process)?),
        };
        let reads = match form.get("f").and_then(Value::name) {
            Some("read") => Ok(true),
            Some("transfer") => Ok(false),
            f => Err(format!("f is {}; a bank has read and transfer", f.unwrap_or("missing"))),
        };
        let Some(reads) = self.clients.said(process.as_ref(), reads, line)? else { return Ok(()) };
        let kind = type_of(form.get("type"))?;
        let process = match &process {
            Some(process) => Some(self.clients.client(process, time_of(form), line)?),
            None => {
                self.clients.time(time_of(form), line);
                None
            }
        };
        let value = form.get("value").unwrap_or(&Value::Null);
        self.records += 1;
        if kind == Type::Invoke {
            self.counts[0] += 1;
            if !reads {
                let transfer = self.transfer(value, line)?;
                self.transfers.push(transfer);
            }
            if let Some(process) = process
                && let Some(open) = self.open.insert(process, Open { line, begin: self.records, reads })
            {
                let name = self.clients.processes.name(process);
                return Err(format!(
                    "process {name} begins an operation while that of line {} is open",
                    open.line
                ));
            }
            return Ok(());
        }
        let open = process.and_then(|process| self.open.remove(&process));
        if open.as_ref().is_some_and(|open| open.reads != reads) {
            return Err("this answers another operation than the process began".to_owned());
        }
        // Somebody who only keeps answers has begun just then.
        let begin = open.as_ref().map_or(self.records, |open| open.begin);
        match kind {
            Type::Ok => self.counts[1] += 1,
            Type::Fail => self.counts[2] += 1,
            Type::Info | Type::Invoke => self.counts[3] += 1,
        }
        if reads {
            if kind == Type::Ok {
                self.read(process, value, begin, line)?;
            }
        } else if kind != Type::Info
            && let Some(transfer) = self.transfers.iter_mut().find(|transfer| transfer.begin == begin)
        {
            transfer.end = Some(self.records);
        }
        self.forget();
        Ok(())
    }

    fn nothing(&self) -> Option<String> {
        (self.counts == [0; 4]).then(|| self.clients.nobody())
    }
}
