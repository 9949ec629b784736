//! How a node of the log wants to be seen, whatever its host keeps.

use netsplit_sim::history::Function;
use netsplit_sim::node::Look;
use netsplit_sim::view::{Body, Cell, Data, Detail, Item, Mark, NodeView};

use super::core::{Core, Role};
use super::message::{CHOSEN, Command, Value, ballot_name};
use crate::store::{Applied, Store};
use crate::words;

/// Cells of the log shown.
const CELLS: u64 = 8;

/// Writes that a full disk refused, where there are any: nothing that is to follow them leaves the node.
#[must_use]
pub fn refused(count: usize) -> Option<Item> {
    (count > 0).then(|| Item::Fact("paxos-refused-writes", count.to_string()))
}

/// How a node of the log wants to be seen.
#[must_use]
pub fn log_view(core: &Core, look: &Look, detail: Detail) -> NodeView {
    let (role, mark) = match core.role {
        Role::Follower => ("role-acceptor", Mark::None),
        Role::Preparing => ("role-proposer", Mark::Candidate),
        Role::Leading => ("role-leader", Mark::Leader),
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = mark;
    view.hue = (core.promised >> 8) as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = format!("ballot {}", ballot_name(core.promised));
    if look.up && core.role != Role::Leading && core.armed.1 > 0 {
        let left = core.armed.1.saturating_sub(look.elapsed.saturating_sub(core.armed.0));
        view.items.push(Item::Timer("paxos-timer", left, core.armed.1));
    }
    let last = core.accepted.keys().last().copied().unwrap_or(0).max(core.decided());
    let at = |slot: u64| in_slot(core, slot);
    let shown = (last + 1).saturating_sub(CELLS).max(1)..=last;
    let cells = shown.clone().map(|slot| {
        let (ballot, label, hue) = at(slot).map_or((0, "–".to_owned(), 0), |(ballot, value)| {
            let noop = value.command == Command::Noop;
            let round = value.origin >> 8;
            (ballot, if noop { "×".to_owned() } else { round.to_string() }, round as u32)
        });
        Cell { label, hue, solid: ballot == CHOSEN }
    });
    view.items.push(Item::Cells("paxos-log", cells.collect()));
    view.items.push(Item::Fact("paxos-decided", format!("{} of {last}", core.decided())));
    if detail == Detail::Full {
        view.items.push(Item::Fact("paxos-promised", ballot_name(core.promised)));
        if look.up {
            view.items.push(Item::Fact("paxos-order-lost", core.order_lost.to_string()));
            view.items.extend(refused(core.refused()));
        }
        let rows = shown.filter_map(|slot| {
            let (ballot, value) = at(slot)?;
            let what = match value.command {
                Command::Noop => "no-op".to_owned(),
                Command::Members(_) => "other members".to_owned(),
                Command::Client(_, op) if op.function == Function::Read => {
                    format!("read {}", words::key(op.key))
                }
                Command::Client(_, op) => format!("{} = {}", words::key(op.key), words::value(op.value)),
            };
            let state = if ballot == CHOSEN { "chosen".to_owned() } else { ballot_name(ballot) };
            Some((slot.to_string(), format!("{what} ({state})"), (value.origin >> 8) as u32))
        });
        view.items.push(Item::Table("paxos-log", rows.collect()));
    }
    view
}

/// What a node has in a slot: the value that it knows to be chosen, or else what it has accepted, with its ballot.
#[must_use]
pub fn in_slot(core: &Core, slot: u64) -> Option<(u64, Value)> {
    match core.chosen.get(slot as usize - 1) {
        Some(value) => Some((CHOSEN, *value)),
        None => core.accepted.get(&slot).copied(),
    }
}

/// The writes that take effect when these values are applied in order.
pub fn written_data(values: impl Iterator<Item = Value>) -> Data {
    let mut store = Store::default();
    let mut writes = Vec::new();
    for value in values {
        let Command::Client(client, operation) = value.command else { continue };
        let applied = store.apply(client.0, &operation);
        if matches!(
            (operation.function, applied),
            (Function::Write, Applied::Fresh(_)) | (Function::Cas, Applied::Fresh(Some(1)))
        ) {
            writes.push((operation.key, operation.value));
        }
    }
    Data::of_writes(writes)
}
