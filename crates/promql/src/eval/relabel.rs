//! Evaluates `label_replace` and `label_join`.

use super::{Element, Evaluator, regex_cost, require_distinct};
use crate::ast::{Expr, Node};
use crate::error::{Error, ErrorKind, Result};
use crate::{Labels, METRIC_NAME};

/// The limit on a computed label value, which nested calls could otherwise grow exponentially.
const MAX_VALUE_BYTES: usize = 1024;

impl Evaluator<'_> {
    pub(super) fn relabel(&mut self, args: &[Expr], time: i64) -> Result<Vec<Element>> {
        let (mut vector, target) = (self.vector(&args[0], time)?, &args[1]);
        for element in &mut vector {
            let key = (target.position, element.labels.clone());
            if !self.relabeled.contains_key(&key) {
                let value = self.label_value(&args[2..], &element.labels)?;
                self.relabeled
                    .insert(key.clone(), value.map(|value| element.labels.with(target.text(), &value)));
            }
            if let Some(labels) = &self.relabeled[&key] {
                element.labels = labels.clone();
                element.drops_name &= target.text() != METRIC_NAME;
            }
        }
        require_distinct(&vector)?;
        Ok(vector)
    }

    /// Computes the new value from the arguments after the target label. Returns `None` if the pattern does not match.
    fn label_value(&mut self, args: &[Expr], labels: &Labels) -> Result<Option<String>> {
        let value = if let [template, source, Expr { node: Node::Regex(regex), .. }] = args {
            let source = labels.get(source.text());
            self.charge(regex_cost(regex, source))?;
            let Some(captures) = regex.captures(source) else { return Ok(None) };
            let mut value = String::new();
            captures.expand(template.text(), &mut value);
            value
        } else {
            args[1..].iter().map(|source| labels.get(source.text())).collect::<Vec<_>>().join(args[0].text())
        };
        if value.len() > MAX_VALUE_BYTES {
            return Err(Error::new(ErrorKind::LabelTooLong).expecting(MAX_VALUE_BYTES));
        }
        self.charge(value.len())?;
        Ok(Some(value))
    }
}
