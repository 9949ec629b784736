//! The graph that explains the present: who waits for whom, or else which transaction must come first.

use netsplit_sim::scene::transactions::{DependencyEdge, DependencyGraph};
use netsplit_sim::scene::{Chip, Note, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Text;
use netsplit_sql::anomaly::{Dependency, Reason};
use netsplit_sql::{MAX_SESSIONS, SessionId, Wait};

use super::localize;
use crate::findings::{Evidence, Incident, Waits, waits};
use crate::naming::RowName;
use crate::outcome::wait_text;
use crate::server::Server;
use crate::session::{HUES, NAMES};

pub(super) fn build(server: &Server) -> DependencyGraph {
    let (findings, waits) = (&*server.findings, waits(&server.database));
    let outlook = &findings.outlook;
    let is_looming = outlook.anomaly.as_ref().is_some_and(|anomaly| !findings.has_reported(anomaly));
    let rolled_back = |id, session: usize| Note::new(text!(id, session = NAMES[session]), Tone::Warning);
    let present_wait = |session, wait| {
        wait_text("isolation-waits", &server.database, session, wait, server.statement_kind(session))
    };
    let past_wait =
        |session, wait| wait_text("scene-isolation-past-wait", &server.database, session, wait, None);
    let (mut graph, conclusion) = match &findings.incident {
        _ if waits.iter().any(Option::is_some) => {
            (waits_for(&waits, text!("scene-isolation-waits"), &present_wait), judge_waits(&waits))
        }
        _ if is_looming => (dependencies(outlook), judge(outlook, Tone::Warning)),
        Some(Incident::Anomaly(evidence)) => (dependencies(evidence), judge(evidence, Tone::Bad)),
        Some(Incident::Deadlock(victim, waits)) => {
            let graph = waits_for(waits, text!("scene-isolation-past-waits"), &past_wait);
            (graph, rolled_back("scene-isolation-victim", *victim))
        }
        Some(Incident::SerializationFailure(session, evidence)) => {
            (dependencies(evidence), rolled_back("scene-isolation-prevented", *session))
        }
        Some(Incident::WriteConflict(session, evidence)) => {
            (dependencies(evidence), rolled_back("scene-isolation-first-updater", *session))
        }
        None => (dependencies(outlook), judge(outlook, Tone::Bad)),
    };
    (graph.id, graph.tone, graph.conclusion) = ("graph".to_owned(), conclusion.tone, conclusion);
    graph
}

fn dependencies(evidence: &Evidence) -> DependencyGraph {
    let edge = |(edge, row): (&Dependency, &RowName)| {
        let id = match edge.reason {
            Reason::WriteWrite => "scene-isolation-write-write",
            Reason::WriteRead => "scene-isolation-write-read",
            Reason::ReadWrite => "scene-isolation-read-write",
            _ => "scene-isolation-predicate",
        };
        let label =
            Text::new(id).with("first", evidence.name(edge.from)).with("second", evidence.name(edge.to));
        DependencyEdge {
            from: evidence.index(edge.from),
            to: evidence.index(edge.to),
            label: localize(&row.add_to(label)),
        }
    };
    let mut graph = DependencyGraph::default();
    (graph.title, graph.subtitle) =
        (text!("scene-isolation-dependencies"), text!("scene-isolation-comes-first"));
    graph.vertices = evidence
        .transactions
        .iter()
        .map(|txn| Chip::new(evidence.name(txn.id)).hue(HUES[txn.session]))
        .collect();
    graph.edges = evidence.edges.iter().zip(&evidence.rows).map(edge).collect();
    graph
}

/// Names the anomaly. It is final if the tone is bad; otherwise a rollback can still avert it.
fn judge(evidence: &Evidence, tone: Tone) -> Note {
    match &evidence.anomaly {
        Some(anomaly) => {
            let id = if tone == Tone::Bad { "scene-isolation-anomaly" } else { "scene-isolation-looming" };
            Note::new(text!(id, kind = anomaly.kind.id(), phenomenon = anomaly.phenomenon()), tone)
        }
        None if evidence.edges.is_empty() => text!("scene-isolation-no-dependencies").into(),
        None => text!("scene-isolation-no-cycle").into(),
    }
}

fn waits_for(waits: &Waits, title: String, label: &dyn Fn(SessionId, Wait) -> Text) -> DependencyGraph {
    let is_involved = |session: &usize| {
        waits[*session].is_some() || waits.iter().flatten().any(|wait| wait.blocker == *session)
    };
    let sessions: Vec<usize> = (0..MAX_SESSIONS).filter(is_involved).collect();
    let index = |session| sessions.iter().take_while(|other| **other != session).count();
    let edge = |session: &usize| {
        waits[*session].map(|wait| DependencyEdge {
            from: index(*session),
            to: index(wait.blocker),
            label: localize(&label(*session, wait)),
        })
    };
    DependencyGraph {
        title,
        vertices: sessions.iter().map(|session| Chip::new(NAMES[*session]).hue(HUES[*session])).collect(),
        edges: sessions.iter().filter_map(edge).collect(),
        ..DependencyGraph::default()
    }
}

fn judge_waits(waits: &Waits) -> Note {
    let never_ends = |start| {
        std::iter::successors(Some(start), |session: &usize| Some(waits[*session]?.blocker))
            .nth(MAX_SESSIONS)
            .is_some()
    };
    if (0..MAX_SESSIONS).any(never_ends) {
        Note::new(text!("scene-isolation-deadlock"), Tone::Bad)
    } else {
        text!("scene-isolation-lock-lasts").into()
    }
}
