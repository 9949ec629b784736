//! Chooses the events that the diagram shows until the user asks for all of them.
//!
//! With a selected event in view, those are its causes and effects. Otherwise they are all but the heartbeats, the
//! gossip and the timers that do nothing else.

use netsplit_lab::catalog::ids::EventKind;
use netsplit_lab::present::causality::CausalStep;
use netsplit_lab::present::spacetime::{MessageArrow, SpaceTime};
use netsplit_lab::{Experiment, NO_EVENT, Nanos, small};

/// The part of a diagram that is drawn.
pub struct Focus {
    /// In ascending order.
    events: Vec<u64>,
    /// The nodes and times of those events, by which the messages that are still in flight are matched.
    sends: Vec<(u32, u64)>,
    /// The legend indices of the kinds of message that are hidden even if a visible event sends them.
    hidden_kinds: Vec<u8>,
    /// Whether the events are the causes and effects of one event.
    pub is_causal: bool,
}

impl Focus {
    pub fn on_steps<'a>(steps: impl Iterator<Item = &'a CausalStep>) -> Self {
        let (mut events, sends): (Vec<u64>, _) =
            steps.map(|step| (step.event, (step.node, step.time))).unzip();
        small::sort_by_key(&mut events, |event| *event);
        Self { events, sends, hidden_kinds: Vec::new(), is_causal: true }
    }

    /// Returns `None` if nothing but background traffic happens.
    pub fn without_background(data: &SpaceTime, experiment: &Experiment) -> Option<Self> {
        let kinds = (0..=u8::MAX).zip(experiment.instance().algorithm().messages);
        let hidden_kinds: Vec<u8> =
            kinds.filter(|(_, kind)| kind.is_heartbeat).map(|(index, _)| index).collect();
        let is_background = |arrow: &&MessageArrow| hidden_kinds.contains(&arrow.kind);
        let mut heartbeats: Vec<&MessageArrow> = data.arrows.iter().filter(is_background).collect();
        small::sort_by_key(&mut heartbeats, |arrow| arrow.event);
        let is_reply = |arrow: &MessageArrow| {
            let request = heartbeats.binary_search_by_key(&arrow.cause, |heartbeat| heartbeat.event);
            request.is_ok_and(|index| heartbeats[index].from == arrow.to)
        };
        let arrows = data.arrows.iter().filter(|arrow| !is_background(arrow) && !is_reply(arrow));
        let mut events: Vec<u64> = arrows.flat_map(|arrow| [arrow.cause, arrow.event]).collect();
        small::sort_by_key(&mut events, |event| *event);
        (!events.is_empty()).then_some(Self { events, sends: Vec::new(), hidden_kinds, is_causal: false })
    }

    pub fn has_event(&self, event: u64) -> bool {
        self.events.binary_search(&event).is_ok()
    }

    pub fn has_arrow(&self, arrow: &MessageArrow) -> bool {
        let arrives = arrow.event != NO_EVENT && self.has_event(arrow.event);
        (arrives || self.has_event(arrow.cause) || self.sends.contains(&(arrow.from, arrow.sent)))
            && !self.hidden_kinds.contains(&arrow.kind)
    }
}

/// Returns the time at which the exchange that ends a causal chain began. That is the previous timer at the same node
/// or, without one, the last timer but one, because a node may have waited in the middle of the exchange.
pub fn exchange_start(chain: &[CausalStep]) -> Option<Nanos> {
    let (last, earlier) = chain.split_last()?;
    let is_earlier_timer =
        |step: &&CausalStep| step.event_kind() == Some(EventKind::Timer) && step.time < last.time;
    let timers = || earlier.iter().rev().filter(is_earlier_timer);
    Some(timers().find(|step| step.node == last.node).or(timers().nth(1)).or(earlier.first())?.time)
}
