//! A node's details in the inspector, its sentences in the event log, and the metrics.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::process::Host;
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use crate::account::{Account, Event, Recording};

measures! {
    /// Sums over all accounts.
    pub(crate) struct Metrics {
        recorded_total: gauge().in_chart("money"),
        balances: gauge().in_chart("money"),
        snapshots_completed: total(),
        markers: total(),
    }
}

impl Metrics {
    pub(crate) fn of(hosts: &[Host<Account>]) -> Self {
        let totals = (1..=latest_snapshot(hosts)).filter_map(|snapshot| completed_total(hosts, snapshot));
        Self {
            recorded_total: totals.clone().next_back().map_or(f64::NAN, f64::from),
            balances: hosts.iter().map(|host| f64::from(host.process().balance)).sum(),
            snapshots_completed: totals.count() as f64,
            markers: hosts
                .iter()
                .map(|host| (host.sent_count() - host.process().transfer_count) as f64)
                .sum(),
        }
    }
}

pub(crate) fn latest_snapshot(hosts: &[Host<Account>]) -> u32 {
    hosts.iter().map(|host| host.process().latest_snapshot()).fold(0, u32::max)
}

/// Returns the money in a snapshot, if all of its markers have arrived.
pub(crate) fn completed_total(hosts: &[Host<Account>], snapshot: u32) -> Option<u32> {
    let recordings = hosts.iter().map(|host| host.process().recording(snapshot));
    recordings.map(|recording| recording.filter(|it| it.open_channels() == 0).map(Recording::total)).sum()
}

pub(crate) fn node(account: &Account, detail: Detail) -> NodeView {
    let recording = account.recording(account.latest_snapshot());
    let is_recording = recording.is_some_and(|recording| recording.open_channels() > 0);
    let mut view = NodeView::new(
        Body::Ring,
        if is_recording { "role-snapshots-recording" } else { "role-snapshots-account" },
    );
    if detail == Detail::Dot {
        return view;
    }
    view.caption = account.balance.to_string();
    view.items.push(Item::fact("snapshots-balance", account.balance.to_string()));
    if let Some(recording) = recording {
        view.items.extend([
            Item::fact("snapshots-latest", account.latest_snapshot().to_string()),
            Item::fact("snapshots-recorded-balance", recording.balance.to_string()),
            Item::fact("snapshots-recorded-channels", (recording.total() - recording.balance).to_string()),
            Item::fact("snapshots-open-channels", recording.open_channels().to_string()),
        ]);
    }
    view
}

pub(crate) fn describe(event: Event) -> Text {
    match event {
        Event::Pay { to, amount } => Text::new("snapshots-pays").with("node", to).with("amount", amount),
        Event::Refuse { amount, balance } => {
            Text::new("snapshots-refuses").with("amount", amount).with("balance", balance)
        }
        Event::Receive { from, transfer, .. } => {
            Text::new("snapshots-receives").with("node", from).with("amount", transfer.amount)
        }
        Event::RecordBalance { snapshot, balance, marker_from } => {
            let text = marker_from.map_or(Text::new("snapshots-starts"), |from| {
                Text::new("snapshots-joins").with("node", from)
            });
            text.with("snapshot", snapshot).with("balance", balance)
        }
        Event::RecordTransfer { snapshot, from, amount } => Text::new("snapshots-records-transfer")
            .with("snapshot", snapshot)
            .with("node", from)
            .with("amount", amount),
        Event::Finish { snapshot, total } => {
            Text::new("snapshots-finishes").with("snapshot", snapshot).with("amount", total)
        }
    }
}
