//! The dashboard: a Grafana-style panel that draws a PromQL query over what really happened.
//!
//! `model` has the state, and `update` keeps it in step with the run. `placement` decides where `view` puts the
//! panel, which consists of the query `editor` and the `chart` with its `legend`. `drawing` lays out that chart.
//! `dialog` has a larger panel and the `settings`. `alerts` turns Prometheus's alerts into phases, which `lane` draws on the timeline.
//!
//! This module is downloaded on demand, so the rest of the page calls it only through `entry`.

mod alerts;
mod chart;
mod dialog;
pub mod drawing;
mod editor;
pub mod entry;
pub mod examples;
mod lane;
mod legend;
mod model;
mod placement;
pub mod plot;
mod settings;
mod syntax;
mod update;
mod view;
