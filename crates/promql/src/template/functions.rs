//! The functions of templates.

use std::cmp::Ordering;

use regex_lite::Regex;

use super::Value::{self, Bool, Float, Int, Labels, Sample, Text, Vector};
use super::{Expander, MAX_STEPS, check_size, format, unsuitable};
use crate::Query;
use crate::error::Result;
use crate::parse::{parse_duration, unanchored_regex};

const NAMES: &str = "and eq externalURL first ge graphLink gt humanize humanize1024 humanizeDuration \
    humanizePercentage humanizeTimestamp index label le len lt match ne not now or parseDuration pathPrefix print \
    printf println query reReplaceAll safeHtml slice sortByLabel stripDomain stripPort strvalue tableLink title \
    toLower toUpper urlQueryEscape urlquery value";

/// The share of a template's steps that one query uses up.
const QUERY_STEPS: usize = MAX_STEPS / 50;

pub(super) fn exists(name: &str) -> bool {
    NAMES.split(' ').any(|other| other == name)
}

impl Expander<'_> {
    pub(super) fn call(&mut self, name: &str, args: &[Value]) -> Result<Value> {
        Ok(match (name, args) {
            ("query", [Text(query)]) => {
                self.charge(QUERY_STEPS)?;
                Vector(Query::parse(query)?.instant_vector(self.store, self.time, self.options)?.into())
            }
            ("now", []) => Float(crate::math::seconds(self.time)),
            ("match", [Text(pattern), Text(text)]) => Bool(unanchored_regex(pattern)?.is_match(text)),
            ("reReplaceAll", [Text(pattern), Text(replacement), Text(text)]) => {
                Text(replace_all(&unanchored_regex(pattern)?, replacement, text)?)
            }
            _ => pure_function(name, args).ok_or_else(|| unsuitable(name))?,
        })
    }
}

fn replace_all(regex: &Regex, replacement: &str, text: &str) -> Result<String> {
    let (mut out, mut copied) = (String::new(), 0);
    for captures in regex.captures_iter(text) {
        let Some(found) = captures.get(0) else { continue };
        out.push_str(&text[copied..found.start()]);
        check_size(found.len() * replacement.matches('$').count())?;
        captures.expand(replacement, &mut out);
        copied = found.end();
        check_size(out.len())?;
    }
    Ok(out + &text[copied..])
}

/// Returns `None` if the arguments do not suit the function.
fn pure_function(name: &str, args: &[Value]) -> Option<Value> {
    let index = |value: &Value| if let Int(index) = value { usize::try_from(*index).ok() } else { None };
    Some(match (name, args) {
        ("and" | "or", [.., last]) => last.clone(),
        ("not", [value]) => Bool(!value.is_true()),
        ("eq", [left, others @ ..]) if !others.is_empty() => {
            let orderings: Option<Vec<_>> = others.iter().map(|right| compare(left, right)).collect();
            Bool(orderings?.contains(&Some(Ordering::Equal)))
        }
        ("ne", [left, right]) => Bool(compare(left, right)? != Some(Ordering::Equal)),
        ("lt", [left, right]) => Bool(compare(left, right)?.is_some_and(Ordering::is_lt)),
        ("le", [left, right]) => Bool(compare(left, right)?.is_some_and(Ordering::is_le)),
        // Go defines these two by negation, so they are true for NaN.
        ("gt", [left, right]) => Bool(compare(left, right)?.is_none_or(Ordering::is_gt)),
        ("ge", [left, right]) => Bool(compare(left, right)?.is_none_or(Ordering::is_ge)),
        ("len", [Text(text)]) => Int(text.len() as i64),
        ("len", [Labels(labels)]) => Int(labels.iter().count() as i64),
        ("len", [Vector(samples)]) => Int(samples.len() as i64),
        ("index", [Labels(labels), Text(label)]) => Text(labels.get(label).to_owned()),
        ("index", [Vector(samples), position]) => Sample(samples.get(index(position)?)?.clone()),
        ("slice", [Text(text), from]) => Text(text.get(index(from)?..)?.to_owned()),
        ("slice", [Text(text), from, to]) => Text(text.get(index(from)?..index(to)?)?.to_owned()),
        ("slice", [Vector(samples), from, to]) => Vector(samples.get(index(from)?..index(to)?)?.into()),
        ("print", _) => Text(format::print(args)),
        ("println", _) => Text(args.iter().map(Value::to_text).collect::<Vec<_>>().join(" ") + "\n"),
        ("printf", [Text(pattern), args @ ..]) => Text(format::printf(pattern, args)),
        ("first", [Vector(samples)]) => Sample(samples.first()?.clone()),
        ("label", [Text(label), Sample(sample)]) => Text(sample.labels.get(label).to_owned()),
        ("strvalue", [Sample(sample)]) => Text(sample.labels.get("__value__").to_owned()),
        ("value", [Sample(sample)]) => Float(sample.value),
        ("sortByLabel", [Text(label), Vector(samples)]) => {
            let mut samples = samples.to_vec();
            crate::sort::by(&mut samples, |a, b| a.labels.get(label).cmp(b.labels.get(label)));
            Vector(samples.into())
        }
        ("externalURL" | "pathPrefix", []) => Text(String::new()),
        ("parseDuration", [Text(text)]) => Float(crate::math::seconds(parse_duration(text)?)),
        (_, [Text(text)]) => Text(text_function(name, text)?),
        (_, [Float(value)]) => Text(format::humanize(name, *value)?),
        (_, [Int(value)]) => Text(format::humanize(name, *value as f64)?),
        _ => return None,
    })
}

/// Returns `None` for values of different types, which Go refuses to compare, and `Some(None)` for NaN.
fn compare(left: &Value, right: &Value) -> Option<Option<Ordering>> {
    Some(match (left, right) {
        (Bool(left), Bool(right)) => left.partial_cmp(right),
        (Int(left), Int(right)) => left.partial_cmp(right),
        (Float(left), Float(right)) => left.partial_cmp(right),
        (Text(left), Text(right)) => left.partial_cmp(right),
        _ => return None,
    })
}

fn text_function(name: &str, text: &str) -> Option<String> {
    Some(match name {
        "safeHtml" => text.to_owned(),
        "toLower" => text.to_lowercase(),
        "toUpper" => text.to_uppercase(),
        "title" => {
            let capitalize = |word: &str| {
                let (first, rest) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
                first.to_uppercase() + rest
            };
            text.split_inclusive(|c: char| !c.is_alphanumeric() && c != '_').map(capitalize).collect()
        }
        "urlquery" | "urlQueryEscape" => escape_query(text),
        "graphLink" => format!("/graph?g0.expr={}&g0.tab=0", escape_query(text)),
        "tableLink" => format!("/graph?g0.expr={}&g0.tab=1", escape_query(text)),
        "stripPort" => split_port(text).0.trim_matches(['[', ']']).to_owned(),
        "stripDomain" => match split_port(text) {
            (host, _) if host.contains(':') || host.chars().all(|c| c.is_ascii_digit() || c == '.') => {
                text.to_owned()
            }
            (host, port) => format!("{}{port}", host.split('.').next()?),
        },
        _ => format::humanize(name, text.parse().ok()?)?,
    })
}

/// Splits an address before the colon of its port, if it has one.
fn split_port(address: &str) -> (&str, &str) {
    let ends_host = |colon: &usize| !address[..*colon].contains(':') || address[..*colon].ends_with(']');
    address.split_at(address.rfind(':').filter(ends_host).unwrap_or(address.len()))
}

fn escape_query(text: &str) -> String {
    let escape = |byte: u8| match byte {
        b' ' => "+".to_owned(),
        _ if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(escape).collect()
}
