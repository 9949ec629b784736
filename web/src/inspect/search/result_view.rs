//! The pane of the search sheet that shows the progress, and then the counterexample or what was tried.

use netsplit_lab::batch::search::{Shrunk, UndecidedPromise};
use netsplit_lab::check::grade::Grade;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::counterexample::{Counterexample, Step};
use yew::prelude::*;

use super::diagram::{original_run, shrunk_run};
use super::entry::simplify_button;
use super::interleavings_view;
use super::model::{SearchJob, SearchMsg, SearchSheet, Stage};
use super::view::button;
use crate::session::intent::Intent;
use crate::session::run::guarantees::{grade_label_id, grade_style};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the pane. Its heading is a live region, so screen readers announce each stage but not each run.
pub fn result_pane(sheet: &SearchSheet, job: Option<&SearchJob>, dispatch: &Callback<Intent>) -> El {
    let heading =
        |icon_id: &str, class: &str, text: &str| el("h3").child(icon(icon_id, class)).child(text.to_owned());
    let interleavings = sheet.form.interleavings.as_ref();
    let (heading, body) = match job.map(|job| (job, &job.stage)) {
        None => {
            let (title_id, body) = match interleavings {
                Some(interleavings) => {
                    ("interleavings-title", interleavings_view::introduction(interleavings))
                }
                None => ("find-intro-title", introduction(sheet, dispatch)),
            };
            (heading("i-search", "", raw_message(title_id)), body)
        }
        Some((_, Stage::Searching)) => {
            let text_id =
                if interleavings.is_some() { "interleavings-searching" } else { "find-searching-text" };
            (heading("i-search", "", raw_message("find-searching")), paragraph(text_id))
        }
        Some((_, Stage::Shrinking | Stage::Explaining)) if interleavings.is_some() => {
            (heading("i-search", "", raw_message("find-searching")), fragment())
        }
        Some((job, Stage::Shrinking | Stage::Explaining)) => {
            let title = raw_message(if sheet.is_simplifying { "find-simplifying" } else { "find-shrinking" });
            (heading("i-shrink", "", title), shrinking_progress(job.shrunk.as_deref()))
        }
        Some((job, Stage::Found(counterexample))) => {
            let body = job.shrunk.as_ref().map(|shrunk| match interleavings {
                Some(_) => interleavings_view::found(counterexample, dispatch),
                None => found(sheet, job, shrunk, counterexample, dispatch),
            });
            let grade = job.shrunk.as_ref().map_or(Grade::Broken, |shrunk| shrunk.grade);
            let class = if grade == Grade::Broken { "c-bad" } else { "c-warn" };
            (heading(grade_style(grade).1, class, &counterexample.headline), fragment().child(body))
        }
        Some((job, Stage::NotFound)) => {
            let title = raw_message(match (is_exhausted(job), job.earlier_violations) {
                (true, 0) if job.is_inconclusive() => "find-inconclusive",
                (true, 0) => "find-none",
                (false, 0) => "find-none-yet",
                (true, _) => "find-no-other",
                (false, _) => "find-no-other-yet",
            });
            let body = match interleavings {
                Some(interleavings) => interleavings_view::not_found(sheet, job, interleavings, dispatch),
                None => not_found(sheet, job, dispatch),
            };
            (heading("i-search", "", title), body)
        }
        Some((_, Stage::Failed(reason))) => {
            let title =
                raw_message(if sheet.is_simplifying { "find-cannot-simplify" } else { "find-cannot-search" });
            (heading("i-warn", "c-warn", title), el("p").child(reason))
        }
    };
    let previous = job.filter(|job| sheet.is_previous(job)).map(|job| previous_label(sheet, job));
    let has_progress = |job: &&SearchJob| !sheet.is_simplifying && !matches!(job.stage, Stage::Failed(_));
    el("div")
        .class("find-result")
        .attr("role", "group")
        .attr("aria-labelledby", "find-heading")
        .attr("tabindex", "0")
        .child(el("div").attr("id", "find-heading").attr("role", "status").child(previous).child(heading))
        .child(job.filter(has_progress).map(|job| search_progress(job, interleavings.is_some())))
        .child(body)
}

/// Names the guarantee that `job` attacked, because the form beside its result has changed since.
fn previous_label(sheet: &SearchSheet, job: &SearchJob) -> El {
    let target = job.subject.query.promise.as_ref().and_then(|id| sheet.form.target(id));
    let what = target.map_or_else(|| sheet.form.everything_label(), |target| target.statement.clone());
    el("p").class("find-previous").child(translate("find-previous", &[("what", what)]))
}

fn paragraph(message_id: &'static str) -> El {
    el("p").child(raw_message(message_id))
}

fn is_exhausted(job: &SearchJob) -> bool {
    job.runs_tried() >= job.run_limit
}

/// Lists the stages of a search. Each message has a `.text`.
pub(super) fn stage_list(message_ids: [&str; 3]) -> El {
    let step = |(index, id): (usize, &str)| {
        let (lead, rest) = (translate(id, &[]), translate(&format!("{id}.text"), &[]));
        numbered_step(index, false, &lead, &rest)
    };
    el("ol").class("chain").children(message_ids.into_iter().enumerate().map(step))
}

pub(super) fn step_list(counterexample: &Counterexample) -> El {
    let step =
        |(index, step): (usize, &Step)| numbered_step(index, step.is_violation, &step.lead, &step.rest);
    el("ol").class("chain").children(counterexample.steps.iter().enumerate().map(step))
}

fn introduction(sheet: &SearchSheet, dispatch: &Callback<Intent>) -> El {
    let simplify = sheet
        .offers_simplify
        .then(|| el("footer").child(paragraph("find-has-violation")).child(simplify_button(dispatch)));
    fragment()
        .child(stage_list(["find-intro-search", "find-intro-shrink", "find-intro-watch"]))
        .child(simplify)
}

fn numbered_step(index: usize, is_violation: bool, lead: &String, rest: &String) -> El {
    el("li")
        .child(el("span").class(if is_violation { "k bad" } else { "k" }).child((index + 1).to_string()))
        .child(el("p").child(el("b").child(lead)).child(" ").child(rest))
}

/// Renders the number of runs and the elapsed time, above a progress bar.
fn search_progress(job: &SearchJob, has_interleavings: bool) -> El {
    let tried = job.runs_tried();
    let seconds = (job.elapsed_ms() / 1000.0).ceil() as u64;
    let time = if seconds < 120 { format!("{seconds} s") } else { format::time(seconds * 1_000_000_000) };
    let text = translate(
        if has_interleavings { "interleavings-tried" } else { "find-tried" },
        &[("count", tried.to_string()), ("all", job.run_limit.to_string()), ("time", time)],
    );
    let has_failed_run = !matches!(job.stage, Stage::Searching | Stage::NotFound);
    let bar = el("div")
        .class(if has_failed_run { "find-meter hit" } else { "find-meter" })
        .attr("role", "progressbar")
        .attr("aria-label", raw_message("find-progress"))
        .attr("aria-valuemax", job.run_limit)
        .attr("aria-valuenow", tried)
        .attr("aria-valuetext", &text)
        .attr("data-css", format!("--v:{:.1}%", tried as f64 * 100.0 / job.run_limit as f64));
    let note = has_failed_run
        .then(|| el("small").child(translate_count("find-stopped-at", job.earlier_violations + 1)));
    fragment()
        .child(el("p").class("find-caption find-tried").child(el("span").child(text)).child(note))
        .child(bar)
}

fn shrinking_progress(shrunk: Option<&Shrunk>) -> El {
    let progress = shrunk.map(|shrunk| {
        let args = [("count", shrunk.runs.to_string()), ("size", run_size(&shrunk.scenario))];
        el("p").child(translate("find-shrunk-so-far", &args))
    });
    fragment()
        .child(paragraph("find-shrinking-text"))
        .child(shrunk.and_then(|shrunk| original_run(shrunk, "find-original")))
        .child(progress)
}

/// Describes a run as "14 faults in 20 s".
pub(super) fn run_size(scenario: &Scenario) -> String {
    let args =
        [("count", scenario.faults.len().to_string()), ("time", format::duration(scenario.duration.0))];
    translate("find-size", &args)
}

fn found(
    sheet: &SearchSheet,
    job: &SearchJob,
    shrunk: &Shrunk,
    counterexample: &Counterexample,
    dispatch: &Callback<Intent>,
) -> El {
    let name = sheet.form.target(&shrunk.promise).map(|target| target.name().clone());
    let verdict = format!(
        "{}: {}",
        name.unwrap_or_else(|| format::sentence_case(&shrunk.promise)),
        raw_message(grade_label_id(shrunk.grade))
    );
    let conclusion = if shrunk.minimal {
        translate_count("find-minimal", shrunk.scenario.faults.len() as u64)
    } else {
        translate("find-not-minimal", &[])
    };
    let footer = el("footer")
        .child(el("p").child(conclusion))
        .child(button("btn line", "i-copy", "find-copy", SearchMsg::CopyLink, dispatch))
        .child(button("btn solid", "i-play", "find-watch", SearchMsg::Watch, dispatch));
    let original_title_id = match job.earlier_violations {
        _ if sheet.is_simplifying => "find-original",
        0 => "find-first-run",
        _ => "find-next-run",
    };
    let start_note = job.subject.query.from.filter(|from| *from > 0).map(|from| {
        el("p").class("find-moved").child(translate("find-moved", &[("time", format::time(from))]))
    });
    fragment()
        .child(original_run(shrunk, original_title_id))
        .child(shrunk_run(shrunk, counterexample, verdict))
        .child(step_list(counterexample))
        .child(start_note)
        .child(footer)
}

/// Says how often each guarantee was undecided, and why.
pub(super) fn undecided_runs(sheet: &SearchSheet, job: &SearchJob) -> El {
    let describe = |undecided: &UndecidedPromise| {
        let name = sheet.form.target(&undecided.promise).map(|target| target.name().clone());
        let args = [
            ("name", name.unwrap_or_else(|| format::sentence_case(&undecided.promise))),
            ("count", undecided.runs.to_string()),
            ("all", job.runs_tried().to_string()),
            ("reason", undecided.reason.clone()),
        ];
        el("p").child(translate("find-undecided", &args))
    };
    fragment().children(job.undecided.promises().iter().map(describe))
}

/// Says what the search has and has not tried, and offers to widen it.
fn not_found(sheet: &SearchSheet, job: &SearchJob, dispatch: &Callback<Intent>) -> El {
    let fault_labels = |is_allowed: bool| {
        let choices = job.fault_choices.iter().filter(|choice| choice.is_allowed == is_allowed);
        choices.map(|choice| choice.label.clone()).collect::<Vec<String>>()
    };
    let (mut tried, mut untried) = (fault_labels(true), fault_labels(false));
    let has_untried_faults = !untried.is_empty();
    let mut subject = None;
    if let Some(coverage) = &job.coverage {
        let is_always_decided = |id: &&String| job.undecided.promises().iter().all(|it| it.promise != **id);
        let decided = coverage.promises.iter().filter(is_always_decided);
        let titles: Vec<&str> =
            decided.filter_map(|id| Some(sheet.form.target(id)?.name().as_str())).collect();
        subject = (!titles.is_empty()).then(|| translate("find-checked", &[("what", titles.join("; "))]));
        let time = |ns: u64| [("time", format::duration(ns))];
        let nodes = translate_count("count-nodes", coverage.nodes.into());
        let clients = translate_count("count-clients", coverage.clients.into());
        tried.push(match coverage.clients {
            0 => nodes,
            _ => translate("find-tried-cluster", &[("nodes", nodes), ("clients", clients)]),
        });
        untried.push(translate_count("find-untried-count", coverage.max_faults as u64));
        if coverage.from > 0 {
            untried.push(translate("find-untried-earlier", &time(coverage.from)));
        }
        untried.push(translate("find-untried-longer", &time(coverage.duration)));
        untried.push(translate("find-untried-settings", &[]));
    }
    let list = |title_id: &'static str, items: Vec<String>| {
        let items = items.into_iter().map(|item| el("li").child(item));
        el("div").child(el("h4").child(raw_message(title_id))).child(el("ul").children(items))
    };
    let run_limit = job.limit_to_continue(job.run_limit);
    let label = if is_exhausted(job) {
        translate_count("find-more", run_limit)
    } else {
        translate("find-continue", &[])
    };
    let action = |msg: SearchMsg, label: String| {
        el("button").class("btn line").emit_on_click(dispatch, msg).child(label)
    };
    let footer = el("footer")
        .child(
            has_untried_faults.then(|| action(SearchMsg::AllowAllFaults, translate("find-allow-all", &[]))),
        )
        .child(action(SearchMsg::Continue(run_limit), label));
    let conclusion = match job.earlier_violations {
        0 if job.is_inconclusive() => el("p").child(el("b").child(raw_message("find-inconclusive-text"))),
        0 if !job.undecided.promises().is_empty() => {
            el("p").child(el("b").child(raw_message("find-partly-undecided")))
        }
        0 => el("p")
            .child(el("b").child(raw_message("find-no-proof")))
            .child(" ")
            .child(raw_message("find-no-proof-text")),
        count => el("p").child(el("b").child(translate_count("find-earlier", count))),
    };
    fragment()
        .child(subject.map(|subject| el("p").child(subject)))
        .child(conclusion)
        .child(undecided_runs(sheet, job))
        .child(
            el("div")
                .class("find-coverage")
                .child(list("find-tested", tried))
                .child(list("find-untested", untried)),
        )
        .child((!sheet.is_previous(job)).then_some(footer))
}
