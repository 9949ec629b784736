//! The [`Scenario`] type and its top-level sections.
//!
//! [`mod@crate::validate`] builds a scenario from JSON, and [`crate::record`] serializes it. Serialization
//! omits default values, which are frozen per version in [`crate::migrate::v1`].
//!
//! Each type lists its JSON fields in a [`Record`] implementation, which both reading and writing use. That
//! is why defaults are passed as `&mut`. The braces in `&mut { CONSTANT }` make a temporary copy.
//!
//! To add a field, add it to its struct and to that struct's [`Record::fields`]. For a large one that few scenarios have, use a
//! [`Section`]. `docs/contributing/extending.md` lists the remaining steps.

use crate::breakpoint::BreakpointSpec;
use crate::design::{Objective, Origin};
use crate::figure::Figure;
use crate::migrate::v1;
use crate::moment::Moment;
use crate::monitoring::Monitoring;
use crate::record::{FieldVisitor, Record, impl_enum_field, impl_serde, impl_string_field, to_value};
use crate::timeline::{Action, Branch, Fault, Operation};
use crate::{Code, Distribution, Duration, Ending, Section, Seed, json};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

pub use crate::topology::{LinkSpec, MessageLatencies, Network, Topology, Transport, Zone, ZoneLatency};

/// Parameter values as raw JSON, keyed by parameter id. Use [`crate::ParamDecl::value`] to parse one.
pub type Params = BTreeMap<String, Value>;

/// A complete description of a simulation run, and of how to present it.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The version of the document format; see [`crate::VERSION`].
    pub version: u32,
    /// The versions of the simulation's behavior, if the scenario was saved from a run.
    pub semantics: Option<Semantics>,
    /// A one-line title.
    pub title: String,
    /// A description in a few sentences.
    pub notes: String,
    /// The seed of all randomness in the run.
    pub seed: Seed,
    /// The length of the run in simulated time.
    pub duration: Duration,
    /// The system to simulate. For several systems, see [`crate::design`].
    pub system: System,
    /// The limits that a design should stay within. [`Self::all_objectives`] adds those that only `expect` has.
    pub objectives: Option<Section<Vec<Objective>>>,
    /// The traces from which a design was imported.
    pub imported: Option<Section<Origin>>,
    /// The settings of a Prometheus server that watches the system. See [`Self::monitoring_settings`].
    pub monitoring: Option<Section<Monitoring>>,
    /// Zones and per-link overrides.
    pub topology: Topology,
    /// The default properties of all links.
    pub network: Network,
    /// The generated client traffic.
    pub workload: Workload,
    /// Scripted client operations, which run in addition to the workload.
    pub operations: Vec<Operation>,
    pub faults: Vec<Fault>,
    /// The operator actions to perform.
    pub actions: Vec<Action>,
    /// The ids of promises that must hold. A violation of one fails the run.
    pub expect: Vec<String>,
    /// Alternative timelines that fork from this run.
    pub branches: Vec<Branch>,
    /// A second configuration to run side by side, with the same seed, traffic and faults.
    pub compare: Option<Compare>,
    /// The id of the board that a story shows, or `None` for the system's first. See [`crate::story::BOARD_IDS`].
    pub board: Option<String>,
    /// The narration of the run, in chronological order.
    pub moments: Vec<Moment>,
    /// Whether a story asks the [predictions](Moment::prediction) of its moments.
    pub predict: bool,
    /// The conclusion of a story.
    pub ending: Option<Section<Ending>>,
    /// What the scenario shows as a figure. See [`Self::figure()`].
    pub figure: Option<Section<Figure>>,
    /// Keywords for search, such as "split brain".
    pub topics: Vec<String>,
    /// An interactive lesson (see [`crate::lesson`]), or other presentation data for the page.
    pub lesson: Option<Value>,
    /// The saved state of the user interface.
    pub view: View,
}

impl Record for Scenario {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self {
            version,
            semantics,
            title,
            notes,
            seed,
            duration,
            system,
            objectives,
            imported,
            monitoring,
            topology,
            network,
            workload,
            operations,
            faults,
            actions,
            expect,
            branches,
            compare,
            board,
            moments,
            predict,
            ending,
            figure,
            topics,
            lesson,
            view,
        } = self;
        visitor.required("version", version);
        visitor.optional("semantics", semantics);
        visitor.optional("title", title);
        visitor.optional("notes", notes);
        visitor.with_default("seed", seed, &mut Seed::default());
        if v1::ALWAYS_WITH_DURATION.contains(&system.algorithm.as_str()) {
            visitor.required("duration", duration);
        } else {
            visitor.with_default("duration", duration, &mut { v1::DURATION });
        }
        crate::design::visit_system(system, visitor);
        visitor.optional("objectives", objectives);
        visitor.optional("imported", imported);
        visitor.optional("monitoring", monitoring);
        visitor.optional("topology", topology);
        visitor.optional("network", network);
        visitor.optional("workload", workload);
        if system.runs_code() {
            crate::code::write_workload(workload, visitor);
        }
        visitor.optional("operations", operations);
        visitor.optional("faults", faults);
        visitor.optional("actions", actions);
        visitor.optional("expect", expect);
        visitor.optional("branches", branches);
        visitor.optional("compare", compare);
        visitor.optional("board", board);
        visitor.optional("moments", moments);
        visitor.optional("predict", predict);
        visitor.optional("ending", ending);
        visitor.optional("figure", figure);
        visitor.optional("topics", topics);
        visitor.optional("lesson", lesson);
        visitor.optional("view", view);
    }
}

/// A scenario without a system, which deserialization uses as its starting point.
impl Default for Scenario {
    fn default() -> Self {
        Self::new("", "")
    }
}

impl Scenario {
    /// Creates a scenario for the given system, with defaults for everything else.
    pub fn new(pattern: impl Into<String>, algorithm: impl Into<String>) -> Self {
        Self {
            version: crate::VERSION,
            semantics: None,
            title: String::new(),
            notes: String::new(),
            seed: Seed::default(),
            duration: v1::DURATION,
            system: System { pattern: pattern.into(), algorithm: algorithm.into(), ..System::default() },
            objectives: None,
            imported: None,
            monitoring: None,
            topology: Topology::default(),
            network: Network::default(),
            workload: Workload::default(),
            operations: Vec::new(),
            faults: Vec::new(),
            actions: Vec::new(),
            expect: Vec::new(),
            branches: Vec::new(),
            compare: None,
            board: None,
            moments: Vec::new(),
            predict: false,
            ending: None,
            figure: None,
            topics: Vec::new(),
            lesson: None,
            view: View::default(),
        }
    }

    /// Returns whether both scenarios have the same system, and the same objectives, monitoring and names for it.
    pub fn has_same_system(&self, other: &Self) -> bool {
        self.system == other.system
            && self.objectives == other.objectives
            && self.imported == other.imported
            && self.monitoring == other.monitoring
            && self.view.readable_names == other.view.readable_names
    }

    /// Copies everything that [`Self::has_same_system`] compares.
    pub fn copy_system_from(&mut self, other: &Self) {
        self.system = other.system.clone();
        self.objectives = other.objectives.clone();
        self.imported = other.imported.clone();
        self.monitoring = other.monitoring.clone();
        self.view.readable_names = other.view.readable_names;
    }

    /// Replaces the system. If the algorithm changes, the objectives, monitoring and names of the old one are removed.
    pub fn replace_system(&mut self, system: System) {
        if system.algorithm == self.system.algorithm {
            self.system = system;
        } else {
            self.copy_system_from(&Self { system, ..Self::default() });
        }
    }

    /// Serializes the scenario as single-line JSON, omitting defaults.
    pub fn to_json(&self) -> String {
        json::compact(&to_value(self))
    }

    /// Serializes the scenario as indented JSON, omitting defaults.
    pub fn to_json_pretty(&self) -> String {
        json::pretty(&to_value(self))
    }
}

/// Version numbers of the simulation's behavior. A scenario gives a bit-identical run in all releases that
/// have the same numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Semantics {
    /// The version of the engine's behavior.
    pub engine: u32,
    /// The version of the algorithm's behavior.
    pub algorithm: u32,
}

impl Record for Semantics {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("engine", &mut self.engine);
        visitor.required("algorithm", &mut self.algorithm);
    }
}

/// The system to simulate, and its configuration.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct System {
    /// The id of the pattern: the problem area that the algorithm belongs to, such as `leader_election`.
    pub pattern: String,
    /// The algorithm's id.
    pub algorithm: String,
    /// The number of nodes, or `None` for the algorithm's default.
    pub nodes: Option<u32>,
    /// The algorithm's parameters. Omitted ones have their default values.
    pub params: Params,
    /// Per-node parameter overrides, keyed by node name.
    pub overrides: BTreeMap<String, Params>,
    /// The program that every node runs, in the pattern [`code`](crate::code).
    pub code: Option<Section<Code>>,
    /// The checksum of a recording that the nodes replay instead of running `code`. It never names a file or a program.
    pub recording: Option<String>,
    /// The YAML that a Kubernetes cluster starts from.
    pub manifest: Option<String>,
    /// The manifest's Service that users call, or `None` to leave the choice to netsplit.
    pub service: Option<String>,
    /// The time that a server process needs to start after a crash.
    pub restart_time: Duration,
}

impl System {
    /// Keeps only the parameters that `is_kept` accepts, including those of single nodes.
    pub fn retain_params(&mut self, is_kept: &dyn Fn(&str) -> bool) {
        for params in self.overrides.values_mut().chain([&mut self.params]) {
            params.retain(|id, _| is_kept(id));
        }
    }
}

impl Record for System {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self {
            pattern,
            algorithm,
            nodes,
            params,
            overrides,
            code,
            recording,
            manifest,
            service,
            restart_time,
        } = self;
        visitor.required("pattern", pattern);
        visitor.required("algorithm", algorithm);
        visitor.optional("nodes", nodes);
        visitor.optional("params", params);
        visitor.optional("overrides", overrides);
        visitor.optional("code", code);
        visitor.optional("recording", recording);
        visitor.optional("manifest", manifest);
        visitor.optional("service", service);
        visitor.with_default("restart_time", restart_time, &mut { Duration::ZERO });
    }
}

/// The load model, which determines whether clients wait for responses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    /// Open loop: requests arrive as a Poisson process at `rate`, regardless of responses.
    Open,
    /// Closed loop: each client sends a request, waits for the response, pauses for `think`, and repeats.
    #[default]
    Closed,
    /// Requests arrive as in the open loop, but each client waits for a response before it sends the next.
    Paced,
}

impl_enum_field!(Mode { Open: "open", Closed: "closed", Paced: "paced" });

/// The generated client traffic.
#[derive(Clone, Debug, PartialEq)]
pub struct Workload {
    /// The number of clients, which are named `c1`, `c2`, and so on.
    pub clients: u32,
    /// The load model.
    pub mode: Mode,
    /// The total operations per second across all clients (open loop).
    pub rate: f64,
    /// The think time between a response and the next request (closed loop).
    pub think: Distribution,
    /// The fraction of operations that are reads.
    pub read_share: f64,
    /// The number of distinct keys.
    pub keys: u32,
    /// The Zipf exponent of key popularity; 0 is uniform.
    pub skew: f64,
    /// The size of a written value in bytes.
    pub value_bytes: u32,
    /// The time that a client waits for a response.
    pub timeout: Duration,
    /// The maximum number of retries per operation.
    pub retries: u32,
    /// The delay before the first retry. It doubles with each further retry.
    pub backoff: Duration,
    /// The average number of retries allowed per request; 0 is unlimited.
    pub retry_budget: f64,
    /// The Zipf exponent that divides `rate` among the clients (open loop); 0 divides it evenly.
    pub client_skew: f64,
    /// Whether clients keep sessions, which let servers deduplicate retried writes.
    pub sessions: bool,
    /// The earliest time at which an operation starts.
    pub start: Duration,
    /// The latest time at which an operation starts, or `None` for the end of the run.
    pub stop: Option<Duration>,
    /// Operations that start before this time are excluded from metrics, but are still checked for
    /// correctness.
    pub warm_up: Duration,
}

impl Record for Workload {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let mut default = Self::default();
        visitor.with_default("clients", &mut self.clients, &mut default.clients);
        visitor.with_default("mode", &mut self.mode, &mut default.mode);
        visitor.with_default("rate", &mut self.rate, &mut default.rate);
        visitor.with_default("think", &mut self.think, &mut default.think);
        visitor.with_default("read_share", &mut self.read_share, &mut default.read_share);
        visitor.with_default("keys", &mut self.keys, &mut default.keys);
        visitor.with_default("skew", &mut self.skew, &mut default.skew);
        visitor.with_default("value_bytes", &mut self.value_bytes, &mut default.value_bytes);
        visitor.with_default("timeout", &mut self.timeout, &mut default.timeout);
        visitor.with_default("retries", &mut self.retries, &mut default.retries);
        visitor.with_default("backoff", &mut self.backoff, &mut default.backoff);
        visitor.with_default("retry_budget", &mut self.retry_budget, &mut default.retry_budget);
        visitor.with_default("client_skew", &mut self.client_skew, &mut default.client_skew);
        visitor.with_default("sessions", &mut self.sessions, &mut default.sessions);
        visitor.with_default("start", &mut self.start, &mut default.start);
        visitor.with_default("stop", &mut self.stop, &mut default.stop);
        visitor.with_default("warm_up", &mut self.warm_up, &mut default.warm_up);
    }
}

/// A second configuration to run beside the main one. Omitted fields are inherited from the main run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Compare {
    /// The title of the second run.
    pub title: String,
    /// A different algorithm, from any pattern.
    pub algorithm: Option<String>,
    /// A different number of nodes.
    pub nodes: Option<u32>,
    /// Parameter overrides. They apply on top of those `system.params` that the second algorithm also has.
    pub params: Params,
    /// The name of a branch to compare against.
    pub branch: Option<String>,
}

impl Record for Compare {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self { title, algorithm, nodes, params, branch } = self;
        visitor.optional("title", title);
        visitor.optional("algorithm", algorithm);
        visitor.optional("nodes", nodes);
        visitor.optional("params", params);
        visitor.optional("branch", branch);
    }
}

/// The saved state of the user interface, which lets a link reopen a run exactly where it was shared.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    /// The playback position.
    pub cursor: Option<Cursor>,
    /// The time up to which the run had been simulated, if that is past the cursor. The page shows that part
    /// too.
    pub reached: Option<Duration>,
    /// The name of the active branch, or `None` for the main timeline.
    pub branch: Option<String>,
    /// The name of the selected node, link, message or operation.
    pub selection: Option<String>,
    /// The time span that the charts show, ending at the cursor. Zero is the whole run; `None` lets the page
    /// choose.
    pub window: Option<Duration>,
    /// 32 bits of the trace hash at the cursor.
    pub trace_hash: Option<TraceHash>,
    /// The playback speed, in simulated seconds per real second.
    pub speed: Option<f64>,
    /// Whether the comparison run is visible.
    pub compare: bool,
    /// The user's breakpoints.
    pub breakpoints: Vec<BreakpointSpec>,
    /// The current lesson step, starting at 1.
    pub step: Option<u32>,
    /// The id of the gallery scenario that the texts come from, so that they can be shown in the reader's
    /// language.
    pub story: Option<String>,
    /// Whether the workload's keys and values are displayed in a readable form, such as `city = #17` instead of `k0 = c1:9`.
    pub readable_names: bool,
}

impl View {
    /// Returns the default view with the same [`Self::readable_names`], on which a run's texts depend.
    #[must_use]
    pub fn cleared(&self) -> Self {
        Self { readable_names: self.readable_names, ..Self::default() }
    }

    /// Clears the playback position and the fields that depend on it.
    pub fn clear_cursor(&mut self) {
        (self.cursor, self.reached, self.trace_hash) = (None, None, None);
    }
}

impl Record for View {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self {
            cursor,
            reached,
            branch,
            selection,
            window,
            trace_hash,
            speed,
            compare,
            breakpoints,
            step,
            story,
            readable_names,
        } = self;
        visitor.optional("cursor", cursor);
        visitor.optional("reached", reached);
        visitor.optional("branch", branch);
        visitor.optional("selection", selection);
        visitor.optional("window", window);
        visitor.optional("trace_hash", trace_hash);
        visitor.optional("speed", speed);
        visitor.optional("compare", compare);
        visitor.optional("breakpoints", breakpoints);
        visitor.optional("step", step);
        visitor.optional("story", story);
        visitor.optional("readable_names", readable_names);
    }
}

/// A position in a run. Several events can share a timestamp, so the time alone is not enough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cursor {
    /// The simulated time.
    pub time: Duration,
    /// The number of events already processed at exactly that time.
    pub events: u64,
}

impl Record for Cursor {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("time", &mut self.time);
        visitor.optional("events", &mut self.events);
    }
}

/// 32 bits of a run's trace hash, written as 8 lowercase hexadecimal digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TraceHash(pub u32);

impl fmt::Display for TraceHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}", self.0)
    }
}

impl TraceHash {
    /// Parses exactly 8 lowercase hexadecimal digits.
    pub fn parse(text: &str) -> Option<Self> {
        let is_well_formed = text.len() == 8 && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        if is_well_formed { u32::from_str_radix(text, 16).ok().map(Self) } else { None }
    }
}

impl FromStr for TraceHash {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        Self::parse(text).ok_or(())
    }
}

impl_string_field!(TraceHash);

impl_serde!(Scenario, Semantics, System, Mode, Workload, Compare, View, Cursor, TraceHash);
