//! Follows the users' requests through a design without failures, to find what reaches each part at today's load.

use netsplit_scenario::design::{Category, Design, Part, Step, StepKind, is_write_endpoint};
use serde_json::Value;

use super::subject::{design_catalog, is_any, number_setting, setting, to_number, users};

/// Queues can form cycles, and the number of paths can grow exponentially.
const MAX_DEPTH: u32 = 32;
const MAX_FLOWS: usize = 20_000;

/// The requests that reach a part along one path.
#[derive(Clone, Default)]
pub(super) struct Flow {
    /// The endpoint that the users asked for, if it has a name.
    pub entry: Option<String>,
    pub from: String,
    pub to: String,
    pub kind: StepKind,
    pub rate: f64,
    /// Whether the rate or the keys are only a rough estimate, for example because they depend on a hit rate.
    pub is_rough: bool,
    /// Whether the users' requests succeed without it.
    pub is_optional: bool,
    /// Whether a step on its path ignores its failure, so that the work is never done.
    pub is_best_effort: bool,
    /// The caller's timeout in seconds, and whether it retries at `to`. Both apply only to users and services.
    pub timeout: f64,
    pub has_retries: bool,
    write_share: f64,
    /// The number of parts between the users and `to`.
    pub depth: u32,
}

/// The design with all of a global balancer's traffic in one of its regions.
pub(super) struct Takeover {
    /// The region's entry point.
    pub region: String,
    pub design: Design,
    pub flows: Vec<Flow>,
}

impl Takeover {
    pub(crate) fn reaches(&self, part: &str) -> bool {
        self.flows.iter().any(|flow| flow.to == part)
    }
}

pub(super) fn takeovers(design: &Design) -> Vec<Takeover> {
    let mut takeovers = Vec::new();
    for (index, balancer) in design.parts.iter().enumerate() {
        for (position, region) in balancer.regions.iter().enumerate() {
            let mut design = design.clone();
            design.parts[index].regions.swap(0, position);
            design.parts[index].params.insert("routing".to_owned(), "failover".into());
            takeovers.push(Takeover { region: region.clone(), flows: flows(&design), design });
        }
    }
    takeovers
}

pub(super) fn flows(design: &Design) -> Vec<Flow> {
    let mut walk = Walk { design, flows: Vec::new(), is_cut_off: false };
    let keys = |part| ["keys", "skew"].map(|id| number_setting(part, id).to_bits());
    for part in users(design) {
        let to = part.calls.as_deref().unwrap_or_default();
        let flow = Flow {
            from: part.name.clone(),
            to: to.to_owned(),
            kind: StepKind::Call,
            rate: number_setting(part, "rate"),
            is_rough: users(design).any(|other| keys(other) != keys(part)),
            timeout: number_setting(part, "timeout"),
            has_retries: number_setting(part, "retries") > 0.0,
            write_share: number_setting(part, "write_share"),
            ..Flow::default()
        };
        let endpoints = design.endpoints_behind(to);
        let total: f64 = endpoints.iter().map(|name| part.weight_of(name)).sum();
        for &name in &endpoints {
            let rate = flow.rate * part.weight_of(name) / total;
            walk.arrive(Flow { entry: Some(name.to_owned()), rate, ..flow.clone() }, Some(name));
        }
        if endpoints.is_empty() {
            walk.arrive(flow, None);
        }
    }
    for flow in &mut walk.flows {
        flow.is_rough |= walk.is_cut_off;
    }
    walk.flows
}

struct Walk<'a> {
    design: &'a Design,
    flows: Vec<Flow>,
    /// Whether the walk has hit [`MAX_DEPTH`] or [`MAX_FLOWS`], so that some flows are missing.
    is_cut_off: bool,
}

impl Walk<'_> {
    /// Records a flow, and follows it through the part's steps, the parts that it calls, and its consumers.
    fn arrive(&mut self, mut flow: Flow, endpoint: Option<&str>) {
        let design = self.design;
        let has_traffic = flow.rate > 0.0;
        if !has_traffic {
            return;
        }
        let Some(part) = design.part(&flow.to) else { return };
        if flow.depth > MAX_DEPTH || self.flows.len() > MAX_FLOWS {
            self.is_cut_off = true;
            return;
        }
        self.flows.push(flow.clone());
        flow.from = part.name.clone();
        flow.depth += 1;
        flow.write_share = endpoint.and_then(is_write_endpoint).map_or(flow.write_share, f64::from);
        let served =
            part.endpoints.iter().find(|it| Some(it.name.as_str()) == endpoint).or(part.endpoints.first());
        self.run_steps(served.map_or(&part.steps, |it| &it.steps), &flow);

        let routing = if part.regions.is_empty() { Value::Null } else { setting(part, "routing") };
        let active = if routing == "failover" { 1 } else { part.callees().count() };
        flow.is_rough |= routing == "nearest" || is_any(part, &[Category::Cdn, Category::Processor]);
        for callee in part.callees().take(active) {
            self.arrive(
                Flow { to: callee.clone(), rate: flow.rate / active as f64, ..flow.clone() },
                endpoint,
            );
        }
        let consumers = design.parts.iter().filter(|other| other.input() == Some(&part.name));
        for next in consumers.map(|it: &Part| &it.name).chain(&part.writes_to) {
            self.arrive(Flow { to: next.clone(), is_optional: true, ..flow.clone() }, None);
        }
    }

    fn run_steps(&mut self, steps: &[Step], outer: &Flow) {
        for step in steps.iter().filter(|step| step.kind != StepKind::Consume) {
            let value = |id: &str| {
                let default =
                    || design_catalog().step_params().iter().find(|it| it.id == id).map(|it| &it.default);
                step.params.get(id).or_else(default).cloned().unwrap_or_default()
            };
            let number = |id| to_number(&value(id));
            let (share, write_share, is_rough) = match value("when").as_str() {
                Some("read") => (1.0 - outer.write_share, 0.0, false),
                Some("write") => (outer.write_share, 1.0, false),
                Some("error") => continue,
                when => (1.0, outer.write_share, when != Some("always")),
            };
            let (fewest, most) = step.repeats();
            let rounds = number("probability") * (fewest + most) as f64 / 2.0 / number("shards");
            // A group of steps that waits for only some of them can lose any one.
            let waits_for_some = (1..step.steps.len()).contains(&(number("wait_for") as usize));
            let ignores_failure = value("background") == true || value("on_failure") == "continue";
            let flow = Flow {
                to: step.to.clone(),
                kind: step.kind,
                rate: outer.rate * share * rounds,
                is_rough: outer.is_rough || is_rough || number("shards") > 1.0,
                is_optional: outer.is_optional
                    || matches!(step.kind, StepKind::LookAside | StepKind::CheckMarker)
                    || step.fallback.is_some()
                    || ignores_failure
                    || waits_for_some,
                is_best_effort: outer.is_best_effort || ignores_failure,
                timeout: number("timeout"),
                has_retries: number("retries") > 0.0 && step.fallback.is_none(),
                write_share,
                ..outer.clone()
            };
            self.run_steps(&step.steps, &flow);
            if let Some(queue) = &step.queue {
                self.arrive(Flow { to: queue.clone(), is_optional: true, ..flow.clone() }, None);
            }
            self.arrive(flow, step.endpoint.as_deref());
        }
    }
}
