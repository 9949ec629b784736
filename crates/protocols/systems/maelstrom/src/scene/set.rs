//! The picture of `broadcast` and `g-set`: one value on its way through the cluster.

use netsplit_sim::scene::{Annotation, Chip, Counter, Flow, NodeLabel, Scene, Tone, Topology, duration};
use netsplit_sim::text;

use super::spread::{Journey, OVERDUE_AFTER, Obstacle};
use super::{Run, VALUE_HUE, requests};
use crate::workload::{Request, Workload};

/// The message that says which servers a crash has cut off.
pub(super) const BEHIND_CRASH: &str = "scene-code-behind-crash";

pub(super) fn draw(run: &Run<'_>, scene: &mut Scene, topology: &mut Topology) {
    let (spread, core) = (&run.observer.spread, run.context.core);
    let (complete, total) = spread.progress(core);
    scene
        .counters
        .push(Counter::part(text!("scene-code-values-everywhere"), complete, total).tone(Tone::Normal));
    let Some(journey) = spread.followed(run.final_reads_at(), core) else {
        topology.legend = vec![Chip::new(text!("scene-code-no-values"))];
        return;
    };
    let value = journey.value;
    topology.legend = vec![
        Chip::new(text!("scene-code-has-value", value = value)).hue(VALUE_HUE),
        Chip::new(text!("scene-code-lacks-value")),
    ];
    let has_value = |server: &u32| spread.has(*server, value, core);
    for server in run.servers() {
        scene.labels[server as usize].hue = Some(if has_value(&server) { VALUE_HUE } else { 0 });
    }
    let hops = journey.hops.iter().filter(|(_, server)| has_value(server) || !run.context.is_up(*server));
    scene.flows.extend(hops.map(|(from, to)| Flow::new(*from, *to).hue(VALUE_HUE)));
    let request = requests::request_text(&Request::AddValue(value), run.directory.workload);
    scene.labels.push(NodeLabel::new(journey.client, String::new()).state(request));

    let (holders, lacking): (Vec<u32>, Vec<u32>) =
        run.servers().filter(|server| run.context.is_up(*server)).partition(has_value);
    let problem = blocked(run, value, &holders, &lacking).or_else(|| overdue(run, journey, &lacking));
    topology.annotation = problem.or_else(|| {
        let title = text!(
            "scene-code-spreading",
            value = value,
            reached = holders.len(),
            count = run.servers().len()
        );
        let detail = match spread.redundant_deliveries(value) {
            Some(count @ 1..) => text!("scene-code-redundant", count = count),
            _ if journey.hops.len() > 1 => text!("scene-code-arrows"),
            _ => String::new(),
        };
        spread.is_acknowledged(value).then(|| Annotation::new(Vec::new(), title).detail(detail))
    });
}

/// Returns the servers that can be reached from `sources` through the links that are `is_open`. A program may
/// ignore the suggested topology, so every link that it has used counts too.
fn reachable(run: &Run<'_>, sources: &[u32], is_open: &dyn Fn(u32, u32) -> bool) -> Vec<u32> {
    let directory = run.directory;
    let mut unreached: Vec<u32> = run.servers().filter(|server| !sources.contains(server)).collect();
    let (mut reached, mut next) = (sources.to_vec(), 0);
    while let Some(&from) = reached.get(next) {
        let neighbors = directory.topology.neighbors(from, directory.server_count);
        let is_linked = |to: u32| {
            directory.workload == Workload::GSet
                || neighbors.contains(&to)
                || run.observer.used_links.contains(&(from.min(to), from.max(to)))
        };
        reached.extend(unreached.extract_if(.., |to| is_linked(*to) && is_open(from, *to)));
        next += 1;
    }
    reached
}

/// Names the fault that now separates some servers from all those that have the value.
fn blocked(run: &Run<'_>, value: u32, holders: &[u32], lacking: &[u32]) -> Option<Annotation> {
    let context = run.context;
    // No fault affects a service, so it offers a way around all of them.
    if run.used_services().next().is_some() {
        return None;
    }
    let within_reach = reachable(run, holders, &|from, to| context.can_reach(from, to));
    // Returns the servers that would come within reach if these were the open links.
    let freed_by = |is_open: &dyn Fn(u32, u32) -> bool| {
        let reached = reachable(run, holders, is_open);
        let is_freed = |server: &u32| {
            context.is_running(*server) && reached.contains(server) && !within_reach.contains(server)
        };
        Some(lacking.iter().copied().filter(is_freed).collect::<Vec<u32>>()).filter(|nodes| !nodes.is_empty())
    };
    for stopped in run.servers().filter(|server| !context.is_running(*server)) {
        let is_running = |server: u32| server == stopped || context.is_running(server);
        if let Some(nodes) = freed_by(&|from, to| is_running(from) && is_running(to) && !run.is_cut(from, to))
        {
            let id = if context.is_up(stopped) { "scene-code-behind-pause" } else { BEHIND_CRASH };
            let title = text!(id, node = context.name(stopped), count = nodes.len(), value = value);
            return Some(Annotation::new(nodes, title).tone(Tone::Warning));
        }
    }
    let nodes = freed_by(&|from, to| context.is_running(from) && context.is_running(to))?;
    let title = text!("scene-code-behind-partition", count = nodes.len(), value = value);
    Some(Annotation::new(nodes, title).detail(text!("scene-code-resend")).tone(Tone::Warning))
}

/// Points out the servers whose reads still lack a value long after it was acknowledged.
fn overdue(run: &Run<'_>, journey: &Journey, lacking: &[u32]) -> Option<Annotation> {
    let (spread, core, value) = (&run.observer.spread, run.context.core, journey.value);
    let has_read_since = |server: u32, time| spread.last_read_at(server, core) >= Some(time);
    let nodes: Vec<u32> =
        lacking.iter().copied().filter(|server| has_read_since(*server, journey.started_at)).collect();
    let is_lost = nodes.iter().all(|server| has_read_since(*server, run.final_reads_at()));
    let age = core.now - journey.started_at;
    if nodes.is_empty() || !spread.is_acknowledged(value) || age < OVERDUE_AFTER && !is_lost {
        return None;
    }
    let receiver = nodes.iter().find(|server| journey.hops.iter().any(|(_, to)| to == *server));
    let detail = match (receiver, journey.obstacle(core)) {
        (Some(server), _) if spread.has_restarted_since(*server, journey.started_at, core) => {
            text!("scene-code-cause-restart", node = run.context.name(*server))
        }
        (Some(server), _) => text!("scene-code-cause-dropped", node = run.context.name(*server)),
        (None, Some(Obstacle::Partition)) => text!("scene-code-cause-partition"),
        (None, Some(Obstacle::Loss)) => text!("scene-code-cause-loss"),
        (None, Some(Obstacle::Crash(server))) => {
            text!("scene-code-cause-crash", node = run.context.name(server))
        }
        (None, None) => text!("scene-code-cause-unsent"),
    };
    let (title, tone) = if is_lost {
        (text!("scene-code-lost", value = value, count = nodes.len()), Tone::Bad)
    } else {
        (text!("scene-code-overdue", value = value, count = nodes.len(), age = duration(age)), Tone::Warning)
    };
    Some(Annotation::new(nodes, title).detail(detail).tone(tone))
}
