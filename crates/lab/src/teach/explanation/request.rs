//! Describes where a request went, and what stopped it.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::NodeId;
use netsplit_sim::core::Core;
use netsplit_sim::declare::{Role, Shape};
use netsplit_sim::history::{Cause, Function, ObservationKind, Operation, Outcome};
use netsplit_sim::small::Map;
use netsplit_sim::trace::Kind;

use super::design::{self, SpanStep};
use super::journey::{Fate, Hop, Journey, obstacle};
use crate::check::period::Period;
use crate::i18n::labels;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::numbering::{message_kinds, message_label};
use crate::run::recording::records::to_checker_cause;
use crate::run::time_travel::replay::Replay;
use crate::run::trace::TraceRecord;
use crate::teach::counterexample::draft::{Draft, Topic, join_list, join_sentences, rough_duration};
use crate::teach::counterexample::faults::{describe_nodes, is_client};

const EVENTS_PER_SLICE: u64 = 4_096;
/// The most steps about the client's attempts, about servers passing the request on, and about other messages.
const MAX_STEPS_PER_TOPIC: usize = 2;

/// A request that did not succeed.
pub(super) struct FailedRequest {
    /// Its position among the run's failures, from 1.
    pub number: u64,
    pub client: u32,
    operation: Operation,
    /// The times at which it began and ended (ns), and the numbers of those events.
    pub sent: u64,
    pub ended: u64,
    first_event: u64,
    last_event: u64,
    pub cause: Cause,
    /// Whether it may have taken effect.
    is_in_doubt: bool,
    attempts: u32,
}

impl FailedRequest {
    /// Finds the last failure up to the cursor that has this number and this client. Otherwise returns the number of
    /// failures.
    pub(super) fn find(run: &Experiment, number: Option<u64>, client: Option<&str>) -> Result<Self, u64> {
        Self::last(run, &|it| {
            number.is_none_or(|number| number == it.number)
                && client.is_none_or(|name| name == run.node_name(it.client))
        })
    }

    /// Finds the request that began in `event`, if it has failed by the cursor.
    pub(super) fn begun_in(run: &Experiment, event: u64) -> Option<Self> {
        Self::last(run, &|it| it.first_event == event).ok()
    }

    /// This replays the run, because the event log has a limited size and the history lacks requests without data.
    pub(super) fn last(run: &Experiment, is_wanted: &dyn Fn(&Self) -> bool) -> Result<Self, u64> {
        let mut replay = Replay::before_event(run, 1);
        replay.simulation.listen(false);
        let mut open: Map<(u32, u64), (Operation, u64, u64)> = Map::new();
        let (mut observations, mut count, mut found, mut is_done) = (Vec::new(), 0, None, false);
        while !is_done {
            is_done = replay.run(run, run.now(), EVENTS_PER_SLICE);
            replay.simulation.drain(&mut observations);
            for observation in observations.drain(..) {
                let (client, event, time) = (observation.node.0, observation.event, observation.time);
                if let ObservationKind::Invoke(operation, _) = observation.what {
                    open.insert((client, operation.number), (operation, event, time));
                } else if let ObservationKind::Complete(number, outcome, attempts) = observation.what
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
                    found = Some(request).filter(is_wanted).or(found);
                }
            }
        }
        found.ok_or(count)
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
    fn is_plain(&self) -> bool {
        self.operation.function == Function::Call
    }

    pub(super) fn headline(&self, run: &Experiment) -> String {
        translate(if self.is_plain() { "explain-request-plain" } else { "explain-request" }, &self.args(run))
    }

    /// The steps from sending the request to its failure, which is the last one and covers the request's whole time.
    pub(super) fn steps(&self, run: &Experiment) -> Vec<Draft> {
        let spans = run
            .capabilities
            .traces_requests
            .then(|| on_demand!(part::DESIGN, design::failure(run, self.client, self.ended)))
            .flatten();
        if let Some(spans) = spans {
            return spans.into_iter().map(span_step).chain([self.failure_step(run, None)]).collect();
        }
        let mut journey = Journey::follow(run, self.client, self.first_event, self.last_event, self.ended);
        let is_background = |hop: &Hop| {
            message_kinds(run).get(usize::from(hop.kind)).is_some_and(|it| labels::is_periodic(it.kind))
        };
        // A failure detector's requests are pings.
        if journey.hops.iter().any(|hop| hop.from == self.client && !is_background(hop)) {
            journey.hops.retain(|hop| !is_background(hop));
        }
        // A client also sends messages that are no attempts, such as a cancellation or a query for the cluster's layout.
        if journey.hops.iter().any(|hop| hop.from == self.client && is_request(run, hop)) {
            let is_before_end = |hop: &Hop| hop.sent < self.ended || hop.sent == self.sent;
            journey
                .hops
                .retain(|hop| hop.from != self.client || (is_request(run, hop) && is_before_end(hop)));
        }
        let is_attempt = |hop: &Hop| hop.from == self.client;
        let is_forwarded = |hop: &Hop| !is_attempt(hop) && is_request(run, hop);
        let is_stopped = |hop: &Hop| {
            !is_attempt(hop) && !is_forwarded(hop) && hop.fate != Fate::Delivered
                // A message that has only just left is not what the request has been waiting for.
                && (hop.fate != Fate::Late || (self.cause == Cause::Timeout && hop.sent <= self.sent.midpoint(self.ended)))
        };
        let mut steps = Vec::new();
        for is_wanted in [&is_attempt as &dyn Fn(&Hop) -> bool, &is_forwarded, &is_stopped] {
            steps.extend(hop_steps(run, &journey.hops, self.client, is_wanted));
        }
        steps.extend(self.silence_step(run, &journey));
        let begins = translate("explain-request-begins", &self.args(run));
        match steps.first_mut().filter(|first| first.at == self.sent) {
            Some(_) if self.is_plain() => {}
            Some(first) => first.sentence = join_sentences(&[&begins, &first.sentence]),
            None => steps.insert(0, step(run, self.sent, begins, &[self.client])),
        }
        steps.push(self.failure_step(run, journey.end));
        steps
    }

    /// Describes the last server that received the request, unless it passed it on or replied.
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
        let has_crashed = lifecycle.any(|it| {
            it.node == server && it.crash_lost_writes.is_some() && (last.sent..=self.ended).contains(&it.time)
        });
        let unreachable = unreachable_servers(run, core, server);
        let is_lost_reply = |hop: &Hop| {
            hop.fate != Fate::Delivered
                && hop.from == server
                && hop.sent >= last.sent
                && (hop.fate != Fate::Late || run.is_judged_by_workload())
        };
        let id = match () {
            () if has_crashed => "crashed",
            () if state.paused() => "paused",
            () if journey.client_traffic.iter().any(is_lost_reply) => "replies",
            () if run.is_judged_by_workload() => "handler",
            () if state.stalled => "disk",
            () if state.queued > 0 => "queue",
            () if unreachable.iter().any(|peer| core.nodes[*peer as usize].up) => "alone",
            () => "waiting",
        };
        let mut args = self.args(run);
        args.extend([
            ("node", run.node_name(server)),
            ("peers", list(run, &unreachable)),
            ("count", state.queued.to_string()),
        ]);
        Some(step(run, self.ended, translate(&format!("explain-silent-{id}"), &args), &[server]))
    }

    fn failure_step(&self, run: &Experiment, end: Option<TraceRecord>) -> Draft {
        let reply = end.filter(|end| end.kind == Kind::Arrive && end.peer != self.client);
        let mut args = self.args(run);
        args.extend(reply.map(|reply| ("node", run.node_name(reply.peer))));
        let id = format!("explain-ends-{}", to_checker_cause(self.cause).id().replace('_', "-"));
        let mut sentences = vec![translate(&if reply.is_some() { id + ".reply" } else { id }, &args)];
        sentences.extend((self.attempts > 1).then(|| translate("explain-attempts", &args)));
        let may_write =
            !matches!(self.operation.function.id(), "read" | "poll" | "balances" | "search" | "call");
        sentences.extend((self.is_in_doubt && may_write).then(|| translate("explain-in-doubt", &args)));
        let nodes: Vec<u32> = [self.client].into_iter().chain(reply.map(|reply| reply.peer)).collect();
        let period = Period { from: self.sent, to: self.ended };
        Draft { topic: Topic::Violation, period, ..step(run, self.ended, sentences.join(" "), &nodes) }
    }
}

/// Whether the message carries a client's request.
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
    let mut groups: Vec<(Hop, Vec<u32>)> = Vec::new();
    for hop in hops.iter().filter(|hop| is_wanted(hop)) {
        let is_alike = |(first, receivers): &&mut (Hop, Vec<u32>)| {
            (first.from, first.fate) == (hop.from, hop.fate)
                && (receivers.contains(&hop.to) || (first.kind, first.sent) == (hop.kind, hop.sent))
        };
        match groups.iter_mut().find(is_alike) {
            Some((_, receivers)) if receivers.contains(&hop.to) => {}
            Some((_, receivers)) => receivers.push(hop.to),
            None => groups.push((*hop, vec![hop.to])),
        }
    }
    if groups.len() > MAX_STEPS_PER_TOPIC {
        let stopped =
            (1..groups.len()).find(|index| !matches!(groups[*index].0.fate, Fate::Delivered | Fate::Late));
        let second = stopped.unwrap_or(groups.len() - 1);
        groups.swap(1, second);
        groups.truncate(MAX_STEPS_PER_TOPIC);
    }
    let describe = |(hop, receivers): &(Hop, Vec<u32>)| {
        let fate = match hop.fate {
            Fate::Delivered => "delivered",
            Fate::Crashed => "crashed",
            Fate::Paused => "paused",
            Fate::Blocked => "blocked",
            Fate::Interrupted => "interrupted",
            Fate::Dropped => "dropped",
            Fate::Late => "late",
        };
        let content = match () {
            () if is_request(run, hop) && !run.is_judged_by_workload() => {
                let is_retry =
                    groups.iter().any(|(earlier, _)| earlier.from == hop.from && earlier.sent < hop.sent);
                if is_retry { "retry" } else { "request" }
            }
            () if hop.to == client => "reply",
            () => "message",
        };
        let args = [
            ("from", run.node_name(hop.from)),
            ("to", list(run, receivers)),
            ("count", receivers.len().to_string()),
            (
                "what",
                translate(&format!("explain-content-{content}"), &[("kind", message_label(run, hop.kind))]),
            ),
        ];
        step(
            run,
            hop.sent,
            translate(&format!("explain-hop-{fate}"), &args),
            &[&[hop.from], &receivers[..]].concat(),
        )
    };
    groups.iter().map(describe).collect()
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
