//! Sheets: analyses that temporarily replace the stage and the side panel.
//!
//! `witness` explains a violation, and `cap` shows what each partition cost. The third sheet, the seed
//! sweep, is in `crate::inspect::sweep`.

pub(crate) mod cap;
pub mod model;
pub mod update;
pub mod view;
pub mod witness;
