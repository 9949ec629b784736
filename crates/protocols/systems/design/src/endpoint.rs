//! A service's endpoints, and the order in which each runs the service's steps.

use netsplit_sim::declare::Settings;

use crate::params::{EndpointConfig, OnFailure, ServiceConfig, StepConfig};
use crate::spec::{Category, Design, Part};

/// One kind of request that a service handles.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Endpoint {
    /// Its name, which is empty if the service's document has no endpoints.
    pub name: String,
    /// Its parameters.
    pub config: EndpointConfig,
    /// What it does after its own work, in order.
    pub flow: Vec<Flow>,
}

impl Endpoint {
    /// Creates an endpoint.
    #[must_use]
    pub fn new(name: &str, config: EndpointConfig, flow: Vec<Flow>) -> Self {
        Self { name: name.to_owned(), config, flow }
    }
}

/// A step or a group of steps.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Flow {
    /// The step with this index in [`Part::steps`].
    Step(usize),
    /// Steps that run one after another.
    Sequence(StepConfig, Vec<Flow>),
    /// Steps that run at the same time.
    Parallel(StepConfig, Vec<Flow>),
}

impl Flow {
    /// Returns true if it contains a step, and no group on the way hides that step's failures.
    fn reports_failure_of(&self, step: usize) -> bool {
        match self {
            Self::Step(index) => *index == step,
            Self::Sequence(config, flow) | Self::Parallel(config, flow) => {
                config.on_failure == OnFailure::Fail
                    && !config.background
                    && flow.iter().any(|inner| inner.reports_failure_of(step))
            }
        }
    }
}

impl Part {
    /// Returns a service's endpoints, or a single one that runs all of its steps.
    pub(crate) fn endpoints_or_default(&self) -> Vec<Endpoint> {
        if !self.endpoints.is_empty() {
            return self.endpoints.clone();
        }
        let work = ServiceConfig::of(&self.settings).work;
        let config = EndpointConfig { work, ..EndpointConfig::of(&Settings::default()) };
        vec![Endpoint::new("", config, (0..self.steps.len()).map(Flow::Step).collect())]
    }

    /// Returns true if a request can fail because this step does.
    pub(crate) fn requires(&self, step: usize) -> bool {
        let mut flows = self.endpoints.iter().flat_map(|endpoint| &endpoint.flow);
        self.steps[step].is_required()
            && (self.endpoints.is_empty() || flows.any(|flow| flow.reports_failure_of(step)))
    }
}

impl Design {
    /// Returns the names of a service's endpoints. For users, a CDN, a balancer or a cluster, these are the endpoints
    /// that its requests can reach.
    #[must_use]
    pub fn endpoints_of(&self, part: usize) -> Vec<&str> {
        let part = &self.parts[part];
        let behind = part.targets().filter(|_| part.category != Category::Service);
        let own = part.endpoints.iter().map(|endpoint| endpoint.name.as_str());
        let mut names = Vec::new();
        for name in own.chain(behind.flat_map(|target| self.endpoints_of(target))) {
            if !name.is_empty() && !names.contains(&name) {
                names.push(name);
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
