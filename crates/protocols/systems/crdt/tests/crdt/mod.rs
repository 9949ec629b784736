//! Integration tests of the CRDTs.

mod protocol;
