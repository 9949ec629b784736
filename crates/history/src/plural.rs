//! Formats counts for reports.

use std::fmt::Display;

/// Joins a count and a noun with a regular plural, such as `1 key` or `2 keys`.
pub(crate) fn counted(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    let suffix = if count == "1" { "" } else { "s" };
    format!("{count} {noun}{suffix}")
}
