//! Fits a picture to the text beside it: hides background traffic, stacks alike clients, and adds latencies.

use netsplit_scenario::{Moment, Scenario};
use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::scene::{Counter, Group, Note, Tone};
use netsplit_stage::{Actor, Snapshot, Status};

use super::{links, twins};
use crate::i18n::text::{raw_message, translate, translate_count};
use crate::present::frame::Frame;
use crate::run::experiment::Experiment;

/// Fewer clients than this keep their own cards.
const MIN_STACK: usize = 4;

/// Returns the legend indices of the messages that a story hides while it shows this caption: heartbeats, gossip and
/// acknowledgments between servers, unless the caption mentions them.
pub fn background_kinds(experiment: &Experiment, caption: &str) -> Vec<u8> {
    let is_mentioned = |list_id| mentions(caption, list_id);
    let is_ack = |kind: &MessageKind| (kind.role, kind.shape) == (Role::Append, Shape::TickSquare);
    let kinds = experiment.instance().algorithm().messages;
    // If the servers send nothing else, or if the user has written them, every message matters.
    let has_other_traffic =
        kinds.iter().any(|kind| kind.role != Role::Client && !kind.is_heartbeat && !is_ack(kind));
    if !has_other_traffic
        || experiment.capabilities.has_verbatim_messages
        || is_mentioned("scene-words-periodic")
    {
        return Vec::new();
    }
    let hides_acks = !is_mentioned("scene-words-ack");
    let is_hidden = |kind: &MessageKind| kind.is_heartbeat || (hides_acks && is_ack(kind));
    (0..=u8::MAX).zip(kinds).filter(|(_, kind)| is_hidden(kind)).map(|(index, _)| index).collect()
}

/// Returns counters for the last second's median and p99 latency, if `text` is about latency.
pub fn latency_counters(experiment: &Experiment, text: &str) -> Vec<Counter> {
    let Some(second) = mentions(text, "scene-words-latency").then(|| experiment.last_second()) else {
        return Vec::new();
    };
    let counter = |(id, millis): (&str, Option<f64>)| {
        Some(Counter::count(translate(id, &[]), millis?.round() as u64).unit("ms"))
    };
    [("scene-latency-median", second.p50), ("scene-latency-p99", second.p99)]
        .into_iter()
        .filter_map(counter)
        .collect()
}

/// Simplifies the [`stage_snapshot`](super::stage_snapshot) of `frame` for `story`. It loses the links that only
/// messages of the `hidden` kinds use, and the clients that the story never names share a card.
pub fn simplify_for_story(
    experiment: &Experiment,
    snapshot: &mut Snapshot,
    frame: &Frame,
    story: &Scenario,
    hidden: &[u8],
) {
    let scene = &snapshot.scene;
    if scene.topology.is_some() || scene.stream.is_some() || !scene.machines.is_empty() {
        return;
    }
    snapshot.links =
        links::links(frame, &frame.links, Some(&experiment.simulation.core().trace), hidden, snapshot);
    twins::hide_partitioned_links(snapshot);
    let mut texts = String::new();
    for Moment { text, spotlight, .. } in &story.moments {
        texts = [texts, text.clone(), spotlight.callout.clone(), spotlight.subjects.join(" ")].join(" ");
    }
    let mut columns = std::mem::take(&mut snapshot.scene.columns);
    stack_clients(snapshot, &mut columns, &texts);
    snapshot.scene.columns = columns;
}

/// Returns whether a word of `text` begins with one of the stems in the message `list_id`.
fn mentions(text: &str, list_id: &'static str) -> bool {
    let text = text.to_ascii_lowercase();
    raw_message(list_id).split(' ').any(|stem| words(&text).any(|word| word.starts_with(stem)))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric())
}

/// Gives the healthy clients of each group that `texts` does not name one card, if there are enough of them.
fn stack_clients(snapshot: &mut Snapshot, groups: &mut [Group], texts: &str) {
    for group in groups {
        stack_clients(snapshot, &mut group.groups, texts);
        let is_extra = |actor: &&Actor| {
            actor.is_client
                && actor.status == Status::Up
                && !actor.is_impaired
                && !words(texts).any(|it| it == actor.name)
        };
        let mut clients: Vec<&Actor> =
            group.nodes.iter().filter_map(|id| snapshot.actor(*id)).filter(is_extra).collect();
        let Some(last) = clients.last().copied() else { continue };
        let sides = || snapshot.partitions.iter().flat_map(|partition| &partition.sides);
        clients.retain(|it| {
            it.kind == last.kind && sides().all(|side| side.contains(&it.id) == side.contains(&last.id))
        });
        if clients.len() >= MIN_STACK {
            let (card, members): (_, Vec<u32>) =
                (shared_card(&clients), clients.iter().map(|it| it.id).collect());
            group.nodes.retain(|node| !members[1..].contains(node));
            snapshot.stack(card, &members);
        }
    }
}

/// The card has the id of the first client, and counts the most common state among those that are worst off.
fn shared_card(clients: &[&Actor]) -> Actor {
    let mut card = Actor::clone(clients[0]);
    (card.kind, card.name) = (String::new(), translate_count("count-clients", clients.len() as u64));
    card.chips.clear();
    let alike = |client: &Actor| clients.iter().filter(|it| it.state.text == client.state.text).count();
    let worst = [Tone::Bad, Tone::Warning, Tone::Waiting]
        .into_iter()
        .find_map(|tone| clients.iter().filter(|it| it.state.tone == tone).max_by_key(|it| alike(it)));
    if let Some(client) = worst {
        let (state, count) = (&client.state, alike(client));
        let args = [("count", count.to_string()), ("state", state.text.clone())];
        card.state = Note::new(translate("scene-stack-state", &args), state.tone);
    }
    card
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_card_counts_only_the_clients_in_the_state_that_it_names() {
        let clients = ["timed out", "rejected", "rejected"].map(|state| {
            let mut client = Actor::new(0, String::new());
            client.state = Note::new(state.to_owned(), Tone::Bad);
            client
        });
        let text = shared_card(&clients.each_ref()).state.text;
        assert!(text.contains('2') && text.contains("rejected"), "{text}");
    }
}
