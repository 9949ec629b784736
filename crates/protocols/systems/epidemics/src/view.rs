//! Site views, and metrics for the spread of the newest update.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Body, ClusterView, Detail, Dot, Item as Shown, NodeView, StoredData, localized};

use super::items::Item;
use super::message::Held;
use super::site::Site;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// The cluster-wide metrics.
    pub struct Measured {
        /// The percentage of sites that have the newest update.
        told: gauge(),
        /// The percentage of sites that are spreading it.
        spreading: gauge(),
        /// The update copies sent per site, which is the paper's traffic m.
        copies: gauge(),
    }
}

/// The hue of a site that has data.
pub(crate) const KNOWS: u32 = 5;

fn value(held: &Held) -> String {
    held.value.map_or_else(|| localized("phrase-deleted", &[]), names::format_value)
}

/// Builds a site's node view.
pub(super) fn site(me: &Site, look: &NodeStatus, detail: Detail) -> NodeView {
    let hot = me.items.values().filter(|item| item.hot.is_some()).count();
    let (role, dot) = if me.items.is_empty() {
        ("role-not-told", Dot::Faint)
    } else if me.is_told(look.elapsed) {
        ("role-just-told", Dot::Fresh)
    } else if hot > 0 {
        ("role-spreads", Dot::Full)
    } else {
        ("role-silent", Dot::Ring)
    };
    let mut view = NodeView::new(Body::Ring, role);
    (view.dot, view.hue) = (dot, if me.items.is_empty() { 0 } else { KNOWS });
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match me.items.iter().next() {
        None => String::new(),
        Some((_, item)) if me.items.len() == 1 => value(&item.held),
        Some(_) => localized("phrase-keys", &[("number", &me.items.len())]),
    };
    if look.up {
        view.items.push(Shown::Fact("epidemics-spreads", hot.to_string()));
        view.items.push(Shown::Fact("epidemics-sent", me.sent.to_string()));
    }
    if detail == Detail::Full {
        let row = |(key, item): (&u64, &Item)| {
            let version = item.held.version;
            let [present_id, deleted_id] = match (item.dormant, item.hot) {
                (true, _) => ["phrase-version-dormant", "phrase-deleted-version-dormant"],
                (_, Some(_)) => ["phrase-version-hot", "phrase-deleted-version-hot"],
                _ => ["phrase-version", "phrase-deleted-version"],
            };
            let told = localized(
                if item.held.value.is_some() { present_id } else { deleted_id },
                &[
                    ("value", &item.held.value.map(names::format_value).unwrap_or_default()),
                    ("time", &(version.time / MILLISECOND)),
                    ("node", &format_args!("n{}", version.node + 1)),
                    ("misses", &item.hot.map_or(0, |hot| hot.count)),
                ],
            );
            (names::format_key(*key), told, if item.hot.is_some() { KNOWS } else { 0 })
        };
        view.items.push(Shown::Table("values", me.items.iter().map(row).collect()));
    }
    view
}

impl Overview for Site {
    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, context)
    }

    fn overview(servers: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        // Count the sites that have and spread the newest update in one pass, because there may be thousands.
        let (mut newest, mut told, mut spreading, mut sent) = (None, 0, 0, 0);
        for (_, site) in servers {
            sent += site.sent;
            for (key, item) in site.items.iter() {
                let this = Some((item.held.version, *key));
                if this > newest {
                    (newest, told, spreading) = (this, 0, 0);
                }
                if this == newest {
                    told += 1;
                    spreading += u32::from(item.hot.is_some());
                }
            }
        }
        if newest.is_none() {
            return ClusterView { values: Measured::default().values(), ..ClusterView::default() };
        }
        let share = |count: u32| 100.0 * f64::from(count) / servers.len() as f64;
        let copies = sent as f64 / servers.len() as f64;
        ClusterView {
            values: Measured { told: share(told), spreading: share(spreading), copies }.values(),
            ..ClusterView::default()
        }
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let holds = |(_, site): &(usize, &Self)| {
            site.items.iter().filter_map(|(key, item)| Some((*key, item.held.value?))).collect()
        };
        StoredData { versions: None, replicas: servers.iter().filter(|(at, _)| up[*at]).map(holds).collect() }
    }
}
