//! What is wrong with a history of transactions, and why, in sentences.

use std::collections::BTreeMap;

use netsplit_checker::transactions::{Did, Kind, Link, Object, Order, Outcome, Why, Witness};

use super::reading::Reading;

/// Steps of a transaction that a sentence has.
const STEPS: usize = 12;
/// Transactions of one cycle that are told: a longer one is cut.
const LONGEST: usize = 100;

/// What an anomaly is.
pub(super) fn about(kind: Kind, order: Order) -> String {
    let what = match kind {
        Kind::DuplicateElements => "an element stands twice in a list",
        Kind::CyclicVersions => "values of a key would come before themselves, if keys were what --keys says",
        Kind::G0 => "writes over writes form a cycle (write cycle)",
        Kind::IncompatibleOrder => "two reads of a list cannot both be true",
        Kind::GarbageRead => "something was read that nobody wrote",
        Kind::G1a => "something was read whose transaction failed (aborted read)",
        Kind::DirtyUpdate => "something that stayed was built on what failed",
        Kind::G1b => "something was read that its own transaction then wrote over (intermediate read)",
        Kind::G1c => "writes and reads of them form a cycle (circular information flow)",
        Kind::FutureRead => "a transaction read what it only wrote later",
        Kind::Internal => "a transaction contradicts what it had read or written itself",
        Kind::LostUpdate => "several transactions read the same and wrote over it",
        Kind::GSingle => "a cycle in which one read misses a write (read skew)",
        Kind::GNonadjacent => "a cycle in which several reads miss writes, no two in a row (long fork)",
        Kind::G2Item => "a cycle in which several reads miss writes (write skew)",
    };
    let order = match order {
        Order::Data => "",
        Order::Process => ", by the order of a process",
        Order::RealTime => ", by real time",
    };
    format!("{what}{order}")
}

/// Elle's name for a reason.
pub(super) fn kind(why: &Why) -> &'static str {
    match why {
        Why::Read { .. } => "wr",
        Why::Over { .. } => "ww",
        Why::Missed { .. } => "rw",
        Why::Session => "process",
        Why::RealTime => "realtime",
    }
}

/// Sentences about one witness, whose transactions it calls T1, T2 and so on.
pub(super) struct Sentences<'a> {
    of: &'a Reading,
    transactions: Vec<u32>,
    names: BTreeMap<u32, usize>,
    /// How many there are besides.
    pub more: usize,
}

impl<'a> Sentences<'a> {
    pub fn new(of: &'a Reading, witness: &Witness) -> Self {
        let (mut transactions, mut names) = (Vec::new(), BTreeMap::new());
        for transaction in witness.transactions() {
            let number = names.len() + 1;
            if *names.entry(transaction).or_insert(number) == number {
                transactions.push(transaction);
            }
        }
        let more = transactions.len().saturating_sub(LONGEST);
        transactions.truncate(LONGEST);
        Self { of, transactions, names, more }
    }

    /// The transactions in the order of their names.
    pub fn transactions(&self) -> &[u32] {
        &self.transactions
    }

    /// What a transaction is called.
    pub fn name(&self, transaction: u32) -> String {
        self.names.get(&transaction).map_or_else(String::new, |number| format!("T{number}"))
    }

    /// What a transaction did, step by step.
    pub fn steps(&self, transaction: u32) -> Vec<String> {
        let words = &self.of.words;
        let write = if self.of.object == Object::List { "append" } else { "write" };
        let step = |did| match did {
            Did::Wrote(key, value) => format!("{write} {} {}", words.plain(key), words.plain(value)),
            Did::Read(key, seen) => format!("read {} {}", words.plain(key), self.seen(seen)),
        };
        let mut all: Vec<String> = self.of.history.steps(transaction).take(STEPS + 1).map(step).collect();
        if all.len() > STEPS {
            all.truncate(STEPS - 1);
            all.push("…".to_owned());
        }
        all
    }

    /// Whose a transaction was, and in which lines it stands.
    pub fn place(&self, transaction: u32) -> String {
        let told = self.of.history.told(transaction);
        let process =
            told.process.map(|process| format!("process {}, ", self.of.clients.processes.name(process)));
        let lines = match (told.begin, told.end) {
            (Some(begin), Some(end)) => format!("lines {begin} to {end}"),
            (Some(line), None) | (None, Some(line)) => format!("line {line}"),
            (None, None) => "no line".to_owned(),
        };
        let outcome = match told.outcome {
            Outcome::Done => "",
            Outcome::Failed => ", failed",
            Outcome::Unknown => ", of unknown outcome",
        };
        process.unwrap_or_default() + &lines + outcome
    }

    /// What was seen.
    fn seen(&self, seen: &[u32]) -> String {
        match (self.of.object, seen) {
            (Object::List, _) => self.of.words.list(seen),
            (Object::Register, [value]) => self.of.words.plain(*value),
            (Object::Register, _) => self.of.initially(),
        }
    }

    /// A key in a sentence.
    fn key(&self, key: u32) -> String {
        let name = self.of.words.plain(key);
        if name.starts_with(|c: char| c.is_ascii_digit()) { format!("key {name}") } else { name }
    }

    /// Why one transaction came before another.
    pub fn why(&self, link: &Link) -> String {
        let (words, list) = (&self.of.words, self.of.object == Object::List);
        let (from, to) = (self.name(link.from), self.name(link.to));
        match &link.why {
            Why::Read { key, value } => {
                let (key, value) = (self.key(*key), words.plain(*value));
                if list {
                    format!("{to} read {key} with {value}, which {from} appended")
                } else {
                    format!("{to} read {key} = {value}, which {from} wrote")
                }
            }
            Why::Over { key, before, after } => {
                let [before, after] = [before, after].map(|word| words.plain(*word));
                let key = self.key(*key);
                if list {
                    format!("{to} appended {after} to {key} after {from} had appended {before}")
                } else {
                    format!("{to} wrote {key} = {after} over {before}, which {from} wrote")
                }
            }
            Why::Missed { key, saw, after } => {
                let (key, after, saw) = (self.key(*key), words.plain(*after), self.seen(saw));
                if list {
                    format!("{from} read {key} = {saw}, {to} appended {after} after it")
                } else {
                    format!("{from} read {key} = {saw}, {to} wrote {after} over it")
                }
            }
            Why::Session => {
                let process = self.of.history.told(link.from).process.unwrap_or_default();
                format!("process {} did {from} before {to}", self.of.clients.processes.name(process))
            }
            Why::RealTime => {
                let line = |line: Option<u64>| line.map_or_else(|| "?".to_owned(), |line| line.to_string());
                let (end, begin) = (self.of.history.told(link.from).end, self.of.history.told(link.to).begin);
                format!("{from} had ended (line {}) when {to} began (line {})", line(end), line(begin))
            }
        }
    }

    /// The same as JSON.
    pub fn json(&self, link: &Link) -> serde_json::Value {
        serde_json::json!({
            "from": self.name(link.from),
            "to": self.name(link.to),
            "kind": kind(&link.why),
            "sentence": self.why(link),
        })
    }

    /// All that a witness says.
    pub fn all(&self, witness: &Witness) -> Vec<String> {
        let words = &self.of.words;
        let plain = |word: &u32| words.plain(*word);
        let name = |transaction: &u32| self.name(*transaction);
        vec![match witness {
            Witness::Cycle(links) => {
                let mut all: Vec<String> = links.iter().take(LONGEST).map(|link| self.why(link)).collect();
                if self.more > 0 {
                    all.push(format!("and so on, through {} more, back to T1", self.more));
                }
                return all;
            }
            Witness::Failed { reader, key, value, writer } => {
                format!(
                    "{} read {} with {}, but {}, which wrote it, failed",
                    name(reader),
                    self.key(*key),
                    plain(value),
                    name(writer)
                )
            }
            Witness::Intermediate { reader, key, value, writer } => format!(
                "{} read {} as {} left it with {}, before {} wrote it again",
                name(reader),
                self.key(*key),
                name(writer),
                plain(value),
                name(writer)
            ),
            Witness::Garbage { reader, key, value } => {
                format!("{} read {} with {}, which nobody wrote", name(reader), self.key(*key), plain(value))
            }
            Witness::Duplicate { reader, key, value } => {
                format!(
                    "{} read {} with {} twice, which was appended once",
                    name(reader),
                    self.key(*key),
                    plain(value)
                )
            }
            Witness::Future { reader, key, value } => {
                format!(
                    "{} read {} with {}, which it wrote only afterwards",
                    name(reader),
                    self.key(*key),
                    plain(value)
                )
            }
            Witness::Internal { reader, key, saw, expected, whole } => format!(
                "{} read {} = {}; by its own earlier steps that {} {}",
                name(reader),
                self.key(*key),
                self.seen(saw),
                if *whole { "had to be" } else { "had to end with" },
                self.seen(expected)
            ),
            Witness::Orders { key, reads: [(one, saw), (other, seen)] } => {
                let same = saw.iter().zip(seen).take_while(|(one, other)| one == other).count();
                let (one, other) = (name(one), name(other));
                let then = |seen: &[u32]| seen.get(same).map_or_else(String::new, plain);
                format!(
                    "{one} and {other} read {} alike for {same} elements; then {one} saw {}, and {other} saw {}",
                    self.key(*key),
                    then(saw),
                    then(seen)
                )
            }
            Witness::Dirty { key, failed: (failed, before), stayed: (stayed, after) } => format!(
                "in {} stands {} of {} behind {} of {}, which failed",
                self.key(*key),
                plain(after),
                name(stayed),
                plain(before),
                name(failed)
            ),
            Witness::Lost { key, saw, writers } => {
                let all: Vec<String> = writers.iter().take(STEPS).map(name).collect();
                let more = if all.len() < writers.len() { " and others" } else { "" };
                format!(
                    "{}{more} all read {} = {}, and then wrote it",
                    all.join(", "),
                    self.key(*key),
                    self.seen(saw)
                )
            }
            Witness::Versions { key, values } => {
                let all: Vec<String> = values.iter().take(STEPS).map(plain).collect();
                format!(
                    "{} had the values {}, each of which would come before the others",
                    self.key(*key),
                    all.join(", ")
                )
            }
        }]
    }
}
