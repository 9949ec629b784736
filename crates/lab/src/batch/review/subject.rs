//! The design under review, and the scenario of each of its runs. Times are in seconds.

use netsplit_protocols::systems::design::PURGE;
use netsplit_scenario::design::{
    Category, Design, DesignCatalog, DesignNodes, Metric, Objective, Origin, Part, StepKind,
};
use netsplit_scenario::{Action, Duration, Fault, Problems, Scenario, Seed, Target, limits};
use serde_json::Value;

use super::impact::covered_groups;
use super::job::{Case, Fixed, Job, JobResult, Key, Load};
use super::report::FailureKind;
use super::services::Service;
use super::text::{Sentence, problem};
use super::traffic::{self, Flow, Takeover};
use super::violations::allowed_share;
use crate::catalog::declarations::catalog;
use crate::catalog::ids::FaultType;
use crate::check::objectives::label;
use crate::run::experiment::{Experiment, Options};
use crate::run::validation::validate;

pub(super) const FAULT_SECONDS: u64 = 20;
/// The most time that a design gets to recover after a repair.
pub(super) const RECOVERY_SECONDS: u64 = 30;
pub(super) const SPIKE_SECONDS: u64 = 5;
pub(super) const SPIKE_FACTOR: f64 = 2.0;
const SLOW_FACTOR: f64 = 5.0;
const MAX_PEAK_SECONDS: u64 = 60;
/// The upper limit of a cache's `prior_lookups` and `prior_invalidations`.
const MAX_CACHE_RATE: f64 = 1e9;

const WARM_UP: u64 = 3;
/// The warm-up if consumers have to join their group, a job has to start, or a CDN has to fill.
const LONG_WARM_UP: u64 = 15;
/// With its default settings, an autoscaler has added instances by then.
const AUTOSCALER_WARM_UP: u64 = 60;

const MIN_MEASURED_SECONDS: f64 = 10.0;
const MAX_MEASURED_SECONDS: f64 = 600.0;
/// A steady run has enough requests for each objective to allow this many bad ones.
const ALLOWED_BAD_REQUESTS: f64 = 30.0;
/// It also lasts this many times each latency limit, so that an overload of 5% has time to exceed the limit.
const LATENCY_LIMITS_PER_RUN: f64 = 20.0;

pub(super) fn design_catalog() -> &'static DesignCatalog {
    catalog().designs().expect("the lab's catalog accepts designs")
}

/// Returns a part's parameter, or its default.
pub(super) fn setting(part: &Part, id: &str) -> Value {
    let default =
        || design_catalog().params(part).into_iter().find(|decl| decl.id == id).map(|decl| decl.default);
    part.params.get(id).cloned().or_else(default).unwrap_or_default()
}

/// Returns a numeric parameter, or a duration in seconds.
pub(super) fn number_setting(part: &Part, id: &str) -> f64 {
    to_number(&setting(part, id))
}

pub(super) fn to_number(value: &Value) -> f64 {
    value.as_f64().or_else(|| Some(value.as_str()?.parse::<Duration>().ok()?.as_secs_f64())).unwrap_or(0.0)
}

pub(super) fn is_any(part: &Part, categories: &[Category]) -> bool {
    design_catalog().category(part).is_some_and(|category| categories.contains(&category))
}

pub(super) fn users(design: &Design) -> impl Iterator<Item = &Part> {
    design.parts.iter().filter(|part| is_any(part, &[Category::Users]) && part.calls.is_some())
}

fn has_peaks(users: &Part) -> bool {
    setting(users, "traffic") != "steady" && number_setting(users, "peak_factor") > 1.0
}

pub(super) struct Subject {
    pub document: Scenario,
    pub design: Design,
    pub origin: Origin,
    pub nodes: DesignNodes,
    /// The document's objectives, and then the defaults from the index `first_default` on.
    pub objectives: Vec<Objective>,
    pub first_default: usize,
    /// The pairs of parts between which calls or messages go.
    pub connections: Vec<(usize, usize)>,
    pub columns: Vec<usize>,
    pub flows: Vec<Flow>,
    pub takeovers: Vec<Takeover>,
    pub services: Vec<Service>,
    /// Today's load, outside peaks.
    pub load: Load,
    /// The users' peaks, if they all came at once.
    pub peak: Option<Peak>,
}

impl Subject {
    pub(crate) fn new(scenario: &Scenario) -> Result<Self, Problems> {
        if !scenario.is_design() {
            return Err(problem("review-needs-design"));
        }
        let experiment = Experiment::open_with(scenario, Options::LIGHTWEIGHT)?;
        let document = experiment.scenario();
        let design = experiment.document().design().unwrap_or_default();
        let load = Load::new(users(&design).map(|part| number_setting(part, "rate")).sum());
        if load.0 == 0 {
            return Err(problem("review-needs-traffic"));
        }
        let peaking = || users(&design).filter(|part| has_peaks(part));
        let extra =
            peaking().map(|part| number_setting(part, "rate") * (number_setting(part, "peak_factor") - 1.0));
        let longest_peak = peaking().map(|part| number_setting(part, "peak_for").ceil() as u64).max();
        let peak = longest_peak.map(|seconds| Peak {
            load: load.per_second() + extra.sum::<f64>(),
            seconds: seconds.min(MAX_PEAK_SECONDS),
        });

        let mut objectives = experiment.document().all_objectives();
        let first_default = objectives.len();
        if objectives.is_empty() {
            objectives.push(Objective::new(Metric::Latency(99.0), 500.0));
        }
        // Latency counts only successes, so it can hold while many requests fail.
        if objectives.iter().all(|objective| objective.metric != Metric::Errors) {
            for group in covered_groups(&objectives) {
                objectives.push_mut(Objective::new(Metric::Errors, 1.0)).part = group;
            }
        }
        let services = design.parts.iter().filter(|part| is_any(part, &[Category::Service]));
        let services = services.map(|part| Service::new(&document, &design, part)).collect();
        let nodes = design.nodes(design_catalog());
        let flows = traffic::flows(&design);
        let takeovers = traffic::takeovers(&design);
        let wiring = experiment.design().expect("the scenario is a design").design();
        let mut connections: Vec<_> = wiring.connections().collect();
        connections.sort_unstable();
        connections.dedup();
        let subject = Self {
            origin: document.imported.as_deref().cloned().unwrap_or_default(),
            document,
            design,
            nodes,
            objectives,
            first_default,
            connections,
            columns: wiring.columns(),
            flows,
            takeovers,
            services,
            load,
            peak,
        };
        validate(subject.job(Key::new(Case::Load(load), 0)).scenario())?;
        Ok(subject)
    }

    pub(crate) fn label(&self, part: &str) -> String {
        self.design.part(part).map_or(part, Part::label).to_owned()
    }

    pub(crate) fn objective_label(&self, objective: &Objective) -> String {
        label(objective, objective.part.as_ref().map(|name| self.label(name)))
    }

    /// Returns a part's nodes or pods, as the design states them. Users have none.
    pub(crate) fn instances(&self, part: &Part) -> Option<u32> {
        if is_any(part, &[Category::Users]) {
            return None;
        }
        let service = self.services.iter().find(|service| service.name == part.name);
        let default = || Some(design_catalog().find(&part.system)?.node_count()?.default);
        service.map(|service| service.instances).or(part.nodes).or_else(default)
    }

    /// Lists the users that the objectives cover, unless that is all of them.
    pub(crate) fn covered_users(&self) -> Option<String> {
        let groups: Vec<_> =
            covered_groups(&self.objectives).iter().flatten().map(|name| self.label(name)).collect();
        let covers_only_some = !groups.is_empty() && groups.len() < users(&self.design).count();
        covers_only_some.then(|| groups.join(", "))
    }

    /// Lists the objectives, from the index `first` on, that any of these runs violated.
    fn violated_names(&self, results: &[&JobResult], first: usize) -> String {
        let violated = (first..self.objectives.len())
            .filter(|index| results.iter().any(|it| it.violated.contains(index)));
        violated.map(|index| self.objective_label(&self.objectives[index])).collect::<Vec<_>>().join(", ")
    }

    /// Adds to a headline which of the violated objectives are only defaults.
    pub(crate) fn mention_defaults(&self, headline: &mut Sentence, results: &[&JobResult]) {
        let names = self.violated_names(results, self.first_default);
        if !names.is_empty() {
            headline.append("review-violated-defaults", &[("objectives", names)]);
        }
    }

    /// Whether these undecided objectives leave no verdict. A default cannot stand in for the document's own.
    pub(crate) fn is_undecided(&self, names: &[String]) -> bool {
        let count = if self.first_default > 0 { self.first_default } else { self.objectives.len() };
        self.objectives[..count].iter().all(|objective| names.contains(&self.objective_label(objective)))
    }

    pub(crate) fn flows_to<'a>(&'a self, part: &'a str) -> impl Iterator<Item = &'a Flow> {
        self.flows.iter().filter(move |flow| flow.to == part)
    }

    /// Whether some of the users' requests need a part to succeed.
    pub(crate) fn is_required(&self, part: &str) -> bool {
        self.flows_to(part).any(|flow| !flow.is_optional)
    }

    /// Iterates over the caches that lookups fill, which excludes those that only hold markers.
    pub(crate) fn caches(&self) -> impl Iterator<Item = &Part> {
        self.design.parts.iter().filter(|cache| {
            let mut steps = self.design.parts.iter().flat_map(Part::leaf_steps);
            is_any(cache, &[Category::Cache])
                && steps.any(|it| it.kind == StepKind::LookAside && it.to == cache.name)
        })
    }

    /// Returns a cache whose steady state is neither known in advance nor reached during the warm-up.
    pub(crate) fn unsettled_cache(&self) -> Option<&Part> {
        let warm_up = self.warm_up(&Case::Load(self.load)) as f64;
        self.caches().find(|cache| {
            number_setting(cache, "ttl") > warm_up && self.flows_to(&cache.name).any(|flow| flow.is_rough)
        })
    }

    pub(crate) fn autoscales(&self) -> bool {
        self.services.iter().any(|service| service.autoscales_to.is_some())
    }

    /// Returns the processes in a zone, except for those of the users.
    pub(crate) fn servers_in(&self, zone: &str) -> Vec<String> {
        let clients: Vec<String> =
            users(&self.design).flat_map(|part| self.nodes.expand(&part.name)).collect();
        let zones = self.document.topology.zones.iter().filter(|other| other.name == zone);
        let nodes = zones.flat_map(|zone| &zone.nodes).flat_map(|name| self.nodes.expand(name));
        nodes.filter(|node| !clients.contains(node)).collect()
    }

    /// Returns the time at which measuring begins, and at which a failure is injected.
    pub(crate) fn warm_up(&self, case: &Case) -> u64 {
        let starts_slowly = |part| is_any(part, &[Category::Queue, Category::Cdn]);
        let needed = match case {
            Case::Autoscaled | Case::Failure(..) if self.autoscales() => AUTOSCALER_WARM_UP,
            _ if self.design.parts.iter().any(starts_slowly) => LONG_WARM_UP,
            _ => WARM_UP,
        };
        needed.max(self.document.workload.warm_up.as_secs_f64().ceil() as u64)
    }

    /// Returns the fraction of all requests that an objective covers.
    fn share_of(&self, objective: &Objective) -> f64 {
        let rate = |part: &Part| {
            let Some(endpoint) = objective.endpoint.as_deref() else {
                return Some(number_setting(part, "rate"));
            };
            let endpoints = self.design.endpoints_behind(part.calls.as_ref()?);
            let total: f64 = endpoints.iter().map(|name| part.weight_of(name)).sum();
            endpoints
                .contains(&endpoint)
                .then(|| number_setting(part, "rate") * part.weight_of(endpoint) / total)
        };
        let is_covered = |part: &&Part| objective.part.as_ref().is_none_or(|name| *name == part.name);
        users(&self.design).filter(is_covered).filter_map(rate).sum::<f64>() / self.load.per_second()
    }

    fn load_of(&self, case: &Case) -> f64 {
        match case {
            Case::Load(load) | Case::Sized(load, _) | Case::Takeover(load, ..) => load.per_second(),
            _ => self.load.per_second(),
        }
    }

    /// Returns the length of a run after its warm-up.
    pub(crate) fn measured_seconds(&self, case: &Case) -> u64 {
        if let Case::Failure(kind, _) = case {
            return self.fault_seconds(*kind) + RECOVERY_SECONDS;
        }
        let load = self.load_of(case);
        let needed = |objective: &Objective| {
            let rate = load * self.share_of(objective);
            let latency = if objective.metric == Metric::Errors { 0.0 } else { objective.limit / 1e3 };
            let for_sample = ALLOWED_BAD_REQUESTS / allowed_share(objective) / rate;
            (rate > 0.0).then_some(for_sample.max(latency * LATENCY_LIMITS_PER_RUN))
        };
        let affordable = (limits::DESIGN_REQUESTS as f64 / load).floor() - self.warm_up(case) as f64;
        let seconds = self.objectives.iter().filter_map(needed).fold(0.0, f64::max).min(affordable);
        seconds.clamp(MIN_MEASURED_SECONDS, MAX_MEASURED_SECONDS).round() as u64
    }

    fn fault_seconds(&self, kind: FailureKind) -> u64 {
        match kind {
            FailureKind::ColdCache => 0,
            FailureKind::Spike => SPIKE_SECONDS,
            FailureKind::Peak => self.peak.map_or(0, |peak| peak.seconds),
            _ => FAULT_SECONDS,
        }
    }

    pub(crate) fn job(&self, key: Key) -> Job {
        let scenario = self.scenario(&key, self.warm_up(&key.case) + self.measured_seconds(&key.case));
        Job { key, scenario, max_violated_seconds: None }
    }

    /// Builds a run's scenario, which has none of the document's faults, actions, story or monitoring.
    pub(crate) fn scenario(&self, key: &Key, seconds: u64) -> Scenario {
        let Scenario { semantics, title, topology, network, workload, .. } = self.document.clone();
        let seed = Seed::from_value(key.seed);
        let duration = Duration::from_secs(seconds);
        let mut scenario =
            Scenario { semantics, title, topology, network, workload, seed, duration, ..Scenario::default() };
        scenario.workload.warm_up = Duration::from_secs(self.warm_up(&key.case));
        let takeover =
            if let Case::Takeover(.., index) = key.case { self.takeovers.get(index) } else { None };
        let (design, flows) = takeover.map_or((&self.design, &self.flows), |it| (&it.design, &it.flows));
        scenario.set_design(design);
        scenario.set_objectives(&self.objectives);
        self.set_traffic(&mut scenario, &key.case, flows);
        for (index, service) in self.services.iter().enumerate() {
            let count = match &key.case {
                Case::Load(_) => service.autoscales_to,
                Case::Sized(_, counts) | Case::Takeover(_, counts, _) | Case::Resized(counts) => {
                    counts.get(index).copied()
                }
                _ => None,
            };
            scenario.system.params.extend(count.map(|count| service.pinned(count)).unwrap_or_default());
        }
        if let Case::Failure(kind, target) = &key.case {
            self.inject(&mut scenario, *kind, target);
        }
        key.changes.iter().for_each(|change| change.apply(self, &mut scenario));
        // This folds the overrides into the parts.
        scenario.set_design(&scenario.design().unwrap_or_default());
        scenario
    }

    fn set_traffic(&self, scenario: &mut Scenario, case: &Case, flows: &[Flow]) {
        let factor = self.load_of(case) / self.load.per_second();
        for cache in self.caches() {
            let rate = |kind| {
                let flows = flows.iter().filter(|flow| flow.to == cache.name && flow.kind == kind);
                Fixed::new(flows.map(|flow| flow.rate * factor).sum::<f64>().min(MAX_CACHE_RATE)).get()
            };
            let mut set =
                |id: &str, value: Value| scenario.system.params.insert(format!("{}.{id}", cache.name), value);
            // A standby's cache gets no lookups, so it is empty.
            set("warm", (rate(StepKind::LookAside) > 0.0).into());
            set("prior_lookups", rate(StepKind::LookAside).into());
            set("prior_invalidations", rate(StepKind::Invalidate).into());
        }
        for part in users(&self.design) {
            let mut set =
                |id: &str, value: Value| scenario.system.params.insert(format!("{}.{id}", part.name), value);
            set("rate", Fixed::new(number_setting(part, "rate") * factor).get().into());
            for id in ["traffic", "peak_factor", "peak_at", "peak_for", "peak_gap"] {
                set(id, Value::Null);
            }
            if matches!(case, Case::Failure(FailureKind::Peak, _)) && has_peaks(part) {
                let is_short = number_setting(part, "peak_for") < MAX_PEAK_SECONDS as f64;
                set("traffic", "flash_sale".into());
                set("peak_factor", setting(part, "peak_factor"));
                set("peak_at", format!("{}s", self.warm_up(case)).into());
                set(
                    "peak_for",
                    if is_short { setting(part, "peak_for") } else { format!("{MAX_PEAK_SECONDS}s").into() },
                );
            }
        }
    }

    fn inject(&self, scenario: &mut Scenario, kind: FailureKind, name: &str) {
        let at = scenario.workload.warm_up;
        let node = Target::Node(name.to_owned());
        let (fault_type, target, param, value) = match kind {
            FailureKind::Killed | FailureKind::AllDown => (FaultType::Crash, node, "host", false.into()),
            FailureKind::PowerCut => (FaultType::Crash, node, "host", true.into()),
            FailureKind::Slow => (FaultType::Slow, node, "factor", SLOW_FACTOR.into()),
            FailureKind::ZoneLost => {
                (FaultType::Crash, Target::Nodes(self.servers_in(name)), "host", true.into())
            }
            FailureKind::Spike => (FaultType::TrafficSpike, Target::None, "factor", SPIKE_FACTOR.into()),
            FailureKind::ColdCache => {
                let purge =
                    Action { at, kind: PURGE.to_owned(), node: Some(name.to_owned()), ..Action::default() };
                return scenario.actions.push(purge);
            }
            FailureKind::Peak => return,
        };
        let lasts = Some(Duration::from_secs(self.fault_seconds(kind)));
        let fault = scenario.faults.push_mut(Fault { lasts, target, ..Fault::new(at, fault_type.id()) });
        fault.params.insert(param.to_owned(), value);
    }
}

/// A burst of traffic.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Peak {
    /// The requests per second.
    pub load: f64,
    pub seconds: u64,
}
