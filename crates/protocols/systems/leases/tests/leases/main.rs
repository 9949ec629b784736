//! Integration tests of leases and fencing. They form one program, so that it is linked only once.

mod protocol;
mod stories;
