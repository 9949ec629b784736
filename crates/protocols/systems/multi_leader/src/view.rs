//! Site views and cluster-wide metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Body, ClusterView, Detail, Item, NodeView, StoredData, localized};

use super::site::Site;
use super::state::Change;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// The cluster-wide metrics.
    pub struct Measured {
        /// Keys whose value differs between sites.
        divergent_keys: gauge(),
        /// Keys with concurrent versions at some site.
        conflicts: gauge(),
        /// Acknowledged writes that lost to a write that had not seen them.
        dropped: gauge(),
    }
}

/// Builds a site's node view.
pub(super) fn site(me: &Site, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-site");
    if detail == Detail::Dot {
        return view;
    }
    let keys = me.state.items.len();
    view.caption = localized(if keys == 1 { "phrase-one-key" } else { "phrase-keys" }, &[("number", &keys)]);
    let open = me.state.items.values().filter(|held| held.len() > 1).count();
    view.items.push(Item::Fact("ml-open", open.to_string()));
    if look.up {
        view.items.push(Item::Fact("ml-dropped", me.dropped.to_string()));
    }
    if detail == Detail::Full {
        let place = |site: u32| me.state.places.get(&site).copied().unwrap_or(0);
        let rows = me.channels.sources().map(|site| (site, place(site).to_string(), 0));
        view.items.push(Item::Matrix("ml-links", rows.collect()));
        let told = |held: &Change| {
            let (value, time) = (names::format_value(held.value), held.time / MILLISECOND);
            format!("{value} of n{} at {time} ms", held.site + 1)
        };
        let rows = me.state.items.iter().map(|(key, held)| {
            let versions = match &held[..] {
                [only] => localized(
                    "phrase-site-version",
                    &[
                        ("value", &names::format_value(only.value)),
                        ("site", &format_args!("n{}", only.site + 1)),
                        ("time", &(only.time / MILLISECOND)),
                    ],
                ),
                // A list has no message, so it appears in English.
                _ => held.iter().map(told).collect::<Vec<_>>().join(", and "),
            };
            (names::format_key(*key), versions, held[0].site + 1)
        });
        view.items.push(Item::Table("values", rows.collect()));
    }
    view
}

impl Overview for Site {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, clients, context)
    }

    fn overview(servers: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let mut keys: Map<u64, (u64, bool, usize, bool)> = Map::new();
        for (_, site) in servers {
            for (key, held) in site.state.items.iter() {
                let entry = keys.get_or_insert_with(*key, || (held[0].value, true, 0, false));
                entry.1 &= entry.0 == held[0].value;
                entry.2 += 1;
                entry.3 |= held.len() > 1;
            }
        }
        let differ = keys.values().filter(|(_, same, count, _)| !same || *count < servers.len()).count();
        let open = keys.values().filter(|key| key.3).count();
        let dropped: u64 = servers.iter().map(|(_, site)| site.dropped).sum();
        let label = if differ == 0 { "phrase-all-agree" } else { "phrase-sites-differ" };
        let (divergent_keys, conflicts) = (differ as f64, open as f64);
        ClusterView {
            bands: vec![("agreement", localized(label, &[]), if differ == 0 { 3 } else { 2 })],
            values: Measured { divergent_keys, conflicts, dropped: dropped as f64 }.values(),
            ..ClusterView::default()
        }
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let holds = |(_, site): &(usize, &Self)| {
            site.state.items.iter().map(|(key, held)| (*key, held[0].value)).collect()
        };
        StoredData { versions: None, replicas: servers.iter().filter(|(at, _)| up[*at]).map(holds).collect() }
    }
}
