//! Upper limits on the size of a scenario. Input that exceeds one is rejected with an error, never truncated.

use crate::Duration;

/// The size of a scenario's JSON, in a file or decompressed from a link: 8 MiB, which leaves room for a manifest.
pub const DOCUMENT_BYTES: usize = 8 << 20;
/// The length of a link in characters. The page also saves runs as links, so a large manifest must fit.
pub const LINK_CHARS: usize = 1 << 20;
/// The nesting depth of a document.
pub(crate) const DEPTH: usize = 64;
/// The length of a string in characters, unless a more specific limit applies.
pub const TEXT_CHARS: usize = 4096;
/// The length of `notes`, and of any string inside `lesson`, in characters.
pub(crate) const NOTES_CHARS: usize = 16 * 1024;
/// The length of a Kubernetes manifest, in characters.
pub const MANIFEST_CHARS: usize = 8_000_000;
/// The size of all source files in `system.code` together: 256 KiB.
pub const CODE_BYTES: usize = 256 * 1024;
/// The number of files in `system.code`.
pub(crate) const CODE_FILES: usize = 64;
/// The length of the path of one of those files, in bytes.
pub(crate) const CODE_PATH_BYTES: usize = 255;
/// The length of a name, such as that of a zone, branch or key, in characters.
pub const NAME_CHARS: usize = 128;
/// The number of nodes in a system.
pub const NODES: u32 = 10_000;
/// The number of parts in a design.
pub const PARTS: usize = 64;
/// The number of steps of a service in a design, in all of its endpoints and including groups.
pub const SERVICE_STEPS: usize = 128;
/// The number of endpoints of a service.
pub const ENDPOINTS: usize = 50;
/// The weight of an endpoint in the users' mix.
pub(crate) const MIX_WEIGHT: f64 = 1e9;
/// The number of times that a step runs for one request, counting the repetitions of its groups.
pub(crate) const STEP_REPEATS: u64 = crate::design::ranges::MAX_REPEATS;
/// The expected number of calls in a run of a design that has repeated steps. Their traces take about as much memory
/// as those of [`DESIGN_REQUESTS`].
pub(crate) const DESIGN_CALLS: u64 = 5_000_000;
/// The number of nodes in all parts of a design.
pub const DESIGN_NODES: usize = 400;
/// The expected number of requests that a design's users send in one run, including peaks and traffic spikes.
///
/// A run keeps the trace of every request. In a web shop with nine parts, that takes about 1.1 kB per request.
pub const DESIGN_REQUESTS: u64 = 700_000;
/// The length of the name of a part or a machine prefix, in characters.
pub const PART_NAME_CHARS: usize = 32;
/// The number of clients in a workload.
pub const CLIENTS: u32 = 1_000;
/// The number of faults in one timeline.
pub const FAULTS: usize = 10_000;
/// The number of actions in one timeline.
pub(crate) const ACTIONS: usize = 10_000;
/// The number of scripted operations in one timeline.
pub const OPERATIONS: usize = 10_000;
/// The number of steps in a transaction.
pub(crate) const TRANSACTION_STEPS: usize = 100;
/// The number of branches in a scenario.
pub const BRANCHES: usize = 64;
/// The number of zones in a topology.
pub(crate) const ZONES: usize = 256;
/// The number of per-link overrides in a topology.
pub(crate) const LINKS: usize = 10_000;
/// The number of groups in a partition.
pub(crate) const GROUPS: usize = 256;
/// The number of components in a mixture distribution.
pub(crate) const MIXTURE_PARTS: usize = 16;
/// The number of quantiles in an empirical distribution.
pub(crate) const QUANTILES: usize = 1024;
/// The number of promises in `expect`, and of a design's objectives.
pub(crate) const EXPECTATIONS: usize = 64;
/// The number of fault kinds in a chaos entry.
pub(crate) const CHAOS_KINDS: usize = 64;
/// The rate of a chaos entry, in incidents per second.
pub(crate) const CHAOS_RATE: f64 = 1_000.0;
/// The length of a run, and therefore any time within it, unless [`RunLimits`] says otherwise: 24 hours.
pub const DURATION: Duration = Duration(24 * 3_600 * 1_000_000_000);
/// The number of moments in a story.
pub const MOMENTS: usize = 64;
/// The length of a moment's label or a lesson's topic, in characters.
pub const LABEL_CHARS: usize = 40;
/// The number of subjects of a moment.
pub const SUBJECTS: usize = 64;
/// The length of a moment's callout, in characters.
pub const CALLOUT_CHARS: usize = 100;
/// The number of steps in a lesson.
pub const LESSON_STEPS: usize = 50;
/// The number of answers to a lesson's question.
pub const ANSWERS: usize = 8;
/// The number of hints in a lesson step.
pub(crate) const HINTS: usize = 8;
/// The number of conditions in a goal.
pub(crate) const CONDITIONS: usize = 8;
/// The length of a lesson's one-line texts (heading, question, answer, goal, hint, takeaway), in characters.
pub const LINE_CHARS: usize = 240;
/// The number of topics in a scenario.
pub(crate) const TOPICS: usize = 16;
/// The number of breakpoints in a view.
pub const BREAKPOINTS: usize = 64;
/// The absolute value of a metric breakpoint's threshold.
pub const BREAKPOINT_THRESHOLD: f64 = 1e15;
/// The number of problems that validation lists. Further problems are only counted.
pub const PROBLEMS: usize = 500;
/// The maximum number of scrapes of one target, and of rule evaluations, in a run.
pub(crate) const SCRAPES: u64 = 10_000;
/// The maximum number of alerting and recording rules that are evaluated, in all groups together.
pub const RULES: usize = 2_000;
/// The maximum number of rules in a document. Those beyond [`RULES`] cause a warning.
pub(crate) const LISTED_RULES: usize = 20_000;
/// The length of a rule's expression, or of one of its labels or annotations, in characters.
pub(crate) const RULE_CHARS: usize = 1 << 20;
/// The maximum number of buckets in a latency histogram.
pub(crate) const BUCKETS: usize = 30;

/// The limits that depend on a scenario's system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunLimits {
    /// Whether a document may name clients.
    pub accepts_clients: bool,
    /// Whether it may script their operations.
    pub accepts_operations: bool,
    /// Whether it may make servers [Byzantine](crate::twins).
    pub allows_twins: bool,
    /// The length of the longest run, and therefore of any time within it.
    pub max_duration: Duration,
    /// The length of a run whose document gives none, if that is not the format's default.
    pub default_duration: Option<Duration>,
}

impl Default for RunLimits {
    fn default() -> Self {
        Self {
            accepts_clients: true,
            accepts_operations: true,
            allows_twins: false,
            max_duration: DURATION,
            default_duration: None,
        }
    }
}

/// The most pictures, controls, buttons and numbers in a figure, and the most values that a control lists.
pub const FIGURE_PANES: usize = 2;
pub const FIGURE_CONTROLS: usize = 3;
pub const FIGURE_BUTTONS: usize = 3;
pub const FIGURE_NUMBERS: usize = 3;
pub const FIGURE_OPTIONS: usize = 16;

/// The most rows, columns and seeds of a scorecard.
pub const SCORECARD_ROWS: usize = 20;
pub const SCORECARD_COLUMNS: usize = 12;
pub const SCORECARD_SEEDS: usize = 25;
/// The most runs of a scorecard: its cells times its seeds.
pub const SCORECARD_RUNS: usize = 2_000;
/// The most requests in all runs of a scorecard together.
pub const SCORECARD_REQUESTS: u64 = 20_000_000;
/// The most simulated hours in those runs, counted once for each server.
pub const SCORECARD_SERVER_HOURS: u64 = 200;
