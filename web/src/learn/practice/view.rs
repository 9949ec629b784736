//! Lays out the practice screen: its header, the problem's panel with its buttons, and the picture.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::link;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::stage::svg::escape;
use netsplit_on_demand::{on_demand, part};
use netsplit_practice::{Attempt, KINDS, Problem, ProblemSet, Question, Record};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::model::{Action, Origin, Series};
use super::open::Refusal;
use super::screen::{Msg, Ui};
use super::{feedback, form, picture, progress, saved, summary};
use crate::session::course::store;
use crate::session::save_status::{refusal_notice, start_over_button};
use crate::ui::browser;
use crate::ui::widgets::controls::select_all_text;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::qr_code::qr_code;
use crate::ui::widgets::sharing::{IFRAME_PERMISSIONS, local_address_warning};

/// The selectors of the elements that get the focus.
pub(super) const HEADING: &str = ".practice h2";
pub(super) const VERDICT: &str = ".practice-verdict";
pub(super) const FOCUSED_NUMBER: &str = ".practice [data-number]:focus";

pub(super) fn number_selector(index: usize) -> String {
    format!(".practice [data-number='{index}']")
}

pub(super) fn screen(content: Option<&Result<Series, Refusal>>, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let page = match content {
        None => el("p").class("practice-page").attr("role", "status").child(raw_message("practice-loading")),
        Some(Err(refusal)) => refusal_page(refusal),
        Some(Ok(series)) => match series.current() {
            Some((problem, attempt)) => problem_page(series, problem, attempt, ui, dispatch),
            None => summary::summary(series, ui, dispatch),
        },
    };
    let main = el("main").class(if ui.is_presented { "practice presented" } else { "practice" });
    main.child(page).child(refusal_notice().filter(|_| !ui.is_embedded))
}

/// Says why the address has no problem, and offers every kind instead.
fn refusal_page(refusal: &Refusal) -> El {
    let has_reason = !refusal.reason.is_empty();
    let title = raw_message(if has_reason { "practice-cannot-open" } else { "practice-choose" });
    let current = refusal.current_link.as_ref();
    let kinds = KINDS.iter().map(|kind| {
        let link = el("a").attr("href", progress::link(kind)).child(el("b").child(kind.name()));
        el("li").child(link.child(el("span").child(kind.summary())))
    });
    el("div")
        .class("practice-page")
        .child(el("h2").attr("tabindex", "-1").child(title))
        .child(has_reason.then(|| el("p").child(&refusal.reason)))
        .child(current.map(|link| {
            el("a").class("btn line").attr("href", link).child(raw_message("practice-open-current"))
        }))
        .child(el("ul").class("practice-list").children(kinds))
}

fn problem_page(
    series: &Series,
    problem: &Problem,
    attempt: &Attempt,
    ui: &Ui,
    dispatch: &Callback<Msg>,
) -> El {
    let question = problem.question();
    let scroll = el("div")
        .class("practice-scroll")
        .child(el("h2").attr("tabindex", "-1").child(&question.title))
        .child(
            el("p")
                .class(if attempt.is_checked() { "practice-task answered" } else { "practice-task" })
                .child(&question.text),
        )
        .child(feedback::feedback(problem, attempt))
        .child(form::form(series, &question, attempt, ui, dispatch))
        .child(footnote(problem, &question, attempt, ui).class("practice-note narrow"));
    let panel = el("section")
        .class("practice-panel")
        .child(
            el("div")
                .class("practice-step")
                .key(format!("{} {:?}", series.index, attempt.phase()))
                .child(scroll),
        )
        .child(form::digit_keys(series, ui, dispatch).key("keys".to_owned()))
        .child(buttons(series, problem, attempt, ui, dispatch).key("buttons".to_owned()));
    let evidence = el("section")
        .class("practice-evidence")
        .child(picture::picture(problem, attempt, ui, dispatch))
        .child(footnote(problem, &question, attempt, ui).class("practice-note wide"));
    fragment()
        .child(header(series, problem, attempt, ui, dispatch))
        .child((ui.shows_share && !ui.is_presented).then(|| share_fields(problem)))
        .child(if ui.shows_qr_code {
            on_demand!(part::LECTURE, qr_code(&(browser::base_url() + &class_link(series, problem))))
        } else {
            el("div").class("practice-body").child(evidence).child(panel)
        })
}

/// Returns the link for the QR code. The seed of a set's problem would open its solution, so it leads to the whole set.
fn class_link(series: &Series, problem: &Problem) -> String {
    match &series.origin {
        Origin::Set(code) | Origin::Result { code, .. } => ProblemSet::link(code),
        Origin::Single | Origin::Review => problem.link(),
    }
}

fn offers_another(series: &Series, problem: &Problem, attempt: &Attempt) -> bool {
    series.origin == Origin::Review && attempt.outcome(problem) == Some(false)
}

fn header(series: &Series, problem: &Problem, attempt: &Attempt, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let is_series = series.origin != Origin::Single;
    let place = is_series.then(|| {
        let id = if series.origin == Origin::Review { "practice-review-place" } else { "practice-set-place" };
        let args = [("number", (series.index + 1).to_string()), ("total", series.problems.len().to_string())];
        el("span").child(translate(id, &args))
    });
    let navigation = is_series.then(|| {
        let dash = |index: usize| {
            el("i").class(if index == series.index {
                "now"
            } else if index < series.index {
                "on"
            } else {
                ""
            })
        };
        // After a mistake in a review, the footer offers another problem of the kind instead of the next one.
        let label_id = match attempt.is_finished(&problem.question()) {
            false => Some("practice-skip"),
            true => offers_another(series, problem, attempt).then_some("practice-next"),
        };
        let next = el("button").class("btn").emit_on_click(dispatch, Action::GoTo(series.index + 1));
        fragment()
            .child(el("span").class("practice-dashes").children((0..series.problems.len()).map(dash)))
            .child(label_id.map(|id| next.child(raw_message(id))))
    });
    let mastery = (!ui.is_embedded && !ui.is_presented).then(|| {
        let streak = progress::load().get(problem.kind()).map(Record::streak);
        let words = el("span").class("wide").attr("aria-hidden", true).child(progress::describe(streak));
        fragment().child(progress::marks(streak)).child(words)
    });
    let toggle = |icon_id: &str, label_id: &'static str, is_on: bool, msg: Msg| {
        let button =
            el("button").class("btn line").attr("aria-pressed", is_on).attr("title", raw_message(label_id));
        button
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, "i16"))
            .child(el("span").child(raw_message(label_id)))
    };
    // The seed of a set's problem would open its solution.
    let is_public = matches!(series.origin, Origin::Single | Origin::Review);
    let seed = translate("practice-seed", &[("seed", problem.seed().to_string())]);
    el("header")
        .child(el("div").class("practice-name").child(el("h1").child(problem.kind().name())).child(place))
        .child(navigation)
        .child(el("span").class("grow"))
        .child(mastery)
        .child(set_start_over_button(series, dispatch))
        .child(is_public.then(|| el("span").class("wide").child(seed)))
        .child(toggle("i-list", "practice-show-table", ui.shows_tables, Msg::ToggleTables))
        .child(
            (is_public && !ui.is_embedded && !ui.is_presented)
                .then(|| toggle("i-share", "practice-share", ui.shows_share, Msg::ToggleShare)),
        )
        .child(ui.is_presented.then(|| toggle("i-share", "present-qr", ui.shows_qr_code, Msg::ToggleQrCode)))
        .child((!ui.is_embedded).then(|| {
            toggle("i-present", "run-present", ui.is_presented, Msg::TogglePresenting)
                .class("btn line practice-present")
        }))
}

/// Renders the button that deletes the answers to an embedded set.
pub(super) fn set_start_over_button(series: &Series, dispatch: &Callback<Msg>) -> Option<El> {
    (store::is_kept_by_embed() && saved::has_answers(series))
        .then(|| start_over_button(dispatch, Msg::StartOver))
}

/// Renders a read-only text with a button that copies it. If copying is blocked, the text can be selected.
pub(super) fn copy_field(label: &'static str, text: String) -> El {
    let field =
        el("input").class("field").bool_attr("readonly", true).on_focus(select_all_text()).value(&text);
    let copy = Callback::from(move |event: MouseEvent| {
        let button: web_sys::Element = event.target_unchecked_into();
        browser::copy_to_clipboard(&text, move |is_copied| {
            let _ = button.set_attribute(
                "data-result",
                raw_message(if is_copied { "practice-copied" } else { "practice-not-copied" }),
            );
            let field = button.parent_element().and_then(|row| row.query_selector("input").ok()?);
            if let Some(field) = field.filter(|_| !is_copied) {
                // The focus selects its text.
                let _ = field.unchecked_into::<HtmlInputElement>().focus();
            }
            browser::announce(&button.get_attribute("data-result").unwrap_or_default());
        });
    });
    el("div")
        .class("practice-copy")
        .child(el("label").child(label).child(field))
        .child(el("button").class("btn line").on_click(copy).child(raw_message("practice-copy")))
}

fn share_fields(problem: &Problem) -> El {
    let (site, link, title) = (browser::base_url(), problem.link(), escape(&problem.kind().name()));
    let snippet = format!(
        "<iframe src=\"{}?embed=1&amp;theme=light{link}\" title=\"{title}\" width=\"760\" height=\"760\" loading=\"lazy\" \
         {IFRAME_PERMISSIONS} style=\"border:0;max-width:100%\"></iframe>",
        escape(&site)
    );
    el("div")
        .class("practice-share")
        .child(copy_field(raw_message("practice-share-link"), site + &link))
        .child(copy_field(raw_message("practice-share-embed"), snippet))
        .child(local_address_warning())
}

/// Starts a link that leaves the problem. From an embed, it opens a new tab.
fn leaving_link(address: &str, ui: &Ui) -> El {
    let address = if ui.is_embedded { browser::base_url() + address } else { address.to_owned() };
    el("a").attr("href", address).optional_attr("target", ui.is_embedded.then_some("_blank"))
}

fn run_link(run: Scenario, ui: &Ui) -> El {
    leaving_link(&link(run), ui)
}

/// Renders the assumption with a link to the lesson, or else the harm of the student's mistake with a link to its run.
fn footnote(problem: &Problem, question: &Question, attempt: &Attempt, ui: &Ui) -> El {
    let harm = attempt.is_finished(question).then(|| problem.mistaken_run(attempt.answer())).flatten();
    let (text, link) = match harm {
        Some((harm, run)) => (harm, run_link(run, ui).child(raw_message("practice-see-harm"))),
        None => {
            let lesson = leaving_link(&format!("#scenario={}", problem.kind().lesson()), ui);
            (question.assumption.clone(), lesson.child(raw_message("practice-lesson")))
        }
    };
    el("p").child(el("span").child(text)).child(link.class("link"))
}

fn buttons(series: &Series, problem: &Problem, attempt: &Attempt, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let question = problem.question();
    let button = |class: &'static str, label: String, action: Action| {
        el("button").class(class).emit_on_click(dispatch, action).child(label)
    };
    let about_step = |id: &str, step: usize| translate(id, &[("field", question.fields[step].label.clone())]);
    let next = |label_id: &str| button("btn solid", translate(label_id, &[]), Action::GoTo(series.index + 1));
    let footer = el("footer");
    if !attempt.is_checked() {
        let label_id = if question.is_stepwise { "practice-check-step" } else { "practice-check" };
        let check = button("btn solid", about_step(label_id, attempt.step()), Action::Check);
        let give_up = button("btn practice-give-up", translate("practice-solution", &[]), Action::GiveUp);
        return footer
            .child(check.bool_attr("disabled", !attempt.can_check(&question)))
            .child(give_up.attr("title", raw_message("practice-solution-cost")));
    } else if !attempt.is_finished(&question) {
        return footer.child(button(
            "btn solid",
            about_step("practice-continue", attempt.step() + 1),
            Action::Continue,
        ));
    }
    let watch = run_link(problem.run(), ui).class("btn line").child(icon("i-play", "i16"));
    let primary = match series.origin {
        Origin::Single => {
            let address = format!("{}/{}", progress::link(problem.kind()), ui.next_seed);
            el("a").class("btn solid").attr("href", address).child(raw_message("practice-another"))
        }
        _ if offers_another(series, problem, attempt) => el("button")
            .class("btn solid")
            .emit_on_click(dispatch, Msg::AddAnother)
            .child(raw_message("practice-another")),
        _ if series.index + 1 == series.problems.len() => next("practice-finish"),
        _ => next("practice-next"),
    };
    footer.child(watch.child(raw_message("practice-watch"))).child(primary.child(icon("i-right", "i16")))
}
