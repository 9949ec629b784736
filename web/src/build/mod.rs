//! Building one's own system: a design with its review and its import from traces, or a node in code.

pub(crate) mod code;
pub(crate) mod design;
pub(crate) mod review;
pub(crate) mod trace_import;
