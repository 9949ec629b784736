//! [`Variation`]: settings that a search for a fix should try.

/// One setting, or several that only work together. The search chooses the values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Variation {
    /// The ids of the parameters. [`Self::ALGORITHM`] may be one of them.
    pub ids: Vec<String>,
    /// The only options that a choice may take. If it is empty, the choice may take any.
    pub options: Vec<&'static str>,
    /// A value for the counts that the system has worked out, such as the largest pool that fits. It is tried too.
    pub bound: Option<i64>,
}

impl Variation {
    /// Stands for the choice among the system's algorithms.
    pub const ALGORITHM: &str = "algorithm";
}
