//! The values of a test plan's options, and how they are written on the command line and in JSON.

use std::fmt;
use std::str::FromStr;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

fn unknown_name(name: &str, known: &[&str]) -> String {
    format!("{name:?} is not one of {}", known.join(", "))
}

/// Declares an enum whose variants are written by name.
macro_rules! named_enum {
    ($(#[$about:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $id:literal,)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum $name {
            $($(#[$doc])* #[serde(rename = $id)] $variant,)*
        }

        impl FromStr for $name {
            type Err = String;

            fn from_str(text: &str) -> Result<Self, String> {
                match text {
                    $($id => Ok(Self::$variant),)*
                    _ => Err(unknown_name(text, &[$($id),*])),
                }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(match self { $(Self::$variant => $id,)* })
            }
        }
    };
}

named_enum! {
    /// A kind of fault that comes and goes during a test.
    Nemesis {
        /// Cuts some nodes off from the others.
        Partition = "partition",
        /// Cuts the power of some nodes, which lose their memory and their unsynced writes.
        Crash = "crash",
        /// Kills the processes of some nodes, which lose only their memory.
        Kill = "kill",
        /// Freezes some nodes.
        Pause = "pause",
        /// Drops a share of the messages between nodes.
        Loss = "loss",
    }
}

named_enum! {
    /// The distribution of the latency between nodes.
    #[derive(Default)]
    LatencyDist {
        /// Always the mean.
        #[default]
        Constant = "constant",
        /// Between 0 and twice the mean.
        Uniform = "uniform",
        Exponential = "exponential",
    }
}

/// The number of clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Concurrency {
    /// This many, written as `4`.
    Total(u32),
    /// This many for each node, written as `2n`.
    PerNode(u32),
}

impl FromStr for Concurrency {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parsed = match text.strip_suffix('n') {
            Some(count) => count.parse().map(Self::PerNode),
            None => text.parse().map(Self::Total),
        };
        parsed.map_err(|_| format!("{text:?} is not a number of clients, such as 4, or 2n for two per node"))
    }
}

impl fmt::Display for Concurrency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Total(count) => write!(f, "{count}"),
            Self::PerNode(count) => write!(f, "{count}n"),
        }
    }
}

impl Serialize for Concurrency {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Concurrency {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        value.as_str().map_or_else(|| value.to_string().parse(), str::parse).map_err(D::Error::custom)
    }
}

pub(super) fn availability<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<f64>, D::Error> {
    match Value::deserialize(deserializer)? {
        Value::Null => Ok(None),
        Value::Number(fraction) => Ok(fraction.as_f64()),
        value if value == "total" => Ok(Some(1.0)),
        value => Err(D::Error::custom(format!("the availability {value} is not \"total\" or a fraction"))),
    }
}

pub(super) mod workload {
    use super::{Deserialize, Deserializer, Error, Serializer, unknown_name};
    use crate::run::code::Workload;

    pub(crate) fn serialize<S: Serializer>(workload: &Workload, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(workload.name())
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Workload, D::Error> {
        let name = String::deserialize(deserializer)?;
        Workload::named(&name)
            .ok_or_else(|| Error::custom(unknown_name(&name, &Workload::ALL.map(Workload::name))))
    }
}

pub(super) mod topology {
    use netsplit_sim::declare::Kind;

    use super::{Deserialize, Deserializer, Error, Serializer, unknown_name};
    use crate::run::code::Topology;

    fn names() -> Vec<&'static str> {
        let Kind::Choice(options) = Topology::OPTION.param("").kind else { return Vec::new() };
        options.to_vec()
    }

    pub(crate) fn name(topology: Topology) -> &'static str {
        names()[topology as usize]
    }

    pub(crate) fn serialize<S: Serializer>(topology: &Topology, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(name(*topology))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Topology, D::Error> {
        let name = String::deserialize(deserializer)?;
        Topology::named(&name).ok_or_else(|| Error::custom(unknown_name(&name, &names())))
    }
}
