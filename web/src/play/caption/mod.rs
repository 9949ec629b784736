//! The live caption above the map, and the service state in the status line. Stories and lessons have their own captions.
//!
//! `model` decides how long a sentence stays, `screen` keeps it up to date, and `view` renders it. The rest of the app goes
//! through `entry`, so that those three can be downloaded on demand.

pub mod entry;
mod model;
mod screen;
mod view;
