//! The scenario format: the JSON document that describes a simulation, and the link that shares it.
//!
//! A [`Scenario`] names a system and its parameters, and describes the network, the client workload, and the
//! faults to inject. This crate parses, validates and serializes scenarios. It does not run them, and it
//! depends on neither the engine nor the protocols. The caller passes in a [`Catalogue`], which lists the
//! systems and fault kinds that exist; `netsplit-lab` provides the catalog of the built-in ones.
//!
//! The manual's page "The Rust libraries" (`docs/rust.md`) has more examples. Names that appear neither there nor on this
//! page are internal, and may change.
//!
//! # Entry points
//!
//! - [`read`] (from text) and [`validate()`] (from a JSON value) return a scenario, or all of its
//!   [`Problems`].
//! - [`Scenario::new`] builds a scenario in code, and [`Scenario::to_json`] serializes it.
//! - [`encode`] and [`decode`] convert between a scenario and a link.
//! - [`schema::scenario_schema`] generates a JSON Schema for editors.
//!
//! # Example
//!
//! ```
//! use netsplit_scenario::{Duration, Fault, Scenario, Target, encode, link};
//!
//! let mut scenario = Scenario::new("leader_election", "raft");
//! let mut crash = Fault::new(Duration::from_secs(5), "crash");
//! crash.target = Target::Node("n1".to_owned());
//! scenario.faults.push(crash);
//!
//! // Fields that have their default value are omitted.
//! let json = scenario.to_json();
//! assert!(json.ends_with(r#""faults":[{"at":"5s","kind":"crash","node":"n1"}]}"#));
//!
//! // A link carries the whole document in its fragment.
//! let url = format!("https://example.org/#s={}", encode(&scenario));
//! assert_eq!(link::extract_json(&url), Ok(Some(json)));
//! ```
//!
//! # Modules
//!
//! | Purpose | Modules |
//! |---|---|
//! | Sections of the document | [`document`], [`design`], [`code`], [`topology`], [`timeline`], [`breakpoint`], [`moment`], [`story`], [`figure`], [`lesson`] |
//! | Value types | [`duration`], [`distribution`], [`seed`], [`names`] |
//! | What a document may refer to | [`catalogue`], [`declarations`], [`product`], [`lazy`] |
//! | Parsing and serialization | [`json`], [`migrate`], [`mod@validate`], [`record`], [`limits`], [`schema`] |
//! | Sharing | [`link`], [`url_params`] |
//! | Random faults | [`expand`] |

pub mod breakpoint;
pub mod catalogue;
pub mod code;
pub mod declarations;
pub mod design;
pub mod directives;
pub mod distribution;
pub mod document;
pub mod duration;
pub mod expand;
pub mod figure;
pub mod initial_manifest;
pub mod json;
pub mod lazy;
pub mod lesson;
pub mod limits;
pub mod link;
pub mod migrate;
pub mod moment;
pub mod monitoring;
pub mod names;
pub mod product;
pub mod record;
mod recording;
pub mod schema;
mod section;
pub mod seed;
pub mod story;
pub mod timeline;
pub mod topology;
pub mod twins;
pub mod units;
pub mod url_params;
pub mod validate;

pub use breakpoint::BreakpointSpec;
pub use catalogue::{AlgorithmDecl, Catalogue, FaultDecl, ParamDecl, ParamKind, ParamValue, PatternDecl};
pub use code::Code;
pub use distribution::{Distribution, MixturePart};
pub use document::{
    Compare, Cursor, LinkSpec, Mode, Network, Params, Scenario, Semantics, System, Topology, TraceHash,
    Transport, View, Workload, Zone, ZoneLatency,
};
pub use duration::Duration;
pub use lazy::LazyAlgorithm;
pub use link::{BrokenLink, BrokenLinkKind, Decoded, decode, encode};
pub use moment::Moment;
pub use names::{LinkName, MessageName, NodeNames};
pub use record::{from_value, to_value};
pub use section::Section;
pub use seed::Seed;
pub use story::{Ending, Spotlight};
pub use timeline::{Action, Branch, Chaos, Fault, LEADER, Operation, Target};
pub use validate::{Problem, ProblemMessage, Problems, read, validate};

/// The version of the document format that this crate writes.
pub const VERSION: u32 = 1;
