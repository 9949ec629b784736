//! Generates healthy designs from a seed, and injects one fault, one undersized resource or one low limit into them.

use netsplit_lab::Experiment;
use netsplit_lab::run::design::part_leader;
use netsplit_sim::draw;
use netsplit_system_design::Category;
use netsplit_system_design::spec::Part;
use serde_json::{Value, json};

use crate::design::run_of;

const DURATION_S: u64 = 14;
/// This leaves room for the users and a CDN within the limit of 24 parts.
const MAX_PARTS_BEHIND_ENTRY: usize = 22;
const STORES: [&str; 7] =
    ["postgresql", "mysql", "mongodb", "cassandra", "dynamodb", "etcd", "mongodb_sharded"];

pub struct Generator {
    seed: u64,
    draws: u64,
    parts: Vec<Value>,
}

/// A design with one known problem.
pub struct Injection {
    pub document: Value,
    /// The name of the part that has the problem.
    pub part: String,
    pub kind: &'static str,
    /// The setting that is too low, which the diagnosis has to name.
    pub setting: Option<&'static str>,
}

impl Injection {
    /// Returns the kinds of cause that are true descriptions of the problem.
    pub fn causes(&self) -> &'static [&'static str] {
        match self.kind {
            "crash" | "power failure" | "pause" => &["down"],
            "partition" | "cut link" => &["partition"],
            "slow network" | "slow link" | "lossy link" => &["delay"],
            "stalled disk" | "full disk" => &["disk"],
            "errors" => &["errors"],
            "low limit" => &["limit"],
            "short timeout" => &["timeouts"],
            "failing job" => &["restarts"],
            // The work inside an existing system is visible only as its load, or as the duration of calls.
            "slow node" => &["slow", "overload", "delay"],
            _ => &["overload"],
        }
    }
}

/// Returns each part that has a limit or a timeout, with the kind of problem that a low value gives it.
fn limits_of(parts: &[Part]) -> Vec<(usize, &'static str)> {
    let kinds = |(index, part): (usize, &Part)| {
        let has = |setting: &str| part.settings.get(setting).is_some();
        let has_consumer = parts.iter().any(|other| other.consumes() == Some(index));
        let kinds = [
            (has("maxconn") || has("write_units") || (has("max_poll") && has_consumer), "low limit"),
            (has("response_timeout") || has("wtimeout"), "short timeout"),
            (has("checkpoint_timeout"), "failing job"),
        ];
        kinds.into_iter().filter(|(applies, _)| *applies).map(move |(_, kind)| (index, kind))
    };
    parts.iter().enumerate().flat_map(kinds).collect()
}

impl Generator {
    pub fn new(seed: u64) -> Self {
        Self { seed: draw::mix(seed), draws: 0, parts: Vec::new() }
    }

    fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        draw::below(draw::keyed(self.seed, self.draws), bound as u32) as usize
    }

    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())].clone()
    }

    fn percent_chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    /// Adds a part, and returns its name.
    fn add(&mut self, stem: &str, mut part: Value) -> String {
        let name = format!("{stem}{}", self.parts.len());
        part["name"] = name.clone().into();
        self.parts.push(part);
        name
    }

    /// Returns a design in which every part has capacity to spare.
    pub fn design(&mut self) -> Value {
        let mut entry = self.service(0);
        while self.parts.len() > MAX_PARTS_BEHIND_ENTRY {
            self.parts.clear();
            entry = self.service(0);
        }
        if self.percent_chance(15) {
            entry = self.add("cdn", json!({"system": "cdn", "params": {"ttl": "2s"}, "calls": entry}));
        }
        let params = json!({
            "rate": self.pick(&[30, 50, 80]),
            "write_share": self.pick(&[0.3, 0.5, 0.7]),
            "timeout": self.pick(&["3s", "5s"]),
            "retries": self.pick(&[0, 0, 1]),
            "skew": self.pick(&[0.5, 1.0]),
        });
        self.add("users", json!({"system": "users", "params": params, "calls": entry}));
        let mut parts = self.parts.clone();
        // The order of the parts must not matter.
        if self.percent_chance(70) {
            parts.reverse();
        }
        let mut document =
            json!({"duration": format!("{DURATION_S}s"), "seed": self.below(1000), "systems": parts});
        if self.percent_chance(80) {
            document["network"] = json!({"latency": self.pick(&["500us", "2ms"])});
        }
        document
    }

    /// Adds a service and everything behind it, and returns the part that its callers call.
    fn service(&mut self, depth: usize) -> String {
        let mut steps = Vec::new();
        let mut has_cache = false;
        for _ in 0..=self.below(3 - depth) {
            match self.below(7) {
                0 | 1 if depth < 2 => {
                    let callee = self.service(depth + 1);
                    steps.push(self.step("call", &callee, "always", ["2s", "1500ms"][depth]));
                }
                2 if !std::mem::replace(&mut has_cache, true) => steps.extend(self.cached_store()),
                3 => steps.push(self.api_call()),
                4 | 5 => steps.push(self.publish()),
                _ => {
                    let store = self.store();
                    steps.extend([
                        self.step("read", &store, "read", "1s"),
                        self.step("write", &store, "write", "1s"),
                    ]);
                }
            }
        }
        let work = json!({"kind": "exponential", "mean": self.pick(&["2ms", "5ms", "20ms"])});
        let params = json!({"workers": self.pick(&[32, 64]), "work": work});
        let mut service = json!({"system": "service", "params": params, "steps": steps});
        let router = self.pick(&["", "", "", "nginx", "haproxy", "envoy", "kubernetes"]);
        if router != "kubernetes" {
            service["nodes"] = self.pick(&[2, 3, 4]).into();
        }
        let service = self.add("app", service);
        match router {
            "" => service,
            "kubernetes" => {
                self.add("k8s", json!({"system": router, "params": {"replicas": 4}, "calls": service}))
            }
            _ => self.add("lb", json!({"system": router, "calls": service})),
        }
    }

    fn step(&mut self, verb: &str, to: &str, when: &str, timeout: &str) -> Value {
        let mut step = json!({"do": verb, "to": to, "when": when, "timeout": timeout});
        if self.percent_chance(40) {
            step["retries"] = self.pick(&[1, 2]).into();
            step["backoff"] = self.pick(&["0s", "50ms"]).into();
        }
        if self.percent_chance(20) {
            step["breaker"] = 5.into();
        }
        step
    }

    /// Adds a database, or shares one that another service uses.
    fn store(&mut self) -> String {
        let shared = self.parts.iter().find(|part| STORES.iter().any(|system| part["system"] == *system));
        let shared = shared.and_then(|part| part["name"].as_str()).map(str::to_owned);
        if let Some(name) = shared.filter(|_| self.percent_chance(40)) {
            return name;
        }
        let system = self.pick(&STORES);
        let fails_over = matches!(system, "postgresql" | "mysql") && self.percent_chance(60);
        let params = if fails_over { json!({"failover": "timeout"}) } else { json!({}) };
        self.add("db", json!({"system": system, "params": params}))
    }

    fn cached_store(&mut self) -> Vec<Value> {
        let cache = match self.below(4) {
            0 => json!({"system": "redis_cluster"}),
            nodes => json!({"system": "cache", "nodes": nodes}),
        };
        let (cache, store) = (self.add("cache", cache), self.store());
        vec![
            self.step("look_aside", &cache, "read", "200ms"),
            self.step("read", &store, "miss", "1s"),
            self.step("write", &store, "write", "1s"),
        ]
    }

    fn api_call(&mut self) -> Value {
        let work = json!({"kind": "log_normal", "median": self.pick(&["20ms", "80ms"]), "sigma": 0.3});
        let api = self.add("api", json!({"system": "api", "params": {"effect": "none", "work": work}}));
        let when = self.pick(&["always", "write"]);
        self.step("call", &api, when, "1s")
    }

    /// Adds a queue with a consumer, or a pipeline through Flink, and returns the step that publishes to it.
    fn publish(&mut self) -> Value {
        let kafka = json!({"system": "kafka", "params": {"controllers": 1}});
        let broker = self.pick(&[kafka.clone(), json!({"system": "rabbitmq"})]);
        let has_job = broker == kafka && self.percent_chance(35);
        let input = self.add("queue", broker);
        let mut output = input.clone();
        if has_job {
            output = self.add("queue", kafka);
            let params = json!({"aggregation": "running", "checkpoint_interval": "2s"});
            self.add(
                "job",
                json!({"system": "flink", "params": params, "reads_from": input, "writes_to": output}),
            );
        }
        let mut steps = vec![json!({"do": "consume", "to": output})];
        match self.below(3) {
            0 => steps.push(self.api_call()),
            1 => {
                let store = self.store();
                steps.push(self.step("write", &store, "always", "1s"));
            }
            _ => {}
        }
        let nodes = self.pick(&[2, 3]);
        self.add(
            "worker",
            json!({"system": "service", "nodes": nodes, "params": {"workers": 8}, "steps": steps}),
        );
        if self.percent_chance(20) {
            let store = self.store();
            return json!({"do": "outbox", "to": store, "queue": input, "when": "write"});
        }
        self.step("publish", &input, "write", "1s")
    }

    /// Gives one random part a problem. The `healthy` run of the design has its nodes and its call rate.
    pub fn inject(&mut self, design: &Value, healthy: &Experiment) -> Injection {
        let run = run_of(healthy);
        let parts = &run.design().parts;
        let limits = limits_of(parts);
        if !limits.is_empty() && self.percent_chance(25) {
            let ((index, kind), mut document) = (self.pick(&limits), design.clone());
            let setting = Some(self.lower_setting(kind, healthy, index, &mut document));
            return Injection { document, part: parts[index].name.clone(), kind, setting };
        }
        let candidates: Vec<usize> =
            (0..parts.len()).filter(|part| parts[*part].category != Category::Users).collect();
        let index = self.pick(&candidates);
        let (part, category) = (parts[index].name.clone(), parts[index].category);
        let nodes: Vec<String> = run.present_nodes(index).map(|(node, _)| healthy.node_name(node)).collect();
        let leader = part_leader(healthy, &part).filter(|_| self.percent_chance(60));
        let node = leader.unwrap_or_else(|| self.pick(&nodes));
        let target = self.pick(&[node.clone(), node.clone(), part.clone()]);
        let uses_part = |other: &&Part| {
            [other.calls, other.reads_from, other.writes_to].contains(&Some(index))
                || other.steps.iter().any(|step| step.to == index || step.queue == Some(index))
        };
        let link = parts.iter().find(uses_part).map(|caller| format!("{}<>{part}", caller.name));

        let mut kinds = vec!["crash", "power failure", "pause", "partition", "slow network"];
        kinds.extend(link.iter().flat_map(|_| ["cut link", "slow link", "lossy link"]));
        kinds.extend(match category {
            Category::Service => {
                &["slow node", "slow node", "too few workers", "too few workers", "too few workers"][..]
            }
            Category::Cache | Category::Cdn => &["slow node", "too few workers"],
            Category::Api => &["slow node", "too few workers", "errors"],
            Category::Store | Category::Queue => {
                &["slow node", "too little CPU", "slow disk", "stalled disk", "full disk"]
            }
            Category::Processor => &["too little CPU"],
            _ => &[],
        });
        let kind = self.pick(&kinds);
        let mut document = design.clone();
        let mut fault = match kind {
            "crash" | "pause" | "partition" => json!({"kind": kind, "node": target}),
            "power failure" => json!({"kind": "crash", "node": target, "host": true}),
            "cut link" => json!({"kind": "cut", "link": link}),
            "slow link" => json!({"kind": "latency", "link": link, "add": self.pick(&["50ms", "300ms"])}),
            "lossy link" => json!({"kind": "loss", "link": link, "p": 0.2}),
            "slow network" => {
                json!({"kind": "latency", "node": target, "add": self.pick(&["50ms", "300ms"])})
            }
            "slow node" => {
                let has_short_work = matches!(category, Category::Cache | Category::Store | Category::Queue);
                json!({"kind": "slow", "node": target, "factor": self.pick(&[10, 50]) * if has_short_work { 30 } else { 1 }})
            }
            "stalled disk" => json!({"kind": "disk_stalled", "node": target}),
            "full disk" => json!({"kind": "disk_full", "node": target}),
            _ => {
                let changes = self.undersized_params(kind, healthy, index);
                for (name, value) in changes.as_object().expect("an object") {
                    document["systems"][index]["params"][name] = value.clone();
                }
                return Injection { document, part, kind, setting: None };
            }
        };
        fault["at"] = format!("{}ms", 5000 + self.below(2000)).into();
        if self.percent_chance(60) {
            fault["for"] = self.pick(&["2s", "4s"]).into();
        }
        document["faults"] = json!([fault]);
        Injection { document, part, kind, setting: None }
    }

    /// Sometimes returns a second fault of another kind, for one replica that is probably not needed. It prefers the
    /// part that has the problem, which is the hardest case.
    pub fn distraction(&mut self, injection: &Injection, healthy: &Experiment) -> Option<Value> {
        let run = run_of(healthy);
        let (parts, problem) = (&run.design().parts, &injection.document["faults"][0]);
        let is_replicated = |part: &usize| {
            matches!(parts[*part].category, Category::Store | Category::Queue)
                || parts
                    .iter()
                    .any(|router| router.category == Category::Balancer && router.calls == Some(*part))
        };
        let replicated: Vec<usize> = (0..parts.len()).filter(is_replicated).collect();
        let own = replicated.iter().copied().find(|part| parts[*part].name == injection.part);
        if replicated.is_empty() || !self.percent_chance(if own.is_some() { 80 } else { 30 }) {
            return None;
        }
        let part = own.unwrap_or_else(|| self.pick(&replicated));
        let leader = part_leader(healthy, &parts[part].name);
        let nodes = run.present_nodes(part).map(|(node, _)| healthy.node_name(node));
        let spares: Vec<String> =
            nodes.filter(|node| Some(node) != leader.as_ref() && problem["node"] != *node).collect();
        let kinds = [
            ("crash", "down"),
            ("crash", "down"),
            ("pause", "down"),
            ("partition", "partition"),
            ("disk_stalled", "disk"),
        ];
        let kinds: Vec<_> =
            kinds.into_iter().filter(|(_, cause)| !injection.causes().contains(cause)).collect();
        let node = (!spares.is_empty()).then(|| self.pick(&spares))?;
        let at = self.pick(&[problem["at"].as_str().unwrap_or("6s"), "4s", "7500ms"]);
        let mut fault = json!({"kind": self.pick(&kinds).0, "node": node, "at": at});
        if self.percent_chance(60) {
            fault["for"] = self.pick(&["2s", "4s"]).into();
        }
        Some(fault)
    }

    /// Sets one of a part's limits or timeouts below what its traffic needs, and returns its name.
    fn lower_setting(
        &mut self,
        kind: &str,
        healthy: &Experiment,
        part: usize,
        document: &mut Value,
    ) -> &'static str {
        let run = run_of(healthy);
        let (totals, parts) = (run.stats(part).totals, &run.design().parts);
        let (demand, calls) = (self.pick(&[1.2, 1.5, 3.0]), totals.calls.max(1) as f64);
        let open_calls = totals.call_time as f64 / (DURATION_S as f64 * 1e9);
        let mut set =
            |part: usize, name: &str, value: Value| document["systems"][part]["params"][name] = value;
        // With this much work, a service cannot keep up if each instance gets one call at a time.
        let long_work = |service: usize| {
            let seconds = demand * DURATION_S as f64 / calls * f64::from(run.workers(service).instances);
            json!(format!("{:.0}us", 1e6 * seconds.min(1.0)))
        };
        let (setting, value) = match (parts[part].category, kind) {
            (Category::Balancer, "low limit") if self.percent_chance(40) => {
                ("max_open", json!(((open_calls / demand) as u32).max(1)))
            }
            (Category::Balancer, "low limit") => {
                let service = parts[part].calls.expect("a load balancer has a service");
                let limit = (open_calls / demand) as u32 / run.workers(service).instances;
                if limit == 0 {
                    set(service, "work", long_work(service));
                }
                match self.below(3) {
                    0 => set(part, "queue_max", 10.into()),
                    1 => set(part, "queue_timeout", "200ms".into()),
                    _ => {}
                }
                ("maxconn", json!(limit.max(1)))
            }
            (Category::Balancer, _) => match self.below(6) {
                0 => ("connect_timeout", json!("500us")),
                1 => {
                    set(part, "check_interval", "2s".into());
                    set(part, "check_kind", "tcp".into());
                    ("check_timeout", json!("1ms"))
                }
                choice => {
                    let micros = (totals.call_time as f64 / calls / demand / 1e3).max(1e3);
                    (["request_timeout", "response_timeout"][choice % 2], json!(format!("{micros:.0}us")))
                }
            },
            (Category::Processor, _) => {
                self.pick(&[("checkpoint_timeout", json!("50ms")), ("heartbeat_timeout", json!("1s"))])
            }
            (Category::Queue, _) => {
                let consumer = parts.iter().position(|other| other.consumes() == Some(part));
                consumer.into_iter().for_each(|consumer| set(consumer, "work", long_work(consumer)));
                ("max_poll", json!(1))
            }
            (_, "low limit") => (self.pick(&["read_units", "write_units"]), json!(4)),
            _ => ("wtimeout", json!("1ms")),
        };
        set(part, setting, value);
        setting
    }

    /// Returns the parameters with which a part needs more than the capacity that it has.
    fn undersized_params(&mut self, kind: &str, healthy: &Experiment, part: usize) -> Value {
        let run = run_of(healthy);
        let (stats, spec) = (run.stats(part), &run.design().parts[part]);
        let demand = self.pick(&[1.2, 1.5, 3.0]);
        let interval_us = DURATION_S as f64 * 1e6 / stats.totals.calls.max(1) as f64;
        let time_per_call =
            |servers: u32| format!("{:.0}us", (demand * interval_us * f64::from(servers)).min(1e6));
        match kind {
            "errors" => json!({"decline_share": self.pick(&[0.03, 0.3])}),
            "slow disk" => json!({"sync": self.pick(&["50ms", "200ms"])}),
            "too little CPU" if spec.category == Category::Processor => {
                json!({"record_time": time_per_call(2)})
            }
            "too little CPU" => json!({"service": time_per_call(1)}),
            _ => {
                // If the part's usual work keeps several workers busy, it is enough to take workers away.
                let instances = run.workers(part).instances;
                let busy = stats.totals.serve_time as f64 / (DURATION_S as f64 * 1e9) / f64::from(instances);
                match (busy / demand) as u32 {
                    0 => json!({"workers": 1, "work": time_per_call(instances)}),
                    workers => json!({"workers": workers}),
                }
            }
        }
    }
}
