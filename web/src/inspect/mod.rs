//! Looking into a run: the tabs of the Details drawer, and the analyses that replay it.

pub(crate) mod charts;
pub(crate) mod event_log;
pub(crate) mod inspector;
pub(crate) mod monitoring;
pub(crate) mod scorecard;
pub(crate) mod search;
pub(crate) mod sheets;
pub(crate) mod spacetime;
pub(crate) mod sweep;
pub(crate) mod why;
