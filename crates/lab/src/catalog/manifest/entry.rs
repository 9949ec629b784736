//! Chooses the Service that users call. A manifest does not say which one is the front end, so this goes by how each
//! Service is exposed, and then by its name and ports.

use super::field::Field;
use super::yaml::{Node, Shape};

/// The kinds of object that route traffic from outside the cluster to Services.
const ROUTE_KINDS: [&str; 7] =
    ["Ingress", "HTTPRoute", "GRPCRoute", "Route", "IngressRoute", "HTTPProxy", "VirtualService"];
/// The fields of those objects that name a Service, each after the field that contains it.
const BACKEND_FIELDS: [(&str, &str); 6] = [
    ("service", "name"),
    ("backend", "serviceName"),
    ("backendRefs", "name"),
    ("to", "name"),
    ("services", "name"),
    ("destination", "host"),
];
const FRONT_END_WORDS: [&str; 9] = ["front", "web", "www", "ui", "gateway", "proxy", "page", "server", "api"];
const HTTP_PORTS: [&str; 7] = ["80", "443", "3000", "5000", "8000", "8080", "8443"];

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
    has_http_port: bool,
}

impl Candidate {
    pub fn of(service: &Field<'_>) -> Self {
        let exposure = match (service.peek_text("spec.type"), service.peek_text("spec.clusterIP")) {
            ("LoadBalancer", _) => Exposure::LoadBalancer,
            ("NodePort", _) => Exposure::NodePort,
            (_, "None") => Exposure::Headless,
            _ => Exposure::Internal,
        };
        let is_http = |port: &Field<'_>| {
            port.peek_text("name").starts_with("http") || HTTP_PORTS.contains(&port.peek_text("port"))
        };
        Self { exposure, has_http_port: service.peek_list("spec.ports").iter().any(is_http) }
    }

    /// Returns a rank that is higher for a more likely front end.
    pub fn rank(&self, name: &str) -> (Exposure, bool, usize) {
        let has_word = |word: &&str| {
            let is_match = |part: &str| part != "webhook" && (part.starts_with(word) || part.ends_with(word));
            name.split('-').any(is_match)
        };
        let position = FRONT_END_WORDS.iter().position(has_word).unwrap_or(FRONT_END_WORDS.len());
        (
            self.exposure,
            self.has_http_port || position < FRONT_END_WORDS.len(),
            FRONT_END_WORDS.len() - position,
        )
    }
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
    if ROUTE_KINDS.contains(&kind)
        && (kind != "VirtualService" || fields.any(|field| field.key == "gateways"))
    {
        visit("", object, names);
    }
}
