//! Evaluates selectors and subqueries. Every range excludes its start and includes its end.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Element, Evaluator, regex_cost, require_distinct};
use crate::ast::{Anchor, Expr, Matcher, Node, TimeShift};
use crate::error::{Error, ErrorKind, Result};
use crate::store::Entry;
use crate::window::Window;
use crate::{Labels, PlantedBug, SeriesId};

/// The cost of finding a time in a series, relative to reading a sample.
const SEEK_COST: usize = 4;

/// The samples of one series in a range.
#[derive(Default)]
struct Points {
    times: Vec<i64>,
    values: Vec<f64>,
    drops_name: bool,
}

impl Points {
    fn push(&mut self, time: i64, value: f64) {
        self.times.push(time);
        self.values.push(value);
    }
}

impl<'a> Evaluator<'a> {
    fn shifted(&self, time: i64, shift: TimeShift) -> i64 {
        let anchor = match shift.anchor {
            None => time,
            Some(Anchor::Time(time)) => time,
            Some(Anchor::Start) => self.start,
            Some(Anchor::End) => self.end,
        };
        anchor - shift.offset.unwrap_or(0)
    }

    fn select(&mut self, position: usize, matchers: &[Matcher]) -> Result<Rc<[(SeriesId, &'a Labels)]>> {
        if let Some(series) = self.selections.get(&position) {
            return Ok(Rc::clone(series));
        }
        let mut series: Vec<_> = match Matcher::exact_metric(matchers) {
            Some(metric) => self.store.series_of(metric).collect(),
            None => self.store.series().collect(),
        };
        for matcher in matchers {
            self.charge(series.len())?;
            let Some(regex) = &matcher.regex else {
                series.retain(|(_, labels)| matcher.matches(labels.get(&matcher.name)));
                continue;
            };
            let mut is_match = BTreeMap::new();
            for value in series.iter().map(|(_, labels)| labels.get(&matcher.name)) {
                if !is_match.contains_key(value) {
                    self.charge(regex_cost(regex, value))?;
                    is_match.insert(value, matcher.matches(value));
                }
            }
            series.retain(|(_, labels)| is_match[labels.get(&matcher.name)]);
        }
        Ok(Rc::clone(self.selections.entry(position).or_insert(series.into())))
    }

    /// Evaluates an instant selector. `read` gets the time and value of each series' latest sample.
    pub(super) fn latest(
        &mut self,
        expr: &Expr,
        time: i64,
        read: fn(i64, f64) -> f64,
    ) -> Result<Vec<Element>> {
        let Node::Selector { matchers, shift, .. } = &expr.node else {
            unreachable!("the caller checks this")
        };
        let end = self.shifted(time, *shift);
        let mut vector = Vec::new();
        for &(id, labels) in self.select(expr.position, matchers)?.iter() {
            self.charge(SEEK_COST)?;
            for (time, entry) in self.store.entries(id, end.saturating_sub(self.options.lookback), end).rev()
            {
                match entry {
                    Entry::Float(value) => vector.push(Element::new(labels.clone(), read(time, value))),
                    Entry::Stale if self.options.planted_bug == Some(PlantedBug::IgnoreStaleMarkers) => {
                        continue;
                    }
                    Entry::Stale => {}
                    Entry::Opaque => return Err(Error::new(ErrorKind::UnsupportedSample)),
                }
                break;
            }
        }
        Ok(vector)
    }

    /// Reduces each series of a range vector to at most one value.
    pub(super) fn reduce_windows(
        &mut self,
        expr: &Expr,
        time: i64,
        reduce: &mut dyn FnMut(&Window<'_>) -> Option<f64>,
    ) -> Result<Vec<Element>> {
        let (Node::Selector { range: Some(range), shift, .. } | Node::Subquery { range, shift, .. }) =
            expr.node
        else {
            unreachable!("the parser checks types")
        };
        let end = self.shifted(time, shift);
        let start = end - range;
        let detects_resets = self.options.planted_bug != Some(PlantedBug::IgnoreCounterResets);
        let mut vector = Vec::new();
        let mut add = |labels: &Labels, Points { times, values, drops_name }: &Points| {
            if !times.is_empty()
                && let Some(value) = reduce(&Window { times, values, start, end, detects_resets })
            {
                vector.push(Element { labels: labels.clone(), value, drops_name: *drops_name });
            }
        };
        if let Node::Subquery { inner, step, .. } = &expr.node {
            let step = step.unwrap_or(self.options.subquery_step.max(1));
            self.subquery(inner, start, end, step)?.iter().for_each(|(labels, points)| add(labels, points));
        } else if let Node::Selector { matchers, .. } = &expr.node {
            let mut points = Points::default();
            for &(id, labels) in self.select(expr.position, matchers)?.iter() {
                self.read_range(id, start, end, &mut points)?;
                add(labels, &points);
            }
        }
        Ok(vector)
    }

    /// Replaces the contents of `points` with a series' samples.
    fn read_range(&mut self, id: SeriesId, start: i64, end: i64, points: &mut Points) -> Result<()> {
        points.times.clear();
        points.values.clear();
        for (time, entry) in self.store.entries(id, start, end) {
            match entry {
                Entry::Float(value) => points.push(time, value),
                Entry::Stale => {}
                Entry::Opaque => return Err(Error::new(ErrorKind::UnsupportedSample)),
            }
        }
        self.charge(SEEK_COST + points.times.len())
    }

    /// Evaluates `inner` at every multiple of `step` in the range.
    fn subquery(
        &mut self,
        inner: &Expr,
        start: i64,
        end: i64,
        step: i64,
    ) -> Result<BTreeMap<Labels, Points>> {
        let mut series: BTreeMap<Labels, Points> = BTreeMap::new();
        // Rules often look back for weeks, and a run lasts for minutes.
        // The steps before the first sample are skipped if they cannot have a result.
        let start = match self.store.first_time() {
            _ if !inner.needs_samples() => start,
            Some(first) => start.max(first.saturating_sub(1)),
            None => end,
        };
        for time in (start.div_euclid(step) + 1..=end.div_euclid(step)).map(|index| index * step) {
            let vector = match self.subquery_steps.get(&(inner.position, time)) {
                Some(vector) => Rc::clone(vector),
                None => {
                    let vector = self.vector(inner, time)?;
                    require_distinct(&vector)?;
                    Rc::clone(self.subquery_steps.entry((inner.position, time)).or_insert(vector.into()))
                }
            };
            self.charge_for(&vector)?;
            for element in vector.iter() {
                let points = series.entry(element.labels.clone()).or_default();
                points.push(time, element.value);
                points.drops_name |= element.drops_name;
            }
        }
        Ok(series)
    }
}
