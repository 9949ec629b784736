//! The diagram's selected event: its causes and effects, and the ways to move to another one.

use netsplit_lab::present::causality::{self, CausalStep};
use netsplit_lab::present::spacetime::{EventDot, MessageArrow};
use netsplit_lab::{Experiment, NO_EVENT, NO_NODE};

use super::focus::{Focus, exchange_start};
use super::model::{CURSOR_FRACTION, Diagram, MAX_WINDOW_NS, MIN_WINDOW_NS};

/// The distance by which a click may miss an event, in CSS pixels.
const HIT_TOLERANCE: f64 = 14.0;
/// The number of events that are listed as effects of the selected one.
const MAX_EFFECTS: usize = 8;
/// The longest cycle that is recognized in a causal chain. A heartbeat's round trip takes four steps.
const MAX_CYCLE_LEN: usize = 6;

impl Diagram {
    pub fn selected_event(&self) -> Option<u64> {
        self.causal_past.as_ref().map(|past| past.event)
    }

    /// Returns the selected event's step in its causal chain.
    pub fn selected_step(&self) -> Option<&CausalStep> {
        let past = self.causal_past.as_ref()?;
        past.chain.iter().find(|step| step.event == past.event)
    }

    /// Returns the message that arrived in the selected event.
    pub fn selected_arrival(&self) -> Option<&MessageArrow> {
        let event = self.selected_event()?;
        self.data.arrows.iter().find(|arrow| arrow.event == event && arrow.from != arrow.to)
    }

    /// Selects an event, and finds its causes and effects. Centers the window on the event if it is not visible.
    pub fn select_event(&mut self, experiment: &Experiment, event: u64) {
        if self.dot_index(event).is_none()
            && let Some(step) = causality::causal_chain(experiment, event, 1).pop()
            && !(self.window_start..=self.window_end()).contains(&step.time)
        {
            self.window_start = step.time.saturating_sub(self.window_length / 2);
            self.build_now(experiment);
        }
        self.reason.clear();
        // Search back to the start of the window, but not beyond the lookback limit.
        let lookback = causality::DEFAULT_LOOKBACK_EVENTS as usize;
        let first = self.dot_index(event).map(|index| self.data.events[index.saturating_sub(lookback)].event);
        self.causal_past = causality::causal_past(experiment, event, first.unwrap_or(event));
        self.effects = causality::describe_events(experiment, &self.effects_of(event));
        self.refocus(experiment);
    }

    /// Returns the first events in the window that an event caused, directly or through others.
    fn effects_of(&self, event: u64) -> Vec<u64> {
        let mut effects = Vec::new();
        for dot in self.data.events.iter().filter(|dot| dot.node != NO_NODE) {
            if effects.len() < MAX_EFFECTS && (dot.cause == event || effects.contains(&dot.cause)) {
                effects.push(dot.event);
            }
        }
        effects
    }

    pub(super) fn clear_selection(&mut self, experiment: &Experiment) {
        self.causal_past = None;
        self.refocus(experiment);
    }

    /// Selects an event, and fits the window to the exchange of messages that led to it.
    pub fn open_on(&mut self, experiment: &Experiment, event: u64) {
        self.follow_cursor(experiment);
        let chain = causality::causal_chain(experiment, event, causality::MAX_CHAIN_STEPS);
        if let Some(start) = exchange_start(&chain)
            && let Some(last) = chain.last()
            && start < last.time
        {
            self.window_length = ((last.time - start) * 8 / 5).clamp(MIN_WINDOW_NS, MAX_WINDOW_NS);
            self.window_start =
                last.time.saturating_sub((self.window_length as f64 * CURSOR_FRACTION) as u64);
        }
        self.build_now(experiment);
        self.select_event(experiment, event);
        // "Show earlier causes" brings back the steps before that exchange.
        if let Some((past, start)) = self.causal_past.as_mut().zip(exchange_start(&chain)) {
            past.chain.retain(|step| step.time >= start);
            past.older = past.chain.first().map_or(NO_EVENT, |step| step.cause);
        }
        self.refocus(experiment);
    }

    /// Chooses the events to draw, after the data or the selection has changed.
    pub(super) fn refocus(&mut self, experiment: &Experiment) {
        let is_in_view = |step: &CausalStep| (self.window_start..=self.window_end()).contains(&step.time);
        self.focus = match self.causal_past.as_ref().filter(|past| past.chain.iter().any(is_in_view)) {
            _ if self.shows_all => None,
            Some(past) => Some(Focus::on_steps(past.chain.iter().chain(&self.effects))),
            None => Focus::without_background(&self.data, experiment),
        };
        self.version.data += 1;
        self.needs_redraw = true;
    }

    pub fn shows_event(&self, event: u64) -> bool {
        self.focus.as_ref().is_none_or(|focus| focus.has_event(event))
    }

    /// Prepends the next batch of older causes to the chain.
    pub(super) fn load_older_causes(&mut self, experiment: &Experiment) {
        let Some(past) = self.causal_past.as_mut() else { return };
        let mut chain = causality::causal_chain(experiment, past.older, causality::MAX_CHAIN_STEPS);
        // `older` is the event from which the next batch continues.
        past.older = chain.first().map_or(NO_EVENT, |step| step.cause);
        chain.append(&mut past.chain);
        past.chain = chain;
        self.refocus(experiment);
    }

    /// Finds an event in the data. Each instance numbers its own events, so the numbers are not in ascending order.
    fn dot_index(&self, event: u64) -> Option<usize> {
        self.data.events.iter().position(|dot| dot.event == event)
    }

    pub(super) fn find_dot(&self, event: u64) -> Option<&EventDot> {
        self.data.events.get(self.dot_index(event)?)
    }

    /// Returns the starting point for the arrow keys: the selected event, or the last one up to the cursor.
    fn navigation_origin(&self) -> Option<&EventDot> {
        if let Some(event) = self.selected_event() {
            return self.find_dot(event);
        }
        let past_count = self.data.events.partition_point(|dot| dot.time <= self.cursor);
        self.data.events[..past_count].iter().rev().find(|dot| dot.node != NO_NODE)
    }

    /// Returns the next or previous event in the selected event's lane. Without a selection, returns the last
    /// event up to the cursor.
    pub(super) fn next_on_lane(&self, forward: bool) -> Option<u64> {
        let origin = self.navigation_origin()?;
        let Some(past) = &self.causal_past else { return Some(origin.event) };
        let in_same_lane = |dot: &&EventDot| dot.node == origin.node;
        let index = self.dot_index(origin.event)?;
        if forward {
            return Some(self.data.events.get(index + 1..)?.iter().find(in_same_lane)?.event);
        }
        // Before the window, only the event's causes are known.
        let cause = || Some(past.chain.iter().rev().skip(1).find(|step| step.node == origin.node)?.event);
        self.data.events[..index].iter().rev().find(in_same_lane).map(|dot| dot.event).or_else(cause)
    }

    /// Going forward, returns the arrival of a message that the event sent, or else any event that it caused.
    /// Going backward, returns its cause.
    pub(super) fn other_end_of_message(&self, forward: bool) -> Option<u64> {
        let origin = self.navigation_origin()?;
        if !forward {
            return Some(origin.cause).filter(|cause| *cause != NO_EVENT);
        }
        // An arrow leads from `cause`, the sending event, to `event`, the arrival.
        let delivered =
            self.data.arrows.iter().find(|arrow| arrow.cause == origin.event && arrow.event != NO_EVENT);
        let any_effect =
            || self.data.events.iter().find(|dot| dot.cause == origin.event).map(|dot| dot.event);
        delivered.map(|arrow| arrow.event).or_else(any_effect)
    }

    /// Returns the event at a point on a canvas of the given size.
    pub(super) fn event_at(&self, x: f64, y: f64, size: (f64, f64)) -> Option<u64> {
        let projection = self.projection(size);
        let distance_squared = |dot: &&EventDot| {
            let (dx, dy) = (projection.x(dot.time) - x, projection.y(dot.node) - y);
            dx * dx + dy * dy
        };
        let dots = self.data.events.iter().filter(|dot| dot.node != NO_NODE && self.shows_event(dot.event));
        let nearest = dots.min_by(|a, b| distance_squared(a).total_cmp(&distance_squared(b)))?;
        (distance_squared(&nearest) <= HIT_TOLERANCE * HIT_TOLERANCE).then_some(nearest.event)
    }
}

/// Consecutive steps of a causal chain, together with their immediate repetitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CauseGroup {
    /// The index of the first step in the chain.
    pub start: usize,
    pub len: usize,
    /// How many more times the same steps follow.
    pub repeats: usize,
}

/// Splits a causal chain into groups, folding any cycle of steps that occurs at least three times in a row, as
/// heartbeats do. The last step is the selected event, and is never folded.
pub fn group_repeated_causes(chain: &[CausalStep]) -> Vec<CauseGroup> {
    let last = chain.len().saturating_sub(1);
    let mut groups = Vec::new();
    let mut start = 0;
    while start < chain.len() {
        let cycle_of = |len: usize| {
            // Count the consecutive steps that recur `len` steps later. Every `len` of them are one repeat.
            let recurs =
                |&index: &usize| index + len < last && chain[index].is_repetition_of(&chain[index + len]);
            CauseGroup { start, len, repeats: (start..).take_while(recurs).count() / len }
        };
        let shortest_cycle = (1..=MAX_CYCLE_LEN).map(cycle_of).find(|group| group.repeats > 1);
        let group = shortest_cycle.unwrap_or(CauseGroup { start, len: 1, repeats: 0 });
        groups.push(group);
        start += group.len * (group.repeats + 1);
    }
    groups
}
