//! A value together with its name for the user.

/// A value that the user can choose, such as an id or an option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Labeled<T> {
    pub value: T,
    /// The translated name.
    pub label: String,
}
