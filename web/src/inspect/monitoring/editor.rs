//! The query editor, with syntax highlighting, examples and the query's options.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Duration;
use netsplit_lab::scenario::monitoring::TRUTHS;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::entry::DashboardMsg;
use super::examples::{EXAMPLES, adapt_to_tiers, is_about_requests, truth_message};
use super::syntax::tokens;
use super::view::Page;
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};

/// The steps to choose from (ms).
const STEPS_MS: [u64; 10] = [100, 500, 1000, 2000, 5000, 15_000, 30_000, 60_000, 120_000, 300_000];

/// Renders a transparent text area over a highlighted copy of its text. `app::keyboard` handles Enter.
pub fn query_editor(page: &Page<'_>) -> El {
    let state = page.state;
    let error = state.plot.error.as_ref();
    let on_input = page.dispatch.reform(|event: InputEvent| {
        DashboardMsg::EditQuery(event.target_unchecked_into::<HtmlTextAreaElement>().value()).into()
    });
    let field = code_field(el("textarea"))
        .attr("rows", "1")
        .attr("enterkeyhint", "go")
        .attr("aria-label", raw_message("dashboard-query"))
        .attr("aria-invalid", error.is_some())
        .optional_attr("aria-describedby", error.map(|_| "query-error"))
        .value(&state.draft)
        .on_input(on_input);
    // A text area wraps only at spaces, so a second copy with more break points is shown until it has the focus.
    let copy = |class: &'static str, has_breaks: bool| {
        let spans = tokens(&state.draft).into_iter().map(|(class, text)| {
            let may_break = has_breaks && matches!(text, "(" | "[" | "{" | ",");
            el("span").class(class).child(text.to_owned()).child(may_break.then(|| el("wbr")))
        });
        el("pre").class(class).attr("aria-hidden", true).children(spans)
    };
    let text = el("div").child(copy("reading", true)).child(copy("editing", false)).child(field);
    let run_class = if state.draft == state.panel.query { "btn sm line" } else { "btn sm solid" };
    let editor = el("div")
        .class("query-editor")
        .child(el("div").class("query-text").child(text))
        .child(examples(page))
        .child(page.button(run_class, "dashboard-run", DashboardMsg::RunQuery));
    fragment()
        .child(editor)
        .child(error.map(|error| error_line("query-error", error)))
        .child(warnings(&state.warnings))
}

/// Renders a single warning directly, and several in a collapsed list that leaves room for the chart.
fn warnings(texts: &[String]) -> El {
    let lines = texts.iter().map(|text| el("p").class("dashboard-error").child(text));
    if texts.len() < 2 {
        return fragment().children(lines);
    }
    let title = raw_message("dashboard-warnings");
    let list =
        el("div").attr("tabindex", "0").attr("role", "group").attr("aria-label", title).children(lines);
    el("details").class("dashboard-warnings").child(el("summary").child(title)).child(list)
}

/// Turns off the typing aids that would corrupt code.
pub fn code_field(field: El) -> El {
    field
        .attr("spellcheck", false)
        .attr("autocapitalize", "off")
        .attr("autocomplete", "off")
        .attr("autocorrect", "off")
}

pub fn error_line(id: &'static str, message: &String) -> El {
    el("p").class("dashboard-error").attr("id", id).attr("role", "alert").child(message)
}

/// Renders a transparent list over its label, so that it looks like a button whichever example is selected.
fn examples(page: &Page<'_>) -> El {
    let state = page.state;
    let entry =
        |name: &str, query: &str| option(query.to_owned(), name.to_owned(), query == state.panel.query);
    let has_clients = page.run.has_clients();
    let examples = EXAMPLES.into_iter().filter(|(_, query)| has_clients || !is_about_requests(query));
    let examples: Vec<_> =
        examples.map(|(id, query)| (id, adapt_to_tiers(query, &page.run.scenario))).collect();
    let is_example =
        |query: &String| examples.iter().any(|(_, text)| text == query) || state.metric_names.contains(query);
    let (original, current) = (&state.config.panel.query, &state.panel.query);
    let metrics = state.metric_names.iter().map(|name| entry(name, name));
    let list = el("select")
        .attr("aria-label", raw_message("dashboard-examples"))
        .emit_on_change(page.dispatch, DashboardMsg::ChooseExample)
        .child(
            (current != original && !is_example(current))
                .then(|| entry(raw_message("dashboard-example-current"), current)),
        )
        .child((!is_example(original)).then(|| entry(raw_message("dashboard-example-original"), original)))
        .children(examples.iter().map(|(id, query)| entry(raw_message(id), query)))
        .child(el("optgroup").attr("label", raw_message("label-metrics")).children(metrics));
    let label = el("span").attr("aria-hidden", true).child(raw_message("dashboard-examples"));
    el("span").class("btn sm query-examples").child(label).child(list)
}

/// Renders the step, the resulting `$__rate_interval`, and the choice of the true series.
pub fn query_options(page: &Page<'_>) -> El {
    let (panel, plot) = (&page.state.panel, &page.state.plot);
    let chosen = panel.step.map(|step| step.nanos());
    let steps = STEPS_MS.iter().map(|ms| ms * 1_000_000);
    let mut steps: Vec<u64> = steps.filter(|step| *step < page.run.panels.duration).chain(chosen).collect();
    steps.sort_unstable();
    steps.dedup();
    let mut automatic = raw_message("dashboard-step-auto").to_owned();
    if chosen.is_none() {
        automatic += &format!(" ({})", format::duration(plot.query_sampling.step));
    }
    let step_list = el("select")
        .emit_on_change(page.dispatch, |text| DashboardMsg::SetStep(text.parse().ok()))
        .child(option("auto".to_owned(), automatic, chosen.is_none()))
        .children(
            steps
                .into_iter()
                .map(|step| option(step.to_string(), format::duration(step), chosen == Some(step))),
        );
    let truth_list = el("select").emit_on_change(page.dispatch, DashboardMsg::SetTruth).children(
        TRUTHS
            .iter()
            .filter(|id| page.run.has_clients() || ["targets_up", "none", &panel.truth].contains(id))
            .map(|id| option((*id).to_owned(), translate(&truth_message(id), &[]), panel.truth == *id)),
    );
    let labeled =
        |id, list: El| el("label").child(raw_message(id)).child(dropdown("pick", list.class("select sm")));
    let rate_interval = el("code")
        .attr("title", raw_message("dashboard-rate-interval"))
        .child(format!("$__rate_interval = {}", Duration(plot.rate_interval)));
    el("div")
        .class("query-options")
        .child(labeled("dashboard-step", step_list))
        .child(rate_interval)
        .child(labeled("dashboard-compare", truth_list).class("query-truth"))
}
