//! Integration tests of Raft. They form one program, so that it is linked only once.

mod fault_cases;
mod harness;
mod published_figures;
mod random_schedules;
mod scripts;
mod stories;
mod timing;
