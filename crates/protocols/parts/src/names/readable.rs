//! Words for the keys and values that the workload generates: `city = Lima` instead of `k0 = c1:1`.
//!
//! A name is a pure function of the number, so it is the same at every moment of a run, and no two numbers share one. When
//! a list of words runs out, it starts again with a number: "Lima 2" for a value, and "alice2" for a key, which users type.

use std::cell::Cell;

use crate::capabilities::Capabilities;
use crate::client::{FIRST_MANUAL_SERIES, split_operation_number};
use crate::operations::Model;
use crate::record::Algorithm;

/// The keys of a small workload. Each can have a city as its value.
const PLACES: &[&str] = &["city", "home", "work", "trip", "base", "hub"];
/// The keys of a larger workload, and the owners of accounts, carts and counters.
const PEOPLE: &[&str] = &[
    "alice", "bob", "carol", "dave", "erin", "frank", "gina", "heidi", "ivan", "judy", "kofi", "lena", "mei",
    "nina", "omar", "peggy", "quinn", "raj", "sara", "tom", "uma", "vera", "wendy", "xena", "yuki", "zoe",
];
const CITIES: &[&str] = &[
    "Lima", "Oslo", "Rome", "Bern", "Kyiv", "Doha", "Riga", "Baku", "Suva", "Nice", "Cork", "Graz", "Kobe",
    "Pisa", "Lyon", "Reno", "Bonn", "Agra", "York", "Faro", "Pune", "Cali", "Kiel", "Nuuk", "Bari", "Cebu",
    "Linz", "Apia", "Brno", "Rio", "Oulu", "Fez", "Paris", "Tokyo", "Cairo", "Quito", "Seoul", "Delhi",
    "Accra", "Hanoi", "Perth", "Miami", "Dakar", "Porto", "Sofia", "Lagos", "Milan", "Osaka", "Tunis",
    "Rabat", "Amman", "Dubai", "Basel", "Ghent", "Leeds", "Dhaka", "Turin", "Kyoto", "Busan", "Cusco",
    "Natal", "Tampa", "Omaha", "Izmir", "Boise", "Luxor", "Abuja", "Tulsa", "Davao", "Varna", "Tartu",
    "Lille", "Cadiz", "Genoa", "Siena", "Mainz", "Turku", "Essen", "Sucre", "Belem", "Macau", "Patna",
    "Derby", "Surat", "Malmo", "Kazan",
];
/// The values of operations that a scenario or the user starts without giving one.
const MANUAL_CITIES: &[&str] =
    &["Vienna", "Prague", "Lisbon", "Madrid", "Dublin", "Athens", "Berlin", "Havana"];
/// The elements of sets, such as shopping carts.
const GROCERIES: &[&str] = &[
    "milk", "eggs", "rice", "tea", "salt", "figs", "oats", "beans", "jam", "corn", "soup", "nuts", "ham",
    "kale", "tofu", "oil", "peas", "cake", "fish", "bread", "honey", "pasta", "limes", "flour", "cocoa",
    "pears", "sugar", "dates", "juice", "melon", "plums", "leeks",
];

thread_local! {
    static ACTIVE: Cell<Naming> = const { Cell::new(Naming::RAW) };
}

/// The way in which one run's keys and values are displayed.
///
/// It applies to [`format_key`](super::format_key), [`format_value`](super::format_value) and
/// [`parse_key`](super::parse_key) on this thread, for as long as the result of [`Self::enter`] lives. Code that runs or draws
/// a simulation enters its naming first, so systems do not have to know about it.
#[derive(Clone, Copy, Debug)]
pub struct Naming {
    /// The names of the first keys. A single word is a prefix for every key's number.
    keys: &'static [&'static str],
    values: &'static [&'static str],
    /// The number of clients, which take turns at `values`.
    clients: u64,
}

/// Restores the previous [`Naming`] when it is dropped.
#[derive(Debug)]
#[must_use = "the naming applies only while this value lives"]
pub struct NamingScope(Naming);

impl Drop for NamingScope {
    fn drop(&mut self) {
        ACTIVE.set(self.0);
    }
}

impl Naming {
    /// Keys such as "k3", and values such as "c1:87".
    pub const RAW: Self = Self { keys: &[], values: &[], clients: 0 };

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
        let prefix = capabilities.key_prefixes.iter().find(|(id, _)| *id == algorithm.id);
        let keys = prefix.map_or(words, |(_, prefix)| std::slice::from_ref(prefix));
        Self { keys, values, clients: clients.into() }
    }

    /// Whether a word can be part of a readable value in some run.
    pub fn is_value_word(word: &str) -> bool {
        [CITIES, MANUAL_CITIES, GROCERIES].iter().any(|words| words.contains(&word))
    }

    /// Makes this the active naming until the result is dropped.
    pub fn enter(self) -> NamingScope {
        NamingScope(ACTIVE.replace(self))
    }

    pub(super) fn active() -> Self {
        ACTIVE.get()
    }

    pub(super) fn is_readable(self) -> bool {
        !self.keys.is_empty()
    }

    /// Names a key of the workload. Larger numbers are packed names, hashes or a system's own keys.
    pub(super) fn key_name(self, key: u64) -> Option<String> {
        match self.keys {
            _ if !self.is_readable() || key > u32::MAX.into() => None,
            [prefix] => Some(format!("{prefix}{key}")),
            words => Some(nth_word(words, key, "")),
        }
    }

    /// The inverse of [`Self::key_name`].
    pub(super) fn key_named(self, name: &str) -> Option<u64> {
        let (index, suffix) = find_word(self.keys, name)?;
        let number = u64::from(suffix.parse::<u32>().unwrap_or(1));
        let key = match self.keys.len() as u64 {
            1 => number,
            words => number.checked_sub(1)? * words + index as u64,
        };
        (self.key_name(key)? == name).then_some(key)
    }

    /// Names the value of a client's operation. `client` counts from 1, and the `step` of a transaction from 0.
    pub(super) fn value_name(self, client: u64, operation_number: u64, step: u64) -> Option<String> {
        if !(1..=self.clients).contains(&client) {
            return None;
        }
        let (series, sequence) = split_operation_number(operation_number);
        let is_manual = self.values == CITIES && series == FIRST_MANUAL_SERIES;
        let words = if is_manual { MANUAL_CITIES } else { self.values };
        // The steps of a transaction get different words, and their suffixes keep them apart from later operations.
        let mut name = nth_word(words, sequence * self.clients + client - 1 + step, " ");
        if step > 0 {
            name += &format!(".{}", step + 1);
        }
        // A restarted client and a traffic spike count their operations from 0 again.
        if series > 0 && !is_manual {
            name += &format!("-{series}");
        }
        Some(name)
    }

    /// Whether a name that the user chose could be mistaken for that of a generated value.
    pub(super) fn resembles_value(self, name: &str) -> bool {
        find_word(self.values, name).is_some()
            || self.values == CITIES && find_word(MANUAL_CITIES, name).is_some()
    }
}

fn nth_word(words: &[&str], index: u64, separator: &str) -> String {
    let count = words.len() as u64;
    let word = words[(index % count) as usize];
    if index < count { word.to_owned() } else { format!("{word}{separator}{}", index / count + 1) }
}

/// Splits a name into the index of its word and its suffix.
fn find_word<'a>(words: &[&str], name: &'a str) -> Option<(usize, &'a str)> {
    let word = name.trim_end_matches(|character: char| !character.is_alphabetic());
    Some((words.iter().position(|other| *other == word)?, &name[word.len()..]))
}
