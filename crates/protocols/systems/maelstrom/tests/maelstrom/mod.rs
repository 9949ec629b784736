//! Whole runs of programs, through `netsplit-lab`.
mod exercises;
mod pacing;
mod picture;
mod system;
mod workloads;
