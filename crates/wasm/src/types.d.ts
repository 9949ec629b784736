/** A scenario that may use shorthands: it can omit the version, give the system by name, or use a preset. */
export interface ScenarioShorthand extends Omit<Scenario, "version" | "system"> {
  version?: 1;
  system?: string | (Partial<Scenario["system"]> & { preset?: string });
  preset?: string;
}

/** A scenario, as stored in a file or a link. See the JSON Schema; `netsplit patterns --json` lists the parameters. */
export interface Scenario {
  version: 1;
  title?: string;
  notes?: string;
  seed?: number | string;
  /** A duration with a unit, such as "60s". */
  duration?: string;
  system: {
    pattern: string;
    algorithm: string;
    nodes?: number;
    params?: Record<string, unknown>;
    overrides?: Record<string, Record<string, unknown>>;
    /** The YAML that a Kubernetes cluster starts from. */
    manifest?: string;
    /** The Service of the manifest that users call. */
    service?: string;
    restart_time?: string;
  };
  topology?: object;
  network?: object;
  workload?: object;
  operations?: object[];
  faults?: Fault[];
  actions?: Action[];
  expect?: string[];
  view?: object;
  [field: string]: unknown;
}

/** A fault. `inject` ignores `at`. */
export interface Fault {
  at?: string;
  for?: string;
  kind: string;
  node?: string;
  nodes?: string[];
  link?: string;
  message?: string;
  groups?: string[][];
  zone?: string;
  role?: string;
  all?: true;
  [param: string]: unknown;
}

/** An operator action. */
export interface Action {
  at?: string;
  kind: string;
  node?: string;
  [param: string]: unknown;
}

export interface Advance {
  /** The current time at the cursor (ns). */
  reached: number;
  /** False if the event budget ran out before the target time. */
  done: boolean;
}

/** The state of the run at one instant, for rendering. Times are in nanoseconds. */
export interface Frame {
  time: number;
  events: number;
  layout: "tiers" | "ring" | "circle" | "graph";
  nodes: NodeFrame[];
  messages: MessageFrame[];
  links: { from: number; to: number; state: string }[];
  partitions: { fault: number; sides: number[][] }[];
  /** Positions are fractions of the circle. */
  ring: { from: number; to: number; owner: number; moving_from: number | null }[];
  line: string | null;
}

export interface NodeFrame {
  id: number;
  name: string;
  role: string;
  tier: number;
  client: boolean;
  body: "ring" | "client" | "balancer" | "backend";
  state: string;
  mark: "none" | "leader" | "leader_in_doubt" | "candidate" | "joining";
  progress: number;
  hue: number;
  /** The style of the dot that represents the node in a large cluster. The default is a solid dot in its hue. */
  dot?: "faint" | "fresh" | "ring";
  caption: string;
  status: "up" | "crashed" | "paused" | "absent";
  badges: [kind: string, amount: string][];
  queue: [busy: number, waiting: number, limit: number] | null;
  gauge: number | null;
  cells: [label: string, hue: number, committed: boolean][];
  /** What the cells represent, if they are not log entries. Only `inspect` returns this. */
  cells_are?: string;
  /** Counts of acknowledged writes that exist only on this node, of the entries after them, and of lost writes. */
  told?: { alone: number; after: number; lost: number; gone: [label: string, hue: number][] };
  facts: [label: string, value: string][];
  tables: [title: string, rows: [label: string, value: string, hue: number][]][];
  /** Rows of adjacent ranges, each with a relative width and a flag that says whether it is settled. */
  strips?: [title: string, ranges: [label: string, width: number, hue: number, settled: boolean][]][];
  /** Trees in preorder: each row precedes its children. */
  trees?: [title: string, rows: [level: number, label: string, value: string, hue: number][]][];
  name_in_words: string;
  /** Internal state, which only `inspect` returns. Times are in ns. */
  inside?: {
    timers: [label: string, left: number, of: number][];
    /** The total number of writes, and the number that are not yet durable. */
    writes: [made: number, unsynced: number];
    next_sync: number | null;
    clock: number;
    lives: { from: number; to: number | null; lost: number }[];
  };
}

export interface MessageFrame {
  from: number;
  to: number;
  sent: number;
  due: number;
  kind: number;
  lost: boolean;
  /** Whether the message is blocked by a cut link or a crashed node. Its connection will retransmit it. */
  held: boolean;
  /** The time at which it was sent or last retransmitted. */
  left: number;
  /** An id such as "n1>n2@12.480123456", which a fault can use to target this message. */
  id: string;
}

export interface Legend {
  label: string;
  role: string;
  shape: string;
}

export interface LogEntry {
  event: number;
  time: number;
  node: string;
  kind: "note" | "notable" | "fault" | "lost" | "operation" | "answer";
  sentence: string;
}

export interface Chart {
  id: string;
  label: string;
  unit: string;
  bucket: number;
  lines: [label: string, values: (number | null)[]][];
  log: boolean;
}

export interface FaultBlock {
  index: number;
  kind: string;
  label: string;
  from: number;
  to: number;
  no_effect: boolean;
}

export interface Band {
  lane: string;
  label: string;
  hue: number;
  from: number;
  to: number;
}

/** The report that `netsplit run --json` prints. */
export interface Report {
  trace_hash: string;
  events: number;
  engine: { name: string; version: string; semantics: number; algorithm_semantics: number };
  metrics: {
    /** Counts up to the cursor, excluding operations that began during the workload's `warm_up`. */
    operations: { invoked: number; ok: number; failed: number; timed_out: number; open: number };
    latency_ms: Latency | null;
    latency_from_intended_ms: Latency | null;
    throughput_per_s: number;
    goodput_per_s: number;
    /** The longest time in which writes failed or waited and none succeeded, or 0; absent if no client tried to write. */
    longest_write_outage_ms?: number;
    longest_write_outage_from_ns?: number;
    longest_write_outage_ongoing?: boolean;
    [series: string]: unknown;
  };
  verdicts: {
    /** The id of the guarantee, or of a violated invariant. */
    promise: string;
    aspect: "consistency" | "durability" | "liveness" | "objective" | "invariant";
    promised: boolean;
    assuming: string[];
    verdict: "kept" | "broken" | "never_promised" | "assumption_broken" | "undecided";
    /** The number of violations (such as stale reads or lost writes), and the time of the first one (ns). */
    number: number;
    first_ns?: number;
    /** A description of the finding, and of the operations in its witness. */
    found?: string;
    witness?: string[];
    sentence: string;
  }[];
  /** The latency of the requests that succeeded, and of those that failed or timed out. */
  latency_by_outcome_ms: { ok: Latency | null; failed: Latency | null };
  /** The step that an operator has to take, if the system cannot recover on its own. */
  remedy?: { sentence: string; action: string; node?: string };
  /** Present if the scenario is a design. The verdicts then include its parts', with ids such as "db.durable". */
  design?: DesignReport;
  [field: string]: unknown;
}

/** A scenario with several parts. It has `systems` in place of `system`, and otherwise the fields of a `Scenario`. */
export interface Design {
  systems: { name: string; system: string; [field: string]: unknown }[];
  [field: string]: unknown;
}

export interface DesignReport {
  /** Rates, latencies and shares cover the last second. `calls`, `retries` and `failed` cover the whole run. */
  parts: {
    name: string;
    title: string;
    category: "users" | "service" | "cache" | "cdn" | "api" | "balancer" | "store" | "queue" | "cluster" | "processor";
    nodes: number;
    nodes_up: number;
    /** The running pods of a service on Kubernetes, whose `nodes` are the worker nodes. */
    pods?: number;
    calls_per_s: number;
    /** The load of the busiest resource on the busiest node, and that resource. */
    load: number | null;
    load_resource: "workers" | "cpu" | "disk" | null;
    p99_ms: number | null;
    error_share: number | null;
    hit_rate: number | null;
    queued: number;
    calls: number;
    retries: number;
    failed: number;
    /** The hash of the part's own trace, if it is an existing system. */
    trace_hash?: string;
  }[];
  /** The name of the part that did the most harm in the run so far, and a few sentences about the run. */
  bottleneck: string | null;
  summary: string;
  /** The periods of trouble, oldest first. `part` is null if the evidence does not point to one part. */
  incidents: {
    from_ns: number;
    to_ns: number;
    part: string | null;
    cause: "down" | "partition" | "disk" | "slow" | "overload" | "errors" | "timeouts" | "delay" | "startup" | "unclear";
    failed_requests: number;
    summary: string;
  }[];
  /** The same as `bottleneck` and `summary`, for the last second. */
  current_bottleneck: string | null;
  current_summary: string;
  /** The defaults that the design relies on and that may surprise its author. */
  assumptions: string[];
  /** The number of requests so far. `Lab.trace` accepts the numbers from 1 to this. */
  requests: number;
  slowest_request: number | null;
  last_failed_request: number | null;
  /** For each violated end-to-end guarantee, the first 100 requests that it was violated for. */
  affected_requests: Record<string, number[]>;
}

/** The trace of one request. The four kinds of time add up to its latency. */
export interface Waterfall {
  request: number;
  latency_ns: number;
  queued_ns: number;
  served_ns: number;
  waiting_ns: number;
  backoff_ns: number;
  /** The user's request, followed by the spans that it caused. Each span comes before its children. */
  spans: {
    depth: number;
    kind: "request" | "attempt" | "backoff" | "serve";
    action: string;
    node: string;
    part: string;
    attempt: number;
    background: boolean;
    start_ns: number;
    end_ns: number;
    queued_ns: number;
    outcome: string;
  }[];
}

/** Latencies in ms. An unanswered request counts as its elapsed time or the client's timeout, whichever is longer. */
export interface Latency {
  /** The number of requests, and how many of them are unanswered: failed, timed out, or pending longer than usual. */
  count: number;
  unanswered: number;
  mean: number;
  p50: number;
  p90: number;
  p99: number;
  p999: number;
  max: number;
}

export interface GalleryEntry {
  id: string;
  title: string;
  notes: string;
  pattern: string;
  algorithm: string;
  json: string;
}

/** Patterns, algorithms, parameters and faults. */
export interface Catalogue {
  engine: number;
  patterns: object[];
  network: object[];
  workload: object[];
  faults: object[];
}

/** A space-time diagram of part of the run: lanes, events and messages. Times are in ns. */
export interface SpaceTime {
  from: number;
  to: number;
  lanes: {
    node: number; name: string; born?: number; down: [number, number][]; paused: [number, number][]; clock: [number, number][];
    /** Intervals such as leases. `over` is when one expired by the node's own clock, if the node kept it longer. */
    spans: {
      form: "lease" | "lock" | "wait"; label: string; hue: number; from: number; to: number; before: boolean; after: boolean;
      over?: number;
    }[];
    /** The node's clock readings at the start and end of each wait for a timestamp. */
    readings: { at: number; earliest: number; latest: number; date: number; ends: boolean }[];
  }[];
  /** `node` is 4294967295 for events on the fault lane. */
  events: { event: number; time: number; node: number; kind: string; cause: number }[];
  arrows: {
    from: number; to: number; sent: number; at: number; kind: number; cause: number; event: number; lost: boolean;
    /** The interval during which a cut link blocked the message. The end is `null` if it is still blocked. */
    held?: [number, number | null];
  }[];
  cut: boolean;
}

/** The causal past of an event. */
export interface Past {
  event: number;
  events: number[];
  of: number;
  chain: {
    event: number; time: number; node: number; name: string; kind: string; message: number | null;
    sentence: string; cause: number;
  }[];
  older: number;
}

/** The changes that an event made to a node's state. */
export interface Changed {
  event: number;
  time: number;
  sentence: string;
  fields: { label: string; before: string | null; after: string | null }[];
}

/** A guarantee, consistency model or invariant that a search can attack. */
export interface Guarantee {
  /** The value for the `promise` option. */
  id: string;
  title: string;
  /** The system's own description of the guarantee. Empty unless it is `declared`. */
  statement: string;
  /** Whether the system guarantees it with the scenario's settings. */
  promised: boolean;
  /** Whether the system lists it, even if only to say that it does not hold. */
  declared: boolean;
  /** The guarantee's assumptions, as text. */
  assuming: string[];
  /** The kinds of fault that a search injects by default. */
  faults: string[];
}

export interface FindOptions {
  /** The id of the guarantee to attack; see `guarantees`. The default is everything that the system guarantees. */
  promise?: string;
  /** The kinds of fault to inject. The default is every kind that is within the guarantee's assumptions. */
  faults?: string[];
  /** The number of runs after which the search gives up. The default is 10,000, or all of `seeds`. */
  runs?: number;
  /** The seeds to try, one per run, up to but not including `to`. The default starts at 0. */
  seeds?: { from: number; to: number };
  /** Keeps the run as it is up to this time, and drops the scenario's later faults. In ns, or a text such as "3s". */
  from?: number | string;
}

/** Without an option, the subject is the run's worst violation, or else a typical failed request, or else its last fault. */
export interface ExplainOptions {
  /** The id of the violated guarantee or invariant. */
  promise?: string;
  /** The number of a failed request. They are counted from 1, in the order in which they fail. */
  request?: number;
  /** The number of a fault. They are counted from 1, in the order in which they begin. */
  fault?: number;
}

export interface SettingName {
  /** The id in `system.params`. */
  id: string;
  /** The real product's name for the setting if `is_product_name`, and otherwise its label. */
  name: string;
  is_product_name: boolean;
  /** Its name in plain words. */
  label: string;
}

export interface ExplanationStep {
  at_ns: number;
  text: string;
  /** The names of the nodes that the step is about. */
  subjects: string[];
  kind: "fault" | "healed" | "waiting" | "degraded" | "tolerated" | "detected" | "reacted" | "recovered" | "request" | "harm";
  /** For a wait or a decision, the rule that applies. Otherwise empty. */
  rule: string;
  setting: SettingName | null;
}

/** A change of settings, with the result of its replay. */
export interface WhatIf {
  /** Overrides of `system.params`. There, `algorithm` chooses another algorithm of the pattern. */
  params: Record<string, unknown>;
  label: string;
  changes: { setting: SettingName; from: string; to: string }[];
  /** Whether it removes at least half of the harm. If not, it removes at least a quarter. */
  helps: boolean;
  effect: string;
  /** What the change gives up. May be empty. */
  trade_off: string;
}

/** One thing that went wrong. */
export interface Harm {
  kind: "slowness" | "failures" | "outage" | "wrong_data" | "lost_data";
  /** The id of the violated guarantee, invariant or objective, if this is one. */
  promise: string | null;
  operations: "all" | "writes" | "reads" | "work";
  /** The affected clients, if it spares the others. */
  clients: string[];
  /** The number of violations, failed requests or slow requests. For an outage or for work, a time in ns. */
  amount: number;
  from_ns: number;
  to_ns: number;
  is_ongoing: boolean;
}

/** The result that `netsplit explain --json` prints. */
export interface Explanation {
  headline: string;
  /** The harm that the headline names. */
  harm: Harm | null;
  promise: string | null;
  request: number | null;
  /** The run's faults. `is_subject` marks those that the report is about. */
  faults: { number: number; at_ns: number; label: string; is_subject: boolean }[];
  /** What happened, in chronological order. For a violation or a request, the last step is the harm. */
  steps: ExplanationStep[];
  /** How the steps of a fault end. */
  ending: "recovered" | "waiting" | "unaffected" | "failed" | "unexplained" | null;
  /** The rule that decided the outcome, and the setting behind it. */
  rule: string;
  /** Whether that is only the rule by which the system always works, because none was more specific. */
  is_rule_general: boolean;
  setting: SettingName | null;
  /** The index of the step that has that rule, if one has. */
  deciding_step: number | null;
  /** How things ended. May be empty. */
  outcome: string;
  /** The time from the fault to the recovery, divided by the decisions in between. */
  phases: { id: string; label: string; from_ns: number; to_ns: number }[];
  /** What the faults cost, against a replay without them. */
  costs: { id: string; label: string; value: number; text: string; value_without_fault: number; text_without_fault: string }[];
  /** Whether that replay still has the run's other faults. */
  keeps_other_faults: boolean;
  /** What the replays without the faults have shown. */
  cause: string;
  /** Whether the system allows the violation, and what prevents the harm, or that no setting does. May be empty. */
  prevention: string;
  /** The settings that remove at least half of the harm, as overrides of `system.params`. */
  fix: Record<string, unknown> | null;
  /** Those settings in words. Empty if there are none. */
  fix_label: string;
  /** At most two changes of settings that have been replayed. */
  what_if: WhatIf[];
  replays: number;
  replayed_until_ns: number;
}

export interface ShrinkOptions {
  /** The id of the guarantee that the scenario violates. The default is the run's worst violation. */
  promise?: string;
}

/** The result that `netsplit shrink --json` prints. */
export interface ShrinkResult {
  /** The id of the violated guarantee or invariant. */
  promise: string;
  grade: "broken" | "never_promised" | "assumption_broken";
  /** The shrunk scenario, as a story. */
  scenario: Scenario;
  /** The fragment to append to the web app's URL, or `null` if the scenario is too large for a link. */
  link: string | null;
  headline: string;
  /** What happened, in chronological order. The last step is the violation. */
  steps: { at_ns: number; text: string }[];
  before: ScenarioSize;
  after: ScenarioSize;
  /** The number of runs that shrinking took. */
  shrink_runs: number;
}

export interface ScenarioSize {
  faults: number;
  actions: number;
  /** The number of scripted operations. */
  operations: number;
  /** Whether clients also generate requests. */
  has_workload: boolean;
  /** A duration with a unit, such as "1800ms". */
  duration: string;
}

/** The result that `netsplit find --json` prints. */
export type FindResult = SearchSummary & ((ShrinkResult & { found: true; seed: number }) | NoViolation);

export interface SearchSummary {
  /** The number of runs up to and including the failing one, without those for shrinking. */
  runs: number;
  /** Whether no violation was found, but so many runs were undecided that this is no evidence. */
  inconclusive: boolean;
  /** The guarantees that some runs left undecided. Empty if the search found a violation. */
  undecided: UndecidedGuarantee[];
  /** The range that was requested. */
  seeds: { from: number; to: number };
  coverage: Coverage;
  /** Results with the same id differ only in their seeds, so `netsplit merge` can combine them. */
  search_id: string;
  /** The versions of the simulation's behavior, which must also agree. */
  semantics?: { engine: number; algorithm: number };
}

export interface UndecidedGuarantee {
  promise: string;
  runs: number;
  /** Those of the runs that had no operations of the kind that the guarantee covers. */
  runs_without_operations: number;
  /** The lowest seed among the runs, and the reason why that run was undecided. */
  seed: number;
  reason: string;
}

export interface NoViolation {
  found: false;
  seed: null;
  /** The `promise` option, if it was set. */
  promise: string | null;
  grade: null;
  scenario: null;
  link: null;
  headline: null;
  steps: [];
  before: null;
  after: null;
  shrink_runs: 0;
}

/** What a search tries, and what it leaves out. Times are in ns. */
export interface Coverage {
  /** The ids of the guarantees under attack. */
  promises: string[];
  /** The kinds of fault that are injected, and those that could have an effect but are not injected. */
  faults: string[];
  untried_faults: string[];
  /** The requested kinds of fault that can break an assumption, and those assumptions as text. */
  outside_faults: string[];
  outside_assumptions: string[];
  /** Sentences about the guarantees that this search cannot show to be violated, with the reason. */
  notes: string[];
  /** The numbers of servers and clients. */
  nodes: number;
  clients: number;
  /** The length of the longest runs. */
  duration: number;
  /** The earliest time at which a fault is injected. */
  from: number;
  /** The most faults that are added to one run. */
  max_faults: number;
  /** Present if the search reorders a script's statements instead of adding faults. `count` is null from 2^53 on. */
  interleavings?: { statements: number; sessions: number; count: number | null };
}

export interface ShrinkProgress {
  /** Whether the result is final. */
  done: boolean;
  /** The number of runs spent on shrinking so far. The total is not known in advance. */
  shrink_runs: number;
}

export interface SearchProgress extends ShrinkProgress {
  /** Whether a run has failed. Any further runs shrink it. */
  found: boolean;
  /** The number of seeds tried so far, and the number after which the search gives up. */
  runs: number;
  max_runs: number;
}

/**
 * Downloads the JavaScript interpreter. In a browser, await this before opening a scenario that contains code.
 * In Node.js, the interpreter is always available.
 */
export function loadInterpreter(): Promise<void>;
