//! Evaluates binary operators, including vector matching.

use std::collections::{BTreeMap, BTreeSet};

use super::Element;
use crate::Labels;
use crate::ast::{Binary, Cardinality, Operator, SetOperator};
use crate::error::{Error, ErrorKind, Result};

impl Binary {
    pub(super) fn evaluate(&self, left: Vec<Element>, right: Vec<Element>) -> Result<Vec<Element>> {
        Ok(if let Operator::Set(operator) = self.operator {
            self.combine_sets(operator, left, right)
        } else if self.right.is_scalar() {
            left.into_iter()
                .filter_map(|element| self.apply(element.value, right[0].value, element))
                .collect()
        } else if self.left.is_scalar() {
            right
                .into_iter()
                .filter_map(|element| self.apply(left[0].value, element.value, element))
                .collect()
        } else {
            self.join(&left, &right)?
        })
    }

    /// Gives `element` the result of the operation. A comparison without `bool` keeps or discards it instead.
    fn apply(&self, left: f64, right: f64, element: Element) -> Option<Element> {
        match self.operator {
            Operator::Arithmetic(compute) => Some(element.derive(compute(left, right))),
            Operator::Bool(compare) => Some(element.derive(f64::from(compare(&left, &right)))),
            Operator::Filter(compare) => compare(&left, &right).then_some(element),
            Operator::Set(_) => unreachable!("set operators ignore values"),
        }
    }

    fn key(&self, element: &Element) -> Labels {
        self.matching.grouping.key(&element.labels)
    }

    fn combine_sets(
        &self,
        operator: SetOperator,
        mut left: Vec<Element>,
        right: Vec<Element>,
    ) -> Vec<Element> {
        let mut keys = BTreeSet::new();
        if operator == SetOperator::Or {
            keys.extend(left.iter().map(|element| self.key(element)));
            left.extend(right.into_iter().filter(|element| !keys.contains(&self.key(element))));
        } else {
            keys.extend(right.iter().map(|element| self.key(element)));
            left.retain(|element| keys.contains(&self.key(element)) == (operator == SetOperator::And));
        }
        left
    }

    fn join(&self, left: &[Element], right: &[Element]) -> Result<Vec<Element>> {
        let cardinality = self.matching.cardinality;
        let is_swapped = cardinality == Cardinality::GroupRight;
        let (many_side, one_side) = if is_swapped { (right, left) } else { (left, right) };
        if many_side.is_empty() {
            return Ok(Vec::new());
        }
        let ambiguous = |element| Error::new(ErrorKind::AmbiguousMatch).about(self.key(element));
        let mut partners = BTreeMap::new();
        for element in one_side {
            if partners.insert(self.key(element), (element, BTreeSet::new())).is_some() {
                return Err(ambiguous(element));
            }
        }
        let mut vector = Vec::new();
        for element in many_side {
            let Some((partner, results)) = partners.get_mut(&self.key(element)) else { continue };
            let labels = self.result_labels(&element.labels, &partner.labels);
            if cardinality == Cardinality::OneToOne && !results.is_empty() {
                return Err(ambiguous(element));
            } else if !results.insert(labels.clone()) {
                return Err(Error::new(ErrorKind::DuplicateSeries).about(labels));
            }
            let (left, right) =
                if is_swapped { (partner.value, element.value) } else { (element.value, partner.value) };
            let drops_name = match self.operator {
                Operator::Filter(_) => element.drops_name,
                Operator::Bool(_) => true,
                // The name is already gone, unless it was copied from the partner on purpose.
                Operator::Arithmetic(_) | Operator::Set(_) => false,
            };
            let result = self.apply(left, right, Element::new(labels, left));
            vector.extend(result.map(|result| Element { drops_name, ..result }));
        }
        Ok(vector)
    }

    fn result_labels(&self, many_side: &Labels, one_side: &Labels) -> Labels {
        let labels = match self.operator {
            Operator::Arithmetic(_) => many_side.without_metadata(),
            _ => many_side.clone(),
        };
        if self.matching.cardinality == Cardinality::OneToOne {
            return labels.filter(&|name| self.matching.grouping.keeps(name));
        }
        self.matching.copied_labels.iter().fold(labels, |labels, name| labels.with(name, one_side.get(name)))
    }
}
