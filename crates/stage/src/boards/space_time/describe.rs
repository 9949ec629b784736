//! Puts a space-time diagram into words.

use netsplit_sim::scene::space_time::{Arrow, Delivery, Event, Sample};
use netsplit_sim::scene::{SpaceTime, Tone};
use netsplit_sim::text;

use crate::boards::headers;
use crate::describe::Words;
use crate::snapshot::Snapshot;

/// Adds a line for each lane, each group of alike messages, and each row of the table.
pub(crate) fn describe(words: &Words<'_>, diagram: &SpaceTime, lines: &mut Vec<String>) {
    lines.push(words.sentence(&diagram.explanation, &[]));
    for (index, lane) in diagram.lanes.iter().enumerate() {
        let mut timeline = Vec::new();
        for event in diagram.events.iter().filter(|event| event.lane == index && event.at >= diagram.from) {
            timeline.push((event.at, event_name(words.snapshot, diagram, event)));
        }
        for wait in diagram.waits.iter().filter(|wait| wait.lane == index) {
            let name = words.item(&[&wait.label, meaning(diagram, Sample::Wait(wait.hue, wait.tone))]);
            timeline.push((wait.from, name));
        }
        netsplit_sim::small::sort_by_key(&mut timeline, |(at, _)| *at);
        let who = words.name(&lane.header);
        let events: Vec<String> =
            timeline.into_iter().map(|(_, text)| text).filter(|text| !text.is_empty()).collect();
        let message = text!("speech-events", who = who, what = events.join("; "), count = events.len());
        let mut sentences = if events.is_empty() { Vec::new() } else { vec![words.sentence(&message, &[])] };
        for outline in
            diagram.outlines.iter().filter(|outline| (outline.first..=outline.last).contains(&index))
        {
            let what = words.text(meaning(diagram, Sample::Outline(outline.tone)));
            sentences.push(words.fact("speech-status", &who, &what));
        }
        for chips in lane.chips.chunk_by(|a, b| a.detail == b.detail) {
            let state = if chips[0].detail.is_empty() { &diagram.trailer } else { &chips[0].detail };
            let items = words.list(&Vec::from_iter(chips.iter().map(|chip| words.text(&chip.label))));
            sentences.push(words.sentence(&text!("speech-items", who = who, what = items), &[state]));
        }
        lines.push(words.row(&who, sentences, &lane.note));
    }
    lines.extend(diagram.arrows.chunk_by(is_alike).map(|arrows| messages(words, diagram, arrows)));
    if let Some(table) = &diagram.table {
        lines.push(words.sentence(&table.title, &[&table.note.text]));
        for row in table.rows.iter().chain(&table.total) {
            lines.push(words.fact("speech-value", &words.text(&row.label), &words.text(&row.detail)));
        }
    }
}

/// Returns whether one line can describe both messages. Often only one of several copies has a label.
fn is_alike(a: &Arrow, b: &Arrow) -> bool {
    let key = |arrow: &Arrow| (arrow.from, arrow.hue, arrow.tone, arrow.delivery);
    key(a) == key(b) && (a.label == b.label || a.label.is_empty() || b.label.is_empty())
}

/// Returns the legend's label for a style, or nothing. A neutral symbol in the legend stands for that symbol in any color.
fn meaning(diagram: &SpaceTime, sample: Sample) -> &str {
    let find = |sample| diagram.legend.iter().find(|(other, _)| *other == sample);
    let neutral = || match sample {
        Sample::Event(symbol, ..) => find(Sample::Event(symbol, 0, Tone::Normal)),
        _ => None,
    };
    find(sample).or_else(neutral).map_or("", |(_, label)| label)
}

pub(super) fn event_name(snapshot: &Snapshot, diagram: &SpaceTime, event: &Event) -> String {
    if !event.description.is_empty() {
        return snapshot.text(&event.description);
    }
    let style = meaning(diagram, Sample::Event(event.symbol, event.hue, event.tone));
    Words::new(snapshot).item(&[&event.label, &event.detail, style])
}

/// Describes messages that were sent together.
fn messages(words: &Words<'_>, diagram: &SpaceTime, arrows: &[Arrow]) -> String {
    let name = |lane: usize| {
        diagram
            .lanes
            .get(lane)
            .map_or(String::new(), |lane| headers::name(words.snapshot, &lane.header, false))
    };
    let first = &arrows[0];
    let receivers: Vec<String> = arrows.iter().map(|arrow| name(arrow.to.lane)).collect();
    let (from, to) = (name(first.from.lane), words.list(&receivers));
    let route = match first.delivery {
        Delivery::Lost => text!("space-time-board-lost", from = from, to = to),
        Delivery::InFlight(_) => text!("space-time-board-in-flight", from = from, to = to),
        _ => text!("space-time-board-arrived", from = from, to = to),
    };
    let phase = diagram.phases.iter().find(|phase| (phase.from..phase.to).contains(&first.from.position));
    let style = meaning(diagram, Sample::Arrow(first.line, first.hue, first.tone));
    words.sentence(&route, &[phase.map_or("", |phase| &phase.label), &first.label, style])
}
