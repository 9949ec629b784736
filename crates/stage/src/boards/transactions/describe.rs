//! Puts the board into words, for screen readers.

use netsplit_sim::scene::transactions::{DependencyEdge, RowVersion, Transactions};
use netsplit_sim::scene::{Header, Note};
use netsplit_sim::text;

use crate::describe::Words;

/// Adds a line for each session, past statement, row and dependency.
pub(crate) fn describe(words: &Words<'_>, board: &Transactions, lines: &mut Vec<String>) {
    let Transactions { transcript, versions, graph, .. } = board;
    let state =
        |id, header: &Header| words.fact(id, &words.text(&header.label), &words.text(&header.note.text));
    lines.push(state("speech-database", &transcript.server));
    lines.extend(transcript.sessions.iter().map(|session| state("speech-status", session)));
    lines.push(words.sentence(&transcript.subtitle, &[]));
    for step in transcript.steps.iter().filter(|step| !step.is_upcoming) {
        let who = words.text(transcript.sessions.get(step.session).map_or("", |session| &session.label));
        let message = text!("speech-statement", number = step.number, who = who, what = step.statement);
        lines.push(words.sentence(&message, &[&step.result.text, &step.remark]));
    }
    lines.push(words.sentence(&versions.title, &[&versions.subtitle]));
    let mut section = "";
    for row in &versions.rows {
        if row.section != section {
            section = &row.section;
            lines.push(words.text(&text!("speech-table-section", what = section)));
        }
        let who = words.phrase(&row.header.label, &[&row.description]);
        if row.versions.is_empty() && row.locks.is_empty() {
            lines.push(who + ".");
            continue;
        }
        let versions =
            row.versions.iter().enumerate().map(|(index, RowVersion { value: version, tag: readers })| {
                let meaning = row.meanings.get(index).map_or("", String::as_str);
                let message = text!("speech-row-version", who = who, what = words.text(&version.label));
                words.sentence(&message, &[meaning, &version.detail, &readers.label])
            });
        let locks: Vec<String> = row.locks.iter().map(|lock| words.text(&lock.label)).collect();
        let locks = words.fact("speech-locks", &who, &locks.join("; "));
        lines.push(words.row(&who, versions.chain([locks]).collect(), &Note::default()));
    }
    lines.push(words.sentence(&graph.title, &[&graph.conclusion.text]));
    lines.extend(graph.edges.iter().map(|DependencyEdge { label, .. }| words.sentence(label, &[])));
}
