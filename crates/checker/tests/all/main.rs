//! The checkers' integration tests. They form one program, so that it is linked only once.

mod agreement;
mod common;
mod live;
mod spec;
mod stream;
mod transactions;
mod witness;
