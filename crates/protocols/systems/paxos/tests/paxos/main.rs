//! Integration tests of single-decree Paxos. They form one program, so that it is linked only once.

mod protocol;
mod stories;
