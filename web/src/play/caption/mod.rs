//! The live caption above the map, and the service state in the status line. Stories and lessons have their own captions.
//!
//! `model` decides how long a sentence stays, `screen` keeps it up to date, and `view` renders it. In a comparison, `harms` adds
//! the result of each run. The rest of the app goes through `entry`, so that all of this can be downloaded on demand.

pub mod entry;
mod harms;
mod model;
mod screen;
mod view;
