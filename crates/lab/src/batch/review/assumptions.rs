//! Lists the settings that a review's results depend on, by their origin.

use netsplit_scenario::design::{Category, Mark, Marks, Origin, Part, Step};
use netsplit_scenario::{Distribution, ParamDecl, ParamKind, ParamValue, Params, Scenario, Topology};
use netsplit_stage::bidi::isolate;

use super::job::Case;
use super::report::{Assumption, Assumptions};
use super::subject::{Subject, design_catalog, is_any};
use super::text::{message, millis, number, percent};
use crate::catalog::params::to_sim_distribution;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::translate;

/// The parameters that shape the results so much that even their defaults are listed.
const KEY_PARAMS: [&str; 13] = [
    "rate",
    "keys",
    "workers",
    "work",
    "queue_limit",
    "cores",
    "timeout",
    "ttl",
    "capacity",
    "failover",
    "check_interval",
    "check_fall",
    "replicas",
];
/// The parameters that are part of a design's structure or that the review sets, and so are no assumptions.
const STRUCTURAL_PARAMS: [&str; 7] =
    ["when", "shard", "shards", "effect", "warm", "prior_lookups", "prior_invalidations"];

impl Assumptions {
    /// Adds one value of a setting to the column of its origin.
    fn add(&mut self, label: String, text: String, is_written: bool, mark: Option<Mark>) {
        let column = match mark {
            Some(Mark::Measured) => &mut self.measured,
            None if is_written => &mut self.typed,
            _ => &mut self.defaults,
        };
        let is_guessed = mark == Some(Mark::Guessed);
        match column.iter_mut().find(|row| row.label == label && row.is_guessed == is_guessed) {
            Some(row) if row.values.contains(&text) => {}
            Some(row) => row.values.push(text),
            None => {
                // Guesses come first, because they most need checking.
                let index = column.partition_point(|row| row.is_guessed || !is_guessed);
                column.insert(index, Assumption { label, values: vec![text], is_guessed });
            }
        }
    }

    /// Adds the parameters of a part, an endpoint or a step that are written, marked or important.
    fn add_params(
        &mut self,
        owner: &str,
        decls: &mut dyn Iterator<Item = &ParamDecl>,
        params: &Params,
        marks: &Marks,
    ) {
        for decl in decls.filter(|decl| !STRUCTURAL_PARAMS.contains(&decl.id.as_str())) {
            let is_written = params.contains_key(&decl.id);
            let mark = marks.get(&decl.id);
            if (is_written || mark.is_some() || KEY_PARAMS.contains(&decl.id.as_str()))
                && let Some(value) = format_value(decl, params)
            {
                self.add(decl.label.clone(), format!("{owner}: {value}"), is_written, mark);
            }
        }
    }

    /// Adds the latencies between zones and of single links.
    fn add_topology(&mut self, topology: &Topology) {
        let mut add = |id, from: &str, to: &str, is_one_way, latency: &Distribution| {
            let arrow = if is_one_way { "→" } else { "↔" };
            self.add(
                message(id),
                format!("{} {arrow} {}: {}", isolate(from), isolate(to), format_distribution(latency)),
                true,
                None,
            );
        };
        for zones in &topology.zone_latency {
            add("review-zone-latency", &zones.from, &zones.to, zones.one_way, &zones.latency);
        }
        for link in &topology.links {
            if let Some(latency) = &link.latency {
                add("review-link-latency", &link.from, &link.to, link.one_way, latency);
            }
        }
    }

    fn add_part(&mut self, subject: &Subject, part: &Part) {
        let catalog = design_catalog();
        let owner = &*isolate(part.label());
        let marks = &part.marks;
        if let mark @ Some(Mark::Guessed) = marks.get("system") {
            self.add(message("review-product"), format!("{owner}: {}", part.system), true, mark);
        }
        if is_any(part, &[Category::Users]) {
            let endpoints = subject.design.endpoints_behind(part.calls.as_deref().unwrap_or_default());
            let total: f64 = endpoints.iter().map(|name| part.weight_of(name)).sum();
            for name in endpoints.into_iter().filter(|name| part.weight_of(name) > 0.0) {
                let text = format!("{owner} → {name}: {}", percent(100.0 * part.weight_of(name) / total));
                self.add(message("review-traffic"), text, !part.mix.is_empty(), marks.get("mix"));
            }
        } else if subject.design.cluster_of(catalog, &part.name).is_none()
            && let Some(count) = catalog.find(&part.system).and_then(|decl| decl.node_count())
        {
            let text = format!("{owner}: {}", part.nodes.unwrap_or(count.default));
            self.add(message("review-instances"), text, part.nodes.is_some(), marks.get("nodes"));
        }
        let uses_work =
            part.endpoints.is_empty() || part.endpoints.iter().any(|it| !it.params.contains_key("work"));
        let decls = catalog.params(part);
        self.add_params(
            owner,
            &mut decls.iter().filter(|decl| uses_work || decl.id != "work"),
            &part.params,
            marks,
        );
        for endpoint in &part.endpoints {
            let decls = catalog.endpoint_params(part);
            let mut written = decls.iter().filter(|decl| endpoint.params.contains_key(&decl.id));
            self.add_params(
                &format!("{owner} {}", endpoint.name),
                &mut written,
                &endpoint.params,
                &endpoint.marks,
            );
        }
        let leaves = part.leaf_steps();
        for (path, step) in part.step_tree() {
            let target = if step.kind.is_group() { path.number() } else { subject.label(&step.to) };
            let connection = format!("{owner} → {}", isolate(&target));
            let args = [("connection", connection.clone()), ("step", part.step_label(&path))];
            for decl in catalog.step_params().iter().filter(|decl| step.kind.has_param(&decl.id)) {
                // A value that all steps to the part share is listed once.
                let differs = |other: &&Step| {
                    other.to == step.to && other.params.get(&decl.id) != step.params.get(&decl.id)
                };
                let names_step = decl.id == "query_time" || leaves.iter().any(differs);
                let name = if names_step { translate("review-step", &args) } else { connection.clone() };
                self.add_params(&name, &mut std::iter::once(decl), &step.params, &step.marks);
            }
        }
    }
}

fn format_distribution(distribution: &Distribution) -> String {
    let mean = millis(to_sim_distribution(distribution).mean() / 1e6);
    if matches!(distribution, Distribution::Constant { .. }) {
        mean
    } else {
        translate("review-mean", &[("time", mean)])
    }
}

pub(super) fn format_value(decl: &ParamDecl, params: &Params) -> Option<String> {
    let with_unit = |value| match decl.unit.strip_prefix("1/") {
        Some(period) => format!("{}/{period}", number(value)),
        None => format!("{} {}", number(value), decl.unit).trim_end().to_owned(),
    };
    Some(match (decl.value(params), &decl.kind) {
        (ParamValue::Bool(is_on), _) => message(if is_on { "review-on" } else { "review-off" }),
        (ParamValue::Int(0), _) if ["queue_limit", "pool_size"].contains(&decl.id.as_str()) => {
            message("review-unlimited")
        }
        (ParamValue::Int(value), _) => with_unit(value as f64),
        (ParamValue::Real(value), _) => with_unit(value),
        (ParamValue::Duration(duration), _) => format_duration(duration.nanos()),
        (ParamValue::Distribution(distribution), _) => format_distribution(&distribution),
        (ParamValue::Text(id), ParamKind::Choice { options }) => {
            options.iter().find(|option| option.0 == id)?.1.clone()
        }
        _ => return None,
    })
}

pub(super) fn list(subject: &Subject) -> Assumptions {
    let mut assumptions = Assumptions { notes: notes(subject), ..Assumptions::default() };
    let latency = &subject.document.network.latency;
    let is_written = *latency != Scenario::default().network.latency;
    let traced = subject.origin.latency.map(Distribution::Constant);
    let mark = (traced.as_ref() == Some(latency)).then_some(Mark::Measured);
    assumptions.add(message("review-latency"), format_distribution(latency), is_written, mark);
    assumptions.add_topology(&subject.document.topology);
    assumptions.add(message("review-arrivals"), message("review-poisson"), false, None);
    if let Some(sampling) = subject.origin.sampling {
        let text = translate("review-one-in", &[("number", number(sampling))]);
        assumptions.add(message("review-sampling"), text, true, None);
    }
    // Services come first, because the page starts with only the top of each list.
    let (services, others): (Vec<_>, Vec<_>) =
        subject.design.parts.iter().partition(|part| is_any(part, &[Category::Service]));
    for part in services.into_iter().chain(others) {
        assumptions.add_part(subject, part);
    }
    assumptions
}

fn notes(subject: &Subject) -> Vec<String> {
    let document = &subject.document;
    let today = Case::Load(subject.load);
    let origin = &subject.origin;
    let args = [
        ("count", origin.requests.to_string()),
        ("matched", origin.matched.unwrap_or(0).to_string()),
        ("all", origin.endpoints.unwrap_or(0).to_string()),
        ("share", percent(Origin::TOLERANCE_PERCENT.into())),
        (
            "objectives",
            subject.objectives[subject.first_default..]
                .iter()
                .map(|objective| subject.objective_label(objective))
                .collect::<Vec<_>>()
                .join(", "),
        ),
        ("seconds", subject.measured_seconds(&today).to_string()),
        ("start", subject.warm_up(&today).to_string()),
        ("scaling", subject.warm_up(&Case::Autoscaled).to_string()),
    ];
    let notes = [
        ("review-note-traces", origin.requests > 0),
        ("review-note-match", origin.matched.and(origin.endpoints).is_some()),
        ("review-note-objectives", subject.first_default == 0),
        ("review-note-error-objective", (1..subject.objectives.len()).contains(&subject.first_default)),
        ("review-note-caches", subject.caches().next().is_some()),
        ("review-note-length", true),
        ("review-note-faults", !document.faults.is_empty() || !document.actions.is_empty()),
        ("review-note-peaks", subject.peak.is_some()),
        ("review-note-autoscaling", subject.autoscales()),
        ("review-note-pods", subject.services.iter().any(|service| service.cluster.is_some())),
        ("review-note-named-instances", subject.services.iter().any(|service| service.fewest > 1)),
        ("review-note-zones", document.topology.zones.is_empty()),
    ];
    notes.iter().filter(|(_, applies)| *applies).map(|(id, _)| translate(id, &args)).collect()
}
