//! The scene: the messengers of the current round, what each general knows, and what he decides.
//!
//! Stories can spotlight nodes, the messengers (`plan`, `ack-1`, `ack-2` and so on) and a decision (`n1-decides`).

use netsplit_parts::process::diagram;
use netsplit_sim::node::Message as _;
use netsplit_sim::scene::space_time::{Arrow, Event, Lane, LanePoint, Line, Sample, SpaceTime, Symbol};
use netsplit_sim::scene::{Counter, Header, Note, Scene, SceneContext, Tone};
use netsplit_sim::text;

use crate::general::{General, Message, Messenger};
use crate::journal::{Entry, Metrics, has_attacked};

pub(crate) fn build(generals: &[General], context: &SceneContext<'_>) -> Scene {
    // The board follows n1, unless he is sitting out a round that n2 has begun since.
    let [first, second] = [0, 1].map(|node| &*generals[node].journal);
    let is_absent = !context.is_running(0) || generals[0].round != first.round;
    let reference =
        if is_absent && second.round_start > first.round_start { &generals[1] } else { &generals[0] };
    let start = reference.journal.round_start;
    let rule = if reference.config.acknowledgments == 0 {
        "scene-two-generals-rule-always"
    } else {
        "scene-two-generals-rule-chain"
    };
    let mut board = SpaceTime::new(text!("scene-two-generals-board"), start, start + 1)
        .subtitle(text!("scene-two-generals-round", round = reference.journal.round.max(1)))
        .explanation(text!(rule));
    for general in generals {
        let header = Header::node(general.me.0).note(text!("scene-two-generals-general"));
        board.lanes.push(Lane::new(header).note(doubt(general, context)));
        add_entries(&mut board, general, &generals[general.peer().index()], context);
    }
    board.legend = vec![
        (Sample::Arrow(Line::Normal, 0, Tone::Normal), text!("scene-two-generals-legend-messenger")),
        (Sample::Lost, text!("scene-two-generals-legend-captured")),
        (Sample::Event(Symbol::Square, 0, Tone::Normal), text!("scene-two-generals-legend-decision")),
    ];

    let metrics = Metrics::of(generals, &[context.is_up(0), context.is_up(1)]);
    let mut scene = diagram::scene(board, context);
    scene.counters = vec![
        Counter::count(text!("scene-two-generals-joint"), metrics.joint_attacks as u64),
        Counter::problem(text!("scene-two-generals-lone"), metrics.lone_attacks as u64, Tone::Bad),
        Counter::count(text!("scene-two-generals-none"), metrics.no_attacks as u64),
    ];
    scene
}

fn add_entries(board: &mut SpaceTime, general: &General, peer: &General, context: &SceneContext<'_>) {
    let (lane, start) = (general.me.index(), board.from);
    for &(at, entry) in general.journal.entries.iter().filter(|(at, _)| *at >= start) {
        let event = Event::new(lane, at).hue(general.me.0 + 1);
        match entry {
            Entry::Sent(messenger) => {
                let is_arrival = |entry: &Entry| matches!(entry, Entry::Arrived(other) if *other == messenger && *other.sent_at == at);
                if !peer.journal.entries.iter().any(|(_, entry)| is_arrival(entry)) {
                    let kind = Message::from(messenger).kind();
                    add_arrow(
                        board,
                        diagram::pending_arrow(general.me, peer.me, at, kind, context),
                        messenger,
                    );
                }
                board.events.push(event.symbol(Symbol::SmallDot));
            }
            Entry::Arrived(messenger) => add_arrow(
                board,
                Arrow::new(
                    LanePoint { lane: peer.me.index(), position: *messenger.sent_at },
                    LanePoint { lane, position: at },
                ),
                messenger,
            ),
            Entry::Learned(step) => {
                board.events.push(event.label(knowledge(general, step, context)).id(step_id(step)))
            }
            Entry::Decided { round, attacks } => {
                let (label, tone) = match has_attacked(peer, context.is_up(peer.me.0), round) {
                    _ if !attacks => ("scene-two-generals-stays", Tone::Normal),
                    Some(false) => ("scene-two-generals-attacks-alone", Tone::Bad),
                    _ => ("scene-two-generals-attacks", Tone::Good),
                };
                let event = Event::new(lane, at).symbol(Symbol::Square).label(text!(label)).tone(tone);
                board.events.push(event.id(format!("{}-decides", context.name(general.me.0))));
            }
        }
    }
}

fn step_id(step: u32) -> String {
    if step == 0 { "plan".to_owned() } else { format!("ack-{step}") }
}

/// Adds a messenger's arrow. Only one messenger of each step gets a label.
fn add_arrow(board: &mut SpaceTime, arrow: Arrow, Messenger { step, round, .. }: Messenger) {
    let id = step_id(step);
    let label = match step {
        _ if arrow.from.position < board.from => text!("scene-two-generals-late", round = round),
        _ if board.arrows.iter().any(|other| other.id == id) => String::new(),
        0 => text!("scene-two-generals-plan"),
        _ => text!("scene-two-generals-ack", step = step),
    };
    let hue = arrow.from.lane as u32 + 1;
    board.arrows.push(arrow.hue(hue).label(label).id(id));
}

/// Says what a general knows once this step has arrived.
fn knowledge(general: &General, step: u32, context: &SceneContext<'_>) -> String {
    let (node, peer) = (context.name(general.me.0), context.name(general.peer().0));
    match step {
        0 => text!("scene-two-generals-knows-plan"),
        1 => text!("scene-two-generals-knows-once", peer = peer),
        2 => text!("scene-two-generals-knows-twice", peer = peer, node = node),
        _ => text!("scene-two-generals-knows-ack", step = step - 1),
    }
}

/// Says what a general does not know.
fn doubt(general: &General, context: &SceneContext<'_>) -> Note {
    let text = match general.sent {
        _ if !context.is_up(general.me.0) => return Note::default(),
        None if general.me.0 == 0 => return Note::default(),
        _ if general.received > general.sent => {
            return text!("scene-two-generals-peer-unsure", peer = context.name(general.peer().0)).into();
        }
        None => text!("scene-two-generals-unaware"),
        Some(0) => text!("scene-two-generals-unsure-plan"),
        Some(step) => text!("scene-two-generals-unsure-ack", step = step),
    };
    Note::new(text, Tone::Warning)
}
