//! The inspector of the selected part: its settings, steps, workers, verdicts and nodes.

mod nodes;
mod steps;

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::run::design::Workers;
use netsplit_lab::scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_lab::scenario::design::{Category, Part};

pub(super) use self::steps::step_title;
use super::edit::Edit;
use super::fields::Form;
use super::kinds::{category_label, category_of, icon_of, offers};
use super::model::{BuildMsg, can_edit};
use super::page::Page;
use super::verdict::part_verdicts;
use super::workers::{longest_wait, worker_cells};
use crate::shell::model::Selection;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Renders the selected part. Returns `None` if something else is selected.
pub fn inspector(page: &Page<'_>) -> Option<El> {
    if page.ui.selection != Selection::None {
        return None;
    }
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
    let header = el("div")
        .class("build-title")
        .child(icon(icon_of(part), "i20"))
        .child(el("h2").child(part.label().to_owned()))
        .child(el("span").class("muted grow").child(category_label(category_of(part))));
    let workers = page.run.session.as_ref()?.experiment().design()?.workers(index);
    let verdicts = page.editor.verdicts_of(&part.name);
    let remove = || {
        let button = page.button("btn sm line", BuildMsg::RemoveSelected).attr("aria-keyshortcuts", "Delete");
        section(None)
            .child(button.child(translate("build-remove-part", &[("part", part.label().to_owned())])))
    };
    let editable = |content: El| el("fieldset").bool_attr("disabled", !is_editable).child(content);
    let form = Form { prefix: part.name.clone(), dispatch: page.dispatch };
    let params = || form.params(&designs().params(part), &part.params);
    // A product has dozens of settings, which would push its nodes out of view.
    let is_product = page.run.session.as_ref()?.experiment().member_names().any(|name| name == part.name);
    let body = el("div")
        .key(part.name.clone())
        .class("ins build-inspector")
        .child(header)
        .child(
            section(None).child(editable(
                fragment().child(basics(page, part, &form)).child((!is_product).then(params)),
            )),
        )
        .child((category_of(part) == Category::Service).then(|| {
            section(Some(translate("build-steps", &[]))).child(steps::step_list(page, part, is_editable))
        }))
        .child(nodes::worker_list(page, part))
        .child(nodes::node_list(page, part, page.editor.runs[0].nodes.get(index)?))
        .child(is_product.then(|| section(Some(translate("build-settings", &[]))).child(editable(params()))))
        .child(
            (!verdicts.is_empty())
                .then(|| section(Some(translate("build-guarantees", &[]))).child(part_verdicts(verdicts))),
        )
        .child(is_editable.then(remove))
        .child((workers.total > 0).then(|| worker_grid(&workers)));
    Some(fragment().child(body))
}

fn section(heading: Option<String>) -> El {
    el("section").child(heading.map(|heading| el("h3").child(heading)))
}

/// Renders the fields that every part has: its name, its callee and its number of nodes.
fn basics(page: &Page<'_>, part: &Part, form: &Form<'_>) -> El {
    let count =
        designs().find(&part.system).and_then(|decl| decl.node_count()).filter(|count| count.min < count.max);
    let cluster = page.editor.design().cluster_of(designs(), &part.name);
    let (nodes_label, calls_label) = match category_of(part) {
        Category::Service => ("build-instances", "build-calls-label"),
        Category::Cluster => ("build-worker-nodes", "build-runs-label"),
        _ => ("label-nodes", "build-calls-label"),
    };
    let nodes = count.filter(|_| cluster.is_none()).map(|count| {
        let decl = ParamDecl {
            id: "nodes".to_owned(),
            label: translate(nodes_label, &[]),
            help: String::new(),
            unit: String::new(),
            group: String::new(),
            kind: ParamKind::Int { min: count.min.into(), max: count.max.into() },
            default: count.default.into(),
            control: Control::Slider { log: false },
        };
        form.param(&decl, &part.nodes.unwrap_or(count.default).into())
    });
    let callees = category_of(part).callees();
    let calls = (!callees.is_empty()).then(|| {
        let options = steps::part_options(page, part, callees, true);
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
    let options = steps::part_options(page, job, &[Category::Queue], true);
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

/// Renders the workers of all nodes, with a count of each activity.
fn worker_grid(workers: &Workers) -> El {
    let (step, waiting) = longest_wait(workers);
    let waiting_args = [("count", waiting.to_string()), ("step", step.to_string())];
    let legend = el("p")
        .child(
            (waiting > 0)
                .then(|| el("span").class("c-warn").child(translate("build-workers-waiting", &waiting_args))),
        )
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
        .class("build-workers")
        .child(worker_cells(workers))
        .child(legend)
}
