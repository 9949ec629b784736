//! Splits a `kubectl` command line into words and flags.

use super::spec::Labels;
use super::{Resource, unknown, usage};
use crate::i18n::text::translate;

const SHORT_FLAGS: [(&str, &str); 7] = [
    ("o", "output"),
    ("n", "namespace"),
    ("l", "selector"),
    ("f", "filename"),
    ("w", "watch"),
    ("A", "all-namespaces"),
    ("h", "help"),
];
/// The flags whose value may be the next word.
const VALUE_FLAGS: [&str; 17] = [
    "output",
    "namespace",
    "selector",
    "filename",
    "replicas",
    "grace-period",
    "timeout",
    "min",
    "max",
    "cpu",
    "cpu-percent",
    "to-revision",
    "revision",
    "sort-by",
    "field-selector",
    "for",
    "types",
];
/// Common flags that make no difference in a console that lists all namespaces, and has no DaemonSets or volumes.
const NO_OP_FLAGS: [&str; 8] = [
    "all-namespaces",
    "ignore-daemonsets",
    "delete-emptydir-data",
    "delete-local-data",
    "record",
    "wait",
    "overwrite",
    "ignore-not-found",
];

/// A type of resource, and the objects that a command names. No names means all objects.
pub(super) struct Target<'a> {
    pub resource: Resource,
    pub names: Vec<&'a str>,
}

/// The part of a command line that has not been consumed yet.
pub(super) struct Arguments<'a> {
    pub words: Vec<&'a str>,
    /// Each flag's long name and value.
    flags: Vec<(&'a str, &'a str)>,
}

pub(super) fn unquote(text: &str) -> &str {
    text.trim_matches(['"', '\'', '`', '“', '”', '‘', '’'])
}

/// Finds a type of resource by its singular, plural or short name. An API group such as `.apps` is ignored.
pub(super) fn resource(word: &str) -> Result<Resource, String> {
    let name = word.split('.').next().unwrap_or(word).to_ascii_lowercase();
    let is_match = |resource: &Resource| {
        let (singular, short) = resource.names();
        name == short || name.strip_suffix('s').unwrap_or(&name) == singular
    };
    let known = Resource::ALL.map(|resource| resource.names().0);
    Resource::ALL.into_iter().find(is_match).ok_or_else(|| unknown("kubectl-unknown-resource", word, &known))
}

impl<'a> Arguments<'a> {
    pub(crate) fn parse(line: &'a str) -> Result<Self, String> {
        let is_prefix = |word: &&str| {
            ["$", "sudo", "kubectl", "k"].iter().any(|prefix| prefix.eq_ignore_ascii_case(word))
        };
        let words = line.split_whitespace().map(unquote).skip_while(is_prefix);
        let mut words = words.filter(|word| *word != "\\").take_while(|word| !word.starts_with('#'));
        let mut args = Self { words: Vec::new(), flags: Vec::new() };
        while let Some(word) = words.next() {
            if word.contains(['|', ';', '&', '>']) {
                return Err(translate("kubectl-no-shell", &[]));
            }
            // Phones and word processors turn two hyphens into a dash.
            let flag = word.trim_start_matches(['-', '–', '—']);
            if flag == word {
                args.words.push(word);
                continue;
            }
            let short = |(short, long): &(&str, &'static str)| {
                let value = word.strip_prefix('-')?.strip_prefix(short)?;
                Some((*long, value.trim_start_matches('=')))
            };
            let (name, value) =
                SHORT_FLAGS.iter().find_map(short).or(flag.split_once('=')).unwrap_or((flag, ""));
            let takes_next = value.is_empty() && VALUE_FLAGS.contains(&name);
            args.flags
                .push((name, if takes_next { words.next().unwrap_or_default() } else { unquote(value) }));
        }
        Ok(args)
    }

    pub(crate) fn next_word(&mut self) -> Option<&'a str> {
        (!self.words.is_empty()).then(|| self.words.remove(0))
    }

    /// Consumes a flag. If it was repeated, the last value wins.
    pub(crate) fn flag(&mut self, name: &str) -> Option<&'a str> {
        self.flags.extract_if(.., |(flag, _)| *flag == name).last().map(|(_, value)| value)
    }

    pub(crate) fn switch(&mut self, name: &str) -> Result<bool, String> {
        match self.flag(name) {
            None | Some("false") => Ok(false),
            Some("" | "true") => Ok(true),
            Some(value) => Err(unsupported_flag(name, value)),
        }
    }

    pub(crate) fn number(&mut self, name: &str, min: u32, max: u32) -> Result<Option<u32>, String> {
        let Some(value) = self.flag(name) else { return Ok(None) };
        let digits = if name == "cpu" { value.trim_end_matches('%') } else { value };
        let number = digits.parse().ok().filter(|number| (min..=max).contains(number));
        number.map(Some).ok_or_else(|| {
            let args = [
                ("field", format!("--{name}")),
                ("value", value.to_owned()),
                ("min", min.to_string()),
                ("max", max.to_string()),
            ];
            translate("manifest-expected-integer", &args)
        })
    }

    /// Consumes `-l key=value,…`.
    pub(crate) fn selector(&mut self) -> Result<Labels, String> {
        let label = |text: &str| match text.split_once('=') {
            Some((key, value)) if !key.ends_with('!') => {
                Ok((key.to_owned(), value.trim_start_matches('=').to_owned()))
            }
            _ => Err(unsupported_flag("selector", text)),
        };
        self.flag("selector").into_iter().flat_map(|labels| labels.split(',')).map(label).collect()
    }

    /// Consumes the remaining words as `TYPE NAME…` or `TYPE/NAME…`. With a `default` type, `NAME…` is enough.
    pub(crate) fn target(&mut self, verb: &str, default: Option<Resource>) -> Result<Target<'a>, String> {
        let first = *self.words.first().ok_or_else(|| usage(verb))?;
        let selected = match (first.split_once('/'), resource(first)) {
            (Some((kind, _)), _) => resource(kind)?,
            (None, Ok(resource)) => {
                self.next_word();
                resource
            }
            (None, Err(error)) => default.ok_or(error)?,
        };
        let name = |word: &'a str| match word.split_once('/') {
            Some((kind, name)) if resource(kind)? == selected => Ok(name),
            Some(_) => Err(usage(verb)),
            None => Ok(word),
        };
        Ok(Target { resource: selected, names: self.words.drain(..).map(name).collect::<Result<_, _>>()? })
    }

    pub(crate) fn reject_unused_flags(&self) -> Result<(), String> {
        let unused = self.flags.iter().find(|(name, _)| !NO_OP_FLAGS.contains(name));
        unused.map_or(Ok(()), |(name, value)| Err(unsupported_flag(name, value)))
    }
}

pub(super) fn unsupported_flag(name: &str, value: &str) -> String {
    let flag = format!("--{name}={value}").trim_end_matches('=').to_owned();
    translate("kubectl-unknown-flag", &[("name", flag)])
}
