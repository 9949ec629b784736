//! The heading of a run, and the numbers of nodes that it mentions.

use netsplit_lab::Frame;
use netsplit_lab::i18n::nodes;
use netsplit_lab::i18n::text::{translate, translate_count};

use super::model::Run;
use crate::session::settings::params;

/// Counts the clients on the stage. This can differ from the workload's setting, which some systems ignore.
pub fn client_count(frame: &Frame) -> u64 {
    frame.nodes.iter().filter(|node| node.client && node.is_present()).count() as u64
}

/// Counts the nodes on the stage that are not clients, including routers and controllers.
pub fn server_count(frame: &Frame) -> u64 {
    let is_twin = |name: &str| netsplit_lab::scenario::twins::identity(name) != name;
    frame.nodes.iter().filter(|node| !node.client && !is_twin(&node.name) && node.is_present()).count() as u64
}

/// The heading of a run.
pub struct RunTitle {
    pub title: String,
    /// The name of the algorithm, or what is being compared. The size of the cluster if the title has that name.
    pub system: String,
    /// The algorithm and the size of the cluster, or what is being compared.
    pub subtitle: String,
    /// Whether the title describes a story of the gallery that the user has changed since.
    pub is_modified: bool,
}

/// Builds the heading. A scenario without a title uses the name of its pattern, such as "Leader election".
pub fn run_title(run: &Run) -> RunTitle {
    let scenario = &run.scenario;
    let algorithm = params::algorithm_of(&run.catalog, scenario);
    let name =
        algorithm.map_or_else(|| scenario.system.algorithm.clone(), |algorithm| algorithm.label.clone());
    let layout = &run.screen_layout;
    let servers =
        layout.node_count.unwrap_or_else(|| server_count(&run.frame).saturating_sub(layout.observer_count));
    let mut size = translate_count("count-nodes", servers);
    let clients = client_count(&run.frame);
    if clients > 0 && !layout.hides_client_count {
        size = format!("{size}, {}", translate_count("count-clients", clients));
    }
    let subtitle = format!("{name}, {size}");
    let second_run = run.session.as_ref().and_then(|session| session.second_run());
    // The runs' titles are just "A" and "B" if there is nothing more descriptive to call them.
    let subtitle = second_run.map_or(subtitle, |second_run| {
        let (first, second) = (&second_run.titles.a, &second_run.titles.b);
        let args = [("name", name.clone()), ("first", first.clone()), ("second", second.clone())];
        if first == "A" && second == "B" {
            // "{name}, two runs"
            translate("top-two", &args)
        } else if first == "A" {
            // "{name}, compared: {second}"
            translate("top-compared", &args)
        } else if *first == name {
            // "{first} against {second}"
            translate("top-against", &args)
        } else {
            format!("{name}: {}", translate("top-against", &args))
        }
    });
    let replay_title = run.session.as_ref().and_then(|session| session.replay_title.as_ref());
    let title = match (scenario.title.trim(), layout.default_title_id) {
        ("", _) if let Some(replay) = replay_title.filter(|it| it.system == scenario.system) => {
            replay.text.clone()
        }
        ("", Some(title_id)) => translate(title_id, &[]),
        ("", None) => run
            .catalog
            .pattern(&scenario.system.pattern)
            .map_or_else(String::new, |pattern| pattern.label.clone()),
        (title, _) => title.to_owned(),
    };
    let is_modified = !scenario.moments.is_empty()
        && run.session.as_ref().is_some_and(|session| session.differs_from_story());
    let system = match second_run {
        Some(_) => subtitle.clone(),
        None if name == scenario.title => size,
        None => name,
    };
    RunTitle { title, system, subtitle, is_modified }
}

/// Like [`run_title`], but for display while the run is open, when it must not give an answer away.
pub(crate) fn displayed_title(run: &Run) -> RunTitle {
    let mut heading = run_title(run);
    if let Some(id) = run.screen_layout.neutral_title_id {
        heading.title = translate(id, &[]);
    }
    heading
}

/// Returns the names of the nodes on each side of a partition.
pub fn side_names<'a>(frame: &'a Frame, sides: &[Vec<u32>]) -> Vec<Vec<&'a str>> {
    let names = |side: &Vec<u32>| {
        // A side can have thousands of nodes.
        let mut ids = side.clone();
        netsplit_lab::small::sort_by_key(&mut ids, |id| u64::from(*id));
        let nodes =
            frame.nodes.iter().filter(|node| node.is_present() && ids.binary_search(&node.id).is_ok());
        nodes.map(|node| node.name.as_str()).collect()
    };
    sides.iter().map(names).collect()
}

/// Extends an accessible name with who is cut off from whom.
pub fn with_partitions(mut name: String, frame: &Frame) -> String {
    for partition in &frame.partitions {
        let sentence = nodes::partition(&side_names(frame, &partition.sides), nodes::MAX_NAMES);
        name = format!("{name}, {}: {sentence}", translate("label-partitioned", &[]));
    }
    name
}
