//! The planner's estimates for a table that has never been analyzed, after `costsize.c`, `selfuncs.c` and `plancat.c`.

use super::plan::Lookup;
use crate::Product;
use crate::condition::{Comparison, Condition};
use crate::expr::Expr;
use crate::query::Query;
use crate::value::{TextType, Type};

/// The planner assumes that a table has ten full pages, unless building an index has counted its rows.
const ASSUMED_PAGES: f64 = 10.0;
const USABLE_PAGE_BYTES: u32 = 8168;
const TUPLE_OVERHEAD_BYTES: u32 = 28;
/// The metapage and the only leaf.
const INDEX_PAGES: f64 = 2.0;

/// The defaults of the settings with these names. A sequential page costs 1.
const RANDOM_PAGE_COST: f64 = 4.0;
const CPU_TUPLE_COST: f64 = 0.01;
const CPU_INDEX_TUPLE_COST: f64 = 0.005;
const CPU_OPERATOR_COST: f64 = 0.0025;
/// `STD_FUZZ_FACTOR`: costs within this factor count as equal.
const FUZZ: f64 = 1.01;

const DISTINCT_VALUES: f64 = 200.0;
const INEQUALITY_SELECTIVITY: f64 = 1.0 / 3.0;
/// The share of the rows between two bounds, and of those that are NULL.
const NARROW_SELECTIVITY: f64 = 0.005;

/// The cost until the first row, and until the last.
#[derive(Clone, Copy, Default)]
pub(crate) struct Cost {
    startup: f64,
    pub total: f64,
}

impl Cost {
    pub(crate) fn beats(self, other: Self) -> bool {
        let pairs = [(self.total, other.total), (self.startup, other.startup)];
        let decisive = pairs.into_iter().find(|(own, other)| own * FUZZ < *other || other * FUZZ < *own);
        decisive.map_or(self.total < other.total, |(own, other)| own < other)
    }
}

pub(crate) struct Estimator<'a> {
    pub query: &'a Query,
    tuples: f64,
    pages: f64,
}

/// `get_typavgwidth`, for UTF-8.
fn width(kind: Type) -> u32 {
    let variable = |most: u32| if most <= 32 { most } else { 32 + (most.min(1000) - 32) / 2 };
    match kind {
        Type::Integer { bits, .. } => bits / 8,
        Type::Decimal(Some((digits, _))) => variable(8 + 2 * ((digits.min(1000) + 6) / 4)),
        Type::Text(Some(length), TextType::Char, _) => 4 + 4 * length.min(1000),
        Type::Text(Some(length), ..) => variable(4 + 4 * length.min(1000)),
        Type::Decimal(None) | Type::Text(None, ..) => 32,
        Type::Boolean => 1,
        Type::Date => 4,
        Type::Float | Type::Timestamp => 8,
    }
}

/// The number of operators that a condition evaluates for one row. A list stops halfway on average.
pub(crate) fn operators(condition: &Condition) -> f64 {
    fn count(expr: &Expr) -> f64 {
        let own = f64::from(matches!(expr, Expr::Binary(..)));
        if expr.is_constant() { 0.0 } else { own + expr.operands().into_iter().map(count).sum::<f64>() }
    }
    match condition {
        _ if is_flag(condition) => 0.0,
        Condition::Compare(_, [left, right]) => 1.0 + count(left) + count(right),
        Condition::IsNull(operand, _) => count(operand),
        Condition::In(terms) => terms.iter().map(operators).sum::<f64>() / 2.0,
        Condition::And(terms) | Condition::Or(terms) => terms.iter().map(operators).sum(),
    }
}

/// Whether a condition is a boolean column, or its negation.
fn is_flag(condition: &Condition) -> bool {
    matches!(condition, Condition::Compare(_, [Expr::Column(_, Type::Boolean), _]))
}

/// The binary logarithm, to within 0.09. It is computed by hand, so that every platform gives the same bits.
fn log2(number: f64) -> f64 {
    let exponent = (number as u64).max(1).ilog2();
    f64::from(exponent) + number / (1_u64 << exponent) as f64 - 1.0
}

/// The pages that some random reads touch (Mackert and Lohman).
fn pages_fetched(reads: f64, pages: f64) -> f64 {
    (2.0 * pages * reads / (2.0 * pages + reads)).ceil().min(pages)
}

impl<'a> Estimator<'a> {
    pub(crate) fn new(query: &'a Query) -> Self {
        let bytes = TUPLE_OVERHEAD_BYTES + query.table.columns.iter().map(|it| width(it.kind)).sum::<u32>();
        let assumed = ASSUMED_PAGES * f64::from((USABLE_PAGE_BYTES / bytes).max(1));
        match query.table.counted_rows {
            0 => Self { query, tuples: assumed, pages: ASSUMED_PAGES },
            rows => Self { query, tuples: rows as f64, pages: 1.0 },
        }
    }

    fn rows(&self, selectivity: f64) -> f64 {
        (selectivity * self.tuples).round_ties_even().max(1.0)
    }

    fn result_rows(&self) -> f64 {
        self.rows(self.selectivity(&self.query.condition))
    }

    /// The cost of fetching a tuple and evaluating `operators` operators on it.
    fn tuple_cost(operators: f64) -> f64 {
        CPU_TUPLE_COST + CPU_OPERATOR_COST * operators
    }

    pub(crate) fn sequential_scan(&self) -> Cost {
        Cost {
            startup: 0.0,
            total: self.pages + self.tuples * Self::tuple_cost(operators(&self.query.condition)),
        }
    }

    /// `btcostestimate`: the part of a scan that reads the index.
    fn index_access(&self, (index, keys): &Lookup) -> Cost {
        // Only the keys up to the first column without an equality bound the scan.
        let mut bounds = Vec::new();
        let mut is_unique = self.query.table.is_unique(*index);
        for &column in &self.query.table.indexes[*index] {
            let terms: Vec<_> =
                keys.conjuncts().iter().filter(|it| it.columns() == 1 << column).cloned().collect();
            let has_equality = keys.required(column, Product::Postgres).is_some();
            let is_fixed = terms.iter().any(|it| matches!(it, Condition::In(_) | Condition::IsNull(_, true)));
            bounds.extend(terms);
            is_unique &= has_equality;
            if !has_equality && !is_fixed {
                break;
            }
        }
        let length =
            |term: &Condition| if let Condition::In(terms) = term { terms.len() as f64 } else { 1.0 };
        let scans: f64 = keys.conjuncts().iter().map(length).product();
        let tuples =
            if is_unique { 1.0 } else { self.rows(self.selectivity(&Condition::And(bounds)) / scans) };
        let leaves = (tuples * INDEX_PAGES / self.tuples).ceil();
        let pages = if scans > 1.0 { pages_fetched(leaves * scans, INDEX_PAGES) } else { leaves };
        let per_tuple = CPU_INDEX_TUPLE_COST + CPU_OPERATOR_COST * keys.conjuncts().len() as f64;
        let descent = (log2(self.tuples).ceil() + 50.0) * CPU_OPERATOR_COST;
        Cost { startup: descent, total: RANDOM_PAGE_COST * pages + scans * (tuples * per_tuple + descent) }
    }

    pub(crate) fn index_scan(&self, lookup: &Lookup) -> Cost {
        let (access, rows) = (self.index_access(lookup), self.rows(self.selectivity(&lookup.1)));
        let per_tuple = Self::tuple_cost(operators(&self.query.condition) - operators(&lookup.1));
        Cost {
            total: access.total + RANDOM_PAGE_COST * pages_fetched(rows, self.pages) + rows * per_tuple,
            ..access
        }
    }

    pub(crate) fn bitmap_scan(&self, lookups: &[Lookup]) -> Cost {
        let bitmap_cost = 0.1 * CPU_OPERATOR_COST * self.result_rows();
        let startup: f64 = lookups.iter().map(|lookup| self.index_access(lookup).total + bitmap_cost).sum();
        let rows = self.rows(lookups.iter().map(|lookup| self.selectivity(&lookup.1)).sum::<f64>().min(1.0));
        let pages = pages_fetched(rows, self.pages);
        let discount = if pages < 2.0 { 0.0 } else { (RANDOM_PAGE_COST - 1.0) * (pages / self.pages).sqrt() };
        let per_tuple = Self::tuple_cost(operators(&self.query.condition));
        Cost { startup, total: startup + pages * (RANDOM_PAGE_COST - discount) + rows * per_tuple }
    }

    /// Adds the sort, the locks and `LIMIT` to a scan.
    pub(crate) fn finish(&self, mut cost: Cost, is_sorted: bool, limit: Option<usize>) -> Cost {
        let (rows, limit) = (self.result_rows(), limit.map_or(f64::MAX, |limit| limit as f64));
        if !is_sorted {
            let rows = rows.max(2.0);
            let startup = cost.total + 2.0 * CPU_OPERATOR_COST * rows * log2(rows.min(2.0 * limit));
            cost = Cost { startup, total: startup + CPU_OPERATOR_COST * rows };
        }
        if self.query.is_select() && self.query.lock.is_some() {
            cost.total += CPU_TUPLE_COST * rows;
        }
        Cost { total: cost.startup + (cost.total - cost.startup) * (limit / rows).min(1.0), ..cost }
    }

    /// The cost of computing some aggregates from all rows of a scan.
    pub(crate) fn aggregate(&self, scan: Cost, count: usize) -> f64 {
        scan.total + CPU_OPERATOR_COST * count as f64 * self.result_rows()
    }

    /// The estimated share of the rows that match.
    fn selectivity(&self, condition: &Condition) -> f64 {
        match condition {
            _ if is_flag(condition) => 0.5,
            Condition::Compare(comparison, _) => {
                let column = condition.bound(Product::Postgres).map(|bound| bound.0);
                let equal = 1.0
                    / match column {
                        Some(column) if self.query.table.unique_indexes().contains(&vec![column]) => {
                            self.tuples
                        }
                        _ => DISTINCT_VALUES.min(self.tuples),
                    };
                match (condition.constant(Product::Postgres), *comparison) {
                    (Some(truth), _) => f64::from(truth),
                    (_, Comparison::EQUAL) => equal,
                    (_, Comparison::NOT_EQUAL) => 1.0 - equal,
                    _ => INEQUALITY_SELECTIVITY,
                }
            }
            Condition::IsNull(_, true) => NARROW_SELECTIVITY,
            Condition::IsNull(_, false) => 1.0 - NARROW_SELECTIVITY,
            Condition::And(terms) => self.conjunction_selectivity(terms),
            Condition::In(terms) => terms.iter().map(|term| self.selectivity(term)).sum::<f64>().min(1.0),
            Condition::Or(terms) => {
                1.0 - terms.iter().map(|term| 1.0 - self.selectivity(term)).product::<f64>()
            }
        }
    }

    /// Terms count as independent, except that all lower and upper bounds of a column form one range.
    fn conjunction_selectivity(&self, terms: &[Condition]) -> f64 {
        let side = |term: &Condition| {
            let (column, comparison, _) = term.bound(Product::Postgres).filter(|_| !is_flag(term))?;
            (comparison.less != comparison.greater).then_some((column, comparison.less))
        };
        let sides: Vec<_> = terms.iter().filter_map(side).collect();
        let range = |column| match [false, true].map(|is_upper| sides.contains(&(column, is_upper))) {
            [true, true] => NARROW_SELECTIVITY,
            [false, false] => 1.0,
            _ => INEQUALITY_SELECTIVITY,
        };
        let others = terms.iter().filter(|term| side(term).is_none()).map(|term| self.selectivity(term));
        others.chain((0..self.query.table.columns.len()).map(range)).product()
    }
}
