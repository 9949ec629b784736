//! What shared code needs to know about this system.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .without_clients()
    .featuring(&[FeaturedAction::new("submit_job").offered_by(&["jobmanager"]).only_as_remedy()])
    .comparing(FirstDifference::Param("sink"));
