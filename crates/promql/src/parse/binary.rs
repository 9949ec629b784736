//! Parses binary operators and their modifiers.

use super::Parser;
use crate::ValueType;
use crate::ast::Operator::{self, Arithmetic, Bool, Filter, Set};
use crate::ast::{Binary, Cardinality, Expr, Grouping, Matching, Node, SetOperator};
use crate::error::{Error, ErrorKind, Result};

/// The precedence of `^`, which is right-associative and binds more tightly than a sign.
pub(super) const POWER: u8 = 6;

/// Each operator's token and precedence. A token comes before its own prefixes.
const OPERATORS: [(&str, u8, Operator); 16] = [
    ("or", 1, Set(SetOperator::Or)),
    ("and", 2, Set(SetOperator::And)),
    ("unless", 2, Set(SetOperator::Unless)),
    ("==", 3, Filter(f64::eq)),
    ("!=", 3, Filter(f64::ne)),
    ("<=", 3, Filter(f64::le)),
    (">=", 3, Filter(f64::ge)),
    ("<", 3, Filter(f64::lt)),
    (">", 3, Filter(f64::gt)),
    ("+", 4, Arithmetic(|a, b| a + b)),
    ("-", 4, Arithmetic(|a, b| a - b)),
    ("*", 5, Arithmetic(|a, b| a * b)),
    ("/", 5, Arithmetic(|a, b| a / b)),
    ("%", 5, Arithmetic(|a, b| a % b)),
    ("atan2", 5, Arithmetic(libm::atan2)),
    ("^", POWER, Arithmetic(libm::pow)),
];

impl Parser<'_> {
    /// Parses the operators after `left` that have at least this precedence.
    pub(super) fn binary_operators(&mut self, mut left: Expr, min_precedence: u8) -> Result<Expr> {
        while let Some(&(token, precedence, mut operator)) = OPERATORS.iter().find(|entry| self.sees(entry.0))
            && precedence >= min_precedence
        {
            // These operators trim native histograms.
            if self.sees("</") || self.sees(">/") {
                return Err(self.error(ErrorKind::Unsupported).about(&self.rest[..2]));
            }
            let position = self.position;
            self.expect(token)?;
            if self.sees("bool") {
                let Filter(compare) = operator else { return Err(self.error(ErrorKind::InvalidModifier)) };
                self.expect("bool")?;
                operator = Bool(compare);
            }
            let matching = self.matching(operator)?;
            self.reject_fill()?;
            let right = self.expression(POWER.min(precedence + 1))?;
            let binary = Box::new(Binary { operator, matching, left, right });
            check(&binary).map_err(|error| error.at(position))?;
            left = Expr::new(Node::Binary(binary), position)?;
        }
        Ok(left)
    }

    fn matching(&mut self, operator: Operator) -> Result<Matching> {
        let grouping = self.grouping("on", "ignoring")?;
        let (mut cardinality, mut copied_labels) = (Cardinality::OneToOne, Vec::new());
        if grouping.is_some() && (self.sees("group_left") || self.sees("group_right")) {
            if let Set(_) = operator {
                return Err(self.error(ErrorKind::InvalidModifier));
            }
            cardinality =
                if self.sees("group_left") { Cardinality::GroupLeft } else { Cardinality::GroupRight };
            self.advance(self.peek_word().len());
            if self.sees("(") {
                copied_labels = self.label_names()?;
            }
        }
        Ok(Matching {
            grouping: grouping.unwrap_or(Grouping::Except(Vec::new())),
            cardinality,
            copied_labels,
        })
    }

    fn reject_fill(&self) -> Result<()> {
        let is_next = |word: &&str| self.sees(word) && Parser::new(&self.rest[word.len()..]).sees("(");
        if ["fill", "fill_left", "fill_right"].iter().any(is_next) {
            return Err(self.error(ErrorKind::Unsupported));
        }
        Ok(())
    }
}

fn check(Binary { operator, matching, left, right }: &Binary) -> Result<()> {
    let (Grouping::Only(names) | Grouping::Except(names)) = &matching.grouping;
    for operand in [left, right] {
        operand.require_scalar_or_vector()?;
        if matches!(operator, Set(_)) || !names.is_empty() {
            operand.require(ValueType::Vector)?;
        }
    }
    if matches!(operator, Filter(_)) && left.is_scalar() && right.is_scalar() {
        return Err(Error::new(ErrorKind::NeedsBool));
    }
    if let Grouping::Only(names) = &matching.grouping
        && let Some(name) = names.iter().find(|name| matching.copied_labels.contains(name))
    {
        return Err(Error::new(ErrorKind::Repeated).about(name));
    }
    Ok(())
}
