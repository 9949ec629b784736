//! Puts a streaming job into words, for screen readers.

use netsplit_sim::scene::{Channel, ChannelItem, Note, StreamGraph};
use netsplit_sim::text;

use crate::describe::Words;

/// Adds a line for each task, and for each channel that holds something.
pub(crate) fn describe(words: &Words<'_>, lines: &mut Vec<String>) {
    let Some(graph) = &words.snapshot.scene.stream else { return };
    let tasks = || graph.operators.iter().flat_map(|operator| &operator.tasks);
    for task in tasks() {
        let state = words.snapshot.actor(task.node).map_or("", |actor| &actor.state.text);
        let (who, load) = (words.text(&task.title), words.text(&task.load.text));
        // The label can word the state, unless a fault has changed it.
        let label = words.snapshot.scene.labels.iter().find(|label| label.node == task.node);
        let topic = label.map(|label| label.state.text.as_str()).filter(|text| words.text(text) == state);
        let words = words.about(&[topic.unwrap_or_default(), &task.load.text]);
        let status = words.fact("speech-status", &who, &words.text(state));
        let load =
            (!load.is_empty()).then(|| text!("speech-load", who = who, what = load, percent = task.percent));
        lines.push(words.row(&who, vec![status, words.text(&load.unwrap_or_default())], &Note::default()));
    }
    let title = |node: u32| words.text(tasks().find(|task| task.node == node).map_or("", |task| &task.title));
    for channel in &graph.channels {
        let contents = words.list(&contents(words, graph, channel));
        if !contents.is_empty() || !channel.note.text.is_empty() {
            let id = if contents.is_empty() { "speech-empty-channel" } else { "speech-channel" };
            let message = text!(id, from = title(channel.from), to = title(channel.to), what = contents);
            lines.push(words.sentence(&message, &[&channel.note.text]));
        }
    }
}

/// Describes the barriers, and the total of each kind of record.
fn contents(words: &Words<'_>, graph: &StreamGraph, channel: &Channel) -> Vec<String> {
    let mut parts = Vec::new();
    for (kind, label) in &graph.legend {
        let mut records = 0;
        for item in
            channel.items.iter().filter(|item| std::mem::discriminant(*item) == std::mem::discriminant(kind))
        {
            match item {
                ChannelItem::Ahead(more) | ChannelItem::Behind(more) | ChannelItem::Overtaken(more) => {
                    records += more
                }
                ChannelItem::Barrier(number) => {
                    parts.push(words.text(&text!("speech-barrier", number = number)))
                }
                _ => {}
            }
        }
        if records > 0 {
            parts.push(words.phrase(&text!("speech-records", count = records), &[label]));
        }
    }
    parts
}
