//! Integration tests of Raft.

mod fault_cases;
mod harness;
mod published_figures;
mod random_schedules;
mod scripts;
mod stories;
mod timing;
mod without_no_op;
