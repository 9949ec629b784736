//! Views of a Paxos replica, which a host extends with its own state.
//!
//! The *host* is the node that embeds the replica. Strings such as `"role-leader"` are Fluent ids. A *fact*
//! is a labeled value in the view, and a *hue* is an index into the color palette.

use netsplit_sim::history::{Conditional, Function};
use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Body, Cell, Detail, Item, Mark, NodeView, StoredData, TableRow, localized};

use super::message::{Ballot, CHOSEN, Command, Value, ballot_name, round_of};
use super::replica::{Replica, Role};
use crate::names;
use crate::store::{Applied, Store};

const VISIBLE_SLOTS: u64 = 8;

/// Returns a fact with the number of writes that a full disk is blocking, or `None` if there are none.
pub fn refused_writes_fact(count: usize) -> Option<Item> {
    (count > 0).then(|| Item::fact("paxos-refused-writes", count.to_string()))
}

/// Formats a ballot as the value of a fact. Unlike [`ballot_name`], it localizes the "none" of ballot 0.
pub fn ballot_label(ballot: Ballot) -> String {
    if ballot == 0 { localized("phrase-none", &[]) } else { ballot_name(ballot) }
}

/// Describes a replica's role, election timer and most recent slots.
pub fn log_view(replica: &Replica, status: &NodeStatus, detail: Detail) -> NodeView {
    let (role, mark) = match replica.role {
        Role::Follower => ("role-acceptor", Mark::None),
        Role::Preparing => ("role-proposer", Mark::Candidate),
        Role::Leading => ("role-leader", Mark::Leader),
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = mark;
    view.hue = round_of(replica.promised) as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match replica.promised {
        0 => localized("phrase-no-ballot", &[]),
        ballot => localized("phrase-ballot", &[("ballot", &ballot_name(ballot))]),
    };
    let (timer_started, timeout) = replica.armed_election_timer;
    if status.up && replica.role != Role::Leading && timeout > 0 {
        let remaining = timeout.saturating_sub(status.elapsed.saturating_sub(timer_started));
        view.items.push(Item::Timer { label: "paxos-timer", remaining, total: timeout });
    }
    let last = replica.accepted.keys().last().copied().unwrap_or(0).max(replica.decided());
    let visible_slots = (last + 1).saturating_sub(VISIBLE_SLOTS).max(1)..=last;
    let cells = visible_slots.clone().map(|slot| {
        let Some((ballot, value)) = slot_value(replica, slot) else {
            return Cell { label: "–".to_owned(), hue: 0, solid: false };
        };
        let round = round_of(value.origin);
        let label = if value.command == Command::Noop { "×".to_owned() } else { round.to_string() };
        Cell { label, hue: round as u32, solid: ballot == CHOSEN }
    });
    view.items.push(Item::Cells { label: "paxos-log", cells: cells.collect() });
    view.items.push(Item::fact(
        "paxos-decided",
        localized("phrase-part-of-total", &[("part", &replica.decided()), ("total", &last)]),
    ));
    if detail == Detail::Full {
        view.items.push(Item::fact("paxos-promised", ballot_label(replica.promised)));
        if status.up {
            view.items.push(Item::fact("paxos-order-lost", replica.skipped_commands.to_string()));
            view.items.extend(refused_writes_fact(replica.refused_writes()));
        }
        let rows = visible_slots.filter_map(|slot| {
            let (ballot, value) = slot_value(replica, slot)?;
            let state = if ballot == CHOSEN { "chosen".to_owned() } else { ballot_name(ballot) };
            let with_state = |text: &str| format!("{text} ({state})");
            let description = match value.command {
                Command::Noop => with_state("no-op"),
                Command::Members(_) => with_state("other members"),
                Command::Client(_, operation) if operation.function == Function::Read => {
                    localized("phrase-read-key", &[("key", &with_state(&names::format_key(operation.key)))])
                }
                Command::Client(_, operation) => {
                    let key = names::format_key(operation.key);
                    with_state(&format!("{key} = {}", names::format_value(operation.value)))
                }
            };
            Some(TableRow { name: slot.to_string(), value: description, hue: round_of(value.origin) as u32 })
        });
        view.items.push(Item::Table { label: "paxos-log", rows: rows.collect() });
    }
    view
}

/// Returns the ballot and value that a replica has in `slot`. The ballot is [`CHOSEN`] if the slot is
/// decided.
pub fn slot_value(replica: &Replica, slot: u64) -> Option<(Ballot, Value)> {
    match replica.chosen.get(slot as usize - 1) {
        Some(value) => Some((CHOSEN, *value)),
        None => replica.accepted.get(&slot).copied(),
    }
}

/// Returns the writes that take effect when `values` are applied in order.
pub fn written_data(values: impl Iterator<Item = Value>) -> StoredData {
    let mut store = Store::default();
    let mut writes = Vec::new();
    for value in values {
        let Command::Client(client, operation) = value.command else { continue };
        let applied = store.apply(client.0, &operation);
        // `Fresh` excludes duplicates, and a compare-and-set answers 1 if it succeeded.
        if matches!(
            (operation.function, applied),
            (Function::Write, Applied::Fresh(_)) | (Function::Cas, Applied::Fresh(Conditional::APPLIED))
        ) {
            writes.push((operation.key, operation.value));
        }
    }
    StoredData::from_writes(writes)
}
