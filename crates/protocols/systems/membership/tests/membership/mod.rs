//! Integration tests of the failure detectors.

mod protocol;
