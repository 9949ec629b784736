//! Integration tests of the failure detectors.

mod published_figures;
