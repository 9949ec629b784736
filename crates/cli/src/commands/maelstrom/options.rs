//! The options of `netsplit maelstrom test`. Their names follow `src/maelstrom/core.clj` in jepsen-io/maelstrom.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use netsplit_lab::run::code::{Concurrency, LatencyDist, Nemesis, TestPlan, Topology, Workload};

use super::logs::LogOptions;
use super::program;
use crate::Failure;

/// The delay in milliseconds that replaces a latency of 0 for embedded JavaScript, which takes no simulated time to
/// run. Without a delay, requests would never overlap, and a loop that retries an RPC would stop the clock.
const EMBEDDED_LATENCY: f64 = 0.5;

#[derive(Args)]
#[command(args_override_self = true, allow_negative_numbers = true)]
pub(crate) struct TestArgs {
    /// The requests to send and the properties to check: echo, unique-ids, broadcast, g-set, g-counter, pn-counter,
    /// lin-kv, kafka, txn-rw-register or txn-list-append.
    #[arg(short, long, value_name = "NAME", default_value = "lin-kv", value_parser = parse_workload)]
    workload: Workload,
    /// The node's program. JavaScript runs in the embedded interpreter, and any other executable runs as processes.
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// Run JavaScript as Node.js processes, in real time.
    #[arg(long)]
    process: bool,
    /// The number of nodes. The default is 5.
    #[arg(long, value_name = "N")]
    node_count: Option<u32>,
    /// A comma-separated list that sets the number of nodes. The nodes are always named n0, n1 and so on.
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    nodes: Vec<String>,
    /// How long the clients send requests. The default is 60.
    #[arg(long, value_name = "SECONDS")]
    time_limit: Option<f64>,
    /// The requests per second, over all clients. The default is 5.
    #[arg(long)]
    rate: Option<f64>,
    /// The number of clients, such as 10, or 2n for two per node.
    #[arg(long, value_name = "CLIENTS")]
    concurrency: Option<Concurrency>,
    /// The mean delay of a message between nodes. The default is 0, which means 0.5 for embedded JavaScript. As in
    /// Maelstrom, a constant delay comes out 1 ms shorter.
    #[arg(long, value_name = "MILLISECONDS")]
    latency: Option<f64>,
    /// The distribution of that delay: constant (the default), uniform or exponential.
    #[arg(long, value_name = "NAME")]
    latency_dist: Option<LatencyDist>,
    /// The neighbors that the broadcast workload suggests: grid (the default), line, total, tree, tree2, tree3 or
    /// tree4.
    #[arg(long, value_name = "NAME", value_parser = parse_topology)]
    topology: Option<Topology>,
    /// The faults to inject, separated by commas: partition, crash, kill, pause or loss.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = |text: &str| text.trim().parse::<Nemesis>())]
    nemesis: Vec<Nemesis>,
    /// The mean time until a fault starts or ends. The default is 10.
    #[arg(long, value_name = "SECONDS")]
    nemesis_interval: Option<f64>,
    /// The fraction of requests that must succeed, or `total` for all of them.
    #[arg(long, value_name = "FRACTION", value_parser = parse_availability)]
    availability: Option<f64>,
    /// The models that transactions must satisfy, separated by commas. The default is strict-serializable.
    #[arg(long, value_name = "MODELS", value_delimiter = ',')]
    consistency_models: Vec<String>,
    /// The number of keys in use at a time.
    #[arg(long, value_name = "N")]
    key_count: Option<u32>,
    /// The maximum number of reads and writes in a transaction.
    #[arg(long, value_name = "N")]
    max_txn_length: Option<u32>,
    /// The number of writes after which a key is replaced by a new one.
    #[arg(long, value_name = "N")]
    max_writes_per_key: Option<u32>,
    /// The time between the last request and the final reads. The default is 10.
    #[arg(long, value_name = "SECONDS")]
    recovery_time: Option<f64>,
    /// How long the processes may take to start and answer init.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = parse_timeout)]
    pub init_timeout: Duration,
    /// The seed for the requests, latencies and faults. The default is 1.
    #[arg(long)]
    seed: Option<u64>,
    /// Run this many consecutive seeds, and stop at the first run that is not valid.
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    pub test_count: u32,
    /// The folder in which runs are saved.
    #[arg(long, value_name = "FOLDER", default_value = "store")]
    pub store: PathBuf,
    #[command(flatten)]
    pub logs: LogOptions,
    /// Print the result as a JSON object.
    #[arg(long)]
    pub json: bool,
    /// Catches misplaced words, to explain them better than clap does.
    #[arg(hide = true)]
    stray_words: Vec<String>,
    /// Arguments for the node's program.
    #[arg(last = true, value_name = "ARGS")]
    pub program_args: Vec<OsString>,
}

impl TestArgs {
    /// Returns whether the program runs in the embedded interpreter.
    pub(super) fn is_embedded(&self) -> bool {
        program::is_script(&self.bin) && !self.process
    }

    /// Returns the validated plan of the first run, in the embedded interpreter or with processes.
    pub(super) fn plan(&self, is_embedded: bool) -> Result<TestPlan, Failure> {
        if let Some(word) = self.stray_words.first() {
            return Err(Failure::BadInput(explain_stray_word(word)));
        }
        let mut plan = TestPlan::new(self.workload);
        let listed_nodes = (!self.nodes.is_empty()).then_some(self.nodes.len() as u32);
        plan.node_count = self.node_count.or(listed_nodes).unwrap_or(plan.node_count);
        plan.time_limit = self.time_limit.unwrap_or(plan.time_limit);
        plan.rate = self.rate.unwrap_or(plan.rate);
        plan.concurrency = self.concurrency;
        plan.latency = self.latency.unwrap_or(plan.latency);
        plan.latency_dist = self.latency_dist.unwrap_or(plan.latency_dist);
        plan.topology = self.topology.unwrap_or(plan.topology);
        plan.nemeses.clone_from(&self.nemesis);
        plan.nemesis_interval = self.nemesis_interval.unwrap_or(plan.nemesis_interval);
        plan.availability = self.availability;
        if !self.consistency_models.is_empty() {
            plan.consistency_models =
                self.consistency_models.iter().map(|name| name.trim().to_owned()).collect();
        }
        plan.key_count = self.key_count;
        plan.max_txn_length = self.max_txn_length;
        plan.max_writes_per_key = self.max_writes_per_key;
        plan.recovery_time = self.recovery_time.unwrap_or(plan.recovery_time);
        plan.seed = self.seed.unwrap_or(plan.seed);
        plan.validate().map_err(|error| {
            let option = error.field.replace("nemeses", "nemesis").replace('_', "-");
            Failure::with_context(format!("--{option}"), error.message)
        })?;
        if plan.latency == 0.0 && is_embedded {
            plan.latency = EMBEDDED_LATENCY;
        } else if plan.latency_dist == LatencyDist::Constant {
            plan.latency = TestPlan::maelstrom_delay(plan.latency);
        }
        Ok(plan)
    }
}

fn explain_stray_word(word: &str) -> String {
    let name = word.trim_start_matches(['–', '—', '−', '-']);
    if name == word || word.is_ascii() {
        return format!(
            "unexpected argument \"{word}\". To pass arguments to your program, put them after \"--\"."
        );
    }
    let hyphens = if name.len() == 1 { "-" } else { "--" };
    format!(
        "\"{word}\" starts with a dash instead of a hyphen, which can happen when you copy from a web page. Retype it as {hyphens}{name}."
    )
}

fn parse_workload(name: &str) -> Result<Workload, String> {
    Workload::named(name)
        .ok_or_else(|| format!("expected one of {}", Workload::ALL.map(Workload::name).join(", ")))
}

fn parse_topology(name: &str) -> Result<Topology, &'static str> {
    Topology::named(name).ok_or("expected one of grid, line, total, tree, tree2, tree3, tree4")
}

fn parse_availability(text: &str) -> Result<f64, &'static str> {
    if text == "total" {
        Ok(1.0)
    } else {
        text.parse().map_err(|_| "expected `total`, or a number from 0 to 1")
    }
}

pub(crate) fn parse_timeout(text: &str) -> Result<Duration, &'static str> {
    let timeout = text.parse().ok().and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
    timeout.filter(|timeout| !timeout.is_zero()).ok_or("expected a positive number of seconds")
}
