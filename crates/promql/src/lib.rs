//! A time series store, and PromQL on float samples. All times and durations are in milliseconds.
//!
//! ```
//! use netsplit_promql::{Labels, METRIC_NAME, Options, Query, Store};
//!
//! let mut store = Store::default();
//! let series = store.series_id(&Labels::new([(METRIC_NAME, "requests_total"), ("job", "web")]));
//! store.append(series, 30_000, 100.0);
//! store.append(series, 60_000, 160.0);
//!
//! let query = Query::parse("increase(requests_total[1m])")?;
//! let samples = query.instant_vector(&store, 60_000, &Options::default())?;
//! assert_eq!(samples[0].value, 120.0);
//! # Ok::<(), netsplit_promql::Error>(())
//! ```
//!
//! The semantics are those of Prometheus 3. Rates follow its `promql/functions.go`, and bucket quantiles its
//! `promql/quantile.go`. [`conformance`] runs its test files. Transcendental functions come from `libm`, so
//! results are the same natively and in WebAssembly. [`Template`] expands the labels and annotations of alerts.

mod ast;
pub mod conformance;
mod error;
mod eval;
mod functions;
mod inspect;
mod label_flow;
mod labels;
mod math;
mod parse;
mod query;
mod sort;
mod store;
mod template;
mod value;
mod variables;
mod window;

pub use error::{Error, ErrorKind};
pub use inspect::{Mismatch, Selector};
pub use label_flow::LabelConflict;
pub use labels::{Labels, METRIC_NAME};
pub use query::{Options, PlantedBug, Query};
use store::SeriesId;
pub use store::Store;
pub use template::Template;
pub use value::{Sample, ValueType, format_bound};
use value::{Series, Value, format_value};
