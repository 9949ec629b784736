//! Tests that cover all systems, or the parts that they share. A test of a single system belongs in its folder.
//!
//! `soak.rs` is a separate program, so that `cargo xtask soak` can build it alone.

mod operations;
mod raft_groups;
