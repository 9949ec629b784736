//! Exports for other programs.
//!
//! - [`trace`]: every event as a line of JSON, or as a log with vector clocks for ShiViz.
//! - [`otlp`]: a design's requests as OpenTelemetry traces.
//! - [`history`]: client operations as lines of JSON, in Jepsen's format.
//! - [`metrics`]: the charts as CSV, and the totals in Prometheus' text format.
//! - [`document`]: reports as plain text, Markdown or HTML.
//! - [`csv`]: cells for a spreadsheet.
//! - [`svg`]: the space-time diagram and the cluster as images.
//! - [`mod@card`]: the thumbnail of a cluster for the gallery.

pub(crate) mod card;
pub(super) mod code;
pub mod csv;
pub mod document;
pub mod history;
pub mod metrics;
pub mod otlp;
pub mod poster;
pub mod svg;
pub mod trace;
