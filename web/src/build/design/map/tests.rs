use netsplit_lab::stage::Size;

use super::card::{limiting_resource, short_subtitle};
use super::endpoints::{Focus, listed_endpoints};
use super::pills::place_pills;
use crate::build::design::image;
use crate::build::design::layout::{CardShape, Layout};
use crate::build::design::mechanism::Mechanism;
use crate::build::design::status::Status;
use crate::build::design::tests::{open, run_for};

const SHOP: &str = r#"{"systems": [
    {"name": "users", "system": "users", "calls": "lb", "mix": {"GET /item": 1}},
    {"name": "buyers", "system": "users", "calls": "lb", "mix": {"POST /buy": 1}},
    {"name": "lb", "system": "haproxy", "calls": "shop"},
    {"name": "shop", "system": "service", "params": {"workers": 500, "pool_size": 1}, "endpoints": [
        {"name": "GET /item", "steps": [{"do": "look_aside", "to": "cache"},
            {"do": "read", "to": "db", "when": "miss", "repeat": 4},
            {"do": "parallel", "steps": [{"do": "call", "to": "ads"}, {"do": "call", "to": "stock"}]}]},
        {"name": "POST /buy", "steps": [{"do": "call", "to": "stock", "endpoint": "take"},
            {"do": "write", "to": "db"}, {"do": "call", "to": "bank"}]},
        {"name": "c"}, {"name": "d"}, {"name": "e"}, {"name": "f"}]},
    {"name": "stock", "system": "service", "params": {"cpu": 1}, "endpoints": [
        {"name": "count"}, {"name": "take", "steps": [{"do": "call", "to": "audit"}]}]},
    {"name": "cache", "system": "cache"}, {"name": "db", "system": "postgresql"}, {"name": "bank", "system": "api"},
    {"name": "ads", "system": "service"}, {"name": "audit", "system": "service"}]}"#;

fn status_after(json: &str, seconds: u64) -> Status {
    let mut status = Status::default();
    status.refresh(&run_for(&open(json), seconds), 0.0);
    status
}

fn pills(status: &Status, focus: Option<&Focus>) -> Vec<String> {
    let shapes = vec![CardShape::default(); status.parts.len()];
    let pills = place_pills(status, focus, &mut Layout::new(&shapes, &status.edges, None, (1400.0, 800.0)));
    pills
        .iter()
        .map(|(it, _)| format!("{} {} {}", it.number, it.text, it.frequency).trim().to_owned())
        .collect()
}

#[test]
fn a_path_has_the_callers_and_the_callees_of_one_endpoint() {
    let status = status_after(SHOP, 0);
    let path = |selection| {
        let focus = Focus::new(&status, selection).expect("an endpoint");
        let parts = status.design.parts.iter().enumerate().filter(|(part, _)| focus.includes(&status, *part));
        parts.map(|(_, part)| part.name.as_str()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(path(("shop", 0)), "users lb shop stock cache db ads");
    assert_eq!(path(("stock", 1)), "buyers lb shop stock audit");
    assert_eq!(path(("shop", 2)), "shop");
}

#[test]
fn a_parallel_group_has_one_pill_and_other_wires_name_their_endpoint() {
    let status = status_after(SHOP, 0);
    let focus = Focus::new(&status, ("shop", 0));
    assert_eq!(pills(&status, focus.as_ref()), ["1 Look up", "2 On a miss ×4", "3 In parallel", "POST /buy"]);
}

#[test]
fn a_card_lists_the_selected_endpoint_and_names_its_busiest_resource() {
    let status = status_after(SHOP, 1);
    assert_eq!(listed_endpoints(&status, 3, Some(5)), [0, 1, 2, 5]);
    assert_eq!(listed_endpoints(&status, 4, Some(0)), [0, 1]);
    for (part, resource) in [(3, "build-load-pool"), (4, "build-load-cpu")] {
        assert_eq!(limiting_resource(&status.design.parts[part], &status.parts[part]), Some(resource));
        assert!((status.endpoint_rates[part].iter().sum::<f64>() - status.parts[part].rate).abs() < 0.01);
    }
}

#[test]
fn a_region_is_marked_once_its_health_checks_have_failed() {
    let design = r#"{"faults": [{"at": "1s", "kind": "crash", "node": "east"}], "systems": [
        {"name": "users", "system": "users", "calls": "global"},
        {"name": "global", "system": "global_balancer", "regions": ["east", "west"],
         "params": {"check_interval": "500ms", "check_timeout": "200ms"}},
        {"name": "east", "system": "service"}, {"name": "west", "system": "service"}]}"#;
    assert_eq!(pills(&status_after(design, 0), None), ["1 Healthy", "2 Healthy"]);
    assert_eq!(pills(&status_after(design, 3), None), ["! Unhealthy", "2 Healthy"]);
}

#[test]
fn a_wire_is_optional_only_if_all_of_its_steps_are() {
    let design = r#"{"systems": [{"name": "shop", "system": "service", "steps": [{"do": "call", "to": "stock"},
        {"do": "parallel", "on_failure": "continue", "steps": [{"do": "call", "to": "stock"}, {"do": "call", "to": "ads"}]}]},
        {"name": "stock", "system": "service"}, {"name": "ads", "system": "service"}]}"#;
    assert_eq!(
        Vec::from_iter(status_after(design, 0).edges.iter().map(|edge| edge.is_optional)),
        [false, true]
    );
}

#[test]
fn a_dense_card_names_the_users_traffic() {
    let status = status_after(SHOP, 0);
    assert_eq!(short_subtitle(&status.design.parts[0], &status.parts[0], None), "Steady");
}

#[test]
fn the_board_shows_each_clients_tokens_and_the_rejections_behind_a_balancer() {
    let design = r#"{"systems": [
        {"name": "calm", "system": "users", "params": {"rate": 10}, "calls": "lb"},
        {"name": "noisy", "system": "users", "params": {"rate": 400}, "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "api"},
        {"name": "api", "system": "service", "nodes": 1, "params": {"rate_limit": 40, "burst": 20, "rate_limit_by": "client"}}]}"#;
    let (experiment, mut status) = (run_for(&open(design), 2), Status::default());
    status.refresh(&experiment, 0.0);
    let gauges = Mechanism::measure(&experiment.design().expect("a design"), &status, 3).gauges;
    let [calm, noisy, calls] = &gauges[..] else { panic!("{} gauges", gauges.len()) };
    assert_eq!([&calm.title, &noisy.title], ["Tokens · calm", "Tokens · noisy"]);
    assert!(calm.shares[0].count > 15 && noisy.shares[0].count < 2);
    assert!(calls.shares[1].label.ends_with("rejected") && calls.shares[1].count > 300);
}

#[test]
fn an_image_has_every_part_the_endpoints_and_the_selected_path() {
    let status = status_after(SHOP, 2);
    let focus = Focus::new(&status, ("shop", 0));
    let (svg, Size { width, height }) = image::draw(&status, focus.as_ref(), "<Shop>");
    let parts = status.design.parts.iter().map(|part| part.label());
    for text in parts.chain(["POST /buy", "3: In parallel", "Path of GET /item, with its step numbers"]) {
        assert!(svg.contains(&format!(">{text}</text>")), "{text} is missing from {svg}");
    }
    assert!(svg.contains("&lt;Shop&gt;") && (width / height - 16.0 / 9.0).abs() < 1e-9);
}
