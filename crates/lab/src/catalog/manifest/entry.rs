//! Chooses the *entry* Service, which users call. A manifest does not say which one is the front end, so this goes by how each
//! Service is exposed, and then by its name and ports.

use super::field::Field;
use super::yaml::{Node, Shape};

/// The kinds of object that route traffic from outside the cluster to Services.
const ROUTE_KINDS: [&str; 7] =
    ["Ingress", "HTTPRoute", "GRPCRoute", "Route", "IngressRoute", "HTTPProxy", VIRTUAL_SERVICE];
const VIRTUAL_SERVICE: &str = "VirtualService";
const GATEWAYS: &str = "gateways";
/// The fields of those objects that name a Service, each after the field that contains it.
const BACKEND_FIELDS: [(&str, &str); 6] = [
    ("service", "name"),
    ("backend", "serviceName"),
    ("backendRefs", "name"),
    ("to", "name"),
    ("services", "name"),
    ("destination", "host"),
];
/// Other common custom resources that have no pods.
const PODLESS_KINDS: &str = "\
    Certificate ClusterIssuer DestinationRule ExternalSecret Issuer Middleware PodMonitor PrometheusRule \
    ScaledObject SealedSecret ServiceMonitor";
/// The words in a name that mark a front end, and those that only hint at one.
const FRONT_END_WORDS: [&[&str]; 2] =
    [&["front", "web", "www", "ui", "page"], &["gateway", "proxy", "server", "api"]];
const STANDARD_PORTS: [&str; 2] = ["80", "443"];
const OTHER_HTTP_PORTS: [&str; 5] = ["3000", "5000", "8000", "8080", "8443"];

/// How a Service can be reached, from the least to the most public.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Exposure {
    Headless,
    Internal,
    NodePort,
    LoadBalancer,
    Routed,
}

/// A Service that users could call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    pub exposure: Exposure,
    has_standard_port: bool,
    has_http_port: bool,
}

impl Candidate {
    pub(crate) fn of(service: &Field<'_>) -> Self {
        let exposure = match (service.peek_text("spec.type"), service.peek_text("spec.clusterIP")) {
            ("LoadBalancer", _) => Exposure::LoadBalancer,
            ("NodePort", _) => Exposure::NodePort,
            (_, "None") => Exposure::Headless,
            _ => Exposure::Internal,
        };
        let mut ports = service.peek_list("spec.ports");
        ports.retain(is_for_users);
        Self {
            exposure,
            has_standard_port: ports.iter().any(is_standard),
            has_http_port: ports.iter().any(is_http),
        }
    }

    /// Returns a rank that is higher for a more likely front end.
    pub(crate) fn rank(&self, name: &str) -> (Exposure, [bool; 4]) {
        let has_word = |word: &&str| {
            name.split('-').any(|part| part != "webhook" && (part.starts_with(word) || part.ends_with(word)))
        };
        let [is_marked, is_hinted] = FRONT_END_WORDS.map(|words| words.iter().any(has_word));
        (self.exposure, [is_marked, self.has_standard_port, self.has_http_port, is_hinted])
    }
}

fn is_for_users(port: &Field<'_>) -> bool {
    !["metrics", "exporter", "webhook"].iter().any(|word| port.peek_text("name").contains(word))
}

fn is_standard(port: &Field<'_>) -> bool {
    STANDARD_PORTS.contains(&port.peek_text("port"))
}

fn is_http(port: &Field<'_>) -> bool {
    port.peek_text("name").starts_with("http") || OTHER_HTTP_PORTS.contains(&port.peek_text("port"))
}

/// Returns the port that users call, given a Service's spec.
pub(super) fn called_port<'a>(spec: &Field<'a>) -> Option<Field<'a>> {
    let rank = |port: &Field<'_>| [is_for_users(port), is_standard(port), is_http(port)];
    spec.peek_list("ports").into_iter().rev().max_by_key(rank)
}

/// Returns whether an object is a custom resource for which an operator may create pods.
pub(super) fn may_create_pods(kind: &str, version: &str) -> bool {
    let is_custom = version.contains('.') && !version.contains(".k8s.io/");
    is_custom && !ROUTE_KINDS.contains(&kind) && PODLESS_KINDS.split(' ').all(|podless| podless != kind)
}

/// Returns a `spec` in which [`collect_backends`] finds the same Services as in `object`, and which has nothing else.
pub(super) fn minimal_routes(kind: &str, object: &Node) -> Option<Node> {
    let mut names = Vec::new();
    collect_backends(kind, object, &mut names);
    if names.is_empty() {
        return None;
    }
    let service = |name| Node::map("", vec![Node { is_quoted: true, ..Node::scalar("name", name) }]);
    let mut fields = vec![Node::list("services", names.into_iter().map(service).collect())];
    fields.extend((kind == VIRTUAL_SERVICE).then(|| Node::list(GATEWAYS, Vec::new())));
    Some(Node::map("spec", fields))
}

/// Adds the names of the Services that an object routes to.
pub(super) fn collect_backends(kind: &str, object: &Node, names: &mut Vec<String>) {
    fn visit(parent: &str, node: &Node, names: &mut Vec<String>) {
        if node.shape == Shape::Scalar && BACKEND_FIELDS.contains(&(parent, &node.key)) {
            // Istio also accepts a Service's full domain name.
            names.extend(node.text.split('.').next().map(str::to_owned));
        }
        let parent = if node.key.is_empty() { parent } else { &node.key };
        node.children.iter().for_each(|child| visit(parent, child, names));
    }
    // A VirtualService without a gateway routes only between pods.
    let mut fields = object.children.iter().flat_map(|field| &field.children);
    if ROUTE_KINDS.contains(&kind) && (kind != VIRTUAL_SERVICE || fields.any(|field| field.key == GATEWAYS)) {
        visit("", object, names);
    }
}
