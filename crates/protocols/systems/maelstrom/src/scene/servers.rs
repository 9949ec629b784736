//! Shows what a program says about itself with `node.show`, and why it has stopped.

use netsplit_sim::scene::{Annotation, Flow, NodeLabel, Note, Scene, Tone, Topology};
use netsplit_sim::view::{Localized, Mark};
use netsplit_sim::{NodeId, text};

use super::set::BEHIND_CRASH;
use super::{MAX_DETAIL_CHARS, Run};
use crate::journal::{FailureKind, NodeCrash};
use crate::text::excerpt;

const MAX_STATE_CHARS: usize = 80;
const MAX_TYPE_CHARS: usize = 24;

/// Returns the failure that keeps a server down.
fn current_crash<'a>(run: &Run<'a>, server: u32) -> Option<&'a NodeCrash> {
    if run.context.core.has_halted(NodeId(server)) { run.journal.last_crash(NodeId(server)) } else { None }
}

pub(super) fn label(run: &Run<'_>, server: u32) -> NodeLabel {
    let mut label = NodeLabel::new(server, String::new());
    if let Some(location) = current_crash(run, server).and_then(|crash| crash.failure.crash.location.as_ref())
    {
        return label.state(Note::new(text!("scene-code-line", line = location.line), Tone::Bad));
    }
    if !run.context.is_up(server) {
        return label;
    }
    let Some(node) = run.members[server as usize].server() else { return label };
    if !node.is_ready() {
        return label.state(Note::new(text!("scene-code-starting"), Tone::Waiting));
    }
    let mut clauses = Vec::new();
    for (name, value) in &node.shown_values {
        if name == "role" {
            let marks = [("leader", Mark::Leader), ("candidate", Mark::Candidate)];
            label.mark =
                marks.into_iter().find(|(role, _)| value.eq_ignore_ascii_case(role)).map(|(_, mark)| mark);
            clauses.insert(0, value.clone());
        } else {
            clauses.push(format!("{name} {value}"));
        }
        if name == "term" {
            label.hue = value.parse().ok();
        }
    }
    label.state(excerpt(&clauses.join(", "), MAX_STATE_CHARS))
}

/// Gives a hollow crown to each leader that a leader of a later term has replaced. [`label`] has set each hue to the term.
pub(super) fn mark_stale_leaders(labels: &mut [NodeLabel]) {
    let is_leader = |label: &NodeLabel| label.mark == Some(Mark::Leader);
    let latest_term = labels.iter().filter(|label| is_leader(label)).filter_map(|label| label.hue).max();
    for label in labels.iter_mut().filter(|label| is_leader(label) && label.hue < latest_term) {
        label.mark = Some(Mark::LeaderInDoubt);
    }
}

/// Explains the earliest failure of a program that is still down, with an arrow for the message that caused it.
pub(super) fn explain_crash(run: &Run<'_>, scene: &mut Scene, topology: &mut Topology) {
    let crashes = run.servers().filter_map(|server| current_crash(run, server));
    let Some(NodeCrash { node, failure, .. }) = crashes.min_by_key(|crash| crash.event) else { return };
    let name = run.directory.name(*node);
    let cause = failure
        .cause
        .as_ref()
        .and_then(|packet| Some((packet.src, excerpt(packet.body()["type"].as_str()?, MAX_TYPE_CHARS))));
    let title = match (failure.kind, &cause) {
        (FailureKind::MalformedOutput, _) => text!("scene-code-bad-output", node = name),
        (FailureKind::NoInit, _) => text!("scene-code-no-init", node = name),
        (FailureKind::Crashed, None) => text!("scene-code-crashed", node = name),
        (FailureKind::Crashed, Some((sender, kind))) => {
            text!("scene-code-crashed-on", node = name, kind = kind, sender = run.directory.name(*sender))
        }
    };
    if let Some((sender, kind)) = cause.filter(|(sender, _)| sender.index() < run.members.len()) {
        let mut flow = Flow::new(sender.0, node.0).tone(Tone::Bad);
        if !run.directory.is_client(sender) {
            flow.label = kind;
        } else if scene.label_of(sender.0).is_none() {
            scene.labels.push(NodeLabel::new(sender.0, String::new()).state(Note::new(kind, Tone::Bad)));
        }
        scene.flows.push(flow);
    }
    // If the crash has cut other servers off, that is the headline.
    let is_consequence = |annotation: &Annotation| {
        Localized::parse(&annotation.title)
            .is_some_and(|title| title.id() == BEHIND_CRASH && title.arg("node") == Some(name))
    };
    let annotation = topology
        .annotation
        .take()
        .filter(is_consequence)
        .unwrap_or_else(|| Annotation::new(vec![node.0], title));
    topology.annotation =
        Some(annotation.detail(excerpt(&failure.crash.message, MAX_DETAIL_CHARS)).tone(Tone::Bad));
}
