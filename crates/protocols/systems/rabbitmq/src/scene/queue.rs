//! The queue board: where the messages are on their way from publishers to consumers.

use netsplit_sim::scene::{
    Board, Chip, Fill, Header, Note, Phase, Queue, Scene, Tone, Tray, count, duration,
};
use netsplit_sim::text;

use super::{HUE, Snapshot};
use crate::fifo::Counts;
use crate::{Consumer, DeadLetterStrategy, Fifo, Kind, MAIN};

const REDELIVERED_HUE: u32 = 3;
/// Older acknowledged messages are counted but not drawn, so that they do not shrink all other squares.
const MAX_ACKNOWLEDGED: u64 = 1_000;

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let config = &snapshot.plan.config;
    // Publishers wait noticeably only for an alarm, or for a classic queue's broker.
    let can_block = config.memory > 0 || config.disk > 0 || config.kind == Kind::Classic;
    let mut phases = Vec::new();
    if can_block {
        phases.push(unconfirmed(snapshot));
    }
    phases.push(ready(snapshot.fifo));
    if !snapshot.consumers.is_empty() {
        phases.push(delivered(snapshot));
    }
    phases.push(finished(snapshot));
    let subtitle = match snapshot.common_prefetch() {
        None => String::new(),
        Some(0) => text!("scene-rabbitmq-no-prefetch"),
        Some(limit) => text!("scene-rabbitmq-prefetch", limit = count(limit.into())),
    };
    let board = Queue::new(text!("scene-rabbitmq-board"), "scene-rabbitmq-scale", phases);
    scene.board = Some(Board::Queue(board.subtitle(subtitle)));
    scene.legend = vec![
        Chip::new(text!("scene-rabbitmq-legend-message")).hue(HUE),
        Chip::new(text!("scene-rabbitmq-legend-requeued")).hue(REDELIVERED_HUE),
        Chip::new(text!("scene-rabbitmq-acknowledged")).fill(Fill::Faded),
    ];
}

fn header(id: &str, label: String, messages: u64) -> Header {
    Header::new(label).id(id).note(count(messages))
}

fn unconfirmed(snapshot: &Snapshot<'_>) -> Phase<Tray> {
    let messages = snapshot.publishers.iter().map(|(_, client)| client.in_flight() as u64).sum();
    let mut tray = Tray::default().with(messages, HUE, Fill::Tinted);
    if snapshot.publishers.iter().any(|(node, _)| snapshot.blocked_at(*node as u32).is_some()) {
        tray.note = Note::new(text!("scene-rabbitmq-blocked"), Tone::Bad);
    } else if snapshot.brokers.iter().any(|broker| {
        broker.is_classic()
            && snapshot.context.is_up(broker.me)
            && broker.partition_state.lost.contains(&snapshot.plan.declaring_broker(MAIN))
    }) {
        tray.note = Note::new(text!("scene-rabbitmq-rejected"), Tone::Bad);
    }
    Phase::new(header("unconfirmed", text!("scene-rabbitmq-unconfirmed"), messages), vec![tray]).weight(2)
}

fn ready(fifo: Option<&Fifo>) -> Phase<Tray> {
    let (returned, fresh) = fifo.map_or((0, 0), |fifo| (fifo.returned.len() as u64, fifo.ready.len() as u64));
    let note = match fifo.map(|fifo| fifo.returned.front()) {
        None => Note::new(text!("scene-rabbitmq-unavailable"), Tone::Bad),
        Some(Some(message)) if message.failed > 0 => failures(message.failed),
        Some(_) if returned + fresh == 0 => text!("scene-rabbitmq-empty").into(),
        Some(_) => Note::default(),
    };
    let tray = Tray::default().with(returned, REDELIVERED_HUE, Fill::Solid).with(fresh, HUE, Fill::Solid);
    Phase::new(header("ready", text!("scene-rabbitmq-ready"), returned + fresh), vec![tray.note(note)])
        .weight(3)
}

fn failures(failed: u32) -> Note {
    Note::new(text!("scene-rabbitmq-failures", count = failed), Tone::Warning)
}

fn delivered(snapshot: &Snapshot<'_>) -> Phase<Tray> {
    let messages = snapshot.fifo.map_or(0, Fifo::unacknowledged) as u64;
    let trays = snapshot.consumers.iter().map(|(node, consumer)| consumer_tray(snapshot, *node, consumer));
    Phase::new(header("delivered", text!("scene-rabbitmq-delivered"), messages), trays.collect()).weight(6)
}

fn consumer_tray(snapshot: &Snapshot<'_>, node: u32, consumer: &Consumer) -> Tray {
    let name = snapshot.context.name(node);
    let held = snapshot.held_by(node).count() as u64;
    let redelivered = snapshot.held_by(node).filter(|message| message.again).count() as u64;
    let pace = duration(consumer.processing_time());
    let note = match snapshot.held_by(node).next() {
        _ if snapshot.blocked_at(node).is_some() => Note::new(text!("scene-rabbitmq-acks-unread"), Tone::Bad),
        Some(message) if message.failed > 0 => failures(message.failed),
        Some(message) if message.again => {
            Note::new(text!("scene-rabbitmq-delivered-again", message = message.place), Tone::Warning)
        }
        Some(_) => {
            let tone =
                if snapshot.hoarded_work(node, consumer).is_some() { Tone::Warning } else { Tone::Normal };
            Note::new(text!("scene-rabbitmq-holds", count = count(held), time = pace), tone)
        }
        None if consumer.session.is_none() => text!("scene-rabbitmq-not-subscribed").into(),
        None if consumer.processed == 0 && consumer.join_delay() > 0 => {
            text!("scene-rabbitmq-joined-late", delay = duration(consumer.join_delay()), time = pace).into()
        }
        None => text!("scene-rabbitmq-holds-nothing", time = pace).into(),
    };
    let tray = Tray::new(Header::node(node).label(name).id(format!("held-by-{name}"))).note(note);
    tray.with(redelivered, REDELIVERED_HUE, Fill::Solid).with(held - redelivered, HUE, Fill::Solid)
}

fn finished(snapshot: &Snapshot<'_>) -> Phase<Tray> {
    let counts = snapshot.fifo.map_or_else(Counts::default, |fifo| fifo.counts);
    let mut trays = vec![Tray::default().with(counts.done.min(MAX_ACKNOWLEDGED), 0, Fill::Faded)];
    let discarded = || Tray::new(Header::default().id("discarded"));
    let lost = snapshot.context.lost_writes;
    for (messages, note) in [
        (lost, text!("scene-rabbitmq-lost", count = count(lost))),
        (counts.dropped, text!("scene-rabbitmq-dropped", count = count(counts.dropped))),
    ] {
        if messages > 0 {
            trays.push(discarded().with(messages, 0, Fill::Lost).note(Note::new(note, Tone::Bad)));
        }
    }
    if snapshot.plan.config.letters != DeadLetterStrategy::Dropped {
        let note = text!("scene-rabbitmq-dead-lettered", count = count(counts.dead));
        trays.push(discarded().with(counts.dead, REDELIVERED_HUE, Fill::Tinted).note(note));
    }
    if trays.len() == 1 {
        return Phase::new(header("acknowledged", text!("scene-rabbitmq-acknowledged"), counts.done), trays)
            .weight(3);
    }
    trays[0].header.id = "acknowledged".to_owned();
    trays[0].note = text!("scene-rabbitmq-done", count = count(counts.done)).into();
    Phase::new(Header::new(text!("scene-rabbitmq-left")), trays).weight(3)
}
