//! Describes the table in the terms of the application that it stands for.

use netsplit_sim::text;

use crate::config::Meaning;

/// An application's terms. The strings are message ids.
pub(super) struct Terms {
    /// The title of the example table.
    pub title: &'static str,
    /// The labels of the total that a session sees, and of the committed total.
    pub seen_total: &'static str,
    pub committed_total: &'static str,
    /// The rule that transactions must keep, and the smallest total that keeps it.
    pub rule: Option<(&'static str, f64)>,
    /// Whether the total counts the rows whose value is 1 or true, instead of adding the values.
    pub is_count: bool,
    /// The example table's values that have a name.
    names: &'static [(i32, &'static str)],
}

const NUMBERS: Terms = Terms {
    title: "scene-isolation-versions",
    seen_total: "scene-isolation-sum-seen",
    committed_total: "scene-isolation-sum-committed",
    rule: None,
    is_count: false,
    names: &[],
};
/// The terms for a script that counts rows, and has no meaning.
pub(super) const COUNT: Terms = Terms {
    seen_total: "scene-isolation-count-seen",
    committed_total: "scene-isolation-count-committed",
    is_count: true,
    ..NUMBERS
};
const BALANCES: Terms = Terms {
    title: "scene-isolation-accounts",
    seen_total: "scene-isolation-balance-seen",
    committed_total: "scene-isolation-balance-committed",
    ..NUMBERS
};
const ON_CALL: Terms = Terms {
    title: "scene-isolation-doctors",
    seen_total: "scene-isolation-on-call-seen",
    committed_total: "scene-isolation-on-call-committed",
    rule: Some(("scene-isolation-on-call-rule", 1.0)),
    is_count: true,
    names: &[(0, "scene-isolation-off-call"), (1, "scene-isolation-on-call")],
};

impl Terms {
    pub(crate) fn of(meaning: Meaning) -> &'static Self {
        match meaning {
            Meaning::Numbers => &NUMBERS,
            Meaning::Balances => &BALANCES,
            Meaning::OnCall => &ON_CALL,
        }
    }

    /// Returns the name of a version's value, or an empty text.
    pub(crate) fn name(&self, value: Option<i32>) -> String {
        self.names
            .iter()
            .find(|(named, _)| Some(*named) == value)
            .map(|(_, id)| text!(id))
            .unwrap_or_default()
    }
}
