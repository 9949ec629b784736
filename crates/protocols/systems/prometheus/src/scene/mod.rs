//! The map, and a board that compares the dashboard with what really happened.

mod counter;
mod graph;
mod rows;

use netsplit_sim::scene::{
    AxisTick, Board, Chip, Counter, Fill, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone, Tracks,
    count, decimal, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use crate::app::App;
use crate::monitoring::process::Process;
use crate::monitoring::{Monitor, view};

/// The color of everything that Prometheus has stored or computed.
const SAMPLE_HUE: u32 = 1;
/// The board shows a whole run if it has at most this many scrapes, and otherwise the latest ones.
const VISIBLE_SCRAPES: u64 = 30;
/// With more instances, the lines to Prometheus would hide each other.
const MAX_FLOWS: u32 = 4;
/// This many cards fit side by side on the narrowest map.
const MAX_ABREAST: usize = 3;
const MINUTE: Nanos = 60 * SECOND;

pub(crate) fn scene(monitor: &Monitor<'_>, context: &SceneContext<'_>) -> Scene {
    let (journal, mut scene) = (monitor.run.journal(), Scene::default());
    let Some(reality) = &journal.reality else { return scene };
    // The instances are the nodes before `server`, so it is also their number.
    let (server, alertmanager) = (journal.server.0, journal.alertmanager().0);
    let panel = &journal.config.panel;

    let is_client = |(node, process): (u32, &Process)| matches!(process, Process::Client(_)).then_some(node);
    let clients: Vec<u32> = (0..).zip(monitor.run.nodes()).filter_map(is_client).collect();
    if clients.len() <= MAX_ABREAST {
        scene.columns.push(Group::boxed("clients", String::new()).abreast().nodes(clients));
    }
    let apps = match server {
        _ if server as usize <= MAX_ABREAST => Group::boxed("app", String::new()).abreast(),
        ..=MAX_FLOWS => Group::default().column(),
        _ => Group::boxed("app", text!("scene-prometheus-application")),
    }
    .nodes(0..server);
    scene.columns.extend([apps, Group::default().nodes([server]), Group::default().nodes([alertmanager])]);
    scene.labels.extend(view::server_labels(monitor.run));
    for (node, process) in (0..).zip(monitor.run.nodes()) {
        let status = context.status(node);
        let state = match process {
            Process::App(app) if status.up => {
                app_state(app, status.clock, panel.truth.starts_with("latency"))
            }
            Process::Client(client) => client.activity(status.elapsed),
            _ => continue,
        };
        scene.labels.push(NodeLabel::new(node, String::new()).state(state));
    }
    if server <= MAX_FLOWS {
        let label = |app| if app == 0 { text!("scene-prometheus-scrapes") } else { String::new() };
        scene.flows.extend((0..server).map(|app| Flow::new(server, app).hue(SAMPLE_HUE).label(label(app))));
    }
    scene.flows.push(Flow::new(server, alertmanager));

    let longest = VISIBLE_SCRAPES * journal.config.scrape_interval;
    let width =
        if panel.run_length == 0 { longest } else { panel.run_length.max(context.now()).min(longest) };
    let from = context.now().saturating_sub(width);
    let mut board = Tracks::new(title(&panel.truth), from, from + width).subtitle(panel.query.clone());
    board.ticks = ticks(&board, journal.config.scrape_interval);
    scene.counters.extend(graph::add(&mut board, monitor, reality));
    rows::add(&mut board, monitor, reality, context);
    scene.board = Some(Board::Clocks(board));
    scene
        .counters
        .push(Counter::count(text!("prometheus-series-pages"), view::totals(monitor.run).pages as u64));
    scene.legend = vec![
        Chip::new(text!("scene-prometheus-sample")).hue(SAMPLE_HUE),
        Chip::new(text!("scene-prometheus-failed-scrape")).fill(Fill::Lost),
    ];
    scene
}

fn title(truth: &str) -> String {
    match truth {
        "request_rate" => text!("scene-prometheus-request-rate"),
        "error_rate" | "error_ratio" => text!("scene-prometheus-failures"),
        "latency_p99" => text!("scene-prometheus-tail-latency"),
        "latency_p50" | "latency_mean" => text!("prometheus-param-latency"),
        "targets_up" => text!("scene-prometheus-running"),
        _ => text!("scene-prometheus-dashboard"),
    }
}

fn app_state(app: &App, clock: Nanos, shows_latency: bool) -> Note {
    let requests = count(app.metrics.requests());
    let basis_points = (app.error_share(clock) * 10_000.0).round() as u64;
    let digits = u32::from(!basis_points.is_multiple_of(100)) + u32::from(!basis_points.is_multiple_of(10));
    let percent = decimal(basis_points as f64 / 100.0, digits);
    match app.metrics.p99 {
        _ if basis_points > 0 => Note::new(text!("scene-prometheus-errors", percent = percent), Tone::Bad),
        Some(p99) if shows_latency => {
            text!("scene-prometheus-p99", requests = requests, p99 = duration(p99)).into()
        }
        _ => text!("scene-prometheus-requests", requests = requests).into(),
    }
}

/// Labels the axis at multiples of the scrape interval.
fn ticks(board: &Tracks, scrape_interval: Nanos) -> Vec<AxisTick> {
    let step = ((board.to - board.from) / 10).max(1).next_multiple_of(scrape_interval);
    let label = |at: Nanos| match at {
        0 => count(0),
        _ if step.is_multiple_of(MINUTE) => format!("{} min", at / MINUTE),
        _ => duration(at),
    };
    (board.from.div_ceil(step)..=board.to / step)
        .map(|index| AxisTick { position: index * step, label: label(index * step) })
        .collect()
}
