//! Site views and cluster-wide metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeView, PeerState, StoredData, TableRow, localized,
};

use super::site::Site;
use super::state::Change;
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    pub(crate) struct Measured {
        /// Keys whose value differs between sites.
        divergent_keys: gauge(),
        /// Keys with concurrent versions at some site.
        conflicts: gauge(),
        /// Acknowledged writes that lost to a write that had not seen them.
        dropped: gauge(),
    }
}

/// The state of one key across all sites.
struct KeySummary {
    /// The value at the first site that has the key.
    value: u64,
    sites_agree: bool,
    site_count: usize,
    has_conflict: bool,
}

pub(super) fn site_view(site_node: &Site, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-site");
    if detail == Detail::Dot {
        return view;
    }
    let keys = site_node.state.items.len();
    view.caption = localized(if keys == 1 { "phrase-one-key" } else { "phrase-keys" }, &[("number", &keys)]);
    let conflicted = site_node.state.items.values().filter(|stored| stored.len() > 1).count();
    view.items.push(Item::fact("ml-open", conflicted.to_string()));
    if status.up {
        view.items.push(Item::fact("ml-dropped", site_node.dropped.to_string()));
    }
    if detail == Detail::Full {
        let position = |site: u32| site_node.state.source_positions.get(&site).copied().unwrap_or(0);
        let rows = site_node.channels.sources().map(|site| PeerState {
            node: site,
            state: position(site).to_string(),
            hue: 0,
        });
        view.items.push(Item::Matrix { label: "ml-links", peers: rows.collect() });
        let describe = |version: &Change| {
            let value = names::format_value(version.value);
            let time = version.time / MILLISECOND;
            format!("{value} of n{} at {time} ms", version.site + 1)
        };
        let rows = site_node.state.items.iter().map(|(key, stored)| {
            let versions = match &stored[..] {
                [only] => localized(
                    "phrase-site-version",
                    &[
                        ("value", &names::format_value(only.value)),
                        ("site", &format_args!("n{}", only.site + 1)),
                        ("time", &(only.time / MILLISECOND)),
                    ],
                ),
                // A list has no message, so it appears in English.
                _ => stored.iter().map(describe).collect::<Vec<_>>().join(", and "),
            };
            TableRow { name: names::format_key(*key), value: versions, hue: stored[0].site + 1 }
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

impl Overview for Site {
    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(servers, clients, context)
    }

    fn overview(servers: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let mut keys: Map<u64, KeySummary> = Map::new();
        for (_, site) in servers {
            for (key, versions) in site.state.items.iter() {
                let entry = keys.get_or_insert_with(*key, || KeySummary {
                    value: versions[0].value,
                    sites_agree: true,
                    site_count: 0,
                    has_conflict: false,
                });
                entry.sites_agree &= entry.value == versions[0].value;
                entry.site_count += 1;
                entry.has_conflict |= versions.len() > 1;
            }
        }
        let divergent =
            keys.values().filter(|key| !key.sites_agree || key.site_count < servers.len()).count();
        let conflicted = keys.values().filter(|key| key.has_conflict).count();
        let dropped: u64 = servers.iter().map(|(_, site)| site.acknowledgments.dropped).sum();
        let label = if divergent == 0 { "phrase-all-agree" } else { "phrase-sites-differ" };
        let divergent_keys = divergent as f64;
        let conflicts = conflicted as f64;
        ClusterView {
            bands: vec![LaneBand {
                lane: "agreement",
                label: localized(label, &[]),
                hue: if divergent == 0 { 3 } else { 2 },
            }],
            values: Measured { divergent_keys, conflicts, dropped: dropped as f64 }.values(),
            ..ClusterView::default()
        }
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let contents = |(_, site): &(usize, &Self)| {
            site.state.items.iter().map(|(key, versions)| (*key, versions[0].value)).collect()
        };
        StoredData {
            versions: None,
            replicas: servers.iter().filter(|(at, _)| up[*at]).map(contents).collect(),
        }
    }
}
