//! Checks that no system accepts input and then ignores it: each setting either changes some run, or gets a warning.
//!
//! `NETSPLIT_SYSTEM` selects algorithms by their ids, separated by commas.

mod examples;
mod overrides;
mod shared_fields;
mod trials;
