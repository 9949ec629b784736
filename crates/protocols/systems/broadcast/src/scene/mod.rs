//! The scene: a space-time diagram of the latest broadcasts, with each node's deliveries and holdback buffer.
//!
//! Stories can spotlight nodes, `delivered`, `holdback`, `crash`, a broadcast (`a1`), its way to a node (`a1-to-n3`), its
//! wait there (`a1-held-n3`) and its delivery (`a1-at-n3`).

mod burst;
mod lanes;
mod messages;

use netsplit_parts::process::diagram::{LaneEvent, LegendEntry};
use netsplit_parts::process::{Host, diagram};
use netsplit_sim::scene::space_time::{self, Delivery, LanePoint, Line, Sample, SpaceTime, Symbol, Wait};
use netsplit_sim::scene::{Counter, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::Mode;
use crate::member::{Event, Member};
use crate::message::{Content, MessageId};
use crate::view::Metrics;
use burst::Burst;

pub(crate) fn build(hosts: &[Host<Member>], context: &SceneContext<'_>) -> Scene {
    let (mode, burst) = (hosts[0].process().mode, Burst::latest(hosts));
    let (title, rule) = heading(mode);
    let mut board = SpaceTime::new(title, burst.start, burst.start + 1).explanation(rule);
    if mode.relays() {
        board.subtitle = text!("scene-broadcast-duplicates");
    }
    let arrows = diagram::arrows(hosts, context, |_, message| burst.ids.contains(&message.id()));
    for (lane, host) in hosts.iter().enumerate() {
        let lost =
            arrows.iter().filter(|(_, arrow)| arrow.to.lane == lane && arrow.delivery == Delivery::Lost);
        let lost = lost.map(|(message, _)| message.id()).find(|id| !host.process().received.contains(*id));
        board.lanes.push(lanes::lane(host, &burst, lost, context));
    }
    let visible = arrows
        .iter()
        .filter(|(message, arrow)| messages::matters(message, arrow, hosts[arrow.to.lane].process(), &burst));
    board.arrows = visible.map(|(message, arrow)| messages::style(message, arrow.clone(), context)).collect();
    add_events(&mut board, &burst, context);
    for (message, arrow) in &arrows {
        messages::add_stamp(&mut board, message, arrow.from.lane, mode);
    }
    board.legend = legend(mode, &board);

    let metrics = Metrics::of(hosts);
    let mut scene = diagram::scene(board, context);
    scene.counters = vec![
        Counter::part(
            text!("scene-broadcast-deliveries"),
            metrics.deliveries as u64,
            metrics.broadcasts as u64 * hosts.len() as u64,
        ),
        Counter::count(text!("scene-broadcast-held"), metrics.held_back as u64),
        Counter::count(text!("scene-broadcast-messages"), metrics.protocol_messages as u64),
    ];
    scene
}

fn heading(mode: Mode) -> (String, String) {
    let (title, rule) = match mode {
        Mode::BestEffort => ("scene-broadcast-best-effort", "scene-broadcast-best-effort-rule"),
        Mode::Reliable => ("scene-broadcast-reliable", "scene-broadcast-reliable-rule"),
        Mode::Fifo => ("scene-broadcast-fifo", "scene-broadcast-fifo-rule"),
        Mode::Causal => ("scene-broadcast-causal", "scene-broadcast-causal-rule"),
        Mode::TotalLeader => ("scene-broadcast-total", "scene-broadcast-leader-rule"),
        Mode::TotalLamport => ("scene-broadcast-total", "scene-broadcast-lamport-rule"),
    };
    (text!(title), text!(rule))
}

fn add_events(board: &mut SpaceTime, burst: &Burst, context: &SceneContext<'_>) {
    // Several events of one node can have the same time, but each needs its own position.
    let mut next_free: Vec<Nanos> = vec![0; board.lanes.len()];
    for &LaneEvent { lane, time, event } in &burst.events {
        let (at, name) = (time.max(next_free[lane]), context.name(lane as u32));
        let point = |id: MessageId| space_time::Event::new(lane, at).hue(id.hue()).label(id.to_string());
        match event {
            Event::Broadcast(id, content) => {
                let prefix = format!("{id}-");
                let departures = board
                    .arrows
                    .iter_mut()
                    .filter(|it| it.from == LanePoint { lane, position: time } && it.id.starts_with(&prefix));
                departures.for_each(|arrow| arrow.from.position = at);
                board.events.push(
                    point(id).symbol(Symbol::Diamond).label(broadcast_label(id, content)).id(id.to_string()),
                );
            }
            Event::Hold(id, _) => {
                // A sender's own message waits from its diamond on, which may have moved past other events.
                let diamond =
                    board.events.iter().find(|event| event.lane == lane && event.id == id.to_string());
                let wait =
                    Wait::new(lane, diamond.map_or(time, |event| event.at.max(time)), context.now().max(at))
                        .hue(id.hue())
                        .id(format!("{id}-held-{name}"));
                board.waits.push(wait.label(text!("scene-broadcast-holds", message = id)));
                continue;
            }
            // The diamond also stands for the sender's own delivery, if that is immediate.
            Event::Deliver(id)
                if at > time && board.events.last().is_some_and(|last| last.id == id.to_string()) =>
            {
                continue;
            }
            Event::Deliver(id) => {
                let wait_id = format!("{id}-held-{name}");
                board.waits.iter_mut().filter(|wait| wait.id == wait_id).for_each(|wait| wait.to = at);
                let tone = if burst.skipped_cause(lane, id).is_some() { Tone::Bad } else { Tone::Normal };
                board.events.push(point(id).tone(tone).id(format!("{id}-at-{name}")));
            }
        }
        next_free[lane] = at + 1;
    }
}

fn broadcast_label(id: MessageId, content: Content) -> String {
    match content {
        Content::Statement => id.to_string(),
        Content::Question => text!("scene-broadcast-question", message = id),
        Content::Answer(_) => text!("scene-broadcast-answer", message = id),
    }
}

fn legend(mode: Mode, board: &SpaceTime) -> Vec<(Sample, String)> {
    let dashed =
        if mode.relays() { "scene-broadcast-legend-relay" } else { "scene-broadcast-legend-timestamp" };
    diagram::legend(&[
        LegendEntry {
            is_needed: true,
            sample: Sample::Event(Symbol::Diamond, 0, Tone::Normal),
            message: "scene-broadcast-legend-broadcast",
        },
        LegendEntry {
            is_needed: true,
            sample: Sample::Event(Symbol::Dot, 0, Tone::Normal),
            message: "scene-broadcast-legend-delivery",
        },
        LegendEntry {
            is_needed: !matches!(mode, Mode::BestEffort | Mode::Reliable),
            sample: Sample::Wait(0, Tone::Normal),
            message: "scene-broadcast-legend-held",
        },
        LegendEntry {
            is_needed: mode != Mode::BestEffort,
            sample: Sample::Arrow(Line::Dashed, 0, Tone::Normal),
            message: dashed,
        },
        LegendEntry {
            is_needed: board.arrows.iter().any(|arrow| arrow.delivery == Delivery::Lost),
            sample: Sample::Lost,
            message: "scene-broadcast-legend-lost",
        },
    ])
}
