//! Puts a streaming job into words, for screen readers.

use netsplit_sim::scene::{Channel, ChannelItem, StreamGraph, count};
use netsplit_sim::text;

use crate::describe::Words;

/// Adds a line for each task, and for each channel that holds something.
pub(crate) fn describe(words: &Words<'_>, lines: &mut Vec<String>) {
    let Some(graph) = &words.snapshot.scene.stream else { return };
    let tasks = || graph.operators.iter().flat_map(|operator| &operator.tasks);
    for task in tasks() {
        let state = words.snapshot.actor(task.node).map_or("", |actor| &actor.state.text);
        let percent = if task.load.text.is_empty() {
            String::new()
        } else {
            text!("scene-percent", percent = task.percent)
        };
        lines.push(words.join(&[&task.title, state, &task.load.text, &percent]));
    }
    let title =
        |node: u32| words.join(&[tasks().find(|task| task.node == node).map_or("", |task| &task.title)]);
    for channel in &graph.channels {
        let contents = contents(words, graph, channel);
        if !contents.is_empty() {
            lines.push(format!("{} → {}: {}", title(channel.from), title(channel.to), contents.join("; ")));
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
                ChannelItem::Barrier(number) => parts.push(format!("{} {number}", words.join(&[label]))),
                _ => {}
            }
        }
        if records > 0 {
            parts.push(format!("{} × {}", words.join(&[&count(records)]), words.join(&[label])));
        }
    }
    parts.extend((!channel.note.text.is_empty()).then(|| words.join(&[&channel.note.text])));
    parts
}
