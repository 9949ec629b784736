//! Integration tests of distributed search.

mod stories;
