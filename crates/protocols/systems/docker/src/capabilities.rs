//! What shared code needs to know about this system.

use netsplit_parts::capabilities::Capabilities;

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT;
