//! [`Unfolded`]: the row or the column whose fields the editor shows.

use netsplit_lab::teach::scorecard::List;
use serde_json::Value;

/// An entry has no id, so this remembers its list in order to find it again after a change, an undo or a new text.
#[derive(Clone)]
pub(super) struct Unfolded {
    list: List,
    index: usize,
    entries: Vec<Value>,
}

impl Unfolded {
    pub(super) fn new(list: List, index: usize, document: &Value) -> Self {
        Self { list, index, entries: list.entries(document).to_vec() }
    }

    pub(super) fn is(&self, list: List, index: usize) -> bool {
        self.list == list && self.index == index
    }

    /// Finds the same entry in the next version of the document, unless it is gone.
    pub(super) fn follow(self, document: &Value) -> Option<Self> {
        let (before, after) = (&self.entries, self.list.entries(document));
        let has_same_neighbors = before.len() == after.len()
            && (0..after.len()).all(|index| index == self.index || before[index] == after[index]);
        let index = if has_same_neighbors {
            self.index
        } else {
            let copies = (0..after.len()).filter(|index| after[*index] == before[self.index]);
            copies.min_by_key(|index| index.abs_diff(self.index))?
        };
        Some(Self::new(self.list, index, document))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_form_stays_with_its_row() {
        let table = |rows: &str| json!({"rows": Vec::from_iter(rows.chars().map(String::from))});
        for (before, after, expected) in [
            ("abc", "bc", Some(0)),
            ("abc", "ab", Some(1)),
            ("abc", "ac", None),
            ("abc", "xabc", Some(2)),
            ("abc", "bca", Some(0)),
            ("abc", "axc", Some(1)),
            ("bbc", "bxc", Some(1)),
        ] {
            let followed = Unfolded::new(List::Rows, 1, &table(before)).follow(&table(after));
            assert_eq!(followed.map(|it| it.index), expected, "{before} to {after}");
        }
    }
}
