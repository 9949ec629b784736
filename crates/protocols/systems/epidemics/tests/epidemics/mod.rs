//! Integration tests of the epidemic algorithms.

mod fault_cases;
mod published_figures;
