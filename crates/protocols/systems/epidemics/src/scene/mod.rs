//! The scene: one field of sites, and a board that shows how far the newest update has spread. A few sites get
//! a board with their stored versions instead. Its cost is linear in the number of sites.
//!
//! Ids for spotlights: `sites` (the box), `reached` and `missed` (the latest numbers on the `views` board), and
//! `versioned-n1` (a site's items on the `versions` board).

mod spread;
mod trail;
mod versions;

use netsplit_sim::scene::{
    BoardKind, Counter, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone, count, decimal,
};
use netsplit_sim::text;

pub(crate) use trail::Trail;

use crate::items::Item;
use crate::message::Version;
use crate::site::Site;
use crate::view::HAS_DATA_HUE as REACHED_HUE;

/// More sites than this are a crowd, without labels.
const MAX_LABELED_SITES: usize = 300;
/// With more sites than this, the map omits the arrows that show who told whom.
const MAX_SITES_WITH_ARROWS: usize = 16;
/// With more sites than this, the usual board is the summary.
const MAX_LISTED_SITES: usize = 8;
const SPREADING_HUE: u32 = 2;

/// The sites with their node indices.
type Sites<'a> = [(usize, &'a Site)];

/// The newest update that any site stores.
#[derive(Clone, Copy, Default)]
struct Update {
    key: u64,
    version: Version,
    /// The number of sites that have it.
    reached: u64,
    /// The number of sites that are spreading it.
    spreading: u64,
}

impl Update {
    fn newest(sites: &Sites<'_>) -> Option<Self> {
        let items = sites.iter().flat_map(|(_, site)| site.items.iter());
        let (version, key) = items.map(|(key, item)| (item.versioned.version, *key)).max()?;
        let mut update = Self { key, version, ..Self::default() };
        for (_, site) in sites {
            if let Some(item) = update.at(site) {
                update.reached += 1;
                update.spreading += u64::from(item.hot.is_some());
            }
        }
        Some(update)
    }

    /// Returns a site's copy of the update.
    fn at<'a>(&self, site: &'a Site) -> Option<&'a Item> {
        site.items.get(&self.key).filter(|item| item.versioned.version == self.version)
    }
}

pub(crate) fn scene(sites: &Sites<'_>, context: &SceneContext<'_>) -> Scene {
    let mut scene = Scene::default();
    let update = Update::newest(sites);
    let field = Group::boxed("sites", text!("scene-epidemics-sites", number = count(sites.len() as u64)));
    let field = field.note(missed_note(sites, update)).nodes(0..sites.len() as u32);
    scene.columns.push(if sites.len() <= MAX_SITES_WITH_ARROWS { field.circle() } else { field });
    if sites.len() <= MAX_LABELED_SITES {
        scene.labels.extend(sites.iter().map(|(node, site)| label(*node as u32, site, update)));
    }
    if sites.len() <= MAX_SITES_WITH_ARROWS {
        scene.flows.extend(sites.iter().filter_map(|(node, site)| arrow(*node as u32, site, context)));
    }
    scene.counters = counters(sites, update.unwrap_or_default());
    let is_small = sites.len() <= MAX_LISTED_SITES && !context.wants(BoardKind::Views);
    if is_small || context.wants(BoardKind::Versions) && sites.len() <= MAX_LABELED_SITES {
        versions::add(&mut scene, sites, context);
    } else {
        spread::add(&mut scene, sites, update, context);
    }
    scene
}

/// Counts the sites that lack an update that no site is spreading anymore.
fn missed_note(sites: &Sites<'_>, update: Option<Update>) -> Note {
    match update.filter(|update| update.spreading == 0).map(|update| sites.len() as u64 - update.reached) {
        None | Some(0) => Note::default(),
        Some(missed) => Note::new(text!("scene-epidemics-lacking", count = count(missed)), Tone::Warning),
    }
}

fn label(node: u32, site: &Site, update: Option<Update>) -> NodeLabel {
    let label = NodeLabel::new(node, text!("scene-epidemics-site"));
    let Some(update) = update else { return label.state(text!("scene-epidemics-no-items")).hue(0) };
    match update.at(site) {
        Some(item) if item.hot.is_some() => {
            label.state(text!("scene-epidemics-spreading")).hue(SPREADING_HUE)
        }
        Some(_) => label.state(text!("scene-epidemics-has-update")).hue(REACHED_HUE),
        None if update.spreading > 0 => label.state(text!("scene-epidemics-not-reached")).hue(0),
        None => label.state(Note::new(text!("scene-epidemics-missed"), Tone::Warning)).hue(0),
    }
}

/// Returns an arrow from the peer that updated a site, if that happened during the last cycle.
fn arrow(node: u32, site: &Site, context: &SceneContext<'_>) -> Option<Flow> {
    let elapsed = context.status(node).elapsed;
    let arrival = site.trail.arrival.filter(|arrival| elapsed < arrival.at + site.config.cycle)?;
    let label = if arrival.is_repair { text!("scene-epidemics-anti-entropy") } else { String::new() };
    Some(Flow::new(arrival.from, node).label(label).hue(SPREADING_HUE))
}

fn counters(sites: &Sites<'_>, update: Update) -> Vec<Counter> {
    let sent: u64 = sites.iter().map(|(_, site)| site.sent).sum();
    let mut reached = Counter::part(text!("scene-epidemics-reached"), update.reached, sites.len() as u64);
    // A site has missed the update only once nobody spreads it.
    if update.spreading > 0 && reached.tone == Tone::Warning {
        reached.tone = Tone::Normal;
    }
    vec![
        reached,
        Counter::count(text!("scene-epidemics-still-spreading"), update.spreading),
        Counter::new(text!("scene-epidemics-copies"), decimal(sent as f64 / sites.len().max(1) as f64, 1))
            .unit(text!("scene-epidemics-per-site")),
    ]
}
