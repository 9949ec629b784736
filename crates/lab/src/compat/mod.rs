//! Deprecated aliases that keep programs written for the released API compiling. Nothing else in this crate uses them.

#![allow(deprecated)]

pub(crate) mod action_params;
pub(crate) mod gallery;
mod methods;
pub(crate) mod modules;
pub(crate) mod root;
