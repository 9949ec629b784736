//! Joins spans into traces, and traces into a graph of parts.

mod broken;
pub(crate) mod graph;
mod messaging;
mod tree;
mod walk;

use crate::span::{Kind, Name, Span};
use crate::{Repair, Skip, Summary};
use broken::KnownEntries;
use graph::Graph;
use netsplit_scenario::Duration;
use std::collections::{BTreeMap, BTreeSet};
use tree::Tree;

/// Sorts the spans by trace and id, and removes those that were reported twice.
fn sort_and_deduplicate(spans: &mut Vec<Span>, summary: &mut Summary) {
    let identity = |span: &Span| (span.trace, span.id, span.kind, span.service, span.instance);
    spans.sort_unstable_by_key(|span| (identity(span), !span.is_timed, span.start));
    spans.dedup_by(|span, kept| {
        // Two formats may round the same time differently.
        let is_duplicate =
            identity(span) == identity(kept) && (!span.is_timed || span.start - kept.start <= 1);
        if is_duplicate {
            summary.count(Repair::Duplicate);
        }
        is_duplicate
    });
}

pub(crate) fn join(mut spans: Vec<Span>, summary: &mut Summary) -> Graph {
    sort_and_deduplicate(&mut spans, summary);
    messaging::deduplicate(&mut spans);
    let mut traces: Vec<&[Span]> = spans.chunk_by(|a, b| a.trace == b.trace).collect();
    traces.retain(|trace| {
        let Some(reason) = probe(trace) else { return true };
        *summary.skipped.entry(reason).or_default() += 1;
        false
    });
    traces.sort_by_cached_key(|trace| trace.iter().map(|span| span.start).min());

    let orphan_votes = orphan_votes(&traces, summary.repaired.contains_key(&Repair::Truncated));
    let is_entry = |span: &Span| {
        span.parent == 0
            || span.is_overhead()
            || span.kind == Kind::Consumer
            || (span.kind == Kind::Server && orphan_votes[&(span.service, span.operation)] > 0)
    };
    let is_command =
        |span: &Span| span.is_overhead() || (span.kind == Kind::Client && span.peer.product.is_some());
    let (mut graph, mut broken) = (Graph::default(), Vec::new());
    for trace in traces {
        let tree = Tree::new(trace);
        let roots = || tree.roots.iter().map(|root| &trace[*root]);
        let skip = [
            (tree.is_too_deep(), Skip::TooDeep),
            (!roots().all(is_entry), Skip::MissingParent),
            (roots().any(|root| !root.is_timed), Skip::MissingTime),
            (roots().all(is_command), Skip::NoRequest),
        ];
        if let Some((_, reason)) = skip.into_iter().find(|(applies, _)| *applies) {
            broken.push((trace, reason));
            continue;
        }
        summary.traces += 1;
        graph.arrivals.extend(roots().map(|root| root.start).min());
        walk::add_trace(&tree, &mut graph, summary);
    }
    let known = KnownEntries::of(&graph);
    // A broken trace only counts as traffic, unless it is the only evidence of an entry point.
    for (trace, reason) in broken {
        let (mut tree, mut arrival) = (Tree::new(trace), None);
        for (position, root) in std::mem::take(&mut tree.roots).into_iter().enumerate() {
            let span = &trace[root];
            if !is_entry(span) || is_command(span) {
                continue;
            }
            let is_known = known.count(&tree, root, &mut graph);
            if !is_known {
                // An orphan in the middle of a broken trace is no evidence of another entry point.
                if !span.is_timed || (span.parent != 0 && position > 0) {
                    continue;
                }
                tree.roots.push(root);
            }
            if arrival.is_none() && span.start > 0 {
                arrival = Some(span.start);
            }
        }
        graph.arrivals.extend(arrival);
        if tree.roots.is_empty() {
            *summary.skipped.entry(reason).or_default() += 1;
            continue;
        }
        if reason == Skip::TooDeep {
            tree.children.fill(Vec::new());
        }
        summary.traces += 1;
        summary.count(Repair::PartialTrace);
        walk::add_trace(&tree, &mut graph, summary);
    }
    graph.resolve_unanswered_calls(summary);
    graph.arrivals.sort_unstable();
    [summary.start, summary.end] = [graph.arrivals.first(), graph.arrivals.last()]
        .map(|time| Duration::from_micros(time.map_or(0, |time| *time as u64)));
    graph
}

/// Returns the reason to skip a trace that is only a health check or a scrape, with the calls that it caused.
fn probe(trace: &[Span]) -> Option<Skip> {
    let reason = trace.iter().find_map(|span| span.probe)?;
    let tree = Tree::new(trace);
    // The root may be the monitor's side of the request.
    let is_probe = |root: &usize| {
        let mut servers = tree.children[*root].iter().filter(|_| trace[*root].kind == Kind::Client);
        trace[*root].probe.is_some() || servers.any(|server| trace[*server].probe.is_some())
    };
    (!tree.roots.is_empty() && tree.roots.iter().all(is_probe)).then_some(reason)
}

/// Counts each operation's server spans without a parent, minus those with one. This tells a caller that is never
/// traced, such as a proxy, from a span that got lost.
///
/// Services export their spans in batches, so a truncated file has many orphans. They do not count if they start after
/// the last request from users, or if any such request leads to their operation.
fn orphan_votes(traces: &[&[Span]], is_truncated: bool) -> BTreeMap<(Name, Name), i64> {
    let is_request = |span: &&Span| span.kind == Kind::Server && span.parent == 0;
    let last_request = traces.iter().copied().flatten().filter(is_request).map(|span| span.start).max();
    let (mut votes, mut called) = (BTreeMap::new(), BTreeSet::new());
    for trace in traces {
        let has_request = trace.iter().any(|span| is_request(&span));
        for span in trace.iter().filter(|span| span.kind == Kind::Server) {
            let is_late = is_truncated && last_request.is_some_and(|last| span.start > last);
            let vote = if tree::parent_of(trace, span).is_none() { i64::from(!is_late) } else { -1 };
            *votes.entry((span.service, span.operation)).or_default() += vote;
            if is_truncated && has_request && span.parent != 0 {
                called.insert((span.service, span.operation));
            }
        }
    }
    votes.extend(called.into_iter().map(|operation| (operation, 0)));
    votes
}
