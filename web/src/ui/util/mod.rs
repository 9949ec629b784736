//! Helpers with no UI state: formatting, axis scales, floating-point math and a shared pointer.

pub mod format;
pub mod math;
pub mod scale;
pub mod shared;
