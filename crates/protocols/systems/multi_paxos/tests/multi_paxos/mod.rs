//! Integration tests of Multi-Paxos.

mod protocol;
mod stories;
