//! Integration tests of the epidemic algorithms.

mod published_figures;
