//! How a system declares what it has: each thing once, as plain Rust that a small macro turns into the tables that every face
//! reads and the types that the protocol uses. None of it has words: those are in the system's `en.ftl`.
//!
//! - [`parameters!`](crate::parameters): its parameters, and the struct with their values; [`choices!`](crate::choices) for a
//!   choice among named settings
//! - [`messages!`](crate::messages): what its nodes say to each other, and how that looks
//! - [`measures!`](crate::measures): what is measured of all nodes, and the series that charts show
//! - [`roles!`](crate::roles): the kinds of node in one system

mod measures;
mod messages;
mod parameters;
mod roles;

pub use measures::{gauge, total};
pub use messages::{firsts, joined, looks, rows};
pub use parameters::{Parameter, Setting, Whole, choice, count, integer, law, real, span, switch};
pub use roles::Role;

/// Tables one after the other, as one.
///
/// # Panics
/// When it is compiled, where `N` is not their length together, or nothing is in them.
#[must_use]
pub const fn chained<T: Copy, const N: usize>(tables: &[&[T]]) -> [T; N] {
    let mut table = 0;
    while tables[table].is_empty() {
        table += 1;
    }
    let mut all = [tables[table][0]; N];
    let mut at = 0;
    while table < tables.len() {
        let mut row = 0;
        while row < tables[table].len() {
            all[at] = tables[table][row];
            (at, row) = (at + 1, row + 1);
        }
        table += 1;
    }
    assert!(at == N, "a table has another length");
    all
}
