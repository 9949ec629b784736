//! A history of transactions as it comes in.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use netsplit_checker::transactions::{Did, Object, Outcome, Steps, Transactions, Twice};

use super::super::Takes;
use super::super::clients::Clients;
use super::super::process::Process;
use super::super::record::{Type, time_of, type_of};
use super::super::value::Value;
use super::super::words::Words;
use super::steps;

/// How many transactions there are.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    pub ok: u64,
    pub failed: u64,
    pub unknown: u64,
    /// Of those that are ok, the ones that a process was seen to begin.
    pub timed: u64,
    /// Begun by a process that already had one of unknown outcome.
    pub reused: u64,
}

/// A transaction that has not ended.
struct Open {
    transaction: u32,
    line: u64,
    /// What it asked, where nobody said who it was.
    asked: Option<Value>,
}

pub(in super::super) struct Reading {
    pub(super) object: Object,
    initial: Value,
    pub(super) clients: Clients,
    pub(super) words: Words,
    pub(super) history: Transactions,
    pub(super) counts: Counts,
    open: BTreeMap<u64, Open>,
    /// Open ones of processes without a name.
    nameless: VecDeque<Open>,
    in_doubt: BTreeSet<u64>,
    steps: Steps,
}

impl Reading {
    /// One that knows nothing yet; `initial` is what registers hold initially.
    pub(in super::super) fn new(object: Object, initial: Value) -> Self {
        let (mut words, mut history) = (Words::default(), Transactions::new(object));
        if object == Object::Register {
            history = history.initially(words.number(&initial));
        }
        Self {
            object,
            initial,
            clients: Clients::default(),
            words,
            history,
            counts: Counts::default(),
            open: BTreeMap::new(),
            nameless: VecDeque::new(),
            in_doubt: BTreeSet::new(),
            steps: Steps::default(),
        }
    }

    /// What registers hold initially, as JSON.
    pub(super) fn initially(&self) -> String {
        self.initial.text()
    }

    /// Reads the steps of a record, if it has some.
    fn steps(&mut self, form: &Value, kind: Type) -> Result<bool, String> {
        let value = form.get("value").unwrap_or(&Value::Null);
        let answered = kind == Type::Ok;
        let read = steps::read(value, self.object, &self.initial, answered, &mut self.words, &mut self.steps);
        let f = form.get("f").and_then(Value::name).filter(|f| *f != "txn");
        match (read, f) {
            (Ok(()), None) => Ok(*value != Value::Null),
            (Ok(()), Some(_)) if *value != Value::Null => Ok(true),
            (_, Some(f)) => Err(format!("f is {f:?}; a transaction is \"txn\"")),
            // With what was not answered may stand a reason.
            (Err(_), None) if matches!(kind, Type::Fail | Type::Info) => {
                self.steps.clear();
                Ok(false)
            }
            (Err(why), None) => Err(why),
        }
    }

    fn begin(&mut self, process: Option<u64>, form: &Value, line: u64) -> Result<(), String> {
        if let Some(Open { line, .. }) = process.and_then(|process| self.open.get(&process)) {
            return Err(format!(
                "process {} begins a transaction while that of line {line} is open",
                self.clients.processes.name(process.unwrap_or_default())
            ));
        }
        let begun = match process {
            Some(_) => self.history.begin(process, &self.steps, line),
            // Of equal ones nobody knows which is answered first: when they began says nothing.
            None => self.history.whole(None, Outcome::Unknown, &self.steps, line),
        };
        let transaction = begun.map_err(|twice| self.twice(twice))?;
        match process {
            Some(process) => {
                // One that goes on after an unknown outcome is another one by now: that one stays in doubt.
                self.counts.reused += u64::from(self.in_doubt.remove(&process));
                self.open.insert(process, Open { transaction, line, asked: None });
            }
            None => {
                let asked = form.get("value").cloned();
                self.nameless.push_back(Open { transaction, line, asked });
            }
        }
        Ok(())
    }

    fn end(
        &mut self,
        process: Option<u64>,
        kind: Type,
        said: bool,
        form: &Value,
        line: u64,
    ) -> Result<(), String> {
        let outcome = match kind {
            Type::Ok => Outcome::Done,
            Type::Fail => Outcome::Failed,
            Type::Info | Type::Invoke => Outcome::Unknown,
        };
        let open = match process {
            Some(process) => self.open.remove(&process),
            None => {
                let value = form.get("value").unwrap_or(&Value::Null);
                let fits = |open: &Open| open.asked.as_ref().is_none_or(|asked| answers(value, asked));
                let mut places = (0..self.nameless.len()).filter(|place| fits(&self.nameless[*place]));
                // One that does not say what it did is only known to belong to the last one that is left.
                let place = places.next().filter(|_| said || places.next().is_none());
                place.and_then(|place| self.nameless.remove(place))
            }
        };
        if let (Some(open), Outcome::Done, true) = (&open, outcome, said) {
            self.complete(open)?;
        }
        let ended = match &open {
            Some(Open { transaction, .. }) => {
                self.history.end(*transaction, outcome, said.then_some(&self.steps), line)
            }
            None => self.history.whole(process, outcome, &self.steps, line).map(|_| ()),
        };
        ended.map_err(|twice| self.twice(twice))?;
        match outcome {
            Outcome::Done => {
                self.counts.ok += 1;
                self.counts.timed += u64::from(process.is_some() && open.is_some());
            }
            Outcome::Failed => self.counts.failed += 1,
            Outcome::Unknown => {
                self.counts.unknown += 1;
                self.in_doubt.extend(process);
            }
        }
        Ok(())
    }

    /// Refuses an answer that leaves out a write: nobody can tell whether that took effect.
    fn complete(&self, open: &Open) -> Result<(), String> {
        let mut did: Vec<(u32, u32)> = self.steps.writes().collect();
        did.sort_unstable();
        let left_out = |asked: Did| match asked {
            Did::Wrote(key, value) if did.binary_search(&(key, value)).is_err() => Some((key, value)),
            _ => None,
        };
        let Some((key, value)) = self.history.steps(open.transaction).find_map(left_out) else {
            return Ok(());
        };
        Err(format!(
            "the transaction of line {} writes {} to {}, and its answer leaves that out: nobody can tell whether it took effect",
            open.line,
            self.words.plain(value),
            self.words.plain(key)
        ))
    }

    fn twice(&self, Twice { key, value, line }: Twice) -> String {
        let (key, value) = (self.words.plain(key), self.words.plain(value));
        format!(
            "{value} is appended to {key} a second time (line {line} did first): every element needs a value of its own, or nobody can tell who appended it"
        )
    }

    /// Transactions that never ended.
    pub(super) fn unanswered(&self) -> u64 {
        (self.open.len() + self.nameless.len()) as u64
    }
}

/// Whether this can be the answer to what was asked: the same steps on the same keys, but for what was read.
fn answers(answer: &Value, asked: &Value) -> bool {
    let (Value::List(answers), Value::List(all)) = (answer, asked) else { return true };
    let same = |(answer, asked): (&Value, &Value)| match (answer, asked) {
        (Value::List(answer), Value::List(asked)) => {
            answer.iter().zip(asked).all(|(answer, asked)| *asked == Value::Null || answer == asked)
        }
        // One step that stands by itself.
        _ => *asked == Value::Null || answer == asked,
    };
    answers.len() == all.len() && answers.iter().zip(all).all(same)
}

impl Takes for Reading {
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
        let kind = type_of(form.get("type"));
        let said = kind.as_ref().map_or(Ok(false), |kind| self.steps(form, *kind));
        let Some(said) = self.clients.said(process.as_ref(), said, line)? else { return Ok(()) };
        let kind = kind?;
        let process = match &process {
            Some(process) => Some(self.clients.client(process, time_of(form), line)?),
            None => {
                self.clients.time(time_of(form), line);
                None
            }
        };
        match kind {
            Type::Invoke => self.begin(process, form, line),
            _ => self.end(process, kind, said, form, line),
        }
    }

    fn nothing(&self) -> Option<String> {
        self.history.is_empty().then(|| self.clients.nobody())
    }
}
