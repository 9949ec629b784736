//! Solves generated problems from only what a student is shown, and checks the sets, sheets and progress around them.

mod backend_choice;
mod clock_offset;
mod crdt_merges;
mod events;
mod keys_that_move;
mod linearizability;
mod lost_writes;
mod progress;
mod quorum_reads;
mod raft_votes;
mod retry_load;
mod sets;
mod siblings;
mod suite;
mod unsafe_changes;
