//! The lab's integration tests. They form one program, so that it is linked once and all files' tests run in parallel.
//!
//! A test of a single system belongs in that system's folder. The other programs in `tests/` change the language or
//! the allocator of their whole process.

mod action_targets;
mod branches;
mod breakpoints;
mod cap;
mod catalog;
mod causality;
mod charts;
mod checkers;
mod clutter;
mod compare;
mod counterexample;
mod deciding_rules;
mod design_verdicts;
mod designs;
mod election_stories;
mod explanation;
mod export;
mod false_alarms;
mod faults;
mod figures;
mod frames;
mod gallery;
mod group_commit;
mod guarantees;
mod inspector;
mod instances;
mod intervals;
mod late_faults;
mod leader;
mod lessons;
mod locale;
mod metrics;
mod narration;
mod no_op_faults;
mod operations;
mod outages;
mod pictures;
mod planted_bugs;
mod playback;
mod products;
mod random_settings;
mod released;
mod replay;
mod scenes;
mod search;
mod seek;
mod speech;
mod stage_figures;
mod sweeps;
mod texts;
mod verdict;
mod violations;
mod warnings;
