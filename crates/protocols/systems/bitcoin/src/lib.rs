//! Bitcoin.

use netsplit_parts::record::Algorithm;

/// The algorithms that this crate registers.
pub static RECORDS: &[&Algorithm] = &[];
