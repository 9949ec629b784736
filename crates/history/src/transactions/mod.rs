//! Histories of transactions, in the form of Jepsen and Elle.
//!
//! - [`steps`]: what a transaction did, as its record says it;
//! - [`reading`]: the history as it comes in;
//! - [`sentences`]: what is wrong with it, and why;
//! - [`report`]: all of it in words and as JSON;
//! - [`picture`]: and as a page.

mod picture;
mod reading;
mod report;
mod sentences;
mod steps;

use netsplit_checker::transactions::Level;

pub(super) use reading::Reading;
pub(super) use report::Report;

/// The consistency model of this name.
pub(super) fn level(name: &str) -> Result<Level, String> {
    let name = name.trim_start_matches(':');
    let known = match name {
        "strong-serializable" | "PL-SS" => "strict-serializable",
        "conflict-serializable" | "PL-3" => "serializable",
        "PL-SI" => "snapshot-isolation",
        "PL-2.99" => "repeatable-read",
        "PL-2+" => "consistent-view",
        "PL-2" => "read-committed",
        "PL-1" => "read-uncommitted",
        _ => name,
    };
    Level::all().find(|level| level.id() == known).ok_or_else(|| {
        let all: Vec<&str> = Level::all().map(Level::id).collect();
        format!("one of {} is needed", all.join(", "))
    })
}
