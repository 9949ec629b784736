//! Fault cases that apply to a whole family of systems. The cases of a single system are in its own folder.

mod elections;
mod eventual_consistency;
mod replication;
