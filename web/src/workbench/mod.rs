//! Experimenting: the stage, and the controls that change a run. `screen` lets a feature fill regions of the page.

pub(crate) mod branches;
pub(crate) mod breakpoints;
pub(crate) mod compare;
pub(crate) mod console;
pub(crate) mod faults;
pub(crate) mod form;
pub(crate) mod kubernetes;
pub(crate) mod screen;
pub(crate) mod setup;
pub(crate) mod stage;
