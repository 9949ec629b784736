//! Integration tests of the epidemic algorithms.

mod protocol;
