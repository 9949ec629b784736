//! Parameters with their types: a row of the table and the field that holds its value are one line.

use std::marker::PhantomData;

use netsplit_sim::declare::{Kind, Law, Param, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::Nanos;

/// A value that a parameter can have.
pub trait Setting: Sized {
    /// The value, where it is of this type.
    fn read(value: &Value) -> Option<Self>;
}

impl Setting for u64 {
    fn read(value: &Value) -> Option<Self> {
        match value {
            Value::Duration(span) => Some(*span),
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

/// A type for whole numbers from 0 on.
pub trait Whole: Setting {}

impl Whole for u32 {}
impl Whole for u64 {}

impl Setting for f64 {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Real(number) = value { Some(*number) } else { None }
    }
}

impl Setting for bool {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Bool(on) = value { Some(*on) } else { None }
    }
}

impl Setting for Distribution {
    fn read(value: &Value) -> Option<Self> {
        if let Value::Law(law) = value { Some(law.clone()) } else { None }
    }
}

/// A parameter whose value is a `T`.
#[derive(Clone, Copy, Debug)]
pub struct Parameter<T> {
    kind: Kind,
    group: &'static str,
    value: PhantomData<fn() -> T>,
}

impl<T: Setting> Parameter<T> {
    const fn new(kind: Kind) -> Self {
        Self { kind, group: "", value: PhantomData }
    }

    /// The same, shown under a heading: `group-…` in the locale.
    #[must_use]
    pub const fn under(self, group: &'static str) -> Self {
        Self { group, ..self }
    }

    /// Its row in the table that every face reads.
    #[must_use]
    pub const fn row(&self, id: &'static str) -> Param {
        Param { id, label: "", unit: "", group: self.group, kind: self.kind, help: "" }
    }

    /// What was chosen; without a choice the default.
    ///
    /// # Panics
    /// Never: a parameter's default is of its own type.
    #[must_use]
    pub fn value(&self, chosen: Option<&Value>) -> T {
        let value = chosen.and_then(T::read).or_else(|| T::read(&self.kind.default()));
        value.expect("a default is of its parameter's type")
    }
}

/// A span of time: default, least, most (ns).
#[must_use]
pub const fn span(default: Nanos, least: Nanos, most: Nanos) -> Parameter<Nanos> {
    Parameter::new(Kind::Duration(default, least, most))
}

/// A whole number from 0 on: default, least, most.
#[must_use]
pub const fn count<T: Whole>(default: u64, least: u64, most: u64) -> Parameter<T> {
    Parameter::new(Kind::Int(default as i64, least as i64, most as i64))
}

/// An integer that may be negative: default, minimum, maximum.
#[must_use]
pub const fn integer(default: i64, least: i64, most: i64) -> Parameter<i64> {
    Parameter::new(Kind::Int(default, least, most))
}

/// A real number: default, least, most.
#[must_use]
pub const fn real(default: f64, least: f64, most: f64) -> Parameter<f64> {
    Parameter::new(Kind::Real(default, least, most))
}

/// On or off.
#[must_use]
pub const fn switch(default: bool) -> Parameter<bool> {
    Parameter::new(Kind::Bool(default))
}

/// A law for spans: the default, and the greatest parameter that one may have (ns).
#[must_use]
pub const fn law(default: Law, most: Nanos) -> Parameter<Distribution> {
    Parameter::new(Kind::Law(default, most))
}

/// One of the options of a type that [`choices!`](crate::choices) declares, the first unless another is chosen.
#[must_use]
pub const fn choice<T: Setting>(options: &'static [(&'static str, &'static str)]) -> Parameter<T> {
    Parameter::new(Kind::Choice(options))
}

/// Declares a struct with a system's settings, and from the same lines the table of its parameters, `TABLE`. A field's name
/// is the parameter's id. `of` reads the values that were chosen.
///
/// ```
/// use netsplit_parts::declare::{span, switch};
/// use netsplit_sim::declare::Settings;
/// use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
///
/// netsplit_parts::parameters! {
///     /// What a server is set to.
///     pub struct Config {
///         /// How often a leader tells that it lives (ns).
///         heartbeat: Nanos = span(50 * MILLISECOND, MILLISECOND, 10 * SECOND),
///         /// Whether a server asks before it stands for election.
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
        #[allow(missing_docs, reason = "the system's Fluent file says what each parameter does")]
        $vis struct $name {
            $($(#[$doc])* pub $field: $type,)*
        }

        impl $name {
            /// The parameters, for every face.
            pub const TABLE: &'static [::netsplit_sim::declare::Param] = &[$({
                const DECLARED: $crate::declare::Parameter<$type> = $declared;
                DECLARED.row(stringify!($field))
            }),*];

            /// The values that were chosen.
            #[must_use]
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

/// Declares an enum whose variants are the options of a parameter, with their names in documents; the first is the default.
/// `OPTION` is the parameter: `reads: Reads = Reads::OPTION`. Mistakes on purpose are such a parameter, named `broken`:
/// `Mistake::OPTION.under("broken")`.
///
/// ```
/// netsplit_parts::choices! {
///     /// How a read is served.
///     pub enum Reads {
///         /// By an entry in the log.
///         Log = "log",
///         /// By a round of heartbeats.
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
            /// The parameter that chooses one of them.
            #[allow(dead_code, reason = "a parameter may offer only some of them")]
            pub const OPTION: $crate::declare::Parameter<Self> = $crate::declare::choice(&[$(($id, "")),*]);

            /// The option of this name.
            #[must_use]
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
            ttl: Nanos = span(5, 1, 9),
            servers: u64 = count(3, 1, 9),
            share: f64 = real(0.5, 0.0, 1.0).under("machine"),
            guard: Guard = Guard::OPTION,
            sync: Distribution = law(Law::Constant(7), 100),
        }
    }

    #[test]
    fn what_is_chosen_is_read_and_all_else_is_the_default() {
        let ids: Vec<&str> = Config::TABLE.iter().map(|param| param.id).collect();
        assert_eq!(ids, ["ttl", "servers", "share", "guard", "sync"]);
        assert_eq!(Config::TABLE[2].group, "machine");
        let mut settings = Settings::defaults(Config::TABLE);
        settings.set("guard", Value::Choice("none")).expect("declared");
        settings.set("servers", Value::Int(8)).expect("declared");
        let config = Config::of(&settings);
        assert_eq!((config.ttl, config.servers, config.guard), (5, 8, Guard::Nothing));
        assert_eq!((config.share.to_bits(), config.sync), (0.5_f64.to_bits(), Distribution::Constant(7)));
        assert_eq!(Config::of(&Settings::default()).guard, Guard::Fencing);
    }
}
