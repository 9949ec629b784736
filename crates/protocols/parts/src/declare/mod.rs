//! Macros that declare a system's parameters, messages, metrics and kinds of node.
//!
//! Each macro generates both the Rust type that the protocol uses and the table that frontends read, so the
//! two cannot get out of sync. Labels and help texts belong in the system's `en.ftl`.
//!
//! - [`parameters!`](crate::parameters) declares the parameters and a struct that holds their values.
//! - [`choices!`](crate::choices) declares an enum for a parameter with named options.
//! - [`messages!`](crate::messages) declares the messages and how they are drawn.
//! - [`measures!`](crate::measures) declares the cluster-wide metrics.
//! - [`roles!`](crate::roles) combines several kinds of node into one node type.

mod measures;
mod messages;
mod parameters;
mod roles;

pub use measures::{gauge, share, total};
pub use messages::{concat_kinds, kind_count, kind_offsets};
pub use parameters::{Parameter, Setting, choice, count, distribution, duration, integer, real, switch};
pub use roles::Role;

/// Concatenates slices at compile time.
///
/// # Panics
/// If `N` is not their total length, or if all of them are empty. In a constant, this is a compile error.
pub const fn concat<T: Copy, const N: usize>(tables: &[&[T]]) -> [T; N] {
    let mut table = 0;
    while tables[table].is_empty() {
        table += 1;
    }
    // A `const fn` needs some element to initialize the array with.
    let mut result = [tables[table][0]; N];
    let mut filled = 0;
    while table < tables.len() {
        let mut row = 0;
        while row < tables[table].len() {
            result[filled] = tables[table][row];
            filled += 1;
            row += 1;
        }
        table += 1;
    }
    assert!(filled == N, "N must be the total length of the tables");
    result
}
