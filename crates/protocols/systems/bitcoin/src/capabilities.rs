//! What shared code needs to know about this system.

use netsplit_parts::capabilities::{Capabilities, FeaturedAction, FirstDifference};

/// The capabilities of all algorithms of this system.
pub static CAPABILITIES: Capabilities = Capabilities::DEFAULT
    .without_clients()
    .featuring(&[
        FeaturedAction::new(crate::PAY).offered_by(&["customer", "shop"]),
        FeaturedAction::new("spend_again").offered_by(&["customer"]),
        FeaturedAction::new(crate::STOP_MINING),
        FeaturedAction::new(crate::START_MINING),
    ])
    .comparing(FirstDifference::Param("attack"));
