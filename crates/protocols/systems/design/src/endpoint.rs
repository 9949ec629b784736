//! A service's endpoints, and the order in which each runs the service's steps.

use netsplit_sim::declare::Settings;

use crate::params::{EndpointConfig, OnFailure, ServiceConfig, StepConfig, When};
use crate::spec::{Category, Design, Part, Verb};

/// One kind of request that a service handles.
#[derive(Clone, Debug)]
pub struct Endpoint {
    /// Its name, which is empty if the service's document has no endpoints.
    pub name: String,
    pub config: EndpointConfig,
    /// The steps and groups that follow its own work, in order.
    pub(crate) flow: Vec<Flow>,
}

impl Endpoint {
    pub fn new(name: &str, config: EndpointConfig, flow: Vec<Flow>) -> Self {
        Self { name: name.to_owned(), config, flow }
    }
}

/// A step or a group of steps.
#[derive(Clone, Debug)]
pub enum Flow {
    /// The step with this index in [`Part::steps`].
    Step(usize),
    /// Steps that run one after another.
    Sequence(StepConfig, Vec<Flow>),
    /// Steps that run at the same time.
    Parallel(StepConfig, Vec<Flow>),
}

/// The properties that a step has together with the groups around it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Placement {
    /// No request fails because it does.
    pub is_optional: bool,
    pub is_parallel: bool,
    /// It is in a parallel group that needs only some of its branches.
    pub is_redundant: bool,
    /// A transaction waits for it.
    pub is_in_transaction: bool,
    /// The cache after whose misses it runs.
    pub missed_cache: Option<usize>,
}

impl Part {
    /// Returns the placement of each step.
    pub(crate) fn placements(&self) -> Vec<Placement> {
        let mut all = vec![Placement::default(); self.steps.len()];
        let plain = (0..self.steps.len()).filter(|_| self.endpoints.is_empty()).map(Flow::Step).collect();
        for flow in self.endpoints.iter().map(|endpoint| &endpoint.flow).chain([&plain]) {
            let mut cache = None;
            flow.iter().for_each(|item| self.place(item, Placement::default(), &mut cache, &mut all));
        }
        all
    }

    /// Fills in the placements of an item's steps. `cache` is the target of the latest lookup.
    fn place(&self, item: &Flow, mut at: Placement, cache: &mut Option<usize>, all: &mut [Placement]) {
        let config = match item {
            Flow::Step(step) => &self.steps[*step].config,
            Flow::Sequence(config, _) | Flow::Parallel(config, _) => config,
        };
        if config.when == When::Miss {
            at.missed_cache = *cache;
        }
        at.is_in_transaction = (at.is_in_transaction && !config.background) || config.transaction;
        let is_optional = at.is_optional || config.on_failure != OnFailure::Fail || config.background;
        match item {
            Flow::Step(index) => {
                let step = &self.steps[*index];
                all[*index] = Placement { is_optional: at.is_optional || !step.is_required(), ..at };
                if step.verb == Verb::LookAside {
                    *cache = Some(step.to);
                }
            }
            Flow::Sequence(_, flow) => {
                flow.iter().for_each(|inner| self.place(inner, Placement { is_optional, ..at }, cache, all));
            }
            Flow::Parallel(_, flow) => {
                let is_redundant = at.is_redundant || (1..flow.len()).contains(&(config.wait_for as usize));
                let at = Placement { is_optional, is_parallel: true, is_redundant, ..at };
                flow.iter().for_each(|inner| self.place(inner, at, &mut { *cache }, all));
            }
        }
    }

    /// Returns a service's endpoints, or a single one that runs all of its steps.
    pub(crate) fn endpoints_or_default(&self) -> Vec<Endpoint> {
        if !self.endpoints.is_empty() {
            return self.endpoints.clone();
        }
        let work = ServiceConfig::of(&self.settings).work;
        let config = EndpointConfig { work, ..EndpointConfig::of(&Settings::default()) };
        vec![Endpoint::new("", config, (0..self.steps.len()).map(Flow::Step).collect())]
    }
}

impl Design {
    /// Returns the names of a service's endpoints. For users, a CDN, a balancer or a cluster, these are the endpoints
    /// that its requests can reach.
    pub fn endpoints_of(&self, part: usize) -> Vec<&str> {
        let (mut names, mut stack, mut is_seen) = (Vec::new(), vec![part], vec![false; self.parts.len()]);
        while let Some(index) = stack.pop() {
            if is_seen[index] {
                continue;
            }
            is_seen[index] = true;
            let (part, pending) = (&self.parts[index], stack.len());
            if part.category != Category::Service {
                stack.extend(part.targets());
            }
            stack[pending..].reverse();
            for name in part.endpoints.iter().map(|endpoint| endpoint.name.as_str()) {
                if !name.is_empty() && !names.contains(&name) {
                    names.push(name);
                }
            }
        }
        names
    }
}

/// The number of an endpoint's name, which is the same in every part. It is 0 for no name.
pub(crate) type EndpointId = u16;

/// The distinct names of a design's endpoints, indexed by [`EndpointId`].
#[derive(Debug)]
pub(crate) struct EndpointNames(Vec<String>);

impl EndpointNames {
    pub(crate) fn new(design: &Design) -> Self {
        let mut names = vec![String::new()];
        for endpoint in design.parts.iter().flat_map(|part| &part.endpoints) {
            if !names.contains(&endpoint.name) {
                names.push(endpoint.name.clone());
            }
        }
        Self(names)
    }

    pub(crate) fn id(&self, name: &str) -> EndpointId {
        self.0.iter().position(|other| other == name).unwrap_or(0) as EndpointId
    }

    pub(crate) fn name(&self, id: EndpointId) -> Option<&str> {
        (id > 0).then(|| self.0[usize::from(id)].as_str())
    }

    pub(crate) fn request_line(&self, name: &str) -> RequestLine {
        RequestLine { endpoint: self.id(name), is_write: netsplit_wiring::is_write_endpoint(name) }
    }
}

/// The endpoint that a request asks for.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct RequestLine {
    pub endpoint: EndpointId,
    /// `None` unless the endpoint's name starts with an HTTP method.
    pub is_write: Option<bool>,
}
