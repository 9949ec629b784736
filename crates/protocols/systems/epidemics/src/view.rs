//! Site views, and metrics for the spread of the newest update.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{
    Body, ClusterView, Detail, Dot, Item as ViewItem, NodeView, StoredData, TableRow, localized,
};

use super::items::Item;
use super::message::VersionedValue;
use super::site::Site;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    pub(crate) struct Measured {
        /// The percentage of sites that have the newest update.
        told: gauge(),
        /// The percentage of sites that are spreading it.
        spreading: gauge(),
        /// The update copies sent per site, which is the paper's traffic m.
        copies: gauge(),
        /// Acknowledged writes that lost to an earlier write or to a concurrent one.
        dropped: gauge(),
    }
}

/// The hue of a site that has data.
pub(crate) const HAS_DATA_HUE: u32 = 5;

fn value(versioned: &VersionedValue) -> String {
    versioned.value.map_or_else(|| localized("phrase-deleted", &[]), names::format_value)
}

pub(super) fn site(site: &Site, status: &NodeStatus, detail: Detail) -> NodeView {
    let hot = site.items.values().filter(|item| item.hot.is_some()).count();
    let (role, dot) = if site.items.is_empty() {
        ("role-not-told", Dot::Faint)
    } else if site.just_received_rumor(status.elapsed) {
        ("role-just-told", Dot::Fresh)
    } else if hot > 0 {
        ("role-spreads", Dot::Full)
    } else {
        ("role-silent", Dot::Ring)
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.dot = dot;
    view.hue = if site.items.is_empty() { 0 } else { HAS_DATA_HUE };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match site.items.iter().next() {
        None => String::new(),
        Some((_, item)) if site.items.len() == 1 => value(&item.versioned),
        Some(_) => localized("phrase-keys", &[("number", &site.items.len())]),
    };
    if status.up {
        view.items.push(ViewItem::Fact { label: "epidemics-spreads", value: hot.to_string() });
        view.items.push(ViewItem::Fact { label: "epidemics-sent", value: site.sent.to_string() });
    }
    if detail == Detail::Full {
        let row = |(key, item): (&u64, &Item)| {
            let version = item.versioned.version;
            let [present_id, deleted_id] = match (item.dormant, item.hot) {
                (true, _) => ["phrase-version-dormant", "phrase-deleted-version-dormant"],
                (_, Some(_)) => ["phrase-version-hot", "phrase-deleted-version-hot"],
                _ => ["phrase-version", "phrase-deleted-version"],
            };
            let description = localized(
                if item.versioned.value.is_some() { present_id } else { deleted_id },
                &[
                    ("value", &item.versioned.value.map(names::format_value).unwrap_or_default()),
                    ("time", &(version.time / MILLISECOND)),
                    ("node", &format_args!("n{}", version.node + 1)),
                    ("misses", &item.hot.map_or(0, |hot| hot.count)),
                ],
            );
            TableRow {
                name: names::format_key(*key),
                value: description,
                hue: if item.hot.is_some() { HAS_DATA_HUE } else { 0 },
            }
        };
        view.items.push(ViewItem::Table { label: "values", rows: site.items.iter().map(row).collect() });
    }
    view
}

impl Overview for Site {
    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, context)
    }

    fn overview(servers: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        // Count the sites that have and spread the newest update in one pass, because there may be thousands.
        let mut newest = None;
        let mut reached = 0;
        let mut spreading = 0;
        let mut sent = 0;
        for (_, site) in servers {
            sent += site.sent;
            for (key, item) in site.items.iter() {
                let this = Some((item.versioned.version, *key));
                if this > newest {
                    newest = this;
                    reached = 0;
                    spreading = 0;
                }
                if this == newest {
                    reached += 1;
                    spreading += u32::from(item.hot.is_some());
                }
            }
        }
        if newest.is_none() {
            return ClusterView { values: Measured::default().values(), ..ClusterView::default() };
        }
        let share = |count: u32| 100.0 * f64::from(count) / servers.len() as f64;
        let copies = sent as f64 / servers.len() as f64;
        let dropped = servers.iter().map(|(_, site)| site.lost_writes.dropped).sum::<u64>() as f64;
        ClusterView {
            values: Measured { told: share(reached), spreading: share(spreading), copies, dropped }.values(),
            ..ClusterView::default()
        }
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let stored_values = |(_, site): &(usize, &Self)| {
            site.items.iter().filter_map(|(key, item)| Some((*key, item.versioned.value?))).collect()
        };
        StoredData {
            versions: None,
            replicas: servers.iter().filter(|(node, _)| up[*node]).map(stored_values).collect(),
        }
    }
}
