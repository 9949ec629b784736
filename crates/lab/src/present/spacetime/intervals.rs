//! What nodes have for a time, for the space-time diagram: leases, locks, waits on purpose, and what a clock said where that
//! mattered.
//!
//! Whoever acted is looked at after each event, as the stage looks at it: a system shows such things with [`Item::Interval`],
//! [`Item::Lasting`] and [`Item::Clock`], and does nothing else for them. What is over by a node's own clock is looked for at
//! that instant as well. [`interval_layout`](crate::present::spacetime::interval_layout) says where all that is drawn.

use netsplit_sim::view::{Detail, Form, Item, Lasting, Text};
use netsplit_sim::{NodeId, Simulation};
use serde::Serialize;

use crate::catalog::ids::StringId;
use crate::i18n::text;

/// With more nodes than this nobody is looked at: their lines are too close to each other to have anything on them.
const NODES: usize = 40;

/// Something that a node had for a time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Interval {
    /// "lease", "lock", "wait".
    pub form: &'static str,
    /// What it was.
    pub label: String,
    /// Hue class.
    pub hue: u32,
    /// From (ns); the beginning of the part where it was there before.
    pub from: u64,
    /// To (ns); the end of the part where it goes on.
    pub to: u64,
    /// It was there before the part.
    pub before: bool,
    /// It goes on after the part.
    pub after: bool,
    /// When it was over by the node's own clock, where the node still had it afterwards (ns).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub over: Option<u64>,
}

impl Interval {
    /// The `form` field as an enum.
    #[must_use]
    pub fn form(&self) -> Form {
        Form::from_id(self.form).unwrap_or(Form::Lease)
    }
}

/// What a node's clock said of the time when a wait began or ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClockReading {
    /// When (ns).
    pub at: u64,
    /// By that clock it was not earlier (ns) …
    pub earliest: u64,
    /// … and not later (ns).
    pub latest: u64,
    /// The date for which the node waits (ns).
    pub date: u64,
    /// The wait is over.
    pub ends: bool,
}

impl ClockReading {
    /// Whether the date had surely passed.
    #[must_use]
    pub fn is_surely_past(&self) -> bool {
        self.earliest >= self.date
    }
}

/// What is there now.
struct Open {
    is: Lasting,
    span: Interval,
    /// When the node's own clock will have it end (ns); never where it has, or where that is not settled.
    ends: u64,
}

/// What one node had so far.
#[derive(Default)]
struct Own {
    open: Vec<Open>,
    spans: Vec<Interval>,
    readings: Vec<ClockReading>,
}

/// Looks at nodes while a part of the run is made again.
pub(crate) struct IntervalTracker(Vec<Own>);

impl IntervalTracker {
    pub(crate) fn new(nodes: usize) -> Self {
        let watched = if nodes > NODES { 0 } else { nodes };
        Self((0..watched).map(|_| Own::default()).collect())
    }

    /// Nobody is looked at.
    pub(crate) fn is_disabled(&self) -> bool {
        self.0.is_empty()
    }

    /// The next instant at which something is over by a node's own clock (ns).
    pub(crate) fn next_expiry(&self) -> u64 {
        self.0.iter().flat_map(|own| &own.open).map(|open| open.ends).min().unwrap_or(u64::MAX)
    }

    /// Looks at all nodes: the part begins, or a fault may have changed any of them.
    pub(crate) fn observe_all(&mut self, world: &dyn Simulation, begins: bool) {
        (0..self.0.len()).for_each(|node| self.observe(world, node, begins));
    }

    /// Looks at those of whom something is over now.
    pub(crate) fn observe_expired(&mut self, world: &dyn Simulation) {
        let now = world.core().now;
        for node in 0..self.0.len() {
            if self.0[node].open.iter().any(|open| open.ends <= now) {
                self.observe(world, node, false);
            }
        }
    }

    /// Looks at a node.
    pub(crate) fn observe(&mut self, world: &dyn Simulation, node: usize, begins: bool) {
        let Some(own) = self.0.get_mut(node) else { return };
        let (core, id) = (world.core(), NodeId(node as u32));
        let (now, clock) = (core.now, core.clock(id));
        let (mut shown, says) = if core.nodes[node].up { seen(world, id) } else { (Vec::new(), None) };
        let reading = |is: &Lasting, ends: bool| {
            let (date, (earliest, latest)) = (is.until.filter(|_| is.form == Form::Wait)?, says?);
            Some(ClockReading { at: now, earliest, latest, date, ends })
        };
        for mut open in std::mem::take(&mut own.open) {
            let Some(at) = shown.iter().position(|is| same(is, &open.is)) else {
                own.readings.extend(reading(&open.is, true));
                own.spans.push(Interval { to: now, ..open.span });
                continue;
            };
            open.is = shown.remove(at);
            open.ends = ends(&open.is, now, clock);
            let late = open.is.until.filter(|until| open.is.form != Form::Wait && *until <= clock);
            let over = late.map(|until| now.saturating_sub(clock - until).max(open.span.from));
            open.span.over = over.map(|over| open.span.over.unwrap_or(over));
            own.open.push(open);
        }
        for is in shown {
            own.readings.extend(reading(&is, false).filter(|_| !begins));
            let form = is.form.id();
            let label = text::render_text(&is.text, |node| core.meta[node as usize].name.clone());
            let span =
                Interval { form, label, hue: is.hue, from: now, before: begins, ..Interval::default() };
            own.open.push(Open { ends: ends(&is, now, clock), is, span });
        }
    }

    /// Of each node what it had in the part from one instant to another.
    pub(crate) fn finish(self, from: u64, to: u64) -> Vec<(Vec<Interval>, Vec<ClockReading>)> {
        let finish = |mut own: Own| {
            own.spans.extend(own.open.into_iter().map(|open| Interval { to, after: true, ..open.span }));
            own.spans.iter_mut().for_each(|span| span.from = span.from.max(from));
            (own.spans, own.readings)
        };
        self.0.into_iter().map(finish).collect()
    }
}

/// When something is over by the node's own clock, if that runs as time does (ns).
fn ends(is: &Lasting, now: u64, clock: u64) -> u64 {
    let until = is.until.filter(|until| is.form != Form::Wait && *until > clock);
    until.map_or(u64::MAX, |until| now.saturating_add(until - clock))
}

/// Whether both are the same, perhaps for longer now. A wait is for one date.
fn same(a: &Lasting, b: &Lasting) -> bool {
    (a.form, a.hue) == (b.form, b.hue) && a.text == b.text && (a.form != Form::Wait || a.until == b.until)
}

/// What a node shows of such things, and what its clock says.
fn seen(world: &dyn Simulation, id: NodeId) -> (Vec<Lasting>, Option<(u64, u64)>) {
    let view = world.observe(id, Detail::Card);
    let (mut shown, mut says) = (Vec::new(), None);
    for item in view.items {
        match item {
            Item::Clock(_, earliest, latest) => says = Some((earliest, latest)),
            Item::Interval(label, _, to) => {
                let text = Text::new(label);
                shown.push(Lasting { form: Form::Lease, text, hue: view.hue, until: Some(to) });
            }
            Item::Lasting(is) => shown.push(is),
            _ => {}
        }
    }
    (shown, says)
}
