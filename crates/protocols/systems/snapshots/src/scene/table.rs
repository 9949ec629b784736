//! The table of a snapshot's recorded state.

use netsplit_parts::process::Host;
use netsplit_sim::scene::space_time::SideTable;
use netsplit_sim::scene::{Chip, Fill, Note, SceneContext, Tone};
use netsplit_sim::text;

use super::dollars;
use crate::account::{Account, Recording};
use crate::{OPENING_BALANCE, view};

/// Channels get their own rows until the table has this many. One more row sums up the rest.
const MAX_ROWS: usize = 5;
const UNKNOWN: &str = "–";

pub(crate) fn build(hosts: &[Host<Account>], snapshot: u32, context: &SceneContext<'_>) -> SideTable {
    let recordings: Vec<_> = hosts.iter().map(|host| host.process().recording(snapshot)).collect();
    let mut rows = Vec::new();
    for (node, recording) in (0..).zip(&recordings) {
        let row = Chip::new(text!("scene-snapshots-node", node = context.name(node)));
        rows.push(match recording {
            Some(recording) => row.detail(dollars(recording.balance)),
            None => row.detail(UNKNOWN).fill(Fill::Pending),
        });
    }
    add_channels(&mut rows, &recordings, context);

    let total = view::completed_total(hosts, snapshot);
    let expected = hosts.len() as u32 * OPENING_BALANCE;
    let note = match total {
        None if snapshot == 0 => text!("scene-snapshots-none").into(),
        None => Note::new(text!("scene-snapshots-waiting"), Tone::Waiting),
        Some(total) if total == expected => Note::new(text!("scene-snapshots-same"), Tone::Good),
        Some(total) if total < expected => {
            Note::new(text!("scene-snapshots-missing", amount = expected - total), Tone::Bad)
        }
        Some(total) => Note::new(text!("scene-snapshots-extra", amount = total - expected), Tone::Bad),
    };
    let total = Chip::new(text!("scene-snapshots-total")).detail(total.map_or(UNKNOWN.to_owned(), dollars));
    SideTable::new(text!("scene-snapshots-recorded"), rows).total(total).note(note).id("recorded")
}

fn add_channels(rows: &mut Vec<Chip>, recordings: &[Option<&Recording>], context: &SceneContext<'_>) {
    let mut rest = 0;
    for (to, recording) in (0..).zip(recordings) {
        let amounts = recording.iter().flat_map(|recording| recording.channels);
        for (from, amount) in (0..).zip(amounts).filter(|(_, amount)| *amount > 0) {
            if rows.len() < MAX_ROWS {
                let label =
                    text!("scene-snapshots-channel", from = context.name(from), to = context.name(to));
                rows.push(Chip::new(label).detail(dollars(amount)).tone(Tone::Warning));
            } else {
                rest += amount;
            }
        }
    }
    let label = if rows.len() > recordings.len() {
        "scene-snapshots-other-channels"
    } else {
        "scene-snapshots-channels"
    };
    let has_started = recordings.iter().any(Option::is_some);
    let row = Chip::new(text!(label)).detail(if has_started { dollars(rest) } else { UNKNOWN.to_owned() });
    rows.push(if rest == 0 { row.fill(Fill::Faded) } else { row.tone(Tone::Warning) });
}
