//! The series notation of test files, and the samples that `load` commands have added.

use std::collections::{BTreeMap, BTreeSet};

use super::Result;
use crate::ast::{Expr, Node};
use crate::functions::Function;
use crate::parse::Parser;
use crate::store::Entry;
use crate::{Labels, METRIC_NAME, Store};

/// The limit on `N` in `a+bxN`.
const MAX_REPEATS: usize = 1_000_000;

#[derive(Default)]
pub(super) struct Data {
    series: BTreeMap<Labels, BTreeMap<i64, Entry>>,
    with_start_timestamps: BTreeSet<Labels>,
    /// The store, if a query has needed it since the last `load`.
    store: Option<Store>,
}

impl Data {
    /// Runs a `load` command. With `adds_native`, each classic histogram also becomes a native one.
    pub(super) fn load(&mut self, step: &str, lines: &[&str], adds_native: bool) -> Result<()> {
        let step = Parser::new(step).duration()?;
        self.store = None;
        for line in lines {
            let (labels, notation) = split_series(line)?;
            if notation.starts_with("@st") {
                self.with_start_timestamps.insert(labels);
                continue;
            }
            let points = parse_points(notation, 0, step)?;
            if adds_native && let Some(name) = labels.get(METRIC_NAME).strip_suffix("_bucket") {
                let native = self.series.entry(labels.with(METRIC_NAME, name).with("le", "")).or_default();
                native.extend(points.iter().map(|(time, _)| (*time, Entry::Opaque)));
            }
            self.series.entry(labels).or_default().extend(points);
        }
        Ok(())
    }

    pub(super) fn store(&mut self) -> &Store {
        self.store.get_or_insert_with(|| {
            let mut store = Store::default();
            for (labels, points) in &self.series {
                let id = store.series_id(labels);
                for (time, entry) in points {
                    store.append_entry(id, *time, *entry);
                }
            }
            store
        })
    }

    /// Returns whether an expression looks for counter resets in a series that has start timestamps.
    /// Only a range selector passes them on to a function. A subquery does not.
    pub(super) fn needs_start_timestamps(&self, expr: &Expr) -> bool {
        match &expr.node {
            Node::Call(Function::OverCounter(_), args)
                if let Node::Selector { matchers, .. } = &args[0].node =>
            {
                let is_selected = |labels: &Labels| {
                    matchers.iter().all(|matcher| matcher.matches(labels.get(&matcher.name)))
                };
                self.with_start_timestamps.iter().any(is_selected)
            }
            Node::Call(_, args) | Node::Aggregate(.., args) => {
                args.iter().any(|arg| self.needs_start_timestamps(arg))
            }
            Node::Binary(binary) => {
                self.needs_start_timestamps(&binary.left) || self.needs_start_timestamps(&binary.right)
            }
            Node::Subquery { inner, .. } | Node::Negate(inner) => self.needs_start_timestamps(inner),
            Node::Number(_) | Node::String(_) | Node::Regex(_) | Node::Selector { .. } => false,
        }
    }
}

/// Splits a line into a series' labels and the notation of its points.
pub(super) fn split_series(line: &str) -> Result<(Labels, &str)> {
    if let Some((name, notation)) = line.split_once(char::is_whitespace)
        && !name.contains(['{', '@'])
        && notation.trim_start().starts_with("{{")
    {
        return Ok((Labels::new([(METRIC_NAME, name)]), notation));
    }
    let mut parser = Parser::new(line);
    Ok((parser.labels()?, parser.rest))
}

/// Expands notation such as `1 _ stale 0+5x3 {{count:2}}x4` into points that are `step` apart.
pub(super) fn parse_points(notation: &str, start: i64, step: i64) -> Result<Vec<(i64, Entry)>> {
    // A histogram in braces has spaces, but is one term.
    let mut braces = 0;
    let is_separator = |c: char| {
        braces += i32::from(c == '{') - i32::from(c == '}');
        braces == 0 && c.is_whitespace()
    };
    let mut entries = Vec::new();
    let terms = notation.split(is_separator).filter(|term| !term.is_empty());
    for term in terms.take_while(|term| !term.starts_with('#')) {
        entries.extend(expand(term).ok_or_else(|| format!("invalid value {term}"))?);
    }
    let time = |index: i64| start.saturating_add(index.saturating_mul(step));
    Ok((0..).zip(entries).filter_map(|(index, entry)| Some((time(index), entry?))).collect())
}

/// Expands one term. A gap is `None`.
fn expand(term: &str) -> Option<Vec<Option<Entry>>> {
    let (base, repeats) = match term.rsplit_once('x') {
        Some((base, count)) if !term.ends_with('}') => {
            (base, Some(count.parse().ok().filter(|count| *count <= MAX_REPEATS)?))
        }
        _ => (term, None),
    };
    let count = repeats.unwrap_or(0) + 1;
    Some(match base {
        "_" => vec![None; repeats.unwrap_or(1)],
        "stale" => vec![Some(Entry::Stale); count],
        _ if base.starts_with("{{") => vec![Some(Entry::Opaque); count],
        _ => {
            let split_at = |(at, _)| Some((base[..at].parse().ok()?, base[at..].parse().ok()?));
            let progression = base.match_indices(['+', '-']).find_map(split_at);
            let (first, increment): (f64, f64) = progression.or_else(|| Some((base.parse().ok()?, 0.0)))?;
            let values = std::iter::successors(Some(first), |value| Some(value + increment));
            values.take(count).map(|value| Some(Entry::Float(value))).collect()
        }
    })
}
