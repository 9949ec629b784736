//! The inspector of the selected part: its settings, steps, workers, verdicts and nodes.
//!
//! A *product* is a part that runs one of the existing systems, such as PostgreSQL.

mod endpoints;
mod nodes;
mod pools;
mod routing;
mod step_form;
mod step_text;
mod steps;
pub(super) mod timing;
mod zones;

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::run::design::{Workers, member_names};
use netsplit_lab::scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_lab::scenario::design::{Category, Part, StepPath};
use netsplit_on_demand::part;

use super::edit::Edit;
use super::fields::{Form, declare_number};
use super::kinds::{category_label, category_of, icon_of, offers};
use super::model::{BuildMsg, can_edit};
use super::page::Page;
use super::service_edit::ServiceEdit;
use super::verdict::part_verdicts;
use super::workers::worker_cells;
use crate::session::intent::selection::Selection;
use crate::session::loading::parts::once_loaded;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub(super) use self::step_text::step_title;
/// Stands in for a figure that has not been measured.
const NO_FIGURE: &str = "–";

/// Renders the selected part. Returns `None` if something else is selected.
pub fn inspector(page: &Page<'_>) -> Option<El> {
    if page.ui.selection != Selection::None {
        return None;
    }
    once_loaded!(part::DESIGN_EDITOR, selected_part(page)).unwrap_or_else(|| Some(fragment()))
}

fn selected_part(page: &Page<'_>) -> Option<El> {
    let Some((index, part)) = page.editor.selected_part() else {
        let notes = &page.run.scenario.notes;
        let about = section(None).child((!notes.is_empty()).then(|| el("p").child(notes)));
        return Some(
            el("div")
                .class("ins")
                .child(about.child(el("p").class("hint").child(raw_message("build-select-hint")))),
        );
    };
    let is_editable = can_edit(page.ui);
    let experiment = page.run.session.as_ref()?.experiment();
    let (run, category) = (experiment.design()?, category_of(part));
    let workers = run.workers(index);
    let verdicts = page.editor.verdicts_of(&part.name);
    let remove = || {
        let button = page.button("btn sm line", BuildMsg::RemoveSelected).attr("aria-keyshortcuts", "Delete");
        section(None)
            .child(button.child(translate("build-remove-part", &[("part", part.label().to_owned())])))
    };
    let form = Form::of_part(part, page.dispatch);
    let mut decls = designs().params(part);
    if routing::methods_decide_writes(page, part) {
        decls.retain(|decl| decl.id != "write_share");
    }
    let title = el("div")
        .class("build-title")
        .child(icon(icon_of(part), "i20"))
        .child(el("h2").child(part.label().to_owned()));
    let top = if category == Category::Service {
        let (size, pool) = take_service_fields(page, part, &form, &mut decls);
        fragment()
            .child(title.child(editable(page, size)))
            .child(endpoints::endpoint_list(page, experiment, index, part))
            .child(pools::pool_section(page, &run, index, part, pool))
    } else {
        fragment().child(title.child(el("span").class("muted grow").child(category_label(category)))).child(
            match category {
                Category::Users => routing::traffic_mix(page, part),
                Category::GlobalBalancer => Some(routing::region_list(page, &run, index, part)),
                _ => None,
            },
        )
    };
    let params = || form.params(&decls, &part.params);
    // A product has dozens of settings, which would push its nodes out of view.
    let is_product = member_names(experiment).any(|name| name == part.name);
    let body = el("div")
        .key(part.name.clone())
        .class("ins build-inspector")
        .child(top)
        .child(section(None).child(editable(
            page,
            fragment().child(basics(page, part, &form)).child((!is_product).then(params)),
        )))
        .child(
            (workers.total > 0 && category != Category::GlobalBalancer)
                .then(|| worker_grid(page, part, &workers)),
        )
        .child(nodes::worker_list(page, part))
        .child(nodes::node_list(page, part, page.editor.runs[0].nodes.get(index)?))
        .child(
            is_product
                .then(|| section(Some(translate("build-settings", &[]))).child(editable(page, params()))),
        )
        .child(
            (!verdicts.is_empty())
                .then(|| section(Some(translate("build-guarantees", &[]))).child(part_verdicts(verdicts))),
        )
        .child(is_editable.then(remove));
    Some(fragment().child(body))
}

/// Renders the fields for a service's size and for its connection pools. Removes the parameters that have a place of
/// their own from `decls`, the general list of settings.
fn take_service_fields(
    page: &Page<'_>,
    part: &Part,
    form: &Form<'_>,
    decls: &mut Vec<ParamDecl>,
) -> (El, El) {
    let mut take = |id: &str, words_id: &str| {
        let decl = decls.remove(decls.iter().position(|decl| decl.id == id)?);
        Some(form.short(&decl, part.params.get(id).unwrap_or(&decl.default), words_id))
    };
    let instances =
        node_count(page, part).map(|decl| form.short(&decl, &decl.default, "build-unit-instances"));
    let size = fragment().child(instances).child(take("workers", "build-unit-workers"));
    let pool = fragment()
        .child(take("pool_size", "build-unit-connections"))
        .child(take("pool_timeout", "build-wait-at-most"));
    decls.retain(|decl| decl.id != "work");
    (size, pool)
}

fn section(heading: Option<String>) -> El {
    el("section").child(heading.map(|heading| el("h3").child(heading)))
}

/// Wraps fields, which are disabled unless the user may change the design.
fn editable(page: &Page<'_>, fields: El) -> El {
    el("fieldset").bool_attr("disabled", !can_edit(page.ui)).child(fields)
}

fn icon_button(page: &Page<'_>, msg: BuildMsg, icon_id: &str, label: String) -> El {
    page.button("btn sm sq", msg).attr("aria-label", &label).attr("title", label).child(icon(icon_id, "i14"))
}

fn edit_msg(service: &str, path: &StepPath, edit: ServiceEdit) -> BuildMsg {
    BuildMsg::Edit(Edit::Service { part: service.to_owned(), path: Box::new(path.clone()), edit })
}

fn short_time(nanos: Option<u64>) -> String {
    nanos.map_or_else(|| NO_FIGURE.to_owned(), |nanos| format::duration(format::two_digits(nanos)))
}

/// Lists the parts in these categories that `caller` can use as `(name, label)`, after an empty choice if it is `optional`.
fn part_options(
    page: &Page<'_>,
    caller: &Part,
    categories: &[Category],
    optional: bool,
) -> Vec<(String, String)> {
    let design = page.editor.design();
    // A call to the caller itself, or to a part that leads to it, would close a cycle.
    let (mut upstream, mut next) = (vec![&caller.name], 0);
    while let Some(&name) = upstream.get(next) {
        for edge in page.editor.runs[0].edges.iter().filter(|edge| design.parts[edge.to].name == *name) {
            let source = &design.parts[edge.from];
            if category_of(source) != Category::Queue && !upstream.contains(&&source.name) {
                upstream.push(&source.name);
            }
        }
        next += 1;
    }
    let fits = |part: &&Part| {
        !upstream.contains(&&part.name)
            && part.consume_step().is_none()
            && design.cluster_of(designs(), &part.name).is_none_or(|cluster| cluster.name == caller.name)
            && designs().find(&part.system).is_some_and(|decl| decl.is_any(categories))
    };
    let parts = design.parts.iter().filter(fits).map(|part| (part.name.clone(), part.label().to_owned()));
    optional.then(|| (String::new(), translate("build-none", &[]))).into_iter().chain(parts).collect()
}

/// Declares a part's number of nodes, if the user can choose it. The default is the current number.
fn node_count(page: &Page<'_>, part: &Part) -> Option<ParamDecl> {
    let is_deployed = page.editor.design().cluster_of(designs(), &part.name).is_some();
    let count =
        designs().find(&part.system)?.node_count().filter(|count| count.min < count.max && !is_deployed)?;
    let label_id = match category_of(part) {
        Category::Service => "build-instances",
        Category::Cluster => "build-worker-nodes",
        _ => "label-nodes",
    };
    let kind = ParamKind::Int { min: count.min.into(), max: count.max.into() };
    Some(ParamDecl {
        default: part.nodes.unwrap_or(count.default).into(),
        ..declare_number("nodes", translate(label_id, &[]), kind)
    })
}

/// Renders the fields that most parts have: a name, a callee and a number of nodes.
fn basics(page: &Page<'_>, part: &Part, form: &Form<'_>) -> El {
    let cluster = page.editor.design().cluster_of(designs(), &part.name);
    let calls_label =
        if category_of(part) == Category::Cluster { "build-runs-label" } else { "build-calls-label" };
    let nodes = node_count(page, part)
        .filter(|_| category_of(part) != Category::Service)
        .map(|decl| form.param(&decl, &decl.default));
    let callees = category_of(part).callees();
    let calls = (!callees.is_empty()).then(|| {
        let options = part_options(page, part, callees, true);
        form.choice(
            "calls",
            &translate(calls_label, &[]),
            &options,
            part.calls.as_deref().unwrap_or_default(),
        )
    });
    fragment()
        .child(form.text("title", &translate("build-name-label", &[]), part.label().to_owned()))
        .child(calls)
        .child((category_of(part) == Category::Processor).then(|| topics(page, part, form)))
        .child((category_of(part) == Category::Service).then(|| deployment(page, part, cluster)))
        .child(nodes)
}

/// Renders the choice of the topics that a stream processor reads and writes.
fn topics(page: &Page<'_>, job: &Part, form: &Form<'_>) -> El {
    let options = part_options(page, job, &[Category::Queue], true);
    let fields = [
        ("reads_from", "build-reads-from", &job.reads_from),
        ("writes_to", "build-writes-to", &job.writes_to),
    ];
    fragment().children(fields.map(|(id, label_id, topic)| {
        form.choice(id, &translate(label_id, &[]), &options, topic.as_deref().unwrap_or_default())
    }))
}

/// Renders the button that deploys a service on Kubernetes, or that selects the cluster on which it runs.
fn deployment(page: &Page<'_>, service: &Part, cluster: Option<&Part>) -> El {
    let button = |msg: BuildMsg, label: &'static str| {
        page.button("btn sm line build-deploy", msg).child(icon("i-containers", "i16")).child(label)
    };
    let hint = |text: &'static str| el("p").class("hint").child(text);
    match cluster {
        Some(cluster) => fragment()
            .child(button(BuildMsg::Inspect(cluster.name.clone()), raw_message("build-cluster-settings")))
            .child(hint(raw_message("build-deployed-hint"))),
        None if service.consume_step().is_some() => hint(raw_message("build-deploy-consumer")),
        None => fragment().children(offers(Category::Cluster).map(|offer| {
            let edit = Edit::Add { offer, caller: Some(service.name.clone()) };
            button(BuildMsg::Edit(edit), raw_message("build-deploy"))
        })),
    }
}

/// Counts the waiting workers by the name of the part that they wait for, in the order of the steps.
pub(super) fn waits<'a>(part: &'a Part, workers: &Workers) -> Vec<(&'a str, u32)> {
    let mut waits: Vec<(&str, u32)> = Vec::new();
    for (step, count) in part.leaf_steps().into_iter().zip(&workers.in_step) {
        match waits.iter_mut().find(|(name, _)| *name == step.to) {
            Some((_, sum)) => *sum += count,
            None => waits.push((&step.to, *count)),
        }
    }
    waits.retain(|(_, count)| *count > 0);
    waits
}

/// Renders the workers of all nodes, with a count of each activity.
fn worker_grid(page: &Page<'_>, part: &Part, workers: &Workers) -> El {
    let waiting: u32 = workers.in_step.iter().sum();
    let describe = |(name, count): (&str, u32)| {
        let label = page.editor.design().part(name).map_or(name, Part::label);
        format!("{label}\u{a0}({count})")
    };
    let targets = waits(part, workers).into_iter().map(describe).collect::<Vec<_>>().join(", ");
    let targets =
        if waiting == 0 { String::new() } else { translate("build-workers-targets", &[("parts", targets)]) };
    let legend = el("p")
        .child((!workers.in_step.is_empty()).then(|| {
            el("span")
                .class(if waiting > 0 { "c-warn" } else { "" })
                .child(translate_count("build-workers-waiting", waiting.into()))
        }))
        .child(
            el("span")
                .child(translate_count("build-workers-busy", workers.busy.saturating_sub(waiting).into())),
        )
        .child(
            el("span").child(translate_count(
                "build-workers-idle",
                workers.total.saturating_sub(workers.busy).into(),
            )),
        );
    section(Some(translate_count("build-workers", workers.total.into())))
        .class("build-worker-grid")
        .child(worker_cells(workers))
        .child(legend)
        .child((!workers.in_step.is_empty()).then(|| el("small").attr("title", &targets).child(&targets)))
}
