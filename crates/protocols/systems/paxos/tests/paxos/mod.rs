//! Integration tests of single-decree Paxos.

mod protocol;
mod stories;
