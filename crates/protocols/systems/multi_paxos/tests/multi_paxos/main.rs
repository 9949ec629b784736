//! Integration tests of Multi-Paxos. They form one program, so that it is linked only once.

mod protocol;
mod stories;
