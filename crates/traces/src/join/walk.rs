//! Reduces a tree of spans to requests and their calls. Spans within a process only pass on their children.

use super::graph::{Call, Graph, Identity, NodeId, Request, Target};
use super::tree::Tree;
use crate::span::{Action, CLEANUP, Kind, Messaging, Micros, Name, Span};
use crate::{Repair, Summary};

/// The error of a time from a clock that counts milliseconds.
const CLOCK_RESOLUTION: Micros = 1000;
/// The number of recent calls among which to look for the query that a cleanup follows.
const MAX_PARALLEL_CALLS: usize = 32;

pub(super) fn add_trace(tree: &Tree<'_>, graph: &mut Graph, summary: &mut Summary) {
    for (span, children) in tree.spans.iter().zip(&tree.children) {
        if !span.is_timed {
            summary.count(Repair::MissingTime);
        }
        for _ in children.iter().filter(|child| tree.spans[**child].id == span.id) {
            summary.count(Repair::SharedId);
        }
    }
    let is_request = |span: &&Span| span.parent == 0 && span.kind != Kind::Consumer && !span.is_overhead();
    if tree.roots.iter().map(|root| &tree.spans[*root]).filter(is_request).count() > 1 {
        summary.count(Repair::SeveralRoots);
    }
    let mut walk = Walk { tree, graph, summary };
    for &root in tree.roots.iter().filter(|root| !tree.spans[**root].is_overhead()) {
        // A consumer gets its messages from its queue, and not from users.
        if tree.spans[root].parent != 0 && tree.spans[root].kind != Kind::Consumer {
            walk.summary.count(Repair::UntracedCaller);
        }
        walk.enter(root);
    }
}

struct Walk<'a> {
    tree: &'a Tree<'a>,
    graph: &'a mut Graph,
    summary: &'a mut Summary,
}

/// A request whose calls are being collected.
struct Handler<'a> {
    node: NodeId,
    span: &'a Span,
    request: Request,
}

impl<'a> Walk<'a> {
    fn children(&self, index: usize) -> impl Iterator<Item = (usize, &'a Span)> + use<'a> {
        let tree = self.tree;
        tree.children[index].iter().map(|child| (*child, &tree.spans[*child]))
    }

    /// Adds a request or a message whose sender is unknown.
    fn enter(&mut self, index: usize) {
        let span = &self.tree.spans[index];
        let server = self.children(index).find(|(_, child)| child.kind == Kind::Server && child.is_timed);
        match (span.kind, server) {
            // A root that only makes one call is the user's side of a request.
            (Kind::Client, Some((server, _))) => self.enter(server),
            // Each message of a batch names its own topic.
            _ if span.messaging == Some(Messaging::Batch) => {
                let messages =
                    self.children(index).filter(|(_, child)| child.kind == Kind::Consumer && child.is_timed);
                messages.for_each(|(message, _)| self.enter(message));
            }
            (Kind::Consumer, _) => {
                let queue = self.graph.node(Identity::Peer(span.peer), 0);
                self.consume(index, queue);
            }
            _ => {
                let node = self.graph.node(Identity::Service(span.service), 0);
                self.handle(index, node, true);
            }
        }
    }

    fn consume(&mut self, index: usize, queue: NodeId) {
        // A span that receives a batch may have a child for each message.
        let mut messages = self
            .children(index)
            .filter(|(_, child)| child.kind == Kind::Consumer && child.is_timed)
            .peekable();
        if messages.peek().is_some() {
            messages.for_each(|(message, _)| self.consume(message, queue));
        } else if let Some(node) =
            self.graph.connect(queue, Identity::Consumer(self.tree.spans[index].service, queue))
        {
            self.handle(index, node, false);
        }
    }

    fn handle(&mut self, index: usize, node: NodeId, is_from_users: bool) {
        let span = &self.tree.spans[index];
        let Span { operation: endpoint, instance, start, mut end, failed, .. } = *span;
        if span.kind == Kind::Consumer {
            // Zipkin's consumer span ends when the message has arrived, and its children process the message.
            let local = self
                .children(index)
                .filter(|(_, child)| child.service == span.service && child.is_timed && !child.is_overhead());
            end = local.map(|(_, child)| child.end).fold(end, Micros::max);
        }
        let request = Request {
            endpoint,
            instance,
            start,
            end,
            failed,
            is_from_users,
            skipped_requests: 0,
            calls: Vec::new(),
        };
        let mut handler = Handler { node, span, request };
        if matches!(span.kind, Kind::Client | Kind::Producer) {
            self.visit(index, &mut handler);
        } else {
            self.visit_children(index, &mut handler);
        }
        handler.request.calls.sort_by_key(|call| call.start);
        handler.request.calls = self.merge_cleanups(handler.request.calls);
        handler.request.calls.shrink_to_fit();
        self.graph.nodes[node].requests.push(handler.request);
    }

    /// Adds each commit or reset to the query just before it. As a step, it would wait for a connection of its own.
    fn merge_cleanups(&mut self, calls: Vec<Call>) -> Vec<Call> {
        let mut merged: Vec<Call> = Vec::new();
        for call in calls {
            let recent = merged.iter_mut().rev().take(MAX_PARALLEL_CALLS);
            if call.target.statement == CLEANUP
                && !call.target.is_background
                && let Some(query) =
                    recent.filter(|it| it.end <= call.start + CLOCK_RESOLUTION).max_by_key(|it| it.end)
                && query.target.node == call.target.node
            {
                query.end += call.end - call.start;
                query.failed |= call.failed;
                self.summary.count(Repair::Cleanup);
            } else {
                merged.push(call);
            }
        }
        merged
    }

    fn visit_children(&mut self, index: usize, handler: &mut Handler<'_>) {
        self.children(index).for_each(|(child, _)| self.visit(child, handler));
    }

    fn visit(&mut self, index: usize, handler: &mut Handler<'_>) {
        let span = &self.tree.spans[index];
        let is_same_host = span.instance != 0 && span.instance == handler.span.instance;
        let is_local = span.service == handler.span.service || (span.kind == Kind::Internal && is_same_host);
        match span.kind {
            _ if !span.is_timed => self.visit_children(index, handler),
            _ if span.is_overhead() => self.visit_overhead(index, handler),
            // The handler asked for these messages, so it did not publish them.
            _ if is_local && matches!(span.messaging, Some(Messaging::Receive | Messaging::Batch)) => {
                self.enter(index)
            }
            Kind::Client | Kind::Producer => self.visit_call(index, handler),
            Kind::Consumer => {
                let end = handler.request.end;
                if let Some(queue) = self.call_peer(&Span { start: end, end, ..*span }, handler) {
                    self.consume(index, queue);
                }
            }
            Kind::Server if span.start > handler.request.end => {
                self.summary.count(Repair::FollowUp);
                self.enter(index);
            }
            _ if is_local => self.visit_children(index, handler),
            _ => self.call_service(None, index, handler),
        }
    }

    /// Skips an exchange with a broker, whose time counts as work, but not the messages in it.
    fn visit_overhead(&mut self, index: usize, handler: &mut Handler<'_>) {
        for (child, span) in self.children(index) {
            match span.kind {
                Kind::Producer => self.visit(child, handler),
                Kind::Consumer if span.is_timed => self.enter(child),
                _ => self.visit_overhead(child, handler),
            }
        }
    }

    fn visit_call(&mut self, index: usize, handler: &mut Handler<'_>) {
        let span = &self.tree.spans[index];
        let mut receivers = Vec::new();
        self.find_receivers(index, &mut receivers);
        if span.peer.product.is_some() {
            // The part that models a database also stands for that database's own spans.
            let peer = self.call_peer(span, handler);
            if let Some(queue) = peer
                && span.kind == Kind::Producer
            {
                receivers.into_iter().for_each(|receiver| self.consume(receiver, queue));
            }
        } else if self.wraps_calls(index, &receivers) {
            self.visit_children(index, handler);
        } else if receivers.is_empty() {
            self.call_peer(span, handler);
        } else {
            let client = (receivers.len() == 1).then_some(span);
            receivers.into_iter().for_each(|receiver| self.call_service(client, receiver, handler));
        }
    }

    /// Returns whether a client span's children are its attempts, or the same call in a lower layer. If the span
    /// reached the server itself, they are only phases of the call, such as a DNS lookup.
    fn wraps_calls(&self, index: usize, receivers: &[usize]) -> bool {
        let is_direct = matches!(receivers, [server] if self.tree.children[index].contains(server));
        self.children(index).any(|(_, child)| {
            child.kind == Kind::Client && child.is_timed && (!is_direct || child.peer.product.is_some())
        })
    }

    /// Finds the nearest descendants of a span that are on the other side of a call.
    fn find_receivers(&self, index: usize, receivers: &mut Vec<usize>) {
        for (child, span) in self.children(index) {
            let is_remote = span.kind == Kind::Internal && span.service != self.tree.spans[index].service;
            if span.is_timed && (is_remote || matches!(span.kind, Kind::Server | Kind::Consumer)) {
                receivers.push(child);
            } else {
                self.find_receivers(child, receivers);
            }
        }
    }

    fn call_peer(&mut self, span: &Span, handler: &mut Handler<'_>) -> Option<NodeId> {
        let node = self.graph.connect(handler.node, Identity::Peer(span.peer))?;
        handler.add_call(span, node, Name::NONE, None);
        Some(node)
    }

    fn call_service(&mut self, client: Option<&Span>, index: usize, handler: &mut Handler<'_>) {
        let server = &self.tree.spans[index];
        let Some(node) = self.graph.connect(handler.node, Identity::Service(server.service)) else { return };
        let duration = server.end - server.start;
        let is_early = server.start + CLOCK_RESOLUTION < client.unwrap_or(handler.span).start;
        // A client span that succeeded in less time than the server took did not wait for it.
        let awaited =
            client.filter(|client| client.failed || duration <= client.end - client.start + CLOCK_RESOLUTION);
        if is_early
            || awaited.is_some_and(|client| !client.failed && server.end > client.end + CLOCK_RESOLUTION)
        {
            self.summary.count(Repair::ClockSkew);
        }
        if let Some(client) = awaited {
            self.graph
                .answered
                .insert((handler.node, handler.request.endpoint, client.peer), (node, server.operation));
            handler.add_call(client, node, server.operation, Some(duration));
        } else {
            let start = client.unwrap_or(server).start.max(handler.request.start);
            let call = Span { start, end: start + duration, action: Action::Call, ..*server };
            handler.add_call(&call, node, server.operation, None);
        }
        self.handle(index, node, false);
    }
}

impl Handler<'_> {
    fn add_call(&mut self, span: &Span, node: NodeId, endpoint: Name, served: Option<Micros>) {
        let Span { start, end, action, statement, failed, is_guess, .. } = *span;
        let is_background = end > self.request.end + CLOCK_RESOLUTION;
        let target = Target { node, action, endpoint, statement, is_background };
        self.request.calls.push(Call {
            target,
            start,
            end,
            served,
            failed,
            retries: 0,
            is_guess,
            fetch: Vec::new(),
        });
    }
}
