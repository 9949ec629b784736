//! Evaluates aggregation operators.

use std::collections::BTreeMap;

use xxhash_rust::xxh64::Xxh64;

use super::{Element, Evaluator, sort};
use crate::ast::{Expr, Grouping};
use crate::error::{Error, ErrorKind, Result};
use crate::functions::Aggregator;
use crate::{Labels, format_value, math};

impl Evaluator<'_> {
    pub(super) fn aggregate(
        &mut self,
        aggregator: Aggregator,
        grouping: &Grouping,
        args: &[Expr],
        time: i64,
    ) -> Result<Vec<Element>> {
        let parameter = if args[0].is_scalar() { self.scalar(&args[0], time)? } else { 0.0 };
        let invalid = || Error::new(ErrorKind::InvalidParameter).about(format_value(parameter));
        let mut vector = self.vector(&args[args.len() - 1], time)?;
        Ok(match aggregator {
            Aggregator::Reduce(statistic) => reduce(vector, grouping, &statistic),
            Aggregator::Quantile => reduce(vector, grouping, &|values| math::quantile(parameter, values)),
            Aggregator::CountValues => {
                for element in &mut vector {
                    *element =
                        Element::new(element.labels.with(args[0].text(), &format_value(element.value)), 1.0);
                }
                reduce(vector, grouping, &math::sum)
            }
            _ if parameter.is_nan() => return Err(invalid()),
            Aggregator::LimitRatio => {
                // A negative ratio selects from the other end, so that r and r − 1 are complements.
                let selected = if parameter < 0.0 { 1.0 + parameter..f64::INFINITY } else { 0.0..parameter };
                vector.retain(|element| selected.contains(&hash_fraction(&element.labels)));
                vector
            }
            _ if parameter >= i64::MAX as f64 => return Err(invalid()),
            Aggregator::TopK | Aggregator::BottomK | Aggregator::LimitK => {
                let mut selected = Vec::new();
                for (_, mut members) in groups(vector, &|labels| grouping.key(labels)) {
                    if !matches!(aggregator, Aggregator::LimitK) {
                        sort(&mut members, matches!(aggregator, Aggregator::TopK));
                    }
                    selected.extend(members.into_iter().take(parameter as usize));
                }
                selected
            }
        })
    }
}

/// Splits a vector into groups, in the order of their first members.
pub(super) fn groups(vector: Vec<Element>, key: &dyn Fn(&Labels) -> Labels) -> Vec<(Labels, Vec<Element>)> {
    let (mut groups, mut indices) = (Vec::new(), BTreeMap::new());
    for element in vector {
        let index = *indices.entry(key(&element.labels)).or_insert_with_key(|key| {
            groups.push((key.clone(), Vec::new()));
            groups.len() - 1
        });
        groups[index].1.push(element);
    }
    groups
}

fn reduce(vector: Vec<Element>, grouping: &Grouping, statistic: &dyn Fn(&[f64]) -> f64) -> Vec<Element> {
    let reduce_group = |(labels, members): (Labels, Vec<Element>)| Element {
        labels,
        value: statistic(&members.iter().map(|member| member.value).collect::<Vec<_>>()),
        drops_name: members.iter().any(|member| member.drops_name),
    };
    groups(vector, &|labels| grouping.key(labels)).into_iter().map(reduce_group).collect()
}

/// Maps a series to a fixed pseudorandom number between 0 and 1.
fn hash_fraction(labels: &Labels) -> f64 {
    let mut hasher = Xxh64::new(0);
    for text in labels.iter().flat_map(|(name, value)| [name, value]) {
        hasher.update(&[text.len() as u8]);
        hasher.update(text.as_bytes());
    }
    hasher.digest() as f64 / u64::MAX as f64
}
