//! Divides the diagram into the selected event's past, its future, and the events that are concurrent with it.

use std::cmp::Ordering;

use netsplit_sim::scene::space_time::{LaneSpan, Region, Sample, Symbol};
use netsplit_sim::scene::{Counter, SceneContext, SpaceTime, Tone};
use netsplit_sim::text;

use super::columns::{COLUMN, Placed};

/// How an event relates to the selected one.
struct Relation {
    order: Option<Ordering>,
    /// The id of its region.
    id: &'static str,
    /// The message ids for its region and for its events.
    heading: &'static str,
    label: &'static str,
    symbol: Symbol,
    hue: u32,
}

const RELATIONS: [Relation; 3] = [
    Relation {
        order: Some(Ordering::Less),
        id: "past",
        heading: "scene-logical-time-past",
        label: "scene-logical-time-before",
        symbol: Symbol::Dot,
        hue: 1,
    },
    Relation {
        order: None,
        id: "concurrent",
        heading: "scene-logical-time-concurrent",
        label: "scene-logical-time-concurrent",
        symbol: Symbol::Ring,
        hue: 0,
    },
    Relation {
        order: Some(Ordering::Greater),
        id: "future",
        heading: "scene-logical-time-future",
        label: "scene-logical-time-after",
        symbol: Symbol::Dot,
        hue: 3,
    },
];

/// Returns the user's selection. A moment whose subjects include a region selects the last event among them.
pub(crate) fn selected<'a>(events: &'a [Placed], context: &SceneContext<'_>) -> Option<&'a Placed> {
    let named = |name: &str| events.iter().find(|it| it.event.id.name() == name);
    let by_user = context.selected.and_then(named);
    let wants_regions = RELATIONS.iter().any(|relation| context.is_subject(relation.id));
    if by_user.is_some() || !wants_regions {
        return by_user;
    }
    context.subjects.iter().rev().find_map(|subject| named(subject))
}

/// Colors the diagram, whose events correspond to `events`. Returns a counter for each relation.
pub(crate) fn mark(diagram: &mut SpaceTime, events: &[Placed], selected: &Placed) -> Vec<Counter> {
    let edges: Vec<_> = (0..diagram.lanes.len()).map(|lane| edges(events, selected, lane)).collect();
    let mut counters = Vec::new();
    for (index, relation) in RELATIONS.iter().enumerate() {
        let mut count = 0;
        for (mark, placed) in diagram.events.iter_mut().zip(events) {
            mark.is_selected = placed.event.id == selected.event.id;
            if order(placed, selected) == relation.order {
                (mark.symbol, mark.hue) = (relation.symbol, relation.hue);
                count += 1;
            }
        }
        let spans =
            edges.iter().map(|edges| LaneSpan { first: edges[index], last: edges[index + 1] }).collect();
        diagram.regions.push(Region::new(text!(relation.heading), spans).id(relation.id).hue(relation.hue));
        diagram
            .legend
            .push((Sample::Event(relation.symbol, relation.hue, Tone::Normal), text!(relation.label)));
        counters.push(Counter::count(text!(relation.label), count));
    }
    counters
}

fn order(placed: &Placed, selected: &Placed) -> Option<Ordering> {
    placed.event.clocks.vector.partial_cmp(&selected.event.clocks.vector)
}

/// Returns the four positions that bound the three regions on a lane.
fn edges(events: &[Placed], selected: &Placed, lane: usize) -> [u64; 4] {
    if lane == selected.point().lane {
        return [0, selected.at, selected.at, u64::MAX];
    }
    let related = |wanted| {
        events.iter().filter(move |it| it.point().lane == lane && order(it, selected) == Some(wanted))
    };
    let past_end = related(Ordering::Less).next_back().map_or(0, |last| last.at + COLUMN / 2);
    let future_start = related(Ordering::Greater).next().map_or(u64::MAX, |first| first.at - COLUMN / 2);
    [0, past_end, future_start, u64::MAX]
}
