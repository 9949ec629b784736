//! Chooses the messages that a figure shows, and finds the values that they carry.

use netsplit_checker::{Call, Event};
use netsplit_protocols::parts::names;
use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::network::DirectedLink;
use netsplit_sim::time::Nanos;
use netsplit_sim::trace::Kind;
use netsplit_stage::InFlight;

use crate::present::frame::{Frame, FrameUpdate, LegendEntry, MessageFrame, update_frame};
use crate::present::stage::background_kinds;
use crate::run::experiment::Experiment;

const MAX_PARCELS: usize = 60;
/// With more messages than this, their values would cover each other.
const MAX_WITH_VALUES: usize = 4;
/// A message that would be on screen for less than this would only flicker (s).
const MIN_SECONDS: f64 = 0.06;
/// The progress at which a message stops if the network drops it, and if its receiver does not take it.
const MIDWAY: f64 = 0.45;
const AT_RECEIVER: f64 = 0.92;
/// The search for a message's cause looks at this many records of the trace.
const MAX_RECORDS: usize = 400;

pub(super) struct Parcels {
    pub legend: Vec<LegendEntry>,
    /// The indices of the kinds of message that are not shown.
    pub hidden: Vec<u8>,
    /// A frame of which only the messages are up to date.
    frame: Frame,
}

impl Parcels {
    /// Unless it `shows_all`, a figure hides the background traffic that its `text` does not mention.
    pub(super) fn new(run: &Experiment, shows_all: bool, text: &str) -> Self {
        // Without clients, the heartbeats are all that there is to see.
        let hides = !shows_all && run.instance().has_clients();
        let hidden = if hides { background_kinds(run, text) } else { Vec::new() };
        Self { legend: run.instance().legend(), hidden, frame: Frame::default() }
    }

    /// Returns the messages on screen, each with its progress and whether it is lost. A message that does not get through
    /// takes `delay` to show that.
    fn visible(
        &mut self,
        run: &Experiment,
        delay: Nanos,
    ) -> impl Iterator<Item = (&MessageFrame, f64, bool)> {
        update_frame(run, &mut self.frame, FrameUpdate { messages_only: true, message_ids: false });
        let now = run.now();
        let hidden = &self.hidden;
        self.frame.messages.iter().filter(|message| !hidden.contains(&message.kind)).filter_map(
            move |message| {
                let since = |time: u64| now.saturating_sub(time) as f64 / delay as f64;
                if message.lost && message.due > message.sent {
                    (since(message.due) < 0.6).then_some((message, AT_RECEIVER, true))
                } else if message.lost || message.is_blocked {
                    let progress = since(message.sent);
                    (progress < 1.0).then_some((message, progress.min(MIDWAY), progress > MIDWAY))
                } else {
                    let flight = message.due.saturating_sub(message.departed) as f64;
                    (now < message.due)
                        .then(|| (message, now.saturating_sub(message.departed) as f64 / flight, false))
                }
            },
        )
    }

    /// Returns the shortest latency among the messages on screen, if there are any.
    pub(super) fn shortest_flight(&mut self, run: &Experiment, delay: Nanos) -> Option<Nanos> {
        let flight = |message: &MessageFrame| {
            if message.lost || message.is_blocked { delay } else { message.due - message.departed }
        };
        self.visible(run, delay).map(|(message, ..)| flight(message)).min()
    }

    /// Returns the messages to draw at this `speed`.
    pub(super) fn list(&mut self, run: &Experiment, delay: u64, speed: f64) -> Vec<InFlight> {
        let is_slow_enough = |message: &MessageFrame| {
            message.due.saturating_sub(message.departed).max(delay) as f64 / 1e9 >= MIN_SECONDS * speed
        };
        let visible = self.visible(run, delay).filter(|(message, ..)| is_slow_enough(message));
        let visible: Vec<_> = visible
            .take(MAX_PARCELS)
            .map(|(it, progress, is_lost)| (it.clone(), progress, is_lost))
            .collect();
        let has_values = visible.len() <= MAX_WITH_VALUES;
        let parcel = |(message, progress, is_lost): (MessageFrame, f64, bool)| {
            let entry = self.legend.get(usize::from(message.kind))?;
            let kind = MessageKind::new("", entry.role(), entry.shape());
            let value = has_values.then(|| self.written_value(run, &message)).flatten().unwrap_or_default();
            let ends = DirectedLink::new(message.from, message.to);
            Some(InFlight { ends, sent: message.sent, progress, kind, name: String::new(), value, is_lost })
        };
        visible.into_iter().filter_map(parcel).collect()
    }

    /// Returns the write that a message passes on, such as "x = 4". A message's contents are private to its system, so this
    /// follows its causes back to a client, through messages that carry data.
    fn written_value(&self, run: &Experiment, message: &MessageFrame) -> Option<String> {
        let carries_data = |kind: u8| {
            let look = self.legend.get(usize::from(kind)).map(|entry| (entry.role(), entry.shape()));
            matches!(look, Some((Role::Client, Shape::Circle) | (Role::Append, Shape::Square)))
        };
        if !carries_data(message.kind) || run.has_nested_instances() {
            return None;
        }
        let trace = run.simulation.core().trace.iter().rev().take(MAX_RECORDS);
        let mut records = trace.filter(|record| record.kind != Kind::Lost);
        let mut record = records.find(|record| record.node == message.from && record.time == message.sent)?;
        let history = run.instance().history();
        loop {
            if let Some(latest) = history.prefix(record.event).last().filter(|it| it.event == record.event) {
                let Event::Invoke(Call::Write { key, value }) = latest.entry else { return None };
                let _names = run.use_names();
                // A short text has more room to move between the nodes.
                let key = if run.document().workload.keys > 1 {
                    names::format_key(key) + " = "
                } else {
                    String::new()
                };
                return (value != Call::DELETED).then(|| key + &names::format_value(value));
            }
            let is_relay = record.kind == Kind::Synced
                || (matches!(record.kind, Kind::Arrive | Kind::Served) && carries_data(record.label));
            let cause = is_relay.then(|| record.cause())?;
            record = records.find(|record| record.event == cause)?;
        }
    }
}
