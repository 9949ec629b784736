//! The timeline under the stage.
//!
//! `view` stacks the lanes along an `axis`: `faults`, the system's own `bands` and `amounts`, and
//! `violations`. `compact` is the single strip for small screens. `scrub` moves the playhead, and
//! `fault_drag` has the arithmetic for moving and resizing a fault.

mod amounts;
pub mod axis;
mod bands;
pub mod compact;
pub mod fault_drag;
mod faults;
pub mod scrub;
pub mod view;
mod violations;
