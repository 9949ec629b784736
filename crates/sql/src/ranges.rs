//! The ranges of an index that a condition selects.

use crate::Product;
use crate::condition::Condition;
use crate::value::Rank;

/// A place between the keys of an index: just below or just above all keys that start with some values. It is those
/// values, followed by [`Rank::Lowest`] or [`Rank::Highest`].
///
/// This keeps `id > 3` apart from `id >= 4`, which lock different gaps.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Position(Vec<Rank>);

impl Position {
    pub(crate) fn below(key: &[Rank]) -> Self {
        Self([key, &[Rank::Lowest]].concat())
    }

    pub(crate) fn above(key: &[Rank]) -> Self {
        Self([key, &[Rank::Highest]].concat())
    }

    fn values(&self) -> &[Rank] {
        &self.0[..self.0.len() - 1]
    }

    /// Whether a whole key comes after this place.
    pub(crate) fn is_below(&self, key: &[Rank]) -> bool {
        *self <= Self::below(key)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Range {
    pub low: Position,
    pub high: Position,
}

impl Range {
    /// All keys that start with these values.
    pub(crate) fn around(prefix: &[Rank]) -> Self {
        Self { low: Position::below(prefix), high: Position::above(prefix) }
    }

    pub(crate) fn all() -> Self {
        Self::around(&[])
    }

    pub(crate) fn contains(&self, key: &[Rank]) -> bool {
        self.low.is_below(key) && !self.high.is_below(key)
    }

    /// The values that all of its keys start with, if it is no more than an equality on them.
    pub(crate) fn prefix(&self) -> Option<&[Rank]> {
        Some(self.low.values()).filter(|&values| !values.is_empty() && *self == Self::around(values))
    }

    /// Whether it is one value of a unique key with this many columns.
    pub(crate) fn is_point(&self, columns: usize) -> bool {
        self.prefix().is_some_and(|values| values.len() == columns && !values.contains(&Rank::NullFirst))
    }
}

/// Disjoint ascending ranges that cover every row that can match.
pub(crate) fn of(condition: &Condition, columns: &[usize], product: Product) -> Vec<Range> {
    Analysis { columns, product }.ranges(condition, &[])
}

struct Analysis<'a> {
    columns: &'a [usize],
    product: Product,
}

impl Analysis<'_> {
    /// The ranges among the keys that start with `prefix`. The next column narrows each end that includes its value.
    fn ranges(&self, condition: &Condition, prefix: &[Rank]) -> Vec<Range> {
        let ranges = self.of_next_column(condition, prefix);
        if prefix.len() + 1 >= self.columns.len() {
            return ranges;
        }
        let narrow = |Range { low, high }: Range| {
            let within = |end: &Position, is_inclusive: bool| {
                let has_value = is_inclusive && end.values().len() > prefix.len();
                has_value.then(|| self.ranges(condition, end.values()))
            };
            let first = within(&low, low == Position::below(low.values()));
            if low.values() == high.values()
                && let Some(ranges) = first
            {
                return ranges;
            }
            let last = within(&high, high == Position::above(high.values()));
            vec![Range {
                low: first.and_then(|ranges| ranges.into_iter().next()).map_or(low, |range| range.low),
                high: last.and_then(|mut ranges| ranges.pop()).map_or(high, |range| range.high),
            }]
        };
        ranges.into_iter().flat_map(narrow).collect()
    }

    fn of_next_column(&self, condition: &Condition, prefix: &[Rank]) -> Vec<Range> {
        let all = vec![Range::around(prefix)];
        match condition {
            _ if self.product == Product::MySql && condition.is_contradictory(self.product) => Vec::new(),
            Condition::And(terms) => {
                terms.iter().fold(all, |all, term| intersect(&all, &self.of_next_column(term, prefix)))
            }
            Condition::Or(terms) | Condition::In(terms) => {
                terms.iter().flat_map(|term| self.of_next_column(term, prefix)).fold(Vec::new(), add)
            }
            _ if condition.constant(self.product) == Some(false) => Vec::new(),
            // A comparison of an earlier column either excludes the prefix, or says nothing.
            _ => (0..=prefix.len())
                .filter_map(|index| self.of_comparison(condition, &prefix[..index]))
                .fold(all, |all, ranges| intersect(&all, &ranges)),
        }
    }

    fn of_comparison(&self, condition: &Condition, prefix: &[Rank]) -> Option<Vec<Range>> {
        let column = *self.columns.get(prefix.len())?;
        let around = |rank: Rank| Range::around(&[prefix, &[rank]].concat());
        let [start, end] = [around(Rank::NullFirst).high, around(Rank::NullLast).low];
        if let Condition::IsNull(operand, is_null) = condition {
            let nulls = around(crate::Value::Null.rank(self.product));
            let range = if *is_null { nulls } else { Range { low: start, high: end } };
            return (operand.column() == Some(column)).then(|| vec![range]);
        }
        let (comparison, value) = condition.bound_of(column, self.product)?;
        if value.is_null() {
            return Some(Vec::new());
        }
        let equal = around(value.rank(self.product));
        let parts = [
            comparison.less.then(|| Range { low: start, high: equal.low.clone() }),
            comparison.equal.then(|| equal.clone()),
            comparison.greater.then_some(Range { low: equal.high, high: end }),
        ];
        Some(parts.into_iter().flatten().fold(Vec::new(), add))
    }
}

fn intersect(left: &[Range], right: &[Range]) -> Vec<Range> {
    let overlap = |a: &Range, b: &Range| Range {
        low: (&a.low).max(&b.low).clone(),
        high: (&a.high).min(&b.high).clone(),
    };
    let overlaps = left.iter().flat_map(|a| right.iter().map(|b| overlap(a, b)));
    overlaps.filter(|range| range.low < range.high).collect()
}

/// Inserts a range, and merges it with those that it touches.
fn add(mut ranges: Vec<Range>, mut new: Range) -> Vec<Range> {
    let index = ranges.partition_point(|range| range.high < new.low);
    while ranges.get(index).is_some_and(|range| range.low <= new.high) {
        let old = ranges.remove(index);
        new = Range { low: new.low.min(old.low), high: new.high.max(old.high) };
    }
    ranges.insert(index, new);
    ranges
}
