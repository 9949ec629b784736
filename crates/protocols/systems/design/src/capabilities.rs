//! What shared code needs to know about this system.

use netsplit_parts::capabilities::{Capabilities, FirstDifference};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities =
    Capabilities::DEFAULT.without_operations().in_real_time().comparing(FirstDifference::Param("workers"));
