//! The scene: a space-time diagram of the latest transfers and the latest snapshot's cut, beside the recorded state.
//!
//! Stories can spotlight nodes, `cut`, `recorded`, a transfer (`n2-pays-n1`), a marker (`n2-marker-n1`), and the point at
//! which a node records its balance (`n1-records`).

mod table;

use netsplit_parts::process::diagram::{LaneEvent, LegendEntry};
use netsplit_parts::process::{Host, Process, diagram};
use netsplit_sim::scene::space_time::{
    self, Arrow, Button, Delivery, Lane, LanePoint, LaneSpan, Line, Region, Sample, SpaceTime, Symbol,
};
use netsplit_sim::scene::{Counter, Header, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::account::{Account, DEFAULT_AMOUNT, Event, Message, Transfer};
use crate::{MAX_NODES, OPENING_BALANCE, SNAPSHOT_ACTION, TRANSFER_ACTION, view};

const CUT_HUE: u32 = 2;
const MARKER_HUE: u32 = 5;
/// The offset that draws a transfer after a marker with the same time, which [`after_transfers`] has moved by 1.
const PAST_MARKER: u64 = 2;
/// The diagram covers this many transfers and recorded balances, and the rest of a cut that they belong to.
const MAX_STEPS: usize = 10;

/// The latest snapshot, and the events around it as `(lane, time, event)`.
struct History {
    snapshot: u32,
    events: Vec<LaneEvent<Event>>,
}

fn dollars(amount: u32) -> String {
    text!("scene-snapshots-dollars", amount = amount)
}

pub(crate) fn build(hosts: &[Host<Account>], context: &SceneContext<'_>) -> Scene {
    let history = History { snapshot: view::latest_snapshot(hosts), events: diagram::recent_events(hosts) };
    let start = history.start();
    let channels = if hosts[0].process().has_fifo_links() {
        "scene-snapshots-fifo"
    } else {
        "scene-snapshots-unordered"
    };
    let mut board = SpaceTime::new(text!("scene-snapshots-board"), start.saturating_sub(1), start + 1)
        .subtitle(text!(channels))
        .explanation(text!("scene-snapshots-rule"));
    for (node, host) in (0..).zip(hosts) {
        board.lanes.push(lane(node, host.process(), context));
        let balance = dollars(history.balance_before(start, node as usize, host.process()));
        board
            .events
            .push(space_time::Event::new(node as usize, board.from).symbol(Symbol::None).label(balance));
    }
    history.add_messages(&mut board, hosts, context);
    history.add_refusals(&mut board);
    history.add_cut(&mut board, hosts, context);
    board.table = Some(table::build(hosts, history.snapshot, context));
    board.legend = legend(&board);
    let mut scene = diagram::scene(board, context);
    scene.counters = counters(hosts, history.snapshot);
    scene
}

impl History {
    /// Iterates over the points of the cut, as `(lane, time, balance)`.
    fn cut(&self) -> impl Iterator<Item = (usize, Nanos, u32)> {
        self.events.iter().filter_map(|entry| match *entry {
            LaneEvent { lane, time: at, event: Event::RecordBalance { snapshot, balance, .. } }
                if snapshot == self.snapshot =>
            {
                Some((lane, at, balance))
            }
            _ => None,
        })
    }

    fn start(&self) -> Nanos {
        let steps = self.events.iter().rev().filter(|LaneEvent { event, .. }| {
            matches!(event, Event::Pay { .. } | Event::Refuse { .. } | Event::RecordBalance { .. })
        });
        let start = diagram::burst_start(steps.take(MAX_STEPS).map(|event| event.time));
        let cut = || self.cut().map(|(_, at, _)| at);
        if cut().any(|at| at >= start) { cut().fold(start, Nanos::min) } else { start }
    }

    fn balance_before(&self, time: Nanos, lane: usize, account: &Account) -> u32 {
        let later = self
            .events
            .iter()
            .rev()
            .filter(|LaneEvent { lane: node, time: at, .. }| *node == lane && *at >= time);
        later.fold(account.balance, |balance, LaneEvent { event, .. }| match event {
            Event::Pay { amount, .. } => balance + amount,
            Event::Receive { transfer, .. } => balance - transfer.amount,
            _ => balance,
        })
    }

    fn add_refusals(&self, board: &mut SpaceTime) {
        for &LaneEvent { lane, time: at, event } in &self.events {
            if let Event::Refuse { amount, balance } = event {
                let mark = space_time::Event::new(lane, at).symbol(Symbol::Ring).tone(Tone::Warning);
                let label = text!("scene-snapshots-refused", amount = amount);
                board.events.push(mark.label(label).detail(text!("scene-snapshots-has", amount = balance)));
            }
        }
    }

    fn add_cut(&self, board: &mut SpaceTime, hosts: &[Host<Account>], context: &SceneContext<'_>) {
        if self.cut().all(|(_, at, _)| at < board.from) {
            return;
        }
        let has_recorded = |host: &Host<Account>| host.process().recording(self.snapshot).is_some();
        let mut spans: Vec<_> = hosts
            .iter()
            .map(|host| LaneSpan { first: 0, last: if has_recorded(host) { 0 } else { u64::MAX } })
            .collect();
        for (lane, at, balance) in self.cut() {
            spans[lane].last = after_transfers(at);
            let event = space_time::Event::new(lane, after_transfers(at)).symbol(Symbol::Square).hue(CUT_HUE);
            board
                .events
                .push(event.label(dollars(balance)).id(format!("{}-records", context.name(lane as u32))));
        }
        let label = text!("scene-snapshots-inside", snapshot = self.snapshot);
        board.regions.push(Region::new(label, spans).hue(CUT_HUE).is_cut(true).id("cut"));
    }

    fn add_messages(&self, board: &mut SpaceTime, hosts: &[Host<Account>], context: &SceneContext<'_>) {
        let mut arrows = diagram::arrows(hosts, context, |at, message| match message {
            Message::Marker(snapshot) => *snapshot == self.snapshot && at >= board.from,
            // An earlier transfer may arrive within the diagram.
            Message::Transfer(_) => true,
        });
        if hosts[0].process().has_fifo_links() {
            keep_in_order(&mut arrows);
        }
        for (message, mut arrow) in arrows.into_iter().filter(|(_, arrow)| arrow.to.position > board.from) {
            let [from, to] = [arrow.from.lane, arrow.to.lane].map(|lane| context.name(lane as u32));
            let Message::Transfer(transfer) = message else {
                (arrow.from.position, arrow.to.position) =
                    (after_transfers(arrow.from.position), after_transfers(arrow.to.position));
                board.arrows.push(arrow.line(Line::Dashed).hue(MARKER_HUE).id(format!("{from}-marker-{to}")));
                continue;
            };
            let (tone, is_after_cut) = self.classify(transfer, &arrow);
            // A transfer can share its time with the marker before it, or with the receiver's point on the cut.
            let is_at_cut = self.cut().any(|(lane, position, _)| LanePoint { lane, position } == arrow.to);
            let is_sent_after_cut = *transfer.sent_after == self.snapshot;
            if is_sent_after_cut {
                arrow.from.position += PAST_MARKER;
            }
            if is_after_cut && (is_at_cut || is_sent_after_cut) {
                arrow.to.position += PAST_MARKER;
            }
            let line = if tone == Tone::Normal { Line::Normal } else { Line::Bold };
            board.events.push(
                space_time::Event::new(arrow.from.lane, arrow.from.position)
                    .symbol(Symbol::SmallDot)
                    .tone(tone),
            );
            board.arrows.push(
                arrow.line(line).tone(tone).label(dollars(transfer.amount)).id(format!("{from}-pays-{to}")),
            );
        }
    }

    /// Returns a transfer's tone, and whether it was received after the cut. The tone is a warning if the transfer is
    /// rightly recorded in its channel, and bad if the snapshot counts it twice or not at all.
    fn classify(&self, transfer: Transfer, arrow: &Arrow) -> (Tone, bool) {
        let on_arrival =
            self.events.iter().filter(|it| it.point() == arrow.to && arrow.delivery == Delivery::Arrived);
        let mut events = on_arrival.map(|event| event.event);
        let received_after = events.find_map(|event| match event {
            Event::Receive { from, transfer: other, received_after }
                if (from.index(), *other.sent_after) == (arrow.from.lane, *transfer.sent_after) =>
            {
                Some(received_after)
            }
            _ => None,
        });
        let Some(received_after) = received_after else { return (Tone::Normal, false) };
        let in_channel = matches!(events.next(), Some(Event::RecordTransfer { snapshot, .. }) if snapshot == self.snapshot);
        // The snapshot counts the money in the sender's balance, in the channel, or in the receiver's balance.
        let (at_sender, at_receiver) =
            (*transfer.sent_after == self.snapshot, received_after < self.snapshot);
        let tone = match (at_sender, in_channel, at_receiver) {
            (true, false, false) | (false, false, true) => Tone::Normal,
            (false, true, false) => Tone::Warning,
            _ => Tone::Bad,
        };
        (tone, !at_receiver)
    }
}

/// Makes each message that is still in flight head for a point after the earlier ones on its channel.
fn keep_in_order(arrows: &mut [(Message, Arrow)]) {
    let mut last_arrivals = [[0; MAX_NODES]; MAX_NODES];
    for (_, arrow) in arrows.iter_mut().filter(|(_, arrow)| matches!(arrow.delivery, Delivery::InFlight(_))) {
        let last = &mut last_arrivals[arrow.from.lane][arrow.to.lane];
        *last = arrow.to.position.max(*last + 2);
        arrow.to.position = *last;
    }
}

/// A FIFO channel can hand over a transfer and the marker behind it at the same time. This gives the marker its own position.
fn after_transfers(time: Nanos) -> u64 {
    time + 1
}

fn lane(node: u32, account: &Account, context: &SceneContext<'_>) -> Lane {
    let (name, to) = (context.name(node), context.name(account.neighbor(1).0));
    let pay = text!("scene-snapshots-pay-name", node = name, to = to, amount = DEFAULT_AMOUNT);
    Lane::new(Header::node(node)).buttons(vec![
        Button::new(text!("scene-snapshots-pay", to = to, amount = DEFAULT_AMOUNT), pay, TRANSFER_ACTION)
            .params(vec![("to", to.to_owned()), ("amount", DEFAULT_AMOUNT.to_string())]),
        Button::new(
            text!("scene-snapshots-start"),
            text!("scene-snapshots-start-name", node = name),
            SNAPSHOT_ACTION,
        ),
    ])
}

fn legend(board: &SpaceTime) -> Vec<(Sample, String)> {
    let has_tone = |tone| board.arrows.iter().any(|arrow| arrow.tone == tone);
    diagram::legend(&[
        LegendEntry {
            is_needed: true,
            sample: Sample::Event(Symbol::Square, CUT_HUE, Tone::Normal),
            message: "scene-snapshots-legend-records",
        },
        LegendEntry {
            is_needed: true,
            sample: Sample::Arrow(Line::Dashed, MARKER_HUE, Tone::Normal),
            message: "scene-snapshots-legend-marker",
        },
        LegendEntry {
            is_needed: has_tone(Tone::Bad),
            sample: Sample::Arrow(Line::Bold, 0, Tone::Bad),
            message: "scene-snapshots-legend-miscounted",
        },
        LegendEntry {
            is_needed: has_tone(Tone::Warning),
            sample: Sample::Arrow(Line::Bold, 0, Tone::Warning),
            message: "scene-snapshots-legend-channel",
        },
        LegendEntry {
            is_needed: true,
            sample: Sample::Arrow(Line::Normal, 0, Tone::Normal),
            message: "scene-snapshots-legend-transfer",
        },
        LegendEntry { is_needed: true, sample: Sample::Cut(CUT_HUE), message: "scene-snapshots-legend-cut" },
    ])
}

fn counters(hosts: &[Host<Account>], snapshot: u32) -> Vec<Counter> {
    let count = hosts.len() as u32;
    let balances: u32 = hosts.iter().map(|host| host.process().balance).sum();
    let recordings = hosts.iter().filter_map(|host| host.process().recording(snapshot));
    let markers: u32 = recordings.map(|recording| count - 1 - recording.open_channels()).sum();
    vec![
        Counter::new(text!("scene-snapshots-in-accounts"), dollars(balances)),
        Counter::new(
            text!("scene-snapshots-in-transit"),
            dollars((count * OPENING_BALANCE).saturating_sub(balances)),
        ),
        Counter::part(text!("scene-snapshots-markers"), markers.into(), (count * (count - 1)).into())
            .tone(Tone::Normal),
    ]
}
