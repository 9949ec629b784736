//! Readable names for the keys and values that the workload generates: `city = #17` instead of `k0 = c1:9`.
//!
//! A key gets a word. When the words run out, they start again with a number, as in "alice2". A value gets the number of its
//! write, in the order in which the run's writes began, so a reader can tell which of two values is newer.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_sim::small::Map;

use super::GeneratedValue;
use crate::capabilities::{Capabilities, KeyPrefix};
use crate::client::{FIRST_MANUAL_SERIES, split_operation_number};
use crate::operations::Model;
use crate::record::Algorithm;

/// The keys of a small workload.
const PLACES: &[&str] = &["city", "home", "work", "trip", "base", "hub"];
/// The keys of a larger workload, and the owners of accounts, carts and counters.
const PEOPLE: &[&str] = &[
    "alice", "bob", "carol", "dave", "erin", "frank", "gina", "heidi", "ivan", "judy", "kofi", "lena", "mei",
    "nina", "omar", "peggy", "quinn", "raj", "sara", "tom", "uma", "vera", "wendy", "xena", "yuki", "zoe",
];
/// The values of the first operations that a scenario or the user starts without giving one.
const CITIES: &[&str] = &["Vienna", "Prague", "Lisbon", "Madrid", "Dublin", "Athens", "Berlin", "Havana"];
/// The same for the elements of sets, such as shopping carts. Replicated sets draw theirs from it, so a change alters their runs.
pub(crate) const GROCERIES: &[&str] = &["milk", "eggs", "rice", "tea", "salt", "figs", "oats", "beans"];

thread_local! {
    static ACTIVE: RefCell<Naming> = const { RefCell::new(Naming::RAW) };
}

/// The way in which one run's keys and values are displayed.
///
/// It applies to [`format_key`](super::format_key), [`format_value`](super::format_value) and
/// [`parse_key`](super::parse_key) on this thread, for as long as the result of [`Self::enter`] lives. Code that runs or draws
/// a simulation enters its naming first, so systems do not have to know about it.
#[derive(Debug)]
pub struct Naming {
    /// The names of the first keys. A single word is a prefix for every key's number.
    keys: &'static [&'static str],
    values: &'static [&'static str],
    /// The number of clients, which take turns at `values`.
    clients: u64,
    writes: Option<Rc<RefCell<Writes>>>,
    /// Whether new writes get their numbers. The writes of a trial run must not.
    is_counting: bool,
}

/// The numbers of a run's writes, counted from 1.
#[derive(Clone, Debug, Default)]
struct Writes {
    /// The number of each value, by its [series](Self::series). The values of one series only grow, so each is appended.
    numbers: Map<u64, Map<u64, usize>>,
    count: usize,
}

impl Writes {
    fn series(value: u64) -> u64 {
        split_operation_number(value).0
    }
}

/// A copy counts its writes separately, because it belongs to another branch of the run.
impl Clone for Naming {
    fn clone(&self) -> Self {
        Self { writes: self.writes.as_deref().cloned().map(Rc::new), ..*self }
    }
}

/// Restores the previous [`Naming`] when it is dropped.
#[derive(Debug)]
#[must_use = "the naming applies only while this value lives"]
pub struct NamingScope(Naming);

impl Drop for NamingScope {
    fn drop(&mut self) {
        ACTIVE.set(std::mem::replace(&mut self.0, Naming::RAW));
    }
}

impl Naming {
    /// Keys such as "k3", and values such as "c1:87".
    pub const RAW: Self = Self { keys: &[], values: &[], clients: 0, writes: None, is_counting: false };

    /// Chooses words that suit an algorithm's data and the size of its workload. It is [`Self::RAW`] if the clients store
    /// nothing, or if the user's own code sees the keys.
    pub fn readable(algorithm: &Algorithm, capabilities: &Capabilities, keys: u32, clients: u32) -> Self {
        let object = algorithm.operations.first().filter(|_| capabilities.accepts_operations);
        let (words, values) = match object.map(|object| object.model) {
            None | Some(Model::Work | Model::UniqueIds | Model::Index) => return Self::RAW,
            Some(Model::Registers) if keys as usize <= PLACES.len() => (PLACES, CITIES),
            Some(Model::Set) => (PEOPLE, GROCERIES),
            Some(_) => (PEOPLE, CITIES),
        };
        let prefix = capabilities.key_prefixes.iter().find(|prefix| prefix.algorithm == algorithm.id);
        let keys = prefix.map_or(words, |KeyPrefix { prefix, .. }| std::slice::from_ref(prefix));
        Self { keys, values, clients: clients.into(), writes: Some(Rc::default()), is_counting: false }
    }

    /// Whether a word can be part of a readable value in some run.
    pub fn is_value_word(word: &str) -> bool {
        CITIES.contains(&word) || GROCERIES.contains(&word)
    }

    /// Makes this the active naming until the result is dropped.
    pub fn enter(&self) -> NamingScope {
        NamingScope(ACTIVE.replace(Self { writes: self.writes.clone(), ..*self }))
    }

    /// Like [`Self::enter`], for simulating a part of the run for the first time, which numbers its writes.
    pub fn enter_counting(&self) -> NamingScope {
        Self { writes: self.writes.clone(), is_counting: true, ..*self }.enter()
    }

    /// The number of writes that have been numbered.
    pub fn write_count(&self) -> usize {
        self.writes.as_ref().map_or(0, |writes| writes.borrow().count)
    }

    /// Forgets all but the first `count` writes, because the run goes on differently after them.
    pub fn keep_writes(&mut self, count: usize) {
        if let Some(mut writes) = self.writes.as_deref().map(RefCell::borrow_mut) {
            writes.numbers.retain(|_, series| {
                series.retain(|_, number| *number <= count);
                !series.is_empty()
            });
            writes.count = count;
        }
    }

    pub(super) fn with_active<T>(read: impl FnOnce(&Self) -> T) -> T {
        ACTIVE.with_borrow(read)
    }

    pub(super) fn is_readable(&self) -> bool {
        !self.keys.is_empty()
    }

    /// Names a key of the workload. Larger numbers are packed names, hashes or a system's own keys.
    pub(super) fn key_name(&self, key: u64) -> Option<String> {
        match self.keys {
            _ if !self.is_readable() || key > u32::MAX.into() => None,
            [prefix] => Some(format!("{prefix}{key}")),
            words => {
                let (word, round) = (words[key as usize % words.len()], key as usize / words.len());
                Some(if round == 0 { word.to_owned() } else { format!("{word}{}", round + 1) })
            }
        }
    }

    /// The inverse of [`Self::key_name`].
    pub(super) fn key_named(&self, name: &str) -> Option<u64> {
        let word = name.trim_end_matches(|character: char| !character.is_alphabetic());
        let index = self.keys.iter().position(|other| *other == word)?;
        let number = u64::from(name[word.len()..].parse::<u32>().unwrap_or(1));
        let key = match self.keys.len() as u64 {
            1 => number,
            words => number.checked_sub(1)? * words + index as u64,
        };
        (self.key_name(key)? == name).then_some(key)
    }

    /// Gives the next number to a generated value whose write begins.
    pub(super) fn count_write(&self, value: u64) {
        if let Some(writes) =
            self.writes.as_ref().filter(|_| self.is_counting && self.word_for(value).is_none())
        {
            let Writes { numbers, count } = &mut *writes.borrow_mut();
            *count += 1;
            numbers.get_or_insert_with(Writes::series(value), Map::new).insert(value, *count);
        }
    }

    /// Names a generated value, unless no client of the run has written it.
    pub(super) fn value_name(&self, value: u64) -> Option<String> {
        let numbered = || {
            Some(format!(
                "#{}",
                self.writes.as_ref()?.borrow().numbers.get(&Writes::series(value))?.get(&value)?
            ))
        };
        self.word_for(value).map(str::to_owned).or_else(numbered)
    }

    /// Returns the word for the value of one of the first manual operations, which then stands out from the workload.
    fn word_for(&self, value: u64) -> Option<&'static str> {
        let GeneratedValue { client, operation, step } = GeneratedValue::of(value);
        let (series, sequence) = split_operation_number(operation.checked_sub(1)?);
        let has_word = series == FIRST_MANUAL_SERIES && step == 0 && (1..=self.clients).contains(&client);
        has_word.then(|| self.values.get((sequence * self.clients + client - 1) as usize).copied())?
    }

    /// Whether a name that the user chose could be mistaken for that of a generated value.
    pub(super) fn resembles_value(&self, name: &str) -> bool {
        self.values.contains(&name) || self.is_readable() && name.starts_with('#')
    }
}
