//! The [`measures!`](crate::measures) macro, which declares cluster-wide metrics.

use netsplit_sim::declare::Series;

/// Declares a series whose current value is charted.
pub const fn gauge() -> Series {
    Series { id: "", chart: "", is_counter: false, is_share: false }
}

/// Declares a gauge whose value is a fraction from 0 to 1.
pub const fn share() -> Series {
    Series { is_share: true, ..gauge() }
}

/// Declares a running total since the start of the run, which is charted as a rate per second.
pub const fn total() -> Series {
    Series { is_counter: true, ..gauge() }
}

/// Declares a system's metrics as a struct with one `f64` field per series, in chart order.
///
/// Put the generated `SERIES` in [`Algorithm::series`](crate::record::Algorithm::series). In
/// [`Overview::overview`](crate::host::Overview::overview), fill in the struct and report its `values()`. Use
/// `f64::NAN` for a value that is not known yet.
///
/// ```
/// use netsplit_parts::declare::{gauge, total};
///
/// netsplit_parts::measures! {
///     /// Cluster-wide metrics.
///     struct Metrics {
///         coordinators: gauge(),
///         jobs: total().in_chart("work"),
///     }
/// }
///
/// let metrics = Metrics { coordinators: 1.0, jobs: 17.0 };
/// assert_eq!(metrics.values(), [("coordinators", 1.0), ("jobs", 17.0)]);
/// assert_eq!(Metrics { jobs: f64::NAN, ..metrics }.values(), [("coordinators", 1.0)]);
/// assert_eq!(Metrics::SERIES[1].chart, "work");
/// ```
#[macro_export]
macro_rules! measures {
    ($(#[$about:meta])* $vis:vis struct $name:ident {
        $($(#[$doc:meta])* $field:ident: $series:expr),* $(,)?
    }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, Default, PartialEq)]
        $vis struct $name {
            $($(#[$doc])* pub $field: f64,)*
        }

        impl $name {
            /// The declared series, for `Algorithm::series`.
            pub const SERIES: &'static [::netsplit_sim::declare::Series] =
                &[$(::netsplit_sim::declare::Series { id: stringify!($field), ..$series }),*];

            /// Returns the value of each field that is not NaN.
            pub fn values(&self) -> Vec<(::netsplit_sim::declare::SeriesId, f64)> {
                let all = [$((stringify!($field), self.$field)),*];
                all.into_iter().filter(|(_, value)| !value.is_nan()).collect()
            }
        }
    };
}
