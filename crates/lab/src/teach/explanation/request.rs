//! Describes where a request went, and what stopped it.
//!
//! A *hop* is one message on the request's [`Journey`]. An *attempt* is a hop from the client, and a *forwarded* request
//! is one that a server passes on to another.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::NodeId;
use netsplit_sim::core::Core;
use netsplit_sim::declare::{Role, Shape};
use netsplit_sim::history::{Cause, Function, ObservationKind, Operation, Outcome};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;

use super::design::{self, SpanStep};
use super::journey::{Fate, Hop, Journey, obstacle};
use crate::i18n::labels;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::numbering::{message_kinds, message_label};
use crate::run::recording::records::to_checker_cause;
use crate::run::time_travel::replay::Replay;
use crate::run::trace::TraceRecord;
use crate::teach::counterexample::draft::{Draft, Topic, join_list, join_sentences, rough_duration};
use crate::teach::counterexample::faults::{describe_nodes, is_client};
use crate::teach::runs_user_code;

const EVENTS_PER_SLICE: u64 = 4_096;
/// The most steps about the client's attempts, about servers passing the request on, and about other messages.
const MAX_STEPS_PER_TOPIC: usize = 2;

/// The result of a search among the requests that have failed by the cursor.
pub(super) struct FailureSearch {
    /// The last one that matches.
    pub found: Option<FailedRequest>,
    /// The number of failed requests, whether or not they match.
    pub failure_count: u64,
}

/// A request that did not succeed.
pub(super) struct FailedRequest {
    /// Its position among the run's failures, from 1.
    pub number: u64,
    pub client: u32,
    operation: Operation,
    /// The times at which it began and ended, and the numbers of those events.
    pub sent: Nanos,
    pub ended: u64,
    first_event: u64,
    last_event: u64,
    pub cause: Cause,
    /// Whether it may have taken effect.
    is_in_doubt: bool,
    attempts: u32,
}

impl FailedRequest {
    /// Finds the last failure up to the cursor that has this number and this client. `None` matches any.
    pub(super) fn find(run: &Experiment, number: Option<u64>, client: Option<&str>) -> FailureSearch {
        Self::search(run, &|it| {
            number.is_none_or(|number| number == it.number)
                && client.is_none_or(|name| name == run.node_name(it.client))
        })
    }

    /// Finds the request that began in `event`, if it has failed by the cursor.
    pub(super) fn begun_in(run: &Experiment, event: u64) -> Option<Self> {
        Self::search(run, &|it| it.first_event == event).found
    }

    /// Finds the last failure up to the cursor that `is_wanted` accepts.
    ///
    /// This replays the run, because the event log has a limited size and the history lacks requests without data.
    pub(super) fn search(run: &Experiment, is_wanted: &dyn Fn(&Self) -> bool) -> FailureSearch {
        let mut replay = Replay::before_event(run, 1);
        replay.simulation.record_details(false);
        // The open requests by client and operation number, each with the event and the time at which it began.
        let mut open: Map<(u32, u64), (Operation, u64, u64)> = Map::new();
        let mut observations = Vec::new();
        let mut count = 0;
        let mut found = None;
        let mut is_done = false;
        while !is_done {
            is_done = replay.run(run, run.now(), EVENTS_PER_SLICE);
            replay.simulation.drain(&mut observations);
            for observation in observations.drain(..) {
                let client = observation.node.0;
                let event = observation.event;
                let time = observation.time;
                if let ObservationKind::Invoke { operation, .. } = observation.kind {
                    open.insert((client, operation.number), (operation, event, time));
                } else if let ObservationKind::Complete { number, outcome, attempts } = observation.kind
                    && let Some((operation, first, sent)) = open.remove(&(client, number))
                    && let Outcome::Fail(cause) | Outcome::Unknown(cause) = outcome
                {
                    count += 1;
                    let request = Self {
                        number: count,
                        client,
                        operation,
                        sent,
                        ended: time,
                        first_event: first,
                        last_event: event,
                        cause,
                        is_in_doubt: matches!(outcome, Outcome::Unknown(_)),
                        attempts,
                    };
                    if is_wanted(&request) {
                        found = Some(request);
                    }
                }
            }
        }
        FailureSearch { found, failure_count: count }
    }

    fn args(&self, run: &Experiment) -> Vec<(&'static str, String)> {
        vec![
            ("client", run.node_name(self.client)),
            ("what", labels::operation(self.operation.function, self.operation.key)),
            ("time", rough_duration(self.ended - self.sent)),
            ("attempts", self.attempts.to_string()),
        ]
    }

    /// Whether the request has no key and no data.
    fn is_generic_call(&self) -> bool {
        self.operation.function == Function::Call
    }

    pub(super) fn headline(&self, run: &Experiment) -> String {
        translate(
            if self.is_generic_call() { "explain-request-plain" } else { "explain-request" },
            &self.args(run),
        )
    }

    /// The steps from sending the request to its failure, which is the last one and covers the request's whole time.
    pub(super) fn steps(&self, run: &Experiment) -> Vec<Draft> {
        if run.capabilities.traces_requests
            && let Some(spans) = on_demand!(part::DESIGN, design::failure(run, self.client, self.ended))
        {
            return spans.into_iter().map(span_step).chain([self.failure_step(run, None)]).collect();
        }
        let mut journey = Journey::follow(run, self.client, self.first_event, self.last_event, self.ended);
        self.drop_unrelated_hops(run, &mut journey.hops);
        let hops = &journey.hops;
        let client = self.client;
        let attempts = hop_steps(run, hops, client, &|hop| hop.from == client);
        let forwarded = hop_steps(run, hops, client, &|hop| hop.from != client && is_request(run, hop));
        let stopped = hop_steps(run, hops, client, &|hop| {
            hop.from != client && !is_request(run, hop) && self.was_stopped(hop)
        });
        let mut steps = [attempts, forwarded, stopped].concat();
        steps.extend(self.silence_step(run, &journey));

        // The first step says which request this is, unless it is a generic call and the first attempt is immediate.
        let begins = translate("explain-request-begins", &self.args(run));
        match steps.first_mut().filter(|first| first.at == self.sent) {
            Some(_) if self.is_generic_call() => {}
            Some(first) => first.sentence = join_sentences(&[&begins, &first.sentence]),
            None => steps.insert(0, step(run, self.sent, begins, &[self.client])),
        }
        steps.push(self.failure_step(run, journey.end));
        steps
    }

    /// Removes periodic messages, and the client's messages that are not attempts. Each kind stays if the client would
    /// be left without any message.
    fn drop_unrelated_hops(&self, run: &Experiment, hops: &mut Vec<Hop>) {
        let is_heartbeat =
            |hop: &Hop| message_kinds(run).get(usize::from(hop.kind)).is_some_and(|it| it.kind.is_heartbeat);
        // If the client is a failure detector, its periodic pings are the requests.
        if hops.iter().any(|hop| hop.from == self.client && !is_heartbeat(hop)) {
            hops.retain(|hop| !is_heartbeat(hop));
        }
        // A client also sends other messages, such as a cancellation or a query for the cluster's layout.
        if hops.iter().any(|hop| hop.from == self.client && is_request(run, hop)) {
            let is_before_end = |hop: &Hop| hop.sent < self.ended || hop.sent == self.sent;
            hops.retain(|hop| hop.from != self.client || (is_request(run, hop) && is_before_end(hop)));
        }
    }

    /// Whether a message failed to arrive, in a way that can explain this failure.
    fn was_stopped(&self, hop: &Hop) -> bool {
        match hop.fate {
            Fate::Delivered => false,
            // A message in flight explains only a timeout, and only if it was sent in the first half of the wait.
            Fate::Late => self.cause == Cause::Timeout && hop.sent <= self.sent.midpoint(self.ended),
            _ => true,
        }
    }

    /// Says why the last server that received the request stayed silent. `None` if it passed the request on or replied.
    fn silence_step(&self, run: &Experiment, journey: &Journey) -> Option<Draft> {
        let last = journey.hops.iter().rfind(|hop| hop.from == self.client || is_request(run, hop))?;
        let server = last.to;
        let has_replied =
            journey.hops.iter().any(|hop| (hop.from, hop.to) == (server, last.from) && hop.sent >= last.sent)
                || journey.end.is_some_and(|end| end.kind == Kind::Arrive && end.peer == server);
        if last.fate != Fate::Delivered || has_replied {
            return None;
        }
        let core = journey.replay.simulation.core();
        let state = core.nodes.get(server as usize)?;
        let mut lifecycle = run.recorder.lifecycle.iter();
        let has_crashed = lifecycle
            .any(|it| it.node == server && it.is_crash() && (last.sent..=self.ended).contains(&it.time));
        let unreachable = unreachable_servers(run, core, server);
        let is_lost_reply = |hop: &Hop| {
            hop.fate != Fate::Delivered
                && hop.from == server
                && hop.sent >= last.sent
                && (hop.fate != Fate::Late || runs_user_code(run))
        };
        let id = if has_crashed {
            "crashed"
        } else if state.paused() {
            "paused"
        } else if journey.client_traffic.iter().any(is_lost_reply) {
            "replies"
        } else if runs_user_code(run) {
            "handler"
        } else if state.is_disk_stalled {
            "disk"
        } else if state.queued > 0 {
            "queue"
        } else if unreachable.iter().any(|peer| core.nodes[*peer as usize].up) {
            "alone"
        } else {
            "waiting"
        };
        let mut args = self.args(run);
        args.extend([
            ("node", run.node_name(server)),
            ("peers", list(run, &unreachable)),
            ("count", state.queued.to_string()),
        ]);
        Some(step(run, self.ended, translate(&format!("explain-silent-{id}"), &args), &[server]))
    }

    /// Describes how the request ended. `end` is the event in which it did, which may be the arrival of a reply.
    fn failure_step(&self, run: &Experiment, end: Option<TraceRecord>) -> Draft {
        let reply = end.filter(|end| end.kind == Kind::Arrive && end.peer != self.client);
        let mut args = self.args(run);
        args.extend(reply.map(|reply| ("node", run.node_name(reply.peer))));
        let id = format!("explain-ends-{}", to_checker_cause(self.cause).id().replace('_', "-"));
        let mut sentences = vec![translate(&if reply.is_some() { id + ".reply" } else { id }, &args)];
        if self.attempts > 1 {
            sentences.push(translate("explain-attempts", &args));
        }
        let may_write =
            !matches!(self.operation.function.id(), "read" | "poll" | "balances" | "search" | "call");
        if self.is_in_doubt && may_write {
            sentences.push(translate("explain-in-doubt", &args));
        }
        let nodes: Vec<u32> = [self.client].into_iter().chain(reply.map(|reply| reply.peer)).collect();
        let period = Period { from: self.sent, to: self.ended };
        Draft { topic: Topic::Violation, period, ..step(run, self.ended, sentences.join(" "), &nodes) }
    }
}

/// Whether the message carries a client's request.
///
/// Requests and replies share [`Role::Client`]. A system tells them apart by declaring a [`Shape`], of which the circle
/// stands for a request and the square for a message that carries data.
fn is_request(run: &Experiment, hop: &Hop) -> bool {
    let listed = message_kinds(run).get(usize::from(hop.kind));
    listed.is_some_and(|it| {
        it.kind.role == Role::Client && matches!(it.kind.shape, Shape::Circle | Shape::Square)
    })
}

/// Describes the wanted messages: the first, and the first that does not arrive or else the last. Those that a node
/// sends together and that end alike share a step.
pub(super) fn hop_steps(
    run: &Experiment,
    hops: &[Hop],
    client: u32,
    is_wanted: &dyn Fn(&Hop) -> bool,
) -> Vec<Draft> {
    let mut groups = group_hops(hops, is_wanted);
    if groups.len() > MAX_STEPS_PER_TOPIC {
        let stopped = (1..groups.len())
            .find(|index| !matches!(groups[*index].first.fate, Fate::Delivered | Fate::Late));
        let second = stopped.unwrap_or(groups.len() - 1);
        groups.swap(1, second);
        groups.truncate(MAX_STEPS_PER_TOPIC);
    }
    groups.iter().map(|group| group_step(run, group, &groups, client)).collect()
}

/// Messages that have the same sender and the same fate.
struct HopGroup {
    first: Hop,
    receivers: Vec<u32>,
}

/// Groups the wanted messages. A message joins a group if it repeats one of the group's receivers, or if it was sent
/// together with the group's first message.
fn group_hops(hops: &[Hop], is_wanted: &dyn Fn(&Hop) -> bool) -> Vec<HopGroup> {
    let mut groups: Vec<HopGroup> = Vec::new();
    for hop in hops.iter().filter(|hop| is_wanted(hop)) {
        let group = groups.iter_mut().find(|HopGroup { first, receivers }| {
            (first.from, first.fate) == (hop.from, hop.fate)
                && (receivers.contains(&hop.to) || (first.kind, first.sent) == (hop.kind, hop.sent))
        });
        match group {
            Some(group) if group.receivers.contains(&hop.to) => {}
            Some(group) => group.receivers.push(hop.to),
            None => groups.push(HopGroup { first: *hop, receivers: vec![hop.to] }),
        }
    }
    groups
}

/// Describes one of `groups`. A request is called a retry if its sender has an earlier group.
fn group_step(run: &Experiment, group: &HopGroup, groups: &[HopGroup], client: u32) -> Draft {
    let HopGroup { first: hop, receivers } = group;
    let fate = match hop.fate {
        Fate::Delivered => "delivered",
        Fate::Crashed => "crashed",
        Fate::Paused => "paused",
        Fate::Blocked => "blocked",
        Fate::Interrupted => "interrupted",
        Fate::Dropped => "dropped",
        Fate::Late => "late",
    };
    let content = if is_request(run, hop) && !runs_user_code(run) {
        let is_retry = groups.iter().any(|other| other.first.from == hop.from && other.first.sent < hop.sent);
        if is_retry { "retry" } else { "request" }
    } else if hop.to == client {
        "reply"
    } else {
        "message"
    };
    let what = translate(&format!("explain-content-{content}"), &[("kind", message_label(run, hop.kind))]);
    let args = [
        ("from", run.node_name(hop.from)),
        ("to", list(run, receivers)),
        ("count", receivers.len().to_string()),
        ("what", what),
    ];
    let nodes = [&[hop.from], &receivers[..]].concat();
    step(run, hop.sent, translate(&format!("explain-hop-{fate}"), &args), &nodes)
}

/// The servers to which `node` cannot get a message at the moment.
pub(super) fn unreachable_servers(run: &Experiment, core: &Core, node: u32) -> Vec<u32> {
    let is_unreachable =
        |peer: &u32| *peer != node && !is_client(run, NodeId(*peer)) && obstacle(core, node, *peer).is_some();
    (0..core.nodes.len() as u32).filter(is_unreachable).collect()
}

pub(super) fn list(run: &Experiment, nodes: &[u32]) -> String {
    join_list(&describe_nodes(run, &nodes.iter().copied().map(NodeId).collect::<Vec<_>>(), false))
}

fn step(run: &Experiment, at: u64, sentence: String, nodes: &[u32]) -> Draft {
    Draft::new(
        at,
        Topic::Operation,
        sentence,
        String::new(),
        nodes.iter().map(|node| run.node_name(*node)).collect(),
    )
}

pub(super) fn span_step((at, sentence, subjects): SpanStep) -> Draft {
    // Unlike the sentence, the detail is never searched for markup, which the name of a part might contain.
    Draft { detail: sentence, ..Draft::new(at, Topic::Operation, String::new(), String::new(), subjects) }
}
