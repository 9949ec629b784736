//! Whole runs of programs, through `netsplit-lab`.
mod exercises;
mod picture;
mod system;
mod pacing;
mod workloads;
