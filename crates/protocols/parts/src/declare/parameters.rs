//! The [`parameters!`](crate::parameters) and [`choices!`](crate::choices) macros, and the typed parameters
//! that they use.

use std::marker::PhantomData;

use netsplit_sim::declare::{DefaultDistribution, Kind, Param, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::Nanos;

/// A type that can hold a parameter's value.
pub trait Setting: Sized {
    /// Converts `value`, or returns `None` if it has a different type.
    fn read(value: &Value) -> Option<Self>;
}

impl Setting for u64 {
    fn read(value: &Value) -> Option<Self> {
        match value {
            Value::Duration(nanos) => Some(*nanos),
            Value::Int(number) => Some((*number).max(0) as Self),
            _ => None,
        }
    }
}

impl Setting for u32 {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Int(number) = value {
            Some((*number).clamp(0, i64::from(Self::MAX)) as Self)
        } else {
            None
        }
    }
}

impl Setting for i64 {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Int(number) = value { Some(*number) } else { None }
    }
}

/// An unsigned integer type that can hold a [`count`].
pub trait Unsigned: Setting {}

impl Unsigned for u32 {}
impl Unsigned for u64 {}

impl Setting for f64 {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Real(number) = value { Some(*number) } else { None }
    }
}

impl Setting for bool {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Bool(flag) = value { Some(*flag) } else { None }
    }
}

impl Setting for Distribution {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Distribution(distribution) = value { Some(distribution.clone()) } else { None }
    }
}

/// The declaration of a parameter of type `T`: its default, its bounds and its group.
#[derive(Clone, Copy, Debug)]
pub struct Parameter<T> {
    kind: Kind,
    group: &'static str,
    unit: &'static str,
    value: PhantomData<fn() -> T>,
}

impl<T: Setting> Parameter<T> {
    const fn new(kind: Kind) -> Self {
        Self { kind, group: "", unit: "", value: PhantomData }
    }

    /// Displays the parameter under the heading with the Fluent id `group-…`.
    #[must_use]
    pub const fn in_group(self, group: &'static str) -> Self {
        Self { group, ..self }
    }

    /// Gives the parameter a unit that needs no translation, such as `1/s`.
    #[must_use]
    pub const fn with_unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Returns the untyped declaration that frontends read.
    pub const fn param(&self, id: &'static str) -> Param {
        // The label and help text come from the system's Fluent file.
        Param { id, label: "", unit: self.unit, group: self.group, kind: self.kind, help: "" }
    }

    /// Returns the configured value, or the default if it is missing or has the wrong type.
    ///
    /// # Panics
    /// If the default is not a `T`, which requires passing the wrong options to [`choice`].
    pub fn value(&self, configured: Option<&Value>) -> T {
        let value = configured.and_then(T::read).or_else(|| T::read(&self.kind.default()));
        value.expect("a default has its parameter's type")
    }
}

/// Declares a duration in nanoseconds.
pub const fn duration(default: Nanos, min: Nanos, max: Nanos) -> Parameter<Nanos> {
    Parameter::new(Kind::Duration { default, min, max })
}

/// Declares a nonnegative integer.
pub const fn count<T: Unsigned>(default: u64, min: u64, max: u64) -> Parameter<T> {
    Parameter::new(Kind::Int { default: default as i64, min: min as i64, max: max as i64 })
}

/// Declares an integer that may be negative.
pub const fn integer(default: i64, min: i64, max: i64) -> Parameter<i64> {
    Parameter::new(Kind::Int { default, min, max })
}

/// Declares a floating-point number.
pub const fn real(default: f64, min: f64, max: f64) -> Parameter<f64> {
    Parameter::new(Kind::Real { default, min, max })
}

/// Declares an on/off switch.
pub const fn switch(default: bool) -> Parameter<bool> {
    Parameter::new(Kind::Bool(default))
}

/// Declares a distribution of durations. `max` limits each of the distribution's own parameters.
pub const fn distribution(default: DefaultDistribution, max: Nanos) -> Parameter<Distribution> {
    Parameter::new(Kind::Distribution { default, max })
}

/// Declares a choice among some options of a [`choices!`](crate::choices) enum. The first is the
/// default.
pub const fn choice<T: Setting>(ids: &'static [&'static str]) -> Parameter<T> {
    Parameter::new(Kind::Choice(ids))
}

/// Declares a system's parameters as a struct with one field per parameter. The field's name is the
/// parameter's id.
///
/// The macro generates `TABLE`, for [`Algorithm::params`](crate::record::Algorithm::params), and
/// `of(&settings)`, which reads a scenario's values. Each field is declared with [`duration`], [`count`],
/// [`integer`], [`real`], [`switch`], [`distribution`], the `OPTION` of a [`choices!`](crate::choices) enum,
/// or a constant from [`common_params`](crate::common_params). A test changes a parameter by passing a
/// [`Value`] of the matching variant to `Settings::set`.
///
/// ```
/// use netsplit_parts::declare::{duration, switch};
/// use netsplit_sim::declare::Settings;
/// use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
///
/// netsplit_parts::parameters! {
///     /// A server's settings.
///     pub struct Config {
///         /// The interval between heartbeats.
///         heartbeat: Nanos = duration(50 * MILLISECOND, MILLISECOND, 10 * SECOND),
///         /// Whether a server runs a pre-vote before an election.
///         pre_vote: bool = switch(false),
///     }
/// }
///
/// let config = Config::of(&Settings::defaults(Config::TABLE));
/// assert_eq!((config.heartbeat, config.pre_vote), (50 * MILLISECOND, false));
/// ```
#[macro_export]
macro_rules! parameters {
    ($(#[$about:meta])* $vis:vis struct $name:ident {
        $($(#[$doc:meta])* $field:ident: $type:ty = $declared:expr),* $(,)?
    }) => {
        $(#[$about])*
        #[derive(Clone, Debug)]
        $vis struct $name {
            $($(#[$doc])* pub $field: $type,)*
        }

        impl $name {
            /// The declared parameters, for `Algorithm::params`.
            pub const TABLE: &'static [::netsplit_sim::declare::Param] = &[$({
                const DECLARED: $crate::declare::Parameter<$type> = $declared;
                DECLARED.param(stringify!($field))
            }),*];

            /// Reads the parameters from `settings`, using the default for any that are missing.
            pub fn of(settings: &::netsplit_sim::declare::Settings) -> Self {
                Self {
                    $($field: {
                        const DECLARED: $crate::declare::Parameter<$type> = $declared;
                        DECLARED.value(settings.get(stringify!($field)))
                    },)*
                }
            }
        }
    };
}

/// Declares an enum whose variants are the options of a parameter. Each string is the option's name in
/// documents, and the first option is the default.
///
/// Use the generated `OPTION` in [`parameters!`](crate::parameters): `reads: Reads = Reads::OPTION`. Planted
/// bugs are declared as `broken: PlantedBug = PlantedBug::OPTION.in_group("broken")`.
///
/// ```
/// netsplit_parts::choices! {
///     /// How a read is served.
///     pub enum Reads {
///         /// Append an entry to the log.
///         Log = "log",
///         /// Confirm leadership with a round of heartbeats.
///         ReadIndex = "read_index",
///     }
/// }
/// ```
#[macro_export]
macro_rules! choices {
    ($(#[$about:meta])* $vis:vis enum $name:ident {
        $($(#[$doc:meta])* $option:ident = $id:literal),* $(,)?
    }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $vis enum $name {
            $($(#[$doc])* $option,)*
        }

        impl $name {
            /// A parameter that selects one of the variants.
            #[allow(dead_code, reason = "a parameter may offer only some of the options")]
            pub const OPTION: $crate::declare::Parameter<Self> = $crate::declare::choice(&[$($id),*]);

            /// Returns the option that documents call `id`.
            pub fn named(id: &str) -> Option<Self> {
                match id {
                    $($id => Some(Self::$option),)*
                    _ => None,
                }
            }
        }

        impl $crate::declare::Setting for $name {
            fn read(value: &::netsplit_sim::declare::Value) -> Option<Self> {
                if let ::netsplit_sim::declare::Value::Choice(id) = value { Self::named(id) } else { None }
            }
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::declare::Settings;

    choices! {
        enum Guard { Fencing = "fencing", Nothing = "none" }
    }

    parameters! {
        struct Config {
            ttl: Nanos = duration(5, 1, 9),
            servers: u64 = count(3, 1, 9),
            share: f64 = real(0.5, 0.0, 1.0).in_group("machine"),
            guard: Guard = Guard::OPTION,
            sync: Distribution = distribution(DefaultDistribution::Constant(7), 100),
        }
    }

    #[test]
    fn unset_parameters_use_their_defaults() {
        let ids: Vec<&str> = Config::TABLE.iter().map(|param| param.id).collect();
        assert_eq!(ids, ["ttl", "servers", "share", "guard", "sync"]);
        assert_eq!(Config::TABLE[2].group, "machine");
        let mut settings = Settings::defaults(Config::TABLE);
        settings.set("guard", Value::Choice("none")).expect("the parameter exists");
        settings.set("servers", Value::Int(8)).expect("the parameter exists");
        let config = Config::of(&settings);
        assert_eq!((config.ttl, config.servers, config.guard), (5, 8, Guard::Nothing));
        assert_eq!((config.share.to_bits(), config.sync), (0.5_f64.to_bits(), Distribution::Constant(7)));
        assert_eq!(Config::of(&Settings::default()).guard, Guard::Fencing);
    }
}
