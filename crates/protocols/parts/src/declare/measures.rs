//! What is measured of all nodes together: a series, and the field that feeds it, are one line.

use netsplit_sim::declare::Series;

/// What is so at each instant.
#[must_use]
pub const fn gauge() -> Series {
    Series { id: "", chart: "", counts: false }
}

/// A running total from the start of the run; charts show its growth per second.
#[must_use]
pub const fn total() -> Series {
    Series { counts: true, ..gauge() }
}

/// Declares a struct with a field for each series, in the order of the charts; `SERIES` is the table that every face reads. Who
/// fills the struct in (`Overview::overview`) can forget none of them: `values` hands them on, but for what is `NAN` as long as
/// nobody knows it.
///
/// ```
/// use netsplit_parts::declare::{gauge, total};
///
/// netsplit_parts::measures! {
///     /// What is measured of all nodes.
///     struct Measured {
///         coordinators: gauge(),
///         jobs: total().on("work"),
///     }
/// }
///
/// let measured = Measured { coordinators: 1.0, jobs: 17.0 };
/// assert_eq!(measured.values(), [("coordinators", 1.0), ("jobs", 17.0)]);
/// assert_eq!(Measured { jobs: f64::NAN, ..measured }.values(), [("coordinators", 1.0)]);
/// assert_eq!(Measured::SERIES[1].chart, "work");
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
            /// The series, for every face.
            pub const SERIES: &'static [::netsplit_sim::declare::Series] =
                &[$(::netsplit_sim::declare::Series { id: stringify!($field), ..$series }),*];

            /// The values that are known, each with its series' id.
            #[must_use]
            pub fn values(&self) -> Vec<(&'static str, f64)> {
                let all = [$((stringify!($field), self.$field)),*];
                all.into_iter().filter(|(_, value)| !value.is_nan()).collect()
            }
        }
    };
}
