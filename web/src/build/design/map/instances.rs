//! The inside of an open service, cache, CDN or API: each node's workers, above a table of the part's activity.

use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::run::design::Run;
use netsplit_lab::scenario::design::Category;

use super::card::has_load;
use super::pods::pod_list;
use crate::build::design::graph::leaf_paths;
use crate::build::design::inspector::step_title;
use crate::build::design::kinds::category_of;
use crate::build::design::page::Page;
use crate::build::design::status::{NodeState, Status};
use crate::build::design::workers::worker_cells;
use crate::session::intent::selection::Hit;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::model::StageMsg;

pub(super) fn instances(page: &Page<'_>, status: &Status, part: usize) -> Option<El> {
    let run = page.run.session.as_ref()?.experiment().design()?;
    let has_workers = has_load(&status.design.parts[part]);
    let node = |node: &NodeState| {
        let workers = run.workers_of(part, node.id..node.id + 1);
        let count = |number: u32| format::count(number.into());
        let mut facts = Vec::new();
        if node.is_running {
            let args = [("busy", count(workers.busy)), ("all", count(workers.total))];
            if has_workers {
                facts.push(translate("build-node-busy", &args));
            }
            facts.extend(run.cached_keys(node.id).map(|(keys, capacity)| {
                translate("build-node-keys", &[("count", count(keys)), ("all", count(capacity))])
            }));
        } else {
            facts.push(translate("build-node-stopped", &[]));
        }
        if workers.queued > 0 {
            facts.push(translate("build-badge-queued", &[("count", count(workers.queued))]));
        }
        let button = page
            .button(if node.is_running { "" } else { "down" }, StageMsg::Click(Hit::Node(node.name.clone())))
            .attr("data-name", &node.name)
            .child(el("b").child(node.short_name().to_owned()))
            .child(el("small").child(facts.join(" · ")))
            .child(
                has_workers.then(|| node.pods.as_deref().map_or_else(|| worker_cells(&workers), pod_list)),
            );
        el("li").child(button)
    };
    let row = |(label, value): (String, String)| {
        el("tr").child(el("th").attr("scope", "row").child(label)).child(el("td").child(value))
    };
    let inside = el("div")
        .class("build-instances")
        .child(el("ul").children(status.nodes[part].iter().map(node)))
        .child(el("table").child(el("tbody").children(activity(&run, status, part).into_iter().map(row))));
    Some(inside)
}

/// Returns the rows of the table: what a service's workers are waiting for, the health of regions, or another part's totals.
fn activity(run: &Run<'_>, status: &Status, index: usize) -> Vec<(String, String)> {
    let (part, totals) = (&status.design.parts[index], status.parts[index].totals);
    let total = |(label_id, count): (&str, u64)| (translate(label_id, &[]), format::count(count));
    match category_of(part) {
        Category::Service => {
            let (paths, steps) = (leaf_paths(part), part.leaf_steps());
            let step = |(step, waiting): (usize, &u32)| {
                let state = match run.open_breakers(index, step) {
                    0 => translate_count("build-step-waiting", (*waiting).into()),
                    _ => translate("design-ending-breaker-open", &[]),
                };
                (
                    format!("{}. {}", part.step_label(&paths[step]), step_title(&status.design, steps[step])),
                    state,
                )
            };
            run.workers(index).in_step.iter().enumerate().map(step).collect()
        }
        Category::GlobalBalancer => {
            let region = |edge: usize, to: usize| {
                let id = if status.unhealthy_regions.contains(&edge) {
                    "build-pill-unhealthy"
                } else {
                    "build-pill-healthy"
                };
                (status.design.parts[to].label().to_owned(), translate(id, &[]))
            };
            let edges = status.edges.iter().enumerate().filter(|(_, edge)| edge.from == index);
            edges.map(|(position, edge)| region(position, edge.to)).collect()
        }
        Category::Api => [
            ("build-total-calls", totals.calls),
            ("build-total-effects", totals.effects),
            ("build-total-undone", totals.undone),
        ]
        .map(total)
        .into(),
        _ => [("build-total-hits", totals.hits), ("build-total-misses", totals.misses)].map(total).into(),
    }
}
