//! Renders the panel that asks for the values that traces cannot reveal.

use netsplit_lab::batch::trace_import::{Question, Source};
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::design::Part;
use web_sys::Event;

use super::{View, cancel_button, message};
use crate::build::design::kinds::icon_of;
use crate::build::trace_import::entry::ImportMsg;
use crate::build::trace_import::model::{Draft, field_text};
use crate::ui::util::format;
use crate::ui::widgets::controls::{confirmable_field, input_value};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The heading of each column of the table, and the settings that it can hold.
const COLUMNS: [(&str, &[&str]); 3] = [
    ("traces-ask-nodes", &["nodes"]),
    ("traces-ask-workers", &["workers", "cores"]),
    ("traces-ask-timeout", &["timeout"]),
];

pub(super) fn panel(view: &View<'_>) -> El {
    // Each section takes its questions from this list, and the rest are folded away.
    let mut rest: Vec<&Question> = view.report.questions.iter().collect();
    let headings =
        el("tr").child(message("th", "import-page-part")).children(COLUMNS.map(|(id, _)| message("th", id)));
    let rows = view.design.parts.iter().filter_map(|part| table_row(view, part, &mut rest));
    let table = el("table").child(el("thead").child(headings)).child(el("tbody").children(rows));
    let pools = fragment().children(rest.extract_if(.., |it| it.setting == "pool_size").map(|question| {
        let part = view.part_label(question.part.as_deref().unwrap_or_default());
        row(view, question, &translate("import-page-pool", &[("part", part)]))
    }));
    let load = rest.iter().filter(|it| it.setting == "rate").filter_map(|it| it.value.as_f64()).sum();
    let load = translate("import-page-load", &[("rate", format::number(load))]);
    let sampling = fragment()
        .children(rest.extract_if(.., |it| it.setting == "sampling").map(|it| row(view, it, &load)));
    let groups = rest.chunk_by(|a, b| a.part == b.part).map(|group| {
        let name = group[0]
            .part
            .as_ref()
            .map_or_else(|| translate("import-page-whole", &[]), |name| view.part_label(name));
        fragment().child(el("h3").child(name)).children(group.iter().map(|it| row(view, it, &it.help)))
    });
    let more = el("summary")
        .child(translate_count("import-page-more", rest.len() as u64))
        .child(icon("i-down", "i16"));
    let form = el("div")
        .child(message("h2", "import-page-questions"))
        .child(message("p", "import-page-questions-intro"))
        .child(legend(&view.report.questions))
        .children([table, pools, sampling])
        .child(el("details").child(more).children(groups))
        .child(message("small", "import-page-guesses"));
    let create = message("button", "import-page-create")
        .class("btn solid")
        .emit_on_click(view.dispatch, ImportMsg::Create);
    el("section")
        .class("import-questions")
        .child(form)
        .child(el("footer").child(cancel_button(view.dispatch)).child(create))
}

fn source_id(source: Source) -> &'static str {
    match source {
        Source::Answered => "answered",
        Source::Measured => "measured",
        _ => "guessed",
    }
}

fn legend(questions: &[Question]) -> El {
    let entry = |source| {
        let (id, count) = (source_id(source), questions.iter().filter(|it| it.source == source).count());
        el("li")
            .child(el("span").class("import-field").attr("data-source", id).attr("aria-hidden", true))
            .child(translate_count(&format!("import-page-count-{id}"), count as u64))
    };
    el("ul").children([Source::Guessed, Source::Measured, Source::Answered].map(entry))
}

fn table_row(view: &View<'_>, part: &Part, rest: &mut Vec<&Question>) -> Option<El> {
    let mut take = |settings: &[&str]| {
        rest.extract_if(.., |it| it.part.as_ref() == Some(&part.name) && settings.contains(&&*it.setting))
            .next()
    };
    // A part without instances, such as the users, gets no row.
    let questions = [Some(take(COLUMNS[0].1)?), take(COLUMNS[1].1), take(COLUMNS[2].1)];
    let name = el("span").child(icon(icon_of(part), "i16")).child(part.label().to_owned());
    let cells = questions.map(|question| el("td").child(question.map(|it| field(view, it))));
    let errors = questions.into_iter().flatten().filter_map(|question| error(view, question));
    Some(
        fragment()
            .child(el("tr").child(el("th").attr("scope", "row").child(name)).children(cells))
            .children(errors.map(|error| el("tr").child(el("td").attr("colspan", "4").child(error)))),
    )
}

fn row(view: &View<'_>, question: &Question, help: &String) -> El {
    let label = el("p").child(&question.label).child(el("small").child(help));
    el("div").class("import-question").child(label).child(field(view, question)).child(error(view, question))
}

fn draft<'a>(view: &View<'a>, question: &Question) -> Option<&'a Draft> {
    view.import.drafts.iter().find(|draft| draft.id == question.id)
}

fn error(view: &View<'_>, question: &Question) -> Option<El> {
    Some(el("p").attr("role", "alert").child(draft(view, question)?.error.as_ref()?))
}

fn field(view: &View<'_>, question: &Question) -> El {
    let (draft, (number, mut unit)) = (draft(view, question), field_text(question));
    let (error, source) =
        (draft.and_then(|it| it.error.as_ref()), draft.map_or(question.source, |_| Source::Answered));
    let name = [
        question.part.as_ref().map(|part| view.part_label(part)),
        Some(question.label.clone()),
        (!unit.is_empty()).then(|| unit.clone()),
        (source == Source::Guessed).then(|| translate("build-guessed", &[])),
    ];
    if question.setting == "cores" {
        unit = translate_count("import-page-cores", question.value.as_u64().unwrap_or(0));
    }
    let id = question.id.clone();
    let answer = view
        .dispatch
        .reform(move |event: Event| ImportMsg::Answer { id: id.clone(), text: input_value(&event) }.into());
    let input = confirmable_field(&question.id, draft.map_or(number, |it| it.text.clone()), answer)
        .attr("aria-label", name.into_iter().flatten().collect::<Vec<_>>().join(", "))
        .attr("aria-invalid", error.is_some())
        .attr("title", error.unwrap_or(&question.help))
        .attr("autocomplete", "off")
        .optional_attr("inputmode", question.value.is_number().then_some("decimal"));
    el("label")
        .class("import-field")
        .attr("data-source", source_id(source))
        .child((question.setting == "sampling").then(|| el("u").child(raw_message("import-page-one-in"))))
        .child(input)
        .child((!unit.is_empty()).then(|| el("u").child(unit)))
}
