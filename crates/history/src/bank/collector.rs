//! Checks each read of a bank history as it arrives.
//!
//! Transfers do not affect the verdict. They are tracked only to explain a wrong total: if the difference equals
//! the amount of a concurrent transfer, the read probably saw the debit without the credit, or the reverse.

use std::collections::BTreeMap;

use netsplit_checker::bank::{Bank, Rules, Violation};

use super::amount::parse_amount;
use super::report::BankReport;
use crate::parse::Value;
use crate::record::{self, Clients, Collector, Process, RecordType, Symbols};
use crate::{Options, Report};

/// The number of invalid reads that the report describes in detail.
const MAX_REPORTED_READS: usize = 10;

/// The number of transfers that are tracked. Those with an unknown outcome would otherwise pile up forever.
const MAX_TRACKED_TRANSFERS: usize = 1_000;

/// An account's id and its balance in billionths. The balance is `None` if the read returned null for it.
pub(super) type Balance = (u32, Option<i128>);

/// The [`Collector`] for the `bank` model.
pub(crate) struct BankCollector {
    pub(super) clients: Clients,
    pub(super) symbols: Symbols,
    pub(super) checker: Bank,
    pub(super) counts: Counts,
    /// The first [`MAX_REPORTED_READS`] invalid reads.
    pub(super) invalid_reads: Vec<InvalidRead>,
    /// The pending operation of each process.
    pending: BTreeMap<u64, PendingOperation>,
    /// Transfers that may overlap a pending or future read.
    recent_transfers: Vec<Transfer>,
    last_valid_read: Option<Snapshot>,
    /// The number of client records so far, which serves as a clock. Lines would not do, because several records
    /// can share one.
    position: u64,
}

/// Statistics for the report.
#[derive(Clone, Copy, Default)]
pub(super) struct Counts {
    pub invoked: u64,
    pub ok: u64,
    pub failed: u64,
    pub unknown: u64,
    pub successful_reads: u64,
    pub invalid_reads: u64,
    /// The largest number of accounts in any read.
    pub accounts: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Function {
    Read,
    Transfer,
}

/// An operation that has been invoked but has not completed.
struct PendingOperation {
    function: Function,
    line: u64,
    start_position: u64,
}

/// A transfer between two accounts.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    pub from: u32,
    pub to: u32,
    pub amount: i128,
    /// The line of the invocation.
    pub line: u64,
    start_position: u64,
    /// `None` while the transfer is pending, or if its outcome is unknown.
    end_position: Option<u64>,
}

impl Transfer {
    fn ends_after(&self, position: u64) -> bool {
        self.end_position.is_none_or(|end| end > position)
    }
}

/// The balances that one read returned.
#[derive(Clone)]
pub(super) struct Snapshot {
    /// The line of the completion.
    pub line: u64,
    pub balances: Vec<Balance>,
}

/// A read that violates one of the bank's invariants.
pub(super) struct InvalidRead {
    pub process: Option<u64>,
    pub violation: Violation,
    pub snapshot: Snapshot,
    /// The most recent valid read before this one, for comparison.
    pub last_valid: Option<Snapshot>,
    /// A concurrent transfer whose amount equals the error in the total.
    pub suspect_transfer: Option<Transfer>,
}

impl BankCollector {
    pub(crate) fn new(options: &Options) -> Self {
        let total = options.total.map(|total| total.billionths);
        Self {
            clients: Clients::default(),
            symbols: Symbols::default(),
            checker: Bank::new(Rules { total, negative: options.allow_negative }),
            counts: Counts::default(),
            invalid_reads: Vec::new(),
            pending: BTreeMap::new(),
            recent_transfers: Vec::new(),
            last_valid_read: None,
            position: 0,
        }
    }

    fn invoke(
        &mut self,
        process: Option<u64>,
        function: Function,
        value: &Value,
        line: u64,
    ) -> Result<(), String> {
        self.counts.invoked += 1;
        if function == Function::Transfer {
            let transfer = self.parse_transfer(value, line)?;
            self.recent_transfers.push(transfer);
        }
        let Some(process) = process else { return Ok(()) };
        match self.pending.insert(process, PendingOperation { function, line, start_position: self.position })
        {
            None => Ok(()),
            Some(previous) => Err(format!(
                "process {} invokes an operation while its operation on line {} is still pending",
                self.clients.names.name(process),
                previous.line
            )),
        }
    }

    fn complete(
        &mut self,
        process: Option<u64>,
        record_type: RecordType,
        function: Function,
        value: &Value,
        line: u64,
    ) -> Result<(), String> {
        let start_position = match process.and_then(|process| self.pending.remove(&process)) {
            Some(pending) if pending.function == function => pending.start_position,
            Some(_) => {
                return Err("the f field of this completion does not match its pending invocation".to_owned());
            }
            // Some histories record only completions. Such an operation is treated as instantaneous.
            None => self.position,
        };
        match record_type {
            RecordType::Ok => self.counts.ok += 1,
            RecordType::Fail => self.counts.failed += 1,
            RecordType::Info | RecordType::Invoke => self.counts.unknown += 1,
        }
        match (function, record_type) {
            (Function::Read, RecordType::Ok) => {
                let balances = self.parse_balances(value)?;
                self.check_read(process, Snapshot { line, balances }, start_position);
            }
            (Function::Transfer, RecordType::Ok | RecordType::Fail) => {
                let mut transfers = self.recent_transfers.iter_mut();
                if let Some(transfer) = transfers.find(|transfer| transfer.start_position == start_position) {
                    transfer.end_position = Some(self.position);
                }
            }
            _ => {}
        }
        self.prune_transfers();
        Ok(())
    }

    fn check_read(&mut self, process: Option<u64>, snapshot: Snapshot, start_position: u64) {
        self.counts.successful_reads += 1;
        self.counts.accounts = self.counts.accounts.max(snapshot.balances.len());
        let Some(violation) = self.checker.read(&snapshot.balances) else {
            self.last_valid_read = Some(snapshot);
            return;
        };
        self.counts.invalid_reads += 1;
        if self.invalid_reads.len() < MAX_REPORTED_READS {
            let suspect_transfer = self.find_suspect_transfer(&violation, start_position);
            let last_valid = self.last_valid_read.clone();
            self.invalid_reads.push(InvalidRead {
                process,
                violation,
                snapshot,
                last_valid,
                suspect_transfer,
            });
        }
    }

    /// Finds the latest transfer that overlaps a read and whose amount equals the error in the read's total.
    fn find_suspect_transfer(&self, violation: &Violation, read_start: u64) -> Option<Transfer> {
        let Violation::Total(observed_total) = violation else { return None };
        let difference = (observed_total - self.checker.total()?).abs();
        let is_suspect =
            |transfer: &Transfer| transfer.amount.abs() == difference && transfer.ends_after(read_start);
        self.recent_transfers.iter().copied().rfind(is_suspect)
    }

    /// Drops the transfers that ended before the oldest pending read began.
    fn prune_transfers(&mut self) {
        let pending_reads = self.pending.values().filter(|pending| pending.function == Function::Read);
        let oldest_start = pending_reads.map(|read| read.start_position).min().unwrap_or(self.position);
        self.recent_transfers.retain(|transfer| transfer.ends_after(oldest_start));
        if self.recent_transfers.len() > MAX_TRACKED_TRANSFERS {
            self.recent_transfers.remove(0);
        }
    }

    /// Parses a read's result: either a map from account to balance, or a list of balances indexed by account.
    fn parse_balances(&mut self, value: &Value) -> Result<Vec<Balance>, String> {
        let parse_balance =
            |balance: &Value| if balance.is_null() { Ok(None) } else { parse_amount(balance).map(Some) };
        match value {
            Value::Null => Ok(Vec::new()),
            Value::Map(entries) => entries
                .iter()
                .map(|(account, balance)| Ok((self.account_id(account), parse_balance(balance)?)))
                .collect(),
            Value::List(balances) => {
                (0..).zip(balances).map(|(account, balance)| Ok((account, parse_balance(balance)?))).collect()
            }
            other => {
                Err(format!("a read returned {}; expected the balance of each account", other.to_text()))
            }
        }
    }

    fn parse_transfer(&mut self, value: &Value, line: u64) -> Result<Transfer, String> {
        let field = |name: &str| {
            value.get(name).ok_or_else(|| {
                format!(
                    "a transfer needs the fields from, to and amount, but its value is {}",
                    value.to_text()
                )
            })
        };
        Ok(Transfer {
            from: self.account_id(field("from")?),
            to: self.account_id(field("to")?),
            amount: parse_amount(field("amount")?)?,
            line,
            start_position: self.position,
            end_position: None,
        })
    }

    /// Interns an account. The keys of a JSON object must be strings, so `"7"` is the same account as `7`.
    fn account_id(&mut self, account: &Value) -> u32 {
        match account {
            Value::String(text) if text.parse::<u32>().is_ok_and(|number| number.to_string() == *text) => {
                self.symbols.intern(&Value::number(text.clone()))
            }
            other => self.symbols.intern(other),
        }
    }
}

impl Collector for BankCollector {
    fn add_record(&mut self, record: &Value, line: u64) -> Result<(), String> {
        let process = Process::optional(record)?;
        let function = match record::function_name(record) {
            Some("read") => Ok(Function::Read),
            Some("transfer") => Ok(Function::Transfer),
            name => {
                Err(format!("f is {}; the bank model supports read and transfer", name.unwrap_or("missing")))
            }
        };
        let Some(function) = self.clients.filter_operation(process.as_ref(), function, line)? else {
            return Ok(());
        };
        let record_type = RecordType::from_record(record)?;
        let process = self.clients.register_optional(process.as_ref(), record::time(record), line)?;
        let value = record::value(record);
        self.position += 1;
        if record_type == RecordType::Invoke {
            self.invoke(process, function, value, line)
        } else {
            self.complete(process, record_type, function, value, line)
        }
    }

    fn clients(&mut self) -> &mut Clients {
        &mut self.clients
    }

    fn is_empty(&self) -> bool {
        self.position == 0
    }

    fn finish(mut self, _: &Options, line_count: u64) -> Report {
        let counts = &mut self.counts;
        // A history that records only completions has fewer invocations than operations.
        counts.invoked = counts.invoked.max(counts.ok + counts.failed + counts.unknown);
        counts.unknown += self.pending.len() as u64;
        Report::new(BankReport::new(self, line_count))
    }
}
